//! One offer in the comparison. All cards of a screen have the same facts in the same order, so
//! that these stand side by side.

use std::cmp::Ordering;

use allod_api::{
    CheckedBy, ComparedJson, OfferAmount, OfferNumber, OfferSource, OptionalWord, QuoteRequestJson,
    RequirementJson, SwitchStage, TariffJson, Url,
};
use allod_finance::{
    offer::facts::for_category,
    tariff::{PricingError, Verdict},
};
use allod_messages::{HtmlExt, answers::describe_answer, fields};
use allod_page::{
    computer::filled_form::{capitalised_tag, duration_text},
    framework::{PageContext, bdi, company_path, parts::*},
};
use allod_protocol::model::{relay::ComputedAnswer, value::Type};
use itertools::{Itertools, chain};
use maud::{Html, ToHtml, html};
use rust_decimal::Decimal;
use serde_json::Value;

use super::{
    parts::{action_path, offer_title, quote_request_path, seller},
    tariff::fits_the_form,
};
use crate::wording::buying;

/// Renders one of the offers `shown`, with the facts that at least one of them states.
pub fn offer_card(
    context: &PageContext,
    quote_request: &QuoteRequestJson,
    shown: &[ComparedJson],
    offer: &ComparedJson,
    is_cheapest: bool,
) -> Card {
    let title = html! {
        span.name {
            @match &offer.peer {
                Some(peer) => (name_link(company_path(peer), seller(offer))),
                None => (bdi(seller(offer))),
            }
        }
        @if offer.name != offer.from && offer.name != seller(offer) { " " span.hint { (quoted(&offer.name)) } }
    };
    let tags = html! {
        (render_role_tag(quote_request, offer))
        @if is_cheapest { (tag(Tone::Good, "quote-requests-page-lowest")) }
        (render_price_tags(offer))
        @if !offer.eligible { (tag(Tone::Bad, "quote-requests-page-not-eligible")) }
    };
    let price = html! {
        (footnote("quote-requests-page-first-year"))
        p.value { b { (render_price(offer)) } }
        @if !tags.is_empty() { p.marks { (tags) } }
        @if let Some(id) = unpriced_reason_id(offer) { (footnote(id)) }
    };

    Card::new(title)
        .padded(html! { div { (price) } })
        .part(facts(html! {
            (fact("offers-column-price", render_tariff(&offer.tariff)))
            (render_stated_facts(quote_request, shown, offer))
            (render_conditions(shown, offer))
        }))
        .footer(render_actions(context, quote_request, offer))
}

/// The cost of the first year.
pub fn render_price(offer: &ComparedJson) -> Html {
    let Some(price) = &offer.price else {
        return say("quote-requests-page-no-price");
    };
    render_amount(offer, price.number, &price.currency)
}

fn render_amount(offer: &ComparedJson, number: Decimal, currency: &str) -> Html {
    let price = locale().money(number, currency);
    if offer.estimated {
        say(msg!("quote-requests-cell-about", price))
    } else {
        price.to_html()
    }
}

/// Tags that say how the price compares, and what it leaves out.
pub fn render_price_tags(offer: &ComparedJson) -> Html {
    html! {
        @if offer.eligible && !offer.current {
            @if let Some(saving) = &offer.saves { (render_saving_tag(offer, saving)) }
        }
        @if offer.omits_kwh { (capitalised_tag(Tone::Bad, "quote-requests-cell-omits-kwh")) }
        @if offer.over_max { (capitalised_tag(Tone::Plain, "quote-requests-cell-over-max")) }
        @if offer.other_currency { (capitalised_tag(Tone::Plain, "quote-requests-cell-other-currency")) }
    }
}

fn render_saving_tag(offer: &ComparedJson, saving: &OfferAmount) -> Html {
    let amount = render_amount(offer, saving.number.abs(), &saving.currency);
    match saving.number.cmp(&Decimal::ZERO) {
        Ordering::Greater => capitalised_tag(Tone::Good, msg!("quote-requests-page-saves", amount)),
        Ordering::Equal => tag(Tone::Plain, "quote-requests-page-same"),
        Ordering::Less => capitalised_tag(Tone::Plain, msg!("quote-requests-page-dearer", amount)),
    }
}

/// A tag for the chosen offer, and for what the user has now.
fn render_role_tag(quote_request: &QuoteRequestJson, offer: &ComparedJson) -> Html {
    let has_switched = quote_request
        .switch
        .as_ref()
        .is_some_and(|switch| switch.stage == SwitchStage::Done);
    if quote_request.has_chosen(offer) {
        tag(Tone::Good, "quote-requests-page-your-choice")
    } else if offer.current && has_switched {
        tag(Tone::Plain, "quote-requests-page-previous")
    } else if offer.current {
        capitalised_tag(Tone::Plain, "quote-requests-cell-current")
    } else {
        Html::default()
    }
}

/// Why the offer has no price, unless a form above the offers asks for what is missing.
fn unpriced_reason_id(offer: &ComparedJson) -> Option<&'static str> {
    match offer.unpriced_because.as_deref()?.parse().ok()? {
        PricingError::UnknownZone => Some("quote-requests-unpriced-unknown-zone"),
        PricingError::TwoClocks => Some("quote-requests-unpriced-two-clocks"),
        PricingError::OutOfRange => Some("quote-requests-unpriced-out-of-range"),
        _ => None,
    }
}

fn not_stated() -> Html {
    muted_text("offers-not-stated")
}

/// What the companies state beside their prices, such as a minimum term.
fn render_stated_facts(
    quote_request: &QuoteRequestJson,
    shown: &[ComparedJson],
    offer: &ComparedJson,
) -> Html {
    let known = quote_request
        .category
        .known()
        .map(for_category)
        .unwrap_or_default();
    let is_other = |name: &String| known.iter().all(|fact| fact.name != *name);
    let names = || shown.iter().flat_map(|offer| offer.facts.keys());
    let others = Vec::from_iter(offer.facts.iter().filter(|(name, _)| is_other(name)));

    html! {
        @for kind in known.iter().filter(|kind| names().contains(&kind.name)) {
            @let value = offer.facts.get(&kind.name).map(|value| render_stated_value(offer, kind.of, value));
            (fact(kind.label(lang()).to_html(), value.unwrap_or_else(not_stated)))
        }
        @if names().any(is_other) {
            (fact("quote-requests-page-row-other", html! {
                @if others.is_empty() { (not_stated()) }
                @for (name, value) in &others {
                    p { (quoted(name)) " " (render_stated_value(offer, Type::Text, value)) }
                }
            }))
        }
    }
}

/// Who can choose the offer, what they lend, and whom it is from.
fn render_conditions(shown: &[ComparedJson], offer: &ComparedJson) -> Html {
    let unless_typed = |value: Html| {
        if offer.is_typed() {
            not_stated()
        } else {
            value
        }
    };
    let terms = if offer.takes_terms == Some(true) {
        say("quote-requests-page-terms-accepted")
    } else if offer.is_against_terms() {
        tag(Tone::Bad, "quote-requests-page-terms-refused")
    } else {
        say("quote-requests-page-terms-refused")
    };
    let last_day = offer.valid.as_ref().map(|day| locale().day(day).to_html());

    html! {
        @if shown.iter().any(|offer| !offer.requires.is_empty()) {
            (fact("quote-requests-page-row-criteria", render_criteria(offer)))
        }
        @if !shown.iter().all(ComparedJson::is_typed) {
            (fact("quote-requests-page-row-learns", unless_typed(render_asked_details(offer))))
            (fact("terms-page", unless_typed(terms)))
            (fact("column-expires", last_day.unwrap_or_else(not_stated)))
            (fact("quote-requests-page-row-origin", render_origin(offer)))
        }
    }
}

/// The parts of a price, as its company states them.
fn render_tariff(tariff: &TariffJson) -> Html {
    let weekdays = say_text("quote-requests-weekdays");
    let day = |day: &u8| weekdays.split('|').nth(usize::from(day.checked_sub(1)?));
    let meter = say_text("quote-requests-price-meter");

    html! {
        @for price in buying::base_prices(&locale(), tariff) { p { (price) } }
        @for rate in &tariff.rates {
            @let hours = if rate.is_by_meter() { &meter } else { &rate.hours };
            @let is_whole_day = hours == "00:00-00:00" && !rate.days.is_empty();
            @let hours = if is_whole_day { None } else { Some(hours.as_str()) };
            @let when = rate.days.iter().filter_map(day).chain(hours).join(" ");
            @let zone = if rate.is_by_meter() { None } else { tariff.zone.as_deref() };
            @let when = buying::with_zone(lang(), when, zone);
            @let price = locale().money(rate.kwh.0, &tariff.currency);
            p { (msg!("quote-requests-price-rate", price, when)) }
        }
    }
}

fn render_stated_value(offer: &ComparedJson, of: Type, value: &Value) -> Html {
    let written = fields::format_untyped(&locale(), value);
    match (of, value, written.parse()) {
        (Type::Decimal, _, Ok(digits)) => locale().money(digits, &offer.tariff.currency).to_html(),
        (_, Value::String(text), _) => quoted(text),
        _ => written.to_html(),
    }
}

/// What a criterion is about, and what it wants.
pub fn render_criterion(offer: &ComparedJson, one: &RequirementJson) -> Html {
    let bound = |id: &str, number: OfferNumber| {
        let digits = &number.to_string();
        let figure = match ComputedAnswer::parse(&one.answer) {
            Some(ComputedAnswer::EnergyYearly) => format!("{}\u{a0}kWh", locale().amount(digits)),
            Some(ComputedAnswer::NightShare) => {
                say_text(msg!("quote-requests-page-percent", number = digits))
            }
            Some(ComputedAnswer::SpendMonthly | ComputedAnswer::IncomeMonthly) => {
                locale().money(number.0, &offer.tariff.currency)
            }
            _ => locale().amount(digits),
        };
        say(msg!(id, number = figure))
    };

    let wanted = chain!(
        one.min.map(|min| bound("quote-requests-needs-min", min)),
        one.max.map(|max| bound("quote-requests-needs-max", max)),
        one.is
            .as_ref()
            .map(|is| bdi(&describe_answer(lang(), &one.answer, is).1)),
    );
    let label = describe_answer(lang(), &one.answer, &Value::Null).0;
    html! { (bdi(&label)) (say("label-colon")) (join_full_list(wanted)) }
}

fn render_criteria(offer: &ComparedJson) -> Html {
    html! {
        @if offer.requires.is_empty() {
            @if offer.is_typed() { (not_stated()) } @else { (say("quote-requests-switch-none")) }
        }
        @for requirement in &offer.requires {
            p { (render_verdict(requirement)) " " span.hint { (render_criterion(offer, requirement)) } }
        }
    }
}

/// Whether the user meets a criterion, and why not.
fn render_verdict(requirement: &RequirementJson) -> Html {
    match requirement.because.as_deref().map(str::parse) {
        None => say("quote-requests-page-met"),
        Some(Ok(Verdict::Missing)) => link_to("/answers", "quote-requests-page-answer-missing"),
        Some(Ok(Verdict::Unknown)) => failure_text("quote-requests-page-answer-unknown"),
        Some(_) => {
            let own = requirement.value.as_ref().unwrap_or(&Value::Null);
            let (_, value) = describe_answer(lang(), &requirement.answer, own);
            failure_text(msg!("quote-requests-page-not-met", value))
        }
    }
}

/// The details that the company would get, for how long and what for.
fn render_asked_details(offer: &ComparedJson) -> Html {
    let details = fields::groups_of_selectors(&locale(), &offer.asks);
    if details.is_empty() {
        return say("label-nothing");
    }

    html! {
        @for detail in &details { mark { (bdi(&detail.label)) } " " }
        span.hint.sentence { (duration_text(&offer.keeps)) ", " (fields::purpose(&locale(), &offer.purpose)) }
    }
}

/// Whether the offer's company is verified, with the whole name of its web site.
pub fn render_origin(offer: &ComparedJson) -> Html {
    let is_verified = match offer.via.known() {
        Some(OfferSource::Typed) => return say("quote-requests-page-typed"),
        Some(OfferSource::Peer) => offer.checked_by.is_some(),
        _ => offer.checked_by.is(CheckedBy::Me),
    };

    html! {
        @if is_verified {
            (tag(Tone::Good, "quote-requests-page-verified")) " " span.hint { (bdi(&offer.from)) }
        } @else {
            (tag(Tone::Doubt, "page-domain-unverified"))
            @if offer.via == OfferSource::Relay {
                " " span.hint { (msg!("quote-requests-page-by-relay", site = &offer.from)) }
            }
        }
    }
}

fn render_actions(
    context: &PageContext,
    quote_request: &QuoteRequestJson,
    offer: &ComparedJson,
) -> Html {
    if !quote_request.is_open() {
        return Html::default();
    }

    let path = |action| action_path(quote_request, action);
    let named = |text| with_screen_reader_text(text, bdi(&offer_title(offer)));
    let choose_path = path("choose").with_param("offer", &offer.offer);
    let button = if !offer.eligible || offer.current {
        Html::default()
    } else if !offer.is_against_terms() {
        secondary_button_to(choose_path, named("label-choose"))
    } else if let Some(theirs) = offer.terms.first() {
        secondary_button_to(
            choose_path.with_param("terms", theirs),
            named("quote-requests-page-see-terms"),
        )
    } else {
        Html::default()
    };

    let mut menu = Menu::new(bdi(&offer_title(offer)));
    if offer.is_typed() {
        if fits_the_form(offer) {
            menu = menu.link(
                path("tariff").with_param("offer", &offer.offer),
                "page-change",
            );
        }
        let remove = html! { button name="offer" value=(offer.offer) { (say("page-remove")) } };
        menu = menu.item(context.post_form(path("remove"), remove));
    } else if offer.via == OfferSource::Relay {
        let block_path = Url::new("/buy/sources/block")
            .with_param("domain", seller(offer))
            .with_param(
                "then",
                quote_request_path(&quote_request.quote_request).as_str(),
            );
        menu = menu.link(block_path, "quote-requests-page-block");
    }
    html! { (button) (menu) }
}
