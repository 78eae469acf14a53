//! Describes quote requests and offers in plain text, for the page and the terminal of a company.

use allod_api::{
    OfferDelivery, OfferEnding, OfferPlaceJson, OptionalWord, OwnOfferJson,
    ReceivedQuoteRequestJson, Word, placeholder_id,
};
use allod_messages::{Facts, Lang, Messages, answers, locale::Locale};
use allod_protocol::model::relay::ComputedAnswer;
use serde_json::Value;

/// The answers that a quote request shares, each as its label and its value.
pub fn shared_answers(
    lang: Lang,
    quote_request: &ReceivedQuoteRequestJson,
) -> Vec<(String, String)> {
    let mut described = Vec::new();
    for (path, value) in &quote_request.tells {
        if let Some(answer) = ComputedAnswer::parse(path) {
            described.push((
                answers::label(lang, answer),
                answers::json_value(lang, answer, value),
            ));
        }
    }
    described
}

/// Formats a decimal such as `15.5` with at least two decimals and the language's decimal sign.
#[must_use]
pub fn amount(lang: Lang, decimal: &str) -> String {
    let (whole, decimals) = decimal.split_once('.').unwrap_or((decimal, ""));
    format!("{whole}{}{decimals:0<2}", lang.pick('.', ','))
}

/// The price of an offer's file, such as "€15.00 a month, €0.27 a kWh".
pub fn price(lang: Lang, file: &Value) -> String {
    let price = &file["price"];
    let describe = |id: &str, amount: &Value, facts: Facts| {
        let amount = amount.as_str()?.parse().ok()?;
        let money = Locale::new(lang).money(amount, price["currency"].as_str()?);
        Some(Messages::of(lang).text(msg!(id, amount = money, ..facts)))
    };

    let mut parts = Vec::new();
    for (name, id) in [
        ("once", "offers-price-once"),
        ("monthly", "offers-price-monthly"),
    ] {
        let amount = price[name].as_str().unwrap_or_default();
        let is_above_zero = amount.contains(|digit| digit > '0');
        if is_above_zero {
            parts.extend(describe(id, &price[name], Facts::none()));
        }
    }
    parts.extend(describe("offers-price-kwh", &price["kwh"], Facts::none()));

    for rate in price["rates"].as_array().into_iter().flatten() {
        let (id, facts) = match (rate["from"].as_str(), rate["to"].as_str()) {
            _ if !rate["days"].is_null() => ("offers-price-days", Facts::none()),
            (Some(from), Some(to)) => ("offers-price-hours", facts!(from, to)),
            _ => ("offers-price-meter", Facts::none()),
        };
        parts.extend(describe(id, &rate["kwh"], facts));
    }

    if parts.is_empty() {
        Messages::of(lang).text("offers-price-free")
    } else {
        parts.join(", ")
    }
}

/// The state of a company's offer in a word or two, such as sent, chosen or expired.
pub fn state_text(lang: Lang, offer: &OwnOfferJson) -> String {
    let is_leaving = offer.is_taken_down() && offer.state == OfferDelivery::Queued;
    let id = match (&offer.ended, &offer.state) {
        (Some(_), _) if is_leaving => "offers-state-leaving",
        (Some(Word::Known(OfferEnding::Expired)), _) => "offers-state-expired",
        (Some(Word::Known(OfferEnding::Withdrawn)), _) => "offers-state-withdrawn",
        (Some(Word::Known(OfferEnding::Replaced)), _) => "offers-state-replaced",
        (None, _) if offer.is_won() => "offers-state-chosen",
        (None, _) if offer.closed => "offers-state-closed",
        (None, Word::Known(OfferDelivery::Sent)) => "offers-state-sent",
        (None, Word::Known(OfferDelivery::Queued)) => "offers-state-queued",
        (None, Word::Known(OfferDelivery::Unsent)) => "offers-state-unsent",
        (Some(Word::Unknown(word)), _) | (None, Word::Unknown(word)) => {
            &placeholder_id("offers-state", word)
        }
    };
    Messages::of(lang).text(id)
}

/// Sentences that say which relays and customers have received an offer and which have not. For an
/// offer that has ended, they are about its withdrawal.
pub fn delivery_sentences(lang: Lang, offer: &OwnOfferJson) -> Vec<String> {
    let messages = Messages::of(lang);
    if offer.closed {
        let id = if offer.peer.is_some() {
            "offers-closed"
        } else {
            "offers-closed-at-relays"
        };
        return vec![messages.text(id)];
    }

    let sent = if offer.ended.is_some() {
        Sent::Withdrawal
    } else {
        Sent::Offer
    };
    let is_live = !offer.ended.is(OfferEnding::Expired);
    let mut sentences = Vec::new();
    if is_live {
        for place in &offer.relays {
            sentences.push(relay_sentence(messages, sent, place));
        }
    }

    let is_at_all_relays = offer
        .relays
        .iter()
        .all(|place| place.state == OfferDelivery::Sent);
    match (&offer.peer, offer.followers) {
        (Some(peer), _) if is_live => {
            sentences.push(messages.text(msg!(sent.customer_id(&offer.state), peer)));
        }
        (None, Some(count)) => {
            sentences.push(messages.text(msg!("offers-followers", count)));
            if offer.relays.is_empty() {
                sentences.push(messages.text("offers-at-no-relay"));
            }
        }
        (None, None) if is_live && offer.state == OfferDelivery::Unsent => {
            sentences.push(messages.text(sent.relay_id(&offer.state)));
        }
        (None, None) if is_live && offer.state == OfferDelivery::Queued && is_at_all_relays => {
            sentences.push(messages.text("offers-followers-later"));
        }
        _ => {}
    }
    sentences
}

/// Says whether an offer or its withdrawal has reached one relay, and why the last attempt failed,
/// if it did.
fn relay_sentence(messages: &Messages, sent: Sent, place: &OfferPlaceJson) -> String {
    let relay = &place.relay;
    let state = messages.text(msg!(sent.relay_id(&place.state), relay));
    match &place.problem {
        Some(id) if messages.has(id) => {
            let (problem, _) = messages.two_lines(msg!(id, relay));
            format!("{state} {problem}")
        }
        _ => state,
    }
}

/// What is on its way to relays and customers.
#[derive(Clone, Copy)]
enum Sent {
    Offer,
    Withdrawal,
}

impl Sent {
    /// The id of the sentence about the delivery of the offer or its withdrawal to a relay.
    fn relay_id(self, state: &Word<OfferDelivery>) -> String {
        let id = match (self, state.known()) {
            (Self::Offer, Some(OfferDelivery::Sent)) => "offers-offer-sent",
            (Self::Offer, Some(OfferDelivery::Queued)) => "offers-offer-queued",
            (Self::Offer, Some(OfferDelivery::Unsent)) => "offers-offer-unsent",
            (Self::Offer, None) => return placeholder_id("offers-offer", state.as_str()),
            (Self::Withdrawal, Some(OfferDelivery::Sent)) => "offers-withdrawal-sent",
            (Self::Withdrawal, Some(OfferDelivery::Queued)) => "offers-withdrawal-queued",
            (Self::Withdrawal, Some(OfferDelivery::Unsent)) => "offers-withdrawal-unsent",
            (Self::Withdrawal, None) => return placeholder_id("offers-withdrawal", state.as_str()),
        };
        id.to_owned()
    }

    /// The id of the sentence about the delivery of the offer or its withdrawal to a customer.
    fn customer_id(self, state: &Word<OfferDelivery>) -> String {
        let id = match (self, state.known()) {
            (Self::Offer, Some(OfferDelivery::Sent)) => "offers-customer-offer-sent",
            (Self::Offer, Some(OfferDelivery::Queued)) => "offers-customer-offer-queued",
            (Self::Offer, _) => return placeholder_id("offers-customer-offer", state.as_str()),
            (Self::Withdrawal, Some(OfferDelivery::Sent)) => "offers-customer-withdrawal-sent",
            (Self::Withdrawal, Some(OfferDelivery::Queued)) => "offers-customer-withdrawal-queued",
            (Self::Withdrawal, _) => {
                return placeholder_id("offers-customer-withdrawal", state.as_str());
            }
        };
        id.to_owned()
    }
}
