//! The signed amount of a payment. Outgoing money is negative, however the table marks it.

use allod_protocol::value::{Decimal, Type};
use csv::StringRecord;

use super::{
    super::{
        ImportError,
        words::{WORDS, Way, is_currency},
        written::Amount,
    },
    columns::{Column, Columns},
    map::TableMap,
};

/// Where a table has its amounts.
pub(super) enum Money {
    /// One column, and perhaps another that gives each amount's direction.
    Together { amount: usize, way: Option<usize> },
    /// One column for each direction.
    Apart { debit: Option<usize>, credit: Option<usize> },
}

/// An amount of one row.
#[derive(Clone, Copy)]
pub(super) enum Paid {
    /// Its sign depends on how the table writes signs.
    AsWritten(Amount),
    /// Out and in have a column each.
    Exactly(Decimal, Option<&'static str>),
}

impl Paid {
    /// The currency or unit in the cell.
    pub(super) const fn currency(&self) -> Option<&'static str> {
        match self {
            Self::AsWritten(amount) => amount.measure,
            Self::Exactly(_, measure) => *measure,
        }
    }
}

impl Money {
    /// Finds separate debit and credit columns. Unless the map names them, a single amount column wins.
    pub(super) fn apart(columns: &Columns, map: Option<&TableMap>) -> Result<Option<Self>, ImportError> {
        let mapped = |word: &str| {
            let mut named = map.into_iter().flat_map(|map| &map.columns).filter(|(name, _)| name.as_str() == word);
            named.next().map(|(_, column)| columns.mapped(column)).transpose()
        };
        let (debit, credit) = (mapped("debit")?, mapped("credit")?);
        let is_mapped = debit.is_some() || credit.is_some();
        if columns.of("amount").is_some() && !is_mapped {
            return Ok(None);
        }
        let words = &WORDS.columns;
        let (debit, credit) =
            if is_mapped { (debit, credit) } else { (columns.named(&words.debit), columns.named(&words.credit)) };
        let any = debit.is_some() || credit.is_some();
        Ok(any.then_some(Self::Apart { debit, credit }))
    }

    /// Finds the single amount column, and the direction column if there is one.
    pub(super) fn together(columns: &Columns) -> Option<Self> {
        let amount = columns.of("amount")?;
        let way = columns.0.iter().position(|column| column.seen.are_ways());
        Some(Self::Together { amount, way })
    }

    /// Whether a column's cells go into the amount, and into no field of their own.
    pub(super) fn takes(&self, column: usize) -> bool {
        match *self {
            Self::Together { amount, .. } => amount == column,
            Self::Apart { debit, credit } => debit == Some(column) || credit == Some(column),
        }
    }

    /// Marks the amount columns as decimals.
    pub(super) fn are_decimals(&self, columns: &mut Columns) {
        let own = columns.0.iter_mut().enumerate().filter(|(index, _)| self.takes(*index));
        for (_, column) in own {
            (column.value_type, column.is_amount) = (Some(Type::Decimal), true);
        }
    }

    /// The currency that the title of its column names.
    pub(super) fn titled_currency(&self, columns: &Columns) -> Option<&'static str> {
        let mut own = columns.0.iter().enumerate().filter(|(index, _)| self.takes(*index));
        own.find_map(|(_, column)| column.measure()).filter(|measure| is_currency(measure))
    }

    /// The non-empty amount cells of a row.
    pub(super) fn cells<'r>(&self, cells: &'r StringRecord) -> impl Iterator<Item = &'r str> {
        let of = |column: usize| cells.get(column);
        let both = match *self {
            Self::Together { amount, .. } => [of(amount), None],
            Self::Apart { debit, credit } => [debit.and_then(of), credit.and_then(of)],
        };
        both.into_iter().flatten().filter(|cell| !WORDS.cells.is_nothing(cell))
    }

    /// The amount of a row.
    pub(super) fn of(&self, columns: &[Column], cells: &StringRecord) -> Option<Paid> {
        let read = |column: usize| columns[column].numbers.amount(cells.get(column)?);
        match *self {
            Self::Together { amount, way } => {
                let mut read = read(amount)?;
                read.way = read.way.or_else(|| Way::of(cells.get(way?)?));
                Some(Paid::AsWritten(read))
            }
            Self::Apart { debit, credit } => {
                // Some banks write debits with a minus, and others without.
                let (out, into) = (debit.and_then(read), credit.and_then(read));
                let currency = out.and_then(|out| out.measure).or_else(|| into?.measure);
                let sum = match (out.map(|out| out.size.negated()), into.map(Amount::signed)) {
                    (Some(out), Some(into)) => out.plus(into)?,
                    (one, other) => one.or(other)?,
                };
                Some(Paid::Exactly(sum, currency))
            }
        }
    }
}

/// How a table writes which way its amounts go.
#[derive(Clone, Copy)]
pub(super) enum Signs {
    /// With a minus.
    Written,
    /// With words beside the amounts; those without a word go this way, if it is known.
    ByWord(Option<Way>),
}

impl Signs {
    /// Infers the convention from all amounts. A minus counts unless the words contradict it, since some cards show spending as positive.
    pub(super) fn of<'p>(paid: impl Iterator<Item = &'p Paid>) -> Self {
        let (mut out, mut into, mut agree, mut any_minus) = (0_usize, 0_usize, 0_usize, false);
        for paid in paid {
            let Paid::AsWritten(amount) = paid else { return Self::Written };
            any_minus |= amount.is_negative;
            out += usize::from(amount.way == Some(Way::Out));
            into += usize::from(amount.way == Some(Way::In));
            agree += usize::from(amount.way.is_some_and(|way| (way == Way::Out) == amount.is_negative));
        }
        match (out, into) {
            (0, 0) => Self::Written,
            _ if any_minus && agree * 2 >= out + into => Self::Written,
            (0, _) => Self::ByWord(Some(Way::Out)),
            (_, 0) => Self::ByWord(Some(Way::In)),
            _ => Self::ByWord(None),
        }
    }

    /// The amount with its sign.
    pub(super) fn amount(self, paid: Paid) -> Decimal {
        let amount = match paid {
            Paid::Exactly(amount, _) => return amount,
            Paid::AsWritten(amount) => amount,
        };
        let way = match self {
            Self::Written => None,
            Self::ByWord(others) => amount.way.or(others),
        };
        let is_out = way.map_or(amount.is_negative, |way| way == Way::Out);
        if is_out { amount.size.negated() } else { amount.size }
    }
}
