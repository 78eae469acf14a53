//! The screen of one wish: its offers side by side, the ways to get more, and how far a choice has come.

use std::collections::HashSet;

use allod_api::{CompareOffers, ComparedJson, ComparisonJson, TariffRateJson, Url, WishJson};
use allod_messages::{
    buying,
    insights::figures::{day, measure, month},
};
use maud::{Markup, html};
use rust_decimal::Decimal;

use super::{
    card::{Rows, card},
    months,
    parts::{self, card_id, offers_here, path, problems, seller, standing},
    sources, tariff, visits,
};
use crate::framework::{Locale, PageContext, PageResult, Tab, back, bdi, company_path};

/// Offers on one screen. They fill four lines of three.
const SHOWN: usize = 12;

pub async fn screen(context: PageContext, id: String) -> PageResult {
    let mut comparison = offers_here(&context, &id).await?;
    // A market sees each visit, so it is not asked when the screen refreshes itself or turns a page.
    if !context.is_refresh() && context.here.query().is_none() && !comparison.markets.is_empty() {
        comparison = context.call(CompareOffers::new(&id)).await?;
        visits::note_markets(&context.page, &comparison);
    }
    visits::note_seen(&context.page, &comparison);
    arrange(&mut comparison);
    let (ComparisonJson { items, wish, .. }, locale) = (&comparison, &context.locale);
    let shown = items.get(context.skipped()..).unwrap_or_default();
    let shown = &shown[..shown.len().min(SHOWN)];
    let (rows, lowest) = (Rows::of(wish, shown), lowest(items));
    let lacks = |what: &str| items.iter().any(|offer| offer.unpriced_because.as_deref() == Some(what));
    let uses_meter = items.iter().flat_map(|offer| &offer.tariff.rates).any(TariffRateJson::is_by_meter);
    let hours = if uses_meter { tariff::hours(&context).await? } else { String::new() };
    let companies = sources::for_a_wish(&context, wish).await?;
    let content = html! {
        (back("/buy", locale.say("page-place-buy")))
        div.top {
            p.soft {
                span.yours { (bdi(&wish.text)) } " · " (buying::category(locale.lang(), wish.category.as_str()))
                @if wish.is_open() { ", " (locale.until(wish.until.known())) }
            }
            h1 { (title(locale, &comparison)) }
            p.lead { (standing(locale, wish)) }
            (next_steps(&context, wish))
            (problems(locale, &wish.waits_for))
        }
        @if lacks("no_readings") {
            section.part {
                p { (locale.say("wishes-page-readings-how")) }
                div.actions { a.button href="/import" { (locale.say("page-data-import")) } }
            }
        }
        @if uses_meter { (tariff::hours_form(&context, &id, &hours, lacks("no_off_peak") || hours.is_empty())) }
        @if !shown.is_empty() {
            ul.offers {
                @for offer in shown { (card(&context, wish, &rows, offer, lowest == Some(&offer.offer))) }
            }
        }
        (context.pager_by(items.len(), SHOWN))
        (footnotes(&context, &comparison))
        @if let Some(chart) = months::section(&context, &comparison, shown) { (chart) }
        @if wish.is_open() { (ways(locale, &comparison, companies)) }
        @if wish.is_open() || wish.is_waiting() {
            p { (locale.link(path(&id).word("close").as_str(), "wishes-page-close")) }
        }
    };
    Ok(context.screen(Tab::Buy, &wish.text, &content))
}

/// Puts her choice first and what she can't choose last, and keeps the best of the offers that say the same.
fn arrange(ComparisonJson { items, wish, .. }: &mut ComparisonJson) {
    items.sort_by_key(|offer| (!wish.has_chosen(offer), !offer.eligible, offer.is_against_terms(), offer.omits_kwh));
    let mut shown = HashSet::new();
    items.retain(|offer| shown.insert(card_id(offer)));
}

fn is_comparable(offer: &ComparedJson) -> bool {
    offer.eligible && offer.price.is_some() && !offer.other_currency && !offer.omits_kwh && !offer.is_against_terms()
}

/// The offer that is cheaper than all others which she could have, if there are others.
fn lowest(items: &[ComparedJson]) -> Option<&String> {
    let mut comparable = Vec::from_iter(items.iter().filter(|offer| is_comparable(offer)));
    comparable.sort_by_key(|offer| offer.price.as_ref().map(|price| price.number));
    let [first, second, ..] = comparable[..] else { return None };
    (first.price != second.price).then_some(&first.offer)
}

/// The title is the answer: what was chosen, or what the cheapest offer saves.
fn title(locale: &Locale, ComparisonJson { items, wish, .. }: &ComparisonJson) -> Markup {
    if let Some(choice) = wish.chosen() {
        let chosen = items.iter().find(|offer| offer.offer == choice.offer).map_or(choice.from.as_str(), seller);
        return locale.about(if wish.is_waiting() { "wishes-page-waiting" } else { "wishes-page-chosen" }, chosen);
    }
    let count = items.iter().filter(|offer| !offer.current).count();
    let best = items.first().filter(|offer| is_comparable(offer) && wish.is_open());
    match best.and_then(|best| Some((best, best.saves.as_ref()?))) {
        Some((best, saves)) if saves.number > Decimal::ZERO => {
            let id = if best.estimated { "wishes-page-saves-about" } else { "wishes-page-saves" };
            locale.say(msg!(id, peer = seller(best), saves = locale.money(saves.number, &saves.currency)))
        }
        _ => locale.say(msg!("wishes-page-count", count)),
    }
}

fn next_steps(context: &PageContext, wish: &WishJson) -> Markup {
    let (locale, home) = (&context.locale, || path(&wish.intent));
    html! {
        @if let Some(choice) = wish.chosen() {
            p { (locale.say("wishes-page-outside")) }
            @if let Some(peer) = choice.peer.as_ref().filter(|_| choice.grant.is_some()) {
                p { a href=(company_path(peer)) { (locale.about("wishes-page-see-lent", peer)) } }
            }
            @if wish.is_waiting() {
                form.actions data-wait method="post" action=(context.to(home().word("cancel").as_str())) {
                    (locale.link(home().as_str(), "page-look-again"))
                    button.second { (locale.say("wishes-page-cancel")) }
                }
            }
        }
    }
}

/// What the prices stand on, and which markets were asked.
fn footnotes(context: &PageContext, comparison: &ComparisonJson) -> Markup {
    let (ComparisonJson { usage, markets, blocked, wish, .. }, locale) = (comparison, &context.locale);
    let asked = Vec::from_iter(markets.iter().filter(|one| one.peer.is_none()).map(|one| &one.market));
    let last_visit = visits::markets_at_last_visit(&context.page, wish);
    let first = |written: &str| month(locale, day(&format!("{written}-01")));
    html! {
        @if usage.is_some() || !markets.is_empty() {
            div.tight.soft {
                @if let Some(usage) = usage {
                    @let (kwh, from, to) = (measure(locale, usage.kwh.0, "kWh"), first(&usage.from), first(&usage.to));
                    p { (locale.say(msg!("wishes-page-usage", kwh, days = usage.days, from, to))) }
                }
                @if !asked.is_empty() {
                    p { (locale.say(msg!("wishes-page-reads", markets = parts::markets(locale, asked)))) }
                }
                @if !markets.is_empty() { (problems(locale, &last_visit)) }
                @if *blocked > 0 {
                    p { (locale.link("/buy/sources", msg!("wishes-left-out", count = *blocked))) }
                }
            }
        }
    }
}

fn ways(locale: &Locale, ComparisonJson { items, wish, .. }: &ComparisonJson, companies: Markup) -> Markup {
    let home = || path(&wish.intent);
    let way = |url: Url, id: &str| {
        html! {
            li { h3.name { (locale.link(url.as_str(), id)) } p { (locale.say(format!("{id}-how"))) } }
        }
    };
    html! {
        section.part {
            h2 { (locale.say("wishes-page-ways")) }
            ul.ledger {
                @if items.iter().all(|offer| !offer.current) {
                    (way(home().word("tariff").with("current", "yes"), "wishes-page-way-current"))
                }
                (way(home().word("tariff"), "wishes-page-way-type"))
                (way(home().word("tell"), "wishes-page-way-ask"))
                (companies)
                @if wish.markets.is_empty() && wish.waits_for.is_empty() {
                    (way(home().word("tell").with("public", "yes"), "wishes-page-way-publish"))
                }
            }
        }
    }
}
