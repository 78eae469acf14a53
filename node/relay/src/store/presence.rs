//! Tells readers whether somebody reads the mailboxes that they track.
//!
//! It spares a node a ping to each quiet peer, and a dial to each that is away. Whoever knows a
//! mailbox's name may track it, since a frame to that mailbox would tell him the same. Only reads
//! with a reader count, so nobody learns when the mailbox of a quote request is read. A report
//! names no reader, and nothing here reaches the disk.

use std::{collections::HashMap, sync::Arc};

use allod_protocol::model::{relay::MailboxName, time::Timestamp};
use allod_runtime::relay::json::{Presence, PresenceReport, TRACKED_PER_CALL_MAX};
use data_encoding::HEXLOWER;
use tokio::sync::Notify;

use super::watchers::{Watch, Watchers};
use crate::{
    limits::{ABSENT_AFTER, TRACKED_MAILBOXES},
    quota::{ClientAddress, Pool, Share},
};

/// Who tracks which mailbox.
pub(super) struct Trackers {
    by_mailbox: Watchers,
    /// When each tracked mailbox was last read by a reader that had no room to remember it.
    polled_at: HashMap<MailboxName, Timestamp>,
    room: Pool,
}

/// The mailboxes that one reader tracks.
pub(super) struct Tracker {
    by_mailbox: Watchers,
    watch: Watch,
    room: Share,
    /// The mailboxes that the last answer reported.
    unconfirmed: Vec<MailboxName>,
}

impl Default for Trackers {
    fn default() -> Self {
        Self {
            by_mailbox: Watchers::default(),
            polled_at: HashMap::new(),
            room: Pool::new(TRACKED_MAILBOXES),
        }
    }
}

impl Trackers {
    /// Notes a read of a mailbox that no reader remembers.
    pub(super) fn record_poll(&mut self, name: MailboxName, now: Timestamp) {
        let is_noted = self.polled_at.contains_key(&name);
        if is_noted || (self.has_room_for_polls() && self.by_mailbox.is_watched(name)) {
            self.polled_at.insert(name, now);
        }
        if !is_noted {
            self.by_mailbox.wake(name);
        }
    }

    /// Forgets the polls that have stopped, and tells the trackers.
    pub(super) fn remove_expired(&mut self, now: Timestamp) {
        let expired = self
            .polled_at
            .extract_if(|_, at| now.since(*at) >= ABSENT_AFTER);
        for (name, _) in expired {
            self.by_mailbox.wake(name);
        }
    }

    /// A tracker without mailboxes, which takes no room yet.
    pub(super) fn new_tracker(&self, caller: ClientAddress) -> Option<Tracker> {
        Some(Tracker {
            by_mailbox: self.by_mailbox.clone(),
            watch: self.by_mailbox.watch([]),
            room: self.room.try_acquire(Some(caller), 0).ok()?,
            unconfirmed: Vec::new(),
        })
    }

    /// Charges a tracker to another caller. Returns `None` if that has no room for it.
    pub(super) fn transfer(&self, tracker: &mut Tracker, caller: ClientAddress) -> Option<()> {
        let mailboxes = tracker.watch.names().len();
        tracker.room.shrink_to(0);
        tracker.room = self.room.try_acquire(Some(caller), mailboxes).ok()?;
        Some(())
    }

    /// Adds mailboxes to a tracker as far as there is room, and queues a report of each.
    pub(super) fn track(
        &self,
        tracker: &mut Tracker,
        names: &[MailboxName],
        caller: ClientAddress,
    ) {
        for &name in names {
            if !tracker.watch.names().contains(&name) {
                let Ok(room) = self.room.try_acquire(Some(caller), 1) else {
                    continue;
                };
                tracker.room.merge(room);
                tracker.watch.add(name);
            }
            tracker.watch.mark_changed(name);
        }
    }

    /// Takes a tracker's next reports. `readers` are the watches of the mailboxes' owners.
    pub(super) fn take_reports(
        &self,
        tracker: &mut Tracker,
        readers: &Watchers,
    ) -> Vec<PresenceReport> {
        let mut reports = Vec::new();
        for name in tracker.watch.take_changed(TRACKED_PER_CALL_MAX) {
            if !tracker.watch.names().contains(&name) {
                continue;
            }

            tracker.unconfirmed.push(name);
            reports.push(PresenceReport {
                mailbox: HEXLOWER.encode(&name.0),
                presence: self.presence(name, readers),
            });
        }
        reports
    }

    pub(super) fn room(&self) -> Pool {
        self.room.clone()
    }

    /// A mailbox is called absent only if that is sure, since nobody dials it then. Polls don't
    /// show a restart, so the peers of a polled mailbox have to ping.
    fn presence(&self, name: MailboxName, readers: &Watchers) -> Presence {
        if self.polled_at.contains_key(&name) {
            Presence::Unknown
        } else if readers.has_present_reader(name) {
            Presence::Present
        } else if self.has_room_for_polls() {
            Presence::Absent
        } else {
            Presence::Unknown
        }
    }

    fn has_room_for_polls(&self) -> bool {
        (self.polled_at.len() as u64) < self.room.limit().max
    }
}

impl Tracker {
    pub(super) fn untrack(&mut self, names: &[MailboxName]) {
        for name in names {
            self.watch.remove(*name);
        }
        self.watch.trim_changed();
        self.room.shrink_to(self.watch.names().len());
    }

    /// Forgets the last answer's reports if it has arrived, and queues them again otherwise.
    pub(super) fn settle_last_answer(&mut self, has_arrived: bool) {
        for name in std::mem::take(&mut self.unconfirmed) {
            if !has_arrived {
                self.watch.mark_changed(name);
            }
        }
    }

    /// Queues a report of each tracked mailbox.
    pub(super) fn report_all(&self) {
        for name in self.watch.names() {
            self.watch.mark_changed(*name);
        }
    }

    /// Lets a report end the wait of this read.
    pub(super) fn set_waiter(&self, woken: &Arc<Notify>) {
        self.watch.set_waiter(Arc::clone(woken));
    }

    /// Has one of its reader's own mailboxes reported to all who track it.
    pub(super) fn announce(&self, own: MailboxName) {
        self.by_mailbox.wake(own);
    }

    pub(super) fn has_reports(&self) -> bool {
        self.watch.has_changed()
    }
}
