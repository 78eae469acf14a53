//! Tells watchers which of our own records a step has written or removed.

use std::collections::BTreeSet;

use super::{FieldRow, find_row};
use crate::{
    model::path::{FieldName, RecordPath},
    peer::watch_event::ChangedRecords,
    step::{
        store::StoreResult,
        tx::{RecordChange, Tx},
    },
};

/// Emits an event for each record that the step has changed. Call it once, at the step's end.
pub(crate) fn emit_events(tx: &mut Tx<'_>) -> StoreResult<()> {
    let mut changed = ChangedRecords::default();
    for change in &tx.changed_records {
        match change {
            RecordChange::Record(record) => changed.add(record, []),
            RecordChange::Gift(_, kind) => changed.add_kind(kind),
        }
    }
    changed.emit(tx, None, |tx, record, _| changed_fields(tx, record))
}

/// The fields of a record that the step has written or removed. `None` if the record is gone.
fn changed_fields(
    tx: &mut Tx<'_>,
    record: &RecordPath,
) -> StoreResult<Option<BTreeSet<FieldName>>> {
    let Some(after) = find_row(tx, record)? else {
        return Ok(None);
    };
    let before = find_row(&tx.before_step(), record)?;

    let versions = |fields: Vec<FieldRow>| -> BTreeSet<(FieldName, u64)> {
        fields
            .into_iter()
            .map(|field| (field.name, field.version))
            .collect()
    };
    let before = before.map(|row| versions(row.fields)).unwrap_or_default();
    let after = versions(after.fields);
    let changed = before.symmetric_difference(&after);
    Ok(Some(changed.map(|(name, _)| name.clone()).collect()))
}
