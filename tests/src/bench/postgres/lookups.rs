//! How long a large company takes to find a customer, with a contact of its own for each.

use std::time::Instant;

use serde_json::json;

use super::{
    NAME, clones, contacts,
    large::{Large, get},
};
use crate::{
    bench::{
        customers::screens,
        measure::{Seconds, Spread, print_alone, verdict},
    },
    real::api::Api,
};

/// How often each look-up is timed, each time for another customer.
const ROUNDS: usize = 9;

/// Times each look-up, and then each screen. The indexes must be filled.
pub(super) fn measure(large: &mut Large<'_>) -> Result<(), String> {
    let api = large.api();
    let clones = large.clones;
    let find = |query: &[(&str, &str)]| {
        let table = get(&api, "/v1/customers", &[&[("limit", "50")], query].concat())?;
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
        print_alone(&format!("{NAME} {heading}"), "", times, goal);
        Ok::<_, String>(())
    };

    time("a page of the list", 0.1, &|clone| {
        find(&[("after", &(clone % 500).to_string())])
    })?;
    time("a label, by the customer's number", 0.1, &|clone| {
        print_label(&api, clone)
    })?;
    time("a search for a customer number", 0.1, &|clone| {
        find(&[("search", &clones::number(clone))])
    })?;
    time("a search for a contact's name", 1.0, &|clone| {
        find(&[("search", &contacts::family_name(clone)), ("shown", "true")])
    })?;
    time("a search that all contacts match", 1.0, &|_| {
        find(&[("search", "example"), ("shown", "true")])
    })?;
    time("a search for a lent word", 1.0, &|_| {
        find(&[("search", "77"), ("purpose", "delivery")])
    })?;
    large.say_memory("memory after the searches");
    screens(&mut large.shop, NAME)
}

/// The label of the n-th clone, who is named by her number.
pub(super) fn print_label(api: &Api, clone: usize) -> Result<String, String> {
    let path = format!("/v1/peers/{}/label", clones::number(clone));
    match api.post(&path, &json!({})) {
        Ok(label) => Ok(label.to_string()),
        Err(fault) => Err(format!("{fault:?}")),
    }
}
