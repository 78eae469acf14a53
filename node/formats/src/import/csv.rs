//! Reads CSV tables from banks, meters and offices.
//!
//! No bank has a reader of its own. Known column titles are listed in `protocol/schemas` and
//! `words.toml`. The rest is detected from the file: encoding, separator, header line, date and
//! number formats, and sign convention. Each skipped line is reported with its reason.
//!
//! Anything ambiguous is guessed, so that there is a preview to show, but a table with a guess is
//! not imported. The error describes the guess ([`understood::Understood`]), and a
//! [`map::TableMap`] is the person's answer.
//!
//! The text is read twice: first to classify the columns, then to convert the rows.

mod aside;
mod balance;
mod columns;
mod drafts;
pub(super) mod entries;
mod header;
mod identity;
pub(crate) mod map;
pub(crate) mod memory;
pub(crate) mod meter;
mod money;
mod roles;
mod rows;
mod signs;
mod table;
pub(crate) mod understood;

use allod_protocol::model::{path::Kind, schema::Schema};
use csv::StringRecord;

use self::{
    columns::Columns,
    drafts::RowDrafts,
    entries::Entries,
    header::{Head, Known, is_money, is_value, most_common},
    identity::take_settled,
    map::{TableMap, Topic, plain_title},
    memory::shape,
    money::Amounts,
    rows::{Row, Rows, SEPARATORS, filled, with_plain_line_ends},
    table::{Above, Table},
};
use super::{
    Collected, Encoded, Format, Hints, ImportError, Notes, Position, Reason,
    limits::{COLUMNS_MAX, HEADER_SEARCH_LINES, RECORDS_MAX},
    text::decode,
};

/// The replacement for a character that could not be decoded.
const BROKEN: char = '\u{fffd}';

/// The number of leading rows by which the columns are compared with each other.
const SAMPLE_ROWS: usize = 200;

/// Whether this looks like a table: its lines have the same number of cells, or one of them names
/// known columns.
pub(super) fn recognises(text: &str) -> bool {
    let text = &*with_plain_line_ends(text);
    let separator = header::separator(text, &SEPARATORS);
    let widths: Vec<_> = Rows::new(text, separator)
        .take(HEADER_SEARCH_LINES)
        .map(|row| row.cells.len())
        .collect();
    let is_even =
        widths.len() >= 2 && widths[0] > 1 && widths.iter().all(|width| *width == widths[0]);
    is_even || header::kind(text, &SEPARATORS).is_some()
}

/// The non-empty rows and their line numbers, for readers of a fixed layout. Rows with an unclosed
/// quote are reported and skipped.
pub(super) fn sound_rows(
    bytes: &[u8],
    separator: char,
    entries: &mut Entries,
) -> Vec<(u64, StringRecord)> {
    let mut rows = Vec::new();
    for row in Rows::new(&with_plain_line_ends(&decode(bytes).0), separator)
        .filter(|row| filled(&row.cells) > 0)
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
pub(super) fn titled_rows(
    bytes: &[u8],
    entries: &mut Entries,
) -> (Vec<String>, Vec<(u64, StringRecord)>) {
    let mut rows = sound_rows(bytes, ',', entries).into_iter();
    let titles: Vec<_> = rows
        .next()
        .unwrap_or_default()
        .1
        .iter()
        .take(COLUMNS_MAX)
        .map(super::field_name)
        .collect();

    let (rows, too_wide): (Vec<_>, Vec<_>) =
        rows.partition(|(_, cells)| filled(cells) <= titles.len());
    for (line, cells) in too_wide {
        entries.skip(
            line,
            Reason::OtherWidth {
                cells: filled(&cells) as u64,
                columns: titles.len() as u64,
            },
        );
    }
    (titles, rows)
}

/// Reads a table.
pub(super) fn read(bytes: &[u8], hints: &Hints<'_>) -> Result<Encoded, ImportError> {
    let (text, encoding) = decode(bytes);
    let text = with_plain_line_ends(&text);
    let (separators, text, first_line) = match named_separator(&text) {
        Some((separator, rest)) => (vec![separator], rest, 2),
        None => (SEPARATORS.to_vec(), &*text, 1),
    };
    let separators = hints
        .map
        .and_then(|map| map.separator)
        .map_or(separators, |separator| vec![separator]);
    let said_kind = hints.kind.cloned().or_else(|| hints.map?.kind.clone());
    let by_titles = said_kind
        .clone()
        .or_else(|| header::kind(text, &separators));
    let Head {
        separator,
        at,
        mut map,
    } = header::find(text, first_line, &separators, by_titles.as_ref(), hints)?;
    let rows = || Rows::new(text, separator).starting_on(first_line);
    let mut collected = Collected::of(bytes);
    let notes = Notes {
        encoding: encoding.name(),
        separator: Some(separator),
        ..Notes::default()
    };
    let Some(first) = rows().next() else {
        return Ok(collected.finish(Format::Csv, notes));
    };

    let mut above = Above::default();
    for row in rows().take(at.unwrap_or_default()) {
        above.read(&row.cells);
        collected.skip(row.place(), Reason::AboveHeader {});
    }
    let titles = at
        .and_then(|at| rows().nth(at))
        .map(|row| row.cells)
        .unwrap_or_default();
    let begin = at.map_or(0, |at| at + 1);
    let widths: Vec<_> = rows()
        .skip(begin)
        .take(HEADER_SEARCH_LINES)
        .map(|row| filled(&row.cells))
        .collect();
    // A single row that is too wide has a separator in a text. If most rows are, the last columns
    // have no title.
    let wider = widths.iter().filter(|width| **width > titles.len()).count() * 2 > widths.len();
    let width = if wider {
        most_common(&widths).max(titles.len())
    } else {
        titles.len()
    };
    let named = filled(&titles).max(if wider { width } else { 0 });
    if named > COLUMNS_MAX {
        return Err(ImportError::TooManyColumns { columns: named });
    }
    let mut columns = Columns::new(&titles, width.min(COLUMNS_MAX));
    let known = Known::of(by_titles.as_ref());
    let mut count = 0;
    let mut sample = Vec::new();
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
            if sample.len() < SAMPLE_ROWS {
                sample.push(row.cells);
            }
        }
    }
    columns.drop_empty();
    let layout = match at {
        Some(_) => shape(&titles.iter().map(plain_title).collect::<Vec<_>>()),
        None => columns.layout(separator, &sample),
    };
    if at.is_none() && map.is_none() {
        let is_wanted = |map: &&TableMap| hints.kind.is_none() || map.kind.as_ref() == hints.kind;
        let earlier = hints
            .maps
            .and_then(|maps| maps.of(&layout))
            .filter(is_wanted);
        map = earlier
            .filter(|map| !is_disproved(map, &columns, &sample))
            .cloned();
    }
    let is_remembered = map.is_some() && hints.map.is_none();
    let (kind, is_guessed) = kind_of(said_kind, by_titles, map.as_ref(), &columns)?;
    if at.is_none() && map.is_none() && !Schema::of(&kind).is_some_and(is_money) {
        return Err(no_header(&first));
    }
    let may_be_payments = columns.may_be_payments(None);
    let mut table = Table::new(
        columns,
        sample,
        &kind,
        map.unwrap_or_default(),
        above,
        *hints,
    )?;
    table.is_remembered = is_remembered;
    if is_guessed {
        table
            .unsure
            .extend([Topic::Kind, Topic::Date, Topic::Counterparty, Topic::Amount]);
    }

    let mut readings = table.read_meter(rows().skip(begin).take(count).take(RECORDS_MAX + 1));
    for index in table.meter.iter().flat_map(|meter| &meter.uncounted) {
        let line = at
            .and_then(|at| rows().nth(at))
            .map_or(first_line, |row| row.line);
        collected.skip(
            Position::Line(line),
            Reason::ColumnNotCounted {
                column: table.columns.0[*index].title.clone(),
            },
        );
    }
    let mut drafts = RowDrafts::default();
    let mut is_first = at.is_some();
    let usual = most_common(
        &table
            .sample
            .iter()
            .map(StringRecord::len)
            .collect::<Vec<_>>(),
    );
    let may_have_balances = at.is_none() && table.money.is_some();
    for (place, row) in rows().skip(begin).take(count).enumerate() {
        if row.open_quote.is_none() && filled(&row.cells) == 0 {
            continue;
        }

        let is_short_end =
            may_have_balances && (place == 0 || place + 1 == count) && row.cells.len() + 2 <= usual;
        let day = table.when.and_then(|column| table.day(&row.cells, column));
        let aside = row
            .open_quote
            .clone()
            .or_else(|| table.aside(&row.cells, day.as_deref(), is_first));
        let of_row = readings
            .as_mut()
            .map(|all| all.remove(&row.line).unwrap_or(Ok(Vec::new())));

        match (
            aside.or(is_short_end.then_some(Reason::ShortEnd {})),
            of_row,
        ) {
            (Some(reason), _) | (None, Some(Err(reason))) => collected.skip(row.place(), reason),
            (None, None) => table.draft(&row, day.as_deref(), None, &mut drafts, &mut collected),
            (None, Some(Ok(all))) => {
                all.iter().for_each(|one| {
                    table.draft(&row, day.as_deref(), Some(one), &mut drafts, &mut collected)
                });
            }
        }

        is_first = false;
        if drafts.len() > RECORDS_MAX || readings.is_some() && place == RECORDS_MAX {
            return Err(ImportError::TooManyRecords);
        }
    }
    let shape = table.settle_amounts(&mut drafts, &layout, &mut collected);
    if table.is_money() {
        doubt_unread(&mut table, &drafts, &collected, may_be_payments);
    }
    let understood = table.understood(&drafts);
    if !understood.unsure.is_empty() {
        return Err(ImportError::Unsure(Box::new(understood)));
    }
    take_settled(&kind, drafts, &mut collected)?;
    for (line, _) in (first_line..)
        .zip(text.lines())
        .filter(|(_, line)| line.contains(BROKEN))
    {
        collected.skip(Position::Line(line), Reason::BrokenLetter {});
    }
    collected
        .skipped
        .sort_by_key(|skipped| match skipped.place {
            Position::Line(line) => line,
            _ => u64::MAX,
        });
    let has_map = is_remembered || hints.map.is_some();
    let understood = if table.is_money() || readings.is_some() || has_map {
        Some(understood)
    } else {
        None
    };
    let notes = Notes {
        columns: table.into_names(),
        table: understood,
        ..notes
    };
    Ok(Encoded {
        shape: Some(shape),
        ..collected.finish(Format::Csv, notes)
    })
}

/// The kind of the rows, and whether it is a guess. A table with days and numbers may be payments,
/// whatever its titles.
fn kind_of(
    said: Option<Kind>,
    by_titles: Option<Kind>,
    map: Option<&TableMap>,
    columns: &Columns,
) -> Result<(Kind, bool), ImportError> {
    if let Some(kind) = said.or_else(|| map?.kind.clone()) {
        return Ok((kind, false));
    }

    let is_open = by_titles
        .as_ref()
        .is_none_or(|kind| kind.as_str() == "contact");
    let has_amounts = map.is_some_and(TableMap::has_amounts);
    if is_open
        && (has_amounts || columns.may_be_payments(by_titles.as_ref().and_then(Schema::of)))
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
fn is_disproved(map: &TableMap, columns: &Columns, sample: &[StringRecord]) -> bool {
    let of = |field: &str| columns.mapped(map.column(field)?).ok();
    roles::proven(columns, sample).is_some_and(|(amounts, _)| match amounts {
        Amounts::Together { amount, .. } => ["amount", "debit", "credit"]
            .iter()
            .all(|field| of(field) != Some(amount)),
        Amounts::Apart { debit, credit } => {
            ![(debit, credit), (credit, debit)].contains(&(of("debit"), of("credit")))
        }
    })
}

/// Marks the date or the amount as unsure if most rows lack it, even if a title or a map names its
/// column.
fn doubt_unread(
    table: &mut Table<'_>,
    drafts: &RowDrafts,
    collected: &Collected,
    may_be_payments: bool,
) {
    let skipped = |reason: Reason| {
        collected
            .skipped
            .iter()
            .filter(|skipped| skipped.reason == reason)
            .count()
    };
    let (no_day, no_amount) = drafts.iter().fold((0, 0), |(no_day, no_amount), draft| {
        (
            no_day + usize::from(draft.day.is_none()),
            no_amount + usize::from(draft.amount.is_none()),
        )
    });
    let not_yet =
        skipped(Reason::Pending {}) + skipped(Reason::Undone {}) + skipped(Reason::Balance {});
    let has_nothing = drafts.is_empty() && not_yet == 0 && may_be_payments;
    let lack_amounts = skipped(Reason::NoAmount {});
    if table.when.is_none() || no_day * 2 > drafts.len() || has_nothing && lack_amounts == 0 {
        table.unsure.insert(Topic::Date);
    }

    let is_sparse = may_be_payments && lack_amounts > drafts.len() && !table.map.has_amounts();
    if no_amount * 2 > drafts.len() || is_sparse || has_nothing && lack_amounts > 0 {
        table.unsure.insert(Topic::Amount);
    }
}

/// Parses a first line such as `sep=;`, which spreadsheets write.
fn named_separator(text: &str) -> Option<(char, &str)> {
    let rest = text.strip_prefix("sep=")?;
    let separator = rest.chars().next().filter(char::is_ascii)?;
    let (end, rest) = rest[1..].split_once('\n')?;
    end.trim().is_empty().then_some((separator, rest))
}

fn no_header(first: &Row) -> ImportError {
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
