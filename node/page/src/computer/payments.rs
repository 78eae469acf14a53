//! The screen of the payments behind a figure, and the list of all transactions.

pub(crate) mod table;

use std::time::Duration;

use allod_api::{
    ListPayments, PaymentJson, PaymentsJson, PaymentsTotalJson, SortedRecordJson, Url,
};
use allod_finance::sums::{Flow, INCOME, categories};
use allod_messages::{
    insights::{
        figures::{group_name, payment_label},
        period::Period,
    },
    record_text::text_in,
};
use itertools::Itertools;
use jiff::civil::Date;
use maud::{Markup, Render, html};

use self::table::{ROWS, table};
use crate::{
    computer::{
        corrections::correct_link,
        insights::amounts::unsigned_list,
        tabs::{payee_link, payee_path},
    },
    framework::{
        Field, PageContext, PageError, PageResult, Routes, Select, Tab, call_with_index, parts::*,
        warning_span,
    },
};

/// The parts of the address that choose payments, besides the days.
const CHOICES: [&str; 5] = ["company", "payee", "contract", "category", "currency"];

pub fn routes() -> Routes {
    Routes::new().get("/payments", payments)
}

async fn payments(context: PageContext) -> PageResult {
    let query = &context.query;
    let end = |name| query.value(name).parse().ok();
    let period = Period {
        since: end("since"),
        until: end("until"),
    };

    // After unlocking, this shows the waiting screen until the books are made.
    call_with_index(&context, ListPayments::new().limit(1)).await?;
    let [company, payee, contract, category, currency] =
        CHOICES.map(|name| query.non_empty(name).map(str::to_owned));
    let request = ListPayments {
        company,
        payee,
        contract,
        category,
        currency,
        ..period.list_payments()
    };

    let (found, refusal) = match context
        .try_call(request.after(context.page_offset()).limit(ROWS))
        .await
    {
        Ok(found) => (found, None),
        Err(error) => (PaymentsJson::default(), Some(context.refusal_text(&error)?)),
    };
    let lines = found
        .totals
        .iter()
        .map(|total| total.count + total.refunds)
        .sum::<u64>();
    let category = if refusal.is_none() {
        query.non_empty("category")
    } else {
        None
    };
    let flow = category.map_or(Flow::Spending, Flow::for_category);
    let payees = &found.payees;
    let explanation = match flow {
        Flow::Spending => "payments-note",
        Flow::Income => "payments-note-income",
        Flow::Excluded => "insights-left-out-guessed",
    };

    context.screen(Tab::Data, "insights-column-payments").show(html! {
        (back_link(period.insights_url(), "insights-place"))
        div.top {
            h1 { (title(&found.totals, flow, period)) }
            @if let Some(why) = &refusal { p role="alert" { (warning_span(why)) } }
            @if category.is_some_and(|category| category != INCOME) || !payees.is_empty() {
                p.lead {
                    @if let Some(category) = category { b { (group_name(&locale(), category)) } }
                    @if category.is_some() && !payees.is_empty() { " · " }
                    span.yours { (join_short_list(payees.iter().map(|payee| payee_link(payee)))) }
                }
            }
            @if query.has("contract") && !found.items.is_empty() {
                (paragraph("payments-of-contract"))
            }
            (neighbours(&context, period))
        }
        @if !found.items.is_empty() {
            div.part {
                (table(&context, "payments-caption", &found.items, &found.totals))
                (context.pager_with_size(usize::try_from(lines).unwrap_or(usize::MAX), ROWS))
                (footnote(explanation))
            }
        }
        @if let [payee] = &payees[..] { (about(payee, category, !found.items.is_empty())) }
        (choice(&context, found.items.is_empty()))
    })
}

fn title(totals: &[PaymentsTotalJson], flow: Flow, period: Period) -> Markup {
    let (amount, is_negative) =
        unsigned_list(totals.iter().map(|total| (&total.amount, &total.currency)));
    let when = period.when_text(&locale());
    match flow {
        _ if totals.is_empty() => say("payments-title-none"),
        Flow::Spending => period.spending_title(&locale(), amount, is_negative),
        Flow::Income => say(msg!("payments-title-income", amount, when)),
        Flow::Excluded => say(msg!("payments-title-left-out", amount, when)),
    }
}

/// Renders links to the same payments in the month or the year before and after.
fn neighbours(context: &PageContext, period: Period) -> Markup {
    let today = locale().day_ahead(0);
    let has_begun = |other: &Period| other.since.is_some_and(|first| first <= today);
    let near: Vec<Period> = [1, 0, -1]
        .into_iter()
        .filter_map(|steps| period.earlier(steps))
        .filter(has_begun)
        .collect();
    let chosen = |url: Url, name| url.with_optional_param(name, context.query.non_empty(name));
    html! {
        @if near.len() > 1 {
            nav.local aria-label=(say_text("insights-choose")) {
                @for other in near {
                    @let name = html! { span.sentence { (other.name(&locale()).unwrap_or_default()) } };
                    @let url = CHOICES.into_iter().fold(other.add_to_url(Url::new("/payments")), chosen);
                    (nav_link(url, other == period, name))
                }
            }
        }
    }
}

/// Renders what else there is about one payee.
fn about(payee: &str, category: Option<&str>, has_any: bool) -> Markup {
    let income = payee_path(payee).with_param("category", INCOME);
    html! {
        p.actions {
            @if !has_any && category.is_none() {
                (link_to(income, msg!("payments-see-income", name = payee)))
            }
            (correct_link(payee))
        }
    }
}

/// Renders the form that chooses other payments.
fn choice(context: &PageContext, is_open: bool) -> Markup {
    let query = &context.query;
    let day = |name, id| Field::date(name, id, query.value(name));
    let category = Select::new("category", "insights-column-category")
        .option("", "payments-all-spending")
        .options(categories().map(|category| (category, group_name(&locale(), category).render())))
        .selected(query.value("category"));
    let who = if query.has("company") {
        "company"
    } else {
        "payee"
    };

    html! {
        details open[is_open] {
            (summary_line("payments-choose"))
            form.opened action="/payments" {
                div.filters {
                    (Field::text(who, "payments-column-payee", query.value(who)))
                    (category)
                }
                div.filters { (day("since", "payments-since")) (day("until", "payments-until")) }
                (submit("payments-show"))
            }
        }
    }
}

/// Renders these `transaction` records with their payees and categories. Amounts have the bank's
/// own sign.
pub async fn of_records(
    context: &PageContext,
    records: &[SortedRecordJson],
) -> Result<Markup, PageError> {
    let days: Vec<Date> = records
        .iter()
        .map(|one| text_in(&one.fields, "date").parse())
        .try_collect()
        .unwrap_or_default();

    // A time may fall on another day here than where it was written.
    let since = days.iter().min().and_then(|day| day.yesterday().ok());
    let period = Period {
        since,
        until: days.iter().max().and_then(|day| day.tomorrow().ok()),
    };
    let paths: Vec<_> = records.iter().map(|one| &one.record).collect();
    let known = call_with_index(context, period.list_payments().record(paths)).await?;
    let row = |SortedRecordJson { record, fields }: &SortedRecordJson| {
        let known = known.items.iter().find(|known| known.record == *record);
        let text = |name| text_in(fields, name);
        PaymentJson {
            record: record.clone(),
            date: known.map_or_else(|| text("date"), |known| known.date.clone()),
            amount: text("amount"),
            currency: allod_finance::row::truncate_label(&text("currency")).to_owned(),
            payee: known.and_then(|known| known.payee.clone()),
            category: known
                .map(|known| known.category.clone())
                .unwrap_or_default(),
            guessed: known.is_some_and(|known| known.guessed),
            credit: known.is_some_and(|known| known.credit),
            label: payment_label(["counterparty", "description"].map(text)),
        }
    };

    Ok(table(
        context,
        "payments-caption-all",
        &records.iter().map(row).collect_vec(),
        &[],
    ))
}

/// Renders a link to the payments to those whom a search names, if there are any.
pub async fn of_search(context: &PageContext, words: &str) -> Markup {
    // A search does not wait for books that are still being made.
    const AWAITED: Duration = Duration::from_millis(300);
    let request = ListPayments::new().payee(words).limit(1);
    let found = context
        .with_timeout(AWAITED, context.try_call(request))
        .await
        .and_then(Result::ok);
    html! {
        @if let Some(found) = found.filter(|found| !found.items.is_empty()) {
            (link_line(payee_path(words), msg!("payments-of-search", name = join_short_names(found.payees))))
        }
    }
}
