//! Short messages in plain text, in one thread for each relationship (`docs/PROTOCOL.md` §30).
//!
//! A text travels as the payload of its entry, so no log keeps it, and removing its row leaves nothing of it. A message
//! that the reader does not take is answered by `Notice::Dropped`, which does not say why.
//!
//! One of ours goes `Waiting -> Delivered | NotDelivered | Unconfirmed`.

mod records;
mod tasks;

use serde::{Deserialize, Serialize};
use strum::{EnumIter, EnumString, IntoStaticStr};

pub(crate) use self::records::{Stored, export};
pub use self::{
    records::KIND,
    tasks::{List, Mute, NeedsNoAnswer, Show, ThreadPage, ThreadView, Write},
};
use crate::{
    model::{
        codec::Coded,
        id::RelationshipId,
        limits::{MESSAGES_HEARD_A_DAY, MESSAGES_WAITING_MAX, TEXT_MAX_BYTES},
        time::Timestamp,
    },
    peer::{
        budget::{self, Budget},
        entry_handler::{AfterEnd, Authorized, EntryHandler, Lines},
        log,
        relationship::Relationship,
        watch_event,
    },
    sharing::feed,
    step::{
        store::StoreResult,
        table::Key,
        tx::{StepResult, Tx},
    },
    wire::{extras::WithinLimits, kind::EntryKind, notice::Notice},
};

/// How many of our entries are remembered. A notice about one may come a little after its acknowledgement.
const RECENT_MAX: usize = 2 * MESSAGES_WAITING_MAX;

/// What became of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, EnumIter, EnumString, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum MessageState {
    /// The other side wrote it. All other states are of our own messages.
    Received,
    Waiting,
    Delivered,
    NotDelivered,
    /// A restore or the end of the relationship came before its acknowledgement, and it is not resent.
    Unconfirmed,
}

impl MessageState {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// The body of the entry. Its payload is the text, in UTF-8.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Said {}

/// One message, of either side.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Message {
    /// Its place in our copy of the thread, from 1.
    pub number: u64,
    pub at: Timestamp,
    /// An acknowledgement writes no row, so a stored `Waiting` is only true while our log agrees.
    pub state: MessageState,
    pub text: String,
}

impl Coded for Message {}

/// One relationship's row.
#[derive(Debug, Default, Serialize, Deserialize)]
struct Thread {
    is_muted: bool,
    awaits_answer: bool,
    /// The number of the newest message.
    last: u64,
    /// Its place among all threads, and when it got that. A thread without messages has none.
    listed: Option<(u64, Timestamp)>,
    /// The day that the two counts are for.
    day: u64,
    sent: u32,
    heard: u32,
    /// Our newest messages in our present log, each as its entry's sequence and its number.
    recent: Vec<(u64, u64)>,
}

impl Coded for Thread {}

/// The last place that any thread got. The keys hold this in place of a time, since they are not sealed.
#[derive(Default, Serialize, Deserialize)]
struct LastPlace(u64);

impl Coded for LastPlace {}

impl Thread {
    fn of(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<Self> {
        let (thread, day) = (tx.get::<Self>(&Key::thread(peer))?.unwrap_or_default(), tx.wall().day());
        Ok(if thread.day == day { thread } else { Self { day, sent: 0, heard: 0, ..thread } })
    }

    fn place(&self, peer: RelationshipId) -> Option<Key> {
        self.listed.map(|(place, _)| Key::thread_place(self.awaits_answer, place, peer))
    }

    fn save(&self, tx: &mut Tx<'_>, peer: RelationshipId) -> StoreResult<()> {
        let (before, now) = (Self::of(tx, peer)?.place(peer), self.place(peer));
        if before != now {
            before.iter().for_each(|key| tx.delete(key));
            now.iter().for_each(|key| tx.put_raw(key, Vec::new()));
        }
        tx.put(&Key::thread(peer), self);
        Ok(())
    }

    /// Stores a message, and moves the thread to the top.
    fn add(&mut self, tx: &mut Tx<'_>, peer: RelationshipId, message: &Message) -> StoreResult<()> {
        let place = tx.get::<LastPlace>(&Key::meta("threads"))?.unwrap_or_default().0 + 1;
        tx.put(&Key::meta("threads"), &LastPlace(place));
        tx.put(&Key::message(peer, message.number), message);
        (self.last, self.listed) = (message.number, Some((place, tx.wall())));
        self.awaits_answer = message.state == MessageState::Received;
        self.save(tx, peer)
    }

    /// Those of `recent` that the peer has not acknowledged.
    fn waiting(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Vec<(u64, u64)>> {
        let acknowledged = log::own(tx, peer)?.acknowledged;
        Ok(self.recent.iter().copied().filter(|(sequence, _)| *sequence > acknowledged).collect())
    }
}

impl WithinLimits for Said {
    fn is_within_limits(&self) -> bool {
        true
    }
}

impl EntryHandler for Said {
    type Row = ();
    const LINES: Lines = &[("log-message", &[])];
    // An answer after the end would let a forgotten company keep a person's node dialling it.
    const AFTER_END: AfterEnd = AfterEnd::Ignored;

    /// Beyond the day's number not even a notice is sent, or the peer could grow our log without limit.
    fn allowed(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<()>> {
        Ok((Thread::of(tx, peer.id)?.heard < MESSAGES_HEARD_A_DAY).then_some(()))
    }

    fn apply(said: &Authorized<Self>, (): (), peer: &mut Relationship, tx: &mut Tx<'_>) -> StepResult<()> {
        let mut thread = Thread::of(tx, peer.id)?;
        thread.heard += 1;
        let text = said.payload().and_then(|payload| str::from_utf8(payload).ok());
        if let Some(text) = text.filter(|text| text.len() <= TEXT_MAX_BYTES && !text.trim().is_empty())
            && !thread.is_muted
            && Budget::Messages.charge(tx, peer, budget::ROW_BYTES + text.len() as u64)?.is_some()
        {
            let (number, at) = (thread.last + 1, said.at().max(peer.since).min(tx.wall()));
            thread.add(tx, peer.id, &Message { number, at, state: MessageState::Received, text: text.to_owned() })?;
            watch_event::of_peer(tx, peer, "message");
            return Ok(feed::moved(tx, peer.id)?);
        }
        if peer.may_be_told() {
            log::append(tx, peer, &Notice::Dropped { sequence: said.sequence(), kind: Self::KIND }, None)?;
        }
        Ok(thread.save(tx, peer.id)?)
    }
}

/// Follows the peer's notice that it will never act on an entry, which may be a message of ours.
pub(crate) fn heard(tx: &mut Tx<'_>, peer: RelationshipId, notice: &Notice) -> StoreResult<()> {
    let Notice::Dropped { sequence, .. } = notice else { return Ok(()) };
    let sent = Thread::of(tx, peer)?.recent.into_iter().find(|(sent, _)| sent == sequence);
    sent.map_or(Ok(()), |(_, number)| give_up(tx, peer, number, MessageState::NotDelivered))
}

/// Withdraws the messages that wait, because our log ends or the peer has ended the relationship.
pub(crate) fn recall(tx: &mut Tx<'_>, peer: &Relationship) -> StoreResult<()> {
    let thread = Thread::of(tx, peer.id)?;
    if thread.recent.is_empty() {
        return Ok(());
    }
    let own = peer.id.scope(log::own(tx, peer)?.log);
    for (sequence, number) in thread.waiting(tx, peer)? {
        log::drop_payload(tx, own, sequence);
        give_up(tx, peer.id, number, MessageState::Unconfirmed)?;
    }
    Thread { recent: Vec::new(), ..thread }.save(tx, peer.id)
}

fn give_up(tx: &mut Tx<'_>, peer: RelationshipId, number: u64, state: MessageState) -> StoreResult<()> {
    let key = Key::message(peer, number);
    if let Some(message) = tx.get::<Message>(&key)?.filter(|message| message.state == MessageState::Waiting) {
        tx.put(&key, &Message { state, ..message });
    }
    Ok(())
}

/// Whether this entry of our present log carries a message.
pub(crate) fn is_said_in(tx: &Tx<'_>, peer: RelationshipId, sequence: u64) -> StoreResult<bool> {
    Ok(Thread::of(tx, peer)?.recent.iter().any(|(sent, _)| *sent == sequence))
}
