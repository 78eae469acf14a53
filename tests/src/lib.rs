//! The whole system from outside.
//!
//! [`allod_sim::world::World`] runs whole worlds of nodes: the engine of the daemon with clocks, random source, disks and a network that one seed fixes.
//! [`story`] says in whole sentences what people do in them. [`process`] types commands at the real binary and reads what it says;
//! [`real`] puts it under faults; [`mod@bench`] measures it. [`attacker`] opens what it can of what fell into its hands, and [`fuzz`] is what
//! fuzzers call.

pub mod attacker;
pub mod bench;
pub mod fuzz;
pub mod planted;
pub mod process;
pub mod real;
