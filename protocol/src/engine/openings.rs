//! Takes the openings of new customers, and sends ours over direct links
//! (`docs/protocol/counter-codes.md` §6.5).
//!
//! One step makes the relationship and takes all that the opening carries. So a loan that was taken
//! back in the same post is never readable. The post is deleted at its relay after that step's
//! commit, and a crash in between only has it read again.

mod early_recalls;
mod queue;

use std::{collections::BTreeMap, time::Duration};

use self::{
    early_recalls::EarlyRecalls,
    queue::{Collected, Queue},
};
use super::EngineState;
use crate::{
    model::{
        codec::Coded,
        id::{Link, OutboundId, RelationshipId},
        limit::Limit,
        relay::RelayUrl,
    },
    peer::{
        arrival::Arrival,
        mailboxes::MailboxNeed,
        pairing::{code::CodeRow, invitation_mailboxes, opening, opening::Examined},
        relationship::Relationship,
        relays,
    },
    step::{
        command::PeerState,
        effect::{Channel, Effect, Message, RelayAction},
        store::StoreResult,
        tx::{Misbehaviour, Note, StepError, StepResult, Tx},
    },
    wire::extras::Automatic,
    wire::{
        opening::Opening,
        pair::{PairAnswer, PairRequest},
        post::Post,
    },
};

/// The openings that wait for us, and ours that are on their way over links.
#[derive(Default)]
pub(super) struct Openings {
    waiting: Queue,
    early_recalls: EarlyRecalls,
    /// When the rate limit admits the next one, on the monotonic clock.
    next_turn: Duration,
    requests: BTreeMap<OutboundId, (RelationshipId, Link)>,
}

impl Openings {
    /// Whether no opening that we have collected lies unread at its relay.
    pub(super) fn has_taken_all(&self) -> bool {
        self.waiting.has_taken_all()
    }

    /// When the next waiting opening is taken.
    pub(super) fn next_at(&self) -> Option<Duration> {
        (!self.waiting.is_empty()).then_some(self.next_turn)
    }

    /// Whether this is the id of a request that brings an opening of ours.
    pub(super) fn contains(&self, outbound_id: OutboundId) -> bool {
        self.requests.contains_key(&outbound_id)
    }

    /// Whether such a request waits for its answer over this link.
    pub(super) fn uses_link(&self, link: Link) -> bool {
        self.requests.values().any(|(_, other)| *other == link)
    }
}

impl EngineState {
    /// Receives a post from our mailbox for openings. Only a new customer waits for her turn, since
    /// the post of a known one may take a loan back.
    pub(super) fn on_opening_collected(
        &mut self,
        tx: &mut Tx<'_>,
        relay: RelayUrl,
        sender: u64,
        post: Vec<u8>,
    ) -> StepResult<()> {
        self.take_marker(tx, &post)?;
        let examined = examine_post(tx, &post)?;
        let collected = Collected { relay, post };
        let Examined::New(newcomer) = examined else {
            return self.take_collected(tx, &[collected]);
        };

        self.openings.waiting.push(newcomer.name, sender, collected);
        self.take_next_opening(tx)
    }

    /// Receives a post from the mailbox of our counter, which takes recalls.
    pub(super) fn on_counter_collected(
        &mut self,
        tx: &mut Tx<'_>,
        post: Vec<u8>,
    ) -> StepResult<()> {
        if let Some(route) = EarlyRecalls::route_of(&post)
            && Relationship::find_by_route(tx, route)?.is_none()
        {
            self.openings.early_recalls.keep(route, post);
            return Ok(());
        }
        self.receive_posted_recall(tx, None, &post)
    }

    /// Takes the waiting opening whose turn it is, if the disk and the rate limit allow it.
    pub(super) fn take_next_opening(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        // Another relay may hold a newer copy of it, or a recall.
        if self.disk.is_low() || self.awaits_relays(tx)? {
            return Ok(());
        }
        if let Err(next_turn) = self.pairings.counter.admit_through_relay(tx)? {
            self.openings.next_turn = next_turn;
            tx.note(Note::LimitReached(Limit::Counter, None));
            return Ok(());
        }

        let copies = self.openings.waiting.pop().unwrap_or_default();
        self.take_collected(tx, &copies)
    }

    /// Answers a customer who brings her opening over a direct link.
    pub(super) fn answer_opening(
        &mut self,
        tx: &mut Tx<'_>,
        link: Link,
        post: &[u8],
    ) -> StepResult<PairAnswer> {
        if let Examined::New(_) = examine_post(tx, post)?
            && (self.disk.is_low() || !self.pairings.counter.admit_direct(link, tx.now.running))
        {
            tx.note(Note::LimitReached(Limit::Counter, None));
            return Ok(PairAnswer::Busy);
        }

        let is_taken = self.try_opening(tx, &[post])?;
        Ok(if is_taken {
            PairAnswer::Opened
        } else {
            PairAnswer::Failed
        })
    }

    /// Answers a customer whose opening has brought her `Paired`. If her code was withdrawn since
    /// its card was issued, the relationship ends before her next entry can lend anything.
    pub(super) fn welcome_customer(
        &mut self,
        tx: &mut Tx<'_>,
        mut peer: Relationship,
    ) -> StepResult<()> {
        let our_relays = relays::load_ours(tx)?;
        let mut mailboxes = peer.mailboxes.clone();
        let mut her_relays = mailboxes.peer_mailboxes.iter().map(|hers| &hers.relay);
        if her_relays.any(|url| our_relays.iter().any(|ours| ours.url == *url)) {
            mailboxes.mark_needed(&our_relays);
            mailboxes.update_own_relays(&our_relays, MailboxNeed::Open);
            peer.set_new_mailboxes(tx, mailboxes);
        }

        let id = peer.id;
        self.confirm_pairing_locally(tx, peer)?;

        if let Some(by_code) = Arrival::load_or_default(tx, id)?.by_code
            && !CodeRow::is_in_use(tx, &by_code.name)?
        {
            let mut peer = Relationship::load(tx, id)?;
            self.close_relationship(tx, &mut peer, Some(Automatic::OTHER))?;
        }
        Ok(())
    }

    /// Sends our opening over a link that we have dialled, if the company may lack it. Returns
    /// whether it did. The hello then follows its answer.
    pub(super) fn send_opening(
        &mut self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
        link: Link,
    ) -> StoreResult<bool> {
        if link.is_through_relay() {
            return Ok(false);
        }
        let Some(post) = super::relayed_messages::seal_first_entry(tx, peer)? else {
            return Ok(false);
        };

        let outbound_id = self.new_outbound_id();
        self.openings.requests.insert(outbound_id, (peer.id, link));
        tx.push_effect(Effect::Send {
            outbound_id,
            link,
            channel: Channel::Pair,
            message: Message::Bytes(PairRequest::Opening(post).encode()),
        });
        Ok(true)
    }

    /// Greets the company once our opening is answered or has failed. Whatever the answer says, it
    /// may know us already, and have been restored since.
    pub(super) fn on_opening_sent(
        &mut self,
        tx: &mut Tx<'_>,
        outbound_id: OutboundId,
    ) -> StepResult<()> {
        let Some((id, link)) = self.openings.requests.remove(&outbound_id) else {
            return Ok(());
        };
        match Relationship::find(tx, id)? {
            Some(peer) if self.links.is_open(link) => Ok(self.greet(tx, &peer, link)?),
            _ => self.on_hello_failed(tx, id, link),
        }
    }

    /// Takes the copies of one opening that our relays have, and has them deleted there.
    fn take_collected(&mut self, tx: &mut Tx<'_>, copies: &[Collected]) -> StepResult<()> {
        let posts = Vec::from_iter(copies.iter().map(|copy| copy.post.as_slice()));
        self.try_opening(tx, &posts)?;

        for mailbox in invitation_mailboxes::opening_mailboxes(tx)? {
            for copy in copies.iter().filter(|copy| copy.relay == mailbox.relay.url) {
                tx.push_effect(Effect::Relay(RelayAction::DeleteOpening {
                    mailbox: mailbox.clone(),
                    post: Post::id(&copy.post),
                }));
            }
        }
        Ok(())
    }

    /// Takes the posts of one opening, and returns whether it has a relationship. One that is not in
    /// order leaves nothing behind, and does not fail the step.
    fn try_opening(&mut self, tx: &mut Tx<'_>, posts: &[&[u8]]) -> StepResult<bool> {
        let openings = Vec::from_iter(posts.iter().copied().filter_map(Opening::from_post));
        let event_count = self.wait_events.len();
        match tx.with_savepoint(|tx| self.take_opening(tx, &openings)) {
            Ok(has_relationship) => Ok(has_relationship),
            Err(StepError::Refused(_) | StepError::Misbehaved(_)) => {
                self.wait_events.truncate(event_count);
                Ok(false)
            }
            Err(fault) => Err(fault),
        }
    }

    fn take_opening(&mut self, tx: &mut Tx<'_>, copies: &[Opening]) -> StepResult<bool> {
        let Some(first) = copies.first() else {
            return Ok(false);
        };
        let mut early_recalls = Vec::new();
        let id = match opening::examine(tx, &first.header)? {
            Examined::Void => return Ok(false),
            Examined::Known(id) => id,
            Examined::New(newcomer) => {
                if copies
                    .iter()
                    .any(|copy| newcomer.is_recalled_by(&copy.post))
                {
                    newcomer.void(tx);
                    return Ok(false);
                }
                let peer = newcomer.create_relationship(tx)?;
                early_recalls = self.openings.early_recalls.find(peer.hello_keys().my_route);
                peer.id
            }
        };

        for copy in copies {
            self.on_post_collected(tx, id, &copy.post)?;
        }
        for post in &early_recalls {
            self.receive_posted_recall(tx, Some(id), post)?;
        }
        // Anybody who has seen a header can put junk behind it, which must not use it up.
        match Relationship::find(tx, id)? {
            Some(peer) if peer.state != PeerState::Pending => Ok(true),
            _ => Err(Misbehaviour::NotAllowed.into()),
        }
    }
}

fn examine_post(tx: &Tx<'_>, post: &[u8]) -> StoreResult<Examined> {
    match Opening::from_post(post) {
        Some(opening) => opening::examine(tx, &opening.header),
        None => Ok(Examined::Void),
    }
}
