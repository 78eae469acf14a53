//! Tests that a label program gets what a loan allows the carrier, and that the customer reads of
//! it everywhere.

use allod_harness::{Engine, World, until};
use serde_json::{Value, json};

use super::{Shop, refusal, text};
use crate::{
    household::insights::{enter, read},
    shop::rights_answers::asks,
};

#[track_caller]
fn says(screen: &str, sentences: &[&str]) {
    sentences
        .iter()
        .for_each(|sentence| assert!(screen.contains(sentence), "no {sentence:?} in {screen}"));
}

#[test]
fn a_carrier_gets_name_and_street_and_the_customer_reads_that_taking_back_does_not_reach_it() {
    let world = World::new(Engine::Sled);
    let mut shop = Shop::of(world.home("shop", "company"));
    let mut ana = world.person("Ana");
    let person = shop.meets(&ana);
    let labels = shop.key("labels --scope read:delivery");
    let form = "name=DPD&site=dpd.example&purpose=DeliveryOfGoods&gets=contact/me/name&gets=contact/me/street";
    enter(&shop.node).submit("/shop/recipients", "/shop/recipients", form);
    assert_eq!(
        shop.node.items("admin recipient list")[0]["gets"],
        json!(["contact/me/name", "contact/me/street"])
    );
    assert_eq!(
        shop.node
            .expect_refusal(
                "admin recipient add X --site x/y --purpose delivery --gets contact/me/name"
            )
            .exit,
        2
    );
    ana.run(
        "set contact/me/name=Anastasia contact/me/street=Quai contact/me/email=ana@example.org",
    );
    let ask = shop
        .node
        .run("ask Ana contact/me/name contact/me/street contact/me/email --purpose delivery");
    let ask = text(&ask["ask"]);
    until("the request", 30, || !ana.items("request list").is_empty());
    let question = read(&mut enter(&ana), &format!("/asks/{ask}"));
    says(
        &question,
        &[
            "Passed to",
            "DPD (dpd.example)",
            "Don’t pass my details on, except to DPD.",
        ],
    );
    assert!(!question.contains("Don’t pass my details on to anyone."));
    says(
        &ana.run_text(&format!("request show {ask}"))
            .expect_success()
            .stdout_text(),
        &["to DPD (dpd.example)"],
    );
    let grant = text(&ana.run(&format!("request answer {ask} --yes"))["grant"]);
    shop.node.wait_for_value("contact/me/street", "Ana", "Quai");

    // She is away when the label is printed, and the shop's node dies right after it.
    ana.stop();
    let passed = format!("POST /v1/people/{person}/passed");
    let to = |name: &str| json!({ "to": name, "reason": "7" });
    let label = shop.ok(&labels, &passed, to("DPD"));
    shop.node.kill();
    assert_eq!(
        label["lent"][0]["fields"],
        json!({ "name": "Anastasia", "street": "Quai" })
    );
    shop.start();
    ana.start();
    until("the report", 60, || {
        ana.items("loans used")
            .iter()
            .filter(|used| used["passed_to"] == "DPD")
            .count()
            == 2
    });

    shop.node.run(
        "admin recipient add Poste --site poste.example --purpose delivery --gets contact/me/name",
    );
    let nothing = refusal(403, "recipient-not-named");
    let care = shop.key("desk --scope read:care");
    assert_eq!(shop.refused(&labels, &passed, to("Poste")), nothing);
    assert_eq!(shop.refused(&care, &passed, to("DPD")), nothing);
    let values: Value = shop.node.run("get --from Ana --for DPD")["values"].clone();
    assert_eq!(values.as_array().unwrap().len(), 2);
    let mut its = enter(&shop.node);
    let customer = format!("/customers/{person}");
    says(&read(&mut its, &customer), &["Copy for DPD"]);
    let shown = its
        .submit(&customer, &format!("{customer}/passed"), "to=DPD")
        .body;
    assert!(shown.contains("Quai") && !shown.contains("ana@example.org"));
    says(&read(&mut its, &customer), &["Handed over to DPD on"]);
    says(
        &read(&mut its, "/audit?customer=an"),
        &["handed over", "to DPD"],
    );
    for by in ["labels", "computer"] {
        let audit = shop.node.items(&format!("admin audit --by {by}"));
        let handover = audit.iter().find(|line| line["deed"] == "passed");
        assert_eq!(handover.unwrap()["recipients"][0], "DPD", "{by}");
    }

    let gave = "shop gave ";
    let beyond = "Taking back does not reach DPD (dpd.example)";
    let on_the_page = [
        gave,
        "DPD (dpd.example)",
        "Taking back doesn’t reach it",
        "Write to DPD",
    ];
    says(
        &read(&mut enter(&ana), "/take-back?from=shop"),
        &on_the_page,
    );
    says(
        &ana.run_text(&format!("revoke {grant}"))
            .expect_success()
            .stdout_text(),
        &[gave, beyond],
    );
    until("the purge", 30, || {
        ana.items("loans")[0]["purge"] == "confirmed"
    });
    assert_eq!(shop.refused(&labels, &passed, to("DPD")), nothing);
    assert_eq!(shop.node.expect_refusal("get --from Ana --for DPD").exit, 5);
    let mut hers = enter(&ana);
    for screen in [
        "/companies/shop",
        &format!("/taken-back?from=shop&grant={grant}"),
    ] {
        says(&read(&mut hers, screen), &on_the_page);
    }
    for screen in ["/data/contact/me", "/companies?has=contact/me/street"] {
        says(&read(&mut hers, screen), &["DPD may have it"]);
    }
    says(
        &read(&mut hers, "/happened"),
        &[
            "may pass details on to DPD",
            gave,
            "That does not reach DPD",
        ],
    );
    says(
        &read(&mut hers, "/requests/new?who=DPD&right=erase"),
        &["DPD"],
    );
    says(
        &ana.run_text("loans access contact/me/street")
            .expect_success()
            .stdout_text(),
        &[gave, beyond],
    );
    assert!(
        !ana.run_text("loans access contact/me/email")
            .expect_success()
            .stdout_text()
            .contains("DPD")
    );
    says(
        &ana.run_text("log").expect_success().stdout_text(),
        &[
            "may be passed on to DPD",
            "street to DPD",
            "which does not reach DPD",
        ],
    );
    let receipt = hers.get(&format!("/receipts/{grant}")).body;
    says(
        &receipt,
        &[
            "May be passed on to: DPD (dpd.example)",
            "except to those whom the loan names",
        ],
    );

    let id = asks(&ana, &shop.node, "erase");
    let reply = its.get(&format!("/requests/{id}")).body;
    assert!(
        reply.contains("Tell it about this request") && !reply.contains("value=\"DPD\""),
        "nobody has told it yet"
    );
    says(&read(&mut its, &customer), &["Handed over to DPD on"]);
    says(
        &ana.run_text("peer forget shop --yes")
            .expect_success()
            .stdout_text(),
        &[gave, beyond],
    );
}
