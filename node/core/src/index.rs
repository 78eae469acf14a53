//! The full-text index of the node's own records. It is never on disk, and holds nothing that others lend.
//!
//! Its values are in the clear, so `lock` drops it with the keys. It is filled in the background after unlocking. Each
//! commit names the records that it changed, and these are indexed again before the next answer.
//!
//! Given values that are not accepted can be found and listed. [`Index::each`], from which books, register and queries
//! get their records, leaves them out.

pub mod links;
pub(crate) mod query;

use std::{collections::HashSet, sync::Arc};

use allod_formats::{json, payee, time_text::known_time};
use allod_protocol::{
    model::{
        id::RelationshipId,
        limits::LABEL_MAX_BYTES,
        value::{Type, Value},
    },
    step::command::{ExportedRecord, FieldView},
};
use jiff::civil::Date;
use rusqlite::{Connection, OptionalExtension, params};
use serde_json::Value as Json;
use unicode_normalization::{UnicodeNormalization, char::is_combining_mark};

use crate::finance::{
    self, Books,
    row::{Cell, Row},
};

/// Only this much of a text is indexed.
const TEXT_MAX_BYTES: usize = 4_096;

/// The total size of the unaccepted values that are indexed, since a giver chooses how much it sends. Further records
/// are listed by their id alone.
const WAITING_MAX_BYTES: usize = 16 << 20;
/// The approximate size of a field in the tables, without its value.
const FIELD_BYTES: usize = 200;

/// Only this many matches are ranked. A word may occur in a million fields, and ranking them all takes seconds.
const RANKED_MAX: i64 = 2_000;

/// Prefixes of up to this many letters have an index of their own.
const PREFIX_INDEXED: usize = 3;
/// A longer prefix is replaced by the words that complete it, if there are at most this many.
const COMPLETIONS_MAX: usize = 16;

const TABLES: &str = "
    PRAGMA temp_store = MEMORY;
    CREATE TABLE records (record TEXT PRIMARY KEY, kind TEXT NOT NULL, name TEXT, day TEXT, sorted TEXT, giver BLOB,
        linked INTEGER NOT NULL) WITHOUT ROWID;
    CREATE INDEX by_giver ON records (giver, kind) WHERE giver IS NOT NULL;
    CREATE INDEX by_kind ON records (kind, day DESC, sorted);
    CREATE TABLE fields (id INTEGER PRIMARY KEY, record TEXT NOT NULL, field TEXT NOT NULL, type TEXT NOT NULL,
        value TEXT NOT NULL,
        text TEXT NOT NULL, at TEXT NOT NULL, source TEXT NOT NULL, waits INTEGER NOT NULL);
    CREATE INDEX by_record ON fields (record);
    CREATE VIRTUAL TABLE words USING fts5 (text, content = 'fields', content_rowid = 'id',
        tokenize = 'unicode61 remove_diacritics 2', prefix = '1 2 3', columnsize = 0);
    CREATE VIRTUAL TABLE terms USING fts5vocab (words, instance);
";

/// Fields by which a person would name a record, best first.
const NAMES: [&str; 7] = ["name", "label", "title", "counterparty", "description", "given_name", "organisation"];

/// The index of an unlocked node. Its methods fail only when memory runs out.
pub struct Index {
    tables: Connection,
    /// The node's name, by which finance recognises transfers to the owner's own accounts.
    pub owner: String,
    /// The cached books, with the day on which they were made.
    books: Option<(Date, Arc<Books>)>,
    waiting_bytes: usize,
    /// Whether values that wait for a yes were left out, because they took too much room.
    is_incomplete: bool,
}

/// A field that matched a search.
pub struct Found {
    pub path: String,
    /// The record's name, unless that is the matched field itself.
    pub record: Option<String>,
    /// The record's `date`, `amount`, `currency` and `unit`, in the form of [`Index::records`].
    pub beside: Json,
    pub value: Json,
    pub value_type: String,
    pub at: String,
    pub source: String,
}

impl Index {
    /// An empty index.
    pub fn new() -> rusqlite::Result<Self> {
        let tables = Connection::open_in_memory()?;
        tables.execute_batch(TABLES)?;
        tables.execute_batch(&links::indexes())?;
        Ok(Self { tables, owner: String::new(), books: None, waiting_bytes: 0, is_incomplete: false })
    }

    /// Adds or replaces records. A record without fields is removed.
    pub fn put(&mut self, records: &[ExportedRecord]) -> rusqlite::Result<()> {
        if records.iter().any(|exported| finance::KINDS.contains(&exported.record.kind.as_str())) {
            self.books = None;
        }
        let step = self.tables.transaction()?;
        {
            let mut row = step.prepare_cached("INSERT INTO records VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7)")?;
            let mut field_row = step.prepare_cached(
                "INSERT INTO fields (record, field, type, value, text, at, source, waits)
                 VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8)",
            )?;
            let mut words = step.prepare_cached("INSERT INTO words (rowid, text) VALUES (?1, ?2)")?;
            for exported in records {
                let record = exported.record.to_string();
                self.waiting_bytes -= forget(&step, &record)?;
                if exported.fields.is_empty() {
                    continue;
                }
                let has_room = self.waiting_bytes < WAITING_MAX_BYTES;
                self.is_incomplete |= !has_room && !exported.waiting.is_empty();
                let fields =
                    || exported.fields.iter().filter(|(field, _)| has_room || !exported.waiting.contains(field));
                let named = |name: &&str| fields().find(|(field, _)| field.as_str() == *name);
                let name = NAMES.iter().find_map(named).map(|(_, view)| text_of(&view.value));
                let day = named(&"date").map(|(_, view)| finance::row::label(&text_of(&view.value)).to_owned());
                let sorted = name.as_ref().map(|name| {
                    name.to_lowercase().nfd().filter(|letter| !is_combining_mark(*letter)).take(32).collect::<String>()
                });
                let giver = exported.giver.map(|giver| *giver.as_bytes());
                let (kind, is_linked) = (exported.record.kind.as_str(), exported.about.is_some());
                row.execute(params![record, kind, name, day, sorted, giver, is_linked])?;
                for (field, view) in fields() {
                    let FieldView { value, at, source, .. } = view;
                    if value.kind_of() == Type::Bytes {
                        continue;
                    }
                    let (text, waits) = (text_of(value), exported.waiting.contains(field));
                    let shortened = (waits && text.len() > LABEL_MAX_BYTES).then(|| Value::text(&text));
                    let value = shortened.as_ref().unwrap_or(value);
                    let (written, kind) = (json::to_json(value).to_string(), value.kind_of().as_str());
                    if waits {
                        self.waiting_bytes += FIELD_BYTES + text.len() + written.len();
                    }
                    let at = known_time(*at);
                    field_row.execute(params![record, field.as_str(), kind, written, text, at, source, waits])?;
                    words.execute(params![step.last_insert_rowid(), text])?;
                }
            }
        }
        step.commit()
    }

    /// Whether values were left out for which there is room now.
    ///
    /// Half of the room must be free, so that a giver can't force a refill with each small change.
    pub fn is_worth_refilling(&self) -> bool {
        self.is_incomplete && self.waiting_bytes < WAITING_MAX_BYTES / 2
    }

    /// The memory that its tables take.
    pub fn bytes(&self) -> rusqlite::Result<u64> {
        let pragma = |name| self.tables.pragma_query_value(None, name, |row| row.get::<_, i64>(0));
        Ok((pragma("page_count")? * pragma("page_size")?).unsigned_abs())
    }

    /// The payments and readings, cached until one of them changes or the day ends.
    pub fn books(&mut self) -> rusqlite::Result<Arc<Books>> {
        let today = jiff::ZonedDateTime::now().date();
        let books = match self.books.take().filter(|(day, _)| *day == today) {
            Some((_, books)) => books,
            None => Arc::new(Books::read(&self.owner, today, |kind, visit| self.each(kind, visit))?),
        };
        self.books = Some((today, Arc::clone(&books)));
        Ok(books)
    }

    /// How many records each giver gave unasked, by kind.
    pub fn gifts(&self) -> rusqlite::Result<Vec<(RelationshipId, String, u64)>> {
        let sql = "SELECT giver, kind, count(*) FROM records WHERE giver IS NOT NULL GROUP BY giver, kind";
        let read = |row: &rusqlite::Row<'_>| {
            Ok((RelationshipId::from_bytes(row.get(0)?), row.get(1)?, row.get::<_, i64>(2)?.unsigned_abs()))
        };
        self.tables.prepare_cached(sql)?.query_map([], read)?.collect()
    }

    /// The records of a kind that a giver gave unasked, newest first.
    pub fn given(&self, giver: RelationshipId, kind: &str) -> rusqlite::Result<Vec<String>> {
        let sql = "SELECT record FROM records WHERE giver = ?1 AND kind = ?2 ORDER BY day DESC, sorted";
        self.tables.prepare_cached(sql)?.query_map(params![giver.as_bytes(), kind], |row| row.get(0))?.collect()
    }

    /// Visits each record of a kind, without the given values that are not accepted.
    pub fn each(&self, kind: &str, visit: &mut dyn FnMut(&Row)) -> rusqlite::Result<()> {
        // '0' is the character after '/'. `text` may be cut short, so the value is read from its JSON.
        let mut query = self.tables.prepare_cached(
            "SELECT substr(record, length(?1) + 2), source, field, type,
                iif(type IN ('text', 'list', 'map'), value ->> '$', text)
             FROM fields WHERE record > ?1 || '/' AND record < ?1 || '0' AND NOT waits ORDER BY record",
        )?;
        let (mut fields, mut row) = (query.query([kind])?, Row::default());
        while let Some(field) = fields.next()? {
            let id: String = field.get(0)?;
            if id != row.id {
                if !row.cells.is_empty() {
                    visit(&row);
                }
                row = Row { id, source: field.get(1)?, cells: Vec::new() };
            }
            row.cells.push(Cell {
                field: field.get(2)?,
                of: Type::parse(&field.get::<_, String>(3)?),
                text: field.get(4)?,
            });
        }
        if !row.cells.is_empty() {
            visit(&row);
        }
        Ok(())
    }

    /// One field as text, unless it is a given value that is not accepted.
    pub(crate) fn text(&self, record: &str, field: &str) -> rusqlite::Result<Option<String>> {
        let sql = "SELECT text FROM fields WHERE record = ?1 AND field = ?2 AND NOT waits";
        self.tables.prepare_cached(sql)?.query_row([record, field], |row| row.get(0)).optional()
    }

    /// Each kind with how many records it has.
    pub fn kinds(&self) -> rusqlite::Result<Vec<(String, u64)>> {
        let mut query = self.tables.prepare_cached("SELECT kind, count(*) FROM records GROUP BY kind")?;
        query.query_map([], |row| Ok((row.get(0)?, row.get::<_, i64>(1)?.unsigned_abs())))?.collect()
    }

    /// Returns a page of a kind's records, newest first and then by name. Each maps field names to `{"value","type"}`.
    pub fn records(&self, kind: &str, skip: u32, limit: u32) -> rusqlite::Result<Vec<(String, Json)>> {
        let mut query = self.tables.prepare_cached(
            "SELECT record, (SELECT json_group_object(field, json_object('value', json(value), 'type', type))
                FROM fields WHERE fields.record = records.record)
             FROM records WHERE kind = ?1 ORDER BY day DESC, sorted LIMIT ?2 OFFSET ?3",
        )?;
        let read = |row: &rusqlite::Row<'_>| {
            Ok((row.get(0)?, serde_json::from_str(&row.get::<_, String>(1)?).unwrap_or_default()))
        };
        query.query_map(params![kind, limit, skip], read)?.collect()
    }

    /// The fields that match each word as a prefix. Whole-word matches come first, and short texts before long ones.
    pub fn search(&self, text: &str, kind: Option<&str>, limit: usize) -> rusqlite::Result<Vec<Found>> {
        let text: String = text.nfc().collect();
        let words: Vec<&str> =
            text.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
        if words.is_empty() {
            return Ok(Vec::new());
        }
        let mut found = self.matching(&format!("\"{}\"", words.join("\" \"")), kind, limit)?;
        if found.len() < limit {
            let begun = words.iter().map(|word| self.prefix_query(word)).collect::<Result<Vec<_>, _>>()?;
            let whole: HashSet<String> = found.iter().map(|found| found.path.clone()).collect();
            found.extend(
                self.matching(&begun.join(" AND "), kind, limit)?
                    .into_iter()
                    .filter(|more| !whole.contains(&more.path)),
            );
            found.truncate(limit);
        }
        Ok(found)
    }

    /// The query for words with this prefix. FTS5 collects every match of a prefix before it gives the first, but reads
    /// whole words only as far as needed. So a prefix is replaced by its words where they are few.
    fn prefix_query(&self, word: &str) -> rusqlite::Result<String> {
        let (start, prefix) = (payee::key(word), format!("\"{word}\"*"));
        // Beyond ASCII, our folding may differ from that of FTS5.
        if start.len() <= PREFIX_INDEXED || !start.is_ascii() {
            return Ok(prefix);
        }
        let mut next = self.tables.prepare_cached("SELECT term FROM terms WHERE term >= ?1 || char(1) LIMIT 1")?;
        let mut terms = vec![start.clone()];
        while terms.len() <= COMPLETIONS_MAX {
            match next.query_row([terms.last()], |row| row.get::<_, String>(0)).optional()? {
                Some(term) if term.starts_with(&start) => terms.push(term),
                _ => return Ok(format!("(\"{}\")", terms.join("\" OR \""))),
            }
        }
        Ok(prefix)
    }

    fn matching(&self, words: &str, kind: Option<&str>, limit: usize) -> rusqlite::Result<Vec<Found>> {
        let mut query = self.tables.prepare_cached(
            "SELECT * FROM (SELECT fields.record, field, type, value, at, source, records.name,
                fields.text AS text FROM words
             CROSS JOIN fields ON fields.id = words.rowid CROSS JOIN records ON records.record = fields.record
             WHERE words MATCH ?1 AND (?2 IS NULL OR records.kind = ?2) LIMIT ?4) ORDER BY length(text) LIMIT ?3",
        )?;
        let mut beside = self.tables.prepare_cached(
            "SELECT json_group_object(field, json_object('value', json(value), 'type', type)) FROM fields
             WHERE record = ?1 AND field IN ('date', 'amount', 'currency', 'unit')",
        )?;
        let found =
            query.query_map(params![words, kind, i64::try_from(limit).unwrap_or(i64::MAX), RANKED_MAX], |row| {
                let (record, field): (String, String) = (row.get(0)?, row.get(1)?);
                let (name, text): (Option<String>, String) = (row.get(6)?, row.get(7)?);
                Ok(Found {
                    path: format!("{record}/{field}"),
                    beside: serde_json::from_str(&beside.query_row([&record], |row| row.get::<_, String>(0))?)
                        .unwrap_or_default(),
                    record: name.filter(|name| *name != text),
                    value: serde_json::from_str(&row.get::<_, String>(3)?).unwrap_or_default(),
                    value_type: row.get(2)?,
                    at: row.get(4)?,
                    source: row.get(5)?,
                })
            })?;
        found.collect()
    }
}

/// Removes a record, and returns what its waiting values counted towards [`WAITING_MAX_BYTES`].
fn forget(tables: &Connection, record: &str) -> rusqlite::Result<usize> {
    let run = |sql| tables.prepare_cached(sql)?.execute([record]);
    if run("DELETE FROM records WHERE record = ?1")? == 0 {
        return Ok(0);
    }
    run("INSERT INTO words (words, rowid, text) SELECT 'delete', id, text FROM fields WHERE record = ?1")?;
    let sql = "DELETE FROM fields WHERE record = ?1 RETURNING waits, text, value";
    let counted = |row: &rusqlite::Row<'_>| {
        let length = |column: usize| row.get::<_, String>(column).map(|text| text.len());
        Ok(if row.get(0)? { FIELD_BYTES + length(1)? + length(2)? } else { 0 })
    };
    tables.prepare_cached(sql)?.query_map([record], counted)?.sum()
}

fn text_of(value: &Value) -> String {
    let mut text = value.to_string();
    text.truncate(text.floor_char_boundary(TEXT_MAX_BYTES));
    text
}

#[cfg(test)]
mod tests {
    use allod_protocol::model::{path::FieldName, time::Timestamp};

    use super::*;

    fn record(path: &str, fields: &[(&str, &str)]) -> ExportedRecord {
        let view = |field: &str, text: &str| FieldView {
            path: format!("{path}/{field}"),
            value: Value::text(text),
            version: 1,
            at: Timestamp::from_millis(0),
            source: "typed".to_owned(),
            peer: None,
            grant: None,
            selector: None,
            about: None,
        };
        let fields = fields.iter().map(|(name, text)| (FieldName::parse(name).unwrap(), view(name, text))).collect();
        ExportedRecord::new(path.parse().unwrap(), fields)
    }

    fn paths(index: &Index, text: &str) -> Vec<String> {
        index.search(text, None, 10).unwrap().into_iter().map(|found| found.path).collect()
    }

    #[test]
    fn a_gift_that_is_removed_gives_its_room_back() {
        let mut index = Index::new().unwrap();
        let mut given = record("note/1", &[("text", "Chloé"), ("title", "typed over")]);
        given.waiting.push(FieldName::parse("text").unwrap());
        index.put(&[given]).unwrap();
        assert!(index.waiting_bytes > 0);
        index.put(&[record("note/1", &[])]).unwrap();
        assert_eq!(index.waiting_bytes, 0);
    }

    #[test]
    fn a_little_free_room_does_not_make_a_refill_worth_it() {
        let mut index = Index::new().unwrap();
        let mut given = record("note/1", &[("text", "Chloé")]);
        given.waiting.push(FieldName::parse("text").unwrap());
        index.waiting_bytes = WAITING_MAX_BYTES;
        index.put(&[given]).unwrap();
        for (waiting_bytes, is_worth_it) in [(WAITING_MAX_BYTES - 1, false), (WAITING_MAX_BYTES / 2 - 1, true)] {
            index.waiting_bytes = waiting_bytes;
            assert_eq!(index.is_worth_refilling(), is_worth_it);
        }
    }

    #[test]
    fn words_are_found_by_their_beginning_without_accents_and_only_as_they_are_now() {
        let mut index = Index::new().unwrap();
        index
            .put(&[
                record("contact/1", &[("name", "Chloé Besson"), ("city", "Lyon")]),
                record("contact/2", &[("city", "Paris")]),
            ])
            .unwrap();
        assert_eq!(paths(&index, "chlo"), ["contact/1/name"]);
        assert_eq!(paths(&index, "LYON"), ["contact/1/city"]);
        assert_eq!(index.search("lyon", None, 1).unwrap()[0].record.as_deref(), Some("Chloé Besson"));
        assert_eq!(index.kinds().unwrap(), [("contact".to_owned(), 2)]);
        index.put(&[record("contact/1", &[("city", "Lille")])]).unwrap();
        assert_eq!(paths(&index, "lyon"), Vec::<String>::new());
        index.put(&[record("contact/1", &[])]).unwrap();
        assert_eq!(paths(&index, "lille"), Vec::<String>::new());
        assert_eq!(index.kinds().unwrap(), [("contact".to_owned(), 1)]);
    }

    #[test]
    fn a_beginning_finds_all_its_words_whether_they_are_few_or_many() {
        let mut index = Index::new().unwrap();
        for count in 1..=COMPLETIONS_MAX + 2 {
            index
                .put(&[record(&format!("note/{count}"), &[("a", &format!("Quick{count} fox")), ("b", "quid fox")])])
                .unwrap();
            assert_eq!(index.search("QUÎC fo", None, 100).unwrap().len(), count);
        }
    }

    #[test]
    fn what_waits_for_a_yes_is_found_but_never_visited_and_takes_bounded_room() {
        let mut index = Index::new().unwrap();
        let (giver, long) = (RelationshipId::from_bytes([1; 16]), "\u{1}".repeat(TEXT_MAX_BYTES * 2));
        for number in 0..2_000 {
            let gift = record(&format!("note/given-{number}"), &[("a", "lamp"), ("b", &long)]);
            let waiting = gift.fields.iter().map(|(field, _)| field.clone()).collect();
            index.put(&[ExportedRecord { giver: Some(giver), waiting, ..gift }]).unwrap();
        }
        index.put(&[record("note/own", &[("a", "chair")])]).unwrap();
        let mut visited = Vec::new();
        index.each("note", &mut |row| visited.push(row.id.clone())).unwrap();
        assert_eq!((visited, paths(&index, "lamp").len()), (vec!["own".to_owned()], 10));
        assert_eq!(index.gifts().unwrap(), [(giver, "note".to_owned(), 2_000)]);
        assert!(index.bytes().unwrap() < 2 * WAITING_MAX_BYTES as u64);
    }

    #[test]
    fn nothing_that_is_typed_is_a_query_of_its_own() {
        let index = Index::new().unwrap();
        for text in ["\"", "a\" OR text:*", "-- ; DROP", "", "*", "NEAR("] {
            assert!(index.search(text, None, 10).is_ok(), "{text}");
        }
    }
}
