//! Keeps each link open for as long as something uses it.
//!
//! The network closes idle links of strangers but never those of authenticated peers, and links are
//! limited. So the engine closes a link when its last session, hello, pairing or final message
//! ends.

use std::time::Duration;

use super::{Live, boxes};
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
        command::NodeKind,
        effect::{Channel, Effect, Message, SessionRef},
        store::StoreResult,
        tx::{StepResult, Tx},
    },
    wire::pair::PairRequest,
};

/// How long a new peer must refuse every hello before we conclude that it forgot us. A locked node,
/// a full node and an attacker on the path refuse hellos too.
const DISOWNED_AFTER: Duration = Duration::from_secs(7 * 86_400);
/// The fewest refusals in that time, so that a peer that was mostly offline does not count. A full
/// week brings about 2,000.
const DISOWNED_CALLS: u32 = 500;

impl Live {
    /// Registers a new link. If we dialled it, `outbound_id` names the dial, and its handshake or
    /// pairing begins.
    pub(super) fn link_up(
        &mut self,
        tx: &mut Tx<'_>,
        link: Link,
        outbound_id: Option<OutboundId>,
    ) -> StepResult<()> {
        let is_new = self.links.insert(link);
        let Some(outbound_id) = outbound_id else {
            return Ok(());
        };
        if is_new {
            self.dialled.entry(link).or_default();
        }

        if let Some(id) = self.dialler.dialled(outbound_id) {
            if !self.has_share(tx, link, id) {
                return self.not_welcome(tx, id, link);
            }
            if let Some(relationship) = Relationship::find(tx, id)? {
                self.send_recall(tx, &relationship, link)?;
                self.hello(tx, &relationship, link)?;
            }
        } else if let Some(id) = self.pairings.take_outbound(outbound_id) {
            let next_request = self.pairings.dialled(tx, id, link)?;
            self.pairing_work(tx, id, next_request);
        }
        Ok(())
    }

    /// Starts a handshake with a peer over a link, with the keys whose turn it is.
    pub(super) fn hello(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: &Relationship,
        link: Link,
    ) -> StoreResult<()> {
        // A peer that refuses us may have been restored and know only the pairing's keys. Every
        // second hello uses those.
        let use_restore_keys = self.dialler.failed_hellos(relationship.id) % 2 == 1;
        let keys = restore::keys_to_ask(tx, relationship, use_restore_keys)?;
        self.greet(tx, relationship, &keys, link);
        Ok(())
    }

    /// Starts a handshake with these keys. Returns the id of the request, if one could be made.
    pub(super) fn greet(
        &mut self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
        keys: &KeySet,
        link: Link,
    ) -> Option<OutboundId> {
        let outbound_id = self.outbound_id();
        if let Some(greeted) = self.dialled.get_mut(&link) {
            greeted.insert(peer.id);
        }

        let bytes = self.sessions.hello(tx, peer, keys, link, outbound_id)?;
        tx.effect(Effect::Send {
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
    pub(super) fn may_greet(
        &self,
        tx: &Tx<'_>,
        link: Link,
        id: RelationshipId,
    ) -> StoreResult<bool> {
        if let Some(is_admitted) = self.box_admits(tx, link, id)? {
            return Ok(is_admitted);
        }

        let is_direct_to_company =
            self.settings.kind == NodeKind::Vendor && !link.is_through_market();
        let is_dialled_for_others = self
            .dialled
            .get(&link)
            .is_some_and(|greeted| !greeted.contains(&id));
        Ok(is_direct_to_company || !is_dialled_for_others || self.pairings.began_over(link, id))
    }

    /// Forgets a closed link, and ends all that was using it.
    pub(super) fn link_down(&mut self, tx: &mut Tx<'_>, link: Link) -> StepResult<()> {
        self.links.remove(&link);
        self.protected.remove(&link);
        self.dialled.remove(&link);
        self.boxed.remove(&link);
        self.pairings.link_down(link);
        self.recalling.link_down(link);

        for id in self.sessions.link_down(link) {
            self.dialler.lost(id, tx.now.running, tx.rng);
            self.unreached(tx, id)?;
        }
        self.searches_cut(tx, link)
    }

    /// Handles a hello that was refused or not answered.
    pub(super) fn not_welcome(
        &mut self,
        tx: &mut Tx<'_>,
        id: RelationshipId,
        link: Link,
    ) -> StepResult<()> {
        if self.is_through_market(id) {
            // The session goes on, perhaps over this very link.
            self.let_go(tx, link, None);
            return Ok(());
        }

        if link.is_through_market() {
            self.dialler.unanswered(id, tx.now, tx.rng);
        } else {
            self.refused(tx, id)?;
        }

        self.unreached(tx, id)?;
        self.let_go(tx, link, Some(id));
        if let Some(relationship) = self.find_if_peer_forgot_us(tx, id)? {
            relationship.erase(tx)?;
        }
        self.release_reads_of(tx, id)
    }

    /// Returns a new relationship whose peer has refused us for so long that its user must have
    /// cancelled the pairing, or never confirmed it.
    fn find_if_peer_forgot_us(
        &self,
        tx: &Tx<'_>,
        id: RelationshipId,
    ) -> StoreResult<Option<Relationship>> {
        if self.dialler.refused_for(id, tx.now.running) < DISOWNED_AFTER
            || self.dialler.refusals(id) < DISOWNED_CALLS
        {
            return Ok(None);
        }
        let Some(peer) = Relationship::find(tx, id)? else {
            return Ok(None);
        };

        // At a private address, whoever refuses us may be a stranger, while the peer waits behind a
        // silent market.
        if !peer.boxes.theirs.is_empty() && !any_is_open_to_all(&peer.their_profile.addresses) {
            return Ok(None);
        }
        // Of a company's shards, all but one refuse us.
        if domain::shards(tx, id)?.are_listed() {
            return Ok(None);
        }

        let may_be_unconfirmed = peer.is_unheard(tx.wall()) || peer.may_stand_alone(tx)?;
        Ok(may_be_unconfirmed.then_some(peer))
    }

    /// Records a refused hello. Where a company has shards, that says nothing about the one that
    /// knows us.
    pub(super) fn refused(&mut self, tx: &mut Tx<'_>, id: RelationshipId) -> StoreResult<()> {
        let problem = if domain::shards(tx, id)?.are_listed() {
            DialProblem::Unreachable
        } else {
            DialProblem::Refused
        };
        self.dialler.refused(id, problem, tx.now, tx.rng);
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

        let newer = self.sessions.of(id).filter(|newest| *newest != session);
        self.sessions.remove(session);
        // A peer that lost a connection can be back over the same link, before our network knows of
        // the loss.
        self.let_go(tx, link, if newer.is_some() { None } else { Some(id) });
        if let Some(newer) = newer.and_then(|newer| self.sessions.get_mut(newer)) {
            // A request shows whether the connection is dead.
            newer.wanted = true;
        }
    }

    /// Notifies the other side that the pairing is over. The link stays open until that request
    /// ends.
    pub(super) fn decline_pairing(&mut self, tx: &mut Tx<'_>, link: Link, request: &PairRequest) {
        let outbound_id = self.outbound_id();
        self.declines.insert(outbound_id, link);
        let message = Message::Bytes(request.encode());
        tx.effect(Effect::Send {
            outbound_id,
            link,
            channel: Channel::Pair,
            message,
        });
    }

    /// Ends the outbound request if it declined a pairing, and returns whether it did.
    pub(super) fn take_decline(&mut self, tx: &mut Tx<'_>, outbound_id: OutboundId) -> bool {
        let Some(link) = self.declines.remove(&outbound_id) else {
            return false;
        };
        self.let_go(tx, link, None);
        true
    }

    /// Closes the links of ended sessions and pairings, and marks their peers offline.
    pub(super) fn follow_ended(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        for link in self.pairings.take_compared() {
            self.let_go(tx, link, None);
        }
        for ended in self.sessions.take_ended() {
            self.let_go(tx, ended.link, None);
            if let Some(id) = ended.gone {
                self.offline(tx, id)?;
            }
        }
        Ok(())
    }

    /// Handles the end of a peer's last session, and plans how to reach it from now on.
    fn offline(&mut self, tx: &mut Tx<'_>, id: RelationshipId) -> StepResult<()> {
        self.waits.gone(tx, id);
        self.dialler.lost(id, tx.now.running, tx.rng);
        let Some(mut relationship) = Relationship::find(tx, id)? else {
            return Ok(());
        };

        boxes::tend(tx, &mut relationship)?;
        if relationship.boxes.is_shared() {
            self.keeper.lost(id, tx.now.running);
        }

        let lacks_entries = log::own(tx, &relationship)?.is_ahead();
        self.dialler.follow_dismissal(id, !lacks_entries);
        if lacks_entries && relationship.can_be_dialled() {
            // The peer still lacks entries, and may not know our present address.
            self.dialler.want(id, tx.now.running);
            self.wait_for(tx, &relationship)?;
        }
        if !wants_contact(tx, &relationship)? {
            self.dialler.forget(id);
        }

        log::heard(tx, &relationship)?;
        watch_event::of_peer(tx, &relationship, "peer_offline");
        Ok(())
    }

    /// Disconnects from the peer of an ended relationship once both logs are in sync, so that it no
    /// longer sees when and where we are online.
    pub(super) fn part(&mut self, tx: &Tx<'_>, session: SessionRef) -> StepResult<()> {
        let Some(state) = self.sessions.get_mut(session) else {
            return Ok(());
        };
        let id = state.relationship;
        let is_quiet = !state.wanted && !state.resuming;
        if is_quiet && self.sessions.of(id) == Some(session) && is_over(tx, id)? {
            self.sessions.drop_peer(id);
        }
        Ok(())
    }

    /// Remembers the links that a step has asked the network to keep open.
    pub(super) fn note_protected(&mut self, effects: &[Effect]) {
        for effect in effects {
            if let Effect::Protect { link } = effect
                && self.links.contains(link)
            {
                self.protected.insert(*link);
            }
        }
    }

    /// Closes a link unless something other than the relationship `except` uses it.
    pub(super) fn let_go(&mut self, tx: &mut Tx<'_>, link: Link, except: Option<RelationshipId>) {
        let is_used = self.sessions.is_used(link, except)
            || self.pairings.uses_link(link)
            || self.recalling.uses_link(link)
            || self.declines.values().any(|other| *other == link);
        if !is_used {
            self.close(tx, link);
        }
    }

    /// Closes a link even if it is in use. Its peers reconnect by themselves.
    pub(super) fn close(&mut self, tx: &mut Tx<'_>, link: Link) {
        self.protected.remove(&link);
        if self.links.remove(&link) {
            tx.effect(Effect::Close { link });
        }
    }
}

/// Whether a relationship has ended and nothing remains to be exchanged.
pub(super) fn is_over(tx: &Tx<'_>, id: RelationshipId) -> StoreResult<bool> {
    match Relationship::find(tx, id)? {
        Some(relationship) => Ok(!wants_contact(tx, &relationship)?),
        None => Ok(false),
    }
}

#[cfg(test)]
mod tests;
