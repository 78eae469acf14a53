//! The chart of what two offers would have cost the user, month by month.

use allod_api::{ComparedJson, ComparisonJson, MonthCostJson};
use allod_messages::figures::{format_month, parse_day};
use allod_page::{
    computer::chart::{Chart, Column, short_month},
    framework::{PageContext, bdi, parts::*},
};
use itertools::chain;
use maud::{Html, ToHtml, html};

use super::parts::{offer_title, quote_request_path};

/// Sets what the user has now, or else the cheapest offer, beside one of those `shown`. The address
/// names which.
pub fn render(
    context: &PageContext,
    comparison: &ComparisonJson,
    shown: &[ComparedJson],
) -> Option<Html> {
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
                say_text(msg!("quote-requests-page-part-of", month = long))
            } else {
                long
            },
            values: pair
                .iter()
                .map(|offer| offer.months.get(place).map(|month| month.cost.0))
                .collect(),
        }
    };
    let names = Vec::from_iter(pair.iter().map(|offer| offer_title(offer)));
    let sides = match &names[..] {
        [left, right] => say(msg!("quote-requests-page-chart-sides", left, right)),
        _ => bdi(&names[0]),
    };

    let chart = Chart {
        caption: say_text("quote-requests-page-chart"),
        titles: [vec![say_text("insights-column-month")], names.clone()].concat(),
        columns: (0..base.months.len()).map(column).collect(),
        average: None,
        note: Some(say_text("quote-requests-page-chart-note")),
        written: &|amount| locale().money(amount, &base.tariff.currency),
    };

    let link = |offer: &ComparedJson| {
        let url = quote_request_path(&comparison.quote_request.quote_request)
            .with_param("chart", &offer.offer);
        format!(
            "{}#months",
            url.with_optional_param("skip", context.query.non_empty("skip"))
                .as_str()
        )
    };
    let offer_tabs = html! {
        @if others.len() > 1 {
            @let links = others.iter().map(|offer| (link(offer), bdi(&offer_title(offer))));
            (tabs("quote-requests-page-chart-which", &other.map(link).unwrap_or_default(), links))
        }
    };

    let card = Card::new("quote-requests-page-chart")
        .id("months")
        .hint(sides)
        .part(offer_tabs);
    Some(card.padded(chart.draw()).to_html())
}
