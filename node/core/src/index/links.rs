//! Finds a company's records by whether they are linked, which means about one customer or about
//! everybody.

use super::{
    Index,
    encoding::{Record, as_str},
    page,
    words::{self, Fit, Words},
};

/// Phone numbers are compared by this many last digits, so that a country's prefix makes no
/// difference.
const PHONE_DIGITS: usize = 9;
/// Part of the name of each field that holds a phone number.
pub(super) const PHONE: &str = "phone";
/// Most records that one look-up returns.
const FOUND_MAX: usize = 1_000;
/// Most words of one look-up. Further ones are ignored.
const WORDS_MAX: usize = 6;

/// How to look for records that are about nobody. Case and accents make no difference.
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
    digits
        .len()
        .checked_sub(PHONE_DIGITS)
        .map(|start| digits[start..].to_owned())
}

impl Index {
    /// Up to 1,000 records about nobody, by the order of their paths.
    #[must_use]
    pub fn unlinked(&self, lookup: Lookup<'_>) -> Vec<String> {
        let each_word = |text, least: Fit| {
            let words = Words::of(text, WORDS_MAX)?;
            Some(self.unlinked_with(words.longest(), |record| {
                let has = |word| {
                    record
                        .fields()
                        .any(|one| words::fit(word, one.searched).is_some_and(|fit| fit <= least))
                };
                words.iter().all(has)
            }))
        };

        let found = match lookup {
            Lookup::Words(text) => each_word(text, Fit::Whole),
            Lookup::Beginnings(text) => each_word(text, Fit::Beginning),
            Lookup::Phrase(text) => Words::of(text, usize::MAX).map(|words| {
                self.unlinked_with(words.longest(), |record| {
                    record.fields().any(|one| words.are_phrase_in(one.searched))
                })
            }),
            Lookup::Phone(text) => phone_key(text).map(|key| {
                self.unlinked_with(PHONE.as_bytes(), |record| {
                    let mut phones = record
                        .fields()
                        .filter(|field| as_str(field.name).contains(PHONE));
                    phones.any(|phone| phone_key(as_str(phone.searched)).as_ref() == Some(&key))
                })
            }),
        };
        found.unwrap_or_default()
    }

    /// The first records about nobody that fit. Each of them has these bytes in a text or in the
    /// name of a field.
    fn unlinked_with(&self, folded: &[u8], fits: impl Fn(Record<'_>) -> bool) -> Vec<String> {
        let mut paths = Vec::new();
        for (kind, table) in &self.tables {
            let mut found = Vec::new();
            table.pages.scan(folded, |record| {
                if !record.is_linked() && fits(record) {
                    found.push(record);
                }
            });
            let first = page(
                found,
                |one, other| one.id().cmp(other.id()),
                0,
                (FOUND_MAX - paths.len()) as u32,
            );
            paths.extend(first.map(|record| record.path(kind)));
        }
        paths
    }
}
