//! Shared form controls.

use allod_runtime::passphrase::generate_suggestion;
use maud::{Html, Output, ToHtml, html};

use super::{context::PageContext, form_data::FormData, parts::*};

/// A field to type into.
pub struct Field<'f> {
    pub name: &'f str,
    /// The `id` attribute, if that is not the name.
    pub id: Option<&'f str>,
    pub label: Html,
    /// The `type` attribute.
    pub input_type: &'f str,
    /// The `autocomplete` attribute.
    pub autocomplete: &'f str,
    pub value: &'f str,
}

impl<'f> Field<'f> {
    /// A line of text that the browser does not complete.
    pub fn text(name: &'f str, label: impl Phrase, value: &'f str) -> Self {
        Self {
            name,
            id: None,
            label: label.markup(),
            input_type: "text",
            autocomplete: "off",
            value,
        }
    }

    /// Tells it apart from a field of the same name in another form of the screen.
    pub fn id(self, id: &'f str) -> Self {
        Self {
            id: Some(id),
            ..self
        }
    }

    /// A field with the browser's date picker.
    pub fn date(name: &'f str, label: impl Phrase, value: &'f str) -> Self {
        Self {
            input_type: "date",
            ..Self::text(name, label, value)
        }
    }

    /// An empty field for the user's birthday. It is typed, since a calendar would begin decades
    /// away.
    pub fn birthday(name: &'f str) -> Self {
        let label = with_hint("page-label-contact-birthday", "page-date-example");
        Self {
            autocomplete: "bday",
            ..Self::text(name, label, "")
        }
    }

    /// An empty field for the user's country.
    pub fn country(label: impl Phrase) -> Self {
        Self {
            autocomplete: "country-name",
            ..Self::text("country", label, "")
        }
    }

    /// A field for the value at `path`. The browser may complete it if it is one of the user's own
    /// details.
    pub fn for_path(path: &'f str, label: impl Phrase, value: &'f str) -> Self {
        let (kind, complete) = match path.strip_prefix("contact/me/").unwrap_or_default() {
            "name" => ("text", "name"),
            "given_name" => ("text", "given-name"),
            "family_name" => ("text", "family-name"),
            "organisation" => ("text", "organization"),
            "street" => ("text", "address-line1"),
            "address_extra" => ("text", "address-line2"),
            "postcode" => ("text", "postal-code"),
            "city" => ("text", "address-level2"),
            "region" => ("text", "address-level1"),
            "country" => ("text", "country-name"),
            "email" => ("email", "email"),
            "phone" => ("tel", "tel"),
            "birthday" => {
                return Self {
                    value,
                    ..Self::birthday(path)
                };
            }
            _ => ("text", "off"),
        };
        Self {
            input_type: kind,
            autocomplete: complete,
            ..Self::text(path, label, value)
        }
    }

    /// A field for the current passphrase.
    pub fn passphrase(name: &'f str, label: impl Phrase) -> Self {
        Self {
            input_type: "password",
            autocomplete: "current-password",
            ..Self::text(name, label, "")
        }
    }

    /// Renders the fields `p1` and `p2`, which
    /// [`FormData::new_passphrase`](super::FormData::new_passphrase) reads.
    pub fn new_passphrase(label: impl Phrase, is_wrong: bool) -> Html {
        Self::new_passphrase_from(&FormData::default(), label, is_wrong)
    }

    /// Works like [`Self::new_passphrase`], and fills in what this form has sent.
    pub fn new_passphrase_from(sent: &FormData, label: impl Phrase, is_wrong: bool) -> Html {
        let field = |name, label| Field {
            autocomplete: "new-password",
            value: sent.untrimmed(name),
            ..Field::passphrase(name, label)
        };
        let suggestion = generate_suggestion();

        html! {
            (field("p1", label.markup()).render_invalid_if(is_wrong))
            (field("p2", say("page-passphrase-again")))
            p.hint { (say("page-passphrase-suggestion")) " " b lang="en" { (suggestion) } }
        }
    }

    /// Renders the field. If it is wrong, it gets the focus and refers to the error message
    /// `#said`.
    pub fn render_invalid_if(&self, is_wrong: bool) -> Html {
        let id = self.id.unwrap_or(self.name);
        let input = html! {
            input type=(self.input_type) id=(id) name=(self.name) autocomplete=(self.autocomplete)
                value=(self.value) placeholder=" " autofocus[is_wrong] aria-invalid=[is_wrong.then_some("true")]
                aria-describedby=[is_wrong.then_some("said")];
        };
        labelled_control(id, &self.label, input)
    }
}

impl ToHtml for Field<'_> {
    fn append_html_to(&self, output: &mut Output) {
        output.push(self.render_invalid_if(false));
    }
}

/// A field for several lines.
pub struct TextArea<'t> {
    field: Field<'t>,
    rows: Option<u8>,
    max_length: Option<u16>,
}

impl<'t> TextArea<'t> {
    pub fn new(name: &'t str, label: impl Phrase, value: &'t str) -> Self {
        Self {
            field: Field::text(name, label, value),
            rows: None,
            max_length: None,
        }
    }

    /// Limits the text's length, in UTF-16 units as a browser counts them.
    pub fn max_length(self, max_length: u16) -> Self {
        Self {
            max_length: Some(max_length),
            ..self
        }
    }

    /// Sets the height, in lines.
    pub fn rows(self, rows: u8) -> Self {
        Self {
            rows: Some(rows),
            ..self
        }
    }
}

impl ToHtml for TextArea<'_> {
    fn append_html_to(&self, output: &mut Output) {
        let Field {
            name, label, value, ..
        } = &self.field;
        let area = html! {
            textarea id=(name) name=(name) rows=[self.rows] maxlength=[self.max_length] { (value) }
        };
        output.push(labelled_control(name, label, area));
    }
}

/// A list to choose one value from.
pub struct Select<'s> {
    name: &'s str,
    id: &'s str,
    label: Html,
    options: Vec<(String, Html)>,
    selected: Option<String>,
    is_required: bool,
}

impl<'s> Select<'s> {
    pub fn new(name: &'s str, label: impl Phrase) -> Self {
        Self {
            name,
            id: name,
            label: label.markup(),
            options: Vec::new(),
            selected: None,
            is_required: false,
        }
    }

    /// Tells it apart from a control of the same name in another form of the screen.
    pub fn id(self, id: &'s str) -> Self {
        Self { id, ..self }
    }

    /// Adds an option that sends `value` and shows `text`.
    pub fn option(mut self, value: impl ToString, text: impl Phrase) -> Self {
        self.options.push((value.to_string(), text.markup()));
        self
    }

    /// Adds an option for each pair of a value and a text.
    pub fn options(
        mut self,
        options: impl IntoIterator<Item = (impl ToString, impl Phrase)>,
    ) -> Self {
        for (value, text) in options {
            self = self.option(value, text);
        }
        self
    }

    /// Marks the option with this value. An empty value marks none, so that the browser shows the
    /// first.
    pub fn selected(self, value: impl ToString) -> Self {
        let value = value.to_string();
        let selected = if value.is_empty() { None } else { Some(value) };
        Self { selected, ..self }
    }

    pub fn required(self) -> Self {
        Self {
            is_required: true,
            ..self
        }
    }
}

impl ToHtml for Select<'_> {
    fn append_html_to(&self, output: &mut Output) {
        let select = html! {
            select id=(self.id) name=(self.name) required[self.is_required] {
                @for (value, text) in &self.options {
                    option value=(value) selected[self.selected.as_ref() == Some(value)] {
                        (text)
                    }
                }
            }
        };
        output.push(labelled_control(self.id, &self.label, select));
    }
}

/// Renders a field. The label wraps the control with this `id`, so that the whole box takes a tap.
pub fn labelled_control(id: &str, label: &Html, control: Html) -> Html {
    html! { label.field for=(id) { span { (label) } " " (control) } }
}

/// A radio button or a checkbox.
pub struct Choice<'c> {
    input_type: &'c str,
    name: &'c str,
    id: &'c str,
    value: &'c str,
    is_checked: bool,
    is_required: bool,
}

impl<'c> Choice<'c> {
    /// Creates an input whose `type` attribute is `input_type`.
    pub fn new(input_type: &'c str, name: &'c str, id: &'c str, value: &'c str) -> Self {
        Self {
            input_type,
            name,
            id,
            value,
            is_checked: false,
            is_required: false,
        }
    }

    pub fn radio(name: &'c str, id: &'c str, value: &'c str) -> Self {
        Self::new("radio", name, id, value)
    }

    pub fn checkbox(name: &'c str, id: &'c str, value: &'c str) -> Self {
        Self::new("checkbox", name, id, value)
    }

    pub fn checked(self, is_checked: bool) -> Self {
        Self { is_checked, ..self }
    }

    pub fn required(self, is_required: bool) -> Self {
        Self {
            is_required,
            ..self
        }
    }

    /// Renders the input with this label.
    pub fn label(self, label: impl Phrase) -> Html {
        html! {
            label.choice for=(self.id) {
                input type=(self.input_type) id=(self.id) name=(self.name) value=(self.value)
                    checked[self.is_checked] required[self.is_required];
                span { (label.markup()) }
            }
        }
    }

    /// Renders it as a detail that can be lent, with its name above its value. In a `.asked`, the
    /// value is highlighted only while the box is ticked.
    pub fn detail(self, name: impl ToHtml, value: Html) -> Html {
        self.label(html! { span.hint { (name) } " " (value) })
    }

    /// Renders the input with a bold title and a hint as its label.
    pub fn label_with_title(self, title: impl Phrase, hint: impl Phrase) -> Html {
        self.label(with_hint(bold(title), hint))
    }
}

impl PageContext {
    /// Renders a form of several parts.
    pub fn form(&self, action: impl AsRef<str>, content: Html) -> Html {
        self.form_with_class("stack", action.as_ref(), content)
    }

    /// Renders a form that is one part of a screen.
    pub fn part_form(&self, action: impl AsRef<str>, content: Html) -> Html {
        self.form_with_class("part", action.as_ref(), content)
    }

    /// Renders a form that is a row of buttons.
    pub fn actions_form(&self, action: impl AsRef<str>, content: Html) -> Html {
        self.form_with_class("actions", action.as_ref(), content)
    }

    /// A form that can send files. Live updates leave its screen alone.
    pub fn upload_form(&self, action: &str, content: Html) -> Html {
        html! {
            form.stack method="post" enctype="multipart/form-data"
                action=(self.form_action(action)) data-still { (content) }
        }
    }

    fn form_with_class(&self, class: &str, action: &str, content: Html) -> Html {
        html! { form class=(class) method="post" action=(self.form_action(action)) { (content) } }
    }

    /// Renders a form that holds only hidden fields and a button, such as a [`row_button`].
    pub fn post_form(&self, action: impl AsRef<str>, content: Html) -> Html {
        html! { form method="post" action=(self.form_action(action)) { (content) } }
    }

    /// Renders a form of one button as an item of a [`Menu`].
    pub fn menu_button(&self, action: impl AsRef<str>, text: impl Phrase) -> Html {
        self.post_form(action, main_button(text))
    }

    /// Renders a [`fold`] with a form.
    pub fn folded_form(
        &self,
        summary: impl Phrase,
        action: impl AsRef<str>,
        button: impl Phrase,
        fields: Html,
    ) -> Html {
        let form = self.part_form(action, html! { (fields) (secondary_submit(button)) });
        form_fold(summary, false, form)
    }

    /// Renders a sheet's [`decision`] between a link to `cancel_path` and a button that submits
    /// `hidden`.
    pub fn confirmation_form(
        &self,
        action: impl AsRef<str>,
        hidden: &[(&str, &str)],
        confirm_text: impl Phrase,
        cancel_path: impl AsRef<str>,
        cancel_text: impl Phrase,
    ) -> Html {
        let content = html! {
            @for (name, value) in hidden { (hidden_field(name, value)) }
            (submit_or(confirm_text, cancel_path, cancel_text))
        };
        self.form(action, content)
    }
}
