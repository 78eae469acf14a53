//! Limits the rate of log lines that other nodes can cause.

use std::time::Duration;

use crate::system::Instant;

/// The interval of a rate-limited line, so that it cannot fill the disk.
const INTERVAL: Duration = Duration::from_secs(60);

/// Limits a log line to once a minute, and counts the occurrences in between.
#[derive(Debug, Default)]
pub struct LogLimiter {
    logged_at: Option<Instant>,
    occurrences: u64,
}

impl LogLimiter {
    /// Counts one occurrence. If the line is due, returns the count since it was last logged.
    pub fn record_occurrence(&mut self) -> Option<u64> {
        self.record_occurrence_at(Instant::now())
    }

    fn record_occurrence_at(&mut self, now: Instant) -> Option<u64> {
        self.occurrences += 1;
        if self
            .logged_at
            .is_some_and(|logged_at| now.saturating_duration_since(logged_at) < INTERVAL)
        {
            return None;
        }
        self.logged_at = Some(now);
        Some(std::mem::take(&mut self.occurrences))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_others_cause_is_said_once_a_minute_with_how_often_it_was() {
        let mut limiter = LogLimiter::default();
        let start = Instant::now();
        assert_eq!(limiter.record_occurrence_at(start), Some(1));
        let mut rest = (0..600).filter_map(|tenth| {
            limiter.record_occurrence_at(start + Duration::from_millis(tenth * 100))
        });
        assert_eq!(rest.next(), None);
        assert_eq!(limiter.record_occurrence_at(start + INTERVAL), Some(601));
        assert_eq!(limiter.record_occurrence_at(start + INTERVAL), None);
    }
}
