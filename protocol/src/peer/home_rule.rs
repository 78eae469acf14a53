//! Whether a home is a company's or a person's, which decides how it lends and how it names its
//! peers.

use serde::{Deserialize, Serialize};

use crate::{
    model::{codec::Coded, time::Timestamp},
    step::{store::StoreResult, table::Key, tx::Tx},
};

/// Whether this home lends by a company's rule or a person's, and since when.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(crate) struct RuleRow {
    pub(crate) companys: bool,
    pub(crate) since: Timestamp,
}

impl Coded for RuleRow {}

/// Reads the row that says whose home this is, if it was written.
pub(crate) fn rule(tx: &Tx<'_>) -> StoreResult<Option<RuleRow>> {
    tx.get(&Key::meta("about"))
}

/// Whether this is a company's home, which keeps records about others.
pub(crate) fn is_companys(tx: &Tx<'_>) -> StoreResult<bool> {
    if let Some(cached) = tx.companys.get() {
        return Ok(*cached);
    }
    let is_company = rule(tx)?.is_some_and(|rule| rule.companys);
    Ok(*tx.companys.get_or_init(|| is_company))
}
