//! Says why a relay, a peer or a server was not reached. Errors, `doctor` and the status of a
//! revocation all take their cause from here.

use std::net::IpAddr;

use allod_connect::failures;
pub use allod_connect::{Cause, ConnectError};
use allod_crypto::pairing::{Host, Transport};
use allod_protocol::model::{
    address::{is_public, parse_multiaddr},
    relay::RelayUrl,
    sorting::CompactSort,
};
use itertools::Itertools;

use crate::{
    doctor::Check,
    failure::{Failure, NodeRefusal},
    http_client::host_and_port,
};

/// The addresses of one peer that are reported. More would say the same again.
const ADDRESSES_MAX: usize = 3;

/// A host, and how the last attempt to connect to it failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FailedPath {
    /// The host as a person knows it.
    pub host: String,
    pub is_relay: bool,
    pub error: ConnectError,
}

impl FailedPath {
    /// The path to a server, which a person knows as `name`.
    #[must_use]
    pub fn to_server(name: &str, host: &str, port: u16) -> Option<Self> {
        Some(Self {
            host: name.to_owned(),
            is_relay: false,
            error: failures::last(host, port)?,
        })
    }

    /// The path to the website at this URL.
    #[must_use]
    pub fn to_site(url: &str) -> Option<Self> {
        let (host, port) = host_and_port(&url.parse().ok()?)?;
        Self::to_server(&host, &host, port)
    }

    #[must_use]
    pub fn to_relay(relay: &RelayUrl) -> Option<Self> {
        Some(Self {
            host: relay.to_string(),
            is_relay: true,
            error: Self::to_site(relay.as_str())?.error,
        })
    }

    /// The paths to a peer: its relays and then its multiaddrs, each with the most telling cause
    /// first. There are none while one of the relays works, since that way is open.
    #[must_use]
    pub fn to_peer(relays: &[RelayUrl], addresses: &[String]) -> Vec<Self> {
        let Some(mut paths) = relays
            .iter()
            .map(Self::to_relay)
            .collect::<Option<Vec<_>>>()
        else {
            return Vec::new();
        };
        paths.compact_sort_by_key(|path| path.error.cause);

        let outcomes = tcp_addresses(addresses).map(Self::to_address).collect_vec();
        let have_all_failed = outcomes.iter().all(Option::is_some);
        let direct = outcomes
            .into_iter()
            .flatten()
            .filter(|path| have_all_failed || !path.error.cause.is_of_one_family())
            .sorted_by_key(|path| path.error.cause)
            .unique_by(|path| path.host.clone());
        paths.extend(direct.take(ADDRESSES_MAX));
        paths
    }

    fn to_address((host, port): (String, u16)) -> Option<Self> {
        let error = match host.parse::<IpAddr>() {
            Ok(_) => failures::last(&host, port),
            Err(_) => failures::last_by_lookup(&host, port),
        };
        Some(Self {
            error: error?,
            host,
            is_relay: false,
        })
    }

    /// Whether the attempt ended before it could show anything about the host.
    #[must_use]
    pub const fn is_on_our_side(&self) -> bool {
        self.error.cause.is_on_our_side()
    }

    /// The word by which the advice is chosen.
    #[must_use]
    pub fn kind(&self) -> &'static str {
        if self.error.is_proxy_chosen {
            "proxied_relay"
        } else if self.error.cause != Cause::NotPublic && self.is_local() {
            "local"
        } else if self.is_relay {
            "relay"
        } else {
            "other"
        }
    }

    /// Why a direct connection failed after the proxy, or `none`.
    #[must_use]
    pub fn direct_cause(&self) -> &'static str {
        self.error.direct.map_or("none", Cause::as_str)
    }

    /// Whether the host is a private address, for which the system's proxy is never used.
    fn is_local(&self) -> bool {
        let mut host = self.host.clone();
        if self.is_relay
            && let Ok(url) = self.host.parse()
            && let Some((relay_host, _)) = host_and_port(&url)
        {
            host = relay_host;
        }

        let address = host.trim_matches(['[', ']']).parse();
        address.is_ok_and(|address| !is_public(address))
    }
}

impl From<FailedPath> for Failure {
    fn from(path: FailedPath) -> Self {
        NodeRefusal::NotConnected {
            kind: path.kind(),
            direct: path.direct_cause(),
            cause: path.error.cause.as_str(),
            via: path.error.via,
            host: path.host,
        }
        .into()
    }
}

/// The hosts and TCP ports among a peer's multiaddrs. Loopback is left out, since a node that names
/// it does not expect to be called.
pub fn tcp_addresses(multiaddrs: &[String]) -> impl Iterator<Item = (String, u16)> {
    multiaddrs.iter().filter_map(|multiaddr| {
        let address = parse_multiaddr(multiaddr)?;
        let host = match address.host {
            Host::Ip4(ip) if !ip.is_loopback() => ip.to_string(),
            Host::Ip6(ip) if !ip.is_loopback() => ip.to_string(),
            Host::Dns(name) => name,
            Host::Ip4(_) | Host::Ip6(_) => return None,
        };
        (address.transport == Transport::Tcp).then_some((host, address.port))
    })
}

/// The failed check of `doctor` for one of our relays that does not answer.
#[must_use]
pub fn check_silent_relay(relay: &RelayUrl) -> Check {
    const NAME: &str = "relays";
    let check = match FailedPath::to_relay(relay) {
        Some(path) if path.is_on_our_side() => Check::from_failure(NAME, path.into()),
        Some(path) => Check {
            id: "doctor-relay-failed",
            ..Check::from_failure(NAME, path.into())
        },
        None => Check::problem(NAME, "doctor-relay-silent"),
    };
    check.with_text("relay", relay.as_str())
}
