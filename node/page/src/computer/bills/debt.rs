//! The parts of a bill's screen that show its papers and payments, its own words, and the bill that
//! it may belong to.

use allod_api::{JoinDocument, Text, Url};
use allod_messages::bills::{Worded, id_of};
use itertools::Itertools;
use maud::{Markup, html};

use crate::framework::{FormData, PageContext, PageResult, bdi, parts::*, record_path};

/// How many lines of a paper are shown. A bill has its values on its first pages.
const LINES_SHOWN: usize = 150;

fn path(document: &str) -> String {
    Url::new("/documents")
        .segment(id_of(document))
        .as_str()
        .to_owned()
}

/// Renders the answers to whether it belongs to another bill, or the way to the bill that it
/// belongs to.
pub(super) fn question(context: &PageContext, one: Worded<'_>) -> Markup {
    html! {
        @if let Some(other) = &one.maybe_part_of {
            form.actions #join method="post" action=(context.form_action(one.path() + "/join")) {
                (value_button("to", id_of(&other.document), "documents-is-part"))
                (secondary_button("documents-is-not-part"))
                (link_to(path(&other.document), "documents-see-other"))
            }
        } @else if let Some(bill) = &one.part_of {
            (paragraph("documents-part-of"))
            form.actions #join method="post" action=(context.form_action(one.path() + "/join")) {
                (button_to(path(bill), "documents-see-bill"))
                (secondary_button("documents-separate"))
            }
        }
    }
}

pub(super) async fn join(context: PageContext, id: String, sent: FormData) -> PageResult {
    let bill = context
        .call(JoinDocument::new(id_of(&id)).to(sent.non_empty("to")))
        .await?;
    Ok(context.redirect_with_success(
        path(&bill.document),
        if sent.has("to") {
            "documents-joined"
        } else {
            "documents-separated"
        },
    ))
}

/// Renders the papers and the payments in the order of time, unless one sentence has said it all.
pub(super) fn history(context: &PageContext, one: Worded<'_>) -> Markup {
    let line = |link: Option<String>, [what, day, amount]: [String; 3], more: Markup| {
        html! {
            div.row {
                span { @if let Some(link) = link { a href=(link) { (bdi(&what)) } } @else { (bdi(&what)) } }
                span.end.yours { (bdi(&amount)) }
            }
            div.small.soft { (day) (more) }
        }
    };

    let papers = one.papers.iter().map(|paper| {
        let link = (paper.document != one.document).then(|| path(&paper.document));
        let file = html! { @if let Some(name) = &paper.file_name { " · " (bdi(name)) } };
        (paper.date.as_text(), line(link, one.paper(paper), file))
    });
    let payments = one.payments.iter().map(|payment| {
        let correction = html! {
            @if !payment.payee.is_empty() { " · " (bdi(&payment.payee)) }
            form.correct method="post" action=(context.form_action(one.path() + "/paid")) {
                (hidden_field("payment", &payment.record))
                button.plain name="undo" value="true" { (say("documents-not-its-payment")) }
            }
        };
        (
            payment.date.as_str(),
            line(
                Some(record_path(&payment.record).to_string()),
                one.payment_words(payment),
                correction,
            ),
        )
    });

    html! {
        @if !one.papers.is_empty() || one.payments.len() > usize::from(one.is_settled()) {
            section.part #papers {
                (subheading("documents-label-papers"))
                (ledger(papers.chain(payments).sorted_by_key(|(day, _)| *day), |(_, line)| line))
            }
        }
    }
}

/// Renders the words that the sandbox took from the paper. The cells that hold its amounts or its
/// number are bold.
pub(super) fn text(one: Worded<'_>) -> Markup {
    let digits = |text: &str| String::from_iter(text.chars().filter(char::is_ascii_digit));
    let values = [&one.amount, &one.payable, &one.reference]
        .into_iter()
        .flatten()
        .map(|value| digits(value));
    let values = values.filter(|value| value.len() > 2).collect_vec();
    let lines = one
        .text
        .iter()
        .flat_map(|text| text.lines())
        .filter(|line| !line.trim().is_empty())
        .collect_vec();

    html! {
        @if !lines.is_empty() || one.original.is_some() && !one.from_shop {
            section.part #paper {
                (subheading("documents-its-text"))
                @if lines.is_empty() { (muted_paragraph("documents-no-text")) } @else {
                    div.paper {
                        @for line in lines.iter().take(LINES_SHOWN) {
                            p { @for cell in line.split('\t') {
                                @let own = digits(cell);
                                @let is_read = values.iter().any(|value| own.contains(value));
                                @if is_read { b { (bdi(cell)) } } @else { (bdi(cell)) } " "
                            } }
                        }
                    }
                    @if lines.len() > LINES_SHOWN && one.original.is_some() { (muted_paragraph("documents-text-cut")) }
                }
            }
        }
    }
}
