//! Decides when to check whether a peer needs a relayed message (`docs/protocol/reach.md` §27.4).
//! That is a sync message which we post to the mailbox of an offline peer, and which the relay
//! stores for it.
//!
//! A peer has one post in flight at a time. Posts are five seconds apart, and the first comes five
//! seconds after a session or a start, so that a session has time to begin. Only the end of a grant
//! does not wait.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use crate::{
    link::shares::{self, Shares},
    model::{
        backoff::Backoff,
        id::{LogId, OutboundId, RelationshipId},
        time::Timestamp,
    },
    wire::header::Hash,
};

/// How long a peer is without a session, or without a post, before the next post.
pub(crate) const POST_DELAY: Duration = Duration::from_secs(5);
/// The wait for a peer's next check. It is half of [`POST_DELAY`] after a post that was stored.
const CHECK_DELAY: Backoff = Backoff::new(Duration::from_millis(2_500), Duration::from_mins(15));
/// Posts in flight to all peers. Each may have most of a megabyte.
const IN_FLIGHT_MAX: usize = 8;

/// A post in flight.
#[derive(Clone, Copy, Debug)]
pub(crate) struct PostInFlight {
    pub(crate) peer: RelationshipId,
    pub(crate) digest: Hash,
    pub(crate) at: Timestamp,
    /// Our log when it was written.
    pub(crate) log: LogId,
    /// How far it carries our log, or our list of recalls.
    pub(crate) through: u64,
    /// The newest entry of the peer that it acknowledges.
    pub(crate) acknowledges: Hash,
    pub(crate) size_bytes: usize,
}

/// How a post ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PostOutcome {
    /// A relay stored it.
    Stored,
    Failed,
}

/// The schedule of one peer.
#[derive(Debug, Default)]
struct Plan {
    /// When to check the peer next.
    at: Option<Duration>,
    /// No ordinary check happens before this time.
    not_before: Duration,
    is_in_flight: bool,
    failures: u32,
}

/// The offline peers that may need a relayed message, and the posts in flight. It lives only in
/// memory, from the engine's start.
#[derive(Debug)]
pub(crate) struct PostScheduler {
    started: Duration,
    plans: BTreeMap<RelationshipId, Plan>,
    /// The times of the plans that have no post in flight.
    queue: BTreeSet<(Duration, RelationshipId)>,
    flights: BTreeMap<OutboundId, PostInFlight>,
    /// A peer that never acknowledges must not use up what revocations to others need.
    shares: Shares,
}

impl PostScheduler {
    /// Creates an empty scheduler. `running` is the engine's start on the monotonic clock.
    pub(crate) fn new(running: Duration) -> Self {
        Self {
            started: running,
            plans: BTreeMap::new(),
            queue: BTreeSet::new(),
            flights: BTreeMap::new(),
            shares: Shares::new(shares::RELAYED_MESSAGE_RATES),
        }
    }

    /// Schedules a check of whether a peer needs a post, at `at` or as soon after it as the delays
    /// between posts and the peer's byte quota allow. An earlier check stays.
    pub(crate) fn schedule(&mut self, peer: RelationshipId, at: Duration) {
        self.schedule_urgently(peer, at.max(self.earliest_post(peer)));
    }

    /// Schedules a check of whether a peer needs a post, at `at`, ignoring the delays and quotas.
    /// An earlier check stays.
    pub(crate) fn schedule_urgently(&mut self, peer: RelationshipId, at: Duration) {
        self.update_plan(peer, |plan| {
            plan.at = Some(plan.at.map_or(at, |planned| planned.min(at)))
        });
    }

    /// Schedules a check of all peers, since the machine may have slept or be back online.
    pub(crate) fn reschedule_all(&mut self, running: Duration) {
        let peers: Vec<_> = self.plans.keys().copied().collect();
        for peer in peers {
            self.schedule(peer, running + POST_DELAY);
        }
    }

    /// Schedules a check of a peer whose last session has ended, after the time in which a new one
    /// may begin.
    pub(crate) fn record_disconnect(&mut self, peer: RelationshipId, running: Duration) {
        self.update_plan(peer, |plan| plan.not_before = running + POST_DELAY);
        self.schedule(peer, running);
    }

    /// Removes and returns a peer whose check is due, with the number of posts to it that have
    /// failed in a row. The scheduler forgets the peer unless the caller schedules it again or
    /// starts a post.
    pub(crate) fn take_due(&mut self, running: Duration) -> Option<(RelationshipId, u32)> {
        if self.next_at()? > running {
            return None;
        }

        let (_, peer) = self.queue.pop_first()?;
        let plan = self.plans.remove(&peer)?;
        Some((peer, plan.failures))
    }

    /// Records that a post is in flight, which suspends the checks of its peer. `failures` is the
    /// count that [`Self::take_due`] returned.
    pub(crate) fn start_post(
        &mut self,
        outbound_id: OutboundId,
        flight: PostInFlight,
        failures: u32,
        running: Duration,
    ) {
        self.flights.insert(outbound_id, flight);
        self.update_plan(flight.peer, |plan| {
            *plan = Plan {
                at: None,
                not_before: running + POST_DELAY,
                is_in_flight: true,
                failures,
            }
        });
    }

    /// Records how a post ended, and schedules the peer's next check, with exponential backoff
    /// after failures. A stored post is charged to the peer's byte quota. Returns the post and how
    /// many in a row have failed, or `None` for an unknown id.
    pub(crate) fn finish_post(
        &mut self,
        outbound_id: OutboundId,
        outcome: PostOutcome,
        running: Duration,
    ) -> Option<(PostInFlight, u32)> {
        let flight = self.flights.remove(&outbound_id)?;
        let failures = match outcome {
            PostOutcome::Stored => {
                self.shares.charge(flight.peer, flight.size_bytes, running);
                0
            }
            PostOutcome::Failed => self.plans.get(&flight.peer)?.failures.saturating_add(1),
        };

        self.update_plan(flight.peer, |plan| {
            plan.is_in_flight = false;
            plan.failures = failures;
        });
        self.schedule(flight.peer, running + CHECK_DELAY.wait(failures));
        Some((flight, failures))
    }

    /// Changes a peer's plan, and keeps the queue in step with it.
    fn update_plan(&mut self, peer: RelationshipId, change: impl FnOnce(&mut Plan)) {
        let plan = self.plans.entry(peer).or_default();
        if let Some(at) = plan.at {
            self.queue.remove(&(at, peer));
        }
        change(plan);
        if !plan.is_in_flight
            && let Some(at) = plan.at
        {
            self.queue.insert((at, peer));
        }
    }

    /// The earliest time that the delays and the peer's share of the relay allow for a post.
    fn earliest_post(&self, peer: RelationshipId) -> Duration {
        let peers_delay = self
            .plans
            .get(&peer)
            .map_or(Duration::ZERO, |plan| plan.not_before);
        let start_delay = self.started + POST_DELAY;
        peers_delay.max(start_delay).max(self.shares.free_at(peer))
    }

    /// Whether the time of this peer's next check has come. If a post to it is in flight, the check
    /// follows as soon as that ends.
    pub(crate) fn is_due(&self, peer: RelationshipId, running: Duration) -> bool {
        self.plans
            .get(&peer)
            .and_then(|plan| plan.at)
            .is_some_and(|at| at <= running)
    }

    /// Whether this is the id of a post in flight.
    pub(crate) fn contains(&self, outbound_id: OutboundId) -> bool {
        self.flights.contains_key(&outbound_id)
    }

    /// When the next peer is due. `None` while too many posts are in flight.
    pub(crate) fn next_at(&self) -> Option<Duration> {
        if self.flights.len() >= IN_FLIGHT_MAX {
            return None;
        }
        self.queue.first().map(|(at, _)| *at)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_peer_that_always_calls_for_a_large_post_gets_its_share_and_a_revocation_still_goes_at_once()
     {
        let peer = RelationshipId::from_bytes([1; 16]);
        let mut keeper = PostScheduler::new(Duration::ZERO);
        let at = Timestamp::default();
        let size_bytes = 768 * 1_024;
        let flight = PostInFlight {
            peer,
            digest: [0; 32],
            at,
            log: LogId::from_bytes([0; 16]),
            through: 0,
            acknowledges: [0; 32],
            size_bytes,
        };
        let mut posted_bytes = 0;
        let day = Duration::from_secs(86_400);
        keeper.schedule(peer, Duration::ZERO);

        while let Some(now) = keeper.next_at().filter(|at| *at < day) {
            keeper.take_due(now).unwrap();
            keeper.start_post(OutboundId(1), flight, 0, now);
            keeper.finish_post(OutboundId(1), PostOutcome::Stored, now);
            posted_bytes += size_bytes;
        }
        assert!(
            (16 << 20..24 << 20).contains(&posted_bytes),
            "{posted_bytes}"
        );
        keeper.schedule_urgently(peer, day);
        assert_eq!(keeper.next_at(), Some(day));
    }
}
