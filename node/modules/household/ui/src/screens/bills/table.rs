//! The table of bills and other documents.

use allod_api::{Text, Url};
use allod_messages::figures::parse_number;
use allod_page::{
    file_downloads,
    framework::{PageContext, bdi, parts::*},
};
use maud::{Html, ToHtml, html};

use super::bill::{Bill, Status, join_with_dots, render_optional};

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

/// Renders a table of documents, with these lines of totals below it.
pub fn render_table(
    context: &PageContext,
    bills: &[Bill<'_>],
    layout: Layout,
    totals: Vec<TableLine>,
) -> Html {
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
        .totals(totals)
        .to_html()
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
        Layout::Archive => bill.render_day(),
        _ if bill.is_distrusted() || bill.status == Status::NoBill => Html::default(),
        _ if bill.lacks_due_day() => link_to(
            bill.due_day_path(),
            with_screen_reader_text("documents-add-due", &name),
        ),
        _ => html! { @if let Some(day) = bill.formatted("due") { span.date { (day) } } },
    };
    let (tone, status) = bill.status_tag();

    let mut line = TableLine::new(link_to(bill.path(), name.clone()))
        .line(render_subline(bill, layout))
        .cell(day)
        .tag(tone, status);
    line = add_amount(line, bill).menu(build_menu(context, bill, name));
    if layout != Layout::OfCompany {
        line = line.badge(bill.render_badge());
    }
    if bill.status == Status::Suspect {
        line = line.suspect();
    }
    line
}

/// Renders the small line below a document's name.
fn render_subline(bill: &Bill<'_>, layout: Layout) -> Html {
    let mut parts = Vec::new();
    if layout == Layout::OfCompany {
        parts.push(bill.render_day());
    } else if bill.status == Status::NoBill && bill.listed_name() != bill.title {
        parts.push(quoted(&bill.title));
    } else if !bill.is_distrusted() {
        parts.push(bill.render_claim());
    }

    if matches!(bill.status, Status::Suspect | Status::ToCheck) {
        parts.push(bill.render_doubt());
    } else if let Some(id) = bill.payment_note_id() {
        parts.push(say(id));
    } else if let Some(id) = bill.join_note_id() {
        parts.push(bill.say(id));
    } else {
        parts.push(bill.render_due_instalment());
        parts.push(bill.render_last_change());
    }
    if bill.is_owed() {
        parts.push(html! { (bill.short_warnings()) });
    }
    join_with_dots(parts)
}

fn add_amount(line: TableLine, bill: &Bill<'_>) -> TableLine {
    let Some(amount) = bill.formatted(bill.main_field()) else {
        return line.cell("");
    };
    if bill.is_distrusted() {
        return line.number_with_hint(html! { s { (bdi(&amount)) } }, "documents-not-counted");
    }

    let mut hints = Vec::new();
    // With a fee, more is left than the total was. The line about that change says so.
    let total = parse_number(bill.amount.as_text());
    if bill.has_other_rest() && bill.main_amount() < total && bill.instalments.is_empty() {
        hints.extend(
            bill.formatted("amount")
                .map(|amount| say(msg!("documents-of-total", amount))),
        );
    }
    if bill.is_uncounted() {
        hints.push(say("documents-not-counted"));
    } else if bill.is_unchecked() {
        hints.push(say("documents-unchecked"));
    }
    line.number_with_hint(bdi(&amount), join_with_dots(hints))
}

fn build_menu(context: &PageContext, bill: &Bill<'_>, name: Html) -> Menu {
    let mut menu = Menu::new(name);
    if bill.is_to_pay() || bill.status == Status::Earlier {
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
