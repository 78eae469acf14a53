//! Harnesses that test and measure the whole system from outside. They build on [`allod_harness`].
//!
//! - [`real`] injects faults into real nodes: kills, power cuts, full disks, damage, wrong clocks
//!   and attacks.
//! - [`stolen_home`] hands a real home to the simulator's attacker.
//! - [`sample_bills`] makes small bills and hostile PDFs.
//! - [`mod@bench`] has the benchmark's workloads.
//!
//! Tests that need no real process use the simulator, [`allod_sim::World`], instead. These
//! harnesses run only on Linux. `tests/systems` has the job that runs on every system.

pub mod bench;
pub mod real;
pub mod sample_bills;
pub mod stolen_home;
