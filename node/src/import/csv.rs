//! Tables: CSV as banks, meters and offices hand it out.
//!
//! No bank has a reader of its own. Known column titles are listed in `protocol/schemas` and `words.toml`. The rest is detected from the
//! file: encoding, separator, header line, date and number formats, and sign convention. The user is asked about anything ambiguous (see
//! [`map::TableMap`]). Each skipped line is reported with its reason.
//!
//! The text is read twice: first to classify the columns, then to convert the rows.

mod aside;
mod balance;
mod columns;
pub(super) mod entries;
mod header;
mod identity;
pub mod map;
mod money;
mod rows;
mod table;

use allod_protocol::schema::Schema;
use csv::StringRecord;

use self::{
    columns::Columns,
    entries::Entries,
    header::{Head, Known, is_money, is_value, most_common},
    map::{plain_title, shape},
    rows::{Row, Rows, SEPARATORS, filled, with_plain_line_ends},
    table::{Above, Table},
};
use super::{
    Collected, Format, Hints, ImportError, Imported, Notes, Position, Reason,
    limits::{COLUMNS_MAX, HEADER_SEARCH_LINES, RECORDS_MAX},
    text::decode,
};

/// The replacement for a character that could not be decoded.
const BROKEN: char = '\u{fffd}';

/// Whether this looks like a table: its lines have the same number of cells, or one of them names known columns.
pub(super) fn recognises(text: &str) -> bool {
    let text = &*with_plain_line_ends(text);
    let separator = header::separator(text, &SEPARATORS);
    let widths: Vec<_> = Rows::new(text, separator).take(HEADER_SEARCH_LINES).map(|row| row.cells.len()).collect();
    let is_even = widths.len() >= 2 && widths[0] > 1 && widths.iter().all(|width| *width == widths[0]);
    is_even || header::kind(text, &SEPARATORS).is_some()
}

/// The non-empty rows and their line numbers, for readers of a fixed layout. Rows with an unclosed quote are reported and skipped.
pub(super) fn sound_rows(bytes: &[u8], separator: char, entries: &mut Entries) -> Vec<(u64, StringRecord)> {
    let mut rows = Vec::new();
    for row in Rows::new(&with_plain_line_ends(&decode(bytes).0), separator).filter(|row| filled(&row.cells) > 0) {
        match row.open_quote {
            Some(reason) => entries.skip(row.line, reason),
            None if rows.len() > RECORDS_MAX => {
                entries.skip(row.line, Reason::CutOff {});
                break;
            }
            None => rows.push((row.line, row.cells)),
        }
    }
    rows
}

/// The titles of a table with commas as field names, and the rows that fit below them.
pub(super) fn titled_rows(bytes: &[u8], entries: &mut Entries) -> (Vec<String>, Vec<(u64, StringRecord)>) {
    let mut rows = sound_rows(bytes, ',', entries).into_iter();
    let titles: Vec<_> = rows.next().unwrap_or_default().1.iter().take(COLUMNS_MAX).map(super::field_name).collect();
    let (rows, too_wide): (Vec<_>, Vec<_>) = rows.partition(|(_, cells)| filled(cells) <= titles.len());
    for (line, cells) in too_wide {
        entries.skip(line, Reason::OtherWidth { cells: filled(&cells) as u64, columns: titles.len() as u64 });
    }
    (titles, rows)
}

/// Reads a table.
pub(super) fn read(bytes: &[u8], hints: &Hints<'_>) -> Result<Imported, ImportError> {
    let (text, encoding) = decode(bytes);
    let text = with_plain_line_ends(&text);
    let (separators, text, first_line) = match named_separator(&text) {
        Some((separator, rest)) => (vec![separator], rest, 2),
        None => (SEPARATORS.to_vec(), &*text, 1),
    };
    let kind = hints.kind.cloned().or_else(|| hints.map?.kind.clone());
    let by_titles = kind.clone().or_else(|| header::kind(text, &separators));
    let Head { separator, at, map } = header::find(text, &separators, by_titles.as_ref(), hints)?;
    let kind = kind
        .or_else(|| map.as_ref()?.kind.clone())
        .or(by_titles)
        .ok_or(ImportError::NeedsKind { format: Format::Csv })?;
    let rows = || Rows::new(text, separator).starting_on(first_line);
    let mut collected = Collected::of(bytes);
    let notes = Notes { encoding: encoding.name(), separator: Some(separator), ..Notes::default() };
    let Some(first) = rows().next() else { return Ok(collected.finish(Format::Csv, notes)) };

    let mut above = Above::default();
    for row in rows().take(at.unwrap_or_default()) {
        above.read(&row.cells);
        collected.skip(row.place(), Reason::AboveHeader {});
    }
    let titles = at.and_then(|at| rows().nth(at)).map(|row| row.cells).unwrap_or_default();
    let begin = at.map_or(0, |at| at + 1);
    let widths: Vec<_> = rows().skip(begin).take(HEADER_SEARCH_LINES).map(|row| filled(&row.cells)).collect();
    // One row that is too wide has a separator in a text; if most are, the last columns have no title.
    let wider = widths.iter().filter(|width| **width > titles.len()).count() * 2 > widths.len();
    let width = if wider { most_common(&widths).max(titles.len()) } else { titles.len() };
    let named = filled(&titles).max(if wider { width } else { 0 });
    if named > COLUMNS_MAX {
        return Err(ImportError::TooManyColumns { columns: named });
    }
    let mut columns = Columns::new(&titles, width.min(COLUMNS_MAX));
    let known = Known::of(Some(&kind));
    let mut count = 0;
    for row in rows().skip(begin) {
        if at.is_some() && known.is_header(&row.cells) && !row.cells.iter().eq(&titles) {
            let last_line = first_line - 1 + text.lines().count() as u64;
            collected.skip(row.place(), Reason::OtherTable { last_line });
            break;
        }
        count += 1;
        let says_something = filled(&row.cells) > 0 && !row.cells.iter().eq(&titles);
        if row.open_quote.is_none() && says_something {
            columns.observe(&row.cells);
        }
    }
    columns.drop_empty();
    let can_do_without_names = map.is_some() || Schema::of(&kind).is_some_and(is_money);
    let no_header = || no_header(&first);
    if at.is_none() && !can_do_without_names {
        return Err(no_header());
    }
    let table = Table::new(columns, &kind, map.as_ref(), above, hints).map_err(|error| match error {
        ImportError::WhichColumn { .. } if at.is_none() => no_header(),
        other => other,
    })?;

    let (mut drafts, mut is_first) = (Vec::new(), at.is_some());
    for row in rows().skip(begin).take(count) {
        if row.open_quote.is_none() && filled(&row.cells) == 0 {
            continue;
        }
        match row.open_quote.clone().or_else(|| table.aside(&row.cells, is_first)) {
            None => drafts.extend(table.draft(&row, &mut collected)),
            Some(reason) => collected.skip(row.place(), reason),
        }
        is_first = false;
        if drafts.len() > RECORDS_MAX {
            return Err(ImportError::TooManyRecords);
        }
    }
    table.take(drafts, &mut collected)?;
    for (line, _) in (first_line..).zip(text.lines()).filter(|(_, line)| line.contains(BROKEN)) {
        collected.skip(Position::Line(line), Reason::BrokenLetter {});
    }
    collected.skipped.sort_by_key(|skipped| match skipped.place {
        Position::Line(line) => line,
        _ => u64::MAX,
    });
    let shape = at.map(|_| shape(&titles.iter().map(plain_title).collect::<Vec<_>>()));
    Ok(Imported { shape, ..collected.finish(Format::Csv, Notes { columns: table.into_names(), ..notes }) })
}

/// `sep=;`, as spreadsheets write it on a first line.
fn named_separator(text: &str) -> Option<(char, &str)> {
    let rest = text.strip_prefix("sep=")?;
    let separator = rest.chars().next().filter(char::is_ascii)?;
    let (end, rest) = rest[1..].split_once('\n')?;
    end.trim().is_empty().then_some((separator, rest))
}

fn no_header(first: &Row) -> ImportError {
    let cell = first.cells.iter().find(|cell| is_value(cell)).or_else(|| first.cells.get(0)).unwrap_or_default();
    ImportError::NoHeader { line: first.line, cell: cell.to_owned() }
}
