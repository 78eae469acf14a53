//! Tests of the importers on files that other programs wrote.
//!
//! These files belong to other projects, and some name real people. So they are outside the
//! repository, in `../shared/samples`, and nothing here quotes them but counts, days and amounts.
//! Their `expected.json` says what an independent reader found in them.

use std::{
    fs,
    path::{Path, PathBuf},
};

use allod_formats::import::{Hints, ImportError, Imported, Position, Reason};
use allod_protocol::model::value::Decimal;
use serde_json::Value as Json;

use crate::{
    exports::{invents_nothing_when_cut_off, reasons, rows},
    is_the_same_when_rewritten, kind,
};

/// The folders whose formats Allod reads, and what `expected.json` calls their records.
const FOLDERS: [(&str, &str); 9] = [
    ("camt053", "entries"),
    ("csv", "records"),
    ("espi", "readings"),
    ("ical", "events"),
    ("json", "records"),
    ("mt940", "records"),
    ("ofx", "transactions"),
    ("qif", "records"),
    ("vcard", "contacts"),
];

/// What `expected.json` calls a value, and our field for it.
const FIELDS: [(&str, &str); 12] = [
    ("FN", "name"),
    ("EMAIL", "email"),
    ("TEL", "phone"),
    ("TEL[0]", "phone"),
    ("ADR.locality", "city"),
    ("UID", "uid"),
    ("SUMMARY", "title"),
    ("NAME", "counterparty"),
    ("payee", "counterparty"),
    ("ACCTID", "account"),
    ("TRNAMT", "amount"),
    ("amount", "amount"),
];

/// Statements with the count and the sum of their payments, which were added up without Allod.
const STATEMENTS: [(&str, usize, &str); 33] = [
    ("camt053/camt053.v2.minimal.xml", 1, "8.85"),
    ("camt053/camt053.v2.multi.statement.xml", 2, "1.85"),
    ("camt053/camt053.v8.xml", 1, "8.85"),
    ("csv/boi.csv", 27, "-419.61"),
    ("csv/bunq-2018.csv", 3, "728.54"),
    ("csv/bunq-quoted.csv", 7, "-23.82"),
    ("csv/capitalone-us.csv", 2, "0"),
    ("csv/creditunion-cr-only.csv", 8, "-465000"),
    ("csv/german-semicolon.csv", 1, "-36.99"),
    ("csv/gls-latin1-de.csv", 1, "-98.76"),
    ("csv/ing-spain.csv", 10, "350.21"),
    ("csv/jane-smith.csv", 10, "-285.8"),
    ("csv/kbc-semicolon-be.csv", 1, "-3.4"),
    ("csv/latin1-crlf-nl.csv", 3, "-1037.49"),
    ("csv/latin1-semicolon-de.csv", 1, "-5"),
    ("csv/latin1-semicolon.csv", 1, "-1"),
    ("csv/mint-cr-only.csv", 4, "-3000"),
    ("csv/monzo-comma.csv", 1, "-10"),
    ("csv/n26-french.csv", 2, "0"),
    ("csv/outbank-de.csv", 4, "-35.89"),
    ("csv/schwab-us.csv", 4, "-215.27"),
    ("csv/semicolon-masked.csv", 1, "-111.11"),
    ("csv/ubs-swiss-french.csv", 3, "30"),
    ("csv/utf8-semicolon-de.csv", 1, "-17.22"),
    ("mt940/abnamro.sta", 10, "-345.93"),
    ("mt940/binary-character.sta", 4, "-179066.75"),
    ("mt940/german-bank.sta", 16, "12327.3"),
    ("ofx/bank_medium.ofx", 3, "-345.27"),
    ("ofx/checking.ofx", 3, "-59.5"),
    ("ofx/suncorp.ofx", 1, "-16.85"),
    ("qif/quicken-mixed.qif", 5, "-35.5"),
    ("qif/splits-short-year.qif", 1, "-10"),
    ("qif/uk-dmy.qif", 3, "977.44"),
];

struct Samples(PathBuf);

impl Samples {
    fn found() -> Self {
        let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../../../shared/samples");
        assert!(folder.is_dir(), "this test needs ../shared/samples");
        Self(folder)
    }

    fn bytes(&self, name: &str) -> Vec<u8> {
        fs::read(self.0.join(name)).unwrap_or_else(|missing| panic!("{name}: {missing}"))
    }

    /// Reads a file without being told its format. Only tables and JSON are told a kind.
    fn read(&self, name: &str) -> Result<Imported, ImportError> {
        let is_statement = STATEMENTS.iter().any(|(statement, ..)| *statement == name);
        let other = if name.contains("contact") {
            "contact"
        } else {
            "sample"
        };
        let kind = kind(if is_statement { "transaction" } else { other });
        let is_told = name.starts_with("csv/") || name.starts_with("json/");
        crate::read_as_written(
            &self.bytes(name),
            Hints::new(name, None, is_told.then_some(&kind)),
        )
    }
}

#[test]
#[ignore = "it needs ../shared: cargo xtask full samples"]
fn shared_samples_hold_what_an_independent_reader_found() {
    let samples = Samples::found();
    let expected: Json = serde_json::from_slice(&samples.bytes("expected.json")).unwrap();
    let mut wrong = Vec::new();
    let mut compared = 0;
    for (name, found) in expected["files"].as_object().unwrap() {
        let counted = FOLDERS
            .iter()
            .find(|(folder, _)| name.split('/').next() == Some(folder));
        let Some(count) = counted.and_then(|(_, word)| found[word].as_u64()) else {
            continue;
        };

        let read = samples.read(name);
        // The other reader also counts payments that are not booked yet, and opening balances in
        // QIF.
        let is_counted = |reason: &Reason| {
            matches!(reason, Reason::Pending {})
                || (name.starts_with("qif/") && matches!(reason, Reason::Balance {}))
        };
        let left_out = read.iter().flat_map(reasons).filter(is_counted).count();
        if read
            .as_ref()
            .map_or(0, |imported| (imported.records.len() + left_out) as u64)
            != count
        {
            wrong.push(format!(
                "{name}: not {count} records: {:?}",
                read.map(|imported| imported.skipped)
            ));
            continue;
        }

        let Ok(imported) = read else {
            continue;
        };
        if left_out > 0 {
            continue;
        }

        for pair in found["values"].as_array().into_iter().flatten() {
            let key = pair[0].as_str().unwrap();
            let numbered = key
                .split_once('.')
                .and_then(|(at, what)| Some((at.parse().ok()?, what)));
            let (at, what): (usize, _) = numbered.unwrap_or((0, key));
            let field = FIELDS
                .iter()
                .find(|(theirs, _)| *theirs == what)
                .map(|(_, field)| *field);
            let Some(field) = field else {
                continue;
            };
            let Some(theirs) = pair[1].as_str() else {
                continue;
            };

            let ours = rows(&imported, field).swap_remove(at);
            compared += 1;
            if ours.trim() != theirs.trim()
                && (field != "amount" || Decimal::parse(&ours) != Decimal::parse(theirs))
            {
                wrong.push(format!("{name}: {key}"));
            }
        }
    }
    assert!(
        wrong.is_empty() && compared > 50,
        "{compared} values were compared: {wrong:#?}"
    );
}

#[test]
#[ignore = "it needs ../shared: cargo xtask full samples"]
fn shared_samples_of_statements_add_up_and_begin_on_their_day() {
    let samples = Samples::found();
    for (name, count, sum) in STATEMENTS {
        let amounts = rows(&samples.read(name).expect(name), "amount");
        let found = amounts.iter().try_fold(Decimal::new(0, 0), |sum, amount| {
            sum.checked_add(Decimal::parse(amount)?)
        });
        assert_eq!(
            (amounts.len(), found),
            (count, Decimal::parse(sum)),
            "{name}"
        );
    }

    for (name, first) in [
        ("camt053/camt053.v8.xml", "2014-12-31|EUR"),
        ("csv/gls-latin1-de.csv", "2017-10-10|EUR"),
        ("csv/ing-spain.csv", "2022-03-24|"),
        ("csv/latin1-semicolon-de.csv", "2018-02-20|EUR"),
        ("csv/latin1-semicolon.csv", "2018-05-27|CZK"),
        ("csv/mint-cr-only.csv", "2015-06-12|"),
        ("csv/monzo-comma.csv", "2018-02-25|GBP"),
        ("csv/n26-french.csv", "2020-03-07|EUR"),
        ("csv/outbank-de.csv", "2019-02-20|EUR"),
        ("csv/ubs-swiss-french.csv", "2019-03-31|CHF"),
        ("mt940/abnamro.sta", "2011-05-24|EUR"),
        ("mt940/german-bank.sta", "2013-10-17|DEM"),
        ("ofx/bank_medium.ofx", "2009-04-01|CAD"),
        ("ofx/suncorp.ofx", "2013-12-15|AUD"),
        ("qif/splits-short-year.qif", "2000-01-01|"),
        ("qif/uk-dmy.qif", "2017-12-22|"),
    ] {
        assert_eq!(
            rows(&samples.read(name).expect(name), "date currency")[0],
            first,
            "{name}"
        );
    }

    let readings = samples.read("espi/test_usage_data_01.xml").unwrap();
    assert_eq!(
        rows(&readings, "to amount unit cost")[0],
        "2012-03-01T05:15:00Z|0.282|kWh|0.00974"
    );
    assert_eq!(
        rows(&samples.read("ical/radicale-0827.ics").unwrap(), "from")[0],
        "2017-10-09T18:30:00Z"
    );
}

#[test]
#[ignore = "it needs ../shared: cargo xtask full samples"]
fn shared_samples_without_an_expectation_lose_nothing() {
    let samples = Samples::found();
    for (name, count) in [
        ("csv/utf8-japanese.csv", 3),
        ("json/github-releases.json", 5),
        ("json/jscontact-card.json", 1),
        ("json/swarm-checkin.json", 1),
        ("vcard/v21-outlook-2003.vcf", 1),
        ("vcard/v30-gmail.vcf", 1),
        ("vcard/v30-whatsapp.vcf", 1),
        ("vcard/v40-all.vcf", 2),
        ("vcard/v40-fullcontact.vcf", 1),
        ("vcard/v40-ical4j.vcf", 1),
    ] {
        let imported = samples.read(name).expect(name);
        assert_eq!(
            (imported.records.len(), &imported.skipped[..]),
            (count, &[][..]),
            "{name}"
        );
    }
}

#[test]
#[ignore = "it needs ../shared: cargo xtask full samples"]
fn shared_samples_that_are_damaged_are_named_by_line() {
    let samples = Samples::found();
    let skipped = samples.read("csv/broken-malformed.tsv").unwrap().skipped;
    assert!(
        [3, 6].iter().all(|line| skipped
            .iter()
            .any(|skip| skip.place == Position::Line(*line))),
        "{skipped:?}"
    );

    let remarks = samples.read("csv/quotes-csv85.csv").unwrap();
    assert_eq!(
        remarks.records.len() + remarks.skipped.len(),
        7,
        "{:?}",
        remarks.skipped
    );

    for name in ["csv/latin1-tab.csv", "csv/broken-quotes-141.csv"] {
        assert!(
            matches!(
                samples.read(name),
                Err(ImportError::NoHeader { line: 1, .. })
            ),
            "{name}"
        );
    }

    for (name, count) in [
        ("ofx/broken-date-missing.ofx", 3),
        ("camt053/broken-camt053.v2.wrong.xml", 0),
    ] {
        let refused = samples.read(name);
        assert!(
            matches!(refused, Err(ImportError::NothingFound { skipped, .. }) if skipped.len() == count),
            "{name}"
        );
    }
}

#[test]
#[ignore = "it needs ../shared: cargo xtask full samples"]
fn shared_samples_of_statements_may_be_rewritten_or_cut_off() {
    let samples = Samples::found();
    // This table is in windows-1250, which the rewriting does not support.
    for (name, ..) in STATEMENTS
        .into_iter()
        .filter(|(name, ..)| *name != "csv/latin1-semicolon.csv")
    {
        if name.starts_with("csv/") {
            is_the_same_when_rewritten(name, &samples.bytes(name), "transaction");
        }
    }

    for name in [
        "ofx/bank_medium.ofx",
        "qif/uk-dmy.qif",
        "mt940/abnamro.sta",
        "camt053/camt053.v8.xml",
    ] {
        invents_nothing_when_cut_off(name, &samples.bytes(name));
    }
}
