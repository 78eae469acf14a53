//! Tests of ambiguous bank tables: questions at a terminal, and maps that are remembered, corrected
//! and forgotten.

use allod_harness::{Engine, Node, World, terminal::at_terminal, until};
use serde_json::Value;

use crate::household::register::put;

pub const CARD: &str = include_str!("../../../cases/t3-csv-card-purchases-positive.csv");
pub const BARE: &str = include_str!("../../../cases/t3-csv-no-header-balance.csv");

/// The amounts of all payments, by day.
pub fn amounts(node: &Node) -> String {
    let export = node.run("export");
    let of = |record: &Value, field: &str| {
        record["fields"][field]["value"]
            .as_str()
            .unwrap()
            .to_owned()
    };
    let records = export["records"].as_array().unwrap().iter();
    let mut rows: Vec<_> = records
        .map(|record| (of(record, "date"), of(record, "amount")))
        .collect();
    rows.sort();
    rows.into_iter()
        .map(|(_, amount)| amount)
        .collect::<Vec<_>>()
        .join(" ")
}

/// Types each answer when its question stands on the screen, and returns the exit code.
fn talk(node: &Node, line: &str, answers: &[(&str, &str)]) -> i32 {
    let mut terminal = at_terminal(node, line);
    for (question, answer) in answers {
        terminal.prompt(question);
        terminal.type_in(&format!("{answer}\n"));
    }
    terminal.wait_for_exit().0
}

#[test]
fn without_a_terminal_the_error_has_the_rows_and_a_map_that_is_then_remembered() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let card = put(&world, "card.csv", CARD);
    let told = ana.run_text(&format!("import {card} --yes"));
    assert_eq!(told.exit, 2, "{told}");
    assert!(
        told.stderr.contains("LARK BAKERY SALEM OR, you paid 12.40")
            && told.stderr.contains("signs = "),
        "{told}"
    );
    let error: Value =
        serde_json::from_str(&ana.run_text(&format!("import {card} --json")).stderr).unwrap();
    let table = &error["error"]["table"];
    assert_eq!(
        (&table["unsure"][0], &table["rows"][3]["amount"]),
        (&"signs".into(), &"300".into()),
        "{error}"
    );
    assert_eq!(ana.run("status")["records"], 0);

    let first = ana.run(&format!(
        "import {card} --map {}",
        put(&world, "map.toml", table["map"].as_str().unwrap())
    ));
    assert_eq!(amounts(&ana), "-12.4 -31 -44.1 300");
    let next = put(&world, "next.csv", &CARD.replace("03/", "04/"));
    assert_eq!(
        ana.run(&format!("import {next} --dry-run"))["table"]["remembered"],
        true
    );
    ana.run(&format!(
        "import --undo {}",
        first["import"].as_str().unwrap()
    ));
    assert_eq!(ana.expect_refusal(&format!("import {next}")).exit, 2);
}

#[test]
fn a_terminal_asks_shows_the_rows_again_and_lets_a_wrong_answer_be_corrected() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let card = put(&world, "card.csv", CARD);
    let signs = "Which amounts did you pay?";
    let line = format!("import {card}");
    let exit = talk(&ana, &line, &[(signs, "1"), ("you received 12.40", "")]);
    assert_eq!(
        (exit, amounts(&ana).as_str()),
        (5, ""),
        "Enter alone confirms nothing"
    );
    assert_eq!(talk(&ana, &line, &[(signs, "1"), ("n for no:", "y")]), 0);
    assert_eq!(amounts(&ana), "12.4 31 44.1 -300");

    let keep = ("Type its number", "");
    let replace = ("Replace them with the values in this file?", "y");
    let corrected = [
        ("n for no:", "c"),
        keep,
        keep,
        keep,
        keep,
        keep,
        (signs, "2"),
        ("you paid 12.40", "y"),
        replace,
    ];
    assert_eq!(talk(&ana, &format!("{line} --ask"), &corrected), 0);
    assert_eq!(
        amounts(&ana),
        "-12.4 -31 -44.1 300",
        "the same four records"
    );

    let bare = format!(
        "import {}",
        put(&world, "bare.csv", &BARE.replace("03/", "05/"))
    );
    let answers = [
        ("What does the file contain?", "1"),
        keep,
        keep,
        keep,
        keep,
        ("Payroll, you received 900.00", "y"),
    ];
    assert_eq!(talk(&ana, &bare, &answers), 0);
    assert_eq!(amounts(&ana), "-12.4 -31 -44.1 300 900 -60 -25");
}

#[test]
fn another_reading_of_a_row_changes_its_record_and_another_sign_makes_a_new_one() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let table = put(
        &world,
        "a.csv",
        "Transaction ID,Date,Description,Amount\nT1,03/04/2026,Tea,3.10\n",
    );
    for (days, signs) in [("day", "minus"), ("month", "plus")] {
        let map = put(
            &world,
            "map.toml",
            &format!("days = '{days}-first'\nsigns = '{signs}-is-out'"),
        );
        ana.run(&format!("import {table} --map {map}"));
    }
    assert_eq!(amounts(&ana), "-3.1");

    // The two sides of a transfer between one's own accounts differ in nothing but the sign.
    for (sign, other) in [("-", "2026-05-15;Bus;-1,00"), ("", "2026-05-16;Pie;-2,00")] {
        let text = format!("Datum;Text;Betrag\n2026-05-14;Umbuchung;{sign}100,00\n{other}\n");
        ana.run(&format!("import {}", put(&world, "b.csv", &text)));
    }
    assert_eq!(amounts(&ana), "-3.1 -100 100 -1 -2");
}

#[test]
fn a_collected_table_that_needs_an_answer_waits_and_is_named() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    put(&world, "in/bare.csv", BARE);
    ana.run(&format!(
        "import folder add {}/in",
        world.directory().display()
    ));
    until("the file waits", 60, || {
        ana.items("import folder list")[0]["waiting"][0]["why"] == "question"
    });
    assert!(
        ana.items("import folder list")[0]["waiting"][0]["file"]
            .as_str()
            .is_some_and(|file| file.ends_with("in/bare.csv"))
    );
    assert_eq!(amounts(&ana), "");
}
