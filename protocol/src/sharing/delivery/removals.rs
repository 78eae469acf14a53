//! Finds the removed fields of which a holder has not heard, and which it can therefore still read.

use std::collections::BTreeSet;

use super::DueRow;
use crate::{
    model::{
        codec::Coded,
        id::{GrantId, RelationshipId},
        path::{FieldPath, Selector},
    },
    peer::{case::Case, log, relationship::Relationship},
    sharing::grant::Grant,
    step::{
        store::StoreResult,
        table::{Key, Table},
        tx::{StepError, StepResult, Tx},
    },
    wire::{body::Cells, kind::EntryKind},
};

/// How many waiting changes of one grant, and how many unacknowledged entries of one log, are
/// searched.
const SEARCHED_MAX: usize = 256;
/// How many waiting changes of all grants are searched.
const SEARCHED_IN_ALL_MAX: usize = 8_192;

/// Returns the fields of a grant whose removal waits to be sent, or was sent and is not
/// acknowledged.
///
/// An entry names a column's records by pseudonyms only, so their removals are missed once they are
/// sent.
pub(crate) fn unheard_removals(
    tx: &Tx<'_>,
    peer: &Relationship,
    grant: &Grant,
) -> StoreResult<Vec<Selector>> {
    let lent = |place| grant.still_lent(place).map(|lent| &lent.selector);
    let mut removed = Vec::new();
    for (key, row) in tx.scan::<DueRow>(&Key::due_of(grant.id), None, SEARCHED_MAX)? {
        if let Some(selector) = lent(key.selector())
            && row.gone.is_some()
        {
            let (Selector::Field(FieldPath { field, .. }) | Selector::Column { field, .. }) =
                selector;
            removed.push(Selector::Field(FieldPath {
                record: row.record,
                field: field.clone(),
            }));
        }
    }

    let own = log::own(tx, peer)?;
    for sequence in (own.acknowledged + 1..own.next).take(SEARCHED_MAX) {
        let entry =
            log::kept(tx, peer, own.log, sequence)?.filter(|entry| entry.kind == Cells::KIND);
        let cells = entry
            .and_then(|entry| Cells::decode(&entry.bytes).ok())
            .filter(|cells| cells.grant == grant.id);
        let gone = cells
            .iter()
            .flat_map(|cells| &cells.cells)
            .filter(|cell| cell.gone && cell.record.is_none());
        removed.extend(gone.filter_map(|cell| lent(cell.selector)).cloned());
    }
    Ok(removed)
}

/// Whether a removal may wait to be cut under this grant.
pub(crate) fn has_due_removal(tx: &Tx<'_>, grant: &Grant) -> StoreResult<bool> {
    let due = tx.scan::<DueRow>(&Key::due_of(grant.id), None, SEARCHED_MAX)?;
    Ok(due.len() == SEARCHED_MAX || due.iter().any(|(_, row)| row.gone.is_some()))
}

/// Returns the peers for whom a removal waits to be sent.
pub(crate) fn peers_with_due_removals(tx: &Tx<'_>) -> StepResult<BTreeSet<RelationshipId>> {
    let due = tx.scan::<DueRow>(&Key::table(Table::Due), None, SEARCHED_IN_ALL_MAX)?;
    let removals = due.into_iter().filter(|(_, row)| row.gone.is_some());
    let grants: BTreeSet<GrantId> = removals
        .map(|(key, _)| GrantId::from_bytes(key.sixteen(0)))
        .collect();
    let mut peers = BTreeSet::new();
    for id in grants {
        match Grant::named(tx, &id.long()) {
            Ok(grant) => peers.extend([grant.relationship]),
            Err(StepError::Refused(_)) => {}
            Err(error) => return Err(error),
        }
    }
    Ok(peers)
}
