//! Harnesses that test and measure the whole system from outside.
//!
//! - [`process`] runs commands of the real binary, and drives its control socket and a browser.
//! - [`real`] injects faults into real nodes: kills, power cuts, full disks, damage, wrong clocks and attacks.
//! - [`attacker`] decrypts all that it can of a stolen home or of recorded traffic.
//! - [`fuzz`] has the fuzz targets, which ordinary tests also replay.
//! - [`papers`] makes small bills and hostile PDFs.
//! - [`planted`] applies the bugs of `tests/planted`, to check that the suites catch them.
//! - [`mod@bench`] has the benchmark's workloads.
//!
//! Tests that need no real process use the simulator, [`allod_sim::World`], instead. These harnesses
//! run only on Linux. `tests/systems` has the job that runs on every system.

pub mod attacker;
pub mod bench;
pub mod fuzz;
pub mod papers;
pub mod planted;
pub mod process;
pub mod real;
