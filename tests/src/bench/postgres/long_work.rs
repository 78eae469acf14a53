//! Work that reads all customers of a large company, and how long others wait meanwhile.

use std::{ops::Range, process::Stdio, time::Instant};

use super::{
    NAME, actions,
    company::read_feed,
    large::{LOOK_EVERY, Large, get, since},
    say,
};
use crate::bench::{
    customers::fill,
    measure::{Seconds, verdict},
    mirror,
};

/// More than a node keeps sessions for.
const CONNECTED: usize = 420;
/// These customers take back, one after the other, during a backup and the listings.
const REVOKING: Range<usize> = actions::CUSTOMERS..CONNECTED;

pub(super) fn measure(large: &mut Large<'_>) -> Result<(), String> {
    get(&large.api(), "/v1/customers", &[("search", "nobody")])?;
    let feed = large.spent(|large| {
        read_feed(&large.gateway, &large.key, &mut String::new());
        Ok(())
    })?;
    say(
        "the whole feed",
        &format!("in {}: {feed}", Seconds(feed.elapsed)),
    );

    fill(&mut large.shop, CONNECTED)?;
    fill_mirror(large)?;
    revoke_during_commands(large)
}

fn fill_mirror(large: &mut Large<'_>) -> Result<(), String> {
    let api = large.api();
    let database = &large.company.postgres;
    let name = format!("{NAME} mirror,");
    for heading in ["first fill", "later fill"] {
        let longest = large.longest_wait(|| {
            mirror::fills(&api, database, &name, "", &[(heading, 1)]);
            Ok(())
        })?;
        say(
            &format!("mirror, {heading}"),
            &format!("longest read {longest}"),
        );
    }
    Ok(())
}

/// Prints how long a revocation waits for its confirmation during work that reads all
/// customers.
fn revoke_during_commands(large: &mut Large<'_>) -> Result<(), String> {
    let file = large.shop.node.home.with_extension("backup");
    let commands: [&[&str]; 8] = [
        &[
            "backup",
            "create",
            file.to_str().ok_or("the path is no text")?,
        ],
        &["peer", "list"],
        &["loans"],
        &["request", "list"],
        &["loans", "used"],
        &["loans", "access", "contact/me/city"],
        &["log"],
        &["log", "--verify"],
    ];
    let company = large.company;
    let home = large.shop.node.home.clone();

    for (place, words) in commands.into_iter().enumerate() {
        let share = REVOKING.len() / commands.len();
        let mut customers = REVOKING.skip(place * share).take(share);
        let mut command = company.command(&home);
        let mut child = command
            .args(words)
            .stdout(Stdio::null())
            .spawn()
            .map_err(|error| error.to_string())?;
        let began = Instant::now();
        let mut longest = 0.0_f64;
        let mut count = 0;

        let ended = loop {
            // The pauses grow, so that there are customers left for all of a long command.
            if began.elapsed() >= LOOK_EVERY * count * count
                && let Some(customer) = customers.next()
            {
                let asked = Instant::now();
                large.shop.revoke(customer)?;
                longest = longest.max(since(asked).0);
                count += 1;
            }

            large.shop.crowd.run_for(LOOK_EVERY / 2);
            if let Some(ended) = child.try_wait().map_err(|error| error.to_string())? {
                break ended;
            }
        };
        let name = words.join(" ").replace(&format!(" {}", file.display()), "");
        ended
            .success()
            .then_some(())
            .ok_or(format!("{name} has failed"))?;
        let took = since(began);
        let met = verdict(&[(longest, 1.0)]);
        let longest = Seconds(longest);
        say(
            &format!("revoking during {name}"),
            &format!("{longest} of {count}, in {took}  goal 1 s: {met}"),
        );
    }
    Ok(())
}
