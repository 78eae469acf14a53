//! SHARDS: a company whose rows lie in PostgreSQL.
//!
//! The database is one server on loopback, without replicas, so a commit waits for its disk and for
//! no network.

mod change;
pub mod clones;
pub mod company;
mod large;
mod lookups;

use std::path::PathBuf;

use super::end_to_end::binary;

/// The name that selects it. It takes long, so it is not among those that run by default.
pub const NAME: &str = "SHARDS";
const USAGE: &str =
    "bench SHARDS [--customers 1000..] [--keep DIRECTORY] [--only change|large] [--daemon PROGRAM]";

/// Measures and prints. With `--keep`, the large shard's database is saved there before it is used.
/// If it is there already, a copy of it is used.
///
/// # Errors
/// A wrong option, or the first action that failed.
pub fn run(options: &[String]) -> Result<(), String> {
    let mut customers = 100_000;
    let mut kept = None;
    let mut only = None;
    let mut daemon = binary();
    for option in options.chunks(2) {
        match (option[0].as_str(), option.get(1).map(String::as_str)) {
            ("--customers", Some(number)) => {
                customers = number
                    .parse()
                    .ok()
                    .filter(|number| *number >= 1_000)
                    .ok_or(USAGE)?;
            }
            ("--keep", Some(path)) => kept = Some(PathBuf::from(path)),
            ("--only", Some(part @ ("change" | "large"))) => only = Some(part),
            ("--daemon", Some(path)) => daemon = Some(PathBuf::from(path)),
            _ => return Err(USAGE.to_owned()),
        }
    }

    let daemon = daemon.ok_or("no daemon beside this program: cargo xtask bench builds one")?;
    if !allod_harness::Postgres::is_installed() {
        return Err("PostgreSQL is not installed".into());
    }

    let company = || company::Company::new(&daemon);
    let is_wanted = |part| only.is_none_or(|only| only == part);
    super::machine::print();
    if is_wanted("change") {
        change::measure(&company());
    }
    if is_wanted("large") {
        large::measure(&company(), customers, kept.as_deref())?;
    }
    Ok(())
}
