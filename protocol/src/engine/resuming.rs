//! Handles sessions under the restore keys, in which the offer of a new log precedes ordinary
//! syncs.

use super::{Live, intake::Source, sync::Heard};
use crate::{
    exchanges::rekey,
    model::id::RelationshipId,
    operations::restore::{self, Taken, beginning::Beginning, claim},
    peer::{incarnation, log, relationship::Relationship},
    step::{
        effect::{Channel, Effect, Message, SessionRef},
        tx::{Misbehaviour, Note, StepResult, Tx},
    },
    wire::{
        doubt::{Doubt, Objection},
        session::{RESTORE_GENERATION, Resumption},
    },
};

/// Which side sent the request. A request always gets an answer, and an answer may need no
/// follow-up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Asking {
    Us,
    Them,
}

impl Live {
    /// Handles a session message. Under the restore keys nothing counts until one side has offered
    /// its new log.
    pub(super) fn said(
        &mut self,
        tx: &mut Tx<'_>,
        session: SessionRef,
        said: Resumption,
        asking: Asking,
    ) -> StepResult<()> {
        let Resumption {
            offer,
            sync,
            objection,
            dismissal,
        } = said;
        let Some(known) = self.sessions.get_mut(session) else {
            return Ok(());
        };

        let id = known.relationship;
        let link = known.link;
        let generation = known.generation;
        let resuming = known.resuming;
        let Some(mut relationship) = Relationship::find(tx, id)? else {
            return Ok(());
        };

        if let Some(ours) = known.objection {
            if ours == Objection::Replaced {
                claim::contest(tx, &mut relationship)?;
            }
            if asking == Asking::Us {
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
            // The restore keys are in every backup, so they must not be enough to keep us away
            // either.
            return if resuming {
                Ok(())
            } else {
                self.dismissed(tx, id, dismissal)
            };
        }

        if generation != RESTORE_GENERATION {
            rekey::proved(tx, &mut relationship, generation)?;
            return self.sync(tx, Source::Session(session), sync);
        }

        let Some(offer) = offer else {
            if !resuming {
                self.sync(tx, Source::Session(session), sync)?;
                return self.beginning_arrived(tx, id);
            }
            if !sync.is_nothing() {
                return Err(Misbehaviour::Malformed.into());
            }

            let waits = incarnation::waits(tx, &relationship)?;
            if asking == Asking::Us && !waits {
                // Neither side was restored, so our hello was refused for another reason.
                self.refused(tx, id)?;
                self.drop_session(tx, session);
            }
            return Ok(());
        };

        let begins = log::theirs(tx, &relationship)?.log != offer.log;
        if !begins && resuming && !restore::may_be_repeated(tx, &relationship, &offer)? {
            return Err(Misbehaviour::NotAllowed.into());
        }

        if begins && resuming && self.has_quota(tx, id)? {
            // The disk has no space for the new log's first entry, so the offer is ignored for now.
            if let Some(known) = self.sessions.get_mut(session) {
                known.left_entries = true;
            }
            return Ok(());
        }

        let mut admitted = None;
        if resuming {
            let mut first = None;
            if begins {
                let entry = sync.entries.first().ok_or(Misbehaviour::Malformed)?;
                first = Some(Beginning::open(tx, &relationship, &offer, entry)?);
            }

            if incarnation::waits(tx, &relationship)? {
                admitted = claim::judge_while_waiting(tx, &relationship, first.as_ref())?;
            } else if let Some(first) = &first {
                match claim::judge(
                    tx,
                    &mut relationship,
                    &offer,
                    first,
                    self.sessions.is_established(id),
                )? {
                    Ok(offer) => admitted = Some(offer),
                    Err(objection) => {
                        self.pass_over(tx, session, id, objection, asking);
                        return Ok(());
                    }
                }
            }
        }

        let is_admitted = admitted.is_some();
        let before = log::own(tx, &relationship)?.log;
        let taken = restore::offered(tx, &mut relationship, &offer)?;
        if taken == Taken::New && !resuming {
            // A session can begin only one new log.
            return Err(Misbehaviour::NotAllowed.into());
        }
        if let Some(admitted) = admitted {
            admitted.taken(tx, &mut relationship)?;
            self.probes.next_at = Some(tx.now.running);
        }

        let began = log::own(tx, &relationship)?.log != before;
        if began {
            self.heard.push(Heard::Ended(id));
        }

        self.sync(tx, Source::Session(session), sync)?;
        let Some(relationship) = Relationship::find(tx, id)? else {
            return Ok(());
        };
        if taken == Taken::New && !restore::has_begun(tx, &relationship)? {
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
            self.sessions.resumed(session, began);
            self.hints.learn(&relationship, tx);
            self.peer_connected(tx, session, relationship, link, false)?;
        }
        Ok(())
    }

    /// Rejects an offer, and tells its sender why.
    fn pass_over(
        &mut self,
        tx: &mut Tx<'_>,
        session: SessionRef,
        id: RelationshipId,
        why: Objection,
        asking: Asking,
    ) {
        self.sessions.object(session, why);
        if why == Objection::InUse {
            self.sessions.challenge(id);
        }
        if asking == Asking::Us {
            self.send_objection(tx, session);
        }
        self.dial_again_later(tx, id);
    }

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

    pub(super) fn note_rival(
        &mut self,
        tx: &mut Tx<'_>,
        session: SessionRef,
        counter: u64,
    ) -> StepResult<()> {
        if self.sessions.meets_challenge(session, counter)
            && let Some(known) = self.sessions.get_mut(session)
        {
            claim::rival_seen(tx, &mut Relationship::load(tx, known.relationship)?)?;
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
