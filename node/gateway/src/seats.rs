//! Decides which connections of the gateway may stay.
//!
//! A connection is a stranger until it has shown a key. Strangers have seats of their own, so they take none from the
//! holders of keys. When these are full, a newcomer replaces the oldest stranger of the address that has most, so that
//! silent connections keep nobody out. The company's other nodes have a third kind of seats.

use std::{
    collections::{BTreeMap, BTreeSet, HashMap},
    net::{IpAddr, Ipv6Addr},
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use tokio::sync::Notify;

/// Connections that have shown no key. Each may hold the 64 KiB of a request's head.
const STRANGERS_MAX: usize = 128;
/// Connections that have shown one. Each may wait for the engine, which lets 1,024 commands wait.
const HOLDERS_MAX: usize = 512;
/// Connections of the company's other nodes. One of them may pass on the calls of all its holders.
const NODES_MAX: usize = HOLDERS_MAX;

/// All seats of one gateway.
#[derive(Clone, Default)]
pub struct Seats(Arc<Mutex<Taken>>);

#[derive(Default)]
struct Taken {
    last: u64,
    /// By their numbers, so the oldest is first.
    strangers: BTreeMap<u64, (IpAddr, Arc<Notify>)>,
    holders: BTreeSet<u64>,
    nodes: BTreeSet<u64>,
}

/// One connection's seat, which is free again when this is dropped.
pub struct Seat {
    seats: Seats,
    number: u64,
    lost: Arc<Notify>,
}

impl Seats {
    /// Seats a stranger.
    #[must_use]
    pub fn take(&self, from: IpAddr) -> Seat {
        let (mut taken, lost) = (self.taken(), Arc::<Notify>::default());
        if taken.strangers.len() >= STRANGERS_MAX {
            let mut counts = HashMap::<IpAddr, usize>::new();
            taken.strangers.values().for_each(|(from, _)| *counts.entry(*from).or_default() += 1);
            let oldest_of_most = taken.strangers.iter().rev().max_by_key(|(_, (from, _))| counts[from]);
            let number = oldest_of_most.map(|(number, _)| *number);
            if let Some((_, lost)) = number.and_then(|number| taken.strangers.remove(&number)) {
                lost.notify_one();
            }
        }
        taken.last += 1;
        let number = taken.last;
        taken.strangers.insert(number, (network_of(from), Arc::clone(&lost)));
        Seat { seats: self.clone(), number, lost }
    }

    fn taken(&self) -> MutexGuard<'_, Taken> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Seat {
    /// Moves it among the holders of keys. Returns `false` if their seats are full.
    #[must_use]
    pub fn keep(&self) -> bool {
        let mut taken = self.seats.taken();
        if taken.holders.len() < HOLDERS_MAX && taken.strangers.remove(&self.number).is_some() {
            taken.holders.insert(self.number);
        }
        taken.holders.contains(&self.number)
    }

    /// Moves it among the company's other nodes. Returns `false` if their seats are full.
    #[must_use]
    pub fn keep_for_node(&self) -> bool {
        let mut taken = self.seats.taken();
        if taken.nodes.len() < NODES_MAX && taken.strangers.remove(&self.number).is_some() {
            taken.nodes.insert(self.number);
        }
        taken.nodes.contains(&self.number)
    }

    /// Whether it has shown a key.
    #[must_use]
    pub fn is_kept(&self) -> bool {
        self.seats.taken().holders.contains(&self.number)
    }

    /// Returns when a newcomer got this seat. The connection must then be closed.
    pub async fn lost(&self) {
        self.lost.notified().await;
    }
}

impl Drop for Seat {
    fn drop(&mut self) {
        let mut taken = self.seats.taken();
        taken.strangers.remove(&self.number);
        taken.holders.remove(&self.number);
        taken.nodes.remove(&self.number);
    }
}

/// One caller has all the IPv6 addresses of a /64.
fn network_of(address: IpAddr) -> IpAddr {
    match address.to_canonical() {
        IpAddr::V6(six) => Ipv6Addr::from_bits(six.to_bits() >> 64 << 64).into(),
        four => four,
    }
}
