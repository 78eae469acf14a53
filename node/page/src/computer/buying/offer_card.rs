//! One offer in the comparison. All cards of a screen have the same rows, so that these stand side
//! by side.

use allod_api::{
    CheckedBy, ComparedJson, OfferNumber, OfferSource, OptionalWord, RequirementJson, SwitchJson,
    SwitchStage, TariffJson, Url, WishJson,
};
use allod_formats::{offer::facts, time_text::parse_duration};
use allod_messages::{buying, fields};
use allod_protocol::model::{market::ComputedAnswer, value::Type};
use itertools::{Itertools, chain};
use maud::{Markup, Render, html};
use serde_json::Value;

use super::{
    parts::{path, seller, title},
    tariff::fits_the_form,
};
use crate::framework::{PageContext, bdi, company_path, marked, parts::*};

/// Renders one of the offers `shown`, with the rows that at least one of them fills.
pub fn card(
    context: &PageContext,
    wish: &WishJson,
    shown: &[ComparedJson],
    offer: &ComparedJson,
    is_lowest: bool,
) -> Markup {
    let known = wish
        .category
        .known()
        .map(facts::for_category)
        .unwrap_or_default();
    let is_other = |name: &String| known.iter().all(|fact| fact.name != *name);
    let names = || shown.iter().flat_map(|offer| offer.facts.keys());
    let unstated = || muted_text("wishes-page-unstated");
    let if_stated = |value: Markup| if offer.is_typed() { unstated() } else { value };
    let terms = match offer.takes_terms {
        Some(true) => say("wishes-offer-takes-terms"),
        _ => bold("wishes-page-terms-refused"),
    };
    let others = Vec::from_iter(offer.facts.iter().filter(|(name, _)| is_other(name)));

    html! {
        li.offer {
            div {
                h2.name {
                    @match &offer.peer {
                        Some(peer) => (name_link(company_path(peer), seller(offer))),
                        None => (bdi(seller(offer))),
                    }
                }
                @if offer.name != offer.from && offer.name != seller(offer) { p { (quoted(&offer.name)) } }
            }
            div.tight {
                (price(offer, is_lowest, wish.switch.as_ref()))
                @if offer.is_against_terms() && !wish.has_chosen(offer) { (warning_line("wishes-page-against-terms")) }
            }
            dl {
                (definition_row("wishes-page-row-price", tariff(&offer.tariff)))
                @for fact in known.iter().filter(|fact| names().contains(&fact.name)) {
                    @let value = offer.facts.get(&fact.name).map(|value| stated(offer, fact.of, value));
                    (definition_row(fact.label(lang()).render(), value.unwrap_or_else(unstated)))
                }
                @if names().any(is_other) {
                    (definition_row("wishes-page-row-other", html! {
                        @if others.is_empty() { (unstated()) }
                        @for (name, value) in &others {
                            p { (quoted(name)) " " (stated(offer, Type::Text, value)) }
                        }
                    }))
                }
                @if shown.iter().any(|offer| !offer.requires.is_empty()) {
                    (definition_row("wishes-page-row-criteria", criteria(offer)))
                }
                @if !shown.iter().all(ComparedJson::is_typed) {
                    (definition_row("wishes-page-row-learns", if_stated(learns(offer))))
                    (definition_row("wishes-page-row-terms", if_stated(terms)))
                    (definition_row("wishes-page-row-origin", origin(offer)))
                }
            }
            div.actions { (actions(context, wish, offer)) }
        }
    }
}

/// The first year's price, and how it compares.
pub fn price(offer: &ComparedJson, is_lowest: bool, switch: Option<&SwitchJson>) -> Markup {
    let has_switched = switch.is_some_and(|switch| switch.stage == SwitchStage::Done);
    html! {
        @if let Some(price) = &offer.price {
            p.first {
                @if offer.estimated { span { (say("wishes-page-about")) } " " }
                span.price { (locale().money(price.number, &price.currency)) }
            }
            (footnote("wishes-page-first-year"))
            @if is_lowest { p.best { (say("wishes-page-lowest")) } }
        } @else {
            (bold_line("wishes-page-no-price"))
        }
        @match offer.unpriced_because.as_deref() {
            // The forms above the offers ask for these.
            None | Some("no_readings" | "no_off_peak") => {},
            Some(why) => p { (say(format!("wishes-unpriced-{}", why.replace('_', "-")))) },
        }
        @if !offer.eligible { (warning_line("wishes-page-not-eligible")) }
        @if offer.current {
            (bold_line(if has_switched { "wishes-offer-previous" } else { "wishes-offer-current" }))
        } @else if let Some(saving) = buying::saving_message(&locale(), offer) {
            p { (saving) }
        }
        @if offer.omits_kwh { (warning_line("wishes-offer-omits-kwh")) }
        @if offer.over_max { (paragraph("wishes-offer-over-max")) }
        @if offer.other_currency { (paragraph("wishes-offer-other-currency")) }
    }
}

/// The parts of a price, as its company states them.
fn tariff(tariff: &TariffJson) -> Markup {
    let price = |number: OfferNumber| locale().money(number.0, &tariff.currency);
    let weekdays = say_text("wishes-weekdays");
    let day = |day: &u8| weekdays.split('|').nth(usize::from(day.checked_sub(1)?));
    let meter = say_text("wishes-price-meter");
    let has_no_other = tariff.kwh.is_none() && tariff.monthly.is_zero();
    html! {
        @if !tariff.once.is_zero() || has_no_other { p { (msg!("wishes-price-once", price = price(tariff.once))) } }
        @if !tariff.monthly.is_zero() { p { (msg!("wishes-price-monthly", price = price(tariff.monthly))) } }
        @if let Some(kwh) = tariff.kwh { p { (msg!("wishes-price-kwh", price = price(kwh))) } }
        @for rate in &tariff.rates {
            @let hours = if rate.is_by_meter() { &meter } else { &rate.hours };
            @let hours = Some(hours.as_str()).filter(|hours| *hours != "00:00-00:00" || rate.days.is_empty());
            @let when = rate.days.iter().filter_map(day).chain(hours).join(" ");
            @let zone = if rate.is_by_meter() { None } else { tariff.zone.as_deref() };
            @let when = buying::with_zone(lang(), when, zone);
            p { (msg!("wishes-price-rate", price = price(rate.kwh), when)) }
        }
    }
}

fn stated(offer: &ComparedJson, of: Type, value: &Value) -> Markup {
    let written = fields::format_untyped(&locale(), value);
    match (of, value, written.parse()) {
        (Type::Decimal, _, Ok(digits)) => locale().money(digits, &offer.tariff.currency).render(),
        (_, Value::String(text), _) => quoted(text),
        _ => written.render(),
    }
}

/// What a criterion is about, and what it wants.
pub fn criterion(offer: &ComparedJson, one: &RequirementJson) -> Markup {
    let bound = |id: &str, number: OfferNumber| {
        let digits = &number.to_string();
        let figure = match ComputedAnswer::parse(&one.answer) {
            Some(ComputedAnswer::EnergyYearly) => format!("{}\u{a0}kWh", locale().amount(digits)),
            Some(ComputedAnswer::NightShare) => {
                say_text(msg!("wishes-page-percent", number = digits))
            }
            Some(ComputedAnswer::SpendMonthly | ComputedAnswer::IncomeMonthly) => {
                locale().money(number.0, &offer.tariff.currency)
            }
            _ => locale().amount(digits),
        };
        say(msg!(id, number = figure))
    };

    let wanted = chain!(
        one.min.map(|min| bound("wishes-needs-min", min)),
        one.max.map(|max| bound("wishes-needs-max", max)),
        one.is
            .as_ref()
            .map(|is| bdi(&buying::describe_answer(lang(), &one.answer, is).1)),
    );
    let label = buying::describe_answer(lang(), &one.answer, &Value::Null).0;
    html! { (bdi(&label)) (say("label-colon")) (join_full_list(wanted)) }
}

fn criteria(offer: &ComparedJson) -> Markup {
    html! {
        @if offer.requires.is_empty() {
            (muted_text(if offer.is_typed() { "wishes-page-unstated" } else { "wishes-page-no-criteria" }))
        }
        @for one in &offer.requires {
            @let own = buying::describe_answer(lang(), &one.answer, one.value.as_ref().unwrap_or(&Value::Null)).1;
            p {
                (criterion(offer, one)) br;
                @match one.because.as_deref() {
                    None => (success_text("wishes-page-met")),
                    Some(why) => {
                        (failure_text("wishes-page-not-met")) " "
                        @match why {
                            "missing" => (link_to("/answers", "wishes-page-answer-missing")),
                            "unknown" => (say("wishes-page-answer-unknown")),
                            _ => (msg!("wishes-page-answer-own", value = own)),
                        }
                    },
                }
            }
        }
    }
}

fn learns(offer: &ComparedJson) -> Markup {
    let things = fields::groups_of_selectors(&locale(), &offer.asks);
    let seconds = parse_duration(&offer.keeps).unwrap_or_default().as_secs();
    let units = [(365 * 86_400, "years"), (86_400, "days")];
    let (each, unit) = units
        .into_iter()
        .find(|unit| seconds.is_multiple_of(unit.0))
        .unwrap_or(units[1]);
    let keeps = msg!(
        "wishes-page-keeps",
        count = seconds.div_ceil(each),
        unit = unit.to_owned()
    );

    html! {
        @if things.is_empty() {
            (say("wishes-page-learns-nothing"))
        } @else {
            p { (marked(join_all_names(things.iter().map(|thing| &thing.label)))) }
            p { (keeps) ", " (fields::purpose(&locale(), &offer.purpose)) }
        }
    }
}

/// Who vouches for the offer's company, and until when it holds.
pub fn origin(offer: &ComparedJson) -> Markup {
    let id = match offer.via.known() {
        Some(OfferSource::Typed) => "wishes-offer-typed",
        Some(OfferSource::Peer) if offer.checked_by.is_some() => "wishes-offer-of-peer",
        Some(OfferSource::Peer) => "wishes-offer-unchecked",
        _ if offer.checked_by.is(CheckedBy::Me) => "wishes-offer-by-me",
        _ => "wishes-page-by-market",
    };
    html! {
        @if offer.checked_by.is_some() { (bold_line(bdi(&offer.from))) }
        p.small {
            (say_about(id, seller(offer)))
            @if let Some(day) = offer.valid { " " (msg!("wishes-offer-valid", day)) }
        }
    }
}

fn actions(context: &PageContext, wish: &WishJson, offer: &ComparedJson) -> Markup {
    let home = || path(&wish.intent);
    let named = |text| with_screen_reader_text(text, bdi(&title(offer)));
    let choose = home()
        .literal_segment("choose")
        .with_param("offer", &offer.offer);
    html! {
        @if wish.has_chosen(offer) {
            (success_text("wishes-page-your-choice"))
        } @else if !wish.is_open() {
        } @else if offer.is_typed() {
            @if offer.eligible && !offer.current { (secondary_button_to(choose, named("wishes-page-choose"))) }
            @if fits_the_form(offer) {
                (link_to(
                    home().literal_segment("tariff").with_param("offer", &offer.offer),
                    named("wishes-page-change")
                ))
            }
            form method="post" action=(context.form_action(home().literal_segment("remove"))) {
                button.plain name="offer" value=(offer.offer) { (named("wishes-page-remove")) }
            }
        } @else {
            @if !offer.eligible {
            } @else if !offer.is_against_terms() {
                (secondary_button_to(choose, named("wishes-page-choose")))
            } @else if let Some(theirs) = offer.terms.first() {
                (secondary_button_to(choose.with_param("terms", theirs), named("wishes-page-see-terms")))
            }
            @if offer.via == OfferSource::Market {
                @let block = Url::new("/buy/sources/block")
                    .with_param("domain", seller(offer))
                    .with_param("then", home().as_str());
                a.small href=(block.as_str()) { (named("wishes-page-block")) }
            }
        }
    }
}
