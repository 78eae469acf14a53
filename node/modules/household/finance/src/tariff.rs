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

use allod_protocol::{
    model::value::Decimal,
    wire::offer::{Hours, Price},
};
use itertools::Itertools;
use strum::{EnumString, IntoStaticStr};

use self::year::{Band, DAY_MINUTES, YEAR_SECONDS};
pub use self::{
    criteria::{Verdict, evaluate_criterion},
    year::{CoveredMonth, ReadingYear},
};
use crate::offer::{Amount, HourRange};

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
    /// What each of [`ReadingYear::months`] would have cost: its own readings, and the fee for the
    /// time that they cover. Nothing is scaled up here, and `once` is left out.
    pub months_cents: Vec<i128>,
}

impl Cost {
    /// Whether the cost is an estimate, since readings were scaled up, spread over their day, or
    /// cut by a rate.
    #[must_use]
    pub const fn is_estimated(&self) -> bool {
        self.scaled_from_days.is_some() || self.is_spread || self.has_cut_readings
    }
}

/// Why no price can be computed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumString, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum PricingError {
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

impl PricingError {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// What a price would cost for this year of readings. `off_peak` is empty if the meter's hours are
/// unknown.
///
/// # Errors
/// If the price needs readings or hours that are missing, or cannot be evaluated.
pub fn compute_cost(
    price: &Price,
    year: &ReadingYear,
    off_peak: &[HourRange],
) -> Result<Cost, PricingError> {
    let Some(kwh) = price.kwh else {
        let no_energy = vec![0; year.months().len()];
        return add_fixed_amounts(price, year, &no_energy).ok_or(PricingError::OutOfRange);
    };
    if year.days() == 0 {
        return Err(PricingError::NoReadings);
    }

    let has_meter_hours = price.rates.iter().any(|rate| rate.hours == Hours::Meter);
    if off_peak.is_empty() && has_meter_hours {
        return Err(PricingError::NoOffPeak);
    }

    let bands = price_bands(price, kwh, off_peak).ok_or(PricingError::OutOfRange)?;
    let zone = foreign_zone(price, year);
    let buckets = year.buckets(zone).ok_or(PricingError::UnknownZone)?;
    if zone.is_some() && has_meter_hours {
        return Err(PricingError::TwoClocks);
    }

    let cost = buckets
        .monthly_costs(&bands)
        .and_then(|energy| add_fixed_amounts(price, year, &energy))
        .ok_or(PricingError::OutOfRange)?;
    Ok(Cost {
        has_cut_readings: buckets.has_cut_readings(&bands),
        ..cost
    })
}

/// The time zone in which a price states its hours, or `None` if that zone keeps the user's time or
/// the price states no hours. The meter's off-peak hours always follow the user's clock, or a
/// seller could move them into the daytime.
#[must_use]
pub fn foreign_zone<'p>(price: &'p Price, year: &ReadingYear) -> Option<&'p str> {
    let has_hours = price.rates.iter().any(|rate| rate.hours != Hours::Meter);
    if has_hours && !year.is_local(&price.zone) {
        Some(&price.zone)
    } else {
        None
    }
}

/// Cuts the week into bands with one price each. `base_price` applies where no rate does. Returns
/// `None` on overflow.
fn price_bands(price: &Price, base_price: Decimal, off_peak: &[HourRange]) -> Option<Vec<Band>> {
    let rates: Vec<_> = price
        .rates
        .iter()
        .map(|rate| (rate, hour_ranges(rate.hours, off_peak)))
        .collect();
    let boundaries: Vec<u16> = rates
        .iter()
        .flat_map(|(_, ranges)| ranges)
        .flat_map(|range| [range.from_minute, range.to_minute])
        .filter(|minute| *minute < DAY_MINUTES)
        .chain([0, DAY_MINUTES])
        .sorted()
        .dedup()
        .collect();

    let mut bands = Vec::new();
    for weekday in 0..7 {
        for (&from, &to) in boundaries.iter().tuple_windows() {
            let first_match = rates.iter().find(|(rate, ranges)| {
                rate.days & (1 << weekday) != 0 && ranges.iter().any(|range| range.covers(from))
            });
            let kwh_price = first_match.map_or(base_price, |(rate, _)| rate.kwh);
            bands.push(Band {
                weekday,
                minutes: from..to,
                millionths: kwh_price.millionths()?,
            });
        }
    }
    Some(bands)
}

/// The times of day at which a rate applies: its own hours, or the meter's off-peak hours.
fn hour_ranges(hours: Hours, off_peak: &[HourRange]) -> Vec<HourRange> {
    match hours {
        Hours::Between {
            from_minute,
            to_minute,
        } => vec![HourRange {
            from_minute,
            to_minute,
        }],
        Hours::Meter => off_peak.to_vec(),
    }
}

/// Computes the first year's cost from a price's one-off and monthly fees and from
/// `energy_by_month`, the energy cost of each month in millionths times [`ENERGY_UNITS`]. Less than
/// a year of readings is scaled up to a year. Returns `None` on overflow.
fn add_fixed_amounts(price: &Price, year: &ReadingYear, energy_by_month: &[i128]) -> Option<Cost> {
    let once = price.once.millionths()?;
    let monthly = price.monthly.millionths()?;
    let fixed = monthly.checked_mul(12)?.checked_add(once)?;
    let energy = energy_by_month
        .iter()
        .try_fold(0_i128, |sum, month| sum.checked_add(*month))?;

    let is_by_kwh = price.kwh.is_some();
    let is_scaled = is_by_kwh && year.covered_s() < YEAR_SECONDS;
    let total_cents = if is_scaled {
        to_cents(
            fixed,
            energy.checked_mul(YEAR_SECONDS.into())?,
            year.covered_s(),
        )?
    } else {
        to_cents(fixed, energy, 1)?
    };
    let once_cents = divide_rounded(once, MILLIONTHS_A_CENT)?;
    let fixed_cents = divide_rounded(fixed, MILLIONTHS_A_CENT)?;

    let mut months_cents = Vec::new();
    for (month, energy) in year.months().iter().zip(energy_by_month) {
        let fee = monthly.checked_mul(month.covered_s.into())? / i128::from(month.length_s);
        months_cents.push(to_cents(fee, *energy, 1)?);
    }

    Some(Cost {
        total: Amount {
            cents: total_cents,
            currency: price.currency.clone(),
        },
        once_cents,
        fees_cents: fixed_cents - once_cents,
        energy_cents: total_cents - fixed_cents,
        scaled_from_days: is_scaled.then(|| year.days()),
        is_spread: is_by_kwh && year.has_daily_readings(),
        has_cut_readings: false,
        months_cents,
    })
}

/// Computes `fixed + energy / energy_divisor` in cents, and rounds only once. `fixed` is in
/// millionths, and `energy` in millionths times [`ENERGY_UNITS`].
fn to_cents(fixed: i128, energy: i128, energy_divisor: i64) -> Option<i128> {
    let unit = ENERGY_UNITS * i128::from(energy_divisor);
    let sum = fixed.checked_mul(unit)?.checked_add(energy)?;
    divide_rounded(sum, unit * MILLIONTHS_A_CENT)
}

/// Divides, and rounds a half away from zero.
fn divide_rounded(number: i128, divisor: i128) -> Option<i128> {
    Some(number.checked_add(number.signum() * (divisor / 2))? / divisor)
}
