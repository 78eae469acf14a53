//! Holds replies until a peer acknowledges an entry or answers a live read.
//!
//! A command's writes are already durable. Waiting for an acknowledgement only decides whether the
//! reply says `delivered`, `relayed` or `queued`.

use std::{collections::BTreeMap, time::Duration};

use crate::{
    link::post_scheduler::PostOutcome,
    model::{
        id::{GrantId, Pseudonym, RelationshipId},
        refusal::Refusal,
        relay::RelayUrl,
        time::Timestamp,
    },
    peer::relays,
    step::{
        command::{
            self, AnyOutput, Command, Delivery, DeliveryObstacle, DeliveryStatus, FieldView, Ticket,
        },
        effect::Effect,
        tx::Tx,
    },
};

/// How long a reply waits for peers that are connected.
const DELIVERY_TIMEOUT: Duration = Duration::from_secs(2);
/// How long a command waits for the answers to its live reads.
const LIVE_READ_TIMEOUT: Duration = Duration::from_secs(10);

/// The delivery of a command's entry to one peer, for which the reply waits.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PendingDelivery {
    pub relationship: RelationshipId,
    pub petname: String,
    /// The entry's sequence. `None` if nothing could be sent yet.
    pub sequence: Option<u64>,
    /// The reason to report if the entry is not acknowledged in time.
    pub hindrance: DeliveryObstacle,
    pub post_stage: PostStage,
    /// The relays to name if its post is refused.
    pub relays: Vec<RelayUrl>,
    /// Set if a recall carries the same revocations.
    pub recall: Option<RecallProgress>,
}

/// How far the recall of a command's revocations has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RecallProgress {
    pub post_stage: PostStage,
    /// Whether the peer accepts no entry of ours, but may well answer the recall in time.
    pub awaits_receipt: bool,
}

/// How far the post that carries a command's entries has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PostStage {
    /// None will be stored in time.
    Skipped,
    /// One is about to be written.
    Scheduled,
    InFlight,
    Stored,
    /// No relay took it.
    Refused,
}

impl PostStage {
    fn is_final(self) -> bool {
        matches!(self, Self::Skipped | Self::Stored | Self::Refused)
    }
}

impl From<PostOutcome> for PostStage {
    fn from(outcome: PostOutcome) -> Self {
        match outcome {
            PostOutcome::Stored => Self::Stored,
            PostOutcome::Failed => Self::Refused,
        }
    }
}

/// A command's reply that waits for deliveries.
struct PendingReply {
    ticket: Ticket,
    output: AnyOutput,
    deliveries: Vec<(PendingDelivery, Delivery)>,
    deadline: Duration,
}

/// The stored copies that a reply returns together with live values. They count as used only if it
/// succeeds.
pub struct CopiesRead {
    /// Each copy's grant, and the index of its selector there.
    pub selectors: Vec<(GrantId, u16)>,
    pub reason: String,
}

/// A `Get` command that waits for live values.
struct PendingGet {
    ticket: Ticket,
    /// The values of the reply, with `None` for each live value that has not arrived.
    views: Vec<Option<FieldView>>,
    copies: CopiesRead,
    peer: String,
    /// When the lender answered the first line of an address, by its own clock.
    address_read_at: Option<Timestamp>,
    deadline: Duration,
}

/// A live read under way.
#[derive(Clone, Debug)]
pub struct LiveRead {
    /// The id of the command that waits for it.
    pub get: u64,
    /// The position of its value in that command's reply.
    pub index: usize,
    pub relationship: RelationshipId,
    pub grant: GrantId,
    pub selector: u16,
    pub record: Option<Pseudonym>,
    pub path: String,
    /// Whether it is a line of an address.
    pub is_address_line: bool,
    /// Whether that address is lent whole, so that the line may have no value.
    pub may_be_empty: bool,
}

/// The replies to commands that wait for a peer. Each is removed when it is sent, at its deadline
/// at the latest.
#[derive(Default)]
pub struct PendingReplies {
    replies: Vec<PendingReply>,
    gets: BTreeMap<u64, PendingGet>,
    /// The live reads under way, by their nonce.
    reads: BTreeMap<[u8; 16], LiveRead>,
    next_get: u64,
}

impl PendingReplies {
    /// Replies to a command with its output and the status of each delivery. It replies once each
    /// delivery is acknowledged or can make no more progress, which may be at once, and at the
    /// latest after a timeout.
    pub fn reply_when_delivered(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        output: AnyOutput,
        deliveries: Vec<PendingDelivery>,
    ) {
        let reply = PendingReply {
            ticket,
            output,
            deliveries: deliveries
                .into_iter()
                .map(|pending| (pending, Delivery::Queued))
                .collect(),
            deadline: tx.now.running + DELIVERY_TIMEOUT,
        };
        if reply.is_ready() {
            reply.send(tx);
        } else {
            self.replies.push(reply);
        }
    }

    /// Marks the awaited entries to a peer up to the sequence `through` as delivered, and sends the
    /// replies that are then ready.
    pub fn on_acknowledged(&mut self, tx: &mut Tx<'_>, relationship: RelationshipId, through: u64) {
        for (pending, delivery) in self.deliveries_to(relationship) {
            if pending.sequence.is_some_and(|sequence| sequence <= through) {
                *delivery = Delivery::Delivered;
            }
        }
        self.send_replies_where(tx, PendingReply::is_ready);
    }

    /// The peers for which a reply waits until a post is written.
    #[must_use]
    pub fn peers_awaiting_posts(&self) -> Vec<RelationshipId> {
        self.replies
            .iter()
            .flat_map(|reply| &reply.deliveries)
            .filter(|(pending, _)| pending.post_stage == PostStage::Scheduled)
            .map(|(pending, _)| pending.relationship)
            .collect()
    }

    /// Moves each awaited post to this peer from the stage `from` to `to`, and sends the replies
    /// that are then ready. A stored post raises its delivery's status to `Relayed`.
    pub fn advance_post(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: RelationshipId,
        from: PostStage,
        to: PostStage,
    ) {
        for (pending, delivery) in self.deliveries_to(relationship) {
            if pending.post_stage == from {
                pending.post_stage = to;
                if to == PostStage::Stored {
                    *delivery = Delivery::Relayed.max(*delivery);
                }
            }
        }
        self.send_replies_where(tx, PendingReply::is_ready);
    }

    /// Like [`Self::advance_post`], for the post of a recall.
    pub fn advance_recall(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: RelationshipId,
        from: PostStage,
        to: PostStage,
    ) {
        for (recall, delivery) in self.recalls_to(relationship) {
            if recall.post_stage == from {
                recall.post_stage = to;
                if to == PostStage::Stored {
                    *delivery = Delivery::Relayed.max(*delivery);
                }
            }
        }
        self.send_replies_where(tx, PendingReply::is_ready);
    }

    /// Marks the awaited revocations to a peer as delivered, since it has confirmed our recall.
    /// Sends the replies that are then ready.
    pub fn on_recall_confirmed(&mut self, tx: &mut Tx<'_>, relationship: RelationshipId) {
        for (_, delivery) in self.recalls_to(relationship) {
            *delivery = Delivery::Delivered;
        }
        self.send_replies_where(tx, PendingReply::is_ready);
    }

    /// The deliveries to one peer in all waiting replies, each with its status so far.
    fn deliveries_to(
        &mut self,
        relationship: RelationshipId,
    ) -> impl Iterator<Item = &mut (PendingDelivery, Delivery)> {
        self.replies
            .iter_mut()
            .flat_map(|reply| &mut reply.deliveries)
            .filter(move |(pending, _)| pending.relationship == relationship)
    }

    /// The progress and the status so far of each awaited delivery to this peer that has a recall.
    fn recalls_to(
        &mut self,
        relationship: RelationshipId,
    ) -> impl Iterator<Item = (&mut RecallProgress, &mut Delivery)> {
        self.deliveries_to(relationship)
            .filter_map(|(pending, delivery)| Some((pending.recall.as_mut()?, delivery)))
    }

    /// Stops waiting for the acknowledgements of a peer that can no longer send them, as after a
    /// disconnect, and fails the live reads from it.
    pub fn stop_waiting_for(&mut self, tx: &mut Tx<'_>, relationship: RelationshipId) {
        for (pending, _) in self.deliveries_to(relationship) {
            pending.sequence = None;
            if pending.hindrance == DeliveryObstacle::Unanswered {
                pending.hindrance = DeliveryObstacle::Offline;
            }
        }
        self.send_replies_where(tx, PendingReply::is_ready);

        let lost: Vec<[u8; 16]> = self
            .reads
            .iter()
            .filter(|(_, read)| read.relationship == relationship)
            .map(|(nonce, _)| *nonce)
            .collect();
        for nonce in lost {
            if let Some(read) = self.reads.remove(&nonce)
                && let Some(get) = self.gets.get(&read.get)
            {
                let refusal = Refusal::NoLiveAnswer {
                    peer: get.peer.clone(),
                };
                self.fail_get(tx, &read, refusal);
            }
        }
    }

    fn send_replies_where(&mut self, tx: &mut Tx<'_>, is_due: impl Fn(&PendingReply) -> bool) {
        for reply in self.replies.extract_if(.., |reply| is_due(reply)) {
            reply.send(tx);
        }
    }

    /// Registers a `Get` command that waits for live values, and returns its id. `views` has `None`
    /// in the place of each live value.
    pub(crate) fn start_get(
        &mut self,
        tx: &Tx<'_>,
        ticket: Ticket,
        views: Vec<Option<FieldView>>,
        copies: CopiesRead,
        peer: &str,
    ) -> u64 {
        let id = self.next_get;
        self.next_get += 1;

        let get = PendingGet {
            ticket,
            views,
            copies,
            peer: peer.to_owned(),
            address_read_at: None,
            deadline: tx.now.running + LIVE_READ_TIMEOUT,
        };
        self.gets.insert(id, get);
        id
    }

    /// Registers a live read that a command waits for.
    pub(crate) fn start_live_read(&mut self, nonce: [u8; 16], read: LiveRead) {
        self.reads.insert(nonce, read);
    }

    /// The read that an answer of this peer belongs to.
    #[must_use]
    pub(crate) fn find_live_read(
        &self,
        peer: RelationshipId,
        nonce: &[u8; 16],
    ) -> Option<LiveRead> {
        self.reads
            .get(nonce)
            .filter(|read| read.relationship == peer)
            .cloned()
    }

    /// Notes when the lender answered a read. Returns `false` for a line of an address that was
    /// answered at another time than an earlier line of the same command.
    pub(crate) fn note_answer_time(&mut self, read: &LiveRead, at: Timestamp) -> bool {
        match self.gets.get_mut(&read.get) {
            Some(get) if read.is_address_line => *get.address_read_at.get_or_insert(at) == at,
            _ => true,
        }
    }

    /// Fills in the value of the live read with this nonce, which an empty line lacks. If that was
    /// the last one of its command, it sends the reply.
    /// Only then does it return the lender and the stored copies in that reply, whose use the
    /// caller has to count.
    pub fn complete_live_read(
        &mut self,
        tx: &mut Tx<'_>,
        nonce: &[u8; 16],
        view: Option<FieldView>,
    ) -> Option<(RelationshipId, CopiesRead)> {
        let read = self.reads.remove(nonce)?;
        let get = self.gets.get_mut(&read.get)?;
        get.views[read.index] = view;
        if self.reads.values().any(|other| other.get == read.get) {
            return None;
        }

        let get = self.gets.remove(&read.get)?;
        let views: Vec<FieldView> = get.views.into_iter().flatten().collect();
        if views.is_empty() {
            let refusal = Refusal::NotArrived {
                peer: get.peer,
                path: read.path,
            };
            tx.reply(get.ticket, Err(refusal));
            return None;
        }
        tx.reply(get.ticket, Ok(command::Get::box_output(views)));
        Some((read.relationship, get.copies))
    }

    /// Fails the command whose live read was answered without a value.
    pub fn fail_live_read(&mut self, tx: &mut Tx<'_>, nonce: &[u8; 16], refusal: Refusal) {
        if let Some(read) = self.reads.remove(nonce) {
            self.fail_get(tx, &read, refusal);
        }
    }

    /// Refuses the command that a live read belongs to, and forgets its other reads.
    fn fail_get(&mut self, tx: &mut Tx<'_>, read: &LiveRead, refusal: Refusal) {
        if let Some(get) = self.gets.remove(&read.get) {
            tx.reply(get.ticket, Err(refusal));
        }
        self.reads.retain(|_, other| other.get != read.get);
    }

    /// Answers the commands whose deadline has passed.
    pub fn expire(&mut self, tx: &mut Tx<'_>) {
        let running = tx.now.running;
        self.send_replies_where(tx, |reply| reply.deadline <= running);
        let timed_out: Vec<u64> = self
            .gets
            .iter()
            .filter(|(_, get)| get.deadline <= running)
            .map(|(id, _)| *id)
            .collect();
        for id in timed_out {
            if let Some(get) = self.gets.remove(&id) {
                tx.reply(get.ticket, Err(Refusal::NoLiveAnswer { peer: get.peer }));
            }
            self.reads.retain(|_, read| read.get != id);
        }
    }

    /// The earliest deadline of a waiting command, on the monotonic clock.
    #[must_use]
    pub fn next_at(&self) -> Option<Duration> {
        let replies = self.replies.iter().map(|reply| reply.deadline);
        let gets = self.gets.values().map(|get| get.deadline);
        replies.chain(gets).min()
    }
}

impl PendingDelivery {
    /// Whether no acknowledgement, post or receipt can still arrive in time.
    fn is_settled(&self) -> bool {
        let is_recall_settled = self
            .recall
            .is_none_or(|recall| recall.post_stage.is_final() && !recall.awaits_receipt);
        self.sequence.is_none() && self.post_stage.is_final() && is_recall_settled
    }

    /// The status to report for this delivery, which has reached `state`. It includes the obstacle
    /// unless the entry has arrived.
    fn into_status(self, tx: &Tx<'_>, state: Delivery) -> DeliveryStatus {
        let post_stage = match self.recall {
            Some(recall) => recall.post_stage,
            None => self.post_stage,
        };
        let is_relay_at_fault =
            post_stage == PostStage::Refused && self.hindrance == DeliveryObstacle::Offline;
        let because = match state {
            Delivery::Queued if is_relay_at_fault => Some(DeliveryObstacle::Relay),
            Delivery::Queued | Delivery::Relayed => Some(self.hindrance),
            Delivery::Delivered | Delivery::Confirmed => None,
        };
        let mut failing_relays = Vec::new();
        let mut relays_lacking_login = Vec::new();
        if state == Delivery::Queued {
            // What was done is durable, so a fault in reading this hint must not fail its reply.
            relays_lacking_login = relays::lacking_login(tx, &self.relays).unwrap_or_default();
            if post_stage == PostStage::Refused {
                failing_relays = self.relays;
            }
        }
        DeliveryStatus {
            peer: self.petname,
            state,
            obstacle: because,
            failing_relays,
            relays_lacking_login,
        }
    }
}

impl PendingReply {
    /// Whether waiting longer would not change the reply.
    fn is_ready(&self) -> bool {
        self.deliveries
            .iter()
            .all(|(pending, delivery)| *delivery == Delivery::Delivered || pending.is_settled())
    }

    fn send(self, tx: &mut Tx<'_>) {
        let statuses = self
            .deliveries
            .into_iter()
            .map(|(pending, state)| pending.into_status(tx, state))
            .collect();
        tx.push_effect(Effect::Reply {
            ticket: self.ticket,
            outcome: Ok((self.output, statuses)),
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{engine::fixtures::Ours, peer::relationship::Side, step::command::PeerState};

    #[test]
    fn what_one_peer_has_is_not_said_to_be_delivered_to_another() {
        let [one, other] = [1, 2].map(|byte| RelationshipId::from_bytes([byte; 16]));
        let telling = |relationship, sequence| PendingDelivery {
            relationship,
            petname: String::new(),
            sequence: Some(sequence),
            hindrance: DeliveryObstacle::Unanswered,
            post_stage: PostStage::Skipped,
            relays: Vec::new(),
            recall: None,
        };
        let (mut ours, _) = Ours::with(Side::Inviter, &[], PeerState::Paired);
        let mut waits = PendingReplies::default();

        ours.sees(|tx| {
            let answer = command::Remove::box_output(1);
            waits.reply_when_delivered(
                tx,
                Ticket(1),
                answer,
                vec![telling(one, 5), telling(other, 3)],
            );
            waits.on_acknowledged(tx, one, 5);
        });

        let told = waits
            .replies
            .iter()
            .flat_map(|wait| &wait.deliveries)
            .map(|(_, delivery)| *delivery);
        assert_eq!(
            told.collect::<Vec<_>>(),
            [Delivery::Delivered, Delivery::Queued]
        );
    }
}
