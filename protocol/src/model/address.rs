//! Conversion between the addresses in an invitation and the multiaddrs that the network dials.

use allod_crypto::pairing::{DialAddress, Host, Transport};

use crate::model::limits::DOMAIN_MAX_BYTES;

/// Converts a multiaddr to an invitation's address, if an invitation can hold it.
#[must_use]
pub fn dial_address(multiaddr: &str) -> Option<DialAddress> {
    let parts: Vec<&str> = multiaddr.split('/').collect();
    let (host, rest) = match parts[..] {
        ["", "ip4", ip, ref rest @ ..] => (Host::Ip4(ip.parse().ok()?), rest.to_vec()),
        ["", "ip6", ip, ref rest @ ..] => (Host::Ip6(ip.parse().ok()?), rest.to_vec()),
        ["", "dns4" | "dns6" | "dns", name, ref rest @ ..] => (Host::Dns(name.to_ascii_lowercase()), rest.to_vec()),
        _ => return None,
    };
    let (transport, port) = match rest[..] {
        ["tcp", port] => (Transport::Tcp, port),
        ["udp", port, "quic-v1"] => (Transport::Quic, port),
        _ => return None,
    };
    let address = DialAddress { host, transport, port: port.parse().ok()? };
    address.check().ok().map(|()| address)
}

/// The multiaddr of an invitation's address.
#[must_use]
pub fn multiaddr(address: &DialAddress) -> String {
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

/// Whether this is a host name with at least two labels, and no IP address.
#[must_use]
pub fn is_domain(name: &str) -> bool {
    let is_label = |label: &str| {
        (1..=63).contains(&label.len())
            && label.trim_matches('-') == label
            && label.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-'))
    };
    name.len() <= DOMAIN_MAX_BYTES
        && name.split('.').all(is_label)
        && name.rsplit_once('.').is_some_and(|(_, last)| last.starts_with(char::is_alphabetic))
}
