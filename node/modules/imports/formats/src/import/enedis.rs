//! Reads the meter readings of the French grid operator Enedis.
//!
//! Its workbook has sheets by day in kWh and by interval in mean kW. Its older table has mean
//! watts.
//!
//! The test files follow descriptions of this format. No real export has been tried.

use allod_api::file_format::Format;
use allod_protocol::model::value::Date;
use jiff::{SignedDuration, Timestamp};

use super::{
    EncodedImport, Hints, ImportError, Reason,
    cell_parsing::parse_plain_number,
    csv::{self, entries::Entries},
    power::{FrenchClock, SortOrder, electricity_entry, parse_local_time},
};

const DAILY_TITLES: [&str; 2] = ["Date", "Valeur (en kWh)"];
const INTERVAL_TITLES: [&str; 3] = ["Début", "Fin", "Valeur (en kW)"];
/// The titles of the older table. Each time there has its offset, and is the end of its interval.
const LEGACY_TITLES: [&str; 2] = ["Horodate", "Valeur"];
const METER_DIGITS: usize = 14;

/// Whether a text has the titles of one of Enedis's three tables.
pub(super) fn recognises(text: &str) -> bool {
    text.contains(&DAILY_TITLES.join(";"))
        || text.contains(&INTERVAL_TITLES.join(";"))
        || (text.starts_with("Identifiant PRM") && text.contains("Courbe de charge"))
}

/// Reads a table of Enedis into readings in kWh, by day or by interval. The meter's number comes
/// from the lines above the header. The energy is taken as fed in if those lines or the file's name
/// mention production.
pub(super) fn read(bytes: &[u8], hints: &Hints<'_>) -> Result<EncodedImport, ImportError> {
    let mut entries = Entries::for_readings(bytes);
    let rows = csv::read_rows(bytes, ';', &mut entries);
    let rows = rows.iter().map(|(line, cells)| {
        (
            *line,
            cells
                .iter()
                .map(str::trim)
                .filter(|cell| !cell.is_empty())
                .collect(),
        )
    });
    let rows: Vec<(u64, Vec<&str>)> = rows.collect();

    let is_header = |cells: &[&str]| {
        [&DAILY_TITLES[..], &INTERVAL_TITLES, &LEGACY_TITLES]
            .iter()
            .any(|titles| cells.starts_with(titles))
    };
    let Some(header_index) = rows.iter().position(|(_, cells)| is_header(cells)) else {
        return entries.finish(Format::Enedis);
    };

    let above = || {
        rows[..header_index]
            .iter()
            .flat_map(|(_, cells)| cells.iter().copied())
    };
    let meter = above()
        .find(|cell| cell.len() == METER_DIGITS && cell.bytes().all(|byte| byte.is_ascii_digit()));
    let mut words = above().chain([hints.name]).map(str::to_lowercase);
    let is_fed_in = words.any(|text| text.contains("production") && !text.contains("consommation"));

    let header = &rows[header_index].1;
    let rows = &rows[header_index + 1..];
    let mut clock = FrenchClock::new();

    for (index, (line, cells)) in rows.iter().enumerate() {
        let cell = |index: usize| cells.get(index).copied().unwrap_or_default();
        let mut entry = if header.starts_with(&DAILY_TITLES) {
            let mut entry = electricity_entry(
                *line,
                parse_local_time(cell(0)).and_then(|time| Date::parse(&time.date().to_string())),
            );
            entry.add_number("amount", parse_plain_number(cell(1)));
            entry
        } else if let Some((start, minutes)) = interval_ending_at(rows, index)
            && header.starts_with(&LEGACY_TITLES)
        {
            clock.interval_entry(*line, start, minutes, parse_plain_number(cell(1)), 1)
        } else if let Some((start, end)) = parse_local_time(cell(0)).zip(parse_local_time(cell(1)))
        {
            // An interval is at most an hour long, so any further hours come from a daylight saving
            // change.
            let minutes = (end.duration_since(start).as_mins() - 1).rem_euclid(60) + 1;
            let Some(start) = clock.resolve(start, SortOrder::OldestFirst) else {
                entries.skip(*line, Reason::SameRow {});
                continue;
            };
            clock.interval_entry(*line, start, minutes, parse_plain_number(cell(2)), 1_000)
        } else {
            entries.skip(*line, Reason::NoDay {});
            continue;
        };

        entry
            .add_text("meter", meter.unwrap_or_default())
            .add_text("direction", if is_fed_in { "fed in" } else { "drawn" });
        entries.push(entry)?;
    }
    entries.finish(Format::Enedis)
}

/// The start and the length in minutes of the interval that ends at the time in row `index`. The
/// length is the step from the row before, or else to the next one, if that is at most an hour.
/// Otherwise it is 30.
fn interval_ending_at(rows: &[(u64, Vec<&str>)], index: usize) -> Option<(Timestamp, i64)> {
    let end = |index: usize| rows.get(index)?.1.first()?.parse::<Timestamp>().ok();
    let step = |to: usize| Some(end(to)?.duration_since(end(to.checked_sub(1)?)?).as_mins());
    let minutes = [step(index), step(index + 1)]
        .into_iter()
        .flatten()
        .find(|minutes| (1..=60).contains(minutes))
        .unwrap_or(30);
    let start = end(index)?
        .checked_sub(SignedDuration::from_mins(minutes))
        .ok()?;
    Some((start, minutes))
}
