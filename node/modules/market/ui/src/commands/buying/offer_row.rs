//! An offer as a row of the comparison, and in full for the preview of a choice.

use allod_api::{
    CheckedBy, ComparedJson, OfferAmount, OptionalWord, RequirementJson, TariffJson,
    TariffRateJson, Text, value_text,
};
use allod_cli::terminal::{
    Row,
    formatting::{describe_selectors, short_id},
    screen::{lang, locale, translate, translate_applicable},
};
use allod_finance::{
    offer::facts,
    tariff::{PricingError, Verdict},
};
use allod_messages::{Facts, answers::describe_answer, plain, quotable};
use allod_protocol::model::{relay::Category, value::Type};
use allod_text::sender_names::registered_domain;
use itertools::Itertools;
use serde_json::Value;
use strum::IntoEnumIterator;

use super::lines::preview_line;
use crate::wording::buying::{base_prices, estimate_reasons, format_number, with_zone};

/// The columns by which offers are compared.
pub fn offer_row(offer: &ComparedJson) -> Row {
    let money = |amount: &OfferAmount| locale().money(amount.number, &amount.currency);
    let price = match offer.price.as_ref().map(money) {
        Some(price) if offer.estimated => translate(msg!("quote-requests-cell-about", price)),
        Some(price) => price,
        None => translate("quote-requests-page-no-price"),
    };

    row! {
        "quote-requests-column-offer" => short_id(&offer.offer),
        "quote-requests-column-company" => company_name(offer),
        "quote-requests-column-name" => (offer.name != offer.from).then(|| quoted(&offer.name)),
        "quote-requests-column-price" => price,
        "quote-requests-column-saving" => offer.saves.as_ref().map(money),
        "quote-requests-column-asks" => (!offer.is_typed()).then(|| describe_selectors(&offer.asks)),
        "quote-requests-column-terms" => offer.takes_terms.map(yes_or_no),
        "quote-requests-column-notes" => caveats(offer),
    }
}

/// All that is known of an offer, one property a line.
pub fn offer_details(offer: &ComparedJson) -> Vec<String> {
    let requirements = offer.requires.iter().map(describe_criterion).join(", ");
    let mut properties = offer_row(offer);
    properties.extend(row! {
        "quote-requests-page-row-price" => price_breakdown(&offer.tariff),
        "quote-requests-page-row-criteria" => requirements,
        "column-expires" => offer.valid,
    });

    let mut lines = properties
        .iter()
        .filter(|(_, value)| !value.is_empty())
        .map(|(label_id, value)| preview_line(&translate(*label_id), value))
        .collect_vec();
    for (name, value) in &offer.facts {
        lines.push(fact_line(name, value, &offer.tariff.currency));
    }
    lines.extend(origin_note(offer));
    lines
}

/// Names the company. A registered domain comes first, so that `bank.example.thief.example` does
/// not read as the bank's.
pub fn company_name(offer: &ComparedJson) -> String {
    let from = plain(&offer.from);
    match registered_domain(&from) {
        Some(registered) if offer.checked_by.is_some() && *registered != from => {
            format!("{registered} ({from})")
        }
        _ => from,
    }
}

/// Says why prices are missing or estimated, with each reason once.
pub fn price_notes(offers: &[ComparedJson]) -> Vec<String> {
    let missing = offers.iter().filter_map(unpriced_reason_id).unique();
    let estimated = estimate_reasons(offers).into_iter().map(translate);
    missing.map(translate).chain(estimated).collect()
}

fn unpriced_reason_id(offer: &ComparedJson) -> Option<&'static str> {
    Some(match offer.unpriced_because.as_deref()?.parse().ok()? {
        PricingError::NoReadings => "quote-requests-unpriced-no-readings",
        PricingError::NoOffPeak => "quote-requests-unpriced-no-off-peak",
        PricingError::UnknownZone => "quote-requests-unpriced-unknown-zone",
        PricingError::TwoClocks => "quote-requests-unpriced-two-clocks",
        PricingError::OutOfRange => "quote-requests-unpriced-out-of-range",
    })
}

/// What a reader must know besides the price, in a few words each.
fn caveats(offer: &ComparedJson) -> Vec<String> {
    let is_verified = offer.is_typed() || offer.checked_by.is(CheckedBy::Me);
    let flags = [
        ("quote-requests-cell-current", offer.current),
        ("quote-requests-cell-over-max", offer.over_max),
        ("quote-requests-cell-omits-kwh", offer.omits_kwh),
        ("quote-requests-cell-other-currency", offer.other_currency),
        ("quote-requests-cell-unverified", !is_verified),
    ];
    let mut caveats = translate_applicable(&flags, &Facts::none());

    for criterion in offer.requires.iter().filter(|criterion| !criterion.met) {
        let id = match criterion.because.as_deref().map(str::parse) {
            Some(Ok(Verdict::Missing | Verdict::Unknown | Verdict::OtherCurrency)) => {
                "quote-requests-cell-unchecked"
            }
            _ => "quote-requests-cell-unmet",
        };
        caveats.push(translate(msg!(
            id,
            criterion = describe_criterion(criterion)
        )));
    }
    caveats
}

/// Says where an offer comes from, and who has checked the company's name.
fn origin_note(offer: &ComparedJson) -> Vec<String> {
    let is_from_peer = offer.peer.is_some();
    let origins = [
        ("quote-requests-offer-typed", offer.is_typed()),
        (
            "quote-requests-offer-of-peer",
            is_from_peer && offer.checked_by.is_some(),
        ),
        (
            "quote-requests-offer-unchecked",
            is_from_peer && offer.checked_by.is_none(),
        ),
        (
            "quote-requests-offer-by-relay",
            offer.checked_by.is(CheckedBy::Relay),
        ),
        (
            "quote-requests-offer-by-me",
            !is_from_peer && offer.checked_by.is(CheckedBy::Me),
        ),
    ];
    translate_applicable(&origins, &facts!(peer = offer.peer.as_text()))
}

/// The parts of a price. A single payment has none.
fn price_breakdown(tariff: &TariffJson) -> Vec<String> {
    if tariff.kwh.is_none() && tariff.monthly.is_zero() {
        return Vec::new();
    }

    let mut parts = base_prices(locale(), tariff);
    for rate in &tariff.rates {
        let when = rate_period(rate, tariff.zone.as_deref());
        let price = locale().money(rate.kwh.0, &tariff.currency);
        parts.push(msg!("quote-requests-price-rate", when, price));
    }
    parts.into_iter().map(translate).collect()
}

/// The weekdays and the hours in which a rate applies.
fn rate_period(rate: &TariffRateJson, zone: Option<&str>) -> String {
    let hours = if rate.is_by_meter() {
        translate("quote-requests-price-meter")
    } else {
        with_zone(lang(), plain(&rate.hours), zone)
    };

    // Monday is day 1.
    let weekdays = translate("quote-requests-weekdays");
    let weekday = |day: &u8| weekdays.split('|').nth(usize::from(day.checked_sub(1)?));
    rate.days
        .iter()
        .filter_map(weekday)
        .chain([hours.as_str()])
        .join(" ")
}

fn describe_criterion(criterion: &RequirementJson) -> String {
    translate(msg!(
        "quote-requests-criterion",
        ..criterion_facts(criterion)
    ))
}

/// The facts of a message about a criterion: the answer's `label`, and the range that is `wanted`.
pub fn criterion_facts(criterion: &RequirementJson) -> Facts {
    let mut wanted = Vec::new();
    if let Some(min) = &criterion.min {
        wanted.push(translate(msg!(
            "quote-requests-needs-min",
            number = format_number(lang(), min)
        )));
    }
    if let Some(max) = &criterion.max {
        wanted.push(translate(msg!(
            "quote-requests-needs-max",
            number = format_number(lang(), max)
        )));
    }

    let required = criterion.is.as_ref().unwrap_or(&Value::Null);
    let (label, value) = describe_answer(lang(), &criterion.answer, required);
    // A text that is not the user's own answer can be anything.
    if required.is_string() && !criterion.met {
        wanted.push(quoted(&value));
    } else if criterion.is.is_some() {
        wanted.push(value);
    }
    facts!(label, wanted = wanted.join(", "))
}

/// One of the facts that a company states. Each text is quoted, and so is a name that no category
/// knows.
fn fact_line(name: &str, value: &Value, currency: &str) -> String {
    let known = Category::iter()
        .flat_map(facts::for_category)
        .find(|fact| fact.name == name);
    let is_amount = known.is_some_and(|fact| fact.of == Type::Decimal);
    let is_number = |text: &str| text.bytes().all(|byte| b"0123456789.-".contains(&byte));

    let written = value_text(value);
    let value = match value {
        Value::Bool(is_true) => yes_or_no(*is_true),
        Value::String(text) if !is_number(text) => quoted(text),
        _ if is_amount => match written.parse() {
            Ok(number) => locale().money(number, currency),
            Err(_) => format_number(lang(), plain(&format!("{written} {currency}"))),
        },
        _ => plain(&written),
    };

    match known {
        Some(fact) => preview_line(fact.label(lang()), &value),
        None => format!(
            "  {}",
            translate(msg!(
                "quote-requests-offer-adds",
                name = quotable(name),
                value
            ))
        ),
    }
}

fn yes_or_no(is_true: bool) -> String {
    translate(if is_true { "page-yes" } else { "page-no" })
}

/// A stranger's text, in quotation marks that it can't close.
fn quoted(text: &str) -> String {
    translate(msg!("quote-requests-quoted", text = quotable(text)))
}
