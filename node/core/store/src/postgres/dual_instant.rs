//! A moment on both clocks, for leases that must expire even while the machine sleeps.

use std::time::{Duration, Instant, SystemTime};

/// A reading of the monotonic clock and of the wall clock. The first may stand still while a
/// machine sleeps, and the second may be set back.
#[derive(Clone, Copy, Debug)]
pub(super) struct DualInstant {
    monotonic: Instant,
    wall: SystemTime,
}

impl DualInstant {
    pub(super) fn now() -> Self {
        Self {
            monotonic: Instant::now(),
            wall: SystemTime::now(),
        }
    }

    /// The longer of the times that the two clocks have measured since.
    pub(super) fn elapsed(self) -> Duration {
        let monotonic = self.monotonic.elapsed();
        monotonic.max(self.wall.elapsed().unwrap_or_default())
    }
}
