//! Asks the router to forward the peers' port, with UPnP.
//!
//! Whoever answers the search is taken for the router, since UPnP authenticates nobody. It can name
//! a false outer address, but peers prove themselves to each other whatever address they dial.

use std::{
    net::{IpAddr, SocketAddr},
    time::Duration,
};

use allod_crypto::pairing::{DialAddress, Host, Transport};
use allod_protocol::model::address::{is_public, parse_multiaddr, to_multiaddr};
use igd_next::{
    AddPortError, GetExternalIpError, PortMappingProtocol, RemovePortError, RequestError,
    SearchOptions,
    aio::{
        Gateway,
        tokio::{Tokio, search_gateway},
    },
};

use crate::reach::source_for;

/// A router may wait three seconds before it answers a search.
const SEARCH_TIMEOUT: Duration = Duration::from_secs(5);
/// The time for all requests that follow a search.
const REQUESTS_TIMEOUT: Duration = Duration::from_secs(5);
/// The router closes the port this long after the last renewal, so a node that was killed leaves
/// nothing open.
const LEASE_S: u32 = 3_600;
/// What the router's own page shows beside the port.
const DESCRIPTION: &str = "Allod";

/// Why a port is not forwarded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RouterError {
    /// No router answered.
    Silent,
    /// The router has no public address. It stands behind its provider's NAT, or behind another
    /// router.
    NoPublicAddress,
    /// This node does not listen in the router's network.
    NotListening,
    /// The router forwards the port to another machine.
    PortTaken,
    Refused,
}

/// Has the router forward or renew each port among `listening` that faces it, and no other. Returns
/// the outer addresses, of which there is at least one.
///
/// # Errors
/// If no port is forwarded.
pub async fn forward(listening: &[String]) -> Result<Vec<String>, RouterError> {
    let router = find_router().await?;
    tokio::time::timeout(REQUESTS_TIMEOUT, forward_ports(&router, listening))
        .await
        .unwrap_or(Err(RouterError::Silent))
}

/// Asks the router to forward each port on which we listen in its network, and returns the public
/// multiaddrs of those that it did. It fails only if it forwarded none.
async fn forward_ports(
    router: &Gateway<Tokio>,
    listening: &[String],
) -> Result<Vec<String>, RouterError> {
    let outer = outer_host(router.get_external_ip().await)?;
    let inner = source_for(router.addr.ip()).ok_or(RouterError::NotListening)?;

    let mut forwarded = Vec::new();
    let mut failure = RouterError::NotListening;
    for own in addresses_at(listening, inner) {
        match add_mapping(router, &own, inner).await {
            Ok(()) => forwarded.push(to_multiaddr(&DialAddress {
                host: outer.clone(),
                ..own
            })),
            Err(AddPortError::PortInUse) => failure = RouterError::PortTaken,
            Err(_) => failure = RouterError::Refused,
        }
    }

    if forwarded.is_empty() {
        Err(failure)
    } else {
        Ok(forwarded)
    }
}

/// Has the router close the ports of addresses that [`forward`] returned, and returns whether it
/// confirmed that.
pub async fn close(forwarded: &[String]) -> bool {
    let Ok(router) = find_router().await else {
        return false;
    };

    let removals = async {
        let mut is_closed = true;
        for outer in forwarded
            .iter()
            .filter_map(|address| parse_multiaddr(address))
        {
            let removed = router.remove_port(protocol_of(&outer), outer.port).await;
            is_closed &= matches!(removed, Ok(()) | Err(RemovePortError::NoSuchPortMapping));
        }
        is_closed
    };

    tokio::time::timeout(REQUESTS_TIMEOUT, removals)
        .await
        .unwrap_or(false)
}

async fn find_router() -> Result<Gateway<Tokio>, RouterError> {
    let mut options = SearchOptions::default();
    options.timeout.replace(SEARCH_TIMEOUT);
    search_gateway(options)
        .await
        .map_err(|_| RouterError::Silent)
}

/// Maps a port to the same port at `inner`, without an expiry if the router supports none.
async fn add_mapping(
    router: &Gateway<Tokio>,
    own: &DialAddress,
    inner: IpAddr,
) -> Result<(), AddPortError> {
    let target = SocketAddr::new(inner, own.port);
    let add_with_lease =
        |lease_s| router.add_port(protocol_of(own), own.port, target, lease_s, DESCRIPTION);
    match add_with_lease(LEASE_S).await {
        Err(AddPortError::OnlyPermanentLeasesSupported) => add_with_lease(0).await,
        added => added,
    }
}

/// The router's public IPv4 address, from its answer to the UPnP request for its external address.
fn outer_host(answer: Result<IpAddr, GetExternalIpError>) -> Result<Host, RouterError> {
    match answer {
        Ok(IpAddr::V4(outer)) if is_public(outer.into()) => Ok(Host::Ip4(outer)),
        // miniupnpd, which many routers run, names no address at all if its own is not public.
        Ok(_) | Err(GetExternalIpError::RequestError(RequestError::InvalidResponse(_))) => {
            Err(RouterError::NoPublicAddress)
        }
        Err(_) => Err(RouterError::Refused),
    }
}

/// The listen addresses whose host is this IPv4 address.
fn addresses_at(listening: &[String], host: IpAddr) -> Vec<DialAddress> {
    let all = listening
        .iter()
        .filter_map(|address| parse_multiaddr(address));
    all.filter(|address| matches!(address.host, Host::Ip4(own) if IpAddr::V4(own) == host))
        .collect()
}

fn protocol_of(address: &DialAddress) -> PortMappingProtocol {
    match address.transport {
        Transport::Tcp => PortMappingProtocol::TCP,
        Transport::Quic => PortMappingProtocol::UDP,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_router_behind_a_providers_nat_or_another_router_has_no_public_address() {
        let of = |outer: &str| outer_host(Ok(outer.parse().unwrap())).err();
        for shared in [
            "100.64.0.7",
            "100.127.255.1",
            "192.0.0.2",
            "10.1.2.3",
            "192.168.0.2",
            "0.0.0.0",
        ] {
            assert_eq!(of(shared), Some(RouterError::NoPublicAddress), "{shared}");
        }
        assert_eq!(of("100.128.0.1"), None);
    }

    #[test]
    fn only_the_ports_that_face_the_router_are_forwarded() {
        let listening = [
            "/ip4/127.0.0.1/tcp/1",
            "/ip4/192.168.1.20/tcp/2",
            "/ip4/10.8.0.2/tcp/3",
            "/ip6/::1/tcp/4",
        ];
        let facing = addresses_at(&listening.map(str::to_owned), [192, 168, 1, 20].into());
        assert_eq!(
            Vec::from_iter(facing.iter().map(to_multiaddr)),
            [listening[1]]
        );
    }
}
