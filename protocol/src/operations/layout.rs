//! Refuses a store whose rows are in a layout that this program does not read.
//!
//! The format in a home's settings does not show this. It is raised before the rows are converted,
//! and says nothing about a store in PostgreSQL.

use crate::step::{
    store::{StoreFault, StoreResult},
    table::{Key, Table},
    tx::Tx,
};

/// Nothing reads the rows of these tables, so a home that has any would seem to have lost records,
/// logs or grants.
const RETIRED: [Table; 3] = [Table::Records, Table::Identities, Table::LogIds];

/// Fails with [`StoreFault::Older`] unless all rows are in the current layout.
pub(crate) fn require_current(tx: &Tx<'_>) -> StoreResult<()> {
    for table in RETIRED {
        if tx.had_rows(table)? {
            return Err(StoreFault::Older);
        }
    }

    // The givers of such gifts are not recorded, so the gifts would count as accepted.
    if tx.has(&Key::meta("gifts"))? && !tx.has(&Key::meta("gifts-era"))? {
        return Err(StoreFault::Older);
    }
    Ok(())
}
