//! Tests of computed answers, from the files that they come from to the company that holds one.

use std::fs;

use allod_harness::{Engine, Node, World, eventually, pair, until};
use serde_json::{Value, json};

use super::insights::{bring_statement, clock_at, enter, household, read};

const ADULT: &str = "answer/age/over-18";
const SPEND: &str = "answer/spend/monthly";
const INCOME: &str = "answer/income/monthly";

fn shop_of(world: &World, ana: &Node, name: &str) -> Node {
    let mut shop = world.home(name, "company");
    shop.environment.clone_from(&ana.environment);
    shop.start();
    pair(&shop, ana);
    shop
}

fn held(shop: &Node, path: &str) -> Value {
    let item = eventually("the answer", 60, || {
        shop.try_run(&format!("get {path} --from Ana")).ok()
    })["items"][0]
        .clone();
    assert_eq!(item["source"], "computed");
    item["value"].clone()
}

#[test]
fn an_answer_that_has_left_is_the_same_for_everybody_until_the_month_ends() {
    let world = World::new(Engine::Sled);
    let mut ana = household(&world);
    let [volt, watt] = ["volt", "watt"].map(|name| shop_of(&world, &ana, name));
    assert_eq!(ana.get(SPEND), "250 EUR");
    bring_statement(&world, &ana, "2030-12-20;CB GARAGE;-3000,00;EUR\n");
    assert_eq!(ana.get(SPEND), "500 EUR", "looking fixes nothing");
    ana.run(&format!("lend volt {SPEND} --purpose care --yes"));
    bring_statement(&world, &ana, "2030-12-21;CB NOTAIRE;-9000,00;EUR\n");
    ana.kill_and_restart();
    ana.run(&format!("lend watt {SPEND} --purpose care --yes"));
    assert_eq!(
        [held(&volt, SPEND), held(&watt, SPEND), ana.get(SPEND)],
        ["500 EUR"; 3]
    );
    assert!(volt.items("data list transaction --from Ana").is_empty());

    // It is no record, and no file can make one that looks like it.
    let export = world.directory().join("all.json");
    ana.run("set forged/spend/monthly='1 EUR'");
    ana.run(&format!("export --to {}", export.display()));
    let exported = fs::read_to_string(&export).unwrap();
    assert!(!exported.contains("answer/"));
    // The answer is a text, and her own numbers of that value are found.
    for found in ana.items("data search '500 EUR'") {
        assert!(
            found["type"] == "decimal" || found["type"] == "integer",
            "{found}"
        );
    }
    fs::write(&export, exported.replace("forged/", "answer/")).unwrap();
    assert_eq!(
        ana.run(&format!("import {}", export.display()))["skipped"]
            .as_array()
            .unwrap()
            .len(),
        1
    );
    assert!(ana.items("data list answer").is_empty());

    ana.stop();
    ana.environment = clock_at("2031-02-06");
    ana.start();
    assert_eq!(ana.get(SPEND), "1500 EUR");
    assert_eq!(
        ana.items(&format!("data history {SPEND}"))[0]["value"],
        "500 EUR"
    );
    assert!(read(&mut enter(&ana), "/companies/volt").contains("About €500 a month"));
}

#[test]
fn an_answer_in_an_ask_gets_its_own_loan_and_income_needs_its_own_yes() {
    let world = World::new(Engine::Sled);
    let ana = household(&world);
    let shop = shop_of(&world, &ana, "shop");
    ana.run("set contact/me/city=Lyon");
    let ask = shop.run(&format!(
        "ask Ana contact/me/city {ADULT} {INCOME} --purpose care"
    ))["ask"]
        .clone();
    until("the ask is there", 60, || {
        ana.items("request list").len() == 1
    });
    let answer = format!("request answer {} --yes", ask.as_str().unwrap());
    assert_eq!(
        ana.expect_refusal(&answer).attempt,
        "allod set contact/me/birthday"
    );
    for (exit, line) in [
        (4, answer.clone()),
        (4, "get answer/age/over-41".to_owned()),
        (
            4,
            "lend shop answer/energy/night-share --purpose care --yes".to_owned(),
        ),
        (
            2,
            "lend shop 'answer/*/monthly' --purpose care --yes".to_owned(),
        ),
        (
            2,
            format!("lend shop {SPEND} --purpose care --mode follow --yes"),
        ),
        (2, format!("set {ADULT}=true")),
        (2, format!("data remove {SPEND} --yes")),
    ] {
        assert_eq!(ana.expect_refusal(&line).exit, exit, "{line}");
    }
    assert_eq!(
        shop.expect_refusal(&format!("ask Ana {ADULT} --purpose care --mode reference"))
            .exit,
        2
    );
    assert_eq!(ana.items("data short-answers")[0]["missing"], "birthday");

    ana.run("set contact/me/birthday=2013-01-01");
    let lent = ana.run(&answer);
    assert_eq!(
        (&lent["mode"], &lent["selectors"]),
        (&json!("follow"), &json!(["contact/me/city", ADULT]))
    );
    assert_eq!(
        ana.run(&format!(
            "loans show {}",
            lent["answers_grant"].as_str().unwrap()
        ))["mode"],
        "once"
    );
    assert_eq!(held(&shop, ADULT), true);
    let fixed = ana
        .items("data short-answers")
        .into_iter()
        .filter(|item| item["fixed"] == true);
    assert_eq!(
        Vec::from_iter(fixed.map(|item| item["path"].clone())),
        [ADULT]
    );
    ana.run(&format!("revoke shop {ADULT} --yes"));
    shop.wait_for_refusal(ADULT, "Ana", "revoked");
}

#[test]
fn a_corrected_birthday_corrects_its_answers() {
    const BAND: &str = "answer/age/band";
    let world = World::new(Engine::Sled);
    let ana = household(&world);
    let [volt, watt] = ["volt", "watt"].map(|name| shop_of(&world, &ana, name));
    ana.run("set contact/me/birthday=2024-03-17");
    ana.run(&format!("lend volt {ADULT} {BAND} --purpose care --yes"));
    assert_eq!(held(&volt, ADULT), false);

    ana.run("set contact/me/birthday=1984-03-17");
    ana.run(&format!("lend watt {ADULT} {BAND} --purpose care --yes"));
    assert_eq!(held(&watt, ADULT), true);
    assert_eq!(held(&watt, BAND), 35);

    ana.run("data remove contact/me/birthday --yes");
    let refused = ana.expect_refusal(&format!("lend volt {ADULT} --purpose care --yes"));
    assert_eq!(refused.attempt, "allod set contact/me/birthday");
}
