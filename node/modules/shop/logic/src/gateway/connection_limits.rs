//! Limits the gateway's open connections.
//!
//! A connection is anonymous until it has shown a key. Anonymous connections have slots of their
//! own, so they take none from authenticated ones. When those slots are full, a new connection
//! evicts the oldest one of the address that has most, so that idle connections lock nobody out. It
//! is chosen among the complete requests if they hold most of the slots, and otherwise among the
//! incomplete ones. The company's other nodes have a third pool of slots.

use std::{
    collections::{BTreeMap, BTreeSet},
    net::{IpAddr, Ipv6Addr},
    sync::{Arc, Mutex, MutexGuard},
};

use allod_runtime::system::locked;
use itertools::Itertools;
use tokio::sync::Notify;

/// Connections that have shown no key. Each may hold the 64 KiB of a request's head.
const ANONYMOUS_MAX: usize = 128;
/// Connections in each [`Pool`]. A program's may wait for the engine, which lets 1,024 commands
/// wait. Another node may pass on the calls of all its own callers.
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
    /// The number of the newest connection.
    last_number: u64,
    /// By their numbers, so the oldest is first.
    anonymous: BTreeMap<u64, AnonymousConnection>,
    /// By their [`Pool`].
    authenticated: [BTreeSet<u64>; 2],
}

struct AnonymousConnection {
    network: IpAddr,
    /// Whether all of its request has arrived.
    is_complete: bool,
    evicted: Arc<Notify>,
}

impl Pools {
    /// The number of the anonymous connection that gives way to a new one.
    fn next_to_evict(&self) -> Option<u64> {
        let complete_count = self
            .anonymous
            .values()
            .filter(|connection| connection.is_complete)
            .count();
        let are_most_complete = 2 * complete_count > self.anonymous.len();
        let candidates = self
            .anonymous
            .iter()
            .filter(|(_, connection)| connection.is_complete == are_most_complete);

        let counts = candidates
            .clone()
            .counts_by(|(_, connection)| connection.network);
        candidates
            .rev()
            .max_by_key(|(_, connection)| counts[&connection.network])
            .map(|(number, _)| *number)
    }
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
    pub fn take_slot(&self, from: IpAddr) -> Slot {
        let mut pools = self.lock_pools();
        let evicted = Arc::<Notify>::default();
        if pools.anonymous.len() >= ANONYMOUS_MAX
            && let Some(number) = pools.next_to_evict()
            && let Some(oldest) = pools.anonymous.remove(&number)
        {
            oldest.evicted.notify_one();
        }

        pools.last_number += 1;
        let number = pools.last_number;
        let anonymous = AnonymousConnection {
            network: network_of(from),
            is_complete: false,
            evicted: Arc::clone(&evicted),
        };
        pools.anonymous.insert(number, anonymous);
        Slot {
            limits: self.clone(),
            number,
            evicted,
        }
    }

    fn lock_pools(&self) -> MutexGuard<'_, Pools> {
        locked(&self.0)
    }
}

impl Slot {
    /// Attributes the slot to the caller of a new request. Behind a proxy, all connections come
    /// from one address.
    pub fn begin_request(&self, caller: IpAddr) {
        if let Some(connection) = self.limits.lock_pools().anonymous.get_mut(&self.number) {
            connection.network = network_of(caller);
            connection.is_complete = false;
        }
    }

    /// Records that the whole request has arrived, so that slow requests don't evict it.
    pub fn complete_request(&self) {
        if let Some(connection) = self.limits.lock_pools().anonymous.get_mut(&self.number) {
            connection.is_complete = true;
        }
    }

    /// Moves it into a pool, if it is still anonymous. Returns whether it is in that pool, which
    /// may be full.
    #[must_use]
    pub fn promote(&self, pool: Pool) -> bool {
        let Pools {
            anonymous,
            authenticated,
            ..
        } = &mut *self.limits.lock_pools();
        let pool = &mut authenticated[pool as usize];
        if pool.len() < AUTHENTICATED_MAX && anonymous.remove(&self.number).is_some() {
            pool.insert(self.number);
        }
        pool.contains(&self.number)
    }

    /// Whether it has shown a key.
    #[must_use]
    pub fn is_authenticated(&self) -> bool {
        self.limits.lock_pools().authenticated[Pool::Programs as usize].contains(&self.number)
    }

    /// Returns when a new connection got this slot. The connection must then be closed.
    pub async fn evicted(&self) {
        self.evicted.notified().await;
    }
}

impl Drop for Slot {
    fn drop(&mut self) {
        let mut pools = self.limits.lock_pools();
        pools.anonymous.remove(&self.number);
        for pool in &mut pools.authenticated {
            pool.remove(&self.number);
        }
    }
}

/// The network that an address is counted for. One caller has all the IPv6 addresses of a /64.
fn network_of(address: IpAddr) -> IpAddr {
    match address.to_canonical() {
        IpAddr::V6(v6) => Ipv6Addr::from_bits(v6.to_bits() >> 64 << 64).into(),
        v4 => v4,
    }
}

#[cfg(test)]
mod tests {
    use futures::FutureExt;

    use super::*;

    #[test]
    fn slow_requests_from_many_addresses_evict_no_complete_one() {
        let limits = ConnectionLimits::default();
        let complete = limits.take_slot([10, 0, 0, 1].into());
        complete.complete_request();

        let slow =
            Vec::from_iter((0..=u8::MAX).map(|host| limits.take_slot([10, 0, 1, host].into())));
        assert!(slow[0].evicted().now_or_never().is_some());
        assert!(complete.evicted().now_or_never().is_none());
    }
}
