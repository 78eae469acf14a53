//! The screen of the payments behind a figure.

mod table;

use std::time::Duration;

use allod_api::{ListPayments, PaymentsJson, PaymentsTotalJson, Url};
use allod_finance::sums::{Flow, INCOME, categories};
use allod_household_wording::insights::period::Period;
use allod_messages::figures::group_name;
use allod_page::{
    computer::{
        amounts::unsigned_list,
        links::{payee_link, payee_path},
    },
    framework::{
        Field, FormData, PageContext, PageResult, Routes, Select, Topic, call_with_index, parts::*,
    },
};
use itertools::Itertools;
use maud::{Html, ToHtml, html};

use self::table::{ROWS, render_table};
use crate::screens::SPENDING_TAB;

/// The parts of the address that choose payments, besides the days.
const CHOICES: [&str; 5] = ["company", "payee", "contract", "category", "currency"];

pub fn routes() -> Routes {
    Routes::new().get("/payments", show_payments)
}

async fn show_payments(context: PageContext) -> PageResult {
    let query = &context.query;
    let period = Period {
        since: query.value("since").parse().ok(),
        until: query.value("until").parse().ok(),
    };

    // After unlocking, this shows the waiting screen until the books are made.
    call_with_index(&context, ListPayments::new().limit(1)).await?;
    let request = build_request(query, period)
        .after(context.page_offset())
        .limit(ROWS);
    let (found, refusal) = match context.try_call(request).await {
        Ok(found) => (found, None),
        Err(error) => (PaymentsJson::default(), Some(context.refusal_text(&error)?)),
    };
    let category = if refusal.is_none() {
        query.non_empty("category")
    } else {
        None
    };

    let line_count = found
        .totals
        .iter()
        .map(|total| total.count + total.refunds)
        .sum::<u64>();
    let list = Card::untitled()
        .part(render_neighbours(query, period))
        .part(render_filters(query, found.items.is_empty()))
        .part(render_list(&found, category))
        .footer(context.pager_with_size(usize::try_from(line_count).unwrap_or(usize::MAX), ROWS));

    context.screen(SPENDING_TAB, "label-payments").show(html! {
        (back_link(period.insights_url(), "insights-place"))
        (heading("label-payments", render_choice(query, category, &found.payees)))
        @if let Some(reason) = &refusal { div role="alert" { (Notice::warning(reason.to_html())) } }
        (figures(build_figure(&found.totals, category, period)))
        (list)
        p.hint { (say("insights-guessed")) " " (help_link(Topic::Figures)) }
    })
}

fn build_request(query: &FormData, period: Period) -> ListPayments {
    let [company, payee, contract, category, currency] =
        CHOICES.map(|name| query.non_empty(name).map(str::to_owned));
    ListPayments {
        company,
        payee,
        contract,
        category,
        currency,
        ..period.list_payments()
    }
}

/// Renders which payments are chosen, besides their days.
fn render_choice(query: &FormData, category: Option<&str>, payees: &[String]) -> Html {
    html! {
        @if let Some(category) = category { (group_name(&locale(), category)) }
        @if category.is_some() && !payees.is_empty() { " · " }
        (join_short_list(payees.iter().map(|payee| payee_link(payee))))
        @if query.has("contract") { " " (tag(Tone::Plain, "payments-of-contract")) }
    }
}

fn build_figure(
    totals: &[PaymentsTotalJson],
    category: Option<&str>,
    period: Period,
) -> Option<Figure> {
    if totals.is_empty() {
        return None;
    }

    let (amount, is_negative) =
        unsigned_list(totals.iter().map(|total| (&total.amount, &total.currency)));
    let label = match category.map_or(Flow::Spending, Flow::for_category) {
        Flow::Spending if is_negative => "insights-got-back",
        Flow::Spending => "insights-column-spent",
        Flow::Income => "insights-income",
        Flow::Excluded => "insights-left-out",
    };
    Some(Figure::new(label, amount).hint(period.so_far_text(&locale()).to_html()))
}

fn render_list(found: &PaymentsJson, category: Option<&str>) -> Html {
    if !found.items.is_empty() {
        return render_table(&found.items, &found.totals);
    }

    let income_link = html! {
        @if let ([payee], None) = (&found.payees[..], category) {
            (link_to(payee_path(payee).with_param("category", INCOME), msg!("payments-see-income", name = payee)))
        }
    };
    empty_state(Icon::Search, "payments-title-none", income_link)
}

/// Renders tabs for the same payments in the month or the year before and after.
fn render_neighbours(query: &FormData, period: Period) -> Html {
    let today = locale().day_ahead(0);
    let has_begun = |other: &Period| other.since.is_some_and(|first| first <= today);
    let neighbours = [1, 0, -1]
        .into_iter()
        .filter_map(|steps| period.earlier(steps))
        .filter(has_begun)
        .collect_vec();
    if neighbours.len() < 2 {
        return Html::default();
    }

    let add_choice = |url: Url, name| url.with_optional_param(name, query.non_empty(name));
    let url_of = |period: Period| {
        CHOICES
            .into_iter()
            .fold(period.add_to_url(Url::new("/payments")), add_choice)
    };
    let links = neighbours.into_iter().map(|other| {
        (
            url_of(other),
            html! { span.sentence { (other.name(&locale()).unwrap_or_default()) } },
        )
    });
    tabs("insights-choose", url_of(period).as_str(), links)
}

/// Renders the form that chooses other payments.
fn render_filters(query: &FormData, is_open: bool) -> Html {
    let category = Select::new("category", "insights-column-category")
        .option("", "payments-all-spending")
        .options(categories().map(|category| (category, group_name(&locale(), category).to_html())))
        .selected(query.value("category"));
    let who = if query.has("company") {
        "company"
    } else {
        "payee"
    };

    html! {
        details.fold open[is_open] {
            summary { (say("label-filter")) }
            form.part action="/payments" {
                div.inline {
                    (Field::text(who, "payments-column-payee", query.value(who)))
                    (category)
                    (Field::date("since", "payments-since", query.value("since")))
                    (Field::date("until", "payments-until", query.value("until")))
                    (secondary_button("label-show"))
                }
            }
        }
    }
}

/// Renders a link to the payments to those whom a search names, if there are any.
pub async fn of_search(context: &PageContext, words: &str) -> Html {
    // A search does not wait for books that are still being made.
    const AWAITED: Duration = Duration::from_millis(300);
    let request = ListPayments::new().payee(words).limit(1);
    let found = context
        .with_timeout(AWAITED, context.try_call(request))
        .await
        .and_then(Result::ok);
    html! {
        @if let Some(found) = found.filter(|found| !found.items.is_empty() && !found.payees.is_empty()) {
            (link_line(payee_path(words), msg!("payments-to", name = join_short_names(found.payees))))
        }
    }
}
