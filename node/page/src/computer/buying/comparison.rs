//! The screen of one wish: its offers side by side, the ways to get more, and how far a choice has
//! come.

use std::collections::HashSet;

use allod_api::{
    CheckedBy, CompareOffers, ComparedJson, ComparisonJson, MarketUseJson, OptionalWord,
    TariffRateJson, Url, WishJson,
};
use allod_messages::{
    buying,
    insights::figures::{format_month, format_quantity, parse_day},
};
use itertools::Itertools;
use maud::{Markup, html};
use rust_decimal::Decimal;

use super::{
    monthly_chart,
    offer_card::card,
    parts::{self, card_id, category_and_end, offers_here, path, problems, seller, standing},
    sources, switching, tariff, usage, visits,
};
use crate::framework::{PageContext, PageResult, Tab, bdi, company_path, parts::*};

/// Offers on one screen. They fill four lines of three.
const SHOWN: usize = 12;

pub async fn screen(context: PageContext, id: String) -> PageResult {
    show(context, id, None).await
}

/// Renders the screen. `wrong_kwh` is a yearly usage that was typed and could not be read.
pub async fn show(context: PageContext, id: String, wrong_kwh: Option<&str>) -> PageResult {
    let mut comparison = offers_here(&context, &id).await?;
    // A market sees each visit, so it is not asked when the screen refreshes itself or turns a
    // page.
    let asks_markets = !context.is_refresh()
        && context.current_uri.query().is_none()
        && !comparison.markets.is_empty();
    if asks_markets {
        comparison = context.call(CompareOffers::new(&id)).await?;
    }

    let last_asked = visits::note(&context.page, &comparison, asks_markets);
    arrange(&mut comparison);
    let ComparisonJson { items, wish, .. } = &comparison;
    let shown = context
        .current_page(items)
        .chunks(SHOWN)
        .next()
        .unwrap_or_default();
    let lowest = lowest(items);
    let lacks = |what: &str| {
        items
            .iter()
            .any(|offer| offer.unpriced_because.as_deref() == Some(what))
    };
    let uses_meter = items
        .iter()
        .flat_map(|offer| &offer.tariff.rates)
        .any(TariffRateJson::is_by_meter);
    let hours = if uses_meter {
        tariff::hours(&context).await?
    } else {
        String::new()
    };
    let companies = sources::for_a_wish(&context, wish).await?;
    let switch = switching::section(&context, &comparison).await?;
    let estimates = buying::estimate_reasons(shown);
    let is_unchecked = wish.is_open()
        && shown
            .iter()
            .any(|offer| offer.checked_by.is(CheckedBy::Market));

    context.screen(Tab::Buy, &wish.text).show(html! {
        (back_link("/buy", "page-place-buy"))
        div.top {
            p.soft { span.yours { (bdi(&wish.text)) } " · " (category_and_end(wish)) }
            h1 { (title(&comparison)) }
            p.lead { (standing(wish)) }
            (next_steps(&context, wish))
            (problems(&wish.waits_for))
        }
        (switch)
        (usage::form(&context, &comparison, wrong_kwh))
        @if uses_meter { (tariff::hours_form(&context, &id, &hours, lacks("no_off_peak") || hours.is_empty())) }
        @if is_unchecked || !estimates.is_empty() {
            div.tight.soft {
                @for why in estimates { p { (why) } }
                @if is_unchecked { (paragraph("wishes-page-unchecked")) }
            }
        }
        @if !shown.is_empty() {
            ul.offers {
                @for offer in shown { (card(&context, wish, shown, offer, lowest == Some(&offer.offer))) }
            }
        }
        (context.pager_with_size(items.len(), SHOWN))
        (footnotes(&comparison, &last_asked))
        (monthly_chart::section(&context, &comparison, shown).unwrap_or_default())
        @if wish.is_open() { (ways(&comparison, companies)) }
        @if wish.is_open() || wish.is_waiting() { (link_line(path(&id).literal_segment("close"), "wishes-page-close")) }
    })
}

/// Puts the user's choice first and what can't be chosen last, and keeps the best of the offers
/// that say the same.
fn arrange(ComparisonJson { items, wish, .. }: &mut ComparisonJson) {
    items.sort_by_cached_key(|offer| {
        (
            !wish.has_chosen(offer),
            !offer.eligible,
            offer.is_against_terms(),
            offer.omits_kwh,
        )
    });
    let mut shown = HashSet::new();
    items.retain(|offer| shown.insert(card_id(offer)));
}

fn is_comparable(offer: &ComparedJson) -> bool {
    offer.eligible
        && offer.price.is_some()
        && !offer.other_currency
        && !offer.omits_kwh
        && !offer.is_against_terms()
}

/// The offer that is cheaper than all others which the user could have, if there are others.
fn lowest(items: &[ComparedJson]) -> Option<&String> {
    let comparable = items.iter().filter(|offer| is_comparable(offer));
    let (first, second) = comparable
        .sorted_by_key(|offer| Some(offer.price.as_ref()?.number))
        .next_tuple()?;
    (first.price != second.price).then_some(&first.offer)
}

/// The title is the answer: what was chosen, or what the cheapest offer saves.
fn title(ComparisonJson { items, wish, .. }: &ComparisonJson) -> Markup {
    if let Some(choice) = wish.chosen() {
        let chosen = items
            .iter()
            .find(|offer| offer.offer == choice.offer)
            .map_or(choice.from.as_str(), seller);
        return say_about(
            if wish.is_waiting() {
                "wishes-page-waiting"
            } else {
                "wishes-page-chosen"
            },
            chosen,
        );
    }

    if let Some(best) = items.first()
        && let Some(saves) = &best.saves
        && wish.is_open()
        && is_comparable(best)
        && saves.number > Decimal::ZERO
    {
        let id = if best.estimated {
            "wishes-page-saves-about"
        } else {
            "wishes-page-saves"
        };
        return say(msg!(
            id,
            peer = seller(best),
            saves = locale().money(saves.number, &saves.currency)
        ));
    }

    say(msg!(
        "wishes-page-count",
        count = items.iter().filter(|offer| !offer.current).count()
    ))
}

fn next_steps(context: &PageContext, wish: &WishJson) -> Markup {
    let home = || path(&wish.intent);
    html! {
        @if let Some(choice) = wish.chosen() {
            @if choice.grant.is_some() {
                @if let Some(peer) = &choice.peer {
                    (link_line(company_path(peer), say_about("wishes-page-see-lent", peer)))
                }
            }
            @if wish.is_waiting() {
                form.actions data-wait method="post" action=(context.form_action(home().literal_segment("cancel"))) {
                    (link_to(home(), "page-look-again"))
                    (secondary_button("wishes-page-cancel"))
                }
            }
        }
    }
}

/// What the prices stand on, and which markets were asked.
fn footnotes(
    ComparisonJson {
        usage,
        markets,
        blocked,
        ..
    }: &ComparisonJson,
    last_asked: &[MarketUseJson],
) -> Markup {
    let asked = Vec::from_iter(
        markets
            .iter()
            .filter(|one| one.peer.is_none())
            .map(|one| &one.market),
    );
    let first = |written: &str| format_month(&locale(), parse_day(&format!("{written}-01")));
    html! {
        @if usage.is_some() || !markets.is_empty() {
            div.tight.soft {
                @if let Some(usage) = usage {
                    @let kwh = format_quantity(&locale(), usage.kwh.0, "kWh");
                    @let days = usage.days;
                    p { (msg!("wishes-page-usage", kwh, days, from = first(&usage.from), to = first(&usage.to))) }
                }
                @if !asked.is_empty() { p { (msg!("wishes-page-reads", markets = parts::markets(asked))) } }
                @if !markets.is_empty() { (problems(last_asked)) }
                @if *blocked > 0 { (link_line("/buy/sources", msg!("wishes-left-out", count = *blocked))) }
            }
        }
    }
}

fn ways(ComparisonJson { items, wish, .. }: &ComparisonJson, companies: Markup) -> Markup {
    let home = || path(&wish.intent);
    let way = |url: Url, id| html! { li { h3.name { (link_to(url, id)) } p { (say(format!("{id}-how"))) } } };
    html! {
        section.part {
            (subheading("wishes-page-ways"))
            ul.ledger {
                @if items.iter().all(|offer| !offer.current) {
                    (way(home().literal_segment("tariff").with_param("current", "yes"), "wishes-page-way-current"))
                }
                (way(home().literal_segment("tariff"), "wishes-page-way-type"))
                (way(home().literal_segment("tell"), "wishes-page-way-ask"))
                (companies)
                @if wish.markets.is_empty() && wish.waits_for.is_empty() {
                    (way(home().literal_segment("tell").with_param("public", "yes"), "wishes-page-way-publish"))
                }
            }
        }
    }
}
