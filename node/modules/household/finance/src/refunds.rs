//! Distinguishes refunds from income, and gives each refund the company and the category of its
//! purchase.
//!
//! If the person marked a credit as income, or as a refund of some category, that stays.

use std::collections::BTreeMap;

use allod_api::Means;
use allod_text::time_text::days_between;
use rust_decimal::Decimal;

use super::{
    INCOME, INSURANCE, SHOPPING, label,
    movement::{Ledger, Movement, Role},
};
use crate::payee::{
    Payee,
    category::{OTHER, TRANSFERS},
};

/// A credit from a private person that is labelled as a refund may come this many days after the
/// payment. One from a company has no limit, and neither has a credit to a card.
const LABELLED_REFUND_MAX_DAYS: i64 = 400;
/// Any other credit counts as a refund only within this many days of the purchase.
const UNLABELLED_REFUND_MAX_DAYS: i64 = 120;
/// A credit is compared with this many recent purchases of each payee, and with `ALIKE_MAX` longer
/// payee names.
const COMPARED_MAX: usize = 400;
const ALIKE_MAX: usize = 16;
/// On a card's statement, at most one debit in this many looks like a transfer or a direct debit.
const STRAY_ONE_IN: usize = 20;

/// Marks the refunds among movements that are sorted by day, with each day's debits first.
pub(super) fn mark_refunds(movements: &mut [Movement], ledgers: &[Ledger]) {
    let is_card_ledger = detect_card_ledgers(movements, ledgers);
    let mut purchases = Purchases {
        by_payee: BTreeMap::new(),
        unrefunded: movements
            .iter()
            .map(|movement| movement.payment.amount)
            .collect(),
    };

    for index in 0..movements.len() {
        if movements[index].is_marked_refund {
            movements[index].role = Role::Refund;
        }

        let movement = &movements[index];
        let Some(payee) = &movement.payment.payee else {
            continue;
        };
        if movement.role == Role::Spent {
            purchases
                .by_payee
                .entry(payee.key.clone())
                .or_default()
                .push(index);
        }

        let may_be_refund = movement.role == Role::Income
            && !movement.label.is_income
            && movement.payment.category != INCOME;
        if !may_be_refund && !movement.is_marked_refund {
            continue;
        }

        let credit = Credit {
            movement,
            payee,
            is_on_card_statement: is_card_ledger[movement.ledger],
        };
        let candidates = purchases.find_candidates(&credit, movements);
        match candidates.first() {
            Some(&best) if purchases.is_refunded_by(&credit, &candidates, &movements[best]) => {
                purchases.deduct(movement.payment.amount, &candidates);
                link_to_purchase(movements, index, best);
            }
            _ if credit.is_refund_without_purchase() => movements[index].role = Role::Refund,
            _ => {}
        }
    }
}

/// A credit that may be a refund.
struct Credit<'m> {
    movement: &'m Movement,
    payee: &'m Payee,
    is_on_card_statement: bool,
}

impl Credit<'_> {
    fn is_transfer(&self) -> bool {
        self.movement.label.means == Means::Transfer
    }

    /// Whether the credit is a refund because it came back to a card, where little else arrives. A
    /// marketplace may pay a seller there, so its credit needs a label that says refund. A row that
    /// a company listed never qualifies.
    fn is_card_refund(&self) -> bool {
        let label = &self.movement.label;
        let is_to_card =
            label.means == Means::Card || (self.is_on_card_statement && !self.is_transfer());
        let may_be_sale = !label.is_refund && label::is_marketplace(&self.payee.key);
        is_to_card && self.movement.company.is_none() && !may_be_sale
    }

    /// Whether it is a refund whatever the amount of its purchase was.
    fn is_certain_refund(&self) -> bool {
        self.is_card_refund() || self.movement.is_marked_refund
    }

    /// The most days by which the purchase may precede this credit. The surer the refund is, the
    /// longer.
    fn delay_max_days(&self) -> i64 {
        let is_labelled = self.movement.label.is_refund;
        if self.is_certain_refund() || (is_labelled && self.payee.is_company()) {
            i64::MAX
        } else if is_labelled {
            LABELLED_REFUND_MAX_DAYS
        } else {
            UNLABELLED_REFUND_MAX_DAYS
        }
    }

    /// Whether the credit is a refund although no purchase matches it, as when the purchase
    /// predates the statements. It must come from a shop or go back to a card, since insurers call
    /// their payouts refunds too.
    fn is_refund_without_purchase(&self) -> bool {
        if self.movement.company.is_some() {
            return false;
        }

        let is_from_shop =
            !self.is_transfer() && is_purchase_category(self.movement.payment.category);
        if self.movement.label.is_refund {
            self.is_card_refund() || is_from_shop
        } else {
            self.is_card_refund() && is_from_shop && self.payee.is_company()
        }
    }
}

/// The purchases so far, as indexes into the movements.
struct Purchases {
    by_payee: BTreeMap<String, Vec<usize>>,
    /// The amount of each movement that has not been refunded.
    unrefunded: Vec<Decimal>,
}

impl Purchases {
    /// The purchases that a credit may refund. Those with exactly its amount come first, then
    /// larger ones, and within each group the latest.
    fn find_candidates(&self, credit: &Credit<'_>, movements: &[Movement]) -> Vec<usize> {
        let refund = credit.movement;
        let delay_max_days = credit.delay_max_days();
        let is_certain = credit.is_certain_refund();
        let latest = purchases_from_similar_payees(&self.by_payee, &credit.payee.key)
            .flat_map(|indexes| indexes.iter().rev().take(COMPARED_MAX).copied());

        let mut candidates = Vec::new();
        for index in latest {
            let purchase = &movements[index];
            // A company's rows can't reduce the purchases from another company.
            if days_between(purchase.payment.day, refund.payment.day) <= delay_max_days
                && purchase.has_currency_of(refund)
                && (is_certain || !self.unrefunded[index].is_zero())
                && refund
                    .company
                    .as_ref()
                    .is_none_or(|company| purchase.is_from(company))
            {
                candidates.push(index);
            }
        }

        let amount = refund.payment.amount;
        candidates.sort_by_key(|index| {
            let unrefunded = self.unrefunded[*index];
            (
                unrefunded != amount,
                unrefunded < amount,
                std::cmp::Reverse(*index),
            )
        });
        candidates
    }

    /// Whether a credit refunds `best`, which is the first of its `candidates`.
    fn is_refunded_by(&self, credit: &Credit<'_>, candidates: &[usize], best: &Movement) -> bool {
        if credit.is_certain_refund() {
            return true;
        }

        let amount = credit.movement.payment.amount;
        let unrefunded = self.unrefunded[candidates[0]];
        if !credit.movement.label.is_refund {
            // A shop may also be an employer, or pay for what one sold there.
            let is_store =
                best.payment.category == SHOPPING && !label::is_marketplace(&credit.payee.key);
            return unrefunded == amount
                || (unrefunded > amount && (!credit.is_transfer() || is_store));
        }

        if !credit.is_transfer() {
            true
        } else if best.payment.category == INSURANCE {
            // An insurer calls it a refund when it pays a claim.
            unrefunded == amount
        } else {
            let total: Decimal = candidates.iter().map(|index| self.unrefunded[*index]).sum();
            total >= amount
        }
    }

    /// Deducts a refund from these purchases, in their order.
    fn deduct(&mut self, mut amount: Decimal, purchases: &[usize]) {
        for index in purchases {
            let deducted = amount.min(self.unrefunded[*index]);
            amount -= deducted;
            self.unrefunded[*index] -= deducted;
        }
    }
}

/// Marks a credit as a refund, and gives it the payee of its purchase. It also gets the category,
/// unless the person chose one for it.
fn link_to_purchase(movements: &mut [Movement], refund: usize, purchase: usize) {
    let (earlier, rest) = movements.split_at_mut(refund);
    let purchase = &earlier[purchase].payment;
    let refund = &mut rest[0];

    refund.role = Role::Refund;
    refund.payment.payee.clone_from(&purchase.payee);
    if !refund.has_own_category {
        refund.payment.category = purchase.category;
        refund.payment.is_guessed = purchase.is_guessed;
    }
    if refund.payment.currency.is_empty() {
        refund.payment.currency.clone_from(&purchase.currency);
    }
}

/// What the movements of one ledger show about it.
#[derive(Clone, Default)]
struct LedgerCounts {
    receives_repayments: bool,
    debits: usize,
    /// The debits that are transfers or direct debits.
    bills: usize,
}

/// Whether each ledger is a card's statement: a repayment arrives there or its name says so, and it
/// pays no bills.
fn detect_card_ledgers(movements: &[Movement], ledgers: &[Ledger]) -> Vec<bool> {
    let mut all_counts = vec![LedgerCounts::default(); ledgers.len()];
    for movement in movements {
        let counts = &mut all_counts[movement.ledger];
        if movement.is_credit {
            counts.receives_repayments |= movement.role == Role::Repayment;
        } else {
            counts.debits += 1;
            if matches!(movement.label.means, Means::Transfer | Means::DirectDebit) {
                counts.bills += 1;
            }
        }
    }

    let is_card = |(counts, ledger): (LedgerCounts, &Ledger)| {
        counts.bills * STRAY_ONE_IN <= counts.debits
            && (counts.receives_repayments
                || ledger.names.iter().any(|name| label::is_card_account(name)))
    };
    all_counts.into_iter().zip(ledgers).map(is_card).collect()
}

/// Whether a category is one of goods or services that are bought and may be refunded.
fn is_purchase_category(category: &str) -> bool {
    !matches!(
        category,
        OTHER | TRANSFERS | "taxes" | INSURANCE | "health" | "cash" | "bank" | "loans"
    )
}

/// Returns the purchases from a payee and from those whose names begin alike, since a refund may
/// omit or add the town.
fn purchases_from_similar_payees<'p>(
    purchases: &'p BTreeMap<String, Vec<usize>>,
    key: &str,
) -> impl Iterator<Item = &'p Vec<usize>> {
    let shorter = key
        .match_indices(' ')
        .map(|(end, _)| &key[..end])
        .chain([key])
        .filter_map(|key| purchases.get(key));

    // '!' is the character after the space.
    let longer = purchases
        .range(format!("{key} ")..format!("{key}!"))
        .map(|(_, indexes)| indexes)
        .take(ALIKE_MAX);
    shorter.chain(longer)
}
