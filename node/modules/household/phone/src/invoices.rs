//! The words and the row for an invoice that a connected company sent.

use allod_api::{INVOICE_KIND, InvoiceJson, InvoiceState, ListInvoices};
use allod_messages::figures::day_of;
use allod_page::framework::{PageContext, PageError, bdi, parts::*, record_path};
use jiff::civil::Date;
use maud::{Html, html};
use rust_decimal::Decimal;

/// The path of its record.
pub fn record_of(invoice: &InvoiceJson) -> String {
    format!("{INVOICE_KIND}/{}", invoice.invoice)
}

/// Formats an amount of this invoice, without its sign. `None` if it has no such amount.
pub fn format_amount(invoice: &InvoiceJson, amount: Option<&str>) -> Option<String> {
    let amount: Decimal = amount?.parse().ok()?;
    Some(locale().money(amount.abs(), &invoice.currency))
}

/// The day by which it must be paid, while something is left to pay.
pub fn deadline(invoice: &InvoiceJson) -> Option<Date> {
    match invoice.state {
        InvoiceState::Due => day_of(invoice.due.as_deref()),
        _ => None,
    }
}

/// Whether its due day has passed. No statement shows whether it was paid, so it is never called
/// late.
pub fn is_past_due(invoice: &InvoiceJson) -> bool {
    deadline(invoice).is_some_and(|day| day < locale().day_ahead(0))
}

/// Renders what it comes to, such as "€86.40 to pay".
pub fn render_title(invoice: &InvoiceJson) -> Html {
    let left = format_amount(invoice, invoice.left.as_deref());
    let total = format_amount(invoice, invoice.total.as_deref());
    let is_credit_note = invoice
        .total
        .as_ref()
        .is_some_and(|total| total.starts_with('-'));
    match (invoice.state, left, total) {
        (InvoiceState::Due, Some(amount), _) => say(msg!("invoices-to-pay", amount)),
        (InvoiceState::Credit, Some(amount), _) => say(msg!("invoices-owed", amount)),
        (_, _, Some(amount)) if is_credit_note => say(msg!("invoices-credit-note", amount)),
        (_, _, Some(amount)) => html! { (amount) },
        (_, _, None) => say("documents-tag-no-amount"),
    }
}

/// Renders who sent it, with its due day or else its date.
pub fn render_line(invoice: &InvoiceJson) -> Html {
    html! {
        (bdi(&invoice.peer))
        @if let Some(day) = deadline(invoice) {
            ", " (msg!("documents-due-on", day = locale().date_text(day)))
        } @else if let Some(day) = day_of(invoice.date.as_deref()) {
            ", " (locale().date_text(day))
        }
        @if !invoice.added_later.is_empty() { ", " (say("invoices-changed")) }
    }
}

/// The tag of its state, unless it is simply to be paid or refunded.
pub fn state_tag(invoice: &InvoiceJson) -> Option<(Tone, Html)> {
    Some(match invoice.state {
        InvoiceState::Paid => (Tone::Good, say("documents-tag-paid")),
        InvoiceState::Settled => (Tone::Good, say("documents-tag-settled")),
        InvoiceState::Replaced => (Tone::Plain, say("invoices-replaced")),
        InvoiceState::Repeated => (Tone::Ask, say("invoices-repeated")),
        InvoiceState::Due if invoice.account_changed => (Tone::Danger, say("documents-tag-scam")),
        _ if !invoice.accepted => (Tone::Ask, say("invoices-not-accepted")),
        InvoiceState::Due if is_past_due(invoice) => (Tone::Ask, say("documents-tag-earlier")),
        InvoiceState::Due | InvoiceState::Credit => return None,
    })
}

/// Returns its row, which leads to its screen.
pub fn row(invoice: &InvoiceJson) -> Row {
    let path = record_path(&record_of(invoice));
    let title = render_title(invoice);
    let mut row = Row::new(link_to(&path, title.clone())).line(render_line(invoice));
    if let Some((tone, state)) = state_tag(invoice) {
        row = row.tag(tone, state);
    }
    row.action(row_link(path, "page-today-view", title))
}

/// The rows of all invoices, each with the path of its record, if the gifts are of that kind.
pub async fn gift_rows(context: &PageContext, kind: &str) -> Result<Vec<(String, Row)>, PageError> {
    if kind != INVOICE_KIND {
        return Ok(Vec::new());
    }
    let invoices = context.list_first_page(ListInvoices::new()).await?;
    Ok(invoices
        .iter()
        .map(|invoice| (record_of(invoice), row(invoice)))
        .collect())
}
