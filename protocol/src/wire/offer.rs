//! What a company offers: its price, its criteria and what it wants to know
//! (`docs/protocol/offers.md` §24).
//!
//! An offer is judged on the person's computer. Nothing in it is fetched, and its texts are a
//! stranger's.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        limits::{
            NAME_MAX_BYTES, OFFER_CONTENT_MAX_BYTES, OFFER_ITEMS_MAX, OFFER_LIFETIME_MAX,
            SHORT_TEXT_MAX_BYTES,
        },
        path::FieldPath,
        purpose::Purpose,
        relay::{Area, Category},
        time::Timestamp,
        value::{Decimal, Scalar, Value},
    },
    wire::extras::WithinLimits,
};

const DAY_MINUTES: u16 = 24 * 60;
/// The longest time for which an offer may ask to retain fields: ten years. Nobody could check a
/// longer promise.
pub const RETENTION_MAX: Duration = Duration::from_secs(3_653 * 86_400);

/// A standing offer, a quote, or a tariff that a person typed in.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Offer {
    /// The name that its seller gives it.
    pub name: String,
    /// What it is about.
    pub category: Category,
    /// Where it can be had. A quote may leave it empty.
    pub areas: Vec<Area>,
    /// Of two standing offers with one seller and name, the later one counts.
    pub issued: Timestamp,
    /// When it stops being valid.
    pub until: Timestamp,
    /// What it costs.
    pub price: Price,
    /// The criteria that a person must meet.
    pub requires: Vec<Criterion>,
    /// The rows of the comparison, in strictly ascending order of name.
    pub facts: Vec<(String, Scalar)>,
    /// What is lent to the seller when the offer is chosen.
    pub asks: Vec<FieldPath>,
    /// What `asks` are lent for.
    pub purpose: Purpose,
    /// How long `asks` are lent, in seconds.
    pub keeps_s: u64,
    /// The codes of the ready sets of terms that the seller accepts.
    pub terms: Vec<String>,
}

impl Coded for Offer {
    const MAX_BYTES: usize = OFFER_CONTENT_MAX_BYTES;
}

/// A price with taxes. No amount is negative, and each is below 10⁹ with six decimals at most.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Price {
    /// Three capitals (ISO 4217).
    pub currency: String,
    /// The one-off fee.
    pub once: Decimal,
    /// The fee per month.
    pub monthly: Decimal,
    /// For each kWh that no rate covers.
    pub kwh: Option<Decimal>,
    /// The IANA time zone of the rates, or empty if there are none.
    pub zone: String,
    /// The first that covers a reading's start applies.
    pub rates: Vec<Rate>,
}

/// The price of a kWh at some hours.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Rate {
    /// The hours of the day at which it applies.
    pub hours: Hours,
    /// One bit for each day of the week. The lowest is Monday.
    pub days: u8,
    /// The price of one kWh.
    pub kwh: Decimal,
}

impl Rate {
    /// The value of [`Rate::days`] for all seven days.
    pub const EVERY_DAY: u8 = 0x7f;
}

/// When a rate applies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Hours {
    /// From this minute of the day up to that one, across midnight if it is lower. The same twice
    /// is the whole day.
    Between {
        /// The start, in minutes after midnight.
        from_minute: u16,
        /// The end, in minutes after midnight.
        to_minute: u16,
    },
    /// The off-peak hours that the grid set for the person's meter.
    Meter,
}

/// A test of a computed answer, which runs on the person's computer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Criterion {
    /// The answer's path. One that the reader does not know fails.
    pub answer: String,
    /// The lowest value that passes.
    pub min: Option<Decimal>,
    /// The highest value that passes.
    pub max: Option<Decimal>,
    /// The only value that passes.
    pub is: Option<Scalar>,
}

impl Offer {
    /// Whether the offer's issue date is more than a day ahead, which a wrong clock does not
    /// explain. Such an offer could last for ever, and outrank newer ones.
    #[must_use]
    pub fn is_postdated(&self, now: Timestamp) -> bool {
        self.issued.since(now).as_secs() > 86_400
    }
}

impl WithinLimits for Offer {
    fn is_within_limits(&self) -> bool {
        let lists = [
            self.areas.len(),
            self.requires.len(),
            self.facts.len(),
            self.asks.len(),
            self.terms.len(),
        ];
        let has_valid_lifetime =
            self.issued < self.until && self.until.since(self.issued) <= OFFER_LIFETIME_MAX;
        let has_valid_facts = self.facts.is_sorted_by(|(name, _), (next, _)| name < next)
            && self
                .facts
                .iter()
                .all(|(name, value)| is_valid_name(name) && is_short_scalar(value));

        is_valid_name(&self.name)
            && lists.iter().all(|length| *length <= OFFER_ITEMS_MAX)
            && has_valid_lifetime
            && self.price.is_within_limits()
            && self.requires.iter().all(Criterion::is_within_limits)
            && has_valid_facts
            && !has_duplicates(&self.asks)
            && self.purpose.is_well_formed()
            && (1..=RETENTION_MAX.as_secs()).contains(&self.keeps_s)
            && self.terms.iter().all(|code| is_valid_name(code))
            && self.encoded_len() <= Self::MAX_BYTES
    }
}

impl Rate {
    fn is_within_limits(&self) -> bool {
        let is_within_a_day = match self.hours {
            Hours::Between {
                from_minute,
                to_minute,
            } => from_minute.max(to_minute) < DAY_MINUTES,
            Hours::Meter => true,
        };
        is_within_a_day && (1..=Self::EVERY_DAY).contains(&self.days) && is_valid_amount(self.kwh)
    }
}

impl WithinLimits for Price {
    fn is_within_limits(&self) -> bool {
        let has_valid_currency =
            self.currency.len() == 3 && self.currency.bytes().all(|byte| byte.is_ascii_uppercase());
        let has_valid_amounts = is_valid_amount(self.once)
            && is_valid_amount(self.monthly)
            && self.kwh.is_none_or(is_valid_amount);
        // Rates need a time zone, and a price for the hours that none of them covers.
        let suits_its_rates = if self.rates.is_empty() {
            self.zone.is_empty()
        } else {
            is_valid_name(&self.zone) && self.kwh.is_some()
        };

        has_valid_currency
            && has_valid_amounts
            && suits_its_rates
            && self.rates.len() <= OFFER_ITEMS_MAX
            && self.rates.iter().all(Rate::is_within_limits)
    }
}

impl WithinLimits for Criterion {
    fn is_within_limits(&self) -> bool {
        is_valid_name(&self.answer)
            && (self.min.is_some() || self.max.is_some() || self.is.is_some())
            && self.min.is_none_or(is_valid_amount)
            && self.max.is_none_or(is_valid_amount)
            && self.is.as_ref().is_none_or(is_short_scalar)
    }
}

fn has_duplicates(paths: &[FieldPath]) -> bool {
    paths
        .iter()
        .enumerate()
        .any(|(index, path)| paths[..index].contains(path))
}

fn is_valid_name(text: &str) -> bool {
    (1..=NAME_MAX_BYTES).contains(&text.len()) && !text.contains(char::is_control)
}

/// Whether an offer may hold this value as a fact or in a criterion: one short line of text, a
/// boolean, or a canonical number.
fn is_short_scalar(value: &Scalar) -> bool {
    match value {
        Scalar::Text(text) => {
            text.len() <= SHORT_TEXT_MAX_BYTES && !text.contains(char::is_control)
        }
        Scalar::Boolean(_) | Scalar::Integer(_) | Scalar::Decimal(_) => {
            Value::Scalar(value.clone()).validated().is_ok()
        }
        Scalar::Date(_) | Scalar::Instant(_) | Scalar::Bytes(_) => false,
    }
}

/// Whether an offer may name this amount: it is below 10⁹, not negative, and has six decimals at
/// most.
#[must_use]
pub fn is_valid_amount(amount: Decimal) -> bool {
    amount
        .millionths()
        .is_some_and(|millionths| (0..10_i128.pow(15)).contains(&millionths))
}
