//! Notices to the person on the other side, which change no grant and get no answer
//! (`docs/PROTOCOL.md` §9.9).

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        id::GrantId,
        limits::{SELECTORS_MAX, TEXT_MAX_BYTES},
        time::Timestamp,
    },
    wire::extras::WithinLimits,
};

/// A notice, by its code.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Notice {
    /// The writer cannot read this entry of the other side. It keeps it, and acts on it after an
    /// update.
    TooOld { sequence: u64, kind: u16 },
    /// What the writer held under these (grant, selector) may have reached somebody else.
    Breach {
        touched: Vec<(GrantId, u16)>,
        since: Option<Timestamp>,
        text: String,
    },
    /// The writer will never act on this entry of the other side, although it acknowledged it.
    Dropped { sequence: u64, kind: u16 },
}

impl WithinLimits for Notice {
    fn is_within_limits(&self) -> bool {
        match self {
            Self::TooOld { .. } | Self::Dropped { .. } => true,
            Self::Breach { touched, text, .. } => {
                touched.len() <= SELECTORS_MAX && text.len() <= TEXT_MAX_BYTES
            }
        }
    }
}
