//! The one rule by which an amount or a phone number is found, however it is written.
//!
//! An amount is compared by its value, without its sign and its currency. A phone number is compared by
//! its digits, with or without its country's code.

use allod_text::vocabulary::{is_currency, parse_measure};

use super::terms::PHONE_DIGITS_MIN;

/// What may stand around a number, apart from a currency.
const SIGNS: [char; 6] = ['+', '-', '\u{2212}', '\u{2013}', '(', ')'];
const DECIMAL_MARKS: [char; 2] = ['.', ','];
/// The most digits of a phone number, and of its country's code (E.164).
const PHONE_DIGITS_MAX: usize = 15;
const COUNTRY_DIGITS_MAX: usize = 3;
/// The most words of a search that are read as one number.
const PARTS_MAX: usize = 12;

/// The number in a search.
#[derive(Clone)]
pub struct NumberSearch {
    /// There are two for `1,795`, whose comma may be of either kind.
    amounts: Vec<Amount>,
    /// The digits without leading zeros, if they can be a phone number.
    phone: Option<String>,
    other_words: String,
}

impl NumberSearch {
    /// Finds the last amount or phone number in a search. Returns `None` if it has neither.
    #[must_use]
    pub fn parse(search: &str) -> Option<Self> {
        let search = search.replace("(0)", " ");
        let words = Vec::from_iter(search.split_whitespace().filter(|word| !is_affix(word)));
        let end = words.iter().rposition(|word| numeral_in(word).is_some())? + 1;

        (end.saturating_sub(PARTS_MAX)..end).find_map(|start| {
            let parts: Option<Vec<&str>> =
                words[start..end].iter().copied().map(numeral_in).collect();
            let others = [&words[..start], &words[end..]].concat();
            Self::from_numeral(&parts?.join(" "), others.join(" "))
        })
    }

    fn from_numeral(numeral: &str, other_words: String) -> Option<Self> {
        let whole = Amount::new(numeral, "");
        // No screen pads an amount to three decimals, so `1,500` is not one and a half.
        let decimal = numeral
            .rsplit_once(DECIMAL_MARKS)
            .filter(|(_, fraction)| whole.is_none() || !fraction.ends_with('0'))
            .and_then(|(before, fraction)| Amount::new(before, fraction));

        let is_only_decimal = whole.is_none() && decimal.is_some();
        let digits: String = numeral.chars().filter(char::is_ascii_digit).collect();
        let digits = digits.trim_start_matches('0');
        let is_phone = !is_only_decimal
            && numeral.chars().all(is_of_phone)
            && (PHONE_DIGITS_MIN..=PHONE_DIGITS_MAX).contains(&digits.len());

        let amounts = Vec::from_iter(whole.into_iter().chain(decimal));
        (is_phone || !amounts.is_empty()).then(|| Self {
            amounts,
            phone: is_phone.then(|| digits.to_owned()),
            other_words,
        })
    }

    /// The words of the search without the number and its currency.
    #[must_use]
    pub fn other_words(&self) -> &str {
        &self.other_words
    }

    /// Whether a value is this number, or has it in its text.
    #[must_use]
    pub fn is_in(&self, text: &str) -> bool {
        self.amounts.iter().any(|amount| amount.is_in(text))
            || self
                .phone
                .as_ref()
                .is_some_and(|phone| has_phone(text, phone))
    }
}

/// The digits of an amount on both sides of its decimal mark.
#[derive(Clone)]
struct Amount {
    whole: String,
    /// Without zeros at its end.
    fraction: String,
}

impl Amount {
    /// Returns `None` unless `whole` is a number whose marks, if it has any, stand between thousands.
    fn new(whole: &str, fraction: &str) -> Option<Self> {
        let groups = Vec::from_iter(whole.split(is_thousands_mark));
        let (first, others) = groups.split_first()?;
        let is_grouped =
            (1..=3).contains(&first.len()) && others.iter().all(|group| group.len() == 3);

        let whole = groups.concat();
        let is_number = (is_grouped || others.is_empty())
            && (whole == "0" || !whole.starts_with('0'))
            && whole.chars().chain(fraction.chars()).all(is_digit);
        is_number.then(|| Self {
            whole,
            fraction: fraction.trim_end_matches('0').to_owned(),
        })
    }

    /// Whether a text has this amount. One without decimals must be all of the text, since it could
    /// otherwise be a day or the number of a house.
    fn is_in(&self, text: &str) -> bool {
        let text = text.trim_matches(|letter: char| !letter.is_alphanumeric());
        text.match_indices(is_digit).any(|(start, _)| {
            let (before, number) = text.split_at(start);
            let Some(rest) = self.strip_whole(number) else {
                return false;
            };
            if before
                .strip_suffix(DECIMAL_MARKS)
                .unwrap_or(before)
                .ends_with(is_digit)
            {
                return false;
            }

            match split_decimals(rest) {
                Some((decimals, after)) => {
                    decimals.trim_end_matches('0') == self.fraction
                        && split_decimals(after).is_none()
                }
                None => self.fraction.is_empty() && before.is_empty() && rest.is_empty(),
            }
        })
    }

    /// What follows the whole part of this amount, if a text begins with that.
    fn strip_whole<'t>(&self, text: &'t str) -> Option<&'t str> {
        let mut rest = text;
        for (index, digit) in self.whole.char_indices() {
            if (self.whole.len() - index).is_multiple_of(3) {
                rest = rest.strip_prefix(is_thousands_mark).unwrap_or(rest);
            }
            rest = rest.strip_prefix(digit)?;
        }
        Some(rest)
    }
}

/// The decimals and what follows them, if a text begins with a decimal mark and a digit.
fn split_decimals(text: &str) -> Option<(&str, &str)> {
    let text = text.strip_prefix(DECIMAL_MARKS)?;
    let count = text.bytes().take_while(u8::is_ascii_digit).count();
    (count > 0).then(|| text.split_at(count))
}

/// Whether a run of digits in a text begins with the phone number that has these digits.
fn has_phone(text: &str, wanted: &str) -> bool {
    text.split(|letter: char| !is_of_phone(letter)).any(|run| {
        let groups = run.split(|letter: char| !is_digit(letter));
        let mut digits = String::new();
        // The zero of `+33 (0)6` is not dialled.
        for group in groups.filter(|group| *group != "0") {
            digits.push_str(group);
            let digits = digits.trim_start_matches('0');
            if is_same_phone(digits, wanted) || is_same_phone(wanted, digits) {
                return true;
            }
            if digits.len() > PHONE_DIGITS_MAX {
                break;
            }
        }
        false
    })
}

/// Whether `full` is the number `national`, with at most a country's code in front.
fn is_same_phone(full: &str, national: &str) -> bool {
    let code = full.strip_suffix(national);
    national.len() >= PHONE_DIGITS_MIN && code.is_some_and(|code| code.len() <= COUNTRY_DIGITS_MAX)
}

/// A word from its first digit to its last, if only signs and a currency stand around that.
fn numeral_in(word: &str) -> Option<&str> {
    let start = word.find(is_digit)?;
    let end = word.rfind(is_digit)? + 1;
    (is_affix(&word[..start]) && is_affix(&word[end..])).then(|| &word[start..end])
}

/// Whether a text has nothing but signs and a currency.
fn is_affix(text: &str) -> bool {
    let text = text.trim_matches(SIGNS);
    text.is_empty() || parse_measure(text).is_some_and(is_currency)
}

const fn is_digit(letter: char) -> bool {
    letter.is_ascii_digit()
}

fn is_thousands_mark(letter: char) -> bool {
    ".,' \u{a0}\u{2009}\u{202f}\u{2019}".contains(letter)
}

fn is_of_phone(letter: char) -> bool {
    is_digit(letter) || ".-/() \u{a0}\u{2011}\u{202f}".contains(letter)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_amount_is_found_as_any_screen_writes_it() {
        let searches = [
            "1795.60",
            "1795,6",
            "€1,795.60",
            "\u{2212}€1,795.60",
            "1 795,60 €",
            "\u{2212}1\u{202f}795,60\u{a0}€",
            "-1.795,60 EUR",
            "CHF 1’795.60",
            "US$1795.60",
            "1795,60euros",
        ];
        for search in searches {
            for value in [
                "-1795.6",
                "1795.60",
                "Total : 1\u{a0}795,60 €.",
                "pay £1,795.60, please",
            ] {
                assert!(finds(search, value), "{search} in {value}");
            }
            for value in [
                "795.6",
                "11795.6",
                "1795.61",
                "1795.06",
                "17956",
                "1795",
                "2,1795.60",
            ] {
                assert!(!finds(search, value), "{search} in {value}");
            }
        }
    }

    #[test]
    fn an_amount_is_no_part_of_another_number_or_of_a_date() {
        for (search, value, is_expected) in [
            ("795.60", "-795.6", true),
            ("795.60", "1,795.60", false),
            ("0,50 €", "0.5", true),
            ("€12.00", "-12", true),
            ("12 €", "12,00", true),
            ("€12.00", "12.5", false),
            ("€12.00", "2027-12-01", false),
            ("€12.00", "12 rue des Lilas", false),
            ("12,03", "12.03.2027", false),
            ("1,795", "1795", true),
            ("1,795", "1.795", true),
            ("¥1,500", "1500", true),
            ("¥1,500", "1.5", false),
            ("1 234 567,00", "1234567", true),
            ("12 345.67", "1234567", false),
        ] {
            assert_eq!(finds(search, value), is_expected, "{search} in {value}");
        }
    }

    #[test]
    fn a_phone_number_is_found_with_or_without_its_spaces_and_its_country() {
        let forms = [
            "0639987041",
            "06 39 98 70 41",
            "06.39.98.70.41",
            "06-39-98-70-41",
            "06\u{a0}39\u{a0}98\u{a0}70\u{a0}41",
            "639987041",
            "+33639987041",
            "+33 6 39 98 70 41",
            "+33 (0)6 39 98 70 41",
            "0033 6 39 98 70 41",
        ];
        for search in forms {
            for value in forms {
                assert!(finds(search, value), "{search} in {value}");
                assert!(
                    finds(search, &format!("Tel. {value} 75001 Paris")),
                    "{search} in {value}"
                );
            }
            for value in [
                "07 39 98 70 41",
                "06 39 98 70 42",
                "06399870411",
                "FR7630006000639987041",
            ] {
                assert!(!finds(search, value), "{search} in {value}");
            }
        }

        assert!(finds("02 555 01 23", "+32 2 555 01 23"));
        assert!(finds("+49 30 23125000", "030/23125000"));
        assert!(finds("2025550123", "+1 (202) 555-0123"));
        assert!(!finds("+32 6 39 98 70 41", "+33 6 39 98 70 41"));
    }

    #[test]
    fn the_words_around_a_number_are_kept_and_words_alone_are_no_number() {
        let others = |search: &str| NumberSearch::parse(search).map(|number| number.other_words);
        assert_eq!(others("EDF 1 795,60 € mars").as_deref(), Some("EDF mars"));
        assert_eq!(others("EDF 2027 795,60").as_deref(), Some("EDF 2027"));
        for search in ["", "€", "lyon", "B-77", "00777", "1,2,3"] {
            assert_eq!(others(search), None, "{search}");
        }
    }

    fn finds(search: &str, value: &str) -> bool {
        let number = NumberSearch::parse(search).unwrap();
        assert_eq!(number.other_words(), "", "{search}");
        number.is_in(value)
    }
}
