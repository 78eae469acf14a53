//! The forms that several screens share.

use allod_page::framework::{PageContext, parts::*};
use maud::{Html, html};

/// An "Undo" button for a message. It posts `name` with `value`, and then leads to `then`.
pub fn undo_button(
    context: &PageContext,
    action: impl AsRef<str>,
    then: &str,
    name: &str,
    value: &str,
) -> Html {
    let fields = html! {
        (hidden_field("then", then))
        button.plain name=(name) value=(value) { (say("page-undo")) }
    };
    context.post_form(action, fields)
}
