//! The importers, and how these tests look at what was read.

mod amplified;
mod contacts;
mod damaged;
mod exports;
mod public;
mod samples;
mod tables;

use allod_node::import::{ImportItem, Imported};
use allod_protocol::{
    path::Kind,
    value::{Type, Value},
};

fn kind(word: &str) -> Kind {
    Kind::parse(word).unwrap()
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
