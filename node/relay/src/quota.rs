//! Counts what callers use, in memory alone.

use std::{
    collections::HashMap,
    hash::{BuildHasher, Hash, RandomState},
    net::IpAddr,
    sync::{Arc, Mutex},
    time::Duration,
};

use allod_platform::locked;
use allod_protocol::model::{relay::MailboxName, time::Timestamp};
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

use crate::{
    limits::{Allowance, KEYS_MAX, Limit, NETWORK_FACTOR, NETWORK_SHARES, READS_AT_ONCE, SHARES},
    refusal::{Refusal, RequestResult},
};

/// Whom a limit applies to: an IPv4 address, or an IPv6 /56, which is what one home commonly gets.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum ClientAddress {
    V4(u32),
    V6(u128),
    /// A caller that has proved a key with an allowance.
    Company(Company),
    /// A caller that has shown the secret of this counter or backup, and is counted under it.
    Mailbox(MailboxName),
}

/// A company with an allowance, at one IPv4 address or IPv6 /48. Each of its sites has its own
/// counts, so that the thief of its key can't use up what the company needs.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct Company {
    pub(crate) key: [u8; 32],
    pub(crate) allowance: Allowance,
    site: u64,
}

impl Company {
    pub(crate) fn new(key: [u8; 32], allowance: Allowance, at: ClientAddress) -> Self {
        // A prefix has 56 bits, so the highest one is free to tell IPv4 from IPv6.
        let site = match at.site() {
            ClientAddress::V4(address) => 1 << 63 | u64::from(address),
            ClientAddress::V6(prefix) => prefix as u64,
            ClientAddress::Company(company) => company.site,
            ClientAddress::Mailbox(_) => 0,
        };
        Self {
            key,
            allowance,
            site,
        }
    }
}

impl From<IpAddr> for ClientAddress {
    fn from(ip: IpAddr) -> Self {
        match ip.to_canonical() {
            IpAddr::V4(ip) => Self::V4(ip.to_bits()),
            // This keeps the first 56 of the 128 bits.
            IpAddr::V6(ip) => Self::V6(ip.to_bits() >> 72),
        }
    }
}

impl ClientAddress {
    pub(crate) const fn company(self) -> Option<Company> {
        match self {
            Self::Company(company) => Some(company),
            Self::V4(_) | Self::V6(_) | Self::Mailbox(_) => None,
        }
    }

    pub(crate) fn allowance(self) -> Option<Allowance> {
        self.company().map(|company| company.allowance)
    }

    /// The /48 prefix of an IPv6 address, or `None` for IPv4.
    pub(crate) fn network(self) -> Option<u128> {
        if let Self::V6(prefix) = self {
            Some(prefix >> 8)
        } else {
            None
        }
    }

    /// The caller's site, which is the most that one customer of a provider commonly controls: an
    /// IPv4 address, or an IPv6 /48, represented by its first /56.
    pub(crate) fn site(self) -> Self {
        match self.network() {
            Some(network) => Self::V6(network << 8),
            None => self,
        }
    }
}

/// Lets each site run a few reads at once, and makes the rest wait. Sites share a fixed number of
/// queues, by a hash that they can't foresee.
pub(crate) struct ReadSlots {
    hasher: RandomState,
    queues: Vec<Arc<Semaphore>>,
}

impl ReadSlots {
    const QUEUES: usize = 4_096;

    pub(crate) fn new() -> Self {
        let queues = (0..Self::QUEUES)
            .map(|_| Arc::new(Semaphore::new(READS_AT_ONCE)))
            .collect();
        Self {
            hasher: RandomState::new(),
            queues,
        }
    }

    /// Waits until this address's site may run one more read.
    pub(crate) async fn acquire(&self, by: ClientAddress) -> RequestResult<OwnedSemaphorePermit> {
        let index = self.hasher.hash_one(by.site()) % Self::QUEUES as u64;
        let queue = Arc::clone(&self.queues[index as usize]);
        queue
            .acquire_owned()
            .await
            .map_err(|_| Refusal::Fault(None))
    }
}

/// A rate limit with fixed windows: how much each key has used in the current period. All counts
/// are cleared when a new period begins.
pub(crate) struct Quota {
    limit: Limit,
    period: Duration,
    current_period: u128,
    used: HashMap<u64, u64>,
}

impl Quota {
    pub(crate) fn new(limit: Limit, period: Duration) -> Self {
        Self {
            limit,
            period,
            current_period: 0,
            used: HashMap::new(),
        }
    }

    /// Counts the amount, unless that would pass the limit.
    pub(crate) fn charge(
        &mut self,
        key: impl Hash,
        amount: u64,
        now: Timestamp,
    ) -> RequestResult<()> {
        self.check(&key, amount, now)?;
        self.add(&key, amount, now);
        Ok(())
    }

    /// Refuses an amount that would pass the limit, and counts nothing.
    pub(crate) fn check(
        &mut self,
        key: impl Hash,
        amount: u64,
        now: Timestamp,
    ) -> RequestResult<()> {
        self.limit.check_total(self.total_with(key, amount, now))
    }

    /// What a key would have used after this amount.
    fn total_with(&mut self, key: impl Hash, amount: u64, now: Timestamp) -> u64 {
        let key = self.counter_key(key, now);
        let used = self.used.get(&key).copied().unwrap_or_default();
        used.saturating_add(amount)
    }

    /// Counts the amount, whatever the limit is.
    pub(crate) fn add(&mut self, key: impl Hash, amount: u64, now: Timestamp) {
        let key = self.counter_key(key, now);
        let used = self.used.entry(key).or_default();
        *used = used.saturating_add(amount);
    }

    /// Returns the counter's key for a caller's key, after clearing all counters if a new period
    /// has begun.
    fn counter_key(&mut self, key: impl Hash, now: Timestamp) -> u64 {
        let period = u128::from(now.as_millis()) / self.period.as_millis();
        if period != self.current_period {
            self.current_period = period;
            self.used = HashMap::new();
        }

        let mut key = self.used.hasher().hash_one(key);
        // A full table neither evicts nor refuses anybody. New keys share a fixed set of counters.
        if self.used.len() >= KEYS_MAX && !self.used.contains_key(&key) {
            key %= KEYS_MAX as u64;
        }
        key
    }
}

/// What each address has used in the present period, and each IPv6 /48.
pub(crate) struct AddressQuota {
    addresses: Quota,
    networks: Quota,
}

impl AddressQuota {
    /// A /48 gets [`NETWORK_FACTOR`] times the limit of one address.
    pub(crate) fn new(limit: Limit, period: Duration) -> Self {
        let network_limit = Limit {
            max: limit.max * NETWORK_FACTOR,
            ..limit
        };
        Self::with_network(limit, network_limit, period)
    }

    pub(crate) fn with_network(limit: Limit, network: Limit, period: Duration) -> Self {
        Self {
            addresses: Quota::new(limit, period),
            networks: Quota::new(network, period),
        }
    }

    /// Counts the amount for an address and for its /48, or for neither if that would pass a limit.
    pub(crate) fn charge(
        &mut self,
        by: ClientAddress,
        amount: u64,
        now: Timestamp,
    ) -> RequestResult<()> {
        self.charge_for(by, (), amount, now)
    }

    /// Refuses an amount that would pass a limit, and counts nothing.
    pub(crate) fn check(
        &mut self,
        by: ClientAddress,
        amount: u64,
        now: Timestamp,
    ) -> RequestResult<()> {
        self.check_for(by, (), amount, now)
    }

    /// Counts the amount, whatever the limits are.
    pub(crate) fn add(&mut self, by: ClientAddress, amount: u64, now: Timestamp) {
        self.add_for(by, (), amount, now);
    }

    /// Like [`Self::charge`], with a separate count for each `subject`: it adds the amount for the
    /// address and its /48, or refuses it if either would pass its limit.
    pub(crate) fn charge_for(
        &mut self,
        by: ClientAddress,
        subject: impl Hash,
        amount: u64,
        now: Timestamp,
    ) -> RequestResult<()> {
        self.charge_with(by.allowance(), by, subject, amount, now)
    }

    /// Like [`Self::charge_for`], with the limits that this allowance gives.
    pub(crate) fn charge_with(
        &mut self,
        allowance: Option<Allowance>,
        by: ClientAddress,
        subject: impl Hash,
        amount: u64,
        now: Timestamp,
    ) -> RequestResult<()> {
        self.check_with(allowance, by, &subject, amount, now)?;
        self.add_for(by, &subject, amount, now);
        Ok(())
    }

    /// Like [`Self::check`], with a separate count for each `subject`: it refuses an amount that
    /// would pass the limit of the address or of its /48, and counts nothing.
    pub(crate) fn check_for(
        &mut self,
        by: ClientAddress,
        subject: impl Hash,
        amount: u64,
        now: Timestamp,
    ) -> RequestResult<()> {
        self.check_with(by.allowance(), by, subject, amount, now)
    }

    /// Like [`Self::check_for`], with the limits that this allowance gives.
    fn check_with(
        &mut self,
        allowance: Option<Allowance>,
        by: ClientAddress,
        subject: impl Hash,
        amount: u64,
        now: Timestamp,
    ) -> RequestResult<()> {
        let usual = self.addresses.limit;
        let limit = allowance.map_or(usual, |allowance| allowance.raise(usual));
        limit.check_total(self.addresses.total_with((by, &subject), amount, now))?;

        if let Some(network) = by.network() {
            let network_limit = Limit {
                max: self.networks.limit.max.max(limit.max),
                ..self.networks.limit
            };
            network_limit.check_total(self.networks.total_with(
                (network, &subject),
                amount,
                now,
            ))?;
        }
        Ok(())
    }

    /// Like [`Self::add`], with a separate count for each `subject`: it adds the amount for the
    /// address and its /48, whatever the limits are.
    pub(crate) fn add_for(
        &mut self,
        by: ClientAddress,
        subject: impl Hash,
        amount: u64,
        now: Timestamp,
    ) {
        self.addresses.add((by, &subject), amount, now);
        if let Some(network) = by.network() {
            self.networks.add((network, &subject), amount, now);
        }
    }
}

/// A capacity that all callers share, such as connections or memory. No address and no /48 may hold
/// more than a fraction of it.
#[derive(Clone)]
pub(crate) struct Pool {
    limit: Limit,
    usage: Arc<Mutex<PoolUsage>>,
}

#[derive(Default)]
struct PoolUsage {
    total: u64,
    by_address: HashMap<Option<ClientAddress>, u64>,
    by_network: HashMap<u128, u64>,
}

/// A part of a [`Pool`], which returns when this is dropped.
pub(crate) struct Share {
    usage: Arc<Mutex<PoolUsage>>,
    by: Option<ClientAddress>,
    amount: u64,
}

impl Pool {
    pub(crate) fn new(limit: Limit) -> Self {
        Self {
            limit,
            usage: Arc::default(),
        }
    }

    /// Takes an amount until the returned share is dropped, or refuses if the pool or the caller's
    /// fraction of it is used up. If `by` is `None`, as for a proxy, only the pool's total applies.
    pub(crate) fn try_acquire(
        &self,
        by: Option<ClientAddress>,
        amount: usize,
    ) -> RequestResult<Share> {
        let amount = amount as u64;
        let mut taken = locked(&self.usage);
        let address_total = taken.by_address.get(&by).copied().unwrap_or_default() + amount;
        let is_pool_exhausted = taken.total + amount > self.limit.max;
        let is_over_share = by.is_some() && address_total > self.limit.max / SHARES;
        if is_pool_exhausted || is_over_share {
            return Err(Refusal::Limit(self.limit.name));
        }

        if let Some(network) = by.and_then(ClientAddress::network) {
            let network_total =
                taken.by_network.get(&network).copied().unwrap_or_default() + amount;
            if network_total > self.limit.max / NETWORK_SHARES {
                return Err(Refusal::Limit(self.limit.name));
            }
            taken.by_network.insert(network, network_total);
        }

        taken.total += amount;
        taken.by_address.insert(by, address_total);
        Ok(Share {
            usage: Arc::clone(&self.usage),
            by,
            amount,
        })
    }

    pub(crate) fn limit(&self) -> Limit {
        self.limit
    }

    pub(crate) fn in_use(&self) -> u64 {
        locked(&self.usage).total
    }

    pub(crate) fn is_exhausted(&self) -> bool {
        self.in_use() >= self.limit.max
    }
}

impl Share {
    /// Takes over another share, which the same caller has of the same pool.
    pub(crate) fn merge(&mut self, mut other: Self) {
        debug_assert!(Arc::ptr_eq(&self.usage, &other.usage) && self.by == other.by);
        self.amount += std::mem::take(&mut other.amount);
    }

    /// Returns to the pool all that it holds beyond this amount.
    pub(crate) fn shrink_to(&mut self, amount: usize) {
        let returned = self.amount.saturating_sub(amount as u64);
        self.amount -= returned;

        let mut taken = locked(&self.usage);
        taken.total -= returned;
        release(&mut taken.by_address, self.by, returned);
        if let Some(network) = self.by.and_then(ClientAddress::network) {
            release(&mut taken.by_network, network, returned);
        }
    }
}

impl Drop for Share {
    fn drop(&mut self) {
        self.shrink_to(0);
    }
}

/// Subtracts `amount` from what `by` holds, and removes the entry when it reaches zero.
fn release<K: Hash + Eq>(amounts: &mut HashMap<K, u64>, by: K, amount: u64) {
    let remaining = amounts.remove(&by).unwrap_or_default() - amount;
    if remaining > 0 {
        amounts.insert(by, remaining);
    }
}

#[cfg(test)]
mod tests {
    use futures::FutureExt;

    use super::*;

    #[test]
    fn an_address_waits_behind_its_own_reads_and_others_do_not() {
        let turns = ReadSlots::new();
        let take = |address| turns.acquire(ClientAddress::V4(address)).now_or_never();
        let held: Vec<_> = (0..READS_AT_ONCE).map(|_| take(0).unwrap()).collect();
        assert!(take(0).is_none() && (1..10).any(|other| take(other).is_some()));
        drop(held);
        assert!(take(0).is_some());
    }

    #[test]
    fn the_addresses_of_one_48_share_their_turns_a_quarter_of_a_pool_and_four_quotas() {
        let limit = Limit { name: "x", max: 16 };
        let elsewhere = ClientAddress::V6(256);

        let turns = ReadSlots::new();
        let take = |home| turns.acquire(ClientAddress::V6(home)).now_or_never();
        let _turns = Vec::from_iter((0..READS_AT_ONCE as u128).map(|home| take(home).unwrap()));
        assert!(take(255).is_none());

        let pool = Pool::new(limit);
        let shares = [0, 1].map(|home| pool.try_acquire(Some(ClientAddress::V6(home)), 2).unwrap());
        assert!(
            pool.try_acquire(Some(ClientAddress::V6(2)), 1).is_err()
                && pool.try_acquire(Some(elsewhere), 2).is_ok()
        );
        drop(shares);
        assert!(locked(&pool.usage).by_network.is_empty());

        let mut quota = AddressQuota::new(limit, Duration::from_secs(1));
        let mut charge = |by| quota.charge(by, 16, Timestamp::default());
        assert_eq!(
            (0..256)
                .filter(|home| charge(ClientAddress::V6(*home)).is_ok())
                .count(),
            4
        );
        assert!(charge(elsewhere).is_ok());
    }

    #[test]
    fn a_full_tally_stops_growing_and_forgets_nobody() {
        let mut quota = Quota::new(Limit { name: "x", max: 1 }, Duration::from_secs(1));
        let now = Timestamp::default();
        for key in 0..3 * KEYS_MAX {
            let _ = quota.charge(key, 1, now);
        }
        assert!(quota.used.len() <= 2 * KEYS_MAX);
        assert_eq!(quota.charge(0_usize, 1, now), Err(Refusal::Limit("x")));
    }

    #[test]
    fn an_address_gets_its_part_of_a_pool_and_the_proxy_all_of_it() {
        let pool = Pool::new(Limit { name: "x", max: 16 });
        let one = Some(ClientAddress::V4(1));
        let held = pool.try_acquire(one, 2).unwrap();
        assert!(
            pool.try_acquire(one, 1).is_err()
                && pool.try_acquire(Some(ClientAddress::V4(2)), 2).is_ok()
        );
        assert!(pool.try_acquire(None, 15).is_err());
        drop(held);
        assert!(pool.try_acquire(None, 16).is_ok() && locked(&pool.usage).by_address.is_empty());
    }
}
