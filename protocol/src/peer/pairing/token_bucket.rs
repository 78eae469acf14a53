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
pub(super) struct TokenBucket {
    /// When it is full again.
    pub(super) full_at: Duration,
}

impl TokenBucket {
    /// Takes a token, and returns whether there was one.
    pub(super) fn try_take(&mut self, rate: Rate, running: Duration) -> bool {
        if !self.has_token(rate, running) {
            return false;
        }
        self.full_at = self.full_at.max(running) + rate.every;
        true
    }

    /// When an empty bucket gains its next token, on the monotonic clock.
    pub(super) fn next_token_at(self, rate: Rate) -> Duration {
        (self.full_at + rate.every).saturating_sub(rate.every * rate.burst)
    }

    /// Whether a token could be taken at the monotonic time `running`.
    fn has_token(self, rate: Rate, running: Duration) -> bool {
        // Each missing token moves `full_at` one interval into the future.
        let full_after_taking = self.full_at.max(running) + rate.every;
        full_after_taking <= running + rate.every * rate.burst
    }
}
