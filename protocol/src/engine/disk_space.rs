//! How much space the driver has reported on the disk, and what peers may still write there.
//!
//! `Enough <-> Low <-> Full`. On a low disk the remaining space is kept for our own writes, so that
//! no peer can fill it and block our revocations. On a full disk it is kept for revocations alone.

use crate::model::limits::{ALL_QUOTAS_BYTES, QUOTA_BYTES, QUOTA_RESERVED_BYTES};

/// The state of the disk, and the quota that all peers share while it is low. The engine assumes
/// enough space until the driver reports otherwise.
#[derive(Debug, Default)]
pub(super) struct DiskSpace {
    level: Level,
    /// The bytes that all peers' entries have written since the disk became low.
    quotas_used_bytes: u64,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
enum Level {
    #[default]
    Enough,
    Low,
    Full,
}

impl DiskSpace {
    /// Records whether the disk is nearly full. Once it is not, the shared quota starts over.
    pub(super) fn set_low(&mut self, is_low: bool) {
        if is_low {
            self.level = self.level.max(Level::Low);
        } else {
            *self = Self::default();
        }
    }

    /// Records whether the disk is full. One that was full stays low until [`Self::set_low`] says
    /// otherwise.
    pub(super) fn set_full(&mut self, is_full: bool) {
        self.level = if is_full {
            Level::Full
        } else {
            self.level.min(Level::Low)
        };
    }

    /// Charges the shared quota for a message that took its sender's use from `before_bytes` to
    /// `after_bytes`. One small entry can write far more than a peer's quota, and that excess must
    /// not use up the quotas of the others.
    pub(super) fn charge_quota(&mut self, before_bytes: u64, after_bytes: u64) {
        self.quotas_used_bytes += after_bytes.min(QUOTA_BYTES).saturating_sub(before_bytes);
    }

    /// How many bytes one peer's entries may write in all while the disk is low. Once all peers
    /// together have used their allowance, each keeps only a small reserve.
    pub(super) fn peer_quota_bytes(&self) -> u64 {
        if self.quotas_used_bytes < ALL_QUOTAS_BYTES {
            QUOTA_BYTES
        } else {
            QUOTA_RESERVED_BYTES
        }
    }

    /// Whether the disk is nearly full or full, so that peers have quotas and strangers must wait.
    pub(super) fn is_low(&self) -> bool {
        self.level >= Level::Low
    }

    /// Whether the disk is full, so that our own commands may add no data.
    pub(super) fn is_full(&self) -> bool {
        self.level == Level::Full
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_disk_that_is_no_longer_full_is_still_low() {
        let mut disk = DiskSpace::default();
        disk.set_low(true);
        disk.set_full(true);
        assert!(disk.is_low() && disk.is_full());

        disk.set_full(false);
        assert_eq!(disk.level, Level::Low);
    }

    #[test]
    fn the_two_reports_of_one_measurement_may_come_in_either_order() {
        let mut disk = DiskSpace::default();
        disk.set_full(true);
        disk.set_low(true);
        assert_eq!(disk.level, Level::Full);

        disk.set_low(false);
        disk.set_full(false);
        assert_eq!(disk.level, Level::Enough);
    }

    #[test]
    fn a_crowd_leaves_each_peer_its_reserve_until_there_is_space_again() {
        let mut disk = DiskSpace::default();
        disk.set_low(true);
        for _ in 0..ALL_QUOTAS_BYTES / QUOTA_BYTES {
            assert_eq!(disk.peer_quota_bytes(), QUOTA_BYTES);
            disk.charge_quota(0, QUOTA_BYTES);
        }
        assert_eq!(disk.peer_quota_bytes(), QUOTA_RESERVED_BYTES);

        disk.set_low(false);
        disk.set_low(true);
        assert_eq!(disk.peer_quota_bytes(), QUOTA_BYTES);
    }

    #[test]
    fn one_peer_is_charged_no_more_than_its_own_quota() {
        let mut disk = DiskSpace::default();
        disk.set_low(true);
        disk.charge_quota(0, 100);
        disk.charge_quota(100, ALL_QUOTAS_BYTES);
        disk.charge_quota(ALL_QUOTAS_BYTES, 2 * ALL_QUOTAS_BYTES);
        assert_eq!(disk.quotas_used_bytes, QUOTA_BYTES);
    }
}
