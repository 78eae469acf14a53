//! The amounts and numbers of offers. JSON has them as texts, so that no digit is lost.

use std::fmt;

use allod_protocol::model::value;
use rust_decimal::Decimal;
use serde::{Deserialize, Deserializer, Serialize, Serializer, de::Error};
use utoipa::ToSchema;

/// An amount of money, such as `620.00 EUR`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OfferAmount {
    pub number: Decimal,
    pub currency: String,
}

impl Serialize for OfferAmount {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&format!("{} {}", self.number, self.currency))
    }
}

impl<'de> Deserialize<'de> for OfferAmount {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = String::deserialize(deserializer)?;
        let (number, currency) = text.split_once(' ').unwrap_or_default();
        Ok(Self {
            number: number.parse().map_err(D::Error::custom)?,
            currency: currency.to_owned(),
        })
    }
}

/// A decimal number, such as `0.2016`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ToSchema)]
#[schema(value_type = String)]
pub struct OfferNumber(pub Decimal);

impl OfferNumber {
    /// A number with two decimals. One that does not fit becomes the largest.
    #[must_use]
    pub fn from_cents(cents: i128) -> Self {
        Self(Decimal::try_from_i128_with_scale(cents, 2).unwrap_or(Decimal::MAX))
    }

    #[must_use]
    pub const fn is_zero(self) -> bool {
        self.0.is_zero()
    }
}

impl From<value::Decimal> for OfferNumber {
    /// The numbers of a valid offer have at most 15 digits, so they fit.
    fn from(number: value::Decimal) -> Self {
        Self(number.to_string().parse().unwrap_or(Decimal::MAX))
    }
}

impl fmt::Display for OfferNumber {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl Serialize for OfferNumber {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for OfferNumber {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        match String::deserialize(deserializer)?.as_str() {
            "" => Ok(Self(Decimal::ZERO)),
            text => text.parse().map(Self).map_err(D::Error::custom),
        }
    }
}
