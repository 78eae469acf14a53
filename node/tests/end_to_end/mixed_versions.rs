//! The main job between two programs. `ALLOD_ALICE` and `ALLOD_SHOP` name another one for that
//! side, which `cargo xtask long older` uses to try an earlier version against this one.

use std::{env, path::PathBuf};

use allod_harness::{Engine, Node, World, eventually, lent_grant_id, pair, until};

const CITY: &str = "contact/me/city";
const STREET: &str = "contact/me/street";

#[test]
fn two_programs_ask_lend_and_take_back() {
    let world = World::new(Engine::Sled);
    let alice = start(&world, "alice", "person", "ALLOD_ALICE");
    let mut shop = start(&world, "shop", "company", "ALLOD_SHOP");
    alice.run(&format!("set {CITY}=Paris '{STREET}=3 rue des Lilas'"));
    let from = pair(&shop, &alice).scanner;

    // She lends a part of what is asked, and the shop follows a change.
    shop.run(&format!(
        "ask {from} {CITY} --optional {STREET} --purpose delivery"
    ));
    let ask = eventually("the ask arrives", 20, || {
        let asks = alice.items("request list --in");
        asks.first()?["ask"].as_str().map(str::to_owned)
    });
    let grant = lent_grant_id(&alice.run(&format!("request answer {ask} --only {CITY} --yes")));
    shop.wait_for_value(CITY, &from, "Paris");
    assert_eq!(shop.read_lent(STREET, &from).unwrap_err().code, "no_grant");
    alice.run(&format!("set {CITY}=Lyon"));
    shop.wait_for_value(CITY, &from, "Lyon");
    until("the use is reported", 20, || {
        !alice.items("loans used shop").is_empty()
    });

    // She takes it back while the shop is away.
    shop.stop();
    alice.run(&format!("revoke {grant}"));
    shop.start();
    shop.wait_for_refusal(CITY, &from, "revoked");
    until("the purge is confirmed", 40, || {
        alice.run(&format!("loans show {grant}"))["purge"] == "confirmed"
    });

    // One field of two is taken back.
    alice.run("set contact/me/name=Alice");
    alice.run(&format!(
        "lend shop {CITY} contact/me/name --purpose care --yes"
    ));
    shop.wait_for_value("contact/me/name", &from, "Alice");
    alice.run("revoke shop contact/me/name");
    shop.wait_for_refusal("contact/me/name", &from, "revoked");
    shop.wait_for_value(CITY, &from, "Lyon");

    // A column brings its later records too.
    alice.run("set transaction/1/amount=1.50");
    alice.run("lend shop 'transaction/*/amount' --purpose care --yes");
    alice.run("set transaction/2/amount=2.50");
    until("both records arrive", 20, || {
        shop.try_run(&format!("data list transaction --from {from}"))
            .is_ok_and(|list| list["items"][1].is_object())
    });

    // The shop lends too.
    shop.run(&format!("set order/7/state=sent --about {from}"));
    shop.run(&format!("lend {from} order/7/state --purpose care --yes"));
    alice.wait_for_value("order/7/state", "shop", "sent");

    for node in [&alice, &shop] {
        assert_eq!(node.run("log --verify")["ok"], true, "{}", node.name);
    }
}

/// Starts a new node, with the program that this variable names if it is set.
fn start(world: &World, name: &str, kind: &str, variable: &str) -> Node {
    let mut node = world.uninitialised_node(name);
    node.program = env::var_os(variable).map(PathBuf::from);
    node.init(&["--kind", kind, "--no-passphrase"]);
    node.started()
}
