//! Orders the network's events, so that a peer whose requests are costly waits behind those whose requests are not.
//!
//! This is start-time fair queueing between addresses, and round robin between the links of one address. While no step
//! is slow, events are handled in the order in which they came. The events of one link always are.

use std::{
    collections::{BTreeMap, VecDeque},
    time::Duration,
};

use allod_network::{Link, NetworkEvent, Origin};

/// A quicker step is charged to nobody.
const SLOW_STEP: Duration = Duration::from_millis(5);
/// Events that may wait here. The network's own windows and budgets bound their size.
const WAITING_MAX: usize = 16_384;

/// The events that wait for the engine.
#[derive(Default)]
pub(super) struct Turns {
    /// Each link's events. No queue is empty.
    queues: BTreeMap<Option<Link>, Queue>,
    origins: BTreeMap<Link, Origin>,
    /// The virtual time until which each party has had its turn.
    served_until: BTreeMap<Party, Duration>,
    virtual_now: Duration,
    arrivals: u64,
    waiting: usize,
}

#[derive(Default)]
struct Queue {
    /// The events with their numbers of arrival.
    events: VecDeque<(u64, NetworkEvent)>,
    /// After a slow step, the link waits behind all that had arrived by then.
    not_before: u64,
}

/// Who is charged for a step: the address that called us, or else the link that we dialled.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Party {
    Caller(Origin),
    Dialled(Link),
}

impl Turns {
    pub(super) const fn has_room(&self) -> bool {
        self.waiting < WAITING_MAX
    }

    pub(super) fn push(&mut self, link: Option<Link>, event: NetworkEvent) {
        (self.arrivals, self.waiting) = (self.arrivals + 1, self.waiting + 1);
        self.queues.entry(link).or_default().events.push_back((self.arrivals, event));
    }

    pub(super) fn pop(&mut self) -> Option<NetworkEvent> {
        let heads = self.queues.iter().map(|(link, queue)| {
            let served_until = link.and_then(|link| self.served_until.get(&self.party(link)).copied());
            (served_until.unwrap_or_default().max(self.virtual_now), queue.events[0].0.max(queue.not_before), *link)
        });
        let (start, _, link) = heads.min()?;
        self.virtual_now = start;
        self.waiting -= 1;
        let queue = self.queues.get_mut(&link)?;
        let (_, event) = queue.events.pop_front()?;
        if queue.events.is_empty() {
            self.queues.remove(&link);
        }
        Some(event)
    }

    /// Learns where links come from. It must see each event that is handled, whether or not that has waited here.
    pub(super) fn follow(&mut self, event: &NetworkEvent) {
        match event {
            NetworkEvent::LinkUp { link, origin: Some(origin), .. } => self.origins.insert(*link, *origin),
            NetworkEvent::LinkDown { link } => self.origins.remove(link),
            _ => None,
        };
    }

    /// Notes how long the step for an event of this link took.
    pub(super) fn took(&mut self, link: Option<Link>, time: Duration) {
        match link.filter(|_| time >= SLOW_STEP) {
            Some(link) => {
                self.served_until.retain(|_, until| *until > self.virtual_now);
                self.served_until.insert(self.party(link), self.virtual_now + time);
                self.arrivals += 1;
                self.queues.entry(Some(link)).and_modify(|queue| queue.not_before = self.arrivals);
            }
            // Time passes for those who wait, or quick steps could starve them.
            None => self.virtual_now += time,
        }
    }

    fn party(&self, link: Link) -> Party {
        self.origins.get(&link).map_or(Party::Dialled(link), |origin| Party::Caller(*origin))
    }
}

#[cfg(test)]
mod tests {
    use allod_network::{Channel, Exchange};

    use super::*;

    const SLOW: Duration = Duration::from_secs(1);

    #[test]
    fn a_peer_whose_requests_are_slow_waits_behind_the_others() {
        assert_eq!(served(&[11, 11, 11, 20, 20], Duration::from_millis(1)), [11, 11, 11, 20, 20]);
        assert_eq!(served(&[11, 11, 11, 20, 20], SLOW), [11, 20, 20, 11, 11]);
    }

    #[test]
    fn many_links_from_one_address_share_one_turn() {
        assert_eq!(served(&[11, 12, 13, 14, 20], SLOW), [11, 20, 12, 13, 14]);
    }

    #[test]
    fn a_neighbour_at_the_same_address_waits_for_one_step_of_each_link() {
        assert_eq!(served(&[11, 11, 11, 12, 12, 10], SLOW), [11, 12, 10, 11, 12, 11]);
    }

    #[test]
    fn an_event_without_a_link_keeps_nobody_behind_a_flood() {
        assert_eq!(served(&[11, 11, 11, 0, 20], SLOW), [11, 0, 20, 11, 11]);
    }

    /// The order in which one event for each of these links is served. A link's tens are its address, and 0 is no link.
    /// A step takes no time for a multiple of ten, and `step` for any other.
    fn served(links: &[u64], step: Duration) -> Vec<u64> {
        let (mut turns, named) = (Turns::default(), |link: Link| Some(link).filter(|link| link.0 != 0));
        for link in links.iter().copied().map(Link) {
            turns.follow(&NetworkEvent::LinkUp { link, dialled: None, origin: Some(Origin(link.0 / 10)) });
            let (exchange, bytes) = (Exchange(0), Vec::new().into());
            turns.push(named(link), NetworkEvent::Request { link, exchange, channel: Channel::Session, bytes });
        }
        let next = || {
            let NetworkEvent::Request { link, .. } = turns.pop()? else { return None };
            turns.took(named(link), if link.0.is_multiple_of(10) { Duration::ZERO } else { step });
            Some(link.0)
        };
        std::iter::from_fn(next).collect()
    }
}
