//! The boxes at which a peer is reached beside its own (`docs/protocol/reach.md` §27.2).
//!
//! A company's counter answers where its box for us is lost or was never opened. Its former boxes
//! get our revocations, since whoever named the present ones may be a thief. Neither kind makes us
//! contact a market that our person has not accepted.

use crate::{
    model::{
        limits::{FORMER_BOXES_MAX, FORMER_BOXES_RETENTION, MARKETS_MAX},
        market::{BoxAddress, BoxName, BoxSecret, MarketAccess, MarketUrl},
        refusal::Refusal,
        time::Timestamp,
    },
    peer::{boxes::FormerBox, markets, pairing::invitation_boxes, relationship::Relationship},
    step::{
        effect::MarketRoute,
        store::StoreResult,
        task::Task,
        tx::{Note, StepResult, Tx},
    },
    wire::extras::{CounterList, Extras, LiveKey},
};

impl Relationship {
    /// Replaces the list of the peer's market boxes. Those that drop out are remembered for a while
    /// if we share their market, so that they still get our recalls.
    pub(crate) fn replace_their_boxes(&mut self, boxes: Vec<BoxAddress>, now: Timestamp) {
        let old = std::mem::replace(&mut self.boxes.peer_boxes, boxes);
        let current = &self.boxes.peer_boxes;
        self.their_former_boxes.retain(|former| {
            now.since(former.replaced_at) < FORMER_BOXES_RETENTION
                && !current.contains(&former.address)
        });

        for address in old {
            if !current.contains(&address) && self.boxes.access_to(&address.market).is_some() {
                self.their_former_boxes.push(FormerBox {
                    address,
                    replaced_at: now,
                });
            }
        }
        // The oldest stay, so that a thief can't push out the owner's.
        self.their_former_boxes.truncate(FORMER_BOXES_MAX);
    }

    /// Adds the extras that locate and identify this home: its boxes, its counter's boxes and its
    /// live key.
    pub(crate) fn add_home_extras(&self, tx: &Tx<'_>, extras: Extras) -> StoreResult<Extras> {
        let live = LiveKey(self.live_identity().public().to_bytes());
        let counter_boxes = self.own_counter(tx)?;
        let counter = (!counter_boxes.is_empty()).then_some(CounterList(counter_boxes));
        Ok(extras
            .with_optional(self.box_list())
            .with_optional(counter)
            .with(&live))
    }

    /// The name of the first market box of our counter, or `None` if this peer gets no list of
    /// them. Comparing it with `announced_counter` shows whether the peer needs a new profile.
    pub(crate) fn counter_to_announce(&self, tx: &Tx<'_>) -> StoreResult<Option<BoxName>> {
        Ok(self.own_counter(tx)?.first().map(|address| address.name))
    }

    /// The boxes of our counter, if this relationship uses boxes at all.
    fn own_counter(&self, tx: &Tx<'_>) -> StoreResult<Vec<BoxAddress>> {
        if self.boxes.own_markets.is_empty() {
            Ok(Vec::new())
        } else {
            invitation_boxes::counter_boxes(tx)
        }
    }

    /// The routes to the peer's own boxes.
    pub(crate) fn routes(&self) -> Vec<MarketRoute> {
        self.boxes
            .shared_boxes()
            .map(|(market, to)| self.route_to(market, to))
            .collect()
    }

    /// A route to a box. The answers come to our box at the same market.
    pub(crate) fn route_to(&self, market: MarketAccess, to: BoxName) -> MarketRoute {
        MarketRoute {
            reply: BoxSecret::derive(&self.box_seed(), &market.url),
            passes: self.passes_at(&market.url),
            market,
            to,
        }
    }

    /// The boxes of the peer's counter, at most one for each of the markets where we have a box.
    fn shared_counter_boxes(&self) -> impl Iterator<Item = (MarketAccess, BoxName)> {
        self.boxes.own_markets.iter().filter_map(|market| {
            let mut candidates = self.listed_counter.iter().chain(&self.their_counter);
            let counter = candidates.find(|counter| counter.market == market.url)?;
            Some((market.clone(), counter.name))
        })
    }

    /// The routes to the peer's counter.
    pub(crate) fn counter_routes(&self) -> Vec<MarketRoute> {
        self.shared_counter_boxes()
            .map(|(market, to)| self.route_to(market, to))
            .collect()
    }

    /// The routes to the peer's counter at those markets where we know no box that the peer has for
    /// this relationship.
    pub(crate) fn counter_routes_without_peer_box(&self) -> Vec<MarketRoute> {
        let mut routes = self.counter_routes();
        routes.retain(|route| {
            self.boxes
                .peer_boxes
                .iter()
                .all(|address| address.market != route.market.url)
        });
        routes
    }

    /// All boxes that get our recalls. The counter is always among them, since the peer's own boxes
    /// change when it restores a backup, and this copy of our home may not have heard of that.
    pub(crate) fn recall_boxes(&self, now: Timestamp) -> Vec<(MarketAccess, BoxName)> {
        let mut boxes: Vec<_> = self.boxes.shared_boxes().collect();
        boxes.extend(self.shared_counter_boxes());
        for former in &self.their_former_boxes {
            if now.since(former.replaced_at) < FORMER_BOXES_RETENTION
                && let Some(market) = self.boxes.access_to(&former.address.market)
            {
                boxes.push((market.clone(), former.address.name));
            }
        }
        boxes
    }

    /// The markets of [`Self::recall_boxes`], each once and in ascending order.
    pub(crate) fn recall_markets(&self, now: Timestamp) -> Vec<MarketUrl> {
        let boxes = self.recall_boxes(now);
        let mut markets = Vec::from_iter(boxes.into_iter().map(|(market, _)| market.url));
        markets.sort();
        markets.dedup();
        markets
    }

    /// The markets at which the peer has a box, by its profile or its domain's file, and at which
    /// we have none. Our person has to accept them before we contact them.
    pub(crate) fn unaccepted_markets(&self) -> Vec<MarketUrl> {
        let listed = if self.boxes.is_needed {
            self.listed_counter.as_slice()
        } else {
            &[]
        };
        let mut markets: Vec<MarketUrl> = self
            .boxes
            .peer_boxes
            .iter()
            .chain(listed)
            .map(|address| address.market.clone())
            .collect();
        markets.retain(|url| self.boxes.access_to(url).is_none());
        markets.sort();
        markets.dedup();
        markets
    }
}

/// Lets one relationship use markets that the peer has named. Our person must have seen their
/// addresses.
///
/// # Errors
/// [`Refusal::NoSuchMarket`] for a market that is not among the peer's `unaccepted_markets`.
#[derive(Debug)]
pub struct FollowMarkets {
    /// The peer's petname.
    pub peer: String,
    /// Only the first [`MARKETS_MAX`] count.
    pub markets: Vec<MarketUrl>,
}

impl Task for FollowMarkets {
    type Output = ();
    const MAY_USE_RESERVE: bool = true;
    const AWAITS_DELIVERY: bool = false;

    fn run(mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        let mut peer = Relationship::resolve(tx, &self.peer)?;
        let offered = peer.unaccepted_markets();
        if let Some(other) = self.markets.iter().find(|url| !offered.contains(url)) {
            return Err(Refusal::NoSuchMarket {
                market: other.to_string(),
            }
            .into());
        }

        self.markets.truncate(MARKETS_MAX);
        let mut boxes = peer.boxes.clone();
        boxes.allow_markets(&self.markets);
        boxes.mark_needed(&markets::load_ours(tx)?);
        peer.set_boxes(tx, boxes);

        tx.note(Note::ProfileChanged);
        tx.note(Note::RecallChanged(peer.id));
        Ok(())
    }
}
