//! The boxes of one relationship, through which two nodes that can't dial each other meet
//! (`docs/protocol/reach.md` §27).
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
        effect::{BoxAudience, Effect, MarketAction, MarketRoute, OwnBox},
        tx::Tx,
    },
    wire::extras::BoxList,
};

/// The boxes of both sides of a relationship. It is part of the relationship's row.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RelationshipBoxes {
    /// The boxes in the peer's newest profile.
    pub(crate) peer_boxes: Vec<BoxAddress>,
    /// The markets that the peer's invitation named and that are not ours. They serve this
    /// relationship alone.
    invitation_markets: Vec<MarketUrl>,
    /// Whether the two sides need boxes. It stays set, so that a laptop that moves between networks
    /// opens no new boxes.
    pub(crate) is_needed: bool,
    /// The markets at which our boxes are open, in ascending order. The access is kept so that a
    /// box is closed through its proxy too.
    pub(crate) own_markets: Vec<MarketAccess>,
    /// Whether the last profile that we sent lists other boxes than we have now.
    pub(crate) needs_announcing: bool,
}

/// What a relationship needs its boxes for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum BoxNeed {
    /// It has ended, and needs none.
    Settled,
    /// It is open, and needs boxes at the markets that are in use.
    Open,
    /// We hold grants. The peer may leave a revocation in any box that we ever announced, also at a
    /// market that we have removed.
    HoldingGrants,
}

impl RelationshipBoxes {
    /// Allows the markets of an invitation that our person accepted. Beyond the limit, the oldest
    /// allowed ones are dropped.
    pub(crate) fn allow_markets(&mut self, markets: &[MarketUrl]) {
        self.invitation_markets.retain(|url| !markets.contains(url));
        self.invitation_markets.splice(..0, markets.iter().cloned());
        self.invitation_markets.truncate(MARKETS_MAX);
    }

    /// Notes that the two sides need boxes, unless there is no market to have them at.
    pub(crate) fn mark_needed(&mut self, our_markets: &[Market]) {
        self.is_needed |= !our_markets.is_empty() || !self.invitation_markets.is_empty();
    }

    /// Recomputes the markets at which we have a box for this relationship: ours and those of its
    /// invitation, and while we hold grants also the removed ones. If the list changes, it sets
    /// `needs_announcing`. It opens and closes nothing.
    pub(crate) fn update_own_markets(&mut self, our_markets: &[Market], need: BoxNeed) {
        // A market that became ours goes when our person removes it.
        self.invitation_markets
            .retain(|url| our_markets.iter().all(|market| market.url != *url));

        let mut own = Vec::new();
        if self.is_needed && need != BoxNeed::Settled {
            let urls = our_markets
                .iter()
                .map(|market| &market.url)
                .chain(&self.invitation_markets);
            own.extend(urls.map(|url| markets::access_for(our_markets, url)));
        }
        if need == BoxNeed::HoldingGrants {
            own.extend(self.at_former_markets(our_markets).cloned());
            own.truncate(PEER_BOXES_MAX);
        }

        own.sort();
        let new_urls = own.iter().map(|access| &access.url);
        let old_urls = self.own_markets.iter().map(|access| &access.url);
        self.needs_announcing |= !new_urls.eq(old_urls);
        self.own_markets = own;
    }

    /// The markets at which we still have a box for this relationship, although they are neither
    /// ours any more nor named by its invitation.
    pub(crate) fn at_former_markets<'a>(
        &'a self,
        our_markets: &'a [Market],
    ) -> impl Iterator<Item = &'a MarketAccess> {
        self.own_markets.iter().filter(|access| {
            !self.invitation_markets.contains(&access.url)
                && our_markets.iter().all(|market| market.url != access.url)
        })
    }

    /// How we contact a market, if we have a box there.
    pub(crate) fn access_to(&self, market: &MarketUrl) -> Option<&MarketAccess> {
        self.own_markets.iter().find(|access| access.url == *market)
    }

    /// The addresses of our boxes, which derive from `seed`, as a profile lists them. `None` if we
    /// have none.
    pub(crate) fn to_box_list(&self, seed: &SecretKey) -> Option<BoxList> {
        (!self.own_markets.is_empty()).then(|| BoxList(derive_addresses(seed, &self.own_markets)))
    }

    /// The peer's boxes at the markets where we have one too.
    pub fn shared_boxes(&self) -> impl Iterator<Item = (MarketAccess, BoxName)> {
        self.peer_boxes.iter().filter_map(|address| {
            let access = self.access_to(&address.market)?;
            Some((access.clone(), address.name))
        })
    }

    /// The markets at which both sides have a box.
    pub(crate) fn shared_markets(&self) -> Vec<MarketUrl> {
        self.shared_boxes().map(|(market, _)| market.url).collect()
    }

    /// Whether the peer can be called through a market.
    #[must_use]
    pub fn has_shared_market(&self) -> bool {
        self.shared_boxes().next().is_some()
    }
}

/// The seed of our boxes in one relationship, from its live seed.
#[must_use]
pub fn derive_seed(live_seed: &[u8; 32]) -> SecretKey {
    SecretKey::from_bytes(*live_seed).derive(b"allod/box-seed/1")
}

/// The slot in a peer's box under which a market stores our message, so that a newer one replaces
/// it. Only we and the market know the slot, so no stranger can replace the message.
#[must_use]
pub fn derive_slot(seed: &SecretKey) -> [u8; 16] {
    hmac16(seed, &[b"allod/kept-slot/1"])
}

/// The address of a seed's box at each of these markets.
pub(crate) fn derive_addresses(seed: &SecretKey, markets: &[MarketAccess]) -> Vec<BoxAddress> {
    let address = |access: &MarketAccess| BoxAddress {
        market: access.url.clone(),
        name: BoxSecret::derive(seed, &access.url).name(),
    };
    markets.iter().map(address).collect()
}

/// Opens and closes a seed's boxes, so that they are at the `new` markets and no longer at the
/// `old` ones.
pub(crate) fn move_boxes(
    tx: &mut Tx<'_>,
    seed: &SecretKey,
    serves: BoxAudience,
    old: &[MarketAccess],
    new: &[MarketAccess],
) {
    let own_box = |access: &MarketAccess| OwnBox {
        market: access.clone(),
        secret: BoxSecret::derive(seed, &access.url),
        audience: serves,
    };

    for access in old {
        if !new.iter().any(|other| other.url == access.url) {
            tx.push_effect(Effect::Market(MarketAction::Close(own_box(access))));
        }
    }

    // A box is also opened again if only the way to contact its market has changed.
    for access in new {
        if !old.contains(access) {
            tx.push_effect(Effect::Market(MarketAction::Open(own_box(access))));
        }
    }
}

/// Routes to the boxes that an invitation names. Each has a fresh box for the answers, which links
/// it to nothing else.
pub(crate) fn routes_to(
    tx: &mut Tx<'_>,
    our_markets: &[Market],
    boxes: &[BoxAddress],
) -> Vec<MarketRoute> {
    boxes
        .iter()
        .map(|address| MarketRoute {
            market: markets::access_for(our_markets, &address.market),
            to: address.name,
            reply: BoxSecret::random(tx.rng),
            passes: Vec::new(),
        })
        .collect()
}

/// A box that the peer no longer lists.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct FormerBox {
    pub(crate) address: BoxAddress,
    pub(crate) replaced_at: Timestamp,
}
