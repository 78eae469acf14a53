//! Shows what will leave the person's account in the next 30 days.

use allod_api::{UpcomingJson, UpcomingKind, UpcomingPaymentJson, Url};
use allod_household_wording::bills::upcoming_kind_id;
use allod_page::{
    computer::amounts::money,
    framework::{bdi, parts::*},
};
use maud::{Html, ToHtml};

use super::{bill::document_path, totals::render_money};

const PATH: &str = "/documents?show=upcoming";

/// The figure with the sum of the payments, unless there are none.
pub fn build_figure(upcoming: &UpcomingJson) -> Option<Figure> {
    if upcoming.payments.is_empty() {
        return None;
    }

    let label = link_to(PATH, "documents-upcoming");
    let hint = msg!("documents-upcoming-count", count = upcoming.payments.len());
    Some(Figure::new(label, render_money(&upcoming.total)).hint(hint))
}

pub fn render_table(upcoming: &UpcomingJson) -> Html {
    if upcoming.payments.is_empty() {
        return empty_state(Icon::Check, "documents-upcoming-none", Html::default());
    }

    let total = TableLine::new("page-total").cell("").cell("");
    Table::new("documents-upcoming", "label-company")
        .column("documents-label-date")
        .state_column("documents-label-payment")
        .number_column("documents-label-amount")
        .lines(upcoming.payments.iter().map(build_line))
        .totals([total.number(render_money(&upcoming.total))])
        .to_html()
}

fn build_line(payment: &UpcomingPaymentJson) -> TableLine {
    let path = match &payment.bill {
        Some(id) => document_path(id),
        None => Url::new("/contracts"),
    };
    let day = payment.date.parse().ok().map(|day| locale().date_text(day));
    let tone = match payment.kind {
        UpcomingKind::Automatic => Tone::Good,
        UpcomingKind::ByHand | UpcomingKind::Contract => Tone::Plain,
    };
    let amount = money(&payment.amount, &payment.currency);

    TableLine::new(link_to(path, bdi(&payment.name)))
        .badge(letter_badge(&payment.name))
        .cell(day.unwrap_or_default())
        .tag(tone, upcoming_kind_id(payment.kind))
        .number(bdi(&amount))
}
