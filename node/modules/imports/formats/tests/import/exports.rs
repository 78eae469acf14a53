//! Tests that exports of banks, meters, calendars and shops are recognised without a name or a
//! kind.

use std::{
    fs,
    io::{Cursor, Write},
    path::Path,
};

use allod_api::file_format::Format;
use allod_formats::import::{
    self, Archive, Hints, ImportError, Imported, LooksLike, Position, Reason,
};
use zip::{ZipWriter, write::SimpleFileOptions};

fn bytes_of(sample: &str) -> Vec<u8> {
    fs::read(
        Path::new(env!("CARGO_MANIFEST_DIR"))
            .join("../../../../tests/samples")
            .join(sample),
    )
    .unwrap()
}

#[track_caller]
pub(crate) fn read(bytes: impl AsRef<[u8]>) -> Imported {
    import::read(bytes.as_ref(), Hints::default()).unwrap()
}

/// These fields of each record, joined by `|`.
pub(crate) fn rows(imported: &Imported, fields: &str) -> Vec<String> {
    let row = |record: &import::ImportItem| {
        let value = |wanted| {
            record
                .fields
                .iter()
                .find(|(name, _)| name.as_str() == wanted)
                .map(|(_, value)| value.to_string())
        };
        fields
            .split(' ')
            .map(|field| value(field).unwrap_or_default())
            .collect::<Vec<_>>()
            .join("|")
    };
    imported.records.iter().map(row).collect()
}

pub(crate) fn reasons(imported: &Imported) -> Vec<Reason> {
    imported
        .skipped
        .iter()
        .map(|skipped| skipped.reason.clone())
        .collect()
}

fn zipped(files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, bytes) in files {
        zip.start_file(*name, SimpleFileOptions::default()).unwrap();
        zip.write_all(bytes).unwrap();
    }
    zip.finish().unwrap().into_inner()
}

#[test]
fn each_format_is_recognised_and_gives_its_rows() {
    let paid = "date amount currency counterparty";
    for (sample, count, fields, first) in [
        (
            "ofx/sgml-one-line.ofx",
            3,
            paid,
            "2026-05-04|-8.15|CAD|LOON'S DINER #4",
        ),
        (
            "ofx/sgml-indented.ofx",
            2,
            "account fitid amount",
            "88120~3|00031|0.07",
        ),
        (
            "ofx/xml-cdata.ofx",
            1,
            paid,
            "2026-11-08|-22.4|AUD|WOMBAT FRUIT & VEG",
        ),
        (
            "qif/day-first.qif",
            3,
            paid,
            "2026-08-28|1450||Wages for August",
        ),
        (
            "qif/splits-short-year.qif",
            1,
            "date amount split_1.amount split_2.amount",
            "2004-03-03|-48|-41.5|-6.5",
        ),
        (
            "qif/several-sections.qif",
            2,
            "date amount reference",
            "2026-04-17|-1208|311",
        ),
        (
            "mt940/free-text.sta",
            3,
            "account date amount",
            "400500600|2026-06-09|-35",
        ),
        (
            "mt940/numbered-parts.sta",
            2,
            paid,
            "2026-07-14|86|EUR|Hausverwaltung Lindner",
        ),
        ("mt940/no-booking-day.sta", 2, paid, "2001-02-27|-750|DEM|"),
        ("camt053/v8.xml", 1, paid, "2026-09-30|-13.95|EUR|Kaas & Co"),
        (
            "camt053/v2-two-statements.xml",
            2,
            "account amount counterparty",
            "NL00TEST0000000001|42.5|Z. Terpstra",
        ),
        (
            "espi/quarter-hours.xml",
            4,
            "to amount unit cost",
            "2026-03-01T05:15:00Z|0.142|kWh|0.0213",
        ),
        (
            "ical/alarms.ics",
            1,
            "title from reminder_2",
            "Ferry to the island|2026-06-12T05:45:00Z|-PT45M",
        ),
        (
            "ical/broken-lines.ics",
            1,
            "uid date from",
            "fair|2026-03-07|",
        ),
        (
            "ical/two-calendars.ics",
            2,
            "title date",
            "Glass is collected|2026-01-14",
        ),
        (
            "ical/series-with-exceptions.ics",
            3,
            "from place",
            "2026-09-15T17:30:00Z|Parish hall, side door",
        ),
        (
            "csv/german-latin1.csv",
            1,
            "date amount",
            "2026-09-23|-41.3",
        ),
    ] {
        let bytes = bytes_of(sample);
        let rows = rows(
            &import::read(&bytes, Hints::default()).expect(sample),
            fields,
        );
        assert_eq!((rows.len(), rows[0].as_str()), (count, first), "{sample}");
    }
}

/// Checks that each beginning of a statement gives only payments of the whole.
pub(crate) fn invents_nothing_when_cut_off(name: &str, bytes: &[u8]) {
    let fields = "date amount description counterparty";
    let whole = rows(&read(bytes), fields);
    for end in (0..bytes.len()).step_by(7) {
        let Ok(cut) = import::read(&bytes[..end], Hints::default()) else {
            continue;
        };
        assert!(whole.starts_with(&rows(&cut, fields)), "{name} up to {end}");
    }
}

#[test]
fn a_statement_that_is_cut_off_anywhere_invents_no_payment() {
    for sample in [
        "ofx/sgml-one-line.ofx",
        "qif/day-first.qif",
        "mt940/free-text.sta",
        "camt053/v2-two-statements.xml",
    ] {
        invents_nothing_when_cut_off(sample, &bytes_of(sample));
    }
}

#[test]
fn payments_without_a_day_and_balances_that_do_not_add_up_are_named() {
    for (sample, count) in [
        ("ofx/broken-no-days.ofx", 3),
        ("camt053/broken-no-statement.xml", 0),
    ] {
        let refused = import::read(&bytes_of(sample), Hints::default());
        assert!(
            matches!(refused, Err(ImportError::NothingFound { skipped, .. }) if skipped.len() == count),
            "{sample}"
        );
    }

    let statement = |closing| {
        read(format!(
            ":25:1\n:60F:C251231EUR10,\n:61:2601021231RC4,NTRF\n:62F:C260102EUR{closing},\n"
        ))
    };
    assert_eq!(
        rows(&statement(6), "date value_date amount"),
        ["2025-12-31|2026-01-02|-4"]
    );
    assert_eq!(
        (reasons(&statement(6)), reasons(&statement(5))),
        (vec![], vec![Reason::BalancesUnrelated {}])
    );
}

#[test]
fn a_pending_payment_without_an_identifier_waits_until_it_is_booked() {
    let table = read(
        "Date,Description,Amount,State\n2026-03-14,Fuel,-1.00,PENDING\n2026-03-14,Tea,-3.00,COMPLETED\n",
    );
    assert_eq!(
        (rows(&table, "description"), reasons(&table)),
        (vec!["Tea".to_owned()], vec![Reason::Pending {}])
    );
}

#[test]
fn the_titles_of_a_table_say_what_its_rows_are() {
    for (table, kind) in [
        (
            "Relevé\n\nDate;Libellé;Débit euros;Crédit euros;\n14/03/2026;Pain;1,20;;\n",
            "transaction",
        ),
        (
            " Consumption (kwh), Start, End\n0.25, 2026-03-14T00:00:00+00:00, 2026-03-14T00:30:00+00:00\n",
            "consumption",
        ),
        (
            "\nMa conso\n\nDate de consommation;Consommation (kWh);Nature\n14/03/2026;12;Réelle\n",
            "consumption",
        ),
        (
            "Prénom;Nom;Courriel\nAna;Martin;ana@example.org\n",
            "contact",
        ),
    ] {
        assert_eq!(read(table).records[0].record.kind.as_str(), kind, "{table}");
    }
}

#[test]
fn the_doubled_hour_of_october_is_two_hours_in_each_french_file() {
    let expected = [
        "00:00:00Z|0.5",
        "00:30:00Z|1",
        "01:00:00Z|1.5",
        "01:30:00Z|0.617",
    ]
    .map(|row| format!("2026-10-25T{row}"));
    let workbook = read(bytes_of("xlsx/enedis.xlsx"));
    assert_eq!(
        (workbook.format, rows(&workbook, "from amount")),
        (Format::Xlsx, expected.to_vec())
    );
    assert_eq!(
        rows(&workbook, "meter direction unit")[0],
        "01234567890123|drawn|kWh"
    );
    assert_eq!(
        reasons(&workbook),
        [Reason::NoAmount {}, Reason::NoTable {}],
        "NA is not 0"
    );
    assert_eq!(workbook.skipped[0].place, Position::Line(21));

    let old = read(
        "Identifiant PRM;Type de donnees\n01234567890123;Courbe de charge\nHorodate;Valeur\n2026-10-25T02:30:00+02:00;1000\n\
         2026-10-25T02:00:00+01:00;2000\n2026-10-25T02:30:00+01:00;3000\n2026-10-25T03:00:00+01:00;1234\n",
    );
    assert_eq!(old.records, workbook.records);

    let edf = read(
        "\nPuissances\n\nDate;Puissance atteinte (W)\n25/10/2026;;\n03:00:00;1234\n03:00:00;1234\n02:30:00;3000\n02:00:00;2000\n02:30:00;1000\n",
    );
    assert!(rows(&edf, "from amount").iter().rev().eq(&expected));
    assert_eq!(reasons(&edf), [Reason::SameRow {}]);
}

#[test]
fn a_workbook_of_a_bank_keeps_days_and_cents() {
    let expected = ["2026-03-04|-0.3|Pain; \"bio\"", "2026-04-03|1234.5|Salaire"];
    assert_eq!(
        rows(&read(bytes_of("xlsx/bank.xlsx")), "date amount description"),
        expected
    );
}

#[test]
fn google_joins_numbers_and_amazon_renames_columns() {
    let google = read(
        "First Name,Last Name,Birthday,Phone 1 - Label,Phone 1 - Value,Phone 2 - Label,Phone 2 - Value\nAna,Doğan,--03-14,* Mobile,0611 ::: 0622,Work,0133\n",
    );
    let fields = "name birthday_text phone phone_2 phone_2.label phone_3 phone_3.label";
    assert_eq!(
        rows(&google, fields),
        ["Ana Doğan|--03-14|0611|0622|mobile|0133|work"]
    );

    let before = read(
        "Order ID,Order Date,ASIN,Product Name,Quantity,Total Owed\n1-2,2023-05-01T10:00:00Z,B01,Lamp,1,\"1,069.5\"\n",
    );
    let now = read(
        "ASIN,Order Date,Order ID,Original Quantity,Product Name,Total Amount\nB01,2023-05-01T10:00:00.000Z,1-2,1,Lamp,'1069.5'\n",
    );
    assert_eq!(rows(&now, "date title amount"), ["2023-05-01|Lamp|1069.5"]);
    assert_eq!(before.records[0].identity, now.records[0].identity);
}

#[test]
fn a_calendar_of_outlook_has_its_own_names_for_zones() {
    let event = read(b"BEGIN:VCALENDAR\r\nBEGIN:VEVENT\r\nSUMMARY:Caf\xC3\r\n \xA9\r\nDTSTART;TZID=\"Romance Standard Time\":20260714T090000\r\nEND:VEVENT\r\n");
    assert_eq!(rows(&event, "title from"), ["Café|2026-07-14T07:00:00Z"]);
}

#[test]
fn an_archive_gives_what_can_be_read_and_does_not_unpack_a_bomb() {
    let card = b"BEGIN:VCARD\nFN:Ana\nEND:VCARD\n";
    let bomb = b"1;1\n".repeat(1 << 20);
    let bytes = zipped(&[
        ("bomb.csv", &bomb),
        ("photo", b"\x89PNG"),
        ("../card", card),
    ]);
    let members = Archive::open(Cursor::new(&bytes), bytes.len() as u64)
        .unwrap()
        .map(|member| member.content);
    assert!(members.eq([
        Err(LooksLike::TooLarge),
        Err(LooksLike::Picture),
        Ok(card.to_vec())
    ]));
    assert!(
        Archive::open(Cursor::new(bytes_of("xlsx/bank.xlsx")), 1).is_none(),
        "a workbook is one file"
    );
}
