//! Describes the table of a meter and its readings. The module `readings` finds and reads them.

mod channel;
mod times;

use std::collections::HashMap;

use allod_protocol::model::{
    path::FieldName,
    value::{self, Moment, Scalar, Value},
};
use allod_text::{names::plain_title, vocabulary::Flow};
use csv::StringRecord;
use jiff::{Timestamp, civil::Date};
use rust_decimal::Decimal;

pub(super) use self::{
    channel::{Channel, Commodity, HOURS_MIN, Unit, are_meter_titles, is_energy_unit},
    times::{Times, is_clock},
};
use super::{columns::Columns, drafts::field_name};
use crate::import::Reason;

/// Numbers from this size on are ignored, so that no sum overflows.
const NUMBER_LIMIT: i64 = 1_000_000_000_000_000;

/// Where a table has the parts of its readings.
pub(super) struct Meter {
    pub(super) times: Times,
    pub(super) quantities: Vec<Quantity>,
    /// The columns whose cells say what a row measures.
    pub(super) registers: Vec<usize>,
    /// The columns that may hold readings too, and are not counted.
    pub(super) uncounted: Vec<usize>,
}

impl Meter {
    /// Whether a column holds the times or the numbers of the readings.
    pub(super) fn includes(&self, column: usize) -> bool {
        self.times.includes(column) || self.holds_amounts(column)
    }

    /// Whether a column holds numbers that go into the readings.
    pub(super) fn holds_amounts(&self, column: usize) -> bool {
        self.quantities
            .iter()
            .any(|quantity| quantity.columns.contains(&column))
    }
}

/// The columns whose numbers add up to one reading of each row.
pub(super) struct Quantity {
    pub(super) columns: Vec<usize>,
    pub(super) channel: Channel,
    pub(super) may_be_counter: bool,
}

impl Quantity {
    /// Adds up this quantity's cells in a row, and returns the sum with the unit that the first
    /// number names. Returns `None` if none of the cells is a usable number.
    pub(super) fn sum(
        &self,
        columns: &Columns,
        cells: &StringRecord,
    ) -> Option<(Decimal, Option<Unit>)> {
        let parse = |index: &usize| {
            let amount = columns[*index]
                .number_format
                .parse_amount(cells.get(*index)?)?;
            let number = amount.signed().to_string().parse::<Decimal>().ok()?;
            (number.abs() < NUMBER_LIMIT.into()).then_some((number, amount.measure))
        };
        let numbers = self.columns.iter().filter_map(parse);
        let (sum, unit) = numbers.reduce(|(sum, unit), (number, _)| (sum + number, unit))?;
        Some((sum, unit.and_then(|unit| Unit::detect(&plain_title(unit)))))
    }
}

/// One number of the table with all that is known about it.
#[derive(Clone)]
pub(super) struct Reading {
    pub(super) line: u64,
    pub(super) channel: Channel,
    /// The number of its meter and its register, in the order in which the table names them.
    pub(super) meter: usize,
    pub(super) register: usize,
    /// Whether its register is one that adds up with others.
    pub(super) is_part: bool,
    /// Whether the title of its column suggests a counter.
    pub(super) may_be_counter: bool,
    pub(super) from: Timestamp,
    pub(super) to: Option<Timestamp>,
    /// Its day, unless the table gives moments with their offsets.
    pub(super) date: Option<Date>,
    pub(super) has_time: bool,
    pub(super) amount: Decimal,
    pub(super) counter: Option<Decimal>,
}

impl Reading {
    /// Writes the reading into the fields of its row, and replaces fields of the same names.
    pub(super) fn write_fields(&self, fields: &mut Vec<(FieldName, Value)>) {
        let number =
            |number: Decimal| value::Decimal::parse(&number.to_string()).map(Scalar::Decimal);
        let moment = |at: Timestamp| Moment::from_micros(at.as_microsecond()).map(Scalar::Instant);
        let text = |text: &str| Scalar::Text(text.to_owned());

        // Drawn is the default, so it is written only in place of the table's own word.
        let has_direction = fields.iter().any(|(name, _)| name.as_str() == "direction");
        let flow = self.channel.flow.unwrap_or(Flow::Drawn);
        let direction = (has_direction || flow != Flow::Drawn).then(|| text(flow.as_str()));
        let from = if self.has_time || self.to.is_some() {
            moment(self.from)
        } else {
            None
        };
        let date = self
            .date
            .and_then(|day| value::Date::parse(&day.to_string()));
        let commodity = self.channel.commodity.map(Commodity::as_str);

        for (name, value) in [
            ("commodity", commodity.map(text)),
            ("from", from),
            ("to", self.to.and_then(moment)),
            ("date", date.map(Scalar::Date)),
            ("amount", number(self.amount)),
            ("unit", self.channel.unit.map(Unit::as_str).map(text)),
            ("direction", direction),
            ("reading", self.counter.and_then(number)),
        ] {
            if let Some(value) = value {
                fields.retain(|(other, _)| other.as_str() != name);
                fields.push((field_name(name), Value::Scalar(value)));
            }
        }
    }
}

/// The readings of each line of the file, or the reason why it is skipped. A line whose numbers
/// were added to another line's reading has no entry.
pub(super) type Readings = HashMap<u64, Result<Vec<Reading>, Reason>>;
