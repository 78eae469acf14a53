//! Test helpers that check the records that a reader returned.

use std::collections::BTreeMap;

use allod_api::table::TableMap;
use allod_formats::import::{self, Hints, ImportError, ImportItem, Imported};
use allod_protocol::model::{
    path::Kind,
    value::{Type, Value},
};

pub fn kind(word: &str) -> Kind {
    Kind::parse(word).unwrap()
}

/// Reads a file for somebody who answers that only a minus is money out, and accepts a guess at the
/// payee.
pub fn read_as_written(bytes: &[u8], hints: Hints<'_>) -> Result<Imported, ImportError> {
    use allod_api::table::Topic::{Counterparty, Credit, Direction, Signs};
    match import::read(bytes, hints) {
        Err(ImportError::Unsure(table))
            if table
                .unsure
                .iter()
                .all(|topic| [Counterparty, Credit, Direction, Signs].contains(topic)) =>
        {
            let map =
                TableMap::parse(&table.map.replace("= \"plus-is-out\"", "= \"minus-is-out\""))
                    .unwrap();
            import::read(
                bytes,
                Hints {
                    map: Some(&map),
                    ..hints
                },
            )
        }
        read => read,
    }
}

pub fn paths(imported: &Imported) -> Vec<String> {
    imported
        .records
        .iter()
        .map(|record| record.record.to_string())
        .collect()
}

pub fn value<'r>(record: &'r ImportItem, field: &str) -> &'r Value {
    let found = record
        .fields
        .iter()
        .find(|(name, _)| name.as_str() == field);
    &found
        .unwrap_or_else(|| panic!("{} has no {field}", record.record))
        .1
}

#[track_caller]
pub fn holds(record: &ImportItem, expected: &[(&str, Type, &str)]) {
    for (field, value_type, text) in expected {
        let value = value(record, field);
        assert_eq!(
            (value.value_type(), value.to_string().as_str()),
            (*value_type, *text),
            "{field}"
        );
    }
}

pub fn lacks(record: &ImportItem, field: &str) -> bool {
    record.fields.iter().all(|(name, _)| name.as_str() != field)
}

/// The same table with its rows and columns in another order, in another encoding, with other line
/// ends and another separator.
fn rewritten(bytes: &[u8], seed: usize) -> Vec<u8> {
    let encoding = if std::str::from_utf8(bytes).is_ok() {
        encoding_rs::UTF_8
    } else {
        encoding_rs::WINDOWS_1252
    };
    let text = encoding
        .decode(bytes)
        .0
        .replace("\r\r\n", "\n")
        .replace("\r\n", "\n")
        .replace('\r', "\n");
    let separator = if text.lines().next().unwrap().contains(';') {
        b';'
    } else {
        b','
    };
    let mut reader = csv::ReaderBuilder::new()
        .has_headers(false)
        .flexible(true)
        .delimiter(separator)
        .from_reader(text.as_bytes());
    let mut rows: Vec<_> = reader.records().map(Result::unwrap).collect();
    let width = rows.iter().map(csv::StringRecord::len).max().unwrap();
    let shuffled = |count: usize| {
        let mut order: Vec<usize> = (0..count).collect();
        order.sort_by_key(|at| (at + 1).wrapping_mul(seed * 2_654_435_761 + 97) % 1_009);
        order
    };
    let header = rows.remove(0);
    let order: Vec<_> = shuffled(rows.len())
        .into_iter()
        .map(|at| rows[at].clone())
        .collect();
    let separators = *b";,\t";
    let terminator = [csv::Terminator::CRLF, csv::Terminator::Any(b'\n')][seed % 2];
    let mut writer = csv::WriterBuilder::new()
        .delimiter(separators[seed % 3])
        .terminator(terminator)
        .from_writer(Vec::new());

    for row in std::iter::once(&header).chain(&order) {
        writer
            .write_record(
                shuffled(width)
                    .into_iter()
                    .map(|at| row.get(at).unwrap_or_default()),
            )
            .unwrap();
    }

    let plain = writer.into_inner().unwrap();
    let text = String::from_utf8(plain).unwrap();
    let (latin, _, lossy) = encoding_rs::WINDOWS_1252.encode(&text);
    match seed % 5 {
        0 if !lossy => latin.into_owned(),
        1 => [b"\xEF\xBB\xBF", text.as_bytes()].concat(),
        _ => text.into_bytes(),
    }
}

/// Checks that fifty rewritings of a table give the same records under the same ids.
pub fn is_the_same_when_rewritten(name: &str, original: &[u8], word: &str) {
    let records = |bytes: &[u8],
                   told: &str|
     -> BTreeMap<String, (Option<String>, BTreeMap<String, String>)> {
        let one = |record: ImportItem| {
            let fields = record
                .fields
                .iter()
                .map(|(name, value)| (name.to_string(), value.to_string()))
                .collect();
            (
                record.record.to_string(),
                (record.identity.source_id, fields),
            )
        };
        let imported = read_as_written(bytes, Hints::new("x.csv", None, Some(&kind(word))));

        imported
            .unwrap_or_else(|why| panic!("{told}: {why:?}"))
            .records
            .into_iter()
            .map(one)
            .collect()
    };
    let expected = records(original, name);

    for seed in 1..=50 {
        let told = format!("{name}, {seed}");
        assert_eq!(
            records(&rewritten(original, seed), &told),
            expected,
            "{told}"
        );
    }
}
