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

/// The boxes of both sides of a relationship. It is part of the relationship's row.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Boxes {
    /// The boxes in the peer's newest profile.
    pub(crate) theirs: Vec<BoxAddress>,
    /// The markets that its invitation named and that are not ours. They serve this relationship
    /// alone.
    named: Vec<MarketUrl>,
    /// Whether the two sides need boxes. It stays set, so that a laptop that moves between networks
    /// opens no new boxes.
    pub(crate) is_needed: bool,
    /// Where ours are open, in ascending order. The access is kept so that a box is closed through
    /// its proxy too.
    pub(crate) own: Vec<MarketAccess>,
    /// Whether the last profile that we sent lists other boxes than we have now.
    pub(crate) is_untold: bool,
}

/// What a relationship needs its boxes for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Usage {
    /// It has ended, and needs none.
    Settled,
    /// It is open, and needs boxes at the markets that are in use.
    Open,
    /// We hold grants. The peer may leave a revocation in any box that we ever announced, also at a
    /// market that we have removed.
    HoldingLoans,
}

impl Boxes {
    /// Allows the markets of an invitation that our person accepted. Beyond the limit, the oldest
    /// allowed ones are dropped.
    pub(crate) fn allow(&mut self, markets: &[MarketUrl]) {
        self.named.retain(|url| !markets.contains(url));
        self.named.splice(..0, markets.iter().cloned());
        self.named.truncate(MARKETS_MAX);
    }

    /// Notes that the two sides need boxes, unless there is no market to have them at.
    pub(crate) fn need(&mut self, our_markets: &[Market]) {
        self.is_needed |= !our_markets.is_empty() || !self.named.is_empty();
    }

    /// Decides at which markets we have a box, and notes if the peer has to learn of a change.
    pub(crate) fn place(&mut self, our_markets: &[Market], need: Usage) {
        // A market that became ours goes when our person removes it.
        self.named
            .retain(|url| our_markets.iter().all(|market| market.url != *url));

        let mut own = Vec::new();
        if self.is_needed && need != Usage::Settled {
            let urls = our_markets
                .iter()
                .map(|market| &market.url)
                .chain(&self.named);
            own.extend(urls.map(|url| markets::access(our_markets, url)));
        }
        if need == Usage::HoldingLoans {
            own.extend(self.at_former_markets(our_markets).cloned());
            own.truncate(PEER_BOXES_MAX);
        }

        own.sort();
        let new_urls = own.iter().map(|access| &access.url);
        let old_urls = self.own.iter().map(|access| &access.url);
        self.is_untold |= !new_urls.eq(old_urls);
        self.own = own;
    }

    /// Our boxes at markets that we no longer use otherwise.
    pub(crate) fn at_former_markets<'a>(
        &'a self,
        our_markets: &'a [Market],
    ) -> impl Iterator<Item = &'a MarketAccess> {
        self.own.iter().filter(|access| {
            !self.named.contains(&access.url)
                && our_markets.iter().all(|market| market.url != access.url)
        })
    }

    /// How we contact a market, if we have a box there.
    pub(crate) fn access_to(&self, market: &MarketUrl) -> Option<&MarketAccess> {
        self.own.iter().find(|access| access.url == *market)
    }

    /// Our boxes, as a profile lists them.
    pub(crate) fn list(&self, seed: &SecretKey) -> Option<BoxList> {
        (!self.own.is_empty()).then(|| BoxList(addresses(seed, &self.own)))
    }

    /// The peer's boxes at the markets where we have one too.
    pub fn shared(&self) -> impl Iterator<Item = (MarketAccess, BoxName)> {
        self.theirs.iter().filter_map(|address| {
            let access = self.access_to(&address.market)?;
            Some((access.clone(), address.name))
        })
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

/// The address of a seed's box at each of these markets.
pub(crate) fn addresses(seed: &SecretKey, markets: &[MarketAccess]) -> Vec<BoxAddress> {
    let address = |access: &MarketAccess| BoxAddress {
        market: access.url.clone(),
        name: BoxSecret::at(seed, &access.url).name(),
    };
    markets.iter().map(address).collect()
}

/// Opens and closes a seed's boxes, so that they are at the `new` markets and no longer at the
/// `old` ones.
pub(crate) fn shift(
    tx: &mut Tx<'_>,
    seed: &SecretKey,
    serves: Serves,
    old: &[MarketAccess],
    new: &[MarketAccess],
) {
    let own_box = |access: &MarketAccess| OwnBox {
        market: access.clone(),
        secret: BoxSecret::at(seed, &access.url),
        serves,
    };

    for access in old {
        if !new.iter().any(|other| other.url == access.url) {
            tx.effect(Effect::Market(Errand::Close(own_box(access))));
        }
    }

    // A box is also opened again if only the way to contact its market has changed.
    for access in new {
        if !old.contains(access) {
            tx.effect(Effect::Market(Errand::Open(own_box(access))));
        }
    }
}

/// Routes to the boxes that an invitation names. Each has a fresh box for the answers, which links
/// it to nothing else.
pub(crate) fn routes_to(
    tx: &mut Tx<'_>,
    our_markets: &[Market],
    boxes: &[BoxAddress],
) -> Vec<Route> {
    boxes
        .iter()
        .map(|address| Route {
            market: markets::access(our_markets, &address.market),
            to: address.name,
            reply: BoxSecret::random(tx.rng),
        })
        .collect()
}

/// A box that the peer no longer lists.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct FormerBox {
    pub(crate) address: BoxAddress,
    pub(crate) replaced_at: Timestamp,
}
