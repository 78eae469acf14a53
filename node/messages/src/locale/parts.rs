//! The small parts that most screens have: a heading, links, notes and a form's buttons.

use maud::{Markup, html};

use super::Locale;
use crate::Message;

impl Locale {
    /// A screen's title, with a leading sentence below it.
    pub fn heading(&self, title: impl Into<Message>, lead: impl Into<Message>) -> Markup {
        html! { div.top { h1 { (self.say(title)) } p.lead { (self.say(lead)) } } }
    }

    /// A note with a title, such as a warning above a form's button.
    pub fn note(&self, title: &str, text: impl Into<Message>) -> Markup {
        html! { section.note { h2 { (self.say(title)) } p { (self.say(text)) } } }
    }

    pub fn link(&self, path: impl AsRef<str>, text: impl Into<Message>) -> Markup {
        html! { a href=(path.as_ref()) { (self.say(text)) } }
    }

    /// The text of a field's label, with a hint after it.
    pub fn hinted(&self, label: impl Into<Message>, hint: impl Into<Message>) -> Markup {
        html! { (self.say(label)) " " span.hint { (self.say(hint)) } }
    }

    /// A form's only button.
    pub fn submit(&self, button: impl Into<Message>) -> Markup {
        html! { div.actions { button { (self.say(button)) } } }
    }

    /// A form's button, beside a link that leaves the form.
    pub fn submit_or(&self, button: impl Into<Message>, path: impl AsRef<str>, leave: &str) -> Markup {
        html! { div.actions { button { (self.say(button)) } (self.link(path, leave)) } }
    }
}
