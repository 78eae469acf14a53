//! Tests of a move that waits for its day, and of its checklist.

use allod_harness::{Engine, Node, World, eventually, http::Http, pair, until};
use allod_protocol::step::tx::open_row;
use allod_tests::{
    real::clock::Clock,
    stolen_home::{Way, loot_home},
};
use jiff::{Timestamp, ToSpan, tz::TimeZone};
use serde_json::Value;

use crate::{
    backup::restored,
    household::letters::{has, tenant},
};

const STREET: &str = "contact/me/street";
const OLD: &str = "23 rue du Moulin";
const NEW: &str = "8 rue des Glycines";

fn plan(ana: &Node, days: i32) -> Value {
    let day = Timestamp::now()
        .to_zoned_datetime(TimeZone::system())
        .date()
        .saturating_add(days.days());
    ana.run(&format!(
        "letter moving --street '{NEW}' --postcode 69003 --city Lyon --on {day} --yes"
    ))
}

fn stage(ana: &Node) -> Value {
    ana.run("letter moving")["stage"].clone()
}

fn state(ana: &Node, company: &str) -> Value {
    ana.items("letter moving")
        .iter()
        .find(|task| task["company"] == company)
        .unwrap()["state"]
        .clone()
}

fn page_of(node: &Node) -> Http {
    Http::from_login_link(node.run("open")["url"].as_str().unwrap())
}

/// Gives a node a clock that it follows from its next start.
fn clock_of(node: &mut Node) -> Clock {
    let (clock, environment) = Clock::beside(&node.home);
    node.environment = environment;
    clock
}

#[test]
fn a_shop_gets_the_whole_address_on_the_day_and_the_checklist_stays_until_it_is_done() {
    let world = World::new(Engine::Sled);
    let mut ana = tenant(&world);
    let shop = world.company("shop");
    let baker = world.company("baker");
    let clock = clock_of(&mut ana);
    pair(&ana, &shop);
    pair(&ana, &baker);
    ana.run("set 'contact/me/address_extra=Flat 4'");
    ana.run("lend shop 'contact/*/street' contact/me/address_extra contact/me/city --purpose delivery --yes");
    ana.run(&format!(
        "lend baker {STREET} --purpose delivery --mode once --yes"
    ));
    // Under a wildcard, the shop knows the record by a pseudonym.
    let is_pseudonym = |record: &Value| record["id"] != "contact/me";
    let record = eventually("the loan", 60, || {
        shop.items("data list --from ana")
            .into_iter()
            .find(is_pseudonym)
    });
    let street = format!("{}/street", record["id"].as_str().unwrap());
    plan(&ana, 2);
    plan(&ana, 5);
    assert_eq!(
        [state(&ana, "shop"), state(&ana, "baker")],
        ["follows", "fixed"]
    );

    clock.set("+3d");
    ana.kill_and_restart();
    has(&page_of(&ana).get("/").body, &["You’re moving on"]);
    assert!(
        !ana.run("export").to_string().contains("Glycines"),
        "no record holds it"
    );
    shop.wait_for_value(&street, "ana", OLD);

    ana.kill();
    clock.set("+6d");
    ana.start();
    shop.wait_for_value(&street, "ana", NEW);
    assert_eq!(shop.read_lent("contact/me/city", "ana").unwrap(), "Lyon");
    assert!(shop.read_lent("contact/me/address_extra", "ana").is_err());
    assert_eq!(ana.get("contact/me/country"), "FR");
    has(
        &ana.expect_refusal("letter moving --cancel").message,
        &["already your address"],
    );

    let mut page = page_of(&ana);
    has(
        &page.get("/move").body,
        &["Send address", "your current account"],
    );
    assert_eq!(
        ana.run("letter write baker rectify address --yes")["via"],
        "allod"
    );
    assert_eq!(state(&ana, "baker"), "sent");
    for task in ana
        .items("letter moving")
        .iter()
        .filter(|task| task["state"] == "untold")
    {
        has(&page.get("/").body, &[" to tell"]);
        page.submit(
            "/move",
            "/move",
            &format!("who={}&tick=told", task["id"].as_str().unwrap()),
        );
    }
    assert!(!page.get("/").body.contains("Your address has changed"));
    assert_eq!(stage(&ana), "done");
    let perrin = page.get("/companies/Perrin").body;
    has(&perrin, &[NEW, "given it your new address"]);
    assert!(
        !perrin.contains(OLD)
            && !page
                .get("/data/contact/me")
                .body
                .contains("may have an old one")
    );
    assert_eq!(ana.run("letter moving --undo Perrin")["stage"], "moved");
    has(&page.get("/companies/Perrin").body, &[OLD]);
    ana.run("letter moving --told Perrin");
    ana.run("set contact/me/city=Brest");
    assert!(
        !page.get("/companies/Perrin").body.contains("Brest"),
        "it was not told of a later change"
    );
}

#[test]
fn a_changed_or_cancelled_move_discards_its_drafts_and_names_those_who_were_told() {
    let world = World::new(Engine::Sled);
    let ana = tenant(&world);
    let here = world.directory().display();
    let write = || {
        let letter = ana.run(&format!(
            "letter write Perrin rectify address --to {here} --yes"
        ));
        has(
            &letter.to_string(),
            &[
                &format!("my address is: {NEW}"),
                &format!("this address: {OLD}"),
            ],
        );
        letter["request"].as_str().unwrap().to_owned()
    };
    has(
        &ana.expect_refusal("letter moving --city Lyon --on 2099-01-01 --yes")
            .message,
        &["Enter the street and the city"],
    );
    has(&page_of(&ana).get("/").body, &["Change your address"]);
    ana.run("set contact/me/country=");
    plan(&ana, 10);
    ana.run("set contact/me/country=France");
    let view = ana.run("letter moving");
    assert_eq!(
        [&view["stage"], &view["pending"]["country"]],
        ["waiting", "FR"]
    );
    let draft = write();
    plan(&ana, 20);
    assert_eq!(
        ana.run(&format!("letter show {draft}"))["state"],
        "withdrawn"
    );
    ana.run(&format!("letter sent {}", write()));
    assert_eq!(state(&ana, "Perrin"), "sent");
    let mut page = page_of(&ana);
    has(
        &page.get("/move").body,
        &["Already told about your move: <bdi>Perrin</bdi>"],
    );
    plan(&ana, 30);
    assert_eq!(state(&ana, "Perrin"), "outdated");

    page.submit("/move", "/move", "do=cancel");
    has(
        &page.get("/").body,
        &["One organisation may still think you’re moving"],
    );
    ana.run("letter moving --told Perrin");
    assert_eq!([stage(&ana), ana.get(STREET)], ["unplanned", OLD]);
    assert!(
        ana.items("letter list")
            .iter()
            .all(|letter| letter["state"] == "withdrawn")
    );
}

#[test]
fn a_move_waits_for_a_yes_after_a_restore_or_an_edit_by_hand() {
    let world = World::new(Engine::Sled);
    let mut ana = tenant(&world);
    let mut back = world.uninitialised_node("back");
    let file = world.directory().join("backup");
    let clock = clock_of(&mut ana);
    plan(&ana, 2);
    ana.run(&format!("backup create {}", file.display()));
    restored(&back, &file, &ana.phrase, Engine::Sled).expect_success();
    ana.run("set contact/me/city=Brest");
    clock.set("+3d");
    ana.kill_and_restart();
    assert_eq!(
        [stage(&ana), ana.get(STREET), ana.get("contact/me/city")],
        ["edited", OLD, "Brest"]
    );
    // A crash between writing the address and noting that leaves the same state.
    ana.run(&format!(
        "set '{STREET}={NEW}' contact/me/postcode=69003 contact/me/city=Lyon"
    ));
    assert_eq!(stage(&ana), "moved");

    back.environment = ana.environment.clone();
    back.start();
    back.run("letter moving --told my-bank");
    assert_eq!([stage(&back), back.get(STREET)], ["restored", OLD]);
    assert!(
        back.expect_refusal("letter write Perrin rectify address --yes")
            .message
            .contains("on hold")
    );
    let mut page = page_of(&back);
    has(&page.get("/").body, &["Your move is on hold"]);
    page.submit("/move", "/move", "do=confirm");
    assert_eq!(back.get(STREET), NEW);
}

/// Removes something, and waits until the vault opens these words neither in a present row nor in
/// an earlier one.
fn shreds(ana: &mut Node, removal: &str, words: &[&str]) {
    let mut rows = Vec::new();
    let mut count_open = |ana: &mut Node| {
        ana.stop();
        let (loot, _) = loot_home(&ana.home, &Way::Nothing).unwrap();
        ana.start();
        rows.extend(loot.rows);
        let opened = rows
            .iter()
            .filter_map(|(key, stored)| open_row(&loot.vaults[0], key, stored).ok());
        let all = String::from_iter(
            opened.map(|(_, plain)| String::from_utf8_lossy(&plain).into_owned()),
        );
        words.iter().filter(|word| all.contains(**word)).count()
    };
    assert_eq!(count_open(ana), words.len(), "the attacker is too weak");
    ana.run(removal);
    until(removal, 60, || count_open(ana) == 0);
}

#[test]
fn a_cancelled_or_removed_address_and_a_label_are_gone_from_old_bytes_too() {
    let world = World::new(Engine::Sled);
    let mut ana = tenant(&world);
    plan(&ana, 10);
    page_of(&ana).submit(
        "/data/contact/me",
        "/set",
        "record=contact/me&what=Thé+préféré&is=Oolong",
    );
    shreds(&mut ana, "letter moving --cancel", &[NEW]);
    shreds(
        &mut ana,
        "data remove contact/me/the_prefere --yes",
        &["Thé préféré"],
    );
    assert_eq!(plan(&ana, 0)["stage"], "moved");
    shreds(
        &mut ana,
        &format!("data remove {STREET} --yes"),
        &[OLD, NEW],
    );
}
