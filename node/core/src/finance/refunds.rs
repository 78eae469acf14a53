//! Distinguishes refunds from income, and gives each refund the company and the category of its
//! purchase.
//!
//! What the person said about the credit itself stays: that it is income, or a refund of some
//! category.

use std::collections::BTreeMap;

use allod_formats::payee::{
    category::{OTHER, TRANSFERS},
    means::Means,
};
use rust_decimal::Decimal;

use super::{
    INCOME, INSURANCE, SHOPPING, days_between, label,
    movement::{Ledger, Movement, Role},
};

/// A person's credit that is labelled as a refund may come this many days after the payment. A
/// company's has no limit, and neither has a credit to a card.
const NAMED_WITHIN: i64 = 400;
/// Any other credit counts as a refund only within this many days of the purchase.
const UNNAMED_WITHIN: i64 = 120;
/// A credit is compared with this many recent purchases of each payee, and with `ALIKE_MAX` longer
/// payee names.
const COMPARED_MAX: usize = 400;
const ALIKE_MAX: usize = 16;
/// On a card's statement, at most one debit in this many looks like a transfer or a direct debit.
const STRAY_ONE_IN: usize = 20;

/// Marks the refunds among movements that are sorted by day, with each day's debits first.
pub(super) fn settle(all: &mut [Movement], ledgers: &[Ledger]) {
    let is_cards = card_ledgers(all, ledgers);
    // These hold the purchases by payee, and the amount of each that has not been refunded.
    let mut purchases: BTreeMap<String, Vec<usize>> = BTreeMap::new();
    let mut left: Vec<Decimal> = all.iter().map(|one| one.payment.amount).collect();
    for at in 0..all.len() {
        if all[at].is_said_refund {
            all[at].role = Role::Refund;
        }

        let one = &all[at];
        let Some(payee) = &one.payment.payee else {
            continue;
        };
        if one.role == Role::Spent {
            purchases.entry(payee.key.clone()).or_default().push(at);
        }

        let is_open =
            one.role == Role::Income && !one.label.is_income && one.payment.category != INCOME;
        if !is_open && !one.is_said_refund {
            continue;
        }

        let is_transfer = one.label.means == Means::Transfer;
        // Little but a refund comes back to a card, though a marketplace may pay a seller there.
        let is_to_card = (one.label.means == Means::Card || (is_cards[one.ledger] && !is_transfer))
            && one.company.is_none()
            && (one.label.is_refund || !label::is_marketplace(&payee.key));
        let is_sure = is_to_card || one.is_said_refund;
        let within = match one.label.is_refund {
            is_named if is_sure || (is_named && payee.is_company()) => i64::MAX,
            true => NAMED_WITHIN,
            false => UNNAMED_WITHIN,
        };

        let mut earlier: Vec<usize> = alike(&purchases, &payee.key)
            .flat_map(|places| places.iter().rev().take(COMPARED_MAX).copied())
            .filter(|place| days_between(all[*place].payment.day, one.payment.day) <= within)
            .filter(|place| {
                all[*place].has_currency_of(one) && (is_sure || !left[*place].is_zero())
            })
            // A company's rows can't reduce the purchases from another company.
            .filter(|place| {
                one.company
                    .as_ref()
                    .is_none_or(|company| all[*place].is_from(company))
            })
            .collect();
        let amount = one.payment.amount;

        earlier.sort_by_key(|place| {
            (
                left[*place] != amount,
                left[*place] < amount,
                std::cmp::Reverse(*place),
            )
        });
        let is_store = |best: usize| {
            all[best].payment.category == SHOPPING && !label::is_marketplace(&payee.key)
        };

        let fits = |best: &usize| match one.label.is_refund {
            _ if is_sure => true,
            // An insurer calls it a refund when it pays a claim.
            true if is_transfer && all[*best].payment.category == INSURANCE => {
                left[*best] == amount
            }
            true => {
                !is_transfer || earlier.iter().map(|place| left[*place]).sum::<Decimal>() >= amount
            }
            // A shop may also be an employer, or pay for what one sold there.
            false => {
                left[*best] == amount || (left[*best] > amount && (!is_transfer || is_store(*best)))
            }
        };

        let Some(best) = earlier.first().copied().filter(fits) else {
            // The purchase may predate the files. Only a shop's refund counts then, since insurers
            // refund too.
            let is_shop = !is_transfer && is_bought(one.payment.category);
            let is_refund = if one.label.is_refund {
                is_to_card || is_shop
            } else {
                is_to_card && is_shop && payee.is_company()
            };
            if is_refund && one.company.is_none() {
                all[at].role = Role::Refund;
            }
            continue;
        };

        let mut rest = amount;
        for place in earlier {
            let taken = rest.min(left[place]);
            rest -= taken;
            left[place] = left[place] - taken;
        }

        let decisive = &all[if one.has_own_category { at } else { best }].payment;
        let payee = all[best].payment.payee.clone();
        let category = decisive.category;
        let is_guessed = decisive.is_guessed;
        all[at].payment.is_guessed = is_guessed;
        let currency = all[best].payment.currency.clone();
        let refund = &mut all[at];
        refund.role = Role::Refund;
        refund.payment.payee = payee;
        refund.payment.category = category;
        if refund.payment.currency.is_empty() {
            refund.payment.currency = currency;
        }
    }
}

/// Whether each ledger is a card's statement: a repayment arrives there or its name says so, and it
/// pays no bills.
fn card_ledgers(all: &[Movement], ledgers: &[Ledger]) -> Vec<bool> {
    let mut seen = vec![(false, 0, 0); ledgers.len()];
    for one in all {
        let (is_repaid, debits, bills) = &mut seen[one.ledger];
        *is_repaid |= one.is_credit && one.role == Role::Repayment;
        *debits += usize::from(!one.is_credit);
        *bills += usize::from(
            !one.is_credit && matches!(one.label.means, Means::Transfer | Means::DirectDebit),
        );
    }

    let is_card = |((is_repaid, debits, bills), ledger): ((bool, usize, usize), &Ledger)| {
        bills * STRAY_ONE_IN <= debits
            && (is_repaid || ledger.names.iter().any(|name| label::is_card_account(name)))
    };
    seen.into_iter().zip(ledgers).map(is_card).collect()
}

fn is_bought(category: &str) -> bool {
    !matches!(
        category,
        OTHER | TRANSFERS | "taxes" | INSURANCE | "health" | "cash" | "bank" | "loans"
    )
}

/// Returns the purchases from a payee and from those whose names begin alike, since a refund may
/// omit or add the town.
fn alike<'p>(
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
        .map(|(_, places)| places)
        .take(ALIKE_MAX);
    shorter.chain(longer)
}
