//! Tests of how an import is cut into pages.

use allod_formats::import::{ImportItem, RecordIdentity};
use allod_protocol::model::{path::FieldName, value::Value};

use super::writing::take_page;

fn record(number: usize, fields: usize, value_bytes: usize) -> ImportItem {
    let field = |field| {
        (
            FieldName::parse(&format!("f{field}")).unwrap(),
            Value::text("x".repeat(value_bytes)),
        )
    };
    ImportItem {
        record: format!("contact/{number}").parse().unwrap(),
        fields: (0..fields).map(field).collect(),
        identity: RecordIdentity::default(),
        about: None,
    }
}

fn sizes(records: Vec<ImportItem>) -> Vec<usize> {
    let order: Vec<_> = (0..)
        .take(records.len())
        .map(|index| (index, None))
        .collect();
    let records = records.into_iter().collect();
    let mut rest = &order[..];

    // Only settled records can be written whole, so no page grows here.
    std::iter::from_fn(|| {
        (!rest.is_empty()).then(|| take_page(&records, &mut rest, Some(9)).items.len())
    })
    .collect()
}

#[test]
fn a_page_has_at_most_a_thousand_writes() {
    assert_eq!(
        sizes((0..7).map(|number| record(number, 300, 1)).collect()),
        [3, 3, 1]
    );
}

#[test]
fn a_page_has_at_most_200_kib_unless_one_record_has_more() {
    let records = [(1, 80), (1, 80), (1, 80), (2, 250), (1, 10)];
    let records = records
        .iter()
        .enumerate()
        .map(|(number, (fields, kib))| record(number, *fields, kib * 1024));
    assert_eq!(sizes(records.collect()), [2, 1, 1, 1]);
}

#[test]
fn a_file_cannot_say_who_sent_a_document_or_that_it_is_paid() {
    let field = |name| (FieldName::parse(name).unwrap(), Value::text("ondelle.fr"));
    let fields = ["title", "sender", "received_at", "paid_by"]
        .map(field)
        .into();
    let forged = ImportItem {
        record: "document/1".parse().unwrap(),
        fields,
        ..record(0, 0, 0)
    };
    let mut records = [forged].into_iter().collect();
    let skipped = super::strip_origins(&mut records).unwrap();
    assert_eq!(skipped.id(), "import-skip-origins");
    assert_eq!(
        take_page(&records, &mut &[(0, None)][..], Some(9)).items[0]
            .fields
            .len(),
        1
    );
}
