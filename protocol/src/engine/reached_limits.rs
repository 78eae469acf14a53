//! Remembers which of our limits were reached, for `doctor` and Today.

use std::{collections::BTreeMap, time::Duration};

use crate::model::{id::RelationshipId, limit::Limit, time::Timestamp};

/// How long a limit is reported after it was last reached.
const REPORTED_FOR: Duration = Duration::from_secs(86_400);

/// The last time that each limit was reached since the engine started.
#[derive(Debug, Default)]
pub(super) struct ReachedLimits {
    latest: BTreeMap<Limit, ReachedLimit>,
}

/// One occasion on which a limit was reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct ReachedLimit {
    pub(super) limit: Limit,
    /// Who reached it, if that was one peer.
    pub(super) peer: Option<RelationshipId>,
    pub(super) at: Timestamp,
}

impl ReachedLimits {
    /// Records an occasion in place of the earlier one of its limit.
    pub(super) fn record(&mut self, limit: Limit, peer: Option<RelationshipId>, at: Timestamp) {
        self.latest.insert(limit, ReachedLimit { limit, peer, at });
    }

    /// The limits that were reached within the last day.
    pub(super) fn recent(&self, now: Timestamp) -> impl Iterator<Item = ReachedLimit> {
        self.latest
            .values()
            .copied()
            .filter(move |reached| now.since(reached.at) < REPORTED_FOR)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_limit_is_reported_once_until_a_day_after_it_was_last_reached() {
        let first = Timestamp::from_millis(0);
        let later = first.after(REPORTED_FOR / 2);
        let mut limits = ReachedLimits::default();
        limits.record(Limit::Counter, None, first);
        limits.record(Limit::Sessions, None, first);
        limits.record(Limit::Sessions, None, later);
        let recent = |now| Vec::from_iter(limits.recent(now).map(|reached| reached.limit));

        assert_eq!(recent(later), [Limit::Counter, Limit::Sessions]);
        assert_eq!(recent(first.after(REPORTED_FOR)), [Limit::Sessions]);
        assert_eq!(recent(later.after(REPORTED_FOR)), []);
    }
}
