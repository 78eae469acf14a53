//! How long a large company takes to find a customer, with a contact of its own for each.

use std::{fmt::Write, fs, time::Instant};

use allod_harness::Outcome;
use serde_json::{Value, json};

use super::{clones, company::Company};
use crate::{
    bench::measure::{Seconds, Spread, line, print_alone, verdict},
    real::{api::Api, process::Node},
};

/// The rows of one imported file.
const ROWS_PER_FILE: usize = 50_000;
/// How often each look-up is timed, each time for another customer.
const ROUNDS: usize = 9;
/// Three of these make a name, so that names repeat about as often as real ones.
const SYLLABLES: [&str; 32] = [
    "ba", "ber", "cha", "da", "del", "du", "fa", "fon", "gar", "gi", "ho", "ja", "ka", "la", "lin",
    "ma", "mer", "mo", "na", "nel", "pe", "ra", "ri", "ros", "sa", "son", "ta", "tier", "va",
    "vin", "wei", "zo",
];

/// Fills the roster, as the first start after an update does, and imports a contact for each clone.
pub(super) fn prepare(
    company: &Company,
    node: &Node,
    api: &Api,
    clones: usize,
) -> Result<(), String> {
    let began = Instant::now();
    get(api, "/v1/customers/news", &[])?;
    say_since("the roster's one fill", began);

    let began = Instant::now();
    let file = node.home.with_extension("contacts.csv");
    for first in (0..clones).step_by(ROWS_PER_FILE) {
        let mut table = "number,name,email,phone,street,postcode,city\n".to_owned();
        for clone in first..clones.min(first + ROWS_PER_FILE) {
            let _ = writeln!(table, "{}", contact_of(clone));
        }
        fs::write(&file, table).map_err(|error| error.to_string())?;

        let mut import = company.command(&node.home);
        import.arg("import").arg(&file);
        import.args(["--kind", "contact", "--number", "number"]);
        let imported = Outcome::from_command(&mut import, b"").json();
        imported.map_err(|error| format!("the contacts are not imported: {error:?}"))?;
    }
    say_since(&format!("importing {clones} contacts"), began);
    Ok(())
}

/// Waits until a search can be complete after a start at `began`, and then times each look-up.
pub(super) fn measure(api: &Api, clones: usize, began: Instant) -> Result<(), String> {
    get(api, "/v1/customers", &[("search", "nobody")])?;
    say_since("start, until a search is complete", began);

    let find = |query: &[(&str, &str)]| {
        let table = get(api, "/v1/customers", &[&[("limit", "50")], query].concat())?;
        let person = table["items"][0]["who"]["person"]
            .as_str()
            .map(str::to_owned);
        person.ok_or_else(|| format!("nobody is found by {query:?}"))
    };
    let time = |heading: &str, goal: f64, look_up: &dyn Fn(usize) -> Result<String, String>| {
        let mut times = Vec::new();
        for round in 0..ROUNDS {
            let began = Instant::now();
            look_up(clones / ROUNDS * round + 1)?;
            times.push(began.elapsed().as_secs_f64());
        }
        let times = Spread::of(times);
        let met = verdict(&[(times.median, goal)]);
        let goal = format_args!("goal {}: {met}", Seconds(goal));
        print_alone(&format!("SHARDS {heading}"), "", times, goal);
        Ok::<_, String>(())
    };

    time("a page of the list", 0.1, &|clone| {
        find(&[("after", &(clone % 500).to_string())])
    })?;
    time("a label, by the customer's number", 0.1, &|clone| {
        let path = format!("/v1/peers/{}/label", clones::number(clone));
        let label = api.post(&path, &json!({}));
        label
            .map(|it| it.to_string())
            .map_err(|it| format!("{it:?}"))
    })?;
    time("a search for a customer number", 0.1, &|clone| {
        find(&[("search", &clones::number(clone))])
    })?;
    time("a search for a contact's name", 1.0, &|clone| {
        find(&[("search", &word(clone, 2)), ("shown", "true")])
    })?;
    time("a search that all contacts match", 1.0, &|_| {
        find(&[("search", "example"), ("shown", "true")])
    })?;
    time("a search for a lent word", 1.0, &|_| {
        find(&[("search", "77"), ("purpose", "delivery")])
    })
}

/// The row of the company's list about the n-th clone.
fn contact_of(clone: usize) -> String {
    let [given, family, street, city] = [1, 2, 3, 4].map(|salt| word(clone, salt));
    let phone = mix(clone, 5) % 100_000_000;
    let postcode = 10_000 + mix(clone, 6) % 6_000;
    let house = 1 + mix(clone, 7) % 120;
    let number = clones::number(clone);
    format!(
        "{number},{given} {family},{given}.{family}@example.org,06{phone:08},{house} rue {street},{postcode},{city}"
    )
}

fn word(clone: usize, salt: u64) -> String {
    let bits = mix(clone, salt);
    let syllable = |place: u32| SYLLABLES[(bits >> (5 * place)) as usize % SYLLABLES.len()];
    (0..3).map(syllable).collect()
}

/// A number that looks random, and is the same in each run.
fn mix(clone: usize, salt: u64) -> u64 {
    use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};

    BuildHasherDefault::<DefaultHasher>::default().hash_one((clone, salt))
}

fn get(api: &Api, path: &str, query: &[(&str, &str)]) -> Result<Value, String> {
    api.get(path, query).map_err(|fault| format!("{fault:?}"))
}

fn say_since(heading: &str, began: Instant) {
    let took = Seconds(began.elapsed().as_secs_f64());
    line(&format!("SHARDS {heading}"), "", format_args!("{took}"));
}
