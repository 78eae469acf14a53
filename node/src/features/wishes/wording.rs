//! Puts wishes and offers into words for the terminal and for letters.

use allod_formats::{
    offer::facts,
    text::registered_domain,
    time_text::{parse_duration, show_duration},
};
use allod_protocol::model::{
    market::{Category, ComputedAnswer},
    value::Type,
};
use serde_json::Value;

use super::json::{ChoiceJson, ComparedJson, MarketUseJson, RequirementJson, TariffJson, UsageJson};
pub use crate::features::offers::wording::category;
use crate::{
    api::json::{ClauseJson, FieldJson},
    cli::{Screen, forms},
    messages::{Facts, Lang, answers, plain, quotable},
    typed,
};

/// What an answer is about, and its value in words.
pub fn answer(lang: Lang, path: &str, value: &Value) -> (String, String) {
    match ComputedAnswer::parse(path) {
        Some(answer) => (answers::label(lang, answer), answers::json_value(lang, answer, value)),
        None => (plain(path), plain(&forms::value(value))),
    }
}

/// Converts an amount as people type it, such as `1 234,50 EUR`. Anything else is left for the route to refuse.
pub fn typed_amount(screen: &Screen, text: &str) -> String {
    let converted = text.trim().rsplit_once(' ').and_then(|(number, currency)| {
        Some(format!("{} {currency}", typed::written(Type::Decimal, number, screen.lang())?))
    });
    converted.unwrap_or_else(|| text.to_owned())
}

/// A number or an amount of the API as the reader's language writes it.
fn figure(screen: &Screen, written: &str) -> String {
    if let Some((Ok(amount), currency)) = written.split_once(' ').map(|(digits, currency)| (digits.parse(), currency)) {
        return crate::page::Locale::new(screen.lang()).money(amount, currency);
    }
    if screen.lang() == Lang::French { plain(written).replace('.', ",") } else { plain(written) }
}

/// An indented line with a name and its value.
pub fn row(screen: &Screen, name: &str, value: &str) -> String {
    format!("  {name}{}{value}", screen.word("label-colon"))
}

/// The terms that something goes under, or nothing if there are none.
pub fn clauses(screen: &Screen, clauses: &[ClauseJson]) -> Vec<String> {
    let each = clauses.iter().map(|clause| format!("  – {}", clause.said(screen.lang())));
    clauses.first().map(|_| screen.word("wishes-under")).into_iter().chain(each).collect()
}

/// One sentence for each market that has a problem.
pub fn problems(screen: &Screen, markets: &[MarketUseJson]) -> impl Iterator<Item = String> {
    markets.iter().filter_map(|one| {
        let facts = Facts::none().text("market", &one.market).text("peer", one.peer.clone().unwrap_or_default());
        Some(screen.text(&format!("wishes-market-{}", one.problem.as_ref()?.replace('_', "-")), &facts))
    })
}

/// How far a choice has come.
pub fn choice(screen: &Screen, choice: &ChoiceJson) -> String {
    let facts = Facts::none().text("from", &choice.from).text("name", &choice.name);
    let because = choice.because.iter().map(|word| screen.text(&format!("wishes-choice-{word}"), &facts));
    let state = (!is_cancelled(choice)).then(|| screen.text(&format!("wishes-chose-{}", choice.state), &facts));
    state.into_iter().chain(because).collect::<Vec<_>>().join(" ")
}

/// Whether she called a choice off, which is no failure to her.
pub fn is_cancelled(choice: &ChoiceJson) -> bool {
    choice.because.as_deref() == Some("cancelled")
}

/// The messages that say whether later changes to these values leave too.
pub fn later_changes(values: &[FieldJson]) -> impl Iterator<Item = &'static str> {
    let kinds = [("wishes-lends-changes", false), ("wishes-lends-once", true)].into_iter();
    let has = |is_computed| values.iter().any(|field| ComputedAnswer::parse(&field.path).is_some() == is_computed);
    kinds.filter_map(move |(id, is_computed)| has(is_computed).then_some(id))
}

pub fn usage(screen: &Screen, usage: &UsageJson) -> String {
    let whole = usage.kwh.split('.').next().and_then(|whole| whole.parse().ok()).unwrap_or(0);
    screen.text("wishes-usage", &Facts::none().number("days", usage.days).number("kwh", whole))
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
    let saves = offer.saves.as_deref().unwrap_or_default();
    let facts = Facts::none()
        .text("from", seller(offer))
        .text("name", quotable(&offer.name))
        .text("peer", offer.peer.clone().unwrap_or_default())
        .text("price", figure(screen, offer.price.as_deref().unwrap_or_default()))
        .text("saves", figure(screen, saves.trim_start_matches('-')))
        .text("things", forms::things(screen, &offer.asks))
        .text("keeps", keeps.unwrap_or_default())
        .text("purpose", &offer.purpose)
        .text("day", screen.time(&offer.valid));
    let is_typed = offer.via == "typed";
    let said = |id: &str| screen.text(id, &facts);
    let worded = |family: &str, word: &String| said(&format!("{family}-{}", word.replace('_', "-")));
    let those = |ids: &[(&str, bool)]| Vec::from_iter(ids.iter().filter(|id| id.1).map(|id| said(id.0)));

    let price = match (&offer.price, offer.estimated) {
        (None, _) => "wishes-offer-unpriced",
        (Some(_), true) => "wishes-offer-about",
        (Some(_), false) => "wishes-offer-priced",
    };
    let mut lines = Vec::from_iter(offer.unpriced_because.iter().map(|word| worded("wishes-unpriced", word)));
    lines.extend(offer.estimated_because.iter().map(|word| worded("wishes-estimated", word)));
    let is_same = saves.starts_with("0.00 ");
    lines.extend(those(&[
        ("wishes-offer-current", offer.current),
        ("wishes-offer-same", is_same),
        ("wishes-offer-saves", !saves.is_empty() && !is_same && !saves.starts_with('-')),
        ("wishes-offer-dearer", saves.starts_with('-')),
        ("wishes-offer-omits-kwh", offer.omits_kwh),
        ("wishes-offer-over-max", offer.over_max),
        ("wishes-offer-other-currency", offer.other_currency),
    ]));
    lines.extend(tariff(screen, &offer.tariff));
    lines.extend(offer.requires.iter().map(|one| requirement(screen, one)));
    lines.extend(offer.facts.iter().map(|(name, value)| fact(screen, offer, name, value)));
    lines.extend(those(&[
        ("wishes-offer-asks", !offer.asks.is_empty() && !is_typed),
        ("wishes-offer-against-terms", offer.takes_terms == Some(false)),
        ("wishes-offer-takes-terms", offer.takes_terms == Some(true)),
        ("wishes-offer-typed", is_typed),
        ("wishes-offer-of-peer", offer.peer.is_some() && offer.checked_by.is_some()),
        ("wishes-offer-unchecked", offer.peer.is_some() && offer.checked_by.is_none()),
        ("wishes-offer-by-market", offer.checked_by.as_deref() == Some("market")),
        ("wishes-offer-by-me", offer.peer.is_none() && offer.checked_by.as_deref() == Some("me")),
        ("wishes-offer-valid", offer.valid.is_some()),
    ]));
    let head = format!("{}  {}", forms::short(&offer.offer), said(price));
    std::iter::once(head).chain(lines.iter().map(|line| format!("  {line}"))).collect()
}

/// The parts of a price, unless it is a single payment.
fn tariff(screen: &Screen, tariff: &TariffJson) -> Option<String> {
    let is_zero = |number: &str| number.bytes().all(|byte| b"0.".contains(&byte));
    if tariff.kwh.is_none() && is_zero(&tariff.monthly) {
        return None;
    }
    let price = |number: &str| Facts::none().text("price", figure(screen, &format!("{number} {}", tariff.currency)));
    let fixed = [("wishes-price-once", &tariff.once), ("wishes-price-monthly", &tariff.monthly)];
    let fixed = fixed.into_iter().filter(|(_, number)| !is_zero(number));
    let parts = fixed.chain(tariff.kwh.iter().map(|kwh| ("wishes-price-kwh", kwh)));
    let rates = tariff.rates.iter().map(|rate| {
        let names = screen.word("wishes-weekdays");
        let day = |day: &u8| names.split('|').nth(usize::from(day.checked_sub(1)?));
        let hours = if rate.hours == "meter" { screen.word("wishes-price-meter") } else { plain(&rate.hours) };
        let when = Vec::from_iter(rate.days.iter().filter_map(day).chain([hours.as_str()])).join(" ");
        let when = with_zone(screen.lang(), when, tariff.zone.as_deref().filter(|_| rate.hours != "meter"));
        screen.text("wishes-price-rate", &price(&rate.kwh).text("when", when))
    });
    Some(parts.map(|(id, number)| screen.text(id, &price(number))).chain(rates).collect::<Vec<_>>().join(", "))
}

/// Adds the zone to hours that are not by her own clock.
pub fn with_zone(lang: Lang, when: String, zone: Option<&str>) -> String {
    let Some(zone) = zone else { return when };
    format!("{when}, {} {}", crate::messages::Messages::of(lang).word("wishes-price-zone"), plain(zone))
}

/// A stranger's text, in quotation marks that it can't close.
fn quoted(screen: &Screen, text: &str) -> String {
    screen.text("wishes-quoted", &Facts::none().text("text", quotable(text)))
}

/// The facts `label`, `wanted` and `value` of a criterion.
fn criterion(screen: &Screen, one: &RequirementJson) -> Facts {
    let (label, value) = answer(screen.lang(), &one.answer, one.value.as_ref().unwrap_or(&Value::Null));
    let bound = |id: &str, number: &String| screen.text(id, &Facts::none().text("number", figure(screen, number)));
    let mut wanted = Vec::from_iter(one.min.iter().map(|min| bound("wishes-needs-min", min)));
    wanted.extend(one.max.iter().map(|max| bound("wishes-needs-max", max)));
    wanted.extend(one.is.iter().map(|is| {
        // A text that is not her own answer can be anything.
        let said = answer(screen.lang(), &one.answer, is).1;
        if is.is_string() && !one.met { quoted(screen, &said) } else { said }
    }));
    Facts::none().text("label", label).text("wanted", wanted.join(", ")).text("value", value)
}

/// The facts of the sentences about a delicate criterion, whose range the seller learns.
pub fn revealed(screen: &Screen, offer: &ComparedJson, one: &RequirementJson) -> Facts {
    criterion(screen, one).text("from", seller(offer))
}

fn requirement(screen: &Screen, one: &RequirementJson) -> String {
    let facts = criterion(screen, one);
    let id = match one.because.as_deref() {
        None => "wishes-needs-met",
        Some("missing") => "wishes-needs-missing",
        Some("unknown" | "other_currency") => "wishes-needs-unknown",
        Some(_) => "wishes-needs-failed",
    };
    screen.text(id, &facts)
}

/// One row of the comparison. Each text is quoted, and so is a name that no category knows.
fn fact(screen: &Screen, offer: &ComparedJson, name: &str, value: &Value) -> String {
    let known = Category::ALL.into_iter().flat_map(facts::of).find(|fact| fact.name == name);
    let is_number = |text: &str| text.bytes().all(|byte| b"0123456789.-".contains(&byte));
    let value = match value {
        Value::Bool(is) => screen.word(if *is { "page-yes" } else { "page-no" }),
        Value::String(text) if !is_number(text) => quoted(screen, text),
        _ if known.is_some_and(|fact| fact.of == Type::Decimal) => {
            figure(screen, &format!("{} {}", forms::value(value), offer.tariff.currency))
        }
        _ => plain(&forms::value(value)),
    };
    match known {
        Some(fact) => format!("{}{}{value}", fact.label(screen.lang()), screen.word("label-colon")),
        None => screen.text("wishes-offer-adds", &Facts::none().text("name", quotable(name)).text("value", value)),
    }
}
