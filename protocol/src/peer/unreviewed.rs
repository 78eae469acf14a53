//! What a company's backup says about who may act and who keeps copies, until the company has reviewed it.
//!
//! A backup knows nothing of the keys and codes that were ended after it, nor of the systems that were added.

use serde::{Deserialize, Serialize};

use crate::{
    model::codec::Coded,
    step::{store::StoreResult, table::Key, tx::Tx},
};

/// It is one shard's own, since each is restored by itself.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(crate) struct Unreviewed {
    /// The list of systems may be incomplete, so no purge is confirmed.
    pub(crate) systems: bool,
    /// The gateway's keys, the logins and the counter codes that are off.
    pub(crate) ids: Vec<[u8; 16]>,
}

impl Coded for Unreviewed {}

impl Unreviewed {
    pub(crate) fn of(tx: &Tx<'_>) -> StoreResult<Self> {
        Ok(tx.get(&Key::meta("unreviewed"))?.unwrap_or_default())
    }

    pub(crate) fn save(&self, tx: &mut Tx<'_>) {
        tx.put(&Key::meta("unreviewed"), self);
    }

    pub(crate) fn has(&self, id: impl Into<[u8; 16]>) -> bool {
        self.ids.contains(&id.into())
    }
}
