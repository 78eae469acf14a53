//! Finds the connection that a newcomer may be posing as.
//!
//! The answer is part of a preview and of an ask, so that the page and the terminal warn alike.

use allod_api::{DomainJson, DomainState, NamesakeJson};
use allod_protocol::{
    operations::view::ListGrants,
    step::command::{self, Direction, Page, PeerState, PeerView},
};
use allod_text::look_alike::{look_alike_key, without_number};

use crate::server::{Api, Reply};

/// The fewest letters of a known name that are looked for inside a stranger's name.
const CONTAINED_LETTERS_MIN: usize = 5;

/// Finds the connection whose name a company that is not connected has, or resembles.
pub async fn find_for_stranger(
    api: &Api,
    name: &str,
    site: Option<&DomainJson>,
) -> Reply<Option<NamesakeJson>> {
    let mut peers = api.output(command::Peers {}).await?;
    if let Some(site) = site.filter(|site| site.state == DomainState::Proven) {
        peers.retain(|peer| !is_denied_by(peer, &site.name));
    }
    Ok(find_among(name, &peers))
}

/// Finds the earlier connection whose name an asker has, or resembles. A person who has lent it
/// something has decided to trust it, and is not warned again.
pub async fn find_for_asker(api: &Api, asker: &PeerView) -> Reply<Option<NamesakeJson>> {
    if api.is_company() {
        return Ok(None);
    }

    let first_loan = ListGrants {
        direction: Some(Direction::Given),
        peer: Some(asker.id.into()),
        page: Page {
            limit: 1,
            after: None,
        },
    };
    let loans = api.output(first_loan).await?;
    if !loans.items.is_empty() {
        return Ok(None);
    }

    let mut earlier = api.output(command::Peers {}).await?;
    earlier.retain(|peer| peer.id != asker.id && peer.since <= asker.since);
    if let Some(site) = &asker.domain
        && site.state == DomainState::Proven
    {
        earlier.retain(|peer| !is_denied_by(peer, &site.domain));
    }
    // The name that she gave it hides nothing of the one that it chose.
    Ok(find_among(&asker.peer, &earlier).or_else(|| find_among(&asker.announced_name, &earlier)))
}

/// Whether a peer claims this site, which has never vouched for it. The company for which the site
/// does vouch is not posing as that peer.
fn is_denied_by(peer: &PeerView, site: &str) -> bool {
    let claimed = peer.domain.as_ref();
    claimed.is_some_and(|claimed| claimed.state == DomainState::Denied && claimed.domain == site)
}

fn find_among(name: &str, peers: &[PeerView]) -> Option<NamesakeJson> {
    let claimed = look_alike_key(without_number(name));

    // A company that the person has renamed still has its own name on its door.
    let find = |matches: fn(&str, &str) -> bool| {
        peers
            .iter()
            .filter(|peer| peer.state != PeerState::Closed)
            .find(|peer| matches(&claimed, &peer.peer) || matches(&claimed, &peer.announced_name))
    };
    let same = find(is_same_name);
    let known = same.or_else(|| find(resembles_name))?;
    Some(NamesakeJson {
        peer: known.peer.clone(),
        same_name: same.is_some(),
    })
}

/// Whether the key of a claimed name is that of a known one.
fn is_same_name(claimed: &str, known: &str) -> bool {
    !known.is_empty() && look_alike_key(known) == claimed
}

/// Whether the key of a claimed name contains that of a known one, or misspells it. A short name
/// resembles too many others to tell.
fn resembles_name(claimed: &str, known: &str) -> bool {
    let key = look_alike_key(without_number(known));
    let letter_count = key.chars().count();
    let edits_max = match letter_count {
        0..=5 => 0,
        6..=9 => 1,
        _ => 2,
    };
    letter_count >= CONTAINED_LETTERS_MIN
        && (claimed.contains(key.as_str()) || strsim::osa_distance(claimed, &key) <= edits_max)
}

#[cfg(test)]
mod tests {
    use super::{look_alike_key, resembles_name};

    #[test]
    fn a_known_name_of_five_letters_is_found_inside_a_claimed_one() {
        let claimed = look_alike_key("Corner Shop Lyon");
        assert!(resembles_name(&claimed, "Corner Shop"));
        assert!(resembles_name(&claimed, "Corner Shop-2"));
        assert!(!resembles_name(&claimed, "Shop"));
        assert!(!resembles_name(&claimed, "Corner Shed"));
    }

    #[test]
    fn a_known_name_is_found_behind_a_misspelling() {
        let resembles = |claimed, known| resembles_name(&look_alike_key(claimed), known);
        for claimed in ["Mil Bakery", "Mill Bakrey", "Mi|| Bakery", "Mill Baĸery"] {
            assert!(resembles(claimed, "Mill Bakery"), "{claimed}");
        }
        assert!(!resembles("Town Bakery", "Mill Bakery"));
        assert!(!resembles("Shop B", "Shop A"));
    }
}
