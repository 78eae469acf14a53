//! Finds the header line by its content, since other lines may precede it.

use std::collections::HashMap;

use allod_protocol::model::{path::Kind, schema::Schema, value::Type};
use csv::StringRecord;

use super::{
    super::{
        Hints, ImportError,
        cell_parsing::{Days, Numbers, counted_day, is_day, without_hour},
        limits::HEADER_SEARCH_LINES,
        words::{WORDS, measured, titled_measure},
    },
    map::{TableMap, plain_title},
    memory::shape,
    meter,
    rows::{Rows, SEPARATORS, filled},
};

/// How a table is laid out.
pub(super) struct Head {
    pub(super) separator: char,
    /// The index of the header row, or `None` if the table starts with values.
    pub(super) at: Option<usize>,
    /// The user's map for tables of this shape.
    pub(super) map: Option<TableMap>,
}

/// A row that may name the columns.
struct Candidate {
    separator: char,
    at: usize,
    plain: Vec<String>,
    /// The titles without their currencies.
    bare: Vec<String>,
}

/// The meaning of each known column title.
pub(super) struct Known(HashMap<&'static str, Stands>);

#[derive(Clone, Copy, PartialEq, Eq)]
enum Stands {
    Day,
    Amount,
    Other,
}

impl Known {
    pub(super) fn of(kind: Option<&Kind>) -> Self {
        let mut known = HashMap::new();
        let Some(schema) = kind.and_then(Schema::of) else {
            return Self(known);
        };

        if is_money(schema) {
            let columns = &WORDS.columns;
            known.extend(
                columns
                    .identifier
                    .iter()
                    .map(|name| (name.as_str(), Stands::Other)),
            );
            known.extend(
                columns
                    .debit
                    .iter()
                    .chain(&columns.credit)
                    .map(|name| (name.as_str(), Stands::Amount)),
            );
        }

        for field in &schema.fields {
            let stands = match field.value_type {
                Type::Date | Type::Instant => Stands::Day,
                _ if field.name.as_str() == "amount" => Stands::Amount,
                _ => Stands::Other,
            };
            known.extend(field.also.iter().map(|name| (name.as_str(), stands)));
            known.insert(field.name.as_str(), stands);
        }
        Self(known)
    }

    /// Whether these titles include a date and an amount, and how many of them are known.
    fn score(&self, plain: &[String]) -> (bool, usize) {
        let found = |name: &String| {
            self.0
                .get(name.as_str())
                .or_else(|| self.0.get(measured(name).0))
                .copied()
        };
        let found: Vec<_> = plain.iter().filter_map(found).collect();
        (
            found.contains(&Stands::Day) && found.contains(&Stands::Amount),
            found.len(),
        )
    }

    /// Whether a row names a day and an amount, as the first line of another table does.
    pub(super) fn is_header(&self, cells: &StringRecord) -> bool {
        let first = cells
            .iter()
            .find(|cell| !cell.trim().is_empty())
            .unwrap_or_default();
        let is_row = first.is_empty() || first.bytes().any(|byte| byte.is_ascii_digit());
        !is_row && !cells.iter().any(is_value) && self.score(&bare_titles(cells)).0
    }
}

fn bare_titles(cells: &StringRecord) -> Vec<String> {
    cells
        .iter()
        .map(|title| titled_measure(title, &plain_title(title)).0)
        .collect()
}

pub(super) fn is_money(schema: &Schema) -> bool {
    schema.kind.as_str() == "transaction"
}

/// Infers the kind from the column titles. Payments and readings have a date and an amount, and
/// contacts have a name and an address.
pub(super) fn kind(text: &str, separators: &[char]) -> Option<Kind> {
    let candidates: Vec<_> = separators
        .iter()
        .flat_map(|separator| candidates(text, *separator))
        .collect();
    if separators
        .iter()
        .any(|separator| is_meter(text, *separator))
    {
        return Kind::parse("consumption").ok();
    }

    let score = |word: &str| {
        let kind = Kind::parse(word).ok()?;
        let known = Known::of(Some(&kind));
        let schema = Schema::of(&kind)?;
        let titles = &by_names(&candidates, &known)?.bare;
        let has = |wanted: &[&str]| {
            let mut fields = schema
                .fields
                .iter()
                .filter(|field| wanted.contains(&field.name.as_str()));
            fields.any(|field| {
                titles
                    .iter()
                    .any(|title| field.name.as_str() == title || field.also.contains(title))
            })
        };
        let (is_dated, names) = known.score(titles);
        let fits = match word {
            "transaction" => is_dated,
            "consumption" => is_dated && has(&["meter", "reading", "commodity"]),
            _ => has(&["name", "given_name", "family_name"]) && has(&["email", "phone", "street"]),
        };
        fits.then_some(((is_dated, names), kind))
    };

    ["contact", "consumption", "transaction"]
        .into_iter()
        .filter_map(score)
        .max_by_key(|(score, _)| *score)
        .map(|(_, kind)| kind)
}

/// Whether a table has dated rows, and a meter's titles or a unit of energy as a cell of its own.
fn is_meter(text: &str, separator: char) -> bool {
    let rows = Rows::new(text, separator)
        .take(HEADER_SEARCH_LINES)
        .map(|row| row.cells);
    let is_dated =
        |cell: &str| is_day(without_hour(cell).0) || counted_day(cell).is_some() && cell.len() > 9;
    let (dated, others): (Vec<_>, Vec<_>) = rows.partition(|row| row.iter().any(is_dated));
    let units = dated
        .iter()
        .filter(|row| row.iter().any(meter::is_energy_unit))
        .count();
    let mut titles = others
        .iter()
        .filter(|row| filled(row) > 1 && !row.iter().any(is_value));
    !dated.is_empty() && (titles.any(meter::are_meters_titles) || units * 3 > dated.len())
}

pub(super) fn find(
    text: &str,
    first_line: u64,
    separators: &[char],
    kind: Option<&Kind>,
    hints: &Hints<'_>,
) -> Result<Head, ImportError> {
    let candidates: Vec<_> = separators
        .iter()
        .flat_map(|separator| candidates(text, *separator))
        .collect();
    let known = Known::of(kind);
    let head = |found: &Candidate, map| Head {
        separator: found.separator,
        at: Some(found.at),
        map,
    };

    if let Some(line) = hints.map.and_then(|map| map.header) {
        let separator = separator(text, separators);
        let at = Rows::new(text, separator)
            .starting_on(first_line)
            .position(|row| row.line >= line);
        return Ok(Head {
            separator,
            at: if line > 0 { at } else { None },
            map: hints.map.cloned(),
        });
    }

    if let Some(map) = hints.map {
        let lacks = |candidate: &Candidate| {
            map.titles()
                .find(|title| !candidate.plain.contains(&plain_title(title)))
                .map(str::to_owned)
        };
        if map.titles().next().is_some() {
            let whole = candidates
                .iter()
                .find(|candidate| lacks(candidate).is_none());
            return match (whole, by_names(&candidates, &known).or(candidates.first())) {
                (Some(found), _) => Ok(head(found, Some(map.clone()))),
                (None, nearest) => {
                    let column = nearest
                        .and_then(lacks)
                        .or_else(|| map.titles().next().map(str::to_owned));
                    Err(ImportError::NoColumn {
                        column: column.unwrap_or_default(),
                    })
                }
            };
        }
    }

    let map = || hints.map.cloned();
    let remembered = hints
        .maps
        .filter(|maps| hints.map.is_none() && !maps.is_empty())
        .and_then(|maps| {
            candidates
                .iter()
                .find_map(|candidate| Some((candidate, maps.of(&shape(&candidate.plain))?)))
        });

    let is_wanted = |map: &TableMap| {
        hints.kind.is_none() || map.kind.is_none() || map.kind.as_ref() == hints.kind
    };
    if let Some((found, map)) = remembered.filter(|(_, map)| is_wanted(map)) {
        return Ok(head(found, Some(map.clone())));
    }

    let named = by_names(&candidates, &known);
    let may_be_money = kind.is_none_or(|kind| Schema::of(kind).is_some_and(is_money));
    let is_meter = kind.is_some_and(|kind| kind.as_str() == "consumption");
    if (may_be_money || is_meter) && named.is_none_or(|found| !known.score(&found.bare).0) {
        let rows = separators
            .iter()
            .filter_map(|separator| Some((above_payments(text, *separator)?, *separator)));
        if let Some(((_, at), separator)) = rows.rev().max_by_key(|((count, _), _)| *count) {
            return Ok(Head {
                separator,
                at,
                map: map(),
            });
        }
    }

    if let Some(found) = named {
        return Ok(head(found, map()));
    }

    let separator = separator(text, separators);
    let at = by_width(text, separator).filter(|at| {
        Rows::new(text, separator)
            .nth(*at)
            .is_some_and(|row| !row.cells.iter().any(is_value))
    });
    Ok(Head {
        separator,
        at,
        map: map(),
    })
}

fn candidates(text: &str, separator: char) -> impl Iterator<Item = Candidate> {
    Rows::new(text, separator)
        .take(HEADER_SEARCH_LINES)
        .enumerate()
        .filter(|(_, row)| filled(&row.cells) > 1 && !row.cells.iter().any(is_value))
        .map(move |(at, row)| Candidate {
            separator,
            at,
            plain: row.cells.iter().map(plain_title).collect(),
            bare: bare_titles(&row.cells),
        })
}

/// Counts the leading rows that have a date and a number, and finds the header above them. The
/// header's titles need not be known, but it has no values and about as many cells as those rows.
fn above_payments(text: &str, separator: char) -> Option<(usize, Option<usize>)> {
    let rows: Vec<_> = Rows::new(text, separator)
        .take(HEADER_SEARCH_LINES)
        .map(|row| row.cells)
        .collect();
    let is_payment = |cells: &StringRecord| {
        let is_date = |cell: &str| is_day(without_hour(cell).0);
        cells.iter().any(is_date)
            && cells
                .iter()
                .any(|cell| !is_date(cell) && Numbers::default().observe(cell))
    };
    let said = |cells: &StringRecord| cells.iter().filter(|cell| !cell.trim().is_empty()).count();
    let payments: Vec<usize> = (0..rows.len())
        .filter(|at| is_payment(&rows[*at]))
        .collect();

    let width = most_common(
        &payments
            .iter()
            .map(|at| said(&rows[*at]))
            .collect::<Vec<_>>(),
    );
    let first = *payments.iter().find(|at| said(&rows[**at]) >= width)?;

    // A line of the preamble may have a day and a number too, but most payments are below the
    // header.
    let end = first.max(payments[payments.len() / 2]);
    let may_be = |at: &usize| {
        said(&rows[*at]) >= width.saturating_sub(1).max(2) && !rows[*at].iter().any(is_value)
    };
    Some((
        payments.len(),
        (0..end)
            .filter(may_be)
            .rev()
            .max_by_key(|at| said(&rows[*at])),
    ))
}

/// The first of the rows with the most known titles.
fn by_names<'c>(candidates: &'c [Candidate], known: &Known) -> Option<&'c Candidate> {
    let scored = candidates
        .iter()
        .rev()
        .map(|candidate| (known.score(&candidate.bare), candidate));
    scored
        .max_by_key(|(score, _)| *score)
        .filter(|((_, names), _)| *names > 1)
        .map(|(_, found)| found)
}

/// Whether a cell can't be a title because it is a date, a fraction or a long number. Short
/// integers may be years or hours.
pub(super) fn is_value(cell: &str) -> bool {
    let mut numbers = Numbers::default();
    if cell.len() > 4 && cell.bytes().all(|byte| byte.is_ascii_digit()) {
        return true;
    }
    numbers.observe(cell);
    numbers != Numbers::default()
        || (cell.len() > 7 && Days::in_order(true).date(cell, Some(20)).is_some())
}

/// The widths of the first rows. A comment line has width 0.
fn widths(text: &str, separator: char) -> Vec<usize> {
    let width = |cells: &StringRecord| if is_remark(cells) { 0 } else { cells.len() };
    Rows::new(text, separator)
        .take(HEADER_SEARCH_LINES)
        .map(|row| width(&row.cells))
        .collect()
}

/// Whether the line is a comment that begins with `#`.
pub(super) fn is_remark(cells: &StringRecord) -> bool {
    filled(cells) == 1 && cells[0].trim_start().starts_with('#')
}

/// The separator that gives the most lines the same number of cells. A tie goes to the one that
/// gives more cells.
pub(super) fn separator(text: &str, separators: &[char]) -> char {
    let score = |separator: char| {
        let widths = widths(text, separator);
        let width = most_common(&widths);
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
pub(super) fn most_common(widths: &[usize]) -> usize {
    let count = |width: usize| widths.iter().filter(|other| **other == width).count();
    widths
        .iter()
        .copied()
        .filter(|width| *width > 0)
        .max_by_key(|width| (count(*width), *width))
        .unwrap_or_default()
}

/// The first row that has the most common width, or one cell more.
fn by_width(text: &str, separator: char) -> Option<usize> {
    let widths = widths(text, separator);
    let width = most_common(&widths);
    widths
        .iter()
        .position(|other| *other == width || *other == width + 1)
}
