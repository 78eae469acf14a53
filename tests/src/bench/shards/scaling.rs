//! What a customer costs a company with one shard, and a company with four.
//!
//! Each customer pairs and lends, moves, and takes everything back. After each of these, a program
//! reads the feed and everybody in it through the first shard's gateway, which forwards three calls
//! of four in the larger company.

use std::{thread, time::Duration};

use super::company::{Company, Spent, gateway_of, read_feed};
use crate::bench::{
    customers::{fill, shop::Shop},
    measure::{Seconds, line, verdict},
};

const CUSTOMERS: usize = 200;
const IDLE: Duration = Duration::from_secs(4);

type Round<'a> = &'a dyn Fn(&mut Shop) -> Result<(), String>;

pub(super) fn measure(small: &Company, large: &Company) -> Result<(), String> {
    let one = cost(small, 1)?;
    let four = cost(large, 4)?;
    let ratio = four.0 / one.0;
    let database = four.1 / one.1;
    let met = verdict(&[((ratio - 1.0).abs(), 0.2)]);
    let said = format!("nodes {ratio:.2}, database {database:.2}  goal 0.8 to 1.2: {met}");
    line(
        "SHARDS a customer, four shards against one",
        "",
        format_args!("{said}"),
    );
    Ok(())
}

/// The processor time of the nodes and of the database for one customer, beyond what they spend
/// when idle.
fn cost(company: &Company, shards: usize) -> Result<(f64, f64), String> {
    let mut shops = vec![Shop::of(company.first())];
    let key = company.key(&shops[0].node);
    let gateway = gateway_of(&shops[0].node);
    shops.extend((1..shards).map(|_| Shop::of(company.join("new"))));
    let nodes = Vec::from_iter(shops.iter().filter_map(|shop| shop.node.process()));
    let rest = || {
        thread::sleep(IDLE);
        Ok(())
    };

    // The nodes learn of each other and of the key meanwhile.
    rest()?;
    let idle = company.spent(&nodes, rest)?;
    let each = CUSTOMERS / shards;
    let mut cursor = String::new();
    let rounds: [Round<'_>; 3] = [
        &|shop| fill(shop, each),
        &|shop| (0..each).try_for_each(|customer| shop.change(customer..customer + 1)),
        &|shop| (0..each).try_for_each(|customer| shop.revoke(customer)),
    ];

    let busy = company.spent(&nodes, || {
        for round in rounds {
            shops.iter_mut().try_for_each(round)?;
            let people = read_feed(&gateway, &key, &mut cursor);
            if people.len() != CUSTOMERS {
                return Err(format!("the feed lists {} people", people.len()));
            }
            people
                .iter()
                .for_each(|person| drop(gateway.lent_values(&key, person)));
        }
        Ok(())
    })?;

    let net = |of: fn(&Spent) -> f64| {
        (of(&busy) - of(&idle) / idle.elapsed * busy.elapsed) / CUSTOMERS as f64
    };
    let nodes = net(|spent| spent.nodes);
    let database = net(|spent| spent.database);
    let [idle_node, idle_database] =
        [idle.nodes, idle.database].map(|time| time / idle.elapsed / shards as f64);
    let said = format!(
        "nodes {}, database {}; an idle second of a shard: node {}, database {}",
        Seconds(nodes),
        Seconds(database),
        Seconds(idle_node),
        Seconds(idle_database)
    );
    line(
        &format!("SHARDS a customer, on {shards}"),
        "",
        format_args!("{said}"),
    );
    Ok((nodes, database))
}
