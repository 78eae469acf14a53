//! Reads CSV tables from banks, meters and offices.
//!
//! No bank has a reader of its own. Known column titles are listed in `protocol/schemas` and
//! `words.toml`. The rest is detected from the file: encoding, separator, header line, date and
//! number formats, and sign convention. Each skipped line is reported with its reason.
//!
//! Anything ambiguous is guessed, so that there is a preview to show, but a table with a guess is
//! not imported. The error describes the guess ([`preview::Understood`]), and a
//! [`map::TableMap`] is the person's answer.
//!
//! The text is read twice: first to classify the columns, then to convert the rows. `table` holds
//! the state of one table. `roles`, `payee`, `readings`, `skipping`, `signs` and `preview` are the
//! steps that work on it, and the other modules don't know it.

mod balance;
mod columns;
mod drafts;
pub(super) mod entries;
mod header;
mod identity;
pub(crate) mod memory;
pub(crate) mod meter;
mod money;
pub(super) mod objects;
mod payee;
pub(crate) mod preview;
mod readings;
mod roles;
mod rows;
mod signs;
mod skipping;
mod table;

use std::collections::HashMap;

use allod_api::{
    file_format::Format,
    table::{TableMap, Topic},
};
use allod_protocol::model::{path::Kind, schema::Schema};
use allod_text::names::plain_title;
use csv::StringRecord;

use self::{
    columns::{Columns, is_payment_schema},
    drafts::RowDrafts,
    entries::Entries,
    header::{KnownTitles, Layout, is_value, most_common_width},
    identity::collect_records,
    memory::titles_digest,
    meter::Readings,
    money::AmountColumns,
    rows::{Row, Rows, SEPARATORS, filled_width, normalise_line_ends},
    table::{Preamble, Table},
};
use super::{
    Collector, EncodedImport, Hints, ImportError, Notes, Position, Reason, RecordIdentity,
    limits::{COLUMNS_MAX, HEADER_SEARCH_LINES, RECORDS_MAX},
    text::decode,
};

/// The replacement for a character that could not be decoded.
const REPLACEMENT_CHARACTER: char = '\u{fffd}';

/// The number of leading rows by which the columns are compared with each other.
const SAMPLE_ROWS: usize = 200;

/// Whether this looks like a table: its lines have the same number of cells, or one of them names
/// known columns.
pub(super) fn recognises(text: &str) -> bool {
    let text = &*normalise_line_ends(text);
    let separator = header::detect_separator(text, &SEPARATORS);
    let widths: Vec<_> = Rows::new(text, separator)
        .take(HEADER_SEARCH_LINES)
        .map(|row| row.cells.len())
        .collect();
    let is_even =
        widths.len() >= 2 && widths[0] > 1 && widths.iter().all(|width| *width == widths[0]);
    is_even || header::detect_kind(text, &SEPARATORS).is_some()
}

/// Splits a file into its non-empty rows, each with its line number, for readers of a fixed layout.
/// A row with an unclosed quote is reported to `entries` and skipped. Reading stops after
/// [`RECORDS_MAX`] rows and a header.
pub(super) fn read_rows(
    bytes: &[u8],
    separator: char,
    entries: &mut Entries,
) -> Vec<(u64, StringRecord)> {
    let mut rows = Vec::new();
    for row in Rows::new(&normalise_line_ends(&decode(bytes).0), separator)
        .filter(|row| filled_width(&row.cells) > 0)
    {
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

/// Reads a comma-separated table. Returns its titles as field names, and the rows that are not too
/// wide for them.
pub(super) fn read_titled_rows(
    bytes: &[u8],
    entries: &mut Entries,
) -> (Vec<String>, Vec<(u64, StringRecord)>) {
    let mut rows = read_rows(bytes, ',', entries).into_iter();
    let (_, header) = rows.next().unwrap_or_default();
    let titles: Vec<_> = header
        .iter()
        .take(COLUMNS_MAX)
        .map(allod_text::names::derive_field_name)
        .collect();

    let (rows, too_wide): (Vec<_>, Vec<_>) =
        rows.partition(|(_, cells)| filled_width(cells) <= titles.len());
    for (line, cells) in too_wide {
        entries.skip(
            line,
            Reason::OtherWidth {
                cells: filled_width(&cells) as u64,
                columns: titles.len() as u64,
            },
        );
    }
    (titles, rows)
}

/// Reads a table into records.
///
/// # Errors
/// [`ImportError::Unsure`] if anything had to be guessed. Other errors if the table has no header
/// or kind, lacks a column that the map names, or exceeds a limit.
pub(super) fn read(bytes: &[u8], hints: &Hints<'_>) -> Result<EncodedImport, ImportError> {
    let (text, encoding) = decode(bytes);
    let text = normalise_line_ends(&text);
    let mut imported = read_text(&text, HashMap::new(), hints, Collector::for_file(bytes))?;
    imported.notes.encoding = encoding.name();
    Ok(imported)
}

/// Reads a decoded table whose lines end in `\n`, and adds its records to `collected`.
/// `other_identities` has, by line, the identities that rows have besides those of their cells.
fn read_text(
    text: &str,
    other_identities: HashMap<u64, RecordIdentity>,
    hints: &Hints<'_>,
    mut collected: Collector,
) -> Result<EncodedImport, ImportError> {
    let (mut separators, text, first_line) = match parse_separator_line(text) {
        Some((separator, rest)) => (vec![separator], rest, 2),
        None => (SEPARATORS.to_vec(), text, 1),
    };
    if let Some(separator) = hints.map.and_then(|map| map.separator) {
        separators = vec![separator];
    }

    let requested_kind = hints.kind.cloned().or_else(|| hints.map?.kind.clone());
    let likely_kind = requested_kind
        .clone()
        .or_else(|| header::detect_kind(text, &separators));
    let Layout {
        separator,
        header_index: at,
        mut map,
    } = header::find_layout(text, first_line, &separators, likely_kind.as_ref(), hints)?;
    let source = Source {
        text,
        separator,
        first_line,
        header_index: at,
    };
    let has_header = at.is_some();

    let notes = Notes {
        separator: Some(separator),
        ..Notes::default()
    };
    let Some(first_row) = source.rows().next() else {
        return Ok(collected.finish(Format::Csv, notes));
    };

    // The first pass classifies the columns.
    let preamble = source.read_preamble(&mut collected);
    let ColumnSurvey {
        columns,
        sample,
        layout,
        row_count,
    } = source.survey(likely_kind.as_ref(), &mut collected)?;
    if !has_header && map.is_none() {
        map = find_remembered_map(hints, &layout, &columns, &sample);
    }
    let is_remembered = map.is_some() && hints.map.is_none();
    let (kind, is_guessed) = decide_kind(requested_kind, likely_kind, map.as_ref(), &columns)?;
    if !has_header && map.is_none() && !Schema::for_kind(&kind).is_some_and(is_payment_schema) {
        return Err(no_header_error(&first_row));
    }

    let may_be_payments = columns.may_be_payments(None);
    let mut table = Table::new(
        columns,
        sample,
        &kind,
        map.unwrap_or_default(),
        preamble,
        *hints,
    )?;
    table.assign_columns()?;
    table.is_remembered = is_remembered;
    if is_guessed {
        table
            .unsure
            .extend([Topic::Kind, Topic::Date, Topic::Counterparty, Topic::Amount]);
    }

    // The second pass converts the rows.
    let readings = table.read_meter(source.body().take(row_count).take(RECORDS_MAX + 1));
    let has_readings = readings.is_some();
    source.report_uncounted_columns(&table, &mut collected);
    let mut drafts = source.draft_rows(&table, row_count, readings, &mut collected)?;
    let shape = table.decide_amounts(&mut drafts, &layout, &mut collected);
    if table.holds_payments() {
        mark_unparsed_as_unsure(&mut table, &drafts, &collected, may_be_payments);
    }

    let preview = table.preview(&drafts);
    if !preview.unsure.is_empty() {
        return Err(ImportError::Unsure(Box::new(preview)));
    }

    collect_records(&kind, drafts, other_identities, &mut collected)?;
    source.report_undecodable_lines(&mut collected);
    collected
        .skipped
        .sort_by_key(|skipped| match skipped.place {
            Position::Line(line) => line,
            _ => u64::MAX,
        });

    let shows_preview =
        table.holds_payments() || has_readings || is_remembered || hints.map.is_some();
    let notes = Notes {
        columns: table.into_field_names(),
        table: shows_preview.then_some(preview),
        ..notes
    };
    Ok(EncodedImport {
        shape: Some(shape),
        ..collected.finish(Format::Csv, notes)
    })
}

/// The text of a table whose separator and header are known.
struct Source<'t> {
    text: &'t str,
    separator: char,
    /// The line of the file on which `text` begins.
    first_line: u64,
    /// The index of the header among the rows, if there is one.
    header_index: Option<usize>,
}

/// What the first pass over a table finds.
struct ColumnSurvey {
    columns: Columns,
    /// The first rows below the header.
    sample: Vec<StringRecord>,
    /// The key under which a map for such tables is remembered.
    layout: String,
    /// The number of rows below the header, up to the header of another table.
    row_count: usize,
}

impl<'t> Source<'t> {
    fn rows(&self) -> Rows<'t> {
        Rows::new(self.text, self.separator).starting_on(self.first_line)
    }

    fn header(&self) -> Option<Row> {
        self.rows().nth(self.header_index?)
    }

    /// The rows below the header.
    fn body(&self) -> impl Iterator<Item = Row> {
        self.rows()
            .skip(self.header_index.map_or(0, |index| index + 1))
    }

    /// Reads the lines above the header, and reports them as skipped.
    fn read_preamble(&self, collected: &mut Collector) -> Preamble {
        let mut preamble = Preamble::default();
        for row in self.rows().take(self.header_index.unwrap_or_default()) {
            preamble.read_line(&row.cells);
            collected.skip(row.position(), Reason::AboveHeader {});
        }
        preamble
    }

    /// Returns the number of columns. It is that of `titles`, unless most rows are wider. Fails if
    /// more than [`COLUMNS_MAX`] are in use.
    fn count_columns(&self, titles: &StringRecord) -> Result<usize, ImportError> {
        let widths: Vec<_> = self
            .body()
            .take(HEADER_SEARCH_LINES)
            .map(|row| filled_width(&row.cells))
            .collect();

        // A single row that is too wide has a separator in a text. If most rows are, the last
        // columns have no title.
        let too_wide = widths.iter().filter(|width| **width > titles.len()).count();
        let (width, used) = if too_wide * 2 > widths.len() {
            let width = most_common_width(&widths).max(titles.len());
            (width, width)
        } else {
            (titles.len(), filled_width(titles))
        };

        if used > COLUMNS_MAX {
            return Err(ImportError::TooManyColumns { columns: used });
        }
        Ok(width.min(COLUMNS_MAX))
    }

    /// Makes the first pass over the rows, and gathers statistics about each column. It stops at
    /// the header of a second table, and reports the rest of the file as skipped.
    fn survey(
        &self,
        kind: Option<&Kind>,
        collected: &mut Collector,
    ) -> Result<ColumnSurvey, ImportError> {
        let has_header = self.header_index.is_some();
        let titles = self.header().map(|row| row.cells).unwrap_or_default();
        let known_titles = KnownTitles::for_kind(kind);
        let mut columns = Columns::new(&titles, self.count_columns(&titles)?);
        let mut sample = Vec::new();
        let mut row_count = 0;

        for row in self.body() {
            let repeats_header = row.cells.iter().eq(&titles);
            if has_header && known_titles.is_header(&row.cells) && !repeats_header {
                let last_line = self.first_line - 1 + self.text.lines().count() as u64;
                collected.skip(row.position(), Reason::OtherTable { last_line });
                break;
            }

            row_count += 1;
            if row.open_quote.is_none() && filled_width(&row.cells) > 0 && !repeats_header {
                columns.observe(&row.cells);
                if sample.len() < SAMPLE_ROWS {
                    sample.push(row.cells);
                }
            }
        }
        columns.drop_empty();

        let layout = if has_header {
            titles_digest(&titles.iter().map(plain_title).collect::<Vec<_>>())
        } else {
            columns.layout_digest(self.separator, &sample)
        };
        Ok(ColumnSurvey {
            columns,
            sample,
            layout,
            row_count,
        })
    }

    /// Reports the columns of a meter's table that may hold readings, but are not imported as such.
    fn report_uncounted_columns(&self, table: &Table<'_>, collected: &mut Collector) {
        let Some(meter) = &table.meter else { return };
        for index in &meter.uncounted {
            let line = self.header().map_or(self.first_line, |row| row.line);
            let column = table.columns[*index].title.clone();
            collected.skip(Position::Line(line), Reason::ColumnNotCounted { column });
        }
    }

    /// Converts the first `row_count` rows of the body to drafts, and reports those that are not
    /// records. A meter's row gives one draft for each of its `readings`.
    fn draft_rows(
        &self,
        table: &Table<'_>,
        row_count: usize,
        mut readings: Option<Readings>,
        collected: &mut Collector,
    ) -> Result<RowDrafts, ImportError> {
        let widths: Vec<_> = table.sample.iter().map(StringRecord::len).collect();
        let usual_width = most_common_width(&widths);
        // A statement without titles may begin and end with a short line that gives its balance.
        let may_have_balances = self.header_index.is_none() && table.amount_reader.is_some();
        let mut follows_header = self.header_index.is_some();
        let mut drafts = RowDrafts::default();

        for (index, row) in self.body().take(row_count).enumerate() {
            if row.open_quote.is_none() && filled_width(&row.cells) == 0 {
                continue;
            }

            let day = table
                .date_column
                .and_then(|column| table.parse_day(&row.cells, column));
            let day = day.as_deref();
            let is_at_either_end = index == 0 || index + 1 == row_count;
            let is_balance_line =
                may_have_balances && is_at_either_end && row.cells.len() + 2 <= usual_width;
            let skip_reason = row
                .open_quote
                .clone()
                .or_else(|| table.skip_reason(&row.cells, day, follows_header))
                .or(is_balance_line.then_some(Reason::ShortEnd {}));
            let row_readings = readings
                .as_mut()
                .map(|by_line| by_line.remove(&row.line).unwrap_or(Ok(Vec::new())));

            match (skip_reason, row_readings) {
                (Some(reason), _) | (None, Some(Err(reason))) => {
                    collected.skip(row.position(), reason)
                }
                (None, None) => table.push_draft(&row, day, None, &mut drafts, collected),
                (None, Some(Ok(row_readings))) => {
                    for reading in &row_readings {
                        table.push_draft(&row, day, Some(reading), &mut drafts, collected);
                    }
                }
            }

            follows_header = false;
            if drafts.len() > RECORDS_MAX || (readings.is_some() && index == RECORDS_MAX) {
                return Err(ImportError::TooManyRecords);
            }
        }
        Ok(drafts)
    }

    /// Reports each line that has a character which could not be decoded.
    fn report_undecodable_lines(&self, collected: &mut Collector) {
        for (number, line) in (self.first_line..).zip(self.text.lines()) {
            if line.contains(REPLACEMENT_CHARACTER) {
                collected.skip(Position::Line(number), Reason::BrokenLetter {});
            }
        }
    }
}

/// Finds the map of an earlier table without titles that had this layout, unless it is for another
/// kind or the rows contradict it.
fn find_remembered_map(
    hints: &Hints<'_>,
    layout: &str,
    columns: &Columns,
    sample: &[StringRecord],
) -> Option<TableMap> {
    let map = hints.maps?.get(layout)?;
    let is_for_kind = hints.kind.is_none() || map.kind.as_ref() == hints.kind;
    (is_for_kind && !is_contradicted_by_balance(map, columns, sample)).then(|| map.clone())
}

/// Decides the record kind of the rows, and returns it with true if it is only a guess.
///
/// The kind that the user `requested` or that the map gives wins over the one that the titles
/// suggest. If the titles suggest nothing or contacts, a table with dates and numbers is taken for
/// payments. Fails if nothing gives a kind.
fn decide_kind(
    requested: Option<Kind>,
    by_titles: Option<Kind>,
    map: Option<&TableMap>,
    columns: &Columns,
) -> Result<(Kind, bool), ImportError> {
    if let Some(kind) = requested.or_else(|| map?.kind.clone()) {
        return Ok((kind, false));
    }

    let is_undecided = by_titles
        .as_ref()
        .is_none_or(|kind| kind.as_str() == "contact");
    let has_amounts = map.is_some_and(TableMap::has_amounts);
    if is_undecided
        && (has_amounts || columns.may_be_payments(by_titles.as_ref().and_then(Schema::for_kind)))
        && let Ok(payments) = Kind::parse("transaction")
    {
        return Ok((payments, !has_amounts));
    }

    by_titles
        .map(|kind| (kind, false))
        .ok_or(ImportError::NeedsKind {
            format: Format::Csv,
        })
}

/// Whether the running balance shows that the amounts are not where the map says, as in another
/// bank's table.
fn is_contradicted_by_balance(map: &TableMap, columns: &Columns, sample: &[StringRecord]) -> bool {
    let mapped_index = |field: &str| columns.resolve(map.column(field)?).ok();
    roles::find_by_running_balance(columns, sample).is_some_and(|(amounts, _)| match amounts {
        AmountColumns::Single { amount, .. } => ["amount", "debit", "credit"]
            .iter()
            .all(|field| mapped_index(field) != Some(amount)),
        AmountColumns::Split { debit, credit } => ![(debit, credit), (credit, debit)]
            .contains(&(mapped_index("debit"), mapped_index("credit"))),
    })
}

/// Marks the date or the amount as unsure if most rows lack it, even if a title or a map names its
/// column. The user is then asked about it. `may_be_payments` says that the table has a column of
/// dates and one of numbers, so that an empty result is suspicious.
fn mark_unparsed_as_unsure(
    table: &mut Table<'_>,
    drafts: &RowDrafts,
    collected: &Collector,
    may_be_payments: bool,
) {
    let count_skipped = |reason: Reason| {
        let skipped = collected.skipped.iter();
        skipped.filter(|skipped| skipped.reason == reason).count()
    };
    let skipped_without_amount = count_skipped(Reason::NoAmount {});
    let not_booked = count_skipped(Reason::Pending {})
        + count_skipped(Reason::Undone {})
        + count_skipped(Reason::Balance {});
    let is_unexpectedly_empty = drafts.is_empty() && not_booked == 0 && may_be_payments;

    let mut without_day = 0;
    let mut without_amount = 0;
    for draft in drafts.iter() {
        without_day += usize::from(draft.day.is_none());
        without_amount += usize::from(draft.amount.is_none());
    }

    if table.date_column.is_none()
        || without_day * 2 > drafts.len()
        || (is_unexpectedly_empty && skipped_without_amount == 0)
    {
        table.unsure.insert(Topic::Date);
    }

    let is_sparse =
        may_be_payments && skipped_without_amount > drafts.len() && !table.map.has_amounts();
    if without_amount * 2 > drafts.len()
        || is_sparse
        || (is_unexpectedly_empty && skipped_without_amount > 0)
    {
        table.unsure.insert(Topic::Amount);
    }
}

/// Parses a first line such as `sep=;`, which spreadsheets write. Returns the separator and the
/// text after that line.
fn parse_separator_line(text: &str) -> Option<(char, &str)> {
    let rest = text.strip_prefix("sep=")?;
    let separator = rest.chars().next().filter(char::is_ascii)?;
    let (end, rest) = rest[1..].split_once('\n')?;
    end.trim().is_empty().then_some((separator, rest))
}

/// The error for a table whose first row holds values instead of titles. It quotes one of them.
fn no_header_error(first: &Row) -> ImportError {
    let cell = first
        .cells
        .iter()
        .find(|cell| is_value(cell))
        .or_else(|| first.cells.get(0))
        .unwrap_or_default();
    ImportError::NoHeader {
        line: first.line,
        cell: cell.to_owned(),
    }
}
