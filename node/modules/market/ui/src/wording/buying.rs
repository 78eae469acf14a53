//! Puts quote requests and offers into words for the page, the terminal and letters.

use std::fmt::Display;

use allod_api::{
    ChoiceJson, ChoiceState, ComparedJson, EstimateReason, FieldJson, OfferNumber, RelayUseJson,
    TariffJson, Word, placeholder_id,
};
use allod_messages::{Lang, Message, Messages, locale::Locale, plain};
use allod_protocol::model::relay::ComputedAnswer;
use itertools::Itertools;

/// A number with the decimal sign of the reader's language.
pub fn format_number(lang: Lang, number: impl Display) -> String {
    number.to_string().replace('.', lang.pick(".", ","))
}

/// The id of the message about a relay's problem, if it has one. The message takes `relay` and
/// `peer`.
pub fn relay_problem_id(usage: &RelayUseJson) -> Option<&'static str> {
    Some(match usage.problem.as_deref()? {
        "of_peer" => "quote-requests-relay-of-peer",
        "unreachable" => "quote-requests-relay-unreachable",
        "limit" => "quote-requests-relay-limit",
        "partly" => "quote-requests-relay-partly",
        _ => "quote-requests-relay-refused",
    })
}

/// Says how far a choice has come, and why it waits or has failed.
pub fn choice_messages(choice: &ChoiceJson) -> Vec<Message> {
    let state_id = match choice.state.known() {
        _ if choice.is_cancelled() => None,
        Some(ChoiceState::Lent) => Some("quote-requests-chose-lent"),
        Some(ChoiceState::Noted) => Some("quote-requests-chose-noted"),
        Some(ChoiceState::Failed) => Some("quote-requests-chose-failed"),
        Some(ChoiceState::Queued) | None => Some("quote-requests-chose-queued"),
    };
    let reason_id = choice.because.as_deref().and_then(choice_reason_id);

    let ids = state_id.into_iter().chain(reason_id);
    ids.map(|id| msg!(id, from = &choice.from, name = &choice.name))
        .collect()
}

fn choice_reason_id(reason: &str) -> Option<&'static str> {
    Some(match reason {
        "unposted" => "quote-requests-choice-unposted",
        "seller" => "quote-requests-choice-seller",
        "terms" => "quote-requests-choice-terms",
        "away" => "quote-requests-choice-away",
        "cancelled" => "quote-requests-choice-cancelled",
        "late" => "quote-requests-choice-late",
        "unproven" => "quote-requests-choice-unproven",
        "ended" => "quote-requests-choice-ended",
        "declined" => "quote-requests-choice-declined",
        "gone" => "quote-requests-choice-gone",
        "impossible" => "quote-requests-choice-impossible",
        _ => return None,
    })
}

/// The id of the message about what must happen after the user chose an offer, before it is a
/// contract. The message takes the company as `peer`.
pub fn next_step_id(choice: &ChoiceJson) -> &'static str {
    if choice.state == ChoiceState::Noted {
        "quote-requests-next-contact"
    } else {
        "quote-requests-next-await"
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
        Word::Known(EstimateReason::FewDays) => "quote-requests-estimated-few-days",
        Word::Known(EstimateReason::CutReadings) => "quote-requests-estimated-cut-readings",
        Word::Known(EstimateReason::CoarseReadings) => "quote-requests-estimated-coarse-readings",
        Word::Known(EstimateReason::TypedUsage) => "quote-requests-estimated-typed-usage",
        Word::Unknown(word) => {
            return placeholder_id("quote-requests-estimated", &word.replace('_', "-"));
        }
    };
    id.to_owned()
}

/// The ids of the messages that say whether the company also gets later changes to these values. It
/// does for ordinary fields, while a computed answer is lent once.
pub fn later_changes_ids(values: &[FieldJson]) -> impl Iterator<Item = &'static str> {
    let is_computed = |field: &FieldJson| ComputedAnswer::parse(&field.path).is_some();
    let mut ids = Vec::new();
    if !values.iter().all(is_computed) {
        ids.push("quote-requests-lends-changes");
    }
    if values.iter().any(is_computed) {
        ids.push("quote-requests-lends-once");
    }
    ids.into_iter()
}

/// Adds the zone to hours that are not in the user's time zone.
pub fn with_zone(lang: Lang, when: String, zone: Option<&str>) -> String {
    let Some(zone) = zone else { return when };
    format!(
        "{when}, {} {}",
        Messages::of(lang).text("quote-requests-price-zone"),
        plain(zone)
    )
}

/// Describes the parts of a tariff that apply at all hours. One without any shows its one-off
/// price, even if that is zero.
pub fn base_prices(locale: &Locale, tariff: &TariffJson) -> Vec<Message> {
    let money = |number: OfferNumber| locale.money(number.0, &tariff.currency);
    let has_no_other = tariff.kwh.is_none() && tariff.monthly.is_zero();

    let mut prices = Vec::new();
    if !tariff.once.is_zero() || has_no_other {
        prices.push(msg!(
            "quote-requests-price-once",
            price = money(tariff.once)
        ));
    }
    if !tariff.monthly.is_zero() {
        prices.push(msg!(
            "quote-requests-price-monthly",
            price = money(tariff.monthly)
        ));
    }
    if let Some(kwh) = tariff.kwh {
        prices.push(msg!("quote-requests-price-kwh", price = money(kwh)));
    }
    prices
}
