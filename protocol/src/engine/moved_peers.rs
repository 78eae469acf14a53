//! Finds a peer that has moved (`docs/protocol/connections.md` §7.4).
//!
//! The new addresses come from an invitation that our user attributes to the peer, or from the file
//! at its domain. No pairing takes place. We send a hello as in any other dial, so the inviter sees
//! one relationship's route and nothing of the others, and only the peer itself can answer. Nothing
//! is stored unless it does.

use super::{EngineState, mailboxes, sync::Requester};
use crate::{
    dispatch::cases::wants_contact,
    link::{discovery::Urgency, searches::Search},
    model::{
        codec::Coded,
        id::{Link, OutboundId, RelationshipId},
        limits::ADDRESSES_MAX,
        local_network::PrivateAddresses,
        refusal::Refusal,
    },
    operations::{restore, view},
    peer::{domain, log, pairing::invitation::parse_scanned, relationship::Relationship},
    step::{
        command::{self, Command, PeerState, Ticket},
        effect::{Effect, SessionRef},
        tx::{StepResult, Tx},
    },
    wire::session::SessionAnswer,
};

impl EngineState {
    /// Dials an invitation's addresses and mailboxes in search of a known peer. The invitation's
    /// secret is not used, so it may have expired.
    pub(super) fn search_moved_peer(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        text: &str,
        peer: &str,
    ) -> StepResult<()> {
        let relationship = Relationship::resolve(tx, peer)?;
        if relationship.state == PeerState::Pending {
            return Err(Refusal::PeerPending {
                peer: relationship.petname,
            }
            .into());
        }

        if !wants_contact(tx, &relationship)? {
            return Err(Refusal::PeerClosed {
                peer: relationship.petname,
            }
            .into());
        }

        let scanned = parse_scanned(text)?;
        let platform = self.settings.platform;
        let mut addresses = scanned.addresses_for(platform);
        let relays = scanned.relays_for(platform);
        addresses.truncate(ADDRESSES_MAX);
        if !self.searches.has_capacity() {
            return Err(Refusal::Busy {}.into());
        }

        let outbound_id = self.new_outbound_id();
        mailboxes::dial_inviter(tx, outbound_id, addresses.clone(), &scanned)?;

        let search = Search::new(ticket, relationship.id, addresses, relays);
        self.searches.insert(outbound_id, search);
        Ok(())
    }

    /// Sends a search's hello over the link that its dial has opened.
    pub(super) fn on_search_connected(
        &mut self,
        tx: &mut Tx<'_>,
        link: Link,
        dial: OutboundId,
    ) -> StepResult<()> {
        self.on_link_up(tx, link, Some(dial))?;
        match self.searches.take(dial) {
            Some(search) => self.send_search_hello(tx, search, link),
            None => Ok(()),
        }
    }

    /// Sends a hello to the peer that a search looks for, and registers the search under that
    /// request's id. If no hello can be sent, the search moves on or fails.
    fn send_search_hello(
        &mut self,
        tx: &mut Tx<'_>,
        mut search: Search,
        link: Link,
    ) -> StepResult<()> {
        let Some(relationship) = Relationship::find(tx, search.peer)? else {
            return self.retry_or_fail_search(tx, search);
        };

        let keys = restore::keys_for_hello(tx, &relationship, search.uses_restore_keys())?;
        search.record_hello(link, tx.now.running);
        let Some(outbound_id) = self.send_hello_with_keys(tx, &relationship, &keys, link) else {
            return self.retry_or_fail_search(tx, search);
        };
        self.searches.insert(outbound_id, search);
        Ok(())
    }

    /// Handles the result of dialling a moved peer at its new addresses. `answer` is the answer to
    /// our hello, or `None` if the dial or the hello failed. A refused hello is repeated once with
    /// the restore keys, before the search moves on or fails.
    pub(super) fn on_search_ended(
        &mut self,
        tx: &mut Tx<'_>,
        outbound_id: OutboundId,
        answer: Option<&[u8]>,
    ) -> StepResult<()> {
        let Some(mut search) = self.searches.take(outbound_id) else {
            return Ok(());
        };
        let Some(hello) = self.sessions.take_hello(outbound_id) else {
            return self.retry_or_fail_search(tx, search);
        };
        let Some(link) = search.link() else {
            return self.retry_or_fail_search(tx, search);
        };

        if let Some(Ok(SessionAnswer::Welcome { noise })) = answer.map(SessionAnswer::decode)
            && let Ok(session) = self
                .sessions
                .finish_handshake(hello, &noise, tx.now.running)
        {
            return self.on_moved_peer_found(tx, search, session);
        }

        let is_refused = self.links.is_open(link)
            && (answer.is_some() || search.is_hello_recent(tx.now.running));
        if is_refused && search.record_refusal(link) {
            return self.send_search_hello(tx, search, link);
        }
        self.retry_or_fail_search(tx, search)
    }

    /// Stores the addresses and relays at which the peer has answered, and replies to the command.
    fn on_moved_peer_found(
        &mut self,
        tx: &mut Tx<'_>,
        search: Search,
        session: SessionRef,
    ) -> StepResult<()> {
        self.on_session_authenticated(tx, session, Requester::Us)?;
        let mut relationship = Relationship::load(tx, search.peer)?;
        relationship.fallback_addresses.from_invitation = search.addresses().to_vec();
        relationship.mailboxes.allow_relays(&search.relays);
        relationship.save(tx);
        self.send_profile_if_changed(tx, Relationship::load(tx, search.peer)?)?;

        // The reply waits for the entries that the peer missed, so that it can say whether they
        // arrived.
        let own_log = log::load_own(tx, &relationship)?;
        let mut deliveries = Vec::new();
        if own_log.has_unacknowledged() {
            deliveries.push(self.entry_delivery(&relationship, own_log.next_sequence - 1));
        }
        let output =
            command::Moved::box_output((relationship.petname, search.addresses().to_vec()));
        self.replies
            .reply_when_delivered(tx, search.ticket, output, deliveries);
        Ok(())
    }

    /// Handles the searches whose hello was pending on a link that closed.
    pub(super) fn fail_searches_on_link(&mut self, tx: &mut Tx<'_>, link: Link) -> StepResult<()> {
        for search in self.searches.take_on_link(link) {
            self.retry_or_fail_search(tx, search)?;
        }
        Ok(())
    }

    /// Handles a failed attempt to find a moved peer. If some node has refused a hello, it dials
    /// the next host and port alone, if there is one. Otherwise the command is refused.
    fn retry_or_fail_search(&mut self, tx: &mut Tx<'_>, mut search: Search) -> StepResult<()> {
        if let Some(link) = search.link() {
            self.close_link_if_unused(tx, link, None);
            self.dial_again_later(tx, search.peer);
        }

        if search.begin_next_attempt() {
            let outbound_id = self.new_outbound_id();
            tx.push_effect(Effect::Dial {
                outbound_id,
                addresses: search.addresses().to_vec(),
                private: PrivateAddresses::Any,
            });
            self.searches.insert(outbound_id, search);
            return Ok(());
        }

        let peer = Relationship::find(tx, search.peer)?
            .map(|relationship| relationship.petname)
            .unwrap_or_default();
        let refusal = if search.was_refused() {
            Refusal::NotThatPeer { peer }
        } else {
            Refusal::MovedSilent { peer }
        };
        tx.reply(search.ticket, Err(refusal));
        Ok(())
    }

    /// Handles a failed attempt to reach a peer, or the loss of its link. Replies stop waiting for
    /// it, and a new address is sought on the local network and in its domain's file. The dial and
    /// both searches are repeated sooner while a revocation or a removal is undelivered.
    pub(super) fn on_peer_unreached(
        &mut self,
        tx: &mut Tx<'_>,
        id: RelationshipId,
    ) -> StepResult<()> {
        self.rests.on_activity(id, tx.now.running);
        if !self.sessions.is_connected(id) {
            // A reply may wait for this dial, if the peer had only dismissed us.
            self.replies.stop_waiting_for(tx, id);
        }
        let Some(relationship) = Relationship::find(tx, id)? else {
            return Ok(());
        };
        if self.rests.is_resting(id) {
            return Ok(());
        }

        let undelivered = view::undelivered_ends(tx, &relationship)?;
        let urgency = if undelivered.is_some() {
            self.dialler.shorten_backoff(id, tx.now.running);
            Urgency::Revocation
        } else {
            Urgency::Routine
        };
        self.seek_nearby(tx, &relationship, urgency)?;

        let ended_at = undelivered.map(|undelivered| undelivered.ended);
        Ok(domain::schedule_address_fetch(tx, &relationship, ended_at)?)
    }
}
