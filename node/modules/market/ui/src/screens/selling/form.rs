//! The form in which a company writes an offer, for everybody or for one quote request.
//!
//! A control is named after its member of the offer's file, so that a refusal of the route finds
//! its place.

use allod_api::{ErrorId, SellingJson};
use allod_client::ClientError;
use allod_finance::offer::facts::for_category;
use allod_messages::{
    answers,
    customers::{labels, purpose_name},
};
use allod_page::{
    computer::filled_form::{FilledForm, Input, Mistake, duration_text},
    framework::{
        Choice, FormData, PageContext, PageError,
        ask_form::{self, PURPOSES},
        parts::*,
    },
};
use allod_protocol::model::{
    relay::{Category, ComputedAnswer},
    value::Type,
};
use jiff::tz::TimeZone;
use maud::{Html, Output, ToHtml, html};

use super::draft::{Rest, bound_name, bounded};
use crate::screens::offer_file::OfferFile;

/// How long the company may keep what it asks for.
const KEEPS: [&str; 3] = ["30d", "1y", "3y"];

/// Words the route's refusal with the control's own sentence, or else with that of the fault.
pub fn mistake_of_refusal(
    context: &PageContext,
    error: &ClientError,
) -> Result<Mistake, PageError> {
    match error {
        ClientError::Rejected(error) if error.id == ErrorId::BadOffer => {
            let member = error.fact("member").split('[').next().unwrap_or_default();
            let control = member.replace('.', "-");
            let id = mistake_id(&control).or_else(|| mistake_id(error.fact("fault")));
            Ok(Mistake::at(&control, id.unwrap_or("offers-wrong-other")))
        }
        error => Mistake::refused(context, error),
    }
}

fn mistake_id(control_or_fault: &str) -> Option<&'static str> {
    Some(match control_or_fault {
        "name" => "offers-wrong-name",
        "areas" => "offers-wrong-areas",
        "price" => "quote-requests-page-price-wrong",
        "price-currency" => "quote-requests-page-currency-wrong",
        "price-zone" => "quote-requests-page-zone-wrong",
        "hours" => "quote-requests-page-hours-wrong",
        "valid" => "offers-wrong-valid",
        "requires" => "offers-wrong-requires",
        "missing" => "offers-wrong-missing",
        "number" => "offers-wrong-number",
        "integer" => "offers-wrong-integer",
        _ => return None,
    })
}

/// The message with the unit of an answer's bounds.
pub const fn unit_id(answer: ComputedAnswer) -> Option<&'static str> {
    match answer {
        ComputedAnswer::AgeBand => Some("offers-unit-age-band"),
        ComputedAnswer::SpendMonthly | ComputedAnswer::IncomeMonthly => Some("offers-unit-monthly"),
        ComputedAnswer::EnergyYearly => Some("offers-unit-energy-yearly"),
        ComputedAnswer::NightShare => Some("offers-unit-energy-night-share"),
        _ => None,
    }
}

/// The fields of an offer.
pub struct OfferForm<'f> {
    pub category: Category,
    pub filled: FilledForm<'f>,
    pub rest: &'f Rest,
    /// Whether it answers one quote request, and so names no areas.
    pub is_quote: bool,
}

impl ToHtml for OfferForm<'_> {
    fn append_html_to(&self, output: &mut Output) {
        let form = &self.filled;
        let options = Card::untitled()
            .part(self.render_fold(
                "offers-form-facts",
                |name| name.starts_with("facts"),
                self.render_facts(),
            ))
            .part(self.render_fold("offers-form-requires", is_criterion, self.render_criteria()));

        output.push(html! {
            @if !self.rest.is_empty() { (Notice::new(Icon::Upload, "offers-form-rest")) }
            div.fields {
                (form.field(Input::Name, "name", "offers-column-name"))
                @if !self.is_quote { (form.text("areas", with_hint("offers-form-areas", "offers-form-areas-how"))) }
                (form.field(Input::Date, "valid", "column-expires"))
            }
            (self.render_price())
            (self.render_asked_details())
            (options)
        });
    }
}

impl OfferForm<'_> {
    fn render_price(&self) -> Html {
        let form = &self.filled;
        let has_energy_prices = self.category == Category::Energy && self.rest.energy.is_none();
        let off_peak = html! {
            div.fields {
                (form.number("price-rates", "offers-form-price-rates"))
                (form.text("hours", with_hint("quote-requests-page-hours", "quote-requests-page-hours-hint")))
                (form.text("price-zone", "quote-requests-page-zone"))
            }
        };
        let off_peak_controls = ["price-rates", "hours", "price-zone"];
        let is_off_peak_open = form.typed.has("price-rates")
            || form.typed.has("hours")
            || form
                .wrong_control
                .as_deref()
                .is_some_and(|name| off_peak_controls.contains(&name));

        html! {
            fieldset {
                (legend("offers-form-price"))
                div.fields {
                    (form.number("price-monthly", "quote-requests-page-monthly"))
                    @if has_energy_prices {
                        (form.number("price-kwh", with_hint("offers-form-price-kwh", "offers-form-kwh-how")))
                    }
                    div.pair {
                        (form.text("price-currency", "label-currency"))
                        (form.number("price-once", "offers-form-price-once"))
                    }
                }
                @if has_energy_prices { (fold_open_if("quote-requests-page-hours", is_off_peak_open, off_peak)) }
            }
        }
    }

    fn render_asked_details(&self) -> Html {
        let is_ticked = |name: &str| self.filled.typed.values("asks").contains(&name);
        let checkbox = |(name, selectors): &(String, Vec<String>)| {
            let label = labels(&locale(), selectors).concat().to_html();
            Choice::checkbox("asks", &format!("asks-{name}"), name)
                .checked(is_ticked(name))
                .label(label)
        };
        let (answers, details): (Vec<_>, Vec<_>) = ask_form::askable_details()
            .into_iter()
            .partition(|(_, selectors)| selectors[0].starts_with("answer/"));
        let has_answer = answers.iter().any(|(name, _)| is_ticked(name));

        html! {
            fieldset {
                (legend(with_hint("offers-you-get", "offers-form-asks-how")))
                div.card {
                    @for detail in &details { (checkbox(detail)) }
                    (fold_open_if("answers-asking", has_answer, html! {
                        div { @for answer in &answers { (checkbox(answer)) } }
                    }))
                }
            }
            div.fields {
                (self.render_usual_or_own("purpose", "column-purpose", &PURPOSES, |code| {
                    purpose_name(&locale(), code)
                }))
                (self.render_usual_or_own("keeps", "offers-form-keeps", &KEEPS, duration_text))
            }
        }
    }

    /// A list of the usual values, followed by the offer's own if that is another.
    fn render_usual_or_own(
        &self,
        name: &str,
        label: impl Phrase,
        usual: &[&str],
        text: fn(&str) -> String,
    ) -> Html {
        let own = self
            .filled
            .typed
            .non_empty(name)
            .filter(|own| !usual.contains(own));
        let values = usual.iter().copied().chain(own);
        self.filled
            .select(name, label, values.map(|value| (value, text(value))))
    }

    fn render_facts(&self) -> Html {
        let answers = [
            ("", "offers-not-stated"),
            ("true", "page-yes"),
            ("false", "page-no"),
        ];
        let answers = answers.map(|(value, id)| (value, say_text(id)));
        html! {
            div.fields {
                @for kind in for_category(self.category) {
                    @let name = format!("facts-{}", kind.name);
                    @let label = kind.label(lang()).to_html();
                    @match kind.of {
                        Type::Boolean => (self.filled.select(&name, label, answers.clone())),
                        Type::Text => (self.filled.text(&name, label)),
                        _ => (self.filled.number(&name, label)),
                    }
                }
            }
        }
    }

    fn render_criteria(&self) -> Html {
        let form = &self.filled;
        html! {
            (footnote("offers-form-requires-how"))
            (Choice::checkbox("adult", "adult", "yes").checked(form.typed.has("adult")).label("offers-form-adult"))
            @for answer in bounded(self.category) {
                @let unit = unit_id(*answer).map(say).unwrap_or_default();
                fieldset {
                    (legend(with_hint(answers::label(lang(), *answer).to_html(), unit)))
                    div.inline {
                        (form.number(&bound_name(*answer, "min"), "offers-form-min"))
                        (form.number(&bound_name(*answer, "max"), "offers-form-max"))
                    }
                }
            }
        }
    }

    /// A part that most offers do without. It is open if one of its controls holds something, or is
    /// wrong.
    fn render_fold(&self, title: &'static str, is_its: fn(&str) -> bool, fields: Html) -> Html {
        let has_value = self
            .filled
            .typed
            .filled_fields("")
            .iter()
            .any(|(name, _)| is_its(name));
        let has_mistake = self.filled.wrong_control.as_deref().is_some_and(is_its);
        fold_open_if(title, has_value || has_mistake, fields)
    }
}

fn is_criterion(control: &str) -> bool {
    matches!(control, "adult" | "requires")
        || control.ends_with("-min")
        || control.ends_with("-max")
}

/// The values of a new form. The currency and the areas are those of the newest standing offer.
pub fn initial_values(selling: &SellingJson, name: &str) -> FormData {
    let last = selling.standing.last().map(OfferFile::of);
    let zone = TimeZone::system();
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
