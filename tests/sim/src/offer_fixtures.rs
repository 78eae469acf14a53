//! A quote request and an offer for scenarios and random runs to start from.

use std::time::Duration;

use allod_protocol::{
    exchanges::quote_requests,
    model::{
        purpose::Purpose,
        relay::{Area, Category},
        time::Timestamp,
        value::Decimal,
    },
    wire::offer::{Offer, Price},
};

/// The text of every quote request, which must never leave.
pub const OWN_TEXT: &str = "before the twins are born";
/// How long the offer's seller keeps what it asks for.
pub const KEEPS: Duration = Duration::from_secs(40 * 86_400);

/// A quote request for energy in Lyon, open for thirty days.
#[must_use]
pub fn quote_request(terms: Option<&str>) -> quote_requests::AddQuoteRequest {
    let text = OWN_TEXT.to_owned();
    let terms = terms.map(str::to_owned);
    quote_requests::AddQuoteRequest {
        text,
        category: Category::Energy,
        area: Area::parse("FR-69"),
        price_max: None,
        until: None,
        terms,
    }
}

/// An offer of energy in France, which lists no terms.
///
/// # Panics
/// If something in `asks` is no field's path.
#[must_use]
pub fn offer(name: &str, asks: &[&str], until: Timestamp) -> Offer {
    let once = Decimal::new(0, 0);
    let monthly = Decimal::new(155, 1);
    Offer {
        name: name.to_owned(),
        category: Category::Energy,
        areas: Area::parse("FR").into_iter().collect(),
        issued: Timestamp::default(),
        until,
        price: Price {
            currency: "EUR".to_owned(),
            once,
            monthly,
            kwh: None,
            zone: String::new(),
            rates: Vec::new(),
        },
        requires: Vec::new(),
        facts: Vec::new(),
        asks: asks
            .iter()
            .map(|path| path.parse().expect("a field's path"))
            .collect(),
        purpose: Purpose::parse("DeliveryOfGoods").expect("a known purpose"),
        keeps_s: KEEPS.as_secs(),
        terms: Vec::new(),
    }
}
