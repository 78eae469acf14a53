//! The categories of personal data that a company can hold, such as an address.
//!
//! What a company holds is written as a category, as a path, or in the person's own words.

use allod_protocol::model::postal::LINE_NAMES;
use allod_text::sender_names::name_key;

struct Category {
    name: &'static str,
    /// Other words for it in English and French, as [`name_key`] writes them.
    synonyms: &'static [&'static str],
    /// The fields of `contact/me` that it consists of.
    fields: &'static [&'static str],
}

const CATEGORIES: [Category; 6] = [
    Category {
        name: "name",
        synonyms: &["nom"],
        fields: &["name", "given_name", "family_name"],
    },
    Category {
        name: "email",
        synonyms: &[
            "mail",
            "courriel",
            "emailaddress",
            "adresseemail",
            "adressemail",
        ],
        fields: &["email"],
    },
    Category {
        name: "phone",
        synonyms: &["telephone", "tel", "phonenumber", "numerodetelephone"],
        fields: &["phone"],
    },
    Category {
        name: "address",
        synonyms: &["adresse", "postaladdress", "adressepostale"],
        fields: &LINE_NAMES,
    },
    Category {
        name: "birthday",
        synonyms: &["dateofbirth", "datedenaissance"],
        fields: &["birthday"],
    },
    Category {
        name: "bank_account",
        synonyms: &["iban", "rib", "comptebancaire"],
        fields: &["iban"],
    },
];

/// The names of the categories.
pub fn category_names() -> impl Iterator<Item = &'static str> {
    CATEGORIES.iter().map(|category| category.name)
}

/// The category that these words or this path stand for, or else the text itself.
#[must_use]
pub fn category_of(text: &str) -> &str {
    let found = match text.split('/').collect::<Vec<_>>()[..] {
        ["contact", "me", field] | ["address", _, field] | ["account", _, field @ "iban"] => {
            CATEGORIES
                .iter()
                .find(|category| category.fields.contains(&field))
        }
        _ => {
            let word = name_key(without_possessive(text));
            CATEGORIES.iter().find(|category| {
                name_key(category.name) == word || category.synonyms.contains(&word.as_str())
            })
        }
    };
    found.map_or(text, |category| category.name)
}

/// Turns "my address" into "address".
fn without_possessive(text: &str) -> &str {
    match text.split_once(' ') {
        Some((first, rest)) if ["my", "mon", "ma"].contains(&name_key(first).as_str()) => rest,
        _ => text,
    }
}

/// Whether the text is a selector, and not a category or the person's own words.
#[must_use]
pub fn is_path(what: &str) -> bool {
    what.parse::<allod_protocol::model::path::Selector>()
        .is_ok()
}

/// Whether a company that has `held` belongs in the answer to "who has `wanted`?".
#[must_use]
pub fn matches_query(held: &str, wanted: &str) -> bool {
    if is_path(held) && is_path(wanted) {
        return held
            .split('/')
            .zip(wanted.split('/'))
            .all(|(held, wanted)| held == wanted || held == "*");
    }
    category_of(held).to_lowercase() == category_of(wanted).to_lowercase()
}
