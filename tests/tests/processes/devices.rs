//! Tests of a person's linked devices, on real nodes.

use allod_harness::{Engine, Node, World, pair, until};
use serde_json::Value;

use crate::household::insights::{enter, read};

const CITY: &str = "contact/me/city";

/// Pairs two nodes, each with its own command.
fn link(inviter: &Node, invite: &str, scanner: &Node, accept: &str) {
    let mut waiting = inviter.spawn(&format!("{invite} --yes --json"));
    scanner.run(&format!(
        "{accept} {} --yes",
        waiting.next_json()["invitation"].as_str().unwrap()
    ));
    assert_eq!(waiting.wait_for_exit().0, 0);
}

/// Waits until the first device that a node lists is as wanted, and returns it.
pub fn device(node: &Node, what: &str, is_so: impl Fn(&Value) -> bool) -> Value {
    until(what, 90, || {
        node.items("device list").first().is_some_and(&is_so)
    });
    node.items("device list").remove(0)
}

#[test]
fn a_linked_device_lists_and_takes_back_the_others_loans_until_it_is_blocked() {
    let world = World::new(Engine::Sled);
    let mut laptop = world.person("laptop");
    let desk = world.person("desk");
    let shop = world.company("shop");
    pair(&shop, &laptop);
    laptop.run(&format!("set {CITY}=Lyon contact/me/email=ana@example.org"));
    let loan = laptop.run(&format!("lend shop {CITY} --purpose care --yes"))["grant"].clone();
    laptop.run("lend shop contact/me/email --purpose care --yes");
    assert_eq!(shop.expect_refusal("device add --yes").code, "usage");
    link(&laptop, "device add", &desk, "device add");
    let seen = device(&desk, "the loans are listed", |seen| {
        seen["loans"].as_array().unwrap().len() == 2
    });
    assert!(
        seen["device"] == "laptop" && seen["state"] == "linked" && seen["last_seen"].is_string(),
        "{seen}"
    );
    assert!(
        desk.try_run(&format!("get {CITY}")).is_err(),
        "nothing is adopted by itself"
    );
    let mut page = enter(&desk);
    assert!(
        read(&mut page, "/").contains("Has newer details")
            && read(&mut page, "/companies").contains("Lent from")
    );
    let said = desk.run_text(&format!("loans access {CITY}")).stdout_text();
    assert!(
        said.contains("laptop also lends your city to shop"),
        "{said}"
    );
    assert!(
        !desk
            .run_text("company list")
            .expect_success()
            .stdout_text()
            .contains("laptop"),
        "a device is no company"
    );
    assert!(
        laptop
            .expect_refusal(&format!("lend desk {CITY} --purpose care --yes"))
            .message
            .contains("your devices")
    );
    assert!(
        desk.expect_refusal(&format!("ask laptop {CITY} --purpose care"))
            .message
            .contains("your devices")
    );

    laptop.stop();
    let said = desk
        .run_text(&format!("device revoke {}", loan.as_str().unwrap()))
        .expect_success()
        .stdout_text();
    assert!(said.contains("is waiting"), "{said}");
    shop.wait_for_value(CITY, "laptop", "Lyon");
    laptop.start();
    shop.wait_for_refusal(CITY, "laptop", "revoked");
    let other = device(&desk, "the loan goes", |seen| {
        seen["loans"].as_array().unwrap().len() == 1
    })["loans"][0]
        .clone();

    assert_eq!(laptop.run("device block desk")["state"], "blocked");
    assert_eq!(laptop.expect_refusal("device block shop").code, "not_found");
    device(&desk, "it learns of the block", |seen| {
        seen["state"] == "blocked"
    });
    assert_eq!(
        desk.expect_refusal(&format!(
            "device revoke {}",
            other["grant"].as_str().unwrap()
        ))
        .code,
        "not_found"
    );
    shop.wait_for_value("contact/me/email", "laptop", "ana@example.org");
}

#[test]
fn a_code_links_no_device_unless_both_sides_began_under_devices() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let thief = world.person("thief");
    let shop = world.company("shop");
    ana.run(&format!("set {CITY}=Lyon"));
    link(&thief, "device add", &ana, "peer accept");
    assert!(ana.items("device list").is_empty());
    let seen = device(&thief, "it waits", |seen| seen["state"] == "waiting");
    assert_eq!(seen["newer"], serde_json::json!([]));

    let code = shop.run("code add");
    let said = ana
        .expect_refusal(&format!(
            "device add {} --yes",
            code["code"].as_str().unwrap()
        ))
        .message;
    assert!(
        said.contains("isn’t from one of your devices") && shop.items("peer list").is_empty(),
        "{said}"
    );
}
