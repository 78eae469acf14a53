//! Dials that try boxes beside direct addresses. The first route that answers wins, and a dial
//! fails when all have failed.

use std::collections::BTreeMap;

use allod_protocol::{
    model::{
        id::OutboundId,
        relay::{BoxName, RelayUrl},
    },
    step::{effect::RelayRoute, event::Event},
    wire::frame::LinkEnd,
};

use super::{
    limits::{DIAL_TIMEOUT, HEAD_START, RETRY_DELAYS},
    messages::{BoxPair, Output},
};
use crate::{
    relay::{client::RelayError, json::ProblemCode},
    system::Instant,
};

/// One try to reach the peer through one of its boxes, by posting an `Open` frame there.
struct Attempt {
    route: RelayRoute,
    boxes: BoxPair,
    own_end: LinkEnd,
    /// When its `Open` is posted. It is `None` once that has happened.
    post_at: Option<Instant>,
    retries: usize,
}

/// One attempt of the engine to connect to a peer, over all routes. It lasts until a route answers
/// or all have failed.
struct Dial {
    /// When the boxes are first tried.
    boxes_from: Instant,
    attempts: Vec<Attempt>,
    /// The network is still trying its addresses.
    is_dialling: bool,
    is_up: bool,
}

/// The dials that are under way, by their ids.
#[derive(Default)]
pub struct Dials(BTreeMap<OutboundId, Dial>);

/// Whether the network tries direct addresses beside the boxes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum DirectDial {
    Running,
    NoAddresses,
}

impl Attempt {
    fn new(route: RelayRoute, end: LinkEnd, now: Instant) -> Self {
        let way = BoxPair {
            relay: route.relay.clone(),
            own: route.reply.name(),
            peer: route.to,
        };
        Self {
            route,
            boxes: way,
            own_end: end,
            post_at: Some(now),
            retries: 0,
        }
    }

    fn matches(&self, way: &BoxPair, end: LinkEnd) -> bool {
        self.own_end == end && self.boxes == *way
    }

    /// Handles the failure to post this attempt's `Open` frame. If the peer's box does not exist
    /// yet and retries remain, it schedules the next post and returns `true`. Returns `false` if
    /// the attempt is to be given up.
    fn schedule_retry(&mut self, error: &RelayError, now: Instant) -> bool {
        let is_missing = matches!(
            error,
            RelayError::Refused {
                code: ProblemCode::NotFound,
                ..
            }
        );
        self.post_at = match RETRY_DELAYS.get(self.retries) {
            Some(wait) if is_missing => Some(now + *wait),
            _ => None,
        };
        self.retries += 1;
        self.post_at.is_some()
    }
}

impl Dials {
    /// Starts a dial. Each route comes with our end of the link that it would make.
    pub fn start(
        &mut self,
        id: OutboundId,
        direct: DirectDial,
        routes: Vec<(RelayRoute, LinkEnd)>,
        now: Instant,
    ) {
        let is_dialling = direct == DirectDial::Running;
        let dial = Dial {
            boxes_from: if is_dialling { now + HEAD_START } else { now },
            attempts: routes
                .into_iter()
                .map(|(route, end)| Attempt::new(route, end, now))
                .collect(),
            is_dialling,
            is_up: false,
        };
        self.0.insert(id, dial);
    }

    /// Handles the end of the network's attempt at a dial's direct addresses. If it connected
    /// (`is_up`), the dial is dropped. Otherwise its boxes are tried at once. An unknown `id` is a
    /// dial without boxes, and is added so that its failure gets reported.
    pub fn on_direct_dial_ended(&mut self, id: OutboundId, is_up: bool, now: Instant) {
        if is_up {
            self.0.remove(&id);
            return;
        }

        let dial = self.0.entry(id).or_insert(Dial {
            boxes_from: now,
            attempts: Vec::new(),
            is_dialling: false,
            is_up,
        });
        dial.boxes_from = dial.boxes_from.min(now);
        dial.is_dialling = false;
    }

    /// Handles a peer's `Opened` frame, which came through the boxes `way` for our link end `end`.
    /// It marks the dial as connected, drops all its attempts, and returns its id. Returns `None`
    /// if no attempt matches.
    pub fn on_opened(&mut self, way: &BoxPair, end: LinkEnd) -> Option<OutboundId> {
        let (id, dial) = self.0.iter_mut().find(|(_, dial)| {
            dial.attempts
                .iter()
                .any(|attempt| attempt.matches(way, end))
        })?;
        dial.attempts.clear();
        dial.is_up = true;
        Some(*id)
    }

    /// Gives up an attempt that the other side turned away.
    pub fn on_refused(&mut self, way: &BoxPair, end: LinkEnd) {
        for dial in self.0.values_mut() {
            dial.attempts.retain(|attempt| !attempt.matches(way, end));
        }
    }

    /// Retries or gives up the attempt whose `Open` the relay did not store.
    pub fn on_post_failed(&mut self, end: LinkEnd, error: &RelayError, now: Instant) {
        for dial in self.0.values_mut() {
            dial.attempts
                .retain_mut(|attempt| attempt.own_end != end || attempt.schedule_retry(error, now));
        }
    }

    /// Gives up the attempts through a relay that stopped answering, except in dials that have not
    /// begun to try boxes yet.
    pub fn on_relay_lost(&mut self, relay: &RelayUrl, now: Instant) {
        for dial in self.0.values_mut().filter(|dial| dial.boxes_from <= now) {
            dial.attempts
                .retain(|attempt| attempt.boxes.relay.url != *relay);
        }
    }

    /// Gives up the attempts that expect their answer in our box `own`, which the engine has
    /// closed. They would otherwise open it again.
    pub fn on_box_closed(&mut self, relay: &RelayUrl, own: BoxName) {
        for dial in self.0.values_mut() {
            dial.attempts
                .retain(|attempt| attempt.boxes.own != own || attempt.boxes.relay.url != *relay);
        }
    }

    /// The boxes that the attempts use.
    pub fn box_pairs(&self) -> impl Iterator<Item = &BoxPair> {
        self.0
            .values()
            .flat_map(|dial| &dial.attempts)
            .map(|attempt| &attempt.boxes)
    }

    /// Posts the `Open` frames that are due, and gives up the attempts of dials that have timed
    /// out. `provide_reply_box` sets up our own box for an attempt's answer, and returns whether
    /// that box is open yet. Until it is, the frame waits.
    pub fn advance(
        &mut self,
        now: Instant,
        out: &mut Output,
        mut provide_reply_box: impl FnMut(&RelayRoute, &mut BoxPair, &mut Output) -> bool,
    ) {
        for dial in self.0.values_mut().filter(|dial| !dial.attempts.is_empty()) {
            if !out.is_due(dial.boxes_from, now) {
                continue;
            }
            if out.is_due(dial.boxes_from + DIAL_TIMEOUT, now) {
                dial.attempts.clear();
            }

            for attempt in &mut dial.attempts {
                let is_due = attempt
                    .post_at
                    .is_some_and(|post_at| out.is_due(post_at, now));
                if is_due && provide_reply_box(&attempt.route, &mut attempt.boxes, out) {
                    attempt.post_at = None;
                    let passes = attempt.route.passes.clone();
                    out.post_open(&attempt.boxes, attempt.own_end, passes);
                }
            }
        }
    }

    /// Drops the dials that have nothing left to try, and reports those that failed.
    pub fn report_finished(&mut self, out: &mut Output) {
        let finished = self
            .0
            .extract_if(.., |_, dial| !dial.is_dialling && dial.attempts.is_empty());
        for (outbound_id, dial) in finished {
            if !dial.is_up {
                out.events.push_back(Event::DialFailed { outbound_id });
            }
        }
    }
}
