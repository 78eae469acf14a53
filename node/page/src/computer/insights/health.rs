//! The screen of steps, sleep, weight and pulse, by day, month or year.

use allod_api::{AVERAGED, IN_BED, ListSums, SumPeriod, Url};
use allod_messages::{
    insights::{
        figures::{Series, group_name, measure, month},
        period::Period,
    },
    letter_format::long_date,
};
use itertools::chain;
use jiff::{Span, civil::Date};
use maud::{Markup, html};

use super::{
    chart::{Chart, Column, short_month, titles},
    nothing_yet,
};
use crate::framework::{PageContext, PageResult, Tab, indexed, parts::*};

pub(super) const HERE: &str = "/insights/health";
const PERIODS: [SumPeriod; 3] = [SumPeriod::Day, SumPeriod::Month, SumPeriod::Year];

pub(super) async fn show(context: PageContext) -> PageResult {
    let by = PERIODS.into_iter().find(|by| context.query.one("by") == by.word()).unwrap_or(SumPeriod::Day);
    let mut measures = Vec::new();
    for of in chain(["steps"], AVERAGED) {
        measures.push((of, indexed(&context, ListSums::new().of(of).by(by)).await?.items));
    }
    measures.retain(|(_, sums)| !sums.is_empty());
    context.screen(Tab::Data, "insights-health-title").show(html! {
        (back("/insights", "insights-place"))
        div.top {
            h1 { (say("insights-health-title")) }
            @if !measures.is_empty() {
                (lead_line("insights-health-lead"))
                nav.local aria-label=(say_text("insights-health-periods")) {
                    @for one in PERIODS {
                        @let name = say(format!("insights-health-by-{}", one.word()));
                        (nav_link(Url::new(HERE).with("by", one.word()), one == by, name))
                    }
                }
            }
        }
        @for (of, sums) in &measures {
            section.part {
                @for series in Series::by_group(sums) { (chart(&series, by)) }
                (footnote(say(format!("insights-how-{of}"))))
            }
        }
        @if measures.is_empty() { (nothing_yet("insights-health-empty")) }
        (link_line("/import/how/health", "import-from-health"))
    })
}

/// Draws the last 30 days, 12 months or 20 years up to the newest figure, under a sentence about that one.
fn chart(series: &Series<'_>, by: SumPeriod) -> Markup {
    let (periods, last) = (series.periods(), series.last());
    let (count, step, period) = match by {
        SumPeriod::Day => (30, Span::new().days(1), Period::between(last, last)),
        SumPeriod::Month => (12, Span::new().months(1), Period::month(last)),
        SumPeriod::Year | SumPeriod::Whole => (20, Span::new().years(1), Period::year(last)),
    };
    let column = |first: &Date| {
        let name = short_month(*first);
        let (short, long) = match by {
            SumPeriod::Day => (format!("{} {name}", first.day()), long_date(*first, lang())),
            SumPeriod::Month => (name, month(&locale(), *first)),
            SumPeriod::Year | SumPeriod::Whole => (first.year().to_string(), first.year().to_string()),
        };
        Column { short, long, values: vec![periods.get(first).copied()] }
    };
    let firsts: Vec<Date> = std::iter::successors(Some(last), |day| day.checked_sub(step).ok()).take(count).collect();
    let written = |amount| measure(&locale(), amount, series.unit);
    let what = group_name(&locale(), series.group);
    let chart = Chart {
        caption: format!("{what}, {}", say_text(format!("insights-health-by-{}", by.word())).to_lowercase()),
        titles: [titles(&[by.word()]), vec![what]].concat(),
        columns: firsts.iter().rev().skip_while(|first| !periods.contains_key(first)).map(column).collect(),
        average: None,
        note: (series.group == IN_BED).then(|| say_text("insights-in-bed-only")),
        written: &written,
    };
    let amount = written(periods[&last]);
    let title = msg!(
        "insights-health-figure",
        group = series.group,
        amount = amount.clone(),
        by = by.word(),
        when = period.words(&locale())
    );
    let so_far = period.so_far(&locale(), series.group, &amount).filter(|_| series.group == "steps");
    html! {
        h2 { (so_far.unwrap_or_else(|| say_text(title))) }
        @if matches!(series.group, "weight" | "pulse") { (chart.draw_points()) } @else { (chart.draw()) }
    }
}
