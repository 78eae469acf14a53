//! Puts wishes and offers into words for the page, the terminal and letters.

use std::{cmp::Ordering, fmt::Display};

use allod_api::{
    ChoiceJson, ChoiceState, ComparedJson, EstimateReason, FieldJson, OfferAmount, Word,
    placeholder_id, value_text,
};
use allod_protocol::model::market::ComputedAnswer;
use itertools::Itertools;
use rust_decimal::Decimal;
use serde_json::Value;

pub use crate::selling::category;
use crate::{Lang, Message, Messages, answers, locale::Locale, plain};

/// The label and the formatted value of a computed answer. A path that is no known answer is
/// returned with its value as it is.
pub fn describe_answer(lang: Lang, path: &str, value: &Value) -> (String, String) {
    match ComputedAnswer::parse(path) {
        Some(answer) => (
            answers::label(lang, answer),
            answers::json_value(lang, answer, value),
        ),
        None => (plain(path), plain(&value_text(value))),
    }
}

/// A number with the decimal sign of the reader's language.
pub fn format_number(lang: Lang, number: impl Display) -> String {
    number.to_string().replace('.', lang.pick(".", ","))
}

/// How an offer compares with what the user pays now.
pub fn saving_message(locale: &Locale, offer: &ComparedJson) -> Option<Message> {
    let OfferAmount { number, currency } = offer.saves.as_ref()?;
    let saves = locale.money(number.abs(), currency);
    Some(match number.cmp(&Decimal::ZERO) {
        Ordering::Less => msg!("wishes-offer-dearer", saves),
        Ordering::Equal => "wishes-offer-same".into(),
        Ordering::Greater => msg!("wishes-offer-saves", saves),
    })
}

/// The id of the message about what must happen after the user chose an offer, before it is a
/// contract. The message takes the company as `peer`.
pub fn next_step_id(choice: &ChoiceJson) -> &'static str {
    if choice.state == ChoiceState::Noted {
        "wishes-next-contact"
    } else {
        "wishes-next-await"
    }
}

/// Says why some of these prices are estimates, with each reason once.
pub fn estimate_reasons<'o>(offers: impl IntoIterator<Item = &'o ComparedJson>) -> Vec<Message> {
    let reasons = offers
        .into_iter()
        .flat_map(|offer| &offer.estimated_because)
        .unique();
    reasons
        .map(|reason| estimate_reason_id(reason).into())
        .collect()
}

fn estimate_reason_id(reason: &Word<EstimateReason>) -> String {
    let id = match reason {
        Word::Known(EstimateReason::FewDays) => "wishes-estimated-few-days",
        Word::Known(EstimateReason::CutReadings) => "wishes-estimated-cut-readings",
        Word::Known(EstimateReason::CoarseReadings) => "wishes-estimated-coarse-readings",
        Word::Known(EstimateReason::TypedUsage) => "wishes-estimated-typed-usage",
        Word::Unknown(word) => return placeholder_id("wishes-estimated", &word.replace('_', "-")),
    };
    id.to_owned()
}

/// The ids of the messages that say whether the company also gets later changes to these values. It
/// does for ordinary fields, while a computed answer is lent once.
pub fn later_changes_ids(values: &[FieldJson]) -> impl Iterator<Item = &'static str> {
    let is_computed = |field: &FieldJson| ComputedAnswer::parse(&field.path).is_some();
    let mut ids = Vec::new();
    if !values.iter().all(is_computed) {
        ids.push("wishes-lends-changes");
    }
    if values.iter().any(is_computed) {
        ids.push("wishes-lends-once");
    }
    ids.into_iter()
}

/// Adds the zone to hours that are not in the user's time zone.
pub fn with_zone(lang: Lang, when: String, zone: Option<&str>) -> String {
    let Some(zone) = zone else { return when };
    format!(
        "{when}, {} {}",
        Messages::of(lang).text("wishes-price-zone"),
        plain(zone)
    )
}
