//! A socket for mDNS in one local network.

use std::{
    io,
    net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, SocketAddrV6},
    time::Duration,
};

use allod_platform::multicast;
use if_addrs::Interface;
use socket2::{Domain, Socket, Type};
use tokio::{net::UdpSocket, time::sleep};
use tracing::debug;

use crate::reach;

const PORT: u16 = 5353;
const GROUP_V4: Ipv4Addr = Ipv4Addr::new(224, 0, 0, 251);
const GROUP_V6: Ipv6Addr = Ipv6Addr::new(0xff02, 0, 0, 0, 0, 0, 0, 0xfb);
/// What RFC 6762 asks for. Routers pass on nothing that is sent to these groups.
const HOP_LIMIT: u32 = 255;
/// The wait after a failed read, which may fail again at once.
const ERROR_PAUSE: Duration = Duration::from_millis(100);

/// Sends to the mDNS group through one of our addresses, and hears only that address's network.
pub(super) struct MdnsSocket {
    socket: UdpSocket,
    group: SocketAddr,
    interface: Interface,
}

impl MdnsSocket {
    /// Joins the group at this interface. `None` if the system does not allow that.
    pub(super) fn open(interface: Interface) -> Option<Self> {
        match join(&interface) {
            Ok((socket, group)) => Some(Self {
                socket,
                group,
                interface,
            }),
            Err(error) => {
                debug!(kind = ?error.kind(), "mDNS does not work in one network");
                None
            }
        }
    }

    /// Sends a packet from a socket that has been in use. It may be lost, like any multicast.
    pub(super) fn send(&self, packet: &[u8]) {
        let _ = self.socket.try_send_to(packet, self.group);
    }

    /// Like [`Self::send`], for a socket that may have just been opened.
    pub(super) async fn send_when_ready(&self, packet: &[u8]) {
        let _ = self.socket.send_to(packet, self.group).await;
    }

    /// Waits for the next packet from this network, and returns it with its sender.
    pub(super) async fn receive<'a>(&self, buffer: &'a mut [u8]) -> (&'a [u8], IpAddr) {
        loop {
            match self.socket.recv_from(buffer).await {
                Ok((length, sender)) if self.is_on_link(sender) => {
                    return (&buffer[..length], sender.ip());
                }
                Ok(_) => {}
                Err(_) => sleep(ERROR_PAUSE).await,
            }
        }
    }

    /// Whether a host is in this network.
    pub(super) fn is_neighbour(&self, host: IpAddr) -> bool {
        reach::is_in_network(&self.interface.addr, host)
    }

    /// The system also delivers what other sockets have asked for, from any interface.
    fn is_on_link(&self, sender: SocketAddr) -> bool {
        match sender {
            SocketAddr::V6(sender) if sender.ip().is_unicast_link_local() => {
                Some(sender.scope_id()) == self.interface.index
            }
            _ => self.is_neighbour(sender.ip()),
        }
    }
}

/// A socket that is in the group at this interface, and the group's address.
fn join(interface: &Interface) -> io::Result<(UdpSocket, SocketAddr)> {
    let domain = Domain::for_address((interface.ip(), PORT).into());
    let socket = Socket::new(domain, Type::DGRAM, None)?;
    multicast::share_port(&socket)?;
    socket.set_nonblocking(true)?;

    let group = match interface.ip() {
        IpAddr::V4(own) => {
            socket.bind(&SocketAddr::from((Ipv4Addr::UNSPECIFIED, PORT)).into())?;
            socket.join_multicast_v4(&GROUP_V4, &own)?;
            socket.set_multicast_if_v4(&own)?;
            socket.set_multicast_ttl_v4(HOP_LIMIT)?;
            SocketAddr::from((GROUP_V4, PORT))
        }
        IpAddr::V6(_) => {
            let index = interface.index.ok_or(io::ErrorKind::NotFound)?;
            socket.set_only_v6(true)?;
            socket.bind(&SocketAddr::from((Ipv6Addr::UNSPECIFIED, PORT)).into())?;
            socket.join_multicast_v6(&GROUP_V6, index)?;
            socket.set_multicast_if_v6(index)?;
            socket.set_multicast_hops_v6(HOP_LIMIT)?;
            SocketAddrV6::new(GROUP_V6, PORT, 0, index).into()
        }
    };
    Ok((UdpSocket::from_std(socket.into())?, group))
}
