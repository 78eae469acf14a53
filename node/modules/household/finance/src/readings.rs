//! Sums meter readings by day, and keeps those of electricity with their times.
//!
//! The same energy is often reported several times: by half hour, by day and on a bill. It is
//! counted once.

mod timed;

use std::collections::{BTreeMap, HashMap};

use allod_text::{names::key, row::Row, time_text::add_days, vocabulary::direction_of};
use jiff::{Timestamp, civil::Date, tz::TimeZone};
use rust_decimal::Decimal;

use self::timed::{DayCounts, Interval, MeterDay};
use super::{DAY_SECONDS, parse_amount, parse_day};

pub use self::timed::MeterReading;

/// The shortest day, when clocks go forward.
const SHORT_DAY_SECONDS: i64 = 23 * 3_600;
/// A reading over more days than this is left out.
const DAYS_MAX: i64 = 800;
/// The most daily shares into which long readings are split. That is ten years of ten meters, in
/// about 10 MB.
const SHARES_MAX: i64 = 36_500;
/// The most pairs of group and unit, since each gets its own sums and chart.
const SERIES_MAX: usize = 32;
/// The unit into which all amounts of energy are converted.
const KWH: &str = "kWh";

/// The daily totals of one quantity, over all meters.
pub struct Usage {
    /// Such as `electricity`, `gas`, `fed_in` or `steps`.
    pub group: String,
    /// Such as `kWh` or `m³`. It is a text, since any other unit stays as its record names it.
    pub unit: String,
    pub days: BTreeMap<Date, Decimal>,
    /// The first and the last day of each source.
    pub sources: BTreeMap<String, (Date, Date)>,
    /// For electricity in kWh, the finest readings that there are, oldest first. It is empty for
    /// other quantities.
    pub readings: Vec<MeterReading>,
}

impl Usage {
    pub(crate) fn is_electricity(&self) -> bool {
        self.group == "electricity" && self.unit == KWH
    }
}

/// An interned name of a meter or a source, so that no name is copied for each day.
type NameId = usize;
const UNNAMED: NameId = 0;

/// The readings of one meter on one day.
#[derive(Default)]
struct DayReadings {
    /// Whole-day readings by source. Rows of one source add up, as peak and off-peak hours do.
    whole: Vec<(NameId, Decimal)>,
    /// Readings of less than a day.
    intervals: Vec<Interval>,
    /// This day's even share of longer readings, by source.
    shares: Vec<(NameId, Decimal)>,
}

fn add_to_source(sums: &mut Vec<(NameId, Decimal)>, source: NameId, amount: Decimal) {
    match sums.iter_mut().find(|(known, _)| *known == source) {
        Some((_, sum)) => *sum += amount,
        None => sums.push((source, amount)),
    }
}

impl DayReadings {
    /// Decides the day's total. A whole-day reading wins over intervals, and intervals that cover
    /// the day win over shares of longer readings.
    fn reconcile(mut self, meter: NameId) -> MeterDay {
        self.intervals
            .sort_by_key(|interval| (interval.start_s, -interval.end_s));
        // Of overlapping intervals, the earliest and longest stays.
        self.intervals
            .dedup_by(|next, previous| next.start_s < previous.end_s);
        let interval_sum: Decimal = self.intervals.iter().map(|interval| interval.amount).sum();
        let covered_s: i64 = self
            .intervals
            .iter()
            .map(|interval| interval.end_s - interval.start_s)
            .sum();
        let has_gaps = covered_s < SHORT_DAY_SECONDS;

        let largest = |sums: Vec<(NameId, Decimal)>| sums.into_iter().map(|(_, sum)| sum).max();
        let whole = match largest(self.whole) {
            None if has_gaps => largest(self.shares),
            whole => whole,
        };
        let intervals = if whole.is_some() && has_gaps {
            Vec::new()
        } else {
            self.intervals
        };
        MeterDay {
            meter,
            total: whole.unwrap_or(interval_sum),
            intervals,
        }
    }
}

/// The readings of one quantity in one unit.
#[derive(Default)]
struct Series {
    /// By day and meter.
    days: BTreeMap<(Date, NameId), DayReadings>,
    sources: BTreeMap<String, (Date, Date)>,
}

impl Series {
    fn day_mut(&mut self, day: Date, meter: NameId) -> &mut DayReadings {
        self.days.entry((day, meter)).or_default()
    }

    /// Widens the period that a source covers.
    fn extend_source(&mut self, source: &str, first: Date, last: Date) {
        let (from, to) = self
            .sources
            .entry(source.to_owned())
            .or_insert((first, last));
        *from = first.min(*from);
        *to = last.max(*to);
    }

    /// Reconciles the readings of each day into one total. For electricity, it also keeps the most
    /// detailed readings with their times.
    fn into_usage(self, group: String, unit: String, zone: &TimeZone) -> Usage {
        let mut counted: BTreeMap<Date, DayCounts> = BTreeMap::new();
        for ((day, meter), readings) in self.days {
            let counts = counted.entry(day).or_default();
            if meter == UNNAMED {
                counts.unnamed.push(readings.reconcile(meter));
            } else {
                counts.named.push(readings.reconcile(meter));
            }
        }

        let mut usage = Usage {
            group,
            unit,
            days: counted
                .iter()
                .map(|(day, counts)| (*day, counts.total()))
                .collect(),
            sources: self.sources,
            readings: Vec::new(),
        };
        if usage.is_electricity() {
            usage.readings = timed::most_detailed_readings(counted, zone);
        }
        usage
    }
}

/// How much of the limits has been used.
#[derive(Default)]
struct Budget {
    shares: i64,
    series: usize,
}

/// Readings by group and unit.
pub(super) struct Meters {
    today: Date,
    series: BTreeMap<(String, String), Series>,
    names: HashMap<String, NameId>,
    /// One budget for own records and one for given records, so that no gift crowds out the
    /// person's own.
    budgets: [Budget; 2],
    /// Records that were left out because their budget was used up.
    pub(super) skipped: u64,
}

impl Meters {
    /// Creates an empty collection that leaves out the readings that begin after `today`.
    pub(super) fn until(today: Date) -> Self {
        let names = HashMap::from([(String::new(), UNNAMED)]);
        Self {
            today,
            series: BTreeMap::new(),
            names,
            budgets: Default::default(),
            skipped: 0,
        }
    }

    /// Returns the id of a meter's or a source's name, and assigns the next one to a new name.
    fn intern(&mut self, text: &str) -> NameId {
        if let Some(id) = self.names.get(text) {
            return *id;
        }
        let id = self.names.len();
        self.names.insert(text.to_owned(), id);
        id
    }

    /// Adds a `consumption` record.
    pub(super) fn add_consumption(&mut self, row: &Row, zone: &TimeZone) {
        let Some(amount) = parse_amount(row.short_text("amount")) else {
            return;
        };

        let (unit, amount) = match row.short_text("unit").to_lowercase().as_str() {
            "kwh" => (KWH, amount),
            "wh" => (KWH, amount / Decimal::ONE_THOUSAND),
            "mwh" => (KWH, amount * Decimal::ONE_THOUSAND),
            "m3" => ("m³", amount),
            // Power and temperature do not add up.
            "w" | "kw" | "va" | "kva" | "°c" => return,
            _ => (row.short_text("unit"), amount),
        };
        let commodity = key(row.short_text("commodity"));

        // A company or an earlier import may have written the name of a meter's register instead of
        // a direction.
        let direction = match row.short_text("direction") {
            known @ ("" | "drawn" | "fed in" | "net") => known,
            other => direction_of(other),
        };
        let group = match (direction, commodity.as_str()) {
            ("fed in", _) => "fed_in",
            ("net" | "generated", _) => direction,
            (_, "") if unit != KWH => "other",
            (_, "" | "electricite" | "electric" | "strom") => "electricity",
            (_, "gaz") => "gas",
            (_, "eau" | "wasser") => "water",
            (_, other) => other,
        };
        self.add_reading(row, zone, group, unit, amount);
    }

    /// Adds a `steps` record.
    pub(super) fn add_steps(&mut self, row: &Row, zone: &TimeZone) {
        if let Some(steps) = ["steps", "count", "amount"]
            .iter()
            .find_map(|field| parse_amount(row.short_text(field)))
        {
            self.add_reading(row, zone, "steps", "steps", steps);
        }
    }

    /// Stores a record's `amount` under its group and unit: as an interval if it lasts less than a
    /// day, as a day's total, or spread evenly over its days. A record is ignored if it has no
    /// date, lies in the future or spans more than [`DAYS_MAX`], and is counted in `skipped` if it
    /// exceeds the limits.
    fn add_reading(
        &mut self,
        row: &Row,
        zone: &TimeZone,
        group: &str,
        unit: &str,
        amount: Decimal,
    ) {
        let interval = read_interval(row, amount);
        let days = interval.map_or(1, |interval| {
            (interval.end_s - interval.start_s + DAY_SECONDS / 2) / DAY_SECONDS
        });

        // The date of a longer reading may be the day on which it was billed.
        let dated = if days <= 1 {
            parse_day(row.short_text("date"), zone)
        } else {
            None
        };
        let Some(first) = dated.or_else(|| parse_day(row.short_text("from"), zone)) else {
            return;
        };
        if days > DAYS_MAX || first > self.today {
            return;
        }

        let quantity = (group.to_owned(), unit.to_owned());
        if !self.charge_budget(row, &quantity, days) {
            self.skipped += 1;
            return;
        }

        let meter = self.intern(row.short_text("meter"));
        let source = self.intern(&row.source);
        let last = add_days(first, days.max(1) - 1).min(self.today);
        let series = self.series.entry(quantity).or_default();
        series.extend_source(&row.source, first, last);

        if let Some(interval) = interval
            && interval.end_s - interval.start_s < SHORT_DAY_SECONDS
        {
            series.day_mut(first, meter).intervals.push(interval);
        } else if days == 1 {
            add_to_source(&mut series.day_mut(first, meter).whole, source, amount);
        } else {
            for offset in (0..days).take_while(|offset| add_days(first, *offset) <= last) {
                let shares = &mut series.day_mut(add_days(first, offset), meter).shares;
                add_to_source(shares, source, daily_share(amount, offset, days));
            }
        }
    }

    /// Counts a reading that spans `days` against [`SHARES_MAX`] and [`SERIES_MAX`]. `quantity` is
    /// its group and unit. Returns `false`, and counts nothing, if it does not fit.
    fn charge_budget(&mut self, row: &Row, quantity: &(String, String), days: i64) -> bool {
        let shares = if days > 1 { days } else { 0 };
        let is_new = !self.series.contains_key(quantity);
        let budget = &mut self.budgets[usize::from(row.is_given())];
        if budget.shares + shares > SHARES_MAX || (is_new && budget.series == SERIES_MAX) {
            return false;
        }

        budget.shares += shares;
        budget.series += usize::from(is_new);
        true
    }

    /// Returns the daily totals of each quantity.
    pub(super) fn into_usage(self, zone: &TimeZone) -> Vec<Usage> {
        self.series
            .into_iter()
            .map(|((group, unit), series)| series.into_usage(group, unit, zone))
            .collect()
    }
}

/// The time that a record covers, if it has a start. Without an end, it lasts one second.
fn read_interval(row: &Row, amount: Decimal) -> Option<Interval> {
    let seconds = |field| row.parse::<Timestamp>(field).map(|time| time.as_second());
    let start_s = seconds("from")?;
    let end_s = seconds("to").unwrap_or(start_s).max(start_s + 1);
    Some(Interval {
        start_s,
        end_s,
        amount,
    })
}

/// One day's share of an amount that is spread over `days`. The rounded shares add up to the amount
/// exactly.
fn daily_share(amount: Decimal, day_index: i64, days: i64) -> Decimal {
    let running_total = |elapsed: i64| {
        if elapsed == days {
            amount
        } else {
            (amount * Decimal::from(elapsed) / Decimal::from(days)).round_dp(3)
        }
    };
    running_total(day_index + 1) - running_total(day_index)
}

#[cfg(test)]
mod tests {
    use allod_text::row::Cell;

    use super::*;

    const TODAY: Date = jiff::civil::date(2026, 12, 25);

    fn add(meters: &mut Meters, id: &str, source: usize, reading: &str) {
        let pairs = reading
            .split(',')
            .filter_map(|pair| pair.split_once('='))
            .chain([("unit", "kWh")]);
        let cells = pairs
            .map(|(field, text)| Cell {
                field: field.into(),
                value_type: None,
                text: text.into(),
                is_typed: false,
            })
            .collect();

        meters.add_consumption(
            &Row {
                id: id.to_owned(),
                source: source.to_string(),
                cells,
            },
            &TimeZone::UTC,
        );
    }

    #[test]
    fn long_readings_make_only_so_much_and_a_gift_crowds_out_none_of_ones_own() {
        let mut meters = Meters::until(TODAY);
        let long = "m".repeat(100_000);
        let given = format!("{}a", allod_protocol::sharing::gift::ID_PREFIX);
        let bill = "from=2024-01-01T00:00:00Z,to=2026-03-01T00:00:00Z,amount=790";
        for number in 0..100 {
            add(
                &mut meters,
                &given,
                0,
                &format!("meter={number}{long},{bill}"),
            );
            add(
                &mut meters,
                &given,
                0,
                &format!("commodity=c{number},date=2026-03-01,amount=1"),
            );
        }

        add(&mut meters, "own", 1, &format!("commodity=gas,{bill}"));
        assert_eq!(
            (meters.skipped, meters.series.len()),
            (54 + 69, SERIES_MAX + 1)
        );
        assert!(meters.names.keys().all(|name| name.len() <= 256));
        assert!(
            meters
                .into_usage(&TimeZone::UTC)
                .iter()
                .any(|usage| usage.group == "gas" && usage.days.len() == 790)
        );
    }

    /// Returns the daily totals, with each reading from a different source.
    fn totals(readings: &[&str]) -> String {
        let mut meters = Meters::until(TODAY);
        for (source, reading) in readings.iter().enumerate() {
            add(&mut meters, "", source, reading);
        }

        let days = meters
            .into_usage(&TimeZone::UTC)
            .into_iter()
            .flat_map(|usage| usage.days.into_values());
        days.map(|total| total.normalize().to_string())
            .collect::<Vec<_>>()
            .join(" ")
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
        assert_eq!(
            totals(&[day, "meter=1,date=2026-03-01,amount=4,direction=fed in"]),
            "10 4"
        );
        assert_eq!(totals(&["date=2026-03-01,amount=6,unit=kVA"]), "");
        assert_eq!(totals(&["date=2199-03-01,amount=6"]), "");
    }

    /// Returns the timed readings as `START+MINUTES=KWH`, with the start in hours from the first of
    /// March.
    fn timed(readings: &[String]) -> String {
        let mut meters = Meters::until(TODAY);
        for (source, reading) in readings.iter().enumerate() {
            add(&mut meters, "", source, reading);
        }

        let march = "2026-03-01T00:00:00Z"
            .parse::<Timestamp>()
            .unwrap()
            .as_second();
        let shown = |one: MeterReading| {
            format!(
                "{}+{}={}",
                (one.start_s - march) / 3_600,
                (one.end_s - one.start_s) / 60,
                one.kwh.normalize()
            )
        };

        let readings = meters
            .into_usage(&TimeZone::UTC)
            .into_iter()
            .flat_map(|usage| usage.readings);
        readings.map(shown).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn the_finest_readings_of_electricity_are_kept_and_each_counts_once() {
        let early = "from=2026-03-01T00:00:00Z,to=2026-03-01T12:00:00Z,amount=4".to_owned();
        let late = "from=2026-03-01T12:00:00Z,to=2026-03-02T00:00:00Z,amount=6".to_owned();
        let day = |more: &str| format!("date=2026-03-01,amount=10.1,{more}");
        assert_eq!(
            timed(&[early.clone(), late.clone(), early.clone(), day("")]),
            "0+720=4 12+720=6"
        );
        assert_eq!(
            timed(&[early.clone(), late.clone(), day("meter=1")]),
            "0+720=4 12+720=6"
        );
        assert_eq!(timed(&[early.clone(), day("")]), "0+1440=10.1");
        assert_eq!(
            timed(&[early.clone(), late, day("meter=1"), day("meter=2")]),
            "0+1440=10.1 0+1440=10.1"
        );
        assert_eq!(
            timed(&[early.clone(), format!("date=2026-02-28,{early}")]),
            "0+720=4"
        );
        assert_eq!(timed(&[day("commodity=gas"), day("direction=fed in")]), "");
        let without_end = [1, 2, 9].map(|hour| format!("from=2026-03-01T0{hour}:00:00Z,amount=1"));
        assert_eq!(timed(&without_end), "1+60=1 2+60=1 9+60=1");
    }
}
