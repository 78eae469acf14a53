//! Remembers the sweeps of a relationship, which revoke all its grants, so that each acts only once
//! (`docs/protocol/recalls.md` §15.4).

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        id::{LogId, RelationshipId},
        limits::{SWEEPS_NAMED_MAX, SWEEPS_REMEMBERED_MAX},
        time::Timestamp,
    },
    step::{store::StoreResult, table::Key, tx::Tx},
    wire::{extras::SpentSweeps, sweep::Sweep},
};

/// The sweeps that both sides of one relationship have made. The row is created with the first.
#[derive(Debug, Default, Serialize, Deserialize)]
struct SweepsRow {
    /// Our latest sweeps, newest first.
    ours: Vec<Sweep>,
    /// The peer's sweeps that are ignored if they arrive from now on, oldest first.
    theirs: Vec<Sweep>,
    /// The time of the newest sweep that was evicted from `theirs`. Sweeps of that time or earlier
    /// are ignored.
    forgotten_through: Timestamp,
    /// Set once the peer has signed a receipt for our newest sweep: the id of our log at that
    /// moment, and the sweep's time.
    received: Option<(LogId, Timestamp)>,
    /// The newest sweep of the peer that we applied, dated no later than its arrival.
    applied: Option<Sweep>,
}

impl Coded for SweepsRow {}

impl SweepsRow {
    fn load_or_default(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<Self> {
        Ok(tx.get(&Key::sweeps(peer))?.unwrap_or_default())
    }
}

/// Creates a sweep, which revokes all our grants to a peer. It is remembered so that later grants
/// can name it, and so are not ended by it.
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

/// Records that the peer has signed a receipt for this sweep of ours, unless we have made a newer
/// one. `log` is our current log.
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

/// Returns when our newest sweep was made, if the peer's receipt for it came while `log` was our
/// current log. A receipt from before a restore proves nothing about the grants that the backup
/// lacks.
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

/// Returns our latest sweeps as the extra of an entry that makes or lists grants. It tells the
/// holder to ignore these sweeps if they arrive later. `None` if we have made none.
pub(crate) fn spent_extra(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<Option<SpentSweeps>> {
    let ours = SweepsRow::load_or_default(tx, peer)?.ours;
    Ok(if ours.is_empty() {
        None
    } else {
        Some(SpentSweeps(ours))
    })
}

/// Records that we have applied a sweep of the peer, so that it also ends older grants that arrive
/// after it.
pub(crate) fn note_applied(tx: &mut Tx<'_>, peer: RelationshipId, sweep: Sweep) -> StoreResult<()> {
    let at = sweep.at.min(tx.wall());
    let mut row = SweepsRow::load_or_default(tx, peer)?;
    if row.applied.is_none_or(|applied| applied.at < at) {
        row.applied = Some(Sweep { at, ..sweep });
        tx.put(&Key::sweeps(peer), &row);
    }
    Ok(())
}

/// Checks whether a grant that has just arrived is already revoked by a sweep that overtook it, as
/// one from another copy of the lender's home can. Returns that sweep's time if so.
///
/// `named` are the sweeps that the grant's entry lists. They were made before the grant, whatever
/// the clocks say.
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

/// Records these sweeps of a peer as seen, so that they are ignored from now on. Returns whether
/// any of them was new.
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
        // A time in the future would make us ignore the sweeps that are still to come.
        row.forgotten_through = row.forgotten_through.max(forgotten.at.min(tx.wall()));
    }
    tx.put(&Key::sweeps(peer), &row);
    Ok(true)
}
