//! Finds free ports, and detects taken ones.
//!
//! libp2p binds its TCP listeners with port reuse, so two nodes could share a port and get each
//! other's callers. Each port is therefore bound once exclusively before we listen on it.

use std::{
    io,
    net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr},
};

use libp2p::{
    Multiaddr, Transport, core::transport::ListenerId, identity::Keypair, multiaddr::Protocol, quic,
};
use rand_core::CryptoRng;
use socket2::{Domain, Socket, Type};

use crate::StartError;

/// The ports that we choose from. They lie above those of well-known services and below the
/// ephemeral range.
const OWN_PORTS: std::ops::Range<u16> = 10_000..32_000;

fn bound(address: &Multiaddr) -> Option<(SocketAddr, Type)> {
    let ip = crate::reach::ip(address)?;
    match address.iter().nth(1)? {
        Protocol::Tcp(port) => Some((SocketAddr::new(ip, port), Type::STREAM)),
        Protocol::Udp(port) => Some((SocketAddr::new(ip, port), Type::DGRAM)),
        _ => None,
    }
}

fn bind_alone(at: SocketAddr, kind: Type) -> io::Result<()> {
    let socket = Socket::new(Domain::for_address(at), kind, None)?;
    if at.is_ipv6() {
        socket.set_only_v6(true)?;
    }
    if kind == Type::STREAM && allod_platform::REUSES_ADDRESS {
        // Like the listener, this ignores connections in TIME_WAIT.
        socket.set_reuse_address(true)?;
    }
    socket.bind(&at.into())
}

/// Whether a listener at the wildcard address would also accept connections to the other.
pub(super) fn covers(wildcard: &Multiaddr, other: &Multiaddr) -> bool {
    let Some((all, kind)) = bound(wildcard) else {
        return false;
    };
    let Some((one, other_kind)) = bound(other) else {
        return false;
    };
    all.ip().is_unspecified()
        && (all.is_ipv4(), all.port(), kind) == (one.is_ipv4(), one.port(), other_kind)
}

/// The port of this address, if another program has it.
pub(super) fn taken(address: &Multiaddr) -> Option<u16> {
    let (at, kind) = bound(address).filter(|(at, _)| at.port() != 0)?;
    let refused = bind_alone(at, kind).err()?;
    (refused.kind() == io::ErrorKind::AddrInUse).then_some(at.port())
}

/// Checks that this machine could listen at an address if its port were free, without using that
/// port.
///
/// # Errors
/// If the address has no supported form, or names an IP address that this machine lacks.
pub fn confirm(address: &str) -> Result<(), StartError> {
    let is_supported = |parsed: &Multiaddr| {
        let rest = Vec::from_iter(parsed.iter().skip(1));
        matches!(
            rest[..],
            [Protocol::Tcp(_)] | [Protocol::Udp(_), Protocol::QuicV1]
        )
    };
    let place = address
        .parse()
        .ok()
        .filter(is_supported)
        .as_ref()
        .and_then(bound);
    let (at, kind) = place.ok_or_else(|| StartError::BadAddress {
        address: address.to_owned(),
    })?;
    bind_alone(SocketAddr::new(at.ip(), 0), kind).map_err(|error| StartError::Listen {
        address: address.to_owned(),
        reason: error.to_string(),
    })
}

/// Leaves out the QUIC addresses if this system can't start QUIC, so that TCP serves alone. If none
/// would be left, all stay, and listening says what is wrong. It needs a runtime.
#[must_use]
pub fn servable(addresses: Vec<String>) -> Vec<String> {
    without_quic_unless(addresses, quic_starts)
}

fn without_quic_unless(addresses: Vec<String>, starts: fn() -> bool) -> Vec<String> {
    let others = Vec::from_iter(
        addresses
            .iter()
            .filter(|address| !address.contains("/quic-v1"))
            .cloned(),
    );
    if others.is_empty() || others.len() == addresses.len() || starts() {
        return addresses;
    }

    tracing::warn!("QUIC can't start on this system, so only TCP is used");
    others
}

/// QUIC needs socket options that Wine and some older systems lack. Without a loopback interface
/// that can't be tried.
fn quic_starts() -> bool {
    let here = Multiaddr::from(Ipv4Addr::LOCALHOST)
        .with(Protocol::Udp(0))
        .with(Protocol::QuicV1);
    let mut quic = quic::tokio::Transport::new(quic::Config::new(&Keypair::generate_ed25519()));
    quic.listen_on(ListenerId::next(), here).is_ok()
        || bind_alone((Ipv4Addr::LOCALHOST, 0).into(), Type::DGRAM).is_err()
}

/// Chooses a random port that is free for both TCP and UDP. If 100 tries find none, it returns the
/// first that it tried.
#[must_use]
pub fn free(rng: &mut dyn CryptoRng) -> u16 {
    const TRIES: usize = 100;
    let is_free = |port: &u16| {
        let everywhere = [
            IpAddr::from(Ipv4Addr::UNSPECIFIED),
            Ipv6Addr::UNSPECIFIED.into(),
        ];
        let all = everywhere
            .into_iter()
            .flat_map(|ip| [Type::STREAM, Type::DGRAM].map(|kind| (ip, kind)));
        let mut refused =
            all.filter_map(|(ip, kind)| bind_alone(SocketAddr::new(ip, *port), kind).err());

        // Windows denies the ports that it has set aside. A system without IPv6 refuses for another
        // reason.
        !refused.any(|error| {
            matches!(
                error.kind(),
                io::ErrorKind::AddrInUse | io::ErrorKind::PermissionDenied
            )
        })
    };
    let width = u32::from(OWN_PORTS.end - OWN_PORTS.start);
    let mut drawn = || {
        OWN_PORTS.start + u16::try_from(rng.next_u32() % width).expect("ports have sixteen bits")
    };
    let first = drawn();
    std::iter::once(first)
        .chain(std::iter::repeat_with(drawn))
        .take(TRIES)
        .find(is_free)
        .unwrap_or(first)
}

#[cfg(test)]
mod tests {
    use std::net::{TcpListener, UdpSocket};

    use super::*;

    #[test]
    fn a_port_that_another_has_is_taken_and_its_neighbour_is_not() {
        let udp = UdpSocket::bind("127.0.0.1:0").unwrap();
        let at = |text: String| taken(&text.parse().unwrap());
        let held = udp.local_addr().unwrap().port();
        assert_eq!(at(format!("/ip4/0.0.0.0/udp/{held}/quic-v1")), Some(held));
        let port = free(&mut allod_platform::rng());
        assert!(OWN_PORTS.contains(&port));
        assert_eq!(at(format!("/ip4/0.0.0.0/tcp/{port}")), None);
        let _held = TcpListener::bind(("0.0.0.0", port)).unwrap();
        assert_eq!(at(format!("/ip4/127.0.0.1/tcp/{port}")), Some(port));
        assert_eq!(at("/ip4/127.0.0.1/tcp/0".to_owned()), None);
    }

    #[tokio::test]
    async fn tcp_serves_alone_only_where_quic_cannot_start() {
        let [quic, tcp] = ["/ip4/0.0.0.0/udp/1/quic-v1", "/ip4/0.0.0.0/tcp/1"]
            .map(|address| vec![address.to_owned()]);
        let both = [quic.clone(), tcp.clone()].concat();
        assert_eq!(servable(both.clone()), both);
        assert_eq!(without_quic_unless(both, || false), tcp);
        assert_eq!(without_quic_unless(quic.clone(), || false), quic);
    }
}
