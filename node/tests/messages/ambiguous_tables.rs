//! Tests that ambiguous tables never give a wrong amount silently, and that a map can answer every
//! question.

use std::{fs, path::Path};

use allod_api::table::{TableMap, Topic, Understood};
use allod_formats::import::{self, Hints, ImportError, Imported, TableMaps};

use crate::{
    kind,
    tables::{column, said},
};

fn case(name: &str) -> String {
    fs::read_to_string(
        Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("../tests/cases/t3-csv-{name}.csv")),
    )
    .unwrap()
}

/// Reads a table by a map, which may be empty.
fn read(table: &str, map: &str) -> Result<Imported, ImportError> {
    let map = (!map.is_empty()).then(|| TableMap::parse(map).unwrap());
    import::read(
        table.as_bytes(),
        Hints {
            map: map.as_ref(),
            ..Hints::new("x.csv", None, None)
        },
    )
}

#[track_caller]
fn rows(table: &str, map: &str, fields: &str) -> String {
    column(
        &read(table, map).unwrap_or_else(|error| panic!("{table}\n{error:?}")),
        fields,
    )
    .join("|")
}

#[track_caller]
fn question(read: Result<Imported, ImportError>) -> Understood {
    match read {
        Err(ImportError::Unsure(table)) => *table,
        other => panic!("no question: {other:?}"),
    }
}

#[test]
fn what_the_file_proves_comes_in_without_a_question() {
    let french = "Date;Libellé;Débit euros;Crédit euros\n04/11/2026;CB FOUR;649,00;\n16/11/2026;AVOIR CB FOUR;;649,00\n";
    for (table, fields, expected) in [
        (
            french.to_owned(),
            "date amount currency",
            "2026-11-04 -649 EUR|2026-11-16 649 EUR",
        ),
        (case("type-expense"), "amount", "-31|900"),
        (
            case("paypal-german"),
            "amount counterparty",
            "-1204.5 Radladen Aue",
        ),
        (case("fee-column"), "amount fee", "-5 0|-204 4"),
        (case("payee-column"), "counterparty", "Talstrom GmbH"),
        (
            case("payee-column-name"),
            "counterparty amount",
            "Oak Books -31",
        ),
        (case("currency-sign-in-title"), "amount currency", "-61 EUR"),
    ] {
        assert_eq!(rows(&table, "", fields), expected);
        assert_eq!(said(&read(&table, "").unwrap()), [""; 0], "{table}");
    }

    let two_days = rows(
        &case("no-header-two-days"),
        "kind = 'transaction'",
        "date amount balance",
    );
    assert_eq!(
        two_days,
        "2026-03-16 -61 439|2026-03-17 900 1339|2026-03-18 -14.2 1324.8"
    );
}

#[test]
fn what_is_unsure_is_asked_and_the_ready_map_answers_it() {
    let titled = |rows: &str| format!("Date,Description,Amount{rows}");
    for (table, topic, expected) in [
        (case("card-purchases-positive"), Topic::Signs, "2026-03-14 -12.4|2026-03-16 -31|2026-03-18 -44.1|2026-03-20 300"),
        (case("credit-below-zero"), Topic::Credits, "2026-03-14 -12.4|2026-03-16 -31|2026-03-20 300"),
        (case("no-header-balance"), Topic::Amount, "2026-03-14 900|2026-03-16 -60|2026-03-17 -25"),
        (titled("\n2026-03-14,Tea,3.10\n"), Topic::Signs, "2026-03-14 -3.1"),
        (titled("\n2026-03-14,Tea,3.10\n2026-03-15,PAYMENT - THANK YOU,-9\n"), Topic::Signs,
            "2026-03-14 -3.1|2026-03-15 9"),
        (titled("\n04/03/2026,Tea,-3.10\n"), Topic::Days, "2026-03-04 -3.1"),
        (titled("\n26-03-14,Tea,-3.10\n26-03-17,Bus,-2\n"), Topic::Days, "2026-03-14 -3.1|2026-03-17 -2"),
        (titled("\n260314,Tea,-3.10\n260317,Bus,-2\n"), Topic::Days, "2026-03-14 -3.1|2026-03-17 -2"),
        (titled("\n2026-03-14,Rent,-1.230\n"), Topic::Decimal, "2026-03-14 -1230"),
        (titled("\n2026-03-14,A,-420\n2026-03-15,B,-1999\n2026-03-16,C,-315\n"), Topic::Unit,
            "2026-03-14 -4.2|2026-03-15 -19.99|2026-03-16 -3.15"),
        (titled(",Fee\n2026-03-14,Cash,-200.00,4.00\n"), Topic::Fee, "2026-03-14 -204"),
        (titled(",Billed amount\n2026-03-14,Tea,-3.10,-2.80\n"), Topic::Amount, "2026-03-14 -3.1"),
        (titled(",Type\n2026-03-14,Tea,3.10,Credit\n"), Topic::Direction, "2026-03-14 3.1"),
        (titled(",Type\n2026-03-14,Pay,9.00,Income\n2026-03-15,Tea,3.10,Moved\n"), Topic::Out, "2026-03-14 9|2026-03-15 -3.1"),
        ("Date,Text,Debit,Got\n2026-03-14,Tea,3.10,\n2026-03-15,Pay,,9.00\n".to_owned(), Topic::Credit, "2026-03-14 -3.1|2026-03-15 9"),
        ("Name,Email,When,Sum\nKiosk,k@example.org,2026-03-14,-3.10\n".to_owned(), Topic::Kind, "2026-03-14 -3.1"),
        ("Tili;FI00;\nSaldo;31.03.2026;9,00\n\nPäivä;Kenelle;Määrä\n14.03.2026;Kioski;-3,10\n15.03.2026;Juna;-2,00\n".to_owned(), Topic::Kind, "2026-03-14 -3.1|2026-03-15 -2"),
        ("日付,内容,出金,入金\n2026年3月14日,茶,310,\n2026年3月15日,給与,,9000\n".to_owned(), Topic::Kind, "2026-03-14 -310|2026-03-15 9000"),
    ] {
        let asked = question(read(&table, ""));
        assert!(asked.unsure.contains(&topic), "{table}\n{asked:?}");
        let shown: Vec<_> = asked.rows.iter().map(|row| format!("{} {}", row.date, row.amount)).collect();
        assert_eq!(shown.join("|"), expected, "{table}");
        assert_eq!(rows(&table, &asked.map, "date amount"), expected, "{table}\n{}", asked.map);
    }
}

#[test]
fn a_column_of_directions_is_known_by_its_values() {
    for (out, into) in [
        ("debit", "credit"),
        ("D", "C"),
        ("S", "H"),
        ("Af", "Bij"),
        ("Soll", "Haben"),
        ("DBIT", "CRDT"),
        ("-", "+"),
        ("Ausgabe", "Einnahme"),
        ("支出", "收入"),
    ] {
        let table = format!(
            "Date;Description;Amount;X\n2026-03-14;Pay;9,00;{into}\n2026-03-15;Tea;3,10;{out}\n"
        );
        assert_eq!(rows(&table, "", "amount"), "9|-3.1", "{out}");
    }

    let cleared = "Date;Description;Amount;X\n2026-03-14;Tea;-3,10;C\n2026-03-15;Bus;-2,00;C\n";
    assert_eq!(rows(cleared, "", "amount"), "-3.1|-2");
    let reversed = "Date;Description;Debit;Credit\n2026-03-14;Tea;3,10;\n2026-03-15;Bus;2,00;\n2026-03-16;Tea;-3,10;\n";
    assert_eq!(rows(reversed, "", "amount"), "-3.1|-2|3.1");
    assert!(
        said(&read(reversed, "").unwrap())[0].starts_with("line 4: this has the opposite sign")
    );
}

#[test]
fn a_currency_is_kept_and_a_shared_sign_stays_a_sign() {
    for (title, cell, currency) in [
        ("Amount", "-R$ 3,10", "BRL"),
        ("Amount", "-3,10 zł", "PLN"),
        ("Amount", "CHF-3.10", "CHF"),
        ("Amount", "-₱3.10", "PHP"),
        ("Amount", "-3,10 kr.", "kr"),
        ("Amount", "($3.10)", "$"),
        ("Amount ($)", "-3.10", "$"),
        ("Amount (CAD)", "-$3.10", "CAD"),
        ("Montant en €", "-3,10", "EUR"),
        ("Kwota [zł]", "-3,10", "PLN"),
        ("GBP Amount", "-3.10", "GBP"),
    ] {
        let table = format!("Date;Description;{title}\n2026-03-14;Tea;{cell}\n");
        assert_eq!(
            rows(&table, "", "amount currency"),
            format!("-3.1 {currency}")
        );
    }

    let foreign = "Date;Description;Amount (EUR);Currency\n2026-03-14;Tea;-3,10;USD\n";
    assert_eq!(rows(foreign, "", "currency local_currency"), "EUR USD");
}

#[test]
fn days_are_read_as_banks_write_them() {
    for day in [
        "20260314",
        "14032026",
        "03.14.2026",
        "2026. 03. 14.",
        "14.03.2026 10.15.00",
        "03/14'26",
        "Sat 14 Mar 2026",
        "14. března 2026",
        "20260314101500",
        "46095",
        "1773480000",
    ] {
        assert_eq!(
            rows(
                &format!("Date;Description;Amount\n{day};Tea;-3,10\n"),
                "",
                "date"
            ),
            "2026-03-14",
            "{day}"
        );
    }

    let pending = read(
        "Date;Description;Amount\nPending;Bus;-2,00\n;Lost;-1,00\n2026-03-14;Tea;-3,10\n",
        "",
    )
    .unwrap();
    assert_eq!((pending.records.len(), pending.skipped.len()), (1, 2));
}

#[test]
fn rows_that_are_no_payments_are_named_and_the_payer_is_the_other_side_of_money_in() {
    let bare = "31/03/2026;100,00;;A 1\n14/03/2026;-3,10;Carte;;CB FOUR;0\n15/03/2026;-2,00;Carte;;CB BUS;0\n\
                16/03/2026;-2,00;Carte;;CB TRAM;0\n31/03/2026;92,90;;A 1\n";
    assert_eq!(rows(bare, "kind = 'transaction'", "amount"), "-3.1|-2|-2");
    assert_eq!(
        rows(
            "Date;Text;Amount;X\n2026-03-14;Tea;-3,10;OK\n2026-03-15;Bus;-2,00;FAILED\n",
            "",
            "amount"
        ),
        "-3.1"
    );
    let both = "Date;Payer;Payee;Amount\n2026-03-14;Ana;Kiosk;-3,10\n2026-03-15;Works;Ana;900,00\n";
    assert_eq!(rows(both, "", "counterparty"), "Kiosk|Works");
}

#[test]
fn a_map_can_say_all_of_it() {
    let table = "a|b|c|d|e\n073 2026|Tea|310|u|10\n074 2026|Pay|900|i|0\n";
    let map = "header = 1\nseparator = '|'\ndate_format = '%j %Y'\nunit = 'cents'\nfee = 'extra'\ncurrency = 'SEK'\n\
               out = ['U']\ncolumns = { date = 1, counterparty = 'b', amount = 3, direction = 'd', fee = 5 }";
    assert_eq!(
        rows(table, map, "date counterparty amount currency"),
        "2026-03-14 Tea -3.2 SEK|2026-03-15 Pay 9 SEK"
    );
    assert!(
        question(read(table, &map.replace("'U'", "'x'")))
            .unsure
            .contains(&Topic::Out)
    );
    assert!(
        question(read(table, &map.replace("%j %Y", "%F")))
            .unsure
            .contains(&Topic::Date)
    );

    for wrong in [
        "currency = 'money'",
        "separator = 'é'",
        "signs = 'up'",
        "signs = 'plus-is-out'\ncolumns.debit = 1",
    ] {
        assert!(TableMap::parse(wrong).is_err(), "{wrong}");
    }
}

/// A home that remembers answers.
struct Home(tempfile::TempDir);

impl Home {
    fn answers(table: &str, map: &str) -> Self {
        let home = Self(tempfile::tempdir().unwrap());
        let imported = read(table, map).unwrap();
        let whole = TableMap::parse(&imported.notes.table.unwrap().map).unwrap();
        TableMaps::remember(
            home.0.path(),
            &imported.shape.unwrap(),
            Some(whole),
            Some("n-1"),
        )
        .unwrap();
        home
    }

    fn read(&self, table: &str) -> Result<Imported, ImportError> {
        let maps = TableMaps::load(self.0.path());
        import::read(
            table.as_bytes(),
            Hints {
                maps: Some(&maps),
                ..Hints::new("x.csv", None, None)
            },
        )
    }
}

#[test]
fn an_answer_serves_the_next_file_of_its_shape_until_it_is_undone() {
    let home = Home::answers(
        "Date;Details;Amount\n04/03/2024;Tea;3,10\n",
        "days = 'day-first'\nsigns = 'plus-is-out'",
    );
    let next = "Details;Date;Amount\nBus;06/03/2024;2,00\n";
    assert_eq!(
        column(&home.read(next).unwrap(), "date amount"),
        ["2024-03-06 -2"],
        "the columns in another order"
    );
    let proven = home
        .read("Date;Details;Amount\n03/04/2024;Tea;1\n03/25/2024;Bus;2\n")
        .unwrap();
    assert_eq!(
        column(&proven, "date"),
        ["2024-03-04", "2024-03-25"],
        "a file that proves its order is believed"
    );
    let other_bank = question(home.read("Date;Details;Amount\n2024-03-04;Tea;-3,10\n"));
    assert_eq!(other_bank.unsure, [Topic::Signs]);

    TableMaps::forget(home.0.path(), "n-2").unwrap();
    assert!(home.read(next).is_ok());
    TableMaps::forget(home.0.path(), "n-1").unwrap();
    assert!(TableMaps::load(home.0.path()).is_empty());
}

#[test]
fn an_answer_for_a_table_without_a_header_does_not_serve_another_bank() {
    let first = "14.03.2026;Tea;-3,00;97,00\n15.03.2026;Bus;-2,00;95,00\n";
    let home = Home::answers(first, &question(read(first, "")).map);
    assert_eq!(
        column(
            &home
                .read("14.04.2026;Pie;-4,00;91,00\n15.04.2026;Jam;-1,00;90,00\n")
                .unwrap(),
            "amount"
        ),
        ["-4", "-1"]
    );

    for other in [
        "14.04.2026;Pie;-91,00;-4,00\n15.04.2026;Jam;-92,00;-1,00\n",
        "14.04.2026;Pie;4,00;91,00\n15.04.2026;Jam;1,00;92,00\n",
        "2026-04-14;Pie;-4,00;91,00\n2026-04-15;Jam;-1,00;90,00\n",
    ] {
        question(home.read(other));
    }
}

#[test]
fn a_value_that_the_answer_did_not_cover_is_asked_about() {
    let table = |word: &str| {
        format!("Date;Text;Amount;X\n2026-03-14;Tea;3,10;u\n2026-03-15;Pay;9,00;{word}\n")
    };
    let home = Home::answers(&table("i"), "out = ['u']\ncolumns.direction = 'X'");
    assert_eq!(
        column(&home.read(&table("i")).unwrap(), "amount"),
        ["-3.1", "9"]
    );
    assert_eq!(question(home.read(&table("z"))).unsure, [Topic::Out]);
}

#[test]
fn the_maps_of_an_earlier_version_are_still_used() {
    let table = "Date;Details;Amount\n04/03/2024;Tea;-3,10\n";
    let home = Home(tempfile::tempdir().unwrap());
    let shape = read(table, "days = 'day-first'").unwrap().shape.unwrap();
    let text = format!(
        "[{}]\ndays = \"month-first\"\n",
        shape.split('/').next().unwrap()
    );
    fs::write(home.0.path().join("tables.toml"), text).unwrap();
    assert_eq!(column(&home.read(table).unwrap(), "date"), ["2024-04-03"]);
}

#[test]
fn contacts_with_a_birthday_and_a_postcode_stay_contacts() {
    let contacts = read(
        "Name,Email,Birthday,Postcode\nAna,a@example.org,1984-02-29,75011\n",
        "",
    )
    .unwrap();
    assert_eq!(contacts.records[0].record.kind, kind("contact"));
}

#[test]
fn a_file_that_is_no_table_asks_the_same_way() {
    let qif = "!Type:Bank\nD04/03/2026\nT-3.10\nPTea\n^\n";
    assert_eq!(
        rows(qif, &question(read(qif, "")).map, "date"),
        "2026-03-04"
    );
}

#[test]
fn what_is_proposed_follows_the_evidence_in_the_table() {
    let card =
        "Post Date,Description,Amount\n03/20/2026,Payment Thank You,30\n03/21/2026,Oak Books,-30\n";
    let days = "Date,Description,Amount\n03/02/2026,Oak,-1\n03/04/2026,Elm,-2\n03/09/2026,Ash,-3\n";
    let wallet = "Date,Note,Amount,Ending Balance\n2026-03-14,Lunch,-4.50,\n2026-03-15,Tea,-2.00,\n,,,93.50\n";
    let zoned = "Date,Description,Amount\n20260314120000[0:GMT],Oak,-1.50\n";
    for (table, expected) in [
        (card, "2026-03-20 30|2026-03-21 -30"),
        (days, "2026-03-02 -1|2026-03-04 -2|2026-03-09 -3"),
        (wallet, "2026-03-14 -4.5|2026-03-15 -2"),
        (zoned, "2026-03-14 -1.5"),
    ] {
        let map = match read(table, "") {
            Err(ImportError::Unsure(asked)) => asked.map,
            _ => String::new(),
        };
        assert_eq!(rows(table, &map, "date amount"), expected, "{table}");
    }
    assert_eq!(
        rows(
            "Date;Text;Amount;Currency\n2026-03-14;Oak;-1,50;RUR\n",
            "",
            "currency"
        ),
        "RUB"
    );
}

#[test]
fn a_column_of_miles_or_the_like_is_never_guessed_as_the_amount() {
    for (titles, first, second) in [
        ("Distance (miles),Fare Amount", "2.1,9.5", "7.3,21.8"),
        ("Trip km,Fare", "-2.1,9.5", "-7.3,21.8"),
        ("Rating,Total Amount", "4.5,9.5", "3.5,21.8"),
        ("Distance,Odometer,Paid", "2.1,102.1,9.5", "7.3,109.4,21.8"),
        ("Minutes,Distance fare (EUR)", "12.5,9.5", "30.5,21.8"),
    ] {
        let table =
            format!("When,To,{titles}\n2026-03-14,Harbour,{first}\n2026-03-15,Airport,{second}\n");
        let asked = question(read(&table, ""));
        assert_eq!(rows(&table, &asked.map, "amount"), "-9.5|-21.8", "{titles}");
    }

    let walks = read("When,To,Distance (km)\n2026-03-14,Harbour,2.1\n", "");
    assert!(
        matches!(walks, Err(ImportError::NeedsKind { .. })),
        "{walks:?}"
    );
}

/// A statement whose only known text column is empty.
const UNLABELLED: &str = "Datum;Art;Avis;Betrag;Label\n\
    14.03.2026;Buchung;EINKAUF DORFLADEN AU;-3,10;\n15.03.2026;Buchung;MIETE HAUS AM SEE;-900,00;\n";

#[test]
fn a_table_asks_for_its_payee_if_an_unused_column_says_more_than_the_known_text() {
    for (table, field, expected) in [
        (
            UNLABELLED,
            "description",
            "EINKAUF DORFLADEN AU|MIETE HAUS AM SEE",
        ),
        (
            "Date;Payee;Channel;Story;Amount\n2026-03-14;;App;Oak Books;-3,10\n",
            "description",
            "Oak Books",
        ),
        (
            "Data;Descrizione;Dettagli;Importo\n2026-03-14;Addebito;ACQUE DEL COLLE SRL;-31,00\n\
             2026-03-15;Carta;FORNO ALBA TORINO;-2,00\n",
            "counterparty",
            "ACQUE DEL COLLE SRL|FORNO ALBA TORINO",
        ),
        (
            "Date;Text;Where;Amount\n2026-03-14;Card 01;Oak;-3,10\n2026-03-15;Card 02;Elm;-2,00\n",
            "counterparty",
            "Oak|Elm",
        ),
        (
            "Date;Text;Where;Amount\n2026-03-14;Everyday account;Oak;-3,10\n\
             2026-03-15;Everyday account;Elm;-2,00\n2026-03-16;Everyday account;Oak;-1,00\n",
            "counterparty",
            "Oak|Elm|Oak",
        ),
    ] {
        let asked = question(read(table, ""));
        assert_eq!(asked.unsure, [Topic::Counterparty], "{table}");
        let shown: Vec<_> = asked.rows.iter().map(|row| row.payee.as_str()).collect();
        assert_eq!(shown.join("|"), expected, "{table}");
        assert_eq!(rows(table, &asked.map, field), expected, "{}", asked.map);
    }
}

#[test]
fn an_address_a_product_or_a_longer_form_of_the_description_raises_no_question() {
    for (title, cell) in [
        ("Address", "12 Harbour Street in Salem"),
        ("Product", "Everyday-Saver"),
        ("On your statement", "OAK BOOKS SALEM OR"),
    ] {
        let table = format!("Date;Description;Amount;{title}\n2026-03-14;Oak Books;-3,10;{cell}\n");
        assert_eq!(rows(&table, "", "description"), "Oak Books");
    }
}

#[test]
fn a_map_that_names_an_empty_text_column_has_not_answered_who_was_paid() {
    let asked = question(read(UNLABELLED, "columns.description = 'Label'"));
    assert_eq!(asked.unsure, [Topic::Counterparty]);
    assert_eq!(asked.rows[0].payee, "EINKAUF DORFLADEN AU");
    assert!(read(UNLABELLED, &asked.map).is_ok(), "{}", asked.map);
}

#[test]
fn a_row_is_recognised_whichever_column_gives_its_payee() {
    let exact_key = |map: &str| {
        let imported = read(UNLABELLED, map).unwrap();
        let keys = &imported.records[0].identity.natural_keys;
        keys.iter()
            .find(|key| key.starts_with("cells:"))
            .unwrap()
            .clone()
    };
    assert_eq!(
        exact_key("columns.counterparty = 0"),
        exact_key("columns.description = 'Avis'")
    );
}
