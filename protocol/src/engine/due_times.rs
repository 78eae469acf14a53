//! When the engine next looks in the store for work that time alone makes due.

use std::time::Duration;

use crate::{exchanges::rekey, model::time::Timestamp};

/// The timers of stored deadlines, checkouts and key changes. Their work has no other state in
/// memory.
#[derive(Debug)]
pub(super) struct DueTimes {
    /// No stored deadline is earlier than this. `None` if there are none.
    deadline: Option<Timestamp>,
    /// When to check for due key changes and send delayed use reports, on the monotonic clock.
    rekey_check: Duration,
    /// When the first checkout is given up whose parcel code she may not have got.
    order: Option<Timestamp>,
}

impl DueTimes {
    /// The timers at a start. The deadlines are read at once, since some may have passed.
    pub(super) fn new(running: Duration) -> Self {
        Self {
            deadline: Some(Timestamp::from_millis(0)),
            rekey_check: running + rekey::CHECK_INTERVAL,
            order: None,
        }
    }

    /// Records that a step has stored a deadline.
    pub(super) fn add_deadline(&mut self, at: Timestamp) {
        self.deadline = Some(self.deadline.map_or(at, |earliest| earliest.min(at)));
    }

    /// Records that the due deadlines were met. `next` is the earliest that the store still has.
    pub(super) fn on_deadlines_met(&mut self, next: Option<Timestamp>) {
        self.deadline = next;
    }

    /// Records a check for key changes, and schedules the next.
    pub(super) fn on_rekey_checked(&mut self, running: Duration) {
        self.rekey_check = running + rekey::CHECK_INTERVAL;
    }

    /// Records until when she can get the parcel code of a checkout.
    pub(super) fn add_order(&mut self, at: Timestamp) {
        self.order = Some(self.order.map_or(at, |earliest| earliest.min(at)));
    }

    /// Records that all checkouts are being looked at. Those that still wait are added again.
    pub(super) fn on_orders_checked(&mut self) {
        self.order = None;
    }

    pub(super) fn next_order(&self) -> Option<Timestamp> {
        self.order
    }

    pub(super) fn next_deadline(&self) -> Option<Timestamp> {
        self.deadline
    }

    pub(super) fn next_rekey_check(&self) -> Duration {
        self.rekey_check
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_new_deadline_never_postpones_an_earlier_one() {
        let at = Timestamp::from_millis;
        let mut times = DueTimes::new(Duration::ZERO);
        times.add_deadline(at(20));
        assert_eq!(times.next_deadline(), Some(at(0)));

        times.on_deadlines_met(None);
        for millis in [20, 10, 30] {
            times.add_deadline(at(millis));
        }
        assert_eq!(times.next_deadline(), Some(at(10)));
    }
}
