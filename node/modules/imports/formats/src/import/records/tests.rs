//! Tests of the encoded list of records.

use allod_protocol::model::{path::FieldName, value::Value};
use proptest::prelude::*;

use super::*;
use crate::import::{self, Hints, RecordIdentity, limits::WORDS_MAX};

fn item(path: &str, given: Option<&str>, about: Option<&str>) -> ImportItem {
    ImportItem {
        identity: RecordIdentity {
            source_id: given.map(str::to_owned),
            natural_keys: Vec::new(),
        },
        about: about.map(str::to_owned),
        ..ImportItem::new(
            path.parse().unwrap(),
            vec![(FieldName::parse("text").unwrap(), Value::text(path))],
        )
    }
}

proptest! {
    #[test]
    fn any_texts_come_back_as_they_were(texts in prop::collection::vec("[a-f0-9]{0,14}[\0é:A]?[a-f0-9]{0,14}", 1..9)) {
        let mut one = item("note/2026-01-01-00ab12cd34ef-2", Some(&texts[0]), texts.last().map(String::as_str));
        one.identity.natural_keys = texts;
        let records: Records = [one.clone(), one.clone()].into_iter().collect();
        prop_assert_eq!(records.iter().collect::<Vec<_>>(), [one.clone(), one]);
    }
}

#[test]
fn words_beyond_the_limit_are_spelled_out() {
    let items = || {
        (0..WORDS_MAX + 9).map(|number| item(&format!("note/n{number}-00ab12cd34ef"), None, None))
    };
    assert!(items().collect::<Records>().iter().eq(items()));
}

#[test]
fn a_payment_takes_fewer_bytes_than_twice_its_line() {
    let line = "2026-01-15,Shop 123,Card payment 2654435761,-26.99,EUR\n";
    let table = format!("date,counterparty,description,amount,currency\n{line}");
    let records = import::read_encoded(table.as_bytes(), Hints::default())
        .unwrap()
        .records;
    assert!(
        records.size_bytes(0) < 2 * line.len(),
        "{} bytes",
        records.size_bytes(0)
    );
}

#[test]
fn only_the_last_record_with_an_identifier_is_kept_for_each_kind_and_subject() {
    let items = [
        item("note/a", Some("id:1"), None),
        item("note/b", Some("id:1"), Some("ann")),
        item("task/c", Some("id:1"), None),
        item("note/d", None, None),
        item("note/e", None, None),
        item("note/f", Some("id:1"), None),
    ];
    let mut records: Records = items.iter().cloned().collect();
    records.drop_superseded();
    assert_eq!(records.iter().collect::<Vec<_>>(), items[1..]);
}

#[test]
fn a_list_of_many_blocks_is_edited_after_records_have_left_it() {
    let path = |number: usize| {
        format!(
            "{}/{number}",
            if number % 5_000 < 10 { "note" } else { "task" }
        )
    };
    let mut records: Records = (0..20_000)
        .map(|number| item(&path(number), None, None))
        .collect();
    records.retain(|kind, _| kind == "note");
    records.edit(|index, item| item.about = Some((index % 2).to_string()));
    assert_eq!(
        records.subjects(),
        [("0".to_owned(), 20), ("1".to_owned(), 20)].into()
    );
    assert_eq!(records.remove(39), item("note/15009", None, Some("1")));
}
