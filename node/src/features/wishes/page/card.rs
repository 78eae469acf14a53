//! One offer in the comparison. All cards of a screen have the same rows, so that these stand side by side.

use allod_formats::{
    offer::facts::{self, Fact},
    time_text::parse_duration,
};
use allod_protocol::model::{
    market::{Category, ComputedAnswer},
    value::Type,
};
use maud::{Markup, Render, html};
use serde_json::Value;

use super::{
    parts::{amount, is_against_terms, is_chosen, is_open, path, seller, title},
    tariff::fits_the_form,
};
use crate::{
    client::Url,
    features::{
        insights::figures::{money, number},
        wishes::{
            json::{ComparedJson, RequirementJson, TariffJson, WishJson},
            wording,
        },
    },
    page::{
        Locale, PageContext, bdi, marked, texts,
        things::{self, gather},
    },
};

/// The rows that at least one of the offers on a screen fills.
pub struct Rows {
    facts: Vec<&'static Fact>,
    has_other_facts: bool,
    has_criteria: bool,
    has_sellers: bool,
}

impl Rows {
    pub fn of(wish: &WishJson, offers: &[ComparedJson]) -> Self {
        let known = Category::parse(&wish.category).map(facts::of).unwrap_or_default();
        let names = Vec::from_iter(offers.iter().flat_map(|offer| offer.facts.keys()));
        Self {
            facts: known.iter().filter(|fact| names.contains(&&fact.name)).collect(),
            has_other_facts: names.iter().any(|name| known.iter().all(|fact| fact.name != **name)),
            has_criteria: offers.iter().any(|offer| !offer.requires.is_empty()),
            has_sellers: offers.iter().any(|offer| offer.via != "typed"),
        }
    }
}

pub fn card(context: &PageContext, wish: &WishJson, rows: &Rows, offer: &ComparedJson, is_lowest: bool) -> Markup {
    let (locale, is_typed) = (&context.locale, offer.via == "typed");
    let row = |id: &str, value: Markup| html! { div { dt { (locale.word(id)) } dd { (value) } } };
    let unstated = || html! { span.soft { (locale.word("wishes-page-unstated")) } };
    let if_stated = |value: Markup| if is_typed { unstated() } else { value };
    let others = Vec::from_iter(offer.facts.iter().filter(|(name, _)| rows.facts.iter().all(|row| row.name != **name)));
    html! {
        li.offer {
            div {
                h2.name { (bdi(seller(offer))) }
                @if offer.name != offer.from && offer.name != seller(offer) { p { q { (bdi(&offer.name)) } } }
            }
            div.tight {
                (price(locale, offer, is_lowest))
                @if is_against_terms(offer) && !is_chosen(wish, offer) {
                    p.late { (locale.word("wishes-page-against-terms")) }
                }
            }
            dl {
                (row("wishes-page-row-price", tariff(locale, &offer.tariff)))
                @for fact in &rows.facts {
                    @let value = offer.facts.get(&fact.name).map(|value| stated(locale, offer, fact.of, value));
                    div { dt { (fact.label(locale.lang())) } dd { (value.unwrap_or_else(unstated)) } }
                }
                @if rows.has_other_facts {
                    (row("wishes-page-row-other", html! {
                        @if others.is_empty() { (unstated()) }
                        @for (name, value) in &others {
                            p { q { (bdi(name)) } " " (stated(locale, offer, Type::Text, value)) }
                        }
                    }))
                }
                @if rows.has_criteria { (row("wishes-page-row-criteria", criteria(locale, offer))) }
                @if rows.has_sellers {
                    (row("wishes-page-row-learns", if_stated(learns(locale, offer))))
                    (row("wishes-page-row-terms", if_stated(terms(locale, offer))))
                    (row("wishes-page-row-origin", origin(locale, offer)))
                }
            }
            div.actions { (actions(context, wish, offer)) }
        }
    }
}

/// The first year's price, and how it compares.
pub fn price(locale: &Locale, offer: &ComparedJson, is_lowest: bool) -> Markup {
    let saves = offer.saves.as_deref().unwrap_or_default();
    let by = [("saves", amount(locale, saves.trim_start_matches('-')).into())];
    let reason = |family: &str, word: &str| locale.word(&format!("{family}-{}", word.replace('_', "-")));
    html! {
        @if let Some(price) = &offer.price {
            p.first {
                @if offer.estimated { span { (locale.word("wishes-page-about")) } " " }
                span.price { (amount(locale, price)) }
            }
            p.soft.small { (locale.word("wishes-page-first-year")) }
            @if is_lowest { p.best { (locale.word("wishes-page-lowest")) } }
        } @else {
            p { b { (locale.word("wishes-page-no-price")) } }
        }
        @match offer.unpriced_because.as_deref() {
            Some("no_readings") => p { (locale.word("wishes-page-needs-readings")) },
            Some("no_off_peak") => p { (locale.word("wishes-page-needs-hours")) },
            Some(why) => p { (reason("wishes-unpriced", why)) },
            None => {},
        }
        @if !offer.eligible { p.late { (locale.word("wishes-page-not-eligible")) } }
        @if offer.current {
            p { b { (locale.word("wishes-offer-current")) } }
        } @else if saves.starts_with("0.00 ") {
            p { (locale.word("wishes-offer-same")) }
        } @else if !saves.is_empty() {
            p { (locale.say(if saves.starts_with('-') { "wishes-offer-dearer" } else { "wishes-offer-saves" }, by)) }
        }
        @if offer.omits_kwh { p.late { (locale.word("wishes-offer-omits-kwh")) } }
        @if offer.over_max { p { (locale.word("wishes-offer-over-max")) } }
        @if offer.other_currency { p { (locale.word("wishes-offer-other-currency")) } }
        @for why in &offer.estimated_because { p.soft.small { (reason("wishes-estimated", why)) } }
    }
}

/// The parts of a price, as its company states them.
fn tariff(locale: &Locale, tariff: &TariffJson) -> Markup {
    let price = |digits: &str| ("price", money(locale, number(digits), &tariff.currency).into());
    let weekdays = locale.text("wishes-weekdays", []);
    let day = |day: &u8| weekdays.split('|').nth(usize::from(day.checked_sub(1)?));
    let meter = locale.text("wishes-price-meter", []);
    let has_no_other = tariff.kwh.is_none() && tariff.monthly == "0";
    html! {
        @if tariff.once != "0" || has_no_other { p { (locale.say("wishes-price-once", [price(&tariff.once)])) } }
        @if tariff.monthly != "0" { p { (locale.say("wishes-price-monthly", [price(&tariff.monthly)])) } }
        @if let Some(kwh) = &tariff.kwh { p { (locale.say("wishes-price-kwh", [price(kwh)])) } }
        @for rate in &tariff.rates {
            @let hours = if rate.hours == "meter" { &meter } else { &rate.hours };
            @let hours = Some(hours.as_str()).filter(|hours| *hours != "00:00-00:00" || rate.days.is_empty());
            @let when = Vec::from_iter(rate.days.iter().filter_map(day).chain(hours)).join(" ");
            @let zone = tariff.zone.as_deref().filter(|_| rate.hours != "meter");
            @let when = crate::features::wishes::wording::with_zone(locale.lang(), when, zone);
            p { (locale.say("wishes-price-rate", [price(&rate.kwh), ("when", when.into())])) }
        }
    }
}

fn stated(locale: &Locale, offer: &ComparedJson, of: Type, value: &Value) -> Markup {
    let written = things::read(locale, value);
    match (of, value, written.parse()) {
        (Type::Decimal, _, Ok(digits)) => money(locale, digits, &offer.tariff.currency).render(),
        (_, Value::String(text), _) => html! { q { (bdi(text)) } },
        _ => written.render(),
    }
}

/// What a criterion is about, and what it wants.
pub fn criterion(locale: &Locale, offer: &ComparedJson, one: &RequirementJson) -> Markup {
    let bound = |id: &str, digits: &String| {
        let figure = match ComputedAnswer::parse(&one.answer) {
            Some(ComputedAnswer::EnergyYearly) => format!("{}\u{a0}kWh", locale.amount(digits)),
            Some(ComputedAnswer::NightShare) => locale.text("wishes-page-percent", [("number", digits.into())]),
            Some(ComputedAnswer::SpendMonthly | ComputedAnswer::IncomeMonthly) => {
                money(locale, number(digits), &offer.tariff.currency)
            }
            _ => locale.amount(digits),
        };
        locale.say(id, [("number", figure.into())])
    };
    let mut wanted = Vec::from_iter(one.min.iter().map(|min| bound("wishes-needs-min", min)));
    wanted.extend(one.max.iter().map(|max| bound("wishes-needs-max", max)));
    wanted.extend(one.is.iter().map(|is| bdi(&wording::answer(locale.lang(), &one.answer, is).1)));
    let label = wording::answer(locale.lang(), &one.answer, &Value::Null).0;
    html! { (bdi(&label)) (locale.word("label-colon")) (locale.list(&wanted)) }
}

fn criteria(locale: &Locale, offer: &ComparedJson) -> Markup {
    html! {
        @if offer.requires.is_empty() {
            @let id = if offer.via == "typed" { "wishes-page-unstated" } else { "wishes-page-no-criteria" };
            span.soft { (locale.word(id)) }
        }
        @for one in &offer.requires {
            @let own = wording::answer(locale.lang(), &one.answer, one.value.as_ref().unwrap_or(&Value::Null)).1;
            p {
                (criterion(locale, offer, one)) br;
                @match one.because.as_deref() {
                    None => span.best { (locale.word("wishes-page-met")) },
                    Some(why) => {
                        span.late { (locale.word("wishes-page-not-met")) } " "
                        @match why {
                            "missing" => a href="/answers" { (locale.word("wishes-page-answer-missing")) },
                            "unknown" => (locale.word("wishes-page-answer-unknown")),
                            _ => (locale.say("wishes-page-answer-own", [("value", own.into())])),
                        }
                    },
                }
            }
        }
    }
}

fn learns(locale: &Locale, offer: &ComparedJson) -> Markup {
    let things = gather(locale, texts(&offer.asks).into_iter().map(|path| (path, None)).collect());
    let seconds = parse_duration(&offer.keeps).unwrap_or_default().as_secs();
    let units = [(365 * 86_400, "years"), (86_400, "days")];
    let (each, unit) = units.into_iter().find(|unit| seconds.is_multiple_of(unit.0)).unwrap_or(units[1]);
    let span = [("count", seconds.div_ceil(each).into()), ("unit", unit.to_owned().into())];
    html! {
        @if things.is_empty() {
            (locale.word("wishes-page-learns-nothing"))
        } @else {
            p { (marked(locale.list(&Vec::from_iter(things.iter().map(|thing| bdi(&thing.label)))))) }
            p { (locale.say("wishes-page-keeps", span)) ", " (things::purpose(locale, &offer.purpose)) }
        }
    }
}

fn terms(locale: &Locale, offer: &ComparedJson) -> Markup {
    match offer.takes_terms {
        Some(true) => locale.word("wishes-offer-takes-terms"),
        _ => html! { b { (locale.word("wishes-offer-against-terms")) } },
    }
}

/// Who vouches for the offer's company, and until when it holds.
pub fn origin(locale: &Locale, offer: &ComparedJson) -> Markup {
    let id = match (offer.via.as_str(), offer.checked_by.as_deref()) {
        ("typed", _) => "wishes-offer-typed",
        ("peer", Some(_)) => "wishes-offer-of-peer",
        ("peer", None) => "wishes-offer-unchecked",
        (_, Some("me")) => "wishes-offer-by-me",
        _ => "wishes-offer-by-market",
    };
    html! {
        @if offer.checked_by.is_some() { p { b { (bdi(&offer.from)) } } }
        p.small {
            (locale.about(id, seller(offer)))
            @if let Some(valid) = &offer.valid {
                " " (locale.say("wishes-offer-valid", [("day", locale.day(valid).into())]))
            }
        }
    }
}

fn actions(context: &PageContext, wish: &WishJson, offer: &ComparedJson) -> Markup {
    let (locale, home) = (&context.locale, || path(&wish.intent));
    let which = html! { span.unseen { " " (bdi(&title(offer))) } };
    let choose = home().word("choose").with("offer", &offer.offer);
    html! {
        @if is_chosen(wish, offer) {
            span.best { (locale.word("wishes-page-your-choice")) }
        } @else if !is_open(wish) {
        } @else if offer.via == "typed" {
            @if fits_the_form(offer) {
                a href=(home().word("tariff").with("offer", &offer.offer).as_str()) {
                    (locale.word("wishes-page-change")) (which)
                }
            }
            form method="post" action=(context.to(home().word("remove").as_str())) {
                button.plain name="offer" value=(offer.offer) { (locale.word("wishes-page-remove")) (which) }
            }
        } @else {
            @if !offer.eligible {
            } @else if !is_against_terms(offer) {
                a.button.second href=(choose.as_str()) { (locale.word("wishes-page-choose")) (which) }
            } @else if let Some(theirs) = offer.terms.first() {
                a.button.second href=(choose.with("terms", theirs).as_str()) {
                    (locale.word("wishes-page-see-terms")) (which)
                }
            }
            @if offer.via == "market" {
                @let block = Url::new("/buy/sources/block").with("domain", seller(offer)).with("then", home().as_str());
                a.small href=(block.as_str()) { (locale.word("wishes-page-block")) (which) }
            }
        }
    }
}
