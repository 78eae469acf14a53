//! Shares the engine's thread between callers and long work: the engine's ticks, and the commands
//! that are sent [`as_long_work`](crate::handle::as_long_work).
//!
//! A screen makes dozens of calls, one after the other. If each waited for a step of long work, a
//! large company's screens would take seconds for as long as it reads its customers. So after such
//! a step, callers keep the thread until they pause, or have had their share.

use std::time::Duration;

/// The callers' share, as a multiple of the time that long work has taken.
const CALLERS_SHARE: u32 = 3;
/// The longest share, since a tick also serves the engine's timers.
const SHARE_MAX: Duration = Duration::from_millis(100);
/// Callers have paused if none has called for this long. A screen needs far less between two calls.
const PAUSE: Duration = Duration::from_millis(2);

/// Both times are on the monotonic clock.
#[derive(Default)]
pub(super) struct Turns {
    pause_at: Duration,
    share_ends_at: Duration,
}

impl Turns {
    /// Notes that a caller has got an answer.
    pub(super) fn on_answer(&mut self, now: Duration) {
        self.pause_at = now + PAUSE;
    }

    /// Notes that a batch has ended in which long work `took` so long.
    pub(super) fn on_long_work(&mut self, took: Duration, now: Duration) {
        let share = SHARE_MAX.min(took * CALLERS_SHARE);
        self.share_ends_at = self.share_ends_at.max(now + share);
    }

    /// The time until long work may go on.
    pub(super) fn long_work_in(&self, now: Duration) -> Duration {
        self.pause_at.min(self.share_ends_at).saturating_sub(now)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MILLISECOND: Duration = Duration::from_millis(1);

    #[test]
    fn long_work_waits_only_while_callers_go_on_and_never_beyond_their_share() {
        for (took, share) in [(10, 30), (1_000, 100)] {
            let start = Duration::from_secs(5);
            let mut turns = Turns::default();
            turns.on_long_work(took * MILLISECOND, start);
            assert_eq!(turns.long_work_in(start), Duration::ZERO, "nobody calls");

            for elapsed in 0..=share {
                let now = start + elapsed * MILLISECOND;
                turns.on_answer(now);
                assert_eq!(turns.long_work_in(now).is_zero(), elapsed == share);
                assert_eq!(turns.long_work_in(now + PAUSE), Duration::ZERO);
            }
        }
    }
}
