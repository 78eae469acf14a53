//! Tests that a company's check of an age is changed by nothing that the customer types, lends or
//! corrects.

use std::{
    io::Write,
    process::{Command, Stdio},
};

use allod_harness::{Engine, World, require_tools, root, until};
use serde_json::{Value, json};

use super::{Shop, refusal};
use crate::{
    household::insights::{enter, read},
    shop::rights_answers::{asks, awaits},
};

#[test]
fn a_checked_age_changes_only_by_a_new_check() {
    let world = World::new(Engine::Sled);
    let shop = Shop::of(world.home("shop", "company"));
    let ana = world.person("Ana");
    let person = shop.meets(&ana);
    let key = shop.key("verifier --scope give read:age");
    let put = format!("PUT /v1/people/{person}/records/check/1");
    let here = format!("/v1/people/{person}");
    let result =
        json!({ "over_18": false, "how": "wallet", "issuer": "Ministry", "on": "2020-01-03" });
    let wrong = [
        ("token", json!("eyJ")),
        ("over_18", json!("true")),
        ("how", json!("guess")),
        ("on", json!("soon")),
    ];
    let more = [
        ("issuer", json!("x".repeat(129))),
        ("issuer", json!({ "a": 1 })),
        ("on", json!("2999-01-01")),
    ];
    for (name, value) in wrong.into_iter().chain(more) {
        let mut fields = result.clone();
        fields[name] = value;
        assert_eq!(
            shop.refused(&key, &put, json!({ "fields": fields })).0,
            400,
            "{name}"
        );
    }
    assert_eq!(shop.get(&key, &here)["checked"], json!([]));
    shop.ok(&key, &put, json!({ "fields": result }));
    assert_eq!(
        shop.refused(&key, &put, json!({ "fields": { "over_18": true } })),
        refusal(400, "checked-malformed")
    );
    let checked = shop.get(&key, &here)["checked"].clone();
    assert_eq!(
        (&checked[0]["over_18"], &checked[0]["issuer"]),
        (&json!(false), &json!("Ministry"))
    );
    assert!(
        shop.get(&shop.key("labels --scope read:delivery"), &here)
            .get("checked")
            .is_none()
    );
    until("her copy", 30, || {
        read(&mut enter(&ana), "/companies/shop").contains("found that you were not over 18")
    });

    ana.run("set check/me/over_18=true check/me/how=wallet check/me/on=2026-01-01 identity/me/over_18=true");
    ana.run("lend shop check/me/over_18 check/me/how check/me/on identity/me/over_18 --purpose age --yes");
    until("the loan", 30, || {
        shop.lent(&key, &person)["how"] == "wallet"
    });
    let id = asks(&ana, &shop.node, "rectify check/me/over_18");
    until("the answer", 30, || {
        shop.node
            .try_run(&format!("letter answer {id} done --yes"))
            .is_ok()
    });
    assert_eq!(
        awaits(&ana, &id, "state", "answered")["corrected"],
        json!([])
    );
    assert_eq!(shop.get(&key, &here)["checked"], checked);
    for node in [&ana, &shop.node] {
        assert!(
            read(&mut enter(node), &format!("/requests/{id}")).contains("That takes a new check.")
        );
    }
    let mut its = enter(&shop.node);
    let customer = format!("/customers/{person}");
    let values = its
        .submit(
            &customer,
            &format!("{customer}/values"),
            "purpose=AgeVerification",
        )
        .body;
    assert!(values.contains("Over 18: their word."));

    its.submit(&customer, &format!("{customer}/age"), "over_18=true");
    assert!(read(&mut its, &customer).contains("Over 18 Checked"));
    let is_told =
        || read(&mut enter(&ana), "/companies/shop").contains("checked that you are over 18");
    until("her new copy", 30, is_told);

    let id = asks(&ana, &shop.node, "access");
    shop.node.run(&format!("letter answer {id} done --yes"));
    awaits(&ana, &id, "state", "answered");
    assert!(is_told(), "the answer holds the result too");

    // The shop keeps its results, also when she wants no copies. Only an erasure removes them.
    ana.run("data gift refuse shop check");
    until("the refusal", 30, || {
        shop.node
            .items("loans --given")
            .iter()
            .all(|gift| gift["given_back"] == true)
    });
    shop.ok(
        &key,
        &format!("PUT /v1/people/{person}/records/check/2"),
        json!({ "fields": result }),
    );
    assert_eq!(
        shop.get(&key, &here)["checked"].as_array().unwrap().len(),
        3
    );
    // Erasing one of them must not let another decide.
    let id = asks(&ana, &shop.node, "erase check/*/issuer");
    shop.node.run(&format!("letter answer {id} done --yes"));
    awaits(&ana, &id, "state", "answered");
    assert!(shop.get(&key, &here)["checked"] == json!([]) && !is_told());
}

#[test]
fn the_example_records_only_what_its_verifier_has_verified() {
    require_tools(&["python3"]);
    let world = World::new(Engine::Sled);
    let shop = Shop::of(world.home("shop", "company"));
    let ana = world.person("Ana");
    let person = shop.meets(&ana);
    let key = shop.key("verifier --scope give read:age");
    let after = |is_verified: bool| -> Value {
        let mut example = Command::new("python3");
        example
            .arg(root().join("docs/examples/record_age_check.py"))
            .arg(&person)
            .stdin(Stdio::piped());
        example
            .env("ALLOD_GATEWAY", format!("http://{}", shop.address))
            .env("ALLOD_KEY", &key);
        let mut child = example.spawn().unwrap();
        let result = json!({ "verified": is_verified, "claims": { "age_over_18": true }, "issuer": "Ministry" });
        write!(child.stdin.take().unwrap(), "{result}").unwrap();
        assert_eq!(child.wait().unwrap().success(), is_verified);
        shop.get(&key, &format!("/v1/people/{person}"))["checked"].clone()
    };
    assert_eq!(after(false), json!([]));
    assert_eq!(after(true)[0]["over_18"], true);
}
