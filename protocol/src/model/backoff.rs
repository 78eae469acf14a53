//! The waits between attempts that keep failing.

use std::time::Duration;

/// A wait that doubles with each failure, up to a limit. It has no clock and no jitter.
#[derive(Clone, Copy, Debug)]
pub struct Backoff {
    /// The wait after the first failure.
    pub first: Duration,
    /// The longest wait.
    pub max: Duration,
}

impl Backoff {
    /// A wait that doubles from `first` up to `max`.
    #[must_use]
    pub const fn new(first: Duration, max: Duration) -> Self {
        Self { first, max }
    }

    /// The wait after a failure that follows so many others in a row.
    #[must_use]
    pub fn wait(self, earlier_failures: u32) -> Duration {
        let factor = 2_u32.saturating_pow(earlier_failures);
        self.first.saturating_mul(factor).min(self.max)
    }

    /// The wait that follows `previous`, which is zero before the first failure.
    #[must_use]
    pub fn next(self, previous: Duration) -> Duration {
        previous.saturating_mul(2).max(self.first).min(self.max)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_wait_doubles_and_then_stays_at_its_limit() {
        let backoff = Backoff::new(Duration::from_secs(5), Duration::from_mins(1));
        let mut previous = Duration::ZERO;
        for (failures, seconds) in (0..).zip([5, 10, 20, 40, 60, 60]) {
            previous = backoff.next(previous);
            assert_eq!(previous, Duration::from_secs(seconds));
            assert_eq!(backoff.wait(failures), previous);
        }
        assert_eq!(backoff.wait(u32::MAX), backoff.max);
    }
}
