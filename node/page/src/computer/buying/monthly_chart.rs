//! The chart of what two offers would have cost the user, month by month.

use allod_api::{ComparedJson, ComparisonJson, MonthCostJson};
use allod_messages::insights::figures::{format_month, parse_day};
use itertools::{Itertools, chain};
use maud::{Markup, html};

use super::parts::{path, title};
use crate::{
    computer::insights::chart::{Chart, Column, short_month, titles},
    framework::{PageContext, bdi, parts::*},
};

/// Sets what the user has now, or else the cheapest offer, beside one of those `shown`. The address
/// names which.
pub fn section(
    context: &PageContext,
    comparison: &ComparisonJson,
    shown: &[ComparedJson],
) -> Option<Markup> {
    let has_months = |offer: &&ComparedJson| !offer.months.is_empty() && !offer.other_currency;
    let base = comparison
        .items
        .iter()
        .filter(has_months)
        .min_by_key(|offer| !offer.current)?;
    let others = Vec::from_iter(
        shown
            .iter()
            .filter(has_months)
            .filter(|offer| offer.offer != base.offer),
    );
    let other = others
        .iter()
        .copied()
        .min_by_key(|offer| offer.offer != context.query.value("chart"));
    let pair = Vec::from_iter(chain([base], other));

    let column = |place: usize| {
        let MonthCostJson {
            month: written,
            partial,
            ..
        } = &base.months[place];
        let first = parse_day(&format!("{written}-01"));
        let long = format_month(&locale(), first);
        Column {
            short: short_month(first),
            long: if *partial {
                say_text(msg!("wishes-page-part-of", month = long))
            } else {
                long
            },
            values: pair
                .iter()
                .map(|offer| offer.months.get(place).map(|month| month.cost.0))
                .collect(),
        }
    };
    let names = Vec::from_iter(pair.iter().map(|offer| title(offer)));
    let partial = base
        .months
        .iter()
        .any(|month| month.partial)
        .then_some("wishes-page-chart-partial");

    let chart = Chart {
        caption: say_text("wishes-page-chart"),
        titles: [titles(&["month"]), names.clone()].concat(),
        columns: (0..base.months.len()).map(column).collect(),
        average: None,
        note: Some(
            chain(["wishes-page-chart-note"], partial)
                .map(say_text)
                .join(" "),
        ),
        written: &|amount| locale().money(amount, &base.tariff.currency),
    };

    let link = |offer: &ComparedJson| {
        let url = path(&comparison.wish.intent).with_param("chart", &offer.offer);
        format!(
            "{}#months",
            url.with_optional_param("skip", context.query.non_empty("skip"))
                .as_str()
        )
    };
    Some(html! {
        section.part #months {
            (subheading("wishes-page-chart"))
            @if others.len() > 1 {
                nav.local aria-label=(say_text("wishes-page-chart-which")) {
                    @for offer in &others {
                        @let is_shown = other.is_some_and(|other| other.offer == offer.offer);
                        a href=(link(offer)) aria-current=[is_shown.then_some("true")] { (bdi(&title(offer))) }
                    }
                }
            }
            @match &names[..] {
                [left, right] => p { (msg!("wishes-page-chart-sides", left, right)) },
                _ => p { (bdi(&names[0])) },
            }
            (chart.draw())
        }
    })
}
