//! Shared form controls.

use allod_messages::locale::Locale;
use maud::{Markup, Render, html};

use super::context::PageContext;

/// A form that searches the list at `path`.
pub fn search_form(locale: &Locale, path: &str, [label, example]: [&str; 2], value: &str) -> Markup {
    html! {
        form.search role="search" action=(path) {
            input type="search" name="q" value=(value) aria-label=(locale.text(label))
                placeholder=(locale.text(example));
            button { (locale.say("page-search")) }
        }
    }
}

/// A field to type into.
pub struct Field<'f> {
    pub name: &'f str,
    pub label: Markup,
    /// The `type` attribute.
    pub kind: &'f str,
    /// The `autocomplete` attribute.
    pub complete: &'f str,
    pub value: &'f str,
}

impl<'f> Field<'f> {
    /// A line of text that the browser does not complete.
    pub fn text(name: &'f str, label: Markup, value: &'f str) -> Self {
        Self { name, label, kind: "text", complete: "off", value }
    }

    /// A field for the current passphrase.
    pub fn passphrase(name: &'f str, label: Markup) -> Self {
        Self { name, label, kind: "password", complete: "current-password", value: "" }
    }

    /// Renders the fields `p1` and `p2`, which [`FormData::new_passphrase`](super::FormData::new_passphrase) reads.
    pub fn new_passphrase(locale: &Locale, label: &str, is_wrong: bool) -> Markup {
        let field =
            |name, id| Field { name, label: locale.say(id), kind: "password", complete: "new-password", value: "" };
        let words = allod_core::passphrase::suggestion();
        html! {
            (field("p1", label).checked(is_wrong)) (field("p2", "page-passphrase-again"))
            p.soft { (locale.say("page-passphrase-suggestion")) " " b lang="en" { (words) } }
        }
    }

    /// Renders the field. If it is wrong, it gets the focus and refers to the error message `#said`.
    pub fn checked(&self, is_wrong: bool) -> Markup {
        html! {
            div.field {
                label for=(self.name) { (self.label) }
                input type=(self.kind) id=(self.name) name=(self.name) autocomplete=(self.complete) value=(self.value)
                    autofocus[is_wrong] aria-invalid=[is_wrong.then_some("true")]
                    aria-describedby=[is_wrong.then_some("said")];
            }
        }
    }
}

impl Render for Field<'_> {
    fn render(&self) -> Markup {
        self.checked(false)
    }
}

/// A radio button or a checkbox.
pub struct Choice<'c> {
    kind: &'c str,
    name: &'c str,
    id: &'c str,
    value: &'c str,
    is_checked: bool,
    is_required: bool,
}

impl<'c> Choice<'c> {
    pub fn new(kind: &'c str, name: &'c str, id: &'c str, value: &'c str) -> Self {
        Self { kind, name, id, value, is_checked: false, is_required: false }
    }

    pub fn checked(self, is_checked: bool) -> Self {
        Self { is_checked, ..self }
    }

    pub fn required(self, is_required: bool) -> Self {
        Self { is_required, ..self }
    }

    pub fn label(self, label: Markup) -> Markup {
        html! {
            div.choice {
                input type=(self.kind) id=(self.id) name=(self.name) value=(self.value) checked[self.is_checked]
                    required[self.is_required];
                label for=(self.id) { (label) }
            }
        }
    }

    pub fn titled(self, title: Markup, hint: Markup) -> Markup {
        self.label(html! { b { (title) } " " span.hint { (hint) } })
    }
}

impl PageContext {
    /// Renders a button that unfolds a form. `button` is the message id of the submit button.
    pub fn drawer(&self, summary: Markup, action: &str, button: &str, fields: Markup) -> Markup {
        html! {
            details {
                summary.button.second { (summary) }
                form.opened method="post" action=(self.to(action)) {
                    (fields) (self.locale.submit(button))
                }
            }
        }
    }

    /// Renders a confirmation's buttons: one that submits `hidden`, and a link to `back` with the message id `no`.
    pub fn confirm(&self, action: &str, hidden: &[(&str, &str)], yes: Markup, back: &str, no: &str) -> Markup {
        html! {
            form.actions method="post" action=(self.to(action)) {
                @for (name, value) in hidden { input type="hidden" name=(name) value=(value); }
                button { (yes) } a href=(back) { (self.locale.say(no)) }
            }
        }
    }
}
