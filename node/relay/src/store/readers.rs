//! Readers, each of which reads many mailboxes with one cursor.
//!
//! A read that brings a reader's secret makes the relay remember the mailboxes that it names. Later
//! reads look only at those that have changed, so their cost does not grow with the mailboxes.
//!
//! Readers live in memory alone: the disk does not tell which mailboxes belong together. After a
//! restart, a restore or a long silence the caller is told to name its mailboxes again, and so
//! learns which of them are missing. A mailbox is remembered only for whoever shows its own secret,
//! and stays with all other readers that have it.

use std::{
    collections::{BTreeMap, HashMap, HashSet},
    sync::Arc,
};

use allod_core::relay::json::{ReadResponse, ReaderState};
use allod_platform::rng;
use allod_protocol::model::{relay::MailboxName, time::Timestamp};
use rand_core::Rng as _;
use tokio::sync::Notify;

use super::{
    ledger::Ledger,
    reading::{MailboxRead, Position, Precedence, Progress, ReadKind},
    watchers::{MailboxQueue, Watch},
};
use crate::{
    limits::{
        Allowance, ITEMS_AN_ANSWER, READER_LIFE, READER_RENEWAL_DAYS, READER_WEIGHT_MAILBOXES,
        WATCHED_MAILBOXES,
    },
    quota::{ClientAddress, Pool, Share},
    refusal::RequestResult,
};

/// What a read asks of its reader.
pub(crate) struct ReaderOrder {
    /// The hash of the reader's secret.
    pub(crate) name: MailboxName,
    pub(crate) after: Option<String>,
    pub(crate) forget: Vec<MailboxName>,
}

/// All readers, and the room for their mailboxes.
pub(crate) struct Readers {
    by_name: HashMap<MailboxName, Reader>,
    /// The room of all who have no allowance, which they share with reads that have no reader.
    pub(crate) common_room: Pool,
    /// The room of each company that has one, by its key and its allowance.
    own_rooms: HashMap<([u8; 32], Allowance), Pool>,
    /// How many restores the operator had declared when the readers were last checked.
    restores: u64,
}

struct Reader {
    /// A random number in its cursors, by which those of an earlier reader are recognised.
    id: u64,
    caller: ClientAddress,
    room: Share,
    watch: Watch,
    /// How far the caller has confirmed each mailbox that it has got anything from.
    positions: HashMap<MailboxName, Position>,
    /// The mailboxes that had more than an answer took, in the order of their turns.
    backlog: MailboxQueue,
    /// The number in its cursors. It grows when a read names mailboxes, or an answer has anything.
    last_answer: u64,
    /// That number after the last read that named mailboxes.
    last_naming: u64,
    /// How far the last answer read its mailboxes.
    unconfirmed: Vec<(MailboxName, Position)>,
    read_at: Timestamp,
    /// The day on which its mailboxes were last kept from expiring.
    renewed_day: i64,
}

impl Default for Readers {
    fn default() -> Self {
        Self {
            by_name: HashMap::new(),
            common_room: Pool::new(WATCHED_MAILBOXES),
            own_rooms: HashMap::new(),
            restores: 0,
        }
    }
}

impl Readers {
    /// Takes room for this many mailboxes, if the caller has that much left.
    fn reserve(&mut self, caller: ClientAddress, mailboxes: usize) -> Option<Share> {
        let Some(company) = caller.company() else {
            return self.common_room.try_acquire(Some(caller), mailboxes).ok();
        };

        let room = self
            .own_rooms
            .entry((company.key, company.allowance))
            .or_insert_with(|| Pool::new(company.allowance.raise(WATCHED_MAILBOXES)));
        room.try_acquire(None, mailboxes).ok()
    }

    /// Removes a reader from the table, and charges it to this caller. One for which the caller has
    /// no room is dropped.
    fn take(&mut self, name: MailboxName, caller: ClientAddress) -> Option<Reader> {
        let mut reader = self.by_name.remove(&name)?;
        if reader.caller != caller {
            let mailboxes = reader.weight();
            reader.room.shrink_to(0);
            reader.room = self.reserve(caller, mailboxes)?;
            reader.caller = caller;
        }
        Some(reader)
    }

    /// Forgets the readers that have been silent for too long.
    pub(super) fn remove_expired(&mut self, now: Timestamp) {
        self.by_name
            .retain(|_, reader| now.since(reader.read_at) < READER_LIFE);
    }
}

impl Reader {
    fn cursor(&self) -> String {
        format!("{:x}.{:x}", self.id, self.last_answer)
    }

    fn has_issued(&self, cursor: &str) -> bool {
        cursor.starts_with(&format!("{:x}.", self.id))
    }

    /// Whether this cursor was issued after mailboxes were last named.
    fn follows_last_naming(&self, cursor: &str) -> bool {
        let number = cursor.strip_prefix(&format!("{:x}.", self.id));
        number
            .and_then(|number| u64::from_str_radix(number, 16).ok())
            .is_some_and(|number| number >= self.last_naming)
    }

    /// The room that it needs, in mailboxes.
    fn weight(&self) -> usize {
        READER_WEIGHT_MAILBOXES + self.watch.names().len()
    }

    fn forget(&mut self, names: &[MailboxName]) {
        for name in names {
            self.watch.remove(*name);
            self.positions.remove(name);
        }
        self.watch.trim(&mut self.backlog);
        self.room.shrink_to(self.weight());
    }

    fn set_position(&mut self, name: MailboxName, position: Position) {
        if position == Position::default() {
            self.positions.remove(&name);
        } else {
            self.positions.insert(name, position);
        }
    }

    /// Adds the next mailboxes that have changed, and those of the backlog, to the `reads` of one
    /// answer.
    fn add_due_mailboxes(&mut self, reads: &mut Vec<MailboxRead>) {
        let mut seen: HashSet<MailboxName> = reads.iter().map(|read| read.name).collect();
        let backlog = self.backlog.take(ITEMS_AN_ANSWER);
        let places: HashMap<MailboxName, usize> = backlog.iter().copied().zip(0..).collect();
        let queues = [
            (Precedence::New, self.watch.take_changed(ITEMS_AN_ANSWER)),
            (Precedence::Backlog, backlog),
        ];
        for (precedence, names) in queues {
            for name in names {
                if self.watch.names().contains(&name) && seen.insert(name) {
                    let position = self.positions.get(&name).copied().unwrap_or_default();
                    reads.push(MailboxRead::new(name, position, precedence));
                }
            }
        }

        for read in reads {
            read.place = places.get(&read.name).copied();
        }
    }

    /// Notes what an answer has of its mailboxes, and queues those that have more. One that it did
    /// not reach keeps its place in the backlog.
    fn record_answer(&mut self, reads: &[MailboxRead]) {
        let mut passed_over = BTreeMap::new();
        for read in reads {
            if !self.watch.names().contains(&read.name) {
                continue;
            }

            if read.is_in_answer {
                self.unconfirmed.push((read.name, read.position));
            }
            if matches!(read.progress, Progress::NotReached) && read.precedence == Precedence::New {
                self.watch.mark_changed(read.name);
            }
            match (read.progress, read.place) {
                (Progress::Finished, _) => {}
                (Progress::NotReached, Some(place)) => {
                    passed_over.insert(place, read.name);
                }
                (Progress::NotReached | Progress::Partial, _) => self.backlog.push(read.name),
            }
        }

        for name in passed_over.into_values().rev() {
            self.backlog.push_front(name);
        }
        if !self.unconfirmed.is_empty() {
            self.last_answer += 1;
        }
    }
}

impl Ledger {
    /// Begins a read with a reader, which ends the wait of its earlier read. It reads `mailboxes`,
    /// and those that the reader has and that have news. Returns the answer, and what is notified
    /// when there may be more. Without room for the reader it reads only `mailboxes`.
    pub(crate) fn begin_read(
        &mut self,
        order: &ReaderOrder,
        mailboxes: &[(MailboxName, String)],
        by: ClientAddress,
    ) -> RequestResult<(ReadResponse, Option<Arc<Notify>>)> {
        self.drop_readers_if_restored()?;
        let known = self.readers.take(order.name, by);
        let Some(mut reader) = known.or_else(|| self.new_reader(by)) else {
            return Ok((self.read_mailboxes(mailboxes, by)?, None));
        };

        reader.watch.set_allowance(by.allowance());
        let woken = reader.watch.replace_waiter();
        let after = order.after.as_deref();
        let restarted = after.is_some_and(|cursor| !reader.has_issued(cursor));
        self.settle_last_answer(&mut reader, after);
        // A cancelled read can arrive late, and must not drop a mailbox that was named again since.
        if after.is_some_and(|cursor| reader.follows_last_naming(cursor)) {
            reader.forget(&order.forget);
        }

        let named = self.parse_positions(mailboxes)?;
        if !named.is_empty() {
            reader.last_answer += 1;
            reader.last_naming = reader.last_answer;
        }
        let remembered = self.remember(&mut reader, &named);
        self.renew_mailboxes(&mut reader);

        // After a fault the reader is gone, so its caller names all mailboxes again and misses
        // nothing.
        let mut mail = self.read_for(&mut reader, named)?;
        mail.reader = Some(ReaderState {
            next: reader.cursor(),
            remembered,
            restarted,
        });
        self.readers.by_name.insert(order.name, reader);
        Ok((mail, Some(woken)))
    }

    /// Reads again for a read that has waited for `woken`. Returns `None` if its reader is gone, or
    /// a later read has taken its place.
    pub(crate) fn resume_read(
        &mut self,
        name: MailboxName,
        woken: &Arc<Notify>,
    ) -> RequestResult<Option<ReadResponse>> {
        let is_waiting = |reader: &Reader| Arc::ptr_eq(&reader.watch.woken(), woken);
        if !self.readers.by_name.get(&name).is_some_and(is_waiting) {
            return Ok(None);
        }
        let Some(mut reader) = self.readers.by_name.remove(&name) else {
            return Ok(None);
        };

        let mut mail = self.read_for(&mut reader, Vec::new())?;
        mail.reader = Some(ReaderState {
            next: reader.cursor(),
            remembered: true,
            restarted: false,
        });
        self.readers.by_name.insert(name, reader);
        Ok(Some(mail))
    }

    /// Forgets all readers if a restore was declared meanwhile, which another process can do.
    pub(super) fn drop_readers_if_restored(&mut self) -> RequestResult<()> {
        let restores = self.count_restores()?;
        if restores != self.readers.restores {
            self.readers.restores = restores;
            self.readers.by_name.clear();
        }
        Ok(())
    }

    fn new_reader(&mut self, caller: ClientAddress) -> Option<Reader> {
        Some(Reader {
            room: self.readers.reserve(caller, READER_WEIGHT_MAILBOXES)?,
            id: rng().next_u64(),
            caller,
            watch: self.watchers.watch([]),
            positions: HashMap::new(),
            backlog: MailboxQueue::default(),
            last_answer: 0,
            last_naming: 0,
            unconfirmed: Vec::new(),
            read_at: self.now(),
            renewed_day: self.today(),
        })
    }

    /// Moves on past the last answer if `after` is its cursor. Otherwise that answer was lost, and
    /// its mailboxes are read again.
    fn settle_last_answer(&mut self, reader: &mut Reader, after: Option<&str>) {
        let has_arrived = after == Some(reader.cursor().as_str());
        for (name, position) in std::mem::take(&mut reader.unconfirmed) {
            if has_arrived {
                reader.set_position(name, position);
                self.acknowledge(name, position);
            } else {
                reader.watch.mark_changed(name);
            }
        }
    }

    /// Adds the named mailboxes to a reader, each at its position. Returns `false`, and adds none,
    /// if there is no room for them all.
    fn remember(&mut self, reader: &mut Reader, named: &[MailboxRead]) -> bool {
        let is_new = |read: &&MailboxRead| !reader.watch.names().contains(&read.name);
        let new_mailboxes = named.iter().filter(is_new).count();
        let Some(room) = self.readers.reserve(reader.caller, new_mailboxes) else {
            return false;
        };

        reader.room.merge(room);
        for read in named {
            reader.watch.add(read.name);
            reader.set_position(read.name, read.position);
        }
        true
    }

    /// Keeps a reader's mailboxes from expiring for another period, once the last one is over.
    fn renew_mailboxes(&mut self, reader: &mut Reader) {
        let today = self.today();
        if today - reader.renewed_day >= READER_RENEWAL_DAYS {
            reader.renewed_day = today;
            for name in reader.watch.names() {
                self.touched.insert(*name, today + READER_RENEWAL_DAYS);
            }
        }
    }

    /// Makes one answer of the `named` mailboxes and of a reader's own that are due.
    fn read_for(
        &mut self,
        reader: &mut Reader,
        named: Vec<MailboxRead>,
    ) -> RequestResult<ReadResponse> {
        reader.read_at = self.now();
        let mut reads = named;
        reader.add_due_mailboxes(&mut reads);
        let mail = self.answer(&mut reads, ReadKind::ByReader, reader.caller)?;
        reader.record_answer(&reads);

        // A backlog that waits for the next minute's allowance is no reason to look again now.
        let may_read_on = !reader.backlog.is_empty() && !self.is_over_allowance(reader.caller);
        if reader.watch.has_changed() || may_read_on {
            reader.watch.woken().notify_one();
        }
        Ok(mail)
    }
}
