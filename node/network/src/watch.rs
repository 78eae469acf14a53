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
pub(super) struct Watch {
    own: Vec<IpAddr>,
    /// The source addresses of the default routes.
    out: Vec<IpAddr>,
    /// The addresses that were dialled last, each with the source address of its route, if it had
    /// one.
    destinations: VecDeque<(IpAddr, Option<IpAddr>)>,
    looked: Instant,
    /// When a dial or a request failed last.
    failed: Option<Instant>,
}

impl Watch {
    pub(super) fn new(now: Instant) -> Self {
        Self {
            own: reach::running(),
            out: reach::ways_out(),
            destinations: VecDeque::new(),
            looked: now,
            failed: None,
        }
    }

    /// Watches the route to an address too, since it need not be the default one.
    pub(super) fn dialling(&mut self, destination: IpAddr) {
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
    pub(super) fn failed(&mut self, now: Instant) {
        self.failed = Some(now);
    }

    /// Polls unless it just did, and returns whether anything has changed.
    pub(super) fn has_changed(&mut self, now: Instant) -> bool {
        if now < self.looked + limits::WATCH_INTERVAL {
            return false;
        }

        let with_current_source =
            |(destination, _): &(IpAddr, _)| (*destination, reach::source_for(*destination));
        let current = Self {
            destinations: self.destinations.iter().map(with_current_source).collect(),
            ..Self::new(now)
        };

        let has_changed = current.own != self.own
            || current.out != self.out
            || current.destinations != self.destinations;
        *self = Self {
            failed: self.failed,
            ..current
        };
        has_changed
    }

    /// When to poll next, if at all. `is_awaited` says whether a dial or a request is under way.
    pub(super) fn next_at(&self, is_awaited: bool) -> Option<Instant> {
        let failed_lately = self
            .failed
            .is_some_and(|failed_at| self.looked < failed_at + limits::WATCH_AFTER_FAILURE);
        (is_awaited || failed_lately).then_some(self.looked + limits::WATCH_INTERVAL)
    }
}

#[cfg(test)]
impl Watch {
    /// A watch that last saw an address which this machine does not have.
    pub(super) fn of_another_network(looked: Instant) -> Self {
        Self {
            own: vec![[192, 0, 2, 99].into()],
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
        let mut watch = Watch::new(start);
        assert_eq!(
            [false, true].map(|is_awaited| watch.next_at(is_awaited)),
            [None, Some(start + limits::WATCH_INTERVAL)]
        );

        watch.failed(start);
        let end = start + limits::WATCH_AFTER_FAILURE;
        watch.has_changed(end - limits::WATCH_INTERVAL);
        assert_eq!(watch.next_at(false), Some(end));
        watch.has_changed(end);
        assert_eq!(watch.next_at(false), None);
    }

    #[test]
    fn a_change_is_seen_at_the_next_look_and_not_before() {
        let start = Instant::now();
        let mut watch = Watch::of_another_network(start);
        assert!(!watch.has_changed(start));
        assert!(watch.has_changed(start + limits::WATCH_INTERVAL));
        watch.destinations.push_front(([127, 0, 0, 1].into(), None));
        assert!(
            watch.has_changed(start + 2 * limits::WATCH_INTERVAL),
            "there is a route to it by now"
        );
    }

    #[test]
    fn the_routes_of_the_latest_destinations_are_watched() {
        let mut watch = Watch::new(Instant::now());
        let numbered = |number: usize| IpAddr::from([127, 0, 1, u8::try_from(number).unwrap()]);
        for number in (0..limits::WATCHED_DESTINATIONS).chain([0, 0, limits::WATCHED_DESTINATIONS])
        {
            watch.dialling(numbered(number));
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
