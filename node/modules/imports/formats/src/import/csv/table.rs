//! Converts the rows of a table to records, once its header is known.

use std::collections::BTreeSet;

use allod_api::table::{ReadingSum, TableMap, Topic};
use allod_protocol::model::{
    limits::FIELDS_PER_RECORD_MAX,
    path::{FieldName, ID_FIELD, Kind},
    schema::Schema,
    value::{Date, Scalar, Type, Value},
};
use allod_text::{
    names::plain_title,
    vocabulary::{WORDS, is_currency, is_currency_code, parse_measure},
};
use csv::StringRecord;

use super::{
    columns::{Column, Columns, is_payment_schema},
    drafts::{RowDraft, RowDrafts, field_name},
    identity::fold_text,
    meter::{Meter, Reading},
    money::{AmountReader, RawAmount},
    rows::Row,
};
use crate::import::{
    Collector, Hints, ImportError, Reason,
    cell_parsing::{bare_text, parse_instant, strip_time},
    digest::{Digest, DigestBuilder},
    too_many_fields,
};

/// The texts that identify a payment together with its date and amount, best first.
pub(super) const PAYMENT_TEXT_FIELDS: [&str; 5] = [
    "description",
    "counterparty",
    "booking_text",
    "reference",
    "note",
];
/// The fields that identify a reading. Its value is not among them, since it may be corrected
/// later.
pub(super) const READING_KEY_FIELDS: [&str; 6] =
    ["from", "to", "date", "meter", "commodity", "direction"];
/// The suffix of the extra field that keeps a date cell's full text when it includes a time.
const ORIGINAL_TEXT_SUFFIX: &str = "_text";

/// Facts from the lines above the header, which apply to all rows.
#[derive(Default)]
pub(super) struct Preamble {
    account: Option<String>,
    currency: Option<String>,
    /// The beginning of those lines' text, which may mention what a meter measures.
    pub(super) text: String,
}

/// A table that is being read, with all that is known or guessed about it so far.
pub(super) struct Table<'k> {
    pub(super) kind: &'k Kind,
    pub(super) hints: Hints<'k>,
    pub(super) schema: Option<&'static Schema>,
    pub(super) columns: Columns,
    /// The first rows below the header.
    pub(super) sample: Vec<StringRecord>,
    /// The user's map. Detected and guessed answers are added to it.
    pub(super) map: TableMap,
    /// Whether the map comes from an earlier table.
    pub(super) is_remembered: bool,
    /// The topics that are only guessed.
    pub(super) unsure: BTreeSet<Topic>,
    pub(super) amount_reader: Option<AmountReader>,
    pub(super) meter: Option<Meter>,
    /// The totals of a meter's readings, once they are read.
    pub(super) sums: Vec<ReadingSum>,
    /// The column that dates each row.
    pub(super) date_column: Option<usize>,
    /// The columns that say whether a payment took place.
    pub(super) status_columns: Vec<usize>,
    pub(super) identifier_column: Option<usize>,
    about_column: Option<usize>,
    /// The columns that identify a row.
    pub(super) identifying_columns: Vec<usize>,
    pub(super) preamble: Preamble,
}

impl Preamble {
    /// Reads one line above the header, such as `Konto;DE12…` or `Devise : EUR`. It keeps the first
    /// account and the first currency that follow their labels, and appends the line to `text`.
    pub(super) fn read_line(&mut self, cells: &StringRecord) {
        let parts: Vec<&str> = cells
            .iter()
            .flat_map(|cell| bare_text(cell).split(':'))
            .map(str::trim)
            .filter(|part| !part.is_empty())
            .collect();
        self.text =
            crate::import::budget::truncate_label(&format!("{} {}", self.text, parts.join(" ")));
        for pair in parts.windows(2) {
            let label = plain_title(pair[0]);
            if WORDS.columns.account.contains(&label)
                && pair[1].bytes().any(|byte| byte.is_ascii_digit())
            {
                self.account
                    .get_or_insert_with(|| crate::import::budget::truncate_label(pair[1]));
            }

            let currency = parse_measure(pair[1]).filter(|measure| is_currency(measure));
            if let Some(currency) = currency
                && WORDS.columns.currency.contains(&label)
            {
                self.currency.get_or_insert_with(|| currency.to_owned());
            }
        }
    }
}

impl<'k> Table<'k> {
    /// Starts a table whose columns have been observed, but have no fields yet. Fails if the column
    /// of identifiers or of customers is named but missing.
    pub(super) fn new(
        columns: Columns,
        sample: Vec<StringRecord>,
        kind: &'k Kind,
        map: TableMap,
        above: Preamble,
        hints: Hints<'k>,
    ) -> Result<Self, ImportError> {
        let about = hints.about.map(|title| {
            columns
                .index_of_title(title)
                .ok_or_else(|| ImportError::NoColumn {
                    column: title.to_owned(),
                })
        });
        let identifier = match map.column(ID_FIELD) {
            Some(column) => map
                .has_column(ID_FIELD)
                .then(|| columns.resolve(column))
                .transpose()?,
            None => columns.find_identifier(),
        };

        Ok(Self {
            kind,
            hints,
            schema: Schema::for_kind(kind),
            columns,
            sample,
            map,
            is_remembered: false,
            unsure: BTreeSet::new(),
            amount_reader: None,
            meter: None,
            sums: Vec::new(),
            date_column: None,
            status_columns: Vec::new(),
            identifier_column: identifier,
            about_column: about.transpose()?,
            identifying_columns: Vec::new(),
            preamble: above,
        })
    }

    pub(super) fn holds_payments(&self) -> bool {
        self.schema.is_some_and(is_payment_schema)
    }

    /// Returns the map's answer to a topic, which `key` selects. If the map has none, `guess` is
    /// stored and returned, and the topic is marked as unsure, so that the user is asked.
    pub(super) fn answer_or_guess<T: Copy>(
        &mut self,
        topic: Topic,
        key: fn(&mut TableMap) -> &mut Option<T>,
        guess: T,
    ) -> T {
        let answer = key(&mut self.map);
        if answer.is_none() {
            self.unsure.insert(topic);
        }
        *answer.get_or_insert(guess)
    }

    /// The titles of the columns, each with the field that it became.
    pub(super) fn into_field_names(self) -> Vec<(String, FieldName)> {
        let mut names = Vec::new();
        for (index, column) in self.columns.iter().enumerate() {
            let name = column.field.clone().expect("all columns are named");
            let is_amount = match &self.meter {
                Some(meter) => meter.holds_amounts(index),
                None => self.is_consumed(index),
            };
            let name = if is_amount {
                field_name("amount")
            } else {
                name
            };
            names.push((column.title.clone(), name));
        }
        names
    }

    /// Whether a column goes into the amount or a reading, and so becomes no field of its own.
    pub(super) fn is_consumed(&self, column: usize) -> bool {
        self.amount_reader
            .as_ref()
            .is_some_and(|money| money.columns.includes(column))
            || self
                .meter
                .as_ref()
                .is_some_and(|meter| meter.includes(column))
    }

    /// A row's date in this column, if it can be parsed.
    pub(super) fn parse_day(&self, cells: &StringRecord, column: usize) -> Option<String> {
        let cell = cells.get(column)?;
        let column = &self.columns[column];
        let day = column
            .parse_date(cell, column.century.or(Some(20)))
            .map(|day| day.to_string());
        day.or_else(|| {
            parse_instant(cell)?
                .to_string()
                .get(..10)
                .map(str::to_owned)
        })
    }

    /// Converts a row to a draft, and adds it to `drafts`. For a meter's table it converts one
    /// `reading` of the row. `day` is the row's date. Cells that don't parse and a short row are
    /// reported, and a row with too many fields is skipped.
    pub(super) fn push_draft(
        &self,
        row: &Row,
        day: Option<&str>,
        reading: Option<&Reading>,
        drafts: &mut RowDrafts,
        collected: &mut Collector,
    ) {
        let position = row.position();
        let columns = &self.columns;
        let missing = columns.get(row.cells.len()..).unwrap_or_default();
        if missing
            .iter()
            .any(|column| column.stats.filled > 0 && column.stats.blank == 0)
        {
            let cells = row.cells.len() as u64;
            let columns = columns.len() as u64;
            collected.skip(position.clone(), Reason::ShortRow { cells, columns });
        }

        let mut fields = self.parse_cells(row, collected);
        let paid = self
            .amount_reader
            .as_ref()
            .and_then(|money| money.read_row(columns, &row.cells));
        if let Some(money) = self.amount_reader.as_ref()
            && paid.is_none()
        {
            let written = money
                .amount_cells(&row.cells)
                .max_by_key(|cell| cell.len())
                .map(str::trim);
            if let Some(cell) = written {
                collected.skip(
                    position.clone(),
                    Reason::StaysText {
                        column: "amount".to_owned(),
                    },
                );
                fields.push((field_name("amount"), Value::text(cell.to_owned())));
            }
        }

        let mut time = String::new();
        let mut suffix = String::new();
        if let Some(reading) = reading {
            reading.write_fields(&mut fields);
            time = self.start_time_text(&row.cells);
            suffix = self.identity_suffix(reading);
        }
        self.fill_missing_fields(&mut fields, paid.as_ref(), day, &row.cells);
        if fields.len() + usize::from(paid.is_some()) > FIELDS_PER_RECORD_MAX {
            // The row is skipped here, before it uses up an id.
            return collected.skip(position, too_many_fields(fields.len()));
        }

        let cell = |column: usize| {
            row.cells
                .get(column)
                .map(str::trim)
                .filter(|cell| !cell.is_empty())
        };
        let account = self
            .columns
            .index_of("account")
            .and_then(cell)
            .or(self.preamble.account.as_deref());
        let account = account.map(fold_text).unwrap_or_default();
        let identifying_text = self.identifying_text(&row.cells);
        let identifying_text = if reading.is_some() {
            Some(identifying_text.unwrap_or_default() + &fold_text(&time) + &suffix)
        } else {
            identifying_text
        };
        let identifier = if suffix.is_empty() {
            self.identifier_column
        } else {
            None
        };

        let draft = RowDraft {
            line: row.line,
            raw_amount: paid,
            amount: None,
            balance: None,
            day,
            account: &account,
            identifying_text: identifying_text.as_deref(),
            source_id: identifier
                .and_then(|column| Some((columns[column].plain_title.as_str(), cell(column)?))),
            about: self.about_column.and_then(cell).map(bare_text),
            content: self.content_digest(&row.cells, &suffix),
        };
        drafts.push(draft, &fields);
    }

    /// Converts the cells of a row to fields, and reports those that don't have their column's
    /// type. A row's identity comes from its cells as they are written, and not from these values.
    fn parse_cells(&self, row: &Row, collected: &mut Collector) -> Vec<(FieldName, Value)> {
        let position = row.position();
        let mut fields = Vec::with_capacity(self.columns.len() + 2);
        for (index, (column, cell)) in self.columns.iter().zip(&row.cells).enumerate() {
            let cell = bare_text(cell);
            if cell.is_empty() || self.is_consumed(index) {
                continue;
            }

            let name = column.field.as_ref().expect("all columns are named");
            let value = column.parse_cell(cell);
            let is_text = value.value_type() == Type::Text;
            if is_text && matches!(column.value_type, Some(Type::Date | Type::Decimal)) {
                if WORDS.cells.is_placeholder(cell) {
                    continue;
                }
                let column = column.title.clone();
                collected.skip(position.clone(), Reason::StaysText { column });
            }

            if column.value_type == Some(Type::Date) && !is_text && strip_time(cell).1 {
                let text_field = format!("{name}{ORIGINAL_TEXT_SUFFIX}");
                if self.columns.index_of(&text_field).is_none() {
                    fields.push((field_name(&text_field), Value::text(cell.to_owned())));
                }
            }
            if let Some(value) = collected.check_value(value, &position, &column.title) {
                fields.push((name.clone(), value));
            }
        }
        fields
    }

    /// The cells that give a reading's start, apart from those that identify its row anyway.
    fn start_time_text(&self, cells: &StringRecord) -> String {
        self.meter
            .iter()
            .flat_map(|meter| meter.times.start_columns())
            .filter(|column| !self.identifying_columns.contains(column))
            .filter_map(|column| cells.get(column))
            .collect()
    }

    /// The text that distinguishes a reading's identity from those of the other readings in its
    /// row: its commodity and direction. It is empty if each row has one reading, and a column
    /// states what that measures.
    fn identity_suffix(&self, reading: &Reading) -> String {
        let is_named = ["commodity", "direction"]
            .iter()
            .any(|field| self.columns.index_of(field).is_some());
        let has_one_quantity = self
            .meter
            .as_ref()
            .is_some_and(|meter| meter.quantities.len() == 1);
        if is_named && has_one_quantity {
            String::new()
        } else {
            reading.channel.suffix()
        }
    }

    /// The normalised text that identifies a row together with its date. For a payment it is the
    /// best text that is not empty, and for a reading it is the meter and the time. Returns `None`
    /// for other kinds, which are identified by their whole content.
    fn identifying_text(&self, cells: &StringRecord) -> Option<String> {
        let mut texts = self
            .identifying_columns
            .iter()
            .filter_map(|column| cells.get(*column))
            .map(fold_text);
        match &self.amount_reader {
            Some(_) => Some(texts.find(|text| !text.is_empty()).unwrap_or_default()),
            None if self.identifying_columns.is_empty() => None,
            None => Some(texts.collect::<Vec<_>>().join("|")),
        }
    }

    /// Fills in a missing date, currency, unit or account, also from the column titles and the
    /// lines above the table.
    fn fill_missing_fields(
        &self,
        fields: &mut Vec<(FieldName, Value)>,
        paid: Option<&RawAmount>,
        day: Option<&str>,
        cells: &StringRecord,
    ) {
        if let Some(money) = &self.amount_reader {
            self.decide_currency(money, fields, paid);
        }

        let lacks = |fields: &[(FieldName, Value)], name: &str| {
            fields.iter().all(|(field, _)| field.as_str() != name)
        };
        let mut add = |name: &str, value: Option<Value>| {
            if let Some(value) = value
                && lacks(fields, name)
            {
                fields.push((field_name(name), value));
            }
        };
        let text = |text: &str| Value::text(text.to_owned());

        if self.amount_reader.is_some() {
            add(
                "date",
                day.and_then(Date::parse)
                    .map(|day| Value::Scalar(Scalar::Date(day))),
            );
            add("account", self.preamble.account.as_deref().map(text));
        } else if self.schema.is_some_and(|schema| {
            schema
                .fields
                .iter()
                .any(|field| field.name.as_str() == "unit")
        }) {
            let unit = |column: usize| {
                let written = self.columns[column]
                    .number_format
                    .parse_amount(cells.get(column)?)?
                    .measure;
                written.or(self.columns[column].measure)
            };
            add(
                "unit",
                self.columns.index_of("amount").and_then(unit).map(text),
            );
        }
    }

    /// Decides a row's currency. The amount's own cell or title wins over a currency column, which
    /// may name the foreign one. A sign that several currencies share is kept, unless the file or
    /// the map names the code elsewhere.
    fn decide_currency(
        &self,
        money: &AmountReader,
        fields: &mut Vec<(FieldName, Value)>,
        paid: Option<&RawAmount>,
    ) {
        let column_value = fields
            .iter()
            .position(|(name, _)| name.as_str() == "currency")
            .map(|index| fields.remove(index).1.to_string());
        let in_column = column_value
            .as_deref()
            .map(|column_value| parse_measure(column_value.trim()).unwrap_or(column_value));
        let in_cell = paid
            .and_then(|paid| paid.amount.measure)
            .filter(|measure| is_currency(measure));
        let in_map = self.map.currency.as_deref().and_then(parse_measure);

        let candidates = [
            in_cell,
            money.currency_in_title(&self.columns),
            in_column,
            self.preamble.currency.as_deref(),
            in_map,
        ];
        let Some(first) = candidates.into_iter().flatten().next() else {
            return;
        };

        let is_code_of_first =
            |code: &&str| is_currency_code(code) && WORDS.may_stand_for(first, code);
        let currency = candidates
            .into_iter()
            .flatten()
            .find(is_code_of_first)
            .unwrap_or(first);
        fields.push((field_name("currency"), Value::text(currency.to_owned())));
        let has_local = fields
            .iter()
            .any(|(name, _)| name.as_str() == "local_currency");
        if let Some(other) =
            in_column.filter(|other| !has_local && !WORDS.may_stand_for(other, currency))
        {
            fields.push((field_name("local_currency"), Value::text(other.to_owned())));
        }
    }

    /// The digest of a row, regardless of the order of its columns. `suffix` tells the readings of
    /// one row apart.
    fn content_digest(&self, cells: &StringRecord, suffix: &str) -> Digest {
        let titled = self
            .columns
            .iter()
            .map(|column| column.plain_title.as_str())
            .zip(cells);
        let mut parts: Vec<_> = titled.filter(|(_, cell)| !cell.trim().is_empty()).collect();
        parts.sort_unstable();
        if !suffix.is_empty() {
            parts.push(("", suffix));
        }

        let mut content = DigestBuilder::default();
        for (title, cell) in parts {
            content.add_part(title.as_bytes());
            content.add_part(fold_text(cell).as_bytes());
        }
        content.finish()
    }
}

impl Column {
    /// The cell as the column's type, or as text if it does not read as that.
    fn parse_cell(&self, cell: &str) -> Value {
        let scalar = match self.value_type {
            Some(Type::Decimal) => self
                .number_format
                .parse_amount(cell)
                .map(|amount| Scalar::Decimal(amount.signed())),
            Some(Type::Integer) => cell.parse().ok().map(Scalar::Integer),
            Some(Type::Boolean) => cell.to_ascii_lowercase().parse().ok().map(Scalar::Boolean),
            Some(Type::Date) => self.parse_date(cell, self.century).map(Scalar::Date),
            Some(Type::Instant) => parse_instant(cell).map(Scalar::Instant),
            Some(Type::List) => return Value::List(vec![Scalar::Text(cell.to_owned())]),
            Some(Type::Text | Type::Bytes | Type::Map) | None => None,
        };
        Value::Scalar(scalar.unwrap_or_else(|| Scalar::Text(cell.to_owned())))
    }
}
