//! Ports that collide with those of no other test.

use std::sync::{
    LazyLock,
    atomic::{AtomicU16, Ordering},
};

/// A loopback port that is free for TCP and UDP. It is below the ephemeral range, where somebody
/// else could take it before the node does. Each process has a hundred of its own.
///
/// # Panics
/// If none of them is free.
#[must_use]
pub fn free_port() -> u16 {
    const FIRST: u16 = 10_000;
    const OF_A_PROCESS: u16 = 100;
    static NEXT: AtomicU16 = AtomicU16::new(0);

    // A process owns its hundred for as long as it holds the first, so suites that run side by side
    // share none.
    static OWN: LazyLock<(u16, std::net::TcpListener)> = LazyLock::new(|| {
        let hold = |first| {
            Some((
                first,
                std::net::TcpListener::bind(("127.0.0.1", first)).ok()?,
            ))
        };
        let hundreds = (0..220).map(|number| ((std::process::id() + number) % 220) as u16);
        hundreds
            .map(|hundred| FIRST + hundred * OF_A_PROCESS)
            .find_map(hold)
            .expect("a hundred ports are free")
    });
    let first = OWN.0;
    let is_free = |port: &u16| {
        std::net::TcpListener::bind(("127.0.0.1", *port)).is_ok()
            && std::net::UdpSocket::bind(("127.0.0.1", *port)).is_ok()
    };
    let mut tried =
        (0..OF_A_PROCESS).map(|_| first + NEXT.fetch_add(1, Ordering::Relaxed) % OF_A_PROCESS);
    tried.find(is_free).expect("a process has free ports")
}
