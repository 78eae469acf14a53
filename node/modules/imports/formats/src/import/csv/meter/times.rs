//! Finds when each reading begins and ends. A time without an offset is on the person's own clock.

use allod_api::table::TableMap;
use allod_protocol::model::value::Type;
use allod_text::{time_text, vocabulary::WORDS};
use csv::StringRecord;
use jiff::{
    SignedDuration, Timestamp,
    civil::{Date, Time},
    tz::TimeZone,
};

use crate::import::{
    cell_parsing::{parse_instant, strip_time},
    csv::columns::{Column, Columns},
};

const DAY: SignedDuration = SignedDuration::from_hours(24);

/// The column with a day, and the one with its time of day if that is another.
#[derive(Clone, Copy, PartialEq)]
struct TimeColumns {
    day: usize,
    clock: Option<usize>,
}

/// Where a table has the start and the end of its intervals, and how they are written.
pub(in crate::import::csv) struct Times {
    start: TimeColumns,
    end: Option<TimeColumns>,
    /// Whether the table gives only the end of each interval, which `start` then holds.
    pub(in crate::import::csv) has_only_ends: bool,
    /// The number of a day's first hour, where hours are given by their number.
    first_hour: i64,
    zone: TimeZone,
}

/// The time that one row covers.
pub(in crate::import::csv) struct Span {
    pub(in crate::import::csv) from: Timestamp,
    pub(in crate::import::csv) to: Option<Timestamp>,
    pub(in crate::import::csv) date: Option<Date>,
    pub(in crate::import::csv) has_time: bool,
}

/// Whether a text is a time of day, or a range of two.
pub(in crate::import::csv) fn is_clock(text: &str) -> bool {
    parse_clock(text.split(['-', '–']).next().unwrap_or_default()).is_some()
}

/// Reads `7:30`, `07:30:00.000`, `7:30 PM` or `24:00` as the time since midnight.
fn parse_clock(text: &str) -> Option<SignedDuration> {
    let text = text.trim().to_ascii_lowercase();
    let (digits, half) = text.split_at(text.find(['a', 'p']).unwrap_or(text.len()));
    let mut parts = digits
        .trim()
        .split('.')
        .next()?
        .split(':')
        .map(|part| part.parse::<u8>().ok().map(i64::from));
    let hour = parts.next()??;
    let minute = parts.next()??;
    let second = parts.next().unwrap_or(Some(0))?;

    let hour = match half.replace('.', "").as_str() {
        "" => hour,
        "am" => hour % 12,
        "pm" => hour % 12 + 12,
        _ => return None,
    };
    (hour <= 24 && minute < 60 && second < 60)
        .then(|| SignedDuration::from_secs(hour * 3_600 + minute * 60 + second))
}

/// Reads seconds or milliseconds since 1970, from 2000 to 2060.
fn parse_unix_time(text: &str) -> Option<Timestamp> {
    match text.trim().parse::<i64>().ok()? {
        seconds @ 946_684_800..2_840_140_800 => Timestamp::from_second(seconds).ok(),
        millis @ 946_684_800_000..2_840_140_800_000 => Timestamp::from_millisecond(millis).ok(),
        _ => None,
    }
}

impl Times {
    /// Finds the columns that hold the start and the end of each interval. Returns `None` if no
    /// column holds dates.
    ///
    /// It gives the date columns the type `Date`, so that the table decides their order of day and
    /// month later. Times without an offset are read in the zone `zone_name`, unless that is
    /// unknown or the title says UTC.
    pub(in crate::import::csv) fn find(
        columns: &mut Columns,
        sample: &[StringRecord],
        map: &TableMap,
        zone_name: Option<&str>,
    ) -> Option<Self> {
        let words = &WORDS.meters;
        let most_are = |index: usize, fits: &dyn Fn(&str) -> bool| {
            let fitting = sample.iter().filter(|row| row.get(index).is_some_and(fits));
            fitting.count() * 2 > sample.len()
        };

        let is_day = |index: &usize| {
            let column = &columns[*index];
            let is_unix = ["time", "date", "epoch", "start", "end"]
                .iter()
                .any(|word| column.plain_title.contains(word));
            column.stats.are_dates()
                || column.stats.fits_type(Type::Date) && !column.stats.are_numbers()
                || is_unix && most_are(*index, &|cell| parse_unix_time(cell).is_some())
        };
        // The day on which the clock goes back has 25 hours.
        let is_hour = |cell: &str| cell.trim().parse::<u8>().is_ok_and(|hour| hour <= 25);
        let is_time = |index: &usize| {
            most_are(*index, &is_clock)
                || words.hour.occur_in(&columns[*index].plain_title) && most_are(*index, &is_hour)
        };
        let is_end = |index: &usize| {
            words.end.occur_in(&columns[*index].plain_title)
                && !words.start.occur_in(&columns[*index].plain_title)
        };

        let (end_days, days): (Vec<_>, Vec<_>) =
            (0..columns.len()).filter(is_day).partition(is_end);
        let (end_clocks, clocks): (Vec<_>, Vec<_>) =
            (0..columns.len()).filter(is_time).partition(is_end);
        let mapped = ["from", "date"]
            .iter()
            .filter(|field| map.has_column(field))
            .find_map(|field| columns.index_of(field));
        let has_hours = |index: &usize| most_are(*index, &|cell| strip_time(cell).1);

        let best = days.iter().copied().min_by_key(|index| {
            (
                !words.start.occur_in(&columns[*index].plain_title),
                !has_hours(index),
                columns.index_of("date") != Some(*index),
            )
        });
        let day = mapped
            .filter(|index| !is_time(index))
            .or(best)
            .or(end_days.first().copied())?;
        let is_at_midnight =
            |row: &StringRecord| row.get(day).is_some_and(|cell| cell.contains("00:00"));
        let needs_clock = !has_hours(&day) || sample.iter().all(is_at_midnight);

        let start = TimeColumns {
            day,
            clock: if needs_clock {
                clocks.first().copied()
            } else {
                None
            },
        };

        let end = TimeColumns {
            day: end_days.first().copied().unwrap_or(day),
            clock: end_clocks.first().copied(),
        };
        let has_end = end.day != day || end.clock.is_some();
        let has_only_end_clock =
            end.day == day && has_end && start.clock.is_none() && !has_hours(&day);
        let lacks_start = is_end(&day) || has_only_end_clock;
        let counts_from_one = start.clock.is_some_and(|hour| {
            sample
                .iter()
                .all(|row| row.get(hour).map(str::trim) != Some("0"))
        });

        let is_utc = |column: &Column| {
            column
                .plain_title
                .split('_')
                .any(|word| ["utc", "gmt"].contains(&word))
        };
        let zone = match zone_name {
            Some(name) if !is_utc(&columns[day]) => time_text::find_zone(name),
            _ => None,
        };

        let times = Self {
            start: if lacks_start { end } else { start },
            end: if has_end && !lacks_start {
                Some(end)
            } else {
                None
            },
            has_only_ends: lacks_start,
            first_hour: counts_from_one.into(),
            zone: zone.unwrap_or(TimeZone::UTC),
        };

        for index in [day, end.day] {
            columns[index].value_type = Some(Type::Date);
        }
        Some(times)
    }

    /// Whether a column holds a part of the start or the end.
    pub(in crate::import::csv) fn includes(&self, column: usize) -> bool {
        [self.start]
            .iter()
            .chain(&self.end)
            .any(|when| when.day == column || when.clock == Some(column))
    }

    pub(in crate::import::csv) fn start_columns(&self) -> impl Iterator<Item = usize> {
        [self.start.day].into_iter().chain(self.start.clock)
    }

    pub(in crate::import::csv) fn local_date(&self, at: Timestamp) -> Date {
        self.zone.to_datetime(at).date()
    }

    /// Whether the clock shows this time twice, because it goes back an hour later.
    pub(in crate::import::csv) fn occurs_twice(&self, at: Timestamp) -> bool {
        self.zone
            .to_ambiguous_timestamp(self.zone.to_datetime(at))
            .is_ambiguous()
    }

    /// Reads the interval that a row covers. Returns `None` if its start can't be parsed. The end
    /// is missing if the row gives none after its start.
    pub(in crate::import::csv) fn read_span(
        &self,
        columns: &Columns,
        cells: &StringRecord,
    ) -> Option<Span> {
        let mut span = self.read_time(self.start, columns, cells)?;
        let end = self.end.and_then(|end| self.read_time(end, columns, cells));
        let Some(written_end) = end.map(|end| end.from).or(span.to) else {
            return Some(span);
        };

        // The written end may need a correction. It is an hour later if the clock went back within
        // the interval, and a day later if midnight is written as `00:00` of the same day. An end
        // such as `00:29:59` or `00:29` is the last second or minute of its interval.
        let hour = SignedDuration::from_hours(1);
        let length = written_end.duration_since(span.from);
        let correction = match length.as_secs() {
            ..=0 if span.has_time && span.date.is_some() && length > -hour => hour,
            ..=0 if span.date.is_some() => DAY,
            seconds if seconds % 60 == 59 => SignedDuration::from_secs(1),
            seconds if seconds % 300 == 240 => SignedDuration::from_mins(1),
            _ => SignedDuration::ZERO,
        };
        let to = written_end.checked_add(correction).ok()?;
        span.to = (to > span.from).then_some(to);
        Some(span)
    }

    /// Reads a day and its time. The result has an end only if the cell gives a range or an hour's
    /// number.
    fn read_time(
        &self,
        when: TimeColumns,
        columns: &Columns,
        cells: &StringRecord,
    ) -> Option<Span> {
        let cell = cells.get(when.day)?.trim();
        let column = &columns[when.day];
        let exact = parse_instant(cell)
            .and_then(|at| at.to_string().parse().ok())
            .or_else(|| cell.parse().ok());
        if let Some(from) = exact.or_else(|| parse_unix_time(cell))
            && when.clock.is_none()
        {
            // A table's own column of days decides, whatever the person's clock showed then.
            let day = columns
                .index_of("date")
                .and_then(|day| columns[day].parse_date(cells.get(day)?, Some(20)));
            return Some(Span {
                from,
                to: None,
                date: day.and_then(|day| day.to_string().parse().ok()),
                has_time: true,
            });
        }

        let date: Date = column
            .parse_date(cell, Some(20))?
            .to_string()
            .parse()
            .ok()?;
        let written = match when.clock {
            Some(column) => cells.get(column)?,
            None => cell[strip_time(cell).0.len()..].trim_start_matches(['T', ',', ' ']),
        };
        let at = |since_midnight| {
            let midnight = date.to_datetime(Time::midnight());
            let local = midnight.checked_add(since_midnight).ok()?;
            self.zone.to_timestamp(local).ok()
        };

        if let Ok(hour) = written.trim().parse::<u8>() {
            // Hours are counted as they pass, so a day has 23 or 25 of them when the clock changes.
            let from = at(SignedDuration::ZERO)?
                .checked_add(SignedDuration::from_hours(
                    i64::from(hour) - self.first_hour,
                ))
                .ok()?;
            return Some(Span {
                from,
                to: from.checked_add(SignedDuration::from_hours(1)).ok(),
                date: Some(date),
                has_time: true,
            });
        }

        let mut range = written.split(['-', '–']).map(parse_clock);
        let start = range.next().flatten();
        let end = range.next().flatten();
        let from = at(start.unwrap_or_default())?;
        Some(Span {
            from,
            to: end.and_then(at),
            date: Some(self.local_date(from)),
            has_time: start.is_some(),
        })
    }
}
