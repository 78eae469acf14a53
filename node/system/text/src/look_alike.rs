//! Compares names as they look, since a forger can write them with other signs of the same shape.

use unicode_normalization::UnicodeNormalization;

use crate::sender_names::name_key;

/// Cyrillic and Greek letters, each with the Latin ones that they can pass for.
const TWINS: [(&str, &str); 4] = [
    ("АВЕЁКМНОРСТУХЅІЇЈԚԜҮӀ", "ABEEKMHOPCTYXSIIJQWYI"),
    ("аеёкорсухѕіїјԁһԛԝӏ", "aeekopcyxsiijdhqwl"),
    ("ΑΒΕΖΗΙΚΜΝΟΡΤΥΧ", "ABEZHIKMNOPTYX"),
    ("αικνορυχ", "aikvopux"),
];

/// Returns a key that is the same for names that look alike. It ignores case, so `i` counts as `l`
/// because `I` does.
#[must_use]
pub fn look_alike_key(name: &str) -> String {
    name_key(&name.nfkc().map(to_latin).collect::<String>())
        .replace(['i', '1'], "l")
        .replace('0', "o")
        .replace("rn", "m")
        .replace("vv", "w")
}

/// Works like [`look_alike_key`], and also ignores how a bank or a domain spells `ä`, `ö`, `ü` and
/// `ß`. Only whole names can be compared by it, since it also drops an `e` between two words.
#[must_use]
pub fn spelling_key(name: &str) -> String {
    look_alike_key(name)
        .replace('ß', "ss")
        .replace("ae", "a")
        .replace("oe", "o")
        .replace("ue", "u")
}

/// A petname without the number that tells it from an earlier one, such as the `-2` of `Shop-2`.
#[must_use]
pub fn without_number(petname: &str) -> &str {
    match petname.rsplit_once('-') {
        Some((base, number)) if number.parse::<u64>().is_ok() => base,
        _ => petname,
    }
}

/// The Latin letter that this one can pass for, or else the letter itself.
#[must_use]
pub fn to_latin(letter: char) -> char {
    if letter.is_ascii() {
        return letter;
    }
    TWINS
        .iter()
        .flat_map(|(others, latin)| others.chars().zip(latin.chars()))
        .find(|(other, _)| *other == letter)
        .map_or(letter, |(_, latin)| latin)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn another_script_an_accent_or_a_hyphen_makes_no_other_name() {
        for copy in ["C\u{43e}rner Shop", "CORNER-SHOP", "Córner Sh\u{3bf}p"] {
            assert_eq!(look_alike_key(copy), look_alike_key("Corner Shop"));
        }
        assert_ne!(look_alike_key("Corner Shed"), look_alike_key("Corner Shop"));
    }

    #[test]
    fn signs_of_the_same_shape_make_no_other_name() {
        for copy in ["MiII Works", "Mi11 W0rks", "rnill vvorks", "Ｍｉｌｌ Works"] {
            assert_eq!(look_alike_key(copy), look_alike_key("Mill Works"));
        }
    }
}
