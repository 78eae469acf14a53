//! The screen of one wish: its offers side by side, the ways to get more, and how far a choice has come.

use std::collections::HashSet;

use maud::{Markup, html};

use super::{
    card::{Rows, card},
    months,
    parts::{
        self, amount, card_id, is_against_terms, is_chosen, is_open, is_waiting, offers_here, path, problems, route,
        seller, standing,
    },
    sources, tariff, visits,
};
use crate::{
    client::Url,
    features::{
        insights::figures::{day, measure, month, number},
        wishes::{
            json::{ComparedJson, ComparisonJson, WishJson},
            wording,
        },
    },
    page::{Locale, PageContext, Shown, Tab, back, bdi, company_path, time},
};

/// Offers on one screen. They fill four lines of three.
const SHOWN: usize = 12;

pub async fn screen(context: PageContext, id: String) -> Shown {
    let mut comparison = offers_here(&context, &id).await?;
    // A market sees each visit, so it is not asked when the screen refreshes itself or turns a page.
    if !context.is_refresh() && context.here.query().is_none() && !comparison.markets.is_empty() {
        comparison = context.get(&route(&id).word("offers")).await?;
        visits::note_markets(&context.page, &comparison);
    }
    visits::note_seen(&context.page, &comparison);
    arrange(&mut comparison);
    let (ComparisonJson { items, wish, .. }, locale) = (&comparison, &context.locale);
    let shown = items.get(context.skipped()..).unwrap_or_default();
    let shown = &shown[..shown.len().min(SHOWN)];
    let (rows, lowest) = (Rows::of(wish, shown), lowest(items));
    let lacks = |what: &str| items.iter().any(|offer| offer.unpriced_because.as_deref() == Some(what));
    let uses_meter = items.iter().flat_map(|offer| &offer.tariff.rates).any(|rate| rate.hours == "meter");
    let hours = if uses_meter { tariff::hours(&context).await? } else { String::new() };
    let companies = sources::for_a_wish(&context, wish).await?;
    let content = html! {
        (back("/buy", locale.word("page-place-buy")))
        div.top {
            p.soft {
                span.yours { (bdi(&wish.text)) } " · " (wording::category(locale.lang(), &wish.category))
                @if is_open(wish) { ", " (locale.until(time(&wish.until))) }
            }
            h1 { (title(locale, &comparison)) }
            p.lead { (standing(locale, wish)) }
            (next_steps(&context, wish))
            (problems(locale, &wish.waits_for))
        }
        @if lacks("no_readings") {
            section.part {
                p { (locale.word("wishes-page-readings-how")) }
                div.actions { a.button href="/import" { (locale.word("page-data-import")) } }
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
        @if is_open(wish) { (ways(locale, &comparison, companies)) }
        @if is_open(wish) || is_waiting(wish) {
            p { a href=(path(&id).word("close").as_str()) { (locale.word("wishes-page-close")) } }
        }
    };
    Ok(context.screen(Tab::Buy, &wish.text, &content))
}

/// Puts her choice first and what she can't choose last, and keeps the best of the offers that say the same.
fn arrange(ComparisonJson { items, wish, .. }: &mut ComparisonJson) {
    items.sort_by_key(|offer| (!is_chosen(wish, offer), !offer.eligible, is_against_terms(offer), offer.omits_kwh));
    let mut shown = HashSet::new();
    items.retain(|offer| shown.insert(card_id(offer)));
}

fn is_comparable(offer: &ComparedJson) -> bool {
    offer.eligible && offer.price.is_some() && !offer.other_currency && !offer.omits_kwh && !is_against_terms(offer)
}

/// The offer that is cheaper than all others which she could have, if there are others.
fn lowest(items: &[ComparedJson]) -> Option<&String> {
    let cost = |offer: &ComparedJson| offer.price.as_ref()?.split(' ').next().map(number);
    let mut comparable = Vec::from_iter(items.iter().filter(|offer| is_comparable(offer)));
    comparable.sort_by_cached_key(|offer| cost(offer));
    let [first, second, ..] = comparable[..] else { return None };
    (first.price != second.price).then_some(&first.offer)
}

/// The title is the answer: what was chosen, or what the cheapest offer saves.
fn title(locale: &Locale, ComparisonJson { items, wish, .. }: &ComparisonJson) -> Markup {
    if let Some(choice) = wish.choice.as_ref().filter(|choice| choice.state != "failed") {
        let chosen = items.iter().find(|offer| offer.offer == choice.offer).map_or(choice.from.as_str(), seller);
        return locale.about(if is_waiting(wish) { "wishes-page-waiting" } else { "wishes-page-chosen" }, chosen);
    }
    let count = items.iter().filter(|offer| !offer.current).count();
    let best = items.first().filter(|offer| is_comparable(offer) && is_open(wish));
    match best.and_then(|best| Some((best, best.saves.as_ref()?))) {
        Some((best, saves)) if !saves.starts_with('-') && !saves.starts_with("0.00 ") => {
            let id = if best.estimated { "wishes-page-saves-about" } else { "wishes-page-saves" };
            locale.say(id, [("peer", seller(best).into()), ("saves", amount(locale, saves).into())])
        }
        _ => locale.say("wishes-page-count", [("count", count.into())]),
    }
}

fn next_steps(context: &PageContext, wish: &WishJson) -> Markup {
    let (locale, home) = (&context.locale, || path(&wish.intent));
    let choice = wish.choice.as_ref().filter(|choice| choice.state != "failed");
    html! {
        @if let Some(choice) = choice {
            p { (locale.word("wishes-page-outside")) }
            @if let Some(peer) = choice.peer.as_ref().filter(|_| choice.grant.is_some()) {
                p { a href=(company_path(peer)) { (locale.about("wishes-page-see-lent", peer)) } }
            }
            @if is_waiting(wish) {
                form.actions data-wait method="post" action=(context.to(home().word("cancel").as_str())) {
                    a href=(home().as_str()) { (locale.word("page-look-again")) }
                    button.second { (locale.word("wishes-page-cancel")) }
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
    let first = |written: &str| month(locale, day(&format!("{written}-01"))).into();
    html! {
        @if usage.is_some() || !markets.is_empty() {
            div.tight.soft {
                @if let Some(usage) = usage {
                    @let (kwh, days) = (measure(locale, number(&usage.kwh), "kWh").into(), usage.days.into());
                    @let parts = [("kwh", kwh), ("days", days), ("from", first(&usage.from)), ("to", first(&usage.to))];
                    p { (locale.say("wishes-page-usage", parts)) }
                }
                @if !asked.is_empty() {
                    p { (locale.say("wishes-page-reads", [("markets", parts::markets(locale, asked).into())])) }
                }
                @if !markets.is_empty() { (problems(locale, &last_visit)) }
                @if *blocked > 0 {
                    p { a href="/buy/sources" { (locale.say("wishes-left-out", [("count", (*blocked).into())])) } }
                }
            }
        }
    }
}

fn ways(locale: &Locale, ComparisonJson { items, wish, .. }: &ComparisonJson, companies: Markup) -> Markup {
    let home = || path(&wish.intent);
    let way = |url: Url, id: &str| {
        html! {
            li { h3.name { a href=(url.as_str()) { (locale.word(id)) } } p { (locale.word(&format!("{id}-how"))) } }
        }
    };
    html! {
        section.part {
            h2 { (locale.word("wishes-page-ways")) }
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
