//! The form in which a company writes an offer, for everybody or for one wish.
//!
//! A control is named after its member of the offer's file, so that a refusal of the route finds
//! its place.

use allod_api::SellingJson;
use allod_client::ClientError;
use allod_formats::{offer::facts, time_text};
use allod_messages::{
    answers,
    customers::{labels, purpose_name},
};
use allod_protocol::model::{limits::NAME_MAX_BYTES, market::Category, value::Type};
use maud::{Markup, Render, html};

use super::draft::{Rest, bound_name, bounded};
use crate::{
    computer::{
        offer_file::OfferFile,
        offer_form::{Mistake, select},
    },
    framework::{
        Choice, FormData, PageContext, PageError,
        ask_form::{self, PURPOSES},
        parts::*,
    },
};

/// How long the company may keep what it asks for.
const KEEPS: [&str; 3] = ["30d", "1y", "3y"];

/// Words a mistake with the control's own sentence, or else with that of the fault.
pub fn mistake(control: &str, fault: &str) -> Mistake {
    let ids = [control, fault].map(|end| format!("offers-wrong-{end}"));
    Mistake::at(
        control,
        say(ids
            .iter()
            .find(|id| locale().has(id))
            .map_or("offers-wrong-other", String::as_str)),
    )
}

/// Words the route's refusal.
pub fn refused(context: &PageContext, error: &ClientError) -> Result<Mistake, PageError> {
    match error {
        ClientError::Rejected(error) if error.id == "node-bad-offer" => {
            let member = error.fact("member").split('[').next().unwrap_or_default();
            Ok(mistake(&member.replace('.', "-"), error.fact("fault")))
        }
        error => Mistake::refused(context, error),
    }
}

/// One showing of the form.
pub struct Form<'f> {
    pub category: Category,
    pub sent: &'f FormData,
    pub rest: &'f Rest,
    pub wrong: Option<&'f Mistake>,
    /// Whether it answers one wish, and so names no areas.
    pub is_quote: bool,
}

impl Form<'_> {
    /// Says what is wrong. It stands above the form.
    pub fn alert(&self) -> Markup {
        html! { @if let Some(wrong) = self.wrong { div.note.bad #wrong role="alert" { p { b { (wrong.said) } } } } }
    }

    pub fn controls(&self) -> Markup {
        html! {
            @if !self.rest.is_empty() { p.note { (say("offers-form-rest")) } }
            div.part {
                (self.line("name", "text"))
                @if !self.is_quote { (self.line("areas", "text")) }
            }
            (self.price())
            (self.asks())
            div.tight {
                (self.drawer("offers-form-facts", |name| name.starts_with("facts"), self.facts()))
                (self.drawer("offers-form-requires", is_criterion, self.requires()))
            }
            (self.line("valid", "date"))
            (muted_paragraph("offers-form-terms"))
        }
    }

    fn price(&self) -> Markup {
        html! {
            fieldset.part {
                (legend("offers-form-price"))
                (muted_paragraph("offers-form-price-how"))
                div.filters {
                    (self.line("price-once", "decimal")) (self.line("price-monthly", "decimal"))
                    (self.line("price-currency", "text"))
                }
                @if self.category == Category::Energy && self.rest.energy.is_none() {
                    div.filters { (self.line("price-kwh", "decimal")) (self.line("price-rates", "decimal")) }
                    p.hint { (say("offers-form-kwh-how")) }
                    div.filters { (self.line("hours", "text")) (self.line("price-zone", "text")) }
                }
            }
        }
    }

    fn asks(&self) -> Markup {
        let is_ticked = |name: &str| self.sent.values("asks").contains(&name);
        let tick = |(name, selectors): &(String, Vec<String>)| {
            let label = labels(&locale(), selectors).concat().render();
            Choice::checkbox("asks", &format!("asks-{name}"), name)
                .checked(is_ticked(name))
                .label(label)
        };
        let (answers, things): (Vec<_>, Vec<_>) = ask_form::askable_details()
            .into_iter()
            .partition(|(_, selectors)| selectors[0].starts_with("answer/"));

        html! {
            fieldset.part {
                (legend("offers-form-asks"))
                (muted_paragraph("offers-form-asks-how"))
                div.choices { @for thing in &things { (tick(thing)) } }
                details open[answers.iter().any(|(name, _)| is_ticked(name))] {
                    summary { span { (say("answers-asking")) } }
                    div.choices { @for answer in &answers { (tick(answer)) } }
                }
                div.filters {
                    (self.usual_or_own("purpose", "page-asking-purpose", &PURPOSES, |one| purpose_name(&locale(), one)))
                    (self.usual_or_own("keeps", "page-asking-days", &KEEPS, span))
                }
            }
        }
    }

    /// A list of the usual values, followed by the offer's own if that is another.
    fn usual_or_own(
        &self,
        name: &str,
        label: impl Phrase,
        usual: &[&str],
        text: fn(&str) -> String,
    ) -> Markup {
        let all = usual
            .iter()
            .copied()
            .chain(self.sent.non_empty(name).filter(|own| !usual.contains(own)));
        select(
            self.sent,
            name,
            label.markup(),
            &Vec::from_iter(all.map(|value| (value, text(value)))),
            false,
        )
    }

    fn facts(&self) -> Markup {
        let answers = [
            ("", "offers-not-stated"),
            ("true", "page-yes"),
            ("false", "page-no"),
        ];
        let answers = answers.map(|(value, id)| (value, say_text(id)));
        html! {
            (muted_paragraph("offers-form-facts-how"))
            @for fact in facts::for_category(self.category) {
                @let name = format!("facts-{}", fact.name);
                @let label = fact.label(lang()).render();
                @match fact.of {
                    Type::Boolean => (select(self.sent, &name, label, &answers, false)),
                    Type::Text => (self.input(&name, "text", label)),
                    _ => (self.input(&name, "decimal", label)),
                }
            }
        }
    }

    fn requires(&self) -> Markup {
        html! {
            (muted_paragraph("offers-form-requires-how"))
            (Choice::checkbox("adult", "adult", "yes").checked(self.sent.has("adult"))
                .label("offers-form-adult"))
            @for answer in bounded(self.category) {
                fieldset.tight {
                    legend.label {
                        (answers::label(lang(), *answer)) " "
                        span.hint { (say(format!("offers-unit-{}", answers::id_suffix(*answer)))) }
                    }
                    div.filters {
                        (self.input(&bound_name(*answer, "min"), "decimal", "offers-form-min"))
                        (self.input(&bound_name(*answer, "max"), "decimal", "offers-form-max"))
                    }
                }
            }
        }
    }

    /// A part that most offers do without. It is open if one of its controls holds something, or is
    /// wrong.
    fn drawer(&self, title: &str, is_its: fn(&str) -> bool, content: Markup) -> Markup {
        let is_open = self
            .sent
            .filled_fields("")
            .iter()
            .any(|(name, _)| is_its(name))
            || self.wrong.is_some_and(|wrong| is_its(&wrong.control));
        html! { details open[is_open] { summary { span { (say(title)) } } div.opened { (content) } } }
    }

    /// A control whose label and hint are named after it.
    fn line(&self, name: &str, kind: &str) -> Markup {
        self.input(
            name,
            kind,
            label_with_hint(&format!("offers-form-{name}"), "how"),
        )
    }

    /// `kind` is `text`, `date` or `decimal`.
    fn input(&self, name: &str, kind: &str, label: impl Phrase) -> Markup {
        let is_wrong = self.wrong.is_some_and(|wrong| wrong.control == name);
        html! {
            div.field {
                label for=(name) { (label.markup()) }
                input type=(if kind == "date" { kind } else { "text" }) id=(name) name=(name) autocomplete="off"
                    inputmode=[(kind == "decimal").then_some(kind)] value=(self.sent.value(name))
                    maxlength=[(name == "name").then_some(NAME_MAX_BYTES)] autofocus[is_wrong]
                    aria-invalid=[is_wrong.then_some("true")] aria-describedby=[is_wrong.then_some("wrong")];
            }
        }
    }
}

fn is_criterion(control: &str) -> bool {
    matches!(control, "adult" | "requires")
        || control.ends_with("-min")
        || control.ends_with("-max")
}

/// A duration of a file, such as `30d`, in words.
pub fn span(typed: &str) -> String {
    let Some(span) = time_text::parse_duration(typed) else {
        return typed.to_owned();
    };

    let units = [(365 * 86_400, "offers-years"), (86_400, "offers-days")];
    match units
        .into_iter()
        .find(|(seconds, _)| span.as_secs().is_multiple_of(*seconds))
    {
        Some((seconds, id)) => say_text(msg!(id, count = span.as_secs() / seconds)),
        None => time_text::format_duration(span, lang()),
    }
}

/// A new form. The currency and the areas are those of the newest standing offer.
pub fn empty(selling: &SellingJson, name: &str) -> FormData {
    let last = selling.standing.last().map(OfferFile::of);
    let zone = jiff::tz::TimeZone::system();
    let last_day = locale().day_ahead(30).to_string();
    FormData::from_pairs(&[
        ("name", name),
        (
            "areas",
            &last.as_ref().map(OfferFile::areas_text).unwrap_or_default(),
        ),
        (
            "price-currency",
            last.as_ref().map_or("EUR", |last| &last.price.currency),
        ),
        ("price-zone", zone.iana_name().unwrap_or_default()),
        ("purpose", "RequestedServiceProvision"),
        ("keeps", KEEPS[0]),
        ("valid", &last_day),
    ])
}
