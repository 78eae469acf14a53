//! Detects changes of this machine's network.
//!
//! libp2p reports new addresses only to a node that listens on all interfaces, and never reports a
//! new route or a plugged-in cable. So the system is polled, which sends no packet. That happens
//! only while something waits for the network, so an idle node never wakes for it.
//!
//! netlink would avoid the polling, but only Linux has it.

use std::{collections::VecDeque, net::IpAddr, time::Instant};

use crate::{limits, reach};

/// The addresses and routes at the last poll.
pub(super) struct NetworkWatch {
    own_addresses: Vec<IpAddr>,
    /// The source addresses of the default routes.
    default_sources: Vec<IpAddr>,
    /// The addresses that were dialled last, each with the source address of its route, if it had
    /// one.
    destinations: VecDeque<(IpAddr, Option<IpAddr>)>,
    polled_at: Instant,
    /// When a dial or a request failed last.
    failed_at: Option<Instant>,
}

impl NetworkWatch {
    pub(super) fn new(now: Instant) -> Self {
        Self {
            own_addresses: reach::dialable_own_addresses(),
            default_sources: reach::default_route_sources(),
            destinations: VecDeque::new(),
            polled_at: now,
            failed_at: None,
        }
    }

    /// Watches the route to an address too, since it need not be the default one.
    pub(super) fn track_destination(&mut self, destination: IpAddr) {
        let position = self
            .destinations
            .iter()
            .position(|(known, _)| *known == destination);
        let entry = position
            .and_then(|index| self.destinations.remove(index))
            .unwrap_or_else(|| (destination, reach::source_for(destination)));

        self.destinations.push_front(entry);
        self.destinations.truncate(limits::WATCHED_DESTINATIONS);
    }

    /// Records that a dial or a request failed, so the engine is waiting to try again.
    pub(super) fn record_failure(&mut self, now: Instant) {
        self.failed_at = Some(now);
    }

    /// Polls unless it just did, and returns whether anything has changed.
    pub(super) fn poll_for_change(&mut self, now: Instant) -> bool {
        if now < self.polled_at + limits::WATCH_INTERVAL {
            return false;
        }

        let with_current_source =
            |(destination, _): &(IpAddr, _)| (*destination, reach::source_for(*destination));
        let current = Self {
            destinations: self.destinations.iter().map(with_current_source).collect(),
            ..Self::new(now)
        };

        let has_changed = current.own_addresses != self.own_addresses
            || current.default_sources != self.default_sources
            || current.destinations != self.destinations;
        *self = Self {
            failed_at: self.failed_at,
            ..current
        };
        has_changed
    }

    /// When to poll next, if at all. `is_awaited` says whether a dial or a request is under way.
    pub(super) fn next_poll_at(&self, is_awaited: bool) -> Option<Instant> {
        let failed_lately = self
            .failed_at
            .is_some_and(|failed_at| self.polled_at < failed_at + limits::WATCH_AFTER_FAILURE);
        (is_awaited || failed_lately).then_some(self.polled_at + limits::WATCH_INTERVAL)
    }
}

#[cfg(test)]
impl NetworkWatch {
    /// A watch that last saw an address which this machine does not have.
    pub(super) fn of_another_network(looked: Instant) -> Self {
        Self {
            own_addresses: vec![[192, 0, 2, 99].into()],
            ..Self::new(looked)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_network_is_watched_only_while_something_waits_for_it() {
        let start = Instant::now();
        let mut watch = NetworkWatch::new(start);
        assert_eq!(
            [false, true].map(|is_awaited| watch.next_poll_at(is_awaited)),
            [None, Some(start + limits::WATCH_INTERVAL)]
        );

        watch.record_failure(start);
        let end = start + limits::WATCH_AFTER_FAILURE;
        watch.poll_for_change(end - limits::WATCH_INTERVAL);
        assert_eq!(watch.next_poll_at(false), Some(end));
        watch.poll_for_change(end);
        assert_eq!(watch.next_poll_at(false), None);
    }

    #[test]
    fn a_change_is_seen_at_the_next_look_and_not_before() {
        let start = Instant::now();
        let mut watch = NetworkWatch::of_another_network(start);
        assert!(!watch.poll_for_change(start));
        assert!(watch.poll_for_change(start + limits::WATCH_INTERVAL));
        watch.destinations.push_front(([127, 0, 0, 1].into(), None));
        assert!(
            watch.poll_for_change(start + 2 * limits::WATCH_INTERVAL),
            "there is a route to it by now"
        );
    }

    #[test]
    fn the_routes_of_the_latest_destinations_are_watched() {
        let mut watch = NetworkWatch::new(Instant::now());
        let numbered = |number: usize| IpAddr::from([127, 0, 1, u8::try_from(number).unwrap()]);
        for number in (0..limits::WATCHED_DESTINATIONS).chain([0, 0, limits::WATCHED_DESTINATIONS])
        {
            watch.track_destination(numbered(number));
        }

        let is_watched = |number| {
            watch
                .destinations
                .iter()
                .any(|(known, _)| *known == numbered(number))
        };
        assert_eq!(
            [0, 1, 2, limits::WATCHED_DESTINATIONS].map(is_watched),
            [true, false, true, true]
        );
    }
}
