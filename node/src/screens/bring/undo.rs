//! Screens that ask before an import is undone, and undo it.

use maud::html;
use serde_json::json;

use super::files_of;
use crate::{
    client::Url,
    features::imports::routes::{ImportJson, UndoneJson},
    page::{PageContext, Sent, Shown, Tab, back, go, marked, things, time},
};

/// How many imports are searched for the one to undo. A person has far fewer.
const IMPORTS_MAX: usize = 10_000;

pub(super) async fn ask(context: PageContext, id: String) -> Shown {
    let imports: Vec<ImportJson> = context.all(&Url::new("/v1/imports"), IMPORTS_MAX).await?;
    let import = imports.into_iter().find(|import| import.import == id);
    // What a mailbox brought can't be brought in again, so the page does not offer to undo it.
    let Some(import) = import.filter(|import| import.undone.is_none() && import.from_mailbox.is_none()) else {
        return Ok(go("/import"));
    };
    let locale = &context.locale;
    let when = time(&import.at).map(|at| locale.moment(at)).unwrap_or_default();
    let content = html! {
        (back("/import", locale.word("page-import-title")))
        div.top {
            h1 { (locale.say("page-undo-title", [("file", (&files_of(locale, &import)).into())])) }
            p.lead { (locale.say("page-undo-when", [("when", when.into())])) }
        }
        ul.terms {
            li { span { (locale.say("page-undo-new", [("count", import.new.into())])) } }
            @if import.changed > 0 { li { span { (locale.word("page-undo-changed")) } } }
            li { span { (locale.word("page-undo-by-hand")) } }
        }
        p { (locale.word("page-undo-file")) }
        (context.confirm(&format!("/import/{id}/undo"), &[], locale.word("page-undo-do"), "/import", "page-undo-leave"))
    };
    Ok(context.question(Tab::Data, &locale.text("page-undo", []), &content))
}

pub(super) async fn undo(context: PageContext, id: String, sent: Sent) -> Shown {
    let url = Url::new("/v1/imports").part(&id).word("undo");
    let answer: UndoneJson = context.post_for(&url, json!({ "yes": sent.one("yes") == "yes" })).await?;
    let (held, locale) = (&answer.held_back, &context.locale);
    if held.is_empty() {
        return Ok(context.done("/import", locale.word("page-undone-now")));
    }
    let content = html! {
        (back("/import", locale.word("page-import-title")))
        div.top { h1 { (locale.word("page-undo-held")) } p.lead { (locale.word("page-undo-held-how")) } }
        ul.tight {
            @for each in held {
                li {
                    (marked(things::selector_label(locale, &each.path))) " "
                    (locale.about("page-import-held-by", &each.peer))
                }
            }
        }
        (context.confirm(
            &format!("/import/{id}/undo"),
            &[("yes", "yes")],
            locale.word("page-undo-held-do"),
            "/import",
            "page-undo-leave",
        ))
    };
    Ok(context.question(Tab::Data, &locale.text("page-undo", []), &content))
}
