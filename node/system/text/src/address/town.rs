//! The part of an address that a web shop keeps: enough for shipping and tax, too little to find
//! the door (`docs/protocol/checkout.md`).

use std::fmt;

use super::{Address, Line};

/// Where a postcode names a town or a district: the countries, and how many digits it has. Only
/// these are passed on whole.
const SAFE: [(&str, usize); 5] = [
    ("FO IS", 3),
    ("AT AU BE BG CH CY GL HU LI LV NO NZ PH SI TN ZA", 4),
    ("CZ DE DZ ES FI GR HR IT MA MX MY RS SK SM TH TR UA VA", 5),
    ("BL FR GF GP MC MF MQ NC PF PM RE WF YT", 5),
    ("CN IN RU", 6),
];

/// Where a postcode names a street or a house: the countries, how many of its first letters and
/// digits stay, and what takes the place of the rest. The result has the form that shops check.
const BLURRED: [(&str, usize, &str); 22] = [
    ("AD", 3, "00"),
    ("AR", 5, "ZZZ"),
    ("BR", 5, "-000"),
    ("CA", 3, " 0Z0"),
    ("CL", 3, "0000"),
    ("EE", 3, "00"),
    ("IE", 3, " 0000"),
    ("IL", 2, "00000"),
    ("IR", 5, "-00000"),
    ("JP", 3, "-0000"),
    ("KR", 3, "00"),
    ("LT", 2, "000"),
    ("LU", 2, "00"),
    ("MT", 3, " 0000"),
    ("NL", 4, " ZZ"),
    ("PT", 4, "-000"),
    ("RO", 3, "000"),
    ("SA", 5, ""),
    ("SE", 3, " 00"),
    ("SG", 2, "0000"),
    ("TW", 3, ""),
    ("AS FM GU MH MP PR PW US VI", 5, ""),
];

/// The countries with British postcodes, whose last three characters name the street.
const BRITISH: &str = "GB GG IM JE";

/// The country, region, postcode and city of an address. Any of them may be empty.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Town {
    /// The code of ISO 3166-1.
    pub country: &'static str,
    pub region: String,
    /// Blurred if it would name the street, as in `BS1 0ZZ`.
    pub postcode: String,
    pub city: String,
}

impl Address {
    /// What a website may keep of this address.
    #[must_use]
    pub fn town(&self) -> Town {
        let country = self.country().map_or("", |country| country.code);
        Town {
            country,
            region: self.get(Line::Region).to_owned(),
            postcode: blur(country, self.get(Line::Postcode)),
            city: self.get(Line::City).to_owned(),
        }
    }
}

impl fmt::Display for Town {
    /// Writes the postcode and the city.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(format!("{} {}", self.postcode, self.city).trim())
    }
}

/// How many digits the postcodes of a country have, if they name a town or a district.
pub(super) fn digits_in(country: &str) -> Option<usize> {
    let has_country = |countries: &str| countries.split(' ').any(|listed| listed == country);
    let (_, digits) = SAFE
        .into_iter()
        .find(|(countries, _)| has_country(countries))?;
    Some(digits)
}

/// A postcode without the part that names a street. It is empty if its country is not listed, or if
/// its form leaves that part in doubt.
fn blur(country: &str, postcode: &str) -> String {
    let is_listed = |countries: &str| countries.split(' ').any(|listed| listed == country);
    let upper = postcode.to_ascii_uppercase();
    // The letters of `NL-1012 JS` or `L-1728` name the country again.
    let is_letter = |text: &str| matches!(text.as_bytes(), [b'A'..=b'Z']);
    let bare = match upper.split_once('-') {
        Some((prefix, rest)) if prefix == country || is_letter(prefix) => rest,
        _ => &upper,
    };
    let compact: String = bare.chars().filter(char::is_ascii_alphanumeric).collect();
    if compact.len() > 10 {
        return String::new();
    }

    if is_listed(BRITISH) {
        return match compact.len() {
            0..=4 => compact,
            5..=7 => format!("{} 0ZZ", &compact[..compact.len() - 3]),
            _ => String::new(),
        };
    }
    if let Some((_, kept, filler)) = BLURRED.iter().find(|(countries, ..)| is_listed(countries)) {
        if compact.len() <= *kept {
            return compact;
        }
        return format!("{}{filler}", &compact[..*kept]);
    }
    if country == "PL" && compact.len() == 5 {
        return format!("{}-{}00", &compact[..2], &compact[2..3]);
    }

    let is_number = compact.bytes().all(|byte| byte.is_ascii_digit());
    if country == "DK" && is_number && compact.len() == 4 {
        // Those of central Copenhagen and Frederiksberg begin with 1, and each names a street.
        let kept = if compact.starts_with('1') { 2 } else { 4 };
        return format!("{:0<4}", &compact[..kept]);
    }

    let is_safe = digits_in(country) == Some(compact.len());
    if is_safe && is_number && postcode.is_ascii() {
        postcode.to_owned()
    } else {
        String::new()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_postcode_of_a_town_names_a_street() {
        for (country, typed, kept) in [
            ("FR", "69002", "69002"),
            ("DE", "10115", "10115"),
            ("IN", "560001", "560001"),
            ("GB", "bs14dj", "BS1 0ZZ"),
            ("United Kingdom", "SW1A 1AA", "SW1A 0ZZ"),
            ("GB", "M1 1AE", "M1 0ZZ"),
            ("GB", "BS1", "BS1"),
            ("JE", "JE2 3AB", "JE2 0ZZ"),
            ("NL", "NL-1012 JS", "1012 ZZ"),
            ("CA", "K1A 0B1", "K1A 0Z0"),
            ("IE", "D02 X285", "D02 0000"),
            ("US", "20500-0003", "20500"),
            ("US", "20500", "20500"),
            ("SG", "238823", "230000"),
            ("PT", "1100-148", "1100-000"),
            ("BR", "01310-200", "01310-000"),
            ("JP", "〒100-8111", "100-0000"),
            ("IL", "9195015", "9100000"),
            ("AR", "C1425DKB", "C1425ZZZ"),
            ("PL", "00-950", "00-900"),
            ("LU", "1728", "1700"),
            ("Luxembourg", "L-1728", "1700"),
            ("LT", "LT-01108", "01000"),
            ("DK", "1256", "1200"),
            ("DK", "8000", "8000"),
            ("CZ", "110 00", "110 00"),
            ("BM", "HM 12", ""),
            ("FR", "3 rue", ""),
            ("", "1728", ""),
            ("", "69002", ""),
            ("", "BS1 4DJ", ""),
            ("Atlantis", "238823", ""),
            ("FR", "12 rue Mercière", ""),
            ("GB", "18 Weaver Street", ""),
        ] {
            let address = Address::from_fields([("country", country), ("postcode", typed)]);
            assert_eq!(address.town().postcode, kept, "{country} {typed}");
        }
    }
}
