//! A call with an `Idempotency-Key` acts once, and every call is logged and counted without a name.

use allod_harness::{Engine, World, until};
use serde_json::{Value, json};

use super::{Shop, answer, refusal, text};

/// A key, followed by the header that names a call.
pub(super) fn named(key: &str, name: &str) -> String {
    format!("{key}\r\nidempotency-key: {name}")
}

pub(super) fn ask(field: &str) -> Value {
    json!({ "selectors": [format!("contact/me/{field}")], "purpose": "delivery" })
}

#[test]
fn a_repeated_call_acts_once_also_across_a_crash_and_a_repeated_read_checks_the_loan() {
    let world = World::new(Engine::Sled);
    let mut shop = Shop::of(world.home("shop", "company"));
    let mut ana = world.person("Ana");
    let person = shop.meets(&ana);
    let key = shop.key("kiosk --scope ask connect messages metrics read:delivery");
    let post = |what: &str| format!("POST /v1/people/{person}/{what}");
    let asks = post("asks");
    let asked = |shop: &Shop| shop.node.items("request list --out").len();
    shop.node.run(
        "admin recipient add DPD --site dpd.example --purpose delivery --gets contact/me/street",
    );

    // A refusal changes nothing, so its name is still free. Another key has names of its own.
    let one = named(&key, "1");
    assert_eq!(
        shop.refused(&one, &asks, ask("Street")),
        refusal(400, "bad-path")
    );
    let first = shop.ok(&one, &asks, ask("street"));
    assert_eq!(shop.ok(&named(&key, "\"1\""), &asks, ask("street")), first);
    for (call, body) in [(&*asks, ask("city")), ("POST /v1/codes", Value::Null)] {
        assert_eq!(
            shop.refused(&one, call, body),
            refusal(422, "node-gateway-call-reused")
        );
    }
    assert_eq!(
        shop.refused(&named(&key, &"x".repeat(256)), &asks, ask("city"))
            .0,
        400
    );
    assert_ne!(
        shop.ok(
            &named(&shop.key("site --scope ask"), "1"),
            &asks,
            ask("street")
        ),
        first
    );
    let write = |shop: &Shop| {
        shop.ok(
            &named(&key, "2"),
            &post("messages"),
            json!({ "text": "Dear Ana" }),
        )
    };
    let message = write(&shop);

    ana.run("set contact/me/street=Quai");
    until("the requests", 30, || ana.items("request list").len() == 2);
    let grant = text(&ana.run(&format!("request answer {} --yes", text(&first["ask"])))["grant"]);
    shop.node.wait_for_value("contact/me/street", "Ana", "Quai");
    let label = named(&key, "3");
    let passed = post("passed");
    let to = json!({ "to": "DPD" });
    let [mut handed, mut again] = [(); 2].map(|()| shop.ok(&label, &passed, to.clone()));
    // A repetition reads the loan again, and each word of hers in between renews its lease.
    let [earlier, later] =
        [&mut handed, &mut again].map(|answer| answer["lent"][0]["readable_until"].take());
    let [earlier, later] =
        [earlier, later].map(|until| text(&until).parse::<jiff::Timestamp>().unwrap());
    assert_eq!((again, earlier <= later), (handed, true));

    // She does not acknowledge the next request, so the shop dies between its change and its
    // answer.
    ana.daemon().signal("STOP");
    let four = named(&key, "4");
    let all = asked(&shop) + 1;
    let _waiting = shop.send(&four, &asks, &ask("city"));
    until("the change", 30, || asked(&shop) == all);
    let meanwhile = answer(shop.send(&four, &asks, &ask("city")));
    let said = shop.node.daemon_stderr();
    shop.node.kill();
    ana.daemon().signal("CONT");
    shop.start();
    let after = shop.refused(&four, &asks, ask("city"));
    // On a very slow machine the first call may have given up waiting for her, and have been
    // answered.
    assert!(
        meanwhile.status == 409 && meanwhile.head.contains("retry-after")
            || meanwhile.status == 200
    );
    assert!(
        after == refusal(410, "node-gateway-call-answer-lost") || after.0 == 200,
        "{after:?}"
    );
    assert_eq!(
        (
            shop.ok(&one, &asks, ask("street")),
            write(&shop),
            asked(&shop)
        ),
        (first, message, all)
    );
    assert_eq!(
        shop.get(&key, &format!("/v1/people/{person}/messages"))["items"]
            .as_array()
            .unwrap()
            .len(),
        1
    );

    // She was told of one handover, so the repetition gives neither a newer street nor one that she
    // took back.
    ana.run("set contact/me/street=Place");
    shop.node
        .wait_for_value("contact/me/street", "Ana", "Place");
    assert_eq!(
        shop.refused(&label, &passed, to.clone()),
        refusal(410, "node-gateway-call-outdated")
    );
    ana.run(&format!("revoke {grant} --yes"));
    until("the revocation", 30, || {
        shop.refused(&label, &passed, to.clone()) == refusal(403, "recipient-not-named")
    });
    until("one report", 30, || {
        ana.items("loans used")
            .iter()
            .filter(|used| used["passed_to"] == "DPD")
            .count()
            == 1
    });

    // Only a UUID is taken for an id, and strangers share one line.
    let id = "0199c0de-0000-7000-8000-000000000007";
    let with_id = |id: &str| {
        shop.call(
            &format!("{key}\r\nx-request-id: {id}"),
            "DELETE /v1/feed",
            Value::Null,
        )
        .head
    };
    assert!(
        with_id(id).contains(&format!("x-request-id: {id}")) && with_id(id).contains("allow: GET")
    );
    assert!(with_id("Ana").contains("x-request-id: ") && !with_id("Ana").contains("Ana"));
    shop.ok(
        &key,
        &format!("PUT /v1/people/{person}"),
        json!({ "customer": "C-4711" }),
    );
    for _ in 0..20 {
        assert_eq!(
            shop.call("allod_guess", "GET /v1/people?customer=C-4711", Value::Null)
                .status,
            401
        );
    }
    let counts = shop.call(&key, "GET /metrics", Value::Null).body;
    for line in [
        "allod_gateway_calls_total{method=\"GET\",route=\"/v1/people\",status=\"401\"} 20\n",
        "allod_gateway_call_seconds_count{method=\"PUT\",route=\"/v1/people/{person}\"} 1\n",
    ] {
        assert!(counts.contains(line), "{counts}");
    }
    let said = said + &shop.node.stop().1;
    assert!(
        said.contains(&format!("id={id} key=k-"))
            && said.contains("route=/v1/people/{person}/asks status=422")
    );
    assert_eq!(said.matches("without a valid key").count(), 1, "{said}");
    for secret in ["Ana", "Quai", "C-4711", "kiosk", &person, &key] {
        assert!(
            !said.contains(secret) && !counts.contains(secret),
            "{secret}"
        );
    }
}
