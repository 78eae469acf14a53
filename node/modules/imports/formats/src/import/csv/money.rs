//! Reads the amount of each row of a table. The module `signs` decides its sign.

use allod_protocol::model::value::{Decimal, Type};
use allod_text::vocabulary::{Direction, WORDS, is_currency};
use csv::StringRecord;
use serde::{Deserialize, Serialize};

use super::columns::{Column, Columns};
use crate::import::cell_parsing::Amount;

/// The columns that make up the amount.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum AmountColumns {
    /// One column, and perhaps another that gives each amount's direction.
    Single {
        amount: usize,
        direction: Option<usize>,
    },
    /// One column for each direction.
    Split {
        debit: Option<usize>,
        credit: Option<usize>,
    },
}

/// How the amounts of a table are read.
pub(super) struct AmountReader {
    pub(super) columns: AmountColumns,
    pub(super) fee: Option<usize>,
    /// The values of the direction column, each with its direction.
    pub(super) directions: Vec<(String, Direction)>,
}

/// The amount of one row as it is written. Its direction comes from its column, or from a word in
/// the row.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub(super) struct RawAmount {
    pub(super) amount: Amount,
    pub(super) fee: Option<Decimal>,
    /// Whether the direction comes from a payment type, rather than from a marker such as `DR`.
    pub(super) is_by_type: bool,
    /// The direction that is used for the row's identity. No answer changes it, so a correction
    /// creates no duplicate.
    pub(super) is_marked_out: bool,
    /// The signs and untitled columns, which the digest of the row's letters omits. No answer
    /// changes this either.
    pub(super) fingerprint: u64,
}

pub(super) fn is_zero(number: Decimal) -> bool {
    number == Decimal::new(0, 0)
}

/// The absolute value.
pub(super) fn magnitude(number: Decimal) -> Decimal {
    if number.is_negative() {
        number.negated()
    } else {
        number
    }
}

/// A number that distinguishes rows which the content digest confuses, since that ignores signs and
/// the positions of untitled columns.
///
/// The low 16 bits count the cells with a minus, a dash or a parenthesis. Each of the 48 bits above
/// says whether one untitled column has a digit other than 0.
fn row_fingerprint(columns: &[Column], cells: &StringRecord) -> u64 {
    let minus = cells
        .iter()
        .filter(|cell| cell.contains(['-', '−', '–', '(']))
        .count() as u64;
    let untitled = columns
        .iter()
        .zip(cells)
        .filter(|(column, _)| column.plain_title.is_empty())
        .take(48);
    let mut non_zero_bits = 0;
    for (_, cell) in untitled {
        let is_non_zero = cell.contains(|digit| matches!(digit, '1'..='9'));
        non_zero_bits = (non_zero_bits << 1) | u64::from(is_non_zero);
    }
    (non_zero_bits << 16) | minus
}

impl AmountColumns {
    /// Whether a column's cells go into the amount, and into no field of their own.
    pub(super) fn includes(self, column: usize) -> bool {
        match self {
            Self::Single { amount, .. } => amount == column,
            Self::Split { debit, credit } => debit == Some(column) || credit == Some(column),
        }
    }
}

impl AmountReader {
    /// Marks the amount columns as decimals.
    pub(super) fn mark_amount_columns(&self, columns: &mut Columns) {
        for (index, column) in columns.iter_mut().enumerate() {
            if self.columns.includes(index) {
                column.value_type = Some(Type::Decimal);
                column.is_amount = true;
            }
        }
    }

    pub(super) fn amount_columns<'c>(
        &self,
        columns: &'c Columns,
    ) -> impl Iterator<Item = &'c Column> + use<'c> {
        let both = match self.columns {
            AmountColumns::Single { amount, .. } => [Some(amount), None],
            AmountColumns::Split { debit, credit } => [debit, credit],
        };
        both.into_iter().flatten().map(|index| &columns[index])
    }

    /// The currency that the title of an amount column names, as `Amount (EUR)` does.
    pub(super) fn currency_in_title(&self, columns: &Columns) -> Option<&'static str> {
        self.amount_columns(columns)
            .find_map(|column| column.measure)
            .filter(|measure| is_currency(measure))
    }

    /// The non-empty amount cells of a row.
    pub(super) fn amount_cells<'r>(
        &self,
        cells: &'r StringRecord,
    ) -> impl Iterator<Item = &'r str> + use<'r> {
        let cell = |column: usize| cells.get(column);
        let both = match self.columns {
            AmountColumns::Single { amount, .. } => [cell(amount), None],
            AmountColumns::Split { debit, credit } => [debit.and_then(cell), credit.and_then(cell)],
        };
        both.into_iter()
            .flatten()
            .filter(|cell| !WORDS.cells.is_placeholder(cell))
    }

    /// Reads the amount and the fee of a row. Returns `None` if its amount is not a number.
    pub(super) fn read_row(&self, columns: &[Column], cells: &StringRecord) -> Option<RawAmount> {
        let parse = |column: usize| {
            columns[column]
                .number_format
                .parse_amount(cells.get(column)?)
        };
        let form = row_fingerprint(columns, cells);
        let fee = self
            .fee
            .and_then(parse)
            .map(Amount::signed)
            .filter(|fee| !is_zero(*fee));
        match self.columns {
            AmountColumns::Single {
                amount,
                direction: way,
            } => {
                let mut amount = parse(amount)?;
                let word = match way {
                    Some(way) if amount.direction.is_none() => cells.get(way).unwrap_or_default(),
                    _ => "",
                };
                let known = self
                    .directions
                    .iter()
                    .find(|(value, _)| value == word.trim())
                    .map(|(_, way)| *way);
                amount.direction = amount.direction.or(known);
                let is_by_type = known.is_some() && Direction::from_marker(word).is_none();

                Some(RawAmount {
                    amount,
                    fee,
                    is_by_type,
                    is_marked_out: amount.is_negative,
                    fingerprint: form,
                })
            }
            AmountColumns::Split { debit, credit } => {
                let debited = debit.and_then(parse);
                let credited = credit.and_then(parse);
                // A zero next to an unreadable cell must not be taken for the amount.
                if debited.iter().chain(&credited).count() < self.amount_cells(cells).count() {
                    return None;
                }

                let measure = debited
                    .and_then(|debited| debited.measure)
                    .or_else(|| credited?.measure);
                let is_non_zero = |amount: &Amount| !is_zero(amount.magnitude);
                let (size, is_negative, way) =
                    match (debited.filter(is_non_zero), credited.filter(is_non_zero)) {
                        (Some(debited), None) => {
                            (debited.magnitude, debited.is_negative, Some(Direction::Out))
                        }
                        (None, Some(credited)) => (
                            credited.magnitude,
                            credited.signed().is_negative(),
                            Some(Direction::In),
                        ),
                        (Some(debited), Some(credited)) => {
                            let sum = debited.magnitude.negated().checked_add(credited.signed())?;
                            (magnitude(sum), sum.is_negative(), None)
                        }
                        (None, None) => (debited.or(credited)?.magnitude, false, None),
                    };

                let amount = Amount {
                    magnitude: size,
                    is_negative,
                    direction: way,
                    measure,
                };
                let is_marked_out = is_negative || way == Some(Direction::Out);
                Some(RawAmount {
                    amount,
                    fee,
                    is_by_type: false,
                    is_marked_out,
                    fingerprint: form,
                })
            }
        }
    }
}
