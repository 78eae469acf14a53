//! Holds replies until a peer acknowledges an entry or answers a live read.
//!
//! A command's writes are already durable. Waiting for an acknowledgement only decides whether the
//! reply says `delivered`, `kept` or `queued`.

use std::{collections::BTreeMap, time::Duration};

use crate::{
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

/// How long an answer waits for peers that are connected.
const TOLD_DEADLINE: Duration = Duration::from_secs(2);
const READ_DEADLINE: Duration = Duration::from_secs(10);

/// A peer that a command concerns, and the entry that informs it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Telling {
    pub relationship: RelationshipId,
    pub peer: String,
    /// The entry's sequence. `None` if nothing could be sent yet.
    pub sequence: Option<u64>,
    /// The reason to report if the entry is not acknowledged in time.
    pub because: Hindrance,
    pub posting: Posting,
    /// Set if a recall carries the same news.
    pub recall: Option<Recalling>,
}

/// How far the recall of a command's revocations has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Recalling {
    pub posting: Posting,
    /// Whether the peer takes no entry of ours, but may well answer the recall in time.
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

struct Wait {
    ticket: Ticket,
    output: AnyOutput,
    told: Vec<(Telling, Delivery)>,
    deadline: Duration,
}

/// The stored copies that are handed out together with live values, as grants and selectors with
/// the reason for the read.
pub struct Copies {
    pub counted: Vec<(GrantId, u16)>,
    pub reason: String,
}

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
    pub get: u64,
    pub index: usize,
    pub relationship: RelationshipId,
    pub grant: GrantId,
    pub selector: u16,
    pub record: Option<Pseudonym>,
    pub path: String,
}

/// All answers that wait.
#[derive(Default)]
pub struct Waits {
    waits: Vec<Wait>,
    gets: BTreeMap<u64, Get>,
    reads: BTreeMap<[u8; 16], LiveRead>,
    next_get: u64,
}

impl Waits {
    /// Answers once all connected peers have acknowledged their entry, or at the deadline.
    pub fn tell(
        &mut self,
        tx: &mut Tx<'_>,
        ticket: Ticket,
        output: AnyOutput,
        telling: Vec<Telling>,
    ) {
        let told: Vec<_> = telling
            .into_iter()
            .map(|telling| (telling, Delivery::Queued))
            .collect();
        let wait = Wait {
            ticket,
            output,
            told,
            deadline: tx.now.running + TOLD_DEADLINE,
        };
        if wait.is_over() {
            wait.reply(tx);
        } else {
            self.waits.push(wait);
        }
    }

    /// Records that a peer has acknowledged our log up to `through`.
    pub fn arrived(&mut self, tx: &mut Tx<'_>, relationship: RelationshipId, through: u64) {
        for wait in &mut self.waits {
            for (telling, delivery) in &mut wait.told {
                if telling.relationship == relationship
                    && telling.sequence.is_some_and(|sequence| sequence <= through)
                {
                    *delivery = Delivery::Delivered;
                }
            }
        }
        self.reply_to(tx, Wait::is_over);
    }

    /// The peers for whom a reply waits that a post is written.
    #[must_use]
    pub fn awaiting_posts(&self) -> Vec<RelationshipId> {
        let told = self
            .waits
            .iter()
            .flat_map(|wait| &wait.told)
            .map(|(telling, _)| telling);
        told.filter(|telling| telling.posting == Posting::Awaited)
            .map(|telling| telling.relationship)
            .collect()
    }

    /// Moves on the replies that wait for a post to this peer, and are at the stage `from`.
    pub fn advance(
        &mut self,
        tx: &mut Tx<'_>,
        relationship: RelationshipId,
        from: Posting,
        to: Posting,
    ) {
        for (telling, delivery) in self.waits.iter_mut().flat_map(|wait| &mut wait.told) {
            if telling.relationship == relationship && telling.posting == from {
                telling.posting = to;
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
        for (recall, delivery) in self
            .recalls_to(relationship)
            .filter(|(recall, _)| recall.posting == from)
        {
            recall.posting = to;
            if to == Posting::Stored {
                *delivery = Delivery::Kept.max(*delivery);
            }
        }
        self.reply_to(tx, Wait::is_over);
    }

    /// Records a peer's receipt of all that we have recalled.
    pub fn recalled(&mut self, tx: &mut Tx<'_>, relationship: RelationshipId) {
        self.recalls_to(relationship)
            .for_each(|(_, delivery)| *delivery = Delivery::Delivered);
        self.reply_to(tx, Wait::is_over);
    }

    fn recalls_to(
        &mut self,
        relationship: RelationshipId,
    ) -> impl Iterator<Item = (&mut Recalling, &mut Delivery)> {
        let told = self.waits.iter_mut().flat_map(|wait| &mut wait.told);
        let to_peer = told.filter(move |(telling, _)| telling.relationship == relationship);
        to_peer.filter_map(|(telling, delivery)| Some((telling.recall.as_mut()?, delivery)))
    }

    /// Stops waiting for a peer that disconnected.
    pub fn gone(&mut self, tx: &mut Tx<'_>, relationship: RelationshipId) {
        for wait in &mut self.waits {
            for (telling, _) in wait
                .told
                .iter_mut()
                .filter(|(telling, _)| telling.relationship == relationship)
            {
                telling.sequence = None;
                if telling.because == Hindrance::Unanswered {
                    telling.because = Hindrance::Offline;
                }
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

    fn reply_to(&mut self, tx: &mut Tx<'_>, which: impl Fn(&Wait) -> bool) {
        self.waits
            .extract_if(.., |wait| which(wait))
            .for_each(|wait| wait.reply(tx));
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
        let deadline = tx.now.running + READ_DEADLINE;
        self.gets.insert(
            id,
            Get {
                ticket,
                views,
                copies,
                peer: peer.to_owned(),
                deadline,
            },
        );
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

    /// Fills in the value of a live read. If that completes its command, returns the peer and the
    /// stored copies that were handed out with it, which count as used only now.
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
        tx.reply(
            get.ticket,
            Ok(command::Get::output(
                get.views.into_iter().flatten().collect(),
            )),
        );
        Some((read.relationship, get.copies))
    }

    /// Fails the command whose live read was answered without a value.
    pub fn refused(&mut self, tx: &mut Tx<'_>, nonce: &[u8; 16], refusal: Refusal) {
        if let Some(read) = self.reads.remove(nonce) {
            self.fail(tx, &read, refusal);
        }
    }

    fn fail(&mut self, tx: &mut Tx<'_>, read: &LiveRead, refusal: Refusal) {
        if let Some(get) = self.gets.remove(&read.get) {
            tx.reply(get.ticket, Err(refusal));
        }
        self.reads.retain(|_, other| other.get != read.get);
    }

    /// Answers the commands whose deadline has passed.
    pub fn tick(&mut self, tx: &mut Tx<'_>) {
        let running = tx.now.running;
        self.reply_to(tx, |wait| wait.deadline <= running);
        let late: Vec<u64> = self
            .gets
            .iter()
            .filter(|(_, get)| get.deadline <= running)
            .map(|(id, _)| *id)
            .collect();
        for id in late {
            if let Some(get) = self.gets.remove(&id) {
                tx.reply(get.ticket, Err(Refusal::NoLiveAnswer { peer: get.peer }));
            }
            self.reads.retain(|_, read| read.get != id);
        }
    }

    /// When the next answer is due.
    #[must_use]
    pub fn next_at(&self) -> Option<Duration> {
        let waits = self.waits.iter().map(|wait| wait.deadline);
        waits
            .chain(self.gets.values().map(|get| get.deadline))
            .min()
    }
}

impl Wait {
    fn is_over(&self) -> bool {
        let is_settled = |telling: &Telling| {
            let is_recall_over = telling
                .recall
                .is_none_or(|recall| recall.posting.is_over() && !recall.awaits_receipt);
            telling.sequence.is_none() && telling.posting.is_over() && is_recall_over
        };
        self.told
            .iter()
            .all(|(telling, delivery)| *delivery == Delivery::Delivered || is_settled(telling))
    }

    fn reply(self, tx: &mut Tx<'_>) {
        let told = self.told.into_iter().map(|(telling, state)| {
            let is_refused = telling
                .recall
                .map_or(telling.posting, |recall| recall.posting)
                == Posting::Refused;
            let because = match state {
                Delivery::Queued if is_refused && telling.because == Hindrance::Offline => {
                    Some(Hindrance::Market)
                }
                Delivery::Queued | Delivery::Kept => Some(telling.because),
                Delivery::Delivered | Delivery::Confirmed => None,
            };
            DeliveryStatus {
                peer: telling.peer,
                state,
                because,
            }
        });
        tx.effect(Effect::Reply {
            ticket: self.ticket,
            outcome: Ok((self.output, told.collect())),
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
