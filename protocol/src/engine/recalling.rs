//! Sends recalls by every available route until they are confirmed, and receives those of peers
//! (`docs/PROTOCOL.md` §15.4).
//!
//! A recall goes over each link that we dial for its peer, over the link of a session, to the
//! addresses that the peer had before a restore, and into its present and former mailboxes. Where a
//! session carries the revocation in the log, the recall waits a few seconds, and is then usually
//! unnecessary.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use allod_crypto::sha256;

use super::{Live, boxes, waits::Posting};
use crate::{
    link::keeper::{Flight, Keeper, PostOutcome, REST},
    model::{
        codec::Coded,
        id::{Exchange, Link, OutboundId, RelationshipId},
    },
    operations::restore::{beginning, claim, former_keys::FormerKeys},
    peer::{incarnation, relationship::Relationship},
    sharing::recalls::{self, Outgoing, Recalls, StoredPost},
    step::{
        command::{Direction, PeerState},
        effect::{Channel, Effect, Errand, Message},
        store::StoreResult,
        table::{Key, Table},
        tx::{StepResult, Tx},
    },
    wire::{
        post::Post,
        recall::{LoanOutcome, Recall, Receipt},
        session::{SessionAnswer, SessionRequest},
    },
};

/// The longest time between two attempts. They begin [`REST`] apart, and the time doubles.
const REPEATED_WITHIN: Duration = Duration::from_secs(3_600);

/// The recalls that are planned or under way.
pub(super) struct Recalling {
    /// Plans the attempts, and tracks their posts.
    pub(super) keeper: Keeper,
    /// The peers whose recalls changed in this step.
    pub(super) changed: BTreeSet<RelationshipId>,
    /// The peers whose recall has not been posted since the start. A market may have lost the last
    /// post unnoticed.
    unposted: BTreeSet<RelationshipId>,
    dials: BTreeMap<OutboundId, RelationshipId>,
    requests: BTreeMap<OutboundId, Request>,
}

/// A recall that was sent over a link, and waits for its receipt.
struct Request {
    peer: RelationshipId,
    link: Link,
    sent: Outgoing,
}

impl Recalling {
    pub(super) fn new(running: Duration) -> Self {
        Self {
            keeper: Keeper::new(running),
            changed: BTreeSet::new(),
            unposted: BTreeSet::new(),
            dials: BTreeMap::new(),
            requests: BTreeMap::new(),
        }
    }

    /// Plans the recalls of an earlier run.
    pub(super) fn take_up(&mut self, tx: &Tx<'_>) -> StoreResult<()> {
        for key in tx.keys(&Key::table(Table::Recalls))? {
            let id = key.relationship_id();
            self.keeper.plan(id, tx.now.running);
            self.unposted.insert(id);
        }
        Ok(())
    }

    pub(super) fn link_down(&mut self, link: Link) {
        self.requests.retain(|_, request| request.link != link);
    }

    /// Whether this is a dial, a request or a post of a recall.
    pub(super) fn has(&self, outbound_id: OutboundId) -> bool {
        self.dials.contains_key(&outbound_id)
            || self.requests.contains_key(&outbound_id)
            || self.keeper.has(outbound_id)
    }

    pub(super) fn uses_link(&self, link: Link) -> bool {
        self.requests.values().any(|request| request.link == link)
    }
}

impl Live {
    /// Schedules the first attempt of each recall that changed in this step.
    pub(super) fn start_recalls(&mut self, tx: &mut Tx<'_>) -> StoreResult<()> {
        for id in std::mem::take(&mut self.recalling.changed) {
            let Some(peer) = Relationship::find(tx, id)? else {
                continue;
            };

            let is_log_enough = !peer.is_doubted()
                && !peer.is_paused_there()
                && !recalls::may_lack_loans(tx, &peer)?;
            let wait = if is_log_enough && self.sessions.is_live(id) {
                REST
            } else {
                Duration::ZERO
            };
            self.recalling.keeper.hurry(id, tx.now.running + wait);
            tx.touch(id);
        }
        Ok(())
    }

    /// Sends the recall of the next peer that is due by every route, and schedules the next
    /// attempt.
    pub(super) fn attempt_recall(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        let Some((id, failures)) = self.recalling.keeper.take_due(tx.now.running) else {
            return Ok(());
        };
        let Some(mut peer) = Relationship::find(tx, id)? else {
            return Ok(());
        };
        let Some(outgoing) = recalls::outgoing(tx, &peer)? else {
            self.waits
                .advance_recall(tx, id, Posting::Awaited, Posting::No);
            return Ok(());
        };
        boxes::tend(tx, &mut peer)?;

        if let Some(session) = self.sessions.of(id) {
            self.send_recall(tx, &peer, session.link)?;
        }
        if peer.is_doubted() {
            self.dial_former_homes(tx, id)?;
        }

        let is_posted = self.post_recall_if_due(tx, &peer, &outgoing, failures)?;
        if !is_posted {
            let age = tx.wall().since(Recalls::of(tx, id)?.changed_at);
            self.recalling
                .keeper
                .hurry(id, tx.now.running + age.clamp(REST, REPEATED_WITHIN));
        }

        let stage = if is_posted {
            Posting::UnderWay
        } else {
            Posting::No
        };
        self.waits.advance_recall(tx, id, Posting::Awaited, stage);
        Ok(())
    }

    /// Sends a peer's recall over a link, if there is one to send.
    pub(super) fn send_recall(
        &mut self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
        link: Link,
    ) -> StoreResult<()> {
        let Some(sent) = recalls::outgoing(tx, peer)? else {
            return Ok(());
        };

        let recall = seal(tx, peer, &sent.recall)?;
        let message = Message::Bytes(SessionRequest::Recall { recall }.encode());
        let outbound_id = self.outbound_id();
        let request = Request {
            peer: peer.id,
            link,
            sent,
        };
        self.recalling.requests.insert(outbound_id, request);

        tx.effect(Effect::Send {
            outbound_id,
            link,
            channel: Channel::Session,
            message,
        });
        Ok(())
    }

    /// Dials the addresses that a peer had before a restore, to send its recall there.
    fn dial_former_homes(&mut self, tx: &mut Tx<'_>, id: RelationshipId) -> StoreResult<()> {
        if self.recalling.dials.values().any(|dialled| *dialled == id) {
            return Ok(());
        }

        // Each is dialled alone, since the first to answer may be a thief.
        let addresses: BTreeSet<String> = FormerKeys::of(tx, id)?
            .homes
            .into_iter()
            .flat_map(|home| home.addresses)
            .collect();
        for address in addresses {
            let outbound_id = self.outbound_id();
            self.recalling.dials.insert(outbound_id, id);
            tx.effect(Effect::Dial {
                outbound_id,
                addresses: vec![address],
            });
        }
        Ok(())
    }

    /// Posts a recall to the peer's mailboxes if that is needed and due. Returns whether it did.
    fn post_recall_if_due(
        &mut self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
        outgoing: &Outgoing,
        failures: u32,
    ) -> StoreResult<bool> {
        let boxes = peer.recall_boxes(tx)?;
        // A peer that answers in a session needs no post. If it falls silent, the next attempt
        // makes one.
        let is_answering = self.sessions.is_live(peer.id)
            && self.sessions.waits_since(peer.id).is_none()
            && !peer.is_doubted()
            && !incarnation::waits(tx, peer)?;
        if boxes.is_empty() || is_answering {
            return Ok(false);
        }

        let recalls = Recalls::of(tx, peer.id)?;
        let mailbox_names: Vec<u8> = boxes.iter().flat_map(|(_, name)| name.0).collect();
        let digest = sha256(&[&outgoing.recall.signature, &mailbox_names]);
        let is_first = self.recalling.unposted.remove(&peer.id);
        if !is_first && !recalls.post_due_in(digest, tx.wall()).is_zero() {
            return Ok(false);
        }

        let sealed = seal(tx, peer, &outgoing.recall)?;
        let post = Post::Kept {
            slot: recalls.slot,
            sealed,
        }
        .encode();
        let flight = Flight {
            peer: peer.id,
            digest,
            at: tx.wall(),
            log: peer.my_log,
            through: outgoing.version,
            acknowledges: [0; 32],
            size_bytes: post.len(),
        };

        let outbound_id = self.outbound_id();
        self.recalling
            .keeper
            .posting(outbound_id, flight, failures, tx.now.running);
        tx.effect(Effect::Market(Errand::Keep {
            outbound_id,
            boxes,
            post,
        }));
        Ok(true)
    }

    /// Sends a recall over the link that was opened to a peer's former address.
    pub(super) fn recall_connected(
        &mut self,
        tx: &mut Tx<'_>,
        link: Link,
        dial: OutboundId,
    ) -> StepResult<()> {
        self.link_up(tx, link, Some(dial))?;
        if let Some(peer) = Relationship::find_optional(tx, self.recalling.dials.remove(&dial))? {
            self.send_recall(tx, &peer, link)?;
        }
        self.let_go(tx, link, None);
        Ok(())
    }

    /// Handles a market's answer to the post of a recall.
    pub(super) fn recall_posted(
        &mut self,
        tx: &mut Tx<'_>,
        outbound_id: OutboundId,
        outcome: PostOutcome,
    ) -> StepResult<()> {
        let scheduler = &mut self.recalling.keeper;
        let Some((flight, _)) = scheduler.ended(outbound_id, outcome, tx.now.running) else {
            return Ok(());
        };

        let stored = match outcome {
            PostOutcome::Stored => Some(StoredPost {
                version: flight.through,
                digest: flight.digest,
                at: flight.at,
            }),
            PostOutcome::Failed => None,
        };
        Recalls::change(tx, flight.peer, |row| row.posted(stored))?;
        self.waits
            .advance_recall(tx, flight.peer, Posting::UnderWay, outcome.into());
        Ok(())
    }

    /// Handles a dial, a request or a post of a recall that failed.
    pub(super) fn recall_failed(
        &mut self,
        tx: &mut Tx<'_>,
        outbound_id: OutboundId,
    ) -> StepResult<()> {
        self.recalling.dials.remove(&outbound_id);
        if let Some(request) = self.recalling.requests.remove(&outbound_id) {
            self.let_go(tx, request.link, None);
        }
        self.recall_posted(tx, outbound_id, PostOutcome::Failed)
    }

    /// Handles the answer to a recall. Anybody may have answered, so one that does not verify is
    /// dropped.
    pub(super) fn recall_answered(
        &mut self,
        tx: &mut Tx<'_>,
        outbound_id: OutboundId,
        bytes: &[u8],
    ) -> StepResult<()> {
        let Some(Request { peer, link, sent }) = self.recalling.requests.remove(&outbound_id)
        else {
            return Ok(());
        };

        if let Some(mut peer) = Relationship::find(tx, peer)?
            && let Some(receipt) = open_receipt(&peer, &sent.recall, bytes)
        {
            self.recognised(tx, peer.id)?;
            if peer.doubts.paused_until.is_some() && beginning::names_another_live_key(tx, &peer)? {
                // The home that the paused peer claims to replace is still running.
                claim::contest(tx, &mut peer)?;
            }

            let is_new_receipt = recalls::record_receipt(tx, &peer, &sent, &receipt)?;
            let has_ended_all =
                sent.recall.sweep.is_some() || !receipt.outcomes.contains(&LoanOutcome::Unknown);
            if has_ended_all && sent.version == Recalls::of(tx, peer.id)?.version() {
                self.waits.recalled(tx, peer.id);
            }
            if is_new_receipt {
                // A purge follows an end within moments, and we may have no session in which to
                // learn of it.
                self.send_recall(tx, &peer, link)?;
                // A relationship that has ended may now be settled.
                tx.touch(peer.id);
            }
        }

        self.let_go(tx, link, None);
        Ok(())
    }

    /// Answers a recall that came over a link. All failures look the same, so that nobody learns
    /// which routes exist.
    pub(super) fn answer_recall(
        &mut self,
        tx: &mut Tx<'_>,
        link: Link,
        exchange: Exchange,
        bytes: &[u8],
    ) -> StepResult<()> {
        let mut answer = None;
        if let Some((peer, recall)) = open_recall(tx, bytes)?
            && self.may_greet(tx, link, peer.id)?
        {
            let outcomes = recalls::apply(tx, &peer, &recall)?;
            let binding = peer.recall_binding(Direction::Held);
            // A relationship of an earlier release has no live key yet, and its peer could verify
            // no receipt.
            if let Some(live_key) = peer.live_signing() {
                let receipt = Receipt::new(outcomes, &recall, &binding, &live_key);
                let sealed = receipt.seal(&binding, tx.rng);
                answer = Some(SessionAnswer::Receipt { sealed });
            }
        }

        // A refusal could cost the sender its link, over which a hello is on its way.
        let message = Message::Bytes(answer.unwrap_or(SessionAnswer::Unknown).encode());
        tx.effect(Effect::Answer { exchange, message });
        Ok(())
    }

    /// Applies a post if it is a recall. The mailbox of one peer accepts only the recalls of
    /// `only_from`, and that of the counter accepts anybody's.
    pub(super) fn collect_recall(
        &mut self,
        tx: &mut Tx<'_>,
        only_from: Option<RelationshipId>,
        post: &[u8],
    ) -> StepResult<()> {
        if let Ok(Post::Kept { sealed, .. }) = Post::read(post)
            && let Some((peer, recall)) = open_recall(tx, &sealed)?
            && only_from.is_none_or(|sender| sender == peer.id)
        {
            recalls::apply(tx, &peer, &recall)?;
        }
        Ok(())
    }
}

fn seal(tx: &mut Tx<'_>, peer: &Relationship, recall: &Recall) -> StoreResult<Vec<u8>> {
    let route = incarnation::their_first_route(tx, peer)?;
    Ok(recall.seal(route, &peer.recall_binding(Direction::Given), tx.rng))
}

/// Finds the peer that a sealed recall is from, and opens and verifies it. `None` if any of that
/// fails.
fn open_recall(tx: &Tx<'_>, bytes: &[u8]) -> StoreResult<Option<(Relationship, Recall)>> {
    let Some(route) = Recall::route(bytes) else {
        return Ok(None);
    };
    let Some(peer) =
        Relationship::routed(tx, route)?.filter(|peer| peer.state != PeerState::Pending)
    else {
        return Ok(None);
    };

    let recall = Recall::open(
        bytes,
        &peer.recall_binding(Direction::Held),
        &peer.their_key(),
    );
    Ok(recall.map(|recall| (peer, recall)))
}

/// Opens and verifies the receipt in a peer's answer to a recall.
fn open_receipt(peer: &Relationship, recall: &Recall, answer: &[u8]) -> Option<Receipt> {
    let Ok(SessionAnswer::Receipt { sealed }) = SessionAnswer::decode(answer) else {
        return None;
    };
    Receipt::open(
        &sealed,
        recall,
        &peer.recall_binding(Direction::Given),
        &peer.their_live_key()?,
    )
}
