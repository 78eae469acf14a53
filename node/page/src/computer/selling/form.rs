//! The form in which a company writes an offer, for everybody or for one wish.
//!
//! A control is named after its member of the offer's file, so that a refusal of the route finds its place.

use allod_client::ClientError;
use allod_formats::{offer::facts, time_text};
use allod_messages::{
    answers,
    customers::{labels, purpose_name},
};
use allod_protocol::model::{limits::NAME_MAX_BYTES, market::Category, value::Type};
use maud::{Markup, html};

use super::draft::{Rest, bound_name, bounded};
use crate::framework::{Choice, FormData, Locale, PageContext, PageError, ask_form, bdi};

/// How long the company may keep what it asks for.
const KEEPS: [&str; 3] = ["30d", "1y", "3y"];

/// What is wrong with a form.
pub struct Wrong {
    /// The control that it is about, or else empty.
    control: String,
    said: Markup,
}

impl Wrong {
    pub fn at(locale: &Locale, control: &str, id: &str) -> Self {
        Self { control: control.to_owned(), said: locale.say(id) }
    }

    /// Takes the control's own sentence, or else that of the fault.
    pub fn of(locale: &Locale, control: &str, fault: &str) -> Self {
        let ids = [control, fault].map(|end| format!("offers-wrong-{end}"));
        Self::at(locale, control, ids.iter().find(|id| locale.has(id)).map_or("offers-wrong-other", String::as_str))
    }

    /// Words the route's refusal.
    pub fn refused(context: &PageContext, error: &ClientError) -> Result<Self, PageError> {
        match error {
            ClientError::Answered(error) if error.id == "node-bad-offer" => {
                let member = error.fact("member").split('[').next().unwrap_or_default();
                Ok(Self::of(&context.locale, &member.replace('.', "-"), error.fact("fault")))
            }
            error => Ok(Self { control: String::new(), said: bdi(&context.refusal(error)?) }),
        }
    }
}

/// One showing of the form.
pub struct Form<'f> {
    pub locale: &'f Locale,
    pub category: Category,
    pub sent: &'f FormData,
    pub rest: &'f Rest,
    pub wrong: Option<&'f Wrong>,
    /// Whether it answers one wish, and so names no areas.
    pub is_quote: bool,
}

impl Form<'_> {
    /// Says what is wrong. It stands above the form.
    pub fn alert(&self) -> Markup {
        html! { @if let Some(wrong) = self.wrong { div.note.bad #wrong role="alert" { p { b { (wrong.said) } } } } }
    }

    pub fn controls(&self) -> Markup {
        let locale = self.locale;
        html! {
            @if !self.rest.is_empty() { p.note { (locale.say("offers-form-rest")) } }
            div.part {
                (self.line("name", "text"))
                @if !self.is_quote { (self.line("areas", "text")) }
            }
            (self.price())
            (self.asks())
            div.tight {
                (self.drawer("offers-form-facts", "facts", self.facts()))
                (self.drawer("offers-form-requires", "requires", self.requires()))
            }
            (self.line("valid", "date"))
            p.soft { (locale.say("offers-form-terms")) }
        }
    }

    fn price(&self) -> Markup {
        let locale = self.locale;
        html! {
            fieldset.part {
                legend { (locale.say("offers-form-price")) }
                p.soft { (locale.say("offers-form-price-how")) }
                div.filters {
                    (self.line("price-once", "decimal")) (self.line("price-monthly", "decimal"))
                    (self.line("price-currency", "text"))
                }
                @if self.category == Category::Energy && self.rest.energy.is_none() {
                    div.filters { (self.line("price-kwh", "decimal")) (self.line("price-rates", "decimal")) }
                    p.hint { (locale.say("offers-form-kwh-how")) }
                    div.filters { (self.line("hours", "text")) (self.line("price-zone", "text")) }
                }
            }
        }
    }

    fn asks(&self) -> Markup {
        let (locale, sent) = (self.locale, self.sent);
        let tick = |(name, selectors): &(String, Vec<String>)| {
            let is_ticked = sent.all("asks").contains(&name.as_str());
            let label = html! { (labels(locale, selectors).concat()) };
            Choice::new("checkbox", "asks", &format!("asks-{name}"), name).checked(is_ticked).label(label)
        };
        let (answers, things): (Vec<_>, Vec<_>) =
            ask_form::offered().into_iter().partition(|(_, selectors)| selectors[0].starts_with("answer/"));
        let purposes = ask_form::PURPOSES.into_iter();
        let purposes = purposes.chain(sent.some("purpose").filter(|own| !ask_form::PURPOSES.contains(own)));
        html! {
            fieldset.part {
                legend { (locale.say("offers-form-asks")) }
                p.soft { (locale.say("offers-form-asks-how")) }
                div.choices { @for thing in &things { (tick(thing)) } }
                details open[answers.iter().any(|(name, _)| sent.all("asks").contains(&name.as_str()))] {
                    summary { span { (locale.say("answers-asking")) } }
                    div.choices { @for answer in &answers { (tick(answer)) } }
                }
                div.filters {
                    (self.select("purpose", locale.say("page-asking-purpose"),
                        purposes.map(|purpose| (purpose, purpose_name(locale, purpose)))))
                    (self.select("keeps", locale.say("page-asking-days"), self.spans()))
                }
            }
        }
    }

    fn spans(&self) -> impl Iterator<Item = (&str, String)> {
        let all = KEEPS.into_iter().chain(self.sent.some("keeps").filter(|own| !KEEPS.contains(own)));
        all.map(|typed| (typed, span(self.locale, typed)))
    }

    fn facts(&self) -> Markup {
        let locale = self.locale;
        let answers = [("", "offers-not-stated"), ("true", "page-yes"), ("false", "page-no")];
        html! {
            p.soft { (locale.say("offers-form-facts-how")) }
            @for fact in facts::of(self.category) {
                @let (name, label) = (format!("facts-{}", fact.name), html! { (fact.label(locale.lang())) });
                @match fact.of {
                    Type::Boolean => {
                        (self.select(&name, label, answers.into_iter().map(|(value, id)| (value, locale.text(id)))))
                    }
                    Type::Text => (self.input(&name, "text", label)),
                    _ => (self.input(&name, "decimal", label)),
                }
            }
        }
    }

    fn requires(&self) -> Markup {
        let locale = self.locale;
        html! {
            p.soft { (locale.say("offers-form-requires-how")) }
            (Choice::new("checkbox", "adult", "adult", "yes").checked(self.sent.some("adult").is_some())
                .label(locale.say("offers-form-adult")))
            @for answer in bounded(self.category) {
                fieldset.tight {
                    legend.label {
                        (answers::label(locale.lang(), *answer)) " "
                        span.hint { (locale.say(format!("offers-unit-{}", answers::key(*answer)))) }
                    }
                    div.filters {
                        (self.input(&bound_name(*answer, "min"), "decimal", locale.say("offers-form-min")))
                        (self.input(&bound_name(*answer, "max"), "decimal", locale.say("offers-form-max")))
                    }
                }
            }
        }
    }

    /// A part that most offers do without. It is open if it holds something, or is wrong.
    fn drawer(&self, title: &str, part: &str, content: Markup) -> Markup {
        let is_its = |name: &str| match part {
            "facts" => name.starts_with("facts"),
            _ => matches!(name, "adult" | "requires") || name.ends_with("-min") || name.ends_with("-max"),
        };
        let is_open = self.sent.filled("").iter().any(|(name, _)| is_its(name))
            || self.wrong.is_some_and(|wrong| is_its(&wrong.control));
        html! { details open[is_open] { summary { span { (self.locale.say(title)) } } div.opened { (content) } } }
    }

    /// A control whose label and hint are named after it.
    fn line(&self, name: &str, kind: &str) -> Markup {
        let (label, hint) = (format!("offers-form-{name}"), format!("offers-form-{name}-how"));
        let hint = self.locale.has(&hint).then(|| self.locale.say(&hint));
        self.input(
            name,
            kind,
            html! { (self.locale.say(&label)) @if let Some(hint) = hint { " " span.hint { (hint) } } },
        )
    }

    /// `kind` is `text`, `date` or `decimal`.
    fn input(&self, name: &str, kind: &str, label: Markup) -> Markup {
        let is_wrong = self.wrong.is_some_and(|wrong| wrong.control == name);
        html! {
            div.field {
                label for=(name) { (label) }
                input type=(if kind == "date" { kind } else { "text" }) id=(name) name=(name) autocomplete="off"
                    inputmode=[(kind == "decimal").then_some(kind)] value=(self.sent.one(name))
                    maxlength=[(name == "name").then_some(NAME_MAX_BYTES)] autofocus[is_wrong]
                    aria-invalid=[is_wrong.then_some("true")] aria-describedby=[is_wrong.then_some("wrong")];
            }
        }
    }

    fn select<'v>(&self, name: &str, label: Markup, options: impl Iterator<Item = (&'v str, String)>) -> Markup {
        html! {
            div.field {
                label for=(name) { (label) }
                select id=(name) name=(name) {
                    @for (value, text) in options {
                        option value=(value) selected[self.sent.one(name) == value] { (text) }
                    }
                }
            }
        }
    }
}

/// A duration of a file, such as `30d`, in words.
pub fn span(locale: &Locale, typed: &str) -> String {
    let Some(span) = time_text::parse_duration(typed) else { return typed.to_owned() };
    let units = [(365 * 86_400, "offers-years"), (86_400, "offers-days")];
    match units.into_iter().find(|(seconds, _)| span.as_secs().is_multiple_of(*seconds)) {
        Some((seconds, id)) => locale.text(msg!(id, count = span.as_secs() / seconds)),
        None => time_text::show_duration(span, locale.lang()),
    }
}

/// A new form. The currency and the areas are those that the company used last.
pub fn empty(locale: &Locale, name: &str, currency: &str, areas: &str) -> FormData {
    let (zone, last_day) = (jiff::tz::TimeZone::system(), locale.day_ahead(30).to_string());
    FormData::of(&[
        ("name", name),
        ("areas", areas),
        ("price-currency", currency),
        ("price-zone", zone.iana_name().unwrap_or_default()),
        ("purpose", "RequestedServiceProvision"),
        ("keeps", KEEPS[0]),
        ("valid", &last_day),
    ])
}
