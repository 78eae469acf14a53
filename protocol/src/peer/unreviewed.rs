//! What a company's backup says about who may act and who keeps copies, until the company has
//! reviewed it.
//!
//! A backup knows nothing of the keys and codes that were ended after it, nor of the systems that
//! were added.

use serde::{Deserialize, Serialize};

use crate::{
    model::{codec::Coded, time::Timestamp},
    step::{store::StoreResult, table::Key, tx::Tx},
};

/// What still waits for review after a company's restore, or after a shard's first start alone.
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct Unreviewed {
    /// The list of systems may be incomplete, so no purge is confirmed.
    pub(crate) systems: bool,
    /// The gateway's keys, the logins and the counter codes that are off.
    pub(crate) ids: Vec<[u8; 16]>,
    pub(crate) sharing: SharingReview,
    /// When the backup was restored.
    pub(crate) at: Option<Timestamp>,
}

/// Whether what the company gives and lends goes on without a command for each customer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum SharingReview {
    /// This is no restored company.
    #[default]
    ByHand,
    Unreviewed,
    Approved,
}

impl Coded for Unreviewed {}

impl Unreviewed {
    /// Loads the row. Without one, nothing waits.
    pub fn load_or_default(tx: &Tx<'_>) -> StoreResult<Self> {
        Ok(tx.get(&Key::meta("unreviewed"))?.unwrap_or_default())
    }

    pub(crate) fn save(&self, tx: &mut Tx<'_>) {
        tx.put(&Key::meta("unreviewed"), self);
    }

    /// Whether this API key, login or counter code is off until it is reviewed.
    pub fn contains(&self, id: impl Into<[u8; 16]>) -> bool {
        self.ids.contains(&id.into())
    }
}
