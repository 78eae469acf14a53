//! The screen of meter readings, compared with the year before.

use allod_api::{InsightsJson, ListSums, MeterJson, MeterSourceJson, ShowInsights, SumPeriod};
use allod_household_wording::insights::figures::Series;
use allod_messages::figures::{
    format_month, format_quantity, group_name, month_name, months_before, parse_day, parse_number,
    share,
};
use allod_page::{
    computer::chart::{Chart, Column, short_month},
    framework::{PageContext, PageResult, bdi, call_with_index, parts::*},
};
use maud::{Html, html};
use rust_decimal::Decimal;

use super::readings::{self, ENERGY_PATH};
use crate::screens::SPENDING_TAB;

pub(super) async fn show(context: PageContext) -> PageResult {
    let InsightsJson {
        meters, skipped, ..
    } = call_with_index(&context, ShowInsights::new()).await?;
    let months = context
        .list_first_page(ListSums::new().of("energy"))
        .await?;
    let days = context
        .list_first_page(ListSums::new().of("energy").by(SumPeriod::Day))
        .await?;
    let tabs = readings::render_tabs(&context, ENERGY_PATH).await?;
    let menu = readings::load_menu(&context, ENERGY_PATH, "insights-energy").await?;

    let days = Series::by_group(&days);
    context.screen(SPENDING_TAB, "insights-energy").show(html! {
        (PageHeader::new("insights-energy").menu(menu))
        (tabs)
        @if months.is_empty() { (readings::render_import_hint("insights-no-readings", "/import")) }
        @for series in Series::by_group(&months) {
            @if let Some(meter) = meters.iter().find(|meter| is_of_meter(&series, meter)) {
                (render_meter(meter, &series, days.iter().find(|days| is_of_meter(days, meter))))
            }
        }
        (readings::render_skipped(skipped))
    })
}

fn is_of_meter(series: &Series<'_>, meter: &MeterJson) -> bool {
    series.group == meter.group && series.unit == meter.unit
}

fn render_meter(meter: &MeterJson, months: &Series<'_>, days: Option<&Series<'_>>) -> Html {
    let newest = Figure::new(
        html! { (group_name(&locale(), months.group)) },
        readings::newest_amount(months),
    )
    .hint(html! { (readings::newest_period(months, SumPeriod::Month).so_far_text(&locale())) });
    let sources = fold(
        "insights-sources",
        rows(meter.sources.iter().map(build_source_row)),
    );
    let by_month = Card::new("insights-health-by-month")
        .part(render_two_years(months))
        .part(sources);

    html! {
        (figures([newest].into_iter().chain(compare_years(meter))))
        (even_sides(html! { (by_month) }, html! {
            @if let Some(days) = days {
                (Card::new("insights-health-by-day").part(readings::render_chart(days, SumPeriod::Day)))
            }
        }))
    }
}

/// This year's use and its change, over the days with readings in both years.
fn compare_years(meter: &MeterJson) -> Vec<Figure> {
    let used = parse_number(&meter.value);
    let before = parse_number(&meter.before);
    if before <= Decimal::ZERO {
        return Vec::new();
    }

    let year = parse_day(&meter.last).year();
    let quantity = |amount| format_quantity(&locale(), amount, &meter.unit);
    let change = msg!(
        "insights-change",
        percent = share((used - before).abs(), before, 100),
        less = u64::from(used < before)
    );
    vec![
        Figure::new(html! { (year) }, quantity(used))
            .hint(msg!("insights-compared-days", days = meter.days)),
        Figure::new(
            msg!("insights-against", year = (year - 1).to_string()),
            change,
        )
        .hint(msg!("insights-before", amount = quantity(before))),
    ]
}

/// Draws each month beside the same month of the year before, if there is such a pair.
fn render_two_years(series: &Series<'_>) -> Html {
    let periods = series.periods();
    let december = series.last_period_start().last_of_year().first_of_month();
    let build_column = |first| Column {
        short: short_month(first),
        long: month_name(&locale(), "page-months", first),
        values: [months_before(first, 12), first]
            .map(|first| periods.get(&first).copied())
            .into(),
    };
    let columns: Vec<Column> = (0..12)
        .rev()
        .map(|ago| build_column(months_before(december, ago)))
        .collect();
    if !columns
        .iter()
        .any(|column| column.values.iter().all(Option::is_some))
    {
        return readings::render_chart(series, SumPeriod::Month);
    }

    let year = december.year().to_string();
    let before = (december.year() - 1).to_string();
    let chart = Chart {
        caption: group_name(&locale(), series.group),
        note: Some(say_text(msg!(
            "insights-pairs",
            before = &before,
            year = &year
        ))),
        titles: vec![say_text("insights-column-month"), before, year],
        columns,
        average: None,
        written: &|amount| format_quantity(&locale(), amount, series.unit),
    };
    chart.draw()
}

fn build_source_row(source: &MeterSourceJson) -> Row {
    let name = match source.source.split_once(':') {
        Some((_, name)) => bdi(name),
        None => say("page-source-typed"),
    };
    let month = |day: &str| format_month(&locale(), parse_day(day));
    Row::plain(name).line(html! { (month(&source.from)) " – " (month(&source.to)) })
}
