//! Where a peer may be, besides the addresses in its profile.
//!
//! A company that moves can't tell a customer whom it can't dial. The customer then learns of the new place from the company's proven
//! domain, or from an invitation of which the person says whose it is. None of that is believed: the session's handshake proves the peer.

use serde::{Deserialize, Serialize};

/// Part of a relationship's row. It is emptied when the peer itself tells other addresses than before.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Whereabouts {
    /// Those of an invitation, at one of which the peer has proved itself.
    pub invited: Vec<String>,
    /// Those in the file of its proven domain.
    pub listed: Vec<String>,
}

impl Whereabouts {
    /// The different lists of addresses that are known, beginning with the one that the peer told.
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

    /// The addresses of one dial. The first that answers wins, so their order rotates with `turn`. Where a stranger has answered, the
    /// lists take turns, since one who took over the old address would win every time.
    pub(crate) fn to_dial(&self, told: &[String], turn: usize, met_stranger: bool) -> Vec<String> {
        let lists = self.lists(told);
        let (mut addresses, turn) = match lists.len() {
            count if met_stranger && count > 1 => (lists[turn % count].to_vec(), turn / count),
            _ => (self.all(told), turn),
        };
        let first = turn.checked_rem(addresses.len()).unwrap_or_default();
        addresses.rotate_left(first);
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
        assert_eq!(dials(false), ["a b c", "b c a", "c a b", "a b c"]);
        assert_eq!(dials(true), ["a b", "b c", "b a", "c b"]);
        assert!(Whereabouts::default().to_dial(&[], 3, true).is_empty());
    }
}
