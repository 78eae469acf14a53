//! The cards of a bill's screen that show its documents, payments and instalments, its own words,
//! and the bill that it may belong to.

use allod_api::{
    BillState, DocumentSummaryJson, InstalmentState, JoinDocument, SettlingPaymentJson, Text,
};
use allod_household_wording::bills::id_of;
use allod_page::framework::{FormData, PageContext, PageResult, bdi, parts::*, record_path};
use itertools::Itertools;
use maud::{Html, ToHtml, html};

use super::bill::{Bill, Status, document_path, join_with_dots, render_optional};

/// How many lines of a document are shown. A bill has its values on its first pages.
const LINES_SHOWN: usize = 150;
/// How many documents that may change a bill are asked about on its screen. Anybody can send more.
const QUESTIONS_MAX: usize = 3;

/// Renders the question whether it belongs to another bill, or the way to the bill that it belongs
/// to.
pub fn render_join_question(context: &PageContext, bill: &Bill<'_>) -> Html {
    let action = bill.path() + "/join";
    let card = if let Some(other) = &bill.maybe_part_of {
        let buttons = html! {
            (secondary_button("documents-is-not-part"))
            (value_button("to", id_of(&other.document), "documents-is-part"))
        };
        Card::new("documents-ask-same")
            .link(document_path(&other.document), "documents-see-bill")
            .padded(html! { (paragraph(bill.say("documents-maybe-part"))) (context.actions_form(action, buttons)) })
    } else if let Some(whole) = &bill.part_of {
        Card::new("documents-part-of")
            .link(document_path(whole), "documents-see-bill")
            .padded(context.actions_form(action, secondary_button("documents-separate")))
    } else {
        return Html::default();
    };
    card.id("join").to_html()
}

/// Renders a card with the documents among `all` that would change this bill after the person's
/// yes. A suspect one is asked about only on its own screen, beside its warning.
pub fn render_pending_documents(context: &PageContext, bill: &Bill<'_>, all: &[Bill<'_>]) -> Card {
    let is_pending = |document: &&Bill<'_>| {
        let whole = document.maybe_part_of.as_ref();
        whole.is_some_and(|whole| whole.document == bill.document) && !document.is_distrusted()
    };
    let build_row = |document: &Bill<'_>| {
        let name =
            html! { (document.type_name()) " " (render_optional(document.reference.as_ref())) };
        let line = join_with_dots([
            bdi(&document.listed_name()),
            render_optional(document.formatted("date")),
            render_optional(document.formatted("amount")),
        ]);
        let buttons = html! {
            (row_button("documents-is-not-part", &name))
            button.quiet name="to" value=(bill.id()) { (with_screen_reader_text("documents-is-part", &name)) }
        };
        let mut row = Row::new(link_to(document.path(), name)).line(line);
        if document.status == Status::NewSender {
            row = row.tag(Tone::Ask, "documents-tag-new-sender");
        }
        row.action(context.actions_form(document.path() + "/join", buttons))
    };

    let pending = all.iter().filter(is_pending).take(QUESTIONS_MAX);
    Card::new("documents-ask-same")
        .id("pending")
        .hint("documents-pending-hint")
        .part(rows(pending.map(build_row)))
}

pub async fn join(context: PageContext, id: String, form: FormData) -> PageResult {
    let bill = context
        .call(JoinDocument::new(id_of(&id)).to(form.non_empty("to")))
        .await?;
    let message = if form.has("to") {
        "documents-joined"
    } else {
        "documents-separated"
    };
    Ok(context.redirect_with_success(document_path(&bill.document), message))
}

/// Renders the instalments of a bill that is still open.
pub fn render_instalments(context: &PageContext, bill: &Bill<'_>) -> Html {
    if bill.instalments.is_empty() || bill.state != BillState::Due || bill.is_distrusted() {
        return Html::default();
    }

    let total = bill.instalments.len();
    let lines = bill.instalments.iter().enumerate().map(|(position, it)| {
        let [day, state, amount] = bill.instalment_words(it);
        let name = if it.due.is_some() {
            bdi(&day)
        } else {
            say(msg!("documents-instalment", number = position + 1, total))
        };
        let tone = match it.state {
            InstalmentState::Paid | InstalmentState::MarkedPaid => Tone::Good,
            _ => Tone::Plain,
        };
        TableLine::new(name)
            .tag(tone, bdi(&state))
            .number(bdi(&amount))
    });
    let table = Table::new("documents-instalments", "documents-label-due")
        .state_column("page-status")
        .number_column("documents-label-amount")
        .lines(lines);

    let mut card = Card::new("documents-instalments")
        .id("instalments")
        .part(table);
    if bill.has_marked_instalments() {
        let undo = html! {
            (hidden_field("undo", "true"))
            (secondary_button("documents-mark-unpaid"))
        };
        card = card.footer(context.post_form(bill.path() + "/paid", undo));
    }
    card.to_html()
}

/// Renders the documents and the payments in the order of time, unless the details have said it
/// all.
pub fn render_history(context: &PageContext, bill: &Bill<'_>) -> Html {
    if bill.documents.is_empty() && bill.payments.len() <= usize::from(bill.is_settled()) {
        return Html::default();
    }

    let documents = bill
        .documents
        .iter()
        .map(|document| (document.date.as_text(), build_document_line(bill, document)));
    let payments = bill.payments.iter().map(|payment| {
        (
            payment.date.as_str(),
            build_payment_line(context, bill, payment),
        )
    });
    let lines = documents
        .chain(payments)
        .sorted_by_key(|(day, _)| *day)
        .map(|(_, line)| line);

    let table = Table::new("documents-label-documents", "documents-label-category")
        .column("documents-label-date")
        .number_column("documents-label-amount")
        .lines(lines);
    Card::new("documents-label-documents")
        .id("documents")
        .part(table)
        .to_html()
}

fn build_document_line(bill: &Bill<'_>, document: &DocumentSummaryJson) -> TableLine {
    let [what, day, amount] = bill.paper_words(document);
    let name = if document.document == bill.document {
        bdi(&what)
    } else {
        name_link(document_path(&document.document), &what)
    };

    // The details have the mark of the bill's own amount.
    let mark = html! {
        @if document.amount_guessed && document.document != bill.document { (say("documents-unchecked")) }
    };
    let changes = bill
        .changes
        .iter()
        .filter(|change| change.document.document == document.document)
        .flat_map(|change| bill.change_messages(change));
    let line = join_with_dots([render_optional(document.file_name.as_ref()), mark]);
    TableLine::new(name)
        .line(join_with_dots(changes.map(say)))
        .line(line)
        .cell(day)
        .number(bdi(&amount))
}

fn build_payment_line(
    context: &PageContext,
    bill: &Bill<'_>,
    payment: &SettlingPaymentJson,
) -> TableLine {
    let [what, day, amount] = bill.payment_words(payment);
    let fields = html! {
        (hidden_field("payment", &payment.record))
        (hidden_field("undo", "true"))
        (main_button("documents-not-its-payment"))
    };
    let menu = Menu::new(html! { (what) " " (day) })
        .item(context.post_form(bill.path() + "/paid", fields));

    TableLine::new(name_link(record_path(&payment.record), &what))
        .line(html! { @if !payment.payee.is_empty() { (bdi(&payment.payee)) } })
        .cell(day)
        .number(bdi(&amount))
        .menu(menu)
}

/// Renders the words that the sandbox took from the document, and the link to its file.
pub fn render_text(bill: &Bill<'_>) -> Html {
    let lines = bill
        .text
        .as_text()
        .lines()
        .filter(|line| !line.trim().is_empty())
        .collect_vec();
    if lines.is_empty() && bill.picture {
        return Html::default();
    }

    let mut card = Card::new("documents-its-text").id("document");
    if !lines.is_empty() {
        card = card.part(render_document(
            bill,
            &lines[..lines.len().min(LINES_SHOWN)],
        ));
    }

    if bill.original.is_some() {
        if lines.is_empty() {
            card = card.part(empty_state(
                Icon::Bill,
                "documents-no-text",
                Html::default(),
            ));
        } else if lines.len() > LINES_SHOWN {
            card = card.footer(footnote("documents-text-cut"));
        }
    }
    card.to_html()
}

/// Renders a document's lines. The cells that hold its amounts or its number are bold.
fn render_document(bill: &Bill<'_>, lines: &[&str]) -> Html {
    let digits_of = |text: &str| String::from_iter(text.chars().filter(char::is_ascii_digit));
    let values = [&bill.amount, &bill.payable, &bill.reference]
        .into_iter()
        .flatten();
    let values = values
        .map(|value| digits_of(value))
        .filter(|digits| digits.len() > 2)
        .collect_vec();
    let was_read = |cell: &str| {
        let digits = digits_of(cell);
        values.iter().any(|value| digits.contains(value))
    };

    html! {
        div.document {
            @for line in lines {
                p {
                    @for cell in line.split('\t') {
                        @if was_read(cell) { b { (bdi(cell)) } } @else { (bdi(cell)) }
                        " "
                    }
                }
            }
        }
    }
}
