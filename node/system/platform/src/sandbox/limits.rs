//! The limits that hold for all children.

use std::time::Duration;

/// How often the node checks a silent child.
pub(super) const TICK: Duration = Duration::from_millis(250);
/// A child never waits for anything but the node. One that gets no processor time for this long is
/// stuck.
pub(super) const STANDSTILL_MAX: Duration = Duration::from_secs(15);
/// The node waits this many times a child's limit of processor time, since the machine may be busy.
pub(super) const WALL_FACTOR: u32 = 10;
/// The kernel ends a child after this much processor time, even while the node is not watching.
pub(super) const PROCESSOR_MAX_SECONDS: u64 = 3_600;
/// The largest part of a file that a child gets at once.
pub(super) const BLOCK_MAX_BYTES: u32 = 512 * 1024;
