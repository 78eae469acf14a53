//! EDF's half hours, newest first: a line with the day, then the end of each half hour with its mean power in watts.
//!
//! Its file of whole days is an ordinary table.

use jiff::{SignedDuration, civil::Time};

use super::{
    Format, Hints, ImportError, Imported, Reason,
    csv::{self, entries::Entries},
    power::{FrenchClock, SortOrder, local_time},
    written::plain_number,
};

const MINUTES: i64 = 30;

pub(super) fn recognises(text: &str) -> bool {
    text.contains(";Puissance atteinte (W)")
}

pub(super) fn read(bytes: &[u8], _: &Hints<'_>) -> Result<Imported, ImportError> {
    let (mut entries, mut clock) = (Entries::of_readings(bytes), FrenchClock::new());
    let (mut day, mut is_first) = (None, false);
    for (line, cells) in csv::sound_rows(bytes, ';', &mut entries) {
        let cell = |at: usize| cells.get(at).unwrap_or_default().trim();
        if let Some(next) = local_time(cell(0)) {
            (day, is_first) = (Some(next.date()), true);
            continue;
        }
        let Some(day) = day else { continue };
        let Ok(time) = cell(0).parse::<Time>() else {
            entries.skip(line, Reason::NoDay {});
            continue;
        };
        // Midnight at the top of a day is that day's end.
        is_first &= time == Time::midnight();
        let day = if is_first { day.tomorrow().unwrap_or(day) } else { day };
        let end = clock.next(day.to_datetime(time), SortOrder::NewestFirst);
        let Some(start) = end.and_then(|end| end.checked_sub(SignedDuration::from_mins(MINUTES)).ok()) else {
            entries.skip(line, Reason::SameRow {});
            continue;
        };
        let mut entry = clock.reading(line, start, MINUTES, plain_number(cell(1)), 1);
        entry.text("direction", "drawn").text("quality", cell(2));
        entries.push(entry)?;
    }
    entries.finish(Format::Edf)
}
