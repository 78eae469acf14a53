//! The benchmark's table: the ten rows that users feel, from one run on the default engine.

use allod_store::EngineName;
use allod_text::time_text;

use super::{
    bank, change, customers,
    end_to_end::{self, binary},
    machine, mail,
    measure::{Comparison, Seconds, verdict},
    page, through_relay, unlock,
};

/// Each customer really pairs, so the 10,000 of the workload CUSTOMERS would double the run's time.
const CUSTOMERS: usize = 2_000;

/// What a row should not exceed.
enum Goal {
    None,
    Ratio(f64),
    Seconds(f64),
}

/// One row, as its cells read.
struct Row {
    what: String,
    measured: String,
    floor: String,
    ratio: f64,
    /// Each goal's text, the measured number and the most that it may be.
    goals: Vec<(String, f64, f64)>,
}

impl Row {
    /// A time beside that of its floor.
    fn timed(what: &str, floor: &str, times: Comparison, goal: Goal) -> Self {
        let goals = match goal {
            Goal::None => Vec::new(),
            Goal::Ratio(most) => vec![(format!("ratio {most}"), times.ratio, most)],
            Goal::Seconds(most) => vec![(Seconds(most).to_string(), times.figure, most)],
        };
        Self {
            what: what.to_owned(),
            measured: Seconds(times.figure).to_string(),
            floor: format!("{floor}: {}", Seconds(times.floor)),
            ratio: times.ratio,
            goals,
        }
    }

    /// Adds the peak memory and its goal.
    fn with_memory(mut self, mib: f64, most: f64) -> Self {
        self.measured = format!("{}, {mib:.0} MiB", self.measured);
        self.goals.push((format!("{most} MiB"), mib, most));
        self
    }

    fn markdown(&self) -> String {
        let goals = self.goals.iter().map(|(text, measured, most)| {
            let reached = verdict(&[(*measured, *most)]);
            format!("{text}: {reached}")
        });
        let goals = goals.collect::<Vec<_>>().join("; ");
        let digits = if self.ratio < 10.0 { 2 } else { 0 };
        format!(
            "| {} | {} | {} | {:.digits$} | {goals} |",
            self.what, self.measured, self.floor, self.ratio
        )
    }
}

/// Runs the workloads, which print their own lines, and then prints the table as Markdown.
///
/// # Errors
/// If there is no daemon to run, or a customer's action fails.
pub fn run() -> Result<(), String> {
    let binary = binary().ok_or("no daemon beside this program: cargo xtask bench builds one")?;
    let engine = EngineName::default();
    let day = time_text::format_sortable(time_text::now());
    let heading = format!("Measured on {}: {}.", &day[..10], machine::describe());
    machine::print();

    // It starts first, so that a missing tool does not end the run at its last row.
    let mail_server = mail::start_server();

    // The quick ones come first, since long imports use up the disk's allowance.
    let changed = change::measure(&change::lent(), engine);
    let relay = through_relay::measure(engine, &binary);
    let rest = end_to_end::rest(engine.as_str(), &binary);
    let (import, import_mib) = bank::measure(&binary, engine, bank::SIZES[0]);
    let home = page::measure(&binary);
    let (customer, shop_mib) = customers::measure(&binary, CUSTOMERS)?;
    mail::fill(&mail_server, mail::MAILS);
    let mail_account = mail::measure(&mail_server, engine, mail::MAILS);

    let slowest = format!(
        "The slowest of {} screens there, `{}`",
        home.screen_count, home.slowest_name
    );
    let rows = [
        Row::timed(
            "A change, until the company has it",
            "two commits and a message",
            changed,
            Goal::None,
        ),
        Row::timed(
            "A change through a relay, until it is confirmed",
            "two commits and two posts",
            relay.change,
            Goal::Ratio(through_relay::GOAL_RATIO),
        ),
        Row::timed(
            "Taking back through a relay, until it is confirmed",
            "two commits and two posts",
            relay.revocation,
            Goal::None,
        ),
        Row::timed(
            "Importing 100,000 bank rows",
            "SQLite",
            import,
            Goal::Ratio(bank::GOAL_RATIO),
        )
        .with_memory(import_mib, bank::GOAL_MIB),
        Row::timed(
            "The first reading of 20,000 mails",
            "mbsync",
            mail_account,
            Goal::Ratio(mail::GOAL_RATIO),
        ),
        Row::timed(
            "Starting a large home, until the first search",
            "an empty home",
            home.start,
            Goal::Seconds(unlock::GOAL_SECONDS),
        )
        .with_memory(home.start_mib, unlock::GOAL_MIB),
        Row::timed(
            "Today in that home",
            "an empty page",
            home.today,
            Goal::Seconds(page::GOAL_SECONDS),
        ),
        Row::timed(
            &slowest,
            "an empty page",
            home.slowest,
            Goal::Seconds(page::GOAL_SECONDS),
        ),
        Row::timed(
            "A new customer of a shop that has 2,000, in processor time",
            "a shop that has 50",
            customer,
            Goal::Ratio(customers::GOAL_RATIO),
        )
        .with_memory(shop_mib, customers::GOAL_MIB),
        memory_row(rest),
    ];

    println!("\n{heading}\n");
    println!("| | measured | floor or peer | ratio | goal |\n|---|---|---|---|---|");
    for row in rows {
        println!("{}", row.markdown());
    }
    Ok(())
}

fn memory_row(mib: Comparison) -> Row {
    let most = end_to_end::GOAL_REST_MIB;
    Row {
        what: "A node's own memory at rest, with 1,000 records and ten companies".to_owned(),
        measured: format!("{:.1} MiB", mib.figure),
        floor: format!("an empty home: {:.1} MiB", mib.floor),
        ratio: mib.ratio,
        goals: vec![(format!("{most} MiB"), mib.figure, most)],
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_row_judges_each_of_its_goals_alone() {
        let times = Comparison::new(3.0, 1.0);
        let row = Row::timed("Import", "SQLite", times, Goal::Ratio(3.5)).with_memory(151.0, 150.0);
        assert_eq!(
            row.markdown(),
            "| Import | 3.00 s, 151 MiB | SQLite: 1.00 s | 3.00 | ratio 3.5: met; 150 MiB: missed |"
        );
    }
}
