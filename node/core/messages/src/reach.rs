//! A company's public address, as its owner would type it.

use allod_protocol::model::address::parse_multiaddr;

/// The host and port of the first of these multiaddrs.
#[must_use]
pub fn host_and_port(addresses: &[String]) -> Option<String> {
    let first = addresses.first()?;
    let host = first.split('/').nth(2)?;
    let port = parse_multiaddr(first)?.port;
    Some(if host.contains(':') {
        format!("[{host}]:{port}")
    } else {
        format!("{host}:{port}")
    })
}
