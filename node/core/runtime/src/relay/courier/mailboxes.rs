//! Our mailboxes at one relay, and the one read that watches them all.
//!
//! Each mailbox is named once, in a read that does not wait. That shows whether it is open, and
//! makes the relay remember it for our reader. From then on a read brings only the reader's cursor,
//! so neither a quiet hour nor one message costs anything per mailbox. If the relay has forgotten
//! the reader, all mailboxes are named again. If it has no room to remember them, they are named
//! each second.
//!
//! The reader's secret is drawn here and never stored. It ends with our last mailbox at the relay.

use std::{
    collections::{BTreeMap, BTreeSet, HashSet},
    time::Duration,
};

use allod_platform::bucket::Bucket;
use allod_protocol::{
    model::relay::{MailboxAddress, MailboxName, MailboxSecret, RelayAccess},
    step::{
        effect::{MailboxAudience, RelayRoute},
        event::Event,
    },
};

use super::{
    limits::{
        CALLS_RATE, INTERRUPT_INTERVAL, MAILBOX_CLOSE_DELAY, PAUSE_AFTER_REFUSED_OPEN, PAUSE_MIN,
        READ_RETRY, READS_RATE, REOPEN_AFTER, SILENCE_MAX, STRAYS_RATE,
    },
    messages::{Call, MailboxPair, Output},
    openings::OpeningChores,
    reservations::Reservations,
    tracking::{Tracking, TrackingChanges},
};
use crate::{
    relay::{
        client::{Reader, RelayError},
        client_pool::Collection,
        json::{
            Item, MAILBOXES_PER_CALL_MAX, MailboxPage, Presence, ReadResponse, WAIT_MAX_S,
            from_hex, is_cursor,
        },
    },
    system::Instant,
};

/// What is known about a mailbox at its relay.
#[derive(Clone, Copy, PartialEq, Eq)]
enum MailboxState {
    Unknown,
    Missing,
    Opening,
    Open,
}

/// Which mailboxes are named and opened first. A company's counter, or a mailbox for which a dial
/// waits, must not queue behind those of all its customers.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Priority {
    High,
    Low,
}

/// One of our mailboxes.
pub struct Mailbox {
    secret: MailboxSecret,
    /// Whom the mailbox is for. With `None` it takes no calls, and lasts only while a dial or a
    /// link uses it.
    pub serves: Option<MailboxAudience>,
    /// Limits the answers to `Open` frames.
    pub open_limit: Bucket,
    /// Limits the answers to other frames that belong to no link.
    pub stray_limit: Bucket,
    state: MailboxState,
    /// Where it is read from when it has to be named again.
    cursor: Option<String>,
    /// Whether the relay remembers it for our reader.
    is_remembered: bool,
    /// Whether it was found missing while it served nobody, which the engine has yet to hear.
    was_missing_unserved: bool,
    /// When it may be opened again.
    open_at: Instant,
    /// When a dial may have it opened again, which other limits apply to.
    open_for_call_at: Instant,
    /// When the mailbox is dropped even if links still use it.
    closes_at: Option<Instant>,
    /// Whether the mailbox is also closed at its relay when we drop it. One that we merely found
    /// there is not, since it may hold a peer's relayed post.
    is_disposable: bool,
}

impl Mailbox {
    fn begin_opening(&mut self, now: Instant) {
        self.state = MailboxState::Opening;
        self.open_at = now + REOPEN_AFTER;
        self.is_disposable = true;
    }

    fn priority(&self) -> Priority {
        match self.serves {
            Some(MailboxAudience::Peer(_)) => Priority::Low,
            _ => Priority::High,
        }
    }

    /// Whether a read has to name it. A missing mailbox has nothing to read until it is opened.
    fn needs_naming(&self) -> bool {
        !self.is_remembered && matches!(self.state, MailboxState::Unknown | MailboxState::Open)
    }
}

/// The read that is under way.
struct PendingRead {
    number: u64,
    started_at: Instant,
    mode: ReadMode,
    named: BTreeSet<MailboxName>,
    forgotten: Vec<MailboxName>,
    tracking: TrackingChanges,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum ReadMode {
    /// The relay answers at once, which shows that it is there and whether the mailboxes are open.
    Probe,
    /// The relay holds its answer back until a mailbox has an item.
    LongPoll,
}

/// The relay failed twice in a row.
pub struct RelayLost;

/// Our mailboxes at one relay. Only a relay that has forgotten our reader makes it look at them
/// all.
pub struct RelayState {
    pub access: RelayAccess,
    pub mailboxes: BTreeMap<MailboxName, Mailbox>,
    pub reservations: Reservations,
    pub openings: OpeningChores,
    pub tracking: Tracking,
    /// Those of `mailboxes` that serve a company's counter.
    counters: BTreeSet<MailboxName>,
    reader_secret: MailboxSecret,
    /// The reader's cursor. `None` while the relay keeps no reader for us.
    cursor: Option<String>,
    read: Option<PendingRead>,
    /// The mailboxes to name. An entry counts only while its mailbox [`Mailbox::needs_naming`].
    to_name: BTreeSet<(Priority, MailboxName)>,
    /// The mailboxes that the relay had no room to remember, which are named again at `poll_at`.
    to_poll: BTreeSet<MailboxName>,
    /// The mailboxes that we have dropped, and that the relay may still remember.
    to_forget: BTreeSet<MailboxName>,
    /// The mailboxes to open, each from its time on. An entry counts only while its mailbox is
    /// missing.
    to_open: BTreeMap<Priority, BTreeSet<(Instant, MailboxName)>>,
    /// The mailboxes that serve nobody.
    unserved: BTreeSet<MailboxName>,
    /// The peers' mailboxes and that for openings, until each has been read once.
    unread: BTreeSet<MailboxName>,
    /// While the engine waits for the end of all mailboxes: until when an answer is awaited.
    catch_up_deadline: Option<Instant>,
    is_opening: bool,
    /// Whether the relay has answered since the last failure or change of the network.
    has_answered: bool,
    /// Reads that failed in a row.
    failures: u32,
    /// The earliest times for the next read, poll, opening and interruption of a read.
    read_at: Instant,
    poll_at: Instant,
    open_at: Instant,
    interrupt_at: Instant,
    read_limit: Bucket,
}

impl RelayState {
    pub fn new(access: RelayAccess, reader_secret: MailboxSecret, now: Instant) -> Self {
        Self {
            access,
            mailboxes: BTreeMap::new(),
            reservations: Reservations::new(now),
            openings: OpeningChores::new(now),
            tracking: Tracking::default(),
            counters: BTreeSet::new(),
            reader_secret,
            cursor: None,
            read: None,
            to_name: BTreeSet::new(),
            to_poll: BTreeSet::new(),
            to_forget: BTreeSet::new(),
            to_open: BTreeMap::new(),
            unserved: BTreeSet::new(),
            unread: BTreeSet::new(),
            catch_up_deadline: None,
            is_opening: false,
            has_answered: false,
            failures: 0,
            read_at: now,
            poll_at: now,
            open_at: now,
            interrupt_at: now,
            read_limit: Bucket::full(READS_RATE, now),
        }
    }

    /// Starts watching a mailbox that takes calls and relayed posts for `serves`.
    pub fn open_mailbox(
        &mut self,
        secret: &MailboxSecret,
        serves: MailboxAudience,
        now: Instant,
        out: &mut Output,
    ) {
        let name = secret.name();
        let mailbox = self.mailbox_entry(name, secret, now);
        if mailbox.serves.replace(serves).is_some() {
            return;
        }

        // Stored messages were ignored while the mailbox served nobody, so it is read from its
        // start.
        mailbox.cursor = None;
        mailbox.is_remembered = false;
        mailbox.closes_at = None;
        let was_missing = std::mem::take(&mut mailbox.was_missing_unserved);
        let is_open = mailbox.state == MailboxState::Open;
        let needs_naming = mailbox.needs_naming();
        if let Some(read) = &mut self.read {
            read.named.remove(&name);
        }
        self.unserved.remove(&name);
        self.enqueue(name);
        if serves == MailboxAudience::Counter {
            self.counters.insert(name);
            self.reservations.add_counter(name);
        }

        if needs_naming && matches!(serves, MailboxAudience::Peer(_) | MailboxAudience::Openings) {
            self.unread.insert(name);
        }

        let MailboxAudience::Peer(peer) = serves else {
            return;
        };
        if was_missing {
            let address = self.address_of(name);
            out.events
                .push_back(Event::MailboxMissing { peer, address });
        }
        if was_missing && is_open {
            let address = self.address_of(name);
            out.events.push_back(Event::MailboxOpened { peer, address });
        }
    }

    /// Notes that a mailbox can't be at the relay yet, so that it is opened without a read before.
    pub fn assume_missing(&mut self, secret: &MailboxSecret, now: Instant) {
        let mailbox = self.mailbox_entry(secret.name(), secret, now);
        if mailbox.state == MailboxState::Unknown && mailbox.serves.is_none() {
            mailbox.state = MailboxState::Missing;
        }
    }

    /// The secret of this mailbox, if it is ours and takes openings.
    pub fn secret_for_openings(&self, name: MailboxName) -> Option<MailboxSecret> {
        let mailbox = self.mailboxes.get(&name)?;
        (mailbox.serves == Some(MailboxAudience::Openings)).then(|| mailbox.secret.clone())
    }

    /// Stops serving a mailbox. It is closed once its links have ended, or after
    /// [`MAILBOX_CLOSE_DELAY`].
    pub fn close_mailbox(&mut self, secret: &MailboxSecret, now: Instant) {
        let name = secret.name();
        let mailbox = self.mailbox_entry(name, secret, now);
        mailbox.serves = None;
        mailbox.closes_at = Some(now + MAILBOX_CLOSE_DELAY);
        mailbox.is_disposable = true;
        self.unserved.insert(name);
        self.counters.remove(&name);
        self.reservations.remove(name);
    }

    /// Like [`Self::close_mailbox`], but the mailbox stays open at the relay.
    pub fn release_mailbox(&mut self, secret: &MailboxSecret, now: Instant) {
        if self.mailboxes.contains_key(&secret.name()) {
            self.close_mailbox(secret, now);
            self.mailbox_entry(secret.name(), secret, now).is_disposable = false;
        }
    }

    pub fn counters(&self) -> Vec<MailboxSecret> {
        let mailboxes = self
            .counters
            .iter()
            .filter_map(|name| self.mailboxes.get(name));
        mailboxes.map(|mailbox| mailbox.secret.clone()).collect()
    }

    /// Starts watching the mailbox in which a dial expects its answer, and returns whether the
    /// mailbox is known to be open at the relay yet. A missing one is opened in the name of the
    /// call, also while the relay refuses our other mailboxes. A long back-off is cut short, since
    /// a dial waits.
    pub fn provide_reply_mailbox(
        &mut self,
        route: &RelayRoute,
        now: Instant,
        out: &mut Output,
    ) -> bool {
        self.read_at = self.read_at.min(now + PAUSE_MIN);
        let name = route.reply.name();
        let mailbox = self.mailbox_entry(name, &route.reply, now);
        match mailbox.state {
            MailboxState::Open => return self.has_answered,
            MailboxState::Unknown => {
                self.to_name.insert((Priority::High, name));
            }
            MailboxState::Missing
                if mailbox.closes_at.is_none() && out.is_due(mailbox.open_for_call_at, now) =>
            {
                mailbox.open_for_call_at = now + REOPEN_AFTER;
                mailbox.begin_opening(now);
                let call = Call::OpenForDial(route.clone());
                out.calls.push((self.access.clone(), call));
            }
            MailboxState::Missing | MailboxState::Opening => {}
        }
        false
    }

    /// Tracks the mailbox that a dial calls, and returns what is known of it. A dial for a pairing
    /// is not repeated, so its callee is not tracked.
    pub fn track_callee(&mut self, way: &MailboxPair, now: Instant) -> Presence {
        let serves = self.mailboxes.get(&way.own).and_then(|own| own.serves);
        match serves {
            Some(MailboxAudience::Peer(_)) => self.tracking.track(way, now),
            _ => Presence::Unknown,
        }
    }

    /// Names a mailbox again, which makes the relay report it to the peers that track it. They then
    /// ping, and so learn of a link that has ended without a `Close`.
    pub fn announce(&mut self, name: MailboxName) {
        let Some(mailbox) = self.mailboxes.get_mut(&name) else {
            return;
        };

        mailbox.is_remembered = false;
        if let Some(read) = &mut self.read {
            read.named.remove(&name);
        }
        self.enqueue(name);
    }

    /// Cancels the read at this relay, so that it is asked again at once, over a new connection.
    pub fn restart_reads(&mut self, now: Instant, out: &mut Output) {
        self.cancel_read(out);
        self.has_answered = false;
        self.read_at = now;
    }

    /// Whether the peers' mailboxes have been read since we began to watch them, and since the
    /// network last changed.
    pub fn collection(&self) -> Collection {
        if self.failures >= 2 {
            Collection::Failed
        } else if self.is_level() {
            Collection::Done
        } else {
            Collection::Pending
        }
    }

    /// Stops reading, and closes the mailboxes that nobody will need again.
    pub fn shut_down(mut self, out: &mut Output) {
        self.cancel_read(out);
        for mailbox in self.mailboxes.into_values() {
            if mailbox.serves.is_none() && mailbox.is_disposable {
                out.calls
                    .push((self.access.clone(), Call::Close(mailbox.secret)));
            }
        }
    }

    /// Stops watching each mailbox that serves nobody, once it is not among those that links and
    /// dials have `used`, or its delay for closing is over. Disposable mailboxes are also closed at
    /// the relay. Returns the names of all dropped mailboxes.
    pub fn close_unused(
        &mut self,
        used: &HashSet<MailboxName>,
        now: Instant,
        out: &mut Output,
    ) -> Vec<MailboxName> {
        let is_unused = |name: &MailboxName| {
            let closes_at = self
                .mailboxes
                .get(name)
                .and_then(|mailbox| mailbox.closes_at);
            !used.contains(name) || closes_at.is_some_and(|closes_at| out.is_due(closes_at, now))
        };
        let unused: Vec<_> = self.unserved.extract_if(.., is_unused).collect();

        for name in &unused {
            if let Some(mailbox) = self.mailboxes.remove(name)
                && mailbox.is_disposable
            {
                out.calls
                    .push((self.access.clone(), Call::Close(mailbox.secret)));
            }
            if let Some(read) = &mut self.read {
                read.named.remove(name);
            }
            self.unread.remove(name);
            self.reservations.remove(*name);
            self.tracking.on_mailbox_dropped(*name);
            self.to_forget.insert(*name);
        }

        if self.mailboxes.is_empty() {
            self.cancel_read(out);
        }
        unused
    }

    /// Opens the mailboxes that the relay lacks, one call at a time.
    pub fn open_missing(&mut self, now: Instant, out: &mut Output) {
        if self.is_opening {
            return;
        }

        let mut secrets = Vec::new();
        for queue in self.to_open.values_mut() {
            while secrets.len() < MAILBOXES_PER_CALL_MAX
                && let Some(&(open_at, name)) = queue.first()
                && out.is_due(open_at.max(self.open_at), now)
            {
                queue.pop_first();
                if let Some(mailbox) = self.mailboxes.get_mut(&name)
                    && mailbox.state == MailboxState::Missing
                    && mailbox.closes_at.is_none()
                {
                    mailbox.begin_opening(now);
                    secrets.push(mailbox.secret.clone());
                }
            }
        }

        if !secrets.is_empty() {
            self.is_opening = true;
            out.calls.push((self.access.clone(), Call::Open(secrets)));
        }
    }

    /// Handles the outcome of opening the mailboxes `names`, which lists those that were refused.
    pub fn on_opened(
        &mut self,
        names: &[MailboxName],
        refused: &Result<HashSet<MailboxName>, RelayError>,
        now: Instant,
        out: &mut Output,
    ) {
        self.is_opening = false;
        match refused {
            Ok(_) => {}
            Err(RelayError::Refused { .. }) => self.open_at = now + PAUSE_AFTER_REFUSED_OPEN,
            Err(_) => self.open_at = now + PAUSE_MIN,
        }

        for &name in names {
            let is_open = refused
                .as_ref()
                .is_ok_and(|refused| !refused.contains(&name));
            self.finish_opening(name, is_open, out);
        }
    }

    /// Handles the outcome of opening one mailbox.
    pub fn finish_opening(&mut self, name: MailboxName, is_open: bool, out: &mut Output) {
        let Some(mailbox) = self.mailboxes.get_mut(&name) else {
            return;
        };
        if mailbox.state != MailboxState::Opening {
            return;
        }

        if is_open {
            mailbox.state = MailboxState::Open;
            self.reservations.on_open(name);
            if let Some(MailboxAudience::Peer(peer)) = mailbox.serves {
                let address = self.address_of(name);
                out.events.push_back(Event::MailboxOpened { peer, address });
            }
        } else {
            mailbox.state = MailboxState::Missing;
        }
        self.enqueue(name);
    }

    /// Reserves the counters and passes that the relay lacks, one call at a time.
    pub fn reserve_due(&mut self, now: Instant, out: &mut Output) {
        let is_open = |name| {
            let mailbox = self.mailboxes.get(&name);
            mailbox.is_some_and(|mailbox| mailbox.state == MailboxState::Open)
        };
        let due = self.reservations.take_due(is_open, now, out);
        if !due.is_empty() {
            let mailboxes = due
                .into_iter()
                .map(|(name, passes)| (self.mailboxes[&name].secret.clone(), passes));
            out.calls
                .push((self.access.clone(), Call::Reserve(mailboxes.collect())));
        }
    }

    /// Starts the next read, unless one is under way. A waiting one is interrupted for mailboxes
    /// that have to be named. It does nothing during a back-off, or beyond the rate limit.
    pub fn start_read(&mut self, now: Instant, out: &mut Output) {
        if let Some(read) = &self.read {
            let may_interrupt = read.mode == ReadMode::LongPoll
                && self.has_mailbox_to_name()
                && out.is_due(self.interrupt_at, now);
            if !may_interrupt {
                return;
            }
            self.interrupt_at = now + INTERRUPT_INTERVAL;
            self.cancel_read(out);
        }

        if !self.to_poll.is_empty() && !self.has_mailbox_to_name() && out.is_due(self.poll_at, now)
        {
            self.poll_at = now + PAUSE_MIN;
            for name in std::mem::take(&mut self.to_poll) {
                self.enqueue(name);
            }
        }

        let has_work = self.has_mailbox_to_name()
            || self.cursor.is_some()
            || !self.has_answered
            || self.is_catching_up();
        if self.mailboxes.is_empty() || !has_work || !out.is_due(self.read_at, now) {
            return;
        }
        if !self.read_limit.try_take(now) {
            self.read_at = now + Duration::from_secs(1) / READS_RATE.per_second;
            out.wake_at(self.read_at);
            return;
        }
        self.send_read(now, out);
    }

    /// Queues a read with the next mailboxes to name and to forget.
    fn send_read(&mut self, now: Instant, out: &mut Output) {
        let mut named = BTreeSet::new();
        let mut mailboxes = Vec::new();
        while mailboxes.len() < MAILBOXES_PER_CALL_MAX
            && let Some((_, name)) = self.to_name.pop_first()
        {
            if let Some(mailbox) = self.mailboxes.get(&name)
                && mailbox.needs_naming()
                && named.insert(name)
            {
                mailboxes.push((mailbox.secret.clone(), mailbox.cursor.clone()));
            }
        }
        // After a lost answer our cursor may be too old for the relay to forget anything.
        let mut forgotten = Vec::new();
        while self.has_answered
            && forgotten.len() < MAILBOXES_PER_CALL_MAX
            && let Some(name) = self.to_forget.pop_first()
        {
            forgotten.push(name);
        }

        let mode = if named.is_empty() && self.has_answered && !self.is_catching_up() {
            ReadMode::LongPoll
        } else {
            ReadMode::Probe
        };
        let wait = match mode {
            ReadMode::Probe => Duration::ZERO,
            ReadMode::LongPoll if self.to_poll.is_empty() => Duration::from_secs(WAIT_MAX_S),
            ReadMode::LongPoll => PAUSE_MIN,
        };

        let tracking = if self.cursor.is_some() {
            self.tracking.take_due()
        } else {
            TrackingChanges::default()
        };

        // A wait for our own engine is no silence of the relay.
        if self.is_catching_up() && self.failures == 0 {
            self.catch_up_deadline = Some(now + SILENCE_MAX);
        }

        let number = out.next_number();
        let reader = Reader {
            secret: self.reader_secret.clone(),
            after: self.cursor.clone(),
            forget: forgotten.clone(),
            track: tracking.track.clone(),
            untrack: tracking.untrack.clone(),
        };
        let call = Call::Read {
            number,
            reader,
            mailboxes,
            wait,
        };
        out.calls.push((self.access.clone(), call));
        self.read = Some(PendingRead {
            number,
            started_at: now,
            mode,
            named,
            forgotten,
            tracking,
        });
    }

    /// Handles the outcome of the read `number`: updates the states and cursors of the mailboxes,
    /// and returns the new items of each. A cancelled read, or a first failure, gives no items.
    ///
    /// # Errors
    /// [`RelayLost`] if the read before this one failed too.
    pub fn on_read(
        &mut self,
        number: u64,
        mail: Result<ReadResponse, RelayError>,
        now: Instant,
        out: &mut Output,
    ) -> Result<Vec<(MailboxName, Vec<Item>)>, RelayLost> {
        let Some(read) = self.read.take_if(|read| read.number == number) else {
            return Ok(Vec::new());
        };
        let Ok(mail) = mail else {
            self.requeue(read);
            self.unread.clear();
            self.count_failure(now)?;
            return Ok(Vec::new());
        };

        self.failures = 0;
        self.has_answered = true;

        let reader = mail.reader.filter(|reader| is_cursor(&reader.next));
        let is_forgotten =
            self.cursor.is_some() && reader.as_ref().is_none_or(|reader| reader.restarted);
        let are_remembered = reader.as_ref().is_some_and(|reader| reader.remembered);
        let (cursor, reports) = reader.map(|reader| (reader.next, reader.tracked)).unzip();
        let reports = reports.unwrap_or_default();
        self.cursor = cursor;
        if is_forgotten {
            self.name_all_again();
            self.tracking.on_reader_forgotten();
        }
        self.tracking.on_reports(&reports);

        let has_news = is_forgotten
            || !reports.is_empty()
            || !mail.missing.is_empty()
            || !mail.mailboxes.is_empty();
        if read.mode == ReadMode::LongPoll && !has_news {
            self.read_at = read.started_at + PAUSE_MIN;
        }

        for name in &read.named {
            self.mark_named(*name, are_remembered);
        }
        for name in mail.missing.iter().filter_map(|name| from_hex(name)) {
            self.mark_missing(MailboxName(name), out);
        }
        let pages = self.take_pages(mail.mailboxes, &read.named);
        if self.is_catching_up() {
            self.continue_catch_up(&pages, now);
        }
        Ok(pages)
    }

    /// Notes that the relay has read a mailbox that we named. It is open unless the answer lists it
    /// as missing.
    fn mark_named(&mut self, name: MailboxName, is_remembered: bool) {
        self.unread.remove(&name);
        let Some(mailbox) = self.mailboxes.get_mut(&name) else {
            return;
        };

        mailbox.state = MailboxState::Open;
        mailbox.is_remembered = is_remembered;
        self.reservations.on_open(name);
        if !is_remembered {
            self.to_poll.insert(name);
            self.to_name.remove(&(Priority::High, name));
            self.to_name.remove(&(Priority::Low, name));
        }
    }

    /// Notes that the relay lacks a mailbox, and tells the engine if it is a peer's or that for
    /// openings.
    fn mark_missing(&mut self, name: MailboxName, out: &mut Output) {
        let Some(mailbox) = self.mailboxes.get_mut(&name) else {
            return;
        };

        mailbox.cursor = None;
        self.reservations.on_missing(name);
        match mailbox.state {
            MailboxState::Missing => return,
            // This may be from before or after the opening, so the relay is asked again then.
            MailboxState::Opening => {
                mailbox.is_remembered = false;
                return;
            }
            MailboxState::Unknown | MailboxState::Open => mailbox.state = MailboxState::Missing,
        }

        mailbox.was_missing_unserved = mailbox.serves.is_none();
        if mailbox.serves == Some(MailboxAudience::Openings) {
            self.openings.on_missing();
        }
        if let Some(MailboxAudience::Peer(peer)) = mailbox.serves {
            let address = self.address_of(name);
            out.events
                .push_back(Event::MailboxMissing { peer, address });
        }
        self.unread.remove(&name);
        self.enqueue(name);
    }

    /// Returns the items of our mailboxes, and stores their cursors. Only a mailbox's first page
    /// counts.
    fn take_pages(
        &mut self,
        pages: Vec<MailboxPage>,
        named: &BTreeSet<MailboxName>,
    ) -> Vec<(MailboxName, Vec<Item>)> {
        let mut seen = HashSet::new();
        let mut taken = Vec::new();
        for page in pages {
            if let Some(name) = from_hex(&page.name).map(MailboxName)
                && let Some(mailbox) = self.mailboxes.get_mut(&name)
                && seen.insert(name)
            {
                // Any other mailbox is about to be read again from where we last were.
                if mailbox.is_remembered || named.contains(&name) {
                    mailbox.cursor = is_cursor(&page.next).then_some(page.next);
                }
                taken.push((name, page.items));
            }
        }
        taken
    }

    /// Queues all mailboxes for naming, since the relay has forgotten them. It may have lost them
    /// too.
    fn name_all_again(&mut self) {
        self.to_poll.clear();
        for (name, mailbox) in &mut self.mailboxes {
            mailbox.is_remembered = false;
            if mailbox.needs_naming() {
                mailbox.state = MailboxState::Unknown;
                self.to_name.insert((mailbox.priority(), *name));
            }
        }
    }

    /// Begins to read every mailbox to its end, with reads that the relay answers at once. A waiting
    /// read is given up, since its connection may have died while this machine slept.
    pub fn begin_catch_up(&mut self, now: Instant, out: &mut Output) {
        if self
            .read
            .as_ref()
            .is_some_and(|read| read.mode == ReadMode::LongPoll)
        {
            self.cancel_read(out);
        }
        for name in std::mem::take(&mut self.to_poll) {
            self.enqueue(name);
        }
        self.read_at = now;
        self.catch_up_deadline = Some(now + SILENCE_MAX);
    }

    /// Ends the catch-up if the relay has not answered for [`SILENCE_MAX`].
    pub fn give_up_if_silent(&mut self, now: Instant, out: &mut Output) {
        self.catch_up_deadline
            .take_if(|deadline| out.is_due(*deadline, now));
    }

    pub fn is_catching_up(&self) -> bool {
        self.catch_up_deadline.is_some()
    }

    /// Goes on with the catch-up after an answer with these pages. Only an answer without any shows
    /// that no mailbox has more.
    fn continue_catch_up(&mut self, pages: &[(MailboxName, Vec<Item>)], now: Instant) {
        for (name, _) in pages {
            self.enqueue(*name);
        }
        let has_more = !pages.is_empty() || self.has_mailbox_to_name();
        self.catch_up_deadline = has_more.then_some(now + SILENCE_MAX);
    }

    /// Whether the relay has answered since we last had reason to doubt it, and has been asked
    /// about every mailbox that serves somebody.
    pub fn is_level(&self) -> bool {
        self.has_answered && self.unread.is_empty()
    }

    /// Counts a failed read, and backs off from the second on. One failure may be a proxy that cut
    /// a quiet connection, so the second try comes at once.
    fn count_failure(&mut self, now: Instant) -> Result<(), RelayLost> {
        self.has_answered = false;
        self.failures = self.failures.saturating_add(1);
        let Some(doublings) = self.failures.checked_sub(2) else {
            return Ok(());
        };
        self.read_at = now + READ_RETRY.wait(doublings);
        Err(RelayLost)
    }

    /// The mailbox of this name. A new one serves nobody, and is in no queue yet.
    fn mailbox_entry(
        &mut self,
        name: MailboxName,
        secret: &MailboxSecret,
        now: Instant,
    ) -> &mut Mailbox {
        self.mailboxes.entry(name).or_insert_with(|| {
            self.to_forget.remove(&name);
            self.unserved.insert(name);
            Mailbox {
                secret: secret.clone(),
                serves: None,
                open_limit: Bucket::full(CALLS_RATE, now),
                stray_limit: Bucket::full(STRAYS_RATE, now),
                state: MailboxState::Unknown,
                cursor: None,
                is_remembered: false,
                was_missing_unserved: false,
                open_at: now,
                open_for_call_at: now,
                closes_at: None,
                is_disposable: false,
            }
        })
    }

    /// Queues a mailbox for opening or for naming, if its state calls for that.
    fn enqueue(&mut self, name: MailboxName) {
        let Some(mailbox) = self.mailboxes.get(&name) else {
            return;
        };

        if mailbox.state == MailboxState::Missing {
            let queue = self.to_open.entry(mailbox.priority()).or_default();
            queue.insert((mailbox.open_at, name));
        } else if mailbox.needs_naming() {
            self.to_name.insert((mailbox.priority(), name));
        }
    }

    /// Whether a mailbox waits to be named. It drops the first entries that no longer count.
    fn has_mailbox_to_name(&mut self) -> bool {
        while let Some((_, name)) = self.to_name.first() {
            if self.mailboxes.get(name).is_some_and(Mailbox::needs_naming) {
                return true;
            }
            self.to_name.pop_first();
        }
        false
    }

    fn cancel_read(&mut self, out: &mut Output) {
        if let Some(read) = self.read.take() {
            out.cancelled_reads.push(read.number);
            self.requeue(read);
        }
    }

    /// Queues again what a read carried, since the relay may not have got it.
    fn requeue(&mut self, read: PendingRead) {
        self.tracking.requeue(read.tracking);
        for name in read.named {
            self.enqueue(name);
        }
        for name in read.forgotten {
            if !self.mailboxes.contains_key(&name) {
                self.to_forget.insert(name);
            }
        }
    }

    fn address_of(&self, name: MailboxName) -> MailboxAddress {
        MailboxAddress {
            relay: self.access.url.clone(),
            name,
        }
    }
}
