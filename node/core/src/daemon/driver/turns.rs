//! Orders the network's events, so that a peer whose requests are costly waits behind those whose requests are not.
//!
//! This is start-time fair queueing. While no step is slow, events are handled in the order in which they came. The
//! events of one link always are, and none passes an earlier event that names no link, such as an answer.

use std::{
    collections::{BTreeMap, VecDeque},
    time::Duration,
};

use allod_network::{Link, NetworkEvent};

/// A quicker step is charged to nobody.
const SLOW_STEP: Duration = Duration::from_millis(5);
/// Events that may wait here. The network's own windows and budgets bound their size.
const WAITING_MAX: usize = 16_384;

/// The events that wait for the engine.
#[derive(Default)]
pub(super) struct Turns {
    /// Each link's events with their numbers of arrival. No queue is empty.
    queues: BTreeMap<Option<Link>, VecDeque<(u64, NetworkEvent)>>,
    /// The virtual time until which each link has had its turn.
    served_until: BTreeMap<Link, Duration>,
    virtual_now: Duration,
    arrivals: u64,
    waiting: usize,
}

/// The link whose turn an event takes.
pub(super) const fn link_of(event: &NetworkEvent) -> Option<Link> {
    match event {
        NetworkEvent::Request { link, .. } => Some(*link),
        _ => None,
    }
}

impl Turns {
    pub(super) const fn has_room(&self) -> bool {
        self.waiting < WAITING_MAX
    }

    pub(super) fn push(&mut self, event: NetworkEvent) {
        let link = match &event {
            NetworkEvent::LinkUp { link, .. } | NetworkEvent::LinkDown { link } => {
                Some(*link).filter(|link| self.queues.contains_key(&Some(*link)))
            }
            other => link_of(other),
        };
        (self.arrivals, self.waiting) = (self.arrivals + 1, self.waiting + 1);
        self.queues.entry(link).or_default().push_back((self.arrivals, event));
    }

    pub(super) fn pop(&mut self) -> Option<NetworkEvent> {
        let barrier = self.queues.get(&None).map_or(u64::MAX, |queue| queue[0].0);
        let start = |link: &Option<Link>| link.and_then(|link| self.served_until.get(&link).copied());
        let heads =
            self.queues.iter().map(|(link, queue)| (start(link).max(Some(self.virtual_now)), queue[0].0, *link));
        let (start, _, link) = heads.filter(|(_, arrival, _)| *arrival <= barrier).min()?;
        self.virtual_now = start?;
        self.waiting -= 1;
        let queue = self.queues.get_mut(&link)?;
        let (_, event) = queue.pop_front()?;
        if queue.is_empty() {
            self.queues.remove(&link);
        }
        Some(event)
    }

    /// Notes how long the step for an event of this link took.
    pub(super) fn took(&mut self, link: Option<Link>, time: Duration) {
        match link.filter(|_| time >= SLOW_STEP) {
            Some(link) => {
                self.served_until.retain(|_, until| *until > self.virtual_now);
                self.served_until.insert(link, self.virtual_now + time);
            }
            // Time passes for those who wait, or quick steps could starve them.
            None => self.virtual_now += time,
        }
    }
}

#[cfg(test)]
mod tests {
    use allod_network::{Channel, Exchange};

    use super::*;

    fn request(link: u64) -> NetworkEvent {
        let (link, exchange) = (Link(link), Exchange(0));
        NetworkEvent::Request { link, exchange, channel: Channel::Session, bytes: Vec::new().into() }
    }

    /// The links in the order in which they are served, if each step for link 1 takes this long.
    fn served(step: Duration) -> Vec<u64> {
        let mut turns = Turns::default();
        [1, 1, 1, 2, 2].into_iter().for_each(|link| turns.push(request(link)));
        let next = || {
            let link = link_of(&turns.pop()?)?;
            turns.took(Some(link), if link == Link(1) { step } else { Duration::ZERO });
            Some(link.0)
        };
        std::iter::from_fn(next).collect()
    }

    #[test]
    fn a_peer_whose_requests_are_slow_waits_behind_the_others() {
        assert_eq!(served(Duration::from_millis(1)), [1, 1, 1, 2, 2]);
        assert_eq!(served(Duration::from_secs(1)), [1, 2, 2, 1, 1]);
    }
}
