//! Our boxes at one market, and the reads that watch them.
//!
//! A box is first read without waiting, which shows whether it is open and costs no allowance. A
//! missing one is opened. All open ones then share one waiting read, or one for each thousand.

use std::{
    collections::{BTreeMap, HashSet},
    time::Duration,
};

use allod_platform::bucket::Bucket;
use allod_protocol::{
    model::market::{BoxAddress, BoxName, BoxSecret, MarketAccess},
    step::{effect::BoxAudience, event::Event},
};
use itertools::Itertools;

use super::{
    limits::{
        BOX_CLOSE_DELAY, CALLS_RATE, FIRST_READ_TIMEOUT, INTERRUPT_INTERVAL, OPENING_MAX,
        PAUSE_AFTER_REFUSED_OPEN, PAUSE_MAX, PAUSE_MIN, READS_RATE, REOPEN_AFTER, STRAYS_RATE,
    },
    messages::{Call, Output},
};
use crate::{
    market::{
        client::MarketError,
        json::{
            BOXES_PER_READ_MAX, CURSOR_MAX_BYTES, Item, Opened, ReadResponse, WAIT_MAX_S, from_hex,
        },
    },
    system::Instant,
};

/// What is known about a box at its market.
#[derive(Clone, Copy, PartialEq, Eq)]
enum BoxState {
    Unknown,
    Missing,
    Opening,
    Open,
}

/// One of our boxes.
pub struct Mailbox {
    secret: BoxSecret,
    /// Whom the box is for. With `None` it takes no calls, and lasts only while a dial or a link
    /// uses it.
    pub serves: Option<BoxAudience>,
    /// Limits the answers to `Open` frames.
    pub open_limit: Bucket,
    /// Limits the answers to other frames that belong to no link.
    pub stray_limit: Bucket,
    state: BoxState,
    cursor: Option<String>,
    /// The number of the pending read that includes this box.
    current_read: Option<u64>,
    /// When it may be opened again.
    open_at: Instant,
    /// When the box is dropped even if links still use it.
    closes_at: Option<Instant>,
    /// Whether the box is also closed at its market when we drop it. One that we merely found there
    /// is not, since it may hold a peer's kept post.
    is_disposable: bool,
    /// Until when its first read is awaited.
    first_read_deadline: Option<Instant>,
}

/// A read that is under way.
struct PendingRead {
    box_count: usize,
    started_at: Instant,
    mode: ReadMode,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum ReadMode {
    /// The market answers at once, which shows whether the boxes are open.
    Probe,
    /// The market holds its answer back until a box has an item.
    LongPoll,
}

/// The market failed twice in a row.
pub struct MarketLost;

/// Our boxes at one market.
pub struct MarketState {
    pub access: MarketAccess,
    pub boxes: BTreeMap<BoxName, Mailbox>,
    reads: BTreeMap<u64, PendingRead>,
    /// Reads that failed in a row.
    failures: u32,
    /// The earliest times for the next read, the next opening and the next interruption of a read.
    read_at: Instant,
    open_at: Instant,
    interrupt_at: Instant,
    read_limit: Bucket,
}

impl MarketState {
    pub fn new(access: MarketAccess, now: Instant) -> Self {
        Self {
            access,
            boxes: BTreeMap::new(),
            reads: BTreeMap::new(),
            failures: 0,
            read_at: now,
            open_at: now,
            interrupt_at: now,
            read_limit: Bucket::full(READS_RATE, now),
        }
    }

    /// Starts watching a box that takes calls and kept posts for `serves`.
    pub fn open_box(
        &mut self,
        secret: &BoxSecret,
        serves: BoxAudience,
        now: Instant,
        out: &mut Output,
    ) {
        let mailbox = self.mailbox_entry(secret, now);
        if mailbox.serves.replace(serves).is_none() {
            // Stored messages were ignored while the box served nobody, so it is read from its
            // start.
            mailbox.cursor = None;
            mailbox.closes_at = None;
            mailbox.state = BoxState::Unknown;
            mailbox.first_read_deadline =
                matches!(serves, BoxAudience::Peer(_)).then(|| now + FIRST_READ_TIMEOUT);
            let read = mailbox.current_read;
            self.cancel_reads(|number| Some(number) == read, out);
        }
    }

    /// Stops serving a box. It is closed once its links have ended, or after [`BOX_CLOSE_DELAY`].
    pub fn close_box(&mut self, secret: &BoxSecret, now: Instant) {
        let mailbox = self.mailbox_entry(secret, now);
        mailbox.serves = None;
        mailbox.closes_at = Some(now + BOX_CLOSE_DELAY);
        mailbox.is_disposable = true;
    }

    /// Starts watching the box in which a dial expects its answer, and returns whether the box is
    /// known to be open at the market yet. It also cuts a long back-off short, since a dial is
    /// waiting.
    pub fn provide_reply_box(&mut self, secret: &BoxSecret, now: Instant) -> bool {
        self.read_at = self.read_at.min(now + PAUSE_MIN);
        self.mailbox_entry(secret, now).state == BoxState::Open
    }

    /// Cancels all reads at this market, so that every box is probed again at once, over new
    /// connections.
    pub fn restart_reads(&mut self, now: Instant, out: &mut Output) {
        self.cancel_reads(|_| true, out);
        for mailbox in self.boxes.values_mut() {
            mailbox.state = BoxState::Unknown;
        }
        self.read_at = now;
    }

    /// Stops reading, and closes the boxes that nobody will need again.
    pub fn shut_down(mut self, out: &mut Output) {
        self.cancel_reads(|_| true, out);
        for mailbox in self.boxes.into_values() {
            if mailbox.serves.is_none() && mailbox.is_disposable {
                out.calls
                    .push((self.access.clone(), Call::Close(mailbox.secret)));
            }
        }
    }

    /// Stops watching each box that serves nobody, once it is not among those that links and dials
    /// have `used`, or its delay for closing is over. Disposable boxes are also closed at the
    /// market. Returns the names of all dropped boxes.
    pub fn close_unused(
        &mut self,
        used: &HashSet<BoxName>,
        now: Instant,
        out: &mut Output,
    ) -> Vec<BoxName> {
        let is_unused = |name: &BoxName, mailbox: &mut Mailbox| {
            mailbox.serves.is_none()
                && (!used.contains(name)
                    || mailbox
                        .closes_at
                        .is_some_and(|closes_at| out.is_due(closes_at, now)))
        };
        let unused: Vec<_> = self.boxes.extract_if(.., is_unused).collect();

        let mut names = Vec::new();
        for (name, mailbox) in unused {
            self.cancel_reads(|number| Some(number) == mailbox.current_read, out);
            if mailbox.is_disposable {
                out.calls
                    .push((self.access.clone(), Call::Close(mailbox.secret)));
            }
            names.push(name);
        }
        names
    }

    /// Opens the boxes that the market lacks, a few at a time.
    pub fn open_missing(&mut self, now: Instant, out: &mut Output) {
        let mut opening = self
            .boxes
            .values()
            .filter(|mailbox| mailbox.state == BoxState::Opening)
            .count();
        let missing = self
            .boxes
            .values_mut()
            .filter(|mailbox| mailbox.state == BoxState::Missing && mailbox.closes_at.is_none());

        // A market opens only so many a day. A company's counter must not wait behind all its
        // customers' boxes.
        let by_priority =
            missing.sorted_by_key(|mailbox| matches!(mailbox.serves, Some(BoxAudience::Peer(_))));
        for mailbox in by_priority {
            if opening < OPENING_MAX && out.is_due(mailbox.open_at.max(self.open_at), now) {
                mailbox.state = BoxState::Opening;
                mailbox.open_at = now + REOPEN_AFTER;
                mailbox.is_disposable = true;
                out.calls
                    .push((self.access.clone(), Call::Open(mailbox.secret.clone())));
                opening += 1;
            }
        }
    }

    /// Handles the outcome of opening a box.
    pub fn on_opened(
        &mut self,
        name: BoxName,
        result: &Result<Opened, MarketError>,
        now: Instant,
        out: &mut Output,
    ) {
        match result {
            Ok(_) => {}
            Err(MarketError::Refused { .. }) => self.open_at = now + PAUSE_AFTER_REFUSED_OPEN,
            Err(_) => self.open_at = now + PAUSE_MIN,
        }

        let Some(mailbox) = self.boxes.get_mut(&name) else {
            return;
        };
        if mailbox.state != BoxState::Opening {
            return;
        }
        if result.is_err() {
            mailbox.state = BoxState::Missing;
            return;
        }

        mailbox.state = BoxState::Open;
        if let Some(BoxAudience::Peer(peer)) = mailbox.serves {
            let address = BoxAddress {
                market: self.access.url.clone(),
                name,
            };
            out.events.push_back(Event::BoxOpened { peer, address });
        }
    }

    /// Starts reads for the boxes that no pending read includes: a probe for those whose state is
    /// unknown, and a long poll for the open ones. It does nothing during a back-off, or beyond the
    /// rate limit.
    pub fn read_idle_boxes(&mut self, now: Instant, out: &mut Output) {
        let unknown = self.idle_boxes(BoxState::Unknown);
        let open_count = self.idle_boxes(BoxState::Open).len();
        if (unknown.is_empty() && open_count == 0) || !out.is_due(self.read_at, now) {
            return;
        }

        if !self.read_limit.try_take(now) {
            self.read_at = now + Duration::from_secs(1) / READS_RATE.per_second;
            out.wake_at(self.read_at);
            return;
        }

        self.start_reads(&unknown, ReadMode::Probe, now, out);

        // The open boxes join a waiting read if they fit. For that it is interrupted and started
        // again.
        if open_count > 0
            && let Some(joined) = self.find_long_poll_with_capacity(open_count)
        {
            if !out.is_due(self.interrupt_at, now) {
                return;
            }
            self.interrupt_at = now + INTERRUPT_INTERVAL;
            self.cancel_reads(|number| number == joined, out);
        }
        self.start_reads(
            &self.idle_boxes(BoxState::Open),
            ReadMode::LongPoll,
            now,
            out,
        );
    }

    /// The number of a waiting read to which `box_count` more boxes could be added.
    fn find_long_poll_with_capacity(&self, box_count: usize) -> Option<u64> {
        let (number, _) = self.reads.iter().find(|(_, read)| {
            read.mode == ReadMode::LongPoll && read.box_count + box_count <= BOXES_PER_READ_MAX
        })?;
        Some(*number)
    }

    /// Handles the outcome of the read `number`: updates the states and cursors of its boxes, and
    /// returns the new items of each. A cancelled read, or a first failure, gives no items.
    ///
    /// # Errors
    /// [`MarketLost`] if the read before this one failed too.
    pub fn on_read(
        &mut self,
        number: u64,
        mail: Result<ReadResponse, MarketError>,
        now: Instant,
        out: &mut Output,
    ) -> Result<Vec<(BoxName, Vec<Item>)>, MarketLost> {
        let Some(read) = self.reads.remove(&number) else {
            return Ok(Vec::new());
        };

        let missing: Option<HashSet<BoxName>> = mail.as_ref().ok().map(|mail| {
            mail.missing
                .iter()
                .filter_map(|name| from_hex(name))
                .map(BoxName)
                .collect()
        });
        let mut requested = self.finish_read(number, missing.as_ref(), out);
        let (Ok(mail), Some(missing)) = (mail, missing) else {
            self.count_failure(now)?;
            return Ok(Vec::new());
        };

        self.failures = 0;
        if read.mode == ReadMode::LongPoll && missing.is_empty() && mail.boxes.is_empty() {
            self.read_at = read.started_at + PAUSE_MIN;
        }

        // Only the first page of each box that we asked for counts.
        let mut pages = Vec::new();
        for page in mail.boxes {
            if let Some(name) = from_hex(&page.name).map(BoxName)
                && requested.remove(&name)
                && let Some(mailbox) = self.boxes.get_mut(&name)
            {
                mailbox.cursor = Some(page.next).filter(|next| next.len() <= CURSOR_MAX_BYTES);
                pages.push((name, page.items));
            }
        }
        Ok(pages)
    }

    /// Updates the boxes of a read that has ended, and returns their names. `missing` is `None` if
    /// the read failed.
    fn finish_read(
        &mut self,
        number: u64,
        missing: Option<&HashSet<BoxName>>,
        out: &mut Output,
    ) -> HashSet<BoxName> {
        let mut names = HashSet::new();
        for (&name, mailbox) in &mut self.boxes {
            if mailbox.current_read != Some(number) {
                continue;
            }

            names.insert(name);
            mailbox.current_read = None;
            mailbox.first_read_deadline = None;
            match missing {
                None => mailbox.state = BoxState::Unknown,
                Some(missing) if missing.contains(&name) => {
                    mailbox.state = BoxState::Missing;
                    mailbox.cursor = None;
                    if let Some(BoxAudience::Peer(peer)) = mailbox.serves {
                        let address = BoxAddress {
                            market: self.access.url.clone(),
                            name,
                        };
                        out.events.push_back(Event::BoxMissing { peer, address });
                    }
                }
                Some(_) => mailbox.state = BoxState::Open,
            }
        }
        names
    }

    /// Whether a peer's box has not been read yet since we began to watch it, and
    /// [`FIRST_READ_TIMEOUT`] has not passed. It may hold a stored message, such as a revocation,
    /// that the engine should see first.
    pub fn awaits_first_read(&self, now: Instant, out: &mut Output) -> bool {
        self.boxes
            .values()
            .filter_map(|mailbox| mailbox.first_read_deadline)
            .max()
            .is_some_and(|until| !out.is_due(until, now))
    }

    /// Counts a failed read, and backs off from the second on. One failure may be a proxy that cut
    /// a quiet connection, so the second try comes at once.
    fn count_failure(&mut self, now: Instant) -> Result<(), MarketLost> {
        self.failures = self.failures.saturating_add(1);
        let Some(doublings) = self.failures.checked_sub(2) else {
            return Ok(());
        };
        self.read_at = now + PAUSE_MAX.min(PAUSE_MIN * (1 << doublings.min(8)));
        Err(MarketLost)
    }

    fn mailbox_entry(&mut self, secret: &BoxSecret, now: Instant) -> &mut Mailbox {
        self.boxes.entry(secret.name()).or_insert_with(|| Mailbox {
            secret: secret.clone(),
            serves: None,
            open_limit: Bucket::full(CALLS_RATE, now),
            stray_limit: Bucket::full(STRAYS_RATE, now),
            state: BoxState::Unknown,
            cursor: None,
            current_read: None,
            open_at: now,
            closes_at: None,
            is_disposable: false,
            first_read_deadline: None,
        })
    }

    /// The boxes in this state that are in no read.
    fn idle_boxes(&self, state: BoxState) -> Vec<BoxName> {
        let idle = self
            .boxes
            .iter()
            .filter(|(_, mailbox)| mailbox.state == state && mailbox.current_read.is_none());
        idle.map(|(name, _)| *name).collect()
    }

    /// Queues reads of these boxes from their cursors, with at most [`BOXES_PER_READ_MAX`] boxes in
    /// each, and marks the boxes as being read.
    fn start_reads(&mut self, names: &[BoxName], mode: ReadMode, now: Instant, out: &mut Output) {
        for names in names.chunks(BOXES_PER_READ_MAX) {
            let number = out.next_number();
            let mut boxes = Vec::new();
            for name in names {
                if let Some(mailbox) = self.boxes.get_mut(name) {
                    mailbox.current_read = Some(number);
                    boxes.push((mailbox.secret.clone(), mailbox.cursor.clone()));
                }
            }

            let read = PendingRead {
                box_count: boxes.len(),
                started_at: now,
                mode,
            };
            self.reads.insert(number, read);

            let wait = match mode {
                ReadMode::Probe => Duration::ZERO,
                ReadMode::LongPoll => Duration::from_secs(WAIT_MAX_S),
            };
            let call = Call::Read {
                number,
                boxes,
                wait,
            };
            out.calls.push((self.access.clone(), call));
        }
    }

    /// Cancels the reads whose numbers match a predicate.
    fn cancel_reads(&mut self, predicate: impl Fn(u64) -> bool, out: &mut Output) {
        for (number, _) in self.reads.extract_if(.., |number, _| predicate(*number)) {
            for mailbox in self.boxes.values_mut() {
                if mailbox.current_read == Some(number) {
                    mailbox.current_read = None;
                }
            }
            out.cancelled_reads.push(number);
        }
    }
}
