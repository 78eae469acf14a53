//! Tests of lending between real nodes: modes, end times, use reports, and lending back.

use std::{fs, path::PathBuf, thread, time::Duration};

use allod_harness::{Engine, Node, World, alice_and_shop, lent_grant_id, pair, until};
use serde_json::Value;

#[test]
fn what_is_asked_for_and_stands_elsewhere_is_named() {
    let world = World::new(Engine::Sled);
    let (alice, shop, names) = alice_and_shop(&world);
    alice
        .run("set contact/moi/telephone=0611 contact/maman/phone=0622 contact/me/adresse=elsewhere contact/moi/pays=");
    let wanted = "contact/me/phone contact/me/street contact/me/country contact/me/birthday";
    shop.run(&format!(
        "ask {} {wanted} --purpose delivery",
        names.inviter
    ));
    until("the ask is there", 20, || {
        !alice.items("request list --in").is_empty()
    });
    let ask = alice.items("request list --in")[0]["ask"]
        .as_str()
        .unwrap()
        .to_owned();
    let alike = alice.run(&format!("request show {ask}"))["alike"].clone();

    let found: Vec<_> = alike
        .as_array()
        .unwrap()
        .iter()
        .map(|alike| (&alike["selector"], &alike["path"], &alike["value"]))
        .collect();
    assert_eq!(found.len(), 1, "{alike}");
    assert_eq!(*found[0].1, "contact/moi/telephone", "{alike}");
    assert_eq!(
        (found[0].0, found[0].2),
        (&"contact/me/phone".into(), &"0611".into())
    );
}

#[test]
fn the_three_modes_differ() {
    let world = World::new(Engine::Sled);
    let (mut alice, shop, names) = alice_and_shop(&world);
    let from = names.inviter.as_str();
    alice.run("set contact/me/a=1 contact/me/b=1 contact/me/c=1");
    for (field, mode) in [("a", "follow"), ("b", "once"), ("c", "reference")] {
        let line =
            format!("lend shop contact/me/{field} --purpose care --until 30d --mode {mode} --yes");
        let given = alice.run(&line);
        assert_eq!(given["deliveries"][0]["state"], "delivered", "{given}");
    }
    for field in ["a", "b", "c"] {
        shop.wait_for_value(&format!("contact/me/{field}"), from, "1");
    }
    alice.run("set contact/me/a=2 contact/me/b=2 contact/me/c=2");
    // Follow gets the change, once keeps its version, and reference reads live.
    shop.wait_for_value("contact/me/a", from, "2");
    assert_eq!(shop.read_lent("contact/me/b", from).unwrap(), "1");
    assert_eq!(shop.read_lent("contact/me/c", from).unwrap(), "2");

    alice.stop();
    assert_eq!(shop.read_lent("contact/me/a", from).unwrap(), "2");
    assert_eq!(shop.read_lent("contact/me/b", from).unwrap(), "1");
    let refused = shop.read_lent("contact/me/c", from).unwrap_err();
    assert_eq!((refused.exit, refused.code.as_str()), (8, "unreachable"));
    assert_eq!(
        refused.message,
        "alice has to be online for you to read this, and it didn’t respond."
    );

    alice.start();
    until("the live one is read again", 20, || {
        shop.read_lent("contact/me/c", from)
            .is_ok_and(|value| value == "2")
    });
    assert_eq!(shop.read_lent("contact/me/b", from).unwrap(), "1");
}

/// How often the system woke a node's engine.
fn wakings(node: &Node) -> u64 {
    let tasks = fs::read_dir(format!("/proc/{}/task", node.process_id())).unwrap();
    let is_engine = |task: &PathBuf| {
        fs::read_to_string(task.join("comm")).is_ok_and(|name| name.trim() == "engine")
    };
    let engine = tasks.map(|task| task.unwrap().path()).find(is_engine);
    let status = fs::read_to_string(engine.expect("it has a thread").join("status")).unwrap();
    let count = status
        .lines()
        .find_map(|line| line.strip_prefix("voluntary_ctxt_switches:"))
        .unwrap();
    count.trim().parse().unwrap()
}

#[test]
fn what_ended_is_dropped_at_its_time_by_nodes_that_sleep_until_then() {
    let world = World::new(Engine::Sled);
    let (alice, shop, names) = alice_and_shop(&world);
    let grant =
        lent_grant_id(&alice.run("lend shop contact/me/city --purpose care --until 12s --yes"));
    shop.wait_for_value("contact/me/city", &names.inviter, "Paris");

    // The read is reported first.
    thread::sleep(Duration::from_secs(3));
    let before = [&alice, &shop].map(wakings);
    thread::sleep(Duration::from_secs(2));
    for (node, before) in [&alice, &shop].into_iter().zip(before) {
        let woken = wakings(node) - before;
        assert!(
            woken < 200,
            "{}: {woken} times in 2 s, and nothing happened",
            node.name
        );
    }

    let shown = format!("loans show {grant}");
    until("the shop says that it dropped it", 30, || {
        alice.run(&shown)["purge"] == "confirmed"
    });
}

#[test]
fn what_the_company_knows_is_lent_back_with_its_source_and_time() {
    let world = World::new(Engine::Sled);
    let (alice, shop, names) = alice_and_shop(&world);
    shop.run(&format!(
        "set transaction/order-7/amount=42.00 --about {}",
        names.inviter
    ));
    let back = lent_grant_id(&shop.run(&format!(
        "lend {} transaction/*/amount --purpose care --until 1y --yes",
        names.inviter
    )));
    let given = lent_grant_id(&alice.run("lend shop contact/me/city --purpose delivery --yes"));
    until("it is there", 20, || {
        alice.items("data list transaction --from shop").len() == 1
    });
    let id = alice.items("data list transaction --from shop")[0]["id"]
        .as_str()
        .unwrap()
        .to_owned();
    let field = alice.items(&format!("get {id}/amount --from shop"))[0].clone();
    assert_eq!(
        (&field["value"], &field["type"], &field["peer"]),
        (&"42".into(), &"decimal".into(), &"shop".into())
    );
    assert_eq!(field["grant"], back.as_str());

    for key in ["source", "at"] {
        assert!(
            field[key].as_str().is_some_and(|text| !text.is_empty()),
            "{field}"
        );
    }

    for (node, peer) in [(&alice, "shop"), (&shop, names.inviter.as_str())] {
        let both = node.items(&format!("loans access {peer}"));
        let mut ways: Vec<_> = both
            .iter()
            .map(|grant| grant["direction"].as_str().unwrap())
            .collect();
        ways.sort_unstable();
        assert_eq!(ways, ["given", "held"], "{both:?}");

        let ids: Vec<_> = both
            .iter()
            .map(|grant| grant["grant"].as_str().unwrap())
            .collect();
        assert!(
            ids.contains(&given.as_str()) && ids.contains(&back.as_str()),
            "{both:?}"
        );
    }
}

#[test]
fn a_company_says_whom_a_record_is_about_and_its_export_keeps_that() {
    let world = World::new(Engine::Sled);
    let (alice, shop, names) = alice_and_shop(&world);
    let customer = names.inviter.as_str();
    let about = |record: &str| shop.items(&format!("get {record}"))[0]["about"].clone();
    shop.run(&format!(
        "set order/1/total=1 order/2/total=2 --about {customer}"
    ));
    shop.run("set order/3/total=3");
    assert_eq!(
        shop.expect_refusal("set order/2/note=x --about everybody")
            .code,
        "conflict"
    );
    shop.run("set order/2 --about everybody");
    assert_eq!(
        ["order/1", "order/2", "order/3"].map(about),
        [customer.into(), "everybody".into(), Value::Null]
    );
    assert_eq!(
        shop.expect_refusal("set order/3/total=4 --about Bob").code,
        "not_found"
    );
    assert_eq!(shop.get("order/3/total"), "3", "nothing of it was done");
    let refused = alice.expect_refusal("set contact/me/city=Lyon --about shop");
    assert_eq!(refused.exit, 2);
    assert!(
        refused.message.starts_with("--about is for companies"),
        "{}",
        refused.message
    );

    let file = world.directory().join("orders.json");
    shop.run(&format!("export --to {}", file.display()));
    let text = fs::read_to_string(&file).unwrap();
    fs::write(
        &file,
        text.replace("\"everybody\"", "\"Bob\"")
            .replace("order/", "invoice/"),
    )
    .unwrap();
    let imported = shop.run(&format!("import {}", file.display()));
    assert_eq!(
        (&imported["records"], &imported["skipped"][0]["id"]),
        (&2.into(), &"import-skip-no-peer".into())
    );
    assert_eq!(imported["skipped"][0]["where"], "about Bob");
    assert_eq!(
        ["invoice/1", "invoice/3"].map(about),
        [customer.into(), Value::Null]
    );
    assert_eq!(
        alice
            .expect_refusal(&format!("import {}", file.display()))
            .exit,
        2
    );
}

#[test]
fn a_large_value_arrives_whole() {
    let world = World::new(Engine::Sled);
    let (alice, shop, names) = alice_and_shop(&world);
    let text: String =
        (0..32_000).map(|i| format!("{i:08}")).collect::<String>()[..250_000].to_owned();
    alice
        .run_with_stdin("set document/scan/text", &text)
        .expect_success();
    alice.run("lend shop document/scan/text --purpose care --yes");
    shop.wait_for_value("document/scan/text", &names.inviter, &text);
}

#[test]
fn a_person_sees_the_account_when_pairing_and_the_reason_of_each_read() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    let shop = world.company("shop");
    let invite = || {
        let mut inviting = shop.spawn("peer invite --yes --json --account ana@example.org");
        let invited = inviting.next_json();
        (inviting, invited["invitation"].as_str().unwrap().to_owned())
    };

    let (mut inviting, invitation) = invite();
    let refused = alice.expect_refusal(&format!("peer accept {invitation} --name other --yes"));
    assert!(refused.message.contains("ana@example.org"), "{refused:?}");
    assert_ne!(inviting.wait_for_exit().0, 0);
    assert!(alice.items("peer list").is_empty());

    let (mut inviting, invitation) = invite();
    assert_eq!(
        alice.run(&format!(
            "peer accept {invitation} --account ana@example.org --yes"
        ))["account"],
        "ana@example.org"
    );

    inviting.next_json();
    alice.run("set contact/me/city=Paris contact/me/email=ana@example.org");
    alice.run("lend shop contact/me/city --purpose delivery --yes");
    alice.run("lend shop contact/me/email --purpose delivery --mode reference --yes");
    until("both grants are there", 20, || {
        shop.items("loans").len() == 2
    });
    shop.run("get contact/me/city --from alice --reason 'order 7'");
    shop.run("get contact/me/city contact/me/email --from alice --reason 'order 8'");
    until("all reads are reported", 20, || {
        alice.items("loans used").len() == 3
    });
    assert_eq!(alice.items("loans access contact/me/city")[0]["uses"], 2);

    let used = alice.items("loans used");
    for (path, reason) in [
        ("contact/me/city", "order 7"),
        ("contact/me/city", "order 8"),
        ("contact/me/email", "order 8"),
    ] {
        assert!(
            used.iter()
                .any(|line| line["path"] == path && line["reason"] == reason),
            "{used:?}"
        );
    }
}

#[test]
fn today_names_a_request_until_it_is_answered_and_a_revocation_until_it_has_arrived() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let mut shop = world.company("shop");
    pair(&shop, &ana);
    let today = |node: &Node| node.run_text("today").expect_success().stdout_text();
    assert!(today(&ana).starts_with("No request"), "{}", today(&ana));

    ana.run("set contact/me/phone=0102030405");
    let ask = shop.run("ask ana contact/me/phone --purpose delivery")["ask"].take();
    until("the request has arrived", 30, || {
        ana.run("today")["requests"][0]["ask"] == ask
    });
    assert!(today(&ana).contains("Requests for your details"));
    assert!(today(&shop).starts_with("No request"), "{}", today(&shop));

    ana.run(&format!("request answer {} --yes", ask.as_str().unwrap()));
    assert!(today(&ana).starts_with("No request"), "{}", today(&ana));

    shop.stop();
    ana.run("take-back shop --yes");
    assert!(today(&ana).contains("hasn’t been told"), "{}", today(&ana));
}
