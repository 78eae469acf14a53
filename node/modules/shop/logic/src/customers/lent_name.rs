//! A customer's name, as the values that she lends give it.

use std::collections::HashMap;

use allod_protocol::{model::postal, step::command::HeldGrantView};
use itertools::Itertools;

/// The fields of a person's own contact that make up her name. The first is the whole name.
pub(super) const NAME_FIELDS: [&str; 3] = ["name", "given_name", "family_name"];

/// The name among the values of these grants. It is empty if they have none.
pub(super) fn lent_name<'g>(grants: impl IntoIterator<Item = &'g HeldGrantView>) -> String {
    let home = postal::home();
    let fields: HashMap<_, _> = grants
        .into_iter()
        .flat_map(|grant| &grant.records)
        .filter(|(record, _)| *record == home)
        .flat_map(|(_, fields)| fields)
        .map(|(field, value)| (field.as_str(), value))
        .collect();

    let [whole, parts @ ..] = NAME_FIELDS;
    match fields.get(whole) {
        Some(name) => name.to_string(),
        None => parts.iter().filter_map(|part| fields.get(part)).join(" "),
    }
}
