//! The courier's decisions, without a clock or a network.
//!
//! [`Office::order`] and [`Office::outcome`] take what came in. [`Office::advance`] must follow
//! each, and says when it must run next. What should go out collects in [`Office::out`].

use std::{
    collections::{BTreeMap, HashSet},
    time::Duration,
};

use allod_protocol::{
    model::{
        id::OutboundId,
        limits::KEPT_SMALL_BYTES,
        market::{BoxName, MarketAccess, MarketUrl},
    },
    step::{
        effect::{Errand, OwnBox, Serves},
        event::Event,
    },
    wire::{
        frame::{Frame, LinkEnd, Part},
        post::Post,
    },
};
use rand_core::CryptoRng;

use super::{
    dials::{Dials, DirectDial},
    limits::{EVENTS_WAITING, ITEMS_MAX},
    link::{BoxLink, Stage},
    links::Links,
    place::{Lost, Place},
    work::{Call, Order, Outcome, Output, Sender, Way},
};
use crate::{
    market::{client::MarketError, json::Mail},
    system::Instant,
};

const SLEEP_MAX: Duration = Duration::from_secs(3_600);

/// The courier's state machine.
pub struct Office {
    pub out: Output,
    places: BTreeMap<MarketUrl, Place>,
    links: Links,
    dials: Dials,
    /// How many markets have yet to answer for each kept post that none has stored.
    keeping: BTreeMap<OutboundId, usize>,
    /// The kept posts that are on their way to a box, or wait for the one before them.
    uploads: Vec<Upload>,
    rng: Box<dyn CryptoRng + Send>,
}

/// One kept post for one box. An older post that arrived later would replace a revocation, so they
/// go in turn.
struct Upload {
    outbound_id: OutboundId,
    market: MarketAccess,
    to: BoxName,
    slot: Option<[u8; 16]>,
    /// Its bytes, until it is sent.
    waiting: Option<Vec<u8>>,
}

impl Upload {
    fn is_for(&self, market: &MarketUrl, to: BoxName) -> bool {
        self.market.url == *market && self.to == to
    }
}

impl Office {
    pub fn new(rng: Box<dyn CryptoRng + Send>) -> Self {
        Self {
            out: Output::default(),
            places: BTreeMap::new(),
            links: Links::default(),
            dials: Dials::default(),
            keeping: BTreeMap::new(),
            uploads: Vec::new(),
            rng,
        }
    }

    /// Handles an order of the engine's thread.
    pub fn order(&mut self, order: Order, now: Instant) {
        match order {
            Order::Errand(errand) => self.errand(errand, now),
            Order::Command(command) => self.links.command(command, now, &mut self.out),
            Order::Dialled { outbound_id, is_up } => self.dials.dialled(outbound_id, is_up, now),
            Order::NetworkChanged => {
                for place in self.places.values_mut() {
                    place.start_over(now, &mut self.out);
                }
                for link in self.links.0.values_mut() {
                    link.doubt(now);
                }
            }
        }
    }

    fn errand(&mut self, errand: Errand, now: Instant) {
        match errand {
            Errand::Dial {
                outbound_id,
                addresses,
                boxes,
            } => {
                let routes = boxes
                    .into_iter()
                    .map(|route| (route, self.fresh_end()))
                    .collect();
                let direct = if addresses.is_empty() {
                    DirectDial::NoAddresses
                } else {
                    DirectDial::Running
                };
                self.dials.start(outbound_id, direct, routes, now);
            }
            Errand::Open(own_box) => self.open_box(own_box, now),
            Errand::Close(OwnBox { market, secret, .. }) => {
                self.dials.box_closed(&market.url, secret.name());
                place(&mut self.places, &market, now).close(&secret, now);
            }
            Errand::Keep {
                outbound_id,
                boxes,
                post,
            } => self.queue_kept_post(outbound_id, boxes, &post),
        }
    }

    fn open_box(&mut self, own_box: OwnBox, now: Instant) {
        let OwnBox {
            market,
            secret,
            serves,
        } = own_box;
        let state = place(&mut self.places, &market, now);
        if state.access != market {
            // Nothing more may take the old route, which may be the one without a proxy.
            self.links.abort_at(&market.url, &mut self.out);
            self.dials.lost(&market.url, now);
            state.access = market;
            state.start_over(now, &mut self.out);
        }
        state.open(&secret, serves, now, &mut self.out);
    }

    /// Queues a kept post for each of these boxes. It replaces an unsent one for the same slot.
    fn queue_kept_post(
        &mut self,
        outbound_id: OutboundId,
        boxes: Vec<(MarketAccess, BoxName)>,
        post: &[u8],
    ) {
        if boxes.is_empty() {
            self.out.events.push_back(Event::Failed { outbound_id });
            return;
        }

        self.keeping.insert(outbound_id, boxes.len());
        let slot = match Post::read(post) {
            Ok(Post::Kept { slot, .. }) => Some(slot),
            _ => None,
        };

        for (market, to) in boxes {
            let is_replaced = |older: &mut Upload| {
                older.is_for(&market.url, to) && older.slot == slot && older.waiting.is_some()
            };
            let replaced: Vec<Upload> = self.uploads.extract_if(.., is_replaced).collect();
            for older in replaced {
                self.count_failed_upload(older.outbound_id);
            }

            self.uploads.push(Upload {
                outbound_id,
                market: market.clone(),
                to,
                slot,
                waiting: Some(post.to_vec()),
            });
            self.upload(&market.url, to);
        }
    }

    /// Sends the oldest post for this box, unless it is on its way.
    fn upload(&mut self, market: &MarketUrl, to: BoxName) {
        if let Some(first) = self
            .uploads
            .iter_mut()
            .find(|upload| upload.is_for(market, to))
            && let Some(post) = first.waiting.take()
        {
            let sender = Sender::Keep(first.outbound_id);
            self.out
                .calls
                .push((first.market.clone(), Call::Post { to, post, sender }));
        }
    }

    /// Notifies the engine if this is the first market that stored the kept post.
    fn count_stored_upload(&mut self, outbound_id: OutboundId) {
        if self.keeping.remove(&outbound_id).is_some() {
            self.out.events.push_back(Event::Stored { outbound_id });
        }
    }

    /// Notifies the engine if this was the last market that could have stored the kept post.
    fn count_failed_upload(&mut self, outbound_id: OutboundId) {
        match self.keeping.remove(&outbound_id) {
            None => {}
            Some(1) => self.out.events.push_back(Event::Failed { outbound_id }),
            Some(remaining) => {
                self.keeping.insert(outbound_id, remaining - 1);
            }
        }
    }

    /// Handles the outcome of a call to a market.
    pub fn outcome(&mut self, market: &MarketUrl, outcome: Outcome, now: Instant) {
        match outcome {
            Outcome::Posted { sender, posted } => self.posted(market, sender, &posted, now),
            Outcome::Opened { name, opened } => {
                if let Some(state) = self.places.get_mut(market) {
                    state.opened(name, &opened, now, &mut self.out);
                }
            }
            Outcome::Read { number, mail } => self.on_read(market, number, mail, now),
            Outcome::Closed => {}
        }
    }

    fn on_read(
        &mut self,
        market: &MarketUrl,
        number: u64,
        mail: Result<Mail, MarketError>,
        now: Instant,
    ) {
        let Some(state) = self.places.get_mut(market) else {
            return;
        };

        let pages = match state.was_read(number, mail, now, &mut self.out) {
            Ok(pages) => pages,
            Err(Lost) => {
                tracing::debug!("a market does not answer");
                self.links.abort_at(market, &mut self.out);
                self.dials.lost(market, now);
                return;
            }
        };

        let items = pages
            .iter()
            .flat_map(|(name, items)| items.iter().map(move |item| (*name, item)));
        for (name, item) in items.take(ITEMS_MAX) {
            if let Some(post) = item.bytes() {
                self.collected(market, name, post, now);
            }
        }
    }

    fn posted(
        &mut self,
        market: &MarketUrl,
        sender: Sender,
        result: &Result<(), MarketError>,
        now: Instant,
    ) {
        match sender {
            Sender::Link(link) => {
                if let Some(link) = self.links.0.get_mut(&link) {
                    link.posted(result.is_ok(), &mut self.out);
                }
            }
            Sender::Dial(end) => {
                if let Err(error) = result {
                    self.dials.not_posted(end, error, now);
                }
            }
            Sender::Keep(outbound_id) => {
                match result {
                    Ok(()) => self.count_stored_upload(outbound_id),
                    Err(_) => self.count_failed_upload(outbound_id),
                }
                self.finish_upload(market, outbound_id);
            }
            Sender::Nobody => {}
        }
    }

    /// Removes an upload whose call has ended, and starts the next one for its box.
    fn finish_upload(&mut self, market: &MarketUrl, outbound_id: OutboundId) {
        let position = self
            .uploads
            .iter()
            .position(|upload| upload.outbound_id == outbound_id && upload.market.url == *market);
        if let Some(index) = position {
            let finished = self.uploads.remove(index);
            self.upload(market, finished.to);
        }
    }

    /// Handles a post that was found in one of our boxes.
    fn collected(&mut self, market: &MarketUrl, own: BoxName, post: Vec<u8>, now: Instant) {
        let Some(state) = self.places.get(market) else {
            return;
        };

        let serves = state.boxes.get(&own).and_then(|mailbox| mailbox.serves);
        match (Post::read(&post), serves) {
            (Ok(Post::Kept { .. }), Some(Serves::Peer(peer))) => {
                self.out.events.push_back(Event::Collected { peer, post });
            }
            (Ok(Post::Kept { .. }), Some(Serves::Counter)) if post.len() <= KEPT_SMALL_BYTES => {
                self.out
                    .events
                    .push_back(Event::CollectedAtCounter { post });
            }
            (Ok(Post::Frame(bytes)), serves) => {
                let Ok(frame) = Frame::read(&bytes) else {
                    return;
                };

                let way = Way {
                    market: state.access.clone(),
                    own,
                    theirs: frame.reply,
                };
                if let Some(frame) = self.links.receive(&way, frame, now, &mut self.out) {
                    self.without_link(&way, &frame, serves, now);
                }
            }
            _ => {}
        }
    }

    /// Handles a frame that belongs to no link: a call, the answer to one of ours, or a leftover.
    fn without_link(&mut self, way: &Way, frame: &Frame, serves: Option<Serves>, now: Instant) {
        let ends = [frame.to, frame.from];
        if frame.part == Part::Close {
            return self.dials.refused(way, frame.to);
        }

        if frame.part == Part::Opened
            && self.links.has_room()
            && let Some(outbound_id) = self.dials.answered(way, frame.to)
        {
            let link = BoxLink::new(way.clone(), ends, Stage::Stranger, now, &mut self.out);
            self.out.events.push_back(Event::LinkUp {
                link: link.number,
                outbound_id: Some(outbound_id),
            });
            self.links.0.insert(link.number, link);
            return;
        }

        if !self.take_reply_token(way, frame.part, now) {
            return;
        }

        let offered_ends = [self.fresh_end(), frame.from];
        let is_accepted = frame.part == Part::Open
            && serves.is_some_and(|serves| {
                self.links
                    .offer(way, offered_ends, serves, now, &mut self.out)
            });
        if !is_accepted {
            self.out
                .post(way, ends, Part::Close, Vec::new(), Sender::Nobody);
        }
    }

    /// Counts a frame without a link against the rate limit of our box, and returns whether it may
    /// be answered.
    fn take_reply_token(&mut self, way: &Way, part: Part, now: Instant) -> bool {
        let state = self.places.get_mut(&way.market.url);
        let Some(mailbox) = state.and_then(|state| state.boxes.get_mut(&way.own)) else {
            return false;
        };

        if part == Part::Open {
            mailbox.calls.take(now)
        } else {
            mailbox.strays.take(now)
        }
    }

    /// Does what is due, and returns when to come back at the latest.
    pub fn advance(&mut self, now: Instant) -> Instant {
        let Self {
            out,
            places,
            links,
            dials,
            ..
        } = self;
        dials.advance(now, out, |route, way| {
            let state = place(places, &route.market, now);
            way.market = state.access.clone();
            state.lend(&route.reply, now)
        });

        // A link that ends frees its box, and a box that goes ends its links.
        links.0.retain(|_, link| link.advance(now, out));
        let ways = links.0.values().map(|link| &link.way).chain(dials.ways());
        let used: HashSet<_> = ways.map(|way| way.own).collect();
        for state in places.values_mut() {
            let closed = state.sweep(&used, now, out);
            for link in links.on(|way| way.market == state.access && closed.contains(&way.own)) {
                link.close(out);
            }

            state.open_missing(now, out);
            if out.events.len() < EVENTS_WAITING {
                state.read(now, out);
            }
        }

        links.0.retain(|_, link| link.advance(now, out));
        places.retain(|_, state| !state.boxes.is_empty());

        // A failed dial lets the engine serve lent values, which an unread kept post may revoke.
        if !places.values().any(|state| state.is_collecting(now, out)) {
            dials.report(out);
        }
        out.wake.take().unwrap_or(now + SLEEP_MAX)
    }

    /// Ends every link, dial and read. Only the last posts remain.
    pub fn leave(&mut self) {
        self.dials = Dials::default();
        for link in self.links.0.values_mut() {
            link.close(&mut self.out);
        }
        for state in std::mem::take(&mut self.places).into_values() {
            state.leave(&mut self.out);
        }
    }

    fn fresh_end(&mut self) -> LinkEnd {
        let mut end = LinkEnd::NONE;
        self.rng.fill_bytes(&mut end.0);
        end
    }
}

/// The state of a market, which is created if there is none.
fn place<'a>(
    markets: &'a mut BTreeMap<MarketUrl, Place>,
    market: &MarketAccess,
    now: Instant,
) -> &'a mut Place {
    markets
        .entry(market.url.clone())
        .or_insert_with(|| Place::new(market.clone(), now))
}
