//! The columns of a table: what their cells look like, and which field each becomes.
//!
//! A title counts only if the cells match its type: `Valuta` is a date in one country and a currency in another. If several columns match a
//! field, the order of the schema's aliases decides. Their position never does, since the next export may change it.

use std::{
    collections::HashSet,
    hash::{DefaultHasher, Hash, Hasher},
};

use allod_protocol::{
    path::{FieldName, ID_FIELD},
    schema::{Field, Schema},
    value::Type,
};
use csv::StringRecord;

use super::{
    super::{
        ImportError,
        names::{SOURCE_ID, numbered},
        words::{WORDS, Way, is_currency, measure, measured},
        written::{Days, Numbers, is_day, without_hour},
    },
    header::is_money,
    map::{self, TableMap, plain_title},
};

/// The field name for a column without a title.
const UNNAMED: &str = "unnamed";

/// The fields that can date a record, best first.
pub(super) const DAYS: [&str; 4] = ["date", "from", "at", "value_date"];

/// A column: where its cells go, and how they are written.
#[derive(Default)]
pub(super) struct Column {
    pub(super) title: String,
    pub(super) plain: String,
    pub(super) name: Option<FieldName>,
    pub(super) value_type: Option<Type>,
    pub(super) century: Option<u8>,
    pub(super) numbers: Numbers,
    pub(super) days: Days,
    /// Whether the column holds the amount, which must not be ambiguous.
    pub(super) is_amount: bool,
    pub(super) seen: Seen,
}

/// Statistics about a column's cells.
#[derive(Default)]
pub(super) struct Seen {
    pub(super) filled: usize,
    pub(super) blank: usize,
    days: usize,
    numbers: usize,
    /// Numbers with a fraction, a sign or a currency, as money has them.
    amounts: usize,
    ways: usize,
    currencies: usize,
    letters: usize,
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

    const fn fit(&self, value_type: Type) -> bool {
        match value_type {
            Type::Decimal => self.are_mostly(self.numbers),
            Type::Date => self.are_mostly(self.days),
            _ => self.filled > 0,
        }
    }

    pub(super) const fn are_days(&self) -> bool {
        self.are_all(self.days)
    }

    pub(super) const fn are_numbers(&self) -> bool {
        self.are_all(self.numbers)
    }

    /// Whether every filled cell names a direction.
    pub(super) const fn are_ways(&self) -> bool {
        self.filled > 0 && self.ways == self.filled
    }
}

impl Column {
    fn new(title: &str) -> Self {
        let plain = plain_title(title);
        let distinct = WORDS.columns.identifier.contains(&plain).then(HashSet::new);
        Self { title: title.trim().to_owned(), plain, seen: Seen { distinct, ..Seen::default() }, ..Self::default() }
    }

    fn observe(&mut self, cell: &str) {
        let seen = &mut self.seen;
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
        if self.numbers.observe(cell) {
            seen.numbers += 1;
            seen.amounts += usize::from(!cell.bytes().all(|byte| byte.is_ascii_digit()));
            if seen.unclear_number.is_none() && Numbers::default().is_unclear(cell) {
                seen.unclear_number = Some(cell.trim().to_owned());
            }
        } else {
            seen.ways += usize::from(Way::of(cell).is_some());
            seen.currencies += usize::from(measure(cell.trim()).is_some_and(is_currency));
        }
    }

    const fn is_free(&self) -> bool {
        self.name.is_none()
    }

    fn is_called(&self, name: &str) -> bool {
        self.plain == name || measured(&self.plain).0 == name
    }

    fn become_field(&mut self, field: &Field) {
        self.name = Some(field.name.clone());
        self.is_amount = field.name.as_str() == "amount";
        self.value_type = Some(field.value_type);
        self.century = field.century;
    }

    /// The currency or unit that its title names.
    pub(super) fn measure(&self) -> Option<&'static str> {
        measured(&self.plain).1
    }
}

/// A field's own name, and then its aliases.
fn names(field: &Field) -> impl Iterator<Item = &str> {
    std::iter::once(field.name.as_str()).chain(field.also.iter().map(String::as_str))
}

fn line<'s>(schema: &'s Schema, field: &str) -> Option<&'s Field> {
    schema.fields.iter().find(|line| line.name.as_str() == field)
}

/// The columns of one table.
pub(super) struct Columns(pub(super) Vec<Column>);

impl Columns {
    pub(super) fn new(titles: &StringRecord, width: usize) -> Self {
        Self((0..width).map(|index| Column::new(titles.get(index).unwrap_or_default())).collect())
    }

    pub(super) fn observe(&mut self, cells: &StringRecord) {
        self.0.iter_mut().zip(cells).for_each(|(column, cell)| column.observe(cell));
    }

    /// Drops trailing columns that have neither a title nor content.
    pub(super) fn drop_empty(&mut self) {
        let used = |column: &Column| !column.plain.is_empty() || column.seen.filled > 0;
        self.0.truncate(self.0.iter().rposition(used).map_or(0, |last| last + 1));
    }

    /// The column of that field.
    pub(super) fn of(&self, field: &str) -> Option<usize> {
        self.0.iter().position(|column| column.name.as_ref().is_some_and(|name| name.as_str() == field))
    }

    /// The column with that title.
    pub(super) fn titled(&self, title: &str) -> Option<usize> {
        let plain = plain_title(title);
        self.0.iter().position(|column| column.plain == plain)
    }

    /// Finds the column that a map names.
    pub(super) fn mapped(&self, column: &map::Column) -> Result<usize, ImportError> {
        let (found, told) = match column {
            map::Column::Title(title) => (self.titled(title), title.clone()),
            map::Column::Position(place) => {
                (place.checked_sub(1).filter(|index| *index < self.0.len()), place.to_string())
            }
        };
        found.ok_or(ImportError::NoColumn { column: told })
    }

    /// The unassigned column that matches the earliest of these names.
    pub(super) fn named(&self, names: &[String]) -> Option<usize> {
        let free = |name: &String| self.0.iter().position(|column| column.is_free() && column.is_called(name));
        names.iter().find_map(free)
    }

    /// Gives columns the fields that a person named for them.
    pub(super) fn follow(&mut self, map: &TableMap, schema: Option<&Schema>) -> Result<(), ImportError> {
        for (name, column) in
            map.columns.iter().filter(|(name, _)| !matches!(name.as_str(), ID_FIELD | "debit" | "credit"))
        {
            let at = self.mapped(column)?;
            match schema.and_then(|schema| schema.field(name)) {
                Some(field) => self.0[at].become_field(field),
                None => self.0[at].name = Some(name.clone()),
            }
        }
        Ok(())
    }

    /// Assigns the schema's fields to columns by title and content. Of two equal titles, the first wins.
    pub(super) fn name_known(&mut self, schema: &Schema) {
        for holds_something in [true, false] {
            for field in &schema.fields {
                if self.of(field.name.as_str()).is_some() {
                    continue;
                }
                let fits = |column: &Column| match holds_something {
                    true => column.seen.fit(field.value_type),
                    false => column.seen.filled == 0,
                };
                let called = |name: &str| {
                    self.0.iter().position(|column| column.is_free() && column.is_called(name) && fits(column))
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
    pub(super) fn infer(&mut self, schema: &Schema, field: &str, qualifies: impl Fn(&Seen) -> bool) -> bool {
        let Some(field) = line(schema, field) else { return false };
        let free = |column: &&mut Column| column.is_free() && qualifies(&column.seen);
        let mut found = self.0.iter_mut().filter(free);
        let (Some(one), None) = (found.next(), found.next()) else { return false };
        one.become_field(field);
        true
    }

    /// In a table without titles, takes the column with the most text as the description.
    pub(super) fn infer_text(&mut self, schema: &Schema) {
        let has_titles = self.0.iter().any(|column| !column.plain.is_empty());
        let text = self.longest_text().filter(|text| !has_titles && self.0[*text].is_free());
        if let (Some(text), Some(field), None) = (text, line(schema, "description"), self.of("description")) {
            self.0[text].become_field(field);
        }
    }

    /// Assigns the field by title alone. A statement without payments has no cells that could confirm the title.
    fn trust_title(&mut self, schema: &Schema, field: &str) -> bool {
        let Some(field) = line(schema, field) else { return false };
        let found = self.named(&names(field).map(str::to_owned).collect::<Vec<_>>());
        if let Some(at) = found {
            self.0[at].become_field(field);
        }
        found.is_some()
    }

    /// Infers a payment's date, amount and currency from the cells if no title names them. Fails unless date and amount are unambiguous.
    pub(super) fn infer_money(&mut self, schema: &Schema, are_apart: bool) -> Result<(), ImportError> {
        if !self.have_days() && !self.infer(schema, "date", Seen::are_days) && !self.trust_title(schema, "date") {
            return Err(ImportError::WhichColumn { field: "date".into() });
        }
        let rows = self.0.iter().map(|column| column.seen.filled + column.seen.blank).max().unwrap_or_default();
        let amounts = |seen: &Seen| seen.are_numbers() && !seen.are_days() && seen.filled * 2 >= rows;
        let inferred = are_apart
            || self.of("amount").is_some()
            || self.infer(schema, "amount", |seen| amounts(seen) && seen.are_all(seen.amounts))
            || self.infer(schema, "amount", amounts)
            || self.trust_title(schema, "amount");
        if !inferred {
            return Err(ImportError::WhichColumn { field: "amount".into() });
        }
        if self.of("currency").is_none() {
            self.infer(schema, "currency", |seen| seen.filled > 0 && seen.currencies == seen.filled);
        }
        Ok(())
    }

    /// Names the remaining columns after their titles. A second column for a field gets that field's type.
    pub(super) fn name_rest(&mut self, schema: Option<&Schema>) {
        let mut taken: HashSet<String> =
            self.0.iter().filter_map(|column| Some(column.name.as_ref()?.as_str().to_owned())).collect();
        if schema.is_some_and(is_money) {
            // The name is reserved, because the amount may be computed from two columns.
            taken.insert("amount".to_owned());
        }
        for column in self.0.iter_mut().filter(|column| column.is_free()) {
            let base = match column.plain.as_str() {
                "" => UNNAMED,
                ID_FIELD => SOURCE_ID,
                plain => plain,
            };
            let text = (1..).map(|number| numbered(base, number)).find(|text| taken.insert(text.clone()));
            let text = text.expect("numbers do not end");
            let fits =
                |field: &&Field| names(field).any(|name| column.is_called(name)) && column.seen.fit(field.value_type);
            let line = schema.and_then(|schema| schema.fields.iter().find(fits));
            let is_money = WORDS.columns.debit.iter().chain(&WORDS.columns.credit).any(|name| column.is_called(name));
            let is_money = schema.is_some() && is_money && column.seen.fit(Type::Decimal);
            column.value_type = line.map(|field| field.value_type).or(is_money.then_some(Type::Decimal));
            column.century = line.and_then(|field| field.century);
            column.name = Some(FieldName::parse(&text).expect("plain names are field names"));
        }
    }

    /// Decides each column's date and number format from the user's map, its own cells and the other columns. Fails if one stays ambiguous.
    pub(super) fn agree(&mut self, map: Option<&TableMap>) -> Result<(), ImportError> {
        let (days, point) = (map.and_then(TableMap::day_order), map.and_then(TableMap::point));
        let of_type = |wanted: Type| self.0.iter().filter(move |column| column.value_type == Some(wanted));
        let all_days = of_type(Type::Date).fold(Days::default(), |all, column| all.and(column.days));
        let all_numbers = of_type(Type::Decimal).fold(Numbers::default(), |all, column| all.and(column.numbers));
        for column in &mut self.0 {
            column.days = column.days.or(all_days).or_said(days);
            column.numbers = point.unwrap_or_else(|| column.numbers.or(all_numbers));
            let title = || column.title.clone();
            match (column.value_type, &column.seen.unclear_day, &column.seen.unclear_number) {
                (Some(Type::Date), Some(cell), _) if column.days.is_unclear(cell) => {
                    return Err(ImportError::WhichDay { column: title(), cell: cell.clone() });
                }
                (_, _, Some(cell)) if column.is_amount && column.numbers.is_unclear(cell) => {
                    return Err(ImportError::WhichPoint { column: title(), cell: cell.clone() });
                }
                _ => {}
            }
        }
        Ok(())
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

    /// The text column with the most content.
    pub(super) fn longest_text(&self) -> Option<usize> {
        let texts =
            self.0.iter().enumerate().filter(|(_, column)| !column.seen.are_days() && !column.seen.are_numbers());
        texts
            .max_by_key(|(_, column)| column.seen.letters)
            .map(|(index, _)| index)
            .filter(|at| self.0[*at].seen.letters > 0)
    }
}
