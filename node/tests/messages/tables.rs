//! Tests that each line of a realistic table is imported or reported, and that a later export gives
//! the same records.

use std::{fs, path::PathBuf};

use allod_api::table::{TableMap, Topic};
use allod_formats::import::{self, Hints, ImportError, ImportItem, Imported};
use allod_messages::Lang;
use allod_protocol::model::path::Kind;

use crate::is_the_same_when_rewritten;

fn kind(word: &str) -> Kind {
    Kind::parse(word).unwrap()
}

#[track_caller]
fn read(text: &[u8], word: &str) -> Imported {
    import::read(text, Hints::new("x.csv", None, Some(&kind(word)))).unwrap()
}

#[track_caller]
fn payments(text: &str) -> Imported {
    read(text.as_bytes(), "transaction")
}

fn refused(text: &str) -> ImportError {
    import::read(
        text.as_bytes(),
        Hints::new("x.csv", None, Some(&kind("transaction"))),
    )
    .unwrap_err()
}

fn value(record: &ImportItem, field: &str) -> String {
    let found = record
        .fields
        .iter()
        .find(|(name, _)| name.as_str() == field);
    found
        .map(|(_, value)| value.to_string())
        .unwrap_or_default()
}

/// The same fields of each record, a blank between them.
pub(crate) fn column(imported: &Imported, fields: &str) -> Vec<String> {
    let row = |record| {
        fields
            .split(' ')
            .map(|field| value(record, field))
            .collect::<Vec<_>>()
            .join(" ")
    };
    imported.records.iter().map(row).collect()
}

pub(crate) fn said(imported: &Imported) -> Vec<String> {
    let said = imported.skipped.iter().map(|skipped| {
        allod_messages::describe_skipped(Lang::English, skipped.id(), &skipped.facts().into())
    });
    said.map(|(place, why)| format!("{place}: {why}")).collect()
}

#[test]
fn amounts_are_numbers_however_a_bank_writes_them() {
    for (table, amounts) in [
        (
            "Datum;Text;Betrag\n01.12.2020;Miete;-5.318,20 €\n02.12.2020;Lohn;10,00 €\n",
            ["-5318.2 EUR", "10 EUR"],
        ),
        (
            "Date,Type,Description,Amount\n2023-01-31,Credit,Pay,$410.00\n2023-02-01,Debit,Dinner,($31.50)\n",
            ["410 $", "-31.5 $"],
        ),
        (
            "Date;Details;Amount\n14/03/2024;Chemist;12.30DR\n18/03/2024;Interest;0.75CR\n",
            ["-12.3 ", "0.75 "],
        ),
        (
            "Date,Description,Debit,Credit\n2018-05-03,Shoes,61.20,\n2018-05-09,Refund,,47.10\n",
            ["-61.2 ", "47.1 "],
        ),
        (
            "Date;Libellé;Débit euros;Crédit euros;\n03/05/2018;Loyer;-700,00;;\n29/05/2018;Salaire;;+2 100,50;\n",
            ["-700 EUR", "2100.5 EUR"],
        ),
        (
            "Datum;Naam;Af Bij;Bedrag (EUR)\n20240503;Huur;Af;700,00\n20240529;Loon;Bij;2100,50\n",
            ["-700 EUR", "2100.5 EUR"],
        ),
        (
            "Fecha;Concepto;Importe;Divisa\n03/05/2018;Alquiler;700,00-;EUR\n29/05/2018;Nómina;2.100,50;EUR\n",
            ["-700 EUR", "2100.5 EUR"],
        ),
        (
            "Data;Descrizione;Dare;Avere\n3 maggio 2018;Affitto;700,00;\n29 maggio 2018;Stipendio;;2.100,50\n",
            ["-700 ", "2100.5 "],
        ),
        (
            "Date,Description,Amount,\n12-Dec-2019,Concert,£9.99,\n13-Dec-2019,PAYMENT RECEIVED,\"+ £1,100.00\",CR\n",
            ["-9.99 GBP", "1100 GBP"],
        ),
        (
            "Datum;Buchungstext;Belastung;Gutschrift;Währung\n03.05.2018;Miete;1'700.00;;CHF\n29.05.2018;Lohn;;5'100.50;CHF\n",
            ["-1700 CHF", "5100.5 CHF"],
        ),
    ] {
        let imported = payments(table);
        assert_eq!(column(&imported, "amount currency"), amounts, "{table}");
        assert_eq!(said(&imported), [""; 0], "{table}");
    }
}

#[test]
fn a_card_that_counts_spending_as_more_is_read_by_its_words() {
    let imported = payments(
        "Date,Description,Type,Amount\n2024-01-02,Shoes,Debit,20\n2024-01-03,Payment,Credit,-90\n",
    );
    assert_eq!(column(&imported, "amount"), ["-20", "90"]);
}

#[test]
fn days_are_read_with_names_of_months_and_in_the_order_of_their_column() {
    for (table, days) in [
        (
            "Date,Description,Transfer,Balance\n05 MAR 2021,Interest,7.10,507.10\n17 APR 2021,Sent,-60.00,447.10\n",
            ["2021-03-05", "2021-04-17"],
        ),
        (
            "Date;Libellé;Montant\n1er août 2024;Pain;-1,20\n2 févr. 2024;Thé;-2,10\n",
            ["2024-08-01", "2024-02-02"],
        ),
        (
            "Buchungstag;Verwendungszweck;Betrag\n1. März 2024;Brot;-1,20\n2. Dez. 2024;Tee;-2,10\n",
            ["2024-03-01", "2024-12-02"],
        ),
        (
            "date;desc;amount\n2/8/19;a;-1,5\n2/20/19;b;-1,5\n",
            ["2019-02-08", "2019-02-20"],
        ),
        (
            "Started Date,Description,Amount\n2021-03-04 12:33:11,Tea,-1.2\n2021-03-05 09:00:00,Bus,-1.3\n",
            ["2021-03-04", "2021-03-05"],
        ),
    ] {
        assert_eq!(column(&payments(table), "date"), days, "{table}");
    }
}

#[test]
fn a_map_names_the_columns_of_an_odd_table() {
    let read = |text: &str, map: &str| {
        let map = TableMap::parse(map).unwrap();
        let kind = kind("transaction");
        let hints = Hints {
            map: Some(&map),
            ..Hints::new("x.csv", None, Some(&kind))
        };
        import::read(text.as_bytes(), hints)
    };
    let odd = "Export\n\nWann;Wer;Kurs;Summe EUR\n13/04/2024;Kiosk;1,10;-2,20\n";
    let imported = read(
        odd,
        "columns.date = \"Wann\"\ncolumns.amount = \"Summe EUR\"\ncolumns.counterparty = \"Wer\"",
    )
    .unwrap();
    assert_eq!(
        column(&imported, "date amount currency counterparty kurs"),
        ["2024-04-13 -2.2 EUR Kiosk 1,10"]
    );
    assert_eq!(
        read(odd, "columns.amount = \"Total\""),
        Err(ImportError::NoColumn {
            column: "Total".into()
        })
    );

    let bare = "21.08.2026\tKIOSK\t21.08.2026\t\t4,85\n24.08.2026\tMARKT\t24.08.2026\t\t19,95\n";
    assert!(
        matches!(refused(bare), ImportError::Unsure(table) if table.unsure.contains(&Topic::Signs))
    );
    let imported = read(bare, "columns = { date = 1, description = 2, debit = 5 }").unwrap();
    assert_eq!(
        column(&imported, "date description amount"),
        ["2026-08-21 KIOSK -4.85", "2026-08-24 MARKT -19.95"]
    );
    assert!(
        TableMap::parse("columns.Datum = \"x\"").is_err()
            && TableMap::parse("days = \"first\"").is_err()
    );
}

#[test]
fn a_table_without_a_header_is_read_if_its_cells_leave_no_choice() {
    let imported = payments(
        "\"01/31/2024\",\"-5.00\",\"*\",\"\",\"BAKERY\"\n\"01/30/2024\",\"-7.50\",\"*\",\"\",\"BUS\"\n",
    );
    assert_eq!(
        column(&imported, "date amount description"),
        ["2024-01-31 -5 BAKERY", "2024-01-30 -7.5 BUS"]
    );
}

#[test]
fn lines_that_are_no_rows_are_named_and_the_others_come_in() {
    for (table, records, lines) in [
        (
            "date;description;amount\n2017-06-01;Tea;-2.50\ndate;description;amount\n2017-07-01;Tea;-2.60\n",
            2,
            vec!["line 3: this repeats the column names"],
        ),
        (
            "Date,Description,Amount\n2016-03-01,App,-1.99\n2016-03-08,Book,-9.00\nTotals:,,-10.99\n",
            2,
            vec!["line 4: this is a total"],
        ),
        (
            "Datum;Verwendungszweck;Betrag\n01.03.2016;App;-1,99\nSumme März;;-1,99\n",
            1,
            vec!["line 3: this is a total"],
        ),
        (
            "Date;Libellé;Montant\n01/03/2016;Solde précédent;100,00\n21/03/2016;Café;-1,99\n",
            1,
            vec!["line 2: this is a balance, not a payment"],
        ),
        (
            "Fecha;Concepto;Importe\n21/03/2016;Café;-1,99\n;;\nExtracto generado el 1 de abril;;\n",
            1,
            vec!["line 4: this has no date, so it isn’t part of the table"],
        ),
        (
            "Date,Description,Amount\n2016-03-01,App,-1.99\n2016-03-02,Card blocked,\n",
            1,
            vec!["line 3: this has no amount"],
        ),
        (
            "Date,Description,Amount,State\n2016-03-01,App,-1.99,COMPLETED\n2016-03-02,Taxi,-9,DECLINED\n",
            1,
            vec!["line 3: this was declined or cancelled"],
        ),
        (
            "Date,Description,Amount\n2016-03-01,App,-1.99\n2016-03-02,Book, or two,-3\n",
            1,
            vec!["line 3: this has 4 cells but the header has 3"],
        ),
    ] {
        let imported = payments(table);
        assert_eq!(
            (imported.records.len(), said(&imported)),
            (
                records,
                lines.iter().map(|line| (*line).to_owned()).collect()
            ),
            "{table}"
        );
    }

    let both = payments(
        "date;description;amount\n2017-06-01;Tea;-2.50\n\nBuchungstag;Betrag;Text\n01.07.2017;-2,60;Tee\n",
    );
    assert_eq!(both.records.len(), 1);
    assert!(
        said(&both)[0].starts_with("line 4: another table starts here; skipped up to line 5"),
        "{:?}",
        said(&both)
    );
}

#[test]
fn a_header_stands_below_any_number_of_lines() {
    let text = b"\"Karte:\";\"4000********0001\";\n\n\"Auszug:\";\"Januar\";\n\"Guthaben:\";\"0 EUR\";\n\"Stand:\";\"31.01.2019\";\n\n\
        \"Abgerechnet\";\"Wertstellung\";\"Belegdatum\";\"Text\";\"Betrag (EUR)\";\"In fremder W\xe4hrung\";\n\
        \"Ja\";\"03.01.2019\";\"02.01.2019\";\"BAHN\";\"-35,00\";\"\";\n";
    let imported = read(text, "transaction");
    assert_eq!(
        column(&imported, "date value_date amount currency"),
        ["2019-01-02 2019-01-03 -35 EUR"]
    );

    let lines: Vec<_> = [1, 3, 4, 5]
        .iter()
        .map(|line| format!("line {line}: this is above the column names"))
        .collect();
    assert_eq!(said(&imported), lines);

    let french = payments(
        "Compte : FR76 1234;;\nDevise : EUR;;\n\nDate;Libellé;Montant\n21/03/2016;Café;-1,99\n",
    );
    assert_eq!(column(&french, "account currency"), ["FR76 1234 EUR"]);
}

#[test]
fn units_below_a_header_are_no_reading() {
    let imported = read(
        b"Datum,Stromverbrauch,Einspeisung\n,kWh,kWh\n03.02.2021,8.2,0.4\n04.02.2021,7.9,0.6\n",
        "consumption",
    );
    assert_eq!(
        column(&imported, "date amount"),
        [
            "2021-02-03 0.4",
            "2021-02-03 8.2",
            "2021-02-04 0.6",
            "2021-02-04 7.9"
        ]
    );
    assert_eq!(
        said(&imported),
        ["line 2: this gives the units for the columns"]
    );

    let french = read(
        "Date;Consommation (kWh)\n21/03/2024;8,2\n22/03/2024;NA\n".as_bytes(),
        "consumption",
    );
    assert_eq!(
        column(&french, "amount unit"),
        ["8.2 kWh"],
        "what is unknown is not nothing"
    );
    assert_eq!(said(&french), ["line 3: this has no amount"]);
}

#[test]
fn missing_last_cells_are_empty_ones() {
    let text = b"First Name,Last Name,E-mail Address,Phone,Notes,Birthday\nPia,Sand,pia@example.com,,,\nRolf,Kies,rolf@example.com\nTove,Lehm,tove@example.com,0123,call first,\n";
    let imported = read(text, "contact");
    assert_eq!(
        (column(&imported, "given_name"), said(&imported)),
        (vec!["Pia".into(), "Rolf".into(), "Tove".into()], vec![])
    );

    let cut = payments("date;amount;note\n2026-01-01;-1,50;a\n2026-01-02;2\n");
    assert_eq!(column(&cut, "amount"), ["-1.5", "2"]);
    assert_eq!(
        said(&cut),
        ["line 3: this has 2 cells but the header has 3; the missing ones were treated as empty"]
    );
}

#[test]
fn a_cell_without_a_title_is_kept_under_a_name_made_for_it() {
    let imported = payments(
        "Date,Description,Amount,\n2019-12-02,Concert,-9.99,\n2019-12-03,PAYMENT RECEIVED,1100.00,late\n",
    );
    assert_eq!(column(&imported, "amount unnamed"), ["-9.99 ", "1100 late"]);
}

#[test]
fn a_broken_letter_is_named_and_spoils_no_other() {
    let text =
        b"Datum;Empf\xc3\xa4nger;Betrag\n01.02.2024;B\xc3\xa4ckerei;-3,20\n02.02.2024;G\xc3\xa4rtnerei Gr\xc3;-4,20\n";
    let imported = read(text, "transaction");
    assert_eq!(
        column(&imported, "counterparty"),
        ["Bäckerei", "Gärtnerei Gr\u{fffd}"]
    );
    assert_eq!(
        said(&imported),
        ["line 3: one character is damaged; the rest of the line was imported"]
    );
}

#[test]
fn a_gap_between_balances_is_said() {
    let rows = "03.05.2018;Tee;-2,00;98,00\n04.05.2018;Bus;-3,00;95,00\n07.05.2018;Brot;-1,00;84,00\n08.05.2018;Bus;-3,00;81,00\n";
    let imported = payments(&format!("Datum;Text;Betrag;Saldo\n{rows}"));
    assert_eq!(
        said(&imported),
        ["line 4: the balance doesn’t follow on from the previous line; a payment may be missing"]
    );
}

/// What a record says, under whichever id.
fn identities(imported: &Imported) -> Vec<(Option<String>, String, String)> {
    let of = |record: &ImportItem| {
        (
            record.identity.source_id.clone(),
            record.identity.natural_keys[0].clone(),
            record.record.to_string(),
        )
    };
    imported.records.iter().map(of).collect()
}

#[test]
fn the_next_export_with_one_more_column_has_the_same_payments() {
    let first = payments(
        "Buchungstag;Betrag;Verwendungszweck\n21.05.2015;-3,90;Bahn\n22.05.2015;-2,20;Musik\n",
    );
    let next = payments(
        "Buchungstag;Betrag;Verwendungszweck;Kategorie\n21.05.2015;-3,90;Bahn;Reise\n22.05.2015;-2,20;Musik;\n23.05.2015;-3,00;Tee;Essen\n",
    );
    assert_eq!(identities(&next)[..2], identities(&first));
}

#[test]
fn an_identifier_says_which_payment_it_is_whatever_else_changes() {
    let header = "Transaction ID,Date,Description,Amount,Status\n";
    let pending = payments(&format!("{header}T-1001,2026-09-20,CAFE,-4.50,pending\n"));
    let booked = payments(&format!(
        "{header}T-1001,2026-09-20,CAFE NORD,-4.55,booked\nT-1002,2026-09-21,BOOKS,-12.00,booked\n"
    ));
    assert_eq!(
        pending.records[0].identity.source_id,
        booked.records[0].identity.source_id
    );
    assert_eq!(pending.records[0].record, booked.records[0].record);
    assert_ne!(
        booked.records[0].identity.source_id,
        booked.records[1].identity.source_id
    );

    let shared = payments(
        "Reference de l'operation;Date;Libelle;Montant\nA7;21/03/2016;Eau;-9\nA7;21/04/2016;Eau;-9\n",
    );
    assert!(
        shared
            .records
            .iter()
            .all(|record| record.identity.source_id.is_none()),
        "several payments share it"
    );

    let fee = |account: &str| {
        payments(&format!(
            "Konto;Datum;Text;Betrag\n{account};01.03.2024;Kontoführung;-4,90\n"
        ))
    };
    assert_ne!(
        identities(&fee("111")),
        identities(&fee("222")),
        "two accounts pay the same fee on one day"
    );
}

#[test]
fn a_column_says_whom_each_row_is_about() {
    let text = "Date,Customer,Amount\n2026-01-02,Ana,5\n2026-01-02,,6\n";
    let kind = kind("transaction");
    let about = |about| {
        import::read(
            text.as_bytes(),
            Hints {
                about: Some(about),
                ..Hints::new("x.csv", None, Some(&kind))
            },
        )
    };

    let told: Vec<_> = about("customer")
        .unwrap()
        .records
        .into_iter()
        .map(|record| record.about)
        .collect();
    assert_eq!(told, [Some("Ana".to_owned()), None]);
    assert_eq!(
        about("Client"),
        Err(ImportError::NoColumn {
            column: "Client".into()
        })
    );
}

const SAMPLES: [(&str, &str, usize); 19] = [
    ("app-with-ids.csv", "transaction", 1),
    ("belgian-padded.csv", "transaction", 1),
    ("card-debit-credit.csv", "transaction", 2),
    ("card-latin1-de.csv", "transaction", 1),
    ("cr-only-types.csv", "transaction", 3),
    ("czech-1250.csv", "transaction", 1),
    ("debit-credit-gaps.csv", "transaction", 4),
    ("dollars.csv", "transaction", 3),
    ("dutch-latin1-mixed-ends.csv", "transaction", 2),
    ("euro-in-title.csv", "transaction", 2),
    ("german-latin1.csv", "transaction", 1),
    ("german-quoted.csv", "transaction", 1),
    ("japanese.csv", "measurement", 3),
    ("month-first-decimal-comma.csv", "transaction", 3),
    ("pounds-bom.csv", "transaction", 2),
    ("prices-bom.csv", "price", 3),
    ("quoted-decimal-comma.csv", "transaction", 3),
    ("spanish-points.csv", "transaction", 3),
    ("swiss-apostrophes.csv", "transaction", 2),
];

fn sample(name: &str) -> Vec<u8> {
    let folder = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../tests/samples/csv");
    fs::read(folder.join(name)).unwrap_or_else(|missing| panic!("{name}: {missing}"))
}

/// Reads a sample. Only the one that has its payees in a second description may ask about them.
fn read_sample(name: &str, word: &str) -> Imported {
    let bytes = sample(name);
    if name != "swiss-apostrophes.csv" {
        return read(&bytes, word);
    }

    let ImportError::Unsure(asked) = refused(str::from_utf8(&bytes).unwrap()) else {
        panic!("{name} asks nothing")
    };
    assert_eq!(asked.unsure, [Topic::Counterparty]);
    assert_eq!(asked.rows[0].payee, "RÉGIE DU LAC");
    crate::read_as_written(&bytes, Hints::new("x.csv", None, Some(&kind(word)))).unwrap()
}

#[test]
fn tables_of_many_banks_come_in_whole() {
    for (name, word, records) in SAMPLES {
        let imported = read_sample(name, word);
        assert_eq!(
            imported.records.len(),
            records,
            "{name}: {:?}",
            said(&imported)
        );

        if word == "transaction" {
            let amount = |record: &ImportItem| value(record, "amount").parse::<f64>().is_ok();
            assert!(
                imported.records.iter().all(amount),
                "{name} has payments without an amount"
            );
        }
    }
    for (name, row, fields, expected) in [
        (
            "app-with-ids.csv",
            0,
            "date amount currency",
            "2026-04-18 -6 GBP",
        ),
        (
            "belgian-padded.csv",
            0,
            "date amount balance",
            "2026-04-27 -7.25 904.1",
        ),
        ("card-debit-credit.csv", 0, "amount", "-212.4"),
        ("card-debit-credit.csv", 1, "amount", "212.4"),
        (
            "card-latin1-de.csv",
            0,
            "date amount local_amount",
            "2026-05-19 -12.06 -90",
        ),
        ("cr-only-types.csv", 0, "date amount", "2026-03-14 -2340"),
        ("dollars.csv", 1, "amount balance", "-1150 1894.15"),
        (
            "dutch-latin1-mixed-ends.csv",
            0,
            "amount balance account",
            "-61.2 1438.8 NL00TEST0000000001",
        ),
        (
            "euro-in-title.csv",
            1,
            "date amount currency",
            "2026-07-03 -260 EUR",
        ),
        (
            "german-latin1.csv",
            0,
            "date amount balance currency",
            "2026-09-23 -41.3 2958.7 EUR",
        ),
        (
            "month-first-decimal-comma.csv",
            2,
            "date amount",
            "2026-05-07 35",
        ),
        (
            "pounds-bom.csv",
            0,
            "date amount currency",
            "2026-10-17 -11.5 GBP",
        ),
        ("spanish-points.csv", 0, "balance", "-12.4"),
        ("spanish-points.csv", 2, "date amount", "2026-05-02 25"),
        (
            "swiss-apostrophes.csv",
            0,
            "amount balance currency",
            "-1480 20115.35 CHF",
        ),
    ] {
        assert_eq!(
            column(&read_sample(name, "transaction"), fields)[row],
            expected,
            "{name}"
        );
    }
}

#[test]
fn damaged_samples_are_named_by_line() {
    let folder = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../tests/samples/csv");
    assert_eq!(
        fs::read_dir(folder).unwrap().count(),
        SAMPLES.len() + 4,
        "a sample without a test"
    );

    let hives = read(&sample("broken-widths.tsv"), "measurement");
    let said = said(&hives);
    for line in ["line 3: this has 5 cells", "line 6: this has 3 cells"] {
        assert!(
            said.iter().any(|said| said.starts_with(line)),
            "{line}: {said:?}"
        );
    }

    let remarks = read(&sample("remarks.csv"), "measurement");
    assert_eq!(
        remarks.records.len() + remarks.skipped.len(),
        5,
        "{:?}",
        remarks.skipped
    );

    for (name, word) in [
        ("no-header-latin1.tsv", "measurement"),
        ("broken-quotes.csv", "measurement"),
    ] {
        let refused = import::read(&sample(name), Hints::new(name, None, Some(&kind(word))));
        assert!(
            matches!(refused, Err(ImportError::NoHeader { line: 1, .. })),
            "{name}: {refused:?}"
        );
    }
}

#[test]
fn neither_order_nor_encoding_nor_line_ends_change_a_record() {
    for (name, word, _) in SAMPLES
        .into_iter()
        .filter(|(name, ..)| *name != "czech-1250.csv")
    {
        is_the_same_when_rewritten(name, &sample(name), word);
    }
}

#[test]
fn a_line_without_a_day_may_end_in_more_empty_cells_than_there_are_columns() {
    let imported = payments(
        "Date,Description,Amount\n2026-01-02,Bread,-2.10\nsee overleaf,,,,,\n2026-01-03,Milk,-1.10\n",
    );
    assert_eq!((imported.records.len(), imported.skipped.len()), (2, 1));
}

#[test]
fn blanks_after_a_separator_and_a_spreadsheets_guards_are_no_part_of_a_value() {
    for (row, expected) in [
        (
            "Ida Lund, ida@example.org, 8000, Aarhus ",
            "Ida Lund|8000|Aarhus",
        ),
        (
            "Ida Lund,ida@example.org,'01100,'s-Gravenzande",
            "Ida Lund|01100|'s-Gravenzande",
        ),
        (
            "Ida Lund,ida@example.org,=\"01100\",'=Home",
            "Ida Lund|01100|=Home",
        ),
        (
            "Ida Lund,ida@example.org,'1012 AB','70s Town",
            "Ida Lund|1012 AB|'70s Town",
        ),
        (
            "Ida Lund, ida@example.org, \"8000\", \"Aarhus, C\"",
            "Ida Lund|8000|Aarhus, C",
        ),
    ] {
        let imported = read(
            format!("Name, Email, Postcode, City\n{row}\n").as_bytes(),
            "contact",
        );
        let record = &imported.records[0];
        let values = ["name", "postcode", "city"].map(|field| value(record, field));
        assert_eq!(values.join("|"), expected);
        assert_eq!(value(record, "email"), "ida@example.org");
    }

    let guarded = payments(
        "Konto:;=\"AT00 1234\"\nWährung:;=\"EUR\"\n\nDatum;Text;Betrag\n21.03.2026; \"Tee\"; \"-1,99\"\n",
    );
    assert_eq!(
        column(&guarded, "account currency description amount"),
        ["AT00 1234 EUR Tee -1.99"]
    );
}

#[test]
fn a_guarded_identifier_identifies_its_row_as_it_is_written() {
    let imported = read(
        b"ID,Name,Email\n'0042,Ida Lund,ida@example.org\n",
        "contact",
    );
    let record = &imported.records[0];
    assert_eq!(value(record, "source_id"), "0042");
    assert_eq!(record.identity.source_id.as_deref(), Some("id:::'0042"));
}
