//! The countries, with their names and the way in which each writes an address.

use std::{collections::BTreeMap, sync::LazyLock};

use allod_protocol::model::{postal::Line, sorting::CompactSort};
use unicode_normalization::{UnicodeNormalization, char::is_combining_mark};

use crate::lang::Lang;

/// The layout for a country whose own is not known, and for an address without a country.
pub(super) const USUAL_LAYOUT: &str = "n/o/a/p c/r";

static COUNTRIES: LazyLock<Vec<Country>> = LazyLock::new(|| {
    include_str!("countries.txt")
        .lines()
        .filter(|row| !row.starts_with('#'))
        .map(|row| Country::parse(row).expect("a test reads every row"))
        .collect()
});

/// The countries by each of their names and codes, as [`fold`] writes them.
static BY_NAME: LazyLock<BTreeMap<String, &'static Country>> = LazyLock::new(|| {
    let mut by_name = BTreeMap::new();
    for country in Country::all() {
        for name in [country.code, country.english, country.french] {
            by_name.insert(fold(name), country);
        }
    }
    for country in Country::all() {
        for name in country.other_names.split_terminator('|') {
            by_name.entry(fold(name)).or_insert(country);
        }
    }
    by_name
});

/// A country, or a territory with a post of its own. `countries.txt` explains the columns.
#[derive(Debug, PartialEq, Eq)]
pub struct Country {
    /// Its two capital letters of ISO 3166-1.
    pub code: &'static str,
    english: &'static str,
    french: &'static str,
    other_names: &'static str,
    layout: &'static str,
    latin_layout: &'static str,
    required: &'static str,
    capitals: &'static str,
    line_names: &'static str,
}

impl Country {
    fn parse(row: &'static str) -> Option<Self> {
        let mut columns = row.split(';');
        Some(Self {
            code: columns.next()?,
            english: columns.next()?,
            french: columns.next()?,
            other_names: columns.next()?,
            layout: columns.next()?,
            latin_layout: columns.next()?,
            required: columns.next()?,
            capitals: columns.next()?,
            line_names: columns.next()?,
        })
    }

    /// All countries, in the order of their codes.
    #[must_use]
    pub fn all() -> &'static [Self] {
        &COUNTRIES
    }

    /// All countries, in the order of their names in `lang`.
    #[must_use]
    pub fn sorted(lang: Lang) -> Vec<&'static Self> {
        let mut countries = Vec::from_iter(Self::all());
        countries.compact_sort_by_cached_key(|country| fold(country.name(lang)));
        countries
    }

    /// Finds a country by its code of two or three letters, or by its name in English, French,
    /// German, Spanish, Italian or its own language. Case, accents, punctuation and a leading "the"
    /// don't matter.
    #[must_use]
    pub fn find(name_or_code: &str) -> Option<&'static Self> {
        let name = name_or_code.trim().to_lowercase();
        BY_NAME.get(&fold(name.trim_start_matches("the "))).copied()
    }

    /// Its usual name.
    #[must_use]
    pub fn name(&self, lang: Lang) -> &'static str {
        lang.pick(self.english, self.french)
    }

    /// Whether addresses there have this line. Only postcodes and regions are ever unused.
    #[must_use]
    pub fn uses(&self, line: Line) -> bool {
        match line {
            Line::Postcode => self.layout.contains('p'),
            Line::Region => self.layout.is_empty() || self.layout.contains('r'),
            _ => true,
        }
    }

    /// Whether its post needs this line.
    #[must_use]
    pub fn requires(&self, line: Line) -> bool {
        match line {
            Line::Street | Line::Country => true,
            Line::Extra | Line::PostBox => false,
            Line::Postcode => self.required.contains('p') && self.uses(line),
            // Japan's layout has the city among the lines of the street.
            Line::City => self.required.contains('c') || self.code == "JP",
            Line::Region => self.required.contains('r'),
        }
    }

    /// What a line is called there, if it has not its usual name: a term of libaddressinput, such
    /// as `zip`, `post_town` or `prefecture`.
    #[must_use]
    pub fn line_term(&self, line: Line) -> Option<&'static str> {
        let line_of = |term: &str| match term {
            "zip" | "eircode" | "pin" => Line::Postcode,
            "post_town" | "suburb" => Line::City,
            // Nauru has districts in place of regions, and no cities.
            "district" if self.layout.contains('c') => Line::City,
            _ => Line::Region,
        };
        self.line_names
            .split_whitespace()
            .find(|term| line_of(term) == line)
    }

    /// Whether addresses there name a neighbourhood, which goes into [`Line::Extra`].
    #[must_use]
    pub fn has_neighbourhoods(&self) -> bool {
        self.layout.contains('d')
    }

    /// The layout for an address in the country's own script.
    pub(super) fn layout(&self) -> &'static str {
        if self.layout.is_empty() {
            USUAL_LAYOUT
        } else {
            self.layout
        }
    }

    /// The layout for an address in Latin letters.
    pub(super) fn latin_layout(&self) -> &'static str {
        if self.latin_layout.is_empty() {
            self.layout()
        } else {
            self.latin_layout
        }
    }

    /// Whether a label has the part with this letter of a layout in capitals.
    pub(super) fn capitalises(&self, part: char) -> bool {
        self.capitals.contains(part)
    }
}

/// The letters and digits of a name, in lower case and without accents.
pub(super) fn fold(name: &str) -> String {
    name.replace('&', "and")
        .nfkd()
        .filter(|letter| letter.is_alphanumeric() && !is_combining_mark(*letter))
        .flat_map(char::to_lowercase)
        .collect()
}

/// The ISO 4217 code of the currency in the country with this code, in capitals. Allod knows those
/// of Europe and of the large countries that speak English.
#[must_use]
pub fn currency_of(code: &str) -> Option<&'static str> {
    const EURO_COUNTRIES: &str =
        "AD AT BE BG CY DE EE ES FI FR GR HR IE IT LT LU LV MC MT NL PT SI SK SM VA";
    Some(match code {
        "GB" => "GBP",
        "US" => "USD",
        "CA" => "CAD",
        "AU" => "AUD",
        "NZ" => "NZD",
        "CH" | "LI" => "CHF",
        "CZ" => "CZK",
        "DK" => "DKK",
        "HU" => "HUF",
        "IS" => "ISK",
        "NO" => "NOK",
        "PL" => "PLN",
        "RO" => "RON",
        "SE" => "SEK",
        _ if EURO_COUNTRIES.split(' ').any(|euro| euro == code) => "EUR",
        _ => return None,
    })
}
