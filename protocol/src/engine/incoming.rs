//! Routes the requests and answers of other nodes to their pairing or session.

use super::{EngineState, host, sync::Requester};
use crate::{
    link::session::Hello,
    model::{
        codec::Coded,
        id::{Exchange, InvitationId, Link, OutboundId, RelationshipId, RouteId},
    },
    operations::{restore, restore::former_keys::FormerKeys},
    peer::relationship::Relationship,
    sharing::agent::Agent,
    step::{
        effect::{Channel, Effect, MailboxAudience, Message, SessionRef},
        tx::{StepResult, Tx},
    },
    wire::{
        doubt::Objection,
        pair::{PairAnswer, PairRequest},
        session::{RESTORE_GENERATION, SessionAnswer, SessionRequest},
    },
};

impl EngineState {
    /// Answers or refuses a request on the pairing channel.
    pub(super) fn on_pair_request(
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
            tx.push_effect(Effect::Refuse { exchange });
            return Ok(());
        };

        let answer = match request {
            PairRequest::Card(_) | PairRequest::Opening(_)
                if !self.pairings.admit_first_message(link, tx.now.running) =>
            {
                None
            }
            PairRequest::Card(address) => Some(self.answer_with_card(tx, address)?),
            PairRequest::Opening(post) => Some(self.answer_opening(tx, link, &post)?),
            handshake => {
                let profile = self.pairing_profile(tx);
                self.pairings.on_request(tx, link, handshake, &profile)?
            }
        };
        answer_or_refuse(tx, exchange, answer.map(|answer| answer.encode()));
        Ok(())
    }

    /// Sends a pairing's next request, if it has one.
    pub(super) fn send_pair_request(
        &mut self,
        tx: &mut Tx<'_>,
        id: InvitationId,
        next_request: Option<(Link, PairRequest)>,
    ) {
        if let Some((link, request)) = next_request {
            let outbound_id = self.new_outbound_id();
            self.pairings.register_outbound(outbound_id, id);
            let message = Message::Bytes(request.encode());
            tx.push_effect(Effect::Send {
                outbound_id,
                link,
                channel: Channel::Pair,
                message,
            });
        }
    }

    /// Routes the answer to a request of ours: that of a pairing, a hello or a sync.
    pub(super) fn on_answer(
        &mut self,
        tx: &mut Tx<'_>,
        outbound_id: OutboundId,
        bytes: &[u8],
    ) -> StepResult<()> {
        if self.finish_decline(tx, outbound_id) {
            return Ok(());
        }

        if let Some(id) = self.pairings.take_outbound(outbound_id) {
            self.on_pair_answer(tx, id, bytes)
        } else if let Some(hello) = self.sessions.take_hello(outbound_id) {
            self.on_hello_answer(tx, hello, bytes)
        } else if let Some((session, counter)) = self.sessions.take_request(outbound_id) {
            self.on_sync_answer(tx, session, counter, bytes)
        } else {
            Ok(())
        }
    }

    /// Continues a pairing with the inviter's answer. If the answer is a refusal or malformed, the
    /// pairing first tries the mailboxes that it has left.
    fn on_pair_answer(
        &mut self,
        tx: &mut Tx<'_>,
        id: InvitationId,
        bytes: &[u8],
    ) -> StepResult<()> {
        let answer = PairAnswer::decode(bytes).unwrap_or(PairAnswer::Failed);
        if answer == PairAnswer::Failed && self.retry_pairing_through_mailboxes(tx, id)? {
            return Ok(());
        }

        let profile = self.pairing_profile(tx);
        let next_request = self.pairings.on_answer(tx, id, answer, &profile)?;
        self.send_pair_request(tx, id, next_request);

        self.send_hello_to_chooser(tx, id)
    }

    /// Opens the session if the answer completes our handshake. Any other answer fails the hello.
    fn on_hello_answer(&mut self, tx: &mut Tx<'_>, hello: Hello, bytes: &[u8]) -> StepResult<()> {
        let id = hello.relationship;
        let link = hello.link;
        let used_restore_keys = hello.uses_restore_keys();

        match SessionAnswer::decode(bytes) {
            Ok(SessionAnswer::Welcome { noise }) => {
                match self
                    .sessions
                    .finish_handshake(hello, &noise, tx.now.running)
                {
                    Ok(session) => self.on_session_authenticated(tx, session, Requester::Us),
                    Err(_) => self.on_hello_failed(tx, id, link),
                }
            }
            Ok(SessionAnswer::Unknown) => self.on_hello_unknown(tx, id, link, used_restore_keys),
            _ => self.on_hello_failed(tx, id, link),
        }
    }

    /// Handles a company's answer that it does not know the keys of our hello. A restored company
    /// knows only the restore keys, so those are tried at once. Anybody can give this answer, so
    /// nothing follows from it for a confirmed relationship.
    fn on_hello_unknown(
        &mut self,
        tx: &mut Tx<'_>,
        id: RelationshipId,
        link: Link,
        used_restore_keys: bool,
    ) -> StepResult<()> {
        let peer = match Relationship::find(tx, id)? {
            Some(peer) if !self.sessions.is_connected(id) => peer,
            _ => return self.on_hello_failed(tx, id, link),
        };

        let keys = restore::keys_for_hello(tx, &peer, true)?;
        if !used_restore_keys && keys.generation == RESTORE_GENERATION {
            self.record_failed_hello(tx, id, link)?;
            self.send_hello_with_keys(tx, &peer, &keys, link);
            return Ok(());
        }

        self.on_hello_failed(tx, id, link)
    }

    /// Processes the answer to our sync request with this counter. An answer that does not decrypt
    /// ends the session. Afterwards it checks for a second copy of the peer's home, and ends the
    /// sessions that are no longer needed.
    fn on_sync_answer(
        &mut self,
        tx: &mut Tx<'_>,
        session: SessionRef,
        counter: u64,
        bytes: &[u8],
    ) -> StepResult<()> {
        let message = match SessionAnswer::decode(bytes) {
            Ok(SessionAnswer::Sealed { sealed }) => {
                self.sessions.open_answer(session, counter, &sealed).ok()
            }
            _ => None,
        };
        let Some(message) = message else {
            self.drop_session(tx, session);
            return Ok(());
        };

        let head_sequence = message.sync.heads.last().map(|head| head.sequence());
        self.on_session_message(tx, session, message, Requester::Us)?;
        if let Some(sequence) = head_sequence {
            self.detect_older_copy(tx, session, sequence)?;
        }

        // A direct session replaces those through a relay.
        self.sessions.drop_detours(session);
        self.disconnect_if_settled(tx, session)?;
        self.disconnect_if_dismissed(session);
        self.end_session_if_over_share(tx, session);
        Ok(())
    }

    /// Ends a session through a relay if its peer has exceeded the rate limit on traffic through
    /// relays.
    fn end_session_if_over_share(&mut self, tx: &mut Tx<'_>, session: SessionRef) {
        if let Some(peer) = self.sessions.peer_of(session)
            && !self.check_relay_share(tx, session.link, peer)
        {
            self.sessions.remove(session);
        }
    }

    /// Handles a request of ours that got no answer.
    pub(super) fn on_request_failed(
        &mut self,
        tx: &mut Tx<'_>,
        outbound_id: OutboundId,
    ) -> StepResult<()> {
        if self.finish_decline(tx, outbound_id) {
            return Ok(());
        }

        if let Some(id) = self.pairings.take_outbound(outbound_id) {
            if !self.retry_pairing_through_mailboxes(tx, id)? {
                self.pairings.on_unanswered(tx, id);
            }
        } else if let Some(hello) = self.sessions.take_hello(outbound_id) {
            self.on_hello_failed(tx, hello.relationship, hello.link)?;
        } else if let Some((session, _)) = self.sessions.take_request(outbound_id) {
            self.drop_session(tx, session);
        }
        Ok(())
    }

    /// Answers a request on the session channel: a hello, a recall or a sealed message.
    pub(super) fn on_session_request(
        &mut self,
        tx: &mut Tx<'_>,
        link: Link,
        exchange: Exchange,
        bytes: &[u8],
    ) -> StepResult<()> {
        let Ok(request) = SessionRequest::decode(bytes) else {
            tx.push_effect(Effect::Refuse { exchange });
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
                let answer = self.answer_to_hello(tx, session, route, generation, &noise)?;
                answer_or_refuse(tx, exchange, answer);
                Ok(())
            }
            SessionRequest::Recall { recall } => self.answer_recall(tx, link, exchange, &recall),
            SessionRequest::Sealed {
                session,
                counter,
                sealed,
            } => {
                let session = SessionRef { id: session, link };
                let message = match self.receive_sync_request(tx, session, counter, &sealed)? {
                    Some(message) => message,
                    None => Message::Bytes(SessionAnswer::Unknown.encode()),
                };
                tx.push_effect(Effect::Answer { exchange, message });
                Ok(())
            }
        }
    }

    /// Runs our half of a session handshake, and returns the encoded answer: a `Welcome`, or a
    /// company's `Unknown`. `None` means that the request is to be refused. The peer's present keys
    /// are tried first, and then those from before its restore.
    fn answer_to_hello(
        &mut self,
        tx: &mut Tx<'_>,
        session: SessionRef,
        route: RouteId,
        generation: u32,
        noise: &[u8],
    ) -> StepResult<Option<Vec<u8>>> {
        let link = session.link;
        let mut welcome = None;
        if let Some(peer) = Relationship::find_by_route(tx, route)?
            && self.accepts_hello(tx, link, peer.id)?
            && !is_assistant_on_network(tx, &peer, link)?
        {
            if !self.check_relay_share(tx, link, peer.id) {
                return Ok(None);
            }

            if let Some(keys) = restore::keys_for_answer(tx, &peer, generation)? {
                welcome = self.sessions.answer_hello(tx, &peer, session, &keys, noise);
            }
            if welcome.is_none() {
                welcome = self.answer_former_home(tx, &peer, session, route, generation, noise)?;
            }
        }

        // An unknown route is answered like a failed handshake.
        if welcome.is_none() && self.answers_unknown_hellos(link) {
            return Ok(Some(SessionAnswer::Unknown.encode()));
        }
        Ok(welcome)
    }

    /// Answers a hello that was made with the keys that the peer had before its restore. Returns
    /// the encoded answer, or `None` if no such keys fit. The session carries only the objection
    /// `Replaced`. The hello may be a replay, so nothing is frozen until a message decrypts in that
    /// session.
    fn answer_former_home(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &Relationship,
        session: SessionRef,
        route: RouteId,
        generation: u32,
        noise: &[u8],
    ) -> StepResult<Option<Vec<u8>>> {
        let former = FormerKeys::load_or_default(tx, relationship.id)?;
        let mut sets = former.keys_for_hello(route, generation, tx.wall());
        let answer = sets.find_map(|set| {
            self.sessions
                .answer_hello(tx, relationship, session, set, noise)
        });
        if answer.is_some() {
            self.sessions.set_objection(session, Objection::Replaced);
        }
        Ok(answer)
    }

    /// Whether we answer `Unknown` to a hello that we do not recognise, instead of refusing the
    /// request. Only a company does, over a direct link or at its counter's mailbox. It depends on
    /// the link alone, so that nobody learns which routes exist.
    fn answers_unknown_hellos(&self, link: Link) -> bool {
        self.settings.is_company()
            && (!link.is_through_relay()
                || self.links.mailbox_audience(link) == Some(MailboxAudience::Counter))
    }

    /// Processes a peer's sealed request, and returns our answer. `None` if the session is unknown,
    /// or ends with this request.
    fn receive_sync_request(
        &mut self,
        tx: &mut Tx<'_>,
        session: SessionRef,
        counter: u64,
        sealed: &[u8],
    ) -> StepResult<Option<Message>> {
        self.end_session_if_over_share(tx, session);
        if self.sessions.get_mut(session).is_none() {
            return Ok(None);
        }

        let message = self.sessions.open_request(session, counter, sealed)?;
        self.on_session_authenticated(tx, session, Requester::Them)?;
        self.on_session_message(tx, session, message, Requester::Them)?;
        if self.sessions.get_mut(session).is_none() {
            return Ok(None);
        }

        self.piggyback_on_answer(tx, session)?;
        Ok(Some(Message::SyncAnswer { session, counter }))
    }
}

/// Answers a request with these bytes, or refuses it if there are none.
fn answer_or_refuse(tx: &mut Tx<'_>, exchange: Exchange, answer: Option<Vec<u8>>) {
    match answer {
        Some(bytes) => tx.push_effect(Effect::Answer {
            exchange,
            message: Message::Bytes(bytes),
        }),
        None => tx.push_effect(Effect::Refuse { exchange }),
    }
}

/// Whether one of our assistants connects over the network. Only somebody with a backup, which
/// holds its keys, would.
fn is_assistant_on_network(tx: &Tx<'_>, peer: &Relationship, link: Link) -> StepResult<bool> {
    Ok(!host::is_internal(link) && Agent::is_agent(tx, peer)?)
}
