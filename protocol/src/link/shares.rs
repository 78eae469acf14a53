//! Divides the bytes that a relay lets our address post among our peers (`docs/protocol/reach.md`
//! §27.4 and §28).
//!
//! A peer decides how much we send it, by asking again and acknowledging nothing. So each peer has
//! a quota, its share, which is a token bucket. All peers together have one too. Once that is used
//! up, each peer's share shrinks instead of ending: a crowd of strangers then gets little, and a
//! peer that has used nothing is still served.

use std::{collections::BTreeMap, time::Duration};

use crate::model::id::RelationshipId;

const DAY: Duration = Duration::from_secs(86_400);
const MIB: u32 = 1 << 20;
/// How many times more a byte costs while the share of all is spent.
const SCARCITY_FACTOR: u32 = 64;

/// The bytes that may be sent at once, and then each day.
#[derive(Clone, Copy, Debug)]
struct Rate {
    burst_bytes: u32,
    bytes_per_day: u32,
}

impl Rate {
    /// How long a quota at this rate takes to refill by `bytes`.
    fn cost(self, bytes: u32) -> Duration {
        DAY * bytes / self.bytes_per_day
    }
}

/// The rates for one peer and for all.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Rates {
    per_peer: Rate,
    total: Rate,
}

/// Sessions and receipts, of the 192 MiB of frames that a relay allows a day. Ten years of a bank's
/// records fit at once.
pub(crate) const FRAME_RATES: Rates = Rates {
    per_peer: Rate {
        burst_bytes: 32 * MIB,
        bytes_per_day: 16 * MIB,
    },
    total: Rate {
        burst_bytes: 64 * MIB,
        bytes_per_day: 48 * MIB,
    },
};
/// Relayed messages, of the 64 MiB a day that frames can't take.
pub(crate) const RELAYED_MESSAGE_RATES: Rates = Rates {
    per_peer: Rate {
        burst_bytes: 4 * MIB,
        bytes_per_day: 17 * MIB,
    },
    total: Rate {
        burst_bytes: 12 * MIB,
        bytes_per_day: 28 * MIB,
    },
};

/// The byte quotas of all peers, as token buckets in memory. Each is stored as the time on the
/// monotonic clock at which it is full again, and a peer without a time has a full one.
#[derive(Debug)]
pub(crate) struct Shares {
    rates: Rates,
    spent_until: BTreeMap<RelationshipId, Duration>,
    total_spent_until: Duration,
}

impl Shares {
    pub(crate) const fn new(rates: Rates) -> Self {
        Self {
            rates,
            spent_until: BTreeMap::new(),
            total_spent_until: Duration::ZERO,
        }
    }

    /// Deducts `bytes` that were sent to a peer from its quota, and from the quota of all peers.
    /// While the latter is used up, each byte costs the peer [`SCARCITY_FACTOR`] times as much.
    pub(crate) fn charge(&mut self, peer: RelationshipId, bytes: usize, running: Duration) {
        let Rates { per_peer, total } = self.rates;
        let bytes = u32::try_from(bytes).expect("a message has a megabyte or two");
        let is_total_spent = self.total_spent_until > running + total.cost(total.burst_bytes);
        let price = if is_total_spent { SCARCITY_FACTOR } else { 1 };
        self.total_spent_until = self.total_spent_until.max(running) + total.cost(bytes);

        // Shares that have refilled are dropped each time that the map doubles.
        if self.spent_until.len().is_power_of_two() && !self.spent_until.contains_key(&peer) {
            self.spent_until
                .retain(|_, spent_until| *spent_until > running);
        }

        let spent_until = self.spent_until.entry(peer).or_default();
        *spent_until = running.max(*spent_until) + per_peer.cost(bytes) * price;
    }

    /// The time from which this peer's quota allows sending again, on the monotonic clock. It is in
    /// the past unless the peer has used up its burst.
    pub(crate) fn free_at(&self, peer: RelationshipId) -> Duration {
        let burst = self.rates.per_peer.cost(self.rates.per_peer.burst_bytes);
        self.spent_until
            .get(&peer)
            .map_or(Duration::ZERO, |spent_until| {
                spent_until.saturating_sub(burst)
            })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fifty_greedy_peers_stay_within_a_relays_day_and_a_modest_one_is_still_served() {
        for (rates, message_bytes, allowed_bytes) in [
            (FRAME_RATES, 256 << 10, 192 << 20),
            (RELAYED_MESSAGE_RATES, 128 << 10, 64 << 20),
        ] {
            let mut shares = Shares::new(rates);
            let mut sent_bytes = 0;
            let peer = |number: u8| RelationshipId::from_bytes([number; 16]);
            for running in (0..86_400).step_by(10).map(Duration::from_secs) {
                for greedy in (1..=50).map(peer) {
                    if shares.free_at(greedy) <= running {
                        shares.charge(greedy, message_bytes, running);
                        sent_bytes += message_bytes;
                    }
                }
            }
            assert!(sent_bytes < allowed_bytes, "{sent_bytes}");
            shares.charge(peer(0), 4_096, DAY);
            assert!(shares.free_at(peer(0)) <= DAY);
        }
    }
}
