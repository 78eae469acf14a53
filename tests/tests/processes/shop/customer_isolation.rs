//! Tests with real nodes that importing a shop's files gives no customer another's data.

use allod_harness::{Engine, Node, World, control};

use super::rights_answers::{Tab, asks, awaits};

/// The shop invites somebody, and types no name for them.
pub fn invites(shop: &Node, customer: &Node, options: &str) {
    let mut waiting = shop.spawn(&format!("peer invite --yes --json {options}"));
    // The options name the account in the same way for both sides.
    customer.run(&format!(
        "peer accept {} --yes {options}",
        waiting.next_json()["invitation"].as_str().unwrap()
    ));
    assert_eq!(waiting.wait_for_exit().0, 0);
}

pub fn file(world: &World, name: &str, text: &str) -> String {
    let path = world.directory().join(name);
    std::fs::write(&path, text).unwrap();
    path.display().to_string()
}

/// All that a customer has after the shop has answered their request for access.
fn accessed(customer: &Node, shop: &Node) -> String {
    let id = asks(customer, shop, "access");
    shop.run(&format!("letter answer {id} done --yes"));
    awaits(customer, &id, "transfer", "complete");
    customer.run_text("export").expect_success().stdout_text()
}

#[test]
fn who_names_herself_like_a_customer_who_has_not_paired_gets_nothing_of_his() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let eve = world.person("10042");
    let ben = world.person("Ben");
    invites(&shop, &eve, "--account 10077");
    let orders = file(
        &world,
        "orders.csv",
        "customer,item\n10042,his lamp\n10077,her chair\n10099,a desk\n",
    );
    let import = format!("import {orders} --kind purchase --about customer --yes");
    let first = shop.run(&import);

    let skipped: Vec<_> = first["skipped"]
        .as_array()
        .unwrap()
        .iter()
        .map(|one| one["id"].clone())
        .collect();
    assert_eq!(skipped, ["import-skip-not-chosen", "import-skip-no-peer"]);
    assert!(
        shop.expect_refusal("set purchase/9/item=x --about 10042")
            .message
            .contains("Their account is 10077")
    );

    invites(&shop, &ben, "--account 10042");
    assert_eq!(shop.run(&import)["new"], 1);
    let hers = accessed(&eve, &shop);
    let his = accessed(&ben, &shop);
    assert!(
        hers.contains("her chair") && !hers.contains("his lamp"),
        "{hers}"
    );
    assert!(
        his.contains("his lamp") && !his.contains("her chair"),
        "{his}"
    );
}

#[test]
fn two_customers_rows_with_one_id_stay_two_records_and_an_export_moves_none() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let ana = world.person("Ana");
    let ben = world.person("Ben");
    invites(&shop, &ana, "--account A1");
    invites(&shop, &ben, "--account B2");
    let import = |rows: &str| {
        let text = format!("Date,Amount,Description,Transaction ID,customer,door_code\n{rows}");
        shop.run(&format!(
            "import {} --kind transaction --about customer --yes",
            file(&world, "till.csv", &text)
        ))
    };
    assert_eq!(
        import("2026-01-15,-10.00,Lamp,INV-00000001,A1,her door\n")["new"],
        1
    );
    assert_eq!(
        import("2026-01-15,-20.00,Desk,INV-00000001,B2,\n")["new"],
        1
    );
    let both = "2026-02-15,-1.00,Pen,INV-00000002,A1,\n2026-02-16,-2.00,Ink,INV-00000002,B2,\n";
    assert_eq!(
        [
            import(both)["new"].clone(),
            import(both)["unchanged"].clone()
        ],
        [2, 2]
    );

    let export = shop
        .run_text("export")
        .expect_success()
        .stdout_text()
        .replace("\"about\":\"A1\"", "\"about\":\"B2\"");
    let import = format!("import {} --yes", file(&world, "all.json", &export));
    let moved = shop.run(&import);
    assert_eq!(
        (
            &moved["changed"],
            moved["held_back"].as_array().unwrap().len()
        ),
        (&0.into(), 2)
    );
    let said = shop.run_text(&import).expect_success().stdout_text();
    assert!(
        said.contains("held back") && !said.contains("--yes"),
        "{said}"
    );
    assert_eq!(shop.expect_refusal(&format!("{import} --strict")).exit, 1);
    let his = accessed(&ben, &shop);
    assert!(his.contains("Desk") && !his.contains("her door"), "{his}");
}

#[test]
fn a_form_that_is_sent_as_it_came_does_not_make_a_strangers_name_the_companys() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let eve = world.person("10042");
    invites(&shop, &eve, "");
    let tab = Tab::of(&shop);
    let set = "set order/1/item=lamp --about 10042";
    let screen = format!(
        "/customers/{}",
        shop.run("peer show peer-10042")["id"].as_str().unwrap()
    );
    assert!(
        tab.get(&screen)
            .contains("name=\"chosen\" autocomplete=\"off\" value=\"\"")
    );

    for form in ["chosen=", "name=peer-10042"] {
        tab.post(&format!("{screen}/name"), form);
        assert_eq!(shop.expect_refusal(set).code, "not_found");
    }

    tab.post(&format!("{screen}/name"), "chosen=10042");
    shop.run(set);
    assert_eq!(shop.run("peer account 10042 K7")["account"], "K7");
    shop.run("set order/1/item=lamp --about K7");
    assert!(shop.run("peer account K7 --remove")["account"].is_null());
}

#[test]
fn a_script_erases_nothing_and_reports_no_breach_without_a_yes() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let ana = world.person("Ana");
    invites(&shop, &ana, "--account 1");
    shop.run("set order/1/item=lamp --about 1");
    let id = asks(&ana, &shop, "erase");
    for answer in ["done", "partly --ground bills", "done --by-hand"] {
        assert_eq!(
            shop.expect_refusal(&format!("letter answer {id} {answer}"))
                .exit,
            2,
            "{answer}"
        );
    }
    assert_eq!(
        shop.expect_refusal("admin report-breach contact/me/city --text stolen")
            .exit,
        2
    );
    assert_eq!(shop.get("order/1/item"), "lamp");
    shop.run(&format!("letter answer {id} done --yes"));
    assert_eq!(shop.expect_refusal("get order/1/item").code, "not_found");
}

#[test]
fn who_came_by_the_counter_code_is_linked_only_after_her_screen_was_compared() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let ana = world.person("Ana");
    ana.run(&format!(
        "peer accept {} --yes",
        shop.run("code add")["code"].as_str().unwrap()
    ));
    let number = allod_harness::eventually("the shop answers", 60, || {
        ana.items("peer list")[0]["number"].as_u64()
    });
    let name = format!("customer-{number}");
    let known = || {
        shop.try_run(&format!("peer show {name}"))
            .ok()
            .filter(|peer| peer["state"] == "paired")
    };
    let peer = allod_harness::eventually("she is a customer", 60, known);
    let tab = Tab::of(&shop);
    let path = format!("/customers/{}/number", peer["id"].as_str().unwrap());

    assert!(tab.get(&path).contains("Their phone shows"));
    assert!(
        tab.post(&path, "number=10042")
            .contains("Compare with their screen first")
    );
    assert_eq!(
        shop.expect_refusal(&format!("peer customer {name} 10042"))
            .code,
        "usage"
    );
    assert!(known().unwrap()["customer"].is_null());

    tab.post(&path, "number=10042&same=yes");
    assert_eq!(shop.run("peer show 10042")["id"], peer["id"]);
    assert!(shop.run("peer customer 10042 --remove")["customer"].is_null());
}

#[test]
fn a_shop_lends_nothing_to_a_name_that_a_customer_chose() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let eve = world.person("Ana");
    invites(&shop, &eve, "--account 10042");
    shop.run("set invoice/8/total=17.50");

    let lend = |name: &str| format!("lend {name} invoice/8/total --purpose care --yes");
    for line in [lend("Ana"), lend("Ana") + " --mode give"] {
        let refused = shop.expect_refusal(&line);
        assert!(refused.message.contains("10042"), "{}", refused.message);
    }
    let give = |name: &str| {
        let body = r#"{"record": "order/1", "fields": {"item": "teapot"}}"#;
        control::request(&shop, "POST", &format!("/v1/peers/{name}/records"), body).status
    };
    assert_ne!(give("Ana"), 200);
    assert!(shop.items("loans").is_empty());
    assert_eq!(give("10042"), 200);

    shop.run(&lend("10042"));
    shop.run("peer rename Ana Ana");
    shop.run(&lend("Ana"));
}
