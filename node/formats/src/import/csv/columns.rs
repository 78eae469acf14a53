//! Classifies the columns of a table, and assigns a field to each.
//!
//! A title counts only if the cells match its type, since `Valuta` is a date in one country and a
//! currency in another. If several columns match a field, the order of the schema's aliases
//! decides. Their position never does, since the next export may change it.

use std::{
    collections::{BTreeSet, HashSet},
    hash::{DefaultHasher, Hash, Hasher},
    ops::{Deref, DerefMut},
};

use allod_protocol::model::{
    path::{FieldName, ID_FIELD},
    schema::{Field, Schema},
    value::{Date, Type},
};
use csv::StringRecord;

use super::{
    super::{
        ImportError,
        cell_parsing::{
            Days, Numbers, by_format, counted_day, is_compact_day, is_day, may_begin_with_year,
            without_hour,
        },
        digest::Digest,
        names::{SOURCE_ID, numbered},
        words::{WORDS, Way, is_currency, measure, measured, titled_measure},
    },
    map::{self, DayOrder, Point, TableMap, Topic, plain_title},
};

const UNNAMED: &str = "unnamed";

/// The most distinct values in a direction column, and the longest of them.
const VALUES_MAX: usize = 24;
const VALUE_MAX_BYTES: usize = 60;

/// The fields that can date a record, best first.
pub(super) const DAYS: [&str; 4] = ["date", "from", "at", "value_date"];

/// Whether this is the schema of payments.
pub(super) fn is_money(schema: &Schema) -> bool {
    schema.kind.as_str() == "transaction"
}

/// A column with its field and the format of its cells.
#[derive(Default)]
pub(super) struct Column {
    pub(super) title: String,
    /// The title in the form of a field name.
    pub(super) plain: String,
    /// The plain title without the currency that it names.
    pub(super) bare: String,
    /// The currency or unit that its title names.
    pub(super) measure: Option<&'static str>,
    /// The field that the column is assigned to.
    pub(super) name: Option<FieldName>,
    pub(super) value_type: Option<Type>,
    pub(super) century: Option<u8>,
    pub(super) numbers: Numbers,
    pub(super) days: Days,
    date_format: Option<String>,
    /// Whether the column holds the amount, which must not be ambiguous.
    pub(super) is_amount: bool,
    pub(super) seen: Seen,
}

/// How many cells of a column there are of each sort.
#[derive(Default)]
pub(super) struct Seen {
    pub(super) filled: usize,
    pub(super) blank: usize,
    days: usize,
    /// Numbers such as `260314`, which are dates only if the title or the user says so.
    compact_days: usize,
    numbers: usize,
    /// Numbers with a fraction, a sign or a currency, as money has them.
    amounts: usize,
    /// Numbers with a point or a comma.
    pub(super) fractions: usize,
    currencies: usize,
    /// Cells that begin like an IBAN.
    accounts: usize,
    pub(super) letters: usize,
    /// The different values, up to one more than [`VALUES_MAX`].
    values: Vec<String>,
    has_long_value: bool,
    unclear_day: Option<String>,
    unclear_number: Option<String>,
    /// Hashes of the cells. They are kept only if the title suggests a unique identifier.
    distinct: Option<HashSet<u64>>,
}

impl Seen {
    const fn are_all(&self, count: usize) -> bool {
        self.filled > 0 && count * 10 >= self.filled * 9
    }

    const fn are_mostly(&self, count: usize) -> bool {
        self.filled > 0 && count * 2 >= self.filled
    }

    /// Whether at least half of the filled cells can be parsed as this type.
    pub(super) const fn fit(&self, value_type: Type) -> bool {
        match value_type {
            Type::Decimal => self.are_mostly(self.numbers),
            Type::Date => self.are_mostly(self.days + self.compact_days),
            _ => self.filled > 0,
        }
    }

    pub(super) const fn are_days(&self) -> bool {
        self.are_all(self.days)
    }

    pub(super) const fn are_numbers(&self) -> bool {
        self.are_all(self.numbers)
    }

    /// Whether most cells are numbers, and not dates such as `20260314`.
    pub(super) const fn are_figures(&self) -> bool {
        self.fit(Type::Decimal) && !self.are_days()
    }

    pub(super) const fn may_be_money(&self) -> bool {
        self.amounts > 0 && self.fit(Type::Decimal)
    }

    pub(super) const fn are_currencies(&self) -> bool {
        self.filled > 0 && self.currencies == self.filled
    }

    pub(super) const fn are_accounts(&self) -> bool {
        self.are_mostly(self.accounts)
    }

    pub(super) const fn are_texts(&self) -> bool {
        self.filled > 0 && !self.are_days() && !self.are_numbers() && !self.are_currencies()
    }

    /// The distinct values if they are few and short, or else an empty list.
    pub(super) fn values(&self) -> &[String] {
        if self.values.len() > VALUES_MAX || self.has_long_value {
            &[]
        } else {
            &self.values
        }
    }

    /// Whether three rows or more all have the same value.
    pub(super) fn is_constant(&self) -> bool {
        self.filled > 2 && self.values().len() == 1
    }

    fn note_value(&mut self, cell: &str) {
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
    fn new(title: &str) -> Self {
        let plain = plain_title(title);
        let (bare, measure) = titled_measure(title, &plain);
        let distinct = WORDS.columns.identifier.contains(&plain).then(HashSet::new);
        let seen = Seen {
            distinct,
            ..Seen::default()
        };
        Self {
            title: title.trim().to_owned(),
            plain,
            bare,
            measure,
            seen,
            ..Self::default()
        }
    }

    /// Adds a cell to the statistics, and learns the column's formats from it.
    fn observe(&mut self, cell: &str) {
        let stats = &mut self.seen;
        stats.note_value(cell.trim());
        if WORDS.cells.is_nothing(cell) {
            stats.blank += 1;
            return;
        }

        stats.filled += 1;
        stats.letters += cell.len();
        if let Some(distinct) = &mut stats.distinct {
            let mut hasher = DefaultHasher::new();
            cell.trim().hash(&mut hasher);
            distinct.insert(hasher.finish());
        }

        let (day, _) = without_hour(cell);
        if is_day(day) {
            stats.days += 1;
            self.days.observe(day);
            if stats.unclear_day.is_none() && Days::default().is_unclear(day) {
                stats.unclear_day = Some(day.to_owned());
            }
        }

        stats.compact_days += usize::from(is_compact_day(day));
        if self.numbers.observe(cell) {
            stats.fractions += usize::from(cell.contains(['.', ',']));
            stats.numbers += 1;
            stats.amounts += usize::from(!cell.trim().bytes().all(|byte| byte.is_ascii_digit()));
            if stats.unclear_number.is_none() && Numbers::default().is_unclear(cell) {
                stats.unclear_number = Some(cell.trim().to_owned());
            }
        } else {
            let is_iban = |head: &[u8]| {
                head[..2].iter().all(u8::is_ascii_uppercase)
                    && head[2..].iter().all(u8::is_ascii_digit)
            };
            stats.accounts += usize::from(cell.len() > 14 && is_iban(&cell.as_bytes()[..4]));
            stats.currencies += usize::from(measure(cell.trim()).is_some_and(is_currency));
        }
    }

    const fn is_free(&self) -> bool {
        self.name.is_none()
    }

    fn is_called(&self, name: &str) -> bool {
        self.plain == name || self.bare == name || measured(&self.plain).0 == name
    }

    fn become_field(&mut self, field: &Field) {
        self.name = Some(field.name.clone());
        self.is_amount = field.name.as_str() == "amount";
        self.value_type = Some(field.value_type);
        self.century = field.century;
    }

    pub(super) fn has_word(&self, words: &HashSet<String>) -> bool {
        self.plain.split('_').any(|word| words.contains(word))
    }

    /// Whether its title says that fees are already deducted.
    pub(super) fn is_net(&self) -> bool {
        self.has_word(&WORDS.columns.net)
    }

    /// Whether its title marks a direction column, for example by naming both directions as
    /// `Af Bij` does.
    pub(super) fn is_direction(&self) -> bool {
        let names_direction = |direction| {
            self.plain
                .split('_')
                .any(|word| Way::of_column(word) == Some(direction))
        };
        names_direction(Way::Out) && names_direction(Way::In)
            || self.has_word(&WORDS.columns.direction)
    }

    /// The day in a cell. A year of two digits needs a century.
    pub(super) fn date(&self, cell: &str, century: Option<u8>) -> Option<Date> {
        let by_format = self
            .date_format
            .as_ref()
            .and_then(|format| by_format(format, cell));
        let day = by_format.or_else(|| self.days.date(without_hour(cell).0, century));
        // Only a payment's own date has a century, and is known to be recent.
        if day.is_none() && self.century.is_some() {
            return counted_day(cell);
        }
        day
    }

    /// Guesses the order of a date's parts if the cells leave it open. `index` is this column's in
    /// `sample`.
    fn guess_day_order(&self, sample: &[StringRecord], index: usize) -> Option<DayOrder> {
        let cells: Vec<_> = sample
            .iter()
            .filter_map(|row| row.get(index))
            .map(|cell| without_hour(cell).0)
            .collect();
        if may_begin_with_year(cells.iter().copied()) {
            return Some(DayOrder::Ymd);
        }

        let is_ambiguous = |cell: &&str| self.days.is_unclear(cell);
        let ambiguous: Vec<_> = cells.iter().copied().filter(is_ambiguous).collect();
        let filled = cells.iter().filter(|cell| !cell.is_empty()).count();
        let first_stays_ambiguous = self
            .seen
            .unclear_day
            .as_deref()
            .filter(is_ambiguous)
            .is_some();
        if !first_stays_ambiguous && ambiguous.len() * 2 <= filled {
            return None;
        }

        // The dates of a statement lie close together, so prefer the order that gives fewer months.
        let day_first = count_months(&ambiguous, Days::DAY_FIRST);
        let month_first = count_months(&ambiguous, Days::MONTH_FIRST);
        Some(match (day_first, month_first) {
            (None, Some(_)) => DayOrder::Mdy,
            (Some(day_first), Some(month_first)) if month_first + 1 < day_first => DayOrder::Mdy,
            _ => DayOrder::Dmy,
        })
    }
}

/// The number of different months among these dates, or `None` if one is invalid in this format.
fn count_months(cells: &[&str], format: Days) -> Option<usize> {
    let mut months = HashSet::new();
    for cell in cells {
        let day = format.date(cell, Some(20))?;
        months.insert(day.to_string()[..7].to_owned());
    }
    Some(months.len())
}

/// Describes how the first date of a column is written: its separators, and which part is long.
fn date_layout(sample: &[StringRecord], index: usize) -> String {
    let is_separator = |letter: char| !letter.is_alphanumeric();
    let first_date = sample
        .iter()
        .filter_map(|row| row.get(index))
        .find(|cell| is_day(without_hour(cell).0))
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
fn names(field: &Field) -> impl Iterator<Item = &str> {
    std::iter::once(field.name.as_str()).chain(field.also.iter().map(String::as_str))
}

fn line<'s>(schema: &'s Schema, field: &str) -> Option<&'s Field> {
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
        let used = |column: &Column| !column.plain.is_empty() || column.seen.filled > 0;
        self.0
            .truncate(self.iter().rposition(used).map_or(0, |last| last + 1));
    }

    pub(super) fn have_titles(&self) -> bool {
        self.iter().any(|column| !column.plain.is_empty())
    }

    /// A digest of each column's type and format. It identifies a table that has no titles.
    pub(super) fn layout(&self, separator: char, sample: &[StringRecord]) -> String {
        let forms = self
            .iter()
            .enumerate()
            .map(|(index, column)| match &column.seen {
                stats if stats.filled == 0 => String::new(),
                stats if stats.are_days() => date_layout(sample, index),
                stats if stats.are_numbers() => format!("{:?}", column.numbers.point()),
                _ => "text".to_owned(),
            });
        Digest::of(forms.chain([separator.to_string()])).short()
    }

    /// Whether there is a column of days and another of numbers, apart from those that this schema
    /// explains.
    pub(super) fn may_be_payments(&self, schema: Option<&Schema>) -> bool {
        let is_explained = |column: &Column| {
            let mut known = schema
                .iter()
                .flat_map(|schema| &schema.fields)
                .flat_map(names);
            known.any(|name| column.is_called(name))
        };
        let others = || {
            self.iter()
                .enumerate()
                .filter(|(_, column)| !is_explained(column))
        };
        let mut days = others().filter(|(_, column)| column.seen.fit(Type::Date));
        days.any(|(day, _)| {
            others().any(|(index, column)| index != day && column.seen.are_figures())
        })
    }

    /// The index of the column that is assigned to this field.
    pub(super) fn of(&self, field: &str) -> Option<usize> {
        self.iter().position(|column| {
            column
                .name
                .as_ref()
                .is_some_and(|name| name.as_str() == field)
        })
    }

    pub(super) fn titled(&self, title: &str) -> Option<usize> {
        let plain = plain_title(title);
        self.iter().position(|column| column.plain == plain)
    }

    /// The index of the column that a map names. Fails if the table has no such column.
    pub(super) fn mapped(&self, column: &map::Column) -> Result<usize, ImportError> {
        let (found, name) = match column {
            map::Column::Title(title) => (self.titled(title), title.clone()),
            map::Column::Position(position) => (
                position.checked_sub(1).filter(|index| *index < self.len()),
                position.to_string(),
            ),
        };
        found.ok_or(ImportError::NoColumn { column: name })
    }

    /// The unassigned column that matches the earliest of these names.
    pub(super) fn named(&self, names: &[String]) -> Option<usize> {
        let free = |name: &String| {
            self.iter()
                .position(|column| column.is_free() && column.is_called(name))
        };
        names.iter().find_map(free)
    }

    /// Gives columns the fields that a person named for them.
    pub(super) fn follow(
        &mut self,
        map: &TableMap,
        schema: Option<&Schema>,
    ) -> Result<(), ImportError> {
        let is_field = |name: &str| match name {
            ID_FIELD | "debit" | "credit" => false,
            "direction" => !schema.is_some_and(is_money),
            _ => map.has_column(name),
        };
        for (name, column) in map
            .columns
            .iter()
            .filter(|(name, _)| is_field(name.as_str()))
        {
            let index = self.mapped(column)?;
            match schema.and_then(|schema| schema.field(name)) {
                Some(field) => self[index].become_field(field),
                None => self[index].name = Some(name.clone()),
            }
        }
        Ok(())
    }

    /// Assigns the schema's fields to columns by title and content. Of two equal titles, the first
    /// wins.
    pub(super) fn name_known(&mut self, schema: &Schema, map: &TableMap) {
        // An empty column gets a field only if no column with content matches it.
        for wants_content in [true, false] {
            for field in &schema.fields {
                if self.of(field.name.as_str()).is_some()
                    || map.column(field.name.as_str()).is_some()
                {
                    continue;
                }

                let fits = |column: &Column| {
                    if !wants_content {
                        return column.seen.filled == 0;
                    }
                    // Some banks put the counterparty's account under this title, and its name
                    // under another.
                    let is_account =
                        field.name.as_str() == "counterparty" && column.seen.are_accounts();
                    !is_account && column.seen.fit(field.value_type)
                };

                let find_column = |name: &str| {
                    self.iter().position(|column| {
                        column.is_free() && column.is_called(name) && fits(column)
                    })
                };
                if let Some(index) = names(field).find_map(find_column) {
                    self[index].become_field(field);
                }
            }
        }
    }

    /// Whether a column is assigned to one of the fields that date a record.
    pub(super) fn have_days(&self) -> bool {
        DAYS.iter().any(|field| self.of(field).is_some())
    }

    /// Assigns the field if exactly one unassigned column qualifies. Returns whether it did.
    pub(super) fn infer(
        &mut self,
        schema: &Schema,
        field: &str,
        qualifies: impl Fn(&Seen) -> bool,
    ) -> bool {
        let Some(field) = line(schema, field) else {
            return false;
        };

        let is_candidate = |column: &&mut Column| column.is_free() && qualifies(&column.seen);
        let mut found = self.iter_mut().filter(is_candidate);
        let Some(column) = found.next() else {
            return false;
        };
        if found.next().is_some() {
            return false;
        }

        column.become_field(field);
        true
    }

    /// Makes a column this field, unless one of the two is taken.
    pub(super) fn assign(&mut self, index: usize, schema: &Schema, field: &str) {
        if let Some(definition) = line(schema, field)
            && self.of(field).is_none()
            && self[index].is_free()
        {
            self[index].become_field(definition);
        }
    }

    /// The unassigned column with a title of this field, whatever its cells are.
    pub(super) fn titled_as(&self, schema: &Schema, field: &str) -> Option<usize> {
        let titles: Vec<_> = names(line(schema, field)?).map(str::to_owned).collect();
        self.named(&titles)
    }

    /// Names the remaining columns after their titles. A second column for a field gets that
    /// field's type.
    pub(super) fn name_rest(&mut self, schema: Option<&Schema>, map: &TableMap) {
        let mut taken: HashSet<String> = self
            .iter()
            .filter_map(|column| Some(column.name.as_ref()?.as_str().to_owned()))
            .collect();
        if schema.is_some_and(is_money) {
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

        for column in self.iter_mut().filter(|column| column.is_free()) {
            let base = match column.plain.as_str() {
                "" => UNNAMED,
                ID_FIELD => SOURCE_ID,
                plain => plain,
            };
            let text = (1..)
                .map(|number| numbered(base, number))
                .find(|text| taken.insert(text.clone()));
            let text = text.expect("numbers do not end");
            let fits = |field: &&Field| {
                names(field).any(|name| column.is_called(name)) && column.seen.fit(field.value_type)
            };
            let known_field = schema.and_then(|schema| schema.fields.iter().find(fits));

            let mut amount_titles = WORDS.columns.debit.iter().chain(&WORDS.columns.credit);
            let holds_amounts = schema.is_some()
                && amount_titles.any(|name| column.is_called(name))
                && column.seen.fit(Type::Decimal);
            column.value_type = match known_field {
                Some(field) => Some(field.value_type),
                None if holds_amounts => Some(Type::Decimal),
                None => None,
            };
            column.century = known_field.and_then(|field| field.century);
            column.name = Some(FieldName::parse(&text).expect("plain names are field names"));
        }
    }

    /// Decides each column's date and number format from the map, its own cells and the other
    /// columns. What stays ambiguous is guessed, written into the map and noted as unsure.
    pub(super) fn agree(
        &mut self,
        map: &mut TableMap,
        sample: &[StringRecord],
        unsure: &mut BTreeSet<Topic>,
    ) {
        let of_type = |value_type: Type| {
            self.iter()
                .filter(move |column| column.value_type == Some(value_type))
        };
        let all_days =
            of_type(Type::Date).fold(Days::default(), |all, column| all.and(column.days));
        let all_numbers =
            of_type(Type::Decimal).fold(Numbers::default(), |all, column| all.and(column.numbers));

        for (index, column) in self.iter_mut().enumerate() {
            column.days = column.days.or(all_days);
            column.numbers = column.numbers.or(all_numbers);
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
                .seen
                .unclear_number
                .as_ref()
                .filter(|cell| column.numbers.is_unclear(cell));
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
            column.days = column.days.or_said(map.day_order());
            column.numbers = map.point().unwrap_or(column.numbers);
            column.date_format.clone_from(&map.date_format);
        }
    }

    /// The column of unique row identifiers, if there is one.
    pub(super) fn identifier(&self) -> Option<usize> {
        let find_unique = |name: &String| {
            self.iter().position(|column| {
                let distinct = column.seen.distinct.as_ref().map_or(0, HashSet::len);
                column.plain == *name && distinct > 0 && distinct == column.seen.filled
            })
        };
        WORDS.columns.identifier.iter().find_map(find_unique)
    }

    /// The column with the most text, apart from dates and numbers.
    pub(super) fn longest_text(&self) -> Option<usize> {
        let texts = self
            .iter()
            .enumerate()
            .filter(|(_, column)| !column.seen.are_days() && !column.seen.are_numbers());
        texts
            .max_by_key(|(_, column)| column.seen.letters)
            .map(|(index, _)| index)
            .filter(|index| self[*index].seen.letters > 0)
    }
}
