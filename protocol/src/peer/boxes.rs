//! The boxes of one relationship, through which two nodes that can't dial each other meet
//! (`docs/PROTOCOL.md` §27).
//!
//! We have a box at each of our markets, and at each that the peer's invitation named, since our
//! person saw those. We contact the peer only where both have one. So no profile, however late,
//! makes us contact another market.

use allod_crypto::{SecretKey, hmac16};
use serde::{Deserialize, Serialize};

use crate::{
    model::{
        limits::{MARKETS_MAX, PEER_BOXES_MAX},
        market::{BoxAddress, BoxName, BoxSecret, MarketAccess, MarketUrl},
        time::Timestamp,
    },
    peer::markets::{self, Market},
    step::{
        effect::{Effect, Errand, OwnBox, Route, Serves},
        tx::Tx,
    },
    wire::extras::BoxList,
};

/// Part of a relationship's row.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Boxes {
    /// The boxes in the peer's newest profile.
    pub(crate) theirs: Vec<BoxAddress>,
    /// The markets that its invitation named and that are not ours. They serve this relationship
    /// alone.
    named: Vec<MarketUrl>,
    /// It stays set, so that a laptop that moves between networks opens no new boxes.
    pub(crate) is_needed: bool,
    /// Where ours are open, in ascending order. The access is kept so that a box is closed through
    /// its proxy too.
    pub(crate) own: Vec<MarketAccess>,
    /// The peer's newest profile of us lists other boxes.
    pub(crate) is_untold: bool,
}

/// What a relationship needs its boxes for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Usage {
    /// It has ended, and needs none.
    Settled,
    Open,
    /// The peer may leave a revocation in any box that it was ever told, also at a market that we
    /// have removed.
    HoldingLoans,
}

impl Boxes {
    /// Allows the markets of an invitation that our person accepted. The oldest allowed ones make
    /// room.
    pub(crate) fn allow(&mut self, markets: &[MarketUrl]) {
        self.named.retain(|url| !markets.contains(url));
        self.named.splice(..0, markets.iter().cloned());
        self.named.truncate(MARKETS_MAX);
    }

    /// Notes that the two sides need boxes, unless there is no market to have them at.
    pub(crate) fn need(&mut self, ours: &[Market]) {
        self.is_needed |= !ours.is_empty() || !self.named.is_empty();
    }

    /// Decides where our boxes are.
    pub(crate) fn place(&mut self, ours: &[Market], usage: Usage) {
        // A market that became ours goes when our person removes it.
        self.named
            .retain(|url| ours.iter().all(|market| market.url != *url));

        let mut own = Vec::new();
        if self.is_needed && usage != Usage::Settled {
            let urls = ours.iter().map(|market| &market.url).chain(&self.named);
            own.extend(urls.map(|url| markets::access(ours, url)));
        }
        if usage == Usage::HoldingLoans {
            own.extend(self.at_former_markets(ours).cloned());
            own.truncate(PEER_BOXES_MAX);
        }

        own.sort();
        self.is_untold |= !own
            .iter()
            .map(|at| &at.url)
            .eq(self.own.iter().map(|at| &at.url));
        self.own = own;
    }

    /// Our boxes at markets that we no longer use otherwise.
    pub(crate) fn at_former_markets<'a>(
        &'a self,
        ours: &'a [Market],
    ) -> impl Iterator<Item = &'a MarketAccess> {
        self.own.iter().filter(|at| {
            !self.named.contains(&at.url) && ours.iter().all(|market| market.url != at.url)
        })
    }

    /// How we contact a market, if we have a box there.
    pub(crate) fn access_to(&self, market: &MarketUrl) -> Option<&MarketAccess> {
        self.own.iter().find(|at| at.url == *market)
    }

    /// Our boxes, as a profile lists them.
    pub(crate) fn list(&self, seed: &SecretKey) -> Option<BoxList> {
        (!self.own.is_empty()).then(|| BoxList(addresses(seed, &self.own)))
    }

    /// The peer's boxes at the markets where we have one too.
    pub fn shared(&self) -> impl Iterator<Item = (MarketAccess, BoxName)> {
        self.theirs
            .iter()
            .filter_map(|its| Some((self.access_to(&its.market)?.clone(), its.name)))
    }

    /// Whether the peer can be called through a market.
    #[must_use]
    pub fn is_shared(&self) -> bool {
        self.shared().next().is_some()
    }
}

/// The seed of our boxes in one relationship, from its live seed.
#[must_use]
pub fn seed(live_seed: &[u8; 32]) -> SecretKey {
    SecretKey::from_bytes(*live_seed).derive(b"allod/box-seed/1")
}

/// The slot of our kept messages for one peer. Only we and the market know it, so no stranger can
/// replace them.
#[must_use]
pub fn slot(seed: &SecretKey) -> [u8; 16] {
    hmac16(seed, &[b"allod/kept-slot/1"])
}

pub(crate) fn addresses(seed: &SecretKey, markets: &[MarketAccess]) -> Vec<BoxAddress> {
    let address = |at: &MarketAccess| BoxAddress {
        market: at.url.clone(),
        name: BoxSecret::at(seed, &at.url).name(),
    };
    markets.iter().map(address).collect()
}

/// Opens and closes a seed's boxes, so that they are at the markets of `now` and no longer at those
/// of `before`.
pub(crate) fn shift(
    tx: &mut Tx<'_>,
    seed: &SecretKey,
    serves: Serves,
    before: &[MarketAccess],
    now: &[MarketAccess],
) {
    let own = |at: &MarketAccess| OwnBox {
        market: at.clone(),
        secret: BoxSecret::at(seed, &at.url),
        serves,
    };
    for gone in before
        .iter()
        .filter(|was| now.iter().all(|at| at.url != was.url))
    {
        tx.effect(Effect::Market(Errand::Close(own(gone))));
    }

    for new in now.iter().filter(|at| !before.contains(at)) {
        tx.effect(Effect::Market(Errand::Open(own(new))));
    }
}

/// Ways to the boxes that an invitation names. Each has a fresh box for the answers, which links it
/// to nothing else.
pub(crate) fn routes_to(tx: &mut Tx<'_>, ours: &[Market], boxes: &[BoxAddress]) -> Vec<Route> {
    let route = |to: &BoxAddress| Route {
        market: markets::access(ours, &to.market),
        to: to.name,
        reply: BoxSecret::random(tx.rng),
    };
    boxes.iter().map(route).collect()
}

/// A box that the peer no longer lists.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct FormerBox {
    pub(crate) address: BoxAddress,
    pub(crate) replaced_at: Timestamp,
}
