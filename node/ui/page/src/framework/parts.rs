//! The parts that screens are made of, in the [`locale`] of the request. Each screen imports all of
//! them, and has no styles of its own.
//!
//! A screen is a [`PageHeader`], perhaps [`figures`], and [`Card`]s. A card holds a [`Table`],
//! [`rows`], [`facts`], a [`fold`] or an [`empty_state`]. A row has one action, and the others are
//! in its [`Menu`]. A sheet asks one question, and ends with a [`decision`].
//!
//! A caveat has one of three levels. A [`tag`] gives a state. A line stands once, at the decision
//! that it can change. All else goes to the help page. A [`Notice`] is for the rare case that
//! something is wrong or missing.
//!
//! A `msg!` renders itself. A part takes a [`Phrase`] wherever it shows a sentence.

mod card;
mod header;
mod icon;
mod menu;
mod row;
mod table;
mod tag;

use allod_api::MaybeTime;
pub use allod_messages::locale::locale;
use allod_messages::{
    Lang, Message,
    fields::{kind_label, selector_label},
    locale::{bdi, marked, timestamp_of, warning_span},
};
use maud::{Html, ToHtml, html};

pub use self::{
    card::{
        Card, Notice, card, decision, empty_state, even_sides, fact, facts, fold, fold_open_if,
        form_fold, help_link, sides, tabs,
    },
    header::{Figure, PageHeader, figures, heading, headline},
    icon::Icon,
    menu::{Menu, menu_link},
    row::{Row, row_button, row_link, rows},
    table::{Table, TableLine},
    tag::{Tone, icon_badge, letter_badge, marks, tag, unverified_tag},
};

/// A message, the id of one without arguments, or finished markup.
///
/// An id is `'static`, so that nothing which a user or a peer wrote can be taken for one.
pub trait Phrase {
    /// Renders the phrase in the request's locale.
    fn markup(self) -> Html;
}

impl Phrase for &'static str {
    fn markup(self) -> Html {
        say(self)
    }
}

impl Phrase for Message {
    fn markup(self) -> Html {
        say(self)
    }
}

impl Phrase for Html {
    fn markup(self) -> Html {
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
pub fn say(message: impl Into<Message>) -> Html {
    locale().say(message)
}

/// A message as plain text, for an attribute or a notification.
pub fn say_text(message: impl Into<Message>) -> String {
    locale().text(message)
}

/// Renders the message `id`, whose only argument is a peer's name.
pub fn say_about(id: &str, peer: &str) -> Html {
    say(msg!(id, peer))
}

pub fn paragraph(text: impl Phrase) -> Html {
    html! { p { (text.markup()) } }
}

/// A sentence that says what succeeded.
pub fn success_text(text: impl Phrase) -> Html {
    html! { span.done { (text.markup()) } }
}

/// A sentence that says what failed.
pub fn failure_text(text: impl Phrase) -> Html {
    warning_span(text.markup())
}

pub fn link_to(path: impl AsRef<str>, text: impl Phrase) -> Html {
    html! { a href=(path.as_ref()) { (text.markup()) } }
}

/// A link in a paragraph of its own.
pub fn link_line(path: impl AsRef<str>, text: impl Phrase) -> Html {
    html! { p { (link_to(path, text)) } }
}

/// A link that looks like a screen's main button.
pub fn button_to(path: impl AsRef<str>, text: impl Phrase) -> Html {
    html! { a.button href=(path.as_ref()) { (text.markup()) } }
}

/// A link that looks like a button of less importance.
pub fn secondary_button_to(path: impl AsRef<str>, text: impl Phrase) -> Html {
    html! { a.button.second href=(path.as_ref()) { (text.markup()) } }
}

/// A row of actions with only this link, which looks like the main button.
pub fn action_row_to(path: impl AsRef<str>, text: impl Phrase) -> Html {
    html! { div.actions { (button_to(path, text)) } }
}

/// A row of actions with only this link, which looks like a button of less importance.
pub fn secondary_action_row_to(path: impl AsRef<str>, text: impl Phrase) -> Html {
    html! { div.actions { (secondary_button_to(path, text)) } }
}

/// The link back to the previous screen.
pub fn back_link(path: impl AsRef<str>, name: impl Phrase) -> Html {
    html! { a.back href=(path.as_ref()) { (Icon::Back) (name.markup()) } }
}

/// A part of a form with radio buttons or checkboxes.
pub fn choice_group(question: impl Phrase, choices: Html) -> Html {
    html! { fieldset { (legend(question)) div.choices { (choices) } } }
}

/// A value that a company has or would get, or the words for a missing one.
pub fn marked_value(value: &str) -> Html {
    if value.is_empty() {
        muted_text("page-value-none")
    } else {
        marked(value)
    }
}

/// The text of a field's label, with a hint after it.
pub fn with_hint(label: impl Phrase, hint: impl Phrase) -> Html {
    html! { (label.markup()) " " span.hint { (hint.markup()) } }
}

pub fn hidden_field(name: &str, value: impl ToHtml) -> Html {
    html! { input type="hidden" name=(name) value=(value); }
}

/// A form's only button.
pub fn submit(button: impl Phrase) -> Html {
    html! { div.actions { (main_button(button)) } }
}

/// A [`decision`] between a link that leaves the form and the form's button.
pub fn submit_or(button: impl Phrase, path: impl AsRef<str>, leave: impl Phrase) -> Html {
    decision(
        Html::default(),
        secondary_button_to(path, leave),
        main_button(button),
    )
}

/// Keeps Enter in a field, a checkbox or a radio button from sending its form. It must come before
/// the form's other buttons.
///
/// Enter presses this button, and the method `dialog` does nothing outside a dialog. A disabled
/// button would not do, since Chromium skips it when Enter is pressed on a checkbox.
pub fn no_default_button() -> Html {
    html! { button.unseen formmethod="dialog" formnovalidate tabindex="-1" aria-hidden="true" {} }
}

pub fn bold(text: impl Phrase) -> Html {
    html! { b { (text.markup()) } }
}

/// Words of less importance within a line.
pub fn muted_text(text: impl Phrase) -> Html {
    html! { span.soft { (text.markup()) } }
}

pub fn legend(text: impl Phrase) -> Html {
    html! { legend { (text.markup()) } }
}

/// A link whose text is a name that somebody wrote.
pub fn name_link(path: impl AsRef<str>, name: &str) -> Html {
    link_to(path, bdi(name))
}

/// Joins parts as in "a, b and c".
pub fn join_full_list(parts: impl IntoIterator<Item = impl ToHtml>) -> Html {
    let parts: Vec<Html> = parts.into_iter().map(|part| part.to_html()).collect();
    locale().list(&parts)
}

/// Works like [`join_full_list`], but a long list ends with the number of the others.
pub fn join_short_list(parts: impl IntoIterator<Item = impl ToHtml>) -> Html {
    let parts: Vec<Html> = parts.into_iter().map(|part| part.to_html()).collect();
    locale().short_list(&parts)
}

/// Lists names in a sentence. A long list ends with the number of the others.
pub fn join_short_names(names: impl IntoIterator<Item = impl AsRef<str>>) -> Html {
    join_short_list(names.into_iter().map(|name| bdi(name.as_ref())))
}

/// The text of a control that repeats in a list, with its subject for screen readers.
pub fn with_screen_reader_text(text: impl Phrase, subject: impl ToHtml) -> Html {
    html! { (text.markup()) span.unseen { " " (subject) } }
}

/// A small paragraph that explains what stands above it.
pub fn footnote(text: impl Phrase) -> Html {
    html! { p.hint { (text.markup()) } }
}

/// A link in a navigation, which may lead to the screen that shows it.
pub fn nav_link(path: impl AsRef<str>, is_current: bool, text: impl ToHtml) -> Html {
    html! { a href=(path.as_ref()) aria-current=[is_current.then_some("page")] { (text) } }
}

pub fn main_button(text: impl Phrase) -> Html {
    html! { button { (text.markup()) } }
}

/// A button of less importance.
pub fn secondary_button(text: impl Phrase) -> Html {
    html! { button.second { (text.markup()) } }
}

/// A form's only button, for an action of less importance.
pub fn secondary_submit(button: impl Phrase) -> Html {
    html! { div.actions { (secondary_button(button)) } }
}

/// A button of less importance that adds a field to what its form sends.
pub fn value_button(name: &str, value: &str, text: impl Phrase) -> Html {
    html! { button.second name=(name) value=(value) { (text.markup()) } }
}

/// The language of the request.
pub fn lang() -> Lang {
    locale().lang()
}

/// Lists names in a sentence, however many they are.
pub fn join_all_names(names: impl IntoIterator<Item = impl AsRef<str>>) -> Html {
    join_full_list(names.into_iter().map(|name| bdi(name.as_ref())))
}

/// Somebody's own words, in quotation marks.
pub fn quoted(words: &str) -> Html {
    html! { q { (bdi(words)) } }
}

/// Renders the words that two people compare.
pub fn word_list(words: &[String]) -> Html {
    html! { ol.words lang="en" { @for word in words { li { (word) } } } }
}

/// A [`decision`] between the main button and a link to `path` that says "Not now".
pub fn confirm_or_leave(line: impl Phrase, button: impl Phrase, path: impl AsRef<str>) -> Html {
    let leave = secondary_button_to(path, "page-not-now");
    decision(line, leave, main_button(button))
}

/// A hint that starts with a capital letter.
pub fn sentence_hint(text: Html) -> Html {
    html! { span.hint.sentence { (text) } }
}

/// Says until when something lasts, or that it has no end.
pub fn say_until(end: &impl MaybeTime) -> Html {
    locale().until(timestamp_of(end))
}

/// The name of what a selector covers, in the language of the page.
pub fn selector_name(selector: &str) -> Html {
    bdi(&selector_label(&locale(), selector))
}

/// The name of a kind of record, in the language of the page.
pub fn record_kind_name(kind: &str) -> Html {
    bdi(&kind_label(&locale(), kind))
}
