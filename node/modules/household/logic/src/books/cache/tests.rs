//! Tests when the books are made again.

#[path = "../../../../../../core/search/src/index/fixtures.rs"]
mod fixtures;

use allod_protocol::operations::scan::ScannedRecord;

use self::fixtures::{index_of, record, waiting};
use super::*;

#[test]
fn the_books_are_made_again_only_for_a_change_that_they_show() {
    let paid = [
        ("date", "2026-01-05"),
        ("amount", "-3"),
        ("description", "CB GRANDVAL"),
    ];
    let mut answer = record("transaction/1", &paid);
    answer
        .fields
        .iter_mut()
        .for_each(|field| field.source = "import:Grandval/orders.csv");
    let mut index = Index::new("");
    index.upsert(&answer);
    let mut are_kept = |change: ScannedRecord<'_>| {
        let before = LazyBooks::of(&mut index).get();
        index.upsert(&change);
        Arc::ptr_eq(&before, &LazyBooks::of(&mut index).get())
    };
    assert!(are_kept(record(
        "request/1",
        &[("who", "Ondelle"), ("state", "draft")]
    )));
    assert!(are_kept(record("contact/friend", &[("name", "Bo")])));
    assert!(are_kept(record("company/ondelle", &[("name", "Ondelle")])));
    assert!(!are_kept(record(
        "company/ondelle_removed",
        &[("removed", "[]")]
    )));
    assert!(are_kept(waiting(record("transaction/given-1", &paid))));
    assert!(!are_kept(record("transaction/given-1", &paid)));
    assert!(!are_kept(record("request/2", &[("who", "Grandval")])));
    assert!(are_kept(record(
        "request/2",
        &[("who", "Grandval"), ("state", "sent")]
    )));
    assert!(!are_kept(record("contact/me", &[("name", "Ana")])));
    let in_lyon = [("city", "Lyon"), ("name", "Ana")];
    assert!(are_kept(record("contact/me", &in_lyon)));
    let in_france = [("country", "FR"), ("name", "Ana")];
    assert!(!are_kept(record("contact/me", &in_france)));
    assert!(!are_kept(record("transaction/1", &[])));
}

#[test]
fn books_that_are_being_made_keep_their_snapshot_while_the_index_changes() {
    let mut index = index_of(&[("transaction/1", &[("date", "2026-01-05"), ("amount", "-3")])]);
    let earlier = LazyBooks::of(&mut index);
    index.upsert(&record(
        "transaction/2",
        &[("date", "2026-01-06"), ("amount", "-4")],
    ));
    assert_eq!(
        [earlier.get(), LazyBooks::of(&mut index).get()].map(|books| books.payments.len()),
        [1, 2]
    );
}
