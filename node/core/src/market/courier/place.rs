//! Our boxes at one market, and the reads that watch them.
//!
//! A box is first read without waiting, which shows whether it is there and costs no allowance. A
//! missing one is opened. All that are there then share one waiting read, or one for each thousand.

use std::{
    collections::{BTreeMap, HashSet},
    time::Duration,
};

use allod_platform::bucket::Bucket;
use allod_protocol::{
    model::market::{BoxAddress, BoxName, BoxSecret, MarketAccess},
    step::{effect::Serves, event::Event},
};
use itertools::Itertools;

use super::{
    limits::{
        CALLS_RATE, CLOSING, FIRST_COLLECTION, INTERRUPT_EVERY, OPENING_MAX, OPENING_REFUSED,
        PAUSE_MAX, PAUSE_MIN, READS_RATE, REOPEN_AFTER, STRAYS_RATE,
    },
    work::{Call, Output},
};
use crate::{
    market::{
        client::MarketError,
        json::{BOXES_PER_READ_MAX, CURSOR_MAX_BYTES, Item, Mail, Opened, WAIT_MAX_S, from_hex},
    },
    system::Instant,
};

#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    Unknown,
    Missing,
    Opening,
    There,
}

pub struct Mailbox {
    secret: BoxSecret,
    /// Without it the box takes no calls, and lasts only while a dial or a link uses it.
    pub serves: Option<Serves>,
    pub calls: Bucket,
    pub strays: Bucket,
    state: State,
    cursor: Option<String>,
    /// The number of the read that has it now.
    read: Option<u64>,
    open_at: Instant,
    /// When it goes even if links use it.
    closes: Option<Instant>,
    /// Whether it is closed at its market when it goes. One that we merely found there may hold a
    /// peer's kept post.
    is_disposable: bool,
    /// Until when its first read is awaited.
    awaited: Option<Instant>,
}

struct Read {
    boxes: usize,
    began: Instant,
    waits: bool,
}

/// The market failed twice in a row.
pub struct Lost;

pub struct Place {
    pub access: MarketAccess,
    pub boxes: BTreeMap<BoxName, Mailbox>,
    reads: BTreeMap<u64, Read>,
    /// Reads that failed in a row.
    failures: u32,
    read_at: Instant,
    open_at: Instant,
    interrupt_at: Instant,
    pace: Bucket,
}

impl Place {
    pub fn new(access: MarketAccess, now: Instant) -> Self {
        let boxes = BTreeMap::new();
        let reads = BTreeMap::new();
        let pace = Bucket::full(READS_RATE, now);
        Self {
            access,
            boxes,
            reads,
            failures: 0,
            read_at: now,
            open_at: now,
            interrupt_at: now,
            pace,
        }
    }

    pub fn open(&mut self, secret: &BoxSecret, serves: Serves, now: Instant, out: &mut Output) {
        let mailbox = self.mailbox(secret, now);
        if mailbox.serves.replace(serves).is_none() {
            // Kept posts were passed over while it served nobody.
            mailbox.cursor = None;
            mailbox.closes = None;
            mailbox.state = State::Unknown;
            mailbox.awaited = matches!(serves, Serves::Peer(_)).then(|| now + FIRST_COLLECTION);
            let read = mailbox.read;
            self.interrupt(|number| Some(number) == read, out);
        }
    }

    pub fn close(&mut self, secret: &BoxSecret, now: Instant) {
        let mailbox = self.mailbox(secret, now);
        mailbox.serves = None;
        mailbox.closes = Some(now + CLOSING);
        mailbox.is_disposable = true;
    }

    /// Provides a box for the answers to a dial, and returns whether it is there yet.
    pub fn lend(&mut self, secret: &BoxSecret, now: Instant) -> bool {
        self.read_at = self.read_at.min(now + PAUSE_MIN);
        self.mailbox(secret, now).state == State::There
    }

    /// Reads everything anew, over new connections.
    pub fn start_over(&mut self, now: Instant, out: &mut Output) {
        self.interrupt(|_| true, out);
        self.boxes
            .values_mut()
            .for_each(|mailbox| mailbox.state = State::Unknown);
        self.read_at = now;
    }

    /// Stops reading, and closes the boxes that nobody will need again.
    pub fn leave(mut self, out: &mut Output) {
        self.interrupt(|_| true, out);
        let spent = self
            .boxes
            .into_values()
            .filter(|mailbox| mailbox.serves.is_none() && mailbox.is_disposable);
        out.calls
            .extend(spent.map(|mailbox| (self.access.clone(), Call::Close(mailbox.secret))));
    }

    /// Closes the boxes whose use has ended, and returns their names.
    pub fn sweep(
        &mut self,
        used: &HashSet<BoxName>,
        now: Instant,
        out: &mut Output,
    ) -> Vec<BoxName> {
        let is_spent = |name: &BoxName, mailbox: &mut Mailbox| {
            mailbox.serves.is_none()
                && (!used.contains(name) || mailbox.closes.is_some_and(|at| out.is_due(at, now)))
        };
        let spent: Vec<_> = self.boxes.extract_if(.., is_spent).collect();
        let mut names = Vec::new();
        for (name, mailbox) in spent {
            self.interrupt(|number| Some(number) == mailbox.read, out);
            if mailbox.is_disposable {
                out.calls
                    .push((self.access.clone(), Call::Close(mailbox.secret)));
            }
            names.push(name);
        }
        names
    }

    pub fn open_missing(&mut self, now: Instant, out: &mut Output) {
        let mut opening = self
            .boxes
            .values()
            .filter(|mailbox| mailbox.state == State::Opening)
            .count();
        let missing = self
            .boxes
            .values_mut()
            .filter(|mailbox| mailbox.state == State::Missing && mailbox.closes.is_none());

        // A market opens only so many a day. A company's counter must not wait behind all its
        // customers' boxes.
        for mailbox in
            missing.sorted_by_key(|mailbox| matches!(mailbox.serves, Some(Serves::Peer(_))))
        {
            if opening < OPENING_MAX && out.is_due(mailbox.open_at.max(self.open_at), now) {
                mailbox.state = State::Opening;
                mailbox.open_at = now + REOPEN_AFTER;
                mailbox.is_disposable = true;
                out.calls
                    .push((self.access.clone(), Call::Open(mailbox.secret.clone())));
                opening += 1;
            }
        }
    }

    pub fn opened(
        &mut self,
        name: BoxName,
        opened: &Result<Opened, MarketError>,
        now: Instant,
        out: &mut Output,
    ) {
        if let Err(error) = opened {
            self.open_at = now
                + if matches!(error, MarketError::Refused { .. }) {
                    OPENING_REFUSED
                } else {
                    PAUSE_MIN
                };
        }
        if let Some(mailbox) = self
            .boxes
            .get_mut(&name)
            .filter(|mailbox| mailbox.state == State::Opening)
        {
            mailbox.state = if opened.is_ok() {
                State::There
            } else {
                State::Missing
            };
            if let (Ok(_), Some(Serves::Peer(peer))) = (opened, mailbox.serves) {
                let address = BoxAddress {
                    market: self.access.url.clone(),
                    name,
                };
                out.events.push_back(Event::BoxOpened { peer, address });
            }
        }
    }

    /// Starts reads for the boxes that none has.
    pub fn read(&mut self, now: Instant, out: &mut Output) {
        let unknown = self.unread(State::Unknown);
        let there = self.unread(State::There).len();
        if unknown.is_empty() && there == 0 || !out.is_due(self.read_at, now) {
            return;
        }

        if !self.pace.take(now) {
            self.read_at = now + Duration::from_secs(1) / READS_RATE.per_second;
            out.is_due(self.read_at, now);
            return;
        }

        self.start_reads(&unknown, false, now, out);
        let has_room = |read: &Read| read.waits && read.boxes + there <= BOXES_PER_READ_MAX;
        if let Some((&joined, _)) = self
            .reads
            .iter()
            .find(|(_, read)| there > 0 && has_room(read))
        {
            if !out.is_due(self.interrupt_at, now) {
                return;
            }
            self.interrupt_at = now + INTERRUPT_EVERY;
            self.interrupt(|number| number == joined, out);
        }
        self.start_reads(&self.unread(State::There), true, now, out);
    }

    /// Takes the outcome of a read, and returns the items of each box.
    pub fn was_read(
        &mut self,
        number: u64,
        mail: Result<Mail, MarketError>,
        now: Instant,
        out: &mut Output,
    ) -> Result<Vec<(BoxName, Vec<Item>)>, Lost> {
        let Some(read) = self.reads.remove(&number) else {
            return Ok(Vec::new());
        };

        let pages = mail.map(|mail| {
            let missing: HashSet<_> = mail
                .missing
                .iter()
                .filter_map(|name| from_hex(name))
                .map(BoxName)
                .collect();
            (missing, mail.boxes)
        });
        let mut asked = HashSet::new();

        for (name, mailbox) in self
            .boxes
            .iter_mut()
            .filter(|(_, mailbox)| mailbox.read == Some(number))
        {
            mailbox.read = None;
            mailbox.awaited = None;
            match &pages {
                Err(_) => mailbox.state = State::Unknown,
                Ok((missing, _)) if missing.contains(name) => {
                    mailbox.state = State::Missing;
                    mailbox.cursor = None;
                    if let Some(Serves::Peer(peer)) = mailbox.serves {
                        let address = BoxAddress {
                            market: self.access.url.clone(),
                            name: *name,
                        };
                        out.events.push_back(Event::BoxMissing { peer, address });
                    }
                }
                Ok(_) => mailbox.state = State::There,
            }
            asked.insert(*name);
        }

        let Ok((missing, pages)) = pages else {
            return self.failed(now).map(|()| Vec::new());
        };

        self.failures = 0;
        if read.waits && missing.is_empty() && pages.is_empty() {
            self.read_at = read.began + PAUSE_MIN;
        }

        let pages = pages.into_iter().filter_map(|page| {
            let name = from_hex(&page.name)
                .map(BoxName)
                .filter(|name| asked.remove(name))?;
            self.boxes.get_mut(&name)?.cursor =
                Some(page.next).filter(|next| next.len() <= CURSOR_MAX_BYTES);
            Some((name, page.items))
        });
        Ok(pages.collect())
    }

    /// Whether a peer's box may still hold kept posts that the engine should see first.
    pub fn is_collecting(&self, now: Instant, out: &mut Output) -> bool {
        self.boxes
            .values()
            .filter_map(|mailbox| mailbox.awaited)
            .max()
            .is_some_and(|until| !out.is_due(until, now))
    }

    /// One failure may be a proxy that cut a quiet connection, so the second try comes at once.
    fn failed(&mut self, now: Instant) -> Result<(), Lost> {
        self.failures = self.failures.saturating_add(1);
        let Some(more) = self.failures.checked_sub(2) else {
            return Ok(());
        };
        self.read_at = now + PAUSE_MAX.min(PAUSE_MIN * (1 << more.min(8)));
        Err(Lost)
    }

    fn mailbox(&mut self, secret: &BoxSecret, now: Instant) -> &mut Mailbox {
        self.boxes.entry(secret.name()).or_insert_with(|| Mailbox {
            secret: secret.clone(),
            serves: None,
            calls: Bucket::full(CALLS_RATE, now),
            strays: Bucket::full(STRAYS_RATE, now),
            state: State::Unknown,
            cursor: None,
            read: None,
            open_at: now,
            closes: None,
            is_disposable: false,
            awaited: None,
        })
    }

    fn unread(&self, state: State) -> Vec<BoxName> {
        let unread = self
            .boxes
            .iter()
            .filter(|(_, mailbox)| mailbox.state == state && mailbox.read.is_none());
        unread.map(|(name, _)| *name).collect()
    }

    fn start_reads(&mut self, names: &[BoxName], waits: bool, now: Instant, out: &mut Output) {
        for names in names.chunks(BOXES_PER_READ_MAX) {
            let number = out.number();
            let mut boxes = Vec::new();
            for name in names {
                if let Some(mailbox) = self.boxes.get_mut(name) {
                    mailbox.read = Some(number);
                    boxes.push((mailbox.secret.clone(), mailbox.cursor.clone()));
                }
            }

            self.reads.insert(
                number,
                Read {
                    boxes: boxes.len(),
                    began: now,
                    waits,
                },
            );
            let wait = Duration::from_secs(if waits { WAIT_MAX_S } else { 0 });

            out.calls.push((
                self.access.clone(),
                Call::Read {
                    number,
                    boxes,
                    wait,
                },
            ));
        }
    }

    fn interrupt(&mut self, is_meant: impl Fn(u64) -> bool, out: &mut Output) {
        for (number, _) in self.reads.extract_if(.., |number, _| is_meant(*number)) {
            self.boxes
                .values_mut()
                .filter(|mailbox| mailbox.read == Some(number))
                .for_each(|mailbox| mailbox.read = None);
            out.cancelled.push(number);
        }
    }
}
