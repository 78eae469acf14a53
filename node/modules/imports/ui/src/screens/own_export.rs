//! The screen that asks whether an export of Allod is the user's own. Anybody can write such a file,
//! so only a yes lets it set their details and rules, and mark bills as paid.

use allod_page::framework::{
    FormData, PageContext, PageError, PageResult, bdi, parts::*, redirect,
};
use maud::html;

use super::{Outcome, find_answered, import_of, last_outcomes, send, table::keep};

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
    if let Some((place, outcome)) = find_answered(&outcomes, &place, &sent)
        && let Some((bytes, request)) = outcome.export
    {
        let request = request
            .me(sent.value("own") == "yes")
            .import(import_of(&outcomes));
        let read = send(&context, request, outcome.name, bytes).await?;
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

        let mut read = send(context, request, outcome.name, bytes).await?;
        read.is_packed = outcome.is_packed;
        keep(context, place, read);
    }
    Ok(())
}
