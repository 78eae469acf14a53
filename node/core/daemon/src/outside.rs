//! Makes a company reachable from outside its network, and records when a customer really called
//! from there.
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
use allod_crypto::pairing::Host;
use allod_data_folder::config::{Settings, normalize_announced, preferred_port};
use allod_handlers::server::{Api, Reply, Routes, bad_parameter};
use allod_network::{
    is_neighbour,
    router::{self, RouterError},
};
use allod_protocol::model::{
    address::{any_is_public, parse_domain, parse_multiaddr},
    refusal::Refusal,
    time::Timestamp,
};
use allod_runtime::{
    computer::blocking,
    failure::{Failure, NodeRefusal},
    kind::ConfiguredKind,
    system::{locked, run_until_flag},
};
use tokio::time::sleep;

use crate::{HasNode, Node, bridge::Announced};

/// A router forgets its ports when it restarts, so they are renewed long before their hour is over.
const RENEWED_EVERY: Duration = Duration::from_secs(300);
const RETRIED_AFTER: Duration = Duration::from_secs(30);
/// The pause before a renewal, since listen addresses appear one by one, and routes after them.
const SETTLED_AFTER: Duration = Duration::from_secs(1);
/// However many customers call, their time is written no more often than this.
const RECORDED_EVERY: Duration = Duration::from_secs(600);

/// The route that sets how a company is reached.
pub fn routes() -> Routes {
    routes!("node", [set_reach])
}

/// Sets how a company is reached from outside: at a typed address, through its router's port
/// forwarding, or by neither. It finishes even if the caller disconnects.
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
        .run_to_completion(|node| async move { node.set_reach(request).await })
        .await
}

/// Renews a company's port forwarding, and records calls from outside, until the node stops. It
/// returns at once for a person.
pub async fn maintain_reachability(node: Arc<Node>) {
    if node.settings.kind == ConfiguredKind::Company {
        run_until_flag(node.stopping(), async {
            tokio::join!(node.run_renewals(), node.record_calls())
        })
        .await;
    }
}

impl Node {
    /// When a peer last called this company from outside its network, and the state of the router's
    /// port forwarding. `None` for a person.
    #[must_use]
    pub fn outside_status(&self, reach: NodeReach) -> Option<OutsideJson> {
        let file = self.outside.file();
        // A call at an address that is no longer given out says nothing about the present one.
        let is_advertised = file
            .reached_address
            .is_some_and(|address| self.listening.advertised().contains(&address));
        let direct_ms = if is_advertised { file.reached_ms } else { None };
        let reached = if reach == NodeReach::None {
            None
        } else {
            direct_ms.max(file.reached_by_relay_ms)
        };

        let router = match *locked(&self.outside.problem) {
            _ if file.forwarded.is_empty() => RouterState::Off,
            problem => problem.map_or(RouterState::Forwarding, router_state),
        };

        (self.settings.kind == ConfiguredKind::Company).then(|| OutsideJson {
            reached: reached.map(|at| Time(Timestamp::from_millis(at))),
            only_by_relay: reach == NodeReach::Direct && reached.is_some() && direct_ms.is_none(),
            router: router.into(),
            port: preferred_port(&self.bound_addresses()),
        })
    }

    /// Switches to a typed address, to the router's forwarding, or to neither.
    async fn set_reach(&self, request: SetReach) -> Result<ReachJson, Failure> {
        let _guard = self.outside.router_lock.lock().await;
        let listening = self.bound_addresses();
        let former_forwarded = self.outside.file().forwarded;
        let typed = request
            .address
            .map(|typed| parse_typed_address(&typed, preferred_port(&listening)))
            .transpose()?;

        let refused = |error| NodeRefusal::NotForwarded {
            why: router_state(error).as_str().to_owned(),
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
            if request.router && former_forwarded.is_empty() {
                router::close(&chosen.forwarded).await;
            }
            return Err(failure);
        }

        *locked(&self.outside.problem) = None;
        self.announce(|announced| *announced = chosen).await;

        // A forwarding that is not wanted any more is closed. The caller learns if that fails.
        let left_open = !request.router
            && !former_forwarded.is_empty()
            && !router::close(&former_forwarded).await;
        Ok(ReachJson {
            announce: self.announced(),
            left_open,
        })
    }

    /// Saves the chosen addresses for the next start: the typed ones in the settings, and the
    /// forwarded ones in `outside.toml`.
    async fn save_reach(&self, chosen: &Announced) -> Result<(), Failure> {
        let _guard = self.vault_lock.lock().await;
        let home = self.home.clone();
        let typed = chosen.typed.clone();
        blocking(move || Settings::set_announce(&home, &typed)).await?;
        self.outside
            .change(|file| file.forwarded.clone_from(&chosen.forwarded))
            .await
    }

    /// Changes the announced addresses, and notifies the engine if they differ.
    async fn announce(&self, change: impl FnOnce(&mut Announced)) {
        if self.listening.update_announced(change) {
            self.engine.announce().await;
        }
    }

    /// Renews the router's forwarding at intervals, and whenever the listen addresses change.
    async fn run_renewals(&self) {
        let mut changes = self.listening.changes();
        let mut has_failed = false;
        loop {
            sleep(SETTLED_AFTER).await;
            changes.mark_unchanged();
            let renewed = self.renew_forwarding(has_failed).await;
            has_failed = renewed == Some(false);

            let pause = if has_failed {
                RETRIED_AFTER
            } else {
                RENEWED_EVERY
            };
            tokio::select! {
                _ = changes.changed() => {}
                () = sleep(pause), if renewed.is_some() => {}
            }
        }
    }

    /// Asks the router to forward our port again, and announces the resulting addresses. Returns
    /// whether that succeeded, or `None` if forwarding is off. `has_failed` says whether the
    /// previous renewal failed.
    async fn renew_forwarding(&self, has_failed: bool) -> Option<bool> {
        let _guard = self.outside.router_lock.lock().await;
        if self.outside.file().forwarded.is_empty() {
            return None;
        }

        let renewed = router::forward(&self.bound_addresses()).await;
        match &renewed {
            // One lost packet is no reason to tell every customer that the address is gone.
            Err(RouterError::Silent) if !has_failed => return Some(false),
            Err(error) => tracing::debug!(?error, "the router does not forward the port"),
            // If this is not saved, the next start gives out the former address until it has asked
            // the router.
            Ok(forwarded) => {
                let _ = self
                    .outside
                    .change(|file| file.forwarded.clone_from(forwarded))
                    .await;
            }
        }

        let problem = renewed.as_ref().err().copied();
        *locked(&self.outside.problem) = problem;
        self.announce(|announced| announced.forwarded = renewed.unwrap_or_default())
            .await;
        Some(problem.is_none())
    }

    /// Records when a peer last called from outside. A time that can't be saved is left out, and
    /// the next call is recorded instead.
    async fn record_calls(&self) {
        let mut direct = self.listening.called_from.subscribe();
        let mut by_relay = self.listening.called_by_relay.subscribe();
        loop {
            let is_direct = tokio::select! {
                _ = direct.changed() => true,
                _ = by_relay.changed() => false,
            };

            if is_direct {
                let caller = *direct.borrow_and_update();
                if let Some(caller) = caller {
                    self.record_direct_call(caller).await;
                }
            } else {
                self.record_relay_call().await;
            }
        }
    }

    /// Saves the current time as that of a peer's last call through a relay, at most once in
    /// `RECORDED_EVERY`.
    async fn record_relay_call(&self) {
        let now_ms = self.clock.now().wall.as_millis();
        if is_record_due(self.outside.file().reached_by_relay_ms, now_ms) {
            let _ = self
                .outside
                .change(|file| file.reached_by_relay_ms = Some(now_ms))
                .await;
        }
    }

    /// Records a call and our public address at that time, unless the caller is in our own network.
    async fn record_direct_call(&self, caller: IpAddr) {
        let now_ms = self.clock.now().wall.as_millis();
        let file = self.outside.file();
        let advertised = self.listening.advertised();
        let public_address = advertised
            .iter()
            .find(|address| any_is_public(slice::from_ref(address)))
            .cloned();

        let is_news =
            is_record_due(file.reached_ms, now_ms) || file.reached_address != public_address;
        if !is_news || is_neighbour(caller) || is_own_address(caller, &advertised).await {
            return;
        }

        let saving = self.outside.change(|file| {
            file.reached_ms = Some(now_ms);
            file.reached_address = public_address;
        });
        let _ = saving.await;
    }
}

/// Whether the time of a call should be saved: none is saved yet, or the saved time is at least
/// `RECORDED_EVERY` away from now, in either direction.
fn is_record_due(recorded_ms: Option<u64>, now_ms: u64) -> bool {
    recorded_ms.is_none_or(|at| Duration::from_millis(now_ms.abs_diff(at)) >= RECORDED_EVERY)
}

/// Whether a caller has one of our own addresses. A call from inside that passes through the router
/// appears to come from its public address.
async fn is_own_address(caller: IpAddr, advertised: &[String]) -> bool {
    for address in advertised
        .iter()
        .filter_map(|address| parse_multiaddr(address))
    {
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

fn router_state(error: RouterError) -> RouterState {
    match error {
        RouterError::Silent => RouterState::Silent,
        RouterError::NoPublicAddress => RouterState::NoPublicAddress,
        RouterError::NotListening => RouterState::NotListening,
        RouterError::PortTaken => RouterState::PortTaken,
        RouterError::Refused => RouterState::Refused,
    }
}

/// Turns the `host` or `host:port` that the owner typed into multiaddresses for QUIC and TCP. The
/// port defaults to `own_port`. An address that is not public is refused.
fn parse_typed_address(typed: &str, own_port: Option<u16>) -> Result<Vec<String>, NodeRefusal> {
    let text = typed.trim();
    let refusal = || NodeRefusal::NoPublicAddress {
        address: text.to_owned(),
    };

    let (host, port) = parse_host_and_port(text, own_port).ok_or_else(refusal)?;
    let quic = format!("{host}/udp/{port}/quic-v1");
    let tcp = format!("{host}/tcp/{port}");
    match normalize_announced(&[quic, tcp]) {
        Ok(addresses) if any_is_public(&addresses) => Ok(addresses),
        _ => Err(refusal()),
    }
}

/// Parses `host` or `host:port`. The host is returned as the start of a multiaddress.
fn parse_host_and_port(text: &str, default_port: Option<u16>) -> Option<(String, u16)> {
    let ip_prefix = |ip: IpAddr| match ip {
        IpAddr::V4(ip) => format!("/ip4/{ip}"),
        IpAddr::V6(ip) => format!("/ip6/{ip}"),
    };
    if let Ok(ip) = text.parse::<IpAddr>() {
        return Some((ip_prefix(ip), default_port?));
    }
    if let Ok(socket) = text.parse::<SocketAddr>() {
        return Some((ip_prefix(socket.ip()), socket.port()));
    }

    let (name, port) = match text.rsplit_once(':') {
        Some((name, port)) => (name, port.parse().ok()?),
        None => (text, default_port?),
    };
    Some((format!("/dns/{}", parse_domain(name)?), port))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_typed_address_is_public_and_has_our_port_unless_it_names_one() {
        let read = |typed| {
            parse_typed_address(typed, Some(4001))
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
        assert!(is_own_address([203, 0, 113, 7].into(), &told).await);
        assert!(is_own_address([127, 0, 0, 1].into(), &told).await);
        assert!(!is_own_address([203, 0, 113, 8].into(), &told).await);
    }
}
