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

/// The socket address and the socket type that a multiaddr names.
fn socket_of(address: &Multiaddr) -> Option<(SocketAddr, Type)> {
    let ip = crate::reach::ip_of(address)?;
    match address.iter().nth(1)? {
        Protocol::Tcp(port) => Some((SocketAddr::new(ip, port), Type::STREAM)),
        Protocol::Udp(port) => Some((SocketAddr::new(ip, port), Type::DGRAM)),
        _ => None,
    }
}

/// Tests whether an address can be bound without port reuse. The socket is closed again at once.
fn try_bind_exclusively(socket_address: SocketAddr, kind: Type) -> io::Result<()> {
    let socket = Socket::new(Domain::for_address(socket_address), kind, None)?;
    if socket_address.is_ipv6() {
        socket.set_only_v6(true)?;
    }
    if kind == Type::STREAM && allod_platform::REUSES_ADDRESS {
        // Like the listener, this ignores connections in TIME_WAIT.
        socket.set_reuse_address(true)?;
    }
    socket.bind(&socket_address.into())
}

/// Whether a listener at the wildcard address would also accept connections to the other.
pub(super) fn covers(wildcard: &Multiaddr, other: &Multiaddr) -> bool {
    let Some((broad, kind)) = socket_of(wildcard) else {
        return false;
    };
    let Some((narrow, other_kind)) = socket_of(other) else {
        return false;
    };
    broad.ip().is_unspecified()
        && broad.is_ipv4() == narrow.is_ipv4()
        && broad.port() == narrow.port()
        && kind == other_kind
}

/// The port of this address, if another program has it.
pub(super) fn taken_port(address: &Multiaddr) -> Option<u16> {
    let (socket_address, kind) =
        socket_of(address).filter(|(socket_address, _)| socket_address.port() != 0)?;
    let error = try_bind_exclusively(socket_address, kind).err()?;
    (error.kind() == io::ErrorKind::AddrInUse).then_some(socket_address.port())
}

/// Checks that this machine could listen at an address if its port were free, without using that
/// port.
///
/// # Errors
/// If the address has no supported form, or names an IP address that this machine lacks.
pub fn check_listenable(address: &str) -> Result<(), StartError> {
    let parsed = address.parse().ok().filter(is_supported);
    let (socket_address, kind) =
        parsed
            .as_ref()
            .and_then(socket_of)
            .ok_or_else(|| StartError::BadAddress {
                address: address.to_owned(),
            })?;

    try_bind_exclusively(SocketAddr::new(socket_address.ip(), 0), kind).map_err(|error| {
        StartError::Listen {
            address: address.to_owned(),
            reason: error.to_string(),
        }
    })
}

/// Whether the host is followed by TCP or by QUIC, and by nothing else.
fn is_supported(address: &Multiaddr) -> bool {
    let transport: Vec<_> = address.iter().skip(1).collect();
    matches!(
        transport[..],
        [Protocol::Tcp(_)] | [Protocol::Udp(_), Protocol::QuicV1]
    )
}

/// Leaves out the QUIC addresses if this system can't start QUIC, so that TCP serves alone. If none
/// would be left, all stay, and listening says what is wrong. It needs a runtime.
#[must_use]
pub fn without_unsupported_quic(addresses: Vec<String>) -> Vec<String> {
    without_quic_unless(addresses, can_start_quic)
}

/// Removes the QUIC addresses if `quic_works` returns false. It is called only if the list has both
/// QUIC and other addresses.
fn without_quic_unless(addresses: Vec<String>, quic_works: fn() -> bool) -> Vec<String> {
    let others: Vec<String> = addresses
        .iter()
        .filter(|address| !address.contains("/quic-v1"))
        .cloned()
        .collect();
    if others.is_empty() || others.len() == addresses.len() || quic_works() {
        return addresses;
    }

    tracing::warn!("QUIC can't start on this system, so only TCP is used");
    others
}

/// Whether a QUIC listener can be started. It needs socket options that Wine and some older systems
/// lack. Without a loopback interface that can't be tested, and the answer is yes.
fn can_start_quic() -> bool {
    let loopback = Multiaddr::from(Ipv4Addr::LOCALHOST)
        .with(Protocol::Udp(0))
        .with(Protocol::QuicV1);
    let mut quic = quic::tokio::Transport::new(quic::Config::new(&Keypair::generate_ed25519()));
    quic.listen_on(ListenerId::next(), loopback).is_ok()
        || try_bind_exclusively((Ipv4Addr::LOCALHOST, 0).into(), Type::DGRAM).is_err()
}

/// Chooses a random port that is free for both TCP and UDP. If 100 tries find none, it returns the
/// first that it tried.
#[must_use]
pub fn choose_free(rng: &mut dyn CryptoRng) -> u16 {
    const TRIES: usize = 100;
    let width = u32::from(OWN_PORTS.end - OWN_PORTS.start);
    let mut draw = || {
        OWN_PORTS.start + u16::try_from(rng.next_u32() % width).expect("ports have sixteen bits")
    };

    let first = draw();
    std::iter::once(first)
        .chain(std::iter::repeat_with(draw))
        .take(TRIES)
        .find(|port| is_free(*port))
        .unwrap_or(first)
}

/// Whether a port is free for TCP and UDP, on IPv4 and IPv6.
fn is_free(port: u16) -> bool {
    for ip in [
        IpAddr::from(Ipv4Addr::UNSPECIFIED),
        Ipv6Addr::UNSPECIFIED.into(),
    ] {
        for kind in [Type::STREAM, Type::DGRAM] {
            // Windows denies the ports that it has set aside. A system without IPv6 fails for
            // another reason.
            if let Err(error) = try_bind_exclusively(SocketAddr::new(ip, port), kind)
                && matches!(
                    error.kind(),
                    io::ErrorKind::AddrInUse | io::ErrorKind::PermissionDenied
                )
            {
                return false;
            }
        }
    }
    true
}

#[cfg(test)]
mod tests {
    use std::net::{TcpListener, UdpSocket};

    use super::*;

    #[test]
    fn a_port_that_another_has_is_taken_and_its_neighbour_is_not() {
        let udp = UdpSocket::bind("127.0.0.1:0").unwrap();
        let at = |text: String| taken_port(&text.parse().unwrap());
        let held = udp.local_addr().unwrap().port();
        assert_eq!(at(format!("/ip4/0.0.0.0/udp/{held}/quic-v1")), Some(held));
        let port = choose_free(&mut allod_platform::rng());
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
        assert_eq!(without_unsupported_quic(both.clone()), both);
        assert_eq!(without_quic_unless(both, || false), tcp);
        assert_eq!(without_quic_unless(quic.clone(), || false), quic);
    }
}
