//! Readers, each of which reads many mailboxes with one cursor.
//!
//! A read that brings a reader's secret makes the relay remember the mailboxes that it names. Later
//! reads look only at those that have changed, so their cost does not grow with the mailboxes.
//!
//! Readers live in memory alone: the disk does not tell which mailboxes belong together. After a
//! restart, a restore or a long silence the caller is told to name its mailboxes again, and so
//! learns which of them are missing. A mailbox is remembered only for whoever shows its own secret,
//! and stays with all other readers that have it.

use std::{collections::HashMap, sync::Arc};

use allod_platform::rng;
use allod_protocol::model::relay::MailboxName;
use allod_runtime::relay::json::{PresenceReport, ReadResponse, ReaderState};
use rand_core::Rng as _;
use tokio::sync::Notify;

use super::{
    ledger::Ledger, mailbox_read::MailboxRead, reader_table::Reader, reading::ReadKind,
    watchers::MailboxQueue,
};
use crate::{
    limits::{FRAME_LIFE, READER_RENEWAL_DAYS, READER_WEIGHT_MAILBOXES},
    quota::ClientAddress,
    refusal::RequestResult,
};

/// What a read asks of its reader.
pub(crate) struct ReaderOrder {
    /// The hash of the reader's secret.
    pub(crate) name: MailboxName,
    pub(crate) after: Option<String>,
    pub(crate) forget: Vec<MailboxName>,
    pub(crate) track: Vec<MailboxName>,
    pub(crate) untrack: Vec<MailboxName>,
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
            self.record_polls(mailboxes);
            return Ok((self.read_mailboxes(mailboxes, by)?, None));
        };

        reader.watch.set_allowance(by.allowance());
        let woken = reader.watch.replace_waiter();
        let after = order.after.as_deref();
        let restarted = after.is_some_and(|cursor| !reader.has_issued(cursor));
        let has_arrived = after == Some(reader.cursor().as_str());
        self.settle_last_answer(&mut reader, has_arrived);
        reader.set_present(true);
        reader.tracker.set_waiter(&woken);
        self.update_tracker(&mut reader, order, has_arrived);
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
        if !remembered {
            self.record_polls(mailboxes);
        }
        self.renew_mailboxes(&mut reader);

        // After a fault the reader is gone, so its caller names all mailboxes again and misses
        // nothing.
        let mut mail = self.read_for(&mut reader, named)?;
        let tracked = self.take_reports(&mut reader);
        mail.reader = Some(ReaderState {
            next: reader.cursor(),
            remembered,
            restarted,
            tracked,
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
        let tracked = self.take_reports(&mut reader);
        mail.reader = Some(ReaderState {
            next: reader.cursor(),
            remembered: true,
            restarted: false,
            tracked,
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
            tracker: self.readers.trackers.new_tracker(caller)?,
            positions: HashMap::new(),
            backlog: MailboxQueue::default(),
            last_answer: 0,
            last_naming: 0,
            unconfirmed: Vec::new(),
            read_at: self.now(),
            renewed_day: self.today(),
        })
    }

    /// Moves on past the last answer if the read has brought its cursor. Otherwise that answer was
    /// lost, and its mailboxes are read again.
    fn settle_last_answer(&mut self, reader: &mut Reader, has_arrived: bool) {
        reader.tracker.settle_last_answer(has_arrived);
        for (name, position) in std::mem::take(&mut reader.unconfirmed) {
            if has_arrived {
                reader.set_position(name, position);
                self.acknowledge(name, position);
            } else {
                reader.watch.mark_changed(name);
            }
        }
    }

    /// Changes which mailboxes a reader tracks. `is_latest` says that the read has brought the last
    /// answer's cursor. Any other may be late, and must not drop what was tracked again since.
    fn update_tracker(&self, reader: &mut Reader, order: &ReaderOrder, is_latest: bool) {
        if is_latest {
            reader.tracker.untrack(&order.untrack);
        }
        let trackers = &self.readers.trackers;
        trackers.track(&mut reader.tracker, &order.track, reader.caller);

        // A `Close` may have expired unread, so the caller has to check its links.
        let has_unread = reader.watch.has_changed() || !reader.backlog.is_empty();
        if has_unread && self.now().since(reader.read_at) >= FRAME_LIFE {
            reader.tracker.report_all();
        }
    }

    /// Takes the reports of presence for one answer.
    fn take_reports(&self, reader: &mut Reader) -> Vec<PresenceReport> {
        let trackers = &self.readers.trackers;
        let reports = trackers.take_reports(&mut reader.tracker, &self.watchers);
        if !reports.is_empty() {
            reader.last_answer += 1;
        }
        if reader.tracker.has_reports() {
            reader.watch.woken().notify_one();
        }
        reports
    }

    /// Notes that a reader has read mailboxes that it has no room to remember.
    fn record_polls(&mut self, mailboxes: &[(MailboxName, String)]) {
        let now = self.now();
        for (name, _) in mailboxes {
            self.readers.trackers.record_poll(*name, now);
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
            reader.tracker.announce(read.name);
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
