//! How others can reach this node from another network. `status`, `doctor` and the page all say
//! what this finds.

use std::time::Duration;

use allod_api::NodeReach;
use allod_protocol::{
    model::{
        address::{any_is_open_to_all, any_is_public},
        market::MarketUrl,
    },
    peer::markets::{ManageMarkets, Market},
};
use itertools::Itertools;
use tokio::task::JoinSet;

use super::node::Node;

/// A market that answered or failed within this time is not asked again. A waiting read ends within
/// this time.
const ANSWER_CACHED_FOR: Duration = Duration::from_secs(30);
/// How long `status` waits for a market.
const PROBE_TIMEOUT: Duration = Duration::from_secs(3);

/// A market's limit is reported for this long after it last refused us.
const LIMIT_KNOWN_FOR: Duration = Duration::from_secs(3_600);

impl Node {
    /// How this node can be reached, and which of its markets do not answer. A locked node can't be
    /// reached.
    pub async fn reach(&self) -> (NodeReach, Vec<MarketUrl>) {
        let Ok(own_markets) = self.engine.output(ManageMarkets::List).await else {
            return (NodeReach::None, Vec::new());
        };

        let mut probes = JoinSet::new();
        for client in own_markets
            .iter()
            .map(|market| self.markets.get(&market.access()))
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
        let limited = self.limited_markets().await;
        let works = |url: &MarketUrl| !silent.contains(url) && !limited.contains(url);

        let has_market = own_markets.iter().any(|market| works(&market.url));
        (
            classify_reach(&self.listening.advertised(), has_market),
            silent,
        )
    }

    /// Our markets that have refused a request within the last hour because we had reached one of
    /// their limits.
    pub async fn limited_markets(&self) -> Vec<MarketUrl> {
        let own_markets = self
            .engine
            .output(ManageMarkets::List)
            .await
            .unwrap_or_default();
        let is_limited = |market: &Market| {
            self.markets
                .get(&market.access())
                .was_limited_within(LIMIT_KNOWN_FOR)
        };
        own_markets
            .into_iter()
            .filter(is_limited)
            .map(|market| market.url)
            .collect()
    }
}

/// Decides whether others reach us directly at our `addresses`, through a working market, or not at
/// all. A public IPv6 address alone counts as direct only without a market, since most homes have
/// one behind a router that lets nothing in.
fn classify_reach(addresses: &[String], has_market: bool) -> NodeReach {
    if any_is_open_to_all(addresses) || (!has_market && any_is_public(addresses)) {
        NodeReach::Direct
    } else if has_market {
        NodeReach::Market
    } else {
        NodeReach::None
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_public_address_is_direct_and_a_market_comes_before_one_of_ipv6() {
        let of = |host: &str| {
            [false, true].map(|has_market| classify_reach(&[format!("{host}/tcp/1")], has_market))
        };
        assert_eq!(of("/ip4/192.168.1.2"), [NodeReach::None, NodeReach::Market]);
        assert_eq!(
            of("/ip6/2a01:e0c::1"),
            [NodeReach::Direct, NodeReach::Market]
        );
        assert_eq!(
            of("/dns/shop.example"),
            [NodeReach::Direct, NodeReach::Direct]
        );
    }
}
