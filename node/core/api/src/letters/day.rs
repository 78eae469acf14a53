//! A day of the calendar, as letters and their deadlines use it.

use allod_protocol::model::time::Timestamp;
use allod_text::time_text::parse_rfc3339;
use jiff::{
    civil::{Date, Weekday},
    tz::TimeZone,
};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::Time;

/// A day, written `2027-01-14`.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema,
)]
#[serde(try_from = "String", into = "String")]
#[schema(value_type = String)]
pub struct Day(pub Date);

impl Day {
    /// Parses a day in the years 2000 to 2999. Other years are typing mistakes, and counting from
    /// them could overflow.
    pub fn parse(text: &str) -> Option<Self> {
        text.parse()
            .ok()
            .filter(|date: &Date| (2000..3000).contains(&date.year()))
            .map(Self)
    }

    /// The day of a moment, in this computer's time zone.
    pub fn from_timestamp(time: Timestamp) -> Self {
        let moment =
            jiff::Timestamp::from_millisecond(time.as_millis().cast_signed()).unwrap_or_default();
        Self(moment.to_zoned_datetime(TimeZone::system()).date())
    }

    /// The day that is `days` later, or earlier if that is negative.
    pub fn add_days(self, days: i64) -> Self {
        let span = jiff::SignedDuration::from_hours(24 * days);
        Self(self.0.saturating_add(span))
    }

    pub const fn date(self) -> Date {
        self.0
    }

    pub fn end_of_month(self) -> Self {
        Self(self.0.last_of_month())
    }

    pub fn days_since(self, earlier: Self) -> i64 {
        self.0.duration_since(earlier.0).as_hours() / 24
    }

    /// Its last second in UTC, which is how the API writes a deadline.
    pub fn end(self) -> Time {
        self.at("23:59:59")
    }

    /// Its noon in UTC, for something of which only the day is known.
    pub fn noon(self) -> Time {
        self.at("12:00:00")
    }

    pub fn is_weekend(self) -> bool {
        matches!(self.0.weekday(), Weekday::Saturday | Weekday::Sunday)
    }

    fn at(self, time: &str) -> Time {
        Time(parse_rfc3339(&format!("{}T{time}Z", self.0)).unwrap_or_default())
    }
}

impl From<Date> for Day {
    fn from(date: Date) -> Self {
        Self(date)
    }
}

impl TryFrom<String> for Day {
    type Error = &'static str;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        Self::parse(&text).ok_or("expected a day such as 2027-01-14")
    }
}

impl From<Day> for String {
    fn from(day: Day) -> Self {
        day.0.to_string()
    }
}
