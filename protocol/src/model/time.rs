//! Timestamps and clock readings, which the caller passes in since this crate reads no clock.
//!
//! Times that are stored, signed or compared between nodes are milliseconds since 1970 (UTC). Every
//! step gets a reading of the wall clock and of the monotonic clock. A restart resets the latter,
//! so nothing stored depends on it.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::model::value::{Moment, Scalar, Value};

/// Milliseconds since 1970-01-01T00:00:00Z.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, Default,
)]
pub struct Timestamp(u64);

impl From<Timestamp> for Value {
    /// A peer can put any date on its entries, and one that is out of range becomes the start
    /// of 1970.
    fn from(at: Timestamp) -> Self {
        let micros = i64::try_from(at.as_millis())
            .ok()
            .and_then(|millis| millis.checked_mul(1_000));
        let moment = micros
            .and_then(Moment::from_micros)
            .or(Moment::from_micros(0));
        Self::Scalar(Scalar::Instant(moment.expect("1970 is a moment")))
    }
}

impl Timestamp {
    /// A time that never comes.
    pub const NEVER: Self = Self(u64::MAX);

    /// A time from its milliseconds since 1970.
    #[must_use]
    pub const fn from_millis(millis: u64) -> Self {
        Self(millis)
    }

    /// This time as milliseconds since 1970.
    #[must_use]
    pub const fn as_millis(self) -> u64 {
        self.0
    }

    /// Adds `span`, saturating at [`Timestamp::NEVER`].
    #[must_use]
    pub fn after(self, span: Duration) -> Self {
        let millis = u64::try_from(span.as_millis()).unwrap_or(u64::MAX);
        Self(self.0.saturating_add(millis))
    }

    /// Subtracts `span`, saturating at 1970.
    #[must_use]
    pub fn before(self, span: Duration) -> Self {
        let millis = u64::try_from(span.as_millis()).unwrap_or(u64::MAX);
        Self(self.0.saturating_sub(millis))
    }

    /// How long after `earlier` this is; zero if it is not.
    #[must_use]
    pub fn since(self, earlier: Self) -> Duration {
        Duration::from_millis(self.0.saturating_sub(earlier.0))
    }

    /// The UTC day that is `months` calendar months later, in days since 1970. The date is clamped
    /// to that month's end.
    #[must_use]
    pub(crate) fn day_after_months(self, months: u8) -> u64 {
        crate::model::value::months_later(self.day(), months)
    }

    /// The UTC day, in days since 1970.
    #[must_use]
    pub const fn day(self) -> u64 {
        self.0 / 86_400_000
    }
}

/// Both clocks of the machine at one moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Now {
    /// The wall clock, which may jump or be wrong.
    pub wall: Timestamp,
    /// Monotonic time since the process started.
    pub running: Duration,
}
