//! Tests of statements that share payments, and of undoing them.

use std::fs;

use allod_harness::{Engine, Node, World};
use serde_json::{Value, json};

use crate::household::insights::{enter, read};

const TABLE: &str = "Date,Payee,Amount,Currency
2024-03-02,Lark Bakery,-4.20,EUR
2024-03-02,Lark Bakery,-4.20,EUR
2024-03-19,Ondelle,-29.90,EUR
2024-03-25,Fuel Point,-61.35,EUR
";
/// Another account's statement, with one payment that looks the same.
const CARD: &str = "Date,Payee,Amount,Currency
2024-03-01,Parking,-2.00,EUR
2024-03-19,Ondelle,-29.90,EUR
2024-03-27,Florist,-8.00,EUR
";

/// The payments of [`TABLE`] as OFX.
fn ofx() -> String {
    let mut payments = String::new();
    for (index, row) in TABLE.lines().skip(1).enumerate() {
        let cells: Vec<&str> = row.split(',').collect();
        let day = cells[0].replace('-', "");
        let name = cells[1].to_uppercase();
        payments += &format!(
            "<STMTTRN><TRNTYPE>DEBIT<DTPOSTED>{day}<TRNAMT>{}<FITID>9000{index}<NAME>{name}</STMTTRN>",
            cells[2]
        );
    }
    format!(
        "OFXHEADER:100\n\n<OFX><STMTRS><CURDEF>EUR<BANKACCTFROM><ACCTID>12345678</BANKACCTFROM>\
         <BANKTRANLIST>{payments}</BANKTRANLIST></STMTRS></OFX>"
    )
}

/// Saves a file, and returns the command that imports it.
fn import(world: &World, name: &str, text: &str) -> String {
    let file = world.directory().join(name);
    fs::write(&file, text).unwrap();
    format!("import {}", file.display())
}

fn undo(ana: &Node, imported: &Value) -> Value {
    ana.run(&format!(
        "import --undo {} --yes",
        imported["import"].as_str().unwrap()
    ))
}

fn spent(ana: &Node) -> String {
    let payments = ana.items("spending payments");
    let amounts = payments.iter().map(|payment| payment["amount"].as_str());
    let total: f64 = amounts
        .map(|text| text.unwrap().parse::<f64>().unwrap())
        .sum();
    format!("{:.2}", total.abs())
}

#[test]
fn a_statement_in_two_formats_counts_once_until_both_are_undone() {
    let world = World::new(Engine::Sled);
    let ana = world.person("Ana");
    let files = [
        import(&world, "march.csv", TABLE),
        import(&world, "march.ofx", &ofx()),
    ];

    for [first, second, undone_first] in [[0, 1, 0], [1, 0, 0], [0, 1, 1], [1, 0, 1]] {
        let imports = [ana.run(&files[first]), ana.run(&files[second])];
        assert_eq!([&imports[0]["new"], &imports[1]["new"]], [4, 0]);
        for file in &files {
            assert_eq!(ana.run(file)["unchanged"], 4);
        }
        assert_eq!(spent(&ana), "99.65");

        assert_eq!(undo(&ana, &imports[undone_first])["removed"], 0);
        assert_eq!(spent(&ana), "99.65");
        assert_eq!(undo(&ana, &imports[1 - undone_first])["removed"], 4);
        assert_eq!(spent(&ana), "0.00");
    }
}

#[test]
fn undoing_a_statement_keeps_what_the_next_one_has_too() {
    let world = World::new(Engine::Sled);
    let ana = world.person("Ana");
    let next = "Date,Payee,Amount,Currency\n2024-03-25,Fuel Point,-61.35,EUR\n2024-04-13,Kiosk,-1.00,EUR\n";
    let march = ana.run(&import(&world, "export.csv", TABLE));
    let april = ana.run(&import(&world, "export.csv", next));

    let undone = undo(&ana, &march);
    assert_eq!([&undone["removed"], &undone["kept"]], [3, 1]);
    assert_eq!(spent(&ana), "62.35");
    undo(&ana, &april);
    assert_eq!(spent(&ana), "0.00");
}

#[test]
fn a_file_that_shares_only_some_payments_is_asked_about_once() {
    let world = World::new(Engine::Sled);
    let ana = world.person("Ana");
    ana.run(&import(&world, "march.csv", TABLE));
    let card = import(&world, "card.csv", CARD);

    for (answer, total) in [(true, "109.65"), (false, "139.55")] {
        let refused = ana.expect_refusal(&format!("{card} --yes"));
        assert!(refused.message.contains("march.csv"), "{}", refused.message);
        assert!(refused.attempt.contains("--same-payments"));
        assert_eq!(spent(&ana), "99.65");

        let imported = ana.run(&format!("{card} --same-payments {answer}"));
        assert_eq!(ana.run(&card)["unchanged"], 3);
        assert_eq!(spent(&ana), total);
        undo(&ana, &imported);
    }

    let mut page = enter(&ana);
    let form = format!(
        "--part\r\ncontent-disposition: form-data; name=\"file\"; filename=\"card.csv\"\r\n\r\n\
         {CARD}\r\n--part--\r\n"
    );
    page.submit("/import", "/import", &form);
    assert!(read(&mut page, "/import/done").contains("Are they the same payments"));
    page.submit("/import/done", "/import/replace/0", "file=card.csv&same=no");
    assert_eq!(spent(&ana), "139.55");
}

#[test]
fn payments_that_are_stored_twice_are_offered_and_then_count_once() {
    let world = World::new(Engine::Sled);
    let ana = world.person("Ana");
    let first = ana.run(&import(&world, "march.csv", TABLE));

    // An export is not paired, so it stands for what an earlier version has stored.
    let earlier = world.person("Earlier");
    earlier.run(&import(&world, "march.ofx", &ofx()));
    let export = earlier.run_text("export").stdout_text();
    ana.run(&import(&world, "earlier.json", &export));
    assert_eq!(spent(&ana), "199.30");
    assert!(
        ana.run_text("today")
            .stdout_text()
            .contains("allod spending duplicates")
    );

    let found = ana.items("spending duplicates");
    assert_eq!(found[0]["files"], json!(["earlier.json", "march.csv"]));
    assert_eq!((found.len(), &found[0]["count"]), (1, &json!(4)));
    let id = found[0]["id"].as_str().unwrap();

    let mut page = enter(&ana);
    assert!(read(&mut page, "/").contains("Some payments may count twice"));
    assert!(read(&mut page, "/duplicates").contains("share 4 payments"));
    page.submit("/duplicates", "/duplicates", &format!("id={id}&same=yes"));
    assert_eq!(spent(&ana), "99.65");
    assert!(ana.items("spending duplicates").is_empty());

    undo(&ana, &ana.items("import list")[0]);
    assert_eq!(spent(&ana), "199.30");
    let left = ana.items(&format!("spending duplicates --different {id}"));
    assert!(left.is_empty());
    undo(&ana, &first);
    assert_eq!(spent(&ana), "99.65");
}
