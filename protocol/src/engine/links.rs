//! Links: each is kept as long as something is said over it.
//!
//! The network closes a stranger's link that is silent, and never that of a peer that proved itself; and there is room for so many. So a link is
//! given up here with the last thing that it carried: a session, a hello, a pairing, or a last word.

use std::time::Duration;

use super::Live;
use crate::{
    cases,
    codec::Coded,
    command::{NodeKind, PeerState},
    effect::{Channel, Effect, Message, SessionRef},
    happening,
    id::{Errand, Link, RelationshipId},
    log,
    relationship::Relationship,
    restore,
    store::StoreFault,
    tx::{Stop, Tx},
    wire::pair::PairRequest,
};

/// For how long a peer of a pairing refuses every hello until we take it that it does not know us: a node that is locked, or full, refuses
/// them too, and so does whoever stands on the line.
const DISOWNED_AFTER: Duration = Duration::from_secs(7 * 86_400);
/// How many these are at least, or it was away for most of the week: one that is called every five minutes refuses some 2,000.
const DISOWNED_CALLS: u32 = 500;

impl Live {
    pub(super) fn link_up(&mut self, tx: &mut Tx<'_>, link: Link, errand: Option<Errand>) -> Result<(), Stop> {
        let is_new = self.links.insert(link);
        let Some(errand) = errand else { return Ok(()) };
        if is_new {
            self.dialled.entry(link).or_default();
        }
        if let Some(id) = self.dialler.dialled(errand) {
            if let Some(relationship) = Relationship::find(tx, id)? {
                self.hello(tx, &relationship, link)?;
            }
        } else if let Some(id) = self.pairings.take_errand(errand) {
            let work = self.pairings.dialled(tx, id, link)?;
            self.pairing_work(tx, id, work);
        }
        Ok(())
    }

    pub(super) fn hello(&mut self, tx: &mut Tx<'_>, relationship: &Relationship, link: Link) -> Result<(), StoreFault> {
        let errand = self.errand();
        if let Some(greeted) = self.dialled.get_mut(&link) {
            greeted.insert(relationship.id);
        }
        // One that refuses us may have been put back, and know no keys but the first: each other time it is called by these.
        let refused = self.dialler.refusals(relationship.id) % 2 == 1;
        let keys = restore::keys_to_ask(tx, relationship, refused)?;
        if let Some(bytes) = self.sessions.hello(tx, relationship, &keys, link, errand) {
            tx.effect(Effect::Send { errand, link, channel: Channel::Session, message: Message::Bytes(bytes) });
        }
        Ok(())
    }

    /// Whether a hello of this relationship is answered over this link. A company that we dialled could otherwise pass on the hello of another
    /// company, and learn from the answer that we are that one's customer too. Who a company is, is no secret.
    pub(super) fn may_greet(&self, link: Link, id: RelationshipId) -> bool {
        self.settings.kind == NodeKind::Vendor
            || self.dialled.get(&link).is_none_or(|greeted| greeted.contains(&id))
            || self.pairings.began_over(link, id)
    }

    pub(super) fn link_down(&mut self, tx: &mut Tx<'_>, link: Link) {
        self.links.remove(&link);
        self.dialled.remove(&link);
        self.pairings.link_down(link);
        for id in self.sessions.link_down(link) {
            self.dialler.lost(id, tx.now.running, &mut *tx.rng);
        }
    }

    /// A hello came to nothing.
    pub(super) fn not_welcome(&mut self, tx: &mut Tx<'_>, id: RelationshipId, link: Link) -> Result<(), Stop> {
        self.dialler.refused(id, tx.now, &mut *tx.rng);
        self.let_go(tx, link, Some(id));
        if self.dialler.refused_for(id, tx.now.running) >= DISOWNED_AFTER
            && self.dialler.refusals(id) >= DISOWNED_CALLS
            && let Some(relationship) = Relationship::find(tx, id)?
            && (relationship.is_unheard(tx.wall()) || relationship.may_stand_alone(tx)?)
        {
            // Its person never confirmed, or broke off, and its node forgot us.
            relationship.erase(tx)?;
        }
        self.had_its_word(tx, id)
    }

    /// A session that the other side does not know or answers wrongly: over, and its link with it. A new hello follows by itself.
    pub(super) fn drop_session(&mut self, tx: &mut Tx<'_>, session: SessionRef) {
        let Some((link, id)) = self.sessions.get_mut(session).map(|session| (session.link, session.relationship))
        else {
            return;
        };
        let newer = self.sessions.of(id).filter(|newest| *newest != session);
        self.sessions.remove(session);
        // A peer that lost a connection can be back over the same link, before our network knows of the loss.
        self.let_go(tx, link, if newer.is_some() { None } else { Some(id) });
        if let Some(newer) = newer.and_then(|newer| self.sessions.get_mut(newer)) {
            // If the line is dead, this shows it.
            newer.wanted = true;
        }
    }

    /// Tells the other side of a pairing that it ends, over a link that stays until it knows.
    pub(super) fn decline_pairing(&mut self, tx: &mut Tx<'_>, link: Link, request: &PairRequest) {
        let errand = self.errand();
        self.last_words.insert(errand, link);
        let message = Message::Bytes(request.encode());
        tx.effect(Effect::Send { errand, link, channel: Channel::Pair, message });
    }

    /// Whether the errand was such a last word: it arrived, or never will.
    pub(super) fn said_its_last(&mut self, tx: &mut Tx<'_>, errand: Errand) -> bool {
        let link = self.last_words.remove(&errand);
        if let Some(link) = link {
            self.let_go(tx, link, None);
        }
        link.is_some()
    }

    /// Gives up the links of sessions that ended and of pairings that are over, and notes who is not there any more.
    pub(super) fn follow_ended(&mut self, tx: &mut Tx<'_>) -> Result<(), Stop> {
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

    fn offline(&mut self, tx: &mut Tx<'_>, id: RelationshipId) -> Result<(), Stop> {
        self.waits.gone(tx, id);
        self.dialler.lost(id, tx.now.running, &mut *tx.rng);
        if let Some(relationship) = Relationship::find(tx, id)? {
            let own = log::own(tx, &relationship)?;
            if own.acknowledged + 1 < own.next && !relationship.their_profile.addresses.is_empty() {
                // It did not get all that there is for it, and may not know where we are now.
                self.dialler.want(id, tx.now.running);
                self.wait_for(tx, &relationship)?;
            }
            if !wants_contact(tx, &relationship)? {
                self.dialler.forget(id);
            }
            log::heard(tx, &relationship)?;
            happening::of_peer(tx, &relationship, "peer_offline");
        }
        Ok(())
    }

    /// After an answer that called for nothing both sides have all that was said. If that was the end of a relationship, its peer needs not see
    /// any longer when this node is there, and from where.
    pub(super) fn part(&mut self, tx: &Tx<'_>, session: SessionRef) -> Result<(), Stop> {
        let Some(known) = self.sessions.get_mut(session) else { return Ok(()) };
        let (id, is_quiet) = (known.relationship, !known.wanted && !known.resuming);
        if is_quiet && self.sessions.of(id) == Some(session) && is_over(tx, id)? {
            self.sessions.drop_peer(id);
        }
        Ok(())
    }

    /// Closes a link over which nothing is said any more, but for what this relationship may say.
    pub(super) fn let_go(&mut self, tx: &mut Tx<'_>, link: Link, but: Option<RelationshipId>) {
        let is_used = self.sessions.is_used(link, but)
            || self.pairings.goes_on_over(link)
            || self.last_words.values().any(|other| *other == link);
        if !is_used {
            self.close(tx, link);
        }
    }

    /// Closes a link, whatever it carries. All of that comes back by itself.
    pub(super) fn close(&mut self, tx: &mut Tx<'_>, link: Link) {
        if self.links.remove(&link) {
            tx.effect(Effect::Close { link });
        }
    }
}

/// Whether there is any reason to be connected to a peer.
pub(super) fn wants_contact(tx: &Tx<'_>, relationship: &Relationship) -> Result<bool, StoreFault> {
    if relationship.state != PeerState::Closed {
        return Ok(true);
    }
    let own = log::own(tx, relationship)?;
    // It has still to hear that this is over, or something remains to be settled.
    Ok(own.acknowledged + 1 < own.next || cases::remain(tx, relationship.id)?)
}

/// Whether a relationship ended and both sides know all of it.
pub(super) fn is_over(tx: &Tx<'_>, id: RelationshipId) -> Result<bool, StoreFault> {
    match Relationship::find(tx, id)? {
        Some(relationship) => Ok(!wants_contact(tx, &relationship)?),
        None => Ok(false),
    }
}

#[cfg(test)]
mod tests;
