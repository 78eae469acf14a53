//! Spreads out the backups that changes cause, so that each byte of them costs some time.

use std::{sync::Mutex, time::Duration};

use allod_protocol::model::time::Timestamp;
use allod_runtime::system::locked;

/// The longest delay that one backup causes, so that a very large home still gets one daily.
pub(super) const COST_MAX: Duration = Duration::from_secs(86_400);
/// How much unused time is allowed as a burst, which is about two of the largest backups at a
/// relay.
pub(super) const SAVED_UP: Duration = Duration::from_secs(8 * 3_600);

/// The time until which the backups so far have used up their allowance.
#[derive(Default)]
pub struct Throttle(Mutex<Timestamp>);

impl Throttle {
    /// How long the next backup must still wait. It is zero if one may start now.
    pub fn remaining(&self, now: Timestamp) -> Duration {
        locked(&self.0).since(now)
    }

    /// Delays the next backup by the `cost` of this one. Unused time is spent first.
    pub fn charge(&self, cost: Duration, now: Timestamp) {
        let mut until = locked(&self.0);
        let from = (*until).clamp(now.before(SAVED_UP), now);
        *until = from.after(cost.min(COST_MAX));
    }
}
