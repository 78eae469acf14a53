//! What meters counted on each day. The same energy often comes several times: by half hour, by day and on a bill. It counts once.

use std::collections::BTreeMap;

use jiff::{Span, Timestamp, civil::Date, tz::TimeZone};
use rust_decimal::Decimal;

use super::{amount, day, row::Row};
use crate::payee::key;

const DAY_SECONDS: i64 = 86_400;
/// The shortest day, when clocks go forward.
const SHORT_DAY_SECONDS: i64 = 23 * 3_600;
/// A reading over more days than this is left out.
const DAYS_MAX: i64 = 800;

/// One thing that was counted, over all meters.
pub struct Usage {
    /// Such as `electricity`, `gas`, `fed_in` or `steps`.
    pub group: String,
    pub unit: String,
    pub days: BTreeMap<Date, Decimal>,
    /// The first and the last day of each source.
    pub sources: BTreeMap<String, (Date, Date)>,
}

/// The readings of one meter on one day.
#[derive(Default)]
struct Day {
    /// By source. Rows of one source add up, as peak and off-peak hours do.
    whole: BTreeMap<String, Decimal>,
    /// Start and end in seconds, and the amount.
    intervals: Vec<(i64, i64, Decimal)>,
    /// By source: this day's even share of longer readings.
    shares: BTreeMap<String, Decimal>,
}

impl Day {
    fn total(mut self) -> Decimal {
        self.intervals.sort_by_key(|(start, end, _)| (*start, -end));
        let (mut sum, mut covered, mut reached) = (Decimal::ZERO, 0, i64::MIN);
        for (start, end, amount) in self.intervals {
            if start >= reached {
                (sum, covered, reached) = (sum + amount, covered + end - start, end);
            }
        }
        let share = self.shares.into_values().max().filter(|_| covered < SHORT_DAY_SECONDS);
        self.whole.into_values().max().or(share).unwrap_or(sum)
    }
}

#[derive(Default)]
struct Series {
    days: BTreeMap<Date, BTreeMap<String, Day>>,
    sources: BTreeMap<String, (Date, Date)>,
}

impl Series {
    fn on(&mut self, day: Date, row: &Row) -> &mut Day {
        let (first, last) = self.sources.entry(row.source.clone()).or_insert((day, day));
        (*first, *last) = (day.min(*first), day.max(*last));
        self.days.entry(day).or_default().entry(row.text("meter").to_owned()).or_default()
    }
}

/// Readings by group and unit.
#[derive(Default)]
pub(super) struct Meters(BTreeMap<(String, String), Series>);

impl Meters {
    pub(super) fn add(&mut self, row: &Row, zone: &TimeZone) {
        let Some(amount) = amount(row.text("amount")) else { return };
        let (unit, amount) = match row.text("unit").to_lowercase().as_str() {
            "kwh" => ("kWh", amount),
            "wh" => ("kWh", amount / Decimal::ONE_THOUSAND),
            "mwh" => ("kWh", amount * Decimal::ONE_THOUSAND),
            "m3" => ("m³", amount),
            // Power and temperature do not add up.
            "w" | "kw" | "va" | "kva" | "°c" => return,
            _ => (row.text("unit"), amount),
        };
        let commodity = key(row.text("commodity"));
        let group = match (row.text("direction"), commodity.as_str()) {
            ("fed in", _) => "fed_in",
            ("net", _) => "net",
            (_, "") if unit != "kWh" => "other",
            (_, "" | "electricite" | "electric" | "strom") => "electricity",
            (_, "gaz") => "gas",
            (_, "eau" | "wasser") => "water",
            (_, other) => other,
        };
        self.count(row, zone, [group, unit], amount);
    }

    pub(super) fn add_steps(&mut self, row: &Row, zone: &TimeZone) {
        if let Some(steps) = ["steps", "count", "amount"].iter().find_map(|field| amount(row.text(field))) {
            self.count(row, zone, ["steps", "steps"], steps);
        }
    }

    fn count(&mut self, row: &Row, zone: &TimeZone, [group, unit]: [&str; 2], amount: Decimal) {
        let second = |field| row.text(field).parse::<Timestamp>().ok().map(|at| at.as_second());
        let span = second("from").map(|start| (start, second("to").unwrap_or(start).max(start + 1)));
        let days = span.map_or(1, |(start, end)| (end - start + DAY_SECONDS / 2) / DAY_SECONDS);
        // The date of a longer reading may be the day on which it was billed.
        let dated = day(row.text("date"), zone).filter(|_| days <= 1);
        let Some(first) = dated.or_else(|| day(row.text("from"), zone)).filter(|_| days <= DAYS_MAX) else { return };
        let series = self.0.entry((group.to_owned(), unit.to_owned())).or_default();
        if let Some((start, end)) = span.filter(|(start, end)| end - start < SHORT_DAY_SECONDS) {
            series.on(first, row).intervals.push((start, end, amount));
        } else if days == 1 {
            *series.on(first, row).whole.entry(row.source.clone()).or_default() += amount;
        } else {
            let up_to = |day: i64| {
                if day == days { amount } else { (amount * Decimal::from(day) / Decimal::from(days)).round_dp(3) }
            };
            for day in 0..days {
                let shares = &mut series.on(first.saturating_add(Span::new().days(day)), row).shares;
                *shares.entry(row.source.clone()).or_default() += up_to(day + 1) - up_to(day);
            }
        }
    }

    pub(super) fn usage(self) -> Vec<Usage> {
        // A supplier's file often names no meter. It is then taken to count the same energy as those that do.
        let total = |(day, mut meters): (Date, BTreeMap<String, Day>)| {
            let unnamed = meters.remove("").map(Day::total);
            let named = meters.into_values().map(Day::total).reduce(|sum, more| sum + more);
            (day, named.max(unnamed).unwrap_or_default())
        };
        let usage = |((group, unit), Series { days, sources })| Usage {
            group,
            unit,
            days: days.into_iter().map(total).collect(),
            sources,
        };
        self.0.into_iter().map(usage).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::books::row::Cell;

    /// The days' totals, where each reading comes from a source of its own.
    fn totals(readings: &[&str]) -> String {
        let mut meters = Meters::default();
        for (source, reading) in readings.iter().enumerate() {
            let pairs = reading.split(',').filter_map(|pair| pair.split_once('=')).chain([("unit", "kWh")]);
            let cells = pairs.map(|(field, text)| Cell { field: field.into(), of: None, text: text.into() }).collect();
            meters.add(&Row { id: String::new(), source: source.to_string(), cells }, &TimeZone::UTC);
        }
        let days = meters.usage().into_iter().flat_map(|usage| usage.days.into_values());
        days.map(|total| total.normalize().to_string()).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn the_same_energy_counts_once() {
        let day = "meter=1,date=2026-03-01,amount=10";
        let first = "meter=1,from=2026-03-01T00:00:00Z,to=2026-03-01T00:30:00Z,amount=1";
        let second = "meter=1,from=2026-03-01T00:30:00Z,to=2026-03-01T01:00:00Z,amount=2";
        let hour = "meter=1,from=2026-03-01T00:00:00Z,to=2026-03-01T01:00:00Z,amount=3";
        let bill = "meter=1,from=2026-03-01T00:00:00Z,to=2026-03-04T00:00:00Z,amount=31";
        assert_eq!(totals(&[first, second, first]), "3");
        assert_eq!(totals(&[first, second, hour]), "3");
        assert_eq!(totals(&[first, day, second, day]), "10");
        assert_eq!(totals(&[day, "date=2026-03-01,amount=10000,unit=Wh"]), "10");
        assert_eq!(totals(&[bill, first]), "10.333 10.334 10.333");
        assert_eq!(totals(&[day, "meter=2,date=2026-03-01,amount=5"]), "15");
        assert_eq!(totals(&[day, "meter=1,date=2026-03-01,amount=4,direction=fed in"]), "10 4");
        assert_eq!(totals(&["date=2026-03-01,amount=6,unit=kVA"]), "");
    }
}
