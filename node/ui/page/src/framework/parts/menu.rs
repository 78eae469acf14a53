//! The menu that holds the further actions of a row or a screen.

use allod_messages::HtmlExt;
use maud::{Html, Output, ToHtml, html};

use super::{Icon, Phrase, say};

/// A menu that opens without a script. It renders as nothing while it has no item.
#[must_use]
pub struct Menu {
    subject: Html,
    items: Vec<Html>,
}

impl Menu {
    /// Creates an empty menu. A screen reader says "More" and then `subject`, which must hold no
    /// link.
    pub fn new(subject: impl Phrase) -> Self {
        Self {
            subject: subject.markup(),
            items: Vec::new(),
        }
    }

    /// Adds a link.
    pub fn link(self, path: impl AsRef<str>, text: impl Phrase) -> Self {
        self.item(menu_link(path, text))
    }

    /// Adds a finished item, such as a form with one button. Empty markup adds nothing.
    pub fn item(mut self, item: Html) -> Self {
        if !item.is_empty() {
            self.items.push(item);
        }
        self
    }
}

impl ToHtml for Menu {
    fn append_html_to(&self, output: &mut Output) {
        output.push(html! {
            @if !self.items.is_empty() {
                // Of all `details` with one name, a browser keeps only one open.
                details.more name="more" {
                    summary { (Icon::More) span.unseen { (say("page-menu-more")) " " (self.subject) } }
                    div { @for item in &self.items { (item) } }
                }
            }
        });
    }
}

/// A link as an item of a [`Menu`].
pub fn menu_link(path: impl AsRef<str>, text: impl Phrase) -> Html {
    html! { a.item href=(path.as_ref()) { (text.markup()) } }
}
