//! Reads the amount of each row of a table. The module `signs` decides its sign.

use allod_protocol::model::value::{Decimal, Type};
use csv::StringRecord;
use serde::{Deserialize, Serialize};

use super::{
    super::{
        cell_parsing::Amount,
        words::{WORDS, Way, is_currency},
    },
    columns::{Column, Columns},
};

/// The columns that make up the amount.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Amounts {
    /// One column, and perhaps another that gives each amount's direction.
    Together {
        amount: usize,
        way: Option<usize>,
    },
    /// One column for each direction.
    Apart {
        debit: Option<usize>,
        credit: Option<usize>,
    },
}

/// How the amounts of a table are read.
pub(super) struct Money {
    pub(super) amounts: Amounts,
    pub(super) fee: Option<usize>,
    /// The values of the direction column, each with its direction.
    pub(super) ways: Vec<(String, Way)>,
}

/// The amount of one row as it is written. Its direction comes from its column, or from a word in
/// the row.
#[derive(Clone, Copy, Serialize, Deserialize)]
pub(super) struct Paid {
    pub(super) amount: Amount,
    pub(super) fee: Option<Decimal>,
    /// Whether the direction comes from a payment type, rather than from a marker such as `DR`.
    pub(super) is_by_type: bool,
    /// The direction that is used for the row's identity. No answer changes it, so a correction
    /// creates no duplicate.
    pub(super) is_marked_out: bool,
    /// The signs and untitled columns, which the digest of the row's letters omits. No answer
    /// changes this either.
    pub(super) form: u64,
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

/// How many minus signs a row has, and which of its columns without a title hold a number that is
/// not zero.
fn form(columns: &[Column], cells: &StringRecord) -> u64 {
    let minus = cells
        .iter()
        .filter(|cell| cell.contains(['-', '−', '–', '(']))
        .count() as u64;
    let untitled = columns
        .iter()
        .zip(cells)
        .filter(|(column, _)| column.plain.is_empty())
        .take(48);
    let mut non_zero_bits = 0;
    for (_, cell) in untitled {
        let is_non_zero = cell.contains(|digit| matches!(digit, '1'..='9'));
        non_zero_bits = (non_zero_bits << 1) | u64::from(is_non_zero);
    }
    (non_zero_bits << 16) | minus
}

impl Amounts {
    /// Whether a column's cells go into the amount, and into no field of their own.
    pub(super) fn takes(self, column: usize) -> bool {
        match self {
            Self::Together { amount, .. } => amount == column,
            Self::Apart { debit, credit } => debit == Some(column) || credit == Some(column),
        }
    }
}

impl Money {
    /// Marks the amount columns as decimals.
    pub(super) fn are_decimals(&self, columns: &mut Columns) {
        for (index, column) in columns.iter_mut().enumerate() {
            if self.amounts.takes(index) {
                column.value_type = Some(Type::Decimal);
                column.is_amount = true;
            }
        }
    }

    pub(super) fn columns<'c>(
        &self,
        columns: &'c Columns,
    ) -> impl Iterator<Item = &'c Column> + use<'c> {
        let both = match self.amounts {
            Amounts::Together { amount, .. } => [Some(amount), None],
            Amounts::Apart { debit, credit } => [debit, credit],
        };
        both.into_iter().flatten().map(|index| &columns[index])
    }

    pub(super) fn titled_currency(&self, columns: &Columns) -> Option<&'static str> {
        self.columns(columns)
            .find_map(|column| column.measure)
            .filter(|measure| is_currency(measure))
    }

    /// The non-empty amount cells of a row.
    pub(super) fn cells<'r>(
        &self,
        cells: &'r StringRecord,
    ) -> impl Iterator<Item = &'r str> + use<'r> {
        let cell = |column: usize| cells.get(column);
        let both = match self.amounts {
            Amounts::Together { amount, .. } => [cell(amount), None],
            Amounts::Apart { debit, credit } => [debit.and_then(cell), credit.and_then(cell)],
        };
        both.into_iter()
            .flatten()
            .filter(|cell| !WORDS.cells.is_nothing(cell))
    }

    /// Reads the amount and the fee of a row. Returns `None` if its amount is not a number.
    pub(super) fn of(&self, columns: &[Column], cells: &StringRecord) -> Option<Paid> {
        let parse = |column: usize| columns[column].numbers.amount(cells.get(column)?);
        let form = form(columns, cells);
        let fee = self
            .fee
            .and_then(parse)
            .map(Amount::signed)
            .filter(|fee| !is_zero(*fee));
        match self.amounts {
            Amounts::Together { amount, way } => {
                let mut amount = parse(amount)?;
                let word = match way {
                    Some(way) if amount.way.is_none() => cells.get(way).unwrap_or_default(),
                    _ => "",
                };
                let known = self
                    .ways
                    .iter()
                    .find(|(value, _)| value == word.trim())
                    .map(|(_, way)| *way);
                amount.way = amount.way.or(known);
                let is_by_type = known.is_some() && Way::of(word).is_none();

                Some(Paid {
                    amount,
                    fee,
                    is_by_type,
                    is_marked_out: amount.is_negative,
                    form,
                })
            }
            Amounts::Apart { debit, credit } => {
                let debited = debit.and_then(parse);
                let credited = credit.and_then(parse);
                // A zero next to an unreadable cell must not be taken for the amount.
                if debited.iter().chain(&credited).count() < self.cells(cells).count() {
                    return None;
                }

                let measure = debited
                    .and_then(|debited| debited.measure)
                    .or_else(|| credited?.measure);
                let is_non_zero = |amount: &Amount| !is_zero(amount.size);
                let (size, is_negative, way) =
                    match (debited.filter(is_non_zero), credited.filter(is_non_zero)) {
                        (Some(debited), None) => {
                            (debited.size, debited.is_negative, Some(Way::Out))
                        }
                        (None, Some(credited)) => (
                            credited.size,
                            credited.signed().is_negative(),
                            Some(Way::In),
                        ),
                        (Some(debited), Some(credited)) => {
                            let sum = debited.size.negated().plus(credited.signed())?;
                            (magnitude(sum), sum.is_negative(), None)
                        }
                        (None, None) => (debited.or(credited)?.size, false, None),
                    };

                let amount = Amount {
                    size,
                    is_negative,
                    way,
                    measure,
                };
                let is_marked_out = is_negative || way == Some(Way::Out);
                Some(Paid {
                    amount,
                    fee,
                    is_by_type: false,
                    is_marked_out,
                    form,
                })
            }
        }
    }
}
