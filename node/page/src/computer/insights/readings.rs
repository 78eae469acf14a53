//! Readings of meters and of health as charts in time order, which stand in for the lists of their
//! records.

use allod_api::{IN_BED, ListKinds, SumPeriod};
use allod_messages::{
    fields::kind_label,
    insights::figures::{Series, format_month, format_quantity, group_name},
    letter_format::long_date,
};
use jiff::{Span, civil::Date};
use maud::{Markup, html};

use super::chart::{Chart, Column, short_month, titles};
use crate::framework::{PageContext, PageError, parts::*, redirect};

/// The screen with the charts of this kind.
fn screen_of(kind: &str) -> Option<&'static str> {
    match kind {
        "consumption" => Some("/insights/energy"),
        "health" | "steps" | "sleep" => Some("/insights/health"),
        _ => None,
    }
}

/// Leads from the list of a kind to its charts, unless a page of the list was asked for.
pub(crate) fn instead_of_list(context: &PageContext, kind: &str) -> Result<(), PageError> {
    let Some(screen) = screen_of(kind) else {
        return Ok(());
    };
    if context.query.has("skip") {
        return Ok(());
    }

    context
        .flash
        .iter()
        .for_each(|said| context.set_flash(said.clone()));
    Err(redirect(screen).into())
}

/// Links to the records behind a screen's charts, where a single one can be corrected or removed.
pub(super) async fn lists(context: &PageContext, screen: &str) -> Result<Markup, PageError> {
    let kinds = context.list_first_page(ListKinds::new()).await?;
    Ok(html! {
        @for one in kinds.iter().filter(|one| one.records > 0 && screen_of(&one.kind) == Some(screen)) {
            @let kind = kind_label(&locale(), &one.kind);
            (link_line(format!("/data/{}?skip=0", one.kind), msg!("insights-each-reading", kind)))
        }
    })
}

/// Draws the last 30 days, 12 months or 20 years up to the newest figure.
pub(super) fn chart(series: &Series<'_>, by: SumPeriod) -> Markup {
    let periods = series.periods();
    let last = series.last_period_start();
    let (count, step) = match by {
        SumPeriod::Day => (30, Span::new().days(1)),
        SumPeriod::Month => (12, Span::new().months(1)),
        SumPeriod::Year | SumPeriod::Whole => (20, Span::new().years(1)),
    };
    let column = |first: &Date| {
        let name = short_month(*first);
        let (short, long) = match by {
            SumPeriod::Day => (format!("{} {name}", first.day()), long_date(*first, lang())),
            SumPeriod::Month => (name, format_month(&locale(), *first)),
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

    let firsts: Vec<Date> = std::iter::successors(Some(last), |day| day.checked_sub(step).ok())
        .take(count)
        .collect();
    let written = |amount| format_quantity(&locale(), amount, series.unit);
    let what = group_name(&locale(), series.group);
    let chart = Chart {
        caption: format!(
            "{what}, {}",
            say_text(format!("insights-health-by-{}", by.word())).to_lowercase()
        ),
        titles: [titles(&[by.word()]), vec![what]].concat(),
        columns: firsts
            .iter()
            .rev()
            .skip_while(|first| !periods.contains_key(first))
            .map(column)
            .collect(),
        average: None,
        note: (series.group == IN_BED).then(|| say_text("insights-in-bed-only")),
        written: &written,
    };

    if matches!(series.group, "weight" | "pulse") {
        chart.draw_points()
    } else {
        chart.draw()
    }
}
