//! The table of bills and other documents.

use allod_api::{BillState, Url};
use maud::{Markup, Render, html};

use super::{
    bill::{Bill, Status, join_with_dots, render_optional},
    totals::Totals,
};
use crate::{
    file_downloads,
    framework::{PageContext, bdi, parts::*},
};

/// What a table tells about each document.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Layout {
    /// Whom it is from, when it is due and what is left to pay.
    Unpaid,
    /// Whom it is from, its date and its amount.
    Archive,
    /// What it is, when it is due and its amount.
    OfCompany,
}

pub fn render_table(
    context: &PageContext,
    bills: &[Bill<'_>],
    layout: Layout,
    totals: &Totals,
) -> Markup {
    let [name_head, day_head, amount_head] = match layout {
        Layout::Unpaid => [
            "documents-column-from",
            "documents-label-due",
            "documents-label-payable",
        ],
        Layout::Archive => [
            "documents-column-from",
            "documents-label-date",
            "documents-label-amount",
        ],
        Layout::OfCompany => [
            "documents-label-what",
            "documents-label-due",
            "documents-label-amount",
        ],
    };

    Table::new("documents-place", name_head)
        .column(day_head)
        .state_column("page-status")
        .number_column(amount_head)
        .lines(bills.iter().map(|bill| build_line(context, bill, layout)))
        .totals(totals.table_line())
        .render()
}

fn build_line(context: &PageContext, bill: &Bill<'_>, layout: Layout) -> TableLine {
    let name = match layout {
        Layout::OfCompany if !bill.is_bill_or_credit() => bdi(&bill.title),
        Layout::OfCompany => {
            html! { (bill.type_name()) " " (render_optional(bill.reference.as_ref())) }
        }
        Layout::Unpaid | Layout::Archive => bdi(&bill.listed_name()),
    };
    let day = match layout {
        Layout::Archive => bill.day(),
        _ if matches!(bill.status, Status::Scam | Status::NoBill) => None,
        _ => bill.due_day(),
    };
    let (tone, status) = bill.status_tag();

    let mut line = TableLine::new(link_to(bill.path(), name.clone()))
        .line(render_subline(bill, layout))
        .cell(render_optional(day.map(|day| bill.locale.date_text(day))))
        .tag(tone, status);
    line = add_amount(line, bill).menu(build_menu(context, bill, name));
    if layout != Layout::OfCompany {
        line = line.badge(bill.render_badge());
    }
    if bill.status == Status::Scam {
        line = line.suspect();
    }
    line
}

/// Renders the small line below a document's name.
fn render_subline(bill: &Bill<'_>, layout: Layout) -> Markup {
    let mut parts = Vec::new();
    if layout == Layout::OfCompany {
        parts.push(render_optional(
            bill.day().map(|day| bill.locale.date_text(day)),
        ));
        if bill.is_only_claimed() {
            parts.push(bdi(&bill.listed_name()));
        }
    } else if bill.status == Status::NoBill && bill.listed_name() != bill.title {
        parts.push(quoted(&bill.title));
    } else if bill.status != Status::Scam {
        parts.push(bill.render_claim());
    }

    if bill.status == Status::Scam {
        parts.push(bill.render_suspicion());
    } else if bill.is_guessed("paid_by") {
        parts.push(say("documents-may-be-paid"));
    } else if bill.maybe_part_of.is_some() {
        parts.push(say("documents-short-maybe-part"));
    }
    join_with_dots(parts)
}

fn add_amount(line: TableLine, bill: &Bill<'_>) -> TableLine {
    let Some(amount) = bill.formatted(bill.main_field()) else {
        return line.cell("");
    };
    if bill.status == Status::Scam {
        return line.number_with_hint(html! { s { (bdi(&amount)) } }, "documents-not-counted");
    }

    let mut hints = Vec::new();
    if bill.has_other_rest() {
        hints.extend(
            bill.formatted("amount")
                .map(|amount| say(msg!("documents-of-total", amount))),
        );
    }
    if bill.is_in_doubt() {
        hints.push(say("documents-not-counted"));
    } else if bill.is_unchecked() {
        hints.push(say("documents-unchecked"));
    }
    line.number_with_hint(bdi(&amount), join_with_dots(hints))
}

fn build_menu(context: &PageContext, bill: &Bill<'_>, name: Markup) -> Menu {
    let mut menu = Menu::new(name);
    if matches!(bill.state, BillState::Due | BillState::Open) && !bill.is_in_doubt() {
        let fields = html! {
            (hidden_field("then", context.current_uri.to_string()))
            (main_button("documents-mark-paid"))
        };
        menu = menu.item(context.post_form(bill.path() + "/paid", fields));
    }

    menu = menu.link(bill.path() + "?edit=true#correct", "documents-correct");
    if let Some(original) = &bill.original {
        menu = menu.link(file_downloads::link(original), "label-download");
    }
    menu.link(
        Url::new("/remove").with_param("path", &bill.document),
        "page-remove",
    )
}
