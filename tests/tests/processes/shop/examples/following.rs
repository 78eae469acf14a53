//! Tests of the three programs with which a shop follows its customers' changes.

use std::{
    env, fs,
    path::{Path, PathBuf},
    process::Command,
};

use allod_harness::{
    BackgroundCommand, Engine, Node, World, control, lent_grant_id, outcome::Outcome, pair,
    require_tools, root, until,
};
use serde_json::{Value, json};

use super::shop;

/// The lines that a tall window shows at once.
const SCREEN_LINES: usize = 85;

/// The path of an example, which must fit one screen.
fn source(path: &str) -> PathBuf {
    let file = root().join(path);
    let lines = fs::read_to_string(&file).unwrap().lines().count();
    assert!(lines <= SCREEN_LINES, "{path} has {lines} lines");
    file
}

/// Runs a tool that must succeed, and returns what it prints.
fn run_tool(command: &mut Command) -> String {
    let outcome = Outcome::from_command(command, b"");
    outcome.expect_success().stdout_text()
}

/// A customer who lends her city and her email address for deliveries, and her phone for something
/// else. Returns her with the loan of her email address.
fn customer(world: &World, shop: &Node) -> (Node, String) {
    let ana = world.person("ana");
    pair(shop, &ana);
    ana.run("set contact/me/city=Perpignan contact/me/email=ana@example.org contact/me/phone=0611");
    ana.run("lend shop contact/me/phone --purpose care --yes");
    ana.run("lend shop contact/me/city --purpose delivery --yes");
    let email = ana.run("lend shop contact/me/email --purpose delivery --yes");
    (ana, lent_grant_id(&email))
}

/// Tests a program that keeps a file in step by the gateway's feed.
fn follows_the_feed(interpreter: &str, program: &Path) {
    let world = World::new(Engine::Sled);
    let (shop, gateway) = shop(&world);
    shop.run("admin system add crm");
    let key = shop.run("admin key add crm --system crm --scope feed read:delivery");
    let file = world.directory().join("copy.json");
    let start = || {
        let mut command = Command::new(interpreter);
        command.arg(program).arg(&file).env("no_proxy", "*");
        command.env("ALLOD_GATEWAY", &gateway);
        command.env("ALLOD_KEY", key["secret"].as_str().unwrap());
        BackgroundCommand::start(&mut command)
    };
    let copied_fields = || {
        let copy: Value = serde_json::from_slice(&fs::read(&file).ok()?).unwrap();
        let people = copy["people"].as_object().unwrap().values();
        let records = people.flat_map(|lent| lent.as_array().unwrap());
        let fields = records.flat_map(|record| record["fields"].as_object().unwrap().clone());
        Some(fields.collect::<Value>())
    };
    let holds = |fields: Value| {
        until(&fields.to_string(), 60, || {
            copied_fields().as_ref() == Some(&fields)
        });
    };

    let mut running = start();
    let (ana, email) = customer(&world, &shop);
    holds(json!({ "city": "Perpignan", "email": "ana@example.org" }));

    // A program's number and flag arrive as what they are.
    let items = json!({ "items": [
        { "path": "parcel/box/floor", "value": 3 },
        { "path": "parcel/box/has_lift", "value": false },
    ] });
    let written = control::request(&ana, "POST", "/v1/set", &items.to_string());
    assert_eq!(written.status, 200, "{}", written.body);
    ana.run("lend shop parcel/box/floor parcel/box/has_lift --purpose delivery --yes");
    holds(
        json!({ "city": "Perpignan", "email": "ana@example.org", "floor": 3, "has_lift": false }),
    );

    // While the program is down, she is not told that her address is gone.
    running.kill();
    ana.run(&format!("revoke {email}"));
    ana.run("set contact/me/city=Grenoble");
    shop.wait_for_value("contact/me/city", "ana", "Grenoble");
    let purge = || ana.run(&format!("loans show {email}"))["purge"].clone();
    assert_eq!(purge(), "awaited");

    let _running = start();
    until("the confirmation", 60, || purge() == "confirmed");
    assert!(!fs::read_to_string(&file).unwrap().contains("example.org"));
    holds(json!({ "city": "Grenoble", "floor": 3, "has_lift": false }));
    ana.run("peer forget shop --yes");
    holds(json!({}));
}

#[test]
fn a_shop_follows_its_customers_in_python() {
    require_tools(&["python3"]);
    follows_the_feed("python3", &source("docs/examples/follow_customers.py"));
}

#[test]
fn a_shop_follows_its_customers_in_typescript() {
    require_tools(&["node", "npm", "tsc"]);
    let packages = run_tool(Command::new("npm").args(["root", "--global"]));
    let example = source("docs/examples/follow_customers.mts");
    let mut tsc = Command::new("tsc");
    tsc.args(["--strict", "--module", "nodenext", "--types", "node"]);
    tsc.arg("--typeRoots");
    tsc.arg(Path::new(packages.trim()).join("@types"));
    run_tool(tsc.arg("--noEmit").arg(&example));

    follows_the_feed("node", &example);
}

/// Builds the example in Rust, and returns its program.
fn build_rust_example() -> PathBuf {
    source("node/core/client/examples/follow_customers.rs");
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["build", "--package", "allod-client"]);
    cargo.args(["--example", "follow_customers", "--message-format", "json"]);
    // Build scripts watch the variables that cargo set for this test, so all would be built again.
    for (name, _) in env::vars() {
        if name.starts_with("CARGO_MANIFEST_") || name.starts_with("CARGO_PKG_") {
            cargo.env_remove(name);
        }
    }
    let built = cargo.current_dir(root()).output().unwrap();
    assert!(built.status.success(), "{built:?}");

    let messages = serde_json::Deserializer::from_slice(&built.stdout).into_iter::<Value>();
    let mut programs = messages.flatten().map(|line| line["executable"].clone());
    let program = programs.find(Value::is_string).expect("an executable");
    program.as_str().unwrap().into()
}

/// Waits until the example in Rust shows exactly these values.
fn shows(running: &mut BackgroundCommand, values: &[&str]) {
    loop {
        let line = running.next_line();
        let is_equal = line.starts_with('{')
            && line.matches("String(").count() == values.len()
            && values.iter().all(|value| line.contains(value));
        if is_equal {
            return;
        }
    }
}

#[test]
fn a_shop_follows_its_customers_in_rust() {
    let program = build_rust_example();
    let world = World::new(Engine::Sled);
    let (mut shop, _) = shop(&world);
    let mut running = BackgroundCommand::start(Command::new(program).arg(&shop.home));
    shows(&mut running, &[]);

    let (ana, email) = customer(&world, &shop);
    ana.run("set note/door/code=1234");
    ana.run("lend shop note/door/code --purpose delivery --mode reference --yes");
    shows(&mut running, &["Perpignan", "ana@example.org"]);
    ana.run(&format!("revoke {email}"));
    shows(&mut running, &["Perpignan"]);

    // It catches up with what changed while it could hear nothing.
    running.signal("STOP");
    ana.run("set contact/me/city=Grenoble");
    shop.wait_for_value("contact/me/city", "ana", "Grenoble");
    shop.kill_and_restart();
    running.signal("CONT");
    running.wait_for_line("The copy is dropped");
    shows(&mut running, &["Grenoble"]);

    shop.run("peer forget ana --yes");
    shows(&mut running, &[]);
}
