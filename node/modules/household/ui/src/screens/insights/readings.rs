//! What the screens of spending, energy and health share: their tabs, and charts in time order that
//! stand in for the lists of readings.

use allod_api::{IN_BED, ListKinds, SumPeriod};
use allod_household_wording::insights::{figures::Series, period::Period};
use allod_messages::{
    fields::kind_label,
    figures::{format_month, format_quantity, group_name},
    letter_format::long_date,
};
use allod_page::{
    computer::chart::{Chart, Column, short_month},
    framework::{PageContext, PageError, parts::*},
};
use jiff::{Span, civil::Date};
use maud::{Html, html};

pub(super) const SPENDING_PATH: &str = "/insights";
pub(super) const ENERGY_PATH: &str = "/insights/energy";
pub(super) const HEALTH_PATH: &str = "/insights/health";

/// The screen with the charts of this kind.
fn screen_of(kind: &str) -> Option<&'static str> {
    match kind {
        "consumption" => Some(ENERGY_PATH),
        "health" | "steps" | "sleep" => Some(HEALTH_PATH),
        _ => None,
    }
}

/// Leads from the list of a kind to its charts, unless a page of the list was asked for.
pub(crate) fn instead_of_list(context: &PageContext, kind: &str) -> Result<(), PageError> {
    match screen_of(kind) {
        Some(screen) if !context.query.has("skip") => {
            Err(context.redirect_keeping_message(screen).into())
        }
        _ => Ok(()),
    }
}

/// Renders the tabs within Spending. Energy and health have one only if there are readings.
pub(super) async fn render_tabs(
    context: &PageContext,
    current_path: &str,
) -> Result<Html, PageError> {
    let kinds = context.list_first_page(ListKinds::new()).await?;
    let mut links = vec![(SPENDING_PATH, "insights-place")];
    for (path, name) in [
        (ENERGY_PATH, "insights-energy"),
        (HEALTH_PATH, "insights-group-health"),
    ] {
        if path == current_path
            || kinds
                .iter()
                .any(|kind| kind.records > 0 && screen_of(&kind.kind) == Some(path))
        {
            links.push((path, name));
        }
    }
    Ok(html! { @if links.len() > 1 { (tabs("insights-place", current_path, links)) } })
}

/// Loads a menu that leads to the readings behind a screen's charts, where a single one can be
/// corrected or removed.
pub(super) async fn load_menu(
    context: &PageContext,
    screen: &str,
    title: &'static str,
) -> Result<Menu, PageError> {
    let kinds = context.list_first_page(ListKinds::new()).await?;
    let mut menu = Menu::new(title);
    for listed in kinds
        .iter()
        .filter(|kind| kind.records > 0 && screen_of(&kind.kind) == Some(screen))
    {
        let kind = kind_label(&locale(), &listed.kind);
        menu = menu.link(
            format!("/data/{}?skip=0", listed.kind),
            msg!("insights-each-reading", kind),
        );
    }
    Ok(menu)
}

/// Renders what a screen shows until something is imported.
pub(super) fn render_import_hint(text: &'static str, import_path: &str) -> Html {
    card(empty_state(
        Icon::Chart,
        text,
        button_to(import_path, "label-import-a-file"),
    ))
}

pub(super) fn render_skipped(count: u64) -> Html {
    html! { @if count > 0 { (Notice::new(Icon::Warning, msg!("insights-left-over", count))) } }
}

pub(super) fn newest_period(series: &Series<'_>, by: SumPeriod) -> Period {
    let last = series.last_period_start();
    match by {
        SumPeriod::Day => Period::between(last, last),
        SumPeriod::Month => Period::month(last),
        SumPeriod::Year | SumPeriod::Whole => Period::year(last),
    }
}

pub(super) fn newest_amount(series: &Series<'_>) -> String {
    format_quantity(
        &locale(),
        series.periods()[&series.last_period_start()],
        series.unit,
    )
}

/// Draws the last 30 days, 12 months or 20 years up to the newest figure.
pub(super) fn render_chart(series: &Series<'_>, by: SumPeriod) -> Html {
    let (count, step, period_title) = match by {
        SumPeriod::Day => (30, Span::new().days(1), "insights-column-day"),
        SumPeriod::Month => (12, Span::new().months(1), "insights-column-month"),
        SumPeriod::Year | SumPeriod::Whole => (20, Span::new().years(1), "insights-column-year"),
    };
    let periods = series.periods();
    let build_column = |first: &Date| {
        let month = short_month(*first);
        let (short, long) = match by {
            SumPeriod::Day => (
                format!("{} {month}", first.day()),
                long_date(*first, lang()),
            ),
            SumPeriod::Month => (month, format_month(&locale(), *first)),
            SumPeriod::Year | SumPeriod::Whole => {
                (first.year().to_string(), first.year().to_string())
            }
        };
        Column {
            short,
            long,
            values: vec![periods.get(first).copied()],
        }
    };

    let last = series.last_period_start();
    let firsts: Vec<Date> = std::iter::successors(Some(last), |day| day.checked_sub(step).ok())
        .take(count)
        .collect();
    let name = group_name(&locale(), series.group);
    let chart = Chart {
        caption: name.clone(),
        titles: vec![say_text(period_title), name],
        columns: firsts
            .iter()
            .rev()
            .skip_while(|first| !periods.contains_key(first))
            .map(build_column)
            .collect(),
        average: None,
        note: (series.group == IN_BED).then(|| say_text("insights-in-bed-only")),
        written: &|amount| format_quantity(&locale(), amount, series.unit),
    };

    if matches!(series.group, "weight" | "pulse") {
        chart.draw_points()
    } else {
        chart.draw()
    }
}
