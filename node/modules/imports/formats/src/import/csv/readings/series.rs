//! Decides what the numbers of a meter mean by comparing them with each other, and turns them into
//! energy by interval.

use std::collections::HashSet;

use allod_api::table::{Column, Topic, Values};
use allod_text::vocabulary::Flow;
use itertools::Itertools;
use jiff::SignedDuration;
use rust_decimal::Decimal;

use crate::import::{
    Reason,
    csv::{
        meter::{Channel, Meter, Reading, Readings, Unit},
        table::Table,
    },
};

const HOUR: SignedDuration = SignedDuration::from_hours(1);
/// A home's use seldom rises this many times in a row.
const RISES_MIN: usize = 8;

/// How sure it is that numbers are those of a counter.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum IsCounter {
    No,
    Maybe,
    Surely,
}

impl Table<'_> {
    /// Converts a meter's numbers to what was used in each interval. It decides whether they are a
    /// cumulative counter, whose differences are then taken, and marks a doubtful decision as
    /// unsure. Rows at which a counter fell are added to `skipped`.
    pub(super) fn convert_to_usage(
        &mut self,
        meter: &Meter,
        mut readings: Vec<Reading>,
        skipped: &mut Readings,
    ) -> Vec<Reading> {
        let key = |reading: &Reading| (reading.channel, reading.meter, reading.register);
        let mut starts = HashSet::new();
        // When the clock goes back, the second row of a local time is an hour later.
        for reading in &mut readings {
            let is_ambiguous = reading.has_time
                && reading.date.is_some()
                && meter.times.occurs_twice(reading.from);
            if is_ambiguous && !starts.insert((key(reading), reading.from)) {
                reading.from = reading.from.saturating_add(HOUR).unwrap_or(reading.from);
                reading.to = reading.to.and_then(|to| to.checked_add(HOUR).ok());
            }
        }

        readings.sort_by_key(|reading| (key(reading), reading.from));
        let verdicts = readings
            .chunk_by(|reading, next| key(reading) == key(next))
            .map(rate_as_counter)
            .collect_vec();
        let values = match verdicts.iter().max() {
            Some(IsCounter::Maybe) => {
                self.answer_or_guess(Topic::Values, |map| &mut map.values, Values::Counter)
            }
            Some(IsCounter::Surely) => *self.map.values.get_or_insert(Values::Counter),
            _ => *self.map.values.get_or_insert(Values::Intervals),
        };
        let has_counters = verdicts.iter().any(|verdict| *verdict != IsCounter::No);
        let mut used = Vec::new();
        let has_use = readings.iter().any(|reading| !reading.amount.is_zero());

        for (series, verdict) in readings
            .chunk_by_mut(|reading, next| key(reading) == key(next))
            .zip(verdicts)
        {
            let is_constant_series = series.iter().map(|reading| reading.amount).all_equal();
            // A home without solar panels has a column of zeros.
            if has_use
                && is_constant_series
                && series[0].amount.is_zero()
                && !series[0].channel.is_drawn_electricity()
            {
                continue;
            }

            let may_be_counter = verdict != IsCounter::No || is_constant_series || !has_counters;
            if values == Values::Counter && may_be_counter {
                used.extend(counter_differences(series, meter, skipped));
            } else {
                normalise_intervals(series, meter);
                used.extend_from_slice(series);
            }
        }
        self.add_up_registers(meter, used)
    }

    /// Adds up the readings that different registers, such as two tariffs, have for the same
    /// interval, so that the interval has one reading.
    ///
    /// If more than a tenth of the readings repeat a time with another amount, and are not known
    /// parts of a total, some rows may be energy that was fed in. The user is then asked for the
    /// direction.
    fn add_up_registers(&mut self, meter: &Meter, mut readings: Vec<Reading>) -> Vec<Reading> {
        let key = |reading: &Reading| {
            let supply = Channel {
                flow: None,
                ..reading.channel
            };
            (
                supply,
                reading.channel.suffix(),
                reading.meter,
                reading.from,
            )
        };
        readings.sort_by_cached_key(key);
        let count = readings.len();
        let mut unexplained = 0;

        readings.dedup_by(|next, previous| {
            let is_same_time = next.from == previous.from && key(next) == key(previous);
            let are_parts = next.is_part && previous.is_part && next.register != previous.register;
            if is_same_time && next.amount != previous.amount && !are_parts {
                unexplained += 1;
            }

            let is_joined = is_same_time && previous.has_time && next.register != previous.register;
            if is_joined {
                previous.amount += next.amount;
            }
            is_joined
        });

        if unexplained * 10 > count {
            self.ask_for_direction(meter);
        }
        readings
    }

    /// Guesses which column distinguishes energy drawn from energy fed in, writes the guess into
    /// the map, and marks it as unsure. Does nothing if the map answers that already.
    fn ask_for_direction(&mut self, meter: &Meter) {
        let may_explain = |index: &usize| {
            let seen = &self.columns[*index].stats;
            seen.are_texts()
                && seen.distinct_values().len() > 1
                && !meter.includes(*index)
                && self.columns.index_of("meter") != Some(*index)
        };
        let titled = self.columns.index_of("direction");
        let column = titled.or_else(|| {
            meter
                .registers
                .iter()
                .copied()
                .chain(0..self.columns.len())
                .find(may_explain)
        });

        let is_answered =
            self.map.out.is_some() || self.map.column("direction").is_some() && titled.is_none();
        if let Some(column) = column
            && !is_answered
        {
            let values = self.columns[column].stats.distinct_values();
            let used = values
                .iter()
                .filter(|value| matches!(Flow::detect(value), None | Some(Flow::Drawn)));
            self.map.out = Some(used.cloned().collect());
            self.map
                .set_column("direction", Some(Column::Position(column + 1)));
            self.unsure.extend([Topic::Direction, Topic::Out]);
        }
    }
}

/// Rates whether a series, which must be sorted by time and not empty, comes from a cumulative
/// counter. A counter never falls, except when it is reset, and is far larger than its steps.
fn rate_as_counter(series: &[Reading]) -> IsCounter {
    // A reader that is offline writes zeros.
    let amounts = series
        .iter()
        .map(|reading| reading.amount)
        .filter(|amount| !amount.is_zero());
    let steps = amounts
        .tuple_windows()
        .map(|(reading, next)| next - reading)
        .collect_vec();
    let rises = steps
        .iter()
        .filter(|step| **step > Decimal::ZERO)
        .sorted()
        .collect_vec();
    let falls = steps.iter().filter(|step| **step < Decimal::ZERO).count();
    let first = &series[0];

    let Some(&&usual) = rises.get(rises.len() / 2) else {
        return if first.may_be_counter && steps.is_empty() {
            IsCounter::Maybe
        } else {
            IsCounter::No
        };
    };

    let size = if matches!(first.channel.unit, Some(Unit::WattHour | Unit::Litre)) {
        first.amount / Decimal::ONE_THOUSAND
    } else {
        first.amount
    };
    // This tests whether the first value is at least `least`, with Wh and litres scaled to kWh and
    // m³, and more than `times` the median rise.
    let exceeds = |least: i32, times: i32| {
        size >= least.into() && first.amount > usual * Decimal::from(times)
    };
    let is_power = first.channel.unit.and_then(Unit::watts).is_some();

    if falls * 10 > rises.len() || is_power {
        IsCounter::No
    } else if (exceeds(500, 100) && steps.len() > 1) || (first.may_be_counter && exceeds(0, 3)) {
        IsCounter::Surely
    } else if exceeds(50, 10) || rises.len() >= RISES_MIN || first.may_be_counter {
        IsCounter::Maybe
    } else {
        IsCounter::No
    }
}

/// Converts the values of a cumulative counter, sorted by time, to what was used between each row
/// and the next. A row at which the counter fell is added to `skipped`.
fn counter_differences(series: &[Reading], meter: &Meter, skipped: &mut Readings) -> Vec<Reading> {
    let mut used = Vec::new();
    let mut before = &series[0];
    let mut rest = series[1..].iter().peekable();
    while let Some(current) = rest.next() {
        if current.amount < before.amount {
            skipped.insert(current.line, Err(Reason::CounterFell {}));
            // A zero or a single low value is a fault of the reader, and not a new meter.
            if current.amount.is_zero()
                || rest.peek().is_some_and(|next| next.amount >= before.amount)
            {
                continue;
            }
        } else if let (from, to) = (
            before.to.unwrap_or(before.from),
            current.to.unwrap_or(current.from),
        ) && from < to
        {
            let amount = current.amount - before.amount;
            let date = current.date.map(|_| meter.times.local_date(from));
            used.push(Reading {
                from,
                to: Some(to),
                date,
                amount,
                counter: Some(current.amount),
                ..current.clone()
            });
        }
        before = current;
    }
    used
}

/// Normalises a series of interval readings, sorted by time. It gives intervals their start if the
/// table has only their end, and converts mean power to kWh.
///
/// Electricity that was drawn becomes a net value if more than one reading in fifty is negative.
/// Any other series loses its signs if it has no positive value.
fn normalise_intervals(series: &mut [Reading], meter: &Meter) {
    let gaps = series
        .windows(2)
        .map(|pair| pair[1].from.duration_since(pair[0].from))
        .filter(|gap| !gap.is_zero());
    let gaps = gaps.sorted().collect_vec();
    // The length of an interval is the median gap, or else half an hour.
    let step = gaps
        .get(gaps.len().saturating_sub(1) / 2)
        .copied()
        .unwrap_or(HOUR / 2);

    let negatives = series
        .iter()
        .filter(|reading| reading.amount < Decimal::ZERO)
        .count();
    let is_net = negatives * 50 > series.len();
    let is_all_negative = series.iter().all(|reading| reading.amount <= Decimal::ZERO);
    for reading in series {
        if meter.times.has_only_ends && reading.has_time {
            reading.to = Some(reading.from);
            reading.from = reading.from.checked_sub(step).unwrap_or(reading.from);
            reading.date = reading.date.map(|_| meter.times.local_date(reading.from));
        }

        if let Some(watts) = reading.channel.unit.and_then(Unit::watts)
            && reading.has_time
        {
            let length = reading
                .to
                .map_or(step, |to| to.duration_since(reading.from))
                .min(24 * HOUR);
            // A kWh is 3,600,000 watt-seconds.
            reading.amount = (reading.amount * Decimal::from(watts * length.as_secs())
                / Decimal::from(3_600_000))
            .round_dp(6);
            reading.to = reading.from.checked_add(length).ok();
            reading.channel.unit = Some(Unit::KilowattHour);
        }

        match reading.channel.is_drawn_electricity() {
            true if is_net => reading.channel.flow = Some(Flow::Net),
            false if is_all_negative => reading.amount = reading.amount.abs(),
            _ => {}
        }
    }
}
