//! Fallback addresses of a peer, besides those in its profile.
//!
//! A company that moves can't notify a customer whom it can't dial. The customer learns the new address from the
//! company's proven domain, or from an invitation that the person attributes to it. Neither is trusted, since the
//! session's handshake authenticates the peer.

use serde::{Deserialize, Serialize};

/// Part of a relationship's row. It is cleared when the peer announces different addresses.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Whereabouts {
    /// The addresses of an invitation, at one of which the peer has authenticated.
    pub invited: Vec<String>,
    /// The addresses in the file of its proven domain.
    pub listed: Vec<String>,
}

impl Whereabouts {
    /// The distinct lists of known addresses, beginning with the one that the peer announced.
    fn lists<'a>(&'a self, told: &'a [String]) -> Vec<&'a [String]> {
        let mut lists: Vec<&[String]> = Vec::new();
        for list in [told, &self.invited, &self.listed] {
            if !list.is_empty() && !lists.contains(&list) {
                lists.push(list);
            }
        }
        lists
    }

    /// Every address that is known, each once.
    pub(crate) fn all(&self, told: &[String]) -> Vec<String> {
        let mut all: Vec<String> = Vec::new();
        for address in self.lists(told).concat() {
            if !all.contains(&address) {
                all.push(address);
            }
        }
        all
    }

    /// Returns the addresses of one dial. The first that answers wins, so their order rotates with `turn`.
    ///
    /// The lists are interleaved, since only the first addresses are dialled and a stranger may have written a long
    /// one. Once a stranger has answered, the lists take turns, since one who took over an address would always win.
    pub(crate) fn to_dial(&self, told: &[String], turn: usize, met_stranger: bool) -> Vec<String> {
        let mut lists = self.lists(told);
        let count = lists.len().max(1);
        lists.rotate_left(turn % count);
        lists.truncate(if met_stranger { 1 } else { count });
        let mut addresses: Vec<String> = Vec::new();
        for place in 0..lists.iter().map(|list| list.len()).max().unwrap_or_default() {
            for address in lists.iter().map(|list| &list[(place + turn / count) % list.len()]) {
                if !addresses.contains(address) {
                    addresses.push(address.clone());
                }
            }
        }
        addresses
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn list(addresses: &str) -> Vec<String> {
        addresses.split(' ').map(str::to_owned).collect()
    }

    #[test]
    fn all_addresses_are_dialled_at_once_until_a_stranger_answers_at_one() {
        let (told, found) = (list("a b"), Whereabouts { invited: Vec::new(), listed: list("b c") });
        let dials = |met_stranger| [0, 1, 2, 3].map(|turn| found.to_dial(&told, turn, met_stranger).join(" "));
        assert_eq!(dials(false), ["a b c", "b a c", "b c a", "c b a"]);
        assert_eq!(dials(true), ["a b", "b c", "b a", "c b"]);
        assert!(Whereabouts::default().to_dial(&[], 3, true).is_empty());
    }

    #[test]
    fn a_long_invitation_never_crowds_out_the_addresses_that_the_peer_told() {
        let (told, found) = (list("a b"), Whereabouts { invited: list("1 2 3 4 5 6 7 8"), listed: Vec::new() });
        for turn in 0..32 {
            let addresses = found.to_dial(&told, turn, false);
            assert!(addresses.len() == 10 && told.iter().all(|own| addresses[..4].contains(own)), "{addresses:?}");
        }
    }
}
