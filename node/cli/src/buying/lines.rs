//! The lines in which the terminal shows wishes and offers.

use allod_api::{
    CheckedBy, ChoiceJson, ClauseJson, ComparedJson, MarketUseJson, OfferNumber, OptionalWord,
    RequirementJson, TariffJson, Text, UsageJson, value_text,
};
use allod_formats::{
    offer::facts,
    text::registered_domain,
    time_text::{format_duration, parse_duration},
};
use allod_messages::{
    Facts,
    buying::{describe_answer, format_number, saving_message, with_zone},
    plain, quotable, typed,
};
use allod_protocol::model::{market::Category, value::Type};
use itertools::Itertools;
use serde_json::Value;
use strum::IntoEnumIterator;

use crate::terminal::{
    formatting::{describe_selectors, short_id},
    screen::{labelled, lang, locale, translate, translate_applicable},
};

/// Converts an amount as people type it, such as `1 234,50 EUR`. Anything else is left for the
/// route to refuse.
pub fn typed_amount(text: &str) -> String {
    let converted = text.trim().rsplit_once(' ').and_then(|(number, currency)| {
        Some(format!(
            "{} {currency}",
            typed::normalise(Type::Decimal, number, lang())?
        ))
    });
    converted.unwrap_or_else(|| text.to_owned())
}

/// An indented line with a name and its value.
pub fn row(name: &str, value: &str) -> String {
    format!("  {}", labelled(name, value))
}

/// The terms that something goes under, or nothing if there are none.
pub fn clauses(clauses: &[ClauseJson]) -> Vec<String> {
    let each = clauses
        .iter()
        .map(|clause| format!("  – {}", clause.text_in(lang())));
    clauses
        .first()
        .map(|_| translate("wishes-under"))
        .into_iter()
        .chain(each)
        .collect()
}

/// One sentence for each market that has a problem.
pub fn problems(markets: &[MarketUseJson]) -> impl Iterator<Item = String> {
    markets.iter().filter_map(|one| {
        let id = format!("wishes-market-{}", one.problem.as_ref()?.replace('_', "-"));
        Some(translate(msg!(
            id,
            market = &one.market,
            peer = one.peer.as_text()
        )))
    })
}

/// How far a choice has come.
pub fn choice(choice: &ChoiceJson) -> String {
    let facts = facts!(from = &choice.from, name = &choice.name);
    let because = choice
        .because
        .iter()
        .map(|word| translate(msg!(format!("wishes-choice-{word}"), ..facts)));
    let state = (!choice.is_cancelled())
        .then(|| translate(msg!(format!("wishes-chose-{}", choice.state), ..facts)));
    state.into_iter().chain(because).join(" ")
}

pub fn usage(usage: &UsageJson) -> String {
    translate(msg!(
        "wishes-usage",
        days = usage.days,
        kwh = u64::try_from(usage.kwh.0.trunc()).unwrap_or(0)
    ))
}

/// Names a seller. A registered domain comes first, so that `bank.example.thief.example` does not
/// read as the bank's.
pub fn seller(offer: &ComparedJson) -> String {
    let from = plain(&offer.from);
    match registered_domain(&from)
        .filter(|registered| offer.checked_by.is_some() && *registered != from)
    {
        Some(registered) => format!("{registered} ({from})"),
        None => from,
    }
}

/// An offer in a few lines: its price first, then all that may speak for or against it.
pub fn offer(offer: &ComparedJson) -> Vec<String> {
    let keeps = parse_duration(&offer.keeps).map(|span| format_duration(span, lang()));
    let facts = facts!(
        from = seller(offer),
        name = quotable(&offer.name),
        peer = offer.peer.as_text(),
        price = offer
            .price
            .as_ref()
            .map(|price| locale().money(price.number, &price.currency))
            .unwrap_or_default(),
        things = describe_selectors(&offer.asks),
        keeps = keeps.unwrap_or_default(),
        purpose = &offer.purpose,
        day = offer.valid
    );
    let said = |id: &str| translate(msg!(id, ..facts));
    let worded =
        |family: &str, word: &String| said(&format!("{family}-{}", word.replace('_', "-")));
    let those = |messages: &[_]| translate_applicable(messages, &facts);

    let price = match (&offer.price, offer.estimated) {
        (None, _) => "wishes-offer-unpriced",
        (Some(_), true) => "wishes-offer-about",
        (Some(_), false) => "wishes-offer-priced",
    };
    let mut lines = offer
        .unpriced_because
        .iter()
        .map(|word| worded("wishes-unpriced", word))
        .collect_vec();
    lines.extend(saving_message(locale(), offer).map(translate));
    lines.extend(those(&[
        ("wishes-offer-current", offer.current),
        ("wishes-offer-omits-kwh", offer.omits_kwh),
        ("wishes-offer-over-max", offer.over_max),
        ("wishes-offer-other-currency", offer.other_currency),
    ]));
    lines.extend(tariff(&offer.tariff));
    lines.extend(offer.requires.iter().map(requirement));
    lines.extend(
        offer
            .facts
            .iter()
            .map(|(name, value)| fact(offer, name, value)),
    );
    lines.extend(those(&[
        (
            "wishes-offer-asks",
            !offer.asks.is_empty() && !offer.is_typed(),
        ),
        (
            "wishes-offer-against-terms",
            offer.takes_terms == Some(false),
        ),
        ("wishes-offer-takes-terms", offer.takes_terms == Some(true)),
        ("wishes-offer-typed", offer.is_typed()),
        (
            "wishes-offer-of-peer",
            offer.peer.is_some() && offer.checked_by.is_some(),
        ),
        (
            "wishes-offer-unchecked",
            offer.peer.is_some() && offer.checked_by.is_none(),
        ),
        (
            "wishes-offer-by-market",
            offer.checked_by.is(CheckedBy::Market),
        ),
        (
            "wishes-offer-by-me",
            offer.peer.is_none() && offer.checked_by.is(CheckedBy::Me),
        ),
        ("wishes-offer-valid", offer.valid.is_some()),
    ]));
    let head = format!("{}  {}", short_id(&offer.offer), said(price));
    std::iter::once(head)
        .chain(lines.iter().map(|line| format!("  {line}")))
        .collect()
}

/// The parts of a price, unless it is a single payment.
fn tariff(tariff: &TariffJson) -> Option<String> {
    if tariff.kwh.is_none() && tariff.monthly.is_zero() {
        return None;
    }

    let price = |number: &OfferNumber| facts!(price = locale().money(number.0, &tariff.currency));
    let fixed = [
        ("wishes-price-once", &tariff.once),
        ("wishes-price-monthly", &tariff.monthly),
    ];
    let fixed = fixed.into_iter().filter(|(_, number)| !number.is_zero());
    let parts = fixed.chain(tariff.kwh.iter().map(|kwh| ("wishes-price-kwh", kwh)));
    let rates = tariff.rates.iter().map(|rate| {
        let names = translate("wishes-weekdays");
        let day = |day: &u8| names.split('|').nth(usize::from(day.checked_sub(1)?));
        let hours = if rate.is_by_meter() {
            translate("wishes-price-meter")
        } else {
            plain(&rate.hours)
        };
        let when = rate
            .days
            .iter()
            .filter_map(day)
            .chain([hours.as_str()])
            .join(" ");
        let when = if rate.is_by_meter() {
            when
        } else {
            with_zone(lang(), when, tariff.zone.as_deref())
        };
        translate(msg!("wishes-price-rate", when, ..price(&rate.kwh)))
    });

    Some(
        parts
            .map(|(id, number)| translate(msg!(id, ..price(number))))
            .chain(rates)
            .join(", "),
    )
}

/// A stranger's text, in quotation marks that it can't close.
fn quoted(text: &str) -> String {
    translate(msg!("wishes-quoted", text = quotable(text)))
}

/// The facts `label`, `wanted` and `value` of a criterion.
fn criterion(one: &RequirementJson) -> Facts {
    let (label, value) = describe_answer(
        lang(),
        &one.answer,
        one.value.as_ref().unwrap_or(&Value::Null),
    );
    let bound = |id: &str, number| translate(msg!(id, number = format_number(lang(), number)));
    let mut wanted = Vec::from_iter(one.min.iter().map(|min| bound("wishes-needs-min", min)));
    wanted.extend(one.max.iter().map(|max| bound("wishes-needs-max", max)));
    wanted.extend(one.is.iter().map(|is| {
        // A text that is not the user's own answer can be anything.
        let said = describe_answer(lang(), &one.answer, is).1;
        if is.is_string() && !one.met {
            quoted(&said)
        } else {
            said
        }
    }));
    facts!(label, wanted = wanted.join(", "), value)
}

/// The facts of the sentences about a delicate criterion, whose range the seller learns.
pub fn revealed(offer: &ComparedJson, one: &RequirementJson) -> Facts {
    facts!(from = seller(offer), ..criterion(one))
}

fn requirement(one: &RequirementJson) -> String {
    let id = match one.because.as_deref() {
        None => "wishes-needs-met",
        Some("missing") => "wishes-needs-missing",
        Some("unknown" | "other_currency") => "wishes-needs-unknown",
        Some(_) => "wishes-needs-failed",
    };
    translate(msg!(id, ..criterion(one)))
}

/// One row of the comparison. Each text is quoted, and so is a name that no category knows.
fn fact(offer: &ComparedJson, name: &str, value: &Value) -> String {
    let known = Category::iter()
        .flat_map(facts::for_category)
        .find(|fact| fact.name == name);
    let is_number = |text: &str| text.bytes().all(|byte| b"0123456789.-".contains(&byte));
    let value = match value {
        Value::Bool(is) => translate(if *is { "page-yes" } else { "page-no" }),
        Value::String(text) if !is_number(text) => quoted(text),
        _ if known.is_some_and(|fact| fact.of == Type::Decimal) => {
            let written = value_text(value);
            let currency = &offer.tariff.currency;
            match written.parse() {
                Ok(number) => locale().money(number, currency),
                Err(_) => format_number(lang(), plain(&format!("{written} {currency}"))),
            }
        }
        _ => plain(&value_text(value)),
    };

    match known {
        Some(fact) => labelled(fact.label(lang()), value),
        None => translate(msg!("wishes-offer-adds", name = quotable(name), value)),
    }
}
