//! Whether a home is a company's or a person's, which decides how it lends and how it names its
//! peers.

use serde::{Deserialize, Serialize};

use crate::{
    model::{codec::Coded, time::Timestamp},
    step::{store::StoreResult, table::Key, tx::Tx},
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
pub(crate) fn is_company(tx: &Tx<'_>) -> StoreResult<bool> {
    if let Some(cached) = tx.is_company_cache.get() {
        return Ok(*cached);
    }
    let is_company = load_home_kind(tx)?.is_some_and(|rule| rule.is_company);
    Ok(*tx.is_company_cache.get_or_init(|| is_company))
}
