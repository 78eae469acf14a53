//! The direct debits that have lately started or stopped.

use std::collections::HashSet;

use allod_api::Means;
use allod_text::time_text::days_between;
use jiff::civil::Date;
use rust_decimal::Decimal;

use super::Contract;
use crate::Payment;

/// A change is reported for this many days, so that a monthly statement still brings it.
const RECENT_DAYS: i64 = 62;
/// A direct debit is new only if its account's statements begin this many days before it. Those of
/// a quarter show every monthly and quarterly one.
const HISTORY_DAYS: i64 = 100;

/// A direct debit that has started or stopped.
pub struct DebitChange {
    pub payee: String,
    pub amount: Decimal,
    pub currency: String,
    /// The day of the first debit if it has started, and of the last if it has stopped.
    pub day: Date,
    /// The day on which the next debit was expected, if it has stopped.
    pub missed_day: Option<Date>,
}

impl DebitChange {
    fn new(payment: &Payment, missed_day: Option<Date>) -> Self {
        Self {
            payee: payment.payee_name().to_owned(),
            amount: payment.amount,
            currency: payment.currency.to_string(),
            day: payment.day,
            missed_day,
        }
    }
}

/// Finds the changes among payments that are sorted by day. `ended` are the contracts whose next
/// payment the statements should show, and don't.
pub(crate) fn find(payments: &[Payment], ended: &[Contract], today: Date) -> Vec<DebitChange> {
    let mut changes = find_started(payments, today);
    for contract in ended {
        changes.extend(describe_stop(payments, contract, today));
    }
    changes
}

fn is_own_direct_debit(payment: &Payment) -> bool {
    payment.means == Some(Means::DirectDebit) && !payment.is_from_company
}

/// Finds the recent direct debits by a payee that took none before.
fn find_started(payments: &[Payment], today: Date) -> Vec<DebitChange> {
    let mut payees = HashSet::new();
    let mut started = Vec::new();
    for debit in payments.iter().filter(|it| is_own_direct_debit(it)) {
        let Some(payee) = &debit.payee else {
            continue;
        };

        let is_first = payees.insert(&payee.key);
        let is_recent = days_between(debit.day, today) <= RECENT_DAYS;
        let has_history = days_between(*debit.statements.start(), debit.day) >= HISTORY_DAYS;
        if is_first && is_recent && has_history {
            started.push(DebitChange::new(debit, None));
        }
    }
    started
}

/// Describes the end of a contract, if it was a direct debit that was missed lately. A payee that
/// was paid since has only changed its price or its day.
fn describe_stop(payments: &[Payment], contract: &Contract, today: Date) -> Option<DebitChange> {
    let position = *contract.payments.last()?;
    let last = &payments[position];
    if !is_own_direct_debit(last) || days_between(contract.next_day, today) > RECENT_DAYS {
        return None;
    }

    let mut later = payments[position + 1..].iter();
    if later.any(|payment| payment.payee == last.payee) {
        return None;
    }
    Some(DebitChange::new(last, Some(contract.next_day)))
}
