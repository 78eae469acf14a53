//! The readers that a relay keeps in memory, each with its mailboxes and how far it has read them.

use std::collections::{BTreeMap, HashMap, HashSet};

use allod_protocol::model::{relay::MailboxName, time::Timestamp};

use super::{
    mailbox_read::{MailboxRead, Position, Precedence, Progress},
    presence::{Tracker, Trackers},
    watchers::{MailboxQueue, Watch},
};
use crate::{
    limits::{
        ABSENT_AFTER, Allowance, ITEMS_AN_ANSWER, READER_LIFE, READER_WEIGHT_MAILBOXES,
        WATCHED_MAILBOXES,
    },
    quota::{ClientAddress, Pool, Share},
};

/// All readers, and the room for their mailboxes.
pub(crate) struct Readers {
    pub(super) by_name: HashMap<MailboxName, Reader>,
    /// The room of all who have no allowance, which they share with reads that have no reader.
    pub(crate) common_room: Pool,
    /// The room of each company that has one, by its key and its allowance.
    own_rooms: HashMap<([u8; 32], Allowance), Pool>,
    pub(super) trackers: Trackers,
    /// How many restores the operator had declared when the readers were last checked.
    pub(super) restores: u64,
}

pub(super) struct Reader {
    /// A random number in its cursors, by which those of an earlier reader are recognised.
    pub(super) id: u64,
    pub(super) caller: ClientAddress,
    pub(super) room: Share,
    pub(super) watch: Watch,
    pub(super) tracker: Tracker,
    /// How far the caller has confirmed each mailbox that it has got anything from.
    pub(super) positions: HashMap<MailboxName, Position>,
    /// The mailboxes that had more than an answer took, in the order of their turns.
    pub(super) backlog: MailboxQueue,
    /// The number in its cursors. It grows when a read names mailboxes, or an answer has anything.
    pub(super) last_answer: u64,
    /// That number after the last read that named mailboxes.
    pub(super) last_naming: u64,
    /// How far the last answer read its mailboxes.
    pub(super) unconfirmed: Vec<(MailboxName, Position)>,
    pub(super) read_at: Timestamp,
    /// The day on which its mailboxes were last kept from expiring.
    pub(super) renewed_day: i64,
}

impl Default for Readers {
    fn default() -> Self {
        Self {
            by_name: HashMap::new(),
            common_room: Pool::new(WATCHED_MAILBOXES),
            own_rooms: HashMap::new(),
            trackers: Trackers::default(),
            restores: 0,
        }
    }
}

impl Readers {
    /// The room for the mailboxes that readers track.
    pub(crate) fn tracking_room(&self) -> Pool {
        self.trackers.room()
    }

    /// Takes room for this many mailboxes, if the caller has that much left.
    pub(super) fn reserve(&mut self, caller: ClientAddress, mailboxes: usize) -> Option<Share> {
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
    pub(super) fn take(&mut self, name: MailboxName, caller: ClientAddress) -> Option<Reader> {
        let mut reader = self.by_name.remove(&name)?;
        if reader.caller != caller {
            let mailboxes = reader.weight();
            reader.room.shrink_to(0);
            reader.room = self.reserve(caller, mailboxes)?;
            self.trackers.transfer(&mut reader.tracker, caller)?;
            reader.caller = caller;
        }
        Some(reader)
    }

    /// Counts the silent readers as absent, and forgets those that have been silent for too long.
    pub(super) fn remove_expired(&mut self, now: Timestamp) {
        self.trackers.remove_expired(now);
        for reader in self.by_name.values() {
            if now.since(reader.read_at) >= ABSENT_AFTER {
                reader.set_present(false);
            }
        }
        self.by_name
            .retain(|_, reader| now.since(reader.read_at) < READER_LIFE);
    }
}

impl Reader {
    pub(super) fn cursor(&self) -> String {
        format!("{:x}.{:x}", self.id, self.last_answer)
    }

    pub(super) fn has_issued(&self, cursor: &str) -> bool {
        cursor.starts_with(&format!("{:x}.", self.id))
    }

    /// Whether this cursor was issued after mailboxes were last named.
    pub(super) fn follows_last_naming(&self, cursor: &str) -> bool {
        let number = cursor.strip_prefix(&format!("{:x}.", self.id));
        number
            .and_then(|number| u64::from_str_radix(number, 16).ok())
            .is_some_and(|number| number >= self.last_naming)
    }

    /// The room that it needs, in mailboxes.
    fn weight(&self) -> usize {
        READER_WEIGHT_MAILBOXES + self.watch.names().len()
    }

    /// Sets whether it has read lately. A change is reported to all who track its mailboxes.
    pub(super) fn set_present(&self, is_present: bool) {
        if self.watch.set_present(is_present) {
            for name in self.watch.names() {
                self.tracker.announce(*name);
            }
        }
    }

    pub(super) fn forget(&mut self, names: &[MailboxName]) {
        for name in names {
            // A name proves nothing, so a stranger's mailbox must not be announced.
            if self.watch.names().contains(name) {
                self.tracker.announce(*name);
            }
            self.watch.remove(*name);
            self.positions.remove(name);
        }
        self.watch.trim(&mut self.backlog);
        self.room.shrink_to(self.weight());
    }

    pub(super) fn set_position(&mut self, name: MailboxName, position: Position) {
        if position == Position::default() {
            self.positions.remove(&name);
        } else {
            self.positions.insert(name, position);
        }
    }

    /// Adds the next mailboxes that have changed, and those of the backlog, to the `reads` of one
    /// answer.
    pub(super) fn add_due_mailboxes(&mut self, reads: &mut Vec<MailboxRead>) {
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
    pub(super) fn record_answer(&mut self, reads: &[MailboxRead]) {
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

impl Drop for Reader {
    fn drop(&mut self) {
        self.set_present(false);
    }
}
