//! Detects contracts from payments that recur at a steady interval and price.
//!
//! A payee's payments are split into series (see `series`), so one insurer may have three policies,
//! and a shop a subscription among its purchases. A series has ended if the statements of its own
//! account go on well past the day of its next payment.

pub(crate) mod changes;
mod series;
#[cfg(test)]
mod tests;

use allod_text::time_text::days_between;
use itertools::Itertools;
use jiff::civil::Date;
use rust_decimal::Decimal;

use self::series::{Evidence, Series};
pub use self::{changes::DebitChange, series::is_within_percent};
use super::Payment;
use crate::{coverage::IN_USE_DAYS, payee::category::OTHER};
pub use allod_text::rhythm::Rhythm;

/// A contract has ended if the statements continue for more than this many days after a missed
/// payment.
pub const MISSED_DAYS: i64 = 10;
/// Only the payments of this many days are read. They show a yearly contract three times.
const READ_DAYS: i64 = 3 * 366 + 30;
/// Only this many of the latest payments to one payee are read, which bounds the work.
const PAYMENTS_MAX: usize = 1_000;
/// Words in the names of those who supply tap water, which shares its category with energy.
const WATER_WORDS: &str = "eau eaux water wasser wasserwerke wasserbetriebe assainissement ileo \
    noreade saur sedif severn sogedo suez veolia";

/// Payments that will probably come again.
#[derive(Clone)]
pub struct Contract {
    /// The key of its payee. One payee may have several contracts.
    pub key: String,
    pub name: String,
    pub currency: String,
    /// The category of its last payment.
    pub category: &'static str,
    pub rhythm: Rhythm,
    /// The payments in a year, such as 13 for four weeks, or 11 if one month is always left out.
    pub per_year: u8,
    /// The amount of the last payment, unless that one is far from the steady price before it.
    pub price: Decimal,
    /// Whether the amount differs from one payment to the next.
    pub is_variable: bool,
    pub last_day: Date,
    pub next_day: Date,
    /// The last day that the statements of the account that last paid it cover.
    pub statements_end: Date,
    /// The previous price and the first day of the new one, if the last change was a rise.
    pub price_rise: Option<(Decimal, Date)>,
    /// The positions of its payments in `Books::payments`, oldest first.
    pub payments: Vec<usize>,
}

impl Contract {
    /// Describes the payments at these `positions` as a contract, where something else than their
    /// pattern shows that they are one. Returns `None` if there are none, or if they have no payee.
    #[must_use]
    pub fn assume(payments: &[Payment], positions: &[usize], rhythm: Rhythm) -> Option<Self> {
        if positions.is_empty() {
            return None;
        }
        to_contract(&Series::assume(payments, positions, rhythm))
    }

    /// Whether it is for tap water, judging by its payee's name.
    #[must_use]
    pub fn is_water(&self) -> bool {
        let is_water_word = |word: &str| WATER_WORDS.split(' ').any(|known| known == word);
        ["energy", OTHER].contains(&self.category) && self.key.split(' ').any(is_water_word)
    }

    /// What it costs in a year at today's price.
    #[must_use]
    pub fn yearly_cost(&self) -> Decimal {
        self.price * Decimal::from(self.per_year)
    }
}

/// The contracts that payments show.
#[derive(Default)]
pub(super) struct FoundContracts {
    /// The next to renew comes first.
    pub(super) running: Vec<Contract>,
    /// Those whose next payment the statements should show, and don't.
    pub(super) ended: Vec<Contract>,
}

/// Finds the contracts among payments that are sorted by day.
///
/// `is_contract` gives, for the key of a payee, whether the person marked it as a contract.
pub(super) fn find(
    payments: &[Payment],
    is_contract: impl Fn(&str) -> Option<bool>,
) -> FoundContracts {
    let Some(newest) = payments.last() else {
        return FoundContracts::default();
    };

    // A company's rows do not show that the person's statements continue.
    let newest_own = payments
        .iter()
        .rfind(|payment| !payment.is_from_company)
        .unwrap_or(newest);
    let first =
        payments.partition_point(|payment| days_between(payment.day, newest_own.day) > READ_DAYS);
    let by_payee_and_currency = (first..payments.len())
        .filter_map(|index| {
            let payment = &payments[index];
            let payee = payment.payee.as_ref()?;
            Some(((&payee.key, &payment.currency), index))
        })
        .into_group_map();

    let mut found = FoundContracts::default();
    for ((key, _), positions) in by_payee_and_currency {
        let evidence = match is_contract(key) {
            Some(false) => continue,
            Some(true) => Evidence::ConfirmedByUser,
            None => Evidence::PaymentsOnly,
        };

        let latest = &positions[positions.len().saturating_sub(PAYMENTS_MAX)..];
        for mut series in series::find(payments, latest, evidence) {
            // An account that was given up pays nothing more, and neither a company's rows nor a
            // typed payment come with statements. Then all other payments are the measure.
            let last = series.last();
            let statements_end = *last.statements.end();
            let known_until = if last.is_from_company {
                newest.day
            } else if days_between(statements_end, newest_own.day) > IN_USE_DAYS {
                newest_own.day
            } else {
                statements_end
            };
            if days_between(series.next_due_day(), known_until) > MISSED_DAYS {
                series.pause_after_tax_year();
            }

            let grace_days = MISSED_DAYS.max(series.rhythm.tolerance_days());
            let is_missed_by = |day| days_between(series.next_due_day(), day) > grace_days;
            if !is_missed_by(known_until) {
                found.running.extend(to_contract(&series));
            } else if is_missed_by(statements_end) {
                found.ended.extend(to_contract(&series));
            }
        }
    }

    for contracts in [&mut found.running, &mut found.ended] {
        contracts.sort_by(|a, b| {
            (a.next_day, &a.key, &a.payments).cmp(&(b.next_day, &b.key, &b.payments))
        });
    }
    found
}

/// Describes a series as a contract. Returns `None` if its last payment has no payee.
fn to_contract(series: &Series<'_>) -> Option<Contract> {
    let last = series.last();
    let (price, rise) = series.price_and_rise();
    let payee = last.payee.as_ref()?;
    Some(Contract {
        key: payee.key.clone(),
        name: payee.name.clone(),
        currency: last.currency.to_string(),
        category: last.category,
        rhythm: series.rhythm,
        per_year: series.per_year(),
        price,
        is_variable: series.has_varying_price(),
        last_day: last.day,
        next_day: series.next_due_day(),
        statements_end: *last.statements.end(),
        price_rise: rise,
        payments: series.positions.clone(),
    })
}
