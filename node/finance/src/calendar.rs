//! Parses days, and computes with them.

use jiff::{civil::Date, tz::TimeZone};

pub(crate) const DAY_SECONDS: i64 = 86_400;

/// Parses a date, or a timestamp as its local date.
pub(crate) fn parse_day(text: &str, zone: &TimeZone) -> Option<Date> {
    let day = text
        .parse::<jiff::Timestamp>()
        .map(|at| zone.to_datetime(at).date())
        .or_else(|_| text.parse());
    day.ok().filter(|day| (1900..2200).contains(&day.year()))
}

/// The days from one date to a later one.
#[must_use]
pub fn days_between(earlier: Date, later: Date) -> i64 {
    later.duration_since(earlier).as_hours() / 24
}

/// The day so many days later.
pub fn add_days(day: Date, days: i64) -> Date {
    day.saturating_add(jiff::Span::new().days(days))
}

/// When the first day begins and the last one ends, in seconds since 1970.
pub(crate) fn unix_seconds_range(first: Date, last: Date, zone: &TimeZone) -> Option<(i64, i64)> {
    let midnight = |day: Date| {
        let start = day.to_zoned_datetime(zone.clone()).ok()?;
        Some(start.timestamp().as_second())
    };
    Some((midnight(first)?, midnight(last.tomorrow().ok()?)?))
}
