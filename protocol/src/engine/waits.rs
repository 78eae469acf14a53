//! Holds replies until a peer acknowledges an entry or answers a live read.
//!
//! A command's writes are already durable. Waiting for an acknowledgement only decides whether the
//! reply says `delivered`, `kept` or `queued`.

use std::{collections::BTreeMap, time::Duration};

use crate::{
    link::keeper::PostOutcome,
    model::{
        id::{GrantId, Pseudonym, RelationshipId},
        refusal::Refusal,
    },
    step::{
        command::{
            self, AnyOutput, Command, Delivery, DeliveryStatus, FieldView, Hindrance, Ticket,
        },
        effect::Effect,
        tx::Tx,
    },
};

/// How long a reply waits for peers that are connected.
const TOLD_DEADLINE: Duration = Duration::from_secs(2);
/// How long a command waits for the answers to its live reads.
const READ_DEADLINE: Duration = Duration::from_secs(10);

/// The delivery of a command's entry to one peer, for which the reply waits.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Telling {
    pub relationship: RelationshipId,
    pub peer: String,
    /// The entry's sequence. `None` if nothing could be sent yet.
    pub sequence: Option<u64>,
    /// The reason to report if the entry is not acknowledged in time.
    pub because: Hindrance,
    pub posting: Posting,
    /// Set if a recall carries the same revocations.
    pub recall: Option<Recalling>,
}

/// How far the recall of a command's revocations has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Recalling {
    pub posting: Posting,
    /// Whether the peer accepts no entry of ours, but may well answer the recall in time.
    pub awaits_receipt: bool,
}

/// How far a kept message with a command's entries has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Posting {
    /// None will be stored in time.
    No,
    /// One is about to be written.
    Awaited,
    UnderWay,
    Stored,
    /// No market took it.
    Refused,
}

impl Posting {
    fn is_over(self) -> bool {
        matches!(self, Self::No | Self::Stored | Self::Refused)
    }
}

impl From<PostOutcome> for Posting {
    fn from(outcome: PostOutcome) -> Self {
        match outcome {
            PostOutcome::Stored => Self::Stored,
            PostOutcome::Failed => Self::Refused,
        }
    }
}

/// A command's reply that waits for deliveries.
struct Wait {
    ticket: Ticket,
    output: AnyOutput,
    told: Vec<(Telling, Delivery)>,
    deadline: Duration,
}

/// The stored copies that a reply returns together with live values. They count as used only if it
/// succeeds.
pub struct Copies {
    /// Each copy's grant, and the index of its selector there.
    pub counted: Vec<(GrantId, u16)>,
    pub reason: String,
}

/// A `Get` command that waits for live values.
struct Get {
    ticket: Ticket,
    views: Vec<Option<FieldView>>,
    copies: Copies,
    peer: String,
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
}

/// All replies that wait.
#[derive(Default)]
pub struct Waits {
    waits: Vec<Wait>,
    gets: BTreeMap<u64, Get>,
    reads: BTreeMap<[u8; 16], LiveRead>,
    next_get: u64,
}

impl Waits {
    /// Replies once all connected peers have acknowledged their entry, or at the deadline.
    pub fn tell(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        output: AnyOutput,
        deliveries: Vec<Telling>,
    ) {
        let reply = Wait {
            ticket,
            output,
            told: deliveries
                .into_iter()
                .map(|pending| (pending, Delivery::Queued))
                .collect(),
            deadline: tx.now.running + TOLD_DEADLINE,
        };
        if reply.is_over() {
            reply.reply(tx);
        } else {
            self.waits.push(reply);
        }
    }

    /// Records that a peer has acknowledged our log up to `through`.
    pub fn arrived(&mut self, tx: &mut Tx<'_>, relationship: RelationshipId, through: u64) {
        for (pending, delivery) in self.deliveries_to(relationship) {
            if pending.sequence.is_some_and(|sequence| sequence <= through) {
                *delivery = Delivery::Delivered;
            }
        }
        self.reply_to(tx, Wait::is_over);
    }

    /// The peers for which a reply waits until a post is written.
    #[must_use]
    pub fn awaiting_posts(&self) -> Vec<RelationshipId> {
        self.waits
            .iter()
            .flat_map(|reply| &reply.told)
            .filter(|(pending, _)| pending.posting == Posting::Awaited)
            .map(|(pending, _)| pending.relationship)
            .collect()
    }

    /// Moves the replies that wait for a post to this peer from one stage to the next.
    pub fn advance(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: RelationshipId,
        from: Posting,
        to: Posting,
    ) {
        for (pending, delivery) in self.deliveries_to(relationship) {
            if pending.posting == from {
                pending.posting = to;
                if to == Posting::Stored {
                    *delivery = Delivery::Kept.max(*delivery);
                }
            }
        }
        self.reply_to(tx, Wait::is_over);
    }

    /// Like [`Self::advance`], for the post of a recall.
    pub fn advance_recall(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: RelationshipId,
        from: Posting,
        to: Posting,
    ) {
        for (recall, delivery) in self.recalls_to(relationship) {
            if recall.posting == from {
                recall.posting = to;
                if to == Posting::Stored {
                    *delivery = Delivery::Kept.max(*delivery);
                }
            }
        }
        self.reply_to(tx, Wait::is_over);
    }

    /// Records a peer's receipt of all that we have recalled.
    pub fn recalled(&mut self, tx: &mut Tx<'_>, relationship: RelationshipId) {
        for (_, delivery) in self.recalls_to(relationship) {
            *delivery = Delivery::Delivered;
        }
        self.reply_to(tx, Wait::is_over);
    }

    fn deliveries_to(
        &mut self,
        relationship: RelationshipId,
    ) -> impl Iterator<Item = &mut (Telling, Delivery)> {
        self.waits
            .iter_mut()
            .flat_map(|reply| &mut reply.told)
            .filter(move |(pending, _)| pending.relationship == relationship)
    }

    fn recalls_to(
        &mut self,
        relationship: RelationshipId,
    ) -> impl Iterator<Item = (&mut Recalling, &mut Delivery)> {
        self.deliveries_to(relationship)
            .filter_map(|(pending, delivery)| Some((pending.recall.as_mut()?, delivery)))
    }

    /// Stops waiting for a peer that disconnected, and fails the live reads from it.
    pub fn gone(&mut self, tx: &mut Tx<'_>, relationship: RelationshipId) {
        for (pending, _) in self.deliveries_to(relationship) {
            pending.sequence = None;
            if pending.because == Hindrance::Unanswered {
                pending.because = Hindrance::Offline;
            }
        }
        self.reply_to(tx, Wait::is_over);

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
                self.fail(tx, &read, refusal);
            }
        }
    }

    fn reply_to(&mut self, tx: &mut Tx<'_>, is_due: impl Fn(&Wait) -> bool) {
        for reply in self.waits.extract_if(.., |reply| is_due(reply)) {
            reply.reply(tx);
        }
    }

    /// Registers a command that reads several values, some of them live. Returns its id.
    pub(crate) fn start_get(
        &mut self,
        tx: &Tx<'_>,
        ticket: Ticket,
        views: Vec<Option<FieldView>>,
        copies: Copies,
        peer: &str,
    ) -> u64 {
        let id = self.next_get;
        self.next_get += 1;

        let get = Get {
            ticket,
            views,
            copies,
            peer: peer.to_owned(),
            deadline: tx.now.running + READ_DEADLINE,
        };
        self.gets.insert(id, get);
        id
    }

    /// Registers a live read that a command waits for.
    pub(crate) fn start_read(&mut self, nonce: [u8; 16], read: LiveRead) {
        self.reads.insert(nonce, read);
    }

    /// The read that an answer of this peer belongs to.
    #[must_use]
    pub(crate) fn read_of(&self, peer: RelationshipId, nonce: &[u8; 16]) -> Option<LiveRead> {
        self.reads
            .get(nonce)
            .filter(|read| read.relationship == peer)
            .cloned()
    }

    /// Fills in the value of a live read. If that completes its command, it replies, and returns
    /// the peer and the stored copies in the reply, which count as used only now.
    pub fn served(
        &mut self,
        tx: &mut Tx<'_>,
        nonce: &[u8; 16],
        view: FieldView,
    ) -> Option<(RelationshipId, Copies)> {
        let read = self.reads.remove(nonce)?;
        let get = self.gets.get_mut(&read.get)?;
        get.views[read.index] = Some(view);
        if !get.views.iter().all(Option::is_some) {
            return None;
        }

        let get = self.gets.remove(&read.get)?;
        let views = get.views.into_iter().flatten().collect();
        tx.reply(get.ticket, Ok(command::Get::output(views)));
        Some((read.relationship, get.copies))
    }

    /// Fails the command whose live read was answered without a value.
    pub fn refused(&mut self, tx: &mut Tx<'_>, nonce: &[u8; 16], refusal: Refusal) {
        if let Some(read) = self.reads.remove(nonce) {
            self.fail(tx, &read, refusal);
        }
    }

    /// Refuses the command that a live read belongs to, and forgets its other reads.
    fn fail(&mut self, tx: &mut Tx<'_>, read: &LiveRead, refusal: Refusal) {
        if let Some(get) = self.gets.remove(&read.get) {
            tx.reply(get.ticket, Err(refusal));
        }
        self.reads.retain(|_, other| other.get != read.get);
    }

    /// Answers the commands whose deadline has passed.
    pub fn tick(&mut self, tx: &mut Tx<'_>) {
        let running = tx.now.running;
        self.reply_to(tx, |reply| reply.deadline <= running);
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

    /// When the next answer is due.
    #[must_use]
    pub fn next_at(&self) -> Option<Duration> {
        let replies = self.waits.iter().map(|reply| reply.deadline);
        let gets = self.gets.values().map(|get| get.deadline);
        replies.chain(gets).min()
    }
}

impl Telling {
    /// Whether no acknowledgement, post or receipt can still arrive in time.
    fn is_settled(&self) -> bool {
        let is_recall_settled = self
            .recall
            .is_none_or(|recall| recall.posting.is_over() && !recall.awaits_receipt);
        self.sequence.is_none() && self.posting.is_over() && is_recall_settled
    }

    /// What a reply says of this delivery, which has reached `state`.
    fn into_status(self, state: Delivery) -> DeliveryStatus {
        let post_stage = match self.recall {
            Some(recall) => recall.posting,
            None => self.posting,
        };
        let is_market_at_fault =
            post_stage == Posting::Refused && self.because == Hindrance::Offline;
        let because = match state {
            Delivery::Queued if is_market_at_fault => Some(Hindrance::Market),
            Delivery::Queued | Delivery::Kept => Some(self.because),
            Delivery::Delivered | Delivery::Confirmed => None,
        };
        DeliveryStatus {
            peer: self.peer,
            state,
            because,
        }
    }
}

impl Wait {
    /// Whether waiting longer would not change the reply.
    fn is_over(&self) -> bool {
        self.told
            .iter()
            .all(|(pending, delivery)| *delivery == Delivery::Delivered || pending.is_settled())
    }

    fn reply(self, tx: &mut Tx<'_>) {
        let statuses = self
            .told
            .into_iter()
            .map(|(pending, state)| pending.into_status(state))
            .collect();
        tx.effect(Effect::Reply {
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
        let telling = |relationship, sequence| Telling {
            relationship,
            peer: String::new(),
            sequence: Some(sequence),
            because: Hindrance::Unanswered,
            posting: Posting::No,
            recall: None,
        };
        let (mut ours, _) = Ours::with(Side::Inviter, &[], PeerState::Paired);
        let mut waits = Waits::default();

        ours.sees(|tx| {
            let answer = command::Remove::output(1);
            waits.tell(
                tx,
                Ticket(1),
                answer,
                vec![telling(one, 5), telling(other, 3)],
            );
            waits.arrived(tx, one, 5);
        });

        let told = waits
            .waits
            .iter()
            .flat_map(|wait| &wait.told)
            .map(|(_, delivery)| *delivery);
        assert_eq!(
            told.collect::<Vec<_>>(),
            [Delivery::Delivered, Delivery::Queued]
        );
    }
}
