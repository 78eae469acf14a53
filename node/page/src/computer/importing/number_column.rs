//! The screen on which a company says which column of its customer list is the customer number.

use allod_api::ImportedJson;
use allod_messages::{fields::field_label, plain};
use maud::{Markup, html};

use super::{Outcome, import_of, last_outcomes, send, table::keep};
use crate::framework::{Choice, FormData, PageContext, PageResult, Tab, bdi, parts::*, redirect};

/// Nothing is chosen beforehand, since a wrong column gives customers each other's rows.
fn choice<'c>(id: &'c str, column: &'c str) -> Choice<'c> {
    Choice::radio("number", id, column).required(true)
}

pub(super) fn ask(context: &PageContext, place: usize, outcome: &Outcome) -> PageResult {
    context.question_screen(Tab::Data, "page-import-title").show(html! {
        (back_link("/import", "page-import-title"))
        (context.form(format!("/import/list/{place}"), html! {
            (hidden_field("file", &outcome.name))
            fieldset.part {
                (title_legend(msg!("customer-list-ask", file = &outcome.name)))
                (paragraph("customer-list-ask-lead"))
                div.choices {
                    @for one in outcome.read.iter().flat_map(|answer| &answer.columns) {
                        @let label = field_label(&locale(), "contact", &one.column);
                        @let title = bdi(one.title.as_ref().unwrap_or(&label));
                        @let examples = bdi(&plain(&one.examples.join(" · ")));
                        (choice(&format!("number-{}", one.column), &one.column).label_with_title(title, examples))
                    }
                    (choice("none", "").label_with_title("customer-list-ask-none", "customer-list-ask-none-how"))
                }
            }
            (submit_or("customer-list-ask-do", "/import", "page-not-now"))
        }))
    })
}

/// A form must name its file, since another tab may have uploaded others.
pub(super) async fn answer(context: PageContext, place: String, sent: FormData) -> PageResult {
    let outcomes = last_outcomes(&context);
    let place = place.parse().unwrap_or(usize::MAX);
    let outcome = outcomes
        .get(place)
        .filter(|outcome| outcome.name.trim() == sent.value("file"))
        .cloned();
    if let Some(Outcome {
        name,
        is_packed,
        list: Some((bytes, request)),
        ..
    }) = outcome
    {
        let request = request
            .number(sent.non_empty("number"))
            .import(import_of(&outcomes));
        let read = send(&context, request, name, bytes)
            .await
            .map_err(|error| context.error_screen(&error))?;
        keep(&context, place, Outcome { is_packed, ..read });
    }
    Ok(redirect("/import/done"))
}

/// Says how many rows of a list have a customer, and leads to the table.
pub(super) fn numbered(answer: &ImportedJson) -> Markup {
    html! {
        @if let Some(count) = answer.numbered {
            p {
                (msg!("customer-list-numbered", count)) " "
                (link_to("/customers", "customer-list-see"))
            }
        }
    }
}
