//! The screen that asks whether an export of Allod is the user's own. Anybody can write such a file,
//! so only a yes lets it set their details and rules, and mark bills as paid.

use maud::html;

use super::{Outcome, import_of, last_outcomes, send, table::keep};
use crate::framework::{FormData, PageContext, PageError, PageResult, bdi, parts::*, redirect};

pub(super) fn ask(context: &PageContext, place: usize, outcome: &Outcome) -> PageResult {
    let no = value_button("own", "no", "import-own-no");
    let yes = value_button("own", "yes", "import-own-yes");

    context.sheet("label-import").show(html! {
        (heading("import-own-ask", bdi(&outcome.name)))
        (context.form(format!("/import/own/{place}"), html! {
            (hidden_field("file", &outcome.name))
            (decision("import-own-lead", no, yes))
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
        export: Some((bytes, request)),
        ..
    }) = outcome
    {
        let request = request
            .me(sent.value("own") == "yes")
            .import(import_of(&outcomes));
        let read = send(&context, request, name, bytes)
            .await
            .map_err(|error| context.error_screen(&error))?;
        keep(&context, place, read);
        resend_originals(&context).await?;
    }
    Ok(redirect("/import/done"))
}

/// Sends the originals again that came while the records of their export waited for an answer.
pub(super) async fn resend_originals(context: &PageContext) -> Result<(), PageError> {
    for (place, outcome) in last_outcomes(context).into_iter().enumerate() {
        let Some((bytes, request)) = outcome.original else {
            continue;
        };

        let mut read = send(context, request, outcome.name, bytes)
            .await
            .map_err(|error| context.error_screen(&error))?;
        read.is_packed = outcome.is_packed;
        keep(context, place, read);
    }
    Ok(())
}
