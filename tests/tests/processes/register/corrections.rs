//! Tests that corrections hold for later files and in other homes, can be undone, and come from the
//! person alone.

use allod_harness::{Engine, Node, World, http::Http, pair};
use serde_json::{Value, json};

use super::{mbox, names, put};
use crate::letters::has;

fn bank(world: &World, node: &Node, name: &str, lines: &str) {
    node.does(&format!(
        "import {}",
        put(world, name, &format!("Date;Libellé;Montant\n{lines}"))
    ));
}

/// The name, the category and the number of payments.
fn shown(node: &Node, who: &str) -> Value {
    let company = node.does(&format!("companies show '{who}'"));
    json!([
        company["company"],
        company["category"],
        company["bank"]["payments"]
    ])
}

#[test]
fn corrections_hold_for_the_next_file_and_in_a_fresh_home_and_are_undone_one_by_one() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let here = world.place().display();
    let lines = "2024-01-15;CB ZORVAL 14/01;-10,00\n2024-01-16;CB QUINEL 15/01;-5,00\n\
                 2024-01-17;VIR SEPA BRANTOME REF 1181;-300,00\n2024-01-18;CB TAVOLO 17/01;-1,00\n";
    bank(&world, &ana, "one.csv", lines);
    ana.does("companies rename Zorval 'Chez Zoé'");
    ana.does("companies add 'Chez Zoé' --email zoe@zorval.example");
    ana.does("companies set 'Chez Zoé' --category restaurants");
    assert_eq!(
        ana.does("companies rename Quinel 'chez zoe'")["merged"],
        json!(["Chez Zoé", "Quinel"])
    );
    assert_eq!(
        ana.does("companies set Brantome --category own")["category"],
        "own"
    );
    ana.does("companies remove TAVOLO");
    has(
        &ana.refused("companies set Zorval --category snacks")
            .message,
        &["groceries"],
    );

    bank(
        &world,
        &ana,
        "two.csv",
        &lines
            .replace("-01-", "-02-")
            .replace("/01", "/02")
            .replace("1181", "2297"),
    );
    ana.does(&format!("export --to {here}/mine.json"));
    let other = world.person("other");
    let _ = other.tries(&format!("import {here}/mine.json --yes"));
    assert!(
        other.items("companies corrections").is_empty(),
        "a file corrects nothing unless it is one's own"
    );
    other.does(&format!("import {here}/mine.json --me --yes"));
    for home in [&ana, &other] {
        assert_eq!(names(home, "companies"), ["Chez Zoé"]);
        assert_eq!(shown(home, "Quinel"), json!(["Chez Zoé", "restaurants", 4]));
        assert_eq!(home.refused("companies show Brantome").exit, 4);
    }

    let made = ana.items("companies corrections");
    let whats: Vec<&Value> = made.iter().map(|one| &one["what"]).collect();
    assert_eq!(whats, ["no_company", "own", "merge", "category", "rename"]);
    let undo = |at: usize| {
        ana.does(&format!(
            "companies undo {}",
            made[at]["correction"].as_str().unwrap()
        ))
    };
    undo(4);
    assert_eq!(shown(&ana, "Quinel"), json!(["Zorval", "restaurants", 4]));
    assert_eq!(
        ana.does("companies show Zorval")["email"],
        "zoe@zorval.example"
    );
    undo(2);
    assert_eq!(shown(&ana, "Quinel"), json!(["Quinel", "other", 2]));
    for who in ["Brantome", "TAVOLO", "Zorval"] {
        ana.does(&format!("companies reset {who}"));
    }
    assert_eq!(shown(&ana, "Brantome"), json!(["Brantome", "transfers", 2]));
    assert_eq!(
        (
            ana.items("companies").len(),
            ana.items("companies corrections").len()
        ),
        (3, 0)
    );
}

#[test]
fn a_new_name_joins_no_peer_and_only_a_brands_own_domain_joins_its_payments() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let shop = world.vendor("Perrin");
    pair(&shop, &ana);
    bank(
        &world,
        &ana,
        "one.csv",
        "2024-01-15;CB ZORVAL;-10,00\n2024-01-16;CB QUINEL;-5,00\n2024-01-17;CB IKEA;-9,00\n",
    );
    ana.does("companies merge Perrin Quinel --yes");
    assert_eq!(
        ana.refused("companies rename Zorval Quinel").code,
        "conflict"
    );
    assert_eq!(
        ana.does("companies rename Zorval Perrin")["peer"],
        Value::Null
    );

    let senders = [
        "IKEA <contact@7.brevosend.com>",
        "Cave Dupont <contact@8.brevosend.com>",
    ];
    ana.does(&format!(
        "import {}",
        put(&world, "inbox", &mbox(&senders, 1))
    ));
    assert_eq!(
        ana.does("companies show 'Cave Dupont'")["mail"][0]["mails"],
        1
    );
    assert_eq!(ana.does("companies show IKEA")["known_by"], json!(["bank"]));
    ana.does(&format!(
        "import {}",
        put(&world, "more", &mbox(&["info@mail.ikea.com"], 1))
    ));
    assert_eq!(
        ana.does("companies show IKEA")["known_by"],
        json!(["mail", "bank"])
    );
}

#[test]
fn the_list_begins_with_who_writes_most_and_who_is_no_longer_used() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    bank(
        &world,
        &ana,
        "one.csv",
        "2022-03-15;PRLV SEPA ZORVAL;-10,00\n2024-01-16;PRLV SEPA QUINEL;-5,00\n",
    );
    let ads = mbox(&["news@brantome.example"; 12], 1)
        .replace("Subject: Votre facture", "List-Id: a\nSubject: Soldes");
    ana.does(&format!("import {}", put(&world, "inbox", &ads)));
    let page = Http::entering(ana.does("open")["url"].as_str().unwrap())
        .get("/companies")
        .body;

    has(
        &page,
        &[
            "12 of its emails",
            "who=Brantome&amp;right=object",
            "March 2022",
            "who=Zorval&amp;right=erase",
        ],
    );
    assert!(!page.contains("who=Quinel"));
}
