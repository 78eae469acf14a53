//! Spells names alike however a bank prints them, and reads the lists of names that are built in.
//!
//! A list has sections, each under a `[title]`. Empty lines and lines that begin with `#` are
//! skipped.

use std::{collections::HashSet, sync::LazyLock};

use unicode_normalization::{UnicodeNormalization, char::is_combining_mark};

/// Only this many characters of a text are read. A transfer's purpose has 140, and banks add their
/// own words.
const CHARACTERS_MAX: usize = 400;
const TOWN_WORDS_MAX: usize = 5;
/// The word that stands for `&` and for "and" in each language.
pub(super) const AND: &str = "&";

static TOWNS: LazyLock<HashSet<String>> = LazyLock::new(|| {
    let towns = section_entries(include_str!("brands/towns.txt"));
    towns
        .map(|(_, town)| {
            normalise_words(town)
                .iter()
                .map(|word| abbreviate(word))
                .collect()
        })
        .collect()
});

/// Splits a text into lowercase words without accents, and numbers. An `e` after `a`, `o` or `u` is
/// dropped, so `Müller`, `MUELLER` and `MULLER` become the same word. "And" in each language
/// becomes [`AND`].
pub(super) fn normalise_words(text: &str) -> Vec<String> {
    let mut words = Vec::<String>::new();
    let mut last = ' ';
    let mut add = |letter: char| {
        let continues_word = last.is_alphanumeric() && last.is_numeric() == letter.is_numeric();
        match words.last_mut() {
            _ if letter == '&' => words.push(AND.to_owned()),
            _ if !letter.is_alphanumeric()
                || (letter == 'e' && matches!(last, 'a' | 'o' | 'u')) => {}
            Some(word) if continues_word => word.push(letter),
            _ => words.push(letter.into()),
        }
        last = letter;
    };

    for letter in text.chars().take(CHARACTERS_MAX) {
        match letter {
            _ if letter.is_ascii() => add(letter.to_ascii_lowercase()),
            'ß' => "ss".chars().for_each(&mut add),
            'œ' | 'Œ' => add('o'),
            _ => letter
                .to_lowercase()
                .nfd()
                .filter(|part| !is_combining_mark(*part))
                .for_each(&mut add),
        }
    }

    for word in words
        .iter_mut()
        .filter(|word| matches!(word.as_str(), "and" | "et" | "und"))
    {
        AND.clone_into(word);
    }
    words
}

/// The number of words in the longest known town with which these words begin.
pub(super) fn town_length(words: &[String]) -> Option<usize> {
    let mut key = String::with_capacity(64);
    let mut longest = None;
    for (word, length) in words.iter().zip(1..=TOWN_WORDS_MAX) {
        key.push_str(abbreviate(word));
        if TOWNS.contains(&key) {
            longest = Some(length);
        }
    }
    longest
}

fn abbreviate(word: &str) -> &str {
    match word {
        "saint" | "sankt" => "st",
        "sainte" => "ste",
        "fort" => "ft",
        word => word,
    }
}

/// The lines of a list, each with the title of its section.
pub(super) fn section_lines(
    list: &'static str,
) -> impl Iterator<Item = (&'static str, &'static str)> {
    let mut title = "";
    list.lines()
        .filter(|line| !line.is_empty() && !line.starts_with('#'))
        .filter_map(move |line| {
            let new_title = line
                .strip_prefix('[')
                .and_then(|line| line.strip_suffix(']'));
            title = new_title.unwrap_or(title);
            new_title.is_none().then_some((title, line))
        })
}

/// The entries of a list that separates them by commas, each with the title of its section.
pub(super) fn section_entries(
    list: &'static str,
) -> impl Iterator<Item = (&'static str, &'static str)> {
    section_lines(list)
        .flat_map(|(title, line)| line.split(',').map(move |entry| (title, entry.trim())))
}
