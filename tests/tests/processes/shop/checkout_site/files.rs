//! `allod checkout`, the check of its published files, and what asks for their upload.

use std::{fs, process::Command};

use allod_harness::{BackgroundCommand, Engine, Node, World, binary, http::Http};
use serde_json::{Value, json};

use super::{PAGE, shop_with_app};
use crate::{
    backup::restored,
    domain::{first_screen, home, web},
    shop::counter_codes::relay_of,
};

const UPLOAD: &str = "Upload your web checkout’s files";

fn proof_in(answer: &Value) -> Value {
    serde_json::from_str(answer["files"][0]["text"].as_str().unwrap()).unwrap()
}

/// The id of `doctor`'s finding about the checkout.
fn finding(shop: &Node) -> Value {
    let report = shop.run_text("doctor --json").stdout_text();
    let report: Value = serde_json::from_str(report.lines().next().unwrap()).unwrap();
    let checks = report["checks"].as_array().unwrap();
    let check = checks.iter().find(|check| check["name"] == "checkout");
    check.map_or(Value::Null, |check| check["id"].clone())
}

#[test]
fn a_checkout_says_what_it_lacks_and_keeps_its_link_when_it_is_changed() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let folder = world.directory().join("out");
    let set = |words: &str| format!("checkout set {words} --to {}", folder.display());
    let lacks = |line: &str, advice: &str| {
        let refused = shop.expect_refusal(line);
        assert!(
            refused.exit == 2 && refused.attempt.contains(advice),
            "{refused:?}"
        );
    };

    assert_eq!(shop.expect_refusal("checkout").exit, 4);
    lacks(&set("http://shop.localhost/"), "https://");
    lacks(&set(&format!("{PAGE} --for 20y")), "--for");
    lacks(&set(PAGE), "admin app");
    shop.run("admin app https://app.example");
    lacks(&set(PAGE), "relay add");
    assert!(shop.try_run("admin domain").is_err() && !folder.exists());

    let (_relay, _) = relay_of(&world, &shop);
    shop.run(
        "admin recipient add DPD --site dpd.example --purpose delivery --gets contact/me/address",
    );
    let first = shop.run(&set(PAGE));
    assert_eq!(first["carriers"], json!(["DPD"]));
    assert_eq!(first["lasts_s"], 30 * 86_400);
    assert_eq!(
        proof_in(&first)["checkout"],
        json!({ "page": PAGE, "link": first["link"] })
    );
    lacks(&set("https://other.localhost/"), "admin domain prove");

    let changed = shop.run(&set("https://shop.localhost/pay --for 7d --invoices"));
    assert_eq!(changed["link"], first["link"]);
    assert_eq!(changed["lasts_s"], 7 * 86_400);
    assert_eq!(shop.items("code list").len(), 1);
    assert!(
        shop.try_run("code show").is_err(),
        "it is no sign for the counter"
    );

    shop.run("admin domain remove --yes");
    assert_eq!(finding(&shop), "node-checkout-outdated");
    shop.run(&set(PAGE));

    let removed = shop.run(&format!("checkout remove --yes --to {}", folder.display()));
    assert!(proof_in(&removed)["checkout"].is_null() && proof_in(&removed)["card"].is_string());
    assert!(
        !fs::read_to_string(folder.join("allod.js"))
            .unwrap()
            .contains("ALLOD:")
    );
    assert!(shop.items("code list").is_empty() && finding(&shop).is_null());
}

#[test]
fn the_files_are_checked_as_a_phone_reads_them_and_asked_for_after_new_keys() {
    let world = World::new(Engine::Sled);
    let web = web(&world);
    let mut shop = home(&world, &web, "shop", "company").started();
    let mut serve = Command::new(&shop.inside[0]);
    serve.args(&shop.inside[1..]).arg(binary()).arg("--home");
    serve.arg(world.directory().join("relay"));
    serve.args("relay serve --json --url http://127.0.0.1:81 --listen 127.0.0.1:81".split(' '));
    let mut relay = BackgroundCommand::start(&mut serve);
    relay.next_json();
    shop.run("relay add http://127.0.0.1:81 --yes");
    shop.run("admin app https://app.example");

    let www = world.directory().join("www/.well-known");
    let publish = format!("checkout --to {}", www.display());
    let elsewhere = world.directory().join("out");
    shop.run(&format!(
        "checkout set https://shop.example/pay --to {}",
        elsewhere.display()
    ));
    assert_eq!(finding(&shop), "checkout-file-missing");
    assert!(first_screen(&shop).contains(UPLOAD));

    for name in ["allod.json", "allod.js"] {
        fs::copy(elsewhere.join(name), www.join(name)).unwrap();
    }
    assert_eq!(finding(&shop), "checkout-file-no-cors");
    assert_eq!(shop.run(&publish)["needs_upload"], false);
    assert_eq!(finding(&shop), "checkout-published");
    assert!(!first_screen(&shop).contains(UPLOAD));

    fs::write(www.join("allod.js"), "alert(1)").unwrap();
    assert_eq!(finding(&shop), "checkout-file-differs");
    let before = shop.run(&publish);

    let asks_for_upload_until_it_is_done = |shop: &Node| {
        assert!(first_screen(shop).contains(UPLOAD));
        assert_eq!(finding(shop), "checkout-file-differs");
        assert_ne!(shop.run(&publish)["link"], before["link"]);
        assert_eq!(finding(shop), "checkout-published");
        assert!(!first_screen(shop).contains(UPLOAD));
    };
    let said = shop.run_text("code replace --yes").stdout_text();
    assert!(said.contains("allod checkout --to"), "{said}");
    asks_for_upload_until_it_is_done(&shop);

    let backup = world.directory().join("shop.backup");
    shop.run(&format!("backup create {}", backup.display()));
    shop.stop();
    fs::remove_dir_all(&shop.home).unwrap();
    restored(&shop, &backup, &shop.phrase, Engine::Sled)
        .json()
        .unwrap();
    shop.start();
    shop.run("admin review --approve all");
    asks_for_upload_until_it_is_done(&shop);
}

#[test]
fn the_page_sets_up_the_checkout_and_offers_the_same_files() {
    const SCREEN: &str = "/shop/checkout";
    let world = World::new(Engine::Sled);
    let (shop, _relay) = shop_with_app(&world, "https://app.example");
    let mut page = Http::from_login_link(shop.run("open --print")["url"].as_str().unwrap());

    let refused = page.submit(SCREEN, SCREEN, "page=shop.localhost");
    assert!(refused.status == 400 && refused.body.contains("must start with https://"));
    page.submit(
        SCREEN,
        SCREEN,
        &format!("page={PAGE}&lasts=604800&invoices=yes"),
    );
    let checkout = shop.run("checkout");
    assert_eq!(
        [&checkout["lasts_s"], &checkout["invoices"]],
        [&json!(604_800), &json!(true)]
    );

    let script = page.get("/shop/checkout/files/allod.js");
    assert_eq!(script.body, checkout["files"][1]["text"]);
    assert!(
        page.get("/shop/checkout/files/allod-checkout.zip")
            .body
            .starts_with("PK")
    );
    assert!(
        !page.get("/code").body.contains("ALLOD:"),
        "it is no sign for the counter"
    );

    page.submit(SCREEN, "/shop/checkout/remove", "");
    assert_eq!(shop.expect_refusal("checkout").exit, 4);
}
