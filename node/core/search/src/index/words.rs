//! Compares texts word by word, without regard to case and accents.
//!
//! A *searched* text is ASCII in any case, or else the result of [`fold`]. So most texts need no
//! second copy, and all can be compared as bytes.

use std::cmp::Ordering;

use unicode_normalization::{UnicodeNormalization, char::is_combining_mark};

/// The text in lowercase, without accents, and with the letters that a keyboard may lack spelled in
/// ASCII. Signs beyond ASCII become spaces, so that any other byte beyond ASCII belongs to a word.
pub(super) fn fold(text: &str) -> String {
    let without_sign = |letter: char| {
        if letter.is_ascii() || letter.is_alphanumeric() || is_combining_mark(letter) {
            letter
        } else {
            ' '
        }
    };
    // Signs go first, since decomposing would turn `™` into letters.
    let letters = text
        .chars()
        .map(without_sign)
        .nfkd()
        .flat_map(char::to_lowercase)
        .filter(|letter| !is_combining_mark(*letter));

    let mut folded = String::with_capacity(text.len());
    for letter in letters {
        match plain_spelling(letter) {
            Some(spelling) => folded.push_str(spelling),
            None => folded.push(without_sign(letter)),
        }
    }
    folded
}

/// How a lowercase letter that Unicode does not decompose is usually typed.
const fn plain_spelling(letter: char) -> Option<&'static str> {
    Some(match letter {
        'æ' => "ae",
        'đ' | 'ð' => "d",
        'ə' => "e",
        'ħ' => "h",
        'ı' => "i",
        'ł' => "l",
        'ŋ' => "n",
        'ø' => "o",
        'œ' => "oe",
        'ß' => "ss",
        'ŧ' => "t",
        'þ' => "th",
        'ς' => "σ",
        // These letters are written for an apostrophe.
        'ʻ' | 'ʼ' => " ",
        _ => return None,
    })
}

/// The alphabetical order of two searched texts.
pub(super) fn compare(a: &[u8], b: &[u8]) -> Ordering {
    a.iter()
        .map(u8::to_ascii_lowercase)
        .cmp(b.iter().map(u8::to_ascii_lowercase))
}

/// How well a word matches a text, best first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum MatchQuality {
    Whole,
    Beginning,
}

/// The folded words that somebody looks for. There is at least one.
pub(super) struct SearchWords(Vec<Vec<u8>>);

impl SearchWords {
    /// Up to `count_max` words of a text, or `None` if it has none.
    pub(super) fn parse(text: &str, count_max: usize) -> Option<Self> {
        let words: Vec<Vec<u8>> = split_words(fold(text).as_bytes())
            .take(count_max)
            .map(<[u8]>::to_vec)
            .collect();
        if words.is_empty() {
            None
        } else {
            Some(Self(words))
        }
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &[u8]> {
        self.0.iter().map(Vec::as_slice)
    }

    /// The word that is likely to be the rarest.
    pub(super) fn longest(&self) -> &[u8] {
        self.iter()
            .max_by_key(|word| word.len())
            .unwrap_or_default()
    }

    /// The worst fit of any of the words in a searched text, or `None` if one is missing.
    pub(super) fn match_quality(&self, text: &[u8]) -> Option<MatchQuality> {
        self.iter().try_fold(MatchQuality::Whole, |worst, word| {
            Some(worst.max(match_word(word, text)?))
        })
    }

    /// Whether a searched text has the words one after the other.
    pub(super) fn match_phrase(&self, text: &[u8]) -> bool {
        if self.match_quality(text) != Some(MatchQuality::Whole) {
            return false;
        }

        let text_words: Vec<&[u8]> = split_words(text).collect();
        text_words.windows(self.0.len()).any(|run| {
            run.iter()
                .zip(self.iter())
                .all(|(found, word)| found.eq_ignore_ascii_case(word))
        })
    }
}

/// Looks for a folded `word` at the beginning of each word of a searched `text`. Returns `Whole` if
/// it equals one of them, `Beginning` if it only begins one, and else `None`.
pub(super) fn match_word(word: &[u8], text: &[u8]) -> Option<MatchQuality> {
    let first = *word.first()?;
    let last_start = text.len().checked_sub(word.len())?;
    let mut best = None;
    for start in memchr::memchr2_iter(first, first.to_ascii_uppercase(), &text[..=last_start]) {
        let end = start + word.len();
        let begins_word = start == 0 || !is_word_byte(text[start - 1]);
        if begins_word && text[start..end].eq_ignore_ascii_case(word) {
            if !text.get(end).copied().is_some_and(is_word_byte) {
                return Some(MatchQuality::Whole);
            }
            best = Some(MatchQuality::Beginning);
        }
    }
    best
}

/// Whether a searched `text` spells the folded `word` from the beginning of one of its words, if
/// spaces and punctuation are skipped. So `oconnor` is in `Sean O'Connor`.
pub(super) fn match_across_words(word: &[u8], text: &[u8]) -> bool {
    let Some(&first) = word.first() else {
        return false;
    };
    memchr::memchr2_iter(first, first.to_ascii_uppercase(), text).any(|start| {
        let begins_word = start == 0 || !is_word_byte(text[start - 1]);
        let letters = text[start..].iter().filter(|byte| is_word_byte(**byte));
        let letters = letters.map(u8::to_ascii_lowercase).take(word.len());
        begins_word && letters.eq(word.iter().copied())
    })
}

fn split_words(text: &[u8]) -> impl Iterator<Item = &[u8]> {
    text.split(|byte| !is_word_byte(*byte))
        .filter(|word| !word.is_empty())
}

const fn is_word_byte(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || !byte.is_ascii()
}
