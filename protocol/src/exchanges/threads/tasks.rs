//! Writing a message, reading threads, and muting.

use super::{KIND, Message, MessageState, Thread};
use crate::{
    model::{
        audit::Deed,
        id::RelationshipId,
        limits::{MESSAGES_SENT_A_DAY, MESSAGES_WAITING_MAX, TEXT_MAX_BYTES},
        refusal::Refusal,
        time::Timestamp,
    },
    peer::{about, chosen::Chosen, log, petname::EVERYBODY, relationship::Relationship},
    sharing::{audit, status::Evidence},
    step::{
        command::{Delivery, Listing, Page, PeerState},
        table::{Key, Table},
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// Writes to one peer, which also answers what it wrote. The output is the message's number.
#[derive(Debug)]
pub struct Write {
    pub peer: String,
    pub text: String,
}

impl Task for Write {
    type Output = u64;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<u64> {
        if self.peer == EVERYBODY {
            return Err(Refusal::MessageToEverybody {}.into());
        }
        let peer = Relationship::paired(tx, &self.peer)?;
        let text = self.text.trim().to_owned();
        audit::note_deed(tx, peer.id, Deed::Wrote);
        if text.is_empty() {
            return Err(Refusal::EmptyMessage {}.into());
        }
        Refusal::check_length("text", &text, TEXT_MAX_BYTES)?;
        let mut thread = Thread::of(tx, peer.id)?;
        if thread.sent >= MESSAGES_SENT_A_DAY {
            return Err(Refusal::TooManyMessages {
                peer: peer.petname,
                most: MESSAGES_SENT_A_DAY.into(),
            }
            .into());
        }
        let is_paused = peer.is_doubted();
        let waiting = if is_paused {
            thread.unsent.len()
        } else {
            thread.waiting(tx, &peer)?.len()
        };
        if waiting >= MESSAGES_WAITING_MAX {
            return Err(Refusal::MessagesWait {
                peer: peer.petname,
                most: MESSAGES_WAITING_MAX as u64,
            }
            .into());
        }

        let number = thread.last + 1;
        let mut message = Message {
            number,
            at: tx.wall(),
            state: MessageState::Waiting,
            text,
            sent_in: None,
        };
        if is_paused {
            thread.unsent.push(number);
            tx.touch(peer.id);
        } else {
            thread.send(tx, &peer, &mut message)?;
        }
        thread.add(tx, peer.id, &message)?;
        Ok(number)
    }
}

/// Turns a peer's further messages away, or takes them again. It touches no other kind of entry.
#[derive(Debug)]
pub struct Mute {
    pub peer: String,
    pub is_muted: bool,
}

impl Task for Mute {
    type Output = ();
    const MAY_USE_RESERVE: bool = true;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        let peer = Relationship::named(tx, &self.peer)?.id;
        let thread = Thread::of(tx, peer)?;
        let awaits_answer = thread.awaits_answer && !self.is_muted;
        Ok(Thread {
            is_muted: self.is_muted,
            awaits_answer,
            ..thread
        }
        .save(tx, peer)?)
    }
}

/// Says that what this peer wrote needs no answer. The peer is not told.
#[derive(Debug)]
pub struct NeedsNoAnswer(pub String);

impl Task for NeedsNoAnswer {
    type Output = ();

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        let peer = Relationship::named(tx, &self.0)?.id;
        Ok(Thread {
            awaits_answer: false,
            ..Thread::of(tx, peer)?
        }
        .save(tx, peer)?)
    }
}

/// A page of one thread.
#[derive(Debug)]
pub struct ThreadPage {
    pub awaits_answer: bool,
    pub is_muted: bool,
    /// Newest first. The cursor is a message's number.
    pub messages: Listing<Message>,
}

/// Reads the messages that are older than the number `before`, or else the newest.
#[derive(Debug)]
pub struct Show {
    pub peer: String,
    pub before: Option<u64>,
    pub limit: usize,
}

impl Task for Show {
    type Output = ThreadPage;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<ThreadPage> {
        let peer = Relationship::named(tx, &self.peer)?;
        let thread = Thread::of(tx, peer.id)?;
        let evidence = Evidence::of(tx, &peer)?;
        let own = log::own(tx, &peer)?.log;
        let state_of_waiting = |number: u64| {
            let sent = thread.recent.iter().find(|(_, sent)| *sent == number);
            match sent.map(|(sequence, _)| evidence.of_entry((own, *sequence))) {
                Some(Delivery::Queued) => MessageState::Waiting,
                Some(Delivery::Kept) => MessageState::Kept,
                None if thread.unsent.contains(&number) && peer.state == PeerState::Closed => {
                    MessageState::NotDelivered
                }
                None if thread.unsent.contains(&number) => MessageState::Waiting,
                _ => MessageState::Delivered,
            }
        };

        let after = self.before.map(|number| Key::message(peer.id, number));
        let rows = tx.scan::<Message>(
            &Key::messages_of(peer.id),
            after.as_ref(),
            self.limit.saturating_add(1),
        )?;
        let messages = rows.into_iter().map(|(_, mut message)| {
            if message.state == MessageState::Waiting {
                message.state = state_of_waiting(message.number);
            }
            message
        });
        let messages = Page {
            limit: self.limit,
            after: None,
        }
        .cut(messages, |message| message.number.to_string());
        if messages
            .items
            .iter()
            .any(|message| message.state == MessageState::Received)
        {
            audit::note(tx, peer.id, Deed::Read, None, [format!("{KIND}/*/text")]);
        }
        Ok(ThreadPage {
            awaits_answer: thread.awaits_answer,
            is_muted: thread.is_muted,
            messages,
        })
    }
}

/// A thread without its texts.
#[derive(Debug)]
pub struct ThreadView {
    pub id: RelationshipId,
    pub peer: String,
    /// At a company, whether the customer chose that name.
    pub self_named: bool,
    pub awaits_answer: bool,
    pub is_muted: bool,
    /// When its newest message came or was written here.
    pub at: Timestamp,
}

/// Lists the threads that await an answer, and then the others, each newest first. The cursor is a
/// relationship's id.
#[derive(Debug)]
pub struct List {
    pub only_awaiting: bool,
    pub page: Page,
}

impl Task for List {
    type Output = Listing<ThreadView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Listing<ThreadView>> {
        let after = match self.page.after.as_deref().and_then(RelationshipId::whole) {
            Some(id) => Thread::of(tx, id)?.place(id),
            None => None,
        };
        let prefix = if self.only_awaiting {
            Key::awaiting_threads()
        } else {
            Key::table(Table::ThreadPlaces)
        };
        let is_company = about::is_companys(tx)?;
        let mut views = Vec::new();

        for (key, _) in tx.scan_raw(&prefix, after.as_ref(), self.page.limit.saturating_add(1))? {
            let id = RelationshipId::from_bytes(key.last_id());
            let peer = Relationship::load(tx, id)?.petname;
            let thread = Thread::of(tx, id)?;
            let self_named = is_company && Chosen::of(tx, id)?.words().all(|word| word != peer);
            let Thread {
                awaits_answer,
                is_muted,
                listed,
                ..
            } = thread;

            views.extend(listed.map(|(_, at)| ThreadView {
                id,
                peer,
                self_named,
                awaits_answer,
                is_muted,
                at,
            }));
        }
        Ok(self.page.cut(views.into_iter(), |view| view.id.long()))
    }
}
