//! What a job may use, and why it was stopped. This is the only part of the sandbox that
//! WebAssembly has.

use serde::{Deserialize, Serialize};

/// One mebibyte, in bytes.
pub const MIB: u64 = 1024 * 1024;

/// The resources that a job may use for one file.
#[derive(Clone, Copy, Debug)]
pub struct Limits {
    /// The child's memory. On Linux that is its address space, of which the program itself takes up
    /// to 200 MiB.
    pub memory_bytes: Allowance,
    /// The processor time. It must suffice for an unoptimised build on a slow machine.
    pub processor_seconds: Allowance,
    /// The total size of all frames.
    pub output_bytes: Allowance,
    /// The most simultaneous children. Further files wait. Each job counts its own, so one may run
    /// while another is open.
    pub children: usize,
}

/// An amount that grows with the size of the file.
#[derive(Clone, Copy, Debug)]
pub struct Allowance {
    /// The amount for an empty file.
    pub base: u64,
    /// What each MiB of the file adds.
    pub per_mib: u64,
    /// The amount never exceeds this.
    pub max: u64,
}

impl Allowance {
    /// The same amount for every file.
    #[must_use]
    pub const fn fixed(amount: u64) -> Self {
        Self {
            base: amount,
            per_mib: 0,
            max: amount,
        }
    }

    /// The amount for a file of this size.
    #[must_use]
    pub fn for_size(self, size_bytes: u64) -> u64 {
        let more = u128::from(self.per_mib) * u128::from(size_bytes) / u128::from(MIB);
        self.base
            .saturating_add(u64::try_from(more).unwrap_or(u64::MAX))
            .min(self.max)
    }
}

/// Why reading a file was aborted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Stopped {
    /// The child exceeded its limit of memory.
    Memory,
    /// The child took too long, or was stuck.
    Time,
    /// The output exceeded its limit.
    Output,
    /// The child ended early, or sent invalid data.
    Crashed,
    /// The system would not start or confine a child. This is no fault of the file.
    NotStarted,
}

impl Stopped {
    /// The name by which a message selects its sentence.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Memory => "memory",
            Self::Time => "time",
            Self::Output => "output",
            Self::Crashed => "crashed",
            Self::NotStarted => "not-started",
        }
    }
}
