//! Whether a shard's writer has all that the company shares.
//!
//! This is a second lease. A writer serves only for [`CURRENT_FOR`] from the beginning of a poll
//! whose shared rows it has adopted. So a key that was removed is dead everywhere after that time,
//! also on a node that was frozen.

use std::time::Duration;

use super::Shard;
use crate::postgres::dual_instant::DualInstant;

/// A writer polls every second, so this allows for one poll that is late and one that fails.
pub const CURRENT_FOR: Duration = Duration::from_secs(3);

/// One poll of the shared rows' versions.
#[derive(Clone, Copy, Debug)]
pub struct CompanyPoll {
    /// The [`crate::postgres::ShardRow::company_version`] that it found.
    pub version: i64,
    pub(super) began: DualInstant,
}

impl CompanyPoll {
    /// The time since it began.
    #[must_use]
    pub fn age(&self) -> Duration {
        self.began.elapsed()
    }
}

impl Shard {
    /// The last poll that the database answered. It does not wait.
    #[must_use]
    pub fn last_poll(&self) -> Option<CompanyPoll> {
        self.status().last_poll
    }

    /// Records that this writer has adopted all that a poll found, and announces that to the
    /// others. It does not wait.
    pub fn mark_adopted(&self, poll: CompanyPoll) {
        self.status().adopted = Some(poll);
        self.update_notice(|notice| notice.company_version = poll.version);
    }

    /// Whether this writer has adopted the company's shared rows within [`CURRENT_FOR`]. Only then
    /// may it accept an API key or talk to a customer. It does not wait.
    #[must_use]
    pub fn is_current(&self) -> bool {
        self.status()
            .adopted
            .is_some_and(|poll| poll.age() < CURRENT_FOR)
    }
}
