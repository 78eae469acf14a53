//! Picks the most detailed electricity readings, so that each day's energy is counted once.

use std::collections::BTreeMap;

use jiff::{civil::Date, tz::TimeZone};
use rust_decimal::Decimal;

use crate::finance::{DAY_SECONDS, seconds_of};

/// Two totals of one day that differ by less than a twentieth are taken to be the same energy.
const SAME_WITHIN: Decimal = Decimal::from_parts(5, 0, 0, false, 2);

/// The energy that one meter counted between two moments. It is a day's at most.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reading {
    /// Seconds since 1970.
    pub start_s: i64,
    pub end_s: i64,
    pub kwh: Decimal,
}

impl Reading {
    /// Whether it is a whole day's, and so says nothing about the hours. The shortest day has 23 of
    /// them.
    #[must_use]
    pub const fn is_daily(&self) -> bool {
        self.end_s - self.start_s >= DAY_SECONDS - 3_600
    }
}

/// What one meter counted on one day.
pub(super) struct Counted {
    pub(super) meter: usize,
    pub(super) total: Decimal,
    /// Start, end and amount, without overlaps. It is empty if only the total tells the whole day.
    pub(super) intervals: Vec<(i64, i64, Decimal)>,
}

pub(super) fn total(meters: &[Counted]) -> Option<Decimal> {
    (!meters.is_empty()).then(|| meters.iter().map(|meter| meter.total).sum())
}

/// Each day has the meters with a name and the one without, which count the same energy.
pub(super) fn readings(days: BTreeMap<Date, [Vec<Counted>; 2]>, zone: &TimeZone) -> Vec<Reading> {
    let mut all = Vec::new();
    let mut timed = BTreeMap::<usize, Vec<Reading>>::new();
    for (day, sides) in days {
        let Some((start_s, end_s)) = seconds_of(day, day, zone) else {
            continue;
        };
        for Counted {
            meter,
            total,
            intervals,
        } in finer(sides)
        {
            if intervals.is_empty() {
                all.push(Reading {
                    start_s,
                    end_s,
                    kwh: total,
                });
            }

            let readings = intervals.into_iter().map(|(start_s, end_s, kwh)| Reading {
                start_s,
                end_s,
                kwh,
            });
            timed.entry(meter).or_default().extend(readings);
        }
    }

    for mut readings in timed.into_values() {
        // Two files may put the same half hour on different days.
        readings.sort_by_key(|reading| (reading.start_s, -reading.end_s));
        readings.dedup_by(|next, kept| next.start_s < kept.end_s);
        give_ends(&mut readings);
        all.append(&mut readings);
    }

    all.sort_by_key(|reading| reading.start_s);
    all
}

/// The side with the higher total, unless the other tells the same energy in more readings.
fn finer(mut sides: [Vec<Counted>; 2]) -> Vec<Counted> {
    sides.sort_by_key(|side| total(side));
    let [lower, higher] = sides;
    let count = |side: &[Counted]| {
        side.iter()
            .map(|meter| meter.intervals.len())
            .sum::<usize>()
    };
    let is_same = total(&lower)
        .zip(total(&higher))
        .is_some_and(|(low, high)| high - low <= high * SAME_WITHIN);
    if is_same && count(&lower) > count(&higher) {
        lower
    } else {
        higher
    }
}

/// A reading whose file names no end comes with one second. It gets the meter's usual step, or less
/// if the next reading begins sooner.
fn give_ends(readings: &mut [Reading]) {
    let gaps: Vec<i64> = readings
        .windows(2)
        .map(|pair| pair[1].start_s - pair[0].start_s)
        .collect();
    let mut sorted = gaps.clone();
    sorted.sort_unstable();
    let step = sorted
        .get(sorted.len().saturating_sub(1) / 2)
        .map_or(DAY_SECONDS, |gap| DAY_SECONDS.min(*gap));
    for (reading, gap) in readings.iter_mut().zip(gaps.into_iter().chain([step])) {
        if reading.end_s - reading.start_s == 1 {
            reading.end_s = reading.start_s + step.min(gap);
        }
    }
}
