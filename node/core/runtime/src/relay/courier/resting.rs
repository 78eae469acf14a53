//! Our mailboxes at one relay that take posts but no calls.
//!
//! They are read without a reader, so the relay reports them absent to the peers that track them.
//! Nothing that is found in them is answered. One that is missing is left to the engine.

use std::{collections::BTreeMap, time::Duration};

use allod_protocol::{
    model::{
        id::RelationshipId,
        relay::{MailboxAddress, MailboxName, MailboxSecret, RelayAccess},
    },
    step::event::Event,
    wire::post::Post,
};

use super::{
    limits::{ITEMS_MAX, PAUSE_MIN, READ_RETRY},
    messages::{Call, Output},
};
use crate::{
    relay::{
        client::RelayError,
        client_pool::Collection,
        json::{MAILBOXES_PER_CALL_MAX, ReadResponse, WAIT_MAX_S, from_hex, is_cursor},
    },
    system::Instant,
};

/// The resting mailboxes at one relay, and their one read.
pub struct RestingMailboxes {
    access: RelayAccess,
    mailboxes: BTreeMap<MailboxName, Mailbox>,
    /// The number of the read that is under way, and when it began.
    read: Option<(u64, Instant)>,
    /// The last mailbox of the last read, if that could not name them all.
    read_through: Option<MailboxName>,
    /// Whether the relay has answered since a mailbox was added, or the network changed.
    has_answered: bool,
    /// Reads that failed in a row.
    failures: u32,
    /// The earliest time for the next read.
    read_at: Instant,
}

struct Mailbox {
    secret: MailboxSecret,
    peer: RelationshipId,
    cursor: Option<String>,
}

impl RestingMailboxes {
    pub fn new(access: RelayAccess, now: Instant) -> Self {
        Self {
            access,
            mailboxes: BTreeMap::new(),
            read: None,
            read_through: None,
            has_answered: false,
            failures: 0,
            read_at: now,
        }
    }

    /// Starts reading the mailbox that we have for a peer.
    pub fn insert(&mut self, secret: MailboxSecret, peer: RelationshipId, out: &mut Output) {
        let mailbox = Mailbox {
            secret,
            peer,
            cursor: None,
        };
        self.mailboxes.insert(mailbox.secret.name(), mailbox);
        self.has_answered = false;
        self.cancel_read(out);
    }

    /// Stops reading a mailbox, if it is one of these.
    pub fn remove(&mut self, name: MailboxName, out: &mut Output) {
        if self.mailboxes.remove(&name).is_some() {
            self.cancel_read(out);
        }
    }

    /// Takes this way to the relay from now on, since the old one may lack a proxy.
    pub fn reroute(&mut self, access: &RelayAccess, now: Instant, out: &mut Output) {
        if self.access != *access {
            self.access = access.clone();
            self.restart_reads(now, out);
        }
    }

    /// Cancels the read, so that the relay is asked again at once, over a new connection.
    pub fn restart_reads(&mut self, now: Instant, out: &mut Output) {
        self.cancel_read(out);
        self.has_answered = false;
        self.read_at = now;
    }

    /// Starts the next read, if that is due.
    pub fn advance(&mut self, now: Instant, out: &mut Output) {
        if self.read.is_none() && out.is_due(self.read_at, now) {
            self.start_read(now, out);
        }
    }

    /// Handles the outcome of our read, and passes on the relayed messages that it found.
    pub fn on_read(
        &mut self,
        mail: Result<ReadResponse, RelayError>,
        now: Instant,
        out: &mut Output,
    ) {
        let Some((_, started_at)) = self.read.take() else {
            return;
        };
        let Ok(mail) = mail else {
            self.read_at = now + READ_RETRY.wait(self.failures);
            self.failures = self.failures.saturating_add(1);
            self.has_answered = false;
            return;
        };

        self.failures = 0;
        self.has_answered = true;
        self.read_at = started_at + PAUSE_MIN;

        for name in mail.missing.iter().filter_map(|name| from_hex(name)) {
            self.report_missing(MailboxName(name), out);
        }

        let mut room = ITEMS_MAX;
        for page in mail.mailboxes {
            let name = from_hex(&page.name).map(MailboxName);
            let Some(mailbox) = name.and_then(|name| self.mailboxes.get_mut(&name)) else {
                continue;
            };

            mailbox.cursor = is_cursor(&page.next).then_some(page.next);
            for item in page.items.iter().take(room) {
                room -= 1;
                if let Some(post) = item.decode_body()
                    && matches!(Post::decode(&post), Ok(Post::Relayed { .. }))
                {
                    let peer = mailbox.peer;
                    out.events.push_back(Event::Collected { peer, post });
                }
            }
        }
    }

    pub fn cancel_read(&mut self, out: &mut Output) {
        if let Some((number, _)) = self.read.take() {
            out.cancelled_reads.push(number);
        }
    }

    /// Whether these mailboxes have been read since they began to rest, and since the network last
    /// changed.
    pub fn collection(&self) -> Collection {
        if self.failures >= 2 {
            Collection::Failed
        } else if self.has_answered {
            Collection::Done
        } else {
            Collection::Pending
        }
    }

    /// Whether the read of this number is ours, and under way.
    pub fn awaits_read(&self, number: u64) -> bool {
        self.read.is_some_and(|(own, _)| own == number)
    }

    pub fn is_empty(&self) -> bool {
        self.mailboxes.is_empty()
    }

    /// Queues a read of the mailboxes. If they are too many for one, they take turns.
    fn start_read(&mut self, now: Instant, out: &mut Output) {
        let after = self.read_through.take();
        let mut open = self
            .mailboxes
            .iter()
            .filter(|(name, _)| Some(**name) > after)
            .map(|(_, mailbox)| (mailbox.secret.clone(), mailbox.cursor.clone()));
        let mailboxes = Vec::from_iter(open.by_ref().take(MAILBOXES_PER_CALL_MAX));
        if open.next().is_some() {
            self.read_through = mailboxes.last().map(|(secret, _)| secret.name());
        }
        if mailboxes.is_empty() {
            // Those whose turn it was have gone, so the next round begins.
            return out.wake_at(now);
        }

        let number = out.next_number();
        let wait = if self.has_answered {
            Duration::from_secs(WAIT_MAX_S)
        } else {
            Duration::ZERO
        };
        let call = Call::ReadResting {
            number,
            mailboxes,
            wait,
        };
        out.calls.push((self.access.clone(), call));
        self.read = Some((number, now));
    }

    fn report_missing(&mut self, name: MailboxName, out: &mut Output) {
        if let Some(Mailbox { peer, .. }) = self.mailboxes.remove(&name) {
            let relay = self.access.url.clone();
            let address = MailboxAddress { relay, name };
            out.events
                .push_back(Event::MailboxMissing { peer, address });
        }
    }
}
