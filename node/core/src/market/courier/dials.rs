//! Dials that try boxes beside direct addresses. The first way that answers wins, and a dial fails
//! when all have.

use std::collections::BTreeMap;

use allod_protocol::{
    model::{
        id::OutboundId,
        market::{BoxName, MarketUrl},
    },
    step::{effect::Route, event::Event},
    wire::frame::{LinkEnd, Part},
};

use super::{
    limits::{CALL_AGAIN_AFTER, DIAL_TIMEOUT, HEAD_START},
    work::{Output, Sender, Way},
};
use crate::{
    market::{client::MarketError, json::ProblemCode},
    system::Instant,
};

/// A call at one box.
struct Attempt {
    route: Route,
    way: Way,
    end: LinkEnd,
    /// When its `Open` is posted. It is `None` once that has happened.
    post_at: Option<Instant>,
    retries: usize,
}

struct Dial {
    /// When the boxes are first tried.
    begins: Instant,
    attempts: Vec<Attempt>,
    /// The network is still trying its addresses.
    is_dialling: bool,
    is_up: bool,
}

#[derive(Default)]
pub struct Dials(BTreeMap<OutboundId, Dial>);

impl Dials {
    pub fn start(
        &mut self,
        id: OutboundId,
        is_dialling: bool,
        routes: Vec<(Route, LinkEnd)>,
        now: Instant,
    ) {
        let attempt = |(route, end): (Route, LinkEnd)| {
            let way = Way {
                market: route.market.clone(),
                own: route.reply.name(),
                theirs: route.to,
            };
            Attempt {
                route,
                way,
                end,
                post_at: Some(now),
                retries: 0,
            }
        };
        let begins = if is_dialling { now + HEAD_START } else { now };
        let attempts = routes.into_iter().map(attempt);

        self.0.insert(
            id,
            Dial {
                begins,
                attempts: attempts.collect(),
                is_dialling,
                is_up: false,
            },
        );
    }

    /// Notes how the network's part of a dial ended. It may be a dial without boxes.
    pub fn dialled(&mut self, id: OutboundId, is_up: bool, now: Instant) {
        if is_up {
            self.0.remove(&id);
            return;
        }

        let dial = self.0.entry(id).or_insert(Dial {
            begins: now,
            attempts: Vec::new(),
            is_dialling: false,
            is_up,
        });
        dial.begins = dial.begins.min(now);
        dial.is_dialling = false;
    }

    /// Ends the attempts of the dial that was answered, and returns it.
    pub fn answered(&mut self, way: &Way, end: LinkEnd) -> Option<OutboundId> {
        let is_it = |attempt: &Attempt| attempt.end == end && attempt.way == *way;
        let (id, dial) = self
            .0
            .iter_mut()
            .find(|(_, dial)| dial.attempts.iter().any(is_it))?;
        dial.attempts.clear();
        dial.is_up = true;
        Some(*id)
    }

    /// Gives up an attempt that the other side turned away.
    pub fn refused(&mut self, way: &Way, end: LinkEnd) {
        self.0.values_mut().for_each(|dial| {
            dial.attempts
                .retain(|one| one.end != end || one.way != *way)
        });
    }

    pub fn not_posted(&mut self, end: LinkEnd, error: &MarketError, now: Instant) {
        let is_missing = matches!(
            error,
            MarketError::Refused {
                code: ProblemCode::NotFound,
                ..
            }
        );
        let goes_on = |attempt: &mut Attempt| {
            attempt.post_at = match CALL_AGAIN_AFTER.get(attempt.retries) {
                Some(wait) if is_missing => Some(now + *wait),
                _ => None,
            };
            attempt.retries += 1;
            attempt.post_at.is_some()
        };

        self.0.values_mut().for_each(|dial| {
            dial.attempts
                .retain_mut(|one| one.end != end || goes_on(one))
        });
    }

    /// Gives up the attempts that have begun at this market.
    pub fn lost(&mut self, market: &MarketUrl, now: Instant) {
        let begun = self.0.values_mut().filter(|dial| dial.begins <= now);
        begun.for_each(|dial| {
            dial.attempts
                .retain(|attempt| attempt.way.market.url != *market)
        });
    }

    /// Gives up the attempts that await their answer in this box, begun or not. They would open it
    /// again.
    pub fn box_closed(&mut self, market: &MarketUrl, own: BoxName) {
        for dial in self.0.values_mut() {
            dial.attempts
                .retain(|attempt| attempt.way.own != own || attempt.way.market.url != *market);
        }
    }

    pub fn ways(&self) -> impl Iterator<Item = &Way> {
        self.0
            .values()
            .flat_map(|dial| &dial.attempts)
            .map(|attempt| &attempt.way)
    }

    /// Posts the `Open`s that are due. `lend` provides a box for the answers, and says whether it
    /// is there yet.
    pub fn advance(
        &mut self,
        now: Instant,
        out: &mut Output,
        mut lend: impl FnMut(&Route, &mut Way) -> bool,
    ) {
        for dial in self.0.values_mut().filter(|dial| !dial.attempts.is_empty()) {
            if !out.is_due(dial.begins, now) {
                continue;
            }
            if out.is_due(dial.begins + DIAL_TIMEOUT, now) {
                dial.attempts.clear();
            }

            for Attempt {
                route,
                way,
                end,
                post_at,
                ..
            } in &mut dial.attempts
            {
                if post_at.is_some_and(|at| out.is_due(at, now)) && lend(route, way) {
                    *post_at = None;
                    out.post(
                        way,
                        [*end, LinkEnd::NONE],
                        Part::Open,
                        Vec::new(),
                        Sender::Dial(*end),
                    );
                }
            }
        }
    }

    /// Drops the dials that have nothing left to try, and reports those that failed.
    pub fn report(&mut self, out: &mut Output) {
        let over = self
            .0
            .extract_if(.., |_, dial| !dial.is_dialling && dial.attempts.is_empty());
        out.events.extend(
            over.filter(|(_, dial)| !dial.is_up)
                .map(|(outbound_id, _)| Event::DialFailed { outbound_id }),
        );
    }
}
