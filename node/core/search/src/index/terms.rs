//! The one rule by which a customer is found, in a company's own records and in lent values.
//!
//! Case, accents, spaces and punctuation make no difference, and a phone number is found with or
//! without its country's prefix. Lent values are in no index, so a company keeps hashes of their
//! [`of_value`] terms, and a search word must equal one of them.

use super::{
    links::{PHONE, PHONE_DIGITS},
    words::fold,
};

/// The fewest digits that are taken for a phone number. Iceland's numbers have seven.
pub(super) const PHONE_DIGITS_MIN: usize = 7;

/// The words of a text, in the form in which they are compared.
#[must_use]
pub fn words(text: &str) -> Vec<String> {
    fold(text)
        .split(|letter: char| letter.is_ascii() && !letter.is_ascii_alphanumeric())
        .filter(|word| !word.is_empty())
        .map(str::to_ascii_lowercase)
        .collect()
}

/// The terms by which the value of this field is found: its words, each two neighbours as one word,
/// and the endings of a phone number. Each Han, kana or Hangul character also counts as a word.
#[must_use]
pub fn of_value(field: &str, text: &str) -> Vec<String> {
    let mut terms = words(text);
    let pairs = Vec::from_iter(terms.windows(2).map(<[String]>::concat));
    terms.extend(pairs);

    let characters = unspaced_characters(text);
    terms.extend(characters.windows(2).map(<[String]>::concat));
    terms.extend(characters);

    if field.contains(PHONE) {
        let digits = digits_of(text);
        for length in PHONE_DIGITS_MIN..=PHONE_DIGITS.min(digits.len()) {
            terms.push(digits[digits.len() - length..].to_owned());
        }
        terms.push(digits);
    }
    terms
}

/// The Han, kana and Hangul characters of a text, whose names are written without spaces.
fn unspaced_characters(text: &str) -> Vec<String> {
    let mut characters: Vec<String> = Vec::new();
    for letter in fold(text).chars() {
        match letter {
            // Folding splits a Hangul syllable into its first consonant, its vowel and its ending.
            '\u{1160}'..='\u{11ff}' => {
                if let Some(syllable) = characters.last_mut() {
                    syllable.push(letter);
                }
            }
            '\u{1100}'..='\u{115f}'
            | '\u{3005}'
            | '\u{3040}'..='\u{30ff}'
            | '\u{3400}'..='\u{9fff}'
            | '\u{f900}'..='\u{faff}'
            | '\u{20000}'..='\u{3ffff}' => characters.push(letter.to_string()),
            _ => {}
        }
    }
    characters
}

/// The terms that stand for a whole search. A value that has one of them matches all its words.
#[must_use]
pub fn of_search(words: &[String]) -> Vec<String> {
    Vec::from_iter(phone_ending(words).into_iter().chain(joined(words)))
}

/// The digits with which a phone number must end, if these search words can be one.
pub(super) fn phone_ending(words: &[String]) -> Option<String> {
    let digits = words.concat();
    if digits.len() < PHONE_DIGITS_MIN || !digits.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    Some(digits[digits.len().saturating_sub(PHONE_DIGITS)..].to_owned())
}

/// Several search words as one, such as `bs14zz` for the postcode `BS1 4ZZ`.
pub(super) fn joined(words: &[String]) -> Option<String> {
    (words.len() > 1).then(|| words.concat())
}

pub(super) fn digits_of(text: &str) -> String {
    fold(text).chars().filter(char::is_ascii_digit).collect()
}

/// Searches, each with a field and its value, and whether the search finds that value.
#[cfg(test)]
pub(super) const EXAMPLES: [(&str, &str, &str, bool); 21] = [
    ("李", "name", "李明", true),
    ("王", "name", "李明", false),
    ("太郎", "name", "山田太郎", true),
    ("김", "name", "김민준", true),
    ("민준", "name", "김민준", true),
    ("michal", "name", "Michał Bjørnstad", true),
    ("BJORNSTAD", "name", "Michał Bjørnstad", true),
    ("Michał", "name", "Michal", true),
    ("oconnor", "name", "Sean O’Connor", true),
    ("yildiz", "name", "Işıl Yıldız", true),
    ("பிரியதர்ஷினி", "name", "பிரியதர்ஷினி சுப்பிரமணியன்", true),
    ("michel", "name", "Michał Bjørnstad", false),
    ("hauptstrasse", "street", "Hauptstraße 5", true),
    ("bs14zz", "postcode", "BS1 4ZZ", true),
    ("BS1 4ZZ", "postcode", "BS14ZZ", true),
    ("0639987041", "phone", "06 39 98 70 41", true),
    ("06.39.98.70.41", "phone", "0639987041", true),
    ("0639987041", "phone", "+33 6 39 98 70 41", true),
    ("+33639987041", "phone", "06 39 98 70 41", true),
    ("55123456", "phone", "+974 5512 3456", true),
    ("0739987041", "phone", "06 39 98 70 41", false),
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_terms_of_a_lent_value_find_it_however_it_is_typed() {
        for (search, field, value, is_expected) in EXAMPLES {
            let terms = of_value(field, value);
            let searched = words(search);
            let is_found = searched.iter().all(|word| terms.contains(word))
                || of_search(&searched).iter().any(|term| terms.contains(term));
            assert_eq!(is_found, is_expected, "{search} in {value}");
        }
    }
}
