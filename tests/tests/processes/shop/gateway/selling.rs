//! A pricing program at the gateway, with a key that has only the scope `offers`.

use std::{fs, net::TcpListener};

use allod_harness::{Engine, World, eventually, until};
use serde_json::{Value, json};

use super::{Shop, answer, refusal, text, webhooks::bell};

#[test]
fn a_pricing_program_hears_of_a_quote_request_and_quotes_and_reads_nothing_else_of_the_customer() {
    let world = World::new(Engine::Sled);
    let home = world.home("shop", "company");
    let ana = world.person("Ana");
    let settings = home.home.join("config.toml");
    fs::write(
        &settings,
        fs::read_to_string(&settings).unwrap() + "[gateway]\nprivate_webhooks = true\n",
    )
    .unwrap();
    let mut shop = Shop::of(home);
    let person = shop.meets(&ana);
    ana.run("set contact/me/name=Anastasia");
    let key = shop.key("prices --scope offers");
    let other = shop.key("crm --scope feed give read:care");
    let ok = |call: &str, body: Value| {
        let answer = shop.ok(&key, call, body);
        assert!(!answer.to_string().contains("Ana"), "{call}: {answer}");
        answer
    };

    // The call that waits is answered by the quote request, which the cursor then leaves behind.
    let cursor = text(&ok("GET /v1/received-quote-requests", Value::Null)["cursor"]);
    let waiting = shop.send(
        &key,
        &format!("GET /v1/received-quote-requests?after={cursor}&wait=60"),
        &Value::Null,
    );
    let mine = text(&ana.run("quote add Van --category moving --area FR-69")["quote_request"]);
    ana.run(&format!("quote send {mine} shop --say Piano --yes"));
    let page = answer(waiting).json();
    let quote_request = &page["items"][0];
    let cursor = text(&page["cursor"]);
    assert_eq!(
        (
            &quote_request["says"],
            &quote_request["peer"],
            &quote_request["who"]
        ),
        (&json!("Piano"), &json!(person), &Value::Null)
    );
    let count = |query: &str| {
        ok(
            &format!("GET /v1/received-quote-requests?{query}"),
            Value::Null,
        )["items"]
            .as_array()
            .unwrap()
            .len()
    };
    let queries = [
        &format!("after={cursor}"),
        "area=FR",
        "area=FR-75",
        "category=bank",
        "from=markets",
    ];
    assert_eq!(queries.map(count), [0, 1, 0, 0, 0]);

    let van = json!({
        "name": "Van",
        "category": "moving",
        "areas": ["FR"],
        "price": { "currency": "EUR", "once": "810" }
    });
    let standing = format!(
        "/v1/offers/{}",
        text(&ok("POST /v1/offers", van.clone())["offer"])
    );
    let quote = format!(
        "POST /v1/received-quote-requests/{}/offers",
        text(&quote_request["quote_request"])
    );
    let price = json!({ "price": "700 EUR" });
    for call in [
        "GET /v1/received-quote-requests",
        "GET /v1/offers",
        "POST /v1/offers",
        &quote,
        &format!("DELETE {standing}"),
    ] {
        assert_eq!(
            shop.refused(&other, call, van.clone()),
            refusal(403, "node-gateway-lacks-scope"),
            "{call}"
        );
    }
    assert_eq!(
        shop.refused(&key, &quote, json!({ "price": "700" })),
        refusal(400, "node-bad-amount")
    );
    let first = ok(
        &quote,
        json!({ "price": "640.00 EUR", "asks": ["contact/me/name"] }),
    );
    assert_eq!(
        (&first["state"], &first["peer"]),
        (&json!("sent"), &json!(person))
    );
    ok(&quote, price.clone());
    ok(&quote, json!({ "file": van }));
    assert_eq!(
        shop.refused(&key, &quote, price.clone()),
        refusal(403, "trade-too-many-quotes")
    );

    // She chooses. The program learns that, and still reads nothing that she lends.
    let cheapest = text(&ana.items(&format!("offer list {mine}"))[0]["offer"]);
    ana.run(&format!("offer accept {cheapest} --yes"));
    shop.node
        .wait_for_value("contact/me/name", "Ana", "Anastasia");
    assert_eq!(
        ok(
            &format!("GET /v1/offers/{}", text(&first["offer"])),
            Value::Null
        )["chosen_by"],
        json!([person])
    );
    assert_eq!(
        ok("GET /v1/offers", Value::Null)["items"]
            .as_array()
            .unwrap()
            .len(),
        4
    );
    for call in [
        "GET /v1/people",
        "GET /v1/feed",
        &format!("GET /v1/people/{person}"),
    ] {
        assert_eq!(
            shop.refused(&key, call, Value::Null),
            refusal(403, "node-gateway-lacks-scope"),
            "{call}"
        );
    }
    until("the quote request's end", 30, || count("area=FR") == 0);
    assert_eq!(
        shop.refused(&key, &quote, price),
        refusal(403, "node-offers-quote-request-over")
    );
    assert_eq!(
        ok(&format!("DELETE {standing}"), Value::Null)["ended"],
        "withdrawn"
    );

    // A system with such a key is rung, and a cursor from before a restart misses no quote request.
    let receiver = TcpListener::bind("127.0.0.1:0").unwrap();
    receiver.set_nonblocking(true).unwrap();
    let added = shop.node.run(&format!(
        "admin system add erp --webhook http://{}/bell",
        receiver.local_addr().unwrap()
    ));
    shop.key("erp --system erp --scope offers");
    let mine = text(&ana.run("quote add Loan --category bank --area FR")["quote_request"]);
    ana.run(&format!("quote send {mine} shop --yes"));
    let next_bell = || Some(bell(&receiver, &text(&added["webhook_secret"]), "204 Fine").1);
    assert_eq!(
        eventually("its bell", 60, || next_bell()
            .filter(|body| body["type"] == "quote_request"))["data"],
        json!({})
    );
    shop.node.kill();
    shop.start();
    assert_eq!(
        shop.get(&key, &format!("/v1/received-quote-requests?after={cursor}"))["items"][0]["category"],
        "bank"
    );
}
