//! Finds the header line by its content, since other lines may precede it.

use std::collections::HashMap;

use allod_api::table::TableMap;
use allod_protocol::model::{path::Kind, schema::Schema, value::Type};
use allod_text::{
    names::plain_title,
    vocabulary::{WORDS, split_measure_suffix, split_title_measure},
};
use csv::StringRecord;

use super::{
    columns::is_payment_schema,
    memory::titles_digest,
    meter,
    rows::{Rows, SEPARATORS, filled_width},
};
use crate::import::{
    Hints, ImportError,
    cell_parsing::{DateFormat, NumberFormat, is_date, parse_serial_date, strip_time},
    limits::HEADER_SEARCH_LINES,
};

/// How a table is laid out.
pub(super) struct Layout {
    pub(super) separator: char,
    /// The index of the header row, or `None` if the table starts with values.
    pub(super) header_index: Option<usize>,
    /// The user's map for tables of this shape.
    pub(super) map: Option<TableMap>,
}

/// A row that may name the columns.
struct Candidate {
    separator: char,
    row_index: usize,
    plain_titles: Vec<String>,
    /// The titles without their currencies.
    bare_titles: Vec<String>,
}

/// The meaning of each known column title.
pub(super) struct KnownTitles(HashMap<&'static str, TitleRole>);

#[derive(Clone, Copy, PartialEq, Eq)]
enum TitleRole {
    Date,
    Amount,
    Other,
}

/// How well a row fits as the header. A greater score is better.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Score {
    has_date_and_amount: bool,
    known_titles: usize,
}

impl KnownTitles {
    /// Collects the titles that a table of this kind may have: the names and aliases of its
    /// schema's fields, and for payments the titles of identifiers, debits and credits. Without a
    /// schema there are none.
    pub(super) fn for_kind(kind: Option<&Kind>) -> Self {
        let mut known = HashMap::new();
        let Some(schema) = kind.and_then(Schema::for_kind) else {
            return Self(known);
        };

        if is_payment_schema(schema) {
            let columns = &WORDS.columns;
            known.extend(
                columns
                    .identifier
                    .iter()
                    .map(|name| (name.as_str(), TitleRole::Other)),
            );
            known.extend(
                columns
                    .debit
                    .iter()
                    .chain(&columns.credit)
                    .map(|name| (name.as_str(), TitleRole::Amount)),
            );
        }

        for field in &schema.fields {
            let role = match field.value_type {
                Type::Date | Type::Instant => TitleRole::Date,
                _ if field.name.as_str() == "amount" => TitleRole::Amount,
                _ => TitleRole::Other,
            };
            known.extend(field.also.iter().map(|name| (name.as_str(), role)));
            known.insert(field.name.as_str(), role);
        }
        Self(known)
    }

    /// Scores a row of normalised titles as a header, by how many are known, and whether a date and
    /// an amount are among them.
    fn score(&self, titles: &[String]) -> Score {
        let role_of = |title: &String| {
            self.0
                .get(title.as_str())
                .or_else(|| self.0.get(split_measure_suffix(title).0))
                .copied()
        };
        let roles: Vec<_> = titles.iter().filter_map(role_of).collect();
        Score {
            has_date_and_amount: roles.contains(&TitleRole::Date)
                && roles.contains(&TitleRole::Amount),
            known_titles: roles.len(),
        }
    }

    /// Whether a row names a day and an amount, as the first line of another table does.
    pub(super) fn is_header(&self, cells: &StringRecord) -> bool {
        let first = cells
            .iter()
            .find(|cell| !cell.trim().is_empty())
            .unwrap_or_default();
        let is_row = first.is_empty() || first.bytes().any(|byte| byte.is_ascii_digit());
        !is_row
            && !cells.iter().any(is_value)
            && self.score(&bare_titles(cells)).has_date_and_amount
    }
}

/// Normalises each cell as a title, without the currency or unit that it mentions.
fn bare_titles(cells: &StringRecord) -> Vec<String> {
    cells
        .iter()
        .map(|title| split_title_measure(title, &plain_title(title)).0)
        .collect()
}

/// Infers the kind from the column titles. Payments and readings have a date and an amount, and
/// contacts have a name and an address.
pub(super) fn detect_kind(text: &str, separators: &[char]) -> Option<Kind> {
    let candidates: Vec<_> = separators
        .iter()
        .flat_map(|separator| header_candidates(text, *separator))
        .collect();
    if separators
        .iter()
        .any(|separator| is_meter_table(text, *separator))
    {
        return Kind::parse("consumption").ok();
    }

    ["contact", "consumption", "transaction"]
        .into_iter()
        .filter_map(|name| score_kind(name, &candidates))
        .max_by_key(|(score, _)| *score)
        .map(|(_, kind)| kind)
}

/// Scores the best of the candidate header rows for the record kind `name`. Returns `None` if that
/// row lacks the titles which the kind needs.
fn score_kind(name: &str, candidates: &[Candidate]) -> Option<(Score, Kind)> {
    let kind = Kind::parse(name).ok()?;
    let known = KnownTitles::for_kind(Some(&kind));
    let schema = Schema::for_kind(&kind)?;
    let titles = &find_by_known_titles(candidates, &known)?.bare_titles;
    let has_any = |names: &[&str]| {
        let mut fields = schema
            .fields
            .iter()
            .filter(|field| names.contains(&field.name.as_str()));
        fields.any(|field| {
            titles
                .iter()
                .any(|title| field.name.as_str() == title || field.also.contains(title))
        })
    };

    let score = known.score(titles);
    let fits = match name {
        "transaction" => score.has_date_and_amount,
        "consumption" => score.has_date_and_amount && has_any(&["meter", "reading", "commodity"]),
        _ => {
            has_any(&["name", "given_name", "family_name"])
                && has_any(&["email", "phone", "street"])
        }
    };
    fits.then_some((score, kind))
}

/// Whether a table looks like a meter's. It must have dated rows, and either a meter's titles or,
/// in more than a third of those rows, a cell that is only a unit such as `kWh`.
fn is_meter_table(text: &str, separator: char) -> bool {
    let rows = Rows::new(text, separator)
        .take(HEADER_SEARCH_LINES)
        .map(|row| row.cells);
    // A number of more than nine digits is Unix time. A shorter one could be any quantity.
    let is_dated = |cell: &str| {
        is_date(strip_time(cell).0) || parse_serial_date(cell).is_some() && cell.len() > 9
    };
    let (dated, others): (Vec<_>, Vec<_>) = rows.partition(|row| row.iter().any(is_dated));
    let units = dated
        .iter()
        .filter(|row| row.iter().any(meter::is_energy_unit))
        .count();
    let mut titles = others
        .iter()
        .filter(|row| filled_width(row) > 1 && !row.iter().any(is_value));
    !dated.is_empty() && (titles.any(meter::are_meter_titles) || units * 3 > dated.len())
}

/// Finds the separator and the header. It goes by the user's map, then by a remembered one, then by
/// known titles, and last by the form of the rows.
///
/// # Errors
/// [`ImportError::NoColumn`] if no row has all the titles that the user's map names.
pub(super) fn find_layout(
    text: &str,
    first_line: u64,
    separators: &[char],
    kind: Option<&Kind>,
    hints: &Hints<'_>,
) -> Result<Layout, ImportError> {
    let candidates: Vec<_> = separators
        .iter()
        .flat_map(|separator| header_candidates(text, *separator))
        .collect();
    let known = KnownTitles::for_kind(kind);
    let layout_at = |found: &Candidate, map| Layout {
        separator: found.separator,
        header_index: Some(found.row_index),
        map,
    };

    if let Some(line) = hints.map.and_then(|map| map.header) {
        let separator = detect_separator(text, separators);
        let at = Rows::new(text, separator)
            .starting_on(first_line)
            .position(|row| row.line >= line);
        return Ok(Layout {
            separator,
            header_index: if line > 0 { at } else { None },
            map: hints.map.cloned(),
        });
    }

    if let Some(map) = hints.map
        && let Some(first_title) = map.titles().next()
    {
        let missing_title = |candidate: &Candidate| {
            map.titles()
                .find(|title| !candidate.plain_titles.contains(&plain_title(title)))
        };
        if let Some(found) = candidates
            .iter()
            .find(|candidate| missing_title(candidate).is_none())
        {
            return Ok(layout_at(found, Some(map.clone())));
        }

        let nearest = find_by_known_titles(&candidates, &known).or(candidates.first());
        let column = nearest
            .and_then(missing_title)
            .unwrap_or(first_title)
            .to_owned();
        return Err(ImportError::NoColumn { column });
    }

    let map = || hints.map.cloned();
    let remembered = hints
        .maps
        .filter(|maps| hints.map.is_none() && !maps.is_empty())
        .and_then(|maps| {
            candidates.iter().find_map(|candidate| {
                Some((
                    candidate,
                    maps.get(&titles_digest(&candidate.plain_titles))?,
                ))
            })
        });

    let is_for_kind = |map: &TableMap| {
        hints.kind.is_none() || map.kind.is_none() || map.kind.as_ref() == hints.kind
    };
    if let Some((found, map)) = remembered.filter(|(_, map)| is_for_kind(map)) {
        return Ok(layout_at(found, Some(map.clone())));
    }

    let best_titled = find_by_known_titles(&candidates, &known);
    let may_be_money =
        kind.is_none_or(|kind| Schema::for_kind(kind).is_some_and(is_payment_schema));
    let holds_readings = kind.is_some_and(|kind| kind.as_str() == "consumption");
    let has_date_and_amount =
        best_titled.is_some_and(|found| known.score(&found.bare_titles).has_date_and_amount);
    if (may_be_money || holds_readings) && !has_date_and_amount {
        let rows = separators.iter().filter_map(|separator| {
            Some((find_header_above_payments(text, *separator)?, *separator))
        });
        if let Some(((_, at), separator)) = rows.rev().max_by_key(|((count, _), _)| *count) {
            return Ok(Layout {
                separator,
                header_index: at,
                map: map(),
            });
        }
    }

    if let Some(found) = best_titled {
        return Ok(layout_at(found, map()));
    }

    let separator = detect_separator(text, separators);
    let at = find_by_width(text, separator).filter(|at| {
        Rows::new(text, separator)
            .nth(*at)
            .is_some_and(|row| !row.cells.iter().any(is_value))
    });
    Ok(Layout {
        separator,
        header_index: at,
        map: map(),
    })
}

/// The leading rows that have several cells, none of which is a value.
fn header_candidates(text: &str, separator: char) -> impl Iterator<Item = Candidate> {
    Rows::new(text, separator)
        .take(HEADER_SEARCH_LINES)
        .enumerate()
        .filter(|(_, row)| filled_width(&row.cells) > 1 && !row.cells.iter().any(is_value))
        .map(move |(at, row)| Candidate {
            separator,
            row_index: at,
            plain_titles: row.cells.iter().map(plain_title).collect(),
            bare_titles: bare_titles(&row.cells),
        })
}

/// Finds the header by the form of the rows, for a table whose titles are unknown. The header has
/// no values, and about as many cells as the rows that have a date and a number.
///
/// Returns the number of such rows among the leading ones, and the index of the header above them
/// if there is one. Returns `None` if there is no such row.
fn find_header_above_payments(text: &str, separator: char) -> Option<(usize, Option<usize>)> {
    let rows: Vec<_> = Rows::new(text, separator)
        .take(HEADER_SEARCH_LINES)
        .map(|row| row.cells)
        .collect();
    let is_payment = |cells: &StringRecord| {
        let is_date = |cell: &str| is_date(strip_time(cell).0);
        cells.iter().any(is_date)
            && cells
                .iter()
                .any(|cell| !is_date(cell) && NumberFormat::default().observe(cell))
    };
    let count_filled =
        |cells: &StringRecord| cells.iter().filter(|cell| !cell.trim().is_empty()).count();
    let payments: Vec<usize> = (0..rows.len())
        .filter(|index| is_payment(&rows[*index]))
        .collect();

    let widths: Vec<_> = payments
        .iter()
        .map(|index| count_filled(&rows[*index]))
        .collect();
    let width = most_common_width(&widths);
    let first = *payments
        .iter()
        .find(|index| count_filled(&rows[**index]) >= width)?;

    // A line of the preamble may have a day and a number too, but most payments are below the
    // header.
    let end = first.max(payments[payments.len() / 2]);
    let may_be_header = |index: &usize| {
        count_filled(&rows[*index]) >= width.saturating_sub(1).max(2)
            && !rows[*index].iter().any(is_value)
    };
    let header = (0..end)
        .filter(may_be_header)
        .rev()
        .max_by_key(|index| count_filled(&rows[*index]));
    Some((payments.len(), header))
}

/// The candidate row that scores best as a header, or the first of several. Returns `None` unless
/// it has at least two known titles.
fn find_by_known_titles<'c>(
    candidates: &'c [Candidate],
    known: &KnownTitles,
) -> Option<&'c Candidate> {
    let scored = candidates
        .iter()
        .rev()
        .map(|candidate| (known.score(&candidate.bare_titles), candidate));
    scored
        .max_by_key(|(score, _)| *score)
        .filter(|(score, _)| score.known_titles > 1)
        .map(|(_, found)| found)
}

/// Whether a cell can't be a title because it is a date, a fraction or a long number. Short
/// integers may be years or hours.
pub(super) fn is_value(cell: &str) -> bool {
    let mut numbers = NumberFormat::default();
    if cell.len() > 4 && cell.bytes().all(|byte| byte.is_ascii_digit()) {
        return true;
    }
    // A cell changes the format only if it is a number that shows a decimal separator.
    numbers.observe(cell);
    numbers != NumberFormat::default()
        || (cell.len() > 7 && DateFormat::DAY_FIRST.parse_date(cell, Some(20)).is_some())
}

/// The widths of the first rows. A comment line has width 0.
fn row_widths(text: &str, separator: char) -> Vec<usize> {
    let width = |cells: &StringRecord| if is_comment(cells) { 0 } else { cells.len() };
    Rows::new(text, separator)
        .take(HEADER_SEARCH_LINES)
        .map(|row| width(&row.cells))
        .collect()
}

/// Whether the line is a comment that begins with `#`.
pub(super) fn is_comment(cells: &StringRecord) -> bool {
    filled_width(cells) == 1 && cells[0].trim_start().starts_with('#')
}

/// The separator that gives the most lines the same number of cells. A tie goes to the one that
/// gives more cells.
pub(super) fn detect_separator(text: &str, separators: &[char]) -> char {
    let score = |separator: char| {
        let widths = row_widths(text, separator);
        let width = most_common_width(&widths);
        let agreeing = widths.iter().filter(|other| **other == width).count();
        if width > 1 { (agreeing, width) } else { (0, 0) }
    };
    let scored = separators
        .iter()
        .map(|separator| (score(*separator), *separator));
    scored
        .rev()
        .max_by_key(|(score, _)| *score)
        .map_or(SEPARATORS[0], |(_, best)| best)
}

/// The most frequent width. The larger one wins a tie.
pub(super) fn most_common_width(widths: &[usize]) -> usize {
    let count = |width: usize| widths.iter().filter(|other| **other == width).count();
    widths
        .iter()
        .copied()
        .filter(|width| *width > 0)
        .max_by_key(|width| (count(*width), *width))
        .unwrap_or_default()
}

/// Finds the header by its width alone. Returns the index of the first row that has the most common
/// number of cells, or one more.
fn find_by_width(text: &str, separator: char) -> Option<usize> {
    let widths = row_widths(text, separator);
    let width = most_common_width(&widths);
    widths
        .iter()
        .position(|other| *other == width || *other == width + 1)
}
