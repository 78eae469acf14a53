//! Distinguishes refunds from income, and gives each refund the company and the category of its purchase.
//!
//! A category that the person gave to the refund itself stays.

use std::collections::BTreeMap;

use rust_decimal::Decimal;

use super::{
    days_between,
    label::{self, Means},
    movement::{Movement, Role},
};

/// A credit that is labelled as a refund may come this many days after the purchase, as a yearly bill's balance does.
const NAMED_WITHIN: i64 = 400;
/// Any other credit counts as a refund only within this many days of the purchase.
const UNNAMED_WITHIN: i64 = 120;
/// A credit is compared with this many recent purchases of each payee, and with `ALIKE_MAX` longer payee names.
const COMPARED_MAX: usize = 400;
const ALIKE_MAX: usize = 16;

/// Marks the refunds among movements that are sorted by day, with each day's debits first.
pub(super) fn settle(all: &mut [Movement]) {
    // These hold the purchases by payee, and the amount of each that has not been refunded.
    let mut purchases: BTreeMap<String, Vec<usize>> = BTreeMap::new();
    let mut left: Vec<Decimal> = all.iter().map(|one| one.payment.amount).collect();
    for at in 0..all.len() {
        let one = &all[at];
        let Some(payee) = &one.payment.payee else { continue };
        if one.role == Role::Spent {
            purchases.entry(payee.key.clone()).or_default().push(at);
        }
        if one.role != Role::Income || one.label.is_income {
            continue;
        }
        let within = if one.label.is_refund { NAMED_WITHIN } else { UNNAMED_WITHIN };
        let mut earlier: Vec<usize> = alike(&purchases, &payee.key)
            .flat_map(|places| places.iter().rev().take(COMPARED_MAX).copied())
            .filter(|place| days_between(all[*place].payment.day, one.payment.day) <= within)
            .filter(|place| all[*place].has_currency_of(one) && !left[*place].is_zero())
            // A company's rows can't reduce the purchases from another company.
            .filter(|place| one.company.as_ref().is_none_or(|company| all[*place].is_from(company)))
            .collect();
        let amount = one.payment.amount;
        earlier.sort_by_key(|place| (left[*place] != amount, left[*place] < amount, std::cmp::Reverse(*place)));
        let is_transfer = one.label.means == Means::Transfer;
        let is_store = |best: usize| all[best].payment.category == "shopping" && !label::is_marketplace(&payee.key);
        let fits = |best: &usize| match one.label.is_refund {
            true => !is_transfer || earlier.iter().map(|place| left[*place]).sum::<Decimal>() >= amount,
            // A shop may also be an employer, or pay for what one sold there.
            false => left[*best] == amount || (left[*best] > amount && (!is_transfer || is_store(*best))),
        };
        let Some(best) = earlier.first().copied().filter(fits) else {
            // The purchase may predate the files. Only a shop's labelled refund counts then, since insurers refund too.
            let is_shop = one.label.means == Means::Card || (!is_transfer && is_bought(one.payment.category));
            if one.label.is_refund && is_shop && one.company.is_none() {
                all[at].role = Role::Refund;
            }
            continue;
        };
        let mut rest = amount;
        for place in earlier {
            let taken = rest.min(left[place]);
            (rest, left[place]) = (rest - taken, left[place] - taken);
        }
        let decisive = &all[if one.has_own_category { at } else { best }].payment;
        let (payee, category, is_guessed) = (all[best].payment.payee.clone(), decisive.category, decisive.is_guessed);
        all[at].payment.is_guessed = is_guessed;
        let currency = all[best].payment.currency.clone();
        let refund = &mut all[at];
        (refund.role, refund.payment.payee, refund.payment.category) = (Role::Refund, payee, category);
        if refund.payment.currency.is_empty() {
            refund.payment.currency = currency;
        }
    }
}

fn is_bought(category: &str) -> bool {
    !matches!(category, "other" | "transfers" | "taxes" | "insurance" | "health" | "cash")
}

/// Returns the purchases from a payee and from those whose names begin alike, since a refund may omit or add the town.
fn alike<'p>(purchases: &'p BTreeMap<String, Vec<usize>>, key: &str) -> impl Iterator<Item = &'p Vec<usize>> {
    let shorter = key.match_indices(' ').map(|(end, _)| &key[..end]).chain([key]).filter_map(|key| purchases.get(key));
    // '!' is the character after the space.
    let longer = purchases.range(format!("{key} ")..format!("{key}!")).map(|(_, places)| places).take(ALIKE_MAX);
    shorter.chain(longer).collect::<Vec<_>>().into_iter()
}
