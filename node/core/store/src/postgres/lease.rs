//! Lets a node's lease follow its shard.

use std::time::Duration;

use allod_runtime::lease::{LeasedShard, ShardEnd};

use super::shard::{LeaseTiming, Shard};

impl LeasedShard for Shard {
    fn lease_length(&self) -> Duration {
        LeaseTiming::default().lease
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

    fn unconfirmed_for(&self) -> Option<Duration> {
        self.unconfirmed_for()
    }

    fn end_reason(&self) -> Option<ShardEnd> {
        self.end_reason()
    }

    fn confirm_lease(&self) -> Result<(), ShardEnd> {
        self.confirm_lease()
    }

    fn release(&self) {
        self.release();
    }
}
