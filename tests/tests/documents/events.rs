//! Checks the book's list of events against the engine's.

use allod_harness::root;
use allod_protocol::step::command::EventKind;

use crate::read;

#[test]
fn the_book_lists_each_event_once_and_no_other() {
    let page = read(&root().join("docs/reference/events.md"));
    let (_, tables) = page.split_once("## All events").expect("its heading");
    let listed: Vec<&str> = tables
        .lines()
        .filter_map(|line| line.strip_prefix("| `")?.split('`').next())
        .collect();
    assert_eq!(
        listed,
        Vec::from_iter(EventKind::all().map(EventKind::as_str))
    );
}
