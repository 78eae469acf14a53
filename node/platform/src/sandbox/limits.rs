//! The limits of each job, and those that hold for all children.

use std::time::Duration;

pub const MIB: u64 = 1024 * 1024;

/// How often the node checks a silent child.
pub(super) const TICK: Duration = Duration::from_millis(250);
/// A child never waits for anything but the node. One that gets no processor time for this long is stuck.
pub(super) const STANDSTILL_MAX: Duration = Duration::from_secs(15);
/// The node waits this many times a child's limit of processor time, since the machine may be busy.
pub(super) const WALL_FACTOR: u32 = 10;
/// The kernel ends a child after this much processor time, even while the node is not watching.
pub(super) const PROCESSOR_MAX_SECONDS: u64 = 3_600;
/// The largest part of a file that a child gets at once.
pub(super) const BLOCK_MAX_BYTES: u32 = 512 * 1024;

/// The resources that a job may use for one file.
#[derive(Clone, Copy, Debug)]
pub struct Limits {
    /// The child's memory. On Linux that is its address space, of which the program itself takes up to 200 MiB.
    pub memory_bytes: Allowance,
    /// The processor time. It must suffice for an unoptimised build on a slow machine.
    pub processor_seconds: Allowance,
    /// The total size of all frames.
    pub output_bytes: Allowance,
    /// The most simultaneous children. Further files wait. Each job counts its own, so one may run while another is
    /// open.
    pub children: usize,
}

/// An amount that grows with the size of the file.
#[derive(Clone, Copy, Debug)]
pub struct Allowance {
    pub base: u64,
    /// What each MiB of the file adds.
    pub per_mib: u64,
    pub most: u64,
}

impl Allowance {
    /// The same amount for every file.
    #[must_use]
    pub const fn fixed(amount: u64) -> Self {
        Self { base: amount, per_mib: 0, most: amount }
    }

    /// The amount for a file of this size.
    #[must_use]
    pub fn of(self, size_bytes: u64) -> u64 {
        let more = u128::from(self.per_mib) * u128::from(size_bytes) / u128::from(MIB);
        self.base.saturating_add(u64::try_from(more).unwrap_or(u64::MAX)).min(self.most)
    }
}
