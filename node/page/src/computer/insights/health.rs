//! The screen of steps, sleep, weight and pulse, by day, month or year.

use allod_api::{AVERAGED, ListSums, SumPeriod, Url};
use allod_messages::insights::{
    figures::{Series, format_quantity},
    period::Period,
};
use itertools::chain;
use maud::{Markup, html};

use super::{nothing_yet, readings};
use crate::framework::{PageContext, PageResult, Tab, call_with_index, parts::*};

pub(super) const HERE: &str = "/insights/health";
const PERIODS: [SumPeriod; 3] = [SumPeriod::Day, SumPeriod::Month, SumPeriod::Year];

pub(super) async fn show(context: PageContext) -> PageResult {
    let by = PERIODS
        .into_iter()
        .find(|by| context.query.value("by") == by.word())
        .unwrap_or(SumPeriod::Day);
    let mut measures = Vec::new();
    for of in chain(["steps"], AVERAGED) {
        measures.push((
            of,
            call_with_index(&context, ListSums::new().of(of).by(by))
                .await?
                .items,
        ));
    }

    measures.retain(|(_, sums)| !sums.is_empty());
    context
        .screen(Tab::Data, "insights-health-title")
        .show(html! {
            (back_link("/insights", "insights-place"))
            div.top {
                h1 { (say("insights-health-title")) }
                @if !measures.is_empty() {
                    (lead_line("insights-health-lead"))
                    nav.local aria-label=(say_text("insights-health-periods")) {
                        @for one in PERIODS {
                            @let name = say(format!("insights-health-by-{}", one.word()));
                            (nav_link(Url::new(HERE).with_param("by", one.word()), one == by, name))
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
            (readings::lists(&context, HERE).await?)
            (link_line("/import/how/health", "import-from-health"))
        })
}

/// Draws a series under a sentence about its newest figure.
fn chart(series: &Series<'_>, by: SumPeriod) -> Markup {
    let last = series.last_period_start();
    let period = match by {
        SumPeriod::Day => Period::between(last, last),
        SumPeriod::Month => Period::month(last),
        SumPeriod::Year | SumPeriod::Whole => Period::year(last),
    };
    let amount = format_quantity(&locale(), series.periods()[&last], series.unit);
    let title = msg!(
        "insights-health-figure",
        group = series.group,
        amount = amount.clone(),
        by = by.word(),
        when = period.when_text(&locale())
    );
    let so_far = if series.group == "steps" {
        period.so_far_title(&locale(), series.group, &amount)
    } else {
        None
    };
    html! {
        h2 { (so_far.unwrap_or_else(|| say_text(title))) }
        (readings::chart(series, by))
    }
}
