//! Dials that try mailboxes beside direct addresses. The first route that answers wins, and a dial
//! fails when all have failed.

use std::collections::BTreeMap;

use allod_protocol::{
    model::{
        id::OutboundId,
        relay::{MailboxName, RelayUrl},
    },
    step::{effect::RelayRoute, event::Event},
    wire::frame::LinkEnd,
};

use super::{
    limits::{DIAL_TIMEOUT, HEAD_START, RETRY_DELAYS},
    messages::{MailboxPair, Output},
};
use crate::{relay::client::RelayError, system::Instant};

/// One try to reach the peer through one of its mailboxes, by posting an `Open` frame there.
struct Attempt {
    route: RelayRoute,
    mailboxes: MailboxPair,
    own_end: LinkEnd,
    /// When its `Open` is posted. It is `None` once that has happened.
    post_at: Option<Instant>,
    retries: usize,
}

/// One attempt of the engine to connect to a peer, over all routes. It lasts until a route answers
/// or all have failed.
struct Dial {
    /// When the mailboxes are first tried.
    mailboxes_from: Instant,
    attempts: Vec<Attempt>,
    /// The network is still trying its addresses.
    is_dialling: bool,
    is_up: bool,
}

/// The dials that are under way, by their ids.
#[derive(Default)]
pub struct Dials(BTreeMap<OutboundId, Dial>);

/// Whether the network tries direct addresses beside the mailboxes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum DirectDial {
    Running,
    NoAddresses,
}

impl Attempt {
    fn new(route: RelayRoute, end: LinkEnd, now: Instant) -> Self {
        let way = MailboxPair {
            relay: route.relay.clone(),
            own: route.reply.name(),
            peer: route.to,
        };
        Self {
            route,
            mailboxes: way,
            own_end: end,
            post_at: Some(now),
            retries: 0,
        }
    }

    fn matches(&self, way: &MailboxPair, end: LinkEnd) -> bool {
        self.own_end == end && self.mailboxes == *way
    }

    /// Handles the failure to post this attempt's `Open` frame. If the peer's mailbox does not
    /// exist yet and retries remain, it schedules the next post and returns `true`. Returns `false`
    /// if the attempt is to be given up.
    fn schedule_retry(&mut self, error: &RelayError, now: Instant) -> bool {
        self.post_at = match RETRY_DELAYS.get(self.retries) {
            Some(wait) if error.is_not_found() => Some(now + *wait),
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
            mailboxes_from: if is_dialling { now + HEAD_START } else { now },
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
    /// (`is_up`), the dial is dropped. Otherwise its mailboxes are tried at once. An unknown `id`
    /// is a dial without mailboxes, and is added so that its failure gets reported.
    pub fn on_direct_dial_ended(&mut self, id: OutboundId, is_up: bool, now: Instant) {
        if is_up {
            self.0.remove(&id);
            return;
        }

        let dial = self.0.entry(id).or_insert(Dial {
            mailboxes_from: now,
            attempts: Vec::new(),
            is_dialling: false,
            is_up,
        });
        dial.mailboxes_from = dial.mailboxes_from.min(now);
        dial.is_dialling = false;
    }

    /// Handles a peer's `Opened` frame, which came through the mailboxes `way` for our link end
    /// `end`. It marks the dial as connected, drops all its attempts, and returns its id. Returns
    /// `None` if no attempt matches.
    pub fn on_opened(&mut self, way: &MailboxPair, end: LinkEnd) -> Option<OutboundId> {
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
    pub fn on_refused(&mut self, way: &MailboxPair, end: LinkEnd) {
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
    /// begun to try mailboxes yet.
    pub fn on_relay_lost(&mut self, relay: &RelayUrl, now: Instant) {
        for dial in self
            .0
            .values_mut()
            .filter(|dial| dial.mailboxes_from <= now)
        {
            dial.attempts
                .retain(|attempt| attempt.mailboxes.relay.url != *relay);
        }
    }

    /// Gives up the attempts that expect their answer in our mailbox `own`, which the engine has
    /// closed. They would otherwise open it again.
    pub fn on_mailbox_closed(&mut self, relay: &RelayUrl, own: MailboxName) {
        for dial in self.0.values_mut() {
            dial.attempts.retain(|attempt| {
                attempt.mailboxes.own != own || attempt.mailboxes.relay.url != *relay
            });
        }
    }

    /// The mailboxes that the attempts use.
    pub fn mailbox_pairs(&self) -> impl Iterator<Item = &MailboxPair> {
        self.0
            .values()
            .flat_map(|dial| &dial.attempts)
            .map(|attempt| &attempt.mailboxes)
    }

    /// Posts the `Open` frames that are due, and gives up the attempts of dials that have timed
    /// out. `prepare` sets up our own mailbox for an attempt's answer, and returns whether that
    /// mailbox is open and the callee may be there. Until then, the frame waits.
    pub fn advance(
        &mut self,
        now: Instant,
        out: &mut Output,
        mut prepare: impl FnMut(&RelayRoute, &mut MailboxPair, &mut Output) -> bool,
    ) {
        for dial in self.0.values_mut().filter(|dial| !dial.attempts.is_empty()) {
            if !out.is_due(dial.mailboxes_from, now) {
                continue;
            }
            if out.is_due(dial.mailboxes_from + DIAL_TIMEOUT, now) {
                dial.attempts.clear();
            }

            for attempt in &mut dial.attempts {
                let is_due = attempt
                    .post_at
                    .is_some_and(|post_at| out.is_due(post_at, now));
                if is_due && prepare(&attempt.route, &mut attempt.mailboxes, out) {
                    attempt.post_at = None;
                    let passes = attempt.route.passes.clone();
                    out.post_open(&attempt.mailboxes, attempt.own_end, passes);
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
