//! The screen on which a company says which column of its customer list is the customer number.

use allod_messages::{fields::field_label, plain};
use allod_page::framework::{Choice, FormData, PageContext, PageResult, bdi, parts::*, redirect};
use maud::html;

use super::{Outcome, find_answered, import_of, last_outcomes, send, table::keep};

/// Nothing is chosen beforehand, since a wrong column gives customers each other's rows.
fn choice<'c>(id: &'c str, column: &'c str) -> Choice<'c> {
    Choice::radio("number", id, column).required(true)
}

pub(super) fn ask(context: &PageContext, place: usize, outcome: &Outcome) -> PageResult {
    let columns = outcome.read.iter().flat_map(|answer| &answer.columns);
    let leave = secondary_button_to("/import", "page-not-now");

    context.sheet("label-import").show(html! {
        (heading("customer-list-ask", bdi(&outcome.name)))
        (context.form(format!("/import/list/{place}"), html! {
            (hidden_field("file", &outcome.name))
            fieldset.card aria-label=(say_text("customer-list-ask")) {
                @for column in columns {
                    @let label = field_label(&locale(), "contact", &column.column);
                    @let title = bdi(column.title.as_ref().unwrap_or(&label));
                    @let examples = bdi(&plain(&column.examples.join(" · ")));
                    (choice(&format!("number-{}", column.column), &column.column).label_with_title(title, examples))
                }
                (choice("none", "").label_with_title("customer-list-ask-none", "customer-list-ask-none-how"))
            }
            (decision("customer-list-ask-lead", leave, main_button("label-import")))
        }))
    })
}

/// A form must name its file, since another tab may have uploaded others.
pub(super) async fn answer(context: PageContext, place: String, sent: FormData) -> PageResult {
    let outcomes = last_outcomes(&context);
    if let Some((place, outcome)) = find_answered(&outcomes, &place, &sent)
        && let Some((bytes, request)) = outcome.list
    {
        let request = request
            .number(sent.non_empty("number"))
            .import(import_of(&outcomes));
        let read = send(&context, request, outcome.name, bytes).await?;
        keep(
            &context,
            place,
            Outcome {
                is_packed: outcome.is_packed,
                ..read
            },
        );
    }
    Ok(redirect("/import/done"))
}
