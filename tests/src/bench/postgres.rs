//! POSTGRES: a company whose rows lie in PostgreSQL.
//!
//! The database is one server on loopback, without replicas, so a commit waits for its disk and for
//! no network.

mod actions;
mod change;
pub mod clones;
pub mod company;
mod contacts;
mod large;
mod long_work;
mod lookups;
mod starts;

use std::path::PathBuf;

use self::{company::Company, large::Large};
use super::{end_to_end::binary, measure::line};

/// The name that selects it. It takes long, so it is not among those that run by default.
pub const NAME: &str = "POSTGRES";
const USAGE: &str = "bench POSTGRES [--customers 1000..] [--keep DIRECTORY] \
    [--only change|large|long] [--daemon PROGRAM]";

/// Measures and prints. With `--keep`, the large company's database lies in that directory, where a
/// later run with as many customers finds it.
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
            ("--only", Some(part @ ("change" | "large" | "long"))) => only = Some(part),
            ("--daemon", Some(path)) => daemon = Some(PathBuf::from(path)),
            _ => return Err(USAGE.to_owned()),
        }
    }

    let daemon = daemon.ok_or("no daemon beside this program: cargo xtask bench builds one")?;
    if !allod_harness::Postgres::is_installed() {
        return Err("PostgreSQL is not installed".into());
    }

    let is_wanted = |part| only.is_none_or(|only| only == part);
    super::machine::print();
    if is_wanted("change") {
        change::measure(&Company::new(&daemon));
    }
    if only == Some("change") {
        return Ok(());
    }

    let company = Company::new(&daemon);
    if let Some(kept) = &kept {
        company.keep_in(kept);
    }
    let mut large = Large::open(&company, customers)?;
    if is_wanted("large") {
        starts::start(&mut large)?;
        lookups::measure(&mut large)?;
        actions::compare(&mut large, &Company::new(&daemon))?;
        large.say_memory("peak memory");
        starts::take_over(&mut large)?;
    }
    if is_wanted("long") {
        long_work::measure(&mut large)?;
    }
    large.close()
}

/// Prints one line of the table.
fn say(heading: &str, text: &str) {
    line(&format!("{NAME} {heading}"), "", format_args!("{text}"));
}
