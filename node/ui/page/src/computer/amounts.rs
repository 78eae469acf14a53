//! Formats the amounts of money and the days that the control API gives as text.

use allod_messages::figures::{parse_day, parse_number};
use maud::Html;
use rust_decimal::Decimal;

use crate::framework::parts::*;

pub fn money(amount: &str, currency: &str) -> String {
    locale().money(parse_number(amount), currency)
}

/// Formats a day that the control API gives as text.
pub fn date(text: &str) -> String {
    locale().date_text(parse_day(text))
}

/// Whether that day is at most so many days ago.
pub fn is_within(text: &str, days: i64) -> bool {
    parse_day(text) >= locale().day_ahead(-days)
}

/// Lists amounts with their currencies. If all are negative, it leaves out their signs and returns
/// `true`.
pub fn unsigned_list<'a>(
    all: impl Iterator<Item = (&'a String, &'a String)> + Clone,
) -> (Html, bool) {
    let is_negative = all
        .clone()
        .all(|(amount, _)| parse_number(amount) < Decimal::ZERO);
    let sign = if is_negative {
        Decimal::NEGATIVE_ONE
    } else {
        Decimal::ONE
    };
    (
        join_full_list(
            all.map(|(amount, currency)| locale().money(sign * parse_number(amount), currency)),
        ),
        is_negative,
    )
}
