//! Runs read-only SQL over the node's own records, with a table for each kind and a column for each
//! field.
//!
//! Each query gets its own in-memory database, with a copy of the kinds that it names. So it can
//! neither see nor block the index.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::{Duration, Instant},
};

use allod_platform::process::resident_bytes;
use allod_protocol::model::{path::Kind, schema::Schema, value::Type};
use itertools::Itertools;
use rusqlite::{
    Connection,
    functions::{Aggregate, Context, FunctionFlags},
    hooks::{AuthAction, AuthContext, Authorization},
    limits::Limit,
    params_from_iter,
    types::{Value, ValueRef},
};
use rust_decimal::Decimal;
use serde_json::{Map, Value as Json};

use super::{
    Index,
    encoding::{Record, as_str},
};
use crate::finance::row::Cell;

/// SQLite allows 2,000 columns, and one is `id`.
const COLUMNS_MAX: usize = 1_999;
const VALUE_MAX_BYTES: i32 = 1 << 20;
/// An answer is cut off, with a cursor, after about this size.
const ANSWER_MAX_BYTES: usize = 8 << 20;
const MEMORY_MAX_BYTES: u64 = 1 << 30;
/// Steps of SQLite's virtual machine between two checks of the deadline. Few, since one step on a
/// long text can be slow.
const STEPS_PER_LOOK: i32 = 20;
/// Checking the memory reads a file, so it is done less often.
const MEMORY_LOOK_EVERY: Duration = Duration::from_millis(10);
/// A `LIKE` or `GLOB` can't be interrupted, and costs its pattern's length times its text's.
const PATTERN_MAX_BYTES: i32 = 256;

/// A query with the tables that it needs.
pub struct Query {
    tables: Connection,
    sql: String,
}

impl Index {
    /// Prepares a query by copying the kinds that it names.
    pub fn query(&self, sql: &str) -> rusqlite::Result<Query> {
        let tables = Connection::open_in_memory()?;
        tables.execute_batch("PRAGMA temp_store = MEMORY; BEGIN")?;
        let tokens = tokens(sql);
        let names: Vec<String> = tokens
            .iter()
            .map(|token| token.trim_matches(['"', '`', '[', ']']).to_lowercase())
            .collect();
        let wants_all = names.iter().any(|name| name.starts_with("sqlite_"));
        let mut kinds: BTreeSet<&String> = self.tables.keys().collect();

        let has_own = |kind: &str| {
            self.of_kind(kind)
                .flat_map(Record::own_fields)
                .next()
                .is_some()
        };

        // A kind that has only unaccepted records becomes an empty table, and only if the query
        // names it.
        kinds.retain(|kind| names.contains(kind) || (wants_all && has_own(kind)));
        kinds.retain(|kind| !kind.starts_with("sqlite_"));
        kinds.extend(
            names
                .iter()
                .filter(|name| !wants_all && schema(name).is_some()),
        );
        for kind in kinds {
            self.copy(kind, &names, &tables)?;
        }

        tables.execute_batch("COMMIT")?;
        // Only SQLite's own `sum` can be a window function.
        if !names.iter().any(|name| name == "over") {
            tables.create_aggregate_function("sum", 1, FunctionFlags::SQLITE_UTF8, ExactSum)?;
        }

        Ok(Query {
            tables,
            sql: with_kinds_quoted(&tokens),
        })
    }

    fn copy(&self, kind: &str, named: &[String], into: &Connection) -> rusqlite::Result<()> {
        // For each field, whether all its own values are texts, and whether it has any.
        let mut fields: BTreeMap<&[u8], (bool, bool)> = BTreeMap::new();
        for field in self.of_kind(kind).flat_map(Record::fields) {
            let (is_text, has_own) = fields.entry(field.name).or_insert((true, false));
            *is_text &= field.waits || field.of == Type::Text;
            *has_own |= !field.waits;
        }

        let mut is_text: BTreeMap<String, bool> = BTreeMap::new();
        for (field, (text, has_own)) in fields {
            let field = as_str(field).to_owned();
            if has_own || named.contains(&field) {
                is_text.insert(field, text);
            }
        }

        // A query may name a field of the schema that no record has yet.
        let known = schema(kind)
            .into_iter()
            .flat_map(|schema| &schema.fields)
            .map(|field| field.name.to_string());
        for field in known.filter(|field| named.contains(field)) {
            is_text.entry(field).or_default();
        }

        let named_first = is_text
            .keys()
            .sorted_by_key(|column| !named.contains(column));
        let columns: Vec<&String> = named_first.take(COLUMNS_MAX).sorted().collect();

        // Names of kinds and fields hold no quotation marks.
        let declare = |column: &&String| {
            format!(
                ", \"{column}\"{}",
                if is_text[*column] { " TEXT" } else { "" }
            )
        };
        let declared: String = columns.iter().map(declare).collect();
        into.execute_batch(&format!("CREATE TABLE \"{kind}\" (id TEXT{declared})"))?;
        let mut insert = into.prepare(&format!(
            "INSERT INTO \"{kind}\" VALUES (?{})",
            ", ?".repeat(columns.len())
        ))?;
        let mut outcome = Ok(());

        self.each(kind, &mut |row| {
            let mut values = vec![Value::Null; columns.len() + 1];
            values[0] = Value::Text(row.id.clone());
            for cell in &row.cells {
                if let Ok(place) = columns.binary_search(&&cell.field) {
                    values[place + 1] = stored(cell);
                }
            }
            if let Err(error) = insert.execute(params_from_iter(values)) {
                outcome = Err(error);
            }
        });
        outcome
    }
}

impl Query {
    /// Runs the query. Returns up to `limit` rows after `skip`, each as a JSON object, and whether
    /// more follow.
    ///
    /// # Errors
    /// The query is not valid SQL, does more than read, or takes too much time or memory, or
    /// `must_end` returns true.
    pub fn run(
        mut self,
        skip: usize,
        limit: usize,
        within: Duration,
        must_end: impl Fn() -> bool + Send + 'static,
    ) -> rusqlite::Result<(Vec<Json>, bool)> {
        self.tables.set_limit(Limit::SQLITE_LIMIT_ATTACHED, 0)?;
        self.tables
            .set_limit(Limit::SQLITE_LIMIT_LENGTH, VALUE_MAX_BYTES)?;
        self.tables
            .set_limit(Limit::SQLITE_LIMIT_LIKE_PATTERN_LENGTH, PATTERN_MAX_BYTES)?;
        self.tables
            .authorizer(Some(|context: AuthContext<'_>| match context.action {
                AuthAction::Function {
                    function_name: "load_extension" | "fts3_tokenizer",
                } => Authorization::Deny,
                AuthAction::Select
                | AuthAction::Read { .. }
                | AuthAction::Function { .. }
                | AuthAction::Recursive => Authorization::Allow,
                _ => Authorization::Deny,
            }))?;
        let began = Instant::now();
        let most = resident_bytes() + MEMORY_MAX_BYTES;
        let mut next_look = Duration::ZERO;

        let is_too_much = move || {
            let spent = began.elapsed();
            let looks = spent >= next_look;
            if looks {
                next_look = spent + MEMORY_LOOK_EVERY;
            }
            spent >= within || (looks && (must_end() || resident_bytes() > most))
        };

        self.tables
            .progress_handler(STEPS_PER_LOOK, Some(is_too_much))?;
        let mut statement = self.tables.prepare(&self.sql)?;
        if statement.column_count() == 0 {
            return Err(rusqlite::Error::InvalidQuery);
        }

        let mut columns: Vec<String> = Vec::new();
        for (name, place) in statement.column_names().zip(1..) {
            let is_taken = columns.iter().any(|known| known == name);
            columns.push(if is_taken {
                format!("{name}:{place}")
            } else {
                name.to_owned()
            });
        }

        let mut rows = statement.query([])?;
        let mut items = Vec::new();
        let mut seen = 0;
        let mut bytes = 0;
        while let Some(row) = rows.next()? {
            seen += 1;
            if seen <= skip {
                continue;
            }
            if items.len() == limit || bytes > ANSWER_MAX_BYTES {
                return Ok((items, true));
            }

            let mut item = Map::new();
            for (place, column) in columns.iter().enumerate() {
                let value = shown(row.get_ref(place)?);
                bytes += column.len() + value.as_str().map_or(0, str::len) + size_of::<Json>();
                item.insert(column.clone(), value);
            }
            items.push(item.into());
        }
        Ok((items, false))
    }
}

fn schema(kind: &str) -> Option<&'static Schema> {
    Schema::of(&Kind::parse(kind).ok()?)
}

/// Cuts SQL into words, quoted texts, comments and single other characters.
fn tokens(mut sql: &str) -> Vec<&str> {
    const PAIRS: [(&str, &str); 6] = [
        ("'", "'"),
        ("\"", "\""),
        ("`", "`"),
        ("[", "]"),
        ("--", "\n"),
        ("/*", "*/"),
    ];
    let mut tokens = Vec::new();

    while let Some(first) = sql.chars().next() {
        let end = match PAIRS.iter().find(|(open, _)| sql.starts_with(open)) {
            Some((open, close)) => sql[open.len()..]
                .find(close)
                .map(|at| open.len() + at + close.len()),
            None => sql.find(|letter: char| !letter.is_alphanumeric() && letter != '_'),
        };
        let (token, rest) = sql.split_at(end.unwrap_or(sql.len()).max(first.len_utf8()));
        tokens.push(token);
        sql = rest;
    }
    tokens
}

/// Two built-in kinds are keywords of SQL. Quoting them here lets `FROM transaction` work as typed.
fn with_kinds_quoted(tokens: &[&str]) -> String {
    let quoted = |(place, token): (usize, &&str)| {
        let mut following = tokens[place + 1..]
            .iter()
            .filter(|next| !next.trim().is_empty());
        let is_kind = token.eq_ignore_ascii_case("transaction")
            || (token.eq_ignore_ascii_case("order")
                && !following
                    .next()
                    .is_some_and(|next| next.eq_ignore_ascii_case("by")));
        if is_kind {
            format!("\"{token}\"")
        } else {
            (*token).to_owned()
        }
    };
    tokens.iter().enumerate().map(quoted).collect()
}

fn stored(cell: &Cell) -> Value {
    match cell.of {
        Some(Type::Decimal) => decimal(cell.text.clone()),
        Some(Type::Integer) => cell
            .text
            .parse()
            .map_or_else(|_| Value::Text(cell.text.clone()), Value::Integer),
        Some(Type::Boolean) => Value::Integer((cell.text == "true").into()),
        _ => Value::Text(cell.text.clone()),
    }
}

/// A decimal as a number that SQL can compare, or as text if that would lose a digit.
fn decimal(text: String) -> Value {
    text.parse()
        .ok()
        .filter(|real| digits(*real) == text)
        .map_or(Value::Text(text), Value::Real)
}

/// Formats a float with 15 significant digits, so that any decimal of that length is unchanged.
fn digits(real: f64) -> String {
    format!("{real:.14e}").parse().unwrap_or(real).to_string()
}

fn shown(value: ValueRef<'_>) -> Json {
    match value {
        ValueRef::Null => Json::Null,
        ValueRef::Integer(whole) if whole.unsigned_abs() <= 1 << 53 => whole.into(),
        ValueRef::Integer(whole) => whole.to_string().into(),
        ValueRef::Real(real) => digits(real).into(),
        ValueRef::Text(text) => String::from_utf8_lossy(text).into(),
        ValueRef::Blob(bytes) => data_encoding::BASE64.encode(bytes).into(),
    }
}

/// `sum` in decimal arithmetic.
struct ExactSum;

#[derive(Default)]
struct Sum {
    total: Option<Decimal>,
    has_decimals: bool,
}

impl Aggregate<Sum, Value> for ExactSum {
    fn init(&self, _: &mut Context<'_>) -> rusqlite::Result<Sum> {
        Ok(Sum::default())
    }

    fn step(&self, context: &mut Context<'_>, sum: &mut Sum) -> rusqlite::Result<()> {
        let term = match context.get_raw(0) {
            ValueRef::Null => return Ok(()),
            ValueRef::Integer(whole) => Some(whole.into()),
            other => {
                sum.has_decimals = true;
                shown(other).as_str().and_then(|text| text.parse().ok())
            }
        };
        let total = term.and_then(|term| sum.total.unwrap_or_default().checked_add(term));
        let failed =
            || rusqlite::Error::UserFunctionError("sum() takes numbers of up to 28 digits".into());
        sum.total = Some(total.ok_or_else(failed)?);
        Ok(())
    }

    fn finalize(&self, _: &mut Context<'_>, sum: Option<Sum>) -> rusqlite::Result<Value> {
        let Some(Sum {
            total: Some(total),
            has_decimals,
        }) = sum
        else {
            return Ok(Value::Null);
        };

        let text = total.normalize().to_string();
        match text.parse() {
            Ok(integer) if !has_decimals => Ok(Value::Integer(integer)),
            _ => Ok(decimal(text)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_query_without_an_end_is_stopped() {
        let sql =
            "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT max(i) FROM n";
        let error = Index::new("")
            .query(sql)
            .unwrap()
            .run(0, 1, Duration::ZERO, || false)
            .unwrap_err();
        assert_eq!(
            error.sqlite_error_code(),
            Some(rusqlite::ErrorCode::OperationInterrupted)
        );
    }

    #[test]
    fn a_query_ends_with_the_node() {
        let sql = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 1000) SELECT max(i) FROM n";
        let error = Index::new("")
            .query(sql)
            .unwrap()
            .run(0, 1, Duration::MAX, || true)
            .unwrap_err();
        assert_eq!(
            error.sqlite_error_code(),
            Some(rusqlite::ErrorCode::OperationInterrupted)
        );
    }

    #[test]
    fn a_query_of_few_slow_steps_is_stopped_too() {
        let error = |sql: &str, within| {
            Index::new("")
                .query(sql)
                .unwrap()
                .run(0, 1, within, || false)
                .unwrap_err()
        };
        let few = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 20) SELECT max(i) FROM n";
        assert_eq!(
            error(few, Duration::ZERO).sqlite_error_code(),
            Some(rusqlite::ErrorCode::OperationInterrupted)
        );
        assert!(
            error("SELECT 'a' LIKE hex(zeroblob(200))", Duration::MAX)
                .to_string()
                .contains("too complex")
        );
    }

    #[test]
    fn kinds_that_are_keywords_are_quoted_outside_texts() {
        assert_eq!(
            with_kinds_quoted(&tokens(
                "select 'l''order é' from order, Transaction order  by 1 -- order"
            )),
            "select 'l''order é' from \"order\", \"Transaction\" order  by 1 -- order"
        );
    }
}
