//! Computes the rounded answers that can leave in place of the data behind them.
//!
//! Each is computed as of the first of a month, from the twelve months before. Gifts that wait for
//! a yes don't count. Nothing here knows which answers have left; the engine keeps those.

#[cfg(test)]
mod tests;

use std::{
    collections::{BTreeMap, BTreeSet},
    ops::Range,
};

use allod_formats::time_text::{from_jiff, to_jiff};
use allod_protocol::model::{
    answer::Month,
    market::{Area, ComputedAnswer},
    time::Timestamp,
    value::Scalar,
};
use jiff::{Span, civil::Date, tz::TimeZone};
use rust_decimal::{Decimal, RoundingStrategy, prelude::ToPrimitive};
use strum::IntoStaticStr;

use crate::{
    country,
    finance::{Books, Payment, readings::Reading},
    index::Index,
};

/// The lower ends of the age bands.
pub const AGE_BANDS: [i16; 6] = [0, 18, 26, 35, 50, 65];
/// The highest yearly consumption that is told, in kWh. Above it, few homes would share a value.
pub const YEARLY_MAX_KWH: i64 = 20_000;
/// The highest monthly amount that is told.
pub const MONTHLY_MAX: i64 = 10_000;
/// The code of ISO 4217 for "no currency", which stands where the statements name none.
pub const NO_CURRENCY: &str = "XXX";
const READING_DAYS_MIN: usize = 90;
const STATEMENT_MONTHS_MIN: usize = 3;
const HOUR_S: i64 = 3_600;
/// A day counts for the night share only if readings of an hour or less cover this much of it,
/// which is all of a day on which the clocks go forward. A day with a gap would tilt the share.
const WHOLE_DAY_S: i64 = 23 * HOUR_S;

/// What an answer lacks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum Lack {
    Birthday,
    /// A postcode, or a country that Allod knows.
    Address,
    Readings,
    HourlyReadings,
    Statements,
}

impl Lack {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// The month for which answers are computed.
#[derive(Clone, Debug)]
pub struct AsOf {
    pub first: Date,
    zone: TimeZone,
}

impl AsOf {
    /// The month that this moment lies in, in this time zone.
    #[must_use]
    pub fn at(now: Timestamp, zone: TimeZone) -> Self {
        Self {
            first: zone
                .to_datetime(to_jiff(now).unwrap_or_default())
                .date()
                .first_of_month(),
            zone,
        }
    }

    /// The month as the engine keeps it.
    #[must_use]
    pub fn month(&self) -> Month {
        let ends = self.start_of(self.first.saturating_add(Span::new().months(1)));
        Month {
            year: self.first.year(),
            month: self.first.month(),
            ends,
        }
    }

    /// The first moment of a day.
    #[must_use]
    pub fn start_of(&self, day: Date) -> Timestamp {
        self.zone
            .to_timestamp(day.into())
            .ok()
            .and_then(from_jiff)
            .unwrap_or_default()
    }

    fn year_before(&self) -> Range<Date> {
        self.first.saturating_sub(Span::new().years(1))..self.first
    }
}

/// Computes one answer from the node's own records.
pub fn compute(index: &mut Index, answer: ComputedAnswer, as_of: &AsOf) -> Result<Scalar, Lack> {
    let integer = |number: i64| Scalar::Integer(number.into());
    match answer {
        ComputedAnswer::Over18 => {
            age(&own(index, "birthday"), as_of).map(|age| Scalar::Boolean(age >= 18))
        }
        ComputedAnswer::AgeBand => {
            age(&own(index, "birthday"), as_of).map(|age| integer(band(age).into()))
        }
        ComputedAnswer::HomeArea => area(&own(index, "country"), &own(index, "postcode"))
            .map(|area| Scalar::Text(area.to_string())),
        ComputedAnswer::EnergyYearly => yearly(&index.books(), as_of).map(integer),
        ComputedAnswer::NightShare => night_share(index.books().electricity(), as_of).map(integer),
        ComputedAnswer::SpendMonthly => {
            let books = index.books();
            monthly(&books, books.spending(), 250, as_of)
        }
        ComputedAnswer::IncomeMonthly => {
            let books = index.books();
            monthly(
                &books,
                books.income.iter().map(|credit| (credit, credit.amount)),
                500,
                as_of,
            )
        }
    }
}

/// One of the person's own details, or an empty text.
fn own(index: &Index, field: &str) -> String {
    index.text("contact/me", field).unwrap_or_default()
}

/// Whole years on the first of the month. Somebody born on 29 February is a year older on 1 March.
fn age(birthday: &str, as_of: &AsOf) -> Result<i16, Lack> {
    let born = birthday
        .trim()
        .parse::<Date>()
        .map_err(|_| Lack::Birthday)?;
    let on = as_of.first;

    // Address books write the year 1604 or 0 for a birthday whose year is not known.
    if born.year() < 1900 || born > on.last_of_month() {
        return Err(Lack::Birthday);
    }

    Ok(
        (on.year() - born.year() - i16::from((on.month(), on.day()) < (born.month(), born.day())))
            .max(0),
    )
}

fn band(age: i16) -> i16 {
    AGE_BANDS
        .into_iter()
        .rfind(|lower| *lower <= age)
        .unwrap_or_default()
}

fn area(country: &str, postcode: &str) -> Result<Area, Lack> {
    let country = country::code(country).unwrap_or(country.trim());
    // The letters of `F-69003` or `LV-1050` name the country again.
    let is_country = |letters: &str| {
        letters.len() <= 3 && letters.bytes().all(|byte| byte.is_ascii_alphabetic())
    };
    let postcode = postcode.trim();
    let postcode = postcode
        .split_once('-')
        .filter(|(letters, _)| is_country(letters))
        .map_or(postcode, |both| both.1);
    let start: String = postcode
        .chars()
        .filter(|letter| !letter.is_whitespace())
        .take(2)
        .collect();
    Area::parse(&format!("{country}-{start}")).ok_or(Lack::Address)
}

/// The nearest multiple of `step` from 0 to `most`. A half is rounded up.
fn rounded(value: Decimal, step: i64, most: i64) -> i64 {
    let steps = value.clamp(Decimal::ZERO, most.into()) / Decimal::from(step);
    steps
        .round_dp_with_strategy(0, RoundingStrategy::MidpointAwayFromZero)
        .to_i64()
        .unwrap_or_default()
        * step
}

/// The mean of the days that have a reading, times 365.
fn yearly(books: &Books, as_of: &AsOf) -> Result<i64, Lack> {
    let electricity = books.usage.iter().filter(|usage| usage.is_electricity());
    let days: Vec<Decimal> = electricity
        .flat_map(|usage| usage.days.range(as_of.year_before()))
        .map(|day| *day.1)
        .collect();
    if days.len() < READING_DAYS_MIN {
        return Err(Lack::Readings);
    }

    Ok(rounded(
        days.iter().sum::<Decimal>() * Decimal::from(365) / Decimal::from(days.len()),
        500,
        YEARLY_MAX_KWH,
    ))
}

/// The percentage of the energy whose readings start from 22:00 to 06:00, by the local clock.
fn night_share(readings: &[Reading], as_of: &AsOf) -> Result<i64, Lack> {
    #[derive(Default)]
    struct Day {
        covered_s: i64,
        reached_s: i64,
        all: Decimal,
        night: Decimal,
    }
    let mut days = BTreeMap::<Date, Day>::new();
    let year = as_of.year_before();

    for reading in readings
        .iter()
        .filter(|reading| reading.end_s - reading.start_s <= HOUR_S)
    {
        let Ok(start) = jiff::Timestamp::from_second(reading.start_s) else {
            continue;
        };

        let start = as_of.zone.to_datetime(start);
        if year.contains(&start.date()) {
            let day = days.entry(start.date()).or_default();
            // The hours of a second meter add energy, and no time.
            day.covered_s += (reading.end_s - reading.start_s.max(day.reached_s)).max(0);
            day.reached_s = day.reached_s.max(reading.end_s);
            day.all += reading.kwh;
            day.night += if (6..22).contains(&start.hour()) {
                Decimal::ZERO
            } else {
                reading.kwh
            };
        }
    }

    days.retain(|_, day| day.covered_s >= WHOLE_DAY_S);
    let all: Decimal = days.values().map(|day| day.all).sum();
    let night: Decimal = days.values().map(|day| day.night).sum();
    if days.len() < READING_DAYS_MIN || all <= Decimal::ZERO {
        return Err(Lack::HourlyReadings);
    }

    Ok(rounded(
        night.clamp(Decimal::ZERO, all) * Decimal::ONE_HUNDRED / all,
        10,
        100,
    ))
}

/// The mean of these amounts over the months that the person's own statements have, in their most
/// frequent currency.
fn monthly<'b>(
    books: &Books,
    amounts: impl Iterator<Item = (&'b Payment, Decimal)>,
    step: i64,
    as_of: &AsOf,
) -> Result<Scalar, Lack> {
    let year = as_of.year_before();
    let mut lines: BTreeMap<&str, (usize, BTreeSet<Date>)> = BTreeMap::new();
    for line in books
        .payments
        .iter()
        .chain(&books.income)
        .filter(|line| !line.is_foreign && year.contains(&line.day))
    {
        let (count, months) = lines.entry(&line.currency).or_default();
        *count += 1;
        months.insert(line.day.first_of_month());
    }

    let main = lines.into_iter().max_by_key(|(_, (count, _))| *count);
    let (currency, (_, months)) = main
        .filter(|(_, (_, months))| months.len() >= STATEMENT_MONTHS_MIN)
        .ok_or(Lack::Statements)?;
    let counts =
        |line: &Payment| &*line.currency == currency && months.contains(&line.day.first_of_month());
    let sum: Decimal = amounts
        .filter(|(line, _)| counts(line))
        .map(|(_, amount)| amount)
        .sum();

    // A file may have any text in its column for the currency, and that must not leave.
    let is_code = currency.len() == 3 && currency.bytes().all(|byte| byte.is_ascii_uppercase());
    let mean = rounded(sum / Decimal::from(months.len()), step, MONTHLY_MAX);
    Ok(Scalar::Text(format!(
        "{mean} {}",
        if is_code { currency } else { NO_CURRENCY }
    )))
}
