//! Computes the rounded answers that can be shared instead of the data behind them
//! (`docs/protocol/lending.md` §10.6).
//!
//! Each is computed as of the first of a month, from the twelve months before. Gifts that have not
//! been accepted don't count. The engine, not this module, stores which answers were shared.

#[cfg(test)]
mod tests;

use std::{
    collections::{BTreeMap, BTreeSet},
    ops::Range,
    sync::Arc,
};

use allod_protocol::model::{
    answer::Month,
    relay::{Area, ComputedAnswer},
    time::Timestamp,
    value::Scalar,
};
use allod_runtime::country;
use allod_text::{
    answers::{AGE_BANDS, MONTHLY_MAX, NO_CURRENCY, YEARLY_MAX_KWH},
    time_text::{from_jiff, to_jiff},
};
use jiff::{Span, civil::Date, tz::TimeZone};
use rust_decimal::{Decimal, RoundingStrategy, prelude::ToPrimitive};
use strum::IntoStaticStr;

use crate::{Books, Payment, covered_share, readings::MeterReading};

/// The steps to which the answers are rounded.
const YEARLY_STEP_KWH: i64 = 500;
const NIGHT_SHARE_STEP_PERCENT: i64 = 10;
const SPENDING_STEP: i64 = 250;
const INCOME_STEP: i64 = 500;
const READING_DAYS_MIN: usize = 90;
const STATEMENT_MONTHS_MIN: usize = 3;
const HOUR_S: i64 = 3_600;
/// A day counts for the night share only if readings of an hour or less cover this much of it,
/// which is all of a day on which the clocks go forward. A day with a gap would tilt the share.
const WHOLE_DAY_S: i64 = 23 * HOUR_S;

/// The data that an answer needs and the node does not have.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum MissingData {
    Birthday,
    /// A postcode, or a country that Allod knows.
    Address,
    Readings,
    HourlyReadings,
    Statements,
}

impl MissingData {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// The month for which answers are computed.
#[derive(Clone, Debug)]
pub struct AsOf {
    /// The first day of the month.
    pub first_day: Date,
    zone: TimeZone,
}

impl AsOf {
    /// The month that this moment lies in, in this time zone.
    #[must_use]
    pub fn month_containing(now: Timestamp, zone: TimeZone) -> Self {
        let local_time = zone.to_datetime(to_jiff(now).unwrap_or_default());
        Self {
            first_day: local_time.date().first_of_month(),
            zone,
        }
    }

    /// The month as the engine stores it.
    #[must_use]
    pub fn month(&self) -> Month {
        let ends = self.start_of(self.first_day.saturating_add(Span::new().months(1)));
        Month {
            year: self.first_day.year(),
            month: self.first_day.month(),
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

    /// The twelve months that end just before this month.
    fn year_before(&self) -> Range<Date> {
        self.first_day.saturating_sub(Span::new().years(1))..self.first_day
    }
}

/// The person's own data, from which answers are computed.
pub trait OwnData {
    /// A field of the person's own contact, or an empty text.
    fn contact_field(&self, field: &str) -> String;

    /// The books as of now.
    fn books(&mut self) -> Arc<Books>;
}

/// Computes one answer from the node's own records.
///
/// # Errors
/// If the records that it needs are missing, or are too few.
pub fn compute(
    data: &mut impl OwnData,
    answer: ComputedAnswer,
    as_of: &AsOf,
) -> Result<Scalar, MissingData> {
    match answer {
        ComputedAnswer::Over18 => {
            let years = age_in_years(&data.contact_field("birthday"), as_of)?;
            Ok(Scalar::Boolean(years >= 18))
        }
        ComputedAnswer::AgeBand => {
            let years = age_in_years(&data.contact_field("birthday"), as_of)?;
            Ok(Scalar::Integer(i64::from(age_band(years)).into()))
        }
        ComputedAnswer::HomeArea => {
            let area = home_area(
                &data.contact_field("country"),
                &data.contact_field("postcode"),
            )?;
            Ok(Scalar::Text(area.to_string()))
        }
        ComputedAnswer::EnergyYearly => {
            let kwh = yearly_consumption_kwh(&data.books(), as_of)?;
            Ok(Scalar::Integer(kwh.into()))
        }
        ComputedAnswer::NightShare => {
            let percent = night_share(data.books().electricity(), as_of)?;
            Ok(Scalar::Integer(percent.into()))
        }
        ComputedAnswer::SpendMonthly => {
            let books = data.books();
            monthly_mean(&books, books.spending(), SPENDING_STEP, as_of)
        }
        ComputedAnswer::IncomeMonthly => {
            let books = data.books();
            let credits = books.income.iter().map(|credit| (credit, credit.amount));
            monthly_mean(&books, credits, INCOME_STEP, as_of)
        }
    }
}

/// Whole years on the first of the month. Somebody born on 29 February is a year older on 1 March.
fn age_in_years(birthday: &str, as_of: &AsOf) -> Result<i16, MissingData> {
    let born = birthday
        .trim()
        .parse::<Date>()
        .map_err(|_| MissingData::Birthday)?;
    let day = as_of.first_day;

    // Address books write the year 1604 or 0 for a birthday whose year is not known.
    if born.year() < 1900 || born > day.last_of_month() {
        return Err(MissingData::Birthday);
    }

    let is_before_birthday = (day.month(), day.day()) < (born.month(), born.day());
    let years = day.year() - born.year() - i16::from(is_before_birthday);
    Ok(years.max(0))
}

/// The lower end of the band that contains `age`.
fn age_band(age: i16) -> i16 {
    AGE_BANDS
        .into_iter()
        .rfind(|lower| *lower <= age)
        .unwrap_or_default()
}

/// The country's code with the first two characters of the postcode.
fn home_area(country: &str, postcode: &str) -> Result<Area, MissingData> {
    let country = country::find_code(country).unwrap_or(country.trim());

    // The letters of `F-69003` or `LV-1050` name the country again.
    let is_country = |letters: &str| {
        letters.len() <= 3 && letters.bytes().all(|byte| byte.is_ascii_alphabetic())
    };
    let postcode = postcode.trim();
    let postcode = match postcode.split_once('-') {
        Some((prefix, rest)) if is_country(prefix) => rest,
        _ => postcode,
    };

    let start: String = postcode
        .chars()
        .filter(|letter| !letter.is_whitespace())
        .take(2)
        .collect();
    Area::parse(&format!("{country}-{start}")).ok_or(MissingData::Address)
}

/// The nearest multiple of `step` from 0 to `max`. A half is rounded up.
fn round_to_step(value: Decimal, step: i64, max: i64) -> i64 {
    let steps = value.clamp(Decimal::ZERO, max.into()) / Decimal::from(step);
    steps
        .round_dp_with_strategy(0, RoundingStrategy::MidpointAwayFromZero)
        .to_i64()
        .unwrap_or_default()
        * step
}

/// The yearly electricity consumption, rounded to [`YEARLY_STEP_KWH`]. It is 365 times the mean of
/// those days of the past twelve months that have a reading.
fn yearly_consumption_kwh(books: &Books, as_of: &AsOf) -> Result<i64, MissingData> {
    let electricity = books.usage.iter().filter(|usage| usage.is_electricity());
    let days: Vec<Decimal> = electricity
        .flat_map(|usage| usage.days.range(as_of.year_before()))
        .map(|(_, kwh)| *kwh)
        .collect();
    if days.len() < READING_DAYS_MIN {
        return Err(MissingData::Readings);
    }

    let kwh = days.iter().sum::<Decimal>() * Decimal::from(365) / Decimal::from(days.len());
    Ok(round_to_step(kwh, YEARLY_STEP_KWH, YEARLY_MAX_KWH))
}

/// One day's readings of an hour or less.
#[derive(Default)]
struct DayUsage {
    /// How many seconds of the day the readings cover.
    covered_s: i64,
    /// The end of the latest reading, in Unix time.
    last_end_s: i64,
    total_kwh: Decimal,
    night_kwh: Decimal,
}

/// The percentage of the energy whose readings start from 22:00 to 06:00, by the local clock.
fn night_share(readings: &[MeterReading], as_of: &AsOf) -> Result<i64, MissingData> {
    let mut days = usage_by_day(readings, as_of);
    days.retain(|_, day| day.covered_s >= WHOLE_DAY_S);

    let total_kwh: Decimal = days.values().map(|day| day.total_kwh).sum();
    let night_kwh: Decimal = days.values().map(|day| day.night_kwh).sum();
    if days.len() < READING_DAYS_MIN || total_kwh <= Decimal::ZERO {
        return Err(MissingData::HourlyReadings);
    }

    let percent = night_kwh.clamp(Decimal::ZERO, total_kwh) * Decimal::ONE_HUNDRED / total_kwh;
    Ok(round_to_step(percent, NIGHT_SHARE_STEP_PERCENT, 100))
}

/// Groups the previous year's readings of an hour or less by the local day on which they start.
fn usage_by_day(readings: &[MeterReading], as_of: &AsOf) -> BTreeMap<Date, DayUsage> {
    let year = as_of.year_before();
    let mut days = BTreeMap::<Date, DayUsage>::new();

    for reading in readings {
        if reading.end_s - reading.start_s > HOUR_S {
            continue;
        }
        let Ok(start) = jiff::Timestamp::from_second(reading.start_s) else {
            continue;
        };
        let start = as_of.zone.to_datetime(start);
        if !year.contains(&start.date()) {
            continue;
        }

        let day = days.entry(start.date()).or_default();
        // The hours of a second meter add energy, but no time.
        day.covered_s += (reading.end_s - reading.start_s.max(day.last_end_s)).max(0);
        day.last_end_s = day.last_end_s.max(reading.end_s);
        day.total_kwh += reading.kwh;
        if !(6..22).contains(&start.hour()) {
            day.night_kwh += reading.kwh;
        }
    }
    days
}

/// The monthly mean of `amounts`, rounded to `step`, as a text such as `1250 EUR`. Only the most
/// frequent currency is included, and only those of the past twelve months that the person's own
/// statements cover. A partial month counts for its share of days.
fn monthly_mean<'b>(
    books: &Books,
    amounts: impl Iterator<Item = (&'b Payment, Decimal)>,
    step: i64,
    as_of: &AsOf,
) -> Result<Scalar, MissingData> {
    let (currency, months) = main_currency_and_months(books, as_of)
        .filter(|(_, months)| months.len() >= STATEMENT_MONTHS_MIN)
        .ok_or(MissingData::Statements)?;

    let mut sum = Decimal::ZERO;
    for (line, amount) in amounts {
        if &*line.currency == currency && months.contains(&line.day.first_of_month()) {
            sum += amount;
        }
    }

    let lines = books.payments.iter().chain(&books.income);
    let days: BTreeSet<Date> = lines
        .filter(|line| !line.is_from_company && &*line.currency == currency)
        .map(|line| line.day)
        .collect();
    let covered: Decimal = months
        .iter()
        .map(|month| covered_share(*month, &days))
        .sum();
    let mean = round_to_step(sum / covered, step, MONTHLY_MAX);

    // A file may have any text in its currency column, and that text must not be shared.
    let is_code = currency.len() == 3 && currency.bytes().all(|byte| byte.is_ascii_uppercase());
    let code = if is_code { currency } else { NO_CURRENCY };
    Ok(Scalar::Text(format!("{mean} {code}")))
}

/// The most frequent currency in the person's own statements of the previous year, and the first
/// days of the months that have a line in it.
fn main_currency_and_months<'b>(
    books: &'b Books,
    as_of: &AsOf,
) -> Option<(&'b str, BTreeSet<Date>)> {
    let year = as_of.year_before();
    let mut days_by_currency: BTreeMap<&str, Vec<Date>> = BTreeMap::new();
    for line in books.payments.iter().chain(&books.income) {
        if !line.is_from_company && year.contains(&line.day) {
            days_by_currency
                .entry(&line.currency)
                .or_default()
                .push(line.day);
        }
    }

    let (currency, days) = days_by_currency
        .into_iter()
        .max_by_key(|(_, days)| days.len())?;
    Some((
        currency,
        days.iter().map(|day| day.first_of_month()).collect(),
    ))
}
