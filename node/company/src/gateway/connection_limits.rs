//! Limits the gateway's open connections.
//!
//! A connection is anonymous until it has shown a key. Anonymous ones have slots of their own, so they take none from
//! authenticated ones. When these are full, a new one evicts the oldest of the address that has most, so that idle
//! connections keep nobody out. The company's other nodes have a third pool of slots.

use std::{
    collections::{BTreeMap, BTreeSet},
    net::{IpAddr, Ipv6Addr},
    sync::{Arc, Mutex, MutexGuard},
};

use allod_core::system::locked;
use itertools::Itertools;
use tokio::sync::Notify;

/// Connections that have shown no key. Each may hold the 64 KiB of a request's head.
const ANONYMOUS_MAX: usize = 128;
/// Connections in each [`Pool`]. A program's may wait for the engine, which lets 1,024 commands wait. Another node may
/// pass on the calls of all its own callers.
const AUTHENTICATED_MAX: usize = 512;

/// The slots for one kind of authenticated connections.
#[derive(Clone, Copy)]
pub enum Pool {
    Programs,
    /// The company's other nodes.
    Nodes,
}

/// All slots of one gateway.
#[derive(Clone, Default)]
pub struct ConnectionLimits(Arc<Mutex<Pools>>);

#[derive(Default)]
struct Pools {
    last: u64,
    /// By their numbers, so the oldest is first.
    anonymous: BTreeMap<u64, (IpAddr, Arc<Notify>)>,
    /// By their [`Pool`].
    authenticated: [BTreeSet<u64>; 2],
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
            let counts = pools.anonymous.values().counts_by(|(from, _)| *from);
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
    /// Moves it into a pool, if it is still anonymous. Returns whether it is in that pool, which may be full.
    #[must_use]
    pub fn promote(&self, pool: Pool) -> bool {
        let Pools { anonymous, authenticated, .. } = &mut *self.limits.pools();
        let pool = &mut authenticated[pool as usize];
        if pool.len() < AUTHENTICATED_MAX && anonymous.remove(&self.number).is_some() {
            pool.insert(self.number);
        }
        pool.contains(&self.number)
    }

    /// Whether it has shown a key.
    #[must_use]
    pub fn is_authenticated(&self) -> bool {
        self.limits.pools().authenticated[Pool::Programs as usize].contains(&self.number)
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
        for pool in &mut pools.authenticated {
            pool.remove(&self.number);
        }
    }
}

/// One caller has all the IPv6 addresses of a /64.
fn network_of(address: IpAddr) -> IpAddr {
    match address.to_canonical() {
        IpAddr::V6(six) => Ipv6Addr::from_bits(six.to_bits() >> 64 << 64).into(),
        four => four,
    }
}
