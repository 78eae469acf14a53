//! What each action of a customer costs a large company, against one with a thousand customers.
//!
//! The cost is the processor time of the writer and of the database. Each kind of action comes
//! after a checkpoint, and finds little in the large writer's cache.

use std::time::Duration;

use super::{
    clones,
    company::{Company, Spent},
    large::{Large, get},
    say, starts,
};
use crate::bench::measure::{Seconds, verdict};

/// How many act in each measurement.
const ACTING: usize = 40;
/// The first of those who visit, who change something, and who take back.
const VISITING: usize = starts::REVOKING.len();
const CHANGING: usize = VISITING + ACTING;
const REVOKING: usize = CHANGING + ACTING;
/// The real customers that the measurements need.
pub(super) const CUSTOMERS: usize = REVOKING + ACTING;

const SMALL_CUSTOMERS: usize = 1_000;
const RATIO_GOAL: f64 = 1.5;
/// The load of the busiest hour, as a multiple of the average.
const PEAK: f64 = 4.0;
const DAY: Duration = Duration::from_hours(24);

struct Action {
    name: &'static str,
    /// How often a day, for each customer.
    per_day: f64,
    act: fn(&mut Large<'_>, usize) -> Result<(), String>,
}

const ACTIONS: [Action; 5] = [
    Action {
        name: "a visit without news",
        per_day: 4.0,
        act: |large, one| {
            large.shop.crowd.cut(VISITING + one)?;
            large.shop.call(VISITING + one)
        },
    },
    Action {
        name: "a read by number",
        per_day: 1.0,
        act: read_by_number,
    },
    Action {
        name: "a change",
        per_day: 0.01,
        act: |large, one| large.shop.change(CHANGING + one..CHANGING + one + 1),
    },
    Action {
        name: "a revocation",
        per_day: 0.002,
        act: |large, one| large.shop.revoke(REVOKING + one),
    },
    Action {
        name: "a new customer with her loan",
        per_day: 0.001,
        act: |large, _| large.shop.join(1),
    },
];

/// Prints each cost with its ratio, and the load that those costs add up to.
pub(super) fn compare(large: &mut Large<'_>, small: &Company) -> Result<(), String> {
    let mut small = Large::open(small, SMALL_CUSTOMERS)?;
    large.shop.online(0..CUSTOMERS)?;

    let mut node_cores = 0.0;
    let mut database_cores = 0.0;
    for action in ACTIONS {
        let floor = measure(&mut small, &action)?;
        let spent = measure(large, &action)?;
        let ratio = (spent.nodes + spent.database) / (floor.nodes + floor.database);
        let met = verdict(&[(ratio, RATIO_GOAL)]);
        let text = format!("{spent}; ratio {ratio:.2}  goal {RATIO_GOAL}: {met}");
        say(action.name, &text);
        say(&format!("  among {SMALL_CUSTOMERS}"), &floor.to_string());

        let per_second = PEAK * action.per_day * large.clones as f64 / DAY.as_secs_f64();
        node_cores += per_second * spent.nodes;
        database_cores += per_second * spent.database;
    }

    let idle = large.spent(|large| {
        large.shop.crowd.run_for(Duration::from_secs(10));
        Ok(())
    })?;
    say("at rest", &format!("in {}: {idle}", Seconds(idle.elapsed)));

    let met = verdict(&[(node_cores, 1.0)]);
    let text = format!(
        "node {node_cores:.2} cores, database {database_cores:.2}, computed  goal 1: {met}"
    );
    say(&format!("{PEAK} times the average load"), &text);
    Ok(())
}

/// What one such action costs.
fn measure(large: &mut Large<'_>, action: &Action) -> Result<Spent, String> {
    // The way to the last page pushes all else out of the cache.
    let last = large.clones.to_string();
    get(
        &large.api(),
        "/v1/customers",
        &[("after", &last), ("limit", "1")],
    )?;
    large.company.postgres.sql("CHECKPOINT");

    let spent = large.spent(|large| {
        (0..ACTING).try_for_each(|one| (action.act)(large, one))?;
        // The lists and the indexes follow a moment later.
        large.shop.crowd.run_for(Duration::from_millis(400));
        Ok(())
    })?;
    Ok(spent.each_of(ACTING))
}

/// A connector finds a clone by her number, and reads what she lends.
fn read_by_number(large: &mut Large<'_>, one: usize) -> Result<(), String> {
    let number = clones::number(large.clones / ACTING * one);
    let path = format!("/v1/people?customer={number}");
    let listed = large.gateway.get(&large.key, &path);
    let person = listed["items"][0]["person"].as_str();
    let person = person.ok_or_else(|| format!("{number} is not listed"))?;
    large.gateway.lent_values(&large.key, person);
    Ok(())
}
