//! Classifies the columns of a table, and assigns a field to each.
//!
//! A title counts only if the cells match its type, since `Valuta` is a date in one country and a
//! currency in another. If several columns match a field, the order of the schema's aliases
//! decides. Their position never does, since the next export may change it.

use std::{
    collections::{BTreeSet, HashSet},
    hash::{DefaultHasher, Hash, Hasher},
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
    header::is_money,
    map::{self, DayOrder, Point, TableMap, Topic, plain_title},
};

const UNNAMED: &str = "unnamed";

/// The most distinct values in a direction column, and the longest of them.
const VALUES_MAX: usize = 24;
const VALUE_MAX_BYTES: usize = 60;

/// The fields that can date a record, best first.
pub(super) const DAYS: [&str; 4] = ["date", "from", "at", "value_date"];

/// A column with its field and the format of its cells.
#[derive(Default)]
pub(super) struct Column {
    pub(super) title: String,
    pub(super) plain: String,
    /// The plain title without the currency that it names.
    pub(super) bare: String,
    /// The currency or unit that its title names.
    pub(super) measure: Option<&'static str>,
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
    const fn are_all(&self, some: usize) -> bool {
        self.filled > 0 && some * 10 >= self.filled * 9
    }

    const fn are_mostly(&self, some: usize) -> bool {
        self.filled > 0 && some * 2 >= self.filled
    }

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

    fn observe(&mut self, cell: &str) {
        let seen = &mut self.seen;
        seen.note_value(cell.trim());
        if WORDS.cells.is_nothing(cell) {
            seen.blank += 1;
            return;
        }

        seen.filled += 1;
        seen.letters += cell.len();
        if let Some(distinct) = &mut seen.distinct {
            let mut hasher = DefaultHasher::new();
            cell.trim().hash(&mut hasher);
            distinct.insert(hasher.finish());
        }

        let (day, _) = without_hour(cell);
        if is_day(day) {
            seen.days += 1;
            self.days.observe(day);
            if seen.unclear_day.is_none() && Days::default().is_unclear(day) {
                seen.unclear_day = Some(day.to_owned());
            }
        }

        seen.compact_days += usize::from(is_compact_day(day));
        if self.numbers.observe(cell) {
            seen.fractions += usize::from(cell.contains(['.', ',']));
            seen.numbers += 1;
            seen.amounts += usize::from(!cell.trim().bytes().all(|byte| byte.is_ascii_digit()));
            if seen.unclear_number.is_none() && Numbers::default().is_unclear(cell) {
                seen.unclear_number = Some(cell.trim().to_owned());
            }
        } else {
            let is_iban = |head: &[u8]| {
                head[..2].iter().all(u8::is_ascii_uppercase)
                    && head[2..].iter().all(u8::is_ascii_digit)
            };
            seen.accounts += usize::from(cell.len() > 14 && is_iban(&cell.as_bytes()[..4]));
            seen.currencies += usize::from(measure(cell.trim()).is_some_and(is_currency));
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
        let has = |way| {
            self.plain
                .split('_')
                .any(|word| Way::of_column(word) == Some(way))
        };
        has(Way::Out) && has(Way::In) || self.has_word(&WORDS.columns.direction)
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
}

/// A field's own name, and then its aliases.
fn names(field: &Field) -> impl Iterator<Item = &str> {
    std::iter::once(field.name.as_str()).chain(field.also.iter().map(String::as_str))
}

fn line<'s>(schema: &'s Schema, field: &str) -> Option<&'s Field> {
    schema
        .fields
        .iter()
        .find(|line| line.name.as_str() == field)
}

pub(super) struct Columns(pub(super) Vec<Column>);

impl Columns {
    pub(super) fn new(titles: &StringRecord, width: usize) -> Self {
        Self(
            (0..width)
                .map(|index| Column::new(titles.get(index).unwrap_or_default()))
                .collect(),
        )
    }

    pub(super) fn observe(&mut self, cells: &StringRecord) {
        self.0
            .iter_mut()
            .zip(cells)
            .for_each(|(column, cell)| column.observe(cell));
    }

    /// Drops trailing columns that have neither a title nor content.
    pub(super) fn drop_empty(&mut self) {
        let used = |column: &Column| !column.plain.is_empty() || column.seen.filled > 0;
        self.0
            .truncate(self.0.iter().rposition(used).map_or(0, |last| last + 1));
    }

    pub(super) fn have_titles(&self) -> bool {
        self.0.iter().any(|column| !column.plain.is_empty())
    }

    /// A digest of each column's type and format. It identifies a table that has no titles.
    pub(super) fn layout(&self, separator: char, sample: &[StringRecord]) -> String {
        let form = |(index, column): (usize, &Column)| match &column.seen {
            seen if seen.filled == 0 => String::new(),
            seen if seen.are_days() => {
                let day = sample
                    .iter()
                    .filter_map(|row| row.get(index))
                    .find(|cell| is_day(without_hour(cell).0));
                let parts = day
                    .unwrap_or_default()
                    .trim()
                    .split_inclusive(|letter: char| !letter.is_alphanumeric());
                let form = |part: &str| {
                    let digits = part.trim_end_matches(|letter: char| !letter.is_alphanumeric());
                    format!("{}{}", digits.len() > 3, &part[digits.len()..])
                };
                parts.map(form).collect()
            }
            seen if seen.are_numbers() => format!("{:?}", column.numbers.point()),
            _ => "text".to_owned(),
        };
        Digest::of(
            self.0
                .iter()
                .enumerate()
                .map(form)
                .chain([separator.to_string()]),
        )
        .short()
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
            self.0
                .iter()
                .enumerate()
                .filter(|(_, column)| !is_explained(column))
        };
        let mut days = others().filter(|(_, column)| column.seen.fit(Type::Date));
        days.any(|(day, _)| {
            others().any(|(index, column)| index != day && column.seen.are_figures())
        })
    }

    pub(super) fn of(&self, field: &str) -> Option<usize> {
        self.0.iter().position(|column| {
            column
                .name
                .as_ref()
                .is_some_and(|name| name.as_str() == field)
        })
    }

    pub(super) fn titled(&self, title: &str) -> Option<usize> {
        let plain = plain_title(title);
        self.0.iter().position(|column| column.plain == plain)
    }

    pub(super) fn mapped(&self, column: &map::Column) -> Result<usize, ImportError> {
        let (found, told) = match column {
            map::Column::Title(title) => (self.titled(title), title.clone()),
            map::Column::Position(place) => (
                place.checked_sub(1).filter(|index| *index < self.0.len()),
                place.to_string(),
            ),
        };
        found.ok_or(ImportError::NoColumn { column: told })
    }

    /// The unassigned column that matches the earliest of these names.
    pub(super) fn named(&self, names: &[String]) -> Option<usize> {
        let free = |name: &String| {
            self.0
                .iter()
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
            let at = self.mapped(column)?;
            match schema.and_then(|schema| schema.field(name)) {
                Some(field) => self.0[at].become_field(field),
                None => self.0[at].name = Some(name.clone()),
            }
        }
        Ok(())
    }

    /// Assigns the schema's fields to columns by title and content. Of two equal titles, the first
    /// wins.
    pub(super) fn name_known(&mut self, schema: &Schema, map: &TableMap) {
        for holds_something in [true, false] {
            for field in &schema.fields {
                if self.of(field.name.as_str()).is_some()
                    || map.column(field.name.as_str()).is_some()
                {
                    continue;
                }

                let fits = |column: &Column| match holds_something {
                    // Some banks put the counterparty's account under this title, and its name
                    // under another.
                    true if field.name.as_str() == "counterparty" && column.seen.are_accounts() => {
                        false
                    }
                    true => column.seen.fit(field.value_type),
                    false => column.seen.filled == 0,
                };

                let called = |name: &str| {
                    self.0.iter().position(|column| {
                        column.is_free() && column.is_called(name) && fits(column)
                    })
                };
                if let Some(at) = names(field).find_map(called) {
                    self.0[at].become_field(field);
                }
            }
        }
    }

    /// Whether each row has its day in some field.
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

        let free = |column: &&mut Column| column.is_free() && qualifies(&column.seen);
        let mut found = self.0.iter_mut().filter(free);
        let Some(one) = found.next() else {
            return false;
        };
        if found.next().is_some() {
            return false;
        }

        one.become_field(field);
        true
    }

    /// Makes a column this field, unless one of the two is taken.
    pub(super) fn assign(&mut self, index: usize, schema: &Schema, field: &str) {
        if let Some(line) = line(schema, field)
            && self.of(field).is_none()
            && self.0[index].is_free()
        {
            self.0[index].become_field(line);
        }
    }

    /// The unassigned column with a title of this field, whatever its cells are.
    pub(super) fn titled_as(&self, schema: &Schema, field: &str) -> Option<usize> {
        self.named(
            &names(line(schema, field)?)
                .map(str::to_owned)
                .collect::<Vec<_>>(),
        )
    }

    /// Names the remaining columns after their titles. A second column for a field gets that
    /// field's type.
    pub(super) fn name_rest(&mut self, schema: Option<&Schema>, map: &TableMap) {
        let mut taken: HashSet<String> = self
            .0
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

        for column in self.0.iter_mut().filter(|column| column.is_free()) {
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
            let line = schema.and_then(|schema| schema.fields.iter().find(fits));

            let is_money = WORDS
                .columns
                .debit
                .iter()
                .chain(&WORDS.columns.credit)
                .any(|name| column.is_called(name));
            let is_money = schema.is_some() && is_money && column.seen.fit(Type::Decimal);
            column.value_type = line
                .map(|field| field.value_type)
                .or(is_money.then_some(Type::Decimal));
            column.century = line.and_then(|field| field.century);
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
        let of_type = |wanted: Type| {
            self.0
                .iter()
                .filter(move |column| column.value_type == Some(wanted))
        };
        let all_days =
            of_type(Type::Date).fold(Days::default(), |all, column| all.and(column.days));
        let all_numbers =
            of_type(Type::Decimal).fold(Numbers::default(), |all, column| all.and(column.numbers));

        for (index, column) in self.0.iter_mut().enumerate() {
            column.days = column.days.or(all_days);
            column.numbers = column.numbers.or(all_numbers);
            if column.value_type == Some(Type::Date)
                && map.days.is_none()
                && map.date_format.is_none()
            {
                let cells = || {
                    sample
                        .iter()
                        .filter_map(|row| row.get(index))
                        .map(|cell| without_hour(cell).0)
                };
                let unclear = || cells().filter(|cell| column.days.is_unclear(cell));
                if may_begin_with_year(cells()) {
                    map.days = Some(DayOrder::Ymd);
                } else if column
                    .seen
                    .unclear_day
                    .as_ref()
                    .is_some_and(|cell| column.days.is_unclear(cell))
                    || unclear().count() * 2 > cells().filter(|cell| !cell.is_empty()).count()
                {
                    let reads = |day_first| {
                        unclear()
                            .all(|cell| Days::in_order(day_first).date(cell, Some(20)).is_some())
                    };

                    // The dates of a statement lie close together, so prefer the order that gives
                    // fewer months.
                    let months = |day_first| {
                        let days = unclear()
                            .filter_map(|cell| Days::in_order(day_first).date(cell, Some(20)));
                        days.map(|day| day.to_string()[..7].to_owned())
                            .collect::<HashSet<_>>()
                            .len()
                    };
                    let is_month_first =
                        reads(false) && (!reads(true) || months(false) + 1 < months(true));
                    map.days = Some(if is_month_first {
                        DayOrder::Mdy
                    } else {
                        DayOrder::Dmy
                    });
                }
                unsure.extend(map.days.map(|_| Topic::Days));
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
        let is_one = |name: &String| {
            self.0.iter().position(|column| {
                let distinct = column.seen.distinct.as_ref().map_or(0, HashSet::len);
                column.plain == *name && distinct > 0 && distinct == column.seen.filled
            })
        };
        WORDS.columns.identifier.iter().find_map(is_one)
    }

    pub(super) fn longest_text(&self) -> Option<usize> {
        let texts = self
            .0
            .iter()
            .enumerate()
            .filter(|(_, column)| !column.seen.are_days() && !column.seen.are_numbers());
        texts
            .max_by_key(|(_, column)| column.seen.letters)
            .map(|(index, _)| index)
            .filter(|at| self.0[*at].seen.letters > 0)
    }
}
