//! Decides whether to believe a node that claims to be our peer, restored from a backup
//! (`docs/PROTOCOL.md` §7.3).
//!
//! A thief of the backup can make the same claim, so these rules apply:
//!
//! - While the peer is connected under the current keys, an offer is ignored.
//! - A very old backup, or one restore too many, waits for our user's approval. So does any restore
//!   that the peer's domain does not confirm, once it has confirmed one or replaced its key
//!   ([`restore_key`]).
//! - After an offer is accepted, the peer is paused for 72 hours, unless our user approves or its
//!   domain confirms the restore. It gets no values, its entries wait, and its acknowledgements
//!   confirm nothing. Only its recalls act.
//! - If we are restored ourselves, the same pause holds for whoever does not show the peer's live
//!   key.
//! - If the old home shows up within 30 days, the relationship is frozen and both claimants are
//!   notified.

use super::{
    beginning::{self, Beginning},
    former_keys::{FormerHome, FormerKeys},
};
use crate::{
    exchanges::{rights, threads},
    model::{
        limits::{
            BACKUP_AGE_MAX, OFFER_KEEPS_ITS_PLACE, RESTORE_PAUSE, RESTORES_AHEAD_MAX,
            RIVAL_TOLD_EVERY,
        },
        refusal::Refusal,
        time::Timestamp,
    },
    peer::{
        capabilities::unless_too_old,
        doubts::{Doubts, WaitingOffer},
        entry_handler::{AfterEnd, Authorized, EntryHandler, Lines, LogLine, Names},
        incarnation::Incarnation,
        log,
        relationship::{Freeze, Relationship},
        restore_key, watch_event,
    },
    step::{
        command::PeerState,
        store::StoreResult,
        tx::{Note, StepResult, Tx},
    },
    wire::{
        body::Acknowledged,
        doubt::{Doubt, Objection},
        session::Offer,
    },
};

/// An offer that is accepted, with what has to be recorded of it once the keys are replaced.
pub(crate) struct Admitted {
    former: FormerKeys,
    /// The home whose keys the offer replaces.
    replaces: FormerHome,
    by_our_person: bool,
    restore_key: Option<[u8; 32]>,
}

/// Decides on the offer of a new log, given its first entry. An offer that needs approval is
/// recorded for our user. `is_connected` says whether the peer has a session under the present
/// keys.
pub(crate) fn judge(
    tx: &mut Tx<'_>,
    relationship: &mut Relationship,
    offer: &Offer,
    first: &Beginning,
    is_connected: bool,
) -> StepResult<Result<Admitted, Objection>> {
    let is_contested = relationship.is_contested();
    if is_connected && !is_contested {
        return Ok(Err(Objection::InUse));
    }

    let acknowledged = first.acknowledged;
    let verified_at = written_at(tx, relationship, &acknowledged)?;
    let backup_at = verified_at.unwrap_or(relationship.since);

    let mut former = FormerKeys::of(tx, relationship.id)?;
    let is_first_restore = former.newest_backup.is_none();
    let log_start = Acknowledged {
        log: log::own(tx, relationship)?.log,
        sequence: 0,
        hash: [0; 32],
    };
    let newest = former.newest_backup.get_or_insert(log_start);
    let is_newer_backup = verified_at.is_some()
        && acknowledged.log == newest.log
        && acknowledged.sequence > newest.sequence;
    if is_newer_backup {
        *newest = acknowledged;
    }

    // A thief who restores one backup again and again must not lock out the owner's newer one.
    let spare = if is_newer_backup && !is_first_restore {
        RESTORES_AHEAD_MAX
    } else {
        0
    };
    let is_too_often = Incarnation::of(tx, relationship)?
        .is_some_and(|row| row.is_too_often(tx, relationship, spare));

    // A closed relationship lends nothing, and the restored side has to learn that it is closed.
    let is_too_old =
        tx.wall().since(backup_at) > BACKUP_AGE_MAX && relationship.state != PeerState::Closed;
    let is_approved = relationship
        .doubts
        .waiting
        .is_some_and(|waiting| waiting.log == offer.log && waiting.is_accepted);
    let follows_another = !former.homes.is_empty();
    let needs_approval = is_contested || is_too_often || is_too_old;
    if !is_approved
        && (needs_approval
            || restore_key::holds_back(tx, relationship, follows_another, first.restore_key)?)
    {
        let waiting = WaitingOffer {
            log: offer.log,
            backup_at,
            last_offered: tx.wall(),
            is_accepted: false,
        };
        note_waiting(tx, relationship, waiting);
        return Ok(Err(Objection::NeedsYes));
    }

    let replaces = FormerHome::of(relationship, tx.wall());
    Ok(Ok(Admitted {
        former,
        replaces,
        by_our_person: is_approved,
        restore_key: first.restore_key,
    }))
}

/// Decides on an offer while we are restored ourselves. It is always accepted, and `None` means
/// that no pause follows.
///
/// `first` is `None` if our backup already had this log.
pub(crate) fn judge_while_waiting(
    tx: &Tx<'_>,
    relationship: &Relationship,
    first: Option<&Beginning>,
) -> StoreResult<Option<Admitted>> {
    let is_believed = match first {
        // The backups of earlier releases know no live key.
        Some(first) => first.is_from_live_home || relationship.their_live.is_none(),
        None => Incarnation::of(tx, relationship)?.is_none_or(|row| !row.was_doubted),
    };
    if is_believed {
        return Ok(None);
    }

    Ok(Some(Admitted {
        former: FormerKeys::default(),
        replaces: FormerHome {
            sets: Vec::new(),
            ..FormerHome::of(relationship, tx.wall())
        },
        by_our_person: false,
        restore_key: first.and_then(|first| first.restore_key),
    }))
}

/// When we wrote the last entry that a backup acknowledges. The claimant cannot know the hash of an
/// entry that is newer than its backup.
fn written_at(
    tx: &Tx<'_>,
    relationship: &Relationship,
    acknowledged: &Acknowledged,
) -> StoreResult<Option<Timestamp>> {
    let is_ours = super::logs(tx, relationship)?.contains(&(acknowledged.log, "sent"));
    let header = log::kept_header(
        tx,
        relationship.id.scope(acknowledged.log),
        acknowledged.sequence,
    )?;
    if !is_ours || header.is_none_or(|header| header.hash() != acknowledged.hash) {
        return Ok(None);
    }
    Ok(log::kept(tx, relationship, acknowledged.log, acknowledged.sequence)?.map(|wire| wire.at))
}

/// Records an offer for approval. A waiting offer is not replaced while it is being repeated, so
/// that the approval goes to the backup whose date our user saw.
fn note_waiting(tx: &mut Tx<'_>, relationship: &mut Relationship, offer: WaitingOffer) {
    match relationship.doubts.waiting {
        Some(waiting) if waiting.log == offer.log => {}
        Some(waiting) if tx.wall().since(waiting.last_offered) < OFFER_KEEPS_ITS_PLACE => return,
        _ => announce(tx, relationship),
    }
    relationship.doubts.waiting = Some(offer);
    relationship.save(tx);
}

impl Admitted {
    /// Updates the doubts about the peer. Call it after the keys are replaced, and before any entry
    /// of the new log is applied.
    pub(crate) fn taken(self, tx: &mut Tx<'_>, relationship: &mut Relationship) -> StoreResult<()> {
        let follows_another = !self.former.homes.is_empty();
        let was_restored = relationship.frozen == Some(Freeze::ContestedWhileRestored);
        let rival_at = relationship.doubts.rival_at;
        relationship.doubts = Doubts::default();
        if relationship.is_contested() {
            // Our user chose between the claimants, so the others can't freeze the relationship
            // again.
            self.former.expire(tx, relationship.id, Timestamp::NEVER);
            if relationship.state != PeerState::Closed {
                relationship.state = if was_restored {
                    PeerState::Restored
                } else {
                    PeerState::Paired
                };
            }
            relationship.frozen = None;
        } else {
            self.former.keep(tx, relationship.id, self.replaces);
            if !self.by_our_person {
                relationship.doubts.rival_at = rival_at;
                relationship.doubts.paused_until = Some(tx.wall().after(RESTORE_PAUSE));
            }
        }

        relationship.save(tx);
        restore_key::expect(tx, relationship, follows_another, self.restore_key)
    }
}

/// Approves the waiting offer. It takes effect when the peer next repeats it.
pub(crate) fn accept(tx: &mut Tx<'_>, relationship: &mut Relationship) -> StepResult<()> {
    let Some(waiting) = &mut relationship.doubts.waiting else {
        return Err(Refusal::NoBackupWaits {
            peer: relationship.petname.clone(),
        }
        .into());
    };
    waiting.is_accepted = true;
    relationship.save(tx);
    Ok(())
}

/// Ends the pause, if there is one. Returns whether there was.
pub(crate) fn lift(tx: &mut Tx<'_>, relationship: &mut Relationship) -> StepResult<bool> {
    if !relationship.may_be_told() || relationship.doubts.paused_until.take().is_none() {
        return Ok(false);
    }

    relationship.doubts.rival_at = None;
    beginning::believe(tx, relationship)?;
    relationship.save(tx);
    say(tx, relationship, Doubt::Lifted)?;
    rights::parcel::release(tx, relationship)?;
    threads::release(tx, relationship)?;
    if relationship.state == PeerState::Paired {
        watch_event::of_peer(tx, relationship, "resumed");
    }
    Ok(true)
}

/// Records that two nodes claim to be the peer: the connected one answered after another offered to
/// replace it.
pub(crate) fn rival_seen(tx: &mut Tx<'_>, relationship: &mut Relationship) -> StepResult<()> {
    if relationship.doubts.paused_until.is_some()
        && !restore_key::was_named_ahead(tx, relationship.id)?
    {
        // The connected node was itself just restored from a backup, so its claim is no better.
        return contest(tx, relationship);
    }

    let is_notice_due = relationship
        .doubts
        .rival_at
        .is_none_or(|at| tx.wall().since(at) >= RIVAL_TOLD_EVERY);
    if is_notice_due && is_open(relationship) {
        relationship.doubts.rival_at = Some(tx.wall());
        relationship.save(tx);
        announce(tx, relationship);
        say(tx, relationship, Doubt::Rival)?;
    }
    Ok(())
}

/// Freezes the relationship, because two nodes have proved to be the peer and we cannot tell which
/// is genuine.
pub(crate) fn contest(tx: &mut Tx<'_>, relationship: &mut Relationship) -> StepResult<()> {
    if !relationship.may_be_told() {
        return Ok(());
    }

    say(tx, relationship, Doubt::Contested)?;
    relationship.doubts.paused_until = None;
    relationship.doubts.rival_at = None;
    let reason = if relationship.state == PeerState::Restored {
        Freeze::ContestedWhileRestored
    } else {
        Freeze::Contested
    };
    relationship.freeze(tx, reason);

    tx.note(Note::Recall(relationship.id));
    announce(tx, relationship);
    Ok(())
}

/// Handles the peer's reason for not serving our session.
pub(crate) fn objected(
    tx: &mut Tx<'_>,
    relationship: &mut Relationship,
    objection: Objection,
) -> StoreResult<()> {
    let are_we_restored = super::waits(tx, relationship)?;
    match objection {
        Objection::Replaced if !are_we_restored && relationship.may_be_told() => {
            relationship.doubts = Doubts::default();
            relationship.freeze(tx, Freeze::Replaced);
            announce(tx, relationship);
        }
        Objection::InUse | Objection::NeedsYes
            if are_we_restored && relationship.doubts.objection != Some(objection) =>
        {
            relationship.doubts.objection = Some(objection);
            relationship.save(tx);
        }
        _ => {}
    }
    Ok(())
}

/// Notifies the peer of a doubt, if it can read such entries. The rules apply either way.
pub(crate) fn say(tx: &mut Tx<'_>, relationship: &Relationship, doubt: Doubt) -> StepResult<()> {
    unless_too_old(log::append(tx, relationship, &doubt, None))?;
    Ok(())
}

/// Whether the relationship is confirmed, and neither frozen nor closed.
pub(crate) fn is_open(relationship: &Relationship) -> bool {
    matches!(relationship.state, PeerState::Paired | PeerState::Restored)
}

fn announce(tx: &mut Tx<'_>, relationship: &Relationship) {
    watch_event::of_peer(tx, relationship, "doubt");
}

impl EntryHandler for Doubt {
    type Row = ();
    const LINES: Lines = &[
        ("log-doubt-lifted", &[]),
        ("log-doubt-rival", &[]),
        ("log-doubt-paused", &[]),
        ("log-doubt-contested", &[]),
    ];
    const AFTER_END: AfterEnd = AfterEnd::UnlessFrozen;

    fn allowed(&self, _: &Tx<'_>, _: &Relationship) -> StoreResult<Option<()>> {
        Ok(Some(()))
    }

    fn apply(
        entry: &Authorized<Self>,
        (): (),
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        let doubt = *entry.body();
        peer.doubts.theirs = Some((doubt, tx.wall()));
        peer.save(tx);
        match doubt {
            // Our revocations no longer get through in the log.
            Doubt::Paused { .. } | Doubt::Contested => tx.note(Note::Recall(peer.id)),
            Doubt::Lifted => tx.note(Note::Believed(peer.id)),
            Doubt::Rival => {}
        }
        if doubt == Doubt::Contested {
            // The peer may still acknowledge our messages, but shows none of them.
            threads::recall(tx, peer)?;
        }
        if matches!(doubt, Doubt::Rival | Doubt::Contested) {
            announce(tx, peer);
        }
        Ok(())
    }

    fn line(&self, _: &Names<'_, '_>) -> StoreResult<LogLine> {
        Ok(LogLine::new(match self {
            Self::Lifted => "log-doubt-lifted",
            Self::Rival => "log-doubt-rival",
            Self::Paused { .. } => "log-doubt-paused",
            Self::Contested => "log-doubt-contested",
        }))
    }
}
