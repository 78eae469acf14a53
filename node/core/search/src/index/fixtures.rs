//! Records that are put into an index by hand. The tests of the household's books include this file
//! too.

use std::borrow::Cow;

use allod_protocol::{
    model::{id::RelationshipId, time::Timestamp, value::Value},
    operations::scan::{ScannedField, ScannedRecord},
};

use super::Index;

pub const GIVER: RelationshipId = RelationshipId::from_bytes([1; 16]);

pub(super) fn record<'a>(path: &'a str, fields: &[(&'a str, &str)]) -> ScannedRecord<'a> {
    let (kind, id) = path.split_once('/').unwrap();
    let fields = fields
        .iter()
        .map(|(name, text)| field(name, Value::text(*text)))
        .collect();
    ScannedRecord {
        kind,
        id,
        fields,
        is_linked: false,
        customer: None,
        giver: None,
    }
}

pub fn waiting(mut record: ScannedRecord<'_>) -> ScannedRecord<'_> {
    record
        .fields
        .iter_mut()
        .for_each(|field| field.awaits_acceptance = true);
    ScannedRecord {
        giver: Some(GIVER),
        ..record
    }
}

pub fn index_of(records: &[(&str, &[(&str, &str)])]) -> Index {
    let mut index = Index::new("");
    records
        .iter()
        .for_each(|(path, fields)| index.upsert(&record(path, fields)));
    index
}

pub fn field(name: &str, value: Value) -> ScannedField<'_> {
    ScannedField {
        name,
        value: Cow::Owned(value),
        at: Timestamp::from_millis(0),
        source: "typed",
        awaits_acceptance: false,
    }
}
