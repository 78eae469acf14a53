//! Tests of what a customer and a shop are shown when a relay is new or ends, or a home is an
//! older copy.

use std::{fs, process::Command};

use allod_harness::{Engine, World, control::request, until};
use serde_json::{Value, json};

use crate::{
    backup::restored,
    household::insights::{enter, read},
    revocation_delivery::lent,
    shop::counter_codes::relay_of,
};

#[test]
fn a_new_relay_is_offered_once_a_direct_connection_fails_and_refused_without_a_public_address() {
    let world = World::new(Engine::Sled);
    let (ana, mut shop) = lent(&world, world.home("ana", "person"), "");
    let (_relay, url) = relay_of(&world, &shop);
    until("she knows of it", 60, || {
        ana.run("peer show shop")["other_relays"][0] == url
    });
    let mut page = enter(&ana);
    assert!(!read(&mut page, "/").contains(&url));

    shop.stop();
    until("Today offers it", 60, || {
        read(&mut page, "/").contains(&url)
    });
    page.submit("/", "/companies/shop/relays", &format!("relay={url}"));
    let said = ana.expect_refusal("relay follow shop --yes").message;
    assert!(
        said.contains(&format!("Allod won’t contact {url}")),
        "{said}"
    );

    let unchanged = ana.run("peer show shop");
    assert!(
        unchanged["relays"].is_null() && unchanged["other_relays"][0] == url,
        "{unchanged}"
    );
}

#[test]
fn a_shops_today_and_its_doctor_name_the_same_silent_relay() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let (relay, url) = relay_of(&world, &shop);
    let mut page = enter(&shop);
    assert!(!read(&mut page, "/").contains("isn’t responding"));

    drop(relay);
    until("the shop has called it in vain", 60, || {
        shop.items("relay list")[0]["online"] == false
    });

    let finding = format!("Your relay {url} isn’t responding.");
    assert!(read(&mut page, "/").contains(&finding));
    assert_eq!(
        shop.run_text("doctor --json")
            .stdout_text()
            .matches(&finding)
            .count(),
        1
    );
}

#[test]
fn removing_a_relay_that_has_ended_names_the_customers_who_lend_through_it() {
    let world = World::new(Engine::Sled);
    let (mut ana, shop) = lent(&world, world.home("ana", "person"), "");
    let (relay, url) = relay_of(&world, &shop);
    ana.run(&format!("relay add {url} --yes"));
    until("they share it", 60, || {
        shop.run("peer show ana")["relays"][0] == url
    });
    ana.stop();
    drop(relay);

    let removal = shop.run_text(&format!("relay remove {url}"));
    let said = removal.stdout_text();
    assert!(
        said.contains("taken back there by ana") && !said.contains("still collects"),
        "{said}"
    );
    assert_eq!(shop.items("relay lost")[0]["peer"], "ana");
    assert!(read(&mut enter(&shop), "/").contains("has lost messages or gone offline"));
}

#[test]
fn all_that_reports_a_revocation_as_waiting_names_the_relay_that_is_down() {
    let world = World::new(Engine::Sled);
    let (ana, mut shop) = lent(&world, world.home("ana", "person"), "");
    let (relay, url) = relay_of(&world, &shop);
    ana.run(&format!("relay add {url} --yes"));
    until("they share it", 60, || {
        ana.run("peer show shop")["relays"][0] == url
    });
    shop.stop();
    drop(relay);
    until("she has called the shop in vain", 60, || {
        ana.run("peer show shop")["last_problem"].is_object()
    });

    let sentence = format!("{url}, which doesn’t have it yet");
    let says = |line: &str, wanted: &str| {
        let said = ana.run_text(line).stdout_text();
        assert!(said.contains(wanted), "{line}: {said}");
    };
    for line in [
        "take-back shop --yes",
        "peer list",
        "peer show shop",
        "loans access shop",
    ] {
        says(line, &sentence);
    }
    says("doctor", &format!("can’t reach shop through {url}"));

    let mut page = enter(&ana);
    for screen in ["/", "/companies/shop"] {
        let shown = read(&mut page, screen);
        assert!(shown.contains(&sentence), "{screen}: {shown}");
    }
    says("peer forget shop --yes", &sentence);
}

#[test]
fn a_new_relay_that_she_has_added_herself_takes_one_tap() {
    let world = World::new(Engine::Sled);
    let (ana, mut shop) = lent(&world, world.home("ana", "person"), "");
    let (_relay, url) = relay_of(&world, &shop);
    until("she knows of it", 60, || {
        ana.run("peer show shop")["other_relays"][0] == url
    });
    shop.stop();
    let mut page = enter(&ana);
    until("Today offers it", 60, || {
        read(&mut page, "/").contains(&url)
    });

    ana.run(&format!("relay add {url} --yes"));
    page.submit(
        "/settings/relays",
        "/companies/shop/relays",
        &format!("relay={url}"),
    );

    let followed = ana.run("peer show shop");
    assert!(
        followed["relays"][0] == url && followed["offered_relays"].is_null(),
        "{followed}"
    );
}

#[test]
fn an_older_copy_is_not_called_damaged_and_stops_offering_what_is_done() {
    let world = World::new(Engine::Sled);
    let (mut ana, shop) = lent(&world, world.home("ana", "person"), "");
    let copy = ana.home.with_extension("older");
    ana.stop();
    assert!(
        Command::new("cp")
            .arg("-a")
            .arg(&ana.home)
            .arg(&copy)
            .status()
            .unwrap()
            .success()
    );
    ana.start();
    ana.run("set contact/me/city=Nice");
    shop.wait_for_value("contact/me/city", "ana", "Nice");

    ana.stop();
    fs::remove_dir_all(&ana.home).unwrap();
    fs::rename(&copy, &ana.home).unwrap();
    ana.start();
    until("she learns that it is older", 60, || {
        ana.run("peer show shop")["knows_newer"] == true
    });
    assert!(
        ana.run_text("doctor")
            .stdout_text()
            .contains("Your history is intact")
    );

    let mut page = enter(&ana);
    assert!(read(&mut page, "/companies/shop").contains("Take back everything"));
    for screen in ["/", "/companies", "/companies/shop", "/companies/shop/end"] {
        let shown = read(&mut page, screen);
        assert!(
            !shown.contains("aren’t lending") && !shown.contains("Nothing lent"),
            "{screen}: {shown}"
        );
    }
    ana.run("take-back shop --yes");
    until("the shop has heard", 60, || {
        ana.run("peer show shop")["all_taken_back"].is_string()
    });
    let shown = read(&mut page, "/companies/shop");
    assert!(
        shown.contains("you took everything back") && !shown.contains("Take back everything"),
        "{shown}"
    );
}

#[test]
fn the_sign_of_a_restored_shop_is_refused_at_its_relay_and_the_reprinted_one_works() {
    let world = World::new(Engine::Sled);
    let mut shop = world.company("shop");
    let (_relay, url) = relay_of(&world, &shop);
    let ana = world.person("ana");
    ana.run(&format!("relay add {url} --yes"));
    let preview = |code: &Value| {
        let body = json!({ "text": code["code"] }).to_string();
        request(&ana, "POST", "/v1/previews", &body).json()
    };
    let printed = shop.run("code add --ask contact/me/city --purpose delivery");
    let backup = world.directory().join("shop.backup");
    shop.run(&format!("backup create {}", backup.display()));
    shop.stop();
    assert_eq!(preview(&printed)["name"], "shop");

    fs::remove_dir_all(&shop.home).unwrap();
    restored(&shop, &backup, &shop.phrase, Engine::Sled)
        .json()
        .unwrap();
    shop.start();
    until("the relay has withdrawn the card", 60, || {
        shop.run("admin review")["relays_with_old_codes"].is_null()
    });
    assert_eq!(preview(&printed)["error"]["id"], "code-unknown-there");

    shop.run("admin review --approve all");
    let reprinted = shop.items("code list").remove(0);
    assert_eq!(preview(&reprinted)["name"], "shop");
}
