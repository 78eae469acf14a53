//! Country codes as the public list writes them, in two lowercase letters.

use std::sync::LazyLock;

use serde::Deserialize;

/// Countries that the list names often, and whose law Allod does not know.
const OTHER_COUNTRIES: [(&str, &[&str]); 4] = [
    (
        "us",
        &["california", "californie", "united states of america"],
    ),
    ("ch", &["switzerland", "suisse", "schweiz", "svizzera"]),
    ("ca", &["canada"]),
    ("au", &["australia", "australie"]),
];

#[derive(Deserialize)]
struct Countries {
    countries: Vec<Country>,
}

/// A country, whose first name is its code.
#[derive(Deserialize)]
struct Country {
    names: Vec<String>,
}

static COUNTRIES: LazyLock<Countries> = LazyLock::new(|| {
    toml::from_str(include_str!("../../letters/countries.toml")).expect("a test reads it")
});

/// The code of a country that is written as a name or as a code, if Allod knows it.
pub fn find_code(name_or_code: &str) -> Option<&'static str> {
    let lowercase = name_or_code.trim().to_lowercase();
    let name = lowercase.trim_start_matches("the ");

    for (code, names) in OTHER_COUNTRIES {
        if code == name || names.contains(&name) {
            return Some(code);
        }
    }

    COUNTRIES
        .countries
        .iter()
        .find(|country| country.names.iter().any(|known| known == name))
        .map(|country| country.names[0].as_str())
}
