//! Finds the removed fields whose removal has not reached a holder, which can therefore still read
//! them.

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
pub(crate) fn unacknowledged_removals(
    tx: &Tx<'_>,
    peer: &Relationship,
    grant: &Grant,
) -> StoreResult<Vec<Selector>> {
    let live_selector = |index| grant.live_at(index).map(|lent| &lent.selector);
    let mut removed = Vec::new();
    for (key, row) in tx.scan::<DueRow>(&Key::due_of(grant.id), None, SEARCHED_MAX)? {
        if let Some(selector) = live_selector(key.selector_index())
            && row.removed_version.is_some()
        {
            removed.push(Selector::Field(FieldPath {
                record: row.record,
                field: selector.field().clone(),
            }));
        }
    }

    let own_log = log::load_own(tx, peer)?;
    for sequence in (own_log.acknowledged + 1..own_log.next_sequence).take(SEARCHED_MAX) {
        if let Some(entry) = log::load_body(tx, peer, own_log.log, sequence)?
            && entry.kind == Cells::KIND
            && let Ok(body) = Cells::decode(&entry.bytes)
            && body.grant == grant.id
        {
            let removals = body
                .cells
                .iter()
                .filter(|cell| cell.gone && cell.record.is_none());
            removed.extend(
                removals
                    .filter_map(|cell| live_selector(cell.selector))
                    .cloned(),
            );
        }
    }
    Ok(removed)
}

/// Whether a grant may have the removal of a field waiting to be sent. With too many waiting
/// changes to search, the answer is `true`.
pub(crate) fn has_due_removal(tx: &Tx<'_>, grant: &Grant) -> StoreResult<bool> {
    let due = tx.scan::<DueRow>(&Key::due_of(grant.id), None, SEARCHED_MAX)?;
    Ok(due.len() == SEARCHED_MAX || due.iter().any(|(_, row)| row.removed_version.is_some()))
}

/// Returns the peers for whom a removal waits to be sent.
pub(crate) fn peers_with_due_removals(tx: &Tx<'_>) -> StepResult<BTreeSet<RelationshipId>> {
    let due = tx.scan::<DueRow>(&Key::table(Table::Due), None, SEARCHED_IN_ALL_MAX)?;
    let removals = due
        .into_iter()
        .filter(|(_, row)| row.removed_version.is_some());
    let grants: BTreeSet<GrantId> = removals
        .map(|(key, _)| GrantId::from_bytes(key.first_id()))
        .collect();

    let mut peers = BTreeSet::new();
    for id in grants {
        match Grant::find_by_prefix(tx, &id.to_full_string()) {
            Ok(grant) => peers.extend([grant.relationship]),
            Err(StepError::Refused(_)) => {}
            Err(error) => return Err(error),
        }
    }
    Ok(peers)
}
