//! Routes the requests and answers of other nodes to their pairing or session.

use super::{Live, host, resuming::Asking};
use crate::{
    model::{
        codec::Coded,
        id::{Exchange, InvitationId, Link, OutboundId},
        refusal::Refusal,
    },
    operations::restore,
    peer::relationship::Relationship,
    sharing::agent::Agent,
    step::{
        effect::{Channel, Effect, Message, SessionRef},
        tx::{StepResult, Tx},
    },
    wire::{
        pair::{PairAnswer, PairRequest},
        session::{SessionAnswer, SessionRequest},
    },
};

impl Live {
    pub(super) fn pair_request(
        &mut self,
        tx: &mut Tx<'_>,
        link: Link,
        exchange: Exchange,
        bytes: &[u8],
    ) -> StepResult<()> {
        let Some(request) = PairRequest::decode(bytes)
            .ok()
            .filter(|request| self.may_pair(tx, link, request))
        else {
            tx.effect(Effect::Refuse { exchange });
            return Ok(());
        };

        let profile = self.first_profile(tx);
        match self.pairings.request(tx, link, request, &profile)? {
            Some(answer) => tx.effect(Effect::Answer {
                exchange,
                message: Message::Bytes(answer.encode()),
            }),
            None => tx.effect(Effect::Refuse { exchange }),
        }
        Ok(())
    }

    pub(super) fn pairing_work(
        &mut self,
        tx: &mut Tx<'_>,
        id: InvitationId,
        work: Option<(Link, PairRequest)>,
    ) {
        if let Some((link, request)) = work {
            let outbound_id = self.outbound_id();
            self.pairings.on_outbound(outbound_id, id);
            let message = Message::Bytes(request.encode());
            tx.effect(Effect::Send {
                outbound_id,
                link,
                channel: Channel::Pair,
                message,
            });
        }
    }

    pub(super) fn answered(
        &mut self,
        tx: &mut Tx<'_>,
        outbound_id: OutboundId,
        bytes: &[u8],
    ) -> StepResult<()> {
        if self.take_decline(tx, outbound_id) {
            return Ok(());
        }

        if let Some(id) = self.pairings.take_outbound(outbound_id) {
            let answer = PairAnswer::decode(bytes).unwrap_or(PairAnswer::Failed);
            if matches!(answer, PairAnswer::NoSuchCode | PairAnswer::Failed)
                && self.pair_through_boxes(tx, id)?
            {
                return Ok(());
            }

            let refusal = match answer {
                PairAnswer::Busy => Some(Refusal::CounterBusy {}),
                PairAnswer::NoSuchCode => Some(Refusal::CodeUnknownThere {}),
                _ => None,
            };
            if refusal.is_some_and(|why| self.pairings.turned_away(tx, id, why)) {
                return Ok(());
            }

            let profile = self.first_profile(tx);
            let work = self.pairings.answered(tx, id, answer, &profile)?;
            self.pairing_work(tx, id, work);
            return self.greet_chooser(tx, id);
        }

        if let Some(hello) = self.sessions.take_hello(outbound_id) {
            let id = hello.relationship;
            let link = hello.link;
            let has_pairings_keys = hello.has_pairings_keys();
            let answer = SessionAnswer::decode(bytes);
            let welcomed = match &answer {
                Ok(SessionAnswer::Welcome { noise }) => {
                    self.sessions.welcomed(hello, noise, tx.now.running).ok()
                }
                _ => None,
            };
            match welcomed {
                Some(session) => self.proved(tx, session)?,
                None => self.not_welcome(tx, id, link)?,
            }
            if matches!(answer, Ok(SessionAnswer::Unknown)) {
                self.denied(tx, id, link, has_pairings_keys)?;
            }
            return Ok(());
        }

        if let Some((session, counter)) = self.sessions.take_request(outbound_id) {
            match SessionAnswer::decode(bytes) {
                Ok(SessionAnswer::Sealed { sealed }) => {
                    match self.sessions.open_answer(session, counter, &sealed) {
                        Ok(said) => {
                            let height = said.sync.heads.last().map(|head| head.sequence());
                            self.said(tx, session, said, Asking::Us)?;
                            height.map_or(Ok(()), |height| {
                                self.note_older_copy(tx, session, height)
                            })?;
                            self.note_rival(tx, session, counter)?;
                            self.sessions.prefer_direct(session);
                            self.part(tx, session)?;
                            self.see_off(session);
                            self.end_if_spent(tx, session);
                        }
                        Err(_) => self.drop_session(tx, session),
                    }
                }
                Ok(_) | Err(_) => self.drop_session(tx, session),
            }
        }
        Ok(())
    }

    fn end_if_spent(&mut self, tx: &mut Tx<'_>, session: SessionRef) {
        if self
            .sessions
            .peer_of(session)
            .is_some_and(|peer| !self.has_share(tx, session.link, peer))
        {
            self.sessions.remove(session);
        }
    }

    pub(super) fn failed(&mut self, tx: &mut Tx<'_>, outbound_id: OutboundId) -> StepResult<()> {
        if self.take_decline(tx, outbound_id) {
            return Ok(());
        }

        if let Some(id) = self.pairings.take_outbound(outbound_id) {
            if !self.pair_through_boxes(tx, id)? {
                self.pairings.unanswered(tx, id);
            }
        } else if let Some(hello) = self.sessions.take_hello(outbound_id) {
            self.not_welcome(tx, hello.relationship, hello.link)?;
        } else if let Some((session, _)) = self.sessions.take_request(outbound_id) {
            self.drop_session(tx, session);
        }
        Ok(())
    }

    pub(super) fn session_request(
        &mut self,
        tx: &mut Tx<'_>,
        link: Link,
        exchange: Exchange,
        bytes: &[u8],
    ) -> StepResult<()> {
        let Ok(request) = SessionRequest::decode(bytes) else {
            tx.effect(Effect::Refuse { exchange });
            return Ok(());
        };

        match request {
            SessionRequest::Hello {
                route,
                generation,
                session,
                noise,
            } => {
                let session = SessionRef { id: session, link };
                let answer = match Relationship::routed(tx, route)? {
                    Some(peer)
                        if self.may_greet(tx, link, peer.id)?
                            && !is_assistant_outside(tx, &peer, link)? =>
                    {
                        if !self.has_share(tx, link, peer.id) {
                            tx.effect(Effect::Refuse { exchange });
                            return Ok(());
                        }
                        match restore::keys_to_answer(tx, &peer, generation)?.and_then(|set| {
                            self.sessions.answer_hello(tx, &peer, session, &set, &noise)
                        }) {
                            None => self.answer_former_home(
                                tx,
                                &peer,
                                session,
                                (route, generation),
                                &noise,
                            )?,
                            answer => answer,
                        }
                    }
                    _ => None,
                };

                // An unknown route is answered like a failed handshake.
                match answer.or_else(|| {
                    self.denies_over(link)
                        .then(|| SessionAnswer::Unknown.encode())
                }) {
                    Some(bytes) => tx.effect(Effect::Answer {
                        exchange,
                        message: Message::Bytes(bytes),
                    }),
                    None => tx.effect(Effect::Refuse { exchange }),
                }
            }
            SessionRequest::Recall { recall } => self.answer_recall(tx, link, exchange, &recall)?,
            SessionRequest::Sealed {
                session,
                counter,
                sealed,
            } => {
                let session = SessionRef { id: session, link };
                self.end_if_spent(tx, session);
                if self.sessions.get_mut(session).is_none() {
                    let message = Message::Bytes(SessionAnswer::Unknown.encode());
                    tx.effect(Effect::Answer { exchange, message });
                    return Ok(());
                }

                let said = self.sessions.open_request(session, counter, &sealed)?;
                self.proved(tx, session)?;
                self.said(tx, session, said, Asking::Them)?;
                if self.sessions.get_mut(session).is_none() {
                    let message = Message::Bytes(SessionAnswer::Unknown.encode());
                    tx.effect(Effect::Answer { exchange, message });
                    return Ok(());
                }

                self.carried_by_answer(tx, session)?;
                tx.effect(Effect::Answer {
                    exchange,
                    message: Message::SyncAnswer { session, counter },
                });
            }
        }
        Ok(())
    }
}

/// Whether one of our assistants calls over the network. Only somebody with a backup, which holds
/// its keys, would.
fn is_assistant_outside(tx: &Tx<'_>, peer: &Relationship, link: Link) -> StepResult<bool> {
    Ok(!host::is_inside(link) && Agent::is(tx, peer)?)
}
