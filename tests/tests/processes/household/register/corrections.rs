//! Tests that corrections hold for later files and in other homes, can be undone, and come from the
//! person alone.

use allod_harness::{Engine, Node, World, http::Http, pair};
use serde_json::{Value, json};

use super::{mbox, names, put};
use crate::household::letters::has;

fn bank(world: &World, node: &Node, name: &str, lines: &str) {
    node.run(&format!(
        "import {}",
        put(world, name, &format!("Date;Libellé;Montant\n{lines}"))
    ));
}

/// The name, the category and the number of payments.
fn shown(node: &Node, who: &str) -> Value {
    let company = node.run(&format!("company show '{who}'"));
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
    let here = world.directory().display();
    let lines = "2024-01-15;CB ZORVAL 14/01;-10,00\n2024-01-16;CB QUINEL 15/01;-5,00\n\
                 2024-01-17;VIR SEPA BRANTOME REF 1181;-300,00\n2024-01-18;CB TAVOLO 17/01;-1,00\n";
    bank(&world, &ana, "one.csv", lines);
    ana.run("company rename Zorval 'Chez Zoé'");
    ana.run("company add 'Chez Zoé' --email zoe@zorval.example");
    ana.run("company set 'Chez Zoé' --category restaurants");
    assert_eq!(
        ana.run("company rename Quinel 'chez zoe'")["merged"],
        json!(["Chez Zoé", "Quinel"])
    );
    assert_eq!(
        ana.run("company set Brantome --category own")["category"],
        "own"
    );
    ana.run("company remove TAVOLO");
    has(
        &ana.expect_refusal("company set Zorval --category snacks")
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
    ana.run(&format!("export --to {here}/mine.json"));
    let other = world.person("other");
    let _ = other.try_run(&format!("import {here}/mine.json --yes"));
    assert!(
        other.items("company corrections").is_empty(),
        "a file corrects nothing unless it is one's own"
    );
    other.run(&format!("import {here}/mine.json --me --yes"));
    for home in [&ana, &other] {
        assert_eq!(names(home, "company list"), ["Chez Zoé"]);
        assert_eq!(shown(home, "Quinel"), json!(["Chez Zoé", "restaurants", 4]));
        assert_eq!(home.expect_refusal("company show Brantome").exit, 4);
    }

    let made = ana.items("company corrections");
    let whats: Vec<&Value> = made.iter().map(|one| &one["what"]).collect();
    assert_eq!(whats, ["no_company", "own", "merge", "category", "rename"]);
    let undo = |at: usize| {
        ana.run(&format!(
            "company undo {}",
            made[at]["correction"].as_str().unwrap()
        ))
    };
    undo(4);
    assert_eq!(shown(&ana, "Quinel"), json!(["Zorval", "restaurants", 4]));
    assert_eq!(
        ana.run("company show Zorval")["email"],
        "zoe@zorval.example"
    );
    undo(2);
    assert_eq!(shown(&ana, "Quinel"), json!(["Quinel", "other", 2]));
    for who in ["Brantome", "TAVOLO", "Zorval"] {
        ana.run(&format!("company reset {who}"));
    }
    assert_eq!(shown(&ana, "Brantome"), json!(["Brantome", "transfers", 2]));
    assert_eq!(
        (
            ana.items("company list").len(),
            ana.items("company corrections").len()
        ),
        (3, 0)
    );
}

#[test]
fn a_new_name_joins_no_peer_and_only_a_brands_own_domain_joins_its_payments() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let shop = world.company("Perrin");
    pair(&shop, &ana);
    bank(
        &world,
        &ana,
        "one.csv",
        "2024-01-15;CB ZORVAL;-10,00\n2024-01-16;CB QUINEL;-5,00\n2024-01-17;CB IKEA;-9,00\n",
    );
    ana.run("company merge Perrin Quinel --yes");
    assert_eq!(
        ana.expect_refusal("company rename Zorval Quinel").code,
        "conflict"
    );
    assert_eq!(ana.run("company rename Zorval Perrin")["peer"], Value::Null);

    let senders = [
        "IKEA <contact@7.brevosend.com>",
        "Cave Dupont <contact@8.brevosend.com>",
    ];
    ana.run(&format!(
        "import {}",
        put(&world, "inbox", &mbox(&senders, 1))
    ));
    assert_eq!(ana.run("company show 'Cave Dupont'")["mail"][0]["mails"], 1);
    assert_eq!(ana.run("company show IKEA")["known_by"], json!(["bank"]));
    ana.run(&format!(
        "import {}",
        put(&world, "more", &mbox(&["info@mail.ikea.com"], 1))
    ));
    assert_eq!(
        ana.run("company show IKEA")["known_by"],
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
    ana.run(&format!("import {}", put(&world, "inbox", &ads)));
    let page = Http::from_login_link(ana.run("open")["url"].as_str().unwrap())
        .get("/companies")
        .body;

    has(
        &page,
        &[
            "12 emails look like ads",
            "who=Brantome&amp;right=object",
            "March 2022",
            "who=Zorval&amp;right=erase",
        ],
    );
    assert!(!page.contains("who=Quinel"));
}
