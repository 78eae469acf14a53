//! Writing a message, reading threads, and muting.

use std::time::Duration;

use super::{KIND, Message, MessageState, Thread};
use crate::{
    back_office::audit,
    model::{
        audit::AuditAction,
        id::{LogId, RelationshipId},
        limits::{MESSAGES_SENT_A_DAY, MESSAGES_WAITING_MAX, TEXT_MAX_BYTES},
        lookup::PeerLookup,
        refusal::Refusal,
        time::Timestamp,
    },
    peer::{
        chosen_labels::ChosenLabels, log, petname::EVERYBODY, relationship::Relationship, subject,
    },
    sharing::status::DeliveryEvidence,
    step::{
        command::{Delivery, Listing, Page, PeerState},
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// A message that the peer has not collected for this long has probably not been noticed.
const UNNOTICED_AFTER: Duration = Duration::from_secs(86_400);
/// How many of the newest threads are searched for such a message. It keeps the step short.
const UNNOTICED_SEARCHED_MAX: usize = 1_000;

/// Writes to one peer, which also answers what it wrote. The output is the message's number.
#[derive(Debug)]
pub struct WriteMessage {
    /// The peer.
    pub peer: PeerLookup,
    /// Plain text of at most [`TEXT_MAX_BYTES`], which must not be blank.
    pub text: String,
}

impl Task for WriteMessage {
    type Output = u64;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<u64> {
        if self.peer.is_text(EVERYBODY) {
            return Err(Refusal::MessageToEverybody {}.into());
        }

        let peer = Relationship::look_up_paired(tx, &self.peer)?;
        let text = self.text.trim().to_owned();
        audit::note_action(tx, peer.id, AuditAction::Wrote);
        if text.is_empty() {
            return Err(Refusal::EmptyMessage {}.into());
        }
        Refusal::check_length("text", &text, TEXT_MAX_BYTES)?;

        let mut thread = Thread::load_or_default(tx, peer.id)?;
        if thread.sent_today >= MESSAGES_SENT_A_DAY {
            return Err(Refusal::TooManyMessages {
                peer: peer.petname,
                most: MESSAGES_SENT_A_DAY.into(),
            }
            .into());
        }

        if thread.unacknowledged(tx, &peer)?.len() >= MESSAGES_WAITING_MAX {
            return Err(Refusal::MessagesWait {
                peer: peer.petname,
                most: MESSAGES_WAITING_MAX as u64,
            }
            .into());
        }

        let number = thread.last_number + 1;
        let mut message = Message {
            number,
            at: tx.wall(),
            state: MessageState::Waiting,
            text,
            sent_in: None,
        };
        thread.send(tx, &peer, &mut message)?;
        thread.add(tx, peer.id, &message)?;
        Ok(number)
    }
}

/// Rejects a peer's further messages, or accepts them again. It affects no other kind of entry.
#[derive(Debug)]
pub struct Mute {
    /// The peer's petname.
    pub peer: String,
    /// `true` rejects its messages.
    pub is_muted: bool,
}

impl Task for Mute {
    type Output = ();
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        let peer = Relationship::resolve(tx, &self.peer)?.id;
        let mut thread = Thread::load_or_default(tx, peer)?;
        thread.is_muted = self.is_muted;
        if self.is_muted {
            thread.awaits_answer = false;
        }
        Ok(thread.save(tx, peer)?)
    }
}

/// Notes that what this peer wrote needs no answer. The peer is not notified.
#[derive(Debug)]
pub struct MarkNoAnswerNeeded(pub String);

impl Task for MarkNoAnswerNeeded {
    type Output = ();

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        let peer = Relationship::resolve(tx, &self.0)?.id;
        let mut thread = Thread::load_or_default(tx, peer)?;
        thread.awaits_answer = false;
        Ok(thread.save(tx, peer)?)
    }
}

/// A page of one thread.
#[derive(Debug)]
pub struct ThreadPage {
    /// Whether the peer wrote last, and waits for an answer.
    pub awaits_answer: bool,
    /// Whether its messages are rejected.
    pub is_muted: bool,
    /// Newest first. The cursor is a message's number.
    pub messages: Listing<Message>,
}

/// Reads the messages that are older than the number `before`, or else the newest.
#[derive(Debug)]
pub struct ShowThread {
    /// The peer.
    pub peer: PeerLookup,
    /// The number of the oldest message of the previous page.
    pub before: Option<u64>,
    /// The most messages to return.
    pub limit: usize,
}

impl Task for ShowThread {
    type Output = ThreadPage;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<ThreadPage> {
        let peer = Relationship::look_up(tx, &self.peer)?;
        let thread = Thread::load_or_default(tx, peer.id)?;
        let evidence = DeliveryEvidence::load(tx, &peer)?;
        let own_log = log::load_own(tx, &peer)?.log;

        let after = self.before.map(|number| Key::message(peer.id, number));
        let rows = tx.scan::<Message>(
            &Key::messages_of(peer.id),
            after.as_ref(),
            self.limit.saturating_add(1),
        )?;
        let messages = rows.into_iter().map(|(_, mut message)| {
            if message.state == MessageState::Waiting {
                message.state = thread.state_of_waiting(message.number, &peer, &evidence, own_log);
            }
            message
        });
        let page = Page {
            limit: self.limit,
            after: None,
        };
        let messages = page.collect(messages, |message| message.number.to_string());

        if messages
            .items
            .iter()
            .any(|message| message.state == MessageState::Received)
        {
            audit::note(
                tx,
                peer.id,
                AuditAction::Read,
                None,
                [format!("{KIND}/*/text")],
            );
        }
        Ok(ThreadPage {
            awaits_answer: thread.awaits_answer,
            is_muted: thread.is_muted,
            messages,
        })
    }
}

impl Thread {
    /// When the oldest of our messages that the peer has not acknowledged was written.
    fn uncollected_since(
        &self,
        tx: &Tx<'_>,
        peer: &Relationship,
    ) -> StoreResult<Option<Timestamp>> {
        if self.recent.is_empty() {
            return Ok(None);
        }
        let Some(&(_, number)) = self.unacknowledged(tx, peer)?.first() else {
            return Ok(None);
        };
        let message = tx.get::<Message>(&Key::message(peer.id, number))?;
        Ok(message.map(|message| message.at))
    }

    /// The real delivery state of our message `number`, whose stored state is `Waiting`. An
    /// acknowledgement does not update the row, so the state is derived from the log.
    fn state_of_waiting(
        &self,
        number: u64,
        peer: &Relationship,
        evidence: &DeliveryEvidence,
        own_log: LogId,
    ) -> MessageState {
        if let Some((sequence, _)) = self.recent.iter().find(|(_, sent)| *sent == number) {
            return match evidence.entry_delivery((own_log, *sequence)) {
                Delivery::Queued => MessageState::Waiting,
                Delivery::Relayed => MessageState::Relayed,
                _ => MessageState::Delivered,
            };
        }

        // A message that is neither recent nor queued was acknowledged long ago.
        if !self.unsent.contains(&number) {
            MessageState::Delivered
        } else if peer.state == PeerState::Closed {
            MessageState::NotDelivered
        } else {
            MessageState::Waiting
        }
    }
}

/// A thread without its texts.
#[derive(Debug)]
pub struct ThreadView {
    /// The relationship with the peer.
    pub id: RelationshipId,
    /// The peer's petname.
    pub peer: String,
    /// At a company, whether the customer chose that name.
    pub self_named: bool,
    /// What a company shows in place of the petname, for a customer who came without a name.
    pub shown_number: Option<String>,
    /// Whether the peer wrote last, and waits for an answer.
    pub awaits_answer: bool,
    /// Whether its messages are rejected.
    pub is_muted: bool,
    /// When its newest message was written.
    pub at: Timestamp,
    /// When the oldest of our messages that the peer has not collected was written.
    pub uncollected_since: Option<Timestamp>,
}

/// Lists the threads that await an answer, and then the others, each newest first. The cursor is a
/// relationship's id.
#[derive(Debug)]
pub struct ListThreads {
    /// Whether to list only those that await an answer.
    pub only_awaiting: bool,
    /// Whether to list only those in which a message of ours has been uncollected for a day. The
    /// newest thousand threads are searched.
    pub only_unnoticed: bool,
    /// The page to return.
    pub page: Page,
}

impl Task for ListThreads {
    type Output = Listing<ThreadView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Listing<ThreadView>> {
        let after = match self.page.after.as_deref().and_then(RelationshipId::parse) {
            Some(id) => Thread::load_or_default(tx, id)?.index_key(id),
            None => None,
        };
        let prefix = if self.only_awaiting {
            Key::awaiting_threads()
        } else {
            Key::table(Table::ThreadOrder)
        };
        let is_company = subject::is_company(tx)?;
        let scanned_max = if self.only_unnoticed {
            UNNOTICED_SEARCHED_MAX
        } else {
            self.page.limit.saturating_add(1)
        };
        let keys = tx.scan_raw(&prefix, after.as_ref(), scanned_max)?;
        let ids = keys.iter().map(|(key, _)| key.last_id());
        let tables = [Table::Threads, Table::Relationships, Table::OwnLogs];
        tx.prefetch(tables, ids.clone())?;

        let mut views = Vec::new();
        for id in ids.map(RelationshipId::from_bytes) {
            let relationship = Relationship::load(tx, id)?;
            let thread = Thread::load_or_default(tx, id)?;
            let uncollected_since = thread.uncollected_since(tx, &relationship)?;
            let is_unnoticed =
                uncollected_since.is_some_and(|since| since.after(UNNOTICED_AFTER) <= tx.wall());
            if self.only_unnoticed && !is_unnoticed {
                continue;
            }

            let shown_number = relationship.shown_number();
            let peer = relationship.petname;
            let self_named = is_company
                && shown_number.is_none()
                && ChosenLabels::load_or_default(tx, id)?
                    .labels()
                    .all(|word| word != peer);
            if let Some((_, at)) = thread.listed {
                views.push(ThreadView {
                    id,
                    peer,
                    self_named,
                    shown_number,
                    awaits_answer: thread.awaits_answer,
                    is_muted: thread.is_muted,
                    at,
                    uncollected_since,
                });
            }
        }
        Ok(self
            .page
            .collect(views.into_iter(), |view| view.id.to_full_string()))
    }
}
