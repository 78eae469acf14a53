//! The words for a customer, for what they lend and for what they did.

use allod_api::{CustomerDeed, CustomerNameJson, DeedJson, ListedCustomerJson, Time};
use maud::{Markup, html};

use crate::{
    locale::{Locale, bdi},
    record_text::name_in,
    things,
};

/// A customer's name. One that the customer chose stands in quotation marks.
pub fn name(locale: &Locale, who: &CustomerNameJson) -> Markup {
    if who.self_named {
        locale.say(msg!("customers-quoted", name = &who.name))
    } else {
        bdi(&who.name)
    }
}

/// The name that the company's own record has for a customer, unless it has none.
pub fn recorded_name(one: &ListedCustomerJson) -> Option<String> {
    let name = one
        .contact
        .as_ref()
        .map(|contact| name_in(&contact.fields))
        .filter(|name| !name.is_empty());
    name.map(|name| things::shortened(&crate::plain(&name)))
}

/// What these selectors are called, with an address as one thing.
pub fn labels(locale: &Locale, selectors: &[String]) -> Vec<String> {
    things::of_selectors(locale, selectors)
        .into_iter()
        .map(|thing| thing.label)
        .collect()
}

pub fn purpose_name(locale: &Locale, purpose: &str) -> String {
    locale
        .find(&format!("purpose-{purpose}"))
        .unwrap_or_else(|| purpose.to_owned())
}

/// What a customer did, as the rest of a sentence: "took back their address".
pub fn deed(locale: &Locale, did: &DeedJson) -> Markup {
    const STREET_OR_TOWN: [&str; 3] = ["street", "postcode", "city"];
    let is_place = |selector: &String| {
        things::is_mine(selector) && STREET_OR_TOWN.contains(&things::parts(selector).2)
    };
    if did.deed == CustomerDeed::Changed && did.selectors.iter().all(is_place) {
        return locale.say("customers-did-moved");
    }

    let lower = |label: &String| bdi(&things::in_sentence(label));
    let things = locale.some_of(&Vec::from_iter(
        labels(locale, &did.selectors).iter().map(lower),
    ));
    locale.say(msg!(
        format!("customers-did-{}", did.deed.as_str().replace('_', "-")),
        things
    ))
}

/// When a customer did something.
pub fn when(locale: &Locale, at: Time) -> Markup {
    html! { time datetime=(at) { (locale.moment(at.0)) } }
}
