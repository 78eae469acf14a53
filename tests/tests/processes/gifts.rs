//! Tests that a company's gift stays out of the person's figures until accepted, and cannot exhaust
//! their memory.

use std::fs;

use allod_harness::{Engine, Node, World, pair, until};
use serde_json::{Value, json};

use super::household::insights::{bring_statement, enter, read};

/// Ana has a monthly contract, and the shop has given her two payments, one of them far in the
/// future.
pub fn planted(world: &World) -> (Node, Node) {
    let ana = world.person("Ana");
    let shop = world.company("shop");
    pair(&ana, &shop);
    let monthly =
        ["01", "02", "03"].map(|month| format!("2024-{month}-05;PRLV SEPA ONDELLE;-19,99;EUR\n"));
    bring_statement(world, &ana, &monthly.concat());
    for (id, day) in [(1, "2199-01-01"), (2, "2024-09-01")] {
        let at = format!("transaction/{id}");
        shop.run(&format!(
            "set {at}/date={day} {at}/amount=-0.01 {at}/currency=EUR {at}/counterparty=Planted --about Ana"
        ));
    }

    let columns = ["date", "amount", "currency", "counterparty"]
        .map(|field| format!("'transaction/*/{field}'"));
    shop.run(&format!(
        "lend Ana {} --purpose care --mode give --yes",
        columns.join(" ")
    ));
    until("the gift is there", 60, || {
        ana.items("data search planted").len() == 2
    });
    (ana, shop)
}

/// Whether the given payments show in sums, the register and queries.
fn counts(node: &Node) -> [bool; 3] {
    let has = |line, word| node.run(line).to_string().contains(word);
    [
        has("spending", "0.01"),
        has("company list", "Planted"),
        has("data query 'SELECT * FROM transaction'", "Planted"),
    ]
}

fn gifts(node: &Node) -> Vec<Value> {
    let line = |gift: &Value| {
        json!([
            gift["peer"],
            gift["kind"],
            gift["records"],
            gift["accepted"]
        ])
    };
    node.items("data gift list").iter().map(line).collect()
}

#[test]
fn a_gift_is_read_at_once_and_counts_after_one_yes() {
    let world = World::new(Engine::Sled);
    let (mut ana, shop) = planted(&world);
    assert_eq!(
        (counts(&ana), ana.items("data list transaction").len()),
        ([false; 3], 5)
    );
    assert_eq!(gifts(&ana), [json!(["shop", "transaction", 2, false])]);
    assert!(read(&mut enter(&ana), "/").contains("Sent 2 entries"));
    assert_eq!(
        ana.expect_refusal("data gift accept shop transaction").exit,
        2
    );
    assert_eq!(
        ana.expect_refusal("data gift accept nobody-known transaction --yes")
            .code,
        "not_found"
    );
    assert_eq!(counts(&ana), [false; 3]);

    ana.run("data gift accept shop transaction --yes");
    assert_eq!(counts(&ana), [true; 3]);
    assert_eq!(ana.items("contract list")[0]["group"], "Ondelle");
    assert!(!ana.run("spending").to_string().contains("2199"));
    assert!(!read(&mut enter(&ana), "/").contains("Sent 2 entries"));
    ana.stop();
    ana.start();
    assert_eq!(
        (counts(&ana), gifts(&ana)),
        ([true; 3], vec![json!(["shop", "transaction", 2, true])])
    );

    ana.run("data gift refuse shop transaction");
    assert_eq!(counts(&ana), [false; 3]);
    until("the shop knows", 60, || {
        shop.items("loans")[0]["given_back"] == true
    });
}

#[test]
fn no_export_turns_a_gift_that_waits_into_ones_own() {
    let world = World::new(Engine::Sled);
    let (ana, _shop) = planted(&world);
    let file = |name: &str| world.directory().join(name).display().to_string();
    let [json, csv, older, accepted] =
        ["all.json", "money.csv", "older.json", "accepted.json"].map(file);
    ana.run(&format!("export --to {json}"));
    ana.run(&format!("export --kind transaction --to {csv}"));
    assert!(!fs::read_to_string(&csv).unwrap().contains("Planted"));

    fs::write(
        &older,
        fs::read_to_string(&json)
            .unwrap()
            .replace(r#","accepted":false"#, ""),
    )
    .unwrap();
    for export in [&json, &older] {
        assert_eq!(
            ana.run(&format!("import {export}"))["skipped"]
                .as_array()
                .unwrap()
                .len(),
            2
        );
        assert_eq!(counts(&ana), [false; 3]);
    }

    ana.run("data gift accept shop transaction --yes");
    ana.run(&format!("export --to {accepted}"));
    let new = world.person("New");
    new.run(&format!("import {accepted}"));
    assert_eq!(counts(&new), [true; 3]);
}

#[test]
fn a_customer_who_calls_itself_a_company_is_told_that_the_shop_took_nothing() {
    let world = World::new(Engine::Sled);
    let eve = world.company("Eve");
    let shop = world.company("shop");
    pair(&shop, &eve);
    eve.run("set transaction/1/amount=500");
    let give = "lend shop transaction/1/amount --purpose care --mode give --yes";
    let said = eve.run_text(give).expect_success().stdout_text();
    assert!(said.contains("refused"), "{said}");

    until("Eve knows", 60, || {
        eve.items("loans")[0]["given_back"] == true
    });
    assert!(shop.items("data list transaction").is_empty());

    shop.run("data gift accept Eve transaction --yes");
    eve.run(give);
    until("it counts", 60, || {
        shop.items("data query 'SELECT * FROM transaction'").len() == 1
    });
}

#[test]
fn long_readings_with_long_meters_take_little_memory() {
    let world = World::new(Engine::Sled);
    let ana = world.person("Ana");
    let text = |text: String| json!({ "type": "text", "value": text });
    let record = |number: usize| {
        let [from, to] = ["2022-01-01T00:00:00Z", "2024-03-01T00:00:00Z"]
            .map(|at| json!({ "type": "instant", "value": at }));
        let meter = text(format!("{number}{}", "m".repeat(20_000)));
        let amount = json!({ "type": "decimal", "value": "790" });
        let fields = json!({ "from": from, "to": to, "meter": meter, "amount": amount, "unit": text("kWh".into()) });
        json!({ "record": format!("consumption/given-{number}"), "fields": fields })
    };

    // These are records as an earlier version took them in, with labels of any length. They would
    // make 1.5 GB.
    let file = world.directory().join("given.json");
    fs::write(
        &file,
        json!({ "allod": 1, "records": (0..100).map(record).collect::<Vec<_>>() }).to_string(),
    )
    .unwrap();
    ana.run(&format!("import {}", file.display()));
    let energy = read(&mut enter(&ana), "/insights/energy");
    assert!(energy.contains("1,334 kWh in February 2024"), "{energy}");
    assert!(
        ana.run_text("spending energy")
            .expect_success()
            .stdout_text()
            .contains("54 records are left out of these figures")
    );
    let peak = allod_harness::memory::peak_bytes(ana.process_id());
    assert!(peak < 300_000 * 1024, "{peak}");
}
