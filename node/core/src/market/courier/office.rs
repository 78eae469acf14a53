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
    dials::Dials,
    limits::{EVENTS_WAITING, ITEMS_MAX},
    link::{BoxLink, Stage},
    links::Links,
    place::{Lost, Place},
    work::{Call, Order, Outcome, Output, Sender, Way},
};
use crate::{market::client::MarketError, system::Instant};

const SLEEP_MAX: Duration = Duration::from_secs(3_600);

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

    pub fn order(&mut self, order: Order, now: Instant) {
        match order {
            Order::Errand(errand) => self.errand(errand, now),
            Order::Command(command) => self.links.command(command, now, &mut self.out),
            Order::Dialled { outbound_id, is_up } => self.dials.dialled(outbound_id, is_up, now),
            Order::NetworkChanged => {
                self.places
                    .values_mut()
                    .for_each(|place| place.start_over(now, &mut self.out));
                self.links.on(|_| true).for_each(|link| link.doubt(now));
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
                self.dials
                    .start(outbound_id, !addresses.is_empty(), routes, now);
            }
            Errand::Open(OwnBox {
                market,
                secret,
                serves,
            }) => {
                let place = place(&mut self.places, &market, now);
                if place.access != market {
                    // Nothing more may go the old way, which may be the one without a proxy.
                    self.links
                        .on(|way| way.market.url == market.url)
                        .for_each(|link| link.cut(&mut self.out));
                    self.dials.lost(&market.url, now);
                    place.access = market;
                    place.start_over(now, &mut self.out);
                }
                place.open(&secret, serves, now, &mut self.out);
            }
            Errand::Close(OwnBox { market, secret, .. }) => {
                self.dials.box_closed(&market.url, secret.name());
                place(&mut self.places, &market, now).close(&secret, now);
            }
            Errand::Keep {
                outbound_id, boxes, ..
            } if boxes.is_empty() => {
                self.out.events.push_back(Event::Failed { outbound_id });
            }
            Errand::Keep {
                outbound_id,
                boxes,
                post,
            } => {
                self.keeping.insert(outbound_id, boxes.len());
                let slot = if let Ok(Post::Kept { slot, .. }) = Post::read(&post) {
                    Some(slot)
                } else {
                    None
                };
                for (market, to) in boxes {
                    let is_replaced = |older: &mut Upload| {
                        older.is_for(&market.url, to)
                            && older.slot == slot
                            && older.waiting.is_some()
                    };
                    for older in Vec::from_iter(self.uploads.extract_if(.., is_replaced)) {
                        self.kept(older.outbound_id, false);
                    }

                    self.uploads.push(Upload {
                        outbound_id,
                        market: market.clone(),
                        to,
                        slot,
                        waiting: Some(post.clone()),
                    });
                    self.upload(&market.url, to);
                }
            }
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

    /// Tells the engine of the first market that stored a kept post, or that none did.
    fn kept(&mut self, outbound_id: OutboundId, is_stored: bool) {
        match self.keeping.remove(&outbound_id) {
            None => {}
            Some(_) if is_stored => self.out.events.push_back(Event::Stored { outbound_id }),
            Some(1) => self.out.events.push_back(Event::Failed { outbound_id }),
            Some(left) => self.keeping.extend([(outbound_id, left - 1)]),
        }
    }

    pub fn outcome(&mut self, market: &MarketUrl, outcome: Outcome, now: Instant) {
        match (outcome, self.places.get_mut(market)) {
            (Outcome::Posted { sender, posted }, _) => self.posted(market, sender, &posted, now),
            (Outcome::Opened { name, opened }, Some(place)) => {
                place.opened(name, &opened, now, &mut self.out)
            }
            (Outcome::Read { number, mail }, Some(place)) => {
                match place.was_read(number, mail, now, &mut self.out) {
                    Ok(pages) => {
                        let items = pages
                            .iter()
                            .flat_map(|(name, items)| items.iter().map(move |item| (*name, item)));
                        for (name, post) in items
                            .take(ITEMS_MAX)
                            .filter_map(|(name, item)| Some((name, item.bytes()?)))
                        {
                            self.collected(market, name, post, now);
                        }
                    }
                    Err(Lost) => {
                        tracing::debug!("a market does not answer");
                        self.links
                            .on(|way| way.market.url == *market)
                            .for_each(|link| link.cut(&mut self.out));
                        self.dials.lost(market, now);
                    }
                }
            }
            (Outcome::Closed, _) | (_, None) => {}
        }
    }

    fn posted(
        &mut self,
        market: &MarketUrl,
        sender: Sender,
        posted: &Result<(), MarketError>,
        now: Instant,
    ) {
        match (sender, posted) {
            (Sender::Link(link), _) => {
                self.links
                    .0
                    .get_mut(&link)
                    .into_iter()
                    .for_each(|link| link.posted(posted.is_ok(), &mut self.out));
            }
            (Sender::Dial(end), Err(error)) => self.dials.not_posted(end, error, now),
            (Sender::Keep(outbound_id), _) => {
                self.kept(outbound_id, posted.is_ok());
                let is_this = |upload: &Upload| {
                    upload.outbound_id == outbound_id && upload.market.url == *market
                };
                if let Some(index) = self.uploads.iter().position(is_this) {
                    let done = self.uploads.remove(index);
                    self.upload(market, done.to);
                }
            }
            (Sender::Dial(_) | Sender::Nobody, _) => {}
        }
    }

    fn collected(&mut self, market: &MarketUrl, own: BoxName, post: Vec<u8>, now: Instant) {
        let Some(place) = self.places.get(market) else {
            return;
        };
        match (
            Post::read(&post),
            place.boxes.get(&own).and_then(|mailbox| mailbox.serves),
        ) {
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
                    market: place.access.clone(),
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

    /// Takes a frame that belongs to no link: a call, the answer to one of ours, or a leftover.
    fn without_link(&mut self, way: &Way, frame: &Frame, serves: Option<Serves>, now: Instant) {
        if frame.part == Part::Close {
            return self.dials.refused(way, frame.to);
        }

        if frame.part == Part::Opened
            && self.links.has_room()
            && let Some(outbound_id) = self.dials.answered(way, frame.to)
        {
            let link = BoxLink::new(
                way.clone(),
                [frame.to, frame.from],
                Stage::Stranger,
                now,
                &mut self.out,
            );
            self.out.events.push_back(Event::LinkUp {
                link: link.number,
                outbound_id: Some(outbound_id),
            });
            self.links.0.insert(link.number, link);
            return;
        }

        let mailbox = self
            .places
            .get_mut(&way.market.url)
            .and_then(|place| place.boxes.get_mut(&way.own));
        let bucket = mailbox.map(|mailbox| {
            if frame.part == Part::Open {
                &mut mailbox.calls
            } else {
                &mut mailbox.strays
            }
        });
        if !bucket.is_some_and(|bucket| bucket.take(now)) {
            return;
        }

        let ends = [self.fresh_end(), frame.from];
        let called = if frame.part == Part::Open {
            serves
        } else {
            None
        };
        if !called.is_some_and(|serves| self.links.offer(way, ends, serves, now, &mut self.out)) {
            self.out.post(
                way,
                [frame.to, frame.from],
                Part::Close,
                Vec::new(),
                Sender::Nobody,
            );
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
            let place = place(places, &route.market, now);
            way.market = place.access.clone();
            place.lend(&route.reply, now)
        });

        // A link that ends frees its box, and a box that goes ends its links.
        links.0.retain(|_, link| link.advance(now, out));
        let ways = links.0.values().map(|link| &link.way).chain(dials.ways());
        let used: HashSet<_> = ways.map(|way| way.own).collect();
        for place in places.values_mut() {
            let spent = place.sweep(&used, now, out);
            links
                .on(|way| way.market == place.access && spent.contains(&way.own))
                .for_each(|link| link.close(out));
            place.open_missing(now, out);
            if out.events.len() < EVENTS_WAITING {
                place.read(now, out);
            }
        }

        links.0.retain(|_, link| link.advance(now, out));
        places.retain(|_, place| !place.boxes.is_empty());
        // A failed dial lets the engine serve lent values, which a kept post may have taken back.
        if !places.values().any(|place| place.is_collecting(now, out)) {
            dials.report(out);
        }
        out.wake.take().unwrap_or(now + SLEEP_MAX)
    }

    /// Ends every link, dial and read. Only the last posts remain.
    pub fn leave(&mut self) {
        self.dials = Dials::default();
        self.links
            .on(|_| true)
            .for_each(|link| link.close(&mut self.out));
        std::mem::take(&mut self.places)
            .into_values()
            .for_each(|place| place.leave(&mut self.out));
    }

    fn fresh_end(&mut self) -> LinkEnd {
        let mut end = LinkEnd::NONE;
        self.rng.fill_bytes(&mut end.0);
        end
    }
}

fn place<'a>(
    places: &'a mut BTreeMap<MarketUrl, Place>,
    market: &MarketAccess,
    now: Instant,
) -> &'a mut Place {
    places
        .entry(market.url.clone())
        .or_insert_with(|| Place::new(market.clone(), now))
}
