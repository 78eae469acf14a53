//! Conversion between the addresses in an invitation and the multiaddrs that the network dials.

use std::net::{IpAddr, Ipv6Addr};

use allod_crypto::pairing::{DialAddress, Host, Transport};

use crate::model::{
    limits::{ADDRESSES_MAX, DOMAIN_MAX_BYTES},
    sorting::CompactSort,
};

/// Converts a multiaddr to an invitation's address, if an invitation can hold it.
#[must_use]
pub fn parse_multiaddr(multiaddr: &str) -> Option<DialAddress> {
    let parts: Vec<&str> = multiaddr.split('/').collect();
    let (host, rest) = match parts[..] {
        ["", "ip4", ip, ref rest @ ..] => (Host::Ip4(ip.parse().ok()?), rest),
        ["", "ip6", ip, ref rest @ ..] => (Host::Ip6(ip.parse().ok()?), rest),
        ["", "dns4" | "dns6" | "dns", name, ref rest @ ..] => {
            (Host::Dns(name.to_ascii_lowercase()), rest)
        }
        _ => return None,
    };

    let (transport, port) = match rest[..] {
        ["tcp", port] => (Transport::Tcp, port),
        ["udp", port, "quic-v1"] => (Transport::Quic, port),
        _ => return None,
    };
    let address = DialAddress {
        host,
        transport,
        port: port.parse().ok()?,
    };
    address.check().ok()?;
    Some(address)
}

/// The multiaddr of an invitation's address.
#[must_use]
pub fn to_multiaddr(address: &DialAddress) -> String {
    let host = match &address.host {
        Host::Ip4(ip) => format!("/ip4/{ip}"),
        Host::Ip6(ip) => format!("/ip6/{ip}"),
        Host::Dns(name) => format!("/dns/{name}"),
    };
    match address.transport {
        Transport::Tcp => format!("{host}/tcp/{}", address.port),
        Transport::Quic => format!("{host}/udp/{}/quic-v1", address.port),
    }
}

/// Whether a multiaddr leads to this machine, wherever it is dialled.
#[must_use]
pub fn is_loopback(address: &str) -> bool {
    address.starts_with("/ip4/127.") || address.starts_with("/ip6/::1/")
}

/// Selects the addresses to announce among a node's `own` multiaddrs: up to [`ADDRESSES_MAX`] at
/// which others can dial it. Loopback addresses are included only if there are no others.
#[must_use]
pub fn dialable_addresses(own: &[String]) -> Vec<String> {
    // Link-local IPv6 addresses are useless without an interface name, and some contain the MAC
    // address.
    const UNDIALABLE_PREFIXES: [&str; 3] = ["/ip4/0.0.0.0/", "/ip6/::/", "/ip6/fe80:"];
    let is_dialable = |address: &&String| {
        !UNDIALABLE_PREFIXES
            .iter()
            .any(|prefix| address.starts_with(prefix))
    };
    let (loopback, external): (Vec<&String>, Vec<&String>) = own
        .iter()
        .filter(is_dialable)
        .partition(|address| is_loopback(address));

    let chosen = if external.is_empty() {
        loopback
    } else {
        external
    };
    cover_all_networks(&chosen)
}

/// Keeps up to [`ADDRESSES_MAX`] multiaddrs, in their order. If there are more, the first host keeps
/// its addresses, and each other network gets one before any gets a second. So a VPN, or the many
/// IPv6 addresses of one interface, never crowd out the local network.
fn cover_all_networks(addresses: &[&String]) -> Vec<String> {
    let hosts: Vec<Option<Host>> = addresses
        .iter()
        .map(|address| parse_multiaddr(address).map(|address| address.host))
        .collect();
    let networks: Vec<Option<Host>> = hosts
        .iter()
        .map(|host| host.as_ref().map(network_of))
        .collect();
    let rank = |index: usize| {
        if hosts[index] == hosts[0] {
            return 0;
        }
        let earlier = networks[..index].iter();
        earlier
            .filter(|network| **network == networks[index])
            .count()
    };

    let mut kept: Vec<usize> = (0..addresses.len()).collect();
    kept.compact_sort_by_key(|index| rank(*index));
    kept.truncate(ADDRESSES_MAX);
    kept.sort_unstable();
    kept.into_iter()
        .map(|index| addresses[index].clone())
        .collect()
}

/// What a host has in common with those that are reached in the same way: the first 64 bits of an
/// IPv6 address, and all of any other host.
pub(crate) fn network_of(host: &Host) -> Host {
    match host {
        Host::Ip6(ip) => Host::Ip6(Ipv6Addr::from_bits(ip.to_bits() & (u128::MAX << 64))),
        other => other.clone(),
    }
}

/// Groups multiaddrs by host and port, in the order in which these first occur. Each group leads to
/// one node, unless a name or a load balancer stands for several.
#[must_use]
pub fn group_by_host_and_port(multiaddrs: &[String]) -> Vec<Vec<String>> {
    let mut groups: Vec<(_, Vec<String>)> = Vec::new();
    for text in multiaddrs {
        let endpoint = parse_multiaddr(text).map(|address| (address.host, address.port));
        match groups.iter_mut().find(|(known, _)| *known == endpoint) {
            Some((_, addresses)) => addresses.push(text.clone()),
            None => groups.push((endpoint, vec![text.clone()])),
        }
    }
    groups.into_iter().map(|(_, addresses)| addresses).collect()
}

/// Whether an address is outside this machine and all private networks.
#[must_use]
pub fn is_public(address: IpAddr) -> bool {
    match address.to_canonical() {
        IpAddr::V4(v4) => {
            // These are "this network", loopback, multicast and reserved addresses, then
            // carrier-grade NAT, IETF protocol assignments and benchmarking.
            let is_special = matches!(
                v4.octets(),
                [0 | 127 | 224..=255, ..]
                    | [100, 64..=127, ..]
                    | [192, 0, 0, _]
                    | [198, 18 | 19, ..]
            );
            !(is_special || v4.is_private() || v4.is_link_local())
        }
        IpAddr::V6(v6) => match v6.octets() {
            // NAT64 and 6to4 carry an IPv4 address.
            [0, 0x64, 0xff, 0x9b, 0, 0, .., a, b, c, d] | [0x20, 0x02, a, b, c, d, ..] => {
                is_public([a, b, c, d].into())
            }
            // Global unicast addresses are in 2000::/3.
            [first, ..] => first & 0xe0 == 0x20,
        },
    }
}

/// Whether one of these multiaddrs is outside all private networks, so that dialling it from afar
/// is worth a try.
#[must_use]
pub fn any_is_public(multiaddrs: &[String]) -> bool {
    multiaddrs
        .iter()
        .filter_map(|text| parse_multiaddr(text))
        .any(|address| is_public_host(&address.host))
}

/// Whether everybody can dial one of these multiaddrs, so that no mailbox is needed. A public IPv6
/// address is not enough: most homes have one behind a router that lets nothing in, and many
/// callers have no IPv6.
#[must_use]
pub fn any_is_open_to_all(multiaddrs: &[String]) -> bool {
    let mut hosts = multiaddrs
        .iter()
        .filter_map(|text| parse_multiaddr(text))
        .map(|address| address.host);
    hosts.any(|host| is_public_host(&host) && !matches!(host, Host::Ip6(_)))
}

/// Whether one of these multiaddrs may be in a local network, where addresses change. Every IPv6
/// address may, since such a network has public ones too.
#[must_use]
pub fn any_may_be_local(multiaddrs: &[String]) -> bool {
    multiaddrs
        .iter()
        .filter(|text| !is_loopback(text))
        .filter_map(|text| parse_multiaddr(text))
        .any(|address| match address.host {
            Host::Ip4(ip) => !is_public(ip.into()),
            Host::Ip6(_) => true,
            Host::Dns(_) => false,
        })
}

/// Whether a host is a public IP address, or a name with a dot whose last label is not one for
/// local networks.
fn is_public_host(host: &Host) -> bool {
    match host {
        Host::Ip4(ip) => is_public((*ip).into()),
        Host::Ip6(ip) => is_public((*ip).into()),
        Host::Dns(name) => name
            .rsplit_once('.')
            .is_some_and(|(_, last)| !matches!(last, "local" | "localhost" | "lan" | "internal")),
    }
}

/// The domain in what a person typed, such as `https://Shop.example/`.
#[must_use]
pub fn parse_domain(typed: &str) -> Option<String> {
    let domain = typed
        .trim()
        .trim_start_matches("https://")
        .trim_end_matches(['/', '.'])
        .to_ascii_lowercase();
    is_domain(&domain).then_some(domain)
}

/// Whether this is a host name with at least two labels, and no IP address.
#[must_use]
pub fn is_domain(name: &str) -> bool {
    let is_label = |label: &str| {
        (1..=63).contains(&label.len())
            && label.trim_matches('-') == label
            && label
                .bytes()
                .all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-'))
    };
    name.len() <= DOMAIN_MAX_BYTES
        && name.split('.').all(is_label)
        && name
            .rsplit_once('.')
            .is_some_and(|(_, last)| last.starts_with(char::is_alphabetic))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn neither_a_vpn_nor_many_ipv6_addresses_crowd_out_the_local_network() {
        let hosts = [
            "/ip4/10.8.0.2",
            "/ip6/fd00:8::2",
            "/ip6/2001:db8::5",
            "/ip6/2001:db8::6",
            "/ip6/2001:db8::7",
            "/ip4/192.168.1.20",
        ];
        let both = |host: &str| [format!("{host}/tcp/1"), format!("{host}/udp/1/quic-v1")];
        let own: Vec<String> = hosts.into_iter().flat_map(both).collect();
        let kept = [0, 1, 2, 5].map(|index| both(hosts[index]));
        assert_eq!(dialable_addresses(&own), kept.concat());
    }
}
