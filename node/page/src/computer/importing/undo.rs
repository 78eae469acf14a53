//! Screens that ask before an import is undone, and undo it.

use allod_api::{ListImports, UndoImport};
use allod_messages::fields;
use maud::html;

use super::files_of;
use crate::framework::{
    FormData, PageContext, PageResult, Tab, marked, parts::*, peer_mention, redirect,
};

/// How many imports are searched for the one to undo. A person has far fewer.
const IMPORTS_MAX: usize = 10_000;

pub(super) fn path(id: &str) -> String {
    format!("/import/{id}/undo")
}

pub(super) async fn ask(context: PageContext, id: String) -> PageResult {
    let imports = context
        .list_at_least(IMPORTS_MAX, ListImports::new())
        .await?;
    let import = imports.iter().find(|import| import.import == id);
    // What a mailbox brought can't be imported again, so the page does not offer to undo it.
    let Some(import) =
        import.filter(|import| import.undone.is_none() && import.from_mailbox.is_none())
    else {
        return Ok(redirect("/import"));
    };

    let when = locale().when(&import.at);
    context.question_screen(Tab::Data, "page-undo").show(html! {
        (back_link("/import", "page-import-title"))
        (heading(msg!("page-undo-title", file = &files_of(import)), msg!("page-undo-when", when)))
        ul.terms {
            (term_item(msg!("page-undo-new", count = import.new)))
            @if import.changed > 0 { (term_item("page-undo-changed")) }
            (term_item("page-undo-by-hand"))
        }
        (paragraph("page-undo-file"))
        (context.confirmation_form(path(&id), &[], "page-undo-do", "/import", "page-undo-leave"))
    })
}

pub(super) async fn undo(context: PageContext, id: String, sent: FormData) -> PageResult {
    let answer = context
        .call(UndoImport::new(&id).yes(sent.value("yes") == "yes"))
        .await?;
    let held = &answer.held_back;
    if held.is_empty() {
        return Ok(context.redirect_with_success("/import", "page-undone-now"));
    }

    context.question_screen(Tab::Data, "page-undo").show(html! {
        (back_link("/import", "page-import-title"))
        (heading("page-undo-held", "page-undo-held-how"))
        ul.tight {
            @for each in held {
                li {
                    (marked(fields::selector_label(&locale(), &each.path))) " "
                    (msg!("page-import-held-by", peer = peer_mention(&each.peer)))
                }
            }
        }
        (context.confirmation_form(path(&id), &[("yes", "yes")], "page-undo-held-do", "/import", "page-undo-leave"))
    })
}
