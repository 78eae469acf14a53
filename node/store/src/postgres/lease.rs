//! Lets a node's lease follow its shard.

use std::time::Duration;

use allod_core::lease::{Ended, LeasedShard};

use super::shard::{Pace, Shard};

impl LeasedShard for Shard {
    fn lease_length(&self) -> Duration {
        Pace::default().lease
    }

    fn number(&self) -> u8 {
        self.number()
    }

    fn is_writer(&self) -> bool {
        self.is_writer()
    }

    fn holds_lease(&self) -> bool {
        self.holds_lease()
    }

    fn is_current(&self) -> bool {
        self.is_current()
    }

    fn unconfirmed_for(&self) -> Option<Duration> {
        self.unconfirmed_for()
    }

    fn ended(&self) -> Option<Ended> {
        self.ended()
    }

    fn confirm_lease(&self) -> Result<(), Ended> {
        self.confirm_lease()
    }

    fn release(&self) {
        self.release();
    }
}
