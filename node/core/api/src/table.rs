//! How a table in a file was understood, and the column map in which a person corrects that by
//! writing a file or by answering questions.

use std::collections::BTreeMap;

use allod_protocol::model::path::{FieldName, Kind};
use allod_text::{
    names::plain_title,
    vocabulary::{is_currency, parse_measure},
};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use strum::EnumIter;
use utoipa::ToSchema;

/// The content of a map file. Anything that it leaves out is detected or asked.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TableMap {
    /// The kind of the rows.
    pub kind: Option<Kind>,
    /// The ASCII character between two cells.
    pub separator: Option<char>,
    /// The header line, counted from 1, or 0 if there is none.
    pub header: Option<u64>,
    /// The order of day, month and year, where the cells do not prove it.
    pub days: Option<DayOrder>,
    /// A pattern of `strptime`, such as `%d%b%Y`, for dates that are not read otherwise.
    pub date_format: Option<String>,
    /// The decimal separator.
    pub decimal: Option<Point>,
    /// Whether amounts without a fraction are whole units or cents.
    pub unit: Option<Unit>,
    /// The meaning of the sign in a single column of amounts.
    pub signs: Option<Sign>,
    /// The meaning of a minus in the column of money in.
    pub credits: Option<Credits>,
    /// The values of the column `direction` that mean money out, or energy that was used.
    pub out: Option<Vec<String>>,
    /// The values that mean money in. Without this list, all that are not in `out` do. With it, a
    /// value in neither list is asked about.
    pub r#in: Option<Vec<String>>,
    /// How the column `fee` relates to the amount.
    pub fee: Option<Fee>,
    /// The currency of rows that name none, or only a sign that several currencies share.
    pub currency: Option<String>,
    /// What a meter's readings are of, where the table does not say.
    pub supply: Option<Supply>,
    /// Whether a meter's numbers are those of a counter.
    pub values: Option<Values>,
    /// Their unit, where the table names none.
    pub measure: Option<Measure>,
    /// The column of each field. `debit` and `credit` are money out and in, `direction` says which
    /// of the two a row is, and `id` identifies a row.
    #[serde(default)]
    pub columns: BTreeMap<FieldName, Column>,
}

/// The order of the parts of a date.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum DayOrder {
    #[serde(rename = "day-first")]
    Dmy,
    #[serde(rename = "month-first")]
    Mdy,
    #[serde(rename = "year-first")]
    Ymd,
}

/// A decimal separator.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Point {
    #[serde(rename = ".")]
    Dot,
    #[serde(rename = ",")]
    Comma,
}

/// Whether `420` is 420.00 or 4.20.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Unit {
    Whole,
    Cents,
}

/// Which sign marks money out. Banks mostly use the minus, and card issuers the plus.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Sign {
    MinusIsOut,
    PlusIsOut,
}

/// Whether a credit below zero is money that was received, or a credit that the bank reversed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Credits {
    Received,
    Reversed,
}

/// Whether the fee is included in the amount, or was charged on top.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Fee {
    Included,
    Extra,
}

/// What a meter measures. `exported` is electricity that was fed in.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Supply {
    Electricity,
    Exported,
    Gas,
    Water,
}

/// Whether each number is what was used in its interval, or the meter's total so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Values {
    Intervals,
    Counter,
}

/// A unit of energy, of volume, or of mean power.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Measure {
    Kwh,
    Wh,
    M3,
    L,
    Kw,
    W,
}

/// A column, given by its title or by its position counted from 1. Position 0 says that the table
/// has no such column.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Column {
    Title(String),
    Position(usize),
}

impl Column {
    /// No column.
    pub const NONE: Self = Self::Position(0);
}

/// Text formats get a plain string or number. Binary formats need a tag, so they get a `Result`.
impl Serialize for Column {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        match (self, to.is_human_readable()) {
            (Self::Title(title), true) => title.serialize(to),
            (Self::Position(position), true) => position.serialize(to),
            (Self::Title(title), false) => Ok::<_, usize>(title).serialize(to),
            (Self::Position(position), false) => Err::<&str, _>(position).serialize(to),
        }
    }
}

impl<'de> Deserialize<'de> for Column {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        #[derive(Deserialize)]
        #[serde(
            untagged,
            expecting = "a column is a title in quotation marks, or a number"
        )]
        enum Untagged {
            Title(String),
            Position(usize),
        }

        if !from.is_human_readable() {
            return Ok(Result::<String, usize>::deserialize(from)?
                .map_or_else(Self::Position, Self::Title));
        }

        Ok(match Untagged::deserialize(from)? {
            Untagged::Title(title) => Self::Title(title),
            Untagged::Position(position) => Self::Position(position),
        })
    }
}

/// Something that a table may leave open, named as its key in a map. They are asked in this order.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema, EnumIter,
)]
#[serde(rename_all = "lowercase")]
#[schema(as = TableTopic)]
pub enum Topic {
    Kind,
    Date,
    Days,
    Counterparty,
    Amount,
    Credit,
    Direction,
    Out,
    Signs,
    Credits,
    Decimal,
    Unit,
    Fee,
    Currency,
    Supply,
    Values,
    Measure,
}

impl Topic {
    /// Its key in a map.
    #[must_use]
    pub fn key(self) -> String {
        format!("{self:?}").to_lowercase()
    }

    /// The words with which a map can answer this topic. The list is empty if the answer is a
    /// column or a column's values.
    #[must_use]
    pub const fn answers(self) -> &'static [&'static str] {
        match self {
            Self::Kind => &[
                "transaction",
                "contact",
                "consumption",
                "measurement",
                "document",
            ],
            Self::Days => &["day-first", "month-first", "year-first"],
            Self::Signs => &["minus-is-out", "plus-is-out"],
            Self::Credits => &["received", "reversed"],
            Self::Decimal => &[".", ","],
            Self::Unit => &["whole", "cents"],
            Self::Fee => &["included", "extra"],
            Self::Supply => &["electricity", "exported", "gas", "water"],
            Self::Values => &["intervals", "counter"],
            Self::Measure => &["kwh", "wh", "m3", "l", "kw", "w"],
            _ => &[],
        }
    }
}

impl TableMap {
    /// Parses a map file, which is TOML.
    ///
    /// # Errors
    /// A message in English if the text is malformed, or if its settings contradict each other.
    pub fn parse(text: &str) -> Result<Self, String> {
        let map: Self = toml::from_str(text).map_err(|error| error.message().trim().to_owned())?;
        if map.separator.is_some_and(|separator| {
            !separator.is_ascii() || matches!(separator, '"' | '\n' | '\r')
        }) {
            return Err("separator must be a character such as ; or ,".to_owned());
        }

        if map
            .currency
            .as_ref()
            .is_some_and(|currency| !parse_measure(currency).is_some_and(is_currency))
        {
            return Err("currency must be a code such as EUR".to_owned());
        }

        if map.signs.is_some()
            && ["debit", "credit", "direction"]
                .iter()
                .any(|key| map.has_column(key))
        {
            return Err("signs does not go with the columns debit, credit or direction".to_owned());
        }
        Ok(map)
    }

    /// Writes the map as TOML. The line of each topic in `unsure` ends in `# ?` and the other
    /// possible answers.
    #[must_use]
    pub fn to_text(&self, unsure: &[Topic]) -> String {
        let mark_line = |line: &str| {
            let key = match line.split(' ').next().unwrap_or_default() {
                "debit" => "amount",
                "description" => "counterparty",
                key => key,
            };
            let Some(topic) = unsure.iter().find(|topic| topic.key() == key) else {
                return format!("{line}\n");
            };

            let quoted = topic
                .answers()
                .iter()
                .map(|answer| format!(" \"{answer}\""));
            let alternatives: String = quoted.filter(|answer| !line.ends_with(answer)).collect();
            format!("{line}  # ?{alternatives}\n")
        };
        toml::to_string(self)
            .unwrap_or_default()
            .lines()
            .map(mark_line)
            .collect()
    }

    /// The map's answer to a topic, if that is one of [`Topic::answers`].
    #[must_use]
    pub fn answer(&self, topic: Topic) -> Option<String> {
        let keys = toml::Table::try_from(self).ok()?;
        let answer = keys.get(&topic.key())?.as_str()?;
        Some(answer.to_owned())
    }

    /// Sets the answer to a topic. An invalid word changes nothing.
    pub fn set_answer(&mut self, topic: Topic, answer: &str) {
        let mut keys = toml::Table::try_from(&*self).unwrap_or_default();
        keys.insert(topic.key(), answer.into());
        if let Ok(map) = keys.try_into() {
            *self = map;
        }
    }

    /// The column that the map gives for a field, which may be [`Column::NONE`].
    #[must_use]
    pub fn column(&self, field: &str) -> Option<&Column> {
        self.columns
            .iter()
            .find(|(name, _)| name.as_str() == field)
            .map(|(_, column)| column)
    }

    /// Whether it names a column for a field.
    #[must_use]
    pub fn has_column(&self, field: &str) -> bool {
        self.column(field)
            .is_some_and(|column| *column != Column::NONE)
    }

    /// Sets the column of a field, or clears it with `None`.
    pub fn set_column(&mut self, field: &str, column: Option<Column>) {
        self.columns.retain(|name, _| name.as_str() != field);
        if let (Ok(field), Some(column)) = (FieldName::parse(field), column) {
            self.columns.insert(field, column);
        }
    }

    /// Whether the map names a column for the amount, the debits or the credits.
    pub fn has_amounts(&self) -> bool {
        ["amount", "debit", "credit"]
            .iter()
            .any(|field| self.has_column(field))
    }

    /// The titles of all columns that the map names by title.
    pub fn titles(&self) -> impl Iterator<Item = &str> {
        self.columns.values().filter_map(|column| match column {
            Column::Title(title) => Some(title.as_str()),
            Column::Position(_) => None,
        })
    }
}

/// How a table was understood, or would be.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = Table)]
pub struct Understood {
    /// What is only guessed. Nothing is imported while there is any.
    pub unsure: Vec<Topic>,
    /// Whether an earlier answer for tables of this shape was used.
    pub remembered: bool,
    /// All of it as a file for `--map`. The lines that are guesses end in `# ?`.
    pub map: String,
    /// The first hundred columns.
    pub columns: Vec<ColumnSample>,
    /// The first five payments, and the first that goes the other way if these all go one way.
    pub rows: Vec<Payment>,
    /// How many payments are money out.
    pub paid: u64,
    /// How many are money in, or zero.
    pub received: u64,
    /// The totals of a meter's readings.
    #[serde(default)]
    pub readings: Vec<ReadingSum>,
}

/// A column and its first cells.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = TableColumn)]
pub struct ColumnSample {
    /// Its title, cut to 60 characters. It is empty if the column has none.
    pub title: String,
    /// Whether a map can name the column by this title. Otherwise it takes the position.
    pub is_named: bool,
    /// `days`, `numbers`, `currencies`, `text` or `nothing`.
    pub holds: String,
    /// Its cells in the first five rows, cut likewise.
    pub cells: Vec<String>,
    /// All its different values, if they are few and short.
    pub values: Vec<String>,
}

/// A row as it comes in.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = TablePayment)]
pub struct Payment {
    pub line: u64,
    /// As `2026-03-14`; empty if it cannot be read.
    pub date: String,
    /// The counterparty, or else the description.
    pub payee: String,
    /// A decimal number, below zero for money out; empty if it cannot be read.
    pub amount: String,
    /// Empty if the file names none.
    pub currency: String,
}

/// The total of a table's readings of one sort.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = TableReadings)]
pub struct ReadingSum {
    /// `electricity`, `gas`, `water`, `fed_in`, `generated` or `net`.
    pub group: String,
    /// The table does not say that it is electricity, and nobody did.
    pub assumed: bool,
    /// A decimal number.
    pub amount: String,
    pub unit: String,
    /// The first and the last day, as `2026-03-14`.
    pub from: String,
    pub to: String,
}

impl Understood {
    /// Whether it has payments or readings to show.
    #[must_use]
    pub const fn has_preview(&self) -> bool {
        !self.rows.is_empty() || !self.readings.is_empty()
    }

    /// A copy of this preview that asks the user what the meter measures. Returns `None` unless
    /// electricity was only assumed.
    #[must_use]
    pub fn with_supply_unsure(&self) -> Option<Self> {
        if !self.readings.iter().any(|sum| sum.assumed) {
            return None;
        }
        let map = TableMap::parse(&self.map).ok()?;
        Some(Self {
            unsure: vec![Topic::Supply],
            map: map.to_text(&[Topic::Supply]),
            ..self.clone()
        })
    }

    /// How a map refers to the column at `index`: by its title if that is usable, or else by its
    /// position from 1.
    #[must_use]
    pub fn column_reference(&self, index: usize) -> Column {
        match self.columns.get(index).filter(|column| column.is_named) {
            Some(column) => Column::Title(column.title.clone()),
            None => Column::Position(index + 1),
        }
    }

    /// The index of the column that a map names, if it is among those shown.
    #[must_use]
    pub fn column_index(&self, column: &Column) -> Option<usize> {
        match column {
            Column::Title(title) => self
                .columns
                .iter()
                .position(|column| plain_title(&column.title) == plain_title(title)),
            Column::Position(position) => position
                .checked_sub(1)
                .filter(|index| *index < self.columns.len()),
        }
    }
}
