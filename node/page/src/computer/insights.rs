//! Screens for the year's spending, renewals, a company's charges, energy use compared with last year, and health.

pub(crate) mod amounts;
mod cancelled;
pub(crate) mod chart;
pub(crate) mod found;
mod health;
pub(crate) mod news;
pub(crate) mod readings;
mod spending;

use allod_api::{
    ContractJson, InsightsJson, ListKinds, ListSums, MeterJson, ShowCompany, ShowInsights, SumJson, SumPeriod, Url,
};
use allod_formats::import::health::KIND;
use allod_messages::insights::{
    figures::{
        Series, comparison, day, expected, group_name, hint, measure, month, month_name, months_before, number,
        payments_url, price, renews_within, rise,
    },
    found::{Found, RISE_DAYS},
    period::{Period, opens, used},
};
use maud::{Markup, Render, html};

use self::{
    amounts::total,
    chart::{Chart, Column, short_month, table, titles, twelve_months},
    spending::Spending,
};
use crate::{
    computer::{
        corrections::{correct_link, not_a_contract_button, unknown_payees},
        places::{data_places, payee_path},
    },
    framework::{
        Item, PageContext, PageResult, Routes, Tab, bdi, charges_path, company_path, indexed, news::list, parts::*,
    },
};

/// How many days the list of contracts looks ahead for renewals.
const AHEAD: i64 = 61;

pub fn routes() -> Routes {
    Routes::new()
        .get("/insights", year)
        .get("/insights/renews", renews)
        .get("/insights/energy", energy)
        .get(health::HERE, health::show)
        .get("/insights/{name}", charges)
}

async fn year(context: PageContext) -> PageResult {
    let InsightsJson { contracts, skipped, .. } = indexed(&context, ShowInsights::new()).await?;
    let spending = Spending::read(&context).await?;
    let mut measured = context.items(ListSums::new().of("energy")).await?;
    measured.extend(context.items(ListSums::new().of("steps")).await?);
    let kinds = context.items(ListKinds::new()).await?;
    let has_health = kinds.iter().any(|known| [KIND, "steps", "sleep"].contains(&known.kind.as_str()));
    let unknown = unknown_payees(&context).await?;
    let rises = news::rises(&context, &contracts, RISE_DAYS);
    context.screen(Tab::Data, "insights-place").show(html! {
        div.top {
            h1 { (say("insights-title")) }
            (data_places("/insights"))
            (lead_line("insights-lead"))
        }
        @if !contracts.is_empty() {
            ul.ledger { li { div.row {
                a href="/insights/renews" { (renews_title(&contracts)) }
                @if !rises.is_empty() { span.end.soft { (msg!("insights-dearer-count", count = rises.len())) } }
            } } }
        }
        @if has_health {
            ul.ledger { li { div.row { (link_to(health::HERE, "insights-health-see")) } } }
        }
        (spending.render(&context, &unknown))
        (became_dearer(rises))
        @for series in Series::by_group(&measured) { (usage(&series)) }
        (too_many(skipped))
        @if spending.is_empty() && measured.is_empty() && !has_health {
            (nothing_yet("insights-empty"))
        } @else {
            p.soft { (say("insights-missing")) " " (link_to("/import", "page-data-import")) }
        }
    })
}

fn became_dearer(rises: Vec<Item>) -> Markup {
    html! {
        @if !rises.is_empty() {
            section.part { (subheading("insights-dearer-title")) ul.ledger { @for rise in rises { (rise) } } }
        }
    }
}

fn too_many(skipped: u64) -> Markup {
    html! { @if skipped > 0 { p { (msg!("insights-skipped", count = skipped)) } } }
}

fn nothing_yet(id: &'static str) -> Markup {
    html! { (paragraph(id)) (action_to("/import", "page-data-import")) }
}

fn usage(series: &Series<'_>) -> Markup {
    let (periods, last) = (series.periods(), series.last());
    let is_steps = series.group == "steps";
    let written = |amount| measure(&locale(), amount, series.unit);
    let chart = Chart {
        caption: say_text(msg!("insights-used-by-month", what = group_name(&locale(), series.group))),
        titles: titles(&["month", "amount"]),
        columns: twelve_months(last, &periods).map(|first| Column::month(first, &periods)).collect(),
        average: None,
        note: None,
        written: &written,
    };
    html! {
        section.part {
            h2 { (used(&locale(), series.group, written(periods[&last]), last)) }
            @if !is_steps { (link_line("/insights/energy", "insights-beside")) }
            (chart.draw())
            @if is_steps { (footnote("insights-how-steps")) }
        }
    }
}

fn renewing_soon(contracts: &[ContractJson]) -> Vec<&ContractJson> {
    contracts.iter().filter(|contract| renews_within(&locale(), contract, AHEAD)).collect()
}

fn renews_title(contracts: &[ContractJson]) -> String {
    let running = contracts.iter().filter(|contract| contract.cancelled.is_none()).count();
    say_text(match renewing_soon(contracts).len() {
        0 => msg!("insights-contracts", count = running),
        count => msg!("insights-renew-soon", count),
    })
}

async fn renews(context: PageContext) -> PageResult {
    let InsightsJson { contracts, cancelled, .. } = indexed(&context, ShowInsights::new()).await?;
    let ending = cancelled::news(&cancelled);
    let title = renews_title(&contracts);
    let rises = news::rises(&context, &contracts, RISE_DAYS);
    let renewal = |contract| {
        news::renewal(contract).actions(html! { (news::end_it(contract)) (not_a_contract_button(&context, contract)) })
    };
    let soon = Vec::from_iter(renewing_soon(&contracts).into_iter().map(renewal));
    context.screen(Tab::Data, &title).show(html! {
        (back("/insights", "insights-place"))
        (heading(title.render(), "insights-renews-lead"))
        @for items in [soon, ending] { @if !items.is_empty() { (list(&items)) } }
        (became_dearer(rises))
        @if let Some(found) = Found::of(&locale(), &contracts) {
            (all_contracts(&context, &found))
        } @else {
            (nothing_yet("insights-none-renews"))
        }
    })
}

fn all_contracts(context: &PageContext, found: &Found<'_>) -> Markup {
    let rows = context.paged(&found.contracts).iter().map(|contract| {
        let name = html! {
            a.yours href=(charges_path(&contract.group)) { (bdi(&contract.group)) }
            (hint(contract))
            div.meta {
                a href=(payments_url(contract).as_str()) { (price(&locale(), contract)) }
                (not_a_contract_button(context, contract))
            }
        };
        let yearly = locale().money(contract.yearly(&contract.value), &contract.unit);
        (name, vec![expected(&locale(), contract), yearly])
    });
    html! {
        section.part {
            (subheading("insights-all-title"))
            p { (msg!("insights-all-cost", count = found.contracts.len(), amount = found.monthly())) }
            (table("insights-all-caption", &titles(&["company", "next", "yearly"]), rows.collect()))
            (context.pager(found.contracts.len()))
        }
    }
}

async fn charges(context: PageContext, name: String) -> PageResult {
    let mut contracts = indexed(&context, ShowInsights::new()).await?.contracts;
    let paid = context.items(ListSums::new().payee(&name).by(SumPeriod::Year)).await?;
    contracts.retain(|contract| paid.iter().any(|sum| sum.group == contract.group));
    let is_registered = context.call(ShowCompany::new(&name)).await.is_ok();
    let amount = all_of(Series::by_unit(&paid).iter().map(|series| total(series, "payee", &name)));
    let year = paid.first().map(|sum| day(&sum.from).year().to_string()).unwrap_or_default();
    context.screen(Tab::Data, &name).show(html! {
        (back("/insights/renews", "insights-all-title"))
        div.top {
            h1 { (msg!("insights-charged", name = &name, amount, year)) }
            (regular(&context, &contracts, paid.iter().map(|sum| sum.count).sum()))
        }
        @for series in Series::by_group(&paid) { section.part { (by_year(&series, &contracts)) } }
        section.part {
            (subheading("insights-can-do"))
            ul.ledger {
                li { (link_to(payee_path(&name), "insights-see-payments")) }
                @if let [series] = &Series::by_group(&paid)[..] {
                    li { (correct_link(series.group, "/insights")) }
                }
                @if is_registered {
                    li { (link_to(company_path(&name), msg!("insights-see-company", name = &name))) }
                }
            }
            @for contract in &contracts {
                div.actions {
                    @if contracts.len() > 1 { span { b { (price(&locale(), contract)) } (hint(contract)) } }
                    (news::end_it(contract)) (news::compare(contract))
                }
            }
        }
    })
}

/// Renders a payee's contracts, and says so if they are only some of its `count` payments.
fn regular(context: &PageContext, contracts: &[ContractJson], count: u64) -> Markup {
    let counted: u64 = contracts.iter().map(|contract| contract.count).sum();
    let is_part = counted > 0 && counted < count;
    let id = if is_part || contracts.len() > 1 { "insights-one-regular" } else { "insights-you-pay" };
    let said = |contract: &ContractJson| {
        rise(&locale(), contract).unwrap_or_else(|| say_text(msg!(id, price = price(&locale(), contract))))
    };
    html! {
        @if is_part {
            p { (msg!("insights-among-others", regular = counted, all = count)) }
        }
        @for contract in contracts {
            p.lead { (said(contract)) (hint(contract)) }
            div.meta {
                (link_to(payments_url(contract), "insights-see-these"))
                (not_a_contract_button(context, contract))
            }
        }
    }
}

/// Draws each year's total. With a contract, a table counts the payments, since a year that has only begun looks cheap.
fn by_year(series: &Series<'_>, contracts: &[ContractJson]) -> Markup {
    let is_contract = contracts.iter().any(|contract| contract.group == series.group && contract.unit == series.unit);
    let written = |amount| locale().money(amount, series.unit);
    let year = |sum: &SumJson| day(&sum.from).year().to_string();
    let column = |sum: &&SumJson| Column { short: year(sum), long: year(sum), values: vec![Some(number(&sum.value))] };
    let caption = say_text(msg!("insights-total-by-year", name = series.group));
    let chart = Chart {
        note: Some(caption.clone()),
        caption: caption.clone(),
        titles: titles(&["year", "spent"]),
        columns: series.sums.iter().map(column).collect(),
        average: None,
        written: &written,
    };
    let link = |sum: &&SumJson| Period::of(sum).payments(series.unit).with("payee", series.group);
    let links: Vec<Url> = series.sums.iter().map(link).collect();
    let rows =
        series.sums.iter().zip(&links).map(|(sum, link)| {
            (year(sum).render(), vec![sum.count.render(), opens(link, written(number(&sum.value)))])
        });
    html! {
        (chart.draw_linked(&links, &|place| place + 1 == links.len()))
        @if is_contract {
            (table(&caption, &titles(&["year", "payments", "spent"]), rows.collect()))
        }
    }
}

async fn energy(context: PageContext) -> PageResult {
    let InsightsJson { meters, skipped, .. } = indexed(&context, ShowInsights::new()).await?;
    let measured = context.items(ListSums::new().of("energy")).await?;
    let days = context.items(ListSums::new().of("energy").by(SumPeriod::Day)).await?;
    let days = Series::by_group(&days);
    context.screen(Tab::Data, "page-kind-consumption").show(html! {
        (back("/insights", "insights-place"))
        @if measured.is_empty() {
            (headline("page-kind-consumption")) (nothing_yet("insights-no-readings"))
        }
        @for (place, series) in Series::by_group(&measured).iter().enumerate() {
            @if let Some(meter) = meters.iter().find(|meter| meter.group == series.group && meter.unit == series.unit) {
                @let (title, line) = comparison(&locale(), meter)
                    .unwrap_or_else(|| (group_name(&locale(), series.group), say_text("insights-one-year")));
                div.top { @if place == 0 { h1 { (title) } } @else { h2 { (title) } } p.lead { (line) } }
                @for days in days.iter().filter(|days| days.group == series.group && days.unit == series.unit) {
                    section.part { (subheading("insights-health-by-day")) (readings::chart(days, SumPeriod::Day)) }
                }
                (two_years(series, meter))
            }
        }
        (readings::lists(&context, "/insights/energy").await?)
        (too_many(skipped))
    })
}

fn two_years(series: &Series<'_>, meter: &MeterJson) -> Markup {
    let (periods, december) = (series.periods(), series.last().last_of_year().first_of_month());
    let [before, year] = [december.year() - 1, december.year()].map(|year| year.to_string());
    let column = |first| Column {
        short: short_month(first),
        long: month_name(&locale(), "page-months", first),
        values: [months_before(first, 12), first].map(|first| periods.get(&first).copied()).into(),
    };
    let written = |amount| measure(&locale(), amount, series.unit);
    let chart = Chart {
        caption: say_text(msg!("insights-used-by-month", what = group_name(&locale(), series.group))),
        note: Some(say_text(msg!("insights-pairs", before = &before, year = &year))),
        titles: vec![say_text("insights-column-month"), before, year],
        columns: (0..12).rev().map(|ago| column(months_before(december, ago))).collect(),
        average: None,
        written: &written,
    };
    html! {
        section.part { (subheading("insights-health-by-month")) (chart.draw()) }
        section.part {
            (subheading("insights-sources"))
            (ledger(&meter.sources, |one| html! {
                div.row {
                    @let name = one.source.split_once(':').map(|(_, name)| bdi(name));
                    span.yours { (name.unwrap_or_else(|| say("page-source-typed"))) }
                    span.end.soft { (month(&locale(), day(&one.from))) " – " (month(&locale(), day(&one.to))) }
                }
            }))
        }
    }
}
