//! The form in which a company says what it asks its customers for: which things, what for, why,
//! and for how long.
//!
//! A screen puts [`fields`] into its own `form`, and gives what comes back to [`Wish::read`].

use allod_protocol::model::time::Timestamp;

use allod_formats::import::derive_field_name;
use allod_messages::{
    answers,
    fields::{ME, field_label, groups_of_selectors},
};
use allod_protocol::model::{
    limits::TEXT_MAX_BYTES,
    market::ComputedAnswer,
    path::{ID_FIELD, ONLY_FOR},
};
use maud::{Markup, html};
use strum::IntoEnumIterator;

use super::{
    form::{Choice, Select},
    form_data::FormData,
    parts::*,
};

/// The things that are offered, each with its name in the form and its fields of the person's own
/// details.
const THINGS: [(&str, &[&str]); 6] = [
    ("name", &["name"]),
    ("address", &["street", "postcode", "city"]),
    ("email", &["email"]),
    ("phone", &["phone"]),
    ("birthday", &["birthday"]),
    ("organisation", &["organisation"]),
];

/// Everything that can be asked for, each with its name in the form and its selectors. Computed
/// answers come last.
pub fn offered() -> Vec<(String, Vec<String>)> {
    let selectors = |fields: &[&str]| fields.iter().map(|field| format!("{ME}/{field}")).collect();
    let things = THINGS
        .into_iter()
        .map(|(name, fields)| (name.to_owned(), selectors(fields)));
    things
        .chain(
            ComputedAnswer::iter()
                .map(|one| (answers::id_suffix(one), vec![one.as_str().to_owned()])),
        )
        .collect()
}

/// The inputs in which a company names details of its own, each with the input that says whether it
/// is required.
const OWN: [(&str, &str); 2] = [("own1", "own1_is"), ("own2", "own2_is")];
/// Details of a company's own that are suggested. Each customer reads these in their own language.
pub const SUGGESTED: [&str; 3] = ["door_code", "floor", "delivery_instructions"];

/// The selector of a detail that a company names in these words.
fn own_selector(words: &str) -> Result<String, &'static str> {
    let name = derive_field_name(words);
    let suggested = SUGGESTED
        .into_iter()
        .find(|one| derive_field_name(&field_label(&locale(), ONLY_FOR, one)) == name);
    if name == ID_FIELD || !words.contains(|letter: char| letter.is_ascii_alphabetic()) {
        return Err("page-asking-own-unnamed");
    }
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

/// How long a loan may last, in days. 0 means until it is taken back.
const DAYS: [u32; 4] = [30, 365, 1_095, 0];
const USUAL_DAYS: &str = "365";
/// The longest reason, in UTF-16 units as a browser counts them. Each takes at most three bytes.
const REASON_MAX: usize = TEXT_MAX_BYTES / 4;

/// What a company asks for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Wish {
    /// What is needed, such as `contact/me/city`.
    pub selectors: Vec<String>,
    /// What the person may leave out.
    pub optional: Vec<String>,
    /// A term such as `DeliveryOfGoods`.
    pub purpose: String,
    pub reason: Option<String>,
    /// How long the loan lasts. `None` means until it is taken back.
    pub days: Option<u32>,
}

impl Wish {
    /// Reads the form that [`fields`] rendered.
    ///
    /// # Errors
    /// The id of the sentence that says what is missing.
    pub fn read(sent: &FormData) -> Result<Self, &'static str> {
        let chosen = |answer: &str| -> Vec<String> {
            offered()
                .into_iter()
                .filter(|(name, _)| sent.one(name) == answer)
                .flat_map(|thing| thing.1)
                .collect()
        };
        let mut selectors = chosen("needed");
        let mut optional = chosen("optional");

        for (name, need) in OWN.into_iter().filter(|(name, _)| sent.has(name)) {
            let own = own_selector(sent.one(name))?;
            if !selectors.contains(&own) && !optional.contains(&own) {
                if sent.one(need) == "needed" {
                    &mut selectors
                } else {
                    &mut optional
                }
                .push(own);
            }
        }

        if selectors.is_empty() && optional.is_empty() {
            return Err("page-asking-no-thing");
        }

        let purpose = sent
            .some("purpose")
            .ok_or("page-asking-no-purpose")?
            .to_owned();
        let days = DAYS
            .into_iter()
            .find(|days| days.to_string() == sent.one("days"))
            .ok_or("page-asking-no-days")?;
        let reason = sent.some("reason").map(str::to_owned);

        Ok(Self {
            selectors,
            optional,
            purpose,
            reason,
            days: (days > 0).then_some(days),
        })
    }

    /// The end of a loan that is asked for today.
    #[must_use]
    pub fn until(&self) -> Option<Timestamp> {
        locale().end_of_day(&locale().day_ahead(self.days?.into()).to_string())
    }
}

/// Renders the questions, filled in as `sent` says. With an empty `sent` nothing is asked for.
#[must_use]
pub fn fields(sent: &FormData) -> Markup {
    let offered = offered();
    let (things, answers) = offered.split_at(THINGS.len());
    html! {
        fieldset.part {
            (legend("page-asking-what"))
            (aside("page-asking-what-how"))
            div.wanted { @for (name, selectors) in things { (thing(sent, name, selectors)) } }
            details open[answers.iter().any(|(name, _)| matches!(sent.one(name), "needed" | "optional"))] {
                summary { span { (say("answers-asking")) } }
                div.opened {
                    (aside("answers-asking-how"))
                    div.wanted { @for (name, selectors) in answers { (thing(sent, name, selectors)) } }
                }
            }
            (own_things(sent))
        }
        div.part {
            (Select::new("purpose", hinted("page-asking-purpose", "page-asking-purpose-how"))
                .option("", "page-asking-purpose-choose")
                .options(PURPOSES.map(|purpose| (purpose, say(format!("purpose-{purpose}")))))
                .selected(sent.one("purpose"))
                .required())
            div.field {
                label for="reason" { (hinted("page-asking-reason", "page-asking-reason-how")) }
                input #reason type="text" name="reason" autocomplete="off" maxlength=(REASON_MAX)
                    value=(sent.one("reason"));
            }
        }
        (choice_group("page-asking-days", html! {
            @for days in DAYS {
                @let id = format!("days{days}");
                @let value = days.to_string();
                (Choice::radio("days", &id, &value)
                    .checked(sent.one_or("days", USUAL_DAYS) == value)
                    .label(say(format!("page-asking-days-{days}"))))
            }
        }))
    }
}

fn own_things(sent: &FormData) -> Markup {
    html! {
        details #own open[OWN.iter().any(|(name, _)| sent.has(name))] {
            (summary_line("page-asking-own"))
            div.opened {
                (aside("page-asking-own-how"))
                @for (place, (name, need)) in OWN.into_iter().enumerate() {
                    div.field {
                        label for=(name) { (msg!("page-asking-own-name", number = place + 1)) }
                        input id=(name) type="text" name=(name) list="suggested" autocomplete="off" maxlength="40"
                            value=(sent.one(name));
                    }
                    (Choice::checkbox(need, need, "needed").checked(sent.has(need)).label(say("page-asking-is-needed")))
                }
                datalist #suggested {
                    @for one in SUGGESTED { option value=(field_label(&locale(), ONLY_FOR, one)) {} }
                }
            }
        }
    }
}

fn thing(sent: &FormData, name: &str, selectors: &[String]) -> Markup {
    html! {
        fieldset {
            legend.label { @for thing in groups_of_selectors(&locale(), selectors) { (thing.label) } }
            div {
                @for answer in ["no", "needed", "optional"] {
                    (Choice::radio(name, &format!("{name}_{answer}"), answer)
                        .checked(sent.one_or(name, "no") == answer)
                        .label(say(format!("page-asking-is-{answer}"))))
                }
            }
        }
    }
}

/// Renders the answers as hidden inputs, for a screen that asks for a confirmation.
#[must_use]
pub fn hidden(sent: &FormData) -> Markup {
    let offered = offered();
    let names = offered
        .iter()
        .map(|(name, _)| name.as_str())
        .chain(["purpose", "reason", "days"]);
    let names = names.chain(OWN.into_iter().flat_map(|(name, need)| [name, need]));
    html! { @for name in names { (hidden_field(name, sent.one(name))) } }
}
