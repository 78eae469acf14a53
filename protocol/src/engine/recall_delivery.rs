//! Sends recalls by every available route until they are confirmed, and receives those of peers
//! (`docs/protocol/recalls.md` §15.4).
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

use super::{EngineState, mailboxes, pending_replies::PostStage};
use crate::{
    link::post_scheduler::{POST_DELAY, PostInFlight, PostOutcome, PostScheduler},
    model::{
        codec::Coded,
        id::{Exchange, Link, OutboundId, RelationshipId},
    },
    operations::restore::former_keys::FormerKeys,
    peer::{incarnation, locality::DialPurpose, relationship::Relationship},
    sharing::{
        recalls,
        recalls::{OutgoingRecall, Recalls, StoredPost},
    },
    step::{
        command::{Direction, PeerState},
        effect::{Channel, Destination, Effect, Message, RelayAction, Urgency},
        store::StoreResult,
        table::{Key, Table},
        tx::{StepResult, Tx},
    },
    wire::{
        post::Post,
        recall::{Recall, RecallOutcome, RecallReceipt},
        session::{SessionAnswer, SessionRequest},
    },
};

/// The longest time between two attempts. They begin [`POST_DELAY`] apart, and the time doubles.
const REPEATED_WITHIN: Duration = Duration::from_secs(3_600);

/// The recalls that are planned or under way. It is in memory only, and [`Self::resume`] plans the
/// stored recalls again at each start.
pub(super) struct RecallSender {
    /// Plans the attempts, and tracks their posts.
    scheduler: PostScheduler,
    /// The peers whose recalls changed in this step.
    changed: BTreeSet<RelationshipId>,
    /// The peers whose recall has not been posted since the start. A relay may have lost the last
    /// post unnoticed.
    unposted: BTreeSet<RelationshipId>,
    /// The running dials to peers' addresses from before a restore.
    dials: BTreeMap<OutboundId, RelationshipId>,
    requests: BTreeMap<OutboundId, PendingRecall>,
    /// The running posts that put a recall in the place of an opening.
    openings: BTreeSet<OutboundId>,
}

/// A recall that was sent over a link, and waits for its receipt.
struct PendingRecall {
    peer: RelationshipId,
    link: Link,
    sent: OutgoingRecall,
}

impl RecallSender {
    pub(super) fn new(running: Duration) -> Self {
        Self {
            scheduler: PostScheduler::new(running),
            changed: BTreeSet::new(),
            unposted: BTreeSet::new(),
            dials: BTreeMap::new(),
            requests: BTreeMap::new(),
            openings: BTreeSet::new(),
        }
    }

    /// Plans the recalls of an earlier run.
    pub(super) fn resume(&mut self, tx: &Tx<'_>) -> StoreResult<()> {
        for key in tx.scan_keys(&Key::table(Table::Recalls))? {
            let id = key.relationship_id();
            self.scheduler.schedule(id, tx.now.running);
            self.unposted.insert(id);
        }
        Ok(())
    }

    /// Records that a peer's recall has changed in this step.
    pub(super) fn mark_changed(&mut self, peer: RelationshipId) {
        self.changed.insert(peer);
    }

    /// Brings the planned attempts forward, since they may succeed on the new network.
    pub(super) fn on_network_changed(&mut self, running: Duration) {
        self.scheduler.reschedule_all(running);
    }

    /// When the next attempt is due, on the monotonic clock.
    pub(super) fn next_at(&self) -> Option<Duration> {
        self.scheduler.next_at()
    }

    /// Forgets the recalls that waited for a receipt over a link that has closed.
    pub(super) fn on_link_down(&mut self, link: Link) {
        self.requests.retain(|_, request| request.link != link);
    }

    /// Whether this is a dial, a request or a post of a recall.
    pub(super) fn contains(&self, outbound_id: OutboundId) -> bool {
        self.dials.contains_key(&outbound_id)
            || self.requests.contains_key(&outbound_id)
            || self.openings.contains(&outbound_id)
            || self.scheduler.contains(outbound_id)
    }

    /// Whether a recall waits for its receipt over this link.
    pub(super) fn uses_link(&self, link: Link) -> bool {
        self.requests.values().any(|request| request.link == link)
    }
}

impl EngineState {
    /// Schedules the first attempt of each recall that changed in this step.
    pub(super) fn schedule_changed_recalls(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        for id in std::mem::take(&mut self.recall_sender.changed) {
            self.end_quiet_for(tx, id)?;
            let Some(peer) = Relationship::find(tx, id)? else {
                continue;
            };

            // If a session can deliver the revocation in the log, the recall waits for that first.
            let is_log_enough = !peer.is_contested() && !recalls::may_lack_grants(tx, &peer)?;
            let wait = if is_log_enough && self.sessions.is_connected(id) {
                POST_DELAY
            } else {
                Duration::ZERO
            };
            self.recall_sender
                .scheduler
                .schedule_urgently(id, tx.now.running + wait);
            tx.note_has_news(id);
        }
        Ok(())
    }

    /// Sends the recall of the next peer that is due by every route: its session, its addresses
    /// from before a restore if it is contested, and its mailboxes. If nothing was posted, it
    /// schedules the next attempt.
    pub(super) fn attempt_recall(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        let Some((id, failures)) = self.recall_sender.scheduler.take_due(tx.now.running) else {
            return Ok(());
        };
        let Some(mut peer) = Relationship::find(tx, id)? else {
            return Ok(());
        };
        let Some(outgoing) = recalls::prepare_outgoing(tx, &peer)? else {
            self.replies
                .advance_recall(tx, id, PostStage::Scheduled, PostStage::Skipped);
            return Ok(());
        };
        mailboxes::update_mailboxes(tx, &mut peer)?;

        if let Some(session) = self.sessions.newest(id) {
            self.send_recall(tx, &peer, session.link)?;
        }
        if peer.is_contested() {
            self.dial_former_homes(tx, &peer)?;
        }

        let is_posted = self.post_recall_if_due(tx, &peer, &outgoing, failures)?;
        if !is_posted {
            // Waiting for as long as the recall is old doubles the interval each time.
            let age = tx
                .wall()
                .since(Recalls::load_or_default(tx, id)?.changed_at);
            self.recall_sender
                .scheduler
                .schedule_urgently(id, tx.now.running + age.clamp(POST_DELAY, REPEATED_WITHIN));
        }

        let stage = if is_posted {
            PostStage::InFlight
        } else {
            PostStage::Skipped
        };
        self.replies
            .advance_recall(tx, id, PostStage::Scheduled, stage);
        Ok(())
    }

    /// Sends a peer's recall over a link, if there is one to send.
    pub(super) fn send_recall(
        &mut self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
        link: Link,
    ) -> StoreResult<()> {
        let Some(sent) = recalls::prepare_outgoing(tx, peer)? else {
            return Ok(());
        };

        let recall = seal_recall(tx, peer, &sent.recall)?;
        let message = Message::Bytes(SessionRequest::Recall { recall }.encode());
        let outbound_id = self.new_outbound_id();
        let request = PendingRecall {
            peer: peer.id,
            link,
            sent,
        };
        self.recall_sender.requests.insert(outbound_id, request);

        tx.push_effect(Effect::Send {
            outbound_id,
            link,
            channel: Channel::Session,
            message,
        });
        Ok(())
    }

    /// Dials the addresses that a peer had before a restore, to send its recall there.
    fn dial_former_homes(&mut self, tx: &mut Tx<'_>, peer: &Relationship) -> StoreResult<()> {
        let id = peer.id;
        if self
            .recall_sender
            .dials
            .values()
            .any(|dialled| *dialled == id)
        {
            return Ok(());
        }

        // Each is dialled alone, since the first to answer may be a thief.
        let addresses: BTreeSet<String> = FormerKeys::load_or_default(tx, id)?
            .homes
            .into_iter()
            .flat_map(|home| home.addresses)
            .collect();
        let purpose = DialPurpose::for_revocation(tx)?;
        for address in addresses {
            let outbound_id = self.new_outbound_id();
            self.recall_sender.dials.insert(outbound_id, id);
            tx.push_effect(Effect::Dial {
                outbound_id,
                addresses: vec![address],
                private: peer.private_addresses(purpose),
            });
        }
        Ok(())
    }

    /// Posts a recall to the peer's mailboxes if that is needed and due. `failures` counts the
    /// posts that failed before. Returns whether it posted.
    fn post_recall_if_due(
        &mut self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
        outgoing: &OutgoingRecall,
        failures: u32,
    ) -> StoreResult<bool> {
        let mailboxes = peer.recall_mailboxes(tx.wall());
        // A peer that answers in a session needs no post. If it falls silent, the next attempt
        // makes one.
        let is_answering = self.sessions.is_connected(peer.id)
            && self.sessions.unanswered_since(peer.id).is_none()
            && !peer.is_contested();
        if mailboxes.is_empty() || is_answering {
            return Ok(false);
        }

        let recalls = Recalls::load_or_default(tx, peer.id)?;
        let mailbox_names: Vec<u8> = mailboxes.iter().flat_map(|(_, name)| name.0).collect();
        let digest = sha256(&[&outgoing.recall.signature, &mailbox_names]);
        let is_first = self.recall_sender.unposted.remove(&peer.id);
        if !is_first && !recalls.post_due_in(digest, tx.wall()).is_zero() {
            return Ok(false);
        }

        let sealed = seal_recall(tx, peer, &outgoing.recall)?;
        let post = Post::Relayed {
            slot: recalls.slot,
            sealed,
        }
        .encode();
        self.replace_opening_by_recall(tx, peer, &post)?;

        // The type is shared with relayed messages. For a recall, `through` holds its version, and
        // `log` and `acknowledges` are not used.
        let flight = PostInFlight {
            peer: peer.id,
            digest,
            at: tx.wall(),
            log: peer.my_first_log,
            through: outgoing.version,
            acknowledges: [0; 32],
            size_bytes: post.len(),
        };

        let outbound_id = self.new_outbound_id();
        self.recall_sender
            .scheduler
            .start_post(outbound_id, flight, failures, tx.now.running);
        let mailboxes = mailboxes.into_iter().map(|(relay, name)| Destination {
            passes: peer.passes_at(&relay.url),
            relay,
            name,
        });
        tx.push_effect(Effect::Relay(RelayAction::Store {
            outbound_id,
            mailboxes: mailboxes.collect(),
            post,
            urgency: Urgency::Routine,
        }));
        Ok(true)
    }

    /// Puts the post of a recall in the place of our unanswered opening, if we can't post the
    /// revocation in our log. The company knows no route of ours before it has read the header, and
    /// would drop the recall at its counter.
    fn replace_opening_by_recall(
        &mut self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
        post: &[u8],
    ) -> StoreResult<()> {
        let Some(opening) = &peer.opening else {
            return Ok(());
        };
        if !incarnation::awaits_peer(tx, peer)? {
            return Ok(());
        }

        let outbound_id = self.new_outbound_id();
        self.recall_sender.openings.insert(outbound_id);
        let to_destination = |(relay, name)| Destination {
            relay,
            name,
            passes: Vec::new(),
        };
        let mailboxes = peer.mailboxes.shared_mailboxes().map(to_destination);
        tx.push_effect(Effect::Relay(RelayAction::Store {
            outbound_id,
            mailboxes: mailboxes.collect(),
            post: opening.wrap(post.to_vec()),
            urgency: Urgency::Routine,
        }));
        Ok(())
    }

    /// Sends a recall over the link that was opened to a peer's former address.
    pub(super) fn on_recall_connected(
        &mut self,
        tx: &mut Tx<'_>,
        link: Link,
        dial: OutboundId,
    ) -> StepResult<()> {
        self.on_link_up(tx, link, Some(dial))?;
        if let Some(peer) = Relationship::find_optional(tx, self.recall_sender.dials.remove(&dial))?
        {
            self.send_recall(tx, &peer, link)?;
        }
        self.close_link_if_unused(tx, link, None);
        Ok(())
    }

    /// Handles a relay's answer to the post of a recall.
    pub(super) fn on_recall_post_ended(
        &mut self,
        tx: &mut Tx<'_>,
        outbound_id: OutboundId,
        outcome: PostOutcome,
    ) -> StepResult<()> {
        self.recall_sender.openings.remove(&outbound_id);
        let scheduler = &mut self.recall_sender.scheduler;
        let Some((flight, _)) = scheduler.finish_post(outbound_id, outcome, tx.now.running) else {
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
        Recalls::update(tx, flight.peer, |row| row.record_post_result(stored))?;
        self.replies
            .advance_recall(tx, flight.peer, PostStage::InFlight, outcome.into());
        Ok(())
    }

    /// Handles a dial, a request or a post of a recall that failed.
    pub(super) fn on_recall_failed(
        &mut self,
        tx: &mut Tx<'_>,
        outbound_id: OutboundId,
    ) -> StepResult<()> {
        self.recall_sender.dials.remove(&outbound_id);
        if let Some(request) = self.recall_sender.requests.remove(&outbound_id) {
            self.close_link_if_unused(tx, request.link, None);
        }
        self.on_recall_post_ended(tx, outbound_id, PostOutcome::Failed)
    }

    /// Handles the answer to a recall, and stores the receipt in it. Anybody may have answered, so
    /// one that does not verify is dropped.
    pub(super) fn on_recall_answer(
        &mut self,
        tx: &mut Tx<'_>,
        outbound_id: OutboundId,
        bytes: &[u8],
    ) -> StepResult<()> {
        let Some(PendingRecall { peer, link, sent }) =
            self.recall_sender.requests.remove(&outbound_id)
        else {
            return Ok(());
        };

        if let Some(peer) = Relationship::find(tx, peer)?
            && let Some(receipt) = open_receipt(&peer, &sent.recall, bytes)
        {
            let is_new_receipt = recalls::record_receipt(tx, &peer, &sent, &receipt)?;
            let has_ended_all =
                sent.recall.sweep.is_some() || !receipt.outcomes.contains(&RecallOutcome::Unknown);
            if has_ended_all && sent.version == Recalls::load_or_default(tx, peer.id)?.version() {
                self.replies.on_recall_confirmed(tx, peer.id);
            }
            if is_new_receipt {
                // A purge follows an end within moments, and we may have no session in which to
                // learn of it.
                self.send_recall(tx, &peer, link)?;
                // A relationship that has ended may now be settled.
                tx.note_has_news(peer.id);
            }
        }

        self.close_link_if_unused(tx, link, None);
        Ok(())
    }

    /// Applies a recall that came over a link, and answers with a signed receipt. All failures are
    /// answered with `Unknown`, so that nobody learns which routes exist. So is a peer that has
    /// spent its share at relays, although its recall is applied.
    pub(super) fn answer_recall(
        &mut self,
        tx: &mut Tx<'_>,
        link: Link,
        exchange: Exchange,
        bytes: &[u8],
    ) -> StepResult<()> {
        let mut answer = None;
        if let Some((peer, recall)) = open_recall(tx, bytes)?
            && self.accepts_hello(tx, link, peer.id)?
        {
            let outcomes = recalls::apply(tx, &peer, &recall)?;
            if self.check_relay_share(tx, link, peer.id) {
                let binding = peer.recall_binding(Direction::Held);
                let receipt =
                    RecallReceipt::new(outcomes, &recall, &binding, &peer.live_identity());
                let sealed = receipt.seal(&binding, tx.rng);
                self.links
                    .record_sent(link, peer.id, sealed.len(), tx.now.running);
                answer = Some(SessionAnswer::Receipt { sealed });
            }
        }

        // A refusal could cost the sender its link, over which a hello is on its way.
        let message = Message::Bytes(answer.unwrap_or(SessionAnswer::Unknown).encode());
        tx.push_effect(Effect::Answer { exchange, message });
        Ok(())
    }

    /// Applies a post from a mailbox if it is a valid recall. `only_from` is the peer whose mailbox
    /// the post came from, and no other peer's recall is accepted there. It is `None` for the
    /// counter's mailbox, which accepts the recall of any peer.
    pub(super) fn receive_posted_recall(
        &mut self,
        tx: &mut Tx<'_>,
        only_from: Option<RelationshipId>,
        post: &[u8],
    ) -> StepResult<()> {
        if let Ok(Post::Relayed { sealed, .. }) = Post::decode(post)
            && let Some((peer, recall)) = open_recall(tx, &sealed)?
            && only_from.is_none_or(|sender| sender == peer.id)
        {
            recalls::apply(tx, &peer, &recall)?;
        }
        Ok(())
    }
}

/// Encrypts our recall for a peer. It is addressed by the route id from the pairing, which even a
/// restored copy of the peer knows.
fn seal_recall(tx: &mut Tx<'_>, peer: &Relationship, recall: &Recall) -> StoreResult<Vec<u8>> {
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
        Relationship::find_by_route(tx, route)?.filter(|peer| peer.state != PeerState::Pending)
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
fn open_receipt(peer: &Relationship, recall: &Recall, answer: &[u8]) -> Option<RecallReceipt> {
    let Ok(SessionAnswer::Receipt { sealed }) = SessionAnswer::decode(answer) else {
        return None;
    };
    RecallReceipt::open(
        &sealed,
        recall,
        &peer.recall_binding(Direction::Given),
        &peer.their_live_key()?,
    )
}
