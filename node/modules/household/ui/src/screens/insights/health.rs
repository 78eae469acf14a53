//! The screen of steps, sleep, weight and pulse, by day, month or year.

use allod_api::{AVERAGED, ListSums, SumPeriod, Url};
use allod_household_wording::insights::figures::Series;
use allod_messages::figures::group_name;
use allod_page::framework::{PageContext, PageResult, call_with_index, parts::*};
use itertools::chain;
use maud::{Html, html};

use super::readings::{self, HEALTH_PATH};
use crate::screens::SPENDING_TAB;

const IMPORT_PATH: &str = "/import/how/health";
/// The periods to choose from, each with the id of its name.
const PERIODS: [(SumPeriod, &str); 3] = [
    (SumPeriod::Day, "insights-health-by-day"),
    (SumPeriod::Month, "insights-health-by-month"),
    (SumPeriod::Year, "insights-health-by-year"),
];

pub(super) async fn show(context: PageContext) -> PageResult {
    let mut periods = PERIODS.into_iter().map(|(period, _)| period);
    let by = periods
        .find(|period| context.query.value("by") == period.word())
        .unwrap_or(SumPeriod::Day);

    let mut cards = Vec::new();
    for measure in chain(["steps"], AVERAGED) {
        let sums = call_with_index(&context, ListSums::new().of(measure).by(by))
            .await?
            .items;
        cards.extend(
            Series::by_group(&sums)
                .iter()
                .map(|series| build_card(series, by)),
        );
    }

    let places = readings::render_tabs(&context, HEALTH_PATH).await?;
    let mut menu = readings::load_menu(&context, HEALTH_PATH, "insights-group-health").await?;
    if !cards.is_empty() {
        menu = menu.link(IMPORT_PATH, "label-import-a-file");
    }

    let path_of = |period: SumPeriod| Url::new(HEALTH_PATH).with_param("by", period.word());
    let links = PERIODS.map(|(period, name)| (path_of(period), name));
    let (left, right) = cards.split_at(cards.len().div_ceil(2));
    context
        .screen(SPENDING_TAB, "insights-group-health")
        .show(html! {
            (PageHeader::new("insights-group-health").menu(menu))
            (places)
            @if cards.is_empty() {
                (readings::render_import_hint("insights-health-empty", IMPORT_PATH))
            } @else {
                (card(tabs("insights-health-periods", path_of(by).as_str(), links)))
                (even_sides(render_cards(left), render_cards(right)))
            }
        })
}

fn render_cards(cards: &[Card]) -> Html {
    html! { @for card in cards { (card) } }
}

/// Builds the card of one measure, with its newest figure and its chart.
fn build_card(series: &Series<'_>, by: SumPeriod) -> Card {
    let period = readings::newest_period(series, by);
    let is_sum = series.group == "steps";
    let when = if is_sum {
        period.so_far_text(&locale())
    } else {
        period.when_text(&locale())
    };
    let is_average = !is_sum && (by != SumPeriod::Day || series.group == "pulse");
    let newest = html! {
        b { (readings::newest_amount(series)) } " "
        @if is_average { (say("insights-health-average")) " " }
        (when)
    };
    let method = match series.group {
        "steps" => "insights-how-steps",
        "weight" => "insights-how-weight",
        "pulse" => "insights-how-pulse",
        _ => "insights-how-sleep",
    };

    Card::new(html! { (group_name(&locale(), series.group)) })
        .hint(newest)
        .part(readings::render_chart(series, by))
        .part(fold("insights-health-method", paragraph(method)))
}
