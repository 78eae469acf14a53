//! Orders a carrier's events, so that a peer whose requests are costly waits behind those whose
//! requests are not.
//!
//! This is start-time fair queueing between addresses, and round robin between the links of one
//! address. A relay hides addresses, so there all large messages share one turn. While no step is
//! slow, events are handled in the order in which they came. The events of one link always are.

use std::{
    collections::{BTreeMap, VecDeque},
    time::Duration,
};

use allod_network::{Link, NetworkEvent, Origin};

use crate::bridge::{Arrival, Lane};

/// A quicker step is charged to nobody.
const SLOW_STEP: Duration = Duration::from_millis(5);
/// Events that may wait here.
const WAITING_MAX: usize = 16_384;
/// Messages are padded to 4 KiB, so a few revocations stay well below this.
const SMALL_MAX_BYTES: usize = 16 << 10;

/// The events that wait for the engine.
pub(super) struct FairQueue<E> {
    /// No queue is empty.
    queues: BTreeMap<Lane, Queue<E>>,
    origins: BTreeMap<Link, Origin>,
    /// For each party that caused a slow step, the virtual time before which it gets no new turn.
    served_until: BTreeMap<Party, Duration>,
    virtual_now: Duration,
    arrivals: u64,
    waiting: usize,
    waiting_bytes: usize,
}

/// The events of one lane.
struct Queue<E> {
    events: VecDeque<Queued<E>>,
    /// After a slow step, the lane waits behind all that had arrived by then.
    not_before: u64,
}

struct Queued<E> {
    /// The event's position in the order of arrival.
    number: u64,
    arrival: Arrival,
    event: E,
}

/// Who is charged for a step.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Party {
    Address(Origin),
    /// A lane whose address is unknown.
    Lane(Lane),
    LargeMessages,
}

impl<E> FairQueue<E> {
    pub(super) fn new() -> Self {
        Self {
            queues: BTreeMap::new(),
            origins: BTreeMap::new(),
            served_until: BTreeMap::new(),
            virtual_now: Duration::ZERO,
            arrivals: 0,
            waiting: 0,
            waiting_bytes: 0,
        }
    }

    pub(super) const fn has_capacity(&self, max_bytes: usize) -> bool {
        self.waiting < WAITING_MAX && self.waiting_bytes < max_bytes
    }

    pub(super) fn push(&mut self, arrival: Arrival, event: E) {
        self.arrivals += 1;
        self.waiting += 1;
        self.waiting_bytes += arrival.size_bytes;
        let queue = self.queues.entry(arrival.lane).or_insert(Queue {
            events: VecDeque::new(),
            not_before: 0,
        });
        queue.events.push_back(Queued {
            number: self.arrivals,
            arrival,
            event,
        });
    }

    /// Removes the event whose turn has come.
    pub(super) fn pop(&mut self) -> Option<E> {
        let (start, lane) = self.next_lane()?;
        let queue = self.queues.get_mut(&lane)?;
        let queued = queue.events.pop_front()?;
        if queue.events.is_empty() {
            self.queues.remove(&lane);
        }

        self.virtual_now = start;
        self.waiting -= 1;
        self.waiting_bytes -= queued.arrival.size_bytes;
        Some(queued.event)
    }

    /// Finds the lane with the earliest virtual start time, and returns both. The order of arrival
    /// breaks ties.
    fn next_lane(&self) -> Option<(Duration, Lane)> {
        let oldest_post = self
            .queues
            .iter()
            .filter(|(lane, _)| matches!(lane, Lane::Posts(_)))
            .map(|(_, queue)| queue.events[0].number)
            .min()
            .unwrap_or(u64::MAX);

        let candidates = self.queues.iter().filter_map(|(lane, queue)| {
            let head = &queue.events[0];
            // A failed dial waits for all posts that arrived before it.
            if *lane == Lane::AfterPosts && head.number >= oldest_post {
                return None;
            }
            let position = head.number.max(queue.not_before);
            Some((self.start_time(head.arrival), position, *lane))
        });
        let (start, _, lane) = candidates.min()?;
        Some((start, lane))
    }

    /// The earliest virtual time at which this event may run: now, or when the last of the parties
    /// that are charged for it has its next turn.
    fn start_time(&self, arrival: Arrival) -> Duration {
        self.parties(arrival)
            .into_iter()
            .flatten()
            .filter_map(|party| self.served_until.get(&party).copied())
            .fold(self.virtual_now, Duration::max)
    }

    /// Records the address of a link that comes up, and forgets it when the link goes down. It must
    /// see each event that is handled, whether or not the event has waited here.
    pub(super) fn track_origin(&mut self, event: &NetworkEvent) {
        match event {
            NetworkEvent::LinkUp {
                link,
                origin: Some(origin),
                ..
            } => self.origins.insert(*link, *origin),
            NetworkEvent::LinkDown { link } => self.origins.remove(link),
            _ => None,
        };
    }

    /// Records that the engine took `time` for an event. If that was slow, the next events of the
    /// same address or lane are put back by as much virtual time.
    pub(super) fn charge(&mut self, arrival: Arrival, time: Duration) {
        if time < SLOW_STEP {
            // Time passes for those who wait, or quick steps could starve them.
            self.virtual_now += time;
            return;
        }

        self.served_until
            .retain(|_, until| *until > self.virtual_now);
        for party in self.parties(arrival).into_iter().flatten() {
            self.served_until.insert(party, self.virtual_now + time);
        }

        self.arrivals += 1;
        self.queues
            .entry(arrival.lane)
            .and_modify(|queue| queue.not_before = self.arrivals);
    }

    /// Who is charged for an event: its address or else its lane, and also the shared turn of large
    /// messages if it is one.
    fn parties(&self, Arrival { lane, size_bytes }: Arrival) -> [Option<Party>; 2] {
        let origin = if let Lane::Link(link) = lane {
            self.origins.get(&link).copied()
        } else {
            None
        };
        let is_large = origin.is_none() && size_bytes > SMALL_MAX_BYTES;
        [
            Some(origin.map_or(Party::Lane(lane), Party::Address)),
            is_large.then_some(Party::LargeMessages),
        ]
    }
}

#[cfg(test)]
mod tests {
    use allod_protocol::model::id::RelationshipId;

    use super::*;

    const SLOW: Duration = Duration::from_secs(1);

    #[test]
    fn a_peer_whose_requests_are_slow_waits_behind_the_others() {
        assert_eq!(
            served(&[11, 11, 11, 20, 20], direct, Duration::from_millis(1)),
            [11, 11, 11, 20, 20]
        );
        assert_eq!(
            served(&[11, 11, 11, 20, 20], direct, SLOW),
            [11, 20, 20, 11, 11]
        );
    }

    #[test]
    fn many_links_from_one_address_share_one_turn() {
        assert_eq!(
            served(&[11, 12, 13, 14, 20], direct, SLOW),
            [11, 20, 12, 13, 14]
        );
    }

    #[test]
    fn a_neighbour_at_the_same_address_waits_for_one_step_of_each_link() {
        assert_eq!(
            served(&[11, 11, 11, 12, 12, 10], direct, SLOW),
            [11, 12, 10, 11, 12, 11]
        );
    }

    #[test]
    fn an_event_without_a_link_keeps_nobody_behind_a_flood() {
        assert_eq!(
            served(&[11, 11, 11, 0, 20], direct, SLOW),
            [11, 0, 20, 11, 11]
        );
    }

    #[test]
    fn a_small_post_passes_the_large_ones_of_many_peers() {
        assert_eq!(served(&[1, 2, 3, 4, 10], posted, SLOW), [1, 10, 2, 3, 4]);
    }

    #[test]
    fn a_failed_dial_passes_no_post_which_may_take_something_back() {
        assert_eq!(served(&[1, 2, 0, 10, 3], posted, SLOW), [1, 10, 2, 0, 3]);
    }

    /// A link's tens are its address, and 0 is no link.
    fn direct(link: u8) -> Arrival {
        Arrival {
            lane: if link == 0 {
                Lane::Other
            } else {
                Lane::Link(Link(link.into()))
            },
            size_bytes: 0,
        }
    }

    /// The posts of peers 1 to 9 are large, and 0 is a failed dial.
    fn posted(peer: u8) -> Arrival {
        let lane = if peer == 0 {
            Lane::AfterPosts
        } else {
            Lane::Posts(RelationshipId::from_bytes([peer; 16]))
        };
        Arrival {
            lane,
            size_bytes: SMALL_MAX_BYTES + usize::from(peer % 10),
        }
    }

    /// The order in which these events are served. A step takes no time for a multiple of ten, and
    /// `step` for others.
    fn served(events: &[u8], arrival: fn(u8) -> Arrival, step: Duration) -> Vec<u8> {
        let mut turns = FairQueue::new();
        for &event in events {
            let link = Link(event.into());
            turns.track_origin(&NetworkEvent::LinkUp {
                link,
                dialled: None,
                origin: Some(Origin(link.0 / 10)),
            });
            turns.push(arrival(event), event);
        }

        let next = || {
            let event = turns.pop()?;
            turns.charge(
                arrival(event),
                if event.is_multiple_of(10) {
                    Duration::ZERO
                } else {
                    step
                },
            );
            Some(event)
        };
        let order = std::iter::from_fn(next).collect();
        assert!(turns.has_capacity(1));
        order
    }
}
