//! Insights on the page: the year in figures, what renews, what a company charged, and energy against last year.

use std::{cmp::Reverse, collections::BTreeMap};

use allod_core::finance::{CARD, FUTURE};
use axum::Router;
use jiff::civil::Date;
use maud::{Markup, Render, html};
use rust_decimal::Decimal;
use serde::Deserialize;
use serde_json::json;

use super::{
    chart::{Chart, Column, table},
    figures::{Series, day, group_name, measure, money, month, month_name, months_before, number, used},
    news::{self, KEPT, charges_path},
    routes::{By, ContractJson, InsightsJson, LEFT_OUT, MeterJson, SumJson},
};
use crate::{
    client::Url,
    page::{
        Guest, Page, Room, Sent, Shown, Speech, Trouble, back, bdi, company_path, data_places, get, get_post, indexed,
        items,
    },
};

/// How far the list of contracts looks ahead for renewals, and back for higher prices. Days.
const AHEAD: i64 = 61;
const BACK: i64 = 365;

pub fn routes() -> Router<Page> {
    Router::new()
        .route("/insights", get(year))
        .route("/insights/renews", get_post(renews, keep))
        .route("/insights/energy", get(energy))
        .route("/insights/{name}", get(charges))
}

async fn overview(guest: &Guest) -> Result<InsightsJson, Trouble> {
    Ok(InsightsJson::deserialize(&indexed(guest, &Url::new("/v1/insights/overview")).await?).unwrap_or_default())
}

async fn sums(guest: &Guest, of: &str, by: By) -> Result<Vec<SumJson>, Trouble> {
    let answer = guest.get(&Url::new("/v1/insights").with("of", of).with("by", by.word())).await?;
    Ok(items(&answer).iter().flat_map(SumJson::deserialize).collect())
}

fn titles(speech: &Speech, columns: &[&str]) -> Vec<String> {
    columns.iter().map(|column| speech.text(&format!("insights-column-{column}"), [])).collect()
}

async fn year(guest: Guest) -> Shown {
    let InsightsJson { contracts, skipped, .. } = overview(&guest).await?;
    let spent = sums(&guest, "spend", By::Month).await?;
    let (future, left_out): (Vec<_>, Vec<_>) =
        sums(&guest, LEFT_OUT, By::Month).await?.into_iter().partition(|sum| sum.group == FUTURE);
    let left_out = Series::by_unit(&left_out);
    let mut measured = sums(&guest, "energy", By::Month).await?;
    measured.extend(sums(&guest, "steps", By::Month).await?);
    let speech = &guest.speech;
    let dearer = contracts.iter().filter(|contract| contract.rose_within(speech, BACK)).count();
    let content = html! {
        div.top { h1 { (speech.word("insights-title")) } (data_places(speech, "/insights")) p.lead { (speech.word("insights-lead")) } }
        @if !contracts.is_empty() {
            ul.ledger { li { div.row {
                a href="/insights/renews" { (renews_title(speech, &contracts)) }
                @if dearer > 0 { span.end.soft { (speech.say("insights-dearer-count", [("count", dearer.into())])) } }
            } } }
        }
        @for series in Series::by_unit(&spent) { (spending(speech, &series, left_out.iter().find(|one| one.unit == series.unit))) }
        @for series in left_out.iter().filter(|series| spent.iter().all(|sum| sum.unit != series.unit)) {
            section.part { h2 { (speech.word("insights-nothing-spent")) } (not_spent(speech, series, series.last(), months(speech, series).len())) }
        }
        @for series in Series::by_unit(&future) {
            p { (speech.say("insights-future", [("count", series.count().into()), ("amount", money(speech, series.total(), series.unit).into())])) }
        }
        @for series in Series::by_group(&measured) { (usage(speech, &series)) }
        (too_many(speech, skipped))
        @if spent.is_empty() && left_out.is_empty() && measured.is_empty() { (nothing_yet(speech, "insights-empty")) } @else {
            p.soft { (speech.word("insights-missing")) " " a href="/import" { (speech.word("page-data-import")) } }
        }
    };
    Ok(guest.screen(Room::Data, &speech.text("insights-place", []), &content))
}

fn too_many(speech: &Speech, skipped: u64) -> Markup {
    html! { @if skipped > 0 { p { (speech.say("insights-skipped", [("count", skipped.into())])) } } }
}

fn nothing_yet(speech: &Speech, id: &str) -> Markup {
    html! { p { (speech.word(id)) } div.actions { a.button href="/import" { (speech.word("page-data-import")) } } }
}

/// The last twelve months, or as many as there are.
fn months(speech: &Speech, series: &Series<'_>) -> Vec<Column> {
    let periods = series.periods();
    let firsts = (0..12).rev().map(|ago| months_before(series.last(), ago));
    let column = |first| Column {
        short: month_name(speech, "insights-months", first),
        long: month(speech, first),
        values: vec![periods.get(&first).copied()],
    };
    firsts.skip_while(|first| !periods.contains_key(first)).map(column).collect()
}

/// Each group's total in the month `last`, and in so many months up to it.
fn by_group(speech: &Speech, series: &Series<'_>, [caption, head]: [&str; 2], last: Date, count: usize) -> Markup {
    let sums = series.sums.iter().copied().filter(|sum| day(&sum.from) <= last).collect();
    let (series, unit) = (Series { sums, ..*series }, series.unit);
    let latest: BTreeMap<_, _> = series.groups(last).into_iter().collect();
    let row = |(group, total)| {
        let amounts = [latest.get(group).copied().unwrap_or_default(), total];
        (group_name(speech, group).render(), amounts.map(|amount| money(speech, amount, unit)).to_vec())
    };
    let first = months_before(last, i64::try_from(count).unwrap_or(1) - 1);
    let rows: Vec<_> = series.groups(first).into_iter().map(row).collect();
    let span = speech.text("insights-column-months", [("count", count.into())]);
    let heads = [speech.text(head, []), month(speech, last), span];
    html! { @if !rows.is_empty() { (table(&speech.text(caption, []), &heads, rows)) } }
}

fn not_spent(speech: &Speech, left_out: &Series<'_>, last: Date, count: usize) -> Markup {
    html! {
        (by_group(speech, left_out, ["insights-left-out", "insights-column-why"], last, count))
        p.soft.small { (speech.word("insights-left-out-guessed")) }
    }
}

fn spending(speech: &Speech, series: &Series<'_>, left_out: Option<&Series<'_>>) -> Markup {
    let (last, columns) = (series.last(), months(speech, series));
    let written = |amount| money(speech, amount, series.unit);
    // The last month may not be whole, so the average is of the others.
    let earlier: Vec<Decimal> = columns.iter().rev().skip(1).filter_map(|column| column.values[0]).collect();
    let average =
        (earlier.len() > 1).then(|| (earlier.iter().sum::<Decimal>() / Decimal::from(earlier.len())).round_dp(2));
    let (count, latest) = (columns.len(), series.periods().get(&last).copied().unwrap_or_default());
    let has_card = series.groups(months_before(last, 11)).iter().any(|(group, _)| *group == CARD);
    let said = match last == speech.day_ahead(0).first_of_month() {
        _ if latest < Decimal::ZERO => "insights-got-back",
        true => "insights-spent-so-far",
        false => "insights-spent",
    };
    let title = [("amount", written(latest.abs()).into()), ("month", month(speech, last).into())];
    let chart = Chart {
        caption: speech.text("insights-by-month", []),
        titles: titles(speech, &["month", "spent"]),
        columns,
        average,
        note: average.map(|average| speech.text("insights-average", [("amount", written(average).into())])),
        written: &written,
    };
    html! {
        section.part {
            h2 { (speech.say(said, title)) }
            @if series.unit.is_empty() { p { (speech.word("insights-no-currency")) } }
            (chart.draw(speech))
            (by_group(speech, series, ["insights-by-category", "insights-column-category"], last, count))
            p.soft.small { (speech.word("insights-guessed")) @if has_card { " " (speech.word("insights-card")) } }
            @if let Some(left_out) = left_out { (not_spent(speech, left_out, last, count)) }
        }
    }
}

fn usage(speech: &Speech, series: &Series<'_>) -> Markup {
    let written = |amount| measure(speech, amount, series.unit);
    let chart = Chart {
        caption: speech.text("insights-used-by-month", [("what", group_name(speech, series.group).into())]),
        titles: titles(speech, &["month", "amount"]),
        columns: months(speech, series),
        average: None,
        note: None,
        written: &written,
    };
    html! {
        section.part {
            h2 { (used(speech, series.group, written(series.periods()[&series.last()]), series.last())) }
            @if series.group != "steps" { p { a href="/insights/energy" { (speech.word("insights-beside")) } } }
            (chart.draw(speech))
        }
    }
}

fn renews_title(speech: &Speech, contracts: &[ContractJson]) -> String {
    match contracts.iter().filter(|contract| contract.renews_within(speech, AHEAD)).count() {
        0 => speech.text("insights-contracts", [("count", contracts.len().into())]),
        soon => speech.text("insights-renew-soon", [("count", soon.into())]),
    }
}

async fn renews(guest: Guest) -> Shown {
    let (contracts, speech) = (overview(&guest).await?.contracts, &guest.speech);
    let soon: Vec<_> = contracts.iter().filter(|contract| contract.renews_within(speech, AHEAD)).collect();
    let (title, rises) = (renews_title(speech, &contracts), news::rises(speech, &contracts, BACK));
    let content = html! {
        (back("/insights", speech.word("insights-place")))
        div.top { h1 { (title) } p.lead { (speech.word("insights-renews-lead")) } }
        @if !soon.is_empty() {
            ul.needs { @for contract in soon { (news::renewal(speech, contract).actions(news::end_it(speech, contract))) } }
        }
        @if !rises.is_empty() { section.part { h2 { (speech.word("insights-dearer-title")) } ul.ledger { @for rise in rises { (rise) } } } }
        @if contracts.is_empty() { (nothing_yet(speech, "insights-none-renews")) } @else { (all_contracts(speech, &contracts)) }
    };
    Ok(guest.screen(Room::Data, &title, &content))
}

fn all_contracts(speech: &Speech, contracts: &[ContractJson]) -> Markup {
    let mut sorted: Vec<_> = contracts.iter().map(|contract| (contract, contract.yearly(&contract.value))).collect();
    sorted.sort_by_key(|&(contract, yearly)| (&contract.unit, Reverse(yearly)));
    let totals = sorted.chunk_by(|one, other| one.0.unit == other.0.unit).map(|same| {
        let monthly = same.iter().map(|(_, yearly)| yearly).sum::<Decimal>() / Decimal::from(12);
        html! { (money(speech, monthly.round_dp(2), &same[0].0.unit)) }
    });
    let rows = sorted.iter().map(|(contract, yearly)| {
        let name = html! { a href=(charges_path(&contract.group)) { (bdi(&contract.group)) } };
        (name, vec![speech.date_text(day(&contract.to)), money(speech, *yearly, &contract.unit)])
    });
    let cost = [("count", contracts.len().into()), ("amount", speech.list(&totals.collect::<Vec<_>>()).into())];
    html! {
        section.part {
            h2 { (speech.word("insights-all-title")) }
            p { (speech.say("insights-all-cost", cost)) }
            (table(&speech.text("insights-all-caption", []), &titles(speech, &["company", "next", "yearly"]), rows.collect()))
        }
    }
}

/// Notes that the person wants one renewal, so that Today stops showing it.
async fn keep(guest: Guest, sent: Sent) -> Shown {
    let (name, date) = (sent.one("name"), sent.one("date"));
    let record = format!("{KEPT}/{}", allod_formats::import::record_name(&format!("{date} {name}")));
    let fields = [("name", "text", name), ("date", "date", date)]
        .map(|(field, of, text)| json!({ "path": format!("{record}/{field}"), "type": of, "text": text }));
    guest.post(&Url::new("/v1/set"), json!({ "items": fields })).await?;
    Ok(guest.tell("/", guest.speech.say("insights-kept", [("name", name.into())])))
}

async fn charges(guest: Guest, name: String) -> Shown {
    let mut contracts = overview(&guest).await?.contracts;
    let paid = sums(&guest, &name, By::Year).await?;
    contracts.retain(|contract| paid.iter().any(|sum| sum.group == contract.group));
    let is_registered = guest.get(&Url::new("/v1/companies").part(&name)).await.is_ok();
    let (speech, all) = (&guest.speech, Series::by_unit(&paid));
    let totals: Vec<Markup> = all.iter().map(|series| html! { (money(speech, series.total(), series.unit)) }).collect();
    let since = paid.first().map(|sum| day(&sum.from).year().to_string()).unwrap_or_default();
    let title = [("name", (&name).into()), ("amount", speech.list(&totals).into()), ("year", since.into())];
    let content = html! {
        (back("/insights/renews", speech.word("insights-all-title")))
        div.top {
            h1 { (speech.say("insights-charged", title)) }
            @for contract in &contracts {
                p.lead { (news::rise(speech, contract).unwrap_or_else(|| speech.text("insights-you-pay", [("price", contract.price(speech).into())]))) }
            }
        }
        @for series in Series::by_group(&paid) { section.part { (by_year(speech, &series, &contracts)) } }
        section.part {
            h2 { (speech.word("insights-can-do")) }
            ul.ledger {
                li { a href=(Url::new("/data").with("q", &name).as_str()) { (speech.word("insights-see-payments")) } }
                @if is_registered { li { a href=(company_path(&name)) { (speech.say("insights-see-company", [("name", (&name).into())])) } } }
            }
            @if let Some(contract) = contracts.first() { div.actions { (news::end_it(speech, contract)) } }
        }
    };
    Ok(guest.screen(Room::Data, &name, &content))
}

/// A contract's chart shows its price, because a year that has only begun would look cheap. Others show each year's total.
fn by_year(speech: &Speech, series: &Series<'_>, contracts: &[ContractJson]) -> Markup {
    let is_contract = contracts.iter().any(|contract| contract.group == series.group && contract.unit == series.unit);
    let written = |amount| money(speech, amount, series.unit);
    let year = |sum: &SumJson| day(&sum.from).year().to_string();
    let each = |sum: &SumJson| (number(&sum.value) / Decimal::from(sum.count.max(1))).round_dp(2);
    let column = |sum: &&SumJson| Column {
        short: year(sum),
        long: year(sum),
        values: vec![Some(if is_contract { each(sum) } else { number(&sum.value) })],
    };
    let caption = |id| speech.text(id, [("name", series.group.into())]);
    let drawn = caption(if is_contract { "insights-each-by-year" } else { "insights-total-by-year" });
    let chart = Chart {
        note: Some(drawn.clone()),
        caption: drawn,
        titles: titles(speech, &["year", "spent"]),
        columns: series.sums.iter().map(column).collect(),
        average: None,
        written: &written,
    };
    let rows =
        series.sums.iter().map(|sum| (html! { (year(sum)) }, vec![sum.count.to_string(), written(number(&sum.value))]));
    html! {
        (chart.draw(speech))
        @if is_contract { (table(&caption("insights-total-by-year"), &titles(speech, &["year", "payments", "spent"]), rows.collect())) }
    }
}

async fn energy(guest: Guest) -> Shown {
    let InsightsJson { meters, skipped, .. } = overview(&guest).await?;
    let measured = sums(&guest, "energy", By::Month).await?;
    let speech = &guest.speech;
    let content = html! {
        (back("/insights", speech.word("insights-place")))
        @if measured.is_empty() { div.top { h1 { (speech.word("page-kind-consumption")) } } (nothing_yet(speech, "insights-no-readings")) }
        @for (place, series) in Series::by_group(&measured).iter().enumerate() {
            @if let Some(meter) = meters.iter().find(|meter| meter.group == series.group && meter.unit == series.unit) {
                @let (title, line) = meter.comparison(speech).unwrap_or_else(|| (group_name(speech, series.group), speech.text("insights-one-year", [])));
                div.top { @if place == 0 { h1 { (title) } } @else { h2 { (title) } } p.lead { (line) } }
                (two_years(speech, series, meter))
            }
        }
        (too_many(speech, skipped))
    };
    Ok(guest.screen(Room::Data, &speech.text("page-kind-consumption", []), &content))
}

fn two_years(speech: &Speech, series: &Series<'_>, meter: &MeterJson) -> Markup {
    let (periods, december) = (series.periods(), series.last().last_of_year().first_of_month());
    let [before, year] = [december.year() - 1, december.year()].map(|year| year.to_string());
    let column = |first| Column {
        short: month_name(speech, "insights-months", first),
        long: month_name(speech, "page-months", first),
        values: [months_before(first, 12), first].iter().map(|first| periods.get(first).copied()).collect(),
    };
    let written = |amount| measure(speech, amount, series.unit);
    let chart = Chart {
        caption: speech.text("insights-used-by-month", [("what", group_name(speech, series.group).into())]),
        note: Some(speech.text("insights-pairs", [("before", (&before).into()), ("year", (&year).into())])),
        titles: vec![speech.text("insights-column-month", []), before, year],
        columns: (0..12).rev().map(|ago| column(months_before(december, ago))).collect(),
        average: None,
        written: &written,
    };
    html! {
        section.part { (chart.draw(speech)) }
        section.part {
            h2 { (speech.word("insights-sources")) }
            ul.ledger { @for one in &meter.sources { li { div.row {
                span.yours { (one.source.split_once(':').map_or_else(|| speech.word("page-source-typed"), |(_, name)| bdi(name))) }
                span.end.soft { (month(speech, day(&one.from))) " – " (month(speech, day(&one.to))) }
            } } } }
        }
    }
}
