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
    columns::is_money,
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

/// How well a row fits as the header. A greater score is better.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Score {
    has_date_and_amount: bool,
    known_titles: usize,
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
            let role = match field.value_type {
                Type::Date | Type::Instant => Stands::Day,
                _ if field.name.as_str() == "amount" => Stands::Amount,
                _ => Stands::Other,
            };
            known.extend(field.also.iter().map(|name| (name.as_str(), role)));
            known.insert(field.name.as_str(), role);
        }
        Self(known)
    }

    fn score(&self, titles: &[String]) -> Score {
        let role_of = |title: &String| {
            self.0
                .get(title.as_str())
                .or_else(|| self.0.get(measured(title).0))
                .copied()
        };
        let roles: Vec<_> = titles.iter().filter_map(role_of).collect();
        Score {
            has_date_and_amount: roles.contains(&Stands::Day) && roles.contains(&Stands::Amount),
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

fn bare_titles(cells: &StringRecord) -> Vec<String> {
    cells
        .iter()
        .map(|title| titled_measure(title, &plain_title(title)).0)
        .collect()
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

    ["contact", "consumption", "transaction"]
        .into_iter()
        .filter_map(|name| score_kind(name, &candidates))
        .max_by_key(|(score, _)| *score)
        .map(|(_, kind)| kind)
}

/// Scores the best header for the kind with this name, if it has the titles that the kind needs.
fn score_kind(name: &str, candidates: &[Candidate]) -> Option<(Score, Kind)> {
    let kind = Kind::parse(name).ok()?;
    let known = Known::of(Some(&kind));
    let schema = Schema::of(&kind)?;
    let titles = &by_names(candidates, &known)?.bare;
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
    !dated.is_empty() && (titles.any(meter::are_meter_titles) || units * 3 > dated.len())
}

/// Finds the separator and the header. It goes by the user's map, then by a remembered one, then by
/// known titles, and last by the form of the rows.
///
/// # Errors
/// [`ImportError::NoColumn`] if no row has all the titles that the user's map names.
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
    let layout_at = |found: &Candidate, map| Head {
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

    if let Some(map) = hints.map
        && let Some(first_title) = map.titles().next()
    {
        let missing_title = |candidate: &Candidate| {
            map.titles()
                .find(|title| !candidate.plain.contains(&plain_title(title)))
        };
        if let Some(found) = candidates
            .iter()
            .find(|candidate| missing_title(candidate).is_none())
        {
            return Ok(layout_at(found, Some(map.clone())));
        }

        let nearest = by_names(&candidates, &known).or(candidates.first());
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
            candidates
                .iter()
                .find_map(|candidate| Some((candidate, maps.of(&shape(&candidate.plain))?)))
        });

    let is_for_kind = |map: &TableMap| {
        hints.kind.is_none() || map.kind.is_none() || map.kind.as_ref() == hints.kind
    };
    if let Some((found, map)) = remembered.filter(|(_, map)| is_for_kind(map)) {
        return Ok(layout_at(found, Some(map.clone())));
    }

    let best_titled = by_names(&candidates, &known);
    let may_be_money = kind.is_none_or(|kind| Schema::of(kind).is_some_and(is_money));
    let holds_readings = kind.is_some_and(|kind| kind.as_str() == "consumption");
    let has_date_and_amount =
        best_titled.is_some_and(|found| known.score(&found.bare).has_date_and_amount);
    if (may_be_money || holds_readings) && !has_date_and_amount {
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

    if let Some(found) = best_titled {
        return Ok(layout_at(found, map()));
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

/// The leading rows that have several cells, none of which is a value.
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
    let count_filled =
        |cells: &StringRecord| cells.iter().filter(|cell| !cell.trim().is_empty()).count();
    let payments: Vec<usize> = (0..rows.len())
        .filter(|index| is_payment(&rows[*index]))
        .collect();

    let widths: Vec<_> = payments
        .iter()
        .map(|index| count_filled(&rows[*index]))
        .collect();
    let width = most_common(&widths);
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

/// The first of the rows with the most known titles.
fn by_names<'c>(candidates: &'c [Candidate], known: &Known) -> Option<&'c Candidate> {
    let scored = candidates
        .iter()
        .rev()
        .map(|candidate| (known.score(&candidate.bare), candidate));
    scored
        .max_by_key(|(score, _)| *score)
        .filter(|(score, _)| score.known_titles > 1)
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
        || (cell.len() > 7 && Days::DAY_FIRST.date(cell, Some(20)).is_some())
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
