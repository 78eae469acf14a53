//! The form in which a company says what it asks its customers for: which details, for what
//! purpose, why, and for how long.
//!
//! A screen puts [`questions`] into its own `form`, and passes what was submitted to
//! [`AskDraft::from_form`].

use allod_messages::{
    answers,
    fields::{ME, field_label, groups_of_selectors},
    purpose_id,
};
use allod_protocol::model::{
    limits::TEXT_MAX_BYTES,
    path::{ID_FIELD, ONLY_FOR},
    postal::LINE_NAMES,
    relay::ComputedAnswer,
    time::Timestamp,
};
use allod_text::names::derive_field_name;
use maud::{Html, html};
use strum::IntoEnumIterator;

use super::{
    form::{Choice, Select, labelled_control},
    form_data::FormData,
    parts::*,
};

/// The standard details that can be asked for, each with its name in the form and its fields in the
/// person's own contact record.
const STANDARD_DETAILS: [(&str, &[&str]); 6] = [
    ("name", &["name"]),
    ("address", &LINE_NAMES),
    ("email", &["email"]),
    ("phone", &["phone"]),
    ("birthday", &["birthday"]),
    ("organisation", &["organisation"]),
];

/// Everything that can be asked for, each with its name in the form and its selectors. Computed
/// answers come last.
pub fn askable_details() -> Vec<(String, Vec<String>)> {
    let mut details = Vec::new();
    for (name, fields) in STANDARD_DETAILS {
        let selectors = fields.iter().map(|field| format!("{ME}/{field}")).collect();
        details.push((name.to_owned(), selectors));
    }
    for answer in ComputedAnswer::iter() {
        details.push((answers::id_suffix(answer), vec![answer.as_str().to_owned()]));
    }
    details
}

/// The inputs in which a company names custom details, each with the checkbox that makes it
/// required.
const CUSTOM_INPUTS: [(&str, &str); 2] = [("own1", "own1_is"), ("own2", "own2_is")];
/// The custom details that the form suggests. Each customer reads these in their own language.
pub const SUGGESTED_CUSTOM_FIELDS: [&str; 3] = ["door_code", "floor", "delivery_instructions"];

/// Derives the selector of a custom detail from the label that the company typed.
///
/// # Errors
/// The id of the message that says that the label can't name a field.
fn custom_selector(label: &str) -> Result<String, &'static str> {
    let name = derive_field_name(label);
    if name == ID_FIELD || !label.contains(|letter: char| letter.is_ascii_alphabetic()) {
        return Err("page-asking-own-unnamed");
    }

    // A suggestion that was typed in any language keeps its standard name.
    let suggested = SUGGESTED_CUSTOM_FIELDS
        .into_iter()
        .find(|field| derive_field_name(&field_label(&locale(), ONLY_FOR, field)) == name);
    Ok(format!("{ONLY_FOR}/*/{}", suggested.unwrap_or(&name)))
}

/// The purposes that are offered, the usual ones first.
pub const PURPOSES: [&str; 11] = [
    "DeliveryOfGoods",
    "CustomerOrderManagement",
    "RequestedServiceProvision",
    "PaymentManagement",
    "CustomerCare",
    "CustomerClaimsManagement",
    "PersonalisedBenefits",
    "ProvideProductRecommendations",
    "DirectMarketing",
    "AgeVerification",
    "LegalCompliance",
];

/// How long a grant may last, in days, with the id of each choice's label. 0 means until it is
/// revoked.
const DURATIONS: [(u32, &str); 4] = [
    (30, "page-asking-days-30"),
    (365, "page-asking-days-365"),
    (1_095, "page-asking-days-1095"),
    (0, "page-asking-days-0"),
];
const DEFAULT_DAYS: &str = "365";
/// The choices for each detail: the value in the form, and the id of its label.
const DETAIL_CHOICES: [(&str, &str); 3] = [
    ("no", "label-no"),
    ("needed", "page-asking-is-needed"),
    ("optional", "page-asking-is-optional"),
];
/// The longest reason, in UTF-16 units as a browser counts them. Each takes at most three bytes.
const REASON_MAX: usize = TEXT_MAX_BYTES / 4;

/// An ask as a company has filled it in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AskDraft {
    /// What is needed, such as `contact/me/city`.
    pub selectors: Vec<String>,
    /// What the person may leave out.
    pub optional: Vec<String>,
    /// A term such as `DeliveryOfGoods`.
    pub purpose: String,
    pub reason: Option<String>,
    /// How long the grant lasts. `None` means until it is revoked.
    pub days: Option<u32>,
}

impl AskDraft {
    /// Reads the form that [`questions`] rendered.
    ///
    /// # Errors
    /// The id of the sentence that says what is missing.
    pub fn from_form(form: &FormData) -> Result<Self, &'static str> {
        let mut required = Vec::new();
        let mut optional = Vec::new();
        for (name, selectors) in askable_details() {
            match form.value(&name) {
                "needed" => required.extend(selectors),
                "optional" => optional.extend(selectors),
                _ => {}
            }
        }

        for (input, checkbox) in CUSTOM_INPUTS {
            let Some(label) = form.non_empty(input) else {
                continue;
            };
            let selector = custom_selector(label)?;
            if required.contains(&selector) || optional.contains(&selector) {
                continue;
            }

            if form.value(checkbox) == "needed" {
                required.push(selector);
            } else {
                optional.push(selector);
            }
        }

        if required.is_empty() && optional.is_empty() {
            return Err("page-asking-no-thing");
        }

        let purpose = form.non_empty("purpose").ok_or("page-asking-no-purpose")?;
        let (days, _) = DURATIONS
            .into_iter()
            .find(|(days, _)| days.to_string() == form.value("days"))
            .ok_or("page-asking-no-days")?;

        Ok(Self {
            selectors: required,
            optional,
            purpose: purpose.to_owned(),
            reason: form.non_empty("reason").map(str::to_owned),
            days: (days > 0).then_some(days),
        })
    }

    /// The end of a grant that is asked for today, or `None` if it has no end.
    #[must_use]
    pub fn until(&self) -> Option<Timestamp> {
        let last_day = locale().day_ahead(self.days?.into());
        locale().end_of_day(&last_day.to_string())
    }
}

/// Renders the form's questions, filled in from `form`. If that is empty, nothing is asked for.
#[must_use]
pub fn questions(form: &FormData) -> Html {
    render_questions(form, render_computed_answers(form))
}

/// Like [`questions`], without the computed answers, which a phone has no records for.
#[must_use]
pub fn questions_for_phones(form: &FormData) -> Html {
    render_questions(form, Html::default())
}

/// The hidden answers of a form that asks for the whole address, for as long as is usual.
#[must_use]
pub fn hidden_address_ask(purpose: &str) -> Html {
    html! {
        (hidden_field("address", "needed"))
        (hidden_field("purpose", purpose))
        (hidden_field("days", DEFAULT_DAYS))
    }
}

fn render_questions(form: &FormData, computed: Html) -> Html {
    let duration = Select::new("days", "page-asking-days")
        .options(DURATIONS)
        .selected(form.value_or("days", DEFAULT_DAYS));

    html! {
        (render_details(form, computed))
        (render_purpose(form))
        (duration)
    }
}

fn render_computed_answers(form: &FormData) -> Html {
    let computed = &askable_details()[STANDARD_DETAILS.len()..];
    let asks_for_computed = computed
        .iter()
        .any(|(name, _)| matches!(form.value(name), "needed" | "optional"));
    let content = html! {
        (footnote("page-asking-answers-how"))
        (render_detail_rows(form, computed))
    };
    fold_open_if("page-asking-answers", asks_for_computed, content)
}

/// Renders the choice of standard and custom details, with `computed` between them.
fn render_details(form: &FormData, computed: Html) -> Html {
    let standard = &askable_details()[..STANDARD_DETAILS.len()];
    html! {
        (Card::new("page-ask-details")
            .hint("page-asking-what-how")
            .part(render_detail_rows(form, standard))
            .part(computed)
            .part(render_custom_details(form)))
    }
}

/// Renders the list of purposes, and the field for a reason in the company's own words.
fn render_purpose(form: &FormData) -> Html {
    let purposes = Select::new(
        "purpose",
        with_hint("page-asking-purpose", "page-asking-purpose-how"),
    )
    .option("", "page-asking-purpose-choose")
    .options(PURPOSES.map(|purpose| (purpose, say(purpose_id(purpose)))))
    .selected(form.value("purpose"))
    .required();
    let reason = html! {
        input #reason type="text" name="reason" autocomplete="off" maxlength=(REASON_MAX)
            value=(form.value("reason"));
    };

    html! { (purposes) (labelled_control("reason", &say("page-asking-reason"), reason)) }
}

fn render_custom_details(form: &FormData) -> Html {
    let is_filled_in = CUSTOM_INPUTS.iter().any(|(input, _)| form.has(input));
    html! {
        details.fold #own open[is_filled_in] {
            summary { (say("page-asking-own")) }
            div.part {
                @for (index, (input, checkbox)) in CUSTOM_INPUTS.into_iter().enumerate() {
                    @let label = say(msg!("page-asking-own-name", number = index + 1));
                    div.inline {
                        (labelled_control(input, &label, html! {
                            input id=(input) type="text" name=(input) list="suggested"
                                autocomplete="off" maxlength="40" value=(form.value(input));
                        }))
                        (Choice::checkbox(checkbox, checkbox, "needed")
                            .checked(form.has(checkbox))
                            .label("page-asking-is-needed"))
                    }
                }
                datalist #suggested {
                    @for field in SUGGESTED_CUSTOM_FIELDS {
                        option value=(field_label(&locale(), ONLY_FOR, field)) {}
                    }
                }
            }
        }
    }
}

fn render_detail_rows(form: &FormData, details: &[(String, Vec<String>)]) -> Html {
    rows(
        details
            .iter()
            .map(|(name, selectors)| detail_row(form, name, selectors)),
    )
}

/// The radio buttons that say whether one detail is not asked for, required or optional.
fn detail_row(form: &FormData, name: &str, selectors: &[String]) -> Row {
    let label = html! { @for group in groups_of_selectors(&locale(), selectors) { (group.label) } };
    let label_id = format!("{name}_label");

    Row::new(html! { span id=(label_id) { (label) } }).end(html! {
        div.inline.small role="radiogroup" aria-labelledby=(label_id) {
            @for (value, text) in DETAIL_CHOICES {
                (Choice::radio(name, &format!("{name}_{value}"), value)
                    .checked(form.value_or(name, "no") == value)
                    .label(text))
            }
        }
    })
}

/// Renders the submitted answers as hidden inputs, for a screen that asks for a confirmation.
#[must_use]
pub fn hidden_answers(form: &FormData) -> Html {
    let carry_over = |name: &str| hidden_field(name, form.value(name));
    html! {
        @for (name, _) in askable_details() { (carry_over(&name)) }
        @for name in ["purpose", "reason", "days"] { (carry_over(name)) }
        @for (input, checkbox) in CUSTOM_INPUTS { (carry_over(input)) (carry_over(checkbox)) }
    }
}
