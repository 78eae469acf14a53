//! The payments of one debt, and what they leave of it.

use allod_text::time_text::days_between;
use itertools::Itertools;
use jiff::civil::Date;
use rust_decimal::Decimal;

use crate::{
    debts::{Debt, ReminderSum, is_plausible_fee},
    instalments::Plan,
    transaction::Transaction,
};

/// A card is often charged a few days before the bill is written.
pub(super) const EARLY_DAYS: i64 = 5;
/// How long a transfer may take to be booked.
const BOOKING_DAYS: i64 = 3;

/// What a payment has in common with a bill besides the amount, the best first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Evidence {
    /// The person named this payment when they marked the bill as paid.
    Person,
    /// The person named this payment, which settles no more than its amount.
    Part,
    /// It quotes the bill's number.
    Reference,
    /// It went to the bill's bank account.
    Account,
    /// It went to the bill's company.
    Company,
    /// Only the amount and the time fit.
    Nothing,
}

impl Evidence {
    /// Whether the person named the payment.
    pub const fn is_named(self) -> bool {
        matches!(self, Self::Person | Self::Part)
    }
}

/// A payment that settles a debt or may do so, with the evidence for that.
#[derive(Clone, Copy)]
pub struct Settlement<'d> {
    pub transaction: &'d Transaction,
    pub evidence: Evidence,
    /// Whether it is only suggested to the person, and not counted.
    pub is_guess: bool,
    /// Whether it has one of the amounts that the documents ask for.
    pub is_full_amount: bool,
}

impl<'d> Settlement<'d> {
    /// Whether only its amount says which of its company's bills it pays.
    pub(super) const fn is_by_amount(&self) -> bool {
        self.is_full_amount && matches!(self.evidence, Evidence::Account | Evidence::Company)
    }

    /// A certain payment to the bill's company, of an amount that no document states.
    pub(super) fn by_company(transaction: &'d Transaction) -> Self {
        Self {
            transaction,
            evidence: Evidence::Company,
            is_guess: false,
            is_full_amount: false,
        }
    }
}

/// The payments of one debt.
#[derive(Clone, Default)]
pub struct Ledger<'d> {
    /// The certain payments, each with how much of the debt it settles.
    pub payments: Vec<(Settlement<'d>, Decimal)>,
    /// A payment that is suggested to the person.
    pub guess: Option<Settlement<'d>>,
    /// The instalments in which the debt is paid.
    pub plan: Option<Plan>,
    /// The person's latest payment to the bill's company, for this debt or another.
    pub latest_to_company: Option<&'d Transaction>,
    /// The refunds and final payments that would count if their statement were accepted.
    withheld: Vec<&'d Transaction>,
}

impl<'d> Ledger<'d> {
    pub(super) fn new(plan: Option<Plan>, latest_to_company: Option<&'d Transaction>) -> Self {
        Self {
            plan,
            latest_to_company,
            ..Self::default()
        }
    }

    /// What is still owed. It is negative if money is due back.
    pub fn remaining(&self, debt: &Debt) -> Option<Decimal> {
        let owed = debt.owed? + self.change_by_reminders(debt);
        Some(owed - debt.marked_paid.unwrap_or_default() - self.paid_until(Date::MAX, 0))
    }

    /// Whether this payment counts for the debt.
    pub fn has(&self, payment: &Transaction) -> bool {
        let mut known = self.payments.iter().map(|(known, _)| known.transaction);
        known.any(|known| known.record == payment.record)
    }

    /// The sum of the payments that were booked at most `grace_days` after `day`.
    fn paid_until(&self, day: Date, grace_days: i64) -> Decimal {
        self.payments
            .iter()
            .filter(|(settlement, _)| days_between(day, settlement.transaction.day) <= grace_days)
            .map(|(_, counted)| counted)
            .sum()
    }

    /// The fee that a debt's reminders add. It is negative if the last one deducts a payment that
    /// no statement shows.
    pub fn change_by_reminders(&self, debt: &Debt) -> Decimal {
        let Some((owed, (last_day, fee))) = debt.owed.zip(debt.reminder) else {
            return Decimal::ZERO;
        };
        let fee = debt
            .reminder_sums
            .iter()
            .filter_map(|sum| self.find_fee(owed, sum))
            .fold(fee, Decimal::max);
        let paid = self.paid_until(Date::MAX, 0);

        // A reminder may cross with the payment, but not with one that includes its fee.
        let has_crossed = self.paid_until(last_day, BOOKING_DAYS) >= owed && paid != owed + fee;
        if debt.marked_paid.is_some() || has_crossed {
            return Decimal::ZERO;
        }

        if let Some(last) = debt.reminder_sums.last()
            && last.is_for_whole_bill
        {
            let unexplained = owed - self.paid_until(last.day, 0) - last.asked;
            if unexplained > Decimal::ZERO {
                // A reminder's word alone makes no credit.
                let unpaid = (owed - paid).max(Decimal::ZERO);
                return Decimal::ZERO - unexplained.min(unpaid);
            }
        }
        fee
    }

    /// The fee in a reminder's sum, if it deducted the fewest earlier payments that explain it.
    fn find_fee(&self, owed: Decimal, sum: &ReminderSum) -> Option<Decimal> {
        let rest = self
            .payments
            .iter()
            .map(|(settlement, _)| settlement.transaction.day)
            .filter(|day| *day <= sum.day)
            .map(|day| owed - self.paid_until(day, 0))
            .chain([owed])
            .filter(|rest| *rest > Decimal::ZERO && *rest <= sum.asked)
            .max()?;
        let fee = sum.asked - rest;
        is_plausible_fee(fee, owed).then_some(fee)
    }

    /// Whether the suggested payment is less than what is left, and in the bill's currency.
    pub fn is_guess_a_part(&self, debt: &Debt) -> bool {
        self.guess.is_some_and(|guess| {
            let amount = guess.transaction.amount;
            guess.transaction.amount_in_currency_of(&debt.bill) == Some(amount)
                && self.remaining(debt).is_some_and(|left| amount < left)
        })
    }

    /// The names of the collected statements that have a payment for this debt, and wait for the
    /// person.
    pub fn awaited_statements(&self) -> Vec<String> {
        let guess = self.guess.map(|settlement| settlement.transaction);
        let transactions = self.withheld.iter().copied().chain(guess);
        transactions
            .filter_map(|transaction| transaction.collected_from.clone())
            .unique()
            .collect()
    }

    /// Adds a payment that settles this much of the debt, or withholds it if its statement waits.
    pub(super) fn add_unless_collected(&mut self, settlement: Settlement<'d>, counted: Decimal) {
        if settlement.transaction.collected_from.is_some() {
            self.withheld.push(settlement.transaction);
        } else {
            self.payments.push((settlement, counted));
        }
    }

    /// Whether nothing is left to pay, or the amount is unknown.
    pub(super) fn is_covered(&self, debt: &Debt) -> bool {
        self.remaining(debt)
            .is_none_or(|left| left <= Decimal::ZERO)
    }

    /// Adds a certain payment, of which `unallocated` is not used by other debts. `is_shared` means
    /// that it also quotes the number of another debt.
    ///
    /// Returns how much of the payment this uses, or `None` if it does not count for this debt.
    pub(super) fn allocate(
        &mut self,
        debt: &Debt,
        settlement: Settlement<'d>,
        unallocated: Decimal,
        is_shared: bool,
    ) -> Option<Decimal> {
        let is_untouched = unallocated == settlement.transaction.amount;
        if self.refuses(debt, &settlement, is_untouched) {
            return None;
        }

        let bill = &debt.bill;
        let payment = settlement.transaction;
        let amount = payment.amount_in_currency_of(bill).unwrap_or(unallocated);
        let remaining = self.remaining(debt).unwrap_or_default();
        let is_too_early = debt
            .first_day
            .is_some_and(|since| days_between(payment.day, since) > EARLY_DAYS);
        let is_divided = is_shared || !is_untouched;

        let mut used = unallocated;
        let counted = if is_covered_by_mark(debt, &settlement, amount, remaining) {
            if let Some(marked) = debt.marked_paid
                && amount == payment.amount
            {
                used = unallocated.min(marked.max(Decimal::ZERO));
            }
            Decimal::ZERO
        } else if is_untouched && earns_discount(debt, payment, remaining - amount) {
            remaining
        } else if settlement.evidence == Evidence::Part {
            // For a bill that is paid, the person says that they paid it twice.
            if remaining > Decimal::ZERO {
                used = unallocated.min(remaining);
            }
            used
        } else if settlement.is_full_amount {
            amount
        } else if is_prepayment(debt, payment, amount) {
            Decimal::ZERO
        } else if is_too_early {
            return None;
        } else if remaining > Decimal::ZERO && is_divided {
            used = unallocated.min(remaining);
            used
        } else if remaining > Decimal::ZERO {
            amount
        } else {
            return None;
        };
        self.payments.push((settlement, counted));
        Some(used)
    }

    /// Whether it has this payment already, or the payment has the full amount of a debt that
    /// another one has paid.
    fn refuses(&self, debt: &Debt, settlement: &Settlement<'_>, is_untouched: bool) -> bool {
        if self.has(settlement.transaction) {
            return true;
        }

        // What the person has called a second payment leaves room for the first.
        let is_second = |other: &Settlement<'_>| {
            other.evidence == Evidence::Part && Some(other.transaction.amount) == debt.owed
        };
        let has_other_payment = self.payments.iter().any(|(other, counted)| {
            !is_second(other) && (!counted.is_zero() || debt.marked_paid.is_some())
        });
        settlement.is_full_amount && (!is_untouched || has_other_payment)
    }
}

/// Whether a payment of `amount` is one that the person's mark as paid has counted already.
fn is_covered_by_mark(
    debt: &Debt,
    settlement: &Settlement<'_>,
    amount: Decimal,
    remaining: Decimal,
) -> bool {
    let pays_earlier_amount = settlement.is_full_amount && amount != remaining;
    settlement.evidence == Evidence::Person
        || settlement.evidence != Evidence::Part
            && debt.marked_paid.is_some()
            && (pays_earlier_amount || remaining <= Decimal::ZERO)
}

/// Whether a payment that falls short by `shortfall` came in time for a discount of that much.
fn earns_discount(debt: &Debt, payment: &Transaction, shortfall: Decimal) -> bool {
    debt.bill.discounts.iter().any(|(until, discount)| {
        *discount == shortfall && days_between(*until, payment.day) <= BOOKING_DAYS
    })
}

/// Whether a payment of `amount` is one that the bill has deducted from its total.
fn is_prepayment(debt: &Debt, payment: &Transaction, amount: Decimal) -> bool {
    let Some((total, payable)) = debt.bill.amount.zip(debt.bill.payable) else {
        return false;
    };
    let prepaid = total - payable;
    amount == prepaid || Some(payment.day) < debt.first_day && amount < prepaid
}
