//! Tests that the protocol's page of standard fields lists what the schemas have.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
};

use allod_harness::root;
use allod_protocol::model::{postal, schema::Schema};

/// The name and the type of each field.
type Fields = BTreeSet<(String, String)>;

const LINES_HEADING: &str = "The lines of an address";

#[test]
fn the_page_of_standard_fields_lists_each_field_of_each_schema_with_its_type() {
    let page = fs::read_to_string(root().join("docs/protocol/fields.md")).unwrap();
    let mut listed = fields_by_heading(&page);
    let lines = listed.remove(LINES_HEADING).unwrap();

    for schema in Schema::all() {
        let kind = schema.kind.as_str();
        let mut fields = listed.remove(&format!("`{kind}`")).unwrap_or_default();
        if postal::has_addresses(kind) {
            fields.extend(lines.clone());
        }

        let expected = schema
            .fields
            .iter()
            .map(|field| (field.name.to_string(), field.value_type.to_string()));
        assert_eq!(fields, expected.collect(), "{kind}");
    }
    assert!(listed.is_empty(), "no schema has {listed:?}");
}

/// Reads the rows of the page's tables, under each heading without its number.
fn fields_by_heading(page: &str) -> BTreeMap<String, Fields> {
    let mut listed = BTreeMap::<String, Fields>::new();
    let mut heading = "";
    for line in page.lines() {
        if line.starts_with('#') {
            heading = line.trim_start_matches(|c: char| c.is_ascii_digit() || "#. ".contains(c));
        } else if let Some(row) = line.strip_prefix("| `") {
            let (name, rest) = row.split_once("` | ").unwrap();
            let (value_type, _) = rest.split_once(" | ").unwrap();
            let fields = listed.entry(heading.to_owned()).or_default();
            fields.insert((name.to_owned(), value_type.to_owned()));
        }
    }
    listed
}
