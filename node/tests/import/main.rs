//! The importers, and how these tests look at what was read.

mod amplified;
mod calendars;
mod contacts;
mod damaged;
mod exports;
mod public;
mod questions;
mod samples;
mod statements;
mod tables;

use allod_node::import::{self, Hints, ImportError, ImportItem, Imported, TableMap};
use allod_protocol::{
    path::Kind,
    value::{Type, Value},
};

fn kind(word: &str) -> Kind {
    Kind::parse(word).unwrap()
}

/// Reads a file for somebody who answers that only a minus is money out, and accepts a guess at the payee.
fn read_as_written(bytes: &[u8], hints: Hints<'_>) -> Result<Imported, ImportError> {
    use allod_node::import::Topic::{Counterparty, Credit, Direction, Signs};
    match import::read(bytes, hints) {
        Err(ImportError::Unsure(table))
            if table.unsure.iter().all(|topic| [Counterparty, Credit, Direction, Signs].contains(topic)) =>
        {
            let map = TableMap::parse(&table.map.replace("= \"plus-is-out\"", "= \"minus-is-out\"")).unwrap();
            import::read(bytes, Hints { map: Some(&map), ..hints })
        }
        read => read,
    }
}

fn paths(imported: &Imported) -> Vec<String> {
    imported.records.iter().map(|record| record.record.to_string()).collect()
}

fn value<'r>(record: &'r ImportItem, field: &str) -> &'r Value {
    let found = record.fields.iter().find(|(name, _)| name.as_str() == field);
    &found.unwrap_or_else(|| panic!("{} has no {field}", record.record)).1
}

#[track_caller]
fn holds(record: &ImportItem, expected: &[(&str, Type, &str)]) {
    for (field, value_type, text) in expected {
        let value = value(record, field);
        assert_eq!((value.kind_of(), value.to_string().as_str()), (*value_type, *text), "{field}");
    }
}

fn lacks(record: &ImportItem, field: &str) -> bool {
    record.fields.iter().all(|(name, _)| name.as_str() != field)
}
