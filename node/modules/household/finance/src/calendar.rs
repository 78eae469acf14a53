//! Parses days, and computes with them.

use std::collections::BTreeSet;

use allod_text::time_text::{add_days, days_between};
use itertools::Itertools;
use jiff::{civil::Date, tz::TimeZone};
use rust_decimal::Decimal;

pub(crate) const DAY_SECONDS: i64 = 86_400;

/// Parses a date, or a timestamp as its local date.
pub(crate) fn parse_day(text: &str, zone: &TimeZone) -> Option<Date> {
    let day = text
        .parse::<jiff::Timestamp>()
        .map(|at| zone.to_datetime(at).date())
        .or_else(|_| text.parse());
    day.ok().filter(|day| (1900..2200).contains(&day.year()))
}

/// The share of a month that statements cover, if they have rows on these `days`. `month` is its
/// first day.
///
/// Statements don't say where they begin and end. So their first or last month is partial only if
/// more of its days lie beyond the rows than ever lie between two rows.
#[must_use]
pub fn covered_share(month: Date, days: &BTreeSet<Date>) -> Decimal {
    let month_end = month.last_of_month();
    let (Some(&first), Some(&last)) = (days.first(), days.last()) else {
        return Decimal::ONE;
    };
    if first > month_end || last < month {
        return Decimal::ONE;
    }

    // A whole month without rows is a missing statement, and no pause in her payments.
    let longest_gap_days = days
        .iter()
        .tuple_windows::<(&Date, &Date)>()
        .filter(|(earlier, later)| later.first_of_month() <= add_days(earlier.last_of_month(), 1))
        .map(|(earlier, later)| days_between(*earlier, *later))
        .max()
        .unwrap_or(i64::MAX);
    let missing_days: i64 = [days_between(month, first), days_between(last, month_end)]
        .into_iter()
        .filter(|beyond| *beyond >= longest_gap_days)
        .sum();

    let length_days = days_between(month, month_end) + 1;
    Decimal::from(length_days - missing_days) / Decimal::from(length_days)
}

/// When the first day begins and the last one ends, in seconds since 1970.
pub(crate) fn unix_seconds_range(first: Date, last: Date, zone: &TimeZone) -> Option<(i64, i64)> {
    let midnight = |day: Date| {
        let start = day.to_zoned_datetime(zone.clone()).ok()?;
        Some(start.timestamp().as_second())
    };
    Some((midnight(first)?, midnight(last.tomorrow().ok()?)?))
}
