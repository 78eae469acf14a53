//! Decides whether to believe a node that claims to be our peer, restored from a backup
//! (`docs/protocol/restore.md` §7.3).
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
    first_entry::{self, FirstEntry},
    former_keys::{FormerHome, FormerKeys},
};
use crate::{
    exchanges::{rights, threads},
    model::{
        limits::{
            BACKUP_AGE_MAX, RESTORE_OFFER_HOLD, RESTORE_PAUSE, RESTORES_AHEAD_MAX,
            RIVAL_NOTICE_INTERVAL,
        },
        refusal::Refusal,
        time::Timestamp,
    },
    peer::{
        capabilities::ignore_peer_too_old,
        doubts::{Doubts, WaitingOffer},
        entry_handler::{AfterEnd, Authorized, EntryHandler, LogContext, LogLine, LogMessages},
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
        session::LogOffer,
    },
};

/// A restored peer's offer of a new log that we accept, with what has to be recorded of it once the
/// keys are replaced.
pub(crate) struct Admitted {
    former: FormerKeys,
    /// The home whose keys the offer replaces.
    replaces: FormerHome,
    is_approved_by_user: bool,
    restore_key: Option<[u8; 32]>,
}

/// Decides whether to accept the new log that a node offers when it claims to be our peer, restored
/// from a backup. `first` is that log's first entry, and `is_connected` is whether the peer has a
/// session under the current keys.
///
/// Returns the objection to send if the peer is still connected, or if our user has to approve the
/// restore first. In that case the offer is stored for the user.
pub(crate) fn judge_offer(
    tx: &mut Tx<'_>,
    relationship: &mut Relationship,
    offer: &LogOffer,
    first: &FirstEntry,
    is_connected: bool,
) -> StepResult<Result<Admitted, Objection>> {
    let is_contested = relationship.is_contested();
    if is_connected && !is_contested {
        return Ok(Err(Objection::InUse));
    }

    let acknowledged = first.acknowledged;
    let verified_at = verified_backup_time(tx, relationship, &acknowledged)?;
    let backup_at = verified_at.unwrap_or(relationship.since);

    let mut former = FormerKeys::load_or_default(tx, relationship.id)?;
    let is_first_restore = former.newest_backup.is_none();
    let log_start = Acknowledged {
        log: log::load_own(tx, relationship)?.log,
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
    let is_too_often = Incarnation::load(tx, relationship)?
        .is_some_and(|row| row.has_too_many_restores(tx, relationship, spare));

    // A closed relationship lends nothing, and the restored side has to learn that it is closed.
    let is_too_old =
        tx.wall().since(backup_at) > BACKUP_AGE_MAX && relationship.state != PeerState::Closed;
    let is_approved = relationship
        .doubts
        .waiting_offer
        .is_some_and(|waiting| waiting.log == offer.log && waiting.is_accepted);
    let follows_another = !former.homes.is_empty();
    let needs_approval = is_contested || is_too_often || is_too_old;
    if !is_approved
        && (needs_approval
            || restore_key::hold_back_if_unpublished(
                tx,
                relationship,
                follows_another,
                first.restore_key,
            )?)
    {
        let waiting = WaitingOffer {
            log: offer.log,
            backup_at,
            last_offered: tx.wall(),
            is_accepted: false,
        };
        queue_for_approval(tx, relationship, waiting);
        return Ok(Err(Objection::NeedsYes));
    }

    let replaces = FormerHome::capture(relationship, tx.wall());
    Ok(Ok(Admitted {
        former,
        replaces,
        is_approved_by_user: is_approved,
        restore_key: first.restore_key,
    }))
}

/// Decides on the peer's offer of a new log while we are restored ourselves. The offer is always
/// accepted. Returns `None` if we trust its sender, and otherwise the value that starts a pause
/// when it is applied.
///
/// `first` is the log's first entry, or `None` if our backup already had this log.
pub(crate) fn judge_offer_while_restored(
    tx: &Tx<'_>,
    relationship: &Relationship,
    first: Option<&FirstEntry>,
) -> StoreResult<Option<Admitted>> {
    let is_believed = match first {
        // Another implementation may have no live key.
        Some(first) => first.is_from_live_home || relationship.their_live.is_none(),
        None => Incarnation::load(tx, relationship)?.is_none_or(|row| !row.was_doubted),
    };
    if is_believed {
        return Ok(None);
    }

    Ok(Some(Admitted {
        former: FormerKeys::default(),
        replaces: FormerHome {
            sets: Vec::new(),
            ..FormerHome::capture(relationship, tx.wall())
        },
        is_approved_by_user: false,
        restore_key: first.and_then(|first| first.restore_key),
    }))
}

/// Dates a restored peer's backup by the last entry of ours that it acknowledges, and returns when
/// we wrote that entry. Returns `None` if we have no such entry with that hash. The claimant cannot
/// know the hash of an entry that is newer than its backup.
fn verified_backup_time(
    tx: &Tx<'_>,
    relationship: &Relationship,
    acknowledged: &Acknowledged,
) -> StoreResult<Option<Timestamp>> {
    let is_ours = super::all_logs(tx, relationship)?.contains(&(acknowledged.log, "sent"));
    let header = log::load_header(
        tx,
        relationship.id.scope(acknowledged.log),
        acknowledged.sequence,
    )?;
    if !is_ours || header.is_none_or(|header| header.hash() != acknowledged.hash) {
        return Ok(None);
    }
    Ok(
        log::load_body(tx, relationship, acknowledged.log, acknowledged.sequence)?
            .map(|wire| wire.at),
    )
}

/// Records an offer for approval. A waiting offer is not replaced while it is being repeated, so
/// that the approval goes to the backup whose date our user saw.
fn queue_for_approval(tx: &mut Tx<'_>, relationship: &mut Relationship, offer: WaitingOffer) {
    match relationship.doubts.waiting_offer {
        Some(waiting) if waiting.log == offer.log => {}
        Some(waiting) if tx.wall().since(waiting.last_offered) < RESTORE_OFFER_HOLD => return,
        _ => emit_doubt_event(tx, relationship),
    }
    relationship.doubts.waiting_offer = Some(offer);
    relationship.save(tx);
}

impl Admitted {
    /// Records an accepted restore of the peer. It stores the replaced keys and starts the pause in
    /// which the peer gets no values, unless our user approved the restore. If two nodes claimed to
    /// be the peer, it unfreezes the relationship instead.
    ///
    /// Call it after the keys are replaced, and before any entry of the new log is applied.
    pub(crate) fn apply(self, tx: &mut Tx<'_>, relationship: &mut Relationship) -> StoreResult<()> {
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
            self.former.add_and_save(tx, relationship.id, self.replaces);
            if !self.is_approved_by_user {
                relationship.doubts.rival_at = rival_at;
                relationship.doubts.paused_until = Some(tx.wall().after(RESTORE_PAUSE));
            }
        }

        relationship.save(tx);
        restore_key::begin_check(tx, relationship, follows_another, self.restore_key)
    }
}

/// Records our user's approval of the peer's restore that waits for it. It takes effect when the
/// peer next offers its new log.
pub(crate) fn approve_waiting_offer(
    tx: &mut Tx<'_>,
    relationship: &mut Relationship,
) -> StepResult<()> {
    let Some(waiting) = &mut relationship.doubts.waiting_offer else {
        return Err(Refusal::NoBackupWaits {
            peer: relationship.petname.clone(),
        }
        .into());
    };
    waiting.is_accepted = true;
    relationship.save(tx);
    Ok(())
}

/// Ends the pause that followed the peer's restore, tells the peer, and sends the parcels and
/// messages that were held back. Returns whether a pause was ended.
pub(crate) fn lift_pause(tx: &mut Tx<'_>, relationship: &mut Relationship) -> StepResult<bool> {
    if !relationship.may_notify() || relationship.doubts.paused_until.take().is_none() {
        return Ok(false);
    }

    relationship.doubts.rival_at = None;
    first_entry::adopt_live_key(tx, relationship)?;
    relationship.save(tx);
    send_doubt(tx, relationship, Doubt::Lifted)?;
    rights::parcel::send_withheld_parts(tx, relationship)?;
    threads::send_unsent(tx, relationship)?;
    if relationship.state == PeerState::Paired {
        watch_event::emit_for_peer(tx, relationship, "resumed");
    }
    Ok(true)
}

/// Records that two nodes claim to be the peer: the connected one answered after another offered to
/// replace it.
pub(crate) fn record_rival(tx: &mut Tx<'_>, relationship: &mut Relationship) -> StepResult<()> {
    if relationship.doubts.paused_until.is_some()
        && !restore_key::was_published_in_advance(tx, relationship.id)?
    {
        // The connected node was itself just restored from a backup, so its claim is no better.
        return freeze_as_contested(tx, relationship);
    }

    let is_notice_due = relationship
        .doubts
        .rival_at
        .is_none_or(|at| tx.wall().since(at) >= RIVAL_NOTICE_INTERVAL);
    if is_notice_due && is_active(relationship) {
        relationship.doubts.rival_at = Some(tx.wall());
        relationship.save(tx);
        emit_doubt_event(tx, relationship);
        send_doubt(tx, relationship, Doubt::Rival)?;
    }
    Ok(())
}

/// Freezes the relationship, because two nodes have proved to be the peer and we cannot tell which
/// is genuine.
pub(crate) fn freeze_as_contested(
    tx: &mut Tx<'_>,
    relationship: &mut Relationship,
) -> StepResult<()> {
    if !relationship.may_notify() {
        return Ok(());
    }

    send_doubt(tx, relationship, Doubt::Contested)?;
    relationship.doubts.paused_until = None;
    relationship.doubts.rival_at = None;
    let reason = if relationship.state == PeerState::Restored {
        Freeze::ContestedWhileRestored
    } else {
        Freeze::Contested
    };
    relationship.freeze(tx, reason);

    tx.note(Note::RecallChanged(relationship.id));
    emit_doubt_event(tx, relationship);
    Ok(())
}

/// Handles the peer's reason for not serving our session. If a restored copy has replaced us,
/// freezes the relationship. If we are that copy and are not accepted yet, stores the reason to
/// show to the user.
pub(crate) fn on_objection(
    tx: &mut Tx<'_>,
    relationship: &mut Relationship,
    objection: Objection,
) -> StoreResult<()> {
    let are_we_restored = super::awaits_peer(tx, relationship)?;
    match objection {
        Objection::Replaced if !are_we_restored && relationship.may_notify() => {
            relationship.doubts = Doubts::default();
            relationship.freeze(tx, Freeze::Replaced);
            emit_doubt_event(tx, relationship);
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
pub(crate) fn send_doubt(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    doubt: Doubt,
) -> StepResult<()> {
    ignore_peer_too_old(log::append(tx, relationship, &doubt, None))?;
    Ok(())
}

/// Whether the relationship is confirmed, and neither frozen nor closed.
pub(crate) fn is_active(relationship: &Relationship) -> bool {
    matches!(relationship.state, PeerState::Paired | PeerState::Restored)
}

fn emit_doubt_event(tx: &mut Tx<'_>, relationship: &Relationship) {
    watch_event::emit_for_peer(tx, relationship, "doubt");
}

impl EntryHandler for Doubt {
    type Row = ();
    const LINES: LogMessages = &[
        ("log-doubt-lifted", &[]),
        ("log-doubt-rival", &[]),
        ("log-doubt-paused", &[]),
        ("log-doubt-contested", &[]),
    ];
    const AFTER_END: AfterEnd = AfterEnd::UnlessFrozen;

    fn authorize(&self, _: &Tx<'_>, _: &Relationship) -> StoreResult<Option<()>> {
        Ok(Some(()))
    }

    /// Stores what the peer reports about its doubt of our identity, and reacts: while it doubts
    /// us, revocations have to go as recalls.
    fn apply(
        entry: &Authorized<Self>,
        (): (),
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        let doubt = *entry.body();
        peer.doubts.peer_doubt = Some((doubt, tx.wall()));
        peer.save(tx);
        match doubt {
            // Our revocations no longer get through in the log.
            Doubt::Paused { .. } | Doubt::Contested => tx.note(Note::RecallChanged(peer.id)),
            Doubt::Lifted => tx.note(Note::PauseLifted(peer.id)),
            Doubt::Rival => {}
        }
        if doubt == Doubt::Contested {
            // The peer may still acknowledge our messages, but shows none of them.
            threads::withdraw_waiting(tx, peer)?;
        }
        if matches!(doubt, Doubt::Rival | Doubt::Contested) {
            emit_doubt_event(tx, peer);
        }
        Ok(())
    }

    fn log_line(&self, _: &LogContext<'_, '_>) -> StoreResult<LogLine> {
        Ok(LogLine::new(match self {
            Self::Lifted => "log-doubt-lifted",
            Self::Rival => "log-doubt-rival",
            Self::Paused { .. } => "log-doubt-paused",
            Self::Contested => "log-doubt-contested",
        }))
    }
}
