//! Tests the index of contacts on records that are put by hand.

use std::collections::HashMap;

use allod_protocol::{model::id::RelationshipId, operations::scan::ScannedRecord};

use super::{reading::keep_preferred, *};
use crate::index::{blocks::key_of, fixtures::record, terms};

const ZOE: RelationshipId = RelationshipId::from_bytes([7; 16]);

/// Each record's key is its place.
fn index_of(records: &[ScannedRecord<'_>]) -> ContactIndex {
    let mut index = ContactIndex::default();
    let entries = records.iter().map(|it| entry::encode(it, &index.hasher));
    let entries = (0..).zip(entries).collect();
    index.blocks.apply(entries);
    index
}

fn about_zoe(record: ScannedRecord<'_>) -> ScannedRecord<'_> {
    ScannedRecord {
        is_linked: true,
        customer: Some(ZOE),
        ..record
    }
}

fn places(keys: Vec<RecordKey>) -> Vec<u64> {
    keys.iter().map(|found| found.key).collect()
}

#[test]
fn the_table_finds_own_contacts_and_nothing_that_a_stranger_gave() {
    let number = ("customer_number", "17");
    let emile = [
        ("given_name", "Émile"),
        ("family_name", "Bernard"),
        ("phone", "06 12 34 56 78"),
    ];
    let records = [
        record("contact/a", &emile),
        record(
            "contact/b",
            &[("name", "Anne Bernard"), number, ("city", "Lyon")],
        ),
        record("contact/given-1", &[("name", "Eve Bernard"), number]),
        record("contact/me", &[("name", "Cave Bernard")]),
        about_zoe(record("contact/z", &[("name", "Zoé Bernard"), number])),
        about_zoe(record("contact/y", &[("name", "Her son")])),
        record("order/1", &[number]),
        about_zoe(record("order/2", &[number])),
    ];
    let index = index_of(&records);
    let words = |text: &str| Vec::from_iter(text.split_whitespace().map(str::to_owned));

    let found = |text| places(index.search_unlinked(&words(text), 0, 9).1);
    assert_eq!([found(""), found("ernard")], [[1, 0]; 2]);
    assert_eq!(found("bernard ly"), [1]);
    assert_eq!([found("emile"), found("33612345678")], [[0]; 2]);
    assert!(found("yon").is_empty() && found("@").is_empty());
    assert_eq!(index.search_unlinked(&[], 0, 0).0, 2);
    assert_eq!(places(index.search_unlinked(&[], 1, 1).1), [0]);
    assert_eq!(places(index.search_unlinked(&[], 0, 1).1), [1]);

    let zoe = key_of(ZOE.into());
    assert_eq!(index.search_customers(&words("lyon zoe")), [(zoe, 0b10)]);
    assert_eq!(index.search_customers(&words("son zoe")), [(zoe, 0b11)]);
    assert_eq!(places(index.unlinked_with_numbers(&words("17"))), [1, 6]);
    assert_eq!(places(index.contacts_with_numbers(&words("017"))), [1, 4]);

    let mut contacts = HashMap::new();
    for record in &records[..6] {
        keep_preferred(&mut contacts, record);
    }
    assert_eq!(contacts[&ZOE].record.to_string(), "contact/z");
}

#[test]
fn an_own_record_is_found_by_the_same_searches_as_a_lent_value() {
    for (search, name, value, is_expected) in terms::EXAMPLES {
        let index = index_of(&[record("contact/a", &[(name, value)])]);
        let (count, _) = index.search_unlinked(&terms::words(search), 0, 1);
        assert_eq!(count == 1, is_expected, "{search} in {value}");
    }
}
