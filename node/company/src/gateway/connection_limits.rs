//! Limits the gateway's open connections.
//!
//! A connection is anonymous until it has shown a key. Anonymous ones have slots of their own, so they take none from
//! authenticated ones. When these are full, a new one evicts the oldest of the address that has most, so that idle
//! connections keep nobody out. The company's other nodes have a third pool of slots.

use std::{
    collections::{BTreeMap, BTreeSet, HashMap},
    net::{IpAddr, Ipv6Addr},
    sync::{Arc, Mutex, MutexGuard},
};

use allod_core::system::locked;
use tokio::sync::Notify;

/// Connections that have shown no key. Each may hold the 64 KiB of a request's head.
const ANONYMOUS_MAX: usize = 128;
/// Connections that have shown one. Each may wait for the engine, which lets 1,024 commands wait.
const AUTHENTICATED_MAX: usize = 512;
/// Connections of the company's other nodes. One of them may pass on the calls of all its own callers.
const NODES_MAX: usize = AUTHENTICATED_MAX;

/// All slots of one gateway.
#[derive(Clone, Default)]
pub struct ConnectionLimits(Arc<Mutex<Pools>>);

#[derive(Default)]
struct Pools {
    last: u64,
    /// By their numbers, so the oldest is first.
    anonymous: BTreeMap<u64, (IpAddr, Arc<Notify>)>,
    authenticated: BTreeSet<u64>,
    nodes: BTreeSet<u64>,
}

/// One connection's slot, which is free again when this is dropped.
pub struct Slot {
    limits: ConnectionLimits,
    number: u64,
    evicted: Arc<Notify>,
}

impl ConnectionLimits {
    /// Gives a new connection an anonymous slot.
    #[must_use]
    pub fn take(&self, from: IpAddr) -> Slot {
        let (mut pools, evicted) = (self.pools(), Arc::<Notify>::default());
        if pools.anonymous.len() >= ANONYMOUS_MAX {
            let mut counts = HashMap::<IpAddr, usize>::new();
            pools.anonymous.values().for_each(|(from, _)| *counts.entry(*from).or_default() += 1);
            let oldest_of_most = pools.anonymous.iter().rev().max_by_key(|(_, (from, _))| counts[from]);
            let number = oldest_of_most.map(|(number, _)| *number);
            if let Some((_, evicted)) = number.and_then(|number| pools.anonymous.remove(&number)) {
                evicted.notify_one();
            }
        }
        pools.last += 1;
        let number = pools.last;
        pools.anonymous.insert(number, (network_of(from), Arc::clone(&evicted)));
        Slot { limits: self.clone(), number, evicted }
    }

    fn pools(&self) -> MutexGuard<'_, Pools> {
        locked(&self.0)
    }
}

impl Slot {
    /// Moves it among the authenticated connections. Returns `false` if their slots are full.
    #[must_use]
    pub fn promote(&self) -> bool {
        let mut pools = self.limits.pools();
        if pools.authenticated.len() < AUTHENTICATED_MAX && pools.anonymous.remove(&self.number).is_some() {
            pools.authenticated.insert(self.number);
        }
        pools.authenticated.contains(&self.number)
    }

    /// Moves it among the company's other nodes. Returns `false` if their slots are full.
    #[must_use]
    pub fn promote_to_node(&self) -> bool {
        let mut pools = self.limits.pools();
        if pools.nodes.len() < NODES_MAX && pools.anonymous.remove(&self.number).is_some() {
            pools.nodes.insert(self.number);
        }
        pools.nodes.contains(&self.number)
    }

    /// Whether it has shown a key.
    #[must_use]
    pub fn is_authenticated(&self) -> bool {
        self.limits.pools().authenticated.contains(&self.number)
    }

    /// Returns when a new connection got this slot. The connection must then be closed.
    pub async fn evicted(&self) {
        self.evicted.notified().await;
    }
}

impl Drop for Slot {
    fn drop(&mut self) {
        let mut pools = self.limits.pools();
        pools.anonymous.remove(&self.number);
        pools.authenticated.remove(&self.number);
        pools.nodes.remove(&self.number);
    }
}

/// One caller has all the IPv6 addresses of a /64.
fn network_of(address: IpAddr) -> IpAddr {
    match address.to_canonical() {
        IpAddr::V6(six) => Ipv6Addr::from_bits(six.to_bits() >> 64 << 64).into(),
        four => four,
    }
}
