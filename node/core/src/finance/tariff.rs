//! Evaluates an offer locally: what it would cost for the user's own readings, and whether they
//! meet its criteria.
//!
//! The price is the first year's: `once`, twelve times `monthly`, and the energy of the newest 365
//! days of readings. It is computed in integers and rounded once. A route calls
//! [`super::Books::cost`], which caches the year.

mod criteria;
#[cfg(test)]
mod tests;
mod year;

use allod_formats::offer::{Amount, HourRange};
use allod_protocol::{
    model::value::Decimal,
    wire::offer::{Hours, Price},
};
use itertools::Itertools;
use strum::IntoStaticStr;

use self::year::{Band, DAY_MINUTES, YEAR_SECONDS};
pub use self::{
    criteria::{Verdict, judge},
    year::{Month, Year},
};

/// Prices are in millionths.
const MILLIONTHS_A_CENT: i128 = 10_000;
/// The cost of energy is in millionths, times billionths of a kWh, times the minutes over which a
/// day is spread.
const ENERGY_UNITS: i128 = 1_000_000_000 * DAY_MINUTES as i128;

/// The first year's cost with taxes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cost {
    pub total: Amount,
    /// The parts in cents, which add up to the total. `fees_cents` is twelve months.
    pub once_cents: i128,
    pub fees_cents: i128,
    pub energy_cents: i128,
    /// The number of days with readings, if they are fewer than 365 and were scaled up.
    pub scaled_from_days: Option<u16>,
    /// Whether some readings are daily, and were spread evenly over their hours.
    pub is_spread: bool,
    /// Whether a rate begins or ends in the middle of readings.
    pub has_cut_readings: bool,
    /// What each of [`Year::months`] would have cost: its own readings, and the fee for the time
    /// that they cover. Nothing is scaled up here, and `once` is left out.
    pub months_cents: Vec<i128>,
}

impl Cost {
    #[must_use]
    pub const fn is_estimated(&self) -> bool {
        self.scaled_from_days.is_some() || self.is_spread || self.has_cut_readings
    }
}

/// Why no price can be told.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum Unpriced {
    /// There is less than a day of readings.
    NoReadings,
    /// A rate uses the meter's off-peak hours, and the person has not entered them.
    NoOffPeak,
    UnknownZone,
    /// It has both the meter's hours and hours by another clock than the person's.
    TwoClocks,
    /// The numbers are beyond any real price or meter.
    OutOfRange,
}

impl Unpriced {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// What a price would cost for this year of readings. `off_peak` is empty if the meter's hours are
/// unknown.
pub fn cost(price: &Price, year: &Year, off_peak: &[HourRange]) -> Result<Cost, Unpriced> {
    let Some(kwh) = price.kwh else {
        return add_up(price, year, &vec![0; year.months().len()]).ok_or(Unpriced::OutOfRange);
    };
    if year.days() == 0 {
        return Err(Unpriced::NoReadings);
    }

    let has_meter_hours = price.rates.iter().any(|rate| rate.hours == Hours::Meter);
    if off_peak.is_empty() && has_meter_hours {
        return Err(Unpriced::NoOffPeak);
    }

    let bands = bands(price, kwh, off_peak).ok_or(Unpriced::OutOfRange)?;
    let zone = other_zone(price, year);
    let buckets = year.buckets(zone).ok_or(Unpriced::UnknownZone)?;
    if zone.is_some() && has_meter_hours {
        return Err(Unpriced::TwoClocks);
    }

    let cost = buckets
        .costs(&bands)
        .and_then(|energy| add_up(price, year, &energy))
        .ok_or(Unpriced::OutOfRange)?;
    Ok(Cost {
        has_cut_readings: buckets.has_cut_readings(&bands),
        ..cost
    })
}

/// The zone of a price's hours, unless its clock is the user's. The meter's hours always follow the
/// user's clock, or a seller could move them into the daytime.
#[must_use]
pub fn other_zone<'p>(price: &'p Price, year: &Year) -> Option<&'p str> {
    let has_hours = price.rates.iter().any(|rate| rate.hours != Hours::Meter);
    (has_hours && !year.is_local(&price.zone)).then_some(&price.zone)
}

/// Cuts the week into bands with one price each.
fn bands(price: &Price, kwh: Decimal, off_peak: &[HourRange]) -> Option<Vec<Band>> {
    let ranges = |hours| match hours {
        Hours::Between {
            from_minute,
            to_minute,
        } => vec![HourRange {
            from_minute,
            to_minute,
        }],
        Hours::Meter => off_peak.to_vec(),
    };

    let rates: Vec<_> = price
        .rates
        .iter()
        .map(|rate| (rate, ranges(rate.hours)))
        .collect();
    let ends = rates
        .iter()
        .flat_map(|(_, ranges)| ranges)
        .flat_map(|range| [range.from_minute, range.to_minute]);
    let cuts = ends
        .filter(|minute| *minute < DAY_MINUTES)
        .chain([0, DAY_MINUTES])
        .sorted()
        .dedup();

    let band = |(weekday, (from, to)): (usize, (u16, u16))| {
        let applies = |days: u8, ranges: &[HourRange]| {
            days & (1 << weekday) != 0 && ranges.iter().any(|range| range.covers(from))
        };
        let first = rates
            .iter()
            .find(|(rate, ranges)| applies(rate.days, ranges));
        let millionths = first.map_or(kwh, |(rate, _)| rate.kwh).millionths()?;
        Some(Band {
            weekday,
            minutes: from..to,
            millionths,
        })
    };

    (0..7)
        .cartesian_product(cuts.tuple_windows())
        .map(band)
        .collect()
}

/// Adds the fixed amounts to the energy of each month. Returns `None` on overflow.
fn add_up(price: &Price, year: &Year, energy: &[i128]) -> Option<Cost> {
    let once = price.once.millionths()?;
    let monthly = price.monthly.millionths()?;
    let fixed = monthly.checked_mul(12)?.checked_add(once)?;

    // The fixed amounts and the energy, of which the fraction `times / over` is taken, in cents.
    let cents = |fixed: i128, energy: i128, times: i64, over: i64| {
        let unit = ENERGY_UNITS * i128::from(over);
        rounded(
            fixed
                .checked_mul(unit)?
                .checked_add(energy.checked_mul(times.into())?)?,
            unit * MILLIONTHS_A_CENT,
        )
    };

    let month = |(month, energy): (&Month, &i128)| {
        cents(
            monthly.checked_mul(month.covered_s.into())? / i128::from(month.length_s),
            *energy,
            1,
            1,
        )
    };
    let is_by_kwh = price.kwh.is_some();
    let is_scaled = is_by_kwh && year.covered_s() < YEAR_SECONDS;
    let (times, over) = if is_scaled {
        (YEAR_SECONDS, year.covered_s())
    } else {
        (1, 1)
    };

    let total = cents(
        fixed,
        energy
            .iter()
            .try_fold(0_i128, |sum, month| sum.checked_add(*month))?,
        times,
        over,
    )?;
    let once_cents = rounded(once, MILLIONTHS_A_CENT)?;
    let fixed_cents = rounded(fixed, MILLIONTHS_A_CENT)?;

    Some(Cost {
        total: Amount {
            cents: total,
            currency: price.currency.clone(),
        },
        once_cents,
        fees_cents: fixed_cents - once_cents,
        energy_cents: total - fixed_cents,
        scaled_from_days: is_scaled.then(|| year.days()),
        is_spread: is_by_kwh && year.has_daily_readings(),
        has_cut_readings: false,
        months_cents: year
            .months()
            .iter()
            .zip(energy)
            .map(month)
            .collect::<Option<_>>()?,
    })
}

/// Divides, and rounds a half away from zero.
fn rounded(number: i128, divisor: i128) -> Option<i128> {
    Some(number.checked_add(number.signum() * (divisor / 2))? / divisor)
}
