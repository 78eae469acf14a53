//! Tries the paths to our relays and to the peers that we miss, as a revocation would take them.

use std::time::Duration;

use allod_connect::{Connector, Reach, Route, look_up, network, probe_socks};
use allod_handlers::peers::{is_sought, relays_in_use};
use allod_protocol::{
    model::{address::is_public, relay::RelayUrl},
    peer::relays::{ManageRelays, access_for},
    step::command::{self, NodeKind, PeerView},
};
use allod_runtime::{
    computer::blocking,
    doctor::Check,
    failed_path::{FailedPath, tcp_addresses},
};
use futures::future::join_all;
use itertools::Itertools;
use tokio::time::{sleep, timeout};

use crate::{Node, server::system_proxy};

/// Long enough to try a proxy, and then both IP families.
const PROBE_TIMEOUT: Duration = Duration::from_secs(6);
/// The relays that are tried, the hosts of peers, and the addresses of each host.
const PROBED_MAX: usize = 16;
/// The paths that are reported.
const REPORTED_MAX: usize = 5;

/// How long after a change of the network or the proxy the node may take to reach its peers again.
const SETTLING_TIME: Duration = Duration::from_secs(5);
const POLL_EVERY: Duration = Duration::from_millis(250);

/// Lists the peers. Right after a change, such as the proxy that this `doctor` has passed on, it
/// waits until none is missed or the node has had its time to try.
pub(super) async fn load_settled_peers(node: &Node) -> Option<Vec<PeerView>> {
    let changed_at = network::changed_at();
    loop {
        let peers = node.engine.output(command::Peers {}).await.ok()?;
        let is_settling = changed_at.is_some_and(|at| at.elapsed() < SETTLING_TIME);
        if !is_settling || !peers.iter().any(is_missed) {
            return Some(peers);
        }
        sleep(POLL_EVERY).await;
    }
}

/// Checks that the system's SOCKS proxy answers and is saved, if there is one.
pub(super) async fn check_proxy(node: &Node) -> Option<Check> {
    const NAME: &str = "proxy";
    let home = node.home.clone();
    if let Ok(Err(error)) = blocking(move || Ok(system_proxy::save(&home))).await {
        let check = Check::problem(NAME, "doctor-proxy-unsaved");
        return Some(check.with_text("detail", error.to_string()));
    }

    Some(match probe_socks(PROBE_TIMEOUT).await? {
        Ok(address) => Check::passed(NAME, "doctor-proxy-ok").with_text("via", address),
        Err(error) => Check::problem(NAME, "doctor-proxy-failed")
            .with_text("cause", error.cause.as_str())
            .with_text("via", error.via),
    })
}

/// Tries the paths now, so that what is known about them is fresh.
pub(super) async fn probe(node: &Node, peers: &[PeerView]) {
    let Ok(ours) = node.engine.output(ManageRelays::List).await else {
        return;
    };
    let mut relays = ours.iter().map(|relay| &relay.url).collect_vec();
    let mut hosts = Vec::new();
    for peer in peers.iter().filter(|peer| is_missed(peer)) {
        relays.extend(relays_in_use(peer));
        hosts.extend(tcp_addresses(&peer.addresses));
    }

    let mut calls = Vec::new();
    for url in relays.into_iter().unique().take(PROBED_MAX) {
        let client = node.relays.get(&access_for(&ours, url));
        calls.push(async move { client.fetch_info_within(PROBE_TIMEOUT).await });
    }
    let mut dials = Vec::new();
    for (host, port) in hosts.into_iter().unique().take(PROBED_MAX) {
        dials.push(timeout(PROBE_TIMEOUT, probe_host(host, port)));
    }
    tokio::join!(join_all(calls), join_all(dials));
}

/// Connects to the public addresses of a peer's host, and sends nothing. Only the engine knows
/// which private ones may be dialled.
async fn probe_host(host: String, port: u16) {
    let mut addresses = look_up(&host).await;
    addresses.retain(|address| is_public(*address));

    let connector = &Connector::new(Route::System(Reach::Any));
    let mut dials = Vec::new();
    for address in addresses.into_iter().take(PROBED_MAX) {
        dials.push(async move {
            let address = address.to_string();
            connector.connect(&address, port, PROBE_TIMEOUT).await
        });
    }
    join_all(dials).await;
}

/// Reports the path that tells most for each peer that we miss. Our `silent` relays have a check of
/// their own.
pub(super) fn check(peers: &[PeerView], silent: &[RelayUrl]) -> Vec<Check> {
    let paths = |peer: &PeerView| FailedPath::to_peer(relays_in_use(peer), &peer.addresses);
    peers
        .iter()
        .filter(|peer| is_missed(peer))
        .filter_map(|peer| paths(peer).into_iter().next())
        .filter(|path| silent.iter().all(|relay| relay.as_str() != path.host))
        .unique_by(|path| path.host.clone())
        .take(REPORTED_MAX)
        .map(|path| Check::from_failure("peers", path.into()))
        .collect()
}

/// Whether it is a company that we don't reach, or a revocation waits for it. It may then still
/// count as online, since a dead link is noticed only after a while.
fn is_missed(peer: &PeerView) -> bool {
    let is_company = peer.kind == Some(NodeKind::Company);
    (is_company && is_sought(peer)) || peer.undelivered_revocations.is_some()
}
