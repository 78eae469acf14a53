//! The top of a screen, and the figures below it.

use allod_messages::HtmlExt;
use maud::{Html, Output, ToHtml, html};

use super::{Icon, Menu, Phrase, Tone, icon_badge};

/// A screen's title, with at most one line and a few actions. The title is a noun, or the question
/// of a decision.
#[must_use]
pub struct PageHeader {
    badge: Html,
    title: Html,
    line: Html,
    actions: Html,
}

impl PageHeader {
    pub fn new(title: impl Phrase) -> Self {
        Self {
            badge: Html::default(),
            title: title.markup(),
            line: Html::default(),
            actions: Html::default(),
        }
    }

    /// Sets the badge before the title.
    pub fn badge(self, badge: Html) -> Self {
        Self { badge, ..self }
    }

    /// Sets a badge that shows `icon` in the plain tone.
    pub fn icon(self, icon: Icon) -> Self {
        self.badge(icon_badge(Tone::Plain, icon))
    }

    /// Sets the line below the title, which may be or hold a tag.
    pub fn line(self, line: impl Phrase) -> Self {
        Self {
            line: line.markup(),
            ..self
        }
    }

    /// Adds a button, or a form with one. Empty markup adds nothing.
    pub fn action(mut self, action: Html) -> Self {
        self.actions.push(action);
        self
    }

    /// Adds the menu, which belongs after the actions.
    pub fn menu(self, menu: Menu) -> Self {
        self.action(menu.to_html())
    }
}

impl ToHtml for PageHeader {
    fn append_html_to(&self, output: &mut Output) {
        output.push(html! {
            header.top {
                (self.badge)
                div {
                    h1 { (self.title) }
                    @if !self.line.is_empty() { p.hint { (self.line) } }
                }
                @if !self.actions.is_empty() { div.actions { (self.actions) } }
            }
        });
    }
}

/// A [`PageHeader`] with only a title.
pub fn headline(title: impl Phrase) -> Html {
    PageHeader::new(title).to_html()
}

/// A [`PageHeader`] with a title and one line.
pub fn heading(title: impl Phrase, line: impl Phrase) -> Html {
    PageHeader::new(title).line(line).to_html()
}

/// An amount, a count or a date in large type.
#[must_use]
pub struct Figure {
    label: Html,
    value: Html,
    hint: Html,
    is_late: bool,
}

impl Figure {
    pub fn new(label: impl Phrase, value: impl ToHtml) -> Self {
        Self {
            label: label.markup(),
            value: value.to_html(),
            hint: Html::default(),
            is_late: false,
        }
    }

    /// Sets the few words after the value, such as "4 bills".
    pub fn hint(self, hint: impl Phrase) -> Self {
        Self {
            hint: hint.markup(),
            ..self
        }
    }

    /// Adds a few words after the hint, such as "as of 31 December".
    pub fn remark(self, remark: impl Phrase) -> Self {
        let hint = html! { (self.hint) @if !self.hint.is_empty() { " · " } (remark.markup()) };
        Self { hint, ..self }
    }

    /// Shows the value in red, since it is overdue.
    pub fn late(self) -> Self {
        Self {
            is_late: true,
            ..self
        }
    }
}

impl ToHtml for Figure {
    fn append_html_to(&self, output: &mut Output) {
        output.push(html! {
            div {
                dt { (self.label) }
                dd {
                    b class=[self.is_late.then_some("late")] { (self.value) }
                    @if !self.hint.is_empty() { " " span.hint { (self.hint) } }
                }
            }
        });
    }
}

/// Up to three [`Figure`]s side by side. Without any, it renders as nothing.
pub fn figures(figures: impl IntoIterator<Item = impl ToHtml>) -> Html {
    let content = html! { @for figure in figures { (figure) } };
    html! { @if !content.is_empty() { dl.figures { (content) } } }
}
