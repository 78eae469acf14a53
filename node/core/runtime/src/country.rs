//! Country codes as the public list writes them, in two lowercase letters.

use std::sync::LazyLock;

use allod_text::address;
use serde::Deserialize;

/// Countries that the list names often, and whose law Allod does not know.
const OTHER_COUNTRIES: [&str; 4] = ["us", "ch", "ca", "au"];

#[derive(Deserialize)]
struct Countries {
    countries: Vec<Country>,
}

/// A country, whose first name is its code.
#[derive(Deserialize)]
struct Country {
    names: Vec<String>,
}

static COUNTRIES: LazyLock<Countries> =
    LazyLock::new(|| toml::from_str(include_str!("../countries.toml")).expect("a test reads it"));

/// The code of a country that is written as a name or as a code, if the list or Allod's laws know
/// it.
pub fn find_code(name_or_code: &str) -> Option<&'static str> {
    let name = match address::Country::find(name_or_code) {
        Some(country) => country.code.to_lowercase(),
        None => name_or_code.trim().to_lowercase(),
    };
    if let Some(code) = OTHER_COUNTRIES.into_iter().find(|code| *code == name) {
        return Some(code);
    }

    let known = COUNTRIES
        .countries
        .iter()
        .find(|country| country.names.contains(&name))?;
    match known.names[0].as_str() {
        // It has a law of its own, and is no country.
        "california" => Some("us"),
        code => Some(code),
    }
}

/// The currency to propose where nothing else tells. `area` begins with a country's code, in any
/// case.
pub fn usual_currency(area: &str) -> &'static str {
    match area.to_ascii_uppercase().get(..2) {
        Some("UK") => "GBP",
        code => code.and_then(address::currency_of).unwrap_or("EUR"),
    }
}
