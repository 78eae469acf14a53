//! Finds a company's records by whether they are linked, which means about one customer or about
//! everybody.

use super::{
    Index,
    encoding::{EncodedRecord, as_str},
    sorted_page,
    words::{self, MatchQuality, SearchWords},
};

/// Phone numbers are compared by this many last digits, so that a country's prefix makes no
/// difference.
pub(super) const PHONE_DIGITS: usize = 9;
/// Part of the name of each field that holds a phone number.
pub(super) const PHONE: &str = "phone";
/// The most records that one lookup returns.
const FOUND_MAX: usize = 1_000;
/// The most words in one lookup. Further ones are ignored.
const WORDS_MAX: usize = 6;

/// How to look for unlinked records. Case and accents make no difference.
#[derive(Clone, Copy)]
pub enum Lookup<'t> {
    /// One field has these words in this order.
    Phrase(&'t str),
    /// Each word is in some field.
    Words(&'t str),
    /// Each word begins a word of some field.
    Beginnings(&'t str),
    /// A field holds this phone number, however it is written.
    Phone(&'t str),
}

/// The digits by which a phone number is compared. `None` if the text has too few.
#[must_use]
pub fn phone_key(text: &str) -> Option<String> {
    let digits: String = text.chars().filter(char::is_ascii_digit).collect();
    let start = digits.len().checked_sub(PHONE_DIGITS)?;
    Some(digits[start..].to_owned())
}

impl Index {
    /// Returns the paths of up to 1,000 unlinked records, in order.
    #[must_use]
    pub fn find_unlinked(&self, lookup: Lookup<'_>) -> Vec<String> {
        let found = match lookup {
            Lookup::Words(text) => self.unlinked_by_words(text, MatchQuality::Whole),
            Lookup::Beginnings(text) => self.unlinked_by_words(text, MatchQuality::Beginning),
            Lookup::Phrase(text) => self.unlinked_by_phrase(text),
            Lookup::Phone(text) => self.unlinked_by_phone(text),
        };
        found.unwrap_or_default()
    }

    /// Returns the paths of the unlinked records that have each word of `text` in some field, with
    /// a match at least as good as `worst_fit`. Returns `None` if `text` has no words.
    fn unlinked_by_words(&self, text: &str, worst_fit: MatchQuality) -> Option<Vec<String>> {
        let words = SearchWords::parse(text, WORDS_MAX)?;
        let has_word = |record: EncodedRecord<'_>, word: &[u8]| {
            let mut fits = record
                .fields()
                .filter_map(|field| words::match_word(word, field.search_text));
            fits.any(|fit| fit <= worst_fit)
        };
        Some(self.scan_unlinked(words.longest(), |record| {
            words.iter().all(|word| has_word(record, word))
        }))
    }

    fn unlinked_by_phrase(&self, text: &str) -> Option<Vec<String>> {
        let words = SearchWords::parse(text, usize::MAX)?;
        Some(self.scan_unlinked(words.longest(), |record| {
            record
                .fields()
                .any(|field| words.match_phrase(field.search_text))
        }))
    }

    fn unlinked_by_phone(&self, text: &str) -> Option<Vec<String>> {
        let key = phone_key(text)?;
        Some(self.scan_unlinked(PHONE.as_bytes(), |record| {
            let mut phones = record
                .fields()
                .filter(|field| as_str(field.name).contains(PHONE));
            phones.any(|phone| phone_key(as_str(phone.search_text)).as_ref() == Some(&key))
        }))
    }

    /// The paths of the first unlinked records that match. To speed the scan up, each of them must
    /// have the folded bytes of `needle` in a text or in the name of a field.
    fn scan_unlinked(
        &self,
        needle: &[u8],
        matches: impl Fn(EncodedRecord<'_>) -> bool,
    ) -> Vec<String> {
        let mut paths = Vec::new();
        for (kind, table) in &self.tables {
            let mut found = Vec::new();
            table.pages.scan(needle, |record| {
                if !record.is_linked() && matches(record) {
                    found.push(record);
                }
            });

            let remaining = (FOUND_MAX - paths.len()) as u32;
            let first = sorted_page(found, |a, b| a.id().cmp(b.id()), 0, remaining);
            paths.extend(first.map(|record| record.path(kind)));
        }
        paths
    }
}
