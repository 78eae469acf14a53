//! Looks up a host, and connects to its addresses without a proxy.

use std::{
    io::ErrorKind,
    net::{IpAddr, ToSocketAddrs},
    sync::Mutex,
    time::Duration,
};

use allod_platform::locked;
use futures::FutureExt;
use itertools::Itertools;
use tokio::{
    net::TcpStream,
    sync::{Semaphore, oneshot},
};

use crate::{Cause, network, race::race};

/// The Connection Attempt Delay that RFC 8305 recommends.
const ATTEMPT_DELAY: Duration = Duration::from_millis(250);
/// How long a handshake goes on alone. It takes one or two round trips.
const HANDSHAKE_DELAY: Duration = Duration::from_secs(1);
/// The addresses of one name that are tried. The last one then begins after four seconds.
const ADDRESSES_MAX: usize = 16;
/// Lookups under way, each on a thread. That is four times what the dials of peers may take.
const LOOKUPS_MAX: usize = 256;

/// The addresses of a name or an IP address. A failed lookup has none.
///
/// The system's resolver can't be interrupted, and a stopping runtime would wait for its own
/// threads. So each lookup has a thread of its own.
pub async fn resolve(host: &str) -> Vec<IpAddr> {
    static THREADS: Semaphore = Semaphore::const_new(LOOKUPS_MAX);
    if let Ok(address) = host.parse() {
        return vec![address];
    }

    let permit = THREADS.acquire().await;
    let host = host.to_owned();
    let (sender, found) = oneshot::channel();
    let lookup = move || {
        let addresses = (host, 0).to_socket_addrs().into_iter().flatten();
        // Nobody waits if the caller gave up.
        let _ = sender.send(addresses.map(|address| address.ip()).collect());
        drop(permit);
    };

    // Without a thread, the sender is dropped.
    let _ = std::thread::Builder::new()
        .name("lookup".to_owned())
        .spawn(lookup);
    found.await.unwrap_or_default()
}

/// `cause`, unless it only follows from this machine having no route to the internet.
pub fn unless_offline(cause: Cause) -> Cause {
    let may_follow = matches!(cause, Cause::Lookup | Cause::NoRoute);
    if may_follow && network::default_route_sources().is_empty() {
        Cause::Offline
    } else {
        cause
    }
}

/// Connects to one of these addresses, and makes a `handshake` there. `report` gets the cause that
/// holds if no address accepts, each time that it may have changed.
///
/// A network may let one IP family connect, and then drop its large packets. So the other family is
/// tried too if the handshake fails or is slow.
pub async fn connect<T, F: Future<Output = Option<T>>>(
    addresses: &[IpAddr],
    port: u16,
    report: impl Fn(Cause) + Sync,
    handshake: impl Fn(TcpStream) -> F + Sync,
) -> Option<T> {
    let (address, stream) = connect_to_any(addresses, port, report).await?;
    let mut others = addresses.to_vec();
    others.retain(|other| other.is_ipv4() != address.is_ipv4());

    let first = handshake(stream);
    let second = async {
        // How the first handshake went tells more.
        let (_, stream) = connect_to_any(&others, port, |_| ()).await?;
        handshake(stream).await
    };
    let attempts = vec![first.left_future(), second.right_future()];
    race(attempts, HANDSHAKE_DELAY).await
}

/// Connects to whichever of these addresses accepts first.
async fn connect_to_any(
    addresses: &[IpAddr],
    port: u16,
    report: impl Fn(Cause) + Sync,
) -> Option<(IpAddr, TcpStream)> {
    let ordered = interleave_families(addresses);
    let causes = Mutex::new(vec![Cause::NoAnswer; ordered.len()]);
    let fail = |index: usize, cause: Cause| {
        let mut causes = locked(&causes);
        causes[index] = cause;
        let telling = causes.iter().copied().fold(cause, Cause::min);
        report(unless_offline(telling));
    };

    report(Cause::NoAnswer);
    let mut attempts = Vec::new();
    for (index, address) in ordered.into_iter().enumerate() {
        let fail = &fail;
        attempts.push(async move {
            let connected = TcpStream::connect((address, port)).await;
            connected
                .map(|stream| (address, stream))
                .map_err(|error| fail(index, cause_of(error.kind())))
                .ok()
        });
    }

    let (address, stream) = race(attempts, ATTEMPT_DELAY).await?;
    // Without it a connection is only slower.
    let _ = stream.set_nodelay(true);
    Some((address, stream))
}

const fn cause_of(error: ErrorKind) -> Cause {
    match error {
        ErrorKind::ConnectionRefused | ErrorKind::ConnectionReset => Cause::Refused,
        ErrorKind::TimedOut | ErrorKind::HostUnreachable => Cause::NoAnswer,
        _ => Cause::NoRoute,
    }
}

/// Alternates between the IP families, beginning with the one that the resolver prefers (RFC 8305,
/// section 4).
pub fn interleave_families(addresses: &[IpAddr]) -> Vec<IpAddr> {
    let prefers_ipv4 = addresses.first().is_some_and(IpAddr::is_ipv4);
    let (preferred, other): (Vec<IpAddr>, Vec<IpAddr>) = addresses
        .iter()
        .unique()
        .partition(|address| address.is_ipv4() == prefers_ipv4);
    preferred
        .into_iter()
        .interleave(other)
        .take(ADDRESSES_MAX)
        .collect()
}

/// Names the IP families of these addresses.
pub fn families(addresses: &[IpAddr]) -> String {
    let family = |address: &IpAddr| if address.is_ipv4() { "IPv4" } else { "IPv6" };
    addresses.iter().map(family).sorted().dedup().join(", ")
}
