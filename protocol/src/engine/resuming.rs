//! Handles sessions under the restore keys, in which the offer of a new log precedes ordinary
//! syncs.

use super::{
    Live,
    intake::Source,
    sync::{Heard, Presence},
};
use crate::{
    exchanges::rekey,
    model::id::RelationshipId,
    operations::restore::{
        self, Taken,
        beginning::Beginning,
        claim::{self, Admitted},
    },
    peer::{incarnation, log, relationship::Relationship},
    step::{
        effect::{Channel, Effect, Message, SessionRef},
        tx::{Misbehaviour, Note, StepResult, Tx},
    },
    wire::{
        doubt::{Doubt, Objection},
        session::{Offer, RESTORE_GENERATION, Resumption, Sync},
    },
};

/// Which side sent the request. A request always gets an answer, and an answer may need no
/// follow-up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Asking {
    Us,
    Them,
}

/// What is known of the session in which a message under the restore keys arrived.
#[derive(Clone, Copy)]
struct RestoreSession {
    session: SessionRef,
    /// Whether it still waits for the offer of a new log.
    resuming: bool,
    requester: Asking,
}

impl Live {
    /// Handles a session message. Under the restore keys nothing counts until one side has offered
    /// its new log.
    pub(super) fn said(
        &mut self,
        tx: &mut Tx<'_>,
        session: SessionRef,
        message: Resumption,
        requester: Asking,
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
        let resuming = state.resuming;
        let Some(mut relationship) = Relationship::find(tx, id)? else {
            return Ok(());
        };

        if let Some(ours) = state.objection {
            if ours == Objection::Replaced {
                claim::contest(tx, &mut relationship)?;
            }
            if requester == Asking::Us {
                self.drop_session(tx, session);
            }
            return Ok(());
        }

        if let Some(theirs) = objection {
            // The restore keys are in every backup, so they must not be enough to freeze the
            // relationship.
            if resuming != (theirs == Objection::Replaced) {
                claim::objected(tx, &mut relationship, theirs)?;
            }
            self.drop_session(tx, session);
            return Ok(());
        }

        if let Some(dismissal) = dismissal {
            // Nor must they be enough to keep us away.
            if !resuming {
                self.dismissed(tx, id, dismissal)?;
            }
            return Ok(());
        }

        if generation != RESTORE_GENERATION {
            rekey::proved(tx, &mut relationship, generation)?;
            return self.sync(tx, Source::Session(session), sync);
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
        sync: Sync,
    ) -> StepResult<()> {
        if !context.resuming {
            self.sync(tx, Source::Session(context.session), sync)?;
            return self.beginning_arrived(tx, relationship.id);
        }
        if !sync.is_nothing() {
            return Err(Misbehaviour::Malformed.into());
        }

        let are_we_restored = incarnation::waits(tx, relationship)?;
        if context.requester == Asking::Us && !are_we_restored {
            // Neither side was restored, so our hello was refused for another reason.
            self.refused(tx, relationship.id)?;
            self.drop_session(tx, context.session);
        }
        Ok(())
    }

    /// Decides whether to believe a peer that offers a new log (`docs/PROTOCOL.md` §7.3), and
    /// accepts or rejects the offer.
    fn on_log_offer(
        &mut self,
        tx: &mut Tx<'_>,
        context: RestoreSession,
        mut relationship: Relationship,
        offer: &Offer,
        sync: Sync,
    ) -> StepResult<()> {
        if !context.resuming {
            return self.accept_log_offer(tx, context, relationship, offer, sync, None);
        }

        let id = relationship.id;
        let is_new_log = log::theirs(tx, &relationship)?.log != offer.log;
        if !is_new_log && !restore::may_be_repeated(tx, &relationship, offer)? {
            return Err(Misbehaviour::NotAllowed.into());
        }
        if is_new_log && self.has_quota(tx, id)? {
            // The disk has no space for the new log's first entry, so the offer is ignored for now.
            if let Some(state) = self.sessions.get_mut(context.session) {
                state.left_entries = true;
            }
            return Ok(());
        }

        let mut first_entry = None;
        if is_new_log {
            let entry = sync.entries.first().ok_or(Misbehaviour::Malformed)?;
            first_entry = Some(Beginning::open(tx, &relationship, offer, entry)?);
        }

        let mut admitted = None;
        if incarnation::waits(tx, &relationship)? {
            admitted = claim::judge_while_waiting(tx, &relationship, first_entry.as_ref())?;
        } else if let Some(first_entry) = &first_entry {
            let is_connected = self.sessions.is_established(id);
            match claim::judge(tx, &mut relationship, offer, first_entry, is_connected)? {
                Ok(admission) => admitted = Some(admission),
                Err(objection) => {
                    self.pass_over(tx, context.session, id, objection, context.requester);
                    return Ok(());
                }
            }
        }
        self.accept_log_offer(tx, context, relationship, offer, sync, admitted)
    }

    /// Switches to the offered log, processes the message that came with it, and makes the session
    /// an ordinary one.
    fn accept_log_offer(
        &mut self,
        tx: &mut Tx<'_>,
        context: RestoreSession,
        mut relationship: Relationship,
        offer: &Offer,
        sync: Sync,
        admitted: Option<Admitted>,
    ) -> StepResult<()> {
        let RestoreSession {
            session, resuming, ..
        } = context;
        let id = relationship.id;
        let is_admitted = admitted.is_some();
        let own_log_before = log::own(tx, &relationship)?.log;

        let is_new_log = restore::offered(tx, &mut relationship, offer)? == Taken::New;
        if is_new_log && !resuming {
            // A session can begin only one new log.
            return Err(Misbehaviour::NotAllowed.into());
        }
        if let Some(admitted) = admitted {
            admitted.taken(tx, &mut relationship)?;
            self.probes.next_at = Some(tx.now.running);
        }

        let own_log_began = log::own(tx, &relationship)?.log != own_log_before;
        if own_log_began {
            self.heard.push(Heard::Ended(id));
        }

        self.sync(tx, Source::Session(session), sync)?;
        let Some(relationship) = Relationship::find(tx, id)? else {
            return Ok(());
        };
        if is_new_log && !restore::has_begun(tx, &relationship)? {
            // Nothing else can be exchanged until both logs have their first entries.
            return Err(Misbehaviour::Malformed.into());
        }

        if is_admitted
            && relationship.may_be_told()
            && let Some(until) = relationship.doubts.paused_until
        {
            claim::say(tx, &relationship, Doubt::Paused { until })?;
            tx.note(Note::Recall(id));
        }

        self.beginning_arrived(tx, id)?;
        if resuming {
            // This comes after all checks, so that a refused message ends none of the peer's
            // sessions.
            self.sessions.resumed(session, own_log_began);
            self.hints.learn(&relationship, tx);
            self.peer_connected(tx, session, relationship, Presence::WasOffline)?;
        }
        Ok(())
    }

    /// Rejects the offer of a log, and sends the reason to its sender.
    fn pass_over(
        &mut self,
        tx: &mut Tx<'_>,
        session: SessionRef,
        id: RelationshipId,
        objection: Objection,
        requester: Asking,
    ) {
        self.sessions.object(session, objection);
        if objection == Objection::InUse {
            self.sessions.challenge(id);
        }
        if requester == Asking::Us {
            self.send_objection(tx, session);
        }
        self.dial_again_later(tx, id);
    }

    /// Sends a request in a session that was set aside, which then carries only our objection.
    pub(super) fn send_objection(&mut self, tx: &mut Tx<'_>, session: SessionRef) {
        let outbound_id = self.outbound_id();
        let link = session.link;
        tx.effect(Effect::Send {
            outbound_id,
            link,
            channel: Channel::Session,
            message: Message::Sync {
                session,
                outbound_id,
            },
        });
    }

    /// Resumes dialling a peer after a handshake that did not lead to a session.
    pub(super) fn dial_again_later(&mut self, tx: &mut Tx<'_>, id: RelationshipId) {
        if !self.sessions.is_coming(id) && !self.dialler.is_dialling(id) {
            self.dialler.lost(id, tx.now.running, tx.rng);
        }
    }

    /// Records that two nodes claim to be the peer, if this answer shows that the connected one is
    /// alive after another offered to replace it.
    pub(super) fn note_rival(
        &mut self,
        tx: &mut Tx<'_>,
        session: SessionRef,
        counter: u64,
    ) -> StepResult<()> {
        if self.sessions.meets_challenge(session, counter)
            && let Some(state) = self.sessions.get_mut(session)
        {
            claim::rival_seen(tx, &mut Relationship::load(tx, state.relationship)?)?;
        }
        Ok(())
    }

    /// Forgets our log's first chain value once the peer has acknowledged the first entry.
    fn beginning_arrived(&mut self, tx: &mut Tx<'_>, id: RelationshipId) -> StepResult<()> {
        match Relationship::find(tx, id)? {
            Some(relationship) if log::own(tx, &relationship)?.acknowledged > 0 => {
                Ok(restore::arrived(tx, &relationship)?)
            }
            _ => Ok(()),
        }
    }
}
