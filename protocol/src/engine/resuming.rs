//! Handles sessions under the restore keys, in which the offer of a new log precedes ordinary
//! syncs.

use super::{
    EngineState,
    intake::Source,
    sync::{Presence, Requester, WaitEvent},
};
use crate::{
    exchanges::rekey,
    model::id::RelationshipId,
    operations::restore::{
        self, OfferedLog,
        claim::{self, Belief, Verdict},
        first_entry::FirstEntry,
    },
    peer::{incarnation, log, relationship::Relationship},
    step::{
        effect::{Channel, Effect, Message, SessionRef},
        tx::{Misbehaviour, StepResult, Tx},
    },
    wire::{
        doubt::Objection,
        session::{LogOffer, RESTORE_GENERATION, Resumption, SyncMessage},
    },
};

/// What is known of the session in which a message under the restore keys arrived.
#[derive(Clone, Copy)]
struct RestoreSession {
    session: SessionRef,
    /// Whether it still waits for the offer of a new log.
    resuming: bool,
    requester: Requester,
}

/// An offer of a new log that we take.
struct TakenOffer {
    belief: Belief,
    /// Whether neither side has proved its live key.
    ends_loans: bool,
}

impl EngineState {
    /// Handles a decrypted session message: an objection to the session, a dismissal by a full
    /// company, or a sync. In a session under the restore keys, no sync is processed until one side
    /// has offered its new log.
    pub(super) fn on_session_message(
        &mut self,
        tx: &mut Tx<'_>,
        session: SessionRef,
        message: Resumption,
        requester: Requester,
    ) -> StepResult<()> {
        let Resumption {
            offer,
            sync,
            objection,
            dismissal,
        } = message;
        let Some(state) = self.sessions.get_mut(session) else {
            return Ok(());
        };

        let id = state.relationship;
        let generation = state.generation;
        let resuming = state.is_resuming();
        let Some(mut relationship) = Relationship::find(tx, id)? else {
            return Ok(());
        };
        self.rests.on_activity(id, tx.now.running);

        // We have objected to this session, so its content is ignored. A message under the keys
        // from before a restore proves that the replaced home still runs.
        if let Some(ours) = state.objection() {
            if ours == Objection::Replaced {
                claim::freeze_as_contested(tx, &mut relationship)?;
            }
            if requester == Requester::Us {
                self.drop_session(tx, session);
            }
            return Ok(());
        }

        if let Some(theirs) = objection {
            // `Replaced` freezes the relationship, so it is ignored under the restore keys, which
            // are in every backup.
            if !resuming || theirs != Objection::Replaced {
                claim::on_objection(tx, &mut relationship, theirs)?;
            }
            self.drop_session(tx, session);
            return Ok(());
        }

        if let Some(dismissal) = dismissal {
            // The restore keys must not be enough to keep us away either.
            if !resuming {
                self.on_dismissed(tx, id, dismissal)?;
            }
            return Ok(());
        }

        if generation != RESTORE_GENERATION {
            rekey::drop_older_generations(tx, &mut relationship, generation)?;
            return self.receive_sync(tx, Source::Session(session), sync);
        }

        let context = RestoreSession {
            session,
            resuming,
            requester,
        };
        match offer {
            Some(offer) => self.on_log_offer(tx, context, relationship, &offer, sync),
            None => self.on_message_without_offer(tx, context, &relationship, sync),
        }
    }

    /// Handles a message under the restore keys that offers no log. It must be empty until one side
    /// has offered one.
    fn on_message_without_offer(
        &mut self,
        tx: &mut Tx<'_>,
        context: RestoreSession,
        relationship: &Relationship,
        sync: SyncMessage,
    ) -> StepResult<()> {
        if !context.resuming {
            self.receive_sync(tx, Source::Session(context.session), sync)?;
            return self.forget_offer_if_acknowledged(tx, relationship.id);
        }
        if !sync.is_empty() {
            return Err(Misbehaviour::Malformed.into());
        }

        if context.requester == Requester::Us {
            // Nobody offers a log to us, so our hello was refused for another reason.
            self.record_refused_hello(tx, relationship.id)?;
            self.drop_session(tx, context.session);
        }
        Ok(())
    }

    /// Decides whether to believe a restored peer that offers a new log (`docs/protocol/restore.md`
    /// §7.3), and accepts or rejects the offer.
    fn on_log_offer(
        &mut self,
        tx: &mut Tx<'_>,
        context: RestoreSession,
        mut relationship: Relationship,
        offer: &LogOffer,
        sync: SyncMessage,
    ) -> StepResult<()> {
        // An offer was accepted in this session already, so this can only be its repetition.
        if !context.resuming {
            return self.accept_log_offer(tx, context, relationship, offer, sync, None);
        }

        let id = relationship.id;
        let is_new_log = log::load_peer(tx, &relationship)?.log != offer.log;
        if !is_new_log && !restore::is_genuine_repeat(tx, &relationship, offer)? {
            return Err(Misbehaviour::NotAllowed.into());
        }
        if is_new_log && self.is_held_to_quota(tx, id)? {
            // The disk has no space for the new log's first entry, so the offer has to come again.
            self.drop_session(tx, context.session);
            return Ok(());
        }

        let are_we_restored = incarnation::awaits_peer(tx, &relationship)?;
        if !is_new_log {
            // If our backup had taken this log, then both sides were restored.
            let taken = are_we_restored.then_some(TakenOffer {
                belief: Belief::KNOWN_HOME,
                ends_loans: true,
            });
            return self.accept_log_offer(tx, context, relationship, offer, sync, taken);
        }

        let entry = sync.entries.first().ok_or(Misbehaviour::Malformed)?;
        let first = FirstEntry::open(tx, &relationship, offer, entry)?;
        let present_home = self.present_home(&relationship, tx.now);
        match claim::judge_offer(tx, &mut relationship, offer, &first, present_home)? {
            Verdict::Believed(belief) => {
                let taken = TakenOffer {
                    belief,
                    ends_loans: are_we_restored && !first.is_from_live_home,
                };
                self.accept_log_offer(tx, context, relationship, offer, sync, Some(taken))
            }
            Verdict::Doubted(objection) => {
                self.reject_log_offer(tx, context, &relationship, objection, are_we_restored);
                Ok(())
            }
        }
    }

    /// Switches to the log that a restored peer offers, processes the message that came with it,
    /// and makes the session an ordinary one. `taken` is `None` if we had taken this offer before.
    fn accept_log_offer(
        &mut self,
        tx: &mut Tx<'_>,
        context: RestoreSession,
        mut relationship: Relationship,
        offer: &LogOffer,
        sync: SyncMessage,
        taken: Option<TakenOffer>,
    ) -> StepResult<()> {
        let RestoreSession {
            session, resuming, ..
        } = context;
        let id = relationship.id;
        let own_log_before = log::load_own(tx, &relationship)?.log;

        let has_own_loan_ended = match &taken {
            Some(taken) if taken.ends_loans => restore::end_all_loans(tx, &relationship)?,
            _ => false,
        };

        let is_new_log =
            restore::switch_to_offered_log(tx, &mut relationship, offer)? == OfferedLog::New;
        if is_new_log && !resuming {
            // A session can begin only one new log.
            return Err(Misbehaviour::NotAllowed.into());
        }
        if let Some(taken) = taken {
            taken.belief.apply(tx, &mut relationship)?;
        }
        if has_own_loan_ended {
            relationship.doubts.loans_ended_at = Some(tx.wall());
            relationship.save(tx);
        }

        let own_log_began = log::load_own(tx, &relationship)?.log != own_log_before;
        if own_log_began {
            self.wait_events.push(WaitEvent::LogEnded(id));
        }

        self.receive_sync(tx, Source::Session(session), sync)?;
        let Some(relationship) = Relationship::find(tx, id)? else {
            return Ok(());
        };
        if is_new_log && !restore::have_both_logs_begun(tx, &relationship)? {
            // Nothing else can be exchanged until both logs have their first entries.
            return Err(Misbehaviour::Malformed.into());
        }

        self.forget_offer_if_acknowledged(tx, id)?;
        if resuming {
            // This comes after all checks, so that a refused message ends none of the peer's
            // sessions.
            self.sessions.finish_resuming(session, own_log_began);
            self.hints.add_relationship(&relationship, tx);
            self.on_peer_connected(tx, session, relationship, Presence::WasOffline)?;
        }
        Ok(())
    }

    /// Sends our objection to an offer that we don't believe. A restored side first lets the other
    /// see its own offer, so that both can be asked.
    fn reject_log_offer(
        &mut self,
        tx: &mut Tx<'_>,
        context: RestoreSession,
        peer: &Relationship,
        objection: Objection,
        are_we_restored: bool,
    ) {
        // A request shows whether the session of the present home has died.
        self.sessions.force_requests(peer.id);
        if matches!(objection, Objection::Paused { until } if until <= tx.wall()) {
            self.post_markers(tx, peer);
        }

        let session = context.session;
        let state = self.sessions.get_mut(session);
        if are_we_restored && state.is_some_and(|state| !state.has_sent_entries()) {
            return;
        }

        self.sessions.set_objection(session, objection);
        // If the peer sent the request, our answer carries the objection.
        if context.requester == Requester::Us {
            self.send_objection(tx, session);
        }
    }

    /// Sends a request that carries only our objection, in a session to which we have objected.
    fn send_objection(&mut self, tx: &mut Tx<'_>, session: SessionRef) {
        let outbound_id = self.new_outbound_id();
        let link = session.link;
        tx.push_effect(Effect::Send {
            outbound_id,
            link,
            channel: Channel::Session,
            message: Message::Sync {
                session,
                outbound_id,
            },
        });
    }

    /// Deletes the secret with which we offered our new log after a restore (its first chain
    /// value), once the peer has acknowledged that log's first entry.
    fn forget_offer_if_acknowledged(
        &mut self,
        tx: &mut Tx<'_>,
        id: RelationshipId,
    ) -> StepResult<()> {
        match Relationship::find(tx, id)? {
            Some(relationship) if log::load_own(tx, &relationship)?.acknowledged > 0 => {
                Ok(restore::forget_own_offer(tx, &relationship)?)
            }
            _ => Ok(()),
        }
    }
}
