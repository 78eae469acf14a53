//! Guesses a category from the words of a name (`BOULANGERIE`) or of a purpose (`Miete`).
//!
//! The words are in `trades/`. A section's title is its category, and `[none]` has what only looks
//! like a trade. An entry is up to four words. `boulang*` stands for the beginning of a word, and
//! `*apotheke` for its end. `?hotel` is weak: other businesses are named after it, so any other
//! entry wins. Otherwise the first in the text wins.

use std::{collections::HashMap, sync::LazyLock};

use super::{category, spelling};

const PHRASE_WORDS_MAX: usize = 4;
/// The shortest and the longest beginning or end of a word that an entry can name. Bytes.
const AFFIX_BYTES: std::ops::RangeInclusive<usize> = 4..=24;
/// What follows one of these says where a business is, as in `Café du Théâtre`.
const PREPOSITIONS: [&str; 11] = [
    "de", "du", "des", "am", "an", "im", "beim", "zum", "zur", "at", "of",
];
/// The word after one of these is the name of a street.
const STREET_BEFORE: [&str; 7] = ["rue", "ru", "avenu", "av", "bd", "boulevard", "quai"];
/// The word before one of these is the name of a street.
const STREET_AFTER: [&str; 9] = [
    "street", "road", "rd", "lane", "ave", "blvd", "strasse", "str", "platz",
];

static TRADES: LazyLock<Keywords> =
    LazyLock::new(|| Keywords::parse(include_str!("trades/trades.txt")));
static PURPOSES: LazyLock<Keywords> =
    LazyLock::new(|| Keywords::parse(include_str!("trades/purposes.txt")));
static HEADINGS: LazyLock<Keywords> =
    LazyLock::new(|| Keywords::parse(include_str!("trades/headings.txt")));

/// The category for a bank's or a person's own heading, such as `Lebensmittel`, or for a merchant
/// category code.
#[must_use]
pub fn category_of_heading(text: &str) -> Option<&'static str> {
    match text.trim() {
        "" => None,
        code if code.len() == 4 && code.bytes().all(|byte| byte.is_ascii_digit()) => {
            category::from_merchant_code(code.parse().ok()?)
        }
        id if category::ALL.contains(&id) => category::from_id(id),
        text => HEADINGS
            .find(text)
            .map_or_else(|| category_of_purpose(text), |found| found.category),
    }
}

/// The category of the trade that a name mentions. Streets and the towns that are known are passed
/// over.
#[must_use]
pub fn category_of_name(name: &str) -> Option<&'static str> {
    TRADES.find(name)?.category
}

/// The category of what a transfer, a direct debit or a bank's own charge says that it is for.
#[must_use]
pub fn category_of_purpose(text: &str) -> Option<&'static str> {
    let found = PURPOSES.find(text)?;
    // "Fees" are the bank's, unless they follow the name of a school.
    if found.is_weak && found.index > 0 {
        category_of_name(text).or(found.category)
    } else {
        found.category
    }
}

/// The category of the trade that these normalised words mention.
pub(super) fn category_of_words(words: &[String]) -> Option<&'static str> {
    TRADES.find_in(words.to_vec())?.category
}

/// The category and the number of words of the trade with which these words begin.
pub(super) fn leading_trade(words: &[String]) -> Option<(&'static str, usize)> {
    TRADES
        .leading_entry(words)
        .and_then(|(found, length)| Some((found.category?, length)))
}

/// A list of words with their categories.
#[derive(Default)]
pub(super) struct Keywords {
    phrases: HashMap<String, KeywordMatch>,
    beginnings: HashMap<String, KeywordMatch>,
    endings: HashMap<String, KeywordMatch>,
}

#[derive(Clone, Copy)]
pub(super) struct KeywordMatch {
    pub(super) category: Option<&'static str>,
    is_weak: bool,
    /// The position of its first word in the text.
    index: usize,
}

impl Keywords {
    /// Parses a built-in list of keywords, whose sections are titled with their categories. The
    /// module's comment explains the marks `*` and `?`.
    pub(super) fn parse(list: &'static str) -> Self {
        let mut keywords = Self::default();
        for (title, entry) in spelling::section_entries(list) {
            let table = match entry {
                _ if entry.ends_with('*') => &mut keywords.beginnings,
                _ if entry.contains('*') => &mut keywords.endings,
                _ => &mut keywords.phrases,
            };
            let found = KeywordMatch {
                category: category::from_id(title),
                is_weak: entry.starts_with('?'),
                index: 0,
            };
            table.insert(
                without_and(spelling::normalise_words(entry)).join(" "),
                found,
            );
        }
        keywords
    }

    /// The keyword that decides the category of a text. See [`Self::find_in`].
    pub(super) fn find(&self, text: &str) -> Option<KeywordMatch> {
        self.find_in(spelling::normalise_words(text))
    }

    /// The keyword that decides the category of these normalised words: the first strong one with a
    /// category, or else a weak one. Known towns are passed over, and so are keywords that name a
    /// street or a place.
    fn find_in(&self, words: Vec<String>) -> Option<KeywordMatch> {
        let words = without_and(words);
        let is_in = |list: &[&str], index: usize| {
            words
                .get(index)
                .is_some_and(|word| list.contains(&word.as_str()))
        };
        let mut index = 0;
        let mut weak = None::<KeywordMatch>;
        while index < words.len() {
            let town = spelling::town_length(&words[index..]).unwrap_or(0);
            let Some((found, length)) = self
                .leading_entry(&words[index..])
                .filter(|(_, length)| *length > town)
            else {
                index += town.max(1);
                continue;
            };

            // An article may stand between, as in `rue de la Poste`.
            let follows = |list: &[&str], reach: usize| {
                (index.saturating_sub(reach)..index).any(|index| is_in(list, index))
            };
            let is_place = follows(&STREET_BEFORE, 3)
                || is_in(&STREET_AFTER, index + length)
                || (follows(&PREPOSITIONS, 2)
                    && weak.is_some_and(|weak| weak.category != Some("bank")));
            match found.is_weak {
                _ if is_place => {}
                false if found.category.is_some() => {
                    return Some(KeywordMatch { index, ..found });
                }
                _ if weak.is_some_and(|weak| weak.category.is_some()) => {}
                _ => weak = Some(KeywordMatch { index, ..found }),
            }
            index += length;
        }
        weak
    }

    /// The longest entry with which these words begin, and its number of words.
    fn leading_entry(&self, words: &[String]) -> Option<(KeywordMatch, usize)> {
        let mut key = String::with_capacity(64);
        let mut phrase = None;
        for (word, length) in words.iter().zip(1..=PHRASE_WORDS_MAX) {
            key.push_str(word);
            if let Some(found) = self.phrases.get(&key) {
                phrase = Some((*found, length));
            }
            key.push(' ');
        }
        if phrase.is_some() {
            return phrase;
        }

        // The end of a German compound says what it is, so it comes first.
        let word = words.first()?;
        let sizes = || AFFIX_BYTES.rev().filter(|size| *size <= word.len());
        let found = sizes()
            .find_map(|size| self.endings.get(word.get(word.len() - size..)?))
            .or_else(|| sizes().find_map(|size| self.beginnings.get(word.get(..size)?)))?;
        Some((*found, 1))
    }
}

/// Removes each `&` from normalised words, since many banks drop it.
fn without_and(mut words: Vec<String>) -> Vec<String> {
    words.retain(|word| word != spelling::AND);
    words
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_entry_can_match_and_has_one_known_category() {
        for list in [
            include_str!("trades/trades.txt"),
            include_str!("trades/purposes.txt"),
            include_str!("trades/headings.txt"),
        ] {
            let mut seen = HashMap::new();
            let mut wrong = Vec::new();
            for (title, entry) in spelling::section_entries(list) {
                let words = without_and(spelling::normalise_words(entry));
                let fits = match &words[..] {
                    [word] if entry.contains('*') => AFFIX_BYTES.contains(&word.len()),
                    words => !entry.contains('*') && (1..=PHRASE_WORDS_MAX).contains(&words.len()),
                };
                let is_known = title == "none" || category::ALL.contains(&title);
                let first = *seen
                    .entry((words, entry.contains('*'), entry.ends_with('*')))
                    .or_insert(title);
                if !fits || !is_known || first != title {
                    wrong.push((title, entry));
                }
            }
            assert_eq!(wrong, []);
        }
    }

    #[test]
    fn a_trade_is_found_in_the_name_and_not_in_its_place() {
        for (name, category) in [
            ("BOULANG DU PORT", Some("groceries")),
            ("PHIE DU MARCHE", Some("health")),
            ("Löwenapotheke", Some("health")),
            ("LANDBAECKEREI OTT", Some("groceries")),
            ("THEATRE DU GARAGE", Some("leisure")),
            ("MUSEUM CAFE", Some("restaurants")),
            ("CHURCH ROAD TRADING", None),
            ("DUVAL RUE DE LA PISCINE", None),
            ("DUVAL BAR LE DUC", None),
            ("OKAFOR LEAMINGTON SPA", None),
            ("HOTEL DE VILLE", None),
            ("BARNABY", None),
        ] {
            assert_eq!(category_of_name(name), category, "{name}");
        }
    }

    #[test]
    fn a_purpose_is_found_anywhere_in_a_label() {
        for (label, category) in [
            ("VIR SEPA M DUVAL LOYER MARS", Some("home")),
            ("Kd-Nr. 4471 Abschlag Strom", Some("energy")),
            ("FRAIS TENUE DE COMPTE", Some("bank")),
            ("FRAIS DE CANTINE", Some("education")),
            ("ASHDOWN SCHOOL FEES", Some("education")),
            ("ECHEANCE PRET 0012", Some("loans")),
            ("PRET A MANGER", None),
            ("RETRAIT DAB 12/01", Some("cash")),
            ("Danke für gestern", None),
        ] {
            assert_eq!(category_of_purpose(label), category, "{label}");
        }
    }
}
