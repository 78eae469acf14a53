//! Decides whether a verified entry is applied now, after an update of this program, or never.

use crate::{
    dispatch::kinds,
    model::{id::RelationshipId, limits::BACKLOG_MAX},
    peer::{
        backlog::{Backlog, Deferred},
        entry_handler::Verdict,
        log::{self, Verified},
        relationship::Relationship,
    },
    step::{
        command::PeerState,
        tx::{Misbehaviour, StepError, StepResult, Tx},
    },
    wire::{
        body::{Closed, Profile, Revoked},
        extras::Speaks,
        kind::EntryKind,
        notice::Notice,
    },
};

/// Acts on a new entry, or puts it into the backlog.
pub fn admit(tx: &mut Tx<'_>, peer: &mut Relationship, mut entry: Verified) -> StepResult<Verdict> {
    let kind = entry.wire().kind;
    let sequence = entry.sequence();
    let verdict = kinds::hear(tx, peer, &mut entry)?;
    if verdict != Verdict::Applied && peer.state == PeerState::Pending {
        // Only `Paired` is allowed before both sides confirm, so that a stranger cannot fill the
        // disk.
        return Err(Misbehaviour::NotAllowed.into());
    }

    let mut backlog = Backlog::of(tx, peer.id)?;
    let is_unreadable = verdict == Verdict::Unreadable;
    match kind {
        _ if is_unreadable => {}
        Revoked::KIND | Closed::KIND => backlog.shred_payloads(tx)?,
        Profile::KIND | Speaks::KIND => drop(backlog.remove(tx, |older| older.kind == kind)?),
        _ => {}
    }

    if is_unreadable || verdict == Verdict::NotAllowed && !backlog.entries.is_empty() {
        let payload = entry.payload().map(|payload| payload.as_slice());
        let payload_bytes = payload.map_or(0, |payload| payload.len() as u64);
        let entry = Deferred {
            sequence,
            kind,
            received: tx.wall(),
            is_unreadable,
            payload_bytes,
        };

        // Once the backlog is full the peer gets no more notices, or it could grow our log without
        // limit.
        let answers = backlog.entries.len() < BACKLOG_MAX;
        let dropped = backlog.push(tx, entry, payload)?;
        if answers {
            notify(tx, peer, &entry, Notice::TooOld { sequence, kind })?;
            dropped
                .iter()
                .try_for_each(|entry| tell_dropped(tx, peer, entry))?;
        }
    }
    Ok(verdict)
}

/// Reads a backlog again. All of it is one step, so that nobody reads under a grant whose
/// revocation still waits.
pub(crate) fn reread(tx: &mut Tx<'_>, id: RelationshipId) -> StepResult<()> {
    let mut backlog = Backlog::of(tx, id)?;
    let mut done = Vec::new();
    let mut is_behind = false;
    for entry in &backlog.entries {
        if !entry.is_unreadable && done.is_empty() {
            continue;
        }

        let mut peer = Relationship::load(tx, id)?;
        let mut verified = log::reread(
            tx,
            &peer,
            entry.sequence,
            backlog.payload(tx, entry.sequence)?,
        )?;
        let verdict = tx.attempt(|tx| kinds::hear(tx, &mut peer, &mut verified));
        is_behind |= verdict == Ok(Verdict::Unreadable);

        match verdict {
            Ok(Verdict::Applied) => {}
            Ok(_) if is_behind => continue,
            Err(StepError::Fault(fault)) => return Err(fault.into()),
            // It was acknowledged long ago, so there is no message left to refuse.
            Ok(_) | Err(_) => tell_dropped(tx, &Relationship::load(tx, id)?, entry)?,
        }
        done.push(entry.sequence);
    }

    backlog.remove(tx, |entry| done.contains(&entry.sequence))?;
    Ok(())
}

fn tell_dropped(tx: &mut Tx<'_>, peer: &Relationship, entry: &Deferred) -> StepResult<()> {
    notify(
        tx,
        peer,
        entry,
        Notice::Dropped {
            sequence: entry.sequence,
            kind: entry.kind,
        },
    )
}

/// Sends a notice about an unreadable entry, but never about a notice, or two nodes could loop for
/// ever.
fn notify(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    about: &Deferred,
    notice: Notice,
) -> StepResult<()> {
    if about.is_unreadable && about.kind != Notice::KIND && peer.may_be_told() {
        log::append(tx, peer, &notice, None)?;
    }
    Ok(())
}
