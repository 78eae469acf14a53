//! A shop that loses its disk, as its owner and its programs see it.

use std::fs;

use allod_harness::{Engine, World, http::Http, until};
use serde_json::{Value, json};

use super::{Shop, refusal, text};

#[test]
fn after_one_review_the_gateway_is_back_says_paused_and_sends_invoices() {
    let world = World::new(Engine::Sled);
    let node = world.home("shop", "company");
    let mut ana = world.person("Ana");
    let settings = node.home.join("config.toml");
    let before = fs::read_to_string(&settings).unwrap();
    fs::write(settings, before + "[gateway]\naddress = \"127.0.0.1:0\"\n").unwrap();
    let mut shop = Shop {
        node,
        address: String::new(),
    };
    shop.start();
    let key = shop.key("crm --scope feed give metrics read:delivery");
    let id = shop.meets(&ana);
    ana.run("set contact/me/city=Arles");
    ana.run("lend shop contact/me/city --purpose delivery --yes");
    until("the city", 30, || {
        shop.lent(&key, &id) == json!({ "city": "Arles" })
    });
    let invoice = |number: u8| format!("PUT /v1/people/{id}/records/invoice/{number}");
    let total = || json!({ "fields": { "total": "9" } });
    shop.ok(&key, &invoice(1), total());
    let backup = world.directory().join("shop.backup").display().to_string();
    shop.node.run(&format!("backup create {backup}"));
    shop.node.kill();
    ana.stop();

    let node = world.uninitialised_node("back");
    let said = node
        .run_with_stdin(
            &format!("backup restore {backup} --no-passphrase"),
            &shop.node.phrase,
        )
        .expect_success()
        .stdout_text();
    assert!(
        said.contains("allod admin review")
            && said.contains("127.0.0.1:0")
            && !said.contains("allod peer resume"),
        "{said}"
    );
    let mut back = Shop {
        node,
        address: String::new(),
    };
    back.start();
    back.node.run(&format!(
        "admin review --approve {}",
        text(&back.node.run("admin review")["keys"][0]["key"])
    ));
    assert_eq!(
        back.refused(&key, &invoice(2), total()),
        refusal(409, "review-gifts-first")
    );
    let mut page = Http::from_login_link(&text(&back.node.run("open")["url"]));
    let today = page.get("/").body;
    assert!(
        today.contains("Review what was restored") && today.contains("back since the restore"),
        "{today}"
    );
    assert_eq!(page.submit("/review", "/review", "id=all").status, 303);
    assert!(
        page.get("/review")
            .body
            .contains("Everything has been reviewed")
    );
    let left = back.node.run("admin review");
    assert_eq!(
        (&left["gifts"], &left["customers"]["away"]),
        (&Value::Null, &json!(1))
    );
    let person = back.get(&key, &format!("/v1/people/{id}"));
    assert_eq!(
        (&person["state"], &person["lent"]),
        (&json!("paused"), &json!([]))
    );
    assert_eq!(person["paused"][0]["paths"], json!(["contact/me/city"]));
    assert_eq!(back.get(&key, "/v1/people")["items"][0]["state"], "paused");
    let table = page.get("/customers").body;
    assert!(
        table.contains("Paused since restore") && !table.contains("Nothing lent"),
        "{table}"
    );
    let screen = page.get(&format!("/customers/{id}")).body;
    assert!(screen.contains("hasn’t reconnected since"), "{screen}");
    assert!(!screen.contains("Sharing with") && !screen.contains("/resume"));
    assert_eq!(back.node.run("customer list")["items"][0]["paused"], true);
    back.ok(&key, &invoice(2), total());

    ana.start();
    crate::backup::confirm_restore(&ana, "shop");
    until("the city is back", 30, || {
        back.lent(&key, &id) == json!({ "city": "Arles" })
    });
    assert_eq!(
        back.get(&key, &format!("/v1/people/{id}"))["state"],
        "paired"
    );
    assert!(!page.get("/customers").body.contains("Paused since restore"));
    let metrics = back.call(&key, "GET /metrics", Value::Null).body;
    assert!(
        metrics.contains("allod_customers{state=\"back\"} 1\n"),
        "{metrics}"
    );
    back.ok(&key, &invoice(3), total());
}
