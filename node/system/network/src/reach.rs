//! Classifies IP addresses by scope, to decide which of ours come first and which of a peer's may
//! be dialled.
//!
//! Container bridges and VPN tunnels look like any private network, and a profile holds only a few
//! addresses. So the source address of the default route is preferred, since that is usually the
//! one which the neighbours can reach.

use std::net::IpAddr;

pub(super) use allod_connect::network::{default_route_sources, source_for};
use allod_platform::routers;
use allod_protocol::model::local_network::{LocalNetwork, LocalPlace, PrivateAddresses};
use if_addrs::{IfAddr, Interface};
use itertools::Itertools;
use libp2p::{Multiaddr, multiaddr::Protocol};

/// The scope of an address.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Scope {
    /// Unspecified, multicast or reserved.
    Unroutable,
    /// This machine.
    Loopback,
    /// Link-local.
    LinkLocal,
    /// A private network.
    Private,
    Public,
}

impl Scope {
    fn of_ip(address: IpAddr) -> Self {
        let address = address.to_canonical();
        if address.is_unspecified() || address.is_multicast() {
            return Self::Unroutable;
        }
        if address.is_loopback() {
            return Self::Loopback;
        }

        match address {
            IpAddr::V4(address) => match address.octets() {
                [0 | 240.., ..] => Self::Unroutable,
                [169, 254, ..] => Self::LinkLocal,
                // Carrier-grade NAT, the benchmarking range that VPNs use, and the IPv4 stand-in of
                // IPv6-only networks.
                [100, 64..=127, ..] | [198, 18..=19, ..] | [192, 0, 0, _] => Self::Private,
                _ if address.is_private() => Self::Private,
                _ => Self::Public,
            },
            IpAddr::V6(address) if address.is_unicast_link_local() => Self::LinkLocal,
            IpAddr::V6(address) if address.is_unique_local() => Self::Private,
            IpAddr::V6(_) => Self::Public,
        }
    }

    /// Guesses a host name's scope from its form. It is not looked up, since it may resolve
    /// differently for others.
    fn of_name(name: &str) -> Self {
        if let Ok(address) = name.parse() {
            return Self::of_ip(address);
        }

        match name.rsplit_once('.') {
            Some((_, "localhost")) => Self::Loopback,
            None if name == "localhost" => Self::Loopback,
            None | Some((_, "local" | "internal" | "lan" | "arpa")) => Self::Private,
            Some(_) => Self::Public,
        }
    }
}

/// The IP address with which a multiaddr begins.
pub(super) fn ip_of(address: &Multiaddr) -> Option<IpAddr> {
    match address.iter().next()? {
        Protocol::Ip4(address) => Some(address.into()),
        Protocol::Ip6(address) => Some(address.into()),
        _ => None,
    }
}

/// Whether only this machine reaches it.
pub(super) fn is_loopback(address: &Multiaddr) -> bool {
    ip_of(address).is_some_and(|ip| Scope::of_ip(ip) == Scope::Loopback)
}

/// The IP address of a multiaddr, if it is routed on the internet.
pub(super) fn public_ip(address: &Multiaddr) -> Option<IpAddr> {
    ip_of(address)
        .filter(|ip| Scope::of_ip(*ip) == Scope::Public)
        .map(|ip| ip.to_canonical())
}

/// Whether an address is in one of this machine's own networks. With IPv6, their addresses are
/// public too.
#[must_use]
pub fn is_neighbour(address: IpAddr) -> bool {
    if_addrs::get_if_addrs()
        .unwrap_or_default()
        .iter()
        .any(|own| is_in_network(&own.addr, address))
}

/// Whether `other` is in the same network as one of our interface addresses: by the netmask for
/// IPv4, and by the first 56 bits for IPv6.
pub(super) fn is_in_network(own: &IfAddr, other: IpAddr) -> bool {
    match (own, other) {
        (IfAddr::V4(own), IpAddr::V4(other)) => own.ip & own.netmask == other & own.netmask,
        // An address from DHCPv6 has no mask of its own, and a guest network often lies in the same
        // /56.
        (IfAddr::V6(own), IpAddr::V6(other)) => own.ip.octets()[..7] == other.octets()[..7],
        _ => false,
    }
}

/// Whether nobody on another machine can dial any of these addresses.
#[must_use]
pub fn is_unreachable_from_outside(addresses: &[String]) -> bool {
    // A link-local address is useless without the name of an interface.
    !scopes(addresses).any(|scope| matches!(scope, Scope::Private | Scope::Public))
}

/// Whether any of these addresses is routed on the internet. A firewall may still block it.
#[must_use]
pub fn any_public(addresses: &[String]) -> bool {
    scopes(addresses).any(|scope| scope == Scope::Public)
}

/// The scope of each multiaddr that can be parsed and begins with an IP address or a host name.
fn scopes(addresses: &[String]) -> impl Iterator<Item = Scope> {
    addresses.iter().filter_map(|address| {
        let address: Multiaddr = address.parse().ok()?;
        match address.iter().next()? {
            Protocol::Dns(name) => Some(Scope::of_name(&name)),
            _ => ip_of(&address).map(Scope::of_ip),
        }
    })
}

/// Expands a wildcard address into each of our addresses of its family that others can dial.
pub(super) fn on_each_interface(wildcard: &Multiaddr) -> Vec<String> {
    let Some(unspecified) = ip_of(wildcard) else {
        return Vec::new();
    };

    dialable_own_addresses()
        .into_iter()
        .filter(|own| own.is_ipv4() == unspecified.is_ipv4())
        .filter_map(|own| wildcard.replace(0, |_| Some(own.into())))
        .map(|address| address.to_string())
        .collect()
}

/// Our addresses that others can dial, on interfaces that are up and have a carrier.
pub(super) fn dialable_own_addresses() -> Vec<IpAddr> {
    let own = interface_addresses(Interface::is_oper_up).into_iter();
    own.filter(|address| matches!(Scope::of_ip(*address), Scope::Private | Scope::Public))
        .sorted()
        .dedup()
        .collect()
}

/// Whether we may dial an address that a peer gave us. It must be unicast. Loopback is allowed only
/// if `allows_loopback`, so that a peer can't send us to local services.
pub(super) fn may_be_dialled(address: IpAddr, port: u16, allows_loopback: bool) -> bool {
    match Scope::of_ip(address) {
        Scope::Unroutable => false,
        Scope::Loopback => allows_loopback && port != 0,
        Scope::LinkLocal | Scope::Private | Scope::Public => port != 0,
    }
}

/// Whether a dial's rule for `private` addresses lets it try this one. Any other address passes.
pub(super) fn is_permitted(address: &Multiaddr, private: &PrivateAddresses) -> bool {
    let PrivateAddresses::Only {
        network,
        allows_tunnels,
        address: excepted,
    } = private
    else {
        return true;
    };
    let Some(ip) = private_ip(address) else {
        return true;
    };
    let Some(route) = Route::towards(ip) else {
        return false;
    };
    if *allows_tunnels && route.hop == Hop::Tunnel {
        return true;
    }

    // A private address is dialled directly, so behind a proxy only her own network may see that.
    let is_for_revocation =
        *excepted == Some(address.to_string()) && !allod_connect::system_proxy::uses_socks();
    is_for_revocation
        || network
            .as_ref()
            .is_some_and(|known| known.is_same_as(&route.network))
}

/// A private address, or a public IPv4 one in our own subnet, with the network through which it is
/// reached now. `None` for any other.
pub(super) fn locate(address: &Multiaddr) -> Option<LocalPlace> {
    let ip = ip_of(address)?.to_canonical();
    let route = Route::towards(ip)?;
    let is_public_neighbour =
        ip.is_ipv4() && Scope::of_ip(ip) == Scope::Public && route.hop == Hop::Direct;
    if private_ip(address).is_none() && !is_public_neighbour {
        return None;
    }

    let is_peer_id = |part: &Protocol<'_>| matches!(part, Protocol::P2p(_));
    let bare: Multiaddr = address.iter().filter(|part| !is_peer_id(part)).collect();
    Some(LocalPlace {
        address: bare.to_string(),
        network: route.network,
    })
}

/// The IP address of a multiaddr, if it means another machine in each network.
fn private_ip(address: &Multiaddr) -> Option<IpAddr> {
    let ip = ip_of(address)?.to_canonical();
    matches!(Scope::of_ip(ip), Scope::Private | Scope::LinkLocal).then_some(ip)
}

/// How packets to one address leave this machine.
struct Route {
    /// The network of the interface through which they leave.
    network: LocalNetwork,
    hop: Hop,
}

impl Route {
    /// Asks the system for the present route, if there is one.
    fn towards(destination: IpAddr) -> Option<Self> {
        let own_address = source_for(destination)?;
        let interfaces = if_addrs::get_if_addrs().ok()?;
        let own = interfaces.iter().find(|own| own.ip() == own_address)?;
        let subnet = match &own.addr {
            IfAddr::V4(own) => IpAddr::from(own.ip & own.netmask),
            IfAddr::V6(own) => IpAddr::from(own.ip & own.netmask),
        };
        let router = routers::list()
            .into_iter()
            .find(|(router, _)| is_in_network(&own.addr, (*router).into()));
        let network = LocalNetwork {
            own_address,
            subnet,
            router: router.map(|(_, hardware_address)| hardware_address),
        };

        // Windows does not mark every VPN as point-to-point, but their addresses have no subnet.
        let has_no_subnet = matches!(&own.addr, IfAddr::V4(own) if own.netmask.is_broadcast());
        let hop = if own.is_p2p() || has_no_subnet {
            Hop::Tunnel
        } else if is_in_network(&own.addr, destination) {
            Hop::Direct
        } else {
            Hop::Router
        };
        Some(Self { network, hop })
    }
}

/// Who gets a packet first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Hop {
    /// Its destination, which is in our subnet. Anybody there can claim to have that address.
    Direct,
    /// The far end of a tunnel, so the local network does not see it.
    Tunnel,
    /// A router of the local network.
    Router,
}

/// The routes by which our own addresses are ranked.
#[derive(Default, PartialEq)]
pub(super) struct Routes {
    /// The source addresses of the default routes.
    default_sources: Vec<IpAddr>,
    /// The addresses of point-to-point interfaces.
    tunnels: Vec<IpAddr>,
}

impl Routes {
    /// Asks the system for the current state.
    pub(super) fn query() -> Self {
        Self {
            default_sources: default_route_sources(),
            tunnels: interface_addresses(Interface::is_p2p),
        }
    }

    /// Whether there is no default route.
    pub(super) fn lack_default_route(&self) -> bool {
        self.default_sources.is_empty()
    }

    /// Sorts our addresses, the most widely reachable first.
    pub(super) fn sort_by_reachability(
        &self,
        addresses: impl IntoIterator<Item = Multiaddr>,
    ) -> Vec<String> {
        let ranked = addresses
            .into_iter()
            .map(|address| (self.rank(ip_of(&address)), address.to_string()));
        ranked.sorted().map(|(_, address)| address).collect()
    }

    /// The lower the rank, the more widely the address is probably reachable.
    fn rank(&self, address: Option<IpAddr>) -> u8 {
        let Some(address) = address else {
            return u8::MAX;
        };

        let is_tunnel = self.tunnels.contains(&address);
        // A network's first address is usually its gateway, so this is probably a container bridge.
        let is_gateway = match address {
            IpAddr::V4(address) => address.octets()[3] == 1,
            IpAddr::V6(address) => address.segments()[7] == 1,
        };
        match Scope::of_ip(address) {
            Scope::Private | Scope::Public
                if self.default_sources.contains(&address) && !is_tunnel =>
            {
                0
            }
            Scope::Public => 1,
            Scope::Private if is_tunnel => 4,
            Scope::Private if is_gateway => 3,
            Scope::Private => 2,
            Scope::LinkLocal => 5,
            Scope::Loopback => 6,
            Scope::Unroutable => 7,
        }
    }
}

/// Our addresses on the interfaces that match a predicate, without those that are link-local in
/// IPv6.
fn interface_addresses(predicate: fn(&Interface) -> bool) -> Vec<IpAddr> {
    if_addrs::get_if_addrs()
        .unwrap_or_default()
        .into_iter()
        .filter(predicate)
        .map(|interface| interface.ip())
        .collect()
}

#[cfg(test)]
mod tests {
    use std::net::{Ipv6Addr, UdpSocket};

    use super::*;

    #[test]
    fn others_are_told_first_the_address_that_they_most_likely_reach() {
        let ips = |text: &str| {
            text.split_whitespace()
                .map(|one| one.parse().unwrap())
                .collect::<Vec<IpAddr>>()
        };
        let cases = [
            (
                "a laptop with containers",
                "192.168.1.20",
                "",
                "192.168.1.20 10.88.0.1 172.17.0.1 127.0.0.1",
            ),
            (
                "a VPN for some addresses",
                "192.168.1.20",
                "10.8.0.2",
                "192.168.1.20 10.8.0.2 127.0.0.1",
            ),
            (
                "a VPN for all",
                "10.8.0.2",
                "10.8.0.2",
                "192.168.1.20 172.17.0.1 10.8.0.2 169.254.7.7 127.0.0.1",
            ),
            (
                "a VPN in nobody's network",
                "198.18.0.1",
                "198.18.0.1",
                "192.168.1.20 198.18.0.1 127.0.0.1",
            ),
            (
                "IPv6 alone",
                "192.0.0.4 2001:db8::5",
                "192.0.0.4",
                "2001:db8::5 2001:db8::6 192.0.0.4 fe80::5 ::1",
            ),
            (
                "a server behind bridges",
                "203.0.113.9",
                "",
                "203.0.113.9 10.0.0.1 172.17.0.1 172.18.0.1 172.19.0.1",
            ),
            (
                "a server with a second public address",
                "10.0.0.5",
                "",
                "10.0.0.5 203.0.113.9 10.1.0.7 127.0.0.1",
            ),
            (
                "a line that gives a public address",
                "203.0.113.9",
                "203.0.113.9",
                "203.0.113.9 192.168.1.2 127.0.0.1",
            ),
            (
                "both families",
                "192.168.1.20 2001:db8::5",
                "",
                "192.168.1.20 2001:db8::5 2001:db8::6 fd00::5 fe80::5 ::1",
            ),
            ("no network", "", "", "169.254.7.7 127.0.0.1"),
        ];

        for (machine, out, tunnels, want) in cases {
            let routes = Routes {
                default_sources: ips(out),
                tunnels: ips(tunnels),
            };
            let own = |ip: &IpAddr| Multiaddr::from(*ip).with(Protocol::Tcp(4001));
            let mut listening: Vec<Multiaddr> = ips(want).iter().map(own).collect();
            let want: Vec<String> = listening.iter().map(ToString::to_string).collect();
            listening.sort();
            assert_eq!(
                routes.sort_by_reachability(listening.clone()),
                want,
                "{machine}"
            );
            listening.reverse();
            assert_eq!(routes.sort_by_reachability(listening), want, "{machine}");
        }
    }

    #[test]
    fn a_public_address_in_our_own_network_is_a_neighbour() {
        let ip = "2a01:e0a:1:200::5".parse().unwrap();
        let netmask = Ipv6Addr::from_bits(u128::MAX);
        let own = IfAddr::V6(if_addrs::Ifv6Addr {
            ip,
            netmask,
            prefixlen: 128,
            broadcast: None,
        });
        let others = [
            "2a01:e0a:1:200::6",
            "2a01:e0a:1:201::6",
            "2a01:e0a:1:300::5",
            "203.0.113.9",
        ];
        assert_eq!(
            others.map(|other| is_in_network(&own, other.parse().unwrap())),
            [true, true, false, false]
        );
        assert!(is_neighbour([127, 9, 9, 9].into()));
    }

    #[test]
    fn the_way_out_is_one_of_our_own_addresses() {
        for address in Routes::query().default_sources {
            UdpSocket::bind((address, 0)).expect("it is this machine's");
        }
    }

    #[test]
    fn a_peer_sends_us_to_nobody_and_to_our_own_machine_only_where_we_are_nowhere_else() {
        let cases = [
            ("203.0.113.9", true, true),
            ("192.168.1.1", true, true),
            ("100.64.0.1", true, true),
            ("169.254.7.7", true, true),
            ("2001:db8::1", true, true),
            ("fd00::1", true, true),
            ("127.0.0.1", false, true),
            ("127.9.9.9", false, true),
            ("::1", false, true),
            ("::ffff:127.0.0.1", false, true),
            ("0.0.0.0", false, false),
            ("0.1.2.3", false, false),
            ("::", false, false),
            ("224.0.0.251", false, false),
            ("ff02::fb", false, false),
            ("255.255.255.255", false, false),
            ("::ffff:255.255.255.255", false, false),
        ];

        for (address, from_elsewhere, from_here) in cases {
            let ip = address.parse().unwrap();
            let may =
                |port| [false, true].map(|we_are_local| may_be_dialled(ip, port, we_are_local));
            assert_eq!(may(4001), [from_elsewhere, from_here], "{address}");
            assert_eq!(may(0), [false, false], "{address}");
        }

        let local = |address: &str| is_loopback(&address.parse().unwrap());
        assert!(local("/ip4/127.0.0.1/tcp/0") && local("/ip6/::1/udp/1/quic-v1"));
        assert!(!local("/ip4/192.168.1.20/tcp/1") && !local("/ip4/0.0.0.0/tcp/0"));
    }
}
