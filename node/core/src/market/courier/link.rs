//! One link through a market: its requests in both directions, its queue of frames, and its pings.
//!
//! Frames are posted one at a time, so that a `Close` never overtakes the last answer. Nothing is
//! posted twice. Any failure ends the link, and the engine dials again.

use std::collections::{BTreeMap, VecDeque};

use allod_platform::bucket::Bucket;
use allod_protocol::{
    model::id::{Exchange, Link, OutboundId, THROUGH_MARKET},
    step::{
        effect::{Channel, Serves},
        event::Event,
    },
    wire::frame::{Frame, LinkEnd, Part},
};

use super::{
    limits::{
        DIAL_TIMEOUT, DOUBT_AFTER, PING_AFTER, PING_LATER, PING_TIMEOUT, QUEUED_MAX,
        REQUEST_TIMEOUT, REQUESTS_RATE, STRANGER_IDLE, WINDOW,
    },
    work::{Output, Sender, Way},
};
use crate::{market::client::time_to_carry, system::Instant};

/// How far a link has come.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Stage {
    /// We answered an `Open`, which may be an old one. The engine is notified of the link once a
    /// frame names our fresh end.
    Offered(Serves),
    /// The peer has not proved who it is.
    Stranger,
    Proven,
    /// The engine was notified that it is down. It stays until its queue is posted.
    Down,
}

/// A request of the peer that the engine has.
struct Incoming {
    number: u64,
    bytes: usize,
    deadline: Instant,
}

/// A link whose frames travel through two boxes at a market.
pub struct BoxLink {
    pub number: Link,
    pub way: Way,
    /// Ours, then theirs.
    pub ends: [LinkEnd; 2],
    pub stage: Stage,
    pub is_caller: bool,
    pub since: Instant,
    /// When it was made, or last carried a request.
    pub used: Instant,
    queue: VecDeque<(Part, Vec<u8>)>,
    is_posting: bool,
    /// Our unanswered requests with their deadlines, by number.
    outgoing: BTreeMap<u64, (OutboundId, Instant)>,
    last_outgoing: u64,
    incoming: BTreeMap<Exchange, Incoming>,
    seen: Seen,
    allowance: Bucket,
    /// When it is pinged, or given up if it has been.
    silent_until: Instant,
    is_pinged: bool,
}

impl BoxLink {
    pub fn new(way: Way, ends: [LinkEnd; 2], stage: Stage, now: Instant, out: &mut Output) -> Self {
        Self {
            number: Link(THROUGH_MARKET | out.number()),
            way,
            ends,
            stage,
            is_caller: !matches!(stage, Stage::Offered(_)),
            since: now,
            used: now,
            queue: VecDeque::new(),
            is_posting: false,
            outgoing: BTreeMap::new(),
            last_outgoing: 0,
            incoming: BTreeMap::new(),
            seen: Seen::default(),
            allowance: Bucket::full(REQUESTS_RATE, now),
            silent_until: now + PING_AFTER,
            is_pinged: false,
        }
    }

    /// Queues a request. Returns `false` if the link is down, its window is full, or the body is
    /// too large.
    pub fn request(
        &mut self,
        outbound_id: OutboundId,
        channel: Channel,
        body: Vec<u8>,
        now: Instant,
    ) -> bool {
        let number = self.last_outgoing + 1;
        let part = if channel == Channel::Pair {
            Part::PairRequest(number)
        } else {
            Part::SessionRequest(number)
        };
        if self.stage == Stage::Down
            || self.outgoing.len() >= WINDOW
            || body.len() > part.body_max_bytes()
        {
            return false;
        }

        self.last_outgoing = number;
        self.used = now;
        let arrives_at = now + time_to_carry(body.len());
        self.outgoing
            .insert(number, (outbound_id, arrives_at + REQUEST_TIMEOUT));
        self.doubt(arrives_at + DOUBT_AFTER);
        self.queue.push_back((part, body));
        true
    }

    pub fn has(&self, exchange: Exchange) -> bool {
        self.incoming.contains_key(&exchange)
    }

    /// Answers a request of the peer, or refuses it.
    pub fn answer(&mut self, exchange: Exchange, body: Option<Vec<u8>>) {
        let Some(Incoming { number, .. }) = self.incoming.remove(&exchange) else {
            return;
        };

        let answer = Part::Answer(number);
        match body {
            Some(body) if body.len() <= answer.body_max_bytes() => {
                self.queue.push_back((answer, body))
            }
            _ => self.queue.push_back((Part::Refuse(number), Vec::new())),
        }
    }

    /// Handles a frame that names both ends. A stranger's request may have `budget_bytes` bytes.
    pub fn receive(
        &mut self,
        Frame { part, body, .. }: Frame,
        budget_bytes: usize,
        now: Instant,
        out: &mut Output,
    ) {
        match (self.stage, part) {
            (Stage::Down, _) | (_, Part::Open | Part::Opened) => return,
            (_, Part::Close) => return self.cut(out),
            (Stage::Offered(serves), _) => {
                self.stage = Stage::Stranger;
                out.events.push_back(Event::CalledAtBox {
                    link: self.number,
                    serves,
                });
            }
            _ => {}
        }

        self.silent_until = if self.is_caller {
            now + PING_AFTER
        } else {
            now + PING_AFTER + PING_LATER
        };
        self.is_pinged = false;
        match part {
            Part::PairRequest(number) => {
                self.requested(number, Channel::Pair, body, budget_bytes, now, out)
            }
            Part::SessionRequest(number) => {
                self.requested(number, Channel::Session, body, budget_bytes, now, out)
            }
            Part::Answer(number) => {
                if let Some((outbound_id, _)) = self.outgoing.remove(&number) {
                    out.events.push_back(Event::Answered {
                        outbound_id,
                        bytes: body,
                    });
                }
            }
            Part::Refuse(number) => {
                if let Some((outbound_id, _)) = self.outgoing.remove(&number) {
                    out.events.push_back(Event::Failed { outbound_id });
                }
            }
            Part::Ping if self.allowance.take(now) => self.post_aside(Part::Pong, out),
            Part::Ping | Part::Pong | Part::Open | Part::Opened | Part::Close => {}
        }
    }

    /// Passes a request of the peer to the engine, unless it is a replay or exceeds a limit.
    fn requested(
        &mut self,
        number: u64,
        channel: Channel,
        bytes: Vec<u8>,
        budget_bytes: usize,
        now: Instant,
        out: &mut Output,
    ) {
        if !self.seen.is_new(number) {
            return;
        }

        let is_stranger = self.stage != Stage::Proven;
        let is_too_fast = is_stranger && !self.allowance.take(now);
        if is_too_fast || self.queue.len() >= QUEUED_MAX {
            return self.close(out);
        }
        if self.incoming.len() >= WINDOW || (is_stranger && bytes.len() > budget_bytes) {
            return self.queue.push_back((Part::Refuse(number), Vec::new()));
        }

        let exchange = Exchange(THROUGH_MARKET | out.number());
        self.incoming.insert(
            exchange,
            Incoming {
                number,
                bytes: bytes.len(),
                deadline: now + REQUEST_TIMEOUT,
            },
        );
        self.used = now;

        out.events.push_back(Event::Request {
            link: self.number,
            exchange,
            channel,
            bytes,
        });
    }

    /// The bytes of the peer's requests that the engine has not answered.
    pub fn held_bytes(&self) -> usize {
        self.incoming.values().map(|request| request.bytes).sum()
    }

    /// Pings it at this time, unless a frame of the peer arrives before.
    pub fn doubt(&mut self, at: Instant) {
        if !self.is_pinged {
            self.silent_until = self.silent_until.min(at);
        }
    }

    /// Handles the outcome of posting a frame. A frame that was not stored ends the link.
    pub fn posted(&mut self, is_stored: bool, out: &mut Output) {
        self.is_posting = false;
        if !is_stored {
            self.cut(out);
        }
    }

    /// Ends it, and notifies the peer after all that is queued.
    pub fn close(&mut self, out: &mut Output) {
        if matches!(self.stage, Stage::Stranger | Stage::Proven) {
            self.queue.push_back((Part::Close, Vec::new()));
        }
        self.go_down(out);
    }

    /// Ends it without another frame.
    pub fn cut(&mut self, out: &mut Output) {
        self.queue.clear();
        self.go_down(out);
    }

    fn go_down(&mut self, out: &mut Output) {
        if matches!(self.stage, Stage::Stranger | Stage::Proven) {
            out.events.push_back(Event::LinkDown { link: self.number });
        }
        self.stage = Stage::Down;

        self.incoming.clear();
        for (outbound_id, _) in std::mem::take(&mut self.outgoing).into_values() {
            out.events.push_back(Event::Failed { outbound_id });
        }
    }

    /// Does what is due, and posts the next frame. Returns whether the link is still needed.
    pub fn advance(&mut self, now: Instant, out: &mut Output) -> bool {
        match self.stage {
            Stage::Offered(_) if out.is_due(self.used + DIAL_TIMEOUT, now) => self.cut(out),
            Stage::Stranger if out.is_due(self.used + STRANGER_IDLE, now) => self.close(out),
            Stage::Stranger | Stage::Proven => self.watch(now, out),
            Stage::Offered(_) | Stage::Down => {}
        }

        if !self.is_posting
            && let Some((part, body)) = self.queue.pop_front()
        {
            self.is_posting = true;
            out.post(&self.way, self.ends, part, body, Sender::Link(self.number));
        }
        self.stage != Stage::Down || self.is_posting
    }

    /// Drops expired requests of the peer, pings a silent peer, and closes the link if an answer or
    /// a pong is overdue.
    fn watch(&mut self, now: Instant, out: &mut Output) {
        self.incoming
            .retain(|_, request| !out.is_due(request.deadline, now));
        let is_overdue = self
            .outgoing
            .values()
            .any(|(_, deadline)| out.is_due(*deadline, now));
        let is_silent = out.is_due(self.silent_until, now);

        if is_overdue || (is_silent && self.is_pinged) {
            self.close(out);
        } else if is_silent {
            self.silent_until = now + PING_TIMEOUT;
            self.is_pinged = true;
            out.wake_at(self.silent_until);
            self.post_aside(Part::Ping, out);
        }
    }

    /// Posts a frame at once, so that it need not wait behind a long one.
    pub fn post_aside(&self, part: Part, out: &mut Output) {
        out.post(&self.way, self.ends, part, Vec::new(), Sender::Nobody);
    }
}

/// The numbers of the peer's last 64 requests. Older ones count as seen.
#[derive(Default)]
struct Seen {
    highest: u64,
    /// Bit n stands for `highest - n`.
    bits: u64,
}

impl Seen {
    /// Marks a number as seen, and returns whether it was new.
    fn is_new(&mut self, number: u64) -> bool {
        let shifted = |bits: u64, by: u64| {
            u32::try_from(by)
                .ok()
                .and_then(|by| bits.checked_shl(by))
                .unwrap_or(0)
        };
        if number > self.highest {
            self.bits = shifted(self.bits, number - self.highest);
            self.highest = number;
        }

        let bit = shifted(1, self.highest - number);
        let is_new = bit & !self.bits != 0;
        self.bits |= bit;
        is_new
    }
}
