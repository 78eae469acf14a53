//! One offer in the comparison. All cards of a screen have the same rows, so that these stand side by side.

use allod_api::{
    CheckedBy, ComparedJson, OfferNumber, OfferSource, OptionalWord, RequirementJson, TariffJson, Url, WishJson,
};
use allod_formats::{
    offer::facts::{self, Fact},
    time_text::parse_duration,
};
use allod_messages::{buying, things};
use allod_protocol::model::{market::ComputedAnswer, value::Type};
use maud::{Markup, Render, html};
use serde_json::Value;

use super::{
    parts::{path, seller, title},
    tariff::fits_the_form,
};
use crate::framework::{Locale, PageContext, bdi, marked};

/// The rows that at least one of the offers on a screen fills.
pub struct Rows {
    facts: Vec<&'static Fact>,
    has_other_facts: bool,
    has_criteria: bool,
    has_sellers: bool,
}

impl Rows {
    pub fn of(wish: &WishJson, offers: &[ComparedJson]) -> Self {
        let known = wish.category.known().map(facts::of).unwrap_or_default();
        let names = Vec::from_iter(offers.iter().flat_map(|offer| offer.facts.keys()));
        Self {
            facts: known.iter().filter(|fact| names.contains(&&fact.name)).collect(),
            has_other_facts: names.iter().any(|name| known.iter().all(|fact| fact.name != **name)),
            has_criteria: offers.iter().any(|offer| !offer.requires.is_empty()),
            has_sellers: offers.iter().any(|offer| !offer.is_typed()),
        }
    }
}

pub fn card(context: &PageContext, wish: &WishJson, rows: &Rows, offer: &ComparedJson, is_lowest: bool) -> Markup {
    let locale = &context.locale;
    let row = |id: &str, value: Markup| html! { div { dt { (locale.say(id)) } dd { (value) } } };
    let unstated = || html! { span.soft { (locale.say("wishes-page-unstated")) } };
    let if_stated = |value: Markup| if offer.is_typed() { unstated() } else { value };
    let others = Vec::from_iter(offer.facts.iter().filter(|(name, _)| rows.facts.iter().all(|row| row.name != **name)));
    html! {
        li.offer {
            div {
                h2.name { (bdi(seller(offer))) }
                @if offer.name != offer.from && offer.name != seller(offer) { p { q { (bdi(&offer.name)) } } }
            }
            div.tight {
                (price(locale, offer, is_lowest))
                @if offer.is_against_terms() && !wish.has_chosen(offer) {
                    p.late { (locale.say("wishes-page-against-terms")) }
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
    let reason = |family: &str, word: &str| locale.say(format!("{family}-{}", word.replace('_', "-")));
    html! {
        @if let Some(price) = &offer.price {
            p.first {
                @if offer.estimated { span { (locale.say("wishes-page-about")) } " " }
                span.price { (locale.money(price.number, &price.currency)) }
            }
            p.soft.small { (locale.say("wishes-page-first-year")) }
            @if is_lowest { p.best { (locale.say("wishes-page-lowest")) } }
        } @else {
            p { b { (locale.say("wishes-page-no-price")) } }
        }
        @match offer.unpriced_because.as_deref() {
            Some("no_readings") => p { (locale.say("wishes-page-needs-readings")) },
            Some("no_off_peak") => p { (locale.say("wishes-page-needs-hours")) },
            Some(why) => p { (reason("wishes-unpriced", why)) },
            None => {},
        }
        @if !offer.eligible { p.late { (locale.say("wishes-page-not-eligible")) } }
        @if offer.current {
            p { b { (locale.say("wishes-offer-current")) } }
        } @else if let Some(saving) = buying::saving(locale, offer) {
            p { (locale.say(saving)) }
        }
        @if offer.omits_kwh { p.late { (locale.say("wishes-offer-omits-kwh")) } }
        @if offer.over_max { p { (locale.say("wishes-offer-over-max")) } }
        @if offer.other_currency { p { (locale.say("wishes-offer-other-currency")) } }
        @for why in &offer.estimated_because { p.soft.small { (reason("wishes-estimated", why)) } }
    }
}

/// The parts of a price, as its company states them.
fn tariff(locale: &Locale, tariff: &TariffJson) -> Markup {
    let price = |number: OfferNumber| locale.money(number.0, &tariff.currency);
    let weekdays = locale.text("wishes-weekdays");
    let day = |day: &u8| weekdays.split('|').nth(usize::from(day.checked_sub(1)?));
    let meter = locale.text("wishes-price-meter");
    let has_no_other = tariff.kwh.is_none() && tariff.monthly.is_zero();
    html! {
        @if !tariff.once.is_zero() || has_no_other {
            p { (locale.say(msg!("wishes-price-once", price = price(tariff.once)))) }
        }
        @if !tariff.monthly.is_zero() {
            p { (locale.say(msg!("wishes-price-monthly", price = price(tariff.monthly)))) }
        }
        @if let Some(kwh) = tariff.kwh { p { (locale.say(msg!("wishes-price-kwh", price = price(kwh)))) } }
        @for rate in &tariff.rates {
            @let hours = if rate.is_by_meter() { &meter } else { &rate.hours };
            @let hours = Some(hours.as_str()).filter(|hours| *hours != "00:00-00:00" || rate.days.is_empty());
            @let when = Vec::from_iter(rate.days.iter().filter_map(day).chain(hours)).join(" ");
            @let zone = tariff.zone.as_deref().filter(|_| !rate.is_by_meter());
            @let when = buying::with_zone(locale.lang(), when, zone);
            p { (locale.say(msg!("wishes-price-rate", price = price(rate.kwh), when))) }
        }
    }
}

fn stated(locale: &Locale, offer: &ComparedJson, of: Type, value: &Value) -> Markup {
    let written = things::read(locale, value);
    match (of, value, written.parse()) {
        (Type::Decimal, _, Ok(digits)) => locale.money(digits, &offer.tariff.currency).render(),
        (_, Value::String(text), _) => html! { q { (bdi(text)) } },
        _ => written.render(),
    }
}

/// What a criterion is about, and what it wants.
pub fn criterion(locale: &Locale, offer: &ComparedJson, one: &RequirementJson) -> Markup {
    let bound = |id: &str, number: &OfferNumber| {
        let digits = &number.to_string();
        let figure = match ComputedAnswer::parse(&one.answer) {
            Some(ComputedAnswer::EnergyYearly) => format!("{}\u{a0}kWh", locale.amount(digits)),
            Some(ComputedAnswer::NightShare) => locale.text(msg!("wishes-page-percent", number = digits)),
            Some(ComputedAnswer::SpendMonthly | ComputedAnswer::IncomeMonthly) => {
                locale.money(number.0, &offer.tariff.currency)
            }
            _ => locale.amount(digits),
        };
        locale.say(msg!(id, number = figure))
    };
    let mut wanted = Vec::from_iter(one.min.iter().map(|min| bound("wishes-needs-min", min)));
    wanted.extend(one.max.iter().map(|max| bound("wishes-needs-max", max)));
    wanted.extend(one.is.iter().map(|is| bdi(&buying::answer(locale.lang(), &one.answer, is).1)));
    let label = buying::answer(locale.lang(), &one.answer, &Value::Null).0;
    html! { (bdi(&label)) (locale.say("label-colon")) (locale.list(&wanted)) }
}

fn criteria(locale: &Locale, offer: &ComparedJson) -> Markup {
    html! {
        @if offer.requires.is_empty() {
            @let id = if offer.is_typed() { "wishes-page-unstated" } else { "wishes-page-no-criteria" };
            span.soft { (locale.say(id)) }
        }
        @for one in &offer.requires {
            @let own = buying::answer(locale.lang(), &one.answer, one.value.as_ref().unwrap_or(&Value::Null)).1;
            p {
                (criterion(locale, offer, one)) br;
                @match one.because.as_deref() {
                    None => span.best { (locale.say("wishes-page-met")) },
                    Some(why) => {
                        span.late { (locale.say("wishes-page-not-met")) } " "
                        @match why {
                            "missing" => (locale.link("/answers", "wishes-page-answer-missing")),
                            "unknown" => (locale.say("wishes-page-answer-unknown")),
                            _ => (locale.say(msg!("wishes-page-answer-own", value = own))),
                        }
                    },
                }
            }
        }
    }
}

fn learns(locale: &Locale, offer: &ComparedJson) -> Markup {
    let things = things::of_selectors(locale, &offer.asks);
    let seconds = parse_duration(&offer.keeps).unwrap_or_default().as_secs();
    let units = [(365 * 86_400, "years"), (86_400, "days")];
    let (each, unit) = units.into_iter().find(|unit| seconds.is_multiple_of(unit.0)).unwrap_or(units[1]);
    let keeps = msg!("wishes-page-keeps", count = seconds.div_ceil(each), unit = unit.to_owned());
    html! {
        @if things.is_empty() {
            (locale.say("wishes-page-learns-nothing"))
        } @else {
            p { (marked(locale.list(&Vec::from_iter(things.iter().map(|thing| bdi(&thing.label)))))) }
            p { (locale.say(keeps)) ", " (things::purpose(locale, &offer.purpose)) }
        }
    }
}

fn terms(locale: &Locale, offer: &ComparedJson) -> Markup {
    match offer.takes_terms {
        Some(true) => locale.say("wishes-offer-takes-terms"),
        _ => html! { b { (locale.say("wishes-offer-against-terms")) } },
    }
}

/// Who vouches for the offer's company, and until when it holds.
pub fn origin(locale: &Locale, offer: &ComparedJson) -> Markup {
    let id = match offer.via.known() {
        Some(OfferSource::Typed) => "wishes-offer-typed",
        Some(OfferSource::Peer) if offer.checked_by.is_some() => "wishes-offer-of-peer",
        Some(OfferSource::Peer) => "wishes-offer-unchecked",
        _ if offer.checked_by.is(CheckedBy::Me) => "wishes-offer-by-me",
        _ => "wishes-offer-by-market",
    };
    html! {
        @if offer.checked_by.is_some() { p { b { (bdi(&offer.from)) } } }
        p.small {
            (locale.about(id, seller(offer)))
            @if let Some(valid) = offer.valid {
                " " (locale.say(msg!("wishes-offer-valid", day = valid)))
            }
        }
    }
}

fn actions(context: &PageContext, wish: &WishJson, offer: &ComparedJson) -> Markup {
    let (locale, home) = (&context.locale, || path(&wish.intent));
    let which = html! { span.unseen { " " (bdi(&title(offer))) } };
    let choose = home().word("choose").with("offer", &offer.offer);
    html! {
        @if wish.has_chosen(offer) {
            span.best { (locale.say("wishes-page-your-choice")) }
        } @else if !wish.is_open() {
        } @else if offer.is_typed() {
            @if fits_the_form(offer) {
                a href=(home().word("tariff").with("offer", &offer.offer).as_str()) {
                    (locale.say("wishes-page-change")) (which)
                }
            }
            form method="post" action=(context.to(home().word("remove").as_str())) {
                button.plain name="offer" value=(offer.offer) { (locale.say("wishes-page-remove")) (which) }
            }
        } @else {
            @if !offer.eligible {
            } @else if !offer.is_against_terms() {
                a.button.second href=(choose.as_str()) { (locale.say("wishes-page-choose")) (which) }
            } @else if let Some(theirs) = offer.terms.first() {
                a.button.second href=(choose.with("terms", theirs).as_str()) {
                    (locale.say("wishes-page-see-terms")) (which)
                }
            }
            @if offer.via == OfferSource::Market {
                @let block = Url::new("/buy/sources/block").with("domain", seller(offer)).with("then", home().as_str());
                a.small href=(block.as_str()) { (locale.say("wishes-page-block")) (which) }
            }
        }
    }
}
