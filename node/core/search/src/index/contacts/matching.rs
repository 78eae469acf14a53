//! Matches a search against the words of one contact, by the rule of [`terms`].
//!
//! Own records are known in full, so a part of a name or of a customer number is enough, and the
//! beginning of a word of any other field.

use memchr::memmem::Finder;

use super::entry::{NAME_MARK, PHONE_MARK, SEPARATOR};
use crate::index::{terms, words::match_across_words};

/// The most words in one search for customers. Each has a bit in a mask.
pub const SEARCH_WORDS_MAX: usize = u32::BITS as usize;

/// The mask in which each of these words has matched.
#[must_use]
pub fn all_words_mask(words: &[String]) -> u32 {
    ((1_u64 << words.len().min(SEARCH_WORDS_MAX)) - 1) as u32
}

pub(super) struct ContactSearch<'a> {
    words: Vec<Finder<'a>>,
    all_words: u32,
    /// The digits with which a phone number must end, if the words can be one.
    phone: Option<String>,
    /// All words as one, if there are several.
    joined: Option<String>,
}

impl<'a> ContactSearch<'a> {
    pub(super) fn new(words: &'a [String]) -> Self {
        Self {
            words: words
                .iter()
                .take(SEARCH_WORDS_MAX)
                .map(Finder::new)
                .collect(),
            all_words: all_words_mask(words),
            phone: terms::phone_ending(words),
            joined: terms::joined(words),
        }
    }

    /// Returns a mask in which bit `i` is set if search word `i` matches one of the `fields`. A field
    /// that matches the whole search sets all bits.
    pub(super) fn match_mask(&self, fields: &[u8]) -> u32 {
        let mut mask = 0;
        let fields = fields.split(|byte| *byte == SEPARATOR);
        for (mark, text) in fields.filter_map(<[u8]>::split_first) {
            if self.matches_whole(*mark, text) {
                return self.all_words;
            }
            for (index, word) in self.words.iter().enumerate() {
                let is_part_of_name = *mark == NAME_MARK && word.find(text).is_some();
                if is_part_of_name || match_across_words(word.needle(), text) {
                    mask |= 1 << index;
                }
            }
        }
        mask
    }

    fn matches_whole(&self, mark: u8, text: &[u8]) -> bool {
        let ends_number = |ending: &String| {
            let digits = text.iter().rev().filter(|byte| byte.is_ascii_digit());
            digits.take(ending.len()).eq(ending.as_bytes().iter().rev())
        };
        let is_spelled = |joined: &String| match_across_words(joined.as_bytes(), text);
        mark == PHONE_MARK && self.phone.as_ref().is_some_and(ends_number)
            || self.joined.as_ref().is_some_and(is_spelled)
    }
}
