//! Tests of what Allod says as its statements grow old, and of how it picks up new ones.

use std::{fs, path::PathBuf};

use allod_harness::{Engine, Node, World, pair, require_tools, until};
use jiff::civil::date;

use crate::{
    household::{
        bills::{ACCOUNT, invoice},
        insights::{clock_at, enter, read},
    },
    today::Today,
};

const TITLES: &str = "Date;Libellé;Montant;Devise\n";

/// Ana on 2 January 2031. She has downloaded and imported the statement of 2030, and has one bill
/// that was due in December and one that is due on 4 January. Returns her and her downloads folder.
fn household(world: &World) -> (Node, PathBuf) {
    require_tools(&["faketime"]);
    let own_folder = world.directory().join("own");
    let downloads = own_folder.join("Downloads");
    fs::create_dir_all(&downloads).unwrap();

    let mut ana = world.home("ana", "person");
    ana.environment = clock_at("2031-01-02");
    ana.environment
        .push(("HOME".to_owned(), own_folder.display().to_string()));
    ana.start();

    let mut statement = TITLES.to_owned();
    for month in 1..=12 {
        statement += &format!("05/{month:02}/2030;PRLV SEPA ONDELLE;-29,90;EUR\n");
        statement += &format!("08/{month:02}/2030;PRLV SEPA MAIF ASSURANCE;-41,00;EUR\n");
    }
    statement += "31/12/2030;CB MONOPRIX;-12,00;EUR\n";
    let file = downloads.join("export-2030.csv");
    fs::write(&file, statement).unwrap();
    ana.run(&format!("import {}", file.display()));

    for (seller, total, due) in [
        ("Brunel", "660.00", date(2030, 12, 20)),
        ("Perrin", "211.88", date(2031, 1, 4)),
    ] {
        let file = world.directory().join("bill.xml");
        let bill = invoice(seller, seller, total, [date(2030, 12, 10), due], ACCOUNT);
        fs::write(&file, bill.cii()).unwrap();
        ana.run(&format!("import {} --yes", file.display()));
    }
    for bill in ana.items("bill list") {
        let record = bill["document"].as_str().unwrap();
        ana.run(&format!("bill confirm {record} --yes"));
    }
    (ana, downloads)
}

fn wait_three_weeks(ana: &mut Node) {
    ana.stop();
    ana.environment.extend(clock_at("2031-01-23"));
    ana.start();
}

#[test]
fn three_weeks_after_an_import_no_screen_claims_more_than_the_statements_show() {
    let world = World::new(Engine::Sled);
    let (mut ana, _) = household(&world);
    let today = Today::of(&ana);
    today.begins_with(&["Brunel €660.00 left to pay 13 days late"]);

    wait_three_weeks(&mut ana);
    let today = Today::of(&ana);
    today.begins_with(&[
        "Import a newer statement Your statements end on 31 December 2030",
        "Brunel €660.00 left to pay Unpaid on 31 December 2030",
        "Perrin €211.88, was due 4 January Paid or not?",
    ]);
    today.says("Overdue€660.00 1 bill · as of 31 December 2030", 1);

    let mut page = enter(&ana);
    let bills = ana.items("bill list");
    let bill_paths = bills.iter().map(|bill| {
        let record = bill["document"].as_str().unwrap();
        record.replace("document/", "/documents/")
    });
    let paths = ["/", "/documents", "/contracts", "/insights"].map(str::to_owned);
    for path in paths.into_iter().chain(bill_paths) {
        let screen = read(&mut page, &path);
        assert!(screen.contains("31 December 2030"), "{path}: {screen}");
        for claim in ["days late", "Was expected"] {
            assert!(!screen.contains(claim), "{path}: {screen}");
        }
    }
    assert_eq!(ana.run("today")["statements"]["bills_waiting"], 1);
}

#[test]
fn only_that_banks_next_statement_is_picked_up_and_it_counts_after_one_yes() {
    let world = World::new(Engine::Sled);
    let (mut ana, downloads) = household(&world);
    Today::of(&ana).item("Pick up new statements from Downloads?");
    let offer = format!("folder={}&like=export-2030.csv", downloads.display());
    enter(&ana).submit("/", "/collect/watch", &offer);
    assert!(!Today::of(&ana).lists("Pick up"));

    wait_three_weeks(&mut ana);
    let january = "2031-01-03;VIR SEPA PERRIN;-211,88;EUR\n\
        2031-01-08;PRLV SEPA MAIF ASSURANCE;-41,00;EUR\n\
        2031-01-21;PRLV SEPA ZORVAL;-9,00;EUR\n";
    for (name, content) in [
        ("a.csv", "Date,Description,Amount\n2031-01-22,Shop,-1.00\n"),
        ("b.vcf", "BEGIN:VCARD\nVERSION:3.0\nFN:Eve\nEND:VCARD\n"),
        ("export-2031.csv", &format!("{TITLES}{january}")),
    ] {
        fs::write(downloads.join(name), content).unwrap();
    }
    until("the statement is collected", 60, || {
        ana.items("import folder list")[0]["records"] != 0
    });
    assert_eq!(ana.items("import folder list")[0]["records"], 3);

    let today = Today::of(&ana);
    today.begins_with(&["Is Downloads/export-2031.csv your bank statement?"]);
    today.says("2 bills · as of 31 December 2030", 1);
    assert!(!today.lists("Zorval"));
    assert!(!ana.run("company list").to_string().contains("Zorval"));

    let owed = ana.run("bill owed");
    let id = owed["statements"][0]["id"].as_str().unwrap();
    enter(&ana).submit("/", &format!("/statements/{id}"), "then=/");
    let today = Today::of(&ana);
    today.begins_with(&["Brunel €660.00 left to pay 34 days late"]);
    today.item("Zorval First direct debit in your statements: €9.00 on 21 January");
    today.item("Ondelle No direct debit since 5 December 2030");
    assert!(!today.lists("Perrin") && !today.lists("statement?"));
}

#[test]
fn a_statement_of_a_months_first_days_has_its_banks_order_of_day_and_month() {
    let world = World::new(Engine::Sled);
    let (mut ana, downloads) = household(&world);
    ana.run(&format!(
        "import folder add {} --like export-2030.csv",
        downloads.display()
    ));
    wait_three_weeks(&mut ana);

    let rows = "03/01/2031;CB MONOPRIX;-2,00;EUR\n08/01/2031;CB MONOPRIX;-3,00;EUR\n";
    fs::write(downloads.join("export-2031.csv"), format!("{TITLES}{rows}")).unwrap();
    until("the statement is collected", 60, || {
        ana.items("import folder list")[0]["records"] == 2
    });

    let id = ana.run("bill owed")["statements"][0]["id"].clone();
    ana.run(&format!("bill statement {}", id.as_str().unwrap()));
    assert_eq!(ana.run("bill owed")["as_of"], "2031-01-08");
}

#[test]
fn a_collected_file_without_any_spending_does_not_move_the_end_of_the_statements() {
    let world = World::new(Engine::Sled);
    let (mut ana, downloads) = household(&world);
    wait_three_weeks(&mut ana);
    let savings = "2031-01-21;VIR LIVRET A;-5,00;EUR\n2031-01-22;VIR LIVRET A;-6,00;EUR\n";
    fs::write(
        downloads.join("export-2031.csv"),
        format!("{TITLES}{savings}"),
    )
    .unwrap();

    ana.run(&format!("import folder add {}", downloads.display()));
    until("the file is collected", 60, || {
        ana.items("import folder list")[0]["records"] == 2
    });
    assert_eq!(ana.run("bill owed")["as_of"], "2030-12-31");
}

#[test]
fn offers_are_compared_only_where_they_can_come_and_the_known_price_is_not_asked_for() {
    let world = World::new(Engine::Sled);
    let (ana, _) = household(&world);
    let mut page = enter(&ana);
    assert!(!read(&mut page, "/contracts").contains("Compare offers"));

    let mut shop = world.home("shop", "company");
    shop.environment = clock_at("2031-01-02");
    shop.start();
    pair(&shop, &ana);
    assert!(read(&mut page, "/contracts").contains("Compare offers"));

    let contracts = ana.items("contract list");
    let insurance = contracts.iter().find(|it| it["category"] == "insurance");
    let [id, company] = ["record", "group"].map(|key| insurance.unwrap()[key].as_str().unwrap());
    let form = format!("text=Car&category=insurance&area=FR&from={company}&contract={id}");
    page.submit("/buy/new", "/buy/new", &form);

    let quote_request = ana.items("quote list")[0]["quote_request"].clone();
    let offers = ana.items(&format!("offer list {}", quote_request.as_str().unwrap()));
    assert_eq!(offers[0]["price"], "492.00 EUR");
    assert_eq!(offers[0]["current"], true);
}
