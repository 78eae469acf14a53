//! Which connections a relay carries, for the commands and the page.

use std::collections::{BTreeMap, BTreeSet};

use allod_api::{CodeJson, GrantJson, PeerJson, RelayJson};
use allod_protocol::model::relay::Category;

use crate::{Lang, Messages, plain};

/// The relays that we share with some peers but have not added ourselves, because an invitation
/// named them. Each comes with the names of those peers.
pub fn named_by_invitations(
    ours: &[RelayJson],
    peers: &[PeerJson],
) -> BTreeMap<String, Vec<String>> {
    let mut named: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for peer in peers {
        for relay in &peer.relays {
            if ours.iter().all(|own| own.relay != *relay) {
                named
                    .entry(relay.clone())
                    .or_default()
                    .push(peer.peer.clone());
            }
        }
    }
    named
}

/// Whether we sell on this relay's market.
pub fn sells_at(ours: &[RelayJson], relay: &str) -> bool {
    ours.iter()
        .any(|own| own.relay == relay && !own.sells.is_empty())
}

/// The names of the peers whom the removal of `relay` cuts off: it was the only one that we shared
/// with them, and we no longer share it. `before` and `after` list the peers before and after the
/// removal. The [`unheard`] are left out.
pub fn peers_cut_off(before: &[PeerJson], after: &[PeerJson], relay: &str) -> Vec<String> {
    let mut staying: BTreeSet<String> = peers_still_read(after, relay).into_iter().collect();
    staying.extend(unheard(after, relay));
    let alone = before
        .iter()
        .filter(|peer| matches!(peer.relays.as_slice(), [only] if only == relay));
    alone
        .map(|peer| peer.peer.clone())
        .filter(|name| !staying.contains(name))
        .collect()
}

/// The names of the peers with whom we still share `relay` after it was removed, because their
/// loans run. It leaves out the [`unheard`].
pub fn peers_still_read(peers: &[PeerJson], relay: &str) -> Vec<String> {
    let sharing = peers
        .iter()
        .filter(|peer| peer.relays.iter().any(|shared| shared == relay));
    sharing
        .filter(|peer| peer.lost_mailbox_at.as_deref() != Some(relay))
        .map(|peer| peer.peer.clone())
        .collect()
}

/// The names of the peers for whom this relay has lost our mailbox, so that a revocation of theirs
/// may not have reached us.
pub fn unheard(peers: &[PeerJson], relay: &str) -> Vec<String> {
    let lost = peers
        .iter()
        .filter(|peer| peer.lost_mailbox_at.as_deref() == Some(relay));
    lost.map(|peer| peer.peer.clone()).collect()
}

/// The counter codes that name this relay and no other of ours.
pub fn codes_only_at<'c>(codes: &'c [CodeJson], relay: &str) -> Vec<&'c CodeJson> {
    codes
        .iter()
        .filter(|code| matches!(code.relays.as_slice(), [only] if only == relay))
        .collect()
}

/// The peers among `names` that hold an open grant of ours, or have not received a revocation.
pub fn holders(names: &[String], peers: &[PeerJson], given: &[GrantJson]) -> Vec<String> {
    let open = given.iter().filter(|grant| grant.is_open());
    let undelivered = peers
        .iter()
        .filter(|peer| peer.undelivered.is_some())
        .map(|peer| peer.peer.as_str());
    let holding: BTreeSet<&str> = open
        .map(|grant| grant.peer.as_str())
        .chain(undelivered)
        .collect();
    names
        .iter()
        .filter(|name| holding.contains(name.as_str()))
        .cloned()
        .collect()
}

/// The name of a category, such as "Energy".
#[must_use]
pub fn category(lang: Lang, word: &str) -> String {
    let id = match Category::parse(word) {
        Some(Category::Energy) => "quote-requests-category-energy",
        Some(Category::Phone) => "quote-requests-category-phone",
        Some(Category::Insurance) => "quote-requests-category-insurance",
        Some(Category::Bank) => "quote-requests-category-bank",
        Some(Category::Home) => "quote-requests-category-home",
        Some(Category::Moving) => "quote-requests-category-moving",
        Some(Category::Vehicles) => "quote-requests-category-vehicles",
        Some(Category::Travel) => "quote-requests-category-travel",
        Some(Category::Shopping) => "quote-requests-category-shopping",
        Some(Category::Other) => "quote-requests-category-other",
        None => return plain(word),
    };
    Messages::of(lang).text(id)
}
