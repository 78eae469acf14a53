//! Date arithmetic for legal deadlines, including weekends and public holidays.

use allod_api::Day;
use jiff::{
    ToSpan,
    civil::{Date, Weekday},
};
use serde::Deserialize;

/// A length of time as a law states it.
#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LegalPeriod {
    Months(i8),
    Days(u8),
    WorkingDays(u8),
}

impl LegalPeriod {
    /// Returns the day on which the period runs out, whether that is a working day or not.
    pub fn after(self, start: Day) -> Day {
        match self {
            Self::Months(months) => Day(start.0.saturating_add(months.months())),
            Self::Days(days) => start.add_days(days.into()),
            Self::WorkingDays(_) => self.end(&Holidays::default(), start, 0),
        }
    }

    /// Returns the period's last day, if it begins after `start` and is paused for `paused_days`.
    /// An end on a weekend or a holiday moves to the next working day.
    pub fn end(self, holidays: &Holidays, start: Day, paused_days: i64) -> Day {
        let end = match self {
            Self::WorkingDays(days) => {
                (0..days).fold(start, |day, _| holidays.working_day_from(day.add_days(1)))
            }
            _ => self.after(start),
        };
        holidays.working_day_from(end.add_days(paused_days))
    }
}

/// The public holidays under one law, from `holidays.toml`.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Holidays {
    /// The month and the day of each.
    fixed: Vec<[i8; 2]>,
    /// The days after Easter Sunday.
    easter: Vec<i64>,
    /// The month, which of its weekdays, and that weekday, with 1 for Monday.
    weekdays: Vec<[i8; 3]>,
    substitute: Option<Substitute>,
}

/// The day that is off instead of a holiday on a weekend.
#[derive(Clone, Copy, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Substitute {
    Next,
    Nearest,
}

impl Holidays {
    /// The first working day that is not before `day`.
    fn working_day_from(&self, day: Day) -> Day {
        let year = day.0.year();
        let holidays = [self.in_year(year), self.in_year(year + 1)].concat();
        first_weekday(day, &holidays)
    }

    /// The public holidays of a year, with the substitute days for those that fall on a weekend.
    fn in_year(&self, year: i16) -> Vec<Day> {
        let mut days: Vec<Day> = self
            .fixed
            .iter()
            .flat_map(|&[month, day]| Date::new(year, month, day))
            .map(Day)
            .collect();

        for day in days.clone().into_iter().filter(|day| day.is_weekend()) {
            match self.substitute {
                Some(Substitute::Nearest) if day.0.weekday() == Weekday::Saturday => {
                    days.push(day.add_days(-1))
                }
                Some(_) => days.push(first_weekday(day, &days)),
                None => {}
            }
        }

        days.extend(
            self.easter
                .iter()
                .map(|offset| easter(year).add_days(*offset)),
        );
        days.extend(self.weekdays.iter().flat_map(|&[month, nth, weekday]| {
            Date::new(year, month, 1)?
                .nth_weekday_of_month(nth, Weekday::from_monday_one_offset(weekday)?)
                .map(Day)
        }));
        days
    }
}

/// The first day from `day` on that is neither on a weekend nor in `except`.
fn first_weekday(mut day: Day, except: &[Day]) -> Day {
    while day.is_weekend() || except.contains(&day) {
        day = day.add_days(1);
    }
    day
}

/// Easter Sunday, by the anonymous Gregorian algorithm.
fn easter(year: i16) -> Day {
    let golden = year % 19;
    let century = year / 100;
    let rest = year % 100;
    let moon = (19 * golden + century - century / 4 - (8 * century + 13) / 25 + 15) % 30;
    let sunday = (32 + 2 * (century % 4) + 2 * (rest / 4) - moon - rest % 4) % 7;
    let correction = (golden + 11 * moon + 22 * sunday) / 451;
    Day(Date::constant(year, 3, 22)).add_days((moon + sunday - 7 * correction).into())
}
