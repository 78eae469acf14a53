//! A token bucket on the monotonic clock, for what strangers may make us do.

use std::time::Duration;

/// How many tokens a bucket holds, and how often it gains one.
#[derive(Clone, Copy)]
pub(super) struct Rate {
    pub(super) burst: u32,
    pub(super) every: Duration,
}

/// One bucket, which begins full.
#[derive(Clone, Copy, Default)]
pub(super) struct Allowance {
    /// When it is full again.
    pub(super) full_at: Duration,
}

impl Allowance {
    /// Takes a token, and returns whether there was one.
    pub(super) fn take(&mut self, rate: Rate, running: Duration) -> bool {
        let has_one = self.has_one(rate, running);
        if has_one {
            self.full_at = self.full_at.max(running) + rate.every;
        }
        has_one
    }

    pub(super) fn has_one(self, rate: Rate, running: Duration) -> bool {
        self.full_at.max(running) + rate.every <= running + rate.every * rate.burst
    }
}
