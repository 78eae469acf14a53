//! Whether a shard's writer has all that the company shares.
//!
//! This is a second lease. A writer serves only for [`CURRENT_FOR`] from the beginning of a look
//! whose shared rows it has adopted. So a key that was removed is dead everywhere after that time,
//! also on a node that was frozen.

use std::time::{Duration, Instant, SystemTime};

use super::Shard;

/// A writer looks every second, so this allows for one look that is late and one that fails.
pub const CURRENT_FOR: Duration = Duration::from_secs(3);

/// One look at the shared rows' versions.
#[derive(Clone, Copy, Debug)]
pub struct Look {
    /// The [`crate::postgres::ShardRow::company_version`] that it found.
    pub version: i64,
    /// The monotonic clock may stand still while a machine sleeps.
    pub(super) began: (Instant, SystemTime),
}

impl Look {
    /// The time since it began.
    #[must_use]
    pub fn age(&self) -> Duration {
        self.began
            .0
            .elapsed()
            .max(self.began.1.elapsed().unwrap_or_default())
    }
}

impl Shard {
    /// The last look that the database answered. It does not wait.
    #[must_use]
    pub fn last_look(&self) -> Option<Look> {
        self.known().last_look
    }

    /// Notes that this writer has adopted all that a look found, and tells the others. It does not
    /// wait.
    pub fn caught_up(&self, look: Look) {
        self.known().adopted = Some(look);
        self.tell(|notice| notice.company_version = look.version);
    }

    /// Whether this writer may let in a key or speak to a customer, as far as the shared rows go.
    /// It does not wait.
    #[must_use]
    pub fn is_current(&self) -> bool {
        self.known()
            .adopted
            .is_some_and(|look| look.age() < CURRENT_FOR)
    }
}
