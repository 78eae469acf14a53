//! Tests what both pages and the terminal say while a company's system keeps a value, and while a
//! purge waits for it.

use allod_harness::{Engine, World, until};
use serde_json::json;

use super::Shop;
use crate::shop::rights_answers::Tab;

#[test]
fn what_a_system_keeps_is_no_use_and_both_sides_read_that_its_purge_is_awaited() {
    const KEPT: &str = "in its own database";
    let world = World::new(Engine::Sled);
    let shop = Shop::of(world.home("shop", "company"));
    let ana = world.person("Ana");
    let person = shop.meets(&ana);
    ana.run("set contact/me/city=Perpignan");
    ana.run("lend shop contact/me/city --purpose delivery --yes");
    shop.node.run("admin system add crm");
    let crm = shop.key("crm --system crm --scope feed read:delivery");
    until("the value", 60, || {
        shop.lent(&crm, &person) == json!({ "city": "Perpignan" })
    });
    until("the report", 60, || !ana.items("loans used").is_empty());
    let hers = Tab::of(&ana);
    let its = Tab::of(&shop.node);
    let printed = ["loans used", "log"].map(|line| {
        (
            ana.run_text(line).expect_success().stdout_text(),
            "reads there aren’t counted",
        )
    });
    let shown =
        ["/companies/shop", "/happened"].map(|path| (hers.get(path), "where use isn’t counted"));
    for (said, uncounted) in printed.into_iter().chain(shown) {
        assert!(said.contains(KEPT) && said.contains(uncounted), "{said}");
        assert!(
            !["0 times", "Not used", "used your", "> used <"]
                .iter()
                .any(|word| said.contains(word)),
            "{said}"
        );
    }
    assert!(
        ana.items("loans")[0]["last_use"].is_null()
            && !hers.get("/companies").contains("Last used")
    );

    ana.run("revoke shop contact/me/city --yes");
    let screen = format!("/customers/{person}");
    let unconfirmed = "hasn’t yet confirmed that it has removed its copies";
    until("the shop reads what it waits for", 60, || {
        its.get(&screen).contains("Waiting for <bdi>crm</bdi>")
    });
    until("she reads that it is not confirmed", 60, || {
        hers.get("/companies/shop").contains(unconfirmed)
    });
    shop.ok(
        &crm,
        "POST /v1/feed/done",
        json!({ "cursor": shop.get(&crm, "/v1/feed")["cursor"] }),
    );
    until("the confirmation", 60, || {
        !hers.get("/companies/shop").contains(unconfirmed)
    });
    let screen = its.get(&screen);
    assert!(
        screen.contains("Copy removed") && !screen.contains("Waiting for"),
        "{screen}"
    );
}
