//! Finds when each reading begins and ends. A time without an offset is on the person's own clock.

use allod_protocol::model::value::Type;
use csv::StringRecord;
use jiff::{
    SignedDuration, Timestamp,
    civil::{Date, Time},
    tz::TimeZone,
};

use crate::{
    import::{
        cell_parsing::{instant, without_hour},
        csv::{
            columns::{Column, Columns},
            table::Table,
        },
        words::WORDS,
    },
    time_text,
};

const DAY: SignedDuration = SignedDuration::from_hours(24);

/// The column with a day, and the one with its time of day if that is another.
#[derive(Clone, Copy, PartialEq)]
struct When {
    day: usize,
    clock: Option<usize>,
}

pub(super) struct Times {
    start: When,
    end: Option<When>,
    /// The table gives only the end of each interval.
    pub(super) is_start_the_end: bool,
    /// Hours are given by their number, and the first of a day has this one.
    first_hour: i64,
    zone: TimeZone,
}

pub(super) struct Span {
    pub(super) from: Timestamp,
    pub(super) to: Option<Timestamp>,
    pub(super) date: Option<Date>,
    pub(super) has_time: bool,
}

/// Whether a text is a time of day, or a range of two.
pub(super) fn is_clock(text: &str) -> bool {
    clock(text.split(['-', '–']).next().unwrap_or_default()).is_some()
}

/// Reads `7:30`, `07:30:00.000`, `7:30 PM` or `24:00` as the time since midnight.
fn clock(text: &str) -> Option<SignedDuration> {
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
fn unix_time(text: &str) -> Option<Timestamp> {
    match text.trim().parse::<i64>().ok()? {
        seconds @ 946_684_800..2_840_140_800 => Timestamp::from_second(seconds).ok(),
        millis @ 946_684_800_000..2_840_140_800_000 => Timestamp::from_millisecond(millis).ok(),
        _ => None,
    }
}

impl Times {
    /// Finds the columns, and types those of days so that the order of their parts is decided with
    /// the table's.
    pub(super) fn find(table: &mut Table<'_>) -> Option<Self> {
        let columns = &table.columns;
        let words = &WORDS.meters;
        let most_are = |index: usize, fits: &dyn Fn(&str) -> bool| {
            table
                .sample
                .iter()
                .filter(|row| row.get(index).is_some_and(fits))
                .count()
                * 2
                > table.sample.len()
        };

        let is_day = |index: &usize| {
            let column = &columns.0[*index];
            let is_unix = ["time", "date", "epoch", "start", "end"]
                .iter()
                .any(|word| column.plain.contains(word));
            column.seen.are_days()
                || column.seen.fit(Type::Date) && !column.seen.are_numbers()
                || is_unix && most_are(*index, &|cell| unix_time(cell).is_some())
        };
        let is_hour = |cell: &str| cell.trim().parse::<u8>().is_ok_and(|hour| hour <= 25);
        let is_time = |index: &usize| {
            most_are(*index, &is_clock)
                || words.hour.are_in(&columns.0[*index].plain) && most_are(*index, &is_hour)
        };
        let is_end = |index: &usize| {
            words.end.are_in(&columns.0[*index].plain)
                && !words.start.are_in(&columns.0[*index].plain)
        };
        let (end_days, days): (Vec<_>, Vec<_>) =
            (0..columns.0.len()).filter(is_day).partition(is_end);
        let (end_clocks, clocks): (Vec<_>, Vec<_>) =
            (0..columns.0.len()).filter(is_time).partition(is_end);
        let said = ["from", "date"]
            .iter()
            .filter(|field| table.map.has_column(field))
            .find_map(|field| columns.of(field));
        let has_hours = |index: &usize| most_are(*index, &|cell| without_hour(cell).1);

        let best = days.iter().copied().min_by_key(|index| {
            (
                !words.start.are_in(&columns.0[*index].plain),
                !has_hours(index),
                columns.of("date") != Some(*index),
            )
        });
        let day = said
            .filter(|said| !is_time(said))
            .or(best)
            .or(end_days.first().copied())?;
        let needs_clock = !has_hours(&day)
            || table
                .sample
                .iter()
                .all(|row| row.get(day).is_some_and(|cell| cell.contains("00:00")));

        let start = When {
            day,
            clock: if needs_clock {
                clocks.first().copied()
            } else {
                None
            },
        };

        let end = When {
            day: end_days.first().copied().unwrap_or(day),
            clock: end_clocks.first().copied(),
        };
        let has_end = end.day != day || end.clock.is_some();
        let lacks_start =
            is_end(&day) || end.day == day && has_end && start.clock.is_none() && !has_hours(&day);
        let counts_from_one = start.clock.is_some_and(|hour| {
            table
                .sample
                .iter()
                .all(|row| row.get(hour).map(str::trim) != Some("0"))
        });

        let is_utc = |column: &Column| {
            column
                .plain
                .split('_')
                .any(|word| ["utc", "gmt"].contains(&word))
        };
        let zone = match table.hints.zone {
            Some(name) if !is_utc(&columns.0[day]) => time_text::zone(name),
            _ => None,
        };

        let times = Self {
            start: if lacks_start { end } else { start },
            end: if has_end && !lacks_start {
                Some(end)
            } else {
                None
            },
            is_start_the_end: lacks_start,
            first_hour: counts_from_one.into(),
            zone: zone.unwrap_or(TimeZone::UTC),
        };

        for index in [day, end.day] {
            table.columns.0[index].value_type = Some(Type::Date);
        }
        Some(times)
    }

    pub(super) fn takes(&self, column: usize) -> bool {
        [self.start]
            .iter()
            .chain(&self.end)
            .any(|when| when.day == column || when.clock == Some(column))
    }

    pub(super) fn start_columns(&self) -> impl Iterator<Item = usize> {
        [self.start.day].into_iter().chain(self.start.clock)
    }

    pub(super) fn day(&self, at: Timestamp) -> Date {
        self.zone.to_datetime(at).date()
    }

    /// Whether the clock shows this time twice, because it goes back an hour later.
    pub(super) fn comes_twice(&self, at: Timestamp) -> bool {
        self.zone
            .to_ambiguous_timestamp(self.zone.to_datetime(at))
            .is_ambiguous()
    }

    pub(super) fn of(&self, columns: &Columns, cells: &StringRecord) -> Option<Span> {
        let mut span = self.read(self.start, columns, cells)?;
        if let Some(mut to) = self
            .end
            .and_then(|end| self.read(end, columns, cells))
            .map(|end| end.from)
            .or(span.to)
        {
            let length = to.duration_since(span.from);
            // An end may be the last minute or second of its interval, or the midnight of its own
            // day.
            to = to
                .checked_add(match length.as_secs() {
                    ..=0 if span.has_time
                        && span.date.is_some()
                        && length > -SignedDuration::from_hours(1) =>
                    {
                        SignedDuration::from_hours(1)
                    }
                    ..=0 if span.date.is_some() => DAY,
                    seconds if seconds % 60 == 59 => SignedDuration::from_secs(1),
                    seconds if seconds % 300 == 240 => SignedDuration::from_mins(1),
                    _ => SignedDuration::ZERO,
                })
                .ok()?;
            span.to = Some(to).filter(|to| *to > span.from);
        }
        Some(span)
    }

    fn read(&self, when: When, columns: &Columns, cells: &StringRecord) -> Option<Span> {
        let cell = cells.get(when.day)?.trim();
        let column = &columns.0[when.day];
        let exact = instant(cell)
            .and_then(|at| at.to_string().parse().ok())
            .or_else(|| cell.parse().ok());
        if let Some(from) = exact.or_else(|| unix_time(cell))
            && when.clock.is_none()
        {
            // A table's own column of days decides, whatever the person's clock showed then.
            let day = columns
                .of("date")
                .and_then(|day| columns.0[day].date(cells.get(day)?, Some(20)));
            return Some(Span {
                from,
                to: None,
                date: day.and_then(|day| day.to_string().parse().ok()),
                has_time: true,
            });
        }

        let date: Date = column.date(cell, Some(20))?.to_string().parse().ok()?;
        let written = match when.clock {
            Some(column) => cells.get(column)?,
            None => cell[without_hour(cell).0.len()..].trim_start_matches(['T', ',', ' ']),
        };
        let at = |since_midnight| {
            self.zone
                .to_timestamp(
                    date.to_datetime(Time::midnight())
                        .checked_add(since_midnight)
                        .ok()?,
                )
                .ok()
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

        let mut range = written.split(['-', '–']).map(clock);
        let start = range.next().flatten();
        let end = range.next().flatten();
        let from = at(start.unwrap_or_default())?;
        Some(Span {
            from,
            to: end.and_then(at),
            date: Some(self.day(from)),
            has_time: start.is_some(),
        })
    }
}
