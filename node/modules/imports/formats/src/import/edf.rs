//! Reads the half-hourly readings of the French electricity supplier EDF.
//!
//! The file is newest first. A line with the day is followed by the end of each half hour with its
//! mean power in watts. Some meters report at other intervals, and a row between two regular ones
//! is skipped. EDF's file of whole days is an ordinary table.
//!
//! The test files follow descriptions of this format. No real export has been tried.

use allod_api::file_format::Format;
use jiff::{SignedDuration, civil::Time};

use super::{
    EncodedImport, Hints, ImportError, Reason,
    cell_parsing::parse_plain_number,
    csv::{self, entries::Entries},
    power::{FrenchClock, SortOrder, parse_local_time},
};

/// The intervals in minutes at which a meter may report. The usual one is last.
const INTERVAL_MINUTES: [i64; 4] = [60, 10, 15, 30];
/// How often an unusual interval must occur in a day to count. A stray row or a gap causes two.
const OCCURRENCES_MIN: usize = 4;

/// Whether a text has the column title that marks EDF's file of half-hourly power.
pub(super) fn recognises(text: &str) -> bool {
    text.contains(";Puissance atteinte (W)")
}

/// Reads EDF's file into one reading in kWh for each interval. Rows without a time, between two
/// regular readings or with a repeated time are skipped.
pub(super) fn read(bytes: &[u8], _: &Hints<'_>) -> Result<EncodedImport, ImportError> {
    let mut entries = Entries::for_readings(bytes);
    let mut clock = FrenchClock::new();
    let rows = csv::read_rows(bytes, ';', &mut entries);
    let rows: Vec<_> = rows
        .iter()
        .map(|(line, cells)| {
            (
                *line,
                [0, 1, 2].map(|index| cells.get(index).unwrap_or_default().trim()),
            )
        })
        .collect();

    // Each chunk is a line with a date, followed by that day's readings.
    for day_rows in rows.chunk_by(|_, (_, [first, ..])| parse_local_time(first).is_none()) {
        let [(_, [day, ..]), readings @ ..] = day_rows else {
            continue;
        };
        let Some(day) = parse_local_time(day).map(|day| day.date()) else {
            continue;
        };

        let times: Vec<Time> = readings
            .iter()
            .filter_map(|(_, [time, ..])| time.parse().ok())
            .collect();
        let minutes = usual_interval(&times);
        let mut is_end_of_day = true;
        for (line, [time, power, quality]) in readings {
            let Ok(time) = time.parse::<Time>() else {
                entries.skip(*line, Reason::NoDay {});
                continue;
            };
            if time.second() != 0 || i64::from(time.minute()) % minutes != 0 {
                entries.skip(*line, Reason::BetweenReadings {});
                continue;
            }

            // Midnight at the top of a day is that day's end.
            is_end_of_day &= time == Time::midnight();
            let day = if is_end_of_day {
                day.tomorrow().unwrap_or(day)
            } else {
                day
            };
            let end = clock.resolve(day.to_datetime(time), SortOrder::NewestFirst);
            let Some(start) =
                end.and_then(|end| end.checked_sub(SignedDuration::from_mins(minutes)).ok())
            else {
                entries.skip(*line, Reason::SameRow {});
                continue;
            };

            // The power is in watts, so its factor is 1.
            let mut entry =
                clock.interval_entry(*line, start, minutes, parse_plain_number(power), 1);
            entry
                .add_text("direction", "drawn")
                .add_text("quality", quality);
            entries.push(entry)?;
        }
    }
    entries.finish(Format::Edf)
}

/// The most frequent interval in minutes between the times of one day. It is 30 unless another
/// interval occurs more often, and at least [`OCCURRENCES_MIN`] times.
fn usual_interval(times: &[Time]) -> i64 {
    let occurrences = |minutes: i64| {
        let count = times
            .windows(2)
            .filter(|pair| pair[0].duration_since(pair[1]).as_secs().abs() == minutes * 60)
            .count();
        if minutes == 30 || count >= OCCURRENCES_MIN {
            count
        } else {
            0
        }
    };
    INTERVAL_MINUTES
        .into_iter()
        .max_by_key(|minutes| occurrences(*minutes))
        .unwrap_or(30)
}
