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
use allod_text::row::{Cell, Row};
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
    encoding::{EncodedRecord, as_str},
};

/// SQLite allows 2,000 columns, and one is `id`.
const COLUMNS_MAX: usize = 1_999;
const VALUE_MAX_BYTES: i32 = 1 << 20;
/// An answer is cut off, with a cursor, after about this size.
const ANSWER_MAX_BYTES: usize = 8 << 20;
const MEMORY_MAX_BYTES: u64 = 1 << 30;
/// Steps of SQLite's virtual machine between two checks of the deadline. Few, since one step on a
/// long text can be slow.
const STEPS_PER_CHECK: i32 = 20;
/// Checking the memory reads a file, so it is done less often.
const MEMORY_CHECK_INTERVAL: Duration = Duration::from_millis(10);
/// A `LIKE` or `GLOB` can't be interrupted, and costs its pattern's length times its text's.
const PATTERN_MAX_BYTES: i32 = 256;

/// A query with the tables that it needs.
pub struct Query {
    database: Connection,
    sql: String,
}

impl Index {
    /// Prepares a query by copying the kinds that it names.
    ///
    /// # Errors
    /// If SQLite fails to copy them. The query itself is checked only when it runs.
    pub fn prepare_query(&self, sql: &str) -> rusqlite::Result<Query> {
        let tokens = tokenize(sql);
        let identifiers: Vec<String> = tokens
            .iter()
            .map(|token| token.trim_matches(['"', '`', '[', ']']).to_lowercase())
            .collect();

        let database = Connection::open_in_memory()?;
        database.execute_batch("PRAGMA temp_store = MEMORY; BEGIN")?;
        for kind in self.kinds_needed(&identifiers) {
            self.copy_kind(kind, &identifiers, &database)?;
        }
        database.execute_batch("COMMIT")?;

        // Only SQLite's own `sum` can be a window function.
        if !identifiers.iter().any(|identifier| identifier == "over") {
            database.create_aggregate_function("sum", 1, FunctionFlags::SQLITE_UTF8, ExactSum)?;
        }

        Ok(Query {
            database,
            sql: quote_kinds(&tokens),
        })
    }

    /// The kinds that a query with these identifiers needs as tables. One that reads SQLite's
    /// catalogue needs all.
    fn kinds_needed<'a>(&'a self, identifiers: &'a [String]) -> BTreeSet<&'a String> {
        let reads_catalogue = identifiers
            .iter()
            .any(|identifier| identifier.starts_with("sqlite_"));
        let has_accepted_values = |kind: &str| {
            self.records_of_kind(kind)
                .flat_map(EncodedRecord::accepted_fields)
                .next()
                .is_some()
        };

        // A kind that has only unaccepted records becomes an empty table, and only if the query
        // names it.
        let mut kinds: BTreeSet<&String> = self
            .tables
            .keys()
            .filter(|kind| {
                identifiers.contains(kind) || (reads_catalogue && has_accepted_values(kind))
            })
            .filter(|kind| !kind.starts_with("sqlite_"))
            .collect();
        if !reads_catalogue {
            kinds.extend(
                identifiers
                    .iter()
                    .filter(|identifier| find_schema(identifier).is_some()),
            );
        }
        kinds
    }

    /// Creates the table of a kind, and inserts its records.
    fn copy_kind(
        &self,
        kind: &str,
        identifiers: &[String],
        database: &Connection,
    ) -> rusqlite::Result<()> {
        let is_text = self.candidate_columns(kind, identifiers);
        let named_first = is_text
            .keys()
            .sorted_by_key(|column| !identifiers.contains(column));
        let columns: Vec<&String> = named_first.take(COLUMNS_MAX).sorted().collect();

        // Names of kinds and fields hold no quotation marks.
        let mut declarations = String::new();
        for column in &columns {
            let affinity = if is_text[*column] { " TEXT" } else { "" };
            declarations += &format!(", \"{column}\"{affinity}");
        }
        database.execute_batch(&format!("CREATE TABLE \"{kind}\" (id TEXT{declarations})"))?;

        let placeholders = ", ?".repeat(columns.len());
        let mut insert =
            database.prepare(&format!("INSERT INTO \"{kind}\" VALUES (?{placeholders})"))?;
        let mut outcome = Ok(());
        self.for_each_row(kind, &mut |row| {
            if let Err(error) = insert.execute(params_from_iter(row_values(row, &columns))) {
                outcome = Err(error);
            }
        });
        outcome
    }

    /// Returns the fields of a kind that may become columns of its SQL table, each with whether it
    /// is declared as `TEXT`, which it is if none of its accepted values has another type. A field
    /// without accepted values is included only if the query's `identifiers` name it.
    fn candidate_columns(&self, kind: &str, identifiers: &[String]) -> BTreeMap<String, bool> {
        let mut summaries: BTreeMap<&[u8], FieldSummary> = BTreeMap::new();
        for field in self.records_of_kind(kind).flat_map(EncodedRecord::fields) {
            let summary = summaries.entry(field.name).or_default();
            if !field.awaits_acceptance {
                summary.has_values = true;
                summary.has_non_text |= field.value_type != Type::Text;
            }
        }

        let mut is_text = BTreeMap::new();
        for (name, summary) in summaries {
            let name = as_str(name).to_owned();
            if summary.has_values || identifiers.contains(&name) {
                is_text.insert(name, !summary.has_non_text);
            }
        }

        // A query may name a field of the schema that no record has yet.
        for field in find_schema(kind)
            .into_iter()
            .flat_map(|schema| &schema.fields)
        {
            let name = field.name.to_string();
            if identifiers.contains(&name) {
                is_text.entry(name).or_insert(false);
            }
        }
        is_text
    }
}

/// What the accepted values of one field are, over all records of a kind.
#[derive(Default)]
struct FieldSummary {
    has_values: bool,
    has_non_text: bool,
}

/// A record's id, and then its value for each of the sorted `columns`.
fn row_values(row: &Row, columns: &[&String]) -> Vec<Value> {
    let mut values = vec![Value::Null; columns.len() + 1];
    values[0] = Value::Text(row.id.clone());
    for cell in &row.cells {
        if let Ok(index) = columns.binary_search(&&cell.field) {
            values[index + 1] = to_sql_value(cell);
        }
    }
    values
}

impl Query {
    /// Runs the query. Returns up to `limit` rows after `skip`, each as a JSON object, and whether
    /// more follow.
    ///
    /// # Errors
    /// If the query is not valid SQL, does more than read, or takes too much time or memory, or if
    /// `is_cancelled` returns true.
    pub fn run(
        mut self,
        skip: usize,
        limit: usize,
        timeout: Duration,
        is_cancelled: impl Fn() -> bool + Send + 'static,
    ) -> rusqlite::Result<(Vec<Json>, bool)> {
        self.restrict_to_reading()?;
        self.limit_resources(timeout, is_cancelled)?;

        let mut statement = self.database.prepare(&self.sql)?;
        if statement.column_count() == 0 {
            return Err(rusqlite::Error::InvalidQuery);
        }
        let columns = unique_names(statement.column_names());

        let mut rows = statement.query([])?;
        let mut items = Vec::new();
        let mut skipped = 0;
        let mut bytes = 0;
        while let Some(row) = rows.next()? {
            if skipped < skip {
                skipped += 1;
                continue;
            }
            if items.len() == limit || bytes > ANSWER_MAX_BYTES {
                return Ok((items, true));
            }

            let mut item = Map::new();
            for (index, column) in columns.iter().enumerate() {
                let value = sql_to_json(row.get_ref(index)?);
                bytes += column.len() + value.as_str().map_or(0, str::len) + size_of::<Json>();
                item.insert(column.clone(), value);
            }
            items.push(item.into());
        }
        Ok((items, false))
    }

    fn restrict_to_reading(&mut self) -> rusqlite::Result<()> {
        self.database.set_limit(Limit::SQLITE_LIMIT_ATTACHED, 0)?;
        self.database
            .set_limit(Limit::SQLITE_LIMIT_LENGTH, VALUE_MAX_BYTES)?;
        self.database
            .set_limit(Limit::SQLITE_LIMIT_LIKE_PATTERN_LENGTH, PATTERN_MAX_BYTES)?;
        self.database.authorizer(Some(authorize))?;
        Ok(())
    }

    /// Makes SQLite abort the query once it takes too much time or memory, or is cancelled.
    fn limit_resources(
        &mut self,
        timeout: Duration,
        is_cancelled: impl Fn() -> bool + Send + 'static,
    ) -> rusqlite::Result<()> {
        let started = Instant::now();
        let resident_max_bytes = resident_bytes() + MEMORY_MAX_BYTES;
        let mut next_check = Duration::ZERO;

        let should_abort = move || {
            let elapsed = started.elapsed();
            if elapsed >= timeout {
                return true;
            }
            if elapsed < next_check {
                return false;
            }
            next_check = elapsed + MEMORY_CHECK_INTERVAL;
            is_cancelled() || resident_bytes() > resident_max_bytes
        };
        self.database
            .progress_handler(STEPS_PER_CHECK, Some(should_abort))?;
        Ok(())
    }
}

/// Allows only what reads.
fn authorize(context: AuthContext<'_>) -> Authorization {
    match context.action {
        AuthAction::Function {
            function_name: "load_extension" | "fts3_tokenizer",
        } => Authorization::Deny,
        AuthAction::Select
        | AuthAction::Read { .. }
        | AuthAction::Function { .. }
        | AuthAction::Recursive => Authorization::Allow,
        _ => Authorization::Deny,
    }
}

/// Appends its position, counted from 1, to each name that an earlier column has.
fn unique_names<'n>(names: impl IntoIterator<Item = &'n str>) -> Vec<String> {
    let mut unique: Vec<String> = Vec::new();
    for (name, position) in names.into_iter().zip(1..) {
        if unique.iter().any(|earlier| earlier == name) {
            unique.push(format!("{name}:{position}"));
        } else {
            unique.push(name.to_owned());
        }
    }
    unique
}

fn find_schema(kind: &str) -> Option<&'static Schema> {
    Schema::for_kind(&Kind::parse(kind).ok()?)
}

/// Cuts SQL into words, quoted texts, comments and single other characters.
fn tokenize(mut sql: &str) -> Vec<&str> {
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
                .map(|offset| open.len() + offset + close.len()),
            None => sql.find(|letter: char| !letter.is_alphanumeric() && letter != '_'),
        };
        let (token, rest) = sql.split_at(end.unwrap_or(sql.len()).max(first.len_utf8()));
        tokens.push(token);
        sql = rest;
    }
    tokens
}

/// Joins the tokens of a query, and quotes `transaction` and `order`, which are built-in kinds but
/// also keywords of SQL. So `FROM transaction` works as typed. `ORDER BY` is left alone.
fn quote_kinds(tokens: &[&str]) -> String {
    let mut sql = String::new();
    for (index, token) in tokens.iter().enumerate() {
        let next = tokens[index + 1..]
            .iter()
            .find(|next| !next.trim().is_empty());
        let precedes_by = next.is_some_and(|next| next.eq_ignore_ascii_case("by"));
        let is_kind = token.eq_ignore_ascii_case("transaction")
            || (token.eq_ignore_ascii_case("order") && !precedes_by);

        if is_kind {
            sql += &format!("\"{token}\"");
        } else {
            sql += token;
        }
    }
    sql
}

fn to_sql_value(cell: &Cell) -> Value {
    match cell.value_type {
        Some(Type::Decimal) => decimal_to_sql(cell.text.clone()),
        Some(Type::Integer) => cell
            .text
            .parse()
            .map_or_else(|_| Value::Text(cell.text.clone()), Value::Integer),
        Some(Type::Boolean) => Value::Integer((cell.text == "true").into()),
        _ => Value::Text(cell.text.clone()),
    }
}

/// A decimal as a number that SQL can compare, or as text if that would lose a digit.
fn decimal_to_sql(text: String) -> Value {
    match text.parse() {
        Ok(real) if format_real(real) == text => Value::Real(real),
        _ => Value::Text(text),
    }
}

/// Formats a float with 15 significant digits, so that any decimal of that length is unchanged.
fn format_real(real: f64) -> String {
    format!("{real:.14e}").parse().unwrap_or(real).to_string()
}

/// Converts a result to JSON. Numbers that JavaScript could not hold exactly become texts.
fn sql_to_json(value: ValueRef<'_>) -> Json {
    match value {
        ValueRef::Null => Json::Null,
        ValueRef::Integer(whole) if whole.unsigned_abs() <= 1 << 53 => whole.into(),
        ValueRef::Integer(whole) => whole.to_string().into(),
        ValueRef::Real(real) => format_real(real).into(),
        ValueRef::Text(text) => String::from_utf8_lossy(text).into(),
        ValueRef::Blob(bytes) => data_encoding::BASE64.encode(bytes).into(),
    }
}

/// `sum` in decimal arithmetic.
struct ExactSum;

#[derive(Default)]
struct SumState {
    total: Option<Decimal>,
    has_decimals: bool,
}

impl Aggregate<SumState, Value> for ExactSum {
    fn init(&self, _: &mut Context<'_>) -> rusqlite::Result<SumState> {
        Ok(SumState::default())
    }

    fn step(&self, context: &mut Context<'_>, sum: &mut SumState) -> rusqlite::Result<()> {
        let term = match context.get_raw(0) {
            ValueRef::Null => return Ok(()),
            ValueRef::Integer(whole) => Some(whole.into()),
            other => {
                sum.has_decimals = true;
                sql_to_json(other)
                    .as_str()
                    .and_then(|text| text.parse().ok())
            }
        };

        let total = term.and_then(|term| sum.total.unwrap_or_default().checked_add(term));
        let failed =
            || rusqlite::Error::UserFunctionError("sum() takes numbers of up to 28 digits".into());
        sum.total = Some(total.ok_or_else(failed)?);
        Ok(())
    }

    fn finalize(&self, _: &mut Context<'_>, sum: Option<SumState>) -> rusqlite::Result<Value> {
        let Some(SumState {
            total: Some(total),
            has_decimals,
        }) = sum
        else {
            return Ok(Value::Null);
        };

        let text = total.normalize().to_string();
        match text.parse() {
            Ok(integer) if !has_decimals => Ok(Value::Integer(integer)),
            _ => Ok(decimal_to_sql(text)),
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
            .prepare_query(sql)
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
            .prepare_query(sql)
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
                .prepare_query(sql)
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
            quote_kinds(&tokenize(
                "select 'l''order é' from order, Transaction order  by 1 -- order"
            )),
            "select 'l''order é' from \"order\", \"Transaction\" order  by 1 -- order"
        );
    }
}
