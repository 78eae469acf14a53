//! The lines in which the terminal shows wishes and offers.

use allod_api::{
    CheckedBy, ChoiceJson, ClauseJson, ComparedJson, MarketUseJson, OfferNumber, OptionalWord, RequirementJson,
    TariffJson, UsageJson,
};
use allod_formats::{
    offer::facts,
    text::registered_domain,
    time_text::{parse_duration, show_duration},
};
use allod_messages::{
    Facts,
    buying::{answer, figure, saving, with_zone},
    plain, quotable, typed,
};
use allod_protocol::model::{market::Category, value::Type};
use rust_decimal::Decimal;
use serde_json::Value;

use crate::terminal::{Screen, forms, joined::Joined};

/// Converts an amount as people type it, such as `1 234,50 EUR`. Anything else is left for the route to refuse.
pub fn typed_amount(screen: &Screen, text: &str) -> String {
    let converted = text.trim().rsplit_once(' ').and_then(|(number, currency)| {
        Some(format!("{} {currency}", typed::written(Type::Decimal, number, screen.lang())?))
    });
    converted.unwrap_or_else(|| text.to_owned())
}

fn money(screen: &Screen, number: Decimal, currency: &str) -> String {
    screen.locale().money(number, currency)
}

/// An indented line with a name and its value.
pub fn row(screen: &Screen, name: &str, value: &str) -> String {
    format!("  {name}{}{value}", screen.text("label-colon"))
}

/// The terms that something goes under, or nothing if there are none.
pub fn clauses(screen: &Screen, clauses: &[ClauseJson]) -> Vec<String> {
    let each = clauses.iter().map(|clause| format!("  – {}", clause.said(screen.lang())));
    clauses.first().map(|_| screen.text("wishes-under")).into_iter().chain(each).collect()
}

/// One sentence for each market that has a problem.
pub fn problems(screen: &Screen, markets: &[MarketUseJson]) -> impl Iterator<Item = String> {
    markets.iter().filter_map(|one| {
        let id = format!("wishes-market-{}", one.problem.as_ref()?.replace('_', "-"));
        Some(screen.text(msg!(id, market = &one.market, peer = forms::text(&one.peer))))
    })
}

/// How far a choice has come.
pub fn choice(screen: &Screen, choice: &ChoiceJson) -> String {
    let facts = facts!(from = &choice.from, name = &choice.name);
    let because = choice.because.iter().map(|word| screen.text(msg!(format!("wishes-choice-{word}"), ..facts)));
    let state = (!choice.is_cancelled()).then(|| screen.text(msg!(format!("wishes-chose-{}", choice.state), ..facts)));
    state.into_iter().chain(because).joined(" ")
}

pub fn usage(screen: &Screen, usage: &UsageJson) -> String {
    screen.text(msg!("wishes-usage", days = usage.days, kwh = u64::try_from(usage.kwh.0.trunc()).unwrap_or(0)))
}

/// Names a seller. A registered domain comes first, so that `bank.example.thief.example` does not read as the bank's.
pub fn seller(offer: &ComparedJson) -> String {
    let from = plain(&offer.from);
    match registered_domain(&from).filter(|registered| offer.checked_by.is_some() && *registered != from) {
        Some(registered) => format!("{registered} ({from})"),
        None => from,
    }
}

/// An offer in a few lines: its price first, then all that may speak for or against it.
pub fn offer(screen: &Screen, offer: &ComparedJson) -> Vec<String> {
    let keeps = parse_duration(&offer.keeps).map(|span| show_duration(span, screen.lang()));
    let facts = facts!(
        from = seller(offer),
        name = quotable(&offer.name),
        peer = offer.peer.clone().unwrap_or_default(),
        price = offer.price.as_ref().map(|price| money(screen, price.number, &price.currency)).unwrap_or_default(),
        things = screen.things(&offer.asks),
        keeps = keeps.unwrap_or_default(),
        purpose = &offer.purpose,
        day = offer.valid
    );
    let said = |id: &str| screen.text(msg!(id, ..facts));
    let worded = |family: &str, word: &String| said(&format!("{family}-{}", word.replace('_', "-")));
    let those = |ids: &[(&str, bool)]| Vec::from_iter(ids.iter().filter(|id| id.1).map(|id| said(id.0)));

    let price = match (&offer.price, offer.estimated) {
        (None, _) => "wishes-offer-unpriced",
        (Some(_), true) => "wishes-offer-about",
        (Some(_), false) => "wishes-offer-priced",
    };
    let mut lines = Vec::from_iter(offer.unpriced_because.iter().map(|word| worded("wishes-unpriced", word)));
    lines.extend(offer.estimated_because.iter().map(|word| worded("wishes-estimated", word)));
    lines.extend(saving(&screen.locale(), offer).map(|saving| screen.text(saving)));
    lines.extend(those(&[
        ("wishes-offer-current", offer.current),
        ("wishes-offer-omits-kwh", offer.omits_kwh),
        ("wishes-offer-over-max", offer.over_max),
        ("wishes-offer-other-currency", offer.other_currency),
    ]));
    lines.extend(tariff(screen, &offer.tariff));
    lines.extend(offer.requires.iter().map(|one| requirement(screen, one)));
    lines.extend(offer.facts.iter().map(|(name, value)| fact(screen, offer, name, value)));
    lines.extend(those(&[
        ("wishes-offer-asks", !offer.asks.is_empty() && !offer.is_typed()),
        ("wishes-offer-against-terms", offer.takes_terms == Some(false)),
        ("wishes-offer-takes-terms", offer.takes_terms == Some(true)),
        ("wishes-offer-typed", offer.is_typed()),
        ("wishes-offer-of-peer", offer.peer.is_some() && offer.checked_by.is_some()),
        ("wishes-offer-unchecked", offer.peer.is_some() && offer.checked_by.is_none()),
        ("wishes-offer-by-market", offer.checked_by.is(CheckedBy::Market)),
        ("wishes-offer-by-me", offer.peer.is_none() && offer.checked_by.is(CheckedBy::Me)),
        ("wishes-offer-valid", offer.valid.is_some()),
    ]));
    let head = format!("{}  {}", forms::short(&offer.offer), said(price));
    std::iter::once(head).chain(lines.iter().map(|line| format!("  {line}"))).collect()
}

/// The parts of a price, unless it is a single payment.
fn tariff(screen: &Screen, tariff: &TariffJson) -> Option<String> {
    if tariff.kwh.is_none() && tariff.monthly.is_zero() {
        return None;
    }
    let price = |number: &OfferNumber| facts!(price = money(screen, number.0, &tariff.currency));
    let fixed = [("wishes-price-once", &tariff.once), ("wishes-price-monthly", &tariff.monthly)];
    let fixed = fixed.into_iter().filter(|(_, number)| !number.is_zero());
    let parts = fixed.chain(tariff.kwh.iter().map(|kwh| ("wishes-price-kwh", kwh)));
    let rates = tariff.rates.iter().map(|rate| {
        let names = screen.text("wishes-weekdays");
        let day = |day: &u8| names.split('|').nth(usize::from(day.checked_sub(1)?));
        let hours = if rate.is_by_meter() { screen.text("wishes-price-meter") } else { plain(&rate.hours) };
        let when = rate.days.iter().filter_map(day).chain([hours.as_str()]).joined(" ");
        let when = with_zone(screen.lang(), when, tariff.zone.as_deref().filter(|_| !rate.is_by_meter()));
        screen.text(msg!("wishes-price-rate", when, ..price(&rate.kwh)))
    });
    Some(parts.map(|(id, number)| screen.text(msg!(id, ..price(number)))).chain(rates).joined(", "))
}

/// A stranger's text, in quotation marks that it can't close.
fn quoted(screen: &Screen, text: &str) -> String {
    screen.text(msg!("wishes-quoted", text = quotable(text)))
}

/// The facts `label`, `wanted` and `value` of a criterion.
fn criterion(screen: &Screen, one: &RequirementJson) -> Facts {
    let (label, value) = answer(screen.lang(), &one.answer, one.value.as_ref().unwrap_or(&Value::Null));
    let bound = |id: &str, number| screen.text(msg!(id, number = figure(screen.lang(), number)));
    let mut wanted = Vec::from_iter(one.min.iter().map(|min| bound("wishes-needs-min", min)));
    wanted.extend(one.max.iter().map(|max| bound("wishes-needs-max", max)));
    wanted.extend(one.is.iter().map(|is| {
        // A text that is not the user's own answer can be anything.
        let said = answer(screen.lang(), &one.answer, is).1;
        if is.is_string() && !one.met { quoted(screen, &said) } else { said }
    }));
    facts!(label, wanted = wanted.join(", "), value)
}

/// The facts of the sentences about a delicate criterion, whose range the seller learns.
pub fn revealed(screen: &Screen, offer: &ComparedJson, one: &RequirementJson) -> Facts {
    facts!(from = seller(offer), ..criterion(screen, one))
}

fn requirement(screen: &Screen, one: &RequirementJson) -> String {
    let id = match one.because.as_deref() {
        None => "wishes-needs-met",
        Some("missing") => "wishes-needs-missing",
        Some("unknown" | "other_currency") => "wishes-needs-unknown",
        Some(_) => "wishes-needs-failed",
    };
    screen.text(msg!(id, ..criterion(screen, one)))
}

/// One row of the comparison. Each text is quoted, and so is a name that no category knows.
fn fact(screen: &Screen, offer: &ComparedJson, name: &str, value: &Value) -> String {
    let known = Category::ALL.into_iter().flat_map(facts::of).find(|fact| fact.name == name);
    let is_number = |text: &str| text.bytes().all(|byte| b"0123456789.-".contains(&byte));
    let value = match value {
        Value::Bool(is) => screen.text(if *is { "page-yes" } else { "page-no" }),
        Value::String(text) if !is_number(text) => quoted(screen, text),
        _ if known.is_some_and(|fact| fact.of == Type::Decimal) => {
            let (written, currency) = (forms::value(value), &offer.tariff.currency);
            match written.parse() {
                Ok(number) => money(screen, number, currency),
                Err(_) => figure(screen.lang(), plain(&format!("{written} {currency}"))),
            }
        }
        _ => plain(&forms::value(value)),
    };
    match known {
        Some(fact) => screen.labelled(fact.label(screen.lang()), value),
        None => screen.text(msg!("wishes-offer-adds", name = quotable(name), value)),
    }
}
