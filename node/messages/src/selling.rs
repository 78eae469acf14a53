//! Describes wishes and offers in plain text, for the page and the terminal of a company.

use allod_api::{
    IntentJson, OfferDelivery, OfferEnding, OfferPlaceJson, OptionalWord, OwnOfferJson,
};
use allod_protocol::model::market::ComputedAnswer;
use itertools::Itertools;
use serde_json::Value;

use crate::{Facts, Lang, Messages, answers, locale::Locale, plain};

/// The name of a category, such as "Energy".
#[must_use]
pub fn category(lang: Lang, word: &str) -> String {
    Messages::of(lang)
        .find(&format!("wishes-category-{word}"))
        .unwrap_or_else(|| plain(word))
}

/// What a wish tells, each answer as its label and its value.
pub fn tells(lang: Lang, wish: &IntentJson) -> Vec<(String, String)> {
    let known = wish
        .tells
        .iter()
        .filter_map(|(path, value)| Some((ComputedAnswer::parse(path)?, value)));
    known
        .map(|(answer, value)| {
            (
                answers::label(lang, answer),
                answers::json_value(lang, answer, value),
            )
        })
        .collect()
}

/// An amount of a file with at least two decimals, such as `15.50`.
#[must_use]
pub fn amount(lang: Lang, written: &str) -> String {
    let (whole, decimals) = written.split_once('.').unwrap_or((written, ""));
    format!("{whole}{}{decimals:0<2}", lang.pick('.', ','))
}

/// The price of an offer's file, such as "€15.00 a month, €0.27 a kWh".
pub fn price(lang: Lang, file: &Value) -> String {
    let price = &file["price"];
    let said = |id: &str, written: &Value, facts: Facts| {
        let money =
            Locale::new(lang).money(written.as_str()?.parse().ok()?, price["currency"].as_str()?);
        Some(Messages::of(lang).text(msg!(id, amount = money, ..facts)))
    };
    let is_due = |name: &&str| {
        price[name]
            .as_str()
            .is_some_and(|amount| amount.contains(|digit| digit > '0'))
    };
    let simple = ["once", "monthly"]
        .into_iter()
        .filter(is_due)
        .chain(["kwh"]);
    let simple = simple
        .filter_map(|name| said(&format!("offers-price-{name}"), &price[name], Facts::none()));
    let rate = |rate: &Value| match (rate["from"].as_str(), rate["to"].as_str()) {
        _ if !rate["days"].is_null() => said("offers-price-days", &rate["kwh"], Facts::none()),
        (Some(from), Some(to)) => said("offers-price-hours", &rate["kwh"], facts!(from, to)),
        _ => said("offers-price-meter", &rate["kwh"], Facts::none()),
    };

    let parts = Vec::from_iter(
        simple.chain(
            price["rates"]
                .as_array()
                .into_iter()
                .flatten()
                .filter_map(rate),
        ),
    );

    if parts.is_empty() {
        Messages::of(lang).text("offers-price-free")
    } else {
        parts.join(", ")
    }
}

/// In a word or two, where an offer stands.
pub fn state(lang: Lang, offer: &OwnOfferJson) -> String {
    let is_leaving = offer.is_taken_down() && offer.state == OfferDelivery::Queued;
    let word = match &offer.ended {
        Some(_) if is_leaving => "leaving",
        Some(why) => why.as_str(),
        None if offer.is_won() => "chosen",
        None if offer.closed => "closed",
        None => offer.state.as_str(),
    };
    Messages::of(lang).text(format!("offers-state-{word}"))
}

/// Who has an offer and who lacks it, in sentences.
pub fn places(lang: Lang, offer: &OwnOfferJson) -> Vec<String> {
    let messages = Messages::of(lang);
    if offer.closed {
        return vec![messages.text(if offer.peer.is_some() {
            "offers-closed"
        } else {
            "offers-closed-at-markets"
        })];
    }

    let what = if offer.ended.is_some() {
        "withdrawal"
    } else {
        "offer"
    };
    let market = |place: &OfferPlaceJson| {
        let market = &place.market;
        let said = messages.text(msg!(format!("offers-{what}-{}", place.state), market));
        let why = place
            .problem
            .iter()
            .filter(|id| messages.has(id))
            .map(|id| messages.two_lines(msg!(id, market)).0);
        std::iter::once(said).chain(why).join(" ")
    };
    let is_live = !offer.ended.is(OfferEnding::Expired);
    let mut said: Vec<String> = Vec::new();
    if is_live {
        said.extend(offer.markets.iter().map(market));
    }

    match (&offer.peer, offer.followers) {
        (Some(peer), _) if is_live => {
            said.push(messages.text(msg!(
                format!("offers-customer-{what}-{}", offer.state),
                peer
            )));
        }
        (None, Some(count)) => {
            said.push(messages.text(msg!("offers-followers", count)));
            if offer.markets.is_empty() {
                said.push(messages.text("offers-at-no-market"));
            }
        }
        (None, None) if is_live && offer.state == OfferDelivery::Unsent => {
            said.push(messages.text(format!("offers-{what}-unsent")))
        }
        (None, None)
            if is_live
                && offer.state == OfferDelivery::Queued
                && offer
                    .markets
                    .iter()
                    .all(|one| one.state == OfferDelivery::Sent) =>
        {
            said.push(messages.text("offers-followers-later"));
        }
        _ => {}
    }
    said
}
