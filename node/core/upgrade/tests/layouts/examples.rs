//! What counts as a change, shown on a small crate.

use std::collections::BTreeSet;

use crate::{changes::find_breaking, listing::list, sources::Sources};

const SOURCE: &str = r#"
    use crate::parts::State as Progress;

    struct Row { since: u64, until: u64, state: Progress, id: RowId }
    impl Coded for Row {}
    impl SingletonRow for Row { const NAME: &str = "rows"; }

    mod parts {
        pub enum State { Open, Paused(Reason), Ended }
        pub struct Reason { #[serde(with = "serde_bytes")] text: Vec<u8>, hash: [u8; HASH_BYTES] }
        const HASH_BYTES: usize = 32;
    }

    macro_rules! id { ($name:ident) => { #[derive(Serialize)] pub struct $name([u8; 16]); }; }
    id!(RowId);

    struct Note(u32);
    impl Packed for Note { fn write_rest(&self, out: &mut Vec<u8>) { out.extend(self.0.to_le_bytes()); } }

    #[derive(Deserialize)]
    struct Settings { port: u16 }

    tables! { Rows = b'R', Padded; }
    keys! { row(peer: PeerId, grant: GrantId) = Rows[peer.as_bytes(), grant.as_bytes()]; }
    kinds! { 7 => Noted(Note), }

    const COUNTS: &str = "counts";
    const TABLES: &str = "CREATE TABLE allod_store.shard (shard int)";
    fn counts_key() -> Key { Key::meta(COUNTS) }
    fn notes_key() -> Key { Key::table(Table::Rows).join(&owner).join(&number) }
    impl Tx<'_> { fn kind_tag(&self) -> Tag { self.tag(b"kind", text) } }
"#;

#[test]
fn a_change_of_the_bytes_is_refused_and_named() {
    let changes = [
        ("until: u64,", "is_new: bool, until: u64,", "type Row "),
        ("id: RowId }", "id: RowId, is_new: bool }", "type Row "),
        (
            "since: u64, until: u64",
            "until: u64, since: u64",
            "type Row ",
        ),
        (
            "since: u64, until: u64",
            "until: u64, renewed: u64",
            "type Row ",
        ),
        ("since: u64", "since: u32", "type Row "),
        ("since: u64", "#[serde(skip)] since: u64", "type Row "),
        (
            "Coded for Row {}",
            "Coded for Row { const VERSION: u16 = 2; }",
            "type Row ",
        ),
        ("\"rows\"", "\"lines\"", "type Row "),
        ("Open, ", "", "type State "),
        (
            "Open, Paused(Reason), Ended",
            "Ended, Paused(Reason), Open",
            "type State ",
        ),
        ("text: Vec<u8>", "text: Option<Vec<u8>>", "type Reason "),
        ("= 32", "= 16", "type Reason "),
        ("[u8; 16]", "[u8; 8]", "type RowId "),
        ("to_le_bytes", "to_be_bytes", "type Note "),
        ("port", "listen", "text Settings "),
        ("b'R'", "b'S'", "table Rows "),
        ("Padded", "Raw", "table Rows "),
        (
            "[peer.as_bytes(), grant.as_bytes()]",
            "[grant.as_bytes(), peer.as_bytes()]",
            "key row(",
        ),
        ("7 =>", "8 =>", "kind 7 "),
        ("\"counts\"", "\"totals\"", "code Key::meta(\"counts\")"),
        (
            "join(&owner).join(&number)",
            "join(&number).join(&owner)",
            "code Key::table(",
        ),
        ("b\"kind\"", "b\"sort\"", "code self.tag("),
        (
            "(shard int)",
            "(shard int); CREATE TABLE more (name text)",
            "postgres ",
        ),
    ];
    for (from, to, expected) in changes {
        let breaking = breaking_after(&[(from, to)]);
        assert!(
            matches!(&breaking[..], [line] if line.starts_with(expected)),
            "{from} to {to}: {breaking:?}"
        );
    }
}

#[test]
fn a_rename_or_a_new_item_keeps_the_number() {
    let changes = [
        ("since", "began"),
        ("Paused", "Suspended"),
        ("Reason", "Cause"),
        ("Note", "Remark"),
        ("Rows", "Lines"),
        ("peer", "company"),
        ("owner", "holder"),
        (" row(", " row_of("),
        (
            "struct Note",
            "struct New(u8); impl Coded for New {} struct Note",
        ),
        (
            "struct Note",
            "mod other { struct Row(u8); impl Coded for Row {} } struct Note",
        ),
    ];
    for change in changes {
        assert_ne!(list_after(&[change]), list_after(&[]), "{change:?}");
        assert_eq!(breaking_after(&[change]), [""; 0], "{change:?}");
    }
}

#[test]
fn a_rename_hides_no_change() {
    let breaking = breaking_after(&[("Reason", "Cause"), ("= 32", "= 16")]);
    assert!(breaking.iter().any(|line| line.starts_with("type Reason ")));
}

#[test]
fn modules_comments_formatting_and_tests_leave_the_listing_alone() {
    let changes = [
        ("parts", "pieces"),
        ("HASH_BYTES", "DIGEST_BYTES"),
        ("state: Progress", "state: self::pieces::State"),
        (
            "id: RowId }",
            "\n/// Its id.\npub(crate) id: RowId, // Random.\n}",
        ),
        (
            "struct Note",
            "#[cfg(test)] mod tests { struct Fake(u8); impl Coded for Fake {} } struct Note",
        ),
    ];
    assert_eq!(list_after(&changes), list_after(&[]));
}

#[test]
#[should_panic(expected = "the layout of `Uuid` is unknown")]
fn a_type_that_cannot_be_resolved_fails() {
    list_after(&[("id: RowId", "id: uuid::Uuid")]);
}

fn list_after(replacements: &[(&str, &str)]) -> BTreeSet<String> {
    let mut source = SOURCE.to_owned();
    for (from, to) in replacements {
        assert!(source.contains(from), "{from}");
        source = source.replace(from, to);
    }

    let mut sources = Sources::default();
    sources.files.insert("example".to_owned(), source);
    list(&sources)
}

fn breaking_after(replacements: &[(&str, &str)]) -> Vec<String> {
    let (old, new) = (list_after(&[]), list_after(replacements));
    find_breaking(&old, &new)
        .into_iter()
        .map(str::to_owned)
        .collect()
}
