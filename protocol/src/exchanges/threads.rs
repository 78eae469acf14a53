//! Short messages in plain text, in one thread for each relationship (`docs/protocol/messages.md`
//! §30).
//!
//! A text travels as the payload of its entry, so no log retains it, and removing its row leaves
//! nothing of it. A message that the reader does not accept is answered by `Notice::Dropped`, which
//! does not say why.
//!
//! One of ours goes `Waiting -> Relayed -> Delivered | NotDelivered | Unconfirmed`. If the peer is
//! restored from a backup that lacks it, it waits again, and is resent once the peer's pause is
//! over.

mod records;
mod tasks;

use serde::{Deserialize, Serialize};
use strum::{EnumIter, EnumString, IntoStaticStr};

pub(crate) use self::records::{StoredMessage, export};
pub use self::{
    records::KIND,
    tasks::{
        ListThreads, MarkNoAnswerNeeded, Mute, ShowThread, ThreadPage, ThreadView, WriteMessage,
    },
};
use crate::{
    back_office::feed,
    model::{
        codec::Coded,
        id::{LogId, RelationshipId},
        limits::{
            MESSAGES_RECEIVED_A_DAY, MESSAGES_SENT_A_DAY, MESSAGES_WAITING_MAX, TEXT_MAX_BYTES,
        },
        time::Timestamp,
    },
    peer::{
        budget::{self, Budget},
        capabilities::ignore_peer_too_old,
        domain,
        entry_handler::{AfterEnd, Authorized, EntryHandler, LogMessages},
        incarnation, log,
        relationship::Relationship,
        watch_event,
    },
    step::{
        command::{EventKind, PeerState},
        store::StoreResult,
        table::Key,
        tx::{StepResult, Tx},
    },
    wire::{extras::WithinLimits, kind::EntryKind, notice::Notice},
};

/// How many of our entries are remembered. A notice about one may come a little after its
/// acknowledgement.
const RECENT_MAX: usize = 2 * MESSAGES_WAITING_MAX;

/// How many of a thread's newest messages are looked at after the peer's restore.
const RESENT_MAX: usize = 1_000;

/// What became of a message.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    Hash,
    Serialize,
    Deserialize,
    EnumIter,
    EnumString,
    IntoStaticStr,
)]
#[strum(serialize_all = "snake_case")]
pub enum MessageState {
    /// The other side wrote it. All other states are of our own messages.
    Received,
    /// The peer has not acknowledged it yet.
    Waiting,
    /// The peer has acknowledged it.
    Delivered,
    /// The peer has dropped it, or it can no longer be sent.
    NotDelivered,
    /// Our own restore or the end of the relationship came before its acknowledgement, and it is
    /// not resent.
    Unconfirmed,
    /// It is waiting at a relay.
    Relayed,
}

impl MessageState {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// The body of a message's entry. Its payload is the text, in UTF-8.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MessageEntry {}

impl MessageEntry {
    /// Reads a message's text from its payload. `None` unless that is UTF-8 of at most 2,048 bytes,
    /// and more than white space.
    #[must_use]
    pub fn read_text(payload: &[u8]) -> Option<&str> {
        let text = str::from_utf8(payload).ok()?;
        (text.len() <= TEXT_MAX_BYTES && !text.trim().is_empty()).then_some(text)
    }
}

/// One message, of either side.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Message {
    /// Its position in our copy of the thread, from 1.
    pub number: u64,
    /// When it was written.
    pub at: Timestamp,
    /// How far it has come. An acknowledgement does not update this row, so a stored `Waiting` must
    /// be checked against our log.
    pub state: MessageState,
    /// Its plain text.
    pub text: String,
    /// The entry of ours that last carried it.
    pub sent_in: Option<(LogId, u64)>,
}

impl Coded for Message {}

/// The stored state of the message thread with one peer. It is created by the first message or by
/// muting. The messages have rows of their own.
#[derive(Debug, Default, Serialize, Deserialize)]
struct Thread {
    is_muted: bool,
    awaits_answer: bool,
    /// The number of the newest message.
    last_number: u64,
    /// The thread's rank in the list of threads, where the highest is the newest, and when its
    /// last message was written. `None` if it has no messages.
    listed: Option<(u64, Timestamp)>,
    /// The day that the two counts are for.
    day: u64,
    sent_today: u32,
    received_today: u32,
    /// Our newest messages in our present log, each as its entry's sequence and its number.
    recent: Vec<(u64, u64)>,
    /// The numbers of our messages that wait for the end of the peer's pause, oldest first.
    unsent: Vec<u64>,
}

impl Coded for Thread {}

/// The last rank that any thread got. The keys hold this instead of a time, since they are not
/// sealed.
#[derive(Default, Serialize, Deserialize)]
struct LastRank(u64);

impl Coded for LastRank {}

impl Thread {
    /// Loads a thread, with its daily counts reset if they are from another day.
    fn load_or_default(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<Self> {
        let mut thread = tx.get::<Self>(&Key::thread(peer))?.unwrap_or_default();
        let today = tx.wall().day();
        if thread.day != today {
            thread.day = today;
            thread.sent_today = 0;
            thread.received_today = 0;
        }
        Ok(thread)
    }

    /// Its key in the index of threads, if it has any message.
    fn index_key(&self, peer: RelationshipId) -> Option<Key> {
        self.listed
            .map(|(rank, _)| Key::thread_order(self.awaits_answer, rank, peer))
    }

    /// Stores it, and updates the index of threads.
    fn save(&self, tx: &mut Tx<'_>, peer: RelationshipId) -> StoreResult<()> {
        let old_key = Self::load_or_default(tx, peer)?.index_key(peer);
        let new_key = self.index_key(peer);
        if old_key != new_key {
            if let Some(key) = old_key {
                tx.delete(&key);
            }
            if let Some(key) = new_key {
                tx.put_raw(&key, Vec::new());
            }
        }

        tx.put(&Key::thread(peer), self);
        Ok(())
    }

    /// Stores a message, and moves the thread to the top.
    fn add(&mut self, tx: &mut Tx<'_>, peer: RelationshipId, message: &Message) -> StoreResult<()> {
        let rank = total_count(tx)? + 1;
        tx.put(&Key::meta("threads"), &LastRank(rank));
        tx.put(&Key::message(peer, message.number), message);
        self.last_number = message.number;
        self.listed = Some((rank, message.at));
        self.awaits_answer = message.state == MessageState::Received;
        self.save(tx, peer)
    }

    /// Appends a message of ours to our log. The caller stores the message and the thread.
    fn send(
        &mut self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
        message: &mut Message,
    ) -> StepResult<()> {
        let sequence = log::append(tx, peer, &MessageEntry {}, Some(message.text.as_bytes()))?;
        message.sent_in = Some((log::load_own(tx, peer)?.log, sequence));

        if self.recent.len() == RECENT_MAX {
            self.recent.remove(0);
        }
        self.recent.push((sequence, message.number));
        self.sent_today += 1;
        Ok(())
    }

    /// Our recent messages that the peer has not acknowledged, each as its entry's sequence and its
    /// number in the thread.
    fn unacknowledged(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Vec<(u64, u64)>> {
        let acknowledged = log::load_own(tx, peer)?.acknowledged;
        Ok(self
            .recent
            .iter()
            .copied()
            .filter(|(sequence, _)| *sequence > acknowledged)
            .collect())
    }
}

impl WithinLimits for MessageEntry {
    fn is_within_limits(&self) -> bool {
        true
    }
}

impl EntryHandler for MessageEntry {
    type Row = ();
    const LINES: LogMessages = &[("log-message", &[])];
    const AFTER_END: AfterEnd = AfterEnd::Counts;

    /// Accepts a peer's message up to a daily limit. Beyond that limit not even a notice is sent,
    /// or the peer could grow our log without bound.
    fn authorize(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<()>> {
        // If we are frozen as the older copy of a home, we still acknowledge messages, so we must
        // show them too. In any other frozen or closed relationship, an entry of ours has told the
        // writer that no more are accepted.
        let is_accepted = match peer.state {
            PeerState::Frozen => peer.is_superseded(),
            PeerState::Closed => false,
            PeerState::Pending | PeerState::Paired | PeerState::Restored => true,
        };
        Ok((is_accepted
            && Thread::load_or_default(tx, peer.id)?.received_today < MESSAGES_RECEIVED_A_DAY)
            .then_some(()))
    }

    /// Stores the peer's message in its thread. If the text is invalid, the peer is muted or its
    /// storage budget is used up, tells the peer that the message was dropped.
    fn apply(
        entry: &Authorized<Self>,
        (): (),
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        domain::check_once(tx, peer)?;

        let mut thread = Thread::load_or_default(tx, peer.id)?;
        thread.received_today += 1;

        if let Some(text) = entry.payload().and_then(Self::read_text)
            && !thread.is_muted
            && Budget::Messages
                .charge(tx, peer, budget::ROW_BYTES + text.len() as u64)?
                .is_some()
        {
            let message = Message {
                number: thread.last_number + 1,
                at: entry.at().max(peer.since).min(tx.wall()),
                state: MessageState::Received,
                text: text.to_owned(),
                sent_in: None,
            };
            thread.add(tx, peer.id, &message)?;
            watch_event::emit_for_peer(tx, peer, EventKind::Message);
            return Ok(feed::mark_changed(tx, peer.id)?);
        }

        if peer.may_notify() {
            let notice = Notice::Dropped {
                sequence: entry.sequence(),
                kind: Self::KIND,
            };
            log::append(tx, peer, &notice, None)?;
        }
        Ok(thread.save(tx, peer.id)?)
    }
}

/// Whether our person has muted this peer.
pub(crate) fn is_muted(tx: &Tx<'_>, peer: RelationshipId) -> StoreResult<bool> {
    Ok(Thread::load_or_default(tx, peer)?.is_muted)
}

/// Handles the peer's notice that it will never act on an entry, which may be a message of ours.
pub(crate) fn handle_notice(
    tx: &mut Tx<'_>,
    peer: RelationshipId,
    notice: &Notice,
) -> StoreResult<()> {
    let Notice::Dropped { sequence, .. } = notice else {
        return Ok(());
    };
    let thread = Thread::load_or_default(tx, peer)?;
    match thread.recent.iter().find(|(sent, _)| sent == sequence) {
        Some((_, number)) => settle_waiting(tx, peer, *number, MessageState::NotDelivered),
        None => Ok(()),
    }
}

/// Stops sending our messages that the peer has not acknowledged, and marks them as unconfirmed. It
/// is called when our log ends, or when the peer accepts no more messages.
pub(crate) fn withdraw_waiting(tx: &mut Tx<'_>, peer: &Relationship) -> StoreResult<()> {
    let mut thread = Thread::load_or_default(tx, peer.id)?;
    if thread.recent.is_empty() && thread.unsent.is_empty() {
        return Ok(());
    }

    let own_log = peer.id.scope(log::load_own(tx, peer)?.log);
    for (sequence, number) in thread.unacknowledged(tx, peer)? {
        log::drop_payload(tx, own_log, sequence);
        settle_waiting(tx, peer.id, number, MessageState::Unconfirmed)?;
    }
    thread.recent.clear();

    if peer.state == PeerState::Restored {
        // We were restored, and the queued messages may have been sent after our backup was made.
        for number in std::mem::take(&mut thread.unsent) {
            settle_waiting(tx, peer.id, number, MessageState::Unconfirmed)?;
        }
    }
    thread.save(tx, peer.id)
}

/// After the peer was restored, queues for resending the messages of ours that its backup lacks.
/// Messages written up to `erased_through` are left out, since we asked the peer to erase them.
pub(crate) fn resend_lost(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    erased_through: Option<Timestamp>,
) -> StepResult<()> {
    // The first entry of the peer's new log acknowledges the last entry of ours in its backup.
    let Some(first) = log::load_body(tx, peer, log::load_peer(tx, peer)?.log, 1)? else {
        return Ok(());
    };
    let logs: Vec<LogId> = incarnation::all_logs(tx, peer)?
        .into_iter()
        .map(|(log, _)| log)
        .collect();
    let position = |(log, sequence): (LogId, u64)| {
        Some((logs.iter().position(|known| *known == log)?, sequence))
    };
    let Some(backup_end) = position((first.acknowledged.log, first.acknowledged.sequence)) else {
        return Ok(());
    };

    let mut lost = Vec::new();
    for (key, mut message) in tx.scan::<Message>(&Key::messages_of(peer.id), None, RESENT_MAX)? {
        let is_lacking = message
            .sent_in
            .and_then(position)
            .is_some_and(|sent| sent > backup_end);
        if is_lacking
            && message.state != MessageState::NotDelivered
            && Some(message.at) > erased_through
        {
            lost.push(message.number);
            message.state = MessageState::Waiting;
            tx.put(&key, &message);
        }
    }
    if lost.is_empty() {
        return Ok(());
    }

    let mut thread = Thread::load_or_default(tx, peer.id)?;
    thread.unsent.extend(lost);
    thread.unsent.sort_unstable();
    thread.unsent.dedup();
    thread.save(tx, peer.id)?;
    send_unsent(tx, peer)
}

/// Sends our queued messages, which were held back after a restore of the peer, once the peer may
/// receive values again. It stays within the limits on messages per day and on unacknowledged
/// messages.
pub(crate) fn send_unsent(tx: &mut Tx<'_>, peer: &Relationship) -> StepResult<()> {
    // Only a restore makes messages wait, and it ends the first log.
    if !peer.may_receive_values() || log::load_own(tx, peer)?.log == peer.my_first_log {
        return Ok(());
    }

    let mut thread = Thread::load_or_default(tx, peer.id)?;
    let allowed_today = MESSAGES_SENT_A_DAY.saturating_sub(thread.sent_today) as usize;
    let allowed = MESSAGES_WAITING_MAX
        .saturating_sub(thread.unacknowledged(tx, peer)?.len())
        .min(allowed_today);
    let numbers: Vec<u64> = thread
        .unsent
        .drain(..allowed.min(thread.unsent.len()))
        .collect();
    if numbers.is_empty() {
        return Ok(());
    }

    for number in numbers {
        let key = Key::message(peer.id, number);
        // It may have been erased meanwhile.
        let Some(mut message) = tx.get::<Message>(&key)? else {
            continue;
        };
        if ignore_peer_too_old(thread.send(tx, peer, &mut message))?.is_none() {
            message.state = MessageState::NotDelivered;
        }
        tx.put(&key, &message);
    }
    Ok(thread.save(tx, peer.id)?)
}

/// Sets the state of our message with this number, if it is still `Waiting`.
fn settle_waiting(
    tx: &mut Tx<'_>,
    peer: RelationshipId,
    number: u64,
    state: MessageState,
) -> StoreResult<()> {
    let key = Key::message(peer, number);
    if let Some(message) = tx
        .get::<Message>(&key)?
        .filter(|message| message.state == MessageState::Waiting)
    {
        tx.put(&key, &Message { state, ..message });
    }
    Ok(())
}

/// How many messages were ever stored, in all threads.
pub(crate) fn total_count(tx: &Tx<'_>) -> StoreResult<u64> {
    let LastRank(rank) = tx.get(&Key::meta("threads"))?.unwrap_or_default();
    Ok(rank)
}

/// Deletes all messages that this peer wrote. It is for a backup in which they would take too much
/// room.
pub(crate) fn drop_received(tx: &mut Tx<'_>, peer: RelationshipId) -> StoreResult<()> {
    let messages = tx.scan_all::<Message>(&Key::messages_of(peer))?;
    let received: Vec<_> = messages
        .iter()
        .filter(|(_, message)| message.state == MessageState::Received)
        .collect();
    if received.is_empty() {
        return Ok(());
    }
    for (key, _) in &received {
        tx.delete(key);
    }

    let mut thread = Thread {
        awaits_answer: false,
        ..Thread::load_or_default(tx, peer)?
    };
    if received.len() == messages.len() {
        thread.listed = None;
    }
    thread.save(tx, peer)
}

/// Whether this entry of our present log carries a message.
pub(crate) fn is_message_entry(
    tx: &Tx<'_>,
    peer: RelationshipId,
    sequence: u64,
) -> StoreResult<bool> {
    Ok(Thread::load_or_default(tx, peer)?
        .recent
        .iter()
        .any(|(sent, _)| *sent == sequence))
}
