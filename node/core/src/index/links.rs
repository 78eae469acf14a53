//! Finds a company's records by whether they are linked, which means about one customer or about everybody.

use allod_formats::payee;
use allod_protocol::operations::customer_list::NUMBER;
use rusqlite::{params, params_from_iter};
use serde_json::Value as Json;

use super::Index;

/// Phone numbers are compared by this many last digits, so that a country's prefix makes no difference.
const PHONE_DIGITS: usize = 9;
/// The signs that people write between the digits of a phone number.
const PHONE_SIGNS: [char; 8] = [' ', '.', '-', '/', '(', ')', '\u{a0}', '\u{202f}'];
/// SQLite uses a partial index only for a query that repeats its condition.
const IS_PHONE: &str = "field GLOB '*phone*'";
const IS_LISTED: &str = "kind = 'contact' AND record <> 'contact/me'";
/// Most records that one look-up returns.
const FOUND_MAX: usize = 1_000;
/// Most words of one look-up. Further ones are ignored.
const WORDS_MAX: usize = 6;

/// How to look for records that are about nobody. Case and accents make no difference.
#[derive(Clone, Copy)]
pub enum Lookup<'t> {
    /// One field has these words in this order.
    Phrase(&'t str),
    /// Each word is in some field.
    Words(&'t str),
    /// Each word begins a word of some field.
    Beginnings(&'t str),
    /// A field holds this phone number, however it is written.
    Phone(&'t str),
}

/// The digits by which a phone number is compared. `None` if the text has too few.
#[must_use]
pub fn phone_key(text: &str) -> Option<String> {
    let digits: String = text.chars().filter(char::is_ascii_digit).collect();
    digits.len().checked_sub(PHONE_DIGITS).map(|start| digits[start..].to_owned())
}

/// The same in SQL.
fn phone_sql() -> String {
    let digits = PHONE_SIGNS.iter().fold("text".to_owned(), |text, sign| format!("replace({text}, '{sign}', '')"));
    format!("substr({digits}, -{PHONE_DIGITS})")
}

pub(super) fn indexes() -> String {
    format!(
        "CREATE INDEX by_link ON records (linked, sorted) WHERE {IS_LISTED};
         CREATE INDEX by_phone ON fields ({}) WHERE {IS_PHONE};",
        phone_sql()
    )
}

impl Index {
    /// A record's fields, in the form of [`Index::records`].
    pub fn fields(&self, record: &str) -> rusqlite::Result<Json> {
        let mut query = self.tables.prepare_cached(
            "SELECT json_group_object(field, json_object('value', json(value), 'type', type)) FROM fields
             WHERE record = ?1",
        )?;
        Ok(serde_json::from_str(&query.query_row([record], |row| row.get::<_, String>(0))?).unwrap_or_default())
    }

    /// How many contacts are linked, or are not. The company's own card is none of them.
    pub fn count_contacts(&self, are_linked: bool) -> rusqlite::Result<u64> {
        let sql = format!("SELECT count(*) FROM records INDEXED BY by_link WHERE {IS_LISTED} AND linked = ?1");
        self.tables.prepare_cached(&sql)?.query_row([are_linked], |row| Ok(row.get::<_, i64>(0)?.unsigned_abs()))
    }

    /// A page of these contacts, by name.
    pub fn contacts(&self, are_linked: bool, skip: u32, limit: u32) -> rusqlite::Result<Vec<String>> {
        let sql = format!(
            "SELECT record FROM records INDEXED BY by_link WHERE {IS_LISTED} AND linked = ?1
             ORDER BY sorted LIMIT ?2 OFFSET ?3"
        );
        self.tables.prepare_cached(&sql)?.query_map(params![are_linked, limit, skip], |row| row.get(0))?.collect()
    }

    /// Each record about nobody that carries a customer number, with that number.
    pub fn unlinked_numbers(&self) -> rusqlite::Result<Vec<(String, String)>> {
        let sql = "SELECT record, text FROM fields CROSS JOIN records USING (record) WHERE field = ?1 AND NOT linked";
        self.tables.prepare_cached(sql)?.query_map([NUMBER], |row| Ok((row.get(0)?, row.get(1)?)))?.collect()
    }

    /// Up to 1,000 records about nobody.
    pub fn unlinked(&self, lookup: Lookup<'_>) -> rusqlite::Result<Vec<String>> {
        let each_word = |text: &str, end: &str| {
            payee::key(text).split_whitespace().take(WORDS_MAX).map(|word| format!("\"{word}\"{end}")).collect()
        };
        let terms: Vec<String> = match lookup {
            Lookup::Phrase(text) => vec![format!("\"{}\"", payee::key(text))],
            Lookup::Words(text) => each_word(text, ""),
            Lookup::Beginnings(text) => each_word(text, "*"),
            Lookup::Phone(text) => phone_key(text).into_iter().collect(),
        };
        if terms.is_empty() {
            return Ok(Vec::new());
        }
        let one = match lookup {
            Lookup::Phone(_) => {
                format!("SELECT record FROM fields INDEXED BY by_phone WHERE {IS_PHONE} AND {} = ?", phone_sql())
            }
            _ => "SELECT record FROM words CROSS JOIN fields ON fields.id = words.rowid WHERE words MATCH ?".to_owned(),
        };
        let all = vec![one; terms.len()].join(" INTERSECT ");
        let sql = format!("SELECT record FROM records WHERE record IN ({all}) AND NOT linked LIMIT {FOUND_MAX}");
        self.tables.prepare_cached(&sql)?.query_map(params_from_iter(terms), |row| row.get(0))?.collect()
    }
}
