//! Classifies the columns of a table, and assigns a field to each.
//!
//! A title is accepted only if the cells match its type, since `Valuta` is a date in one country
//! and a currency in another. If several columns match a field, the order of the schema's aliases
//! decides. Their position never does, since the next export may change it.

use std::{
    collections::{BTreeSet, HashSet},
    hash::{DefaultHasher, Hash, Hasher},
    ops::{Deref, DerefMut},
};

use allod_api::table::{self, DayOrder, Point, TableMap, Topic};
use allod_protocol::model::{
    path::{FieldName, ID_FIELD},
    schema::{Field, Schema},
    value::{Date, Type},
};
use allod_text::{
    names::plain_title,
    vocabulary::{
        Direction, WORDS, is_currency, parse_measure, split_measure_suffix, split_title_measure,
    },
};
use csv::StringRecord;

use crate::import::{
    ImportError,
    cell_parsing::{
        DateFormat, NumberFormat, is_compact_date, is_date, mapped_day_order, mapped_number_format,
        may_begin_with_year, parse_serial_date, parse_with_pattern, strip_time,
    },
    digest::Digest,
    names::{SOURCE_ID, numbered_name},
};

const UNNAMED: &str = "unnamed";

/// The most distinct values in a direction column, and the longest of them.
const VALUES_MAX: usize = 24;
const VALUE_MAX_BYTES: usize = 60;

/// The fields that can date a record, best first.
pub(super) const DATE_FIELDS: [&str; 4] = ["date", "from", "at", "value_date"];

/// Whether this is the schema of payments.
pub(super) fn is_payment_schema(schema: &Schema) -> bool {
    schema.kind.as_str() == "transaction"
}

/// A column with its field and the format of its cells.
#[derive(Default)]
pub(super) struct Column {
    pub(super) title: String,
    /// The title in the form of a field name.
    pub(super) plain_title: String,
    /// The plain title without the currency that it names.
    pub(super) bare_title: String,
    /// The currency or unit that its title names.
    pub(super) measure: Option<&'static str>,
    /// The field that the column is assigned to.
    pub(super) field: Option<FieldName>,
    pub(super) value_type: Option<Type>,
    /// The first two digits of a year that is written with two, if the column's field defines them.
    pub(super) century: Option<u8>,
    pub(super) number_format: NumberFormat,
    pub(super) date_order: DateFormat,
    date_pattern: Option<String>,
    /// Whether the column holds the amount, which must not be ambiguous.
    pub(super) is_amount: bool,
    pub(super) stats: CellStats,
}

/// How many cells of a column there are of each sort.
#[derive(Default)]
pub(super) struct CellStats {
    pub(super) filled: usize,
    pub(super) blank: usize,
    dates: usize,
    /// Numbers such as `260314`, which are dates only if the title or the user says so.
    compact_dates: usize,
    numbers: usize,
    /// Numbers with a fraction, a sign or a currency, as money has them.
    amounts: usize,
    /// Numbers with a point or a comma.
    pub(super) fractions: usize,
    currencies: usize,
    /// Cells that begin like an IBAN.
    accounts: usize,
    pub(super) total_bytes: usize,
    /// The different values, up to one more than [`VALUES_MAX`].
    values: Vec<String>,
    has_long_value: bool,
    first_ambiguous_date: Option<String>,
    first_ambiguous_number: Option<String>,
    /// Hashes of the cells. They are kept only if the title suggests a unique identifier.
    distinct: Option<HashSet<u64>>,
}

impl CellStats {
    /// Whether `count` is at least nine tenths of the filled cells. It is false for an empty
    /// column.
    const fn is_nearly_all(&self, count: usize) -> bool {
        self.filled > 0 && count * 10 >= self.filled * 9
    }

    const fn is_at_least_half(&self, count: usize) -> bool {
        self.filled > 0 && count * 2 >= self.filled
    }

    /// Whether at least half of the filled cells can be parsed as this type.
    pub(super) const fn fits_type(&self, value_type: Type) -> bool {
        match value_type {
            Type::Decimal => self.is_at_least_half(self.numbers),
            Type::Date => self.is_at_least_half(self.dates + self.compact_dates),
            _ => self.filled > 0,
        }
    }

    pub(super) const fn are_dates(&self) -> bool {
        self.is_nearly_all(self.dates)
    }

    pub(super) const fn are_numbers(&self) -> bool {
        self.is_nearly_all(self.numbers)
    }

    /// Whether most cells are numbers, and not dates such as `20260314`.
    pub(super) const fn are_mostly_numbers(&self) -> bool {
        self.fits_type(Type::Decimal) && !self.are_dates()
    }

    /// Whether at least half of the filled cells are numbers, and at least one has more than
    /// digits, such as a fraction, a sign or a currency.
    pub(super) const fn may_be_money(&self) -> bool {
        self.amounts > 0 && self.fits_type(Type::Decimal)
    }

    pub(super) const fn are_currencies(&self) -> bool {
        self.filled > 0 && self.currencies == self.filled
    }

    /// Whether at least half of the filled cells begin like an IBAN.
    pub(super) const fn are_accounts(&self) -> bool {
        self.is_at_least_half(self.accounts)
    }

    pub(super) const fn are_texts(&self) -> bool {
        self.filled > 0 && !self.are_dates() && !self.are_numbers() && !self.are_currencies()
    }

    /// The distinct values if they are few and short, or else an empty list.
    pub(super) fn distinct_values(&self) -> &[String] {
        if self.values.len() > VALUES_MAX || self.has_long_value {
            &[]
        } else {
            &self.values
        }
    }

    /// Whether three rows or more all have the same value.
    pub(super) fn is_constant(&self) -> bool {
        self.filled > 2 && self.distinct_values().len() == 1
    }

    /// Adds a cell to the column's distinct values. Collecting stops once they are too many, or one
    /// is too long or has a control character.
    fn record_value(&mut self, cell: &str) {
        if cell.is_empty() || self.has_long_value || self.values.len() > VALUES_MAX {
            return;
        }
        self.has_long_value = cell.len() > VALUE_MAX_BYTES || cell.contains(char::is_control);
        if !self.has_long_value && self.values.iter().all(|value| value != cell) {
            self.values.push(cell.to_owned());
        }
    }
}

impl Column {
    /// Starts a column with this title, and without statistics or a field.
    fn new(title: &str) -> Self {
        let plain = plain_title(title);
        let (bare, measure) = split_title_measure(title, &plain);
        let distinct = WORDS.columns.identifier.contains(&plain).then(HashSet::new);
        let seen = CellStats {
            distinct,
            ..CellStats::default()
        };
        Self {
            title: title.trim().to_owned(),
            plain_title: plain,
            bare_title: bare,
            measure,
            stats: seen,
            ..Self::default()
        }
    }

    /// Adds a cell to the statistics, and learns the column's formats from it.
    fn observe(&mut self, cell: &str) {
        let stats = &mut self.stats;
        stats.record_value(cell.trim());
        if WORDS.cells.is_placeholder(cell) {
            stats.blank += 1;
            return;
        }

        stats.filled += 1;
        stats.total_bytes += cell.len();
        if let Some(distinct) = &mut stats.distinct {
            let mut hasher = DefaultHasher::new();
            cell.trim().hash(&mut hasher);
            distinct.insert(hasher.finish());
        }

        let (day, _) = strip_time(cell);
        if is_date(day) {
            stats.dates += 1;
            self.date_order.observe(day);
            if stats.first_ambiguous_date.is_none() && DateFormat::default().is_ambiguous(day) {
                stats.first_ambiguous_date = Some(day.to_owned());
            }
        }

        stats.compact_dates += usize::from(is_compact_date(day));
        if self.number_format.observe(cell) {
            stats.fractions += usize::from(cell.contains(['.', ',']));
            stats.numbers += 1;
            stats.amounts += usize::from(!cell.trim().bytes().all(|byte| byte.is_ascii_digit()));
            if stats.first_ambiguous_number.is_none() && NumberFormat::default().is_ambiguous(cell)
            {
                stats.first_ambiguous_number = Some(cell.trim().to_owned());
            }
        } else {
            let is_iban = |head: &[u8]| {
                head[..2].iter().all(u8::is_ascii_uppercase)
                    && head[2..].iter().all(u8::is_ascii_digit)
            };
            // The shortest IBAN has 15 characters.
            stats.accounts += usize::from(cell.len() > 14 && is_iban(&cell.as_bytes()[..4]));
            stats.currencies += usize::from(parse_measure(cell.trim()).is_some_and(is_currency));
        }
    }

    const fn is_unassigned(&self) -> bool {
        self.field.is_none()
    }

    /// Whether the column's normalised title is `name`, with or without the currency or unit that
    /// it mentions.
    fn has_title(&self, name: &str) -> bool {
        self.plain_title == name
            || self.bare_title == name
            || split_measure_suffix(&self.plain_title).0 == name
    }

    /// Assigns the column to a field of the schema, which also gives its cells their type.
    fn assign_field(&mut self, field: &Field) {
        self.field = Some(field.name.clone());
        self.is_amount = field.name.as_str() == "amount";
        self.value_type = Some(field.value_type);
        self.century = field.century;
    }

    pub(super) fn title_has_word(&self, words: &HashSet<String>) -> bool {
        self.plain_title.split('_').any(|word| words.contains(word))
    }

    /// Whether most cells are numbers, and the title does not say that they are miles or the like.
    pub(super) fn may_hold_amounts(&self) -> bool {
        self.stats.are_mostly_numbers()
            && (self.measure.is_some_and(is_currency)
                || !self.title_has_word(&WORDS.columns.quantity))
    }

    /// Whether its title says that fees are already deducted.
    pub(super) fn is_net(&self) -> bool {
        self.title_has_word(&WORDS.columns.net)
    }

    /// Whether its title marks a direction column, for example by naming both directions as
    /// `Af Bij` does.
    pub(super) fn is_direction(&self) -> bool {
        let names_direction = |direction| {
            self.plain_title
                .split('_')
                .any(|word| Direction::from_column_value(word) == Some(direction))
        };
        names_direction(Direction::Out) && names_direction(Direction::In)
            || self.title_has_word(&WORDS.columns.direction)
    }

    /// Parses the date in a cell, by the map's pattern or else by the column's order of day and
    /// month. A year of two digits needs `century`, such as 20.
    pub(super) fn parse_date(&self, cell: &str, century: Option<u8>) -> Option<Date> {
        let by_format = self
            .date_pattern
            .as_ref()
            .and_then(|format| parse_with_pattern(format, cell));
        let day = by_format.or_else(|| self.date_order.parse_date(strip_time(cell).0, century));
        // Only a payment's own date has a century, and is known to be recent.
        if day.is_none() && self.century.is_some() {
            return parse_serial_date(cell);
        }
        day
    }

    /// Guesses the order of day, month and year in this column, which is at `index` in the rows of
    /// `sample`. Returns `None` if the cells decide the order, so that no guess is needed.
    fn guess_day_order(&self, sample: &[StringRecord], index: usize) -> Option<DayOrder> {
        let cells: Vec<_> = sample
            .iter()
            .filter_map(|row| row.get(index))
            .map(|cell| strip_time(cell).0)
            .collect();
        if may_begin_with_year(cells.iter().copied()) {
            return Some(DayOrder::Ymd);
        }

        let is_ambiguous = |cell: &&str| self.date_order.is_ambiguous(cell);
        let ambiguous: Vec<_> = cells.iter().copied().filter(is_ambiguous).collect();
        let filled = cells.iter().filter(|cell| !cell.is_empty()).count();
        let first_stays_ambiguous = self
            .stats
            .first_ambiguous_date
            .as_deref()
            .filter(is_ambiguous)
            .is_some();
        if !first_stays_ambiguous && ambiguous.len() * 2 <= filled {
            return None;
        }

        // The dates of a statement lie close together, so prefer the order that gives fewer months.
        let day_first = count_months(&ambiguous, DateFormat::DAY_FIRST);
        let month_first = count_months(&ambiguous, DateFormat::MONTH_FIRST);
        Some(match (day_first, month_first) {
            (None, Some(_)) => DayOrder::Mdy,
            (Some(day_first), Some(month_first)) if month_first + 1 < day_first => DayOrder::Mdy,
            _ => DayOrder::Dmy,
        })
    }
}

/// The number of different months among these dates, or `None` if one is invalid in this format.
fn count_months(cells: &[&str], format: DateFormat) -> Option<usize> {
    let mut months = HashSet::new();
    for cell in cells {
        let day = format.parse_date(cell, Some(20))?;
        months.insert(day.to_string()[..7].to_owned());
    }
    Some(months.len())
}

/// Describes how the first date in the column at `index` is written: its separators, and whether
/// each part is longer than three characters. `14.03.2026` gives `false.false.true`. The text
/// serves only as input to a digest.
fn date_layout(sample: &[StringRecord], index: usize) -> String {
    let is_separator = |letter: char| !letter.is_alphanumeric();
    let first_date = sample
        .iter()
        .filter_map(|row| row.get(index))
        .find(|cell| is_date(strip_time(cell).0))
        .unwrap_or_default();

    let mut layout = String::new();
    for part in first_date.trim().split_inclusive(is_separator) {
        let digits = part.trim_end_matches(is_separator);
        let is_long = digits.len() > 3;
        layout += &is_long.to_string();
        layout += &part[digits.len()..];
    }
    layout
}
/// A field's own name, and then its aliases.
fn names_of_field(field: &Field) -> impl Iterator<Item = &str> {
    std::iter::once(field.name.as_str()).chain(field.also.iter().map(String::as_str))
}

fn find_field<'s>(schema: &'s Schema, field: &str) -> Option<&'s Field> {
    schema
        .fields
        .iter()
        .find(|candidate| candidate.name.as_str() == field)
}

/// The columns of a table, from left to right.
pub(super) struct Columns(Vec<Column>);

impl Deref for Columns {
    type Target = [Column];

    fn deref(&self) -> &[Column] {
        &self.0
    }
}

impl DerefMut for Columns {
    fn deref_mut(&mut self) -> &mut [Column] {
        &mut self.0
    }
}

impl Columns {
    pub(super) fn new(titles: &StringRecord, width: usize) -> Self {
        Self(
            (0..width)
                .map(|index| Column::new(titles.get(index).unwrap_or_default()))
                .collect(),
        )
    }

    /// Adds a row to the statistics of each column.
    pub(super) fn observe(&mut self, cells: &StringRecord) {
        for (column, cell) in self.iter_mut().zip(cells) {
            column.observe(cell);
        }
    }

    /// Drops trailing columns that have neither a title nor content.
    pub(super) fn drop_empty(&mut self) {
        let used = |column: &Column| !column.plain_title.is_empty() || column.stats.filled > 0;
        self.0
            .truncate(self.iter().rposition(used).map_or(0, |last| last + 1));
    }

    pub(super) fn have_titles(&self) -> bool {
        self.iter().any(|column| !column.plain_title.is_empty())
    }

    /// A digest of each column's type and format. It identifies a table that has no titles.
    pub(super) fn layout_digest(&self, separator: char, sample: &[StringRecord]) -> String {
        let forms = self
            .iter()
            .enumerate()
            .map(|(index, column)| match &column.stats {
                stats if stats.filled == 0 => String::new(),
                stats if stats.are_dates() => date_layout(sample, index),
                stats if stats.are_numbers() => {
                    format!("{:?}", column.number_format.decimal_separator())
                }
                _ => "text".to_owned(),
            });
        Digest::from_parts(forms.chain([separator.to_string()])).short_hex()
    }

    /// Whether there is a column of dates and another of amounts. Columns whose titles name a field
    /// of `schema` are ignored.
    pub(super) fn may_be_payments(&self, schema: Option<&Schema>) -> bool {
        let is_explained = |column: &Column| {
            let mut known = schema
                .iter()
                .flat_map(|schema| &schema.fields)
                .flat_map(names_of_field);
            known.any(|name| column.has_title(name))
        };
        let others = || {
            self.iter()
                .enumerate()
                .filter(|(_, column)| !is_explained(column))
        };
        let mut days = others().filter(|(_, column)| column.stats.fits_type(Type::Date));
        days.any(|(day, _)| {
            others().any(|(index, column)| index != day && column.may_hold_amounts())
        })
    }

    /// The index of the column that is assigned to this field.
    pub(super) fn index_of(&self, field: &str) -> Option<usize> {
        self.iter().position(|column| {
            column
                .field
                .as_ref()
                .is_some_and(|name| name.as_str() == field)
        })
    }

    pub(super) fn index_of_title(&self, title: &str) -> Option<usize> {
        let plain = plain_title(title);
        self.iter().position(|column| column.plain_title == plain)
    }

    /// The index of the column that a map names. Fails if the table has no such column.
    pub(super) fn resolve(&self, column: &table::Column) -> Result<usize, ImportError> {
        let (found, name) = match column {
            table::Column::Title(title) => (self.index_of_title(title), title.clone()),
            table::Column::Position(position) => (
                position.checked_sub(1).filter(|index| *index < self.len()),
                position.to_string(),
            ),
        };
        found.ok_or(ImportError::NoColumn { column: name })
    }

    /// The index of a column that has no field yet and is titled with one of `names`. An earlier
    /// name wins.
    pub(super) fn find_unassigned(&self, names: &[String]) -> Option<usize> {
        let free = |name: &String| {
            self.iter()
                .position(|column| column.is_unassigned() && column.has_title(name))
        };
        names.iter().find_map(free)
    }

    /// Assigns the fields that the user's map names to their columns. Fails if the table lacks such
    /// a column.
    pub(super) fn apply_map(
        &mut self,
        map: &TableMap,
        schema: Option<&Schema>,
    ) -> Result<(), ImportError> {
        // These keys of a map give a column a role, such as identifying the row, and not a field.
        let is_field = |name: &str| match name {
            ID_FIELD | "debit" | "credit" => false,
            "direction" => !schema.is_some_and(is_payment_schema),
            _ => map.has_column(name),
        };
        for (name, column) in map
            .columns
            .iter()
            .filter(|(name, _)| is_field(name.as_str()))
        {
            let index = self.resolve(column)?;
            match schema.and_then(|schema| schema.field(name)) {
                Some(field) => self[index].assign_field(field),
                None => self[index].field = Some(name.clone()),
            }
        }
        Ok(())
    }

    /// Assigns the schema's fields to columns by title and content. Of two equal titles, the first
    /// wins.
    pub(super) fn assign_by_titles(&mut self, schema: &Schema, map: &TableMap) {
        // An empty column gets a field only if no column with content matches it.
        for wants_content in [true, false] {
            for field in &schema.fields {
                if self.index_of(field.name.as_str()).is_some()
                    || map.column(field.name.as_str()).is_some()
                {
                    continue;
                }

                let fits = |column: &Column| {
                    if !wants_content {
                        return column.stats.filled == 0;
                    }
                    // Some banks put the counterparty's account under this title, and its name
                    // under another.
                    let is_account =
                        field.name.as_str() == "counterparty" && column.stats.are_accounts();
                    !is_account && column.stats.fits_type(field.value_type)
                };

                let find_column = |name: &str| {
                    self.iter().position(|column| {
                        column.is_unassigned() && column.has_title(name) && fits(column)
                    })
                };
                if let Some(index) = names_of_field(field).find_map(find_column) {
                    self[index].assign_field(field);
                }
            }
        }
    }

    /// Whether a column is assigned to one of the fields that date a record.
    pub(super) fn have_date_field(&self) -> bool {
        DATE_FIELDS
            .iter()
            .any(|field| self.index_of(field).is_some())
    }

    /// Assigns `field` of the schema to the only unassigned column whose statistics qualify.
    /// Returns false if there is no such column or several, or if the schema lacks the field.
    pub(super) fn assign_if_unique(
        &mut self,
        schema: &Schema,
        field: &str,
        qualifies: impl Fn(&CellStats) -> bool,
    ) -> bool {
        let Some(field) = find_field(schema, field) else {
            return false;
        };

        let is_candidate =
            |column: &&mut Column| column.is_unassigned() && qualifies(&column.stats);
        let mut found = self.iter_mut().filter(is_candidate);
        let Some(column) = found.next() else {
            return false;
        };
        if found.next().is_some() {
            return false;
        }

        column.assign_field(field);
        true
    }

    /// Assigns `field` of the schema to the column at `index`. Does nothing if the field already
    /// has a column, or the column already has a field.
    pub(super) fn assign(&mut self, index: usize, schema: &Schema, field: &str) {
        if let Some(definition) = find_field(schema, field)
            && self.index_of(field).is_none()
            && self[index].is_unassigned()
        {
            self[index].assign_field(definition);
        }
    }

    /// The index of an unassigned column that is titled with the name or an alias of `field`,
    /// whatever its cells are.
    pub(super) fn find_by_field_title(&self, schema: &Schema, field: &str) -> Option<usize> {
        let titles: Vec<_> = names_of_field(find_field(schema, field)?)
            .map(str::to_owned)
            .collect();
        self.find_unassigned(&titles)
    }

    /// Names the remaining columns after their titles. A second column for a field gets that
    /// field's type.
    pub(super) fn assign_remaining(&mut self, schema: Option<&Schema>, map: &TableMap) {
        let mut taken: HashSet<String> = self
            .iter()
            .filter_map(|column| Some(column.field.as_ref()?.as_str().to_owned()))
            .collect();
        if schema.is_some_and(is_payment_schema) {
            // The name is reserved, because the amount may be computed from two columns.
            taken.insert("amount".to_owned());
            let absent = schema
                .iter()
                .flat_map(|schema| &schema.fields)
                .map(|field| field.name.as_str());
            taken.extend(
                absent
                    .filter(|field| map.column(field).is_some())
                    .map(str::to_owned),
            );
        }

        for column in self.iter_mut().filter(|column| column.is_unassigned()) {
            let base = match column.plain_title.as_str() {
                "" => UNNAMED,
                ID_FIELD => SOURCE_ID,
                plain => plain,
            };
            let text = (1..)
                .map(|number| numbered_name(base, number))
                .find(|text| taken.insert(text.clone()));
            let text = text.expect("numbers do not end");
            let fits = |field: &&Field| {
                names_of_field(field).any(|name| column.has_title(name))
                    && column.stats.fits_type(field.value_type)
            };
            let known_field = schema.and_then(|schema| schema.fields.iter().find(fits));

            let mut amount_titles = WORDS.columns.debit.iter().chain(&WORDS.columns.credit);
            let holds_amounts = schema.is_some()
                && amount_titles.any(|name| column.has_title(name))
                && column.stats.fits_type(Type::Decimal);
            column.value_type = match known_field {
                Some(field) => Some(field.value_type),
                None if holds_amounts => Some(Type::Decimal),
                None => None,
            };
            column.century = known_field.and_then(|field| field.century);
            column.field = Some(FieldName::parse(&text).expect("plain names are field names"));
        }
    }

    /// Decides each column's date and number format from the map, its own cells and the other
    /// columns. What stays ambiguous is guessed, written into the map and noted as unsure.
    pub(super) fn decide_formats(
        &mut self,
        map: &mut TableMap,
        sample: &[StringRecord],
        unsure: &mut BTreeSet<Topic>,
    ) {
        let of_type = |value_type: Type| {
            self.iter()
                .filter(move |column| column.value_type == Some(value_type))
        };
        let all_days = of_type(Type::Date).fold(DateFormat::default(), |all, column| {
            all.merge(column.date_order)
        });
        let all_numbers = of_type(Type::Decimal).fold(NumberFormat::default(), |all, column| {
            all.merge(column.number_format)
        });

        for (index, column) in self.iter_mut().enumerate() {
            column.date_order = column.date_order.or(all_days);
            column.number_format = column.number_format.or(all_numbers);
            if column.value_type == Some(Type::Date)
                && map.days.is_none()
                && map.date_format.is_none()
            {
                map.days = column.guess_day_order(sample, index);
                if map.days.is_some() {
                    unsure.insert(Topic::Days);
                }
            }

            let unclear = column
                .stats
                .first_ambiguous_number
                .as_ref()
                .filter(|cell| column.number_format.is_ambiguous(cell));
            if let Some(cell) = unclear
                && column.is_amount
                && map.decimal.is_none()
            {
                // Few currencies have three decimals, so the mark more likely separates thousands.
                map.decimal = Some(if cell.contains('.') {
                    Point::Comma
                } else {
                    Point::Dot
                });
                unsure.insert(Topic::Decimal);
            }
        }

        for column in &mut self.0 {
            column.date_order = column.date_order.or_answer(mapped_day_order(map));
            column.number_format = mapped_number_format(map).unwrap_or(column.number_format);
            column.date_pattern.clone_from(&map.date_format);
        }
    }

    /// The index of the column that identifies each row, if there is one. It has the title of an
    /// identifier, and no value twice.
    pub(super) fn find_identifier(&self) -> Option<usize> {
        let find_unique = |name: &String| {
            self.iter().position(|column| {
                let distinct = column.stats.distinct.as_ref().map_or(0, HashSet::len);
                column.plain_title == *name && distinct > 0 && distinct == column.stats.filled
            })
        };
        WORDS.columns.identifier.iter().find_map(find_unique)
    }

    /// The column with the most text, apart from dates and numbers.
    pub(super) fn find_longest_text(&self) -> Option<usize> {
        let texts = self
            .iter()
            .enumerate()
            .filter(|(_, column)| !column.stats.are_dates() && !column.stats.are_numbers());
        texts
            .max_by_key(|(_, column)| column.stats.total_bytes)
            .map(|(index, _)| index)
            .filter(|index| self[*index].stats.total_bytes > 0)
    }
}
