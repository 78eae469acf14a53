//! Matches each debt with its payments and refunds.
//!
//! A payment goes to the debt with the best evidence, and to several only if it quotes their
//! numbers. One of another amount counts only if it quotes the number, or is exactly what is left.
//! One from a collected statement that the person has not accepted counts only if they name it.

use std::{
    cmp::Reverse,
    collections::{HashMap, HashSet},
};

use allod_finance::days_between;
use itertools::Itertools;
use jiff::civil::Date;
use rust_decimal::Decimal;

use super::{
    debts::{Debt, ReminderSum, is_plausible_fee},
    document::{BILL, Confirmations, Document, DocumentOrigin},
    payment_history::PaymentHistory,
    transaction::Transaction,
};

/// A card is often charged a few days before the bill is written.
const EARLY_DAYS: i64 = 5;
/// A bill on paper may have been paid this long before the person typed it.
const EARLY_TYPED_DAYS: i64 = 45;
/// How long after its due day, or after its date if it has none, a payment to its company may
/// settle a bill.
const LATE_DAYS: i64 = 60;
/// The same if no other bill of that company has its amount.
const LATE_UNIQUE_DAYS: i64 = 365;
/// The same for a payment of which only the amount fits.
const LATE_GUESS_DAYS: i64 = 15;
/// A payment to a payee of another name is offered for a new company's bill if it lies this close
/// to the due day.
const NEAR_DAYS: i64 = 7;
/// The words, in compact form, with which banks label a payment that was returned.
const RETURN_KEYWORDS: [&str; 9] = [
    "RETOUR",
    "REJET",
    "IMPAYE",
    "RETURNED",
    "UNPAID",
    "REVERSAL",
    "RUECKLAST",
    "RCKLAST",
    "STORN",
];
/// How long a transfer may take to be booked.
const BOOKING_DAYS: i64 = 3;
/// The fewest characters of a reference that counts. A shorter one occurs in many labels by chance.
const REFERENCE_MIN: usize = 6;

/// What a payment has in common with a bill besides the amount, the best first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Evidence {
    /// The person named this payment.
    Person,
    /// It quotes the bill's number.
    Reference,
    /// It went to the bill's bank account.
    Account,
    /// It went to the bill's company.
    Company,
    /// Only the amount and the time fit.
    Nothing,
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
    /// A certain payment to the bill's company, of an amount that no document states.
    fn by_company(transaction: &'d Transaction) -> Self {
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
    /// The refunds and final payments that would count if their statement were accepted.
    withheld: Vec<&'d Transaction>,
}

impl<'d> Ledger<'d> {
    /// What is still owed. It is negative if money is due back.
    pub fn remaining(&self, debt: &Debt) -> Option<Decimal> {
        let owed = debt.owed? + self.change_by_reminders(debt);
        Some(owed - debt.marked_paid.unwrap_or_default() - self.paid_until(Date::MAX, 0))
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
    fn add_unless_collected(&mut self, settlement: Settlement<'d>, counted: Decimal) {
        if settlement.transaction.collected_from.is_some() {
            self.withheld.push(settlement.transaction);
        } else {
            self.payments.push((settlement, counted));
        }
    }

    /// Whether nothing is left to pay, or the amount is unknown.
    fn is_covered(&self, debt: &Debt) -> bool {
        self.remaining(debt)
            .is_none_or(|left| left <= Decimal::ZERO)
    }

    /// Adds a certain payment, of which `unallocated` is not used by other debts. `is_shared` means
    /// that it also quotes the number of another debt.
    ///
    /// Returns how much of the payment this uses, or `None` if it does not count for this debt.
    fn allocate(
        &mut self,
        debt: &Debt,
        settlement: Settlement<'d>,
        unallocated: Decimal,
        is_shared: bool,
    ) -> Option<Decimal> {
        let bill = &debt.bill;
        let is_untouched = unallocated == settlement.transaction.amount;
        let amount = settlement
            .transaction
            .amount_in_currency_of(bill)
            .unwrap_or(unallocated);
        let remaining = self.remaining(debt).unwrap_or_default();
        let prepaid = bill
            .amount
            .zip(bill.payable)
            .map(|(total, payable)| total - payable)
            .unwrap_or_default();
        let is_discounted = |(until, discount): &(Date, Decimal)| {
            amount == remaining - discount
                && days_between(*until, settlement.transaction.day) <= BOOKING_DAYS
        };

        let (used, counted) = match () {
            () if self
                .payments
                .iter()
                .any(|(known, _)| known.transaction.record == settlement.transaction.record) =>
            {
                return None;
            }
            () if settlement.is_full_amount
                && (!is_untouched
                    || self.payments.iter().any(|(_, counted)| !counted.is_zero())) =>
            {
                return None;
            }
            () if settlement.is_full_amount
                && debt.marked_paid.is_some()
                && (!self.payments.is_empty() && settlement.evidence != Evidence::Person) =>
            {
                return None;
            }
            () if settlement.evidence == Evidence::Person
                || debt.marked_paid.is_some()
                    && (settlement.is_full_amount && amount != remaining
                        || remaining <= Decimal::ZERO) =>
            {
                (unallocated, Decimal::ZERO)
            }
            () if bill.discounts.iter().any(is_discounted) => (unallocated, remaining),
            () if settlement.is_full_amount => (unallocated, amount),
            () if amount == prepaid
                || Some(settlement.transaction.day) < debt.first_day && amount < prepaid =>
            {
                (unallocated, Decimal::ZERO)
            }
            () if debt.first_day.is_some_and(|since| {
                days_between(settlement.transaction.day, since) > EARLY_DAYS
            }) =>
            {
                return None;
            }
            () if remaining > Decimal::ZERO && (is_shared || !is_untouched) => {
                (unallocated.min(remaining), unallocated.min(remaining))
            }
            // Paying twice needs a number that is certain, since a guessed one may be the
            // customer's.
            () if remaining > Decimal::ZERO
                || is_untouched && !is_shared && !bill.is_guessed("reference") =>
            {
                (unallocated, amount)
            }
            () => return None,
        };
        self.payments.push((settlement, counted));
        Some(used)
    }
}

/// How a bill's claim to a payment ranks, the best first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ClaimPriority {
    Trusted,
    Unknown,
    /// Another sender wrote under this company's name before.
    Rival,
}

/// Allocates payments and refunds to debts. `priorities` and the result are in the order of
/// `debts`.
///
/// The certain payments come first, then returned payments, then payments of exactly what is left,
/// then those of bills without an amount, and last the guesses.
pub fn match_payments<'d>(
    debts: &[Debt],
    priorities: &[ClaimPriority],
    history: &'d PaymentHistory,
    confirmations: &Confirmations,
) -> Vec<Ledger<'d>> {
    let candidates = TransactionIndex::new(debts, history);
    let first_arrivals = debts
        .iter()
        .filter_map(|debt| Some((debt.bill.issuer(), debt.documents[0].received?)))
        .into_grouping_map()
        .min();
    let is_denied = |debt: &Debt, debit: &Transaction| {
        debt.documents.iter().any(|document| {
            confirmations
                .not_paid_by
                .contains(&(document.id.clone(), debit.record.clone()))
        })
    };
    let mut claims = Vec::new();

    for (index, (debt, priority)) in debts.iter().zip(priorities).enumerate() {
        if debt.bill.is_scam() {
            continue;
        }

        let received = debt.documents[0].received;
        for (mut settlement, distance) in candidates.find_claims(debt) {
            let is_automatic = settlement.evidence != Evidence::Person;
            let is_collected = settlement.transaction.collected_from.is_some();
            settlement.is_guess |=
                is_automatic && (is_collected || *priority == ClaimPriority::Rival);
            settlement.is_guess = settlement.is_guess
                && !is_confirmed_part(debt, settlement.transaction, confirmations);
            // A copy chooses its due day but not when it arrives, so the distance decides only
            // within one issuer.
            let arrival = match settlement.evidence {
                Evidence::Reference => received,
                Evidence::Nothing => None,
                _ => first_arrivals.get(&debt.bill.issuer()).copied(),
            };
            let arrival = arrival.unwrap_or(jiff::Timestamp::MAX);
            let rank = (
                is_automatic,
                settlement.is_guess,
                *priority,
                settlement.evidence,
                !settlement.is_full_amount,
                arrival,
                distance,
                received,
            );

            if !is_automatic || !is_denied(debt, settlement.transaction) {
                claims.push(((rank, settlement.transaction.day, index), settlement));
            }
        }
    }

    claims.sort_by_key(|(rank, _)| *rank);
    let (mut guesses, certain): (Vec<_>, Vec<_>) = claims
        .into_iter()
        .map(|((.., index), settlement)| (index, settlement))
        .partition(|(_, settlement)| settlement.is_guess);

    let mut accounts = vec![Ledger::default(); debts.len()];
    let mut used = HashMap::<&str, Decimal>::new();
    let mut claimed_by = HashMap::<&str, &Document>::new();
    for (index, settlement) in certain {
        let unallocated = settlement.transaction.amount
            - used
                .get(settlement.transaction.record.as_str())
                .copied()
                .unwrap_or_default();
        let own_references =
            Vec::from_iter(debts[index].references().map(|(reference, _)| reference));
        let is_shared = settlement
            .transaction
            .quoted_numbers
            .iter()
            .any(|quoted| !own_references.contains(quoted));
        if unallocated > Decimal::ZERO
            && let Some(allocated) =
                accounts[index].allocate(&debts[index], settlement, unallocated, is_shared)
        {
            *used.entry(&settlement.transaction.record).or_default() += allocated;
            claimed_by.insert(&settlement.transaction.record, &debts[index].bill);
        } else if settlement.evidence == Evidence::Reference && settlement.is_full_amount {
            guesses.push((
                index,
                Settlement {
                    is_guess: true,
                    ..settlement
                },
            ));
        }
    }

    for (debt, account) in debts.iter().zip(&mut accounts) {
        for (settlement, counted) in account
            .payments
            .clone()
            .into_iter()
            .filter(|(_, counted)| !counted.is_zero())
        {
            let is_return = |refund: &&Transaction| {
                refund.day >= settlement.transaction.day
                    && RETURN_KEYWORDS
                        .iter()
                        .any(|word| refund.label.contains(word))
            };
            let mut returns = candidates
                .find_remainder_payments(debt, -settlement.transaction.amount)
                .filter(is_return)
                .filter(|refund| !is_denied(debt, refund));
            if let Some(debit) = returns.find(|refund| !used.contains_key(refund.record.as_str())) {
                used.insert(&debit.record, debit.amount);
                let returned = Settlement {
                    transaction: debit,
                    is_full_amount: false,
                    ..settlement
                };
                account.add_unless_collected(returned, -counted);
            }
        }
    }

    for index in (0..debts.len())
        .filter(|index| priorities[*index] != ClaimPriority::Rival && !debts[*index].bill.is_scam())
        .sorted_by_key(|index| priorities[*index])
    {
        let debt = &debts[index];
        let account = &mut accounts[index];
        let is_partly_paid = debt.marked_paid.is_some() || !account.payments.is_empty();
        let Some(left) = account
            .remaining(debt)
            .filter(|left| *left < Decimal::ZERO || *left > Decimal::ZERO && is_partly_paid)
        else {
            continue;
        };

        let mut remainders = candidates
            .find_remainder_payments(debt, left)
            .filter(|debit| !is_denied(debt, debit));
        if let Some(debit) = remainders.find(|debit| !used.contains_key(debit.record.as_str())) {
            used.insert(&debit.record, debit.amount);
            account.add_unless_collected(Settlement::by_company(debit), left);
        }
    }

    // Nothing else could ever settle a mail that only says that a bill is ready.
    let without_amount = (0..debts.len()).filter(|index| {
        let debt = &debts[*index];
        debt.owed.is_none()
            && debt.marked_paid.is_none()
            && debt.bill.category == BILL
            && priorities[*index] == ClaimPriority::Trusted
    });
    for index in without_amount.sorted_by_key(|index| Reverse(debts[*index].first_day)) {
        let debt = &debts[index];
        let first = candidates
            .find_following_payments(debt)
            .filter(|debit| !is_denied(debt, debit) && !used.contains_key(debit.record.as_str()))
            .min_by_key(|debit| debit.day);
        if let Some(debit) = first {
            used.insert(&debit.record, debit.amount);
            accounts[index].add_unless_collected(Settlement::by_company(debit), debit.amount);
        }
    }

    for (index, settlement) in guesses {
        let account = &mut accounts[index];
        let bill = &debts[index].bill;
        // The bill that took a payment may be a stranger's copy that came first.
        let may_be_copied = |claimant: &&Document| {
            settlement.evidence == Evidence::Reference
                && claimant.issuer() != bill.issuer()
                && claimant.account_list == bill.account_list
        };
        let is_free = !used.contains_key(settlement.transaction.record.as_str())
            || claimed_by
                .get(settlement.transaction.record.as_str())
                .is_some_and(may_be_copied);
        let is_open = account.guess.is_none()
            && !account.is_covered(&debts[index])
            && (account.payments.is_empty() || !settlement.is_full_amount);
        if is_open && is_free {
            used.insert(
                &settlement.transaction.record,
                settlement.transaction.amount,
            );
            account.guess = Some(settlement);
        }
    }

    accounts.iter_mut().for_each(|account| {
        account
            .payments
            .sort_by_key(|(settlement, _)| settlement.transaction.day)
    });
    accounts
}

/// Whether the person said that this payment, which was offered to them, paid a part of the debt.
fn is_confirmed_part(debt: &Debt, payment: &Transaction, confirmations: &Confirmations) -> bool {
    debt.documents.iter().any(|document| {
        let entry = Confirmations::part_payment(&document.id, &payment.record);
        confirmations.confirmed.contains(&entry)
    })
}

/// The payments, arranged so that each debt looks only at those that may be its own.
struct TransactionIndex<'d> {
    history: &'d PaymentHistory,
    by_amount: HashMap<Decimal, Vec<&'d Transaction>>,
    by_record: HashMap<&'d str, &'d Transaction>,
    by_quote: HashMap<&'d str, Vec<&'d Transaction>>,
    by_company: HashMap<&'d str, Vec<&'d Transaction>>,
    /// The numbers that an issuer has on several debts, such as a customer number. Each is paired
    /// with its issuer.
    repeated_numbers: HashSet<(String, String)>,
    /// The amounts that a company asks for in several debts, each paired with the company's id.
    repeated_amounts: HashSet<(String, Option<Decimal>)>,
}

impl<'d> TransactionIndex<'d> {
    fn new(debts: &[Debt], history: &'d PaymentHistory) -> Self {
        let transactions = || history.transactions.iter();
        let amounts = |debit: &'d Transaction| {
            [debit.amount]
                .into_iter()
                .chain(debit.original_amount.as_ref().map(|(amount, _)| *amount))
                .dedup()
        };
        let numbers = |debt: &Debt| {
            Vec::from_iter(
                debt.references()
                    .map(|(number, _)| (debt.bill.issuer(), number))
                    .unique(),
            )
        };

        Self {
            history,
            by_amount: transactions()
                .flat_map(|debit| amounts(debit).map(move |amount| (amount, debit)))
                .into_group_map(),
            by_record: transactions()
                .map(|debit| (debit.record.as_str(), debit))
                .collect(),
            by_quote: transactions()
                .flat_map(|debit| {
                    debit
                        .quoted_numbers
                        .iter()
                        .map(move |quote| (quote.as_str(), debit))
                })
                .into_group_map(),
            by_company: transactions().into_group_map_by(|debit| debit.company_id.as_str()),
            repeated_numbers: debts.iter().flat_map(numbers).duplicates().collect(),
            repeated_amounts: debts.iter().map(company_and_amount).duplicates().collect(),
        }
    }

    /// The payments that may be a debt's, each with the days by which it misses the time to pay.
    fn find_claims(&self, debt: &Debt) -> Vec<(Settlement<'d>, i64)> {
        let bill = &debt.bill;
        let named = debt
            .documents
            .iter()
            .filter_map(|document| self.by_record.get(document.paid_by.as_str()).copied());
        let claim_by_person = |debit| {
            (
                Settlement {
                    transaction: debit,
                    evidence: Evidence::Person,
                    is_guess: false,
                    is_full_amount: false,
                },
                0,
            )
        };
        let mut claims = named.map(claim_by_person).collect_vec();
        let is_new_company = !self.history.companies.contains_key(&bill.company_id);
        let late_days_max = if self.repeated_amounts.contains(&company_and_amount(debt)) {
            LATE_DAYS
        } else {
            LATE_UNIQUE_DAYS
        };

        if claims.is_empty() {
            for amount in debt.settling_amounts() {
                let same_amount = self.by_amount.get(&amount).map_or(&[][..], Vec::as_slice);
                let reference = debt
                    .references()
                    .map(|(reference, _)| reference)
                    .find(|number| identifies_one_payment(number, same_amount));
                let fitting = same_amount
                    .iter()
                    .filter(|debit| debit.amount_in_currency_of(bill) == Some(amount));
                claims.extend(fitting.filter_map(|debit| {
                    let reference = reference.as_deref();
                    match_full_payment(debt, reference, debit, is_new_company, late_days_max)
                }));
            }
        }

        if bill.category == BILL {
            for (reference, is_certain) in debt.references().unique() {
                let Some(quoting) = self.by_quote.get(reference.as_str()) else {
                    continue;
                };
                if self
                    .repeated_numbers
                    .contains(&(bill.issuer(), reference.clone()))
                {
                    continue;
                }

                for debit in quoting
                    .iter()
                    .copied()
                    .filter(|debit| debit.amount > Decimal::ZERO)
                {
                    let is_to_issuer =
                        debit.went_to_account_of(bill) || debit.is_to_company_of(bill);
                    let is_guess = debit.went_elsewhere(bill)
                        || debit.amount_in_currency_of(bill).is_none()
                        || !is_certain && !debit.is_transfer;
                    let is_near = debt
                        .first_day
                        .is_none_or(|since| days_between(debit.day, since) <= EARLY_DAYS);
                    if is_to_issuer && !is_guess
                        || is_near && (is_to_issuer || reference.len() >= REFERENCE_MIN)
                    {
                        claims.push((
                            Settlement {
                                transaction: debit,
                                evidence: Evidence::Reference,
                                is_guess,
                                is_full_amount: false,
                            },
                            0,
                        ));
                    }
                }
            }
        }

        // Without the amount before the bank converted it, a payment in another currency can only
        // be offered.
        if !bill.company_id.is_empty()
            && bill.owed().is_some()
            && let Some(of_company) = self.by_company.get(bill.company_id.as_str())
        {
            let converted = of_company.iter().filter(|debit| {
                debit.amount > Decimal::ZERO && debit.amount_in_currency_of(bill).is_none()
            });
            let converted = converted
                .filter_map(|debit| match_full_payment(debt, None, debit, false, LATE_DAYS))
                .filter(|(_, distance)| *distance <= NEAR_DAYS);
            claims.extend(converted.map(|(settlement, distance)| {
                (
                    Settlement {
                        is_guess: true,
                        ..settlement
                    },
                    distance,
                )
            }));
        }
        claims
    }

    /// Finds the payments to the debt's company that were made in the time to pay it.
    fn find_following_payments(&self, debt: &Debt) -> impl Iterator<Item = &'d Transaction> {
        let bill = &debt.bill;
        let payments = self.by_company.get(bill.company_id.as_str());
        let payments = payments.into_iter().flatten().copied();
        payments.filter(move |debit| {
            let is_in_time = debt.first_day.is_some_and(|first| {
                debit.day >= first
                    && days_between(bill.due.unwrap_or(first), debit.day) <= LATE_DAYS
            });
            is_in_time && debit.amount > Decimal::ZERO && debit.is_to_company_of(bill)
        })
    }

    /// Finds the payments to the debt's company, or refunds from it, of exactly the amount that is
    /// left.
    fn find_remainder_payments(
        &self,
        debt: &Debt,
        left: Decimal,
    ) -> impl Iterator<Item = &'d Transaction> {
        let bill = &debt.bill;
        let last = debt.last_day().max(bill.due);
        self.by_amount
            .get(&left)
            .into_iter()
            .flatten()
            .copied()
            .filter(move |debit| {
                let quotes_reference = debt
                    .references()
                    .any(|(reference, _)| debit.quoted_numbers.contains(&reference));
                let is_in_time = debt.first_day.zip(last).is_some_and(|(first, last)| {
                    days_between(debit.day, first) <= EARLY_DAYS
                        && (quotes_reference || days_between(last, debit.day) <= LATE_DAYS)
                });
                is_in_time
                    && debit.amount_in_currency_of(bill) == Some(left)
                    && (quotes_reference && left < Decimal::ZERO
                        || debit.went_to_account_of(bill)
                        || debit.is_to_company_of(bill))
            })
    }
}

fn company_and_amount(debt: &Debt) -> (String, Option<Decimal>) {
    (debt.bill.company_id.clone(), debt.owed)
}

/// Whether a bill's number singles out one payment. A customer number stands in the label of every
/// month.
fn identifies_one_payment(reference: &str, same_amount: &[&Transaction]) -> bool {
    reference.len() >= REFERENCE_MIN
        && same_amount
            .iter()
            .filter(|debit| debit.label.contains(reference))
            .count()
            == 1
}

/// Checks whether a payment of a debt's amount may have settled it. If so, it returns the evidence,
/// and by how many days the payment misses the time to pay.
///
/// `is_new_company` means that the person has paid no company of its name, so the bank may know it
/// by another. A payment that is more than `late_days_max` late needs to quote the bill's number.
fn match_full_payment<'d>(
    debt: &Debt,
    reference: Option<&str>,
    debit: &'d Transaction,
    is_new_company: bool,
    late_days_max: i64,
) -> Option<(Settlement<'d>, i64)> {
    let bill = &debt.bill;
    let first = debt.first_day?;
    let last = debt.last_day().max(bill.due).unwrap_or(first);
    let early_days_max = if bill.origin == DocumentOrigin::Typed {
        EARLY_TYPED_DAYS
    } else {
        EARLY_DAYS
    };
    let days_early = days_between(debit.day, first);
    let days_late = days_between(last, debit.day);
    let may_be_alias = || {
        is_new_company && days_late.abs() <= NEAR_DAYS
            || bill.lookalike_company_ids().contains(&debit.company_id)
    };

    let evidence = match () {
        () if days_early > early_days_max => return None,
        () if reference.is_some_and(|reference| debit.label.contains(reference)) => {
            Evidence::Reference
        }
        () if days_late > late_days_max => return None,
        () if debit.went_to_account_of(bill) => Evidence::Account,
        () if debit.is_to_company_of(bill) => Evidence::Company,
        () if days_late > LATE_GUESS_DAYS || debit.is_card_payment => return None,
        () if debit.is_to_other_company_than(bill) && !may_be_alias() => return None,
        () => Evidence::Nothing,
    };

    // A payment from before the bill may be that of the month before, but a card is charged at the
    // purchase.
    let is_purchase = debit.is_card_payment && days_early <= EARLY_DAYS;
    let is_guess = evidence == Evidence::Nothing
        || debit.went_elsewhere(bill)
        || days_early > 0 && evidence != Evidence::Reference && !is_purchase;
    Some((
        Settlement {
            transaction: debit,
            evidence,
            is_guess,
            is_full_amount: true,
        },
        days_early.max(days_late).max(0),
    ))
}
