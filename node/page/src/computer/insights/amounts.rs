//! Formats the amounts of money that the control API gives as text.

use allod_messages::insights::figures::number;
use maud::{Markup, Render};
use rust_decimal::Decimal;

use crate::framework::parts::*;

pub fn money(amount: &str, currency: &str) -> String {
    locale().money(number(amount), currency)
}

/// Lists amounts with their currencies. If all are negative, it leaves out their signs and returns `true`.
pub fn unsigned_list<'a>(all: impl Iterator<Item = (&'a String, &'a String)> + Clone) -> (Markup, bool) {
    let is_negative = all.clone().all(|(amount, _)| number(amount) < Decimal::ZERO);
    let sign = if is_negative { Decimal::NEGATIVE_ONE } else { Decimal::ONE };
    let amounts: Vec<_> =
        all.map(|(amount, currency)| locale().money(sign * number(amount), currency).render()).collect();
    (all_of(&amounts), is_negative)
}
