//! Times of day, as offers and the meter's off-peak hours are written.

use std::fmt;

const DAY_MINUTES: u16 = 24 * 60;
/// More ranges than any grid sets.
const RANGES_MAX: usize = 8;

/// A range of the day, from one minute up to another. It crosses midnight if the end is lower than
/// the start, and is the whole day if they are equal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HourRange {
    pub from_minute: u16,
    pub to_minute: u16,
}

impl HourRange {
    /// Reads `22:00-06:00`, or up to eight such as `1h30-7h30, 12h30-14h30`. Nothing is read if one
    /// is wrong.
    #[must_use]
    pub fn parse_all(text: &str) -> Option<Vec<Self>> {
        let range = |text: &str| {
            let (from, to) = text.split_once(['-', '–'])?;
            Some(Self {
                from_minute: parse_minute_of_day(from)?,
                to_minute: parse_minute_of_day(to)?,
            })
        };
        let ranges: Vec<Self> = text
            .split([',', ';'])
            .take(RANGES_MAX + 1)
            .map(range)
            .collect::<Option<_>>()?;
        (ranges.len() <= RANGES_MAX).then_some(ranges)
    }

    /// Whether this minute of the day, counted from midnight, lies in the range.
    #[must_use]
    pub fn covers(self, minute: u16) -> bool {
        let has_begun = minute >= self.from_minute;
        let has_ended = minute >= self.to_minute;
        if self.from_minute < self.to_minute {
            has_begun && !has_ended
        } else {
            has_begun || !has_ended
        }
    }
}

impl fmt::Display for HourRange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{}-{}",
            format_minute_of_day(self.from_minute),
            format_minute_of_day(self.to_minute)
        )
    }
}

/// Parses `06:30`, `6h30` or `6h` as the minutes since midnight. `24:00` gives 0.
pub(super) fn parse_minute_of_day(text: &str) -> Option<u16> {
    let (hour, minute) = text.trim().split_once([':', 'h', 'H'])?;
    let minute = if text.trim().ends_with(['h', 'H']) && minute.is_empty() {
        "00"
    } else {
        minute
    };
    let number = |text: &str| {
        if text.starts_with('+') {
            return None;
        }
        text.parse::<u8>().ok().map(u16::from)
    };
    let hour = number(hour)?;
    let minute = number(minute).filter(|number| *number < 60 && minute.len() == 2)?;
    let minute_of_day = hour * 60 + minute;
    (minute_of_day <= DAY_MINUTES).then_some(minute_of_day % DAY_MINUTES)
}

pub(super) fn format_minute_of_day(minute: u16) -> String {
    format!("{:02}:{:02}", minute / 60, minute % 60)
}
