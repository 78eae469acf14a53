//! The table of payments that the screens share.

use allod_api::{OWN, PAYMENT_PREFIX, PaymentJson, PaymentsTotalJson, Text};
use allod_finance::sums::Flow;
use allod_messages::insights::figures::{count_text, group_name};
use maud::{Markup, Render, html};

use crate::{
    computer::{
        corrections::{category_controls, correct_link, credit_controls, form},
        insights::{amounts::money, chart::short_month},
        tabs::payee_link,
    },
    framework::{PageContext, bdi, parts::*, record_path},
};

/// The rows of one page. Each has a list of all categories, and with more of them a page would pass
/// 100 KB.
pub const ROWS: usize = 25;

/// Renders payments, and below them the totals of all pages. `caption` is a message id.
pub fn table(
    context: &PageContext,
    caption: &str,
    payments: &[PaymentJson],
    totals: &[PaymentsTotalJson],
) -> Markup {
    html! {
        table.statement {
            caption { (say(caption)) }
            thead {
                tr {
                    @for id in ["payments-column-date", "payments-column-payee", "insights-column-category"] {
                        (column_head(id))
                    }
                    th.number scope="col" { (say("insights-column-sum")) }
                }
            }
            tbody { @for payment in payments { (row(context, payment)) } }
            tfoot {
                @for total in totals {
                    tr {
                        th scope="row" colspan="3" {
                            (msg!("payments-total", lines = count_text(&locale(), total)))
                        }
                        td.number { (money(&total.amount, &total.currency)) }
                    }
                }
            }
        }
    }
}

fn row(context: &PageContext, payment: &PaymentJson) -> Markup {
    let name = match &payment.payee {
        Some(payee) => payee_link(payee),
        None if payment.category == "cash" => group_name(&locale(), &payment.category).render(),
        None => say("payments-no-payee"),
    };
    html! {
        tr {
            td.day {
                @if let Ok(day) = payment.date.parse::<jiff::civil::Date>() {
                    (day.day()) " " (short_month(day)) " " (day.year())
                }
            }
            th scope="row" {
                span.yours { (name) } " "
                a.hint href=(record_path(&payment.record)) {
                    @if payment.label.is_empty() { (say("documents-see-payment")) } @else { (bdi(&payment.label)) }
                }
            }
            td.sort { (category(context, payment)) }
            td.number { @if let Ok(amount) = payment.amount.parse() { (locale().money(amount, &payment.currency)) } }
        }
    }
}

/// Renders a payment's category with the way to correct it. A debit is corrected for its payee, so
/// it needs one.
fn category(context: &PageContext, payment: &PaymentJson) -> Markup {
    let back = context.current_uri.to_string();
    let category = payment.category.as_str();
    let name = group_name(&locale(), category);
    let is_spent = Flow::for_category(category) == Flow::Spending;
    match &payment.payee {
        _ if category.is_empty() => say("payments-in-no-sum"),
        payee if payment.credit => {
            let id = payment
                .record
                .strip_prefix(PAYMENT_PREFIX)
                .unwrap_or_default();
            let controls = credit_controls(id, category, payment.guessed);
            form(context, payee.as_text(), &back, controls)
        }
        Some(payee) if is_spent || category == OWN => form(
            context,
            payee,
            &back,
            category_controls(payee, category, payment.guessed),
        ),
        Some(payee) => html! { (name) " " (correct_link(payee)) },
        None if payment.guessed => say(msg!("payments-guess", category = name)),
        None => name.render(),
    }
}
