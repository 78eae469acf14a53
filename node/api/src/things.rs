//! Names for what a company can hold, which is a known thing, a path, or the person's own words.

use allod_formats::import::mail::key;

/// Each known thing, its synonyms, and the fields of `contact/me` that it consists of.
const KNOWN: [(&str, &str, &str); 6] = [
    ("name", "nom", "name given_name family_name"),
    (
        "email",
        "mail courriel emailaddress adresseemail adressemail",
        "email",
    ),
    (
        "phone",
        "telephone tel phonenumber numerodetelephone",
        "phone",
    ),
    (
        "address",
        "adresse postaladdress adressepostale",
        "street address_extra post_office_box postcode city",
    ),
    ("birthday", "dateofbirth datedenaissance", "birthday"),
    ("bank_account", "iban rib comptebancaire", "iban"),
];

/// The known things.
pub fn known() -> impl Iterator<Item = &'static str> {
    KNOWN.iter().map(|known| known.0)
}

/// The known thing that these words or this path stand for, or else the text itself.
#[must_use]
pub fn thing(what: &str) -> &str {
    let has = |list: &str, word: &str| list.split(' ').any(|known| known == word);
    let found = match what.split('/').collect::<Vec<_>>()[..] {
        ["contact", "me", field] | ["address", _, field] | ["account", _, field @ "iban"] => {
            KNOWN.iter().find(|known| has(known.2, field))
        }
        _ => {
            let words = what
                .split_once(' ')
                .filter(|(first, _)| has("my mon ma", &key(first)));
            let word = key(words.map_or(what, |(_, rest)| rest));
            KNOWN
                .iter()
                .find(|known| key(known.0) == word || has(known.1, &word))
        }
    };
    found.map_or(what, |known| known.0)
}

#[must_use]
pub fn is_path(what: &str) -> bool {
    what.parse::<allod_protocol::model::path::Selector>()
        .is_ok()
}

/// Whether a company that has `held` belongs in the answer to "who has `wanted`?".
#[must_use]
pub fn answers(held: &str, wanted: &str) -> bool {
    if is_path(held) && is_path(wanted) {
        return held
            .split('/')
            .zip(wanted.split('/'))
            .all(|(held, wanted)| held == wanted || held == "*");
    }
    thing(held).to_lowercase() == thing(wanted).to_lowercase()
}
