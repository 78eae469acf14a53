//! Splits a bank's label into words, and looks them up in `words.toml`.

use std::{
    collections::{BTreeMap, HashMap},
    sync::LazyLock,
};

use allod_text::names::key;
use serde::Deserialize;

use super::brands::Country;

/// The most words that are read of one label, and the most in an entry of the table.
const WORDS_MAX: usize = 48;
const PHRASE_WORDS_MAX: usize = 4;
const DOMAIN_ENDINGS: [&str; 13] = [
    "com", "fr", "de", "co", "uk", "net", "org", "eu", "io", "gov", "gouv", "tv", "ai",
];

/// What a word or a phrase does in a label. It may have several classes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Class {
    /// This and the next three come in front of the name, or in a column for the type, and show the
    /// means of payment.
    Card,
    Debit,
    Transfer,
    Standing,
    /// Any other word of the bank's in front of the name.
    Lead,
    /// Joins the bank's words to the name: `to`, `vers`.
    Link,
    /// Belongs to the bank's words if a number follows it.
    BeforeDate,
    /// Belongs to the bank's words if it follows a number.
    Month,
    /// A label that begins with one of these two names nobody.
    Cash,
    Cheque,
    /// A name that begins with it says what was paid, and not to whom.
    Charge,
    /// Says anywhere in a name that it is a fee.
    Fee,
    /// Ends a name, and never begins one.
    End,
    /// Ends a name, except in a card payment, which has no purpose.
    Purpose,
    /// Ends a name if a colon follows it.
    Tag,
    /// A legal form behind a name, and one in front of it.
    Form,
    FirstForm,
    /// Stays in the name, and shows that it is no person's.
    Firm,
    /// Takes payments for a shop, whose name follows. The second kind does so only before a star.
    Processor,
    StarProcessor,
    /// An article or a preposition, with which no name ends.
    Small,
    /// A name that has only such words, and others of the bank's, is nobody's.
    Generic,
    Title,
    Given,
    Family,
    /// This and the next two show the means of payment from behind the name.
    CardMark,
    DebitMark,
    TransferMark,
    /// This and the next five are recognised in a column for the type: the codes of OFX, ISO 20022,
    /// SWIFT and of single banks.
    CardCode,
    DebitCode,
    TransferCode,
    StandingCode,
    CashCode,
    FeeCode,
    /// The code of an American state, and that of a country.
    State,
    Country,
    /// The first, two kinds of middle and the last word of a town's name that has several.
    TownStart,
    TownLink,
    TownArticle,
    TownEnd,
    /// A large town's name as it is cut short in front of a shop's.
    CutTown,
}

/// One class can stand wherever a list of classes is asked for.
impl AsRef<[Self]> for Class {
    fn as_ref(&self) -> &[Self] {
        std::slice::from_ref(self)
    }
}

/// What the table says about a word or a phrase.
#[derive(Clone, Copy, Default)]
pub(super) struct Entry {
    classes: u64,
    /// The country, if only its language has this entry.
    pub(super) country: Option<Country>,
    begins_phrase: bool,
}

impl Entry {
    /// Whether the word or phrase has at least one of these classes.
    pub(super) fn has_class(self, classes: impl AsRef<[Class]>) -> bool {
        classes
            .as_ref()
            .iter()
            .any(|class| self.classes & (1 << *class as u8) != 0)
    }
}

static TABLE: LazyLock<HashMap<String, Entry>> = LazyLock::new(parse_table);

/// Parses `words.toml` into a table from each word or phrase to its classes. An entry gets a
/// country only if French alone or German alone lists it. The first word of each phrase is marked,
/// so that lookups know to read on.
fn parse_table() -> HashMap<String, Entry> {
    let languages: BTreeMap<String, BTreeMap<Class, String>> =
        toml::from_str(include_str!("words.toml"))
            .expect("the table is built in, and a test reads it");
    let mut table: HashMap<String, Entry> = HashMap::new();
    for (language, lists) in &languages {
        let country = match language.as_str() {
            "fr" => Some(Country::France),
            "de" => Some(Country::Germany),
            _ => None,
        };
        for (class, list) in lists {
            for phrase in list.split(',').map(str::trim) {
                let entry = table.entry(phrase.to_owned()).or_default();
                entry.country = if entry.classes == 0 || entry.country == country {
                    country
                } else {
                    None
                };
                entry.classes |= 1 << *class as u8;
                if let Some((first, _)) = phrase.split_once(' ') {
                    table.entry(first.to_owned()).or_default().begins_phrase = true;
                }
            }
        }
    }
    table
}

/// What separates a word from the one before it. Of several separators, the latest variant wins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Gap {
    Space,
    /// Several spaces, a comma, a dash or a new line.
    Wide,
    Colon,
    Slash,
    Star,
}

/// One word of a label.
#[derive(Clone)]
pub(super) struct Word<'t> {
    pub(super) text: &'t str,
    /// The label from this word on.
    pub(super) rest: &'t str,
    /// Its letters and digits, as [`key`] writes them.
    pub(super) key: String,
    pub(super) gap: Gap,
    pub(super) digit_count: usize,
    entry: Entry,
}

impl<'t> Word<'t> {
    /// Builds a word, and looks up its classes. `rest` is the label from this word on, and `gap` is
    /// what precedes it.
    pub(super) fn new(text: &'t str, rest: &'t str, gap: Gap) -> Self {
        let key = key_without_spaces(text);
        let mut entry = TABLE.get(&key).copied().unwrap_or_default();
        if entry.classes == 0 && text.contains('-') {
            entry = hyphenated_entry(text).unwrap_or(entry);
        }

        Self {
            text,
            rest,
            gap,
            digit_count: key.bytes().filter(u8::is_ascii_digit).count(),
            key,
            entry,
        }
    }

    pub(super) fn has_class(&self, classes: impl AsRef<[Class]>) -> bool {
        self.entry.has_class(classes)
    }

    /// Whether banks use it in their own part of a label.
    pub(super) fn is_bank_word(&self) -> bool {
        use Class::{Card, Charge, Debit, End, Fee, Generic, Lead, Month, Purpose, Transfer};
        self.has_class([
            Generic, Lead, Card, Debit, Transfer, Charge, Fee, End, Purpose, Month,
        ])
    }

    /// Whether it is a number, a date, a reference or a masked card number.
    pub(super) fn is_code(&self) -> bool {
        let is_masked = self.key.len() > 2 && self.key.bytes().all(|letter| letter == b'x');
        self.digit_count > 1
            || (self.digit_count == 1 && self.key.len() == 1)
            || is_masked
            || self.text.starts_with('#')
    }

    /// The letters in front of a number that is glued to them, as a word: `FOURNIL` of
    /// `FOURNIL75PARIS`. Returns `None` if there are fewer than three, or if letters and digits
    /// alternate further.
    pub(super) fn before_digits(&self) -> Option<Self> {
        let (letters, rest) = self
            .text
            .split_at(self.text.find(|letter: char| letter.is_ascii_digit())?);
        let is_one_number = !rest
            .trim_start_matches(|letter: char| !letter.is_alphabetic())
            .contains(char::is_numeric);
        let letters = letters.trim_end_matches(|letter: char| !letter.is_alphabetic());
        (is_one_number && letters.len() >= 3).then(|| Self::new(letters, self.rest, self.gap))
    }

    pub(super) fn is_domain(&self) -> bool {
        self.text
            .rsplit_once('.')
            .is_some_and(|(name, ending)| name.len() > 1 && is_domain_ending(ending))
    }

    pub(super) fn is_in_capitals(&self) -> bool {
        !self.text.contains(char::is_lowercase)
    }
}

/// The entry for a hyphenated word that is not listed itself, with the classes of all its parts.
/// The parts must all be bank words, as in `Online-Überweisung`, or all given names, as in
/// `Jean-Luc`.
fn hyphenated_entry(text: &str) -> Option<Entry> {
    use Class::{Card, Debit, Generic, Lead, Standing, Transfer};
    let parts: Vec<Entry> = text
        .split('-')
        .map(|part| {
            TABLE
                .get(&key_without_spaces(part))
                .copied()
                .unwrap_or_default()
        })
        .collect();
    let are_bank_words = parts
        .iter()
        .all(|part| part.has_class([Lead, Card, Debit, Transfer, Standing, Generic]));
    if !are_bank_words && !parts.iter().all(|part| part.has_class(Class::Given)) {
        return None;
    }

    let classes = parts.iter().fold(0, |all, part| all | part.classes);
    Some(Entry {
        classes,
        ..*parts.last()?
    })
}

fn key_without_spaces(text: &str) -> String {
    let mut key = key(text);
    key.retain(|letter| letter != ' ');
    key
}

fn is_domain_ending(text: &str) -> bool {
    DOMAIN_ENDINGS
        .iter()
        .any(|ending| ending.eq_ignore_ascii_case(text))
}

/// Which separator the character `letter` is, between the `word` so far and the text `after` it.
/// Returns `None` if it belongs to the word, as a letter does, or the punctuation in `12/03`, `c/o`
/// or `shop.com`.
fn classify_gap(letter: char, word: &str, after: &str) -> Option<Gap> {
    let is_digit = |letter: char| letter.is_ascii_digit();
    match letter {
        ',' | ':' | '/' if word.ends_with(is_digit) && after.starts_with(is_digit) => None,
        '/' if word.len() == 1 && after.starts_with(char::is_alphabetic) => None,
        '.' => {
            let next = after
                .split(|letter: char| !letter.is_alphabetic())
                .next()
                .unwrap_or_default();
            let follows_word = word
                .chars()
                .rev()
                .take_while(|letter| letter.is_alphabetic())
                .count()
                >= 3;
            let is_space = follows_word && next.len() >= 2 && !is_domain_ending(next);
            (is_space || word.eq_ignore_ascii_case("www")).then_some(Gap::Space)
        }
        '*' => Some(Gap::Star),
        '/' | '\\' => Some(Gap::Slash),
        ':' => Some(Gap::Colon),
        ',' | ';' | '|' | '(' | ')' | '[' | ']' | '<' | '>' | '~' | '"' => Some(Gap::Wide),
        _ if letter.is_control() => Some(Gap::Wide),
        _ => (letter.is_whitespace() || letter == '_').then_some(Gap::Space),
    }
}

/// Splits a label into at most [`WORDS_MAX`] words.
pub(super) fn split_label(label: &str) -> Vec<Word<'_>> {
    let mut words = Vec::new();
    let mut start = 0;
    let mut gap_before = None;
    for (offset, letter) in label.char_indices().chain([(label.len(), ' ')]) {
        let text = &label[start..offset];
        let next = offset + letter.len_utf8();
        let found = classify_gap(letter, text, label.get(next..).unwrap_or_default());

        // A number sign begins a word of its own.
        let Some(found) = found.or((letter == '#' && !text.is_empty()).then_some(Gap::Space))
        else {
            continue;
        };

        if text.contains(char::is_alphanumeric) || matches!(text, "&" | "+") {
            words.push(Word::new(
                text,
                &label[start..],
                gap_before.unwrap_or(Gap::Space),
            ));
            gap_before = Some(found);
        } else {
            gap_before = gap_before.max(Some(found)).max(Some(Gap::Wide));
        }

        start = if letter == '#' { offset } else { next };
        if words.len() == WORDS_MAX {
            break;
        }
    }
    words
}

/// Finds the longest word or phrase of one of these classes with which `words` begin. Returns its
/// number of words and its entry.
pub(super) fn leading_phrase(
    words: &[Word<'_>],
    classes: impl AsRef<[Class]> + Copy,
) -> Option<(usize, Entry)> {
    let first = words.first()?;
    let mut found = first.has_class(classes).then_some((1, first.entry));
    if first.entry.begins_phrase {
        let mut text = first.key.clone();
        for (length, word) in (2..=PHRASE_WORDS_MAX).zip(&words[1..]) {
            text.extend([" ", word.key.as_str()]);
            if let Some(entry) = TABLE.get(&text)
                && entry.has_class(classes)
            {
                found = Some((length, *entry));
            }
        }
    }
    found
}

pub(super) fn begins_with_class(words: &[Word<'_>], classes: impl AsRef<[Class]> + Copy) -> bool {
    leading_phrase(words, classes).is_some()
}

/// Whether a word or phrase of one of these classes occurs anywhere among the words.
pub(super) fn contains_class(words: &[Word<'_>], classes: impl AsRef<[Class]> + Copy) -> bool {
    (0..words.len()).any(|start| begins_with_class(&words[start..], classes))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_entry_is_written_as_a_label_is_read() {
        for entry in TABLE.keys() {
            assert!(
                *entry == key(entry) && (1..=PHRASE_WORDS_MAX).contains(&split_label(entry).len()),
                "{entry:?}"
            );
        }
    }
}
