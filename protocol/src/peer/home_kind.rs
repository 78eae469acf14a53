//! Whether a home is a company's or a person's, which decides how it lends and how it names its
//! peers.

use serde::{Deserialize, Serialize};

use crate::{
    model::{codec::Coded, target::IS_PHONE_BUILD, time::Timestamp},
    step::{store::StoreResult, table::Key, tx::Tx},
    wire::body::NodeKind,
};

/// Whether this home lends by a company's rule or a person's, and since when.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(crate) struct HomeKindRow {
    pub(crate) is_company: bool,
    pub(crate) since: Timestamp,
}

impl Coded for HomeKindRow {}

/// Reads the row that says whose home this is, if it was written.
pub(crate) fn load_home_kind(tx: &Tx<'_>) -> StoreResult<Option<HomeKindRow>> {
    tx.get(&Key::meta("about"))
}

/// Whether this is a company's home, which keeps records about others.
#[inline]
pub fn is_company(tx: &Tx<'_>) -> StoreResult<bool> {
    if IS_PHONE_BUILD {
        return Ok(false);
    }
    if let Some(cached) = tx.is_company_cache.get() {
        return Ok(*cached);
    }
    let is_company = load_home_kind(tx)?.is_some_and(|rule| rule.is_company);
    Ok(*tx.is_company_cache.get_or_init(|| is_company))
}

/// Whether our own node, which has this kind, is a company's. It is not for the kind of a peer.
#[inline]
pub(crate) fn runs_as_company(own_kind: NodeKind) -> bool {
    !IS_PHONE_BUILD && own_kind == NodeKind::Company
}
