//! One link through a relay: its requests in both directions, its queue of frames, and its pings.
//!
//! Frames are posted one at a time, so that a `Close` never overtakes the last answer. Nothing is
//! posted twice. Any failure ends the link, and the engine dials again.
//!
//! A link whose peer is present at the relay carries nothing while it is idle. Whatever may have
//! ended the peer's side makes the relay report the peer's mailbox, and one ping then finds out.

use std::collections::{BTreeMap, VecDeque};

use allod_platform::bucket::Bucket;
use allod_protocol::{
    model::id::{Exchange, Link, OutboundId, THROUGH_RELAY},
    step::{
        effect::{Channel, MailboxAudience},
        event::Event,
    },
    wire::frame::{Frame, LinkEnd, Part},
};

use super::{
    limits::{
        DIAL_TIMEOUT, PING_AFTER, PING_AFTER_REQUEST, PING_LATER, PING_TIMEOUT, QUEUED_MAX,
        REQUEST_TIMEOUT, REQUESTS_RATE, STRANGER_IDLE, WINDOW,
    },
    messages::{MailboxPair, Output, PostOrigin},
};
use crate::{
    relay::{client::transfer_time, json::Presence},
    system::Instant,
};

/// How far a link has come.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum LinkStage {
    /// We answered an `Open`, which may be an old one. The engine is notified of the link once a
    /// frame names our fresh end.
    Offered(MailboxAudience),
    /// The peer has not proved who it is.
    Stranger,
    Proven,
    /// The engine was notified that it is down. It stays until its queue is posted.
    Down,
}

/// A request of the peer that the engine has.
struct IncomingRequest {
    number: u64,
    bytes: usize,
    deadline: Instant,
}

/// A link whose frames travel through two mailboxes at a relay.
pub struct MailboxLink {
    pub id: Link,
    pub mailboxes: MailboxPair,
    /// The random ids by which frames name the two ends of this link: ours, then the peer's.
    pub ends: [LinkEnd; 2],
    pub stage: LinkStage,
    pub is_caller: bool,
    pub created_at: Instant,
    /// When it was made, or last carried a request.
    pub last_used_at: Instant,
    queue: VecDeque<(Part, Vec<u8>)>,
    is_posting: bool,
    /// Our unanswered requests with their deadlines, by number.
    outgoing: BTreeMap<u64, (OutboundId, Instant)>,
    last_request_number: u64,
    incoming: BTreeMap<Exchange, IncomingRequest>,
    replay_window: ReplayWindow,
    rate_limit: Bucket,
    /// When it was made, or last brought a frame.
    heard_at: Instant,
    /// When it is pinged, or given up if it has been. `None` while the relay watches for us.
    silence_deadline: Option<Instant>,
    is_pinged: bool,
    /// Whether the relay has reported the peer since our last ping. A frame does not settle that,
    /// since it may be older than the report.
    is_in_doubt: bool,
    is_down_after_proof: bool,
}

impl MailboxLink {
    /// Creates a link through the mailboxes `way`, whose id is marked as going through a relay. We
    /// are its caller, unless it begins as [`LinkStage::Offered`].
    pub fn new(
        way: MailboxPair,
        ends: [LinkEnd; 2],
        stage: LinkStage,
        now: Instant,
        out: &mut Output,
    ) -> Self {
        Self {
            id: Link(THROUGH_RELAY | out.next_number()),
            mailboxes: way,
            ends,
            stage,
            is_caller: !matches!(stage, LinkStage::Offered(_)),
            created_at: now,
            last_used_at: now,
            queue: VecDeque::new(),
            is_posting: false,
            outgoing: BTreeMap::new(),
            last_request_number: 0,
            incoming: BTreeMap::new(),
            replay_window: ReplayWindow::default(),
            rate_limit: Bucket::full(REQUESTS_RATE, now),
            heard_at: now,
            silence_deadline: Some(now + PING_AFTER),
            is_pinged: false,
            is_in_doubt: false,
            is_down_after_proof: false,
        }
    }

    /// Queues a request. Returns `false` if the link is down, its window is full, or the body is
    /// too large.
    pub fn queue_request(
        &mut self,
        outbound_id: OutboundId,
        channel: Channel,
        body: Vec<u8>,
        now: Instant,
    ) -> bool {
        let number = self.last_request_number + 1;
        let part = if channel == Channel::Pair {
            Part::PairRequest(number)
        } else {
            Part::SessionRequest(number)
        };
        if self.stage == LinkStage::Down
            || self.outgoing.len() >= WINDOW
            || body.len() > part.body_max_bytes()
        {
            return false;
        }

        self.last_request_number = number;
        self.last_used_at = now;
        let arrives_at = now + transfer_time(body.len());
        self.outgoing
            .insert(number, (outbound_id, arrives_at + REQUEST_TIMEOUT));
        self.schedule_ping(arrives_at + PING_AFTER_REQUEST);
        self.queue.push_back((part, body));
        true
    }

    pub fn has_exchange(&self, exchange: Exchange) -> bool {
        self.incoming.contains_key(&exchange)
    }

    /// Queues the answer to a request of the peer. It queues a refusal instead if `body` is `None`
    /// or too large, and nothing if the request has expired.
    pub fn answer(&mut self, exchange: Exchange, body: Option<Vec<u8>>) {
        let Some(IncomingRequest { number, .. }) = self.incoming.remove(&exchange) else {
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

    /// Handles a frame of the peer that belongs to this link, and passes requests and answers on to
    /// the engine. The first such frame confirms a link that we offered, and each one postpones the
    /// next ping, for good if a proven peer is present. If the peer is a stranger, a request over
    /// `budget_bytes` is refused.
    pub fn receive(
        &mut self,
        Frame { part, body, .. }: Frame,
        presence: Presence,
        budget_bytes: usize,
        now: Instant,
        out: &mut Output,
    ) {
        match (self.stage, part) {
            (LinkStage::Down, _) | (_, Part::Open | Part::Opened) => return,
            (_, Part::Close) => return self.abort(out),
            (LinkStage::Offered(serves), _) => {
                self.stage = LinkStage::Stranger;
                out.events.push_back(Event::CalledAtMailbox {
                    link: self.id,
                    serves,
                });
            }
            _ => {}
        }

        let is_watched = self.stage == LinkStage::Proven && presence == Presence::Present;
        self.heard_at = now;
        self.silence_deadline = if is_watched && !self.is_in_doubt {
            None
        } else {
            Some(self.idle_ping_at())
        };
        self.is_pinged = false;
        match part {
            Part::PairRequest(number) => {
                self.on_request(number, Channel::Pair, body, budget_bytes, now, out)
            }
            Part::SessionRequest(number) => {
                self.on_request(number, Channel::Session, body, budget_bytes, now, out)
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
            Part::Ping if self.rate_limit.try_take(now) => self.post_unqueued(Part::Pong, out),
            Part::Ping | Part::Pong | Part::Open | Part::Opened | Part::Close => {}
        }
    }

    /// Passes a request of the peer to the engine, unless it is a replay or exceeds a limit.
    fn on_request(
        &mut self,
        number: u64,
        channel: Channel,
        bytes: Vec<u8>,
        budget_bytes: usize,
        now: Instant,
        out: &mut Output,
    ) {
        if !self.replay_window.insert(number) {
            return;
        }

        let is_stranger = self.stage != LinkStage::Proven;
        let is_too_fast = is_stranger && !self.rate_limit.try_take(now);
        if is_too_fast || self.queue.len() >= QUEUED_MAX {
            return self.close(out);
        }
        if self.incoming.len() >= WINDOW || (is_stranger && bytes.len() > budget_bytes) {
            return self.queue.push_back((Part::Refuse(number), Vec::new()));
        }

        let exchange = Exchange(THROUGH_RELAY | out.next_number());
        self.incoming.insert(
            exchange,
            IncomingRequest {
                number,
                bytes: bytes.len(),
                deadline: now + REQUEST_TIMEOUT,
            },
        );
        self.last_used_at = now;

        out.events.push_back(Event::Request {
            link: self.id,
            exchange,
            channel,
            bytes,
        });
    }

    /// The bytes of the peer's requests that the engine has not answered.
    pub fn held_bytes(&self) -> usize {
        self.incoming.values().map(|request| request.bytes).sum()
    }

    /// Brings the next ping forward to `at`, unless one is unanswered already. A frame of the peer
    /// that arrives before then postpones it.
    pub fn schedule_ping(&mut self, at: Instant) {
        if !self.is_pinged {
            let earliest = self.silence_deadline.map_or(at, |due| due.min(at));
            self.silence_deadline = Some(earliest);
        }
    }

    /// Schedules a ping, since the peer's side may have ended. However many reports come, an idle
    /// link is pinged no more often than one whose peer is not tracked.
    pub fn on_presence_changed(&mut self) {
        self.is_in_doubt = true;
        self.schedule_ping(self.idle_ping_at());
    }

    fn idle_ping_at(&self) -> Instant {
        if self.is_caller {
            self.heard_at + PING_AFTER
        } else {
            self.heard_at + PING_AFTER + PING_LATER
        }
    }

    /// Whether its peer has proved a relationship, and so may have stopped pinging.
    pub fn was_proven(&self) -> bool {
        self.stage == LinkStage::Proven || self.is_down_after_proof
    }

    /// Handles the outcome of posting a frame. A frame that was not stored ends the link.
    pub fn on_posted(&mut self, is_stored: bool, out: &mut Output) {
        self.is_posting = false;
        if !is_stored {
            self.abort(out);
        }
    }

    /// Ends the link, and notifies the peer by a `Close` frame after all that is queued.
    pub fn close(&mut self, out: &mut Output) {
        if matches!(self.stage, LinkStage::Stranger | LinkStage::Proven) {
            self.queue.push_back((Part::Close, Vec::new()));
        }
        self.mark_down(out);
    }

    /// Ends the link at once. Queued frames are dropped, and the peer is not notified.
    pub fn abort(&mut self, out: &mut Output) {
        self.queue.clear();
        self.mark_down(out);
    }

    /// Marks the link as down, notifies the engine if it knew of the link, and fails all our
    /// unanswered requests.
    fn mark_down(&mut self, out: &mut Output) {
        if matches!(self.stage, LinkStage::Stranger | LinkStage::Proven) {
            out.events.push_back(Event::LinkDown { link: self.id });
        }
        self.is_down_after_proof = self.was_proven();
        self.stage = LinkStage::Down;

        self.incoming.clear();
        for (outbound_id, _) in std::mem::take(&mut self.outgoing).into_values() {
            out.events.push_back(Event::Failed { outbound_id });
        }
    }

    /// Acts on the link's timeouts, and posts its next queued frame unless one is under way.
    /// Returns `false` once the link is down and has nothing left to post, so that it can be
    /// dropped.
    pub fn advance(&mut self, now: Instant, out: &mut Output) -> bool {
        match self.stage {
            LinkStage::Offered(_) if out.is_due(self.last_used_at + DIAL_TIMEOUT, now) => {
                self.abort(out)
            }
            LinkStage::Stranger if out.is_due(self.last_used_at + STRANGER_IDLE, now) => {
                self.close(out)
            }
            LinkStage::Stranger | LinkStage::Proven => self.check_timeouts(now, out),
            LinkStage::Offered(_) | LinkStage::Down => {}
        }

        if !self.is_posting
            && let Some((part, body)) = self.queue.pop_front()
        {
            self.is_posting = true;
            out.post_frame(
                &self.mailboxes,
                self.ends,
                part,
                body,
                PostOrigin::Link(self.id),
            );
        }
        self.stage != LinkStage::Down || self.is_posting
    }

    /// Drops expired requests of the peer, pings a silent peer, and closes the link if an answer or
    /// a pong is overdue.
    fn check_timeouts(&mut self, now: Instant, out: &mut Output) {
        self.incoming
            .retain(|_, request| !out.is_due(request.deadline, now));
        let is_overdue = self
            .outgoing
            .values()
            .any(|(_, deadline)| out.is_due(*deadline, now));
        let is_silent = self
            .silence_deadline
            .is_some_and(|deadline| out.is_due(deadline, now));

        if is_overdue || (is_silent && self.is_pinged) {
            self.close(out);
        } else if is_silent {
            self.silence_deadline = Some(now + PING_TIMEOUT);
            self.is_pinged = true;
            self.is_in_doubt = false;
            out.wake_at(now + PING_TIMEOUT);
            self.post_unqueued(Part::Ping, out);
        }
    }

    /// Posts a frame at once, so that it need not wait behind a long one.
    pub fn post_unqueued(&self, part: Part, out: &mut Output) {
        out.post_frame(
            &self.mailboxes,
            self.ends,
            part,
            Vec::new(),
            PostOrigin::Nobody,
        );
    }
}

/// The numbers of the peer's last 64 requests. Older ones count as seen.
#[derive(Default)]
struct ReplayWindow {
    highest: u64,
    /// Bit n stands for `highest - n`.
    bits: u64,
}

impl ReplayWindow {
    /// Marks a number as seen, and returns whether it was new.
    fn insert(&mut self, number: u64) -> bool {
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
