//! Reads the amounts that are added up.

use rust_decimal::Decimal;

/// Larger amounts are left out, so that no sum can overflow.
const AMOUNT_MAX: i64 = 1_000_000_000_000_000;

/// Parses an amount, unless it exceeds [`AMOUNT_MAX`].
pub(crate) fn parse_amount(text: &str) -> Option<Decimal> {
    text.parse::<Decimal>()
        .ok()
        .filter(|amount| amount.abs() < AMOUNT_MAX.into())
        .map(|amount| amount.round_dp(8))
}
