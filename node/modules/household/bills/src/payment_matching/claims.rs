//! Finds the payments that may belong to a debt, each with its evidence.

use std::collections::{HashMap, HashSet};

use allod_text::time_text::days_between;
use itertools::Itertools;
use rust_decimal::Decimal;

use super::ledger::{EARLY_DAYS, Evidence, Settlement};
use crate::{
    debts::Debt,
    document::{BILL, Confirmations, DocumentOrigin},
    instalments::Plan,
    transaction::{PaymentHistory, Transaction},
};

/// A bill on paper may have been paid this long before the person typed it.
const EARLY_TYPED_DAYS: i64 = 45;
/// How long after its due day, or after its date if it has none, a payment to its company may
/// settle a bill.
const LATE_DAYS: i64 = 60;
/// How long such a payment is offered, if no other bill of that company has its amount.
const LATE_UNIQUE_DAYS: i64 = 365;
/// The same for a payment of which only the amount fits.
const LATE_GUESS_DAYS: i64 = 15;
/// A payment to a payee of another name is offered for a new company's bill if it lies this close
/// to the due day.
const NEAR_DAYS: i64 = 7;
/// The fewest characters of a reference that counts. A shorter one occurs in many labels by chance.
pub(super) const REFERENCE_MIN: usize = 6;

/// The payments, arranged so that each debt looks only at those that may be its own.
pub(super) struct TransactionIndex<'d> {
    history: &'d PaymentHistory,
    by_amount: HashMap<Decimal, Vec<&'d Transaction>>,
    by_record: HashMap<&'d str, &'d Transaction>,
    by_quote: HashMap<&'d str, Vec<&'d Transaction>>,
    by_company: HashMap<&'d str, Vec<&'d Transaction>>,
    /// The numbers that an issuer has on several debts, such as a customer number. Each is paired
    /// with its issuer.
    repeated_numbers: HashSet<(String, String)>,
    /// In how many debts each company, by its id, asks for each amount.
    debts_by_amount: HashMap<(String, Option<Decimal>), usize>,
}

impl<'d> TransactionIndex<'d> {
    pub(super) fn new(debts: &[Debt], history: &'d PaymentHistory) -> Self {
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
            debts_by_amount: debts.iter().map(company_and_amount).counts(),
        }
    }

    /// The payment with this `transaction` record.
    pub(super) fn find(&self, record: &str) -> Option<&'d Transaction> {
        self.by_record.get(record).copied()
    }

    /// The payments that the person named for a debt.
    pub(super) fn find_named(
        &self,
        debt: &Debt,
        confirmations: &Confirmations,
    ) -> Vec<Settlement<'d>> {
        let mut named = Vec::new();
        for document in &debt.documents {
            named.push((document.paid_by.clone(), Evidence::Person));
            let (key, _) = Confirmations::part_payment(&document.id, "");
            let parts = confirmations.confirmed_lists(&key);
            named.extend(parts.map(|record| (record.to_owned(), Evidence::Part)));
        }

        let settle = |(record, evidence): (String, Evidence)| {
            let is_denied = debt.documents.iter().any(|document| {
                let entry = (document.id.clone(), record.clone());
                evidence == Evidence::Part && confirmations.not_paid_by.contains(&entry)
            });
            let settlement = Settlement {
                evidence,
                ..Settlement::by_company(self.find(&record)?)
            };
            (!is_denied).then_some(settlement)
        };
        named.into_iter().filter_map(settle).collect()
    }

    /// The payments of a debt's amount to its company that quote a number which only it has.
    pub(super) fn find_second_payments(
        &self,
        debt: &Debt,
    ) -> impl Iterator<Item = &'d Transaction> {
        let bill = &debt.bill;
        let own = debt.references().map(|(number, _)| number).unique();
        own.filter(|number| !self.is_repeated(debt, number))
            .filter_map(|number| self.by_quote.get(number.as_str()))
            .flatten()
            .copied()
            .filter(move |debit| debit.went_to_account_of(bill) || debit.is_to_company_of(bill))
            .filter(move |debit| Some(debit.amount) == debt.owed && debit.collected_from.is_none())
    }

    /// Whether the debt's issuer has this number on another debt too.
    fn is_repeated(&self, debt: &Debt, number: &str) -> bool {
        let key = (debt.bill.issuer(), number.to_owned());
        self.repeated_numbers.contains(&key)
    }

    /// The payments that may be a debt's, each with the days by which it misses the time to pay.
    pub(super) fn find_claims(
        &self,
        debt: &Debt,
        confirmations: &Confirmations,
    ) -> Vec<(Settlement<'d>, i64)> {
        let bill = &debt.bill;
        let named = self.find_named(debt, confirmations);
        let is_explained = named.iter().any(|it| it.evidence == Evidence::Person);
        let mut claims = named.into_iter().map(|named| (named, 0)).collect_vec();
        let is_new_company = !self.history.companies.contains_key(&bill.company_id);
        let late_days_max = if self.debts_by_amount[&company_and_amount(debt)] > 1 {
            LATE_DAYS
        } else {
            LATE_UNIQUE_DAYS
        };

        if !is_explained {
            for amount in debt.settling_amounts() {
                let same_amount = self.by_amount.get(&amount).map_or(&[][..], Vec::as_slice);
                let reference = debt
                    .references()
                    .map(|(reference, _)| reference)
                    .filter(|number| !self.is_repeated(debt, number))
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
                if self.is_repeated(debt, &reference) {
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
                    // The bank may write her payee in a way that Allod takes for another company.
                    let may_be_to_issuer = is_to_issuer || debit.shares_word_with_issuer_of(bill);
                    let is_telling = is_to_issuer || reference.len() >= REFERENCE_MIN;
                    if is_to_issuer && !is_guess || is_near && (is_telling || may_be_to_issuer) {
                        claims.push((
                            Settlement {
                                transaction: debit,
                                evidence: Evidence::Reference,
                                is_guess: is_guess || !is_telling,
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

    /// The payments to the debt's company that count, without refunds.
    fn payments_to_company(&self, debt: &Debt) -> impl Iterator<Item = &'d Transaction> {
        let payments = self.by_company.get(debt.bill.company_id.as_str());
        let payments = payments.into_iter().flatten().copied();
        payments.filter(move |debit| {
            debit.amount > Decimal::ZERO
                && debit.collected_from.is_none()
                && debit.is_to_company_of(&debt.bill)
        })
    }

    pub(super) fn find_latest_payment(&self, debt: &Debt) -> Option<&'d Transaction> {
        self.payments_to_company(debt).max_by_key(|debit| debit.day)
    }

    /// Finds the instalments of a debt: those that it states, or else those that the payments to
    /// its company show. A payment that has the amount of a bill is no instalment.
    pub(super) fn find_plan(&self, debt: &Debt) -> Option<Plan> {
        if let Some(plan) = Plan::stated_by(debt) {
            return Some(plan);
        }

        let is_billed = |debit: &&Transaction| {
            let key = (debit.company_id.clone(), Some(debit.amount));
            self.debts_by_amount.contains_key(&key)
        };
        let near = self.payments_to_company(debt);
        let near = near.filter(|debit| Plan::may_show(debt, debit));
        let (billed, others): (Vec<_>, Vec<_>) = near.partition(is_billed);
        if billed.iter().any(|debit| Some(debit.amount) == debt.owed) {
            return None;
        }
        Plan::shown_by(debt, others)
    }

    /// The payments that may be instalments of a debt, each with its days from the nearest one.
    ///
    /// The bank may know a company by another name. So a payee that got the right amount on the
    /// right day is suggested, and counts if that happened twice and the sender `is_trusted`.
    pub(super) fn find_instalment_claims(
        &self,
        debt: &Debt,
        plan: &Plan,
        is_trusted: bool,
    ) -> Vec<(Settlement<'d>, i64)> {
        let bill = &debt.bill;
        let payments = plan
            .amounts()
            .filter_map(|amount| self.by_amount.get(&amount))
            .flatten()
            .copied()
            .filter(|debit| debit.amount_in_currency_of(bill) == Some(debit.amount))
            .filter(|debit| plan.is_in_time(debt, debit))
            .map(|debit| (debit, plan.days_from_nearest(debit.day)))
            .collect_vec();
        let punctual_by_payee = payments
            .iter()
            .filter(|(_, distance)| *distance <= NEAR_DAYS)
            .counts_by(|(debit, _)| debit.payee.as_str());
        let is_new_company = !self.history.companies.contains_key(&bill.company_id);

        let claim = |&(debit, distance): &(&'d Transaction, i64)| {
            let punctual_count = punctual_by_payee.get(debit.payee.as_str()).copied();
            let (evidence, is_guess) = if debit.went_to_account_of(bill) {
                (Evidence::Account, false)
            } else if debit.is_to_company_of(bill) {
                (Evidence::Company, debit.went_elsewhere(bill))
            } else if is_new_company && punctual_count.is_some() {
                let is_certain = is_trusted && punctual_count > Some(1) && !debit.is_card_payment;
                (Evidence::Nothing, !is_certain)
            } else {
                return None;
            };
            let settlement = Settlement {
                transaction: debit,
                evidence,
                is_guess,
                is_full_amount: false,
            };
            Some((settlement, distance))
        };
        payments.iter().filter_map(claim).collect()
    }

    /// Finds the payments to the debt's company that were made in the time to pay it.
    pub(super) fn find_following_payments(
        &self,
        debt: &Debt,
    ) -> impl Iterator<Item = &'d Transaction> {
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
    pub(super) fn find_remainder_payments(
        &self,
        debt: &Debt,
        left: Decimal,
    ) -> impl Iterator<Item = &'d Transaction> {
        let bill = &debt.bill;
        let last_instalment = bill.instalments.last().map(|(day, _)| *day);
        let last = debt.last_day().max(bill.due).max(last_instalment);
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
        || evidence != Evidence::Reference
            && (days_early > 0 && !is_purchase || days_late > LATE_DAYS);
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
