//! The benchmark, which reports the speed of what people wait for as ratios that another machine
//! can reproduce.
//!
//! The workloads are W1 reading a lent value, W2 delivering a change, W3 revoking, W5 import, W6
//! idle memory, W7 start, W8 lending a column, W9 bytes on the wire and on disk, and W10 the
//! binary's size. The timed ones run below the control API, through the daemon's engine and store,
//! in its order of steps. Each prints its figure and its floor ([`measure`]). [`table`] runs the
//! few that `docs/BENCHMARKS.md` shows.

pub mod bank;
pub mod binary_size;
pub mod change;
pub mod column;
pub mod customers;
pub mod end_to_end;
pub mod fixtures;
pub mod flood;
pub mod health;
pub mod import;
pub mod machine;
pub mod mail;
pub mod measure;
pub mod memory;
pub mod memory_pair;
pub mod mirror;
pub mod node;
pub mod page;
pub mod postgres;
pub mod read;
pub mod relay;
pub mod revoke;
pub mod start;
pub mod storage_and_traffic;
pub mod table;
pub mod tariffs;
pub mod tcp_pair;
pub mod through_relay;
pub mod unlock;

use allod_store::EngineName;

/// Both engines of the daemon.
pub const ENGINES: [EngineName; 2] = [EngineName::Sled, EngineName::Redb];

/// A workload's name, and what runs it.
type Workload = (&'static str, fn());

/// All of them, quick ones first: long imports use up the disk's allowance, and what follows would
/// be measured on a slow disk.
const WORKLOADS: [Workload; 15] = [
    ("W9", storage_and_traffic::run),
    ("W10", binary_size::run),
    ("TARIFFS", tariffs::run),
    ("W1", read::run),
    ("W3", revoke::run),
    ("W2", change::run),
    ("E2E", end_to_end::run),
    ("REACH", through_relay::run),
    ("W8", column::run),
    ("W6", memory::run),
    ("W5", import::run),
    ("BANK", bank::run),
    ("W7", start::run),
    ("PAGE", page::run),
    ("FLOOD", flood::run),
];

/// Runs the named workloads.
///
/// # Errors
/// The first unknown name.
pub fn run(names: &[String]) -> Result<(), String> {
    if let Some(stranger) = names
        .iter()
        .find(|name| !WORKLOADS.iter().any(|(known, _)| known == name))
    {
        let known: Vec<&str> = WORKLOADS.iter().map(|(name, _)| *name).collect();
        return Err(format!(
            "no workload is called {stranger}: there are {}",
            known.join(", ") + ", and CUSTOMERS, POSTGRES, HEALTH, MAIL, RELAY and MAILBOXES alone"
        ));
    }

    machine::print();
    for (name, workload) in WORKLOADS {
        if names.iter().any(|wanted| wanted == name) {
            workload();
        }
    }
    Ok(())
}

/// The key of a row that floors write, in a table that the protocol does not use.
pub fn floor_key(number: u64) -> Vec<u8> {
    [b"~".as_slice(), &number.to_be_bytes(), &[0; 8]].concat()
}
