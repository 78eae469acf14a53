//! Remembers which lent values each employee was shown today.
//!
//! A screen refreshes by itself, so showing a value counts as one use for each employee and day.
//! The row is written in the step that stores the count, so a restart neither loses nor repeats a
//! use. Whoever uses the node's own computer counts as one employee.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        id::{GrantId, RelationshipId},
        time::Timestamp,
    },
    step::{store::StoreResult, table::Key, tx::Tx},
};

/// What one employee was shown of one customer on one day. It holds no value.
#[derive(Default, Serialize, Deserialize)]
struct ShowingsRow {
    /// When that day began.
    day: Timestamp,
    /// Each selector as its grant and its index there.
    shown: BTreeSet<(GrantId, u16)>,
}

impl Coded for ShowingsRow {}

/// The most selectors in a row, since a customer can make any number of grants in a day. A full row
/// starts again, which counts a use too many rather than one too few.
const SHOWN_MAX: usize = 1_024;

/// Records that this step's caller is shown a grant's selectors at `indexes`, on the day that began
/// at `day`. Returns those that this caller had not been shown that day.
pub(crate) fn record(
    tx: &mut Tx<'_>,
    person: RelationshipId,
    grant: GrantId,
    indexes: &[u16],
    day: Timestamp,
) -> StoreResult<Vec<u16>> {
    let employee = tx.audit.actor.as_ref().map_or([0; 16], |actor| actor.id);
    let key = Key::showings_of(person).join(&employee);
    let mut row: ShowingsRow = tx.get(&key)?.unwrap_or_default();
    if row.day != day || row.shown.len() > SHOWN_MAX {
        row.day = day;
        row.shown.clear();
    }

    let mut new = indexes.to_vec();
    new.retain(|index| row.shown.insert((grant, *index)));
    if !new.is_empty() {
        tx.put(&key, &row);
    }
    Ok(new)
}

/// Forgets who was shown a customer's values.
pub(crate) fn erase(tx: &mut Tx<'_>, person: RelationshipId) -> StoreResult<()> {
    for key in tx.scan_keys(&Key::showings_of(person))? {
        tx.delete(&key);
    }
    Ok(())
}
