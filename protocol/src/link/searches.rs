//! The running searches for peers that have moved (`docs/protocol/connections.md` §7.4).
//!
//! A search dials all new addresses at once, and sends a hello to whoever answers. If that node
//! refuses, the hello is repeated with the restore keys. If it refuses again, each host and port is
//! dialled alone, since they may lead to different shards.

use std::{collections::BTreeMap, time::Duration};

use crate::{
    model::{
        address::group_by_host_and_port,
        id::{Link, OutboundId, RelationshipId},
        relay::RelayUrl,
    },
    step::command::Ticket,
};

const SEARCHES_MAX: usize = 8;
/// A hello that fails sooner than this counts as refused, and a later failure as no answer.
const REFUSED_WITHIN: Duration = Duration::from_secs(10);

/// All running searches, each under the id of the dial or the hello that it waits for.
#[derive(Default)]
pub(crate) struct Searches {
    running: BTreeMap<OutboundId, Search>,
}

/// A `Moved` command that waits for the peer to answer at its new addresses.
pub(crate) struct Search {
    pub(crate) ticket: Ticket,
    pub(crate) peer: RelationshipId,
    /// The relays that the peer's invitation names.
    pub(crate) relays: Vec<RelayUrl>,
    /// The addresses of the present attempt.
    addresses: Vec<String>,
    /// The link of the present attempt's hello, and when it was sent. `None` during the dial.
    hello: Option<(Link, Duration)>,
    /// Whether the hello uses the restore keys, because the current ones were refused.
    uses_restore_keys: bool,
    /// The hosts and ports that have not been dialled alone yet.
    untried_endpoints: Vec<Vec<String>>,
    /// Whether any node has refused both hellos of an attempt.
    was_refused: bool,
}

impl Searches {
    /// Registers a search under the dial or the hello that it waits for.
    pub(crate) fn insert(&mut self, outbound_id: OutboundId, search: Search) {
        self.running.insert(outbound_id, search);
    }

    /// Takes the search whose dial or hello has ended.
    pub(crate) fn take(&mut self, outbound_id: OutboundId) -> Option<Search> {
        self.running.remove(&outbound_id)
    }

    /// Takes the searches whose hello is pending on a link.
    pub(crate) fn take_on_link(&mut self, link: Link) -> Vec<Search> {
        self.running
            .extract_if(.., |_, search| search.link() == Some(link))
            .map(|(_, search)| search)
            .collect()
    }

    /// Whether this is a dial or a hello of a search.
    pub(crate) fn contains(&self, outbound_id: OutboundId) -> bool {
        self.running.contains_key(&outbound_id)
    }

    /// Whether another search may begin.
    pub(crate) fn has_capacity(&self) -> bool {
        self.running.len() < SEARCHES_MAX
    }
}

impl Search {
    /// A search whose first attempt dials all of `addresses`.
    pub(crate) fn new(
        ticket: Ticket,
        peer: RelationshipId,
        addresses: Vec<String>,
        relays: Vec<RelayUrl>,
    ) -> Self {
        let mut untried_endpoints = group_by_host_and_port(&addresses);
        if untried_endpoints.len() == 1 {
            untried_endpoints.clear();
        }
        Self {
            ticket,
            peer,
            relays,
            addresses,
            hello: None,
            uses_restore_keys: false,
            untried_endpoints,
            was_refused: false,
        }
    }

    /// Records that a hello is sent over a link.
    pub(crate) fn record_hello(&mut self, link: Link, running: Duration) {
        self.hello = Some((link, running));
    }

    /// Records that the hello was refused over `link`. Returns whether to repeat it with the restore
    /// keys, since a company that moved may have been restored. A refusal through a relay may be the
    /// relay's, and is not held against the addresses.
    pub(crate) fn record_refusal(&mut self, link: Link) -> bool {
        if !self.uses_restore_keys {
            self.uses_restore_keys = true;
            return true;
        }
        self.was_refused |= !link.is_through_relay();
        false
    }

    /// Moves on to the next host and port, and returns whether there is one to dial. If nobody has
    /// refused us, then nobody has answered at any of them, and there is none.
    pub(crate) fn begin_next_attempt(&mut self) -> bool {
        if !self.was_refused {
            return false;
        }
        let Some(addresses) = self.untried_endpoints.pop() else {
            return false;
        };

        self.addresses = addresses;
        self.hello = None;
        self.uses_restore_keys = false;
        true
    }

    /// Whether the hello was sent so recently that its failure counts as a refusal.
    pub(crate) fn is_hello_recent(&self, running: Duration) -> bool {
        self.hello
            .is_some_and(|(_, sent_at)| running < sent_at + REFUSED_WITHIN)
    }

    /// The link of the present attempt's hello. `None` during the dial.
    pub(crate) fn link(&self) -> Option<Link> {
        self.hello.map(|(link, _)| link)
    }

    /// The addresses of the present attempt.
    pub(crate) fn addresses(&self) -> &[String] {
        &self.addresses
    }

    pub(crate) fn uses_restore_keys(&self) -> bool {
        self.uses_restore_keys
    }

    /// Whether a node has answered that is not the peer.
    pub(crate) fn was_refused(&self) -> bool {
        self.was_refused
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::id::THROUGH_RELAY;

    const ONE: &str = "/ip4/192.0.2.1/tcp/4001";
    const OTHER: &str = "/ip4/192.0.2.2/tcp/4001";
    const DIRECT: Link = Link(1);

    #[test]
    fn after_a_refusal_each_host_is_tried_alone_with_both_keys() {
        let mut search = search_at(&[ONE, OTHER]);
        refuse_both_hellos(&mut search, DIRECT);
        for address in [OTHER, ONE] {
            assert!(search.begin_next_attempt());
            assert_eq!(search.addresses(), [address]);
            refuse_both_hellos(&mut search, DIRECT);
        }
        assert!(!search.begin_next_attempt());
        assert!(search.was_refused());
    }

    #[test]
    fn a_single_host_is_not_dialled_twice() {
        let mut search = search_at(&[ONE]);
        refuse_both_hellos(&mut search, DIRECT);
        assert!(!search.begin_next_attempt());
    }

    #[test]
    fn a_refusal_through_a_relay_counts_as_silence() {
        let mut search = search_at(&[ONE, OTHER]);
        refuse_both_hellos(&mut search, Link(THROUGH_RELAY));
        assert!(!search.was_refused());
        assert!(!search.begin_next_attempt());
    }

    #[test]
    fn a_closed_link_frees_the_places_of_its_own_searches() {
        let mut searches = Searches::default();
        for number in 0..SEARCHES_MAX as u64 {
            let mut search = search_at(&[ONE]);
            search.record_hello(Link(number), Duration::ZERO);
            searches.insert(OutboundId(number), search);
        }
        assert!(!searches.has_capacity());

        assert_eq!(searches.take_on_link(DIRECT).len(), 1);
        assert!(searches.has_capacity());
    }

    fn search_at(addresses: &[&str]) -> Search {
        let addresses = addresses.iter().map(ToString::to_string).collect();
        let peer = RelationshipId::from_bytes([1; 16]);
        Search::new(Ticket(1), peer, addresses, Vec::new())
    }

    fn refuse_both_hellos(search: &mut Search, link: Link) {
        assert!(!search.uses_restore_keys());
        assert!(search.record_refusal(link));
        assert!(search.uses_restore_keys());
        assert!(!search.record_refusal(link));
    }
}
