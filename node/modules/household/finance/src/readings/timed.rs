//! Picks the most detailed electricity readings, so that each day's energy is counted once.

use std::collections::BTreeMap;

use jiff::{civil::Date, tz::TimeZone};
use rust_decimal::Decimal;

use crate::{DAY_SECONDS, unix_seconds_range};

/// Two totals of one day that differ by less than a twentieth are taken to be the same energy.
const SAME_WITHIN: Decimal = Decimal::from_parts(5, 0, 0, false, 2);

/// The energy that one meter counted between two moments. It is a day's at most.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MeterReading {
    /// Seconds since 1970.
    pub start_s: i64,
    pub end_s: i64,
    pub kwh: Decimal,
}

impl MeterReading {
    /// Whether it is a whole day's, and so says nothing about the hours. The shortest day has 23 of
    /// them.
    #[must_use]
    pub const fn is_daily(&self) -> bool {
        self.end_s - self.start_s >= DAY_SECONDS - 3_600
    }
}

/// A reading with its start and end, in seconds since 1970.
#[derive(Clone, Copy)]
pub(super) struct Interval {
    pub(super) start_s: i64,
    pub(super) end_s: i64,
    pub(super) amount: Decimal,
}

/// What one meter counted on one day.
pub(super) struct MeterDay {
    pub(super) meter: usize,
    pub(super) total: Decimal,
    /// The readings of less than a day, which do not overlap. The list is empty if only `total`
    /// covers the whole day.
    pub(super) intervals: Vec<Interval>,
}

/// What all meters counted on one day.
///
/// A supplier's file often names no meter. It is then taken to count the same energy as the meters
/// that have a name.
#[derive(Default)]
pub(super) struct DayCounts {
    pub(super) named: Vec<MeterDay>,
    pub(super) unnamed: Vec<MeterDay>,
}

impl DayCounts {
    /// The day's total: the sum of the named meters or that of the unnamed ones, whichever is
    /// higher, since both measure the same energy.
    pub(super) fn total(&self) -> Decimal {
        total(&self.named)
            .max(total(&self.unnamed))
            .unwrap_or_default()
    }

    /// Chooses between the named and the unnamed meters. Those with the higher total win, unless
    /// the others have nearly the same total in more intervals.
    fn into_most_detailed(self) -> Vec<MeterDay> {
        let (lower, higher) = if total(&self.named) <= total(&self.unnamed) {
            (self.named, self.unnamed)
        } else {
            (self.unnamed, self.named)
        };

        let is_same_energy = match (total(&lower), total(&higher)) {
            (Some(low), Some(high)) => high - low <= high * SAME_WITHIN,
            _ => false,
        };
        if is_same_energy && interval_count(&lower) > interval_count(&higher) {
            lower
        } else {
            higher
        }
    }
}

/// The sum of these meters, or `None` if there are none.
fn total(meters: &[MeterDay]) -> Option<Decimal> {
    if meters.is_empty() {
        return None;
    }
    Some(meters.iter().map(|meter| meter.total).sum())
}

fn interval_count(meters: &[MeterDay]) -> usize {
    meters.iter().map(|meter| meter.intervals.len()).sum()
}

/// Returns the most detailed readings of each day, oldest first.
pub(super) fn most_detailed_readings(
    days: BTreeMap<Date, DayCounts>,
    zone: &TimeZone,
) -> Vec<MeterReading> {
    let mut all = Vec::new();
    let mut by_meter = BTreeMap::<usize, Vec<MeterReading>>::new();
    for (day, counts) in days {
        let Some((start_s, end_s)) = unix_seconds_range(day, day, zone) else {
            continue;
        };

        for counted in counts.into_most_detailed() {
            if counted.intervals.is_empty() {
                all.push(MeterReading {
                    start_s,
                    end_s,
                    kwh: counted.total,
                });
            }
            let readings = counted.intervals.into_iter().map(|interval| MeterReading {
                start_s: interval.start_s,
                end_s: interval.end_s,
                kwh: interval.amount,
            });
            by_meter.entry(counted.meter).or_default().extend(readings);
        }
    }

    for mut readings in by_meter.into_values() {
        // Two files may put the same half hour on different days.
        readings.sort_by_key(|reading| (reading.start_s, -reading.end_s));
        readings.dedup_by(|next, previous| next.start_s < previous.end_s);
        fill_missing_ends(&mut readings);
        all.append(&mut readings);
    }

    all.sort_by_key(|reading| reading.start_s);
    all
}

/// Gives an end to the readings whose file names none, which arrive here with a length of one
/// second. Each gets the median time between two readings, or less if the next begins sooner.
/// `readings` are those of one meter, oldest first.
fn fill_missing_ends(readings: &mut [MeterReading]) {
    let gaps: Vec<i64> = readings
        .windows(2)
        .map(|pair| pair[1].start_s - pair[0].start_s)
        .collect();

    let mut sorted = gaps.clone();
    sorted.sort_unstable();
    let usual_step = sorted
        .get(sorted.len().saturating_sub(1) / 2)
        .map_or(DAY_SECONDS, |gap| DAY_SECONDS.min(*gap));

    for (reading, gap) in readings
        .iter_mut()
        .zip(gaps.into_iter().chain([usual_step]))
    {
        if reading.end_s - reading.start_s == 1 {
            reading.end_s = reading.start_s + usual_step.min(gap);
        }
    }
}
