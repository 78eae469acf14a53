//! Keeps each link open for as long as something uses it.
//!
//! The network closes idle links of strangers but never those of authenticated peers, and links are
//! limited. So the engine closes a link when its last session, hello, pairing or final message
//! ends.

use super::{EngineState, mailboxes};
use crate::{
    dispatch::cases::wants_contact,
    link::dialler::DialProblem,
    model::{
        address::any_is_open_to_all,
        codec::Coded,
        id::{Link, OutboundId, RelationshipId},
    },
    operations::restore,
    peer::{
        domain, log,
        relationship::{KeySet, Relationship},
        watch_event,
    },
    step::{
        command::EventKind,
        effect::{Channel, Effect, Message, SessionRef},
        store::StoreResult,
        tx::{StepResult, Tx},
    },
    wire::pair::PairRequest,
};

impl EngineState {
    /// Registers a new link. If we dialled it, `outbound_id` names the dial, and its handshake or
    /// pairing begins.
    pub(super) fn on_link_up(
        &mut self,
        tx: &mut Tx<'_>,
        link: Link,
        outbound_id: Option<OutboundId>,
    ) -> StepResult<()> {
        let Some(outbound_id) = outbound_id else {
            self.links.on_inbound(link);
            return Ok(());
        };
        self.links.on_outbound(link);

        if let Some(id) = self.dialler.finish_dial(outbound_id) {
            if !self.check_relay_share(tx, link, id) {
                return self.on_hello_failed(tx, id, link);
            }
            if let Some(relationship) = Relationship::find(tx, id)?
                && !self.send_opening(tx, &relationship, link)?
            {
                self.greet(tx, &relationship, link)?;
            }
        } else if let Some(id) = self.pairings.take_outbound(outbound_id) {
            let next_request = self.pairings.on_connected(tx, id, link)?;
            self.send_pair_request(tx, id, next_request);
        }
        Ok(())
    }

    /// Sends our recall, if there is one, and our hello over a link that we have dialled for a peer.
    pub(super) fn greet(
        &mut self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
        link: Link,
    ) -> StoreResult<()> {
        self.send_recall(tx, peer, link)?;
        self.send_hello(tx, peer, link)
    }

    /// Starts a session handshake with a peer over a link. It uses the present keys, or after every
    /// other failed hello the restore keys.
    pub(super) fn send_hello(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &Relationship,
        link: Link,
    ) -> StoreResult<()> {
        // A peer that refuses us may have been restored and know only the pairing's keys. Every
        // second hello uses those.
        let is_second = self.dialler.failed_hellos(relationship.id) % 2 == 1;
        // They come first while we expect a claimant.
        let expects_claimant = relationship.doubts.expected_claim(tx.wall()).is_some();
        let use_restore_keys = is_second != expects_claimant;
        let keys = restore::keys_for_hello(tx, relationship, use_restore_keys)?;
        self.send_hello_with_keys(tx, relationship, &keys, link);
        Ok(())
    }

    /// Starts a handshake with these keys. Returns the id of the request, if one could be made.
    pub(super) fn send_hello_with_keys(
        &mut self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
        keys: &KeySet,
        link: Link,
    ) -> Option<OutboundId> {
        let outbound_id = self.new_outbound_id();
        self.links.record_hello(link, peer.id);

        let bytes = self
            .sessions
            .start_handshake(tx, peer, keys, link, outbound_id)?;
        tx.push_effect(Effect::Send {
            outbound_id,
            link,
            channel: Channel::Session,
            message: Message::Bytes(bytes),
        });
        Some(outbound_id)
    }

    /// Whether we answer a hello of this relationship over this link. A company that we dialled
    /// could otherwise relay another company's hello, and learn from the answer that we are that
    /// company's customer too. A company answers any hello that comes directly, since its identity
    /// is public.
    pub(super) fn accepts_hello(
        &self,
        tx: &Tx<'_>,
        link: Link,
        id: RelationshipId,
    ) -> StoreResult<bool> {
        if let Some(is_admitted) = self.mailbox_admits(tx, link, id)? {
            return Ok(is_admitted);
        }

        let is_direct_to_company = self.settings.is_company() && !link.is_through_relay();
        Ok(is_direct_to_company
            || !self.links.is_dialled_for_others(link, id)
            || self.pairings.was_paired_over(link, id))
    }

    /// Forgets a closed link, and ends all that was using it.
    pub(super) fn on_link_down(&mut self, tx: &mut Tx<'_>, link: Link) -> StepResult<()> {
        self.links.on_down(link);
        self.pairings.on_link_down(link);
        self.recall_sender.on_link_down(link);

        for id in self.sessions.remove_link(link) {
            self.dialler.record_disconnect(id, tx.now.running, tx.rng);
            self.on_peer_unreached(tx, id)?;
        }
        self.fail_searches_on_link(tx, link)
    }

    /// Handles a hello that was refused or not answered. It backs off from the peer, closes the
    /// link if nothing else uses it, and answers the reads that waited. A new relationship whose
    /// peer has refused us for a week may be erased.
    pub(super) fn on_hello_failed(
        &mut self,
        tx: &mut Tx<'_>,
        id: RelationshipId,
        link: Link,
    ) -> StepResult<()> {
        if self.is_through_relay(id) {
            // The session goes on, perhaps over this very link.
            self.close_link_if_unused(tx, link, None);
            return Ok(());
        }

        self.record_failed_hello(tx, id, link)?;
        self.on_peer_unreached(tx, id)?;
        self.close_link_if_unused(tx, link, Some(id));
        if let Some(relationship) = self.find_if_peer_forgot_us(tx, id)? {
            relationship.erase(tx)?;
        }
        self.release_delayed_reads(tx, id)
    }

    /// Backs off from a peer after a failed hello. One through a relay is no refusal, since the
    /// relay may be at fault.
    pub(super) fn record_failed_hello(
        &mut self,
        tx: &mut Tx<'_>,
        id: RelationshipId,
        link: Link,
    ) -> StoreResult<()> {
        if link.is_through_relay() {
            self.dialler.record_unanswered_hello(id, tx.now, tx.rng);
            return Ok(());
        }
        self.record_refused_hello(tx, id)
    }

    /// Returns the relationship if it should be erased: it is new, and its peer has refused us for
    /// so long that its user must have cancelled the pairing, or never confirmed it.
    fn find_if_peer_forgot_us(
        &self,
        tx: &Tx<'_>,
        id: RelationshipId,
    ) -> StoreResult<Option<Relationship>> {
        if !self.dialler.is_refused_for_good(id, tx.now.running) {
            return Ok(None);
        }
        let Some(peer) = Relationship::find(tx, id)? else {
            return Ok(None);
        };

        // At a private address, whoever refuses us may be a stranger, while the peer waits behind a
        // silent relay.
        if !peer.mailboxes.peer_mailboxes.is_empty()
            && !any_is_open_to_all(&peer.their_profile.addresses)
        {
            return Ok(None);
        }
        // Of a company's shards, all but one refuse us.
        if domain::load_shards(tx, id)?.are_listed() {
            return Ok(None);
        }

        let may_be_unconfirmed =
            peer.is_confirmation_overdue(tx.wall()) || peer.may_be_one_sided(tx)?;
        Ok(may_be_unconfirmed.then_some(peer))
    }

    /// Records a refused hello in the dialler. A company with shards counts as unreachable instead,
    /// since the refusal may come from a shard that never knew us.
    pub(super) fn record_refused_hello(
        &mut self,
        tx: &mut Tx<'_>,
        id: RelationshipId,
    ) -> StoreResult<()> {
        let problem = if domain::load_shards(tx, id)?.are_listed() {
            DialProblem::Unreachable
        } else {
            DialProblem::Refused
        };
        self.dialler.record_refusal(id, problem, tx.now, tx.rng);
        Ok(())
    }

    /// Ends a session that the peer does not know or answers wrongly, and its link. The dialler
    /// then reconnects.
    pub(super) fn drop_session(&mut self, tx: &mut Tx<'_>, session: SessionRef) {
        let Some(state) = self.sessions.get_mut(session) else {
            return;
        };
        let link = state.link;
        let id = state.relationship;

        let newer = self.sessions.newest(id).filter(|newest| *newest != session);
        self.sessions.remove(session);
        // A peer that lost a connection can be back over the same link, before our network knows of
        // the loss.
        self.close_link_if_unused(tx, link, if newer.is_some() { None } else { Some(id) });
        if let Some(newer) = newer.and_then(|newer| self.sessions.get_mut(newer)) {
            // A request shows whether the connection is dead.
            newer.request_sync();
        }
    }

    /// Notifies the other side that the pairing is over. The link stays open until that request
    /// ends.
    pub(super) fn decline_pairing(&mut self, tx: &mut Tx<'_>, link: Link, request: &PairRequest) {
        let outbound_id = self.new_outbound_id();
        self.links.record_decline(outbound_id, link);
        let message = Message::Bytes(request.encode());
        tx.push_effect(Effect::Send {
            outbound_id,
            link,
            channel: Channel::Pair,
            message,
        });
    }

    /// If this request was our decline of a pairing, forgets it and closes its link unless that is
    /// in use. Returns whether it was such a request.
    pub(super) fn finish_decline(&mut self, tx: &mut Tx<'_>, outbound_id: OutboundId) -> bool {
        let Some(link) = self.links.take_decline(outbound_id) else {
            return false;
        };
        self.close_link_if_unused(tx, link, None);
        true
    }

    /// Closes the links of ended sessions and pairings, and marks their peers offline.
    pub(super) fn clean_up_ended_sessions(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        for link in self.pairings.take_finished_links() {
            self.close_link_if_unused(tx, link, None);
        }
        for ended in self.sessions.take_ended() {
            self.close_link_if_unused(tx, ended.link, None);
            if let Some(id) = ended.disconnected_peer {
                self.on_peer_offline(tx, id)?;
            }
            if let Some(id) = ended.unmet_peer {
                self.on_peer_unmet(tx, id)?;
            }
        }
        Ok(())
    }

    /// Resumes dialling a peer after a session under the restore keys that led to nothing.
    fn on_peer_unmet(&mut self, tx: &mut Tx<'_>, id: RelationshipId) -> StepResult<()> {
        if self.sessions.is_connected(id) {
            return Ok(());
        }
        self.dial_again_later(tx, id);
        self.on_peer_unreached(tx, id)?;
        self.release_delayed_reads(tx, id)
    }

    /// Resumes dialling a peer after a handshake that did not lead to a session.
    pub(super) fn dial_again_later(&mut self, tx: &mut Tx<'_>, id: RelationshipId) {
        if !self.sessions.is_connected_or_connecting(id) && !self.dialler.is_dialling(id) {
            self.dialler.record_disconnect(id, tx.now.running, tx.rng);
        }
    }

    /// Handles the end of a peer's last session, and plans how to reach it from now on.
    fn on_peer_offline(&mut self, tx: &mut Tx<'_>, id: RelationshipId) -> StepResult<()> {
        self.replies.stop_waiting_for(tx, id);
        self.dialler.record_disconnect(id, tx.now.running, tx.rng);
        let Some(mut relationship) = Relationship::find(tx, id)? else {
            return Ok(());
        };

        mailboxes::update_mailboxes(tx, &mut relationship)?;
        if relationship.mailboxes.has_shared_relay() {
            self.post_scheduler.record_disconnect(id, tx.now.running);
        }

        let lacks_entries = log::load_own(tx, &relationship)?.has_unacknowledged();
        self.dialler.schedule_visit_if_dismissed(id, !lacks_entries);
        if lacks_entries && relationship.can_be_dialled() {
            // The peer still lacks entries, and may not know our present address.
            self.dialler.add(id, tx.now.running);
            self.add_to_waiting_list(tx, &relationship)?;
        }
        self.leave_alone_if_level(tx, &relationship)?;
        if !wants_contact(tx, &relationship)? {
            self.dialler.remove(id);
        }

        log::mark_peer_seen(tx, &relationship)?;
        if self.rests.is_resting(id) && !lacks_entries {
            self.schedule_call(tx, &relationship)?;
        }
        watch_event::emit_for_peer(tx, &relationship, EventKind::PeerOffline);
        Ok(())
    }

    /// Disconnects from the peer of a closed relationship once nothing is left to exchange, so that
    /// it no longer sees when and where we are online.
    pub(super) fn disconnect_if_settled(
        &mut self,
        tx: &Tx<'_>,
        session: SessionRef,
    ) -> StepResult<()> {
        let Some(state) = self.sessions.get_mut(session) else {
            return Ok(());
        };
        let id = state.relationship;
        let is_quiet = !state.needs_request() && !state.is_resuming();
        if is_quiet && self.sessions.newest(id) == Some(session) && is_settled(tx, id)? {
            self.sessions.remove_peer(id);
        }
        Ok(())
    }

    /// Remembers the links that a step has asked the network to keep open.
    pub(super) fn track_protected_links(&mut self, effects: &[Effect]) {
        for effect in effects {
            if let Effect::Protect { link } = effect {
                self.links.protect(*link);
            }
        }
    }

    /// Closes a link unless something other than the relationship `except` uses it.
    pub(super) fn close_link_if_unused(
        &mut self,
        tx: &mut Tx<'_>,
        link: Link,
        except: Option<RelationshipId>,
    ) {
        let is_used = self.sessions.uses_link(link, except)
            || self.pairings.uses_link(link)
            || self.recall_sender.uses_link(link)
            || self.openings.uses_link(link)
            || self.links.carries_decline(link);
        if !is_used {
            self.close_link(tx, link);
        }
    }

    /// Closes a link even if it is in use. Its peers reconnect by themselves.
    pub(super) fn close_link(&mut self, tx: &mut Tx<'_>, link: Link) {
        if self.links.close(link) {
            tx.push_effect(Effect::Close { link });
        }
    }
}

/// Whether a relationship has ended and nothing remains to be exchanged.
pub(super) fn is_settled(tx: &Tx<'_>, id: RelationshipId) -> StoreResult<bool> {
    match Relationship::find(tx, id)? {
        Some(relationship) => Ok(!wants_contact(tx, &relationship)?),
        None => Ok(false),
    }
}

#[cfg(test)]
mod tests;
