//! Rate limits for incoming connections, for each address and in total.
//!
//! A handshake costs us as much as it costs a stranger, so connections are limited before it. Each
//! address has a token bucket, and all share another. The token is refunded if the caller proves to
//! be a paired peer, so many peers behind one address are not slowed down. A stranger that breaks a
//! rule costs its address extra tokens. Established and outgoing connections are not affected.

use std::{
    collections::HashMap,
    hash::{BuildHasher, RandomState},
    net::{IpAddr, Ipv6Addr},
    sync::LazyLock,
    time::Instant,
};

use allod_platform::bucket::{Bucket, Rate};
use libp2p::Multiaddr;

use crate::{Origin, limits, reach};

/// The unit of rate limiting: one IPv4 address, or one /64 of IPv6.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Subnet(IpAddr);

impl Subnet {
    /// Returns `None` unless the multiaddr begins with an IP address.
    pub(super) fn from_multiaddr(address: &Multiaddr) -> Option<Self> {
        prefix(address, 64).map(Self)
    }
}

/// An opaque number by which the engine recognises connections from the same place: one IPv4
/// address, or one /48 of IPv6, which one household may have. It is a keyed hash, so that the
/// engine holds no address.
pub(super) fn origin(address: &Multiaddr) -> Option<Origin> {
    static KEY: LazyLock<RandomState> = LazyLock::new(RandomState::new);
    Some(Origin(KEY.hash_one(prefix(address, 48)?)))
}

/// The IPv4 address with which a multiaddr begins, or this many leading bits of its IPv6 address.
fn prefix(address: &Multiaddr, ipv6_bits: u32) -> Option<IpAddr> {
    Some(match reach::ip_of(address)?.to_canonical() {
        IpAddr::V6(address) => {
            Ipv6Addr::from_bits(address.to_bits() & !(u128::MAX >> ipv6_bits)).into()
        }
        address => address,
    })
}

/// The token buckets of the addresses that strangers recently connected from.
pub(super) struct AddressLimiter {
    pace_per_subnet: Rate,
    buckets: HashMap<Subnet, Bucket>,
    total: Bucket,
}

impl AddressLimiter {
    pub(super) fn new(pace_per_subnet: Rate, total_pace: Rate, now: Instant) -> Self {
        Self {
            pace_per_subnet,
            buckets: HashMap::new(),
            total: Bucket::full(total_pace, now),
        }
    }

    /// The token bucket of a subnet. An unknown subnet gets a full one, for which others may be
    /// evicted.
    fn bucket(&mut self, subnet: Subnet, now: Instant) -> &mut Bucket {
        if self.buckets.len() >= limits::TRACKED_ADDRESSES_MAX
            && !self.buckets.contains_key(&subnet)
        {
            self.evict(now);
        }
        self.buckets
            .entry(subnet)
            .or_insert_with(|| Bucket::full(self.pace_per_subnet, now))
    }

    /// Evicts all full buckets, which equal new ones. If none is full, it evicts the fullest.
    fn evict(&mut self, now: Instant) {
        self.buckets.retain(|_, bucket| !bucket.is_full(now));
        if self.buckets.len() >= limits::TRACKED_ADDRESSES_MAX {
            let fullest = self
                .buckets
                .iter()
                .max_by(|(_, a), (_, b)| a.tokens().total_cmp(&b.tokens()));
            if let Some((&subnet, _)) = fullest {
                self.buckets.remove(&subnet);
            }
        }
    }

    /// Takes a token from the subnet's bucket and one from the shared bucket, and returns whether
    /// the caller may begin a handshake. A refused caller is charged nothing.
    pub(super) fn admit(&mut self, subnet: Subnet, now: Instant) -> bool {
        if !self.bucket(subnet, now).try_take(now) {
            return false;
        }
        let admitted = self.total.try_take(now);
        if !admitted {
            self.bucket(subnet, now).refund();
        }
        admitted
    }

    /// Refunds the tokens of a caller that proved to be a paired peer.
    pub(super) fn refund(&mut self, subnet: Subnet) {
        if let Some(bucket) = self.buckets.get_mut(&subnet) {
            bucket.refund();
        }
        self.total.refund();
    }

    /// Penalises an address whose stranger broke a rule.
    pub(super) fn penalize(&mut self, subnet: Subnet, now: Instant) {
        self.bucket(subnet, now)
            .penalize(limits::ADDRESS_PENALTY_TOKENS, now);
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    fn subnet(address: &str) -> Option<Subnet> {
        Subnet::from_multiaddr(&address.parse().unwrap())
    }

    fn numbered(number: usize) -> Subnet {
        Subnet(Ipv6Addr::from_bits((number as u128) << 64).into())
    }

    fn addresses() -> AddressLimiter {
        let each = Rate {
            burst: limits::ADDRESS_CONNECTIONS_BURST,
            per_second: limits::ADDRESS_CONNECTIONS_PER_SECOND,
        };
        let together = Rate {
            burst: limits::NEWCOMERS_BURST,
            per_second: limits::NEWCOMERS_PER_SECOND,
        };
        AddressLimiter::new(each, together, Instant::now())
    }

    #[test]
    fn an_ipv6_network_is_one_place_and_a_mapped_ipv4_address_is_itself() {
        assert_eq!(
            subnet("/ip4/192.0.2.1/tcp/1"),
            subnet("/ip4/192.0.2.1/udp/9/quic-v1")
        );
        assert_ne!(
            subnet("/ip4/192.0.2.1/tcp/1"),
            subnet("/ip4/192.0.2.2/tcp/1")
        );
        assert_eq!(
            subnet("/ip6/::ffff:192.0.2.1/tcp/1"),
            subnet("/ip4/192.0.2.1/tcp/1")
        );
        assert_eq!(
            subnet("/ip6/2001:db8::1/tcp/1"),
            subnet("/ip6/2001:db8::ffff:2/tcp/1")
        );
        assert_ne!(
            subnet("/ip6/2001:db8::1/tcp/1"),
            subnet("/ip6/2001:db8:0:1::1/tcp/1")
        );
        assert_eq!(subnet("/memory/7"), None);
    }

    #[test]
    fn an_address_has_a_burst_of_connections_and_then_so_many_a_second() {
        let mut addresses = addresses();
        let now = Instant::now();
        let busy = numbered(1);
        let other = numbered(2);
        for _ in 0..limits::ADDRESS_CONNECTIONS_BURST {
            assert!(addresses.admit(busy, now));
        }
        assert!(!addresses.admit(busy, now));
        assert!(
            addresses.admit(other, now),
            "another is not slowed down by it"
        );

        addresses.refund(busy);
        assert!(
            addresses.admit(busy, now),
            "a peer's connection does not count"
        );

        let later = now + Duration::from_secs(1);
        let admitted = (0..limits::ADDRESS_CONNECTIONS_BURST)
            .filter(|_| addresses.admit(busy, later))
            .count();
        assert_eq!(admitted, limits::ADDRESS_CONNECTIONS_PER_SECOND as usize);
    }

    #[test]
    fn an_address_that_was_fined_waits_and_others_do_not() {
        let mut addresses = addresses();
        let now = Instant::now();
        let bad = numbered(1);
        let good = numbered(2);
        assert!(addresses.admit(bad, now));

        addresses.penalize(bad, now);
        assert!(!addresses.admit(bad, now) && addresses.admit(good, now));
        // Fines don't add up, so it waits only as long as for one.
        for _ in 0..100 {
            addresses.penalize(bad, now);
        }

        let wait = Duration::from_secs(
            (limits::ADDRESS_PENALTY_TOKENS / limits::ADDRESS_CONNECTIONS_PER_SECOND).into(),
        );
        assert!(!addresses.admit(bad, now + wait - Duration::from_millis(10)));
        assert!(addresses.admit(bad, now + wait + Duration::from_secs(1)));
    }

    #[test]
    fn strangers_from_everywhere_have_a_pace_together() {
        let mut addresses = addresses();
        let now = Instant::now();
        for number in 0..limits::NEWCOMERS_BURST as usize {
            assert!(addresses.admit(numbered(number), now));
        }

        let next = numbered(100_000);
        assert!(!addresses.admit(next, now));
        let later = now + Duration::from_secs(1);
        let admitted = (0..1_000)
            .filter(|number| addresses.admit(numbered(200_000 + number), later))
            .count();
        assert_eq!(admitted, limits::NEWCOMERS_PER_SECOND as usize);
        // An address that the shared limit refused keeps its own token.
        assert!(addresses.bucket(next, now).is_full(now));
    }

    #[test]
    fn the_number_of_addresses_kept_in_mind_ends_and_the_fined_stay() {
        let mut addresses = addresses();
        let now = Instant::now();
        addresses.penalize(numbered(0), now);
        for number in 1..limits::TRACKED_ADDRESSES_MAX * 2 {
            addresses.total.refund();
            assert!(addresses.admit(numbered(number), now));
            assert!(addresses.buckets.len() <= limits::TRACKED_ADDRESSES_MAX);
        }
        assert!(
            addresses.buckets.contains_key(&numbered(0)),
            "nobody washes off a fine with addresses"
        );

        let much_later = now + Duration::from_secs(3_600);
        assert!(addresses.admit(numbered(1_000_000), much_later));
        assert_eq!(addresses.buckets.len(), 1, "all others are as new");
    }
}
