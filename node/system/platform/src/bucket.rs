//! A token bucket with a burst size and a refill rate.

use web_time::Instant;

/// How many tokens a bucket holds, and how fast they come back.
#[derive(Clone, Copy, Debug)]
pub struct Rate {
    /// The tokens in a full bucket.
    pub burst: u32,
    /// The tokens that are added each second.
    pub per_second: u32,
}

/// A token bucket. It has no timer, and refills whenever it is used.
#[derive(Debug)]
pub struct Bucket {
    rate: Rate,
    tokens: f64,
    refilled_at: Instant,
    refusals: u32,
}

impl Bucket {
    /// A bucket with all its tokens.
    #[must_use]
    pub fn full(rate: Rate, now: Instant) -> Self {
        Self {
            rate,
            tokens: rate.burst.into(),
            refilled_at: now,
            refusals: 0,
        }
    }

    fn refill(&mut self, now: Instant) {
        let elapsed = now.saturating_duration_since(self.refilled_at);
        self.refilled_at = self.refilled_at.max(now);
        let burst = f64::from(self.rate.burst);
        let added = elapsed.as_secs_f64() * f64::from(self.rate.per_second);
        self.tokens = (self.tokens + added).min(burst);
        if self.tokens >= burst {
            self.refusals = 0;
        }
    }

    /// Takes a token. If there is none, it counts the refusal.
    pub fn try_take(&mut self, now: Instant) -> bool {
        self.refill(now);
        if self.tokens < 1.0 {
            self.refusals = self.refusals.saturating_add(1);
            return false;
        }
        self.tokens -= 1.0;
        true
    }

    /// The number of refusals since the bucket was last full.
    pub const fn refusals(&self) -> u32 {
        self.refusals
    }

    /// Puts one token back.
    pub fn refund(&mut self) {
        self.tokens = (self.tokens + 1.0).min(f64::from(self.rate.burst));
    }

    /// Takes tokens even if that leaves a debt. The debt never exceeds one penalty.
    pub fn penalize(&mut self, tokens: u32, now: Instant) {
        self.refill(now);
        let tokens = f64::from(tokens);
        self.tokens = (self.tokens - tokens).max(1.0 - tokens);
    }

    /// How many tokens are missing from a full bucket.
    pub fn missing_tokens(&mut self, now: Instant) -> f64 {
        self.refill(now);
        f64::from(self.rate.burst) - self.tokens
    }

    /// Whether the bucket has all its tokens at `now`.
    pub fn is_full(&mut self, now: Instant) -> bool {
        self.missing_tokens(now) <= 0.0
    }

    /// The tokens at the last refill.
    pub const fn tokens(&self) -> f64 {
        self.tokens
    }

    /// Resets the count of refusals.
    pub fn reset_refusals(&mut self) {
        self.refusals = 0;
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    #[test]
    fn a_burst_is_served_the_next_is_refused_and_time_refills_it() {
        let start = Instant::now();
        let mut bucket = Bucket::full(
            Rate {
                burst: 3,
                per_second: 2,
            },
            start,
        );
        assert_eq!(
            [(); 5].map(|()| bucket.try_take(start)),
            [true, true, true, false, false]
        );
        assert_eq!(bucket.refusals(), 2);

        let later = start + Duration::from_millis(1100);
        assert_eq!(
            [(); 3].map(|()| bucket.try_take(later)),
            [true, true, false]
        );
        assert_eq!(bucket.refusals(), 3);

        let much_later = start + Duration::from_secs(3600);
        assert_eq!(
            [(); 4].map(|()| bucket.try_take(much_later)),
            [true, true, true, false],
            "never more than a burst"
        );
        assert_eq!(
            bucket.refusals(),
            1,
            "a bucket that was full again has a clean record"
        );
    }

    #[test]
    fn a_clock_that_steps_back_mints_nothing() {
        let start = Instant::now() + Duration::from_secs(10);
        let mut bucket = Bucket::full(
            Rate {
                burst: 1,
                per_second: 1000,
            },
            start,
        );
        assert!(bucket.try_take(start));
        assert!(!bucket.try_take(start - Duration::from_secs(5)));
    }
}
