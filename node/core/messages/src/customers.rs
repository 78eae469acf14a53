//! The words for a customer, for what they lend and for what they did.

use std::fmt::Display;

use allod_api::{
    CustomerDeed, CustomerNameJson, DeedJson, ListedCustomerJson, Time, Word, placeholder_id,
};
use allod_text::address::Line;
use maud::{Html, html};

use crate::{
    fields,
    locale::{Locale, bdi},
    purpose_id,
    record_text::name_in,
};

/// A customer's name. One that the customer chose stands in quotation marks.
pub fn name(locale: &Locale, who: &CustomerNameJson) -> Html {
    if who.self_named {
        locale.say(msg!("customers-quoted", name = &who.name))
    } else {
        bdi(&petname_text(
            locale,
            &who.name,
            who.shown_number.as_deref(),
        ))
    }
}

/// A customer's petname as a company reads it, which is "No. 4821" for one who sent no name.
#[must_use]
pub fn petname_text(locale: &Locale, petname: &str, shown_number: Option<&str>) -> String {
    match shown_number {
        Some(number) => short_number(locale, number),
        None => petname.to_owned(),
    }
}

/// A short number as "No. 4821".
#[must_use]
pub fn short_number(locale: &Locale, number: impl Display) -> String {
    // As a number, it would get a separator of thousands.
    let number = number.to_string();
    locale.text(msg!("customers-short-number", number = &number))
}

/// The customer's name in the company's own contact record, shortened for a list, if there is one.
pub fn recorded_name(customer: &ListedCustomerJson) -> Option<String> {
    let name = name_in(&customer.contact.as_ref()?.fields);
    if name.is_empty() {
        return None;
    }
    Some(fields::shortened(&crate::plain(&name)))
}

/// What these selectors are called. The lines of an address have one label together.
pub fn labels(locale: &Locale, selectors: &[String]) -> Vec<String> {
    fields::groups_of_selectors(locale, selectors)
        .into_iter()
        .map(|thing| thing.label)
        .collect()
}

/// The name of a purpose, or its term if the catalogue has none.
pub fn purpose_name(locale: &Locale, purpose: &str) -> String {
    locale
        .find(&purpose_id(purpose))
        .unwrap_or_else(|| purpose.to_owned())
}

/// What a customer did, as the rest of a sentence: "took back their address".
pub fn describe_deed(locale: &Locale, activity: &DeedJson) -> Html {
    let is_home_line = |selector: &String| {
        let (_, _, field) = fields::split_path(selector);
        fields::is_own_detail(selector) && Line::parse(field).is_some()
    };
    if activity.deed == CustomerDeed::Changed && activity.selectors.iter().all(is_home_line) {
        return locale.say("customers-did-moved");
    }

    let names: Vec<Html> = labels(locale, &activity.selectors)
        .iter()
        .map(|label| bdi(&fields::lowercase_for_sentence(label)))
        .collect();
    locale.say(msg!(
        deed_id(&activity.deed),
        things = locale.short_list(&names)
    ))
}

fn deed_id(deed: &Word<CustomerDeed>) -> String {
    let id = match deed {
        Word::Known(CustomerDeed::Joined) => "customers-did-joined",
        Word::Known(CustomerDeed::Returned) => "customers-did-returned",
        Word::Known(CustomerDeed::Lent) => "customers-did-lent",
        Word::Known(CustomerDeed::Changed) => "customers-did-changed",
        Word::Known(CustomerDeed::Removed) => "customers-did-removed",
        Word::Known(CustomerDeed::TookBack) => "customers-did-took-back",
        Word::Known(CustomerDeed::Left) => "customers-did-left",
        Word::Unknown(word) => return placeholder_id("customers-did", &word.replace('_', "-")),
    };
    id.to_owned()
}

/// When a customer did something.
pub fn time_element(locale: &Locale, at: Time) -> Html {
    html! { time datetime=(at) { (locale.moment(at.0)) } }
}
