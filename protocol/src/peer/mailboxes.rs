//! The mailboxes of one relationship, through which two nodes that can't dial each other meet
//! (`docs/protocol/reach.md` §27).
//!
//! We have a mailbox at each of our relays, and at each that the peer's invitation named, since our
//! person saw those. We contact the peer only where both have one. So no profile, however late,
//! makes us contact another relay.

use allod_crypto::{SecretKey, hmac16};
use serde::{Deserialize, Serialize};

use crate::{
    model::{
        limits::{PEER_MAILBOXES_MAX, RELAYS_MAX},
        relay::{MailboxAddress, MailboxName, MailboxSecret, RelayAccess, RelayUrl},
        sorting::CompactSort,
        time::Timestamp,
    },
    peer::{relays, relays::Relay},
    step::{
        effect::{Effect, MailboxAudience, OwnMailbox, RelayAction, RelayRoute},
        tx::Tx,
    },
    wire::extras::MailboxList,
};

/// The mailboxes of both sides of a relationship. It is part of the relationship's row.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RelationshipMailboxes {
    /// The mailboxes in the peer's newest profile.
    pub(crate) peer_mailboxes: Vec<MailboxAddress>,
    /// The relays that the peer's invitation named and that are not ours. They serve this
    /// relationship alone.
    invitation_relays: Vec<RelayUrl>,
    /// Whether the two sides need mailboxes. It stays set, so that a laptop that moves between
    /// networks opens no new mailboxes.
    pub(crate) is_needed: bool,
    /// The relays at which our mailboxes are open, in ascending order. The access is kept so that a
    /// mailbox is closed through its proxy too.
    pub(crate) own_relays: Vec<RelayAccess>,
    /// Whether the last profile that we sent lists other mailboxes than we have now.
    pub(crate) needs_announcing: bool,
}

/// What a relationship needs its mailboxes for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum MailboxNeed {
    /// It has ended, and needs none.
    Settled,
    /// It is open, and needs mailboxes at the relays that are in use.
    Open,
    /// We hold grants. The peer may leave a revocation in any mailbox that we ever announced, also
    /// at a relay that we have removed.
    HoldingGrants,
}

impl RelationshipMailboxes {
    /// Allows the relays of an invitation that our person accepted. Beyond the limit, the oldest
    /// allowed ones are dropped.
    pub(crate) fn allow_relays(&mut self, relays: &[RelayUrl]) {
        self.invitation_relays.retain(|url| !relays.contains(url));
        self.invitation_relays.splice(..0, relays.iter().cloned());
        self.invitation_relays.truncate(RELAYS_MAX);
    }

    /// Notes that the two sides need mailboxes, unless there is no relay to have them at.
    pub(crate) fn mark_needed(&mut self, our_relays: &[Relay]) {
        self.is_needed |= !our_relays.is_empty() || !self.invitation_relays.is_empty();
    }

    /// Recomputes the relays at which we have a mailbox for this relationship: ours and those of
    /// its invitation, and while we hold grants also the removed ones. If the list changes, it sets
    /// `needs_announcing`. It opens and closes nothing.
    pub(crate) fn update_own_relays(&mut self, our_relays: &[Relay], need: MailboxNeed) {
        // A relay that became ours goes when our person removes it.
        self.invitation_relays
            .retain(|url| our_relays.iter().all(|relay| relay.url != *url));

        let mut own = Vec::new();
        if self.is_needed && need != MailboxNeed::Settled {
            let urls = our_relays
                .iter()
                .map(|relay| &relay.url)
                .chain(&self.invitation_relays);
            own.extend(urls.map(|url| relays::access_for(our_relays, url)));
        }
        if need == MailboxNeed::HoldingGrants {
            own.extend(self.at_former_relays(our_relays).cloned());
            own.truncate(PEER_MAILBOXES_MAX);
        }

        own.compact_sort();
        let new_urls = own.iter().map(|access| &access.url);
        let old_urls = self.own_relays.iter().map(|access| &access.url);
        self.needs_announcing |= !new_urls.eq(old_urls);
        self.own_relays = own;
    }

    /// The relays at which we still have a mailbox for this relationship, although they are neither
    /// ours any more nor named by its invitation.
    pub(crate) fn at_former_relays<'a>(
        &'a self,
        our_relays: &'a [Relay],
    ) -> impl Iterator<Item = &'a RelayAccess> {
        self.own_relays.iter().filter(|access| {
            !self.invitation_relays.contains(&access.url)
                && our_relays.iter().all(|relay| relay.url != access.url)
        })
    }

    /// How we contact a relay, if we have a mailbox there.
    pub(crate) fn access_to(&self, relay: &RelayUrl) -> Option<&RelayAccess> {
        self.own_relays.iter().find(|access| access.url == *relay)
    }

    /// The addresses of our mailboxes, which derive from `seed`, as a profile lists them. `None` if
    /// we have none.
    pub(crate) fn to_mailbox_list(&self, seed: &SecretKey) -> Option<MailboxList> {
        (!self.own_relays.is_empty()).then(|| MailboxList(derive_addresses(seed, &self.own_relays)))
    }

    /// The peer's mailboxes at the relays where we have one too.
    pub fn shared_mailboxes(&self) -> impl Iterator<Item = (RelayAccess, MailboxName)> {
        self.peer_mailboxes.iter().filter_map(|address| {
            let access = self.access_to(&address.relay)?;
            Some((access.clone(), address.name))
        })
    }

    /// The relays at which both sides have a mailbox.
    pub(crate) fn shared_relays(&self) -> Vec<RelayUrl> {
        self.shared_mailboxes()
            .map(|(relay, _)| relay.url)
            .collect()
    }

    /// Whether the peer can be called through a relay.
    #[must_use]
    pub fn has_shared_relay(&self) -> bool {
        self.shared_mailboxes().next().is_some()
    }
}

/// The seed of our mailboxes in one relationship, from its live seed.
#[must_use]
pub fn derive_seed(live_seed: &[u8; 32]) -> SecretKey {
    SecretKey::from_bytes(*live_seed).derive(b"allod/box-seed/1")
}

/// The slot in a peer's mailbox under which a relay stores our message, so that a newer one
/// replaces it. Only we and the relay know the slot, so no stranger can replace the message.
#[must_use]
pub fn derive_slot(seed: &SecretKey) -> [u8; 16] {
    hmac16(seed, &[b"allod/kept-slot/1"])
}

/// The address of a seed's mailbox at each of these relays.
pub(crate) fn derive_addresses(seed: &SecretKey, relays: &[RelayAccess]) -> Vec<MailboxAddress> {
    let address = |access: &RelayAccess| MailboxAddress {
        relay: access.url.clone(),
        name: MailboxSecret::derive(seed, &access.url).name(),
    };
    relays.iter().map(address).collect()
}

/// A seed's mailbox at each of these relays.
pub(crate) fn derive_own(
    seed: &SecretKey,
    serves: MailboxAudience,
    relays: &[RelayAccess],
) -> Vec<OwnMailbox> {
    relays
        .iter()
        .map(|access| derive_one(seed, serves, access))
        .collect()
}

fn derive_one(seed: &SecretKey, serves: MailboxAudience, relay: &RelayAccess) -> OwnMailbox {
    OwnMailbox {
        relay: relay.clone(),
        secret: MailboxSecret::derive(seed, &relay.url),
        audience: serves,
    }
}

/// Opens and closes a seed's mailboxes, so that they are at the `new` relays and no longer at the
/// `old` ones.
pub(crate) fn move_mailboxes(
    tx: &mut Tx<'_>,
    seed: &SecretKey,
    serves: MailboxAudience,
    old: &[RelayAccess],
    new: &[RelayAccess],
) {
    let own_mailbox = |access| derive_one(seed, serves, access);
    for access in old {
        if !new.iter().any(|other| other.url == access.url) {
            tx.push_effect(Effect::Relay(RelayAction::Close(own_mailbox(access))));
        }
    }

    // A mailbox is also opened again if only the way to contact its relay has changed.
    for access in new {
        if !old.contains(access) {
            tx.push_effect(Effect::Relay(RelayAction::Open(own_mailbox(access))));
        }
    }
}

/// Routes to the mailboxes that an invitation names. Each has a fresh mailbox for the answers,
/// which links it to nothing else.
pub(crate) fn routes_to(
    tx: &mut Tx<'_>,
    our_relays: &[Relay],
    mailboxes: &[MailboxAddress],
) -> Vec<RelayRoute> {
    mailboxes
        .iter()
        .map(|address| RelayRoute {
            relay: relays::access_for(our_relays, &address.relay),
            to: address.name,
            reply: MailboxSecret::random(tx.rng),
            passes: Vec::new(),
        })
        .collect()
}

/// A mailbox that the peer no longer lists.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct FormerMailbox {
    pub(crate) address: MailboxAddress,
    pub(crate) replaced_at: Timestamp,
}
