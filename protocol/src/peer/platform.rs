//! Whether this node runs on a computer or on a phone (`docs/protocol/devices.md` §29.1).
//!
//! A phone runs only while its app is open, and dials no address. So it lends under the longest
//! lease, answers no live reads, and reaches everybody through relays. Peers do not learn of it.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        limits::{LEASE_DEFAULT, LEASE_MAX},
    },
    step::{command::Mode, store::StoreResult, table::Key, tx::Tx},
};

/// What a node runs on.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Platform {
    /// A daemon on a computer or a server.
    #[default]
    Computer,
    /// The app in a phone's browser.
    Phone,
}

impl Coded for Platform {}

impl Platform {
    /// The platform of the running engine.
    pub fn load(tx: &Tx<'_>) -> StoreResult<Self> {
        Ok(tx.get(&Key::meta("platform"))?.unwrap_or_default())
    }

    /// Stores it at each start, since a backup of one platform may be restored on the other.
    pub(crate) fn save(self, tx: &mut Tx<'_>) -> StoreResult<()> {
        if Self::load(tx)? != self {
            tx.put(&Key::meta("platform"), &self);
        }
        Ok(())
    }

    /// The lease of a grant that names none. `None` if its holder gets no copy, or may keep it.
    #[must_use]
    pub const fn default_lease(self, mode: Mode) -> Option<Duration> {
        match (mode, self) {
            (Mode::Follow, Self::Computer) => Some(LEASE_DEFAULT),
            (Mode::Follow, Self::Phone) | (Mode::Once, _) => Some(LEASE_MAX),
            (Mode::Reference | Mode::Give, _) => None,
        }
    }
}
