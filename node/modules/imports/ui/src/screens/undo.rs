//! Screens that ask before an import is undone, and undo it.

use allod_api::{ListImports, UndoImport};
use allod_messages::fields;
use allod_page::framework::{
    FormData, PageContext, PageResult, marked, parts::*, peer_mention, redirect,
};
use maud::{Html, html};

use super::file_names;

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
    // What was read from a mail account can't be imported again, so the page does not offer to undo
    // it.
    let Some(import) =
        import.filter(|import| import.undone.is_none() && import.from_mail_account.is_none())
    else {
        return Ok(redirect("/import"));
    };

    let effects = html! {
        (fact("page-undo-when", locale().when(&import.at)))
        (fact("page-undo-new", import.new))
        @if import.changed > 0 { (fact("page-undo-changed", import.changed)) }
    };
    context.sheet("page-undo").show(html! {
        (headline(msg!("page-undo-title", file = &file_names(import))))
        (card(facts(effects)))
        (context.form(path(&id), render_decision("page-undo-by-hand", "page-undo-do")))
    })
}

fn render_decision(line: &'static str, button: &'static str) -> Html {
    decision(
        line,
        secondary_button_to("/import", "page-remove-not"),
        main_button(button),
    )
}

pub(super) async fn undo(context: PageContext, id: String, sent: FormData) -> PageResult {
    let answer = context
        .call(UndoImport::new(&id).yes(sent.value("yes") == "yes"))
        .await?;
    let held = &answer.held_back;
    if held.is_empty() {
        return Ok(context.redirect_with_success("/import", "page-undone-now"));
    }

    let details = held.iter().map(|detail| {
        let label = fields::selector_label(&locale(), &detail.path);
        Row::plain(marked(label)).end(peer_mention(&detail.peer))
    });
    context.sheet("page-undo").show(html! {
        (headline("page-undo-held"))
        (card(rows(details)))
        (context.form(path(&id), html! {
            (hidden_field("yes", "yes"))
            (render_decision("page-undo-held-how", "page-undo-held-do"))
        }))
    })
}
