//! What this machine's network offers right now.

use std::{
    net::{IpAddr, Ipv4Addr, Ipv6Addr, UdpSocket},
    sync::{
        Mutex,
        atomic::{AtomicU64, Ordering},
    },
    time::Instant,
};

use allod_platform::locked;

static CHANGES: AtomicU64 = AtomicU64::new(0);
static CHANGED_AT: Mutex<Option<Instant>> = Mutex::new(None);

/// Notes that the addresses, the routes or the system's proxy have changed.
pub fn note_change() {
    CHANGES.fetch_add(1, Ordering::Relaxed);
    *locked(&CHANGED_AT) = Some(Instant::now());
}

/// When the last change was noted.
#[must_use]
pub fn changed_at() -> Option<Instant> {
    *locked(&CHANGED_AT)
}

/// How many changes were noted. A connection from before the last one may be dead, or lead around a
/// new proxy, so it is not reused.
#[must_use]
pub fn changes() -> u64 {
    CHANGES.load(Ordering::Relaxed)
}

/// The source addresses of the default routes.
#[must_use]
pub fn default_route_sources() -> Vec<IpAddr> {
    // These are documentation addresses, for which no machine has a route of their own.
    let far = [
        IpAddr::from([198, 51, 100, 1]),
        IpAddr::from([0x2001, 0xdb8, 0, 0, 0, 0, 0, 1]),
    ];
    far.into_iter().filter_map(source_for).collect()
}

/// The source address of the route to `destination`, if there is one. Connecting a UDP socket
/// selects a route and sends nothing.
#[must_use]
pub fn source_for(destination: IpAddr) -> Option<IpAddr> {
    let any = if destination.is_ipv4() {
        IpAddr::from(Ipv4Addr::UNSPECIFIED)
    } else {
        Ipv6Addr::UNSPECIFIED.into()
    };
    let socket = UdpSocket::bind((any, 0)).ok()?;
    // Any port will do, and 9 is that of the discard service.
    socket.connect((destination, 9)).ok()?;
    Some(socket.local_addr().ok()?.ip())
}
