//! Makes a company reachable from outside its network, and notes when a customer really came from
//! there.
//!
//! The owner types a public address or has the router forward the port, and either choice replaces
//! the other. No third party tests an address. The only evidence is a caller from outside who
//! proves to be a peer, or holds a valid code.

use std::{
    net::{IpAddr, SocketAddr},
    slice,
    sync::Arc,
    time::Duration,
};

use allod_api::{NodeReach, OutsideJson, ReachJson, RouterState, SetReach, Time};
use allod_app::server::{Api, Reply, Routes, bad_parameter};
use allod_core::{
    computer::blocking,
    failure::{Failure, NodeRefusal},
    kind::KindWord,
    system::{locked, until_reached},
};
use allod_crypto::pairing::Host;
use allod_home::config::{Settings, announced, port_of};
use allod_network::{
    is_neighbour,
    router::{self, RouterError},
};
use allod_protocol::model::{
    address::{any_is_public, dial_address, read_domain},
    refusal::Refusal,
    time::Timestamp,
};
use tokio::time::sleep;

use crate::{HasNode, Node, bridge::Announced};

/// A router forgets its ports when it restarts, so they are renewed long before their hour is over.
const RENEWED_EVERY: Duration = Duration::from_secs(300);
const RETRIED_AFTER: Duration = Duration::from_secs(30);
/// The listen addresses come one by one, and the routes after them.
const SETTLED_AFTER: Duration = Duration::from_secs(1);
/// However many customers call, their time is written no more often than this.
const NOTED_EVERY: Duration = Duration::from_secs(600);

pub fn routes() -> Routes {
    routes!("node", [set_reach])
}

async fn set_reach(api: Api, request: SetReach) -> Reply<ReachJson> {
    if !api.is_company() {
        return Err(Refusal::OnlyCompanies {}.into());
    }

    if request.router && request.address.is_some() {
        return Err(bad_parameter(
            "address",
            "does not go together with the router",
        ));
    }

    api.node()
        .to_its_end(|node| async move { node.set_reach(request).await })
        .await
}

/// Renews the router's port and notes calls from outside, until the node stops.
pub async fn keep_up(node: Arc<Node>) {
    if node.settings.kind == KindWord::Vendor {
        until_reached(node.stopping(), async {
            tokio::join!(node.keep_forwarding(), node.note_calls())
        })
        .await;
    }
}

impl Node {
    /// What is known about calls from outside. `None` for a person.
    #[must_use]
    pub fn seen_from_outside(&self, reach: NodeReach) -> Option<OutsideJson> {
        let file = self.outside.file();
        // A call at an address that is no longer given out says nothing about the present one.
        let is_told = file
            .reached_address
            .is_some_and(|address| self.listening.told().contains(&address));
        let direct = if is_told { file.reached_ms } else { None };
        let reached = if reach == NodeReach::None {
            None
        } else {
            direct.max(file.reached_by_market_ms)
        };
        let router = match *locked(&self.outside.problem) {
            _ if file.forwarded.is_empty() => RouterState::Off,
            problem => problem.map_or(RouterState::Forwarding, state_of),
        };

        (self.settings.kind == KindWord::Vendor).then(|| OutsideJson {
            reached: reached.map(|at| Time(Timestamp::from_millis(at))),
            only_by_market: reach == NodeReach::Direct && reached.is_some() && direct.is_none(),
            router: router.into(),
            port: port_of(&self.listening()),
        })
    }

    async fn set_reach(&self, request: SetReach) -> Result<ReachJson, Failure> {
        let _turn = self.outside.turn.lock().await;
        let listening = self.listening();
        let former = self.outside.file().forwarded;
        let typed = request
            .address
            .map(|typed| typed_addresses(&typed, port_of(&listening)))
            .transpose()?;
        let refused = |error| NodeRefusal::NotForwarded {
            why: state_of(error).as_str().to_owned(),
        };
        let forwarded = if request.router {
            router::forward(&listening).await.map_err(refused)?
        } else {
            Vec::new()
        };
        let chosen = Announced {
            typed: typed.unwrap_or_default(),
            forwarded,
        };

        if let Err(failure) = self.save_reach(&chosen).await {
            if request.router && former.is_empty() {
                router::close(&chosen.forwarded).await;
            }
            return Err(failure);
        }

        *locked(&self.outside.problem) = None;
        self.announce(|announced| *announced = chosen).await;
        let left_open = !request.router && !former.is_empty() && !router::close(&former).await;
        Ok(ReachJson {
            announce: self.announced(),
            left_open,
        })
    }

    async fn save_reach(&self, chosen: &Announced) -> Result<(), Failure> {
        let _settings = self.turn.lock().await;
        let home = self.home.clone();
        let typed = chosen.typed.clone();
        blocking(move || Settings::set_announce(&home, &typed)).await?;
        self.outside
            .change(|file| file.forwarded.clone_from(&chosen.forwarded))
            .await
    }

    async fn announce(&self, change: impl FnOnce(&mut Announced)) {
        if self.listening.announce(change) {
            self.engine.announce().await;
        }
    }

    async fn keep_forwarding(&self) {
        let mut changes = self.listening.changes();
        let mut has_failed = false;
        loop {
            sleep(SETTLED_AFTER).await;
            changes.mark_unchanged();
            let renewed = self.renew(has_failed).await;
            has_failed = renewed == Some(false);
            tokio::select! {
                _ = changes.changed() => {}
                () = sleep(if has_failed { RETRIED_AFTER } else { RENEWED_EVERY }), if renewed.is_some() => {}
            }
        }
    }

    /// Returns whether the router forwards the port, or `None` if the owner has not asked for that.
    async fn renew(&self, has_failed: bool) -> Option<bool> {
        let _turn = self.outside.turn.lock().await;
        if self.outside.file().forwarded.is_empty() {
            return None;
        }

        let renewed = router::forward(&self.listening()).await;
        match &renewed {
            // One lost packet is no reason to tell every customer that the address is gone.
            Err(RouterError::Silent) if !has_failed => return Some(false),
            Err(error) => tracing::debug!(?error, "the router does not forward the port"),
            // If this is not saved, the next start gives out the former address until it has asked
            // the router.
            Ok(forwarded) => drop(
                self.outside
                    .change(|file| file.forwarded.clone_from(forwarded))
                    .await,
            ),
        }

        let problem = renewed.as_ref().err().copied();
        *locked(&self.outside.problem) = problem;
        self.announce(|announced| announced.forwarded = renewed.unwrap_or_default())
            .await;
        Some(problem.is_none())
    }

    /// A time that can't be saved is left out, and the next call is noted instead.
    async fn note_calls(&self) {
        let mut direct = self.listening.called_from.subscribe();
        let mut by_market = self.listening.called_by_market.subscribe();
        loop {
            let is_direct = tokio::select! {
                _ = direct.changed() => true,
                _ = by_market.changed() => false,
            };
            let now = self.clock.now().wall.as_millis();
            let file = self.outside.file();
            let is_due = |noted: Option<u64>| {
                noted.is_none_or(|noted| Duration::from_millis(now.abs_diff(noted)) >= NOTED_EVERY)
            };

            if !is_direct {
                if is_due(file.reached_by_market_ms) {
                    let _ = self
                        .outside
                        .change(|file| file.reached_by_market_ms = Some(now))
                        .await;
                }
                continue;
            }

            let from = *direct.borrow_and_update();
            let told = self.listening.told();
            let address = told
                .iter()
                .find(|address| any_is_public(slice::from_ref(address)))
                .cloned();
            if let Some(from) = from
                && (is_due(file.reached_ms) || file.reached_address != address)
                && !is_neighbour(from)
                && !is_among(from, &told).await
            {
                let _ = self
                    .outside
                    .change(|file| (file.reached_ms, file.reached_address) = (Some(now), address))
                    .await;
            }
        }
    }
}

/// Whether a caller has one of our own addresses. A router lends its outer one to those who call it
/// from inside.
async fn is_among(caller: IpAddr, told: &[String]) -> bool {
    for address in told.iter().filter_map(|address| dial_address(address)) {
        let is_ours = match address.host {
            Host::Ip4(own) => caller == own,
            Host::Ip6(own) => caller == own,
            Host::Dns(name) => {
                let found = tokio::net::lookup_host((name, address.port)).await;
                found.is_ok_and(|mut found| found.any(|own| own.ip() == caller))
            }
        };
        if is_ours {
            return true;
        }
    }
    false
}

fn state_of(error: RouterError) -> RouterState {
    match error {
        RouterError::Silent => RouterState::Silent,
        RouterError::NoPublicAddress => RouterState::NoPublicAddress,
        RouterError::NotListening => RouterState::NotListening,
        RouterError::PortTaken => RouterState::PortTaken,
        RouterError::Refused => RouterState::Refused,
    }
}

/// The addresses for QUIC and TCP at what the owner typed: a host, with a port unless that is our
/// own.
fn typed_addresses(typed: &str, own_port: Option<u16>) -> Result<Vec<String>, NodeRefusal> {
    let of_ip = |ip: IpAddr| format!("/ip{}/{ip}", if ip.is_ipv4() { 4 } else { 6 });
    let of_name = |name: &str| read_domain(name).map(|name| format!("/dns/{name}"));
    let text = typed.trim();
    let place = match (
        text.parse::<IpAddr>(),
        text.parse::<SocketAddr>(),
        text.rsplit_once(':'),
    ) {
        (Ok(ip), ..) => Some(of_ip(ip)).zip(own_port),
        (_, Ok(at), _) => Some((of_ip(at.ip()), at.port())),
        (.., Some((name, port))) => of_name(name).zip(port.parse().ok()),
        _ => of_name(text).zip(own_port),
    };

    let both = |(host, port)| {
        announced(&[
            format!("{host}/udp/{port}/quic-v1"),
            format!("{host}/tcp/{port}"),
        ])
        .ok()
    };
    let addresses = place
        .and_then(both)
        .filter(|addresses| any_is_public(addresses));
    addresses.ok_or_else(|| NodeRefusal::NoPublicAddress {
        address: text.to_owned(),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_typed_address_is_public_and_has_our_port_unless_it_names_one() {
        let read = |typed| {
            typed_addresses(typed, Some(4001))
                .ok()
                .map(|addresses| addresses[1].clone())
        };
        for (typed, address) in [
            (" Shop.Example ", "/dns/shop.example/tcp/4001"),
            ("shop.example:5001", "/dns/shop.example/tcp/5001"),
            ("203.0.113.7", "/ip4/203.0.113.7/tcp/4001"),
            ("203.0.113.7:5001", "/ip4/203.0.113.7/tcp/5001"),
            ("2a01:e0c::1", "/ip6/2a01:e0c::1/tcp/4001"),
            ("[2a01:e0c::1]:5001", "/ip6/2a01:e0c::1/tcp/5001"),
        ] {
            assert_eq!(read(typed).as_deref(), Some(address));
        }

        let private = [
            "192.168.1.20",
            "100.64.0.7:4001",
            "127.0.0.1",
            "till.local",
            "till",
            "fd00::2",
        ];

        let malformed = [
            "",
            "shop.example:0",
            "shop.example:70000",
            "https://shop.example",
            "a.example/tcp/1",
        ];
        for typed in private.into_iter().chain(malformed) {
            assert_eq!(read(typed), None, "{typed}");
        }
    }

    #[tokio::test]
    async fn a_caller_with_our_own_outer_address_came_from_inside() {
        let told = ["/ip4/203.0.113.7/tcp/1", "/dns/localhost/tcp/1"].map(str::to_owned);
        assert!(is_among([203, 0, 113, 7].into(), &told).await);
        assert!(is_among([127, 0, 0, 1].into(), &told).await);
        assert!(!is_among([203, 0, 113, 8].into(), &told).await);
    }
}
