//! Writes records of one kind as CSV (RFC 4180), with a row for each record and a column for `id`
//! and each field.

use std::{
    collections::HashMap,
    io::{self, Write},
};

use allod_protocol::model::{path::Kind, schema::Schema};
use allod_text::untrusted::escape_formulas;
use serde_json::Value as Json;

use super::field_texts;

/// The rows so far. They are kept until the end, since the last record can bring a new column.
#[derive(Default)]
pub(super) struct Table {
    schema: Option<&'static Schema>,
    /// Each field's index in a row.
    columns: HashMap<String, usize>,
    /// Each record's id and cells. A row ends at its last filled cell.
    rows: Vec<(String, Vec<String>)>,
}

impl Table {
    /// Adds a record in the form `{"record","fields"}` as a row. A field that no earlier record had
    /// gets a new column.
    pub(super) fn add(&mut self, record: &Json) {
        let (kind, id) = record["record"]
            .as_str()
            .and_then(|path| path.split_once('/'))
            .unwrap_or_default();
        self.schema = Kind::parse(kind).ok().as_ref().and_then(Schema::for_kind);

        let mut row = Vec::new();
        for (name, field) in record["fields"].as_object().into_iter().flatten() {
            let next = self.columns.len();
            let index = *self.columns.entry(name.clone()).or_insert(next);
            row.resize(row.len().max(index + 1), String::new());
            row[index] = escape_formulas(&field_texts(field).join("; "));
        }
        self.rows.push((escape_formulas(id), row));
    }

    /// Writes the whole table as CSV. The columns are `id`, then the schema's fields in the
    /// schema's order, then the other fields by name.
    pub(super) fn write(&self, out: &mut impl Write) -> io::Result<()> {
        // Without this byte order mark, Excel reads UTF-8 as its legacy encoding.
        out.write_all("\u{feff}".as_bytes())?;

        let rank = |name: &str| {
            self.schema?
                .fields
                .iter()
                .position(|field| field.name.as_str() == name)
        };
        let mut columns: Vec<(&str, usize)> = self
            .columns
            .iter()
            .map(|(name, index)| (&**name, *index))
            .collect();
        columns.sort_by_cached_key(|(name, _)| (rank(name).unwrap_or(usize::MAX), *name));

        let mut csv = csv::WriterBuilder::new()
            .terminator(csv::Terminator::CRLF)
            .from_writer(out);
        csv.write_record(
            ["id"]
                .into_iter()
                .chain(columns.iter().map(|(name, _)| *name)),
        )?;

        for (id, row) in &self.rows {
            let cells = columns
                .iter()
                .map(|(_, index)| row.get(*index).map_or("", String::as_str));
            csv.write_record([id.as_str()].into_iter().chain(cells))?;
        }
        csv.flush()
    }
}
