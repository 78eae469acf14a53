//! Splits a text into words and sentences, and finds the entries of `words.toml` in it.

use std::{collections::HashMap, ops::Range, sync::LazyLock};

use itertools::Itertools;
use serde::Deserialize;
use unicode_normalization::{UnicodeNormalization, char::is_combining_mark};

/// The most words of an entry, when a bill splits them further than the list does.
const WORDS_MAX: usize = 5;
/// A line of at least this length that ends no sentence was wrapped.
const WRAPPED_LINE_MIN_BYTES: usize = 55;

static ROLES: LazyLock<HashMap<String, Role>> = LazyLock::new(|| {
    let lists: HashMap<Role, Vec<String>> =
        toml::from_str(include_str!("words.toml")).expect("a test reads it");
    lists
        .iter()
        .flat_map(|(role, entries)| entries.iter().map(|entry| (entry.replace(' ', ""), *role)))
        .collect()
});

/// The lists of `words.toml`, which explains them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Role {
    Bill,
    Statement,
    CreditNote,
    Reminder,
    Correction,
    SelfBilled,
    Schedule,
    Payslip,
    Quote,
    ProForma,
    Receipt,
    NoBill,
    Disclaimer,
    Reference,
    Issued,
    Date,
    Due,
    OtherDay,
    Renewal,
    Gross,
    Total,
    Payable,
    Premium,
    Former,
    Left,
    Refund,
    Discount,
    OtherSum,
    CreditCard,
    Collected,
    Mandate,
    Transfer,
    Paid,
    PaymentReference,
    Buyer,
    CustomerNumber,
    ContractNumber,
    Office,
}

/// Finds the labels of `words.toml` in a text, and returns the role and the byte range of each,
/// from left to right. Of labels that begin at the same word, the longest wins.
pub(super) fn find(text: &str) -> Vec<(Role, Range<usize>)> {
    let words = split_words(text);
    let mut found = Vec::new();
    let mut first = 0;
    while first < words.len() {
        let mut joined = String::new();
        let mut longest = None;
        for (last, (word, _)) in words.iter().enumerate().skip(first).take(WORDS_MAX) {
            joined.push_str(word);
            if let Some(role) = ROLES.get(&joined) {
                longest = Some((*role, last));
            }
        }

        let (first_word, first_range) = &words[first];
        if longest.is_none() && is_compound_bill(first_word) {
            longest = Some((Role::Bill, first));
        }
        if let Some((role, last)) = longest {
            let (_, last_range) = &words[last];
            found.push((role, first_range.start..last_range.end));
            first = last;
        }
        first += 1;
    }
    found
}

/// Whether a lowercase word is a German compound for a bill, such as "Stromrechnung". After a
/// prefix of up to three letters, as in "Berechnung", the word is not taken for one.
fn is_compound_bill(word: &str) -> bool {
    word.strip_suffix("rechnung")
        .is_some_and(|noun| noun.len() > 3)
        || ["gebuhrenbescheid", "abgabenbescheid", "beitragsbescheid"]
            .iter()
            .any(|notice| word.ends_with(notice))
}

/// Splits a text into its runs of letters and its runs of digits. Each is returned in lower case
/// without accents, with its byte range in `text`.
pub(super) fn split_words(text: &str) -> Vec<(String, Range<usize>)> {
    let mut words: Vec<(String, Range<usize>)> = Vec::new();
    for (start, letter) in text
        .char_indices()
        .filter(|(_, letter)| letter.is_alphanumeric())
    {
        let folded = letter
            .to_lowercase()
            .nfkd()
            .filter(|part| !is_combining_mark(*part));
        let end = start + letter.len_utf8();
        match words.last_mut() {
            Some((word, range))
                if range.end == start
                    && word.ends_with(char::is_numeric) == letter.is_numeric() =>
            {
                word.extend(folded);
                range.end = end;
            }
            _ => words.push((folded.collect(), start..end)),
        }
    }
    words
}

pub fn split_sentences(paragraph: &str) -> Vec<String> {
    let mut sentences = Vec::new();
    let mut start = 0;
    for (mark, _) in paragraph.match_indices(['.', '!', '?']) {
        // A point that a small letter or a digit follows ends an abbreviation, and one after a
        // number ends the day in a German date.
        let last_word = paragraph[..mark].rsplit(' ').next().unwrap_or_default();
        let end = mark + 1;
        let rest = paragraph[end..].strip_prefix(' ').unwrap_or_default();
        if last_word.parse::<u8>().is_err() && rest.starts_with(char::is_uppercase) {
            sentences.push(paragraph[start..end].to_owned());
            start = end;
        }
    }
    sentences.push(paragraph[start..].to_owned());
    sentences
}

/// Splits a text into its sentences, which may be wrapped, and the rows of its tables.
pub(super) fn split_passages(text: &str) -> Vec<String> {
    let mut passages: Vec<String> = Vec::new();
    let mut is_wrapped = false;
    for line in text.lines().map(str::trim) {
        let is_continuation = is_wrapped || line.starts_with(char::is_lowercase);
        match passages.last_mut() {
            Some(last) if is_continuation && !line.contains('\t') => last.extend([" ", line]),
            _ => passages.push(line.to_owned()),
        }
        is_wrapped = line.len() >= WRAPPED_LINE_MIN_BYTES
            && !line.contains('\t')
            && !line.ends_with(['.', '!', '?']);
    }

    passages
        .iter()
        .flat_map(|passage| split_sentences(passage))
        .filter(|sentence| !sentence.is_empty())
        .collect()
}

/// Whether a text has one of the words in `list`, regardless of case and accents.
pub fn has_any_word(text: &str, list: &str) -> bool {
    split_words(text)
        .iter()
        .any(|(word, _)| is_listed(word, list))
}

/// Whether a word in lower case is in `list`. Blanks separate the list's words, and one that ends
/// in `*` matches any word that begins so.
pub(super) fn is_listed(word: &str, list: &str) -> bool {
    list.split_whitespace()
        .any(|entry| match entry.strip_suffix('*') {
            Some(stem) => word.starts_with(stem),
            None => word == entry,
        })
}

/// Whether a text has one of the phrases, which are in lower case and begin with a blank.
pub(super) fn has_phrase(text: &str, phrases: &[&str]) -> bool {
    let words = split_words(text)
        .into_iter()
        .map(|(word, _)| word)
        .join(" ");
    let padded = format!(" {words} ");
    phrases.iter().any(|phrase| padded.contains(*phrase))
}

pub fn has_role(text: &str, role: Role) -> bool {
    find(text).iter().any(|(found, _)| *found == role)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_entry_is_found_whole_and_in_one_role() {
        let lists: HashMap<Role, Vec<String>> = toml::from_str(include_str!("words.toml")).unwrap();
        for (role, entries) in lists {
            entries
                .iter()
                .for_each(|entry| assert_eq!(find(entry), [(role, 0..entry.len())], "{entry}"));
        }
        assert_eq!(find("Date d’Échéance : 3"), [(Role::Due, 0..19)]);
    }
}
