//! Tests of revoking in full and while the company is offline, of answering in part, and of
//! forgetting.

use allod_harness::{
    Engine, World, alice_and_shop, eventually, lent_grant_id, on_both_engines, pair, until,
};

on_both_engines![taking_back_while_the_company_is_away_survives_a_kill_right_after_the_answer];

fn taking_back_while_the_company_is_away_survives_a_kill_right_after_the_answer(engine: Engine) {
    let world = World::new(engine);
    let (mut alice, mut shop, names) = alice_and_shop(&world);
    let grant = lent_grant_id(&alice.run("lend shop contact/me/city --purpose care --yes"));
    shop.wait_for_value("contact/me/city", &names.inviter, "Paris");
    shop.stop();
    let taken = alice.run(&format!("revoke {grant}"));
    alice.kill();
    assert_eq!(taken["revoked"][0]["grant"], grant.as_str(), "{taken}");
    assert_eq!(taken["revoked"][0]["delivered_through"], 1, "{taken}");
    assert_eq!(
        (&taken["purge"], &taken["deliveries"][0]["state"]),
        (&"awaited".into(), &"queued".into()),
        "{taken}"
    );

    alice.start();
    let shown = alice.run(&format!("loans show {grant}"));
    assert_eq!(
        (&shown["state"], &shown["purge"]),
        (&"revoked".into(), &"awaited".into()),
        "{shown}"
    );

    alice.run("set contact/me/city=Lyon");
    shop.start();
    let refused = shop.wait_for_refusal("contact/me/city", &names.inviter, "revoked");
    assert_eq!(refused.exit, 5);

    until("the purge is confirmed", 20, || {
        alice.run(&format!("loans show {grant}"))["purge"] == "confirmed"
    });
    for node in [&alice, &shop] {
        let check = node.run("log --verify");
        assert!(
            check["ok"] == true && check["gaps"].as_array().is_some_and(Vec::is_empty),
            "{check}"
        );
    }

    // Revoking again is a conflict, and a new grant has another id.
    let again = alice.expect_refusal(&format!("revoke {grant}"));
    assert_eq!((again.exit, again.code.as_str()), (1, "conflict"));
    let second = lent_grant_id(&alice.run("lend shop contact/me/city --purpose care --yes"));
    assert_ne!(second, grant);
    shop.wait_for_value("contact/me/city", &names.inviter, "Lyon");
}

#[test]
fn all_that_a_peer_holds_is_taken_back() {
    let world = World::new(Engine::Sled);
    let (alice, shop, names) = alice_and_shop(&world);
    for field in ["city", "email", "street"] {
        alice.run(&format!(
            "lend shop contact/me/{field} --purpose care --yes"
        ));
    }

    shop.wait_for_value("contact/me/email", &names.inviter, "alice@example.org");
    assert_eq!(alice.expect_refusal("revoke shop").exit, 2);
    let taken = alice.run("revoke shop --yes");
    assert_eq!(
        taken["revoked"].as_array().map(Vec::len),
        Some(3),
        "{taken}"
    );

    for field in ["city", "email", "street"] {
        shop.wait_for_refusal(&format!("contact/me/{field}"), &names.inviter, "revoked");
    }
    assert!(
        alice
            .items("loans --given")
            .iter()
            .all(|grant| grant["state"] == "revoked")
    );
}

#[test]
fn an_answer_in_part_lends_that_part() {
    let world = World::new(Engine::Sled);
    let (alice, shop, names) = alice_and_shop(&world);
    let line = format!(
        "ask {} contact/me/city --optional contact/me/street --optional contact/me/email --purpose delivery --reason 'order 7' --until 30d",
        names.inviter
    );
    let asked = shop.run(&line);
    assert_eq!(asked["state"], "sent", "{asked}");

    let ask = eventually("the ask arrives", 20, || {
        alice.items("request list --in").first().cloned()
    });
    assert_eq!(
        (&ask["state"], &ask["reason"], &ask["purpose"]),
        (&"open".into(), &"order 7".into(), &"DeliveryOfGoods".into())
    );

    let id = ask["ask"].as_str().unwrap();
    let shown = alice.run(&format!("request show {id}"));
    assert!(
        shown.to_string().contains("3 rue des Lilas"),
        "the values that would leave are shown: {shown}"
    );

    // An answer cannot lend what was not asked for. It may leave out required fields, since the
    // person decides.
    assert_eq!(
        alice
            .expect_refusal(&format!(
                "request answer {id} --only contact/me/city --only contact/me/phone --yes"
            ))
            .exit,
        2
    );

    let given = alice.run(&format!(
        "request answer {id} --only contact/me/city --only contact/me/street --until 5d --yes"
    ));
    assert_eq!(
        given["selectors"].as_array().map(Vec::len),
        Some(2),
        "{given}"
    );

    shop.wait_for_value("contact/me/street", &names.inviter, "3 rue des Lilas");
    assert_eq!(
        shop.read_lent("contact/me/email", &names.inviter)
            .unwrap_err()
            .code,
        "no_grant"
    );

    until("the company sees a part", 20, || {
        shop.items("request list --out")[0]["state"] == "partly"
    });
    assert_eq!(shop.items("request list --out")[0]["grant"], given["grant"]);

    let again = alice.expect_refusal(&format!("request answer {id} --yes"));
    assert_eq!((again.exit, again.code.as_str()), (1, "conflict"));
    // A partial answer ends the whole ask, so the asker cannot withdraw it.
    assert_eq!(
        shop.expect_refusal(&format!(
            "request withdraw {}",
            asked["ask"].as_str().unwrap()
        ))
        .code,
        "conflict"
    );
}

#[test]
fn what_is_not_there_is_said_before_it_is_answered() {
    let world = World::new(Engine::Sled);
    let (alice, shop, names) = alice_and_shop(&world);
    shop.run(&format!(
        "ask {} contact/me/city contact/me/nickname --purpose delivery",
        names.inviter
    ));
    let ask = eventually("the ask arrives", 20, || {
        alice.items("request list --in").first().cloned()
    });
    let id = ask["ask"].as_str().unwrap();
    let shown = String::from_utf8(alice.run_text(&format!("request show {id}")).stdout).unwrap();
    let line = shown
        .lines()
        .find(|line| line.starts_with("contact/me/nickname "));
    assert!(
        line.is_some_and(|line| line.ends_with("(no value yet)")),
        "{shown}"
    );

    let refused = alice.expect_refusal(&format!("request answer {id} --yes"));
    assert_eq!(
        (refused.exit, refused.code.as_str()),
        (4, "not_found"),
        "{refused:?}"
    );
    assert!(
        refused.message.contains("contact/me/nickname"),
        "{refused:?}"
    );

    // The command that the error suggests works.
    let given = alice.run(&format!(
        "{} --yes",
        refused.attempt.strip_prefix("allod ").unwrap()
    ));
    assert_eq!(
        given["selectors"],
        serde_json::json!(["contact/me/city"]),
        "{given}"
    );
    shop.wait_for_value("contact/me/city", &names.inviter, "Paris");
}

#[test]
fn forgetting_a_peer_takes_all_back_on_both_sides() {
    let world = World::new(Engine::Sled);
    let (alice, shop, names) = alice_and_shop(&world);
    let from = names.inviter.as_str();
    let grant = lent_grant_id(&alice.run("lend shop contact/me/city --purpose care --yes"));
    shop.run("set transaction/order-7/amount=42.00");
    shop.run(&format!(
        "lend {from} transaction/order-7/amount --purpose care --yes"
    ));
    shop.wait_for_value("contact/me/city", from, "Paris");
    alice.wait_for_value("transaction/order-7/amount", "shop", "42");
    let gone = alice.run("peer forget shop --yes");
    assert_eq!(gone["peer"], "shop", "{gone}");
    assert_eq!(gone["revoked"], serde_json::json!([grant]), "{gone}");

    until("the shop is refused", 20, || {
        shop.read_lent("contact/me/city", from).is_err()
    });
    until("alice is refused", 20, || {
        alice
            .read_lent("transaction/order-7/amount", "shop")
            .is_err()
    });
    assert_ne!(
        alice
            .expect_refusal("lend shop contact/me/city --purpose care --yes")
            .exit,
        0
    );

    until("both sides know", 20, || {
        let states = |node: &allod_harness::Node| {
            node.items("peer list")
                .iter()
                .filter(|peer| peer["state"] == "paired")
                .count()
        };
        states(&alice) + states(&shop) == 0
    });

    // The same two can begin again, as strangers.
    let again = pair(&alice, &shop);
    alice.run(&format!(
        "lend '{}' contact/me/city --purpose care --yes",
        again.scanner
    ));
    shop.wait_for_value("contact/me/city", &again.inviter, "Paris");
}
