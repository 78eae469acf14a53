//! Decides what the numbers of a meter mean by comparing them with each other, and turns them into
//! energy by interval.

use std::collections::HashSet;

use itertools::Itertools;
use jiff::SignedDuration;
use rust_decimal::Decimal;

use super::{DRAWN, Meter, Reading, Readings, Sort};
use crate::import::{
    Reason,
    csv::{
        map::{Topic, Values},
        table::Table,
    },
};

/// The direction of readings that are energy drawn less energy fed in.
pub(super) const NET: &str = "net";
const HOUR: SignedDuration = SignedDuration::from_hours(1);
/// A home's use seldom rises this many times in a row.
const RISES_MIN: usize = 8;

/// How sure it is that numbers are those of a counter.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Counts {
    No,
    Maybe,
    Surely,
}

impl Table<'_> {
    /// Returns what was used in each interval. Rows that give nothing are added to `left_out`.
    pub(super) fn settle(
        &mut self,
        meter: &Meter,
        mut all: Vec<Reading>,
        left_out: &mut Readings,
    ) -> Vec<Reading> {
        let key = |one: &Reading| (one.sort, one.meter, one.register);
        let mut seen = HashSet::new();
        for one in all
            .iter_mut()
            .filter(|one| one.has_time && one.date.is_some() && meter.times.comes_twice(one.from))
        {
            if !seen.insert((key(one), one.from)) {
                one.from = one.from.saturating_add(HOUR).unwrap_or(one.from);
                one.to = one.to.and_then(|to| to.checked_add(HOUR).ok());
            }
        }

        all.sort_by_key(|one| (key(one), one.from));
        let counts = all
            .chunk_by(|one, next| key(one) == key(next))
            .map(counts)
            .collect_vec();
        let values = match counts.iter().max() {
            Some(Counts::Maybe) => {
                self.answer(Topic::Values, |map| &mut map.values, Values::Counter)
            }
            Some(Counts::Surely) => *self.map.values.get_or_insert(Values::Counter),
            _ => *self.map.values.get_or_insert(Values::Intervals),
        };
        let has_counters = counts.iter().any(|counts| *counts != Counts::No);
        let mut used = Vec::new();
        let has_use = all.iter().any(|one| !one.amount.is_zero());

        for (series, counts) in all
            .chunk_by_mut(|one, next| key(one) == key(next))
            .zip(counts)
        {
            let is_still = series.iter().map(|one| one.amount).all_equal();
            // A home without solar panels has a column of zeros.
            if has_use
                && is_still
                && series[0].amount.is_zero()
                && !series[0].sort.mark().is_empty()
            {
                continue;
            }

            match values == Values::Counter && (counts != Counts::No || is_still || !has_counters) {
                true => used.extend(differences(series, meter, left_out)),
                false => {
                    as_intervals(series, meter);
                    used.extend_from_slice(series);
                }
            }
        }
        self.add_up_registers(meter, used)
    }

    /// Joins the registers of one interval, since only one reading counts for it. If nothing
    /// explains why a time comes twice, one of its rows may be energy that was fed in.
    fn add_up_registers(&mut self, meter: &Meter, mut all: Vec<Reading>) -> Vec<Reading> {
        let key = |one: &Reading| {
            (
                Sort {
                    direction: "",
                    ..one.sort
                },
                one.sort.mark(),
                one.meter,
                one.from,
            )
        };
        all.sort_by_cached_key(key);
        let count = all.len();
        let mut unexplained = 0;

        all.dedup_by(|next, kept| {
            let is_same_time = next.from == kept.from && key(next) == key(kept);
            unexplained += usize::from(
                is_same_time
                    && next.amount != kept.amount
                    && !(next.is_part && kept.is_part && next.register != kept.register),
            );
            let is_joined = is_same_time && kept.has_time && next.register != kept.register;
            kept.amount += if is_joined {
                next.amount
            } else {
                Decimal::ZERO
            };
            is_joined
        });

        let may_explain = |index: &usize| {
            let seen = &self.columns.0[*index].seen;
            seen.are_texts()
                && seen.values().len() > 1
                && !meter.takes(*index)
                && self.columns.of("meter") != Some(*index)
        };
        let said = self.columns.of("direction");
        let column = said.or_else(|| {
            meter
                .registers
                .iter()
                .copied()
                .chain(0..self.columns.0.len())
                .find(may_explain)
        });

        let is_answered =
            self.map.out.is_some() || self.map.column("direction").is_some() && said.is_none();
        if let Some(column) = column
            && unexplained * 10 > count
            && !is_answered
        {
            let values = self.columns.0[column].seen.values();
            let used = values
                .iter()
                .filter(|value| ["", DRAWN].contains(&super::direction_of(value)));
            self.map.out = Some(used.cloned().collect());
            self.map.set_column(
                "direction",
                Some(crate::import::Column::Position(column + 1)),
            );
            self.unsure.extend([Topic::Direction, Topic::Out]);
        }
        all
    }
}

/// A counter never falls, except when it is reset, and is far larger than its steps.
fn counts(series: &[Reading]) -> Counts {
    // A reader that is offline writes zeros.
    let amounts = series
        .iter()
        .map(|one| one.amount)
        .filter(|amount| !amount.is_zero());
    let steps = amounts
        .tuple_windows()
        .map(|(one, next)| next - one)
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
            Counts::Maybe
        } else {
            Counts::No
        };
    };

    let size = if ["Wh", "l"].contains(&first.sort.unit) {
        first.amount / Decimal::ONE_THOUSAND
    } else {
        first.amount
    };
    let exceeds = |least: i32, times: i32| {
        size >= least.into() && first.amount > usual * Decimal::from(times)
    };
    match () {
        () if falls * 10 > rises.len() || ["kW", "W"].contains(&first.sort.unit) => Counts::No,
        () if exceeds(500, 100) && steps.len() > 1 || first.may_be_counter && exceeds(0, 3) => {
            Counts::Surely
        }
        () if exceeds(50, 10) || rises.len() >= RISES_MIN || first.may_be_counter => Counts::Maybe,
        () => Counts::No,
    }
}

/// What a counter gained from each row to the next.
fn differences(series: &[Reading], meter: &Meter, left_out: &mut Readings) -> Vec<Reading> {
    let mut used = Vec::new();
    let mut before = &series[0];
    let mut rest = series[1..].iter().peekable();
    while let Some(now) = rest.next() {
        if now.amount < before.amount {
            left_out.insert(now.line, Err(Reason::CounterFell {}));
            // A zero or a single low value is a fault of the reader, and not a new meter.
            if now.amount.is_zero() || rest.peek().is_some_and(|next| next.amount >= before.amount)
            {
                continue;
            }
        } else if let (from, to) = (before.to.unwrap_or(before.from), now.to.unwrap_or(now.from))
            && from < to
        {
            let amount = now.amount - before.amount;
            let date = now.date.map(|_| meter.times.day(from));
            used.push(Reading {
                from,
                to: Some(to),
                date,
                amount,
                counter: Some(now.amount),
                ..now.clone()
            });
        }
        before = now;
    }
    used
}

/// Gives intervals their start if the table has only their end, and turns mean power into energy.
fn as_intervals(series: &mut [Reading], meter: &Meter) {
    let gaps = series
        .windows(2)
        .map(|pair| pair[1].from.duration_since(pair[0].from))
        .filter(|gap| !gap.is_zero());
    let gaps = gaps.sorted().collect_vec();
    let step = gaps
        .get(gaps.len().saturating_sub(1) / 2)
        .copied()
        .unwrap_or(HOUR / 2);

    let is_net = series
        .iter()
        .filter(|one| one.amount < Decimal::ZERO)
        .count()
        * 50
        > series.len();
    let is_all_negative = series.iter().all(|one| one.amount <= Decimal::ZERO);
    for one in series {
        if meter.times.is_start_the_end && one.has_time {
            (one.from, one.to) = (
                one.from.checked_sub(step).unwrap_or(one.from),
                Some(one.from),
            );
            one.date = one.date.map(|_| meter.times.day(one.from));
        }

        let watts = [("kW", 1_000), ("W", 1)]
            .into_iter()
            .find(|(unit, _)| *unit == one.sort.unit && one.has_time);
        if let Some((_, watts)) = watts {
            let length = one
                .to
                .map_or(step, |to| to.duration_since(one.from))
                .min(24 * HOUR);
            one.amount = (one.amount * Decimal::from(watts * length.as_secs())
                / Decimal::from(3_600_000))
            .round_dp(6);
            one.to = one.from.checked_add(length).ok();
            one.sort.unit = "kWh";
        }

        match one.sort.mark().is_empty() {
            true if is_net => one.sort.direction = NET,
            false if is_all_negative => one.amount = one.amount.abs(),
            _ => {}
        }
    }
}
