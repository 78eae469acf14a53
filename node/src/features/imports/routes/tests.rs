//! Tests of how an import is cut into pages.

use allod_formats::import::Identity;
use allod_protocol::model::{path::FieldName, value::Value};

use super::*;

fn record(number: usize, fields: usize, value_bytes: usize) -> ImportItem {
    let field = |field| (FieldName::parse(&format!("f{field}")).unwrap(), Value::text("x".repeat(value_bytes)));
    ImportItem {
        record: format!("contact/{number}").parse().unwrap(),
        fields: (0..fields).map(field).collect(),
        identity: Identity::default(),
        about: None,
    }
}

fn sizes(records: Vec<ImportItem>) -> Vec<usize> {
    pages(records).map(|page| page.len()).collect()
}

#[test]
fn a_page_has_at_most_a_thousand_writes() {
    assert_eq!(sizes((0..7).map(|number| record(number, 300, 1)).collect()), [3, 3, 1]);
}

#[test]
fn a_page_has_at_most_200_kib_unless_one_record_has_more() {
    let records = [(1, 80), (1, 80), (1, 80), (2, 250), (1, 10)];
    let records = records.iter().enumerate().map(|(number, (fields, kib))| record(number, *fields, kib * 1024));
    assert_eq!(sizes(records.collect()), [2, 1, 1, 1]);
}

#[test]
fn no_records_are_no_page() {
    assert!(sizes(Vec::new()).is_empty());
}
