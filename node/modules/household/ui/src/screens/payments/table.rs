//! The table of payments that the screens share.

use allod_api::{PaymentJson, PaymentsTotalJson};
use allod_household_wording::insights::figures::count_text;
use allod_messages::figures::group_name;
use jiff::civil::Date;
use maud::{Html, ToHtml, html};

use allod_page::{
    computer::{
        amounts::money,
        chart::short_month,
        links::{payee_link, payee_path},
    },
    framework::{LINES_PER_PAGE, bdi, parts::*, record_path},
};

/// The rows of one page. Each has a menu, and with more of them a page could pass 100 KB.
pub const ROWS: usize = LINES_PER_PAGE / 2;

/// Renders payments, and below them the totals of all pages.
pub fn render_table(payments: &[PaymentJson], totals: &[PaymentsTotalJson]) -> Html {
    let build_total = |total: &PaymentsTotalJson| {
        let line = TableLine::new("page-total").line(count_text(&locale(), total).to_html());
        line.cell("")
            .cell("")
            .number(money(&total.amount, &total.currency))
    };

    Table::new("label-payments", "payments-column-payee")
        .column("payments-column-date")
        .column("insights-column-category")
        .number_column("documents-label-amount")
        .lines(payments.iter().map(build_line))
        .totals(totals.iter().map(build_total))
        .to_html()
}

fn build_line(payment: &PaymentJson) -> TableLine {
    let category = match payment.category.as_str() {
        "" => say_text("payments-in-no-sum"),
        category => group_name(&locale(), category),
    };
    let name = match &payment.payee {
        Some(payee) => payee_link(payee),
        None if payment.category == "cash" => category.to_html(),
        None => say("payments-no-payee"),
    };
    let day = html! {
        @if let Ok(day) = payment.date.parse::<Date>() { (day.day()) " " (short_month(day)) " " (day.year()) }
    };
    let amount = html! { @if let Ok(amount) = payment.amount.parse() { (locale().money(amount, &payment.currency)) } };

    let mut menu =
        Menu::new(html! { (day) " " (amount) }).link(record_path(&payment.record), "payments-edit");
    if let (Some(payee), false) = (&payment.payee, payment.credit) {
        menu = menu.link(payee_path(payee), msg!("payments-to", name = payee));
    }

    // The bank's own label is on the payment's screen, and here only if nothing else names it.
    let is_unnamed = payment.payee.is_none() && payment.category != "cash";
    TableLine::new(name)
        .line(html! { @if is_unnamed && !payment.label.is_empty() { (bdi(&payment.label)) } })
        .cell(day)
        .cell(category)
        .number(amount)
        .menu(menu)
}
