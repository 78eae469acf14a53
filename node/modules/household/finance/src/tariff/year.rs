//! The newest year of readings, arranged so that a tariff is priced without looking at each of
//! them.

use std::{
    collections::HashMap,
    ops::Range,
    sync::{Arc, Mutex},
};

use allod_platform::locked;
use allod_text::time_text;
use jiff::{SignedDuration, Span, Timestamp, civil::Date, tz::TimeZone};
use rust_decimal::{Decimal, prelude::ToPrimitive};

use crate::{DAY_SECONDS, readings::MeterReading, unix_seconds_range};

pub(super) const DAY_MINUTES: u16 = 24 * 60;
pub(super) const YEAR_SECONDS: i64 = 365 * DAY_SECONDS;
/// Strangers choose the zones, but the world has fewer different clocks than this. The buckets of
/// one take about 200 KB for half-hours.
const CLOCKS_MAX: usize = 128;

/// A zone's offsets around the readings, each with the second from which it holds. Most zones share
/// theirs.
type ZoneOffsets = Vec<(i64, i32)>;

/// A calendar month with readings, by the person's own clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CoveredMonth {
    pub first_day: Date,
    /// How much of it the readings cover.
    pub covered_s: i64,
    pub length_s: i64,
}

impl CoveredMonth {
    /// Whether more than half a day of it has no readings.
    #[must_use]
    pub const fn is_partial(&self) -> bool {
        self.length_s - self.covered_s > DAY_SECONDS / 2
    }
}

/// A reading of less than a day.
struct TimedReading {
    start: Timestamp,
    minutes: u16,
    /// The index of its month in [`ReadingYear::months`].
    month: usize,
    /// In billionths of a kWh.
    energy: i128,
}

/// The readings of the 365 days that end with the newest one.
pub struct ReadingYear {
    months: Vec<CoveredMonth>,
    timed: Vec<TimedReading>,
    /// The energy of the daily readings in billionths of a kWh, by month and weekday.
    daily: Vec<[i128; 7]>,
    has_daily_readings: bool,
    /// The user's zone.
    zone: TimeZone,
    /// The end of the readings, or else the present.
    end: Timestamp,
    /// By the names of real zones, in lower case.
    offsets_by_zone: Mutex<HashMap<String, ZoneOffsets>>,
    buckets_by_offsets: Mutex<HashMap<ZoneOffsets, Arc<Buckets>>>,
}

impl ReadingYear {
    /// Arranges the newest 365 days of `readings`, which are sorted by their start. `zone` is the
    /// person's, and decides where days and months begin.
    #[must_use]
    pub fn from_readings(readings: &[MeterReading], zone: &TimeZone) -> Self {
        let end = readings
            .iter()
            .filter_map(|reading| Timestamp::from_second(reading.end_s).ok())
            .max();
        let mut year = Self {
            months: Vec::new(),
            timed: Vec::new(),
            daily: Vec::new(),
            has_daily_readings: false,
            zone: zone.clone(),
            end: end.unwrap_or_else(Timestamp::now),
            offsets_by_zone: Mutex::default(),
            buckets_by_offsets: Mutex::default(),
        };

        let Some(end) = end.map(|end| end.to_zoned_datetime(zone.clone())) else {
            return year;
        };

        let mut covered_until_s = end
            .saturating_sub(Span::new().days(365))
            .timestamp()
            .as_second();
        let first = readings.partition_point(|reading| reading.start_s < covered_until_s);
        for reading in &readings[first..] {
            // Two meters may cover the same time.
            let new_s = (reading.end_s - reading.start_s.max(covered_until_s)).max(0);
            if year.add_reading(reading, new_s).is_some() {
                covered_until_s = covered_until_s.max(reading.end_s);
            }
        }
        year
    }

    /// Adds a reading, of which `new_s` seconds were not covered before. Returns `None` if its time
    /// or its energy is out of range.
    fn add_reading(&mut self, reading: &MeterReading, new_s: i64) -> Option<()> {
        let start = Timestamp::from_second(reading.start_s).ok()?;
        let energy = reading
            .kwh
            .checked_mul(Decimal::from(1_000_000_000))?
            .round()
            .to_i128()?;

        let day = self.zone.to_datetime(start).date();
        let first_day = day.first_of_month();
        if self
            .months
            .last()
            .is_none_or(|month| month.first_day < first_day)
        {
            let (start_s, end_s) = unix_seconds_range(first_day, day.last_of_month(), &self.zone)?;
            self.months.push(CoveredMonth {
                first_day,
                covered_s: 0,
                length_s: end_s - start_s,
            });
            self.daily.push([0; 7]);
        }

        let month = self.months.len() - 1;
        self.months[month].covered_s += new_s;
        if reading.is_daily() {
            self.daily[month][weekday_index(day)] += energy;
            self.has_daily_readings = true;
        } else {
            let minutes = u16::try_from((reading.end_s - reading.start_s) / 60).unwrap_or_default();
            self.timed.push(TimedReading {
                start,
                minutes,
                month,
                energy,
            });
        }
        Some(())
    }

    /// The months with readings, oldest first. They are thirteen if the year begins within one.
    #[must_use]
    pub fn months(&self) -> &[CoveredMonth] {
        &self.months
    }

    /// How many whole days the readings cover.
    #[must_use]
    pub fn days(&self) -> u16 {
        u16::try_from(self.covered_s() / DAY_SECONDS).unwrap_or(u16::MAX)
    }

    /// The energy of all readings, not scaled up.
    #[must_use]
    pub fn kwh(&self) -> Decimal {
        let timed: i128 = self.timed.iter().map(|reading| reading.energy).sum();
        let daily: i128 = self.daily.iter().flatten().sum();
        Decimal::try_from_i128_with_scale(timed + daily, 9)
            .unwrap_or(Decimal::MAX)
            .normalize()
    }

    /// Whether some readings cover a whole day, and not a time of it.
    #[must_use]
    pub const fn has_daily_readings(&self) -> bool {
        self.has_daily_readings
    }

    /// The seconds that the readings cover. A total that is exactly one hour off a whole number of
    /// days is rounded to it, since daylight saving time adds or removes that hour.
    pub(super) fn covered_s(&self) -> i64 {
        let covered_s: i64 = self.months.iter().map(|month| month.covered_s).sum();
        let whole_days_s = (covered_s + DAY_SECONDS / 2) / DAY_SECONDS * DAY_SECONDS;
        if (covered_s - whole_days_s).abs() == 3_600 {
            whole_days_s
        } else {
            covered_s
        }
    }

    /// Whether a zone's clock shows the person's time, in the year of the readings and in the next.
    #[must_use]
    pub fn is_local(&self, zone: &str) -> bool {
        self.offsets_of_named_zone(zone)
            .is_some_and(|clock| clock == self.offsets_of(&self.zone))
    }

    /// The offsets of a zone from a year before the end of the readings to a year after it.
    fn offsets_of(&self, zone: &TimeZone) -> ZoneOffsets {
        let span_s = YEAR_SECONDS + DAY_SECONDS;
        let from = self
            .end
            .checked_sub(SignedDuration::from_secs(span_s))
            .unwrap_or(Timestamp::MIN);

        let mut offsets = vec![(from.as_second(), zone.to_offset(from).seconds())];
        let changes = zone.following(from).map(|transition| {
            (
                transition.timestamp().as_second(),
                transition.offset().seconds(),
            )
        });
        offsets.extend(changes.take_while(|(at_s, _)| *at_s <= self.end.as_second() + span_s));
        offsets.dedup_by_key(|(_, offset_s)| *offset_s);
        offsets
    }

    /// The UTC offsets of the time zone with this name, which are cached. Returns `None` if no zone
    /// has this name.
    fn offsets_of_named_zone(&self, zone: &str) -> Option<ZoneOffsets> {
        let mut clocks = locked(&self.offsets_by_zone);
        let name = zone.to_ascii_lowercase();
        if let Some(clock) = clocks.get(&name) {
            return Some(clock.clone());
        }
        let clock = self.offsets_of(&time_text::find_zone(zone)?);
        clocks.insert(name, clock.clone());
        Some(clock)
    }

    /// The year's energy by month, weekday and minute, in the local time of `zone`, or of the
    /// person's own zone for `None`. The result is cached. Returns `None` if no zone has this name.
    pub(super) fn buckets(&self, zone: Option<&str>) -> Option<Arc<Buckets>> {
        let clock = match zone {
            Some(name) => self.offsets_of_named_zone(name)?,
            None => self.offsets_of(&self.zone),
        };
        let mut by_clock = locked(&self.buckets_by_offsets);
        if let Some(buckets) = by_clock.get(&clock) {
            return Some(Arc::clone(buckets));
        }

        let time_zone = match zone {
            Some(name) => time_text::find_zone(name)?,
            None => self.zone.clone(),
        };
        let buckets = Arc::new(Buckets::new(self, &time_zone));
        if by_clock.len() < CLOCKS_MAX {
            by_clock.insert(clock, Arc::clone(&buckets));
        }
        Some(buckets)
    }
}

/// Some minutes of a weekday, and what a kWh costs then. Monday is 0.
pub(super) struct Band {
    pub(super) weekday: usize,
    pub(super) minutes: Range<u16>,
    pub(super) millionths: i128,
}

/// The energy of all Mondays, say, of one month.
#[derive(Default)]
struct WeekdayEnergy {
    daily: i128,
    /// Each minute at which readings start, with the energy of all that start then or earlier.
    running_totals: Vec<(u16, i128)>,
}

impl WeekdayEnergy {
    /// The energy used on this weekday before `minute`. It is multiplied by the minutes of a day,
    /// so that a daily reading is spread without a remainder. Returns `None` on overflow.
    fn energy_before(&self, minute: u16) -> Option<i128> {
        let earlier = &self.running_totals[..self
            .running_totals
            .partition_point(|(start, _)| *start < minute)];
        let timed = earlier.last().map_or(0, |(_, energy)| *energy);
        timed
            .checked_mul(DAY_MINUTES.into())?
            .checked_add(self.daily.checked_mul(minute.into())?)
    }
}

/// A year's energy by month, weekday and minute.
pub(super) struct Buckets {
    months: Vec<[WeekdayEnergy; 7]>,
    /// For each minute of a day, whether a reading goes on across its start.
    is_inside_reading: Vec<bool>,
}

impl Buckets {
    /// Sorts a year's readings by the weekday and the minute at which they start in `zone`.
    fn new(year: &ReadingYear, zone: &TimeZone) -> Self {
        let week = |days: &[i128; 7]| {
            days.map(|daily| WeekdayEnergy {
                daily,
                running_totals: Vec::new(),
            })
        };
        let mut months: Vec<[WeekdayEnergy; 7]> = year.daily.iter().map(week).collect();
        let mut is_inside = vec![false; DAY_MINUTES.into()];

        for reading in &year.timed {
            let local = zone.to_datetime(reading.start);
            let minute = u16::from(local.hour().unsigned_abs()) * 60
                + u16::from(local.minute().unsigned_abs());
            for later in minute + 1..minute + reading.minutes {
                is_inside[usize::from(later % DAY_MINUTES)] = true;
            }

            let starts = &mut months[reading.month][weekday_index(local.date())].running_totals;
            match starts.binary_search_by_key(&minute, |(minute, _)| *minute) {
                Ok(index) => starts[index].1 += reading.energy,
                Err(index) => starts.insert(index, (minute, reading.energy)),
            }
        }

        // Turn the energy of each minute into a running total.
        for day in months.iter_mut().flatten() {
            let mut sum = 0;
            for (_, energy) in &mut day.running_totals {
                sum += *energy;
                *energy = sum;
            }
        }
        Self {
            months,
            is_inside_reading: is_inside,
        }
    }

    /// Whether the price changes in the middle of a reading, which then costs the price at its
    /// start.
    pub(super) fn has_cut_readings(&self, bands: &[Band]) -> bool {
        let is_cut = |pair: &[Band]| {
            pair[0].millionths != pair[1].millionths
                && self.is_inside_reading[usize::from(pair[1].minutes.start)]
        };
        bands.windows(2).any(is_cut)
    }

    /// What the energy of each month costs, in millionths times [`super::ENERGY_UNITS`], or `None`
    /// on overflow.
    pub(super) fn monthly_costs(&self, bands: &[Band]) -> Option<Vec<i128>> {
        self.months
            .iter()
            .map(|week| week_cost(week, bands))
            .collect()
    }
}

/// What one month's energy, given by weekday, costs at the prices of `bands`. The unit is
/// millionths times [`super::ENERGY_UNITS`]. Returns `None` on overflow.
fn week_cost(week: &[WeekdayEnergy; 7], bands: &[Band]) -> Option<i128> {
    let mut cost = 0_i128;
    for band in bands {
        let day = &week[band.weekday];
        let energy = day
            .energy_before(band.minutes.end)?
            .checked_sub(day.energy_before(band.minutes.start)?)?;
        cost = cost.checked_add(energy.checked_mul(band.millionths)?)?;
    }
    Some(cost)
}

fn weekday_index(day: Date) -> usize {
    usize::from(day.weekday().to_monday_zero_offset().unsigned_abs())
}
