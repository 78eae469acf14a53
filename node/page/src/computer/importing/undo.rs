//! Screens that ask before an import is undone, and undo it.

use allod_api::{ListImports, UndoImport};
use allod_messages::things;
use maud::html;

use super::files_of;
use crate::framework::{FormData, PageContext, PageResult, Tab, back, go, marked};

/// How many imports are searched for the one to undo. A person has far fewer.
const IMPORTS_MAX: usize = 10_000;

pub(super) async fn ask(context: PageContext, id: String) -> PageResult {
    let imports = context.at_least(IMPORTS_MAX, ListImports::new()).await?;
    let import = imports.into_iter().find(|import| import.import == id);
    // What a mailbox brought can't be imported again, so the page does not offer to undo it.
    let Some(import) = import.filter(|import| import.undone.is_none() && import.from_mailbox.is_none()) else {
        return Ok(go("/import"));
    };
    let locale = &context.locale;
    let when = locale.when(&import.at);
    let content = html! {
        (back("/import", locale.say("page-import-title")))
        (locale.heading(msg!("page-undo-title", file = &files_of(locale, &import)), msg!("page-undo-when", when)))
        ul.terms {
            li { span { (locale.say(msg!("page-undo-new", count = import.new))) } }
            @if import.changed > 0 { li { span { (locale.say("page-undo-changed")) } } }
            li { span { (locale.say("page-undo-by-hand")) } }
        }
        p { (locale.say("page-undo-file")) }
        (context.confirm(&format!("/import/{id}/undo"), &[], locale.say("page-undo-do"), "/import", "page-undo-leave"))
    };
    Ok(context.question(Tab::Data, &locale.text("page-undo"), &content))
}

pub(super) async fn undo(context: PageContext, id: String, sent: FormData) -> PageResult {
    let answer = context.call(UndoImport::new(&id).yes(sent.one("yes") == "yes")).await?;
    let (held, locale) = (&answer.held_back, &context.locale);
    if held.is_empty() {
        return Ok(context.done("/import", locale.say("page-undone-now")));
    }
    let content = html! {
        (back("/import", locale.say("page-import-title")))
        (locale.heading("page-undo-held", "page-undo-held-how"))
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
            locale.say("page-undo-held-do"),
            "/import",
            "page-undo-leave",
        ))
    };
    Ok(context.question(Tab::Data, &locale.text("page-undo"), &content))
}
