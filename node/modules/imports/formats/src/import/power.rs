//! Shared code for French electricity files, which give local times without an offset, and mean
//! power instead of energy.

use std::collections::HashSet;

use allod_protocol::model::value::{Date, Decimal, Moment};
use jiff::{SignedDuration, Timestamp, civil::DateTime, tz::TimeZone};

use super::csv::entries::Entry;

/// Converts the French local times of one file to instants. It remembers those that it has
/// returned, so each file needs a new one.
pub(super) struct FrenchClock {
    zone: TimeZone,
    used: HashSet<Timestamp>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum SortOrder {
    OldestFirst,
    NewestFirst,
}

impl FrenchClock {
    pub(super) fn new() -> Self {
        Self {
            zone: TimeZone::posix("CET-1CEST,M3.5.0,M10.5.0/3").expect("this is a rule"),
            used: HashSet::new(),
        }
    }

    /// Converts a French local time to an instant that has not been returned yet, or returns `None`
    /// if there is none left. At the end of October one hour occurs twice, and the file's `order`
    /// decides which of the two comes first.
    pub(super) fn resolve(&mut self, time: DateTime, order: SortOrder) -> Option<Timestamp> {
        let moments = self.zone.to_ambiguous_timestamp(time);
        let mut both = [moments.compatible().ok()?, moments.later().ok()?];
        if order == SortOrder::NewestFirst {
            both.reverse();
        }
        both.into_iter().find(|moment| self.used.insert(*moment))
    }

    /// Builds the reading in kWh of an interval that begins at `start` and lasts `minutes`. `power`
    /// is the mean power, and `watts` is the size of its unit: 1 for W, or 1,000 for kW.
    pub(super) fn interval_entry(
        &self,
        line: u64,
        start: Timestamp,
        minutes: i64,
        power: Option<Decimal>,
        watts: i64,
    ) -> Entry {
        let moment = |at: Timestamp| Moment::from_micros(at.as_microsecond());
        let day = Date::parse(&self.zone.to_datetime(start).date().to_string());
        let end = start.checked_add(SignedDuration::from_mins(minutes)).ok();
        let energy = power.and_then(|power| kilowatt_hours(power, watts * minutes));

        let mut entry = electricity_entry(line, day);
        entry
            .add_moment("from", moment(start))
            .add_moment("to", end.and_then(moment))
            .add_number("amount", energy);
        entry
    }
}

/// A reading in kWh that still lacks its amount.
pub(super) fn electricity_entry(line: u64, day: Option<Date>) -> Entry {
    let mut entry = Entry::at_line(line);
    entry
        .add_date("date", day)
        .add_text("commodity", "electricity")
        .add_text("unit", "kWh");
    entry
}

/// Converts mean power to kWh. `watt_minutes` is the size of the power's unit in watts, times the
/// interval's minutes. The result has six more decimals than `power`, which is exact for quarter
/// and half hours.
fn kilowatt_hours(power: Decimal, watt_minutes: i64) -> Option<Decimal> {
    let text = power.to_string();
    let places = text
        .split_once('.')
        .map_or(0, |(_, fraction)| fraction.len());
    let coefficient = text.replace('.', "").parse::<i128>().ok()?;
    let millionths = coefficient.checked_mul(i128::from(watt_minutes) * 1_000)? / 60;
    let scale = u8::try_from(places + 6).ok()?;
    (scale < 30).then(|| Decimal::new(millionths, scale))
}

/// Parses `25/10/2026 02:30:00`, or the same time as a spreadsheet's date.
pub(super) fn parse_local_time(text: &str) -> Option<DateTime> {
    let forms = ["%d/%m/%Y %H:%M:%S", "%d/%m/%Y %H:%M", "%d/%m/%Y"];
    forms
        .iter()
        .find_map(|form| DateTime::strptime(form, text).ok())
        .or_else(|| text.parse().ok())
}
