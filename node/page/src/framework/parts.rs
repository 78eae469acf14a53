//! The small parts that screens are made of, in the [`locale`] of the request. Each screen imports
//! all of them.
//!
//! A `msg!` renders itself. A part takes a [`Phrase`] wherever it shows a sentence.

pub use allod_messages::locale::locale;
use allod_messages::{
    Lang, Message,
    locale::{bdi, marked, warning_span},
};
use maud::{Markup, Render, html};

/// A message, the id of one without arguments, or finished markup.
///
/// An id is `'static`, so that nothing which a user or a peer wrote can be taken for one.
pub trait Phrase {
    /// Renders the phrase in the request's locale.
    fn markup(self) -> Markup;
}

impl Phrase for &'static str {
    fn markup(self) -> Markup {
        say(self)
    }
}

impl Phrase for Message {
    fn markup(self) -> Markup {
        say(self)
    }
}

impl Phrase for Markup {
    fn markup(self) -> Markup {
        self
    }
}

/// A window's title: a message, the id of one without arguments, or finished text in a `String`.
pub trait Title {
    /// Returns the title as plain text, in the request's locale.
    fn text(self) -> String;
}

impl Title for &'static str {
    fn text(self) -> String {
        say_text(self)
    }
}

impl Title for Message {
    fn text(self) -> String {
        say_text(self)
    }
}

impl Title for &Message {
    fn text(self) -> String {
        say_text(self.clone())
    }
}

impl Title for String {
    fn text(self) -> String {
        self
    }
}

impl Title for &String {
    fn text(self) -> String {
        self.clone()
    }
}

/// Renders a message in the request's locale.
pub fn say(message: impl Into<Message>) -> Markup {
    locale().say(message)
}

/// A message as plain text, for an attribute or a notification.
pub fn say_text(message: impl Into<Message>) -> String {
    locale().text(message)
}

/// Renders the message `id`, whose only argument is a peer's name.
pub fn say_about(id: &str, peer: &str) -> Markup {
    say(msg!(id, peer))
}

pub fn paragraph(text: impl Phrase) -> Markup {
    html! { p { (text.markup()) } }
}

/// A paragraph of less importance.
pub fn muted_paragraph(text: impl Phrase) -> Markup {
    html! { p.soft { (text.markup()) } }
}

/// A screen's title.
pub fn headline(title: impl Phrase) -> Markup {
    html! { div.top { h1 { (title.markup()) } } }
}

/// A screen's title, with a leading sentence below it.
pub fn heading(title: impl Phrase, lead: impl Phrase) -> Markup {
    html! { div.top { h1 { (title.markup()) } (lead_line(lead)) } }
}

/// The leading sentence below a screen's title.
pub fn lead_line(text: impl Phrase) -> Markup {
    html! { p.lead { (text.markup()) } }
}

/// The title of a section.
pub fn subheading(text: impl Phrase) -> Markup {
    html! { h2 { (text.markup()) } }
}

/// The line that unfolds a `details`.
pub fn summary_line(text: impl Phrase) -> Markup {
    html! { summary { (text.markup()) } }
}

/// An item of a `ul.terms`, which lists what an action will do.
pub fn term_item(text: impl Phrase) -> Markup {
    html! { li { span { (text.markup()) } } }
}

/// A sentence that says what succeeded.
pub fn success_text(text: impl Phrase) -> Markup {
    html! { span.best { (text.markup()) } }
}

/// A sentence that says what failed.
pub fn failure_text(text: impl Phrase) -> Markup {
    warning_span(text.markup())
}

/// A note with a title, such as a warning above a form's button.
pub fn note(title: impl Phrase, text: impl Phrase) -> Markup {
    html! { section.note { (subheading(title)) (paragraph(text)) } }
}

/// A note of one paragraph, without a title.
pub fn untitled_note(text: impl Phrase) -> Markup {
    html! { div.note { (paragraph(text)) } }
}

pub fn link_to(path: impl AsRef<str>, text: impl Phrase) -> Markup {
    html! { a href=(path.as_ref()) { (text.markup()) } }
}

/// A link in a paragraph of its own.
pub fn link_line(path: impl AsRef<str>, text: impl Phrase) -> Markup {
    html! { p { (link_to(path, text)) } }
}

/// A link that looks like a screen's main button.
pub fn button_to(path: impl AsRef<str>, text: impl Phrase) -> Markup {
    html! { a.button href=(path.as_ref()) { (text.markup()) } }
}

/// A link that looks like a button of less importance.
pub fn secondary_button_to(path: impl AsRef<str>, text: impl Phrase) -> Markup {
    html! { a.button.second href=(path.as_ref()) { (text.markup()) } }
}

/// A row of actions with only this link, which looks like the main button.
pub fn action_row_to(path: impl AsRef<str>, text: impl Phrase) -> Markup {
    html! { div.actions { (button_to(path, text)) } }
}

/// A row of actions with only this link, which looks like a button of less importance.
pub fn secondary_action_row_to(path: impl AsRef<str>, text: impl Phrase) -> Markup {
    html! { div.actions { (secondary_button_to(path, text)) } }
}

/// The link back to the previous screen.
pub fn back_link(path: impl AsRef<str>, name: impl Phrase) -> Markup {
    html! { a.back href=(path.as_ref()) { (name.markup()) } }
}

/// A list with one line for each item.
pub fn ledger<T>(items: impl IntoIterator<Item = T>, mut line: impl FnMut(T) -> Markup) -> Markup {
    html! { ul.ledger { @for item in items { li { (line(item)) } } } }
}

/// The first row of a ledger's line, with a title and, at its end, a day or a state.
pub fn titled_row(title: impl Render, end: impl Render) -> Markup {
    html! { div.row { h2.name { (title) } p.end.until { (end) } } }
}

/// A row of plain text, with a day or a state at its end.
pub fn dated_row(text: impl Render, end: impl Render) -> Markup {
    html! { div.row { span { (text) } span.end.until { (end) } } }
}

/// A part of a form with radio buttons or checkboxes.
pub fn choice_group(question: impl Phrase, choices: Markup) -> Markup {
    html! { fieldset.part { (legend(question)) div.choices { (choices) } } }
}

/// A value that a company has or would get, or the words for a missing one.
pub fn marked_value(value: &str) -> Markup {
    if value.is_empty() {
        muted_text("page-value-none")
    } else {
        marked(value)
    }
}

/// A row of a `dl.record`.
pub fn definition_row(label: impl Phrase, value: impl Render) -> Markup {
    html! { div { dt { (label.markup()) } dd { (value) } } }
}

/// The text of a field's label, with a hint after it.
pub fn with_hint(label: impl Phrase, hint: impl Phrase) -> Markup {
    html! { (label.markup()) " " span.hint { (hint.markup()) } }
}

pub fn hidden_field(name: &str, value: impl Render) -> Markup {
    html! { input type="hidden" name=(name) value=(value); }
}

/// A form's only button.
pub fn submit(button: impl Phrase) -> Markup {
    html! { div.actions { (main_button(button)) } }
}

/// A form's button, beside a link that leaves the form.
pub fn submit_or(button: impl Phrase, path: impl AsRef<str>, leave: impl Phrase) -> Markup {
    html! { div.actions { (main_button(button)) (link_to(path, leave)) } }
}

pub fn bold(text: impl Phrase) -> Markup {
    html! { b { (text.markup()) } }
}

/// Words of less importance within a line.
pub fn muted_text(text: impl Phrase) -> Markup {
    html! { span.soft { (text.markup()) } }
}

pub fn legend(text: impl Phrase) -> Markup {
    html! { legend { (text.markup()) } }
}

/// A legend that is also the screen's title.
pub fn title_legend(text: impl Phrase) -> Markup {
    html! { legend { h1 { (text.markup()) } } }
}

/// The head of a table's column.
pub fn column_head(text: impl Phrase) -> Markup {
    html! { th scope="col" { (text.markup()) } }
}

/// Content that is hidden until its summary is clicked.
pub fn collapsible(summary: impl Phrase, content: impl Render) -> Markup {
    html! { details { (summary_line(summary)) div.opened { (content) } } }
}

/// A link whose text is a name that somebody wrote.
pub fn name_link(path: impl AsRef<str>, name: &str) -> Markup {
    link_to(path, bdi(name))
}

/// Joins parts as in "a, b and c".
pub fn join_full_list(parts: impl IntoIterator<Item = impl Render>) -> Markup {
    let parts: Vec<Markup> = parts.into_iter().map(|part| part.render()).collect();
    locale().list(&parts)
}

/// Works like [`join_full_list`], but a long list ends with the number of the others.
pub fn join_short_list(parts: impl IntoIterator<Item = impl Render>) -> Markup {
    let parts: Vec<Markup> = parts.into_iter().map(|part| part.render()).collect();
    locale().short_list(&parts)
}

/// Lists names in a sentence. A long list ends with the number of the others.
pub fn join_short_names(names: impl IntoIterator<Item = impl AsRef<str>>) -> Markup {
    join_short_list(names.into_iter().map(|name| bdi(name.as_ref())))
}

/// The text of a control that repeats in a list, with its subject for screen readers.
pub fn with_screen_reader_text(text: impl Phrase, subject: impl Render) -> Markup {
    html! { (text.markup()) span.unseen { " " (subject) } }
}

/// A small paragraph that explains what stands above it.
pub fn footnote(text: impl Phrase) -> Markup {
    html! { p.soft.small { (text.markup()) } }
}

/// A link in a navigation, which may lead to the screen that shows it.
pub fn nav_link(path: impl AsRef<str>, is_current: bool, text: impl Render) -> Markup {
    html! { a href=(path.as_ref()) aria-current=[is_current.then_some("page")] { (text) } }
}

pub fn main_button(text: impl Phrase) -> Markup {
    html! { button { (text.markup()) } }
}

/// A button of less importance.
pub fn secondary_button(text: impl Phrase) -> Markup {
    html! { button.second { (text.markup()) } }
}

/// A form's only button, for an action of less importance.
pub fn secondary_submit(button: impl Phrase) -> Markup {
    html! { div.actions { (secondary_button(button)) } }
}

/// A button of less importance that adds a field to what its form sends.
pub fn value_button(name: &str, value: &str, text: impl Phrase) -> Markup {
    html! { button.second name=(name) value=(value) { (text.markup()) } }
}

/// The language of the request.
pub fn lang() -> Lang {
    locale().lang()
}

/// Lists names in a sentence, however many they are.
pub fn join_all_names(names: impl IntoIterator<Item = impl AsRef<str>>) -> Markup {
    join_full_list(names.into_iter().map(|name| bdi(name.as_ref())))
}

/// Somebody's own words, in quotation marks.
pub fn quoted(words: &str) -> Markup {
    html! { q { (bdi(words)) } }
}

pub fn bold_line(text: impl Phrase) -> Markup {
    paragraph(bold(text))
}

/// A paragraph that says what failed or is overdue.
pub fn warning_line(text: impl Phrase) -> Markup {
    html! { p.late { (text.markup()) } }
}

/// Renders the message `id` as a field's label. Its hint is the message `id-suffix`, if there is
/// one.
pub fn label_with_hint(id: &str, suffix: &str) -> Markup {
    let hint_id = format!("{id}-{suffix}");
    if locale().has(&hint_id) {
        with_hint(say(id), say(hint_id))
    } else {
        say(id)
    }
}
