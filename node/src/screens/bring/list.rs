//! The screen on which a company says which column of its customer list is the customer number.

use axum::response::Response;
use maud::{Markup, html};

use super::{Outcome, import_of, last_outcomes, send, table::keep};
use crate::{
    features::imports::routes::ImportedJson,
    messages::plain,
    page::{Choice, Locale, PageContext, Sent, Shown, Tab, back, bdi, go, things::field_label},
};

/// Nothing is chosen beforehand, since a wrong column gives customers each other's rows.
pub(super) fn ask(context: &PageContext, place: usize, outcome: &Outcome) -> Response {
    let locale = &context.locale;
    let choice = |id: &str, value: &str, title: Markup, hint: Markup| {
        Choice::new("radio", "number", id, value).required(true).titled(title, hint)
    };
    let content = html! {
        (back("/import", locale.word("page-import-title")))
        form.stack method="post" action=(context.to(&format!("/import/list/{place}"))) {
            input type="hidden" name="file" value=(outcome.name);
            fieldset.part {
                legend { h1 { (locale.say("customer-list-ask", [("file", (&outcome.name).into())])) } }
                p { (locale.word("customer-list-ask-lead")) }
                div.choices {
                    @for one in outcome.read.iter().flat_map(|answer| &answer.columns) {
                        @let title = bdi(&field_label(locale, "contact", &one.column));
                        @let examples = bdi(&plain(&one.examples.join(" · ")));
                        (choice(&format!("number-{}", one.column), &one.column, title, examples))
                    }
                    @let how = locale.word("customer-list-ask-none-how");
                    (choice("none", "", locale.word("customer-list-ask-none"), how))
                }
            }
            div.actions {
                button { (locale.word("customer-list-ask-do")) } a href="/import" { (locale.word("page-not-now")) }
            }
        }
    };
    context.question(Tab::Data, &locale.text("page-import-title", []), &content)
}

/// A form must name its file, since another tab may have uploaded others.
pub(super) async fn answer(context: PageContext, place: String, sent: Sent) -> Shown {
    let (outcomes, place) = (last_outcomes(&context), place.parse().unwrap_or(usize::MAX));
    let outcome = outcomes.get(place).filter(|outcome| outcome.name.trim() == sent.one("file")).cloned();
    if let Some(Outcome { name, is_packed, list: Some((bytes, url)), .. }) = outcome {
        // The address names the import already if another file was read before this one.
        let import = import_of(&outcomes).filter(|id| !url.as_str().contains(id));
        let url = url.with_some("number", sent.some("number")).with_some("import", import);
        let read = send(&context, &url, name, bytes).await.map_err(|error| context.trouble(&error))?;
        keep(&context, place, Outcome { is_packed, ..read });
    }
    Ok(go("/import/done"))
}

/// Says how many rows of a list have a customer, and leads to the list.
pub(super) fn numbered(locale: &Locale, answer: &ImportedJson) -> Markup {
    html! {
        @if let Some(count) = answer.numbered {
            p {
                (locale.say("customer-list-numbered", [("count", count.into())])) " "
                a href="/customer-list" { (locale.word("customer-list-see")) }
            }
        }
    }
}
