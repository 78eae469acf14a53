//! The sweep, which a recall carries and later entries name (`docs/protocol/recalls.md` §15.4).

use serde::{Deserialize, Serialize};

use crate::model::time::Timestamp;

/// The order to end all of the lender's grants, also those that only another copy of the lender's
/// home knows. The holder applies it only once.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sweep {
    /// A random id, by which the holder recognises a repetition.
    pub id: [u8; 16],
    /// When it was ordered.
    pub at: Timestamp,
}
