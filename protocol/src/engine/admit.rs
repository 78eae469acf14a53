//! What becomes of a verified entry: it is acted upon now, after an update of this program, or never.

use crate::{
    backlog::{Backlog, Deferred},
    command::PeerState,
    door::{self, Order, authorize},
    id::RelationshipId,
    job::Job,
    limits::BACKLOG_MAX,
    log::{self, Verified},
    relationship::Relationship,
    table::Key,
    tx::{Misbehaviour, Stop, Tx},
    wire::{body::Body, notice::Notice},
};

use super::Live;

/// No notice answers a notice, or two nodes could go on for ever.
const NOTICE: u16 = 17;

impl Live {
    pub(super) fn admit(&mut self, tx: &mut Tx<'_>, peer: Relationship, verified: Verified) -> Result<(), Stop> {
        let mut backlog = Backlog::of(tx, peer.id)?;
        let (kind, sequence) = (verified.body().kind(), verified.sequence());
        let is_unreadable = matches!(verified.body(), Body::Unknown { .. });
        match verified.body() {
            Body::Revoked(_) | Body::Closed(_) => backlog.shred_payloads(tx)?,
            Body::Profile(_) | Body::Speaks(_) => drop(backlog.remove(tx, |older| older.kind == kind)?),
            _ => {}
        }
        let waits =
            is_unreadable || !backlog.entries.is_empty() && door::state_allows(tx, &peer, sequence, verified.body())?;
        let payload = verified.payload().filter(|_| waits).cloned();
        match authorize(tx, &peer, verified)? {
            // Nobody writes more than `Paired` before both confirmed: a stranger fills no disk.
            None if peer.state == PeerState::Pending => return Err(Misbehaviour::NotAllowed.into()),
            None | Some(Order::Unknown) if waits => {}
            None => return Ok(()),
            Some(order) => return self.act(tx, peer, order),
        }
        let payload = payload.as_ref().map(|payload| payload.as_slice());
        let payload_bytes = payload.map_or(0, |payload| payload.len() as u64);
        let entry = Deferred { sequence, kind, received: tx.wall(), is_unreadable, payload_bytes };
        // A peer that goes on after so many notices gets no more: it could grow our log without end.
        let answers = backlog.entries.len() < BACKLOG_MAX;
        let dropped = backlog.push(tx, entry, payload)?;
        if answers {
            notify(tx, &peer, &entry, Notice::TooOld { sequence, kind })?;
            dropped.iter().try_for_each(|entry| tell_dropped(tx, &peer, entry))?;
        }
        Ok(())
    }

    /// Reads the next backlog again. All of it is one step, so that nobody reads under a grant whose revocation still waits.
    pub(super) fn reread(&mut self, tx: &mut Tx<'_>, job: &Key, after: Option<RelationshipId>) -> Result<(), Stop> {
        let Some(id) = Backlog::next(tx, after)? else {
            tx.delete(job);
            return Ok(());
        };
        tx.put(job, &Job::Reread { after: Some(id) });
        let mut backlog = Backlog::of(tx, id)?;
        let (mut done, mut is_behind) = (Vec::new(), false);
        for entry in &backlog.entries {
            if !entry.is_unreadable && done.is_empty() {
                continue;
            }
            let outcome = tx.attempt(|tx| {
                let peer = Relationship::load(tx, id)?;
                let verified = log::reread(tx, &peer, entry.sequence, backlog.payload(tx, entry.sequence)?)?;
                is_behind |= matches!(verified.body(), Body::Unknown { .. });
                match authorize(tx, &peer, verified)? {
                    None | Some(Order::Unknown) => Ok(false),
                    Some(order) => self.act(tx, peer, order).map(|()| true),
                }
            });
            match outcome {
                Ok(true) => {}
                Ok(false) if is_behind => continue,
                Err(Stop::Fault(fault)) => return Err(fault.into()),
                // It was acknowledged long ago, so there is no message left to refuse.
                Ok(false) | Err(_) => tell_dropped(tx, &Relationship::load(tx, id)?, entry)?,
            }
            done.push(entry.sequence);
        }
        backlog.remove(tx, |entry| done.contains(&entry.sequence))?;
        Ok(())
    }
}

fn tell_dropped(tx: &mut Tx<'_>, peer: &Relationship, entry: &Deferred) -> Result<(), Stop> {
    notify(tx, peer, entry, Notice::Dropped { sequence: entry.sequence, kind: entry.kind })
}

fn notify(tx: &mut Tx<'_>, peer: &Relationship, about: &Deferred, notice: Notice) -> Result<(), Stop> {
    if about.is_unreadable && about.kind != NOTICE && peer.may_be_told() {
        log::append(tx, peer, &Body::Notice(notice), None)?;
    }
    Ok(())
}
