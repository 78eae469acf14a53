//! All links through markets, and the bounds on strangers among them.

use std::collections::BTreeMap;

use allod_protocol::{
    model::id::{Exchange, Link},
    step::{effect::Serves, event::Event},
    wire::frame::{Frame, LinkEnd, Part},
};

use super::{
    limits::{
        LINKS_MAX, STRANGER_BUDGET_BYTES, STRANGER_SEAT_KEPT, STRANGERS_PER_BOX,
        STRANGERS_PER_COUNTER, STRANGERS_PER_MARKET,
    },
    link::{BoxLink, Stage},
    work::{LinkCommand, Output, Way},
};
use crate::system::Instant;

#[derive(Default)]
pub struct Links(pub BTreeMap<Link, BoxLink>);

impl Links {
    pub fn command(&mut self, command: LinkCommand, now: Instant, out: &mut Output) {
        match command {
            LinkCommand::Request {
                outbound_id,
                link,
                channel,
                bytes,
            } => {
                let is_queued = self
                    .0
                    .get_mut(&link)
                    .is_some_and(|link| link.request(outbound_id, channel, bytes, now));
                if !is_queued {
                    out.events.push_back(Event::Failed { outbound_id });
                }
            }
            LinkCommand::Answer { exchange, bytes } => self.answer(exchange, Some(bytes)),
            LinkCommand::Refuse { exchange } => self.answer(exchange, None),
            LinkCommand::Close { link } => self
                .0
                .get_mut(&link)
                .into_iter()
                .for_each(|link| link.close(out)),
            LinkCommand::Protect { link } => {
                let stranger = self
                    .0
                    .get_mut(&link)
                    .filter(|link| link.stage == Stage::Stranger);
                stranger
                    .into_iter()
                    .for_each(|link| link.stage = Stage::Proven);
            }
        }
    }

    fn answer(&mut self, exchange: Exchange, body: Option<Vec<u8>>) {
        if let Some(link) = self.0.values_mut().find(|link| link.has(exchange)) {
            link.answer(exchange, body);
        }
    }

    /// Passes a frame to its link, or gives it back if it has none. It must have come through that
    /// link's own box, or a peer could test whether two boxes have one owner.
    pub fn receive(
        &mut self,
        way: &Way,
        frame: Frame,
        now: Instant,
        out: &mut Output,
    ) -> Option<Frame> {
        let is_its = |link: &&BoxLink| link.ends == [frame.to, frame.from] && link.way == *way;
        let Some(number) = self.0.values().find(is_its).map(|link| link.number) else {
            return Some(frame);
        };

        let held: usize = self
            .0
            .values()
            .filter(|link| link.stage != Stage::Proven)
            .map(BoxLink::held_bytes)
            .sum();
        self.0.get_mut(&number)?.receive(
            frame,
            STRANGER_BUDGET_BYTES.saturating_sub(held),
            now,
            out,
        );
        None
    }

    /// Answers an `Open` with our fresh end, and returns whether there was room.
    pub fn offer(
        &mut self,
        way: &Way,
        ends: [LinkEnd; 2],
        serves: Serves,
        now: Instant,
        out: &mut Output,
    ) -> bool {
        if self
            .0
            .values()
            .any(|link| link.ends[1] == ends[1] && link.way == *way)
        {
            return true;
        }

        let per_box = if serves == Serves::Counter {
            STRANGERS_PER_COUNTER
        } else {
            STRANGERS_PER_BOX
        };
        let has_room = self.make_room(per_box, |other| other.own == way.own, now, out)
            && self.make_room(
                STRANGERS_PER_MARKET,
                |other| other.market == way.market,
                now,
                out,
            )
            && self.has_room();

        if has_room {
            let link = BoxLink::new(way.clone(), ends, Stage::Offered(serves), now, out);
            link.post_aside(Part::Opened, out);
            self.0.insert(link.number, link);
        }
        has_room
    }

    /// Makes sure that fewer than `most` strangers called us on these ways. The oldest offer goes
    /// first, since its `Open` may be stale, and then the oldest link that has had its time to pair
    /// or to greet.
    fn make_room(
        &mut self,
        most: usize,
        counts: impl Fn(&Way) -> bool,
        now: Instant,
        out: &mut Output,
    ) -> bool {
        let is_stranger =
            |link: &&BoxLink| !link.is_caller && link.stage != Stage::Proven && counts(&link.way);
        let strangers = || self.0.values().filter(is_stranger);
        if strangers().count() < most {
            return true;
        }

        let offer = strangers().find(|link| matches!(link.stage, Stage::Offered(_)));
        let oldest =
            offer.or_else(|| strangers().find(|link| now >= link.since + STRANGER_SEAT_KEPT));
        let Some(mut link) = oldest
            .map(|link| link.number)
            .and_then(|number| self.0.remove(&number))
        else {
            return false;
        };

        link.cut(out);
        true
    }

    pub fn has_room(&self) -> bool {
        self.0.len() < LINKS_MAX
    }

    /// The links whose way this picks.
    pub fn on(&mut self, picks: impl Fn(&Way) -> bool) -> impl Iterator<Item = &mut BoxLink> {
        self.0.values_mut().filter(move |link| picks(&link.way))
    }
}
