//! Lists in which each row is one matter: who, one line, a tag and one action.

use allod_messages::HtmlExt;
use maud::{Html, Output, ToHtml, html};

use super::{Icon, Menu, Phrase, Tone, icon_badge, tag, with_screen_reader_text};

/// A row of a list. [`rows`] puts several together.
#[must_use]
#[derive(Default)]
pub struct Row {
    badge: Html,
    title: Html,
    lines: Html,
    end: Html,
    actions: Html,
}

impl Row {
    /// Creates a row that begins with a name in bold, which may be a link.
    pub fn new(name: impl Phrase) -> Self {
        Self::plain(html! { span.name { (name.markup()) } })
    }

    /// Creates a row that begins with ordinary text, such as an event.
    pub fn plain(text: impl Phrase) -> Self {
        Self {
            title: text.markup(),
            ..Self::default()
        }
    }

    /// Creates a row with a small label above a value.
    pub fn labelled(label: impl Phrase, value: impl ToHtml) -> Self {
        Self::plain(html! { span.hint { (label.markup()) } " " (value) })
    }

    /// Sets the badge at the row's start.
    pub fn badge(self, badge: Html) -> Self {
        Self { badge, ..self }
    }

    /// Sets a badge that shows `icon` in the plain tone.
    pub fn icon(self, icon: Icon) -> Self {
        self.badge(icon_badge(Tone::Plain, icon))
    }

    /// Adds a small line below the name. Empty markup adds nothing.
    pub fn line(self, line: impl Phrase) -> Self {
        let line = line.markup();
        self.below(html! { @if !line.is_empty() { span.hint { (line) } } })
    }

    /// Adds other content below the name, such as [`marks`](super::marks).
    pub fn below(mut self, content: Html) -> Self {
        self.lines.push(' ');
        self.lines.push(content);
        self
    }

    /// Adds a tag after the text.
    pub fn tag(self, tone: Tone, text: impl Phrase) -> Self {
        self.end(tag(tone, text))
    }

    /// Adds something short after the text, such as an amount or a finished tag.
    pub fn end(mut self, content: impl ToHtml) -> Self {
        self.end.push(' ');
        self.end.push(content);
        self
    }

    /// Adds the row's action: a [`row_link`], or a form with a [`row_button`].
    pub fn action(mut self, action: Html) -> Self {
        self.actions.push(action);
        self
    }

    /// Adds the menu, which belongs after the action.
    pub fn menu(self, menu: Menu) -> Self {
        self.action(menu.to_html())
    }
}

impl ToHtml for Row {
    fn append_html_to(&self, output: &mut Output) {
        output.push(html! {
            li {
                (self.badge)
                div.what { (self.title) (self.lines) }
                (self.end)
                @if !self.actions.is_empty() { div.actions { (self.actions) } }
            }
        });
    }
}

/// A list of [`Row`]s, for a card. Without any, it renders as nothing.
pub fn rows(rows: impl IntoIterator<Item = impl ToHtml>) -> Html {
    let content = html! { @for row in rows { (row) } };
    html! { @if !content.is_empty() { ul.rows { (content) } } }
}

/// A row's action that opens a screen. A screen reader also says `subject`, the row's name.
pub fn row_link(path: impl AsRef<str>, text: impl Phrase, subject: impl ToHtml) -> Html {
    html! { a.button.quiet href=(path.as_ref()) { (with_screen_reader_text(text, subject)) } }
}

/// A row's action that sends its form. A screen reader also says `subject`, the row's name.
pub fn row_button(text: impl Phrase, subject: impl ToHtml) -> Html {
    html! { button.quiet { (with_screen_reader_text(text, subject)) } }
}
