//! Tests of a shop's counter, and of what the shop calls a customer who came by its code.

use allod_harness::{Engine, Node, World, control::request, eventually, pair, until};
use serde_json::Value;

use crate::{
    household::insights::{enter, read},
    shop::staff::Tablet,
};

const NAME: &str = "Ana Quillévéré";
const SURNAME: &str = "Quillévéré";
const ADDRESS: &str = "contact/me/street contact/me/postcode contact/me/city";
/// Her name, street, postcode, city and country.
const LENT_VALUES: u64 = 5;

/// Makes a code that asks for a name and an address, which DPD may get. Returns its text.
pub fn delivery_code(shop: &Node) -> String {
    shop.run(&format!(
        "admin recipient add DPD --site dpd.example --purpose delivery --gets contact/me/name {ADDRESS}"
    ));
    let asks = ADDRESS.replace("contact/", "--ask contact/");
    let code = shop.run(&format!(
        "code add --ask contact/me/name {asks} --purpose delivery"
    ));
    code["code"].as_str().unwrap().to_owned()
}

/// A person who lives in this street of Lyon.
pub fn person_at(world: &World, name: &str, street: &str) -> Node {
    let person = world.person(name);
    person.run(&format!(
        "set 'contact/me/name={name}' 'contact/me/street={street}' \
         contact/me/postcode=69002 contact/me/city=Lyon contact/me/country=FR"
    ));
    person
}

/// The address of the counter with this customer's card.
pub fn serving(id: &str) -> String {
    format!("/?serving={id}")
}

/// A person who has scanned the code and lent what it asks for, with her row in the shop's table.
pub fn customer_by_code(world: &World, shop: &Node, code: &str) -> (Node, Value) {
    let ana = person_at(world, NAME, "18 quai Perrache");
    ana.run(&format!("peer accept {code} --lend --yes"));
    let row = eventually("her loan arrives", 60, || {
        let mut rows = shop.items("customer list").into_iter();
        rows.find(|row| row["who"]["self_named"] == false && row["lent"][0].is_object())
    });
    (ana, row)
}

/// How many uses she was told of, once the report of a handover made now has arrived. That one is
/// left out, and arrives after all earlier reports.
fn uses_before_a_handover(ana: &Node, shop: &Node, id: &str) -> u64 {
    let count = |is_passed: bool| -> u64 {
        let lines = ana.items("loans used").into_iter();
        lines
            .filter(|line| line["passed_to"].is_string() == is_passed)
            .map(|line| line["count"].as_u64().unwrap())
            .sum()
    };
    let before = count(true);
    shop.run(&format!("get --from {id} --for DPD"));
    until("the handover is reported", 60, || count(true) > before);
    count(false)
}

#[test]
fn showing_counts_once_for_each_employee_and_each_handover_is_reported() {
    let world = World::new(Engine::Sled);
    let mut shop = world.company("shop");
    let (ana, row) = customer_by_code(&world, &shop, &delivery_code(&shop));
    let id = row["who"]["person"].as_str().unwrap();
    let screen = format!("/customers/{id}");
    let number = format!("No. {}", row["who"]["number"]);

    let listed = read(&mut enter(&shop), "/");
    assert!(
        listed.contains(&number) && !listed.contains(SURNAME),
        "{listed}"
    );
    assert_eq!(uses_before_a_handover(&ana, &shop, id), 0);

    for _ in 0..2 {
        let mut page = enter(&shop);
        let counter = read(&mut page, &serving(id));
        for part in [&number, "New customer", NAME, "69002 Lyon", "Copy for DPD"] {
            assert!(counter.contains(part), "{part}: {counter}");
        }
        for path in [&screen, "/customers", "/activity"] {
            assert!(read(&mut page, path).contains(NAME), "{path}");
        }
        assert_eq!(uses_before_a_handover(&ana, &shop, id), LENT_VALUES);
        shop.kill_and_restart();
    }

    let (tablet, _) = Tablet::at(&shop);
    let mut looking = tablet.hired(&shop, "Val", "view");
    let mut clerk = tablet.hired(&shop, "Sam", "serve");
    let counter = looking.get(&serving(id)).body;
    assert!(counter.contains("Perrache") && !counter.contains("Copy for"));
    assert!(!counter.contains("Order ready") && !counter.contains("/counter/served"));
    assert!(clerk.get(&serving(id)).body.contains("data-copies"));
    assert_eq!(uses_before_a_handover(&ana, &shop, id), 3 * LENT_VALUES);

    for form in ["to=DPD", "to=DPD&print=yes"] {
        let sheet = clerk.send("POST", &format!("{screen}/passed"), form).body;
        assert!(sheet.contains("69002 LYON"), "{sheet}");
    }
    let audit = shop.items("admin audit --by Sam");
    let handovers = audit.iter().find(|line| line["deed"] == "passed").unwrap();
    assert_eq!(handovers["count"], 2);
    assert_eq!(handovers["recipients"][0], "DPD");

    for _ in 0..2 {
        clerk.send("POST", &format!("{screen}/ready"), "");
    }
    let thread = request(&ana, "GET", "/v1/peers/shop/messages", "").json();
    assert_eq!(thread["items"][0]["text"], "Your order is ready.");
    assert!(thread["items"][1].is_null(), "a double tap sends one");

    let queue = || request(&shop, "GET", "/v1/customers/queue", "").json()["scans"].clone();
    let done = format!(
        "person={id}&until={}",
        queue()[0]["did"]["at"].as_str().unwrap()
    );
    looking.send("POST", "/counter/served", &done);
    assert_eq!(queue()[0]["who"]["person"], id);
    clerk.send("POST", "/counter/served", &done);
    assert!(queue()[0].is_null());
}

#[test]
fn a_stranger_who_calls_himself_by_her_number_does_not_pass_as_her() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let code = delivery_code(&shop);
    let (_ana, row) = customer_by_code(&world, &shop, &code);
    let petname = row["who"]["name"].as_str().unwrap();
    let number = format!("No. {}", row["who"]["number"]);

    // Two strangers call their nodes so, and a third lends it as his name.
    for name in [petname, &number] {
        let stranger = world.company(name);
        pair(&shop, &stranger);
    }
    let third = world.person("third");
    third.run(&format!(
        "set 'contact/me/name={number}' contact/me/street=x contact/me/postcode=75001 \
         contact/me/city=Paris contact/me/country=FR"
    ));
    third.run(&format!("peer accept {code} --lend --yes"));
    until("his loan arrives", 60, || {
        let rows = shop.items("customer list");
        rows.iter().filter(|row| row["lent"][0].is_object()).count() == 2
    });

    let rows = shop.items("customer list");
    let names = Vec::from_iter(rows.iter().map(|row| row["who"]["name"].as_str().unwrap()));
    for name in [format!("peer-{number}"), format!("peer-{petname}")] {
        assert!(names.contains(&name.as_str()), "{names:?}");
    }

    let mut page = enter(&shop);
    let activity = read(&mut page, "/activity");
    let as_her = activity.matches(&format!("{NAME} {number}")).count();
    let as_stranger = activity.matches(&format!("peer-{number}")).count();
    assert!(as_her > 0 && as_stranger > 0, "{activity}");
    assert_eq!(
        activity.matches(&number).count(),
        as_her + as_stranger,
        "{activity}"
    );
}

#[test]
fn she_is_a_number_and_her_name_shows_only_while_she_lends_it() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let code = delivery_code(&shop);
    let (ana, row) = customer_by_code(&world, &shop, &code);
    let id = row["who"]["person"].as_str().unwrap();
    let number = row["who"]["number"].to_string();
    assert_eq!(row["who"]["name"], format!("customer-{number}"));
    ana.run("message send shop 'Please ring twice.'");

    let mut page = enter(&shop);
    let by_name = "/customers?q=quillevere";
    let screens = [
        serving(id),
        "/activity".to_owned(),
        "/messages".to_owned(),
        format!("/messages/{id}"),
        format!("/customers/{id}"),
        format!("/customers?q={number}"),
    ];
    for path in screens.iter().map(String::as_str).chain([by_name]) {
        let html = page.get(path).body;
        let (head, body) = html.split_once("</title>").unwrap();
        assert!(body.contains(SURNAME) && !head.contains(SURNAME), "{path}");
    }

    ana.run("take-back shop --yes");
    until("it is taken back", 60, || {
        shop.items("customer list")[0]["lent"][0].is_null()
    });
    for path in screens.iter().map(String::as_str).chain(["/audit"]) {
        let shown = read(&mut page, path);
        assert!(shown.contains(&format!("No. {number}")), "{path}: {shown}");
        assert!(
            !shown.contains(SURNAME) && !shown.contains("Perrache"),
            "{path}"
        );
    }
    assert!(read(&mut page, by_name).contains("No customers match"));

    let file = world.directory().join("customers.csv");
    shop.run(&format!("customer list --csv {}", file.display()));
    let mut kept = vec![std::fs::read_to_string(file).unwrap()];
    let peer = format!("peer show {id}");
    let log = format!("log {id}");
    for command in [
        "customer list",
        "peer list",
        &peer,
        &log,
        "message list",
        "admin audit",
        "loans",
    ] {
        kept.push(shop.run(command).to_string());
    }
    for text in kept {
        assert!(!text.contains(SURNAME), "{text}");
    }

    // The shop's own record names her, and her number outlasts a new petname.
    shop.run("set contact/k7/name='Anne of the till' contact/k7/customer_number=K-7");
    shop.run(&format!("peer customer {id} K-7 --yes"));
    ana.run(&format!("peer accept {code} --yes"));
    let counter = eventually("her scan arrives", 60, || {
        Some(read(&mut page, &serving(id))).filter(|it| it.contains("Scanned again"))
    });
    assert!(counter.contains("Anne of the till"), "{counter}");
    shop.run(&format!("peer rename {id} Regular"));
    let found = shop.items(&format!("customer list --search {number}"));
    assert_eq!(found[0]["who"]["name"], "Regular");
}

#[test]
fn a_running_loan_without_a_readable_address_has_no_button_for_the_carrier() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let (ana, row) = customer_by_code(&world, &shop, &delivery_code(&shop));
    let id = row["who"]["person"].as_str().unwrap();
    let mut page = enter(&shop);
    assert!(read(&mut page, &serving(id)).contains("Copy for DPD"));

    let address = r#"{ "path": "contact/me", "whole_address": true }"#;
    assert_eq!(request(&ana, "POST", "/v1/remove", address).status, 200);
    until("her address is gone", 60, || {
        !read(&mut page, &serving(id)).contains("Perrache")
    });

    for path in [serving(id), format!("/customers/{id}")] {
        let shown = read(&mut page, &path);
        assert!(
            shown.contains(NAME) && !shown.contains("Copy for"),
            "{shown}"
        );
    }
}

#[test]
fn a_new_code_whose_picture_cannot_be_written_is_withdrawn() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let file = world.directory().join("missing").join("code.png");
    shop.expect_refusal(&format!("code add --png {}", file.display()));
    assert!(shop.items("code list").is_empty());

    shop.run("code add");
    shop.expect_refusal(&format!("code show --png {}", file.display()));
    assert_eq!(shop.items("code list").len(), 1);
}
