//! An amount of money, written as `620.00 EUR`.

use std::fmt;

use allod_api::{OfferAmount, OfferNumber};
use allod_protocol::{model::value::Decimal, wire::offer::is_valid_amount};

/// Hundredths of a currency's unit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Amount {
    pub cents: i128,
    /// Three capitals (ISO 4217).
    pub currency: String,
}

impl Amount {
    /// Reads a number with two decimals at most, a space, and a currency. It is below 10⁹ and not
    /// negative.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let (number, code) = text.trim().split_once(' ')?;
        let millionths = Decimal::parse(number)
            .filter(|number| is_valid_amount(*number))?
            .millionths()?;
        let currency = self::parse_currency(code.trim_start())?;
        (millionths % 10_000 == 0).then_some(Self {
            cents: millionths / 10_000,
            currency,
        })
    }

    /// Its number with two decimals, such as `620.00`.
    #[must_use]
    pub fn format_number(&self) -> String {
        let sign = if self.cents < 0 { "-" } else { "" };
        let cents = self.cents.unsigned_abs();
        format!("{sign}{}.{:02}", cents / 100, cents % 100)
    }

    /// The amount in whole units of its currency, with two decimals.
    #[must_use]
    pub fn to_decimal(&self) -> Decimal {
        Decimal::new(self.cents, 2)
    }

    /// The difference, or `None` between two currencies.
    #[must_use]
    pub fn minus(&self, other: &Self) -> Option<Self> {
        if self.currency != other.currency {
            return None;
        }
        let cents = self.cents.checked_sub(other.cents)?;
        Some(Self {
            cents,
            currency: self.currency.clone(),
        })
    }
}

impl fmt::Display for Amount {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.format_number(), self.currency)
    }
}

/// Reads a currency's code in either case.
pub(super) fn parse_currency(code: &str) -> Option<String> {
    (code.len() == 3 && code.bytes().all(|byte| byte.is_ascii_alphabetic()))
        .then(|| code.to_ascii_uppercase())
}

impl From<Amount> for OfferAmount {
    fn from(amount: Amount) -> Self {
        Self {
            number: OfferNumber::from_cents(amount.cents).0,
            currency: amount.currency,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_amount_keeps_its_sign_and_both_decimals() {
        for (cents, text) in [(0, "0.00 EUR"), (-5, "-0.05 EUR"), (62_000, "620.00 EUR")] {
            let amount = OfferAmount::from(Amount {
                cents,
                currency: "EUR".to_owned(),
            });
            assert_eq!(serde_json::json!(amount), text);
            assert!(serde_json::from_value::<OfferAmount>(text.into()).unwrap() == amount);
        }
    }
}
