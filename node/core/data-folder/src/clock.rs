//! Reads the wall clock and the monotonic clock together, for the engine.

use std::time::{Instant, SystemTime, UNIX_EPOCH};

use allod_protocol::model::time::{Now, Timestamp};
use allod_runtime::failure::{Failure, NodeRefusal};

/// Fails if the wall clock is before 1970, because TLS, libp2p and sled panic then.
///
/// # Errors
/// `NodeRefusal::ClockBefore1970`.
pub fn require_after_1970() -> Result<(), Failure> {
    if SystemTime::now() < UNIX_EPOCH {
        Err(NodeRefusal::ClockBefore1970 {}.into())
    } else {
        Ok(())
    }
}

/// The wall clock and a monotonic clock.
#[derive(Clone, Copy, Debug)]
pub struct Clock {
    began: Instant,
}

impl Clock {
    /// Starts the monotonic clock at zero.
    #[must_use]
    pub fn start() -> Self {
        Self {
            began: Instant::now(),
        }
    }

    /// Reads both clocks. A wall clock before 1970 reads as 1970, and the engine then refuses what
    /// is dated later.
    #[must_use]
    pub fn now(&self) -> Now {
        let wall = SystemTime::now()
            .duration_since(UNIX_EPOCH)
            .unwrap_or_default();
        let wall = Timestamp::from_millis(u64::try_from(wall.as_millis()).unwrap_or(u64::MAX));
        Now {
            wall,
            running: self.began.elapsed(),
        }
    }
}
