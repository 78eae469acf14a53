//! Tells private networks apart, since a private address means another machine in each
//! (`docs/protocol/connections.md` §7.4).

use std::net::IpAddr;

use allod_crypto::pairing::{DialAddress, Host, Transport};
use serde::{Deserialize, Serialize};

use crate::model::address::to_multiaddr;

/// The network through which this machine reaches a private address.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LocalNetwork {
    /// Our own address there.
    pub own_address: IpAddr,
    /// The first address of its subnet.
    pub subnet: IpAddr,
    /// The hardware address of its router, if the system tells it.
    pub router: Option<[u8; 6]>,
}

impl LocalNetwork {
    /// Whether the `present` network is this one again. Most homes and shops share a few subnets,
    /// so the router must be the same too, or else our own address.
    #[must_use]
    pub fn is_same_as(&self, present: &Self) -> bool {
        let has_same_mark = match self.router {
            Some(router) => present.router == Some(router),
            None => present.own_address == self.own_address,
        };
        has_same_mark && present.subnet == self.subnet
    }
}

/// The private address at the other end of a link, or a public IPv4 one in our own subnet, with
/// the network in which it lies.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LocalPlace {
    /// The multiaddr, with an IP address.
    pub address: String,
    /// The network.
    pub network: LocalNetwork,
}

/// Where a node listens in one local network.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LocalListener {
    /// Its address there.
    pub host: IpAddr,
    /// Its TCP port, or 0 if it has none.
    pub tcp_port: u16,
    /// Its QUIC port, or 0 if it has none.
    pub quic_port: u16,
    /// The hash of the libp2p key under which it listens until its next start.
    pub key_hash: [u8; 16],
}

impl LocalListener {
    /// Its multiaddrs.
    pub(crate) fn addresses(&self) -> Vec<String> {
        let host = match self.host {
            IpAddr::V4(ip) => Host::Ip4(ip),
            IpAddr::V6(ip) => Host::Ip6(ip),
        };
        let ports = [
            (Transport::Quic, self.quic_port),
            (Transport::Tcp, self.tcp_port),
        ];

        let mut addresses = Vec::new();
        for (transport, port) in ports {
            if port != 0 {
                addresses.push(to_multiaddr(&DialAddress {
                    host: host.clone(),
                    transport,
                    port,
                }));
            }
        }
        addresses
    }
}

/// What limits the dialling of one peer's private addresses. It is part of the relationship's row.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Locality {
    /// Nothing does, since we are a company, whose identity is public.
    Unrestricted,
    /// We are a person.
    Restricted {
        /// Where the peer has last answered at a private address, if it ever has.
        place: Option<LocalPlace>,
        /// Whether the peer may name addresses behind our tunnels, as a company may not. This is
        /// fixed at the pairing, since a later profile can claim another kind.
        allows_tunnels: bool,
    },
}

/// Which private addresses a dial may try, including those to which a host name resolves.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PrivateAddresses {
    /// All of them.
    Any,
    /// All of them, since they come from an announcement. But a connection counts only if it leads
    /// to the listener with this [`LocalListener::key_hash`].
    Announced([u8; 16]),
    /// Only these.
    Only {
        /// Those that are reached through this network.
        network: Option<LocalNetwork>,
        /// Whether those that are reached through a tunnel count too.
        allows_tunnels: bool,
        /// This multiaddr in any network, for a revocation.
        address: Option<String>,
    },
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_network_is_known_by_its_router_or_else_by_our_own_address() {
        let network = |host, router: Option<u8>| LocalNetwork {
            own_address: [192, 168, 1, host].into(),
            subnet: [192, 168, 1, 0].into(),
            router: router.map(|number| [number; 6]),
        };
        let present = [
            network(20, Some(1)),
            network(21, Some(1)),
            network(20, Some(2)),
            network(20, None),
        ];
        let matches = |known: LocalNetwork| present.each_ref().map(|it| known.is_same_as(it));
        assert_eq!(matches(network(20, Some(1))), [true, true, false, false]);
        assert_eq!(matches(network(20, None)), [true, false, true, true]);

        let other_subnet = LocalNetwork {
            subnet: [10, 0, 0, 0].into(),
            ..network(20, Some(1))
        };
        assert_eq!(matches(other_subnet), [false; 4]);
    }
}
