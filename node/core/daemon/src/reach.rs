//! How others can reach this node from another network. `status`, `doctor` and the page all say
//! what this finds.

use std::time::Duration;

use allod_api::NodeReach;
use allod_protocol::{
    model::{
        address::{any_is_open_to_all, any_is_public},
        relay::RelayUrl,
    },
    peer::relays::{ManageRelays, Relay},
};
use itertools::Itertools;
use tokio::task::JoinSet;

use super::node::Node;

/// A relay that answered or failed within this time is not asked again. A waiting read ends within
/// this time.
const ANSWER_CACHED_FOR: Duration = Duration::from_secs(30);
/// How long `status` waits for a relay.
const PROBE_TIMEOUT: Duration = Duration::from_secs(3);

/// A relay's limit is reported for this long after it last refused us.
const LIMIT_KNOWN_FOR: Duration = Duration::from_secs(3_600);

impl Node {
    /// How this node can be reached, and which of its relays do not answer. A locked node can't be
    /// reached.
    pub async fn reach(&self) -> (NodeReach, Vec<RelayUrl>) {
        let Ok(own_relays) = self.engine.output(ManageRelays::List).await else {
            return (NodeReach::None, Vec::new());
        };

        let mut probes = JoinSet::new();
        for client in own_relays
            .iter()
            .map(|relay| self.relays.get(&relay.access()))
        {
            probes.spawn(async move {
                let answers = match client.answered_within(ANSWER_CACHED_FOR) {
                    Some(answered) => answered,
                    None => client.fetch_info_within(PROBE_TIMEOUT).await.is_ok(),
                };
                (!answers).then(|| client.url().clone())
            });
        }

        let silent = probes
            .join_all()
            .await
            .into_iter()
            .flatten()
            .sorted()
            .collect_vec();
        let limited = self.limited_relays().await;
        let works = |url: &RelayUrl| !silent.contains(url) && !limited.contains(url);

        let has_relay = own_relays.iter().any(|relay| works(&relay.url));
        (
            classify_reach(&self.listening.advertised(), has_relay),
            silent,
        )
    }

    /// Our relays that have refused a request within the last hour because we had reached one of
    /// their limits.
    pub async fn limited_relays(&self) -> Vec<RelayUrl> {
        let own_relays = self
            .engine
            .output(ManageRelays::List)
            .await
            .unwrap_or_default();
        let is_limited = |relay: &Relay| {
            self.relays
                .get(&relay.access())
                .was_limited_within(LIMIT_KNOWN_FOR)
        };
        own_relays
            .into_iter()
            .filter(is_limited)
            .map(|relay| relay.url)
            .collect()
    }
}

/// Decides whether others reach us directly at our `addresses`, through a working relay, or not at
/// all. A public IPv6 address alone counts as direct only without a relay, since most homes have
/// one behind a router that lets nothing in.
fn classify_reach(addresses: &[String], has_relay: bool) -> NodeReach {
    if any_is_open_to_all(addresses) || (!has_relay && any_is_public(addresses)) {
        NodeReach::Direct
    } else if has_relay {
        NodeReach::Relay
    } else {
        NodeReach::None
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_public_address_is_direct_and_a_relay_comes_before_one_of_ipv6() {
        let of = |host: &str| {
            [false, true].map(|has_relay| classify_reach(&[format!("{host}/tcp/1")], has_relay))
        };
        assert_eq!(of("/ip4/192.168.1.2"), [NodeReach::None, NodeReach::Relay]);
        assert_eq!(
            of("/ip6/2a01:e0c::1"),
            [NodeReach::Direct, NodeReach::Relay]
        );
        assert_eq!(
            of("/dns/shop.example"),
            [NodeReach::Direct, NodeReach::Direct]
        );
    }
}
