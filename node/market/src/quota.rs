//! Counts what callers use, in memory alone.

use std::{
    collections::HashMap,
    hash::{BuildHasher, Hash, RandomState},
    net::IpAddr,
    sync::{Arc, Mutex},
    time::Duration,
};

use allod_platform::locked;
use allod_protocol::model::time::Timestamp;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

use crate::{
    limits::{KEYS_MAX, Limit, READS_AT_ONCE, SHARES},
    refusal::{Answer, Refusal},
};

/// Whom a limit applies to: an IPv4 address, or an IPv6 /56, which is what one home commonly gets.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Address {
    V4(u32),
    V6(u128),
}

impl From<IpAddr> for Address {
    fn from(ip: IpAddr) -> Self {
        match ip.to_canonical() {
            IpAddr::V4(ip) => Self::V4(ip.to_bits()),
            IpAddr::V6(ip) => Self::V6(ip.to_bits() >> 72),
        }
    }
}

impl Address {
    /// The /48 of an IPv6 address.
    pub(crate) fn network(self) -> Option<u128> {
        if let Self::V6(prefix) = self { Some(prefix >> 8) } else { None }
    }
}

/// Lets each address do a few things at once, and makes the rest wait. Addresses share a fixed number of queues, by a
/// hash that they can't foresee.
pub(crate) struct Turns(RandomState, Vec<Arc<Semaphore>>);

impl Turns {
    const QUEUES: usize = 4_096;

    pub(crate) fn new() -> Self {
        Self(RandomState::new(), (0..Self::QUEUES).map(|_| Arc::new(Semaphore::new(READS_AT_ONCE))).collect())
    }

    pub(crate) async fn take(&self, by: Address) -> Answer<OwnedSemaphorePermit> {
        let queue = &self.1[(self.0.hash_one(by) % Self::QUEUES as u64) as usize];
        Arc::clone(queue).acquire_owned().await.map_err(|_| Refusal::Fault(None))
    }
}

/// What each key has used in the present period.
pub(crate) struct Quota {
    limit: Limit,
    period: Duration,
    present: u128,
    used: HashMap<u64, u64>,
}

impl Quota {
    pub(crate) fn new(limit: Limit, period: Duration) -> Self {
        Self { limit, period, present: 0, used: HashMap::new() }
    }

    /// Counts the amount, unless that would pass the limit.
    pub(crate) fn charge(&mut self, key: impl Hash, amount: u64, now: Timestamp) -> Answer<()> {
        self.check(&key, amount, now)?;
        self.add(&key, amount, now);
        Ok(())
    }

    /// Refuses an amount that would pass the limit, and counts nothing.
    pub(crate) fn check(&mut self, key: impl Hash, amount: u64, now: Timestamp) -> Answer<()> {
        let key = self.key(key, now);
        let used = self.used.get(&key).copied().unwrap_or_default();
        self.limit.allows(used.saturating_add(amount))
    }

    /// Counts the amount, whatever the limit is.
    pub(crate) fn add(&mut self, key: impl Hash, amount: u64, now: Timestamp) {
        let key = self.key(key, now);
        let used = self.used.entry(key).or_default();
        *used = used.saturating_add(amount);
    }

    /// Where a key is counted in the present period.
    fn key(&mut self, key: impl Hash, now: Timestamp) -> u64 {
        let period = u128::from(now.as_millis()) / self.period.as_millis();
        if period != self.present {
            (self.present, self.used) = (period, HashMap::new());
        }
        let mut key = self.used.hasher().hash_one(key);
        // A full table forgets nobody and shuts nobody out: newcomers share counts.
        if self.used.len() >= KEYS_MAX && !self.used.contains_key(&key) {
            key %= KEYS_MAX as u64;
        }
        key
    }
}

/// Something that all callers share at each moment, and of which no address gets more than a part.
#[derive(Clone)]
pub(crate) struct Pool {
    limit: Limit,
    taken: Arc<Mutex<Taken>>,
}

#[derive(Default)]
struct Taken {
    total: u64,
    by_address: HashMap<Option<Address>, u64>,
}

/// A part of a [`Pool`], which returns when this is dropped.
pub(crate) struct Share {
    taken: Arc<Mutex<Taken>>,
    by: Option<Address>,
    amount: u64,
}

impl Pool {
    pub(crate) fn new(limit: Limit) -> Self {
        Self { limit, taken: Arc::default() }
    }

    /// Takes an amount. `None` stands for the proxy, which speaks for everybody.
    pub(crate) fn take(&self, by: Option<Address>, amount: usize) -> Answer<Share> {
        let (amount, mut taken) = (amount as u64, locked(&self.taken));
        let own = taken.by_address.get(&by).copied().unwrap_or_default() + amount;
        if taken.total + amount > self.limit.most || (by.is_some() && own > self.limit.most / SHARES) {
            return Err(Refusal::Limit(self.limit.name));
        }
        taken.total += amount;
        taken.by_address.insert(by, own);
        Ok(Share { taken: Arc::clone(&self.taken), by, amount })
    }
}

impl Drop for Share {
    fn drop(&mut self) {
        let mut taken = locked(&self.taken);
        taken.total -= self.amount;
        let left = taken.by_address.remove(&self.by).unwrap_or_default() - self.amount;
        if left > 0 {
            taken.by_address.insert(self.by, left);
        }
    }
}

#[cfg(test)]
mod tests {
    use futures::FutureExt;

    use super::*;

    #[test]
    fn an_address_waits_behind_its_own_reads_and_others_do_not() {
        let turns = Turns::new();
        let take = |address| turns.take(Address::V4(address)).now_or_never();
        let held: Vec<_> = (0..READS_AT_ONCE).map(|_| take(0).unwrap()).collect();
        assert!(take(0).is_none() && (1..10).any(|other| take(other).is_some()));
        drop(held);
        assert!(take(0).is_some());
    }

    #[test]
    fn a_full_tally_stops_growing_and_forgets_nobody() {
        let (mut quota, now) = (Quota::new(Limit { name: "x", most: 1 }, Duration::from_secs(1)), Timestamp::default());
        for key in 0..3 * KEYS_MAX {
            let _ = quota.charge(key, 1, now);
        }
        assert!(quota.used.len() <= 2 * KEYS_MAX);
        assert_eq!(quota.charge(0_usize, 1, now), Err(Refusal::Limit("x")));
    }

    #[test]
    fn an_address_gets_its_part_of_a_pool_and_the_proxy_all_of_it() {
        let (pool, one) = (Pool::new(Limit { name: "x", most: 16 }), Some(Address::V4(1)));
        let held = pool.take(one, 2).unwrap();
        assert!(pool.take(one, 1).is_err() && pool.take(Some(Address::V4(2)), 2).is_ok());
        assert!(pool.take(None, 15).is_err());
        drop(held);
        assert!(pool.take(None, 16).is_ok() && locked(&pool.taken).by_address.is_empty());
    }
}
