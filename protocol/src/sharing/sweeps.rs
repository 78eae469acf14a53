//! Remembers the sweeps of a relationship, which revoke all its grants, so that each acts only once
//! (`docs/PROTOCOL.md` §15.4).

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        id::{LogId, RelationshipId},
        limits::{SWEEPS_NAMED_MAX, SWEEPS_REMEMBERED_MAX},
        time::Timestamp,
    },
    step::{store::StoreResult, table::Key, tx::Tx},
    wire::recall::{SpentSweeps, Sweep},
};

/// The sweeps of one relationship that have been made.
#[derive(Debug, Default, Serialize, Deserialize)]
struct SweepsRow {
    /// Newest first.
    ours: Vec<Sweep>,
    /// Those of the peer that must not act any more, oldest first.
    theirs: Vec<Sweep>,
    /// The time of the newest sweep that was evicted from `theirs`. None of that time or earlier
    /// acts.
    forgotten_through: Timestamp,
    /// The log that we wrote when a receipt came for our newest, and when that sweep was made.
    received: Option<(LogId, Timestamp)>,
    /// The peer's newest that has acted, dated no later than its arrival.
    applied: Option<Sweep>,
}

impl Coded for SweepsRow {}

impl SweepsRow {
    fn load_or_default(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<Self> {
        Ok(tx.get(&Key::sweeps(peer))?.unwrap_or_default())
    }
}

/// Makes a sweep of ours, and remembers it for the entries that follow.
pub(crate) fn create(tx: &mut Tx<'_>, peer: RelationshipId) -> StoreResult<Sweep> {
    let sweep = Sweep {
        id: tx.random_bytes(),
        at: tx.wall(),
    };
    let mut row = SweepsRow::load_or_default(tx, peer)?;
    row.ours.insert(0, sweep);
    row.ours.truncate(SWEEPS_NAMED_MAX);
    row.received = None;
    tx.put(&Key::sweeps(peer), &row);
    Ok(sweep)
}

/// Notes that the peer has signed a receipt for this sweep, unless we have made a newer one.
pub(crate) fn note_receipt(
    tx: &mut Tx<'_>,
    peer: RelationshipId,
    log: LogId,
    sweep: Sweep,
) -> StoreResult<()> {
    let mut row = SweepsRow::load_or_default(tx, peer)?;
    if row.received.is_none() && row.ours.first() == Some(&sweep) {
        row.received = Some((log, sweep.at));
        tx.put(&Key::sweeps(peer), &row);
    }
    Ok(())
}

/// When our newest sweep was made, if its receipt came while we wrote this log. A receipt from
/// before a restore proves nothing about the grants that the backup lacks.
pub(crate) fn confirmed_sweep_time(
    tx: &Tx<'_>,
    peer: RelationshipId,
    log: LogId,
) -> StoreResult<Option<Timestamp>> {
    let received = SweepsRow::load_or_default(tx, peer)?.received;
    Ok(received
        .filter(|(receipt_log, _)| *receipt_log == log)
        .map(|(_, at)| at))
}

/// Our last sweeps, as the extra of an entry that makes or lists grants.
pub(crate) fn spent_extra(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<Option<SpentSweeps>> {
    let ours = SweepsRow::load_or_default(tx, peer)?.ours;
    Ok(if ours.is_empty() {
        None
    } else {
        Some(SpentSweeps(ours))
    })
}

/// Notes that a sweep of the peer has acted, so that it also ends older grants that are still on
/// their way.
pub(crate) fn note_applied(tx: &mut Tx<'_>, peer: RelationshipId, sweep: Sweep) -> StoreResult<()> {
    let at = sweep.at.min(tx.wall());
    let mut row = SweepsRow::load_or_default(tx, peer)?;
    if row.applied.is_none_or(|applied| applied.at < at) {
        row.applied = Some(Sweep { at, ..sweep });
        tx.put(&Key::sweeps(peer), &row);
    }
    Ok(())
}

/// The time of a sweep that was made after a grant and arrived before it, as one from another copy
/// of the lender's home can. `named` are the sweeps that the grant knows of, so these came before
/// it whatever the clocks say.
pub(crate) fn overtaken_at(
    tx: &Tx<'_>,
    peer: RelationshipId,
    granted_at: Timestamp,
    named: &[Sweep],
) -> StoreResult<Option<Timestamp>> {
    let Some(applied) = SweepsRow::load_or_default(tx, peer)?.applied else {
        return Ok(None);
    };
    let is_named = named.iter().any(|sweep| sweep.id == applied.id);
    Ok(if !is_named && granted_at < applied.at {
        Some(applied.at)
    } else {
        None
    })
}

/// Notes that these sweeps of a peer must not act any more. Returns whether any of them still
/// could.
pub(crate) fn mark_spent(
    tx: &mut Tx<'_>,
    peer: RelationshipId,
    sweeps: &[Sweep],
) -> StoreResult<bool> {
    if sweeps.is_empty() {
        return Ok(false);
    }

    let mut row = SweepsRow::load_or_default(tx, peer)?;
    let count_before = row.theirs.len();
    for sweep in sweeps {
        if sweep.at > row.forgotten_through && row.theirs.iter().all(|other| other.id != sweep.id) {
            row.theirs.push(*sweep);
        }
    }
    if row.theirs.len() == count_before {
        return Ok(false);
    }

    let surplus = row.theirs.len().saturating_sub(SWEEPS_REMEMBERED_MAX);
    for forgotten in row.theirs.drain(..surplus) {
        // A time in the future would shut out the sweeps that are still to come.
        row.forgotten_through = row.forgotten_through.max(forgotten.at.min(tx.wall()));
    }
    tx.put(&Key::sweeps(peer), &row);
    Ok(true)
}
