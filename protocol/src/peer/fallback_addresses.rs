//! Fallback addresses of a peer, besides those in its profile.
//!
//! A company that moves can't notify a customer whom it can't dial. The customer learns the new
//! address from the company's proven domain, or from an invitation that the person attributes to
//! it. Neither is trusted, since the session's handshake authenticates the peer.
//!
//! The file of a company with several shards lists each apart. Only one of them knows a customer,
//! who keeps away from the others while possible: the customers of a shard that is down would use
//! up their allowance for strangers.

use serde::{Deserialize, Serialize};

use crate::model::{address::group_by_host_and_port, time::Timestamp};

const DAY_MS: u64 = 86_400_000;

/// A peer's addresses beside those in its profile, as part of the relationship's row. They are
/// cleared when the peer announces different ones.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct FallbackAddresses {
    /// The addresses of an invitation, at one of which the peer has authenticated.
    pub from_invitation: Vec<String>,
    /// The addresses in the file of its proven domain.
    pub from_domain: Vec<String>,
}

impl FallbackAddresses {
    /// The distinct lists of known addresses, beginning with the one that the peer announced.
    fn lists<'a>(&'a self, announced: &'a [String]) -> Vec<&'a [String]> {
        let mut lists: Vec<&[String]> = Vec::new();
        for list in [announced, &self.from_invitation, &self.from_domain] {
            if !list.is_empty() && !lists.contains(&list) {
                lists.push(list);
            }
        }
        lists
    }

    /// Every address that is known, each once.
    pub(crate) fn all(&self, announced: &[String]) -> Vec<String> {
        let mut all: Vec<String> = Vec::new();
        for address in self.lists(announced).concat() {
            if !all.contains(&address) {
                all.push(address);
            }
        }
        all
    }

    /// Returns the addresses of one dial, from the `announced` list of the peer's profile and the
    /// fallback lists. The first that answers wins, so their order rotates with `turn`, which
    /// counts the attempts.
    ///
    /// The lists are interleaved, since only the first addresses are dialled and a stranger may
    /// have written a long list. Once a stranger has answered (`met_stranger`), each dial uses one
    /// list only, since whoever took over an address would always win.
    pub(crate) fn to_dial(
        &self,
        announced: &[String],
        turn: usize,
        met_stranger: bool,
    ) -> Vec<String> {
        let mut lists = self.lists(announced);
        let list_count = lists.len().max(1);
        lists.rotate_left(turn % list_count);
        if met_stranger {
            lists.truncate(1);
        }

        // Each time that all lists have had their turn, each starts one address later.
        let round = turn / list_count;
        let longest = lists
            .iter()
            .map(|list| list.len())
            .max()
            .unwrap_or_default();
        let mut addresses: Vec<String> = Vec::new();
        for position in 0..longest {
            for list in &lists {
                let address = &list[(position + round) % list.len()];
                if !addresses.contains(address) {
                    addresses.push(address.clone());
                }
            }
        }
        addresses
    }

    /// Like [`Self::to_dial`] after a stranger has answered, for a company. From a list's second
    /// turn on, each of its hosts and ports is left out once, since one of them may lead to another
    /// node that always answers first.
    pub(crate) fn to_dial_skipping_host(&self, announced: &[String], turn: usize) -> Vec<String> {
        let lists = self.lists(announced);
        let mut addresses = self.to_dial(announced, turn, true);
        let list_count = lists.len().max(1);
        let list = lists.get(turn % list_count).copied().unwrap_or_default();
        let hosts = group_by_host_and_port(list);

        // Round 0 leaves out no host, and round n the nth.
        let round = turn / list_count % (hosts.len() + 1);
        if round > 0 && hosts.len() > 1 {
            let skipped = &hosts[round - 1];
            addresses.retain(|address| !skipped.contains(address));
        }
        addresses
    }
}

/// The shards in the file of a peer's domain.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(crate) struct PeerShards {
    /// The addresses of each, by its number.
    pub(super) all: Vec<Vec<String>>,
    /// The number under which the file once listed the peer's own addresses. It stays when the
    /// shard moves.
    peer_shard: Option<u8>,
}

/// Whose turn it is to be dialled.
pub(crate) enum DialTarget {
    /// The peer's known addresses. The number counts the turns so far, without those that went to
    /// other shards.
    Own(usize),
    /// A shard that may be the peer's.
    Other(Vec<String>),
}

impl PeerShards {
    /// Stores the addresses that the domain's file now lists for each shard. If the peer's shard is
    /// not known yet, it is looked for by the peer's `announced` addresses. Returns the addresses
    /// of the peer's shard, or none if that is unknown.
    pub(super) fn update(&mut self, all: Vec<Vec<String>>, announced: &[String]) -> Vec<String> {
        if self.peer_shard.is_none() {
            self.peer_shard = best_matching_shard(&all, announced);
        }

        self.all = all;
        self.peer_shard
            .and_then(|own| self.all.get(usize::from(own)))
            .cloned()
            .unwrap_or_default()
    }

    /// Whether the domain's file lists any shards.
    pub(crate) fn are_listed(&self) -> bool {
        !self.all.is_empty()
    }

    /// Decides whether the dial with the number `turn` goes to the peer's known addresses or to one
    /// of the company's shards, which are tried in rotation.
    ///
    /// While the peer's shard is unknown, every second dial goes to a shard. Once it is known,
    /// every fourth does, but only after a stranger has answered, since the file may have been
    /// wrong when we learned it.
    pub(crate) fn dial_target(
        mut self,
        turn: usize,
        met_stranger: bool,
        now: Timestamp,
    ) -> DialTarget {
        self.all.retain(|shard| !shard.is_empty());
        let period = match self.peer_shard {
            None if self.are_listed() => 2,
            Some(_) if self.are_listed() && met_stranger => 4,
            _ => return DialTarget::Own(turn),
        };
        if turn % period != period - 1 {
            return DialTarget::Own(turn - turn / period);
        }

        // The turns are counted in memory, so a computer that never runs for long begins at another
        // shard each day.
        let day = usize::try_from(now.as_millis() / DAY_MS).unwrap_or_default();
        let index = (turn / period + day) % self.all.len();
        DialTarget::Other(self.all.swap_remove(index))
    }
}

/// The number of the shard that has the most of the peer's announced addresses. `None` if no shard
/// has any, or several have as many.
fn best_matching_shard(shards: &[Vec<String>], announced: &[String]) -> Option<u8> {
    let match_counts: Vec<usize> = shards
        .iter()
        .map(|shard| {
            shard
                .iter()
                .filter(|address| announced.contains(address))
                .count()
        })
        .collect();
    let highest = match_counts.iter().copied().max()?;

    let mut best = (0..=u8::MAX)
        .zip(match_counts)
        .filter(|(_, count)| *count == highest);
    let (number, _) = best.next()?;
    (highest > 0 && best.next().is_none()).then_some(number)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn list(addresses: &str) -> Vec<String> {
        addresses.split(' ').map(str::to_owned).collect()
    }

    #[test]
    fn all_addresses_are_dialled_at_once_until_a_stranger_answers_at_one() {
        let told = list("a b");
        let found = FallbackAddresses {
            from_invitation: Vec::new(),
            from_domain: list("b c"),
        };
        let dials = |met_stranger| {
            [0, 1, 2, 3].map(|turn| found.to_dial(&told, turn, met_stranger).join(" "))
        };
        assert_eq!(dials(false), ["a b c", "b a c", "b c a", "c b a"]);
        assert_eq!(dials(true), ["a b", "b c", "b a", "c b"]);
        assert!(
            FallbackAddresses::default()
                .to_dial(&[], 3, true)
                .is_empty()
        );
    }

    #[test]
    fn a_long_invitation_never_crowds_out_the_addresses_that_the_peer_told() {
        let told = list("a b");
        let found = FallbackAddresses {
            from_invitation: list("1 2 3 4 5 6 7 8"),
            from_domain: Vec::new(),
        };
        for turn in 0..32 {
            let addresses = found.to_dial(&told, turn, false);
            assert!(
                addresses.len() == 10 && told.iter().all(|own| addresses[..4].contains(own)),
                "{addresses:?}"
            );
        }
    }
}
