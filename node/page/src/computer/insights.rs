//! Screens for the year's spending, contracts, energy use compared with last year, and health.

pub(crate) mod amounts;
mod cancelled_contracts;
pub(crate) mod chart;
pub(crate) mod contracts;
pub(crate) mod detected_contracts;
mod health;
pub(crate) mod news;
pub(crate) mod readings;
mod spending;

use allod_api::{InsightsJson, ListKinds, ListSums, MeterJson, ShowInsights, SumPeriod};
use allod_formats::import::health::KIND;
use allod_messages::insights::{
    figures::{
        Series, comparison, format_month, format_quantity, group_name, month_name, months_before,
        parse_day,
    },
    period::usage_sentence,
};
use maud::{Markup, html};

use self::{
    chart::{Chart, Column, short_month, titles, twelve_months},
    spending::Spending,
};
use crate::{
    computer::{corrections::unknown_payees, tabs::data_places},
    framework::{PageContext, PageResult, Routes, Tab, bdi, call_with_index, parts::*},
};

pub fn routes() -> Routes {
    Routes::new()
        .get("/insights", year)
        .get_post(contracts::HERE, contracts::all, contracts::rename)
        .get("/insights/energy", energy)
        .get(health::HERE, health::show)
}

async fn year(context: PageContext) -> PageResult {
    let InsightsJson { skipped, .. } = call_with_index(&context, ShowInsights::new()).await?;
    let spending = Spending::read(&context).await?;
    let mut measured = context
        .list_first_page(ListSums::new().of("energy"))
        .await?;
    measured.extend(context.list_first_page(ListSums::new().of("steps")).await?);
    let kinds = context.list_first_page(ListKinds::new()).await?;
    let has_health = kinds
        .iter()
        .any(|known| [KIND, "steps", "sleep"].contains(&known.kind.as_str()));
    let unknown = unknown_payees(&context).await?;

    context.screen(Tab::Data, "insights-place").show(html! {
        div.top {
            h1 { (say("insights-title")) }
            (data_places("/insights"))
            (lead_line("insights-lead"))
        }
        @if has_health {
            ul.ledger { li { div.row { (link_to(health::HERE, "insights-health-see")) } } }
        }
        (spending.render(&context, &unknown))
        @for series in Series::by_group(&measured) { (usage(&series)) }
        (too_many(skipped))
        @if spending.is_empty() && measured.is_empty() && !has_health {
            (nothing_yet("insights-empty"))
        } @else {
            p.soft { (say("insights-missing")) " " (link_to("/import", "page-data-import")) }
        }
    })
}

fn too_many(skipped: u64) -> Markup {
    html! { @if skipped > 0 { p { (msg!("insights-skipped", count = skipped)) } } }
}

fn nothing_yet(id: &'static str) -> Markup {
    html! { (paragraph(id)) (action_row_to("/import", "page-data-import")) }
}

fn usage(series: &Series<'_>) -> Markup {
    let periods = series.periods();
    let last = series.last_period_start();
    let is_steps = series.group == "steps";
    let written = |amount| format_quantity(&locale(), amount, series.unit);
    let chart = Chart {
        caption: say_text(msg!(
            "insights-used-by-month",
            what = group_name(&locale(), series.group)
        )),
        titles: titles(&["month", "amount"]),
        columns: twelve_months(last, &periods)
            .map(|first| Column::month(first, &periods))
            .collect(),
        average: None,
        note: None,
        written: &written,
    };

    html! {
        section.part {
            h2 { (usage_sentence(&locale(), series.group, written(periods[&last]), last)) }
            @if !is_steps { (link_line("/insights/energy", "insights-beside")) }
            (chart.draw())
            @if is_steps { (footnote("insights-how-steps")) }
        }
    }
}

async fn energy(context: PageContext) -> PageResult {
    let InsightsJson {
        meters, skipped, ..
    } = call_with_index(&context, ShowInsights::new()).await?;
    let measured = context
        .list_first_page(ListSums::new().of("energy"))
        .await?;
    let days = context
        .list_first_page(ListSums::new().of("energy").by(SumPeriod::Day))
        .await?;
    let days = Series::by_group(&days);
    context.screen(Tab::Data, "page-kind-consumption").show(html! {
        (back_link("/insights", "insights-place"))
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
    let periods = series.periods();
    let december = series.last_period_start().last_of_year().first_of_month();
    let [before, year] = [december.year() - 1, december.year()].map(|year| year.to_string());
    let column = |first| Column {
        short: short_month(first),
        long: month_name(&locale(), "page-months", first),
        values: [months_before(first, 12), first]
            .map(|first| periods.get(&first).copied())
            .into(),
    };
    let written = |amount| format_quantity(&locale(), amount, series.unit);

    let chart = Chart {
        caption: say_text(msg!(
            "insights-used-by-month",
            what = group_name(&locale(), series.group)
        )),
        note: Some(say_text(msg!(
            "insights-pairs",
            before = &before,
            year = &year
        ))),
        titles: vec![say_text("insights-column-month"), before, year],
        columns: (0..12)
            .rev()
            .map(|ago| column(months_before(december, ago)))
            .collect(),
        average: None,
        written: &written,
    };

    let has_pairs = chart
        .columns
        .iter()
        .any(|column| column.values.iter().all(Option::is_some));
    let chart = if has_pairs {
        chart.draw()
    } else {
        readings::chart(series, SumPeriod::Month)
    };

    html! {
        section.part { (subheading("insights-health-by-month")) (chart) }
        section.part {
            (subheading("insights-sources"))
            (ledger(&meter.sources, |one| html! {
                div.row {
                    @let name = one.source.split_once(':').map(|(_, name)| bdi(name));
                    span.yours { (name.unwrap_or_else(|| say("page-source-typed"))) }
                    span.end.soft {
                        (format_month(&locale(), parse_day(&one.from))) " – "
                        (format_month(&locale(), parse_day(&one.to)))
                    }
                }
            }))
        }
    }
}
