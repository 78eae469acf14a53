//! The screen of the payments behind a figure, and the list of all that moved on the person's accounts.

use std::time::Duration;

use allod_core::finance::sums::{Flow, INCOME};
use axum::Router;
use jiff::civil::Date;
use maud::{Markup, html};
use rust_decimal::Decimal;

use super::{
    routes::{PaymentJson, PaymentsJson, PaymentsTotalJson, categories},
    table::{ROWS, table},
};
use crate::{
    client::Url,
    features::{
        corrections::correct_link,
        insights::{
            figures::{group_name, label, number},
            period::Period,
        },
        records::search::SortedRecordJson,
    },
    page::{
        Field, Locale, Page, PageContext, Shown, Tab, Trouble, back, bdi, charges_path, get, indexed, late,
        records::text_in,
    },
};

/// The parts of the address that choose payments, besides the days.
const CHOICES: [&str; 5] = ["company", "payee", "contract", "category", "currency"];

pub fn routes() -> Router<Page> {
    Router::new().route("/payments", get(payments))
}

/// Returns `path` with the screen's own choices and this period.
fn address(context: &PageContext, path: &str, period: Period) -> Url {
    CHOICES.iter().fold(period.on(Url::new(path)), |url, name| url.with_some(name, context.query.some(name)))
}

async fn payments(context: PageContext) -> Shown {
    let (locale, query) = (&context.locale, &context.query);
    let end = |name| query.one(name).parse().ok();
    let period = Period { since: end("since"), until: end("until") };
    // After unlocking, this shows the waiting screen until the books are made.
    indexed::<PaymentsJson>(&context, &Url::new("/v1/payments").with("limit", "1")).await?;
    let url = address(&context, "/v1/payments", period).with("after", &context.skipped().to_string());
    let (found, refusal) = match context.try_get(&url.with("limit", &ROWS.to_string())).await {
        Ok(found) => (found, None),
        Err(error) => (PaymentsJson::default(), Some(context.refusal(&error)?)),
    };
    let lines = found.totals.iter().map(|total| total.count + total.refunds).sum::<u64>();
    let category = query.some("category").filter(|_| refusal.is_none());
    let payees: Vec<Markup> = found.payees.iter().map(|name| bdi(name)).collect();
    let content = html! {
        (back(period.insights().as_str(), locale.word("insights-place")))
        div.top {
            h1 { (title(locale, &found.totals, category, period)) }
            @if let Some(why) = &refusal { p role="alert" { (late(why)) } }
            @if category.is_some_and(|category| category != INCOME) || !payees.is_empty() {
                p.lead {
                    @if let Some(category) = category { b { (group_name(locale, category)) } }
                    @if category.is_some() && !payees.is_empty() { " · " }
                    span.yours { (locale.some_of(&payees)) }
                }
            }
            @if query.some("contract").is_some() && !found.items.is_empty() {
                p { (locale.word("payments-of-contract")) }
            }
            (neighbours(&context, period))
        }
        @if !found.items.is_empty() {
            div.part {
                (table(&context, "payments-caption", &found.items, &found.totals))
                (context.pager_by(usize::try_from(lines).unwrap_or(usize::MAX), ROWS))
                p.soft.small { (locale.word(note(category))) }
            }
        }
        @if let [payee] = &found.payees[..] { (about(&context, payee, category, !found.items.is_empty())) }
        (choice(&context, found.items.is_empty()))
    };
    Ok(context.screen(Tab::Data, &locale.text("insights-column-payments", []), &content))
}

fn title(locale: &Locale, totals: &[PaymentsTotalJson], category: Option<&str>, period: Period) -> Markup {
    let is_negative = totals.iter().all(|total| number(&total.amount) < Decimal::ZERO);
    let sign = if is_negative { Decimal::NEGATIVE_ONE } else { Decimal::ONE };
    let amounts = totals.iter().map(|total| html! { (locale.money(sign * number(&total.amount), &total.currency)) });
    let (amount, when) = (locale.list(&amounts.collect::<Vec<_>>()), ("when", period.words(locale).into()));
    match category.map_or(Flow::Spending, Flow::of) {
        _ if totals.is_empty() => locale.word("payments-title-none"),
        Flow::Spending => period.spent(locale, amount, is_negative),
        Flow::Income => locale.say("payments-title-income", [("amount", amount.into()), when]),
        Flow::LeftOut => locale.say("payments-title-left-out", [("amount", amount.into()), when]),
    }
}

/// The id of the sentence that says how these payments were chosen.
fn note(category: Option<&str>) -> &'static str {
    match category.map_or(Flow::Spending, Flow::of) {
        Flow::Spending => "payments-note",
        Flow::Income => "payments-note-income",
        Flow::LeftOut => "insights-left-out-guessed",
    }
}

/// Renders links to the same payments in the month or the year before and after.
fn neighbours(context: &PageContext, period: Period) -> Markup {
    let today = context.locale.day_ahead(0);
    let has_begun = |other: &Period| other.since.is_some_and(|first| first <= today);
    let near: Vec<Period> =
        [1, 0, -1].into_iter().filter_map(|steps| period.earlier(steps)).filter(has_begun).collect();
    html! {
        @if near.len() > 1 {
            nav.local aria-label=(context.locale.text("insights-choose", [])) {
                @for other in near {
                    a href=(address(context, "/payments", other).as_str())
                        aria-current=[(other == period).then_some("page")]
                    { span.sentence { (other.name(&context.locale).unwrap_or_default()) } }
                }
            }
        }
    }
}

/// Renders what else there is about one payee.
fn about(context: &PageContext, payee: &str, category: Option<&str>, has_any: bool) -> Markup {
    let locale = &context.locale;
    let income = Url::new("/payments").with("payee", payee).with("category", INCOME);
    html! {
        p.actions {
            @if has_any && category.is_none_or(|category| Flow::of(category) == Flow::Spending) {
                a href=(charges_path(payee)) { (locale.word("page-register-charges")) }
            } @else if category.is_none() {
                a href=(income.as_str()) { (locale.say("payments-see-income", [("name", payee.into())])) }
            }
            (correct_link(locale, payee, &context.here.to_string()))
        }
    }
}

/// Renders the form that chooses other payments.
fn choice(context: &PageContext, is_open: bool) -> Markup {
    let (locale, query) = (&context.locale, &context.query);
    let day = |name, id| Field { kind: "date", ..Field::text(name, locale.word(id), query.one(name)) };
    let who = if query.some("company").is_some() { "company" } else { "payee" };
    html! {
        details open[is_open] {
            summary { (locale.word("payments-choose")) }
            form.opened action="/payments" {
                div.filters {
                    (Field::text(who, locale.word("payments-column-payee"), query.one(who)))
                    div.field {
                        label for="category" { (locale.word("insights-column-category")) }
                        select #category name="category" {
                            option value="" { (locale.word("payments-all-spending")) }
                            @for category in categories() {
                                option value=(category) selected[query.one("category") == category] {
                                    (group_name(locale, category))
                                }
                            }
                        }
                    }
                }
                div.filters { (day("since", "payments-since")) (day("until", "payments-until")) }
                div.actions { button { (locale.word("payments-show")) } }
            }
        }
    }
}

/// Renders these `transaction` records with their payees and categories. Amounts have the bank's own sign.
pub async fn of_records(context: &PageContext, records: &[SortedRecordJson]) -> Result<Markup, Trouble> {
    let days: Option<Vec<Date>> = records.iter().map(|one| text_in(&one.fields, "date").parse().ok()).collect();
    let days = days.unwrap_or_default();
    // A time may fall on another day here than where it was written.
    let since = days.iter().min().and_then(|day| day.yesterday().ok());
    let period = Period { since, until: days.iter().max().and_then(|day| day.tomorrow().ok()) };
    let url = records.iter().fold(period.on(Url::new("/v1/payments")), |url, one| url.with("record", &one.record));
    let known: PaymentsJson = indexed(context, &url).await?;
    let row = |SortedRecordJson { record, fields }: &SortedRecordJson| {
        let (known, text) = (known.items.iter().find(|known| known.record == *record), |name| text_in(fields, name));
        PaymentJson {
            record: record.clone(),
            date: known.map_or_else(|| text("date"), |known| known.date.clone()),
            amount: text("amount"),
            currency: allod_core::finance::row::label(&text("currency")).to_owned(),
            payee: known.and_then(|known| known.payee.clone()),
            category: known.map(|known| known.category.clone()).unwrap_or_default(),
            guessed: known.is_some_and(|known| known.guessed),
            credit: known.is_some_and(|known| known.credit),
            label: label(["counterparty", "description"].map(text)),
        }
    };
    Ok(table(context, "payments-caption-all", &records.iter().map(row).collect::<Vec<_>>(), &[]))
}

/// Renders a link to the payments to those whom a search names, if there are any.
pub async fn of_search(context: &PageContext, words: &str) -> Markup {
    // A search does not wait for books that are still being made.
    const AWAITED: Duration = Duration::from_millis(300);
    let (locale, url) = (&context.locale, Url::new("/v1/payments").with("payee", words).with("limit", "1"));
    let found = tokio::time::timeout(AWAITED, context.try_get::<PaymentsJson>(&url)).await.ok().and_then(Result::ok);
    html! {
        @if let Some(found) = found.filter(|found| !found.items.is_empty()) {
            @let names = locale.some_of(&found.payees.iter().map(|name| bdi(name)).collect::<Vec<_>>());
            p {
                a href=(Url::new("/payments").with("payee", words).as_str()) {
                    (locale.say("payments-of-search", [("name", names.into())]))
                }
            }
        }
    }
}
