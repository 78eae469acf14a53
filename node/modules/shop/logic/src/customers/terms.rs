//! The terms by which a customer is found, and the one rule by which a search matches them.
//!
//! Her name and her number match in any part. What she lends is kept only as hashes of whole words,
//! under a key that is drawn anew at each start.

use std::{
    collections::BTreeMap,
    hash::{BuildHasher, RandomState},
};

use allod_protocol::{
    model::{purpose::Purpose, time::Timestamp},
    operations::{customer_list::NUMBER_FIELD, roster::Profile},
    step::command::{HeldGrantView, PersonView},
};
use allod_search::terms;
use itertools::Itertools;
use memchr::memmem::Finder;

use super::{filter::CustomerFilter, lent_name::lent_name};

/// The most searchable words of one customer, and of the names that she lends. She alone decides how
/// much is lent.
const WORDS_MAX: usize = 256;
const NAME_WORDS_MAX: usize = 16;

/// A purpose's place in [`Purpose::all`].
pub type PurposeIndex = u8;

/// All by which one customer is found.
pub struct CustomerTerms {
    /// The words of her name and her number.
    pub text: String,
    pub changed_at: Timestamp,
    /// What she lends for, and when the last such loan ends.
    pub purposes: BTreeMap<PurposeIndex, Timestamp>,
    /// The hashes of the lent words, each with its purpose.
    pub hashes: Vec<u64>,
    /// How many of the first hashes are of the name that she lends, if she came without one.
    pub name_count: usize,
}

impl CustomerTerms {
    pub fn new(view: &PersonView, profile: &Profile, hasher: &RandomState) -> Self {
        // Nothing can be read for a purpose that a customer made up.
        let loans = view.grants.iter();
        let loans = loans.filter_map(|loan| Some((index_of(&loan.purpose)?, loan)));
        // Small loans come first, so that a long column can't keep an address from being found.
        let loans = loans.sorted_by_key(|(_, loan)| loan.records.len());

        let mut purposes = BTreeMap::new();
        let mut names = Vec::new();
        let mut words = Vec::new();
        for (purpose, loan) in loans {
            let end = loan.readable_until.unwrap_or(Timestamp::NEVER);
            let last_end = purposes.entry(purpose).or_insert(end);
            *last_end = end.max(*last_end);

            let hash = |word: String| hash_word(hasher, purpose, &word);
            if profile.shown_number.is_some() {
                let name = terms::of_value("name", &lent_name([loan]));
                names.extend(name.into_iter().map(hash));
            }
            words.extend(lent_terms(loan).take(WORDS_MAX - words.len()).map(hash));
        }

        let names = names
            .into_iter()
            .unique()
            .take(NAME_WORDS_MAX)
            .collect_vec();
        let number = view.customer.as_deref().unwrap_or_default();
        let own_terms = [("name", view.name.as_str()), (NUMBER_FIELD, number)];
        let own_terms = own_terms.map(|(field, text)| terms::of_value(field, text));
        Self {
            text: own_terms.concat().join(" "),
            changed_at: profile.changed_at,
            purposes,
            name_count: names.len(),
            hashes: names.into_iter().chain(words).unique().collect(),
        }
    }
}

/// What a search asks of one customer, whose terms are held in full or in short.
pub trait Searched {
    fn text(&self) -> &[u8];
    /// The purposes for which she lends at this time.
    fn purposes(&self, now: Timestamp) -> impl Iterator<Item = PurposeIndex>;
    fn lends_word(&self, hash: u64) -> bool;
    fn lends_name(&self, hash: u64) -> bool;
}

impl Searched for CustomerTerms {
    fn text(&self) -> &[u8] {
        self.text.as_bytes()
    }

    fn purposes(&self, now: Timestamp) -> impl Iterator<Item = PurposeIndex> {
        let running = self.purposes.iter().filter(move |(_, end)| now < **end);
        running.map(|(purpose, _)| *purpose)
    }

    fn lends_word(&self, hash: u64) -> bool {
        self.hashes.contains(&hash)
    }

    fn lends_name(&self, hash: u64) -> bool {
        self.hashes[..self.name_count].contains(&hash)
    }
}

/// A filter, prepared for being held against many customers.
pub struct Query {
    /// Each word, with its hash under each purpose.
    words: Vec<(Finder<'static>, Vec<u64>)>,
    /// The hashes of the terms that stand for the whole search, under the filter's purpose.
    whole_hashes: Vec<u64>,
    purpose: Option<PurposeIndex>,
    searches_names: bool,
    now: Timestamp,
}

impl Query {
    pub fn new(filter: &CustomerFilter, hasher: &RandomState, now: Timestamp) -> Self {
        let purpose = filter.purpose.as_ref().and_then(index_of);
        let prepare = |word: &String| {
            let purposes = (0..).zip(Purpose::all());
            let hashes = purposes.map(|(purpose, _)| hash_word(hasher, purpose, word));
            (Finder::new(word).into_owned(), hashes.collect())
        };
        let whole_terms = terms::of_search(&filter.words).into_iter();
        let whole_hashes = whole_terms.filter_map(|term| Some(hash_word(hasher, purpose?, &term)));
        Self {
            words: filter.words.iter().map(prepare).collect(),
            whole_hashes: whole_hashes.collect(),
            purpose,
            searches_names: filter.is_for_screen,
            now,
        }
    }

    /// Whether a customer matches. Bit `i` of `contact_mask` says that word `i` is in the company's
    /// own contact about her.
    pub fn matches(&self, customer: &impl Searched, contact_mask: u32) -> bool {
        let purposes = || customer.purposes(self.now);
        if self.purpose.is_some_and(|it| !purposes().contains(&it)) {
            return false;
        }

        let has_word = |(index, (finder, hashes)): (usize, &(Finder<'_>, Vec<u64>))| {
            let hash_for = |purpose: PurposeIndex| hashes[usize::from(purpose)];
            (contact_mask >> index) & 1 == 1
                || finder.find(customer.text()).is_some()
                || self
                    .purpose
                    .is_some_and(|it| customer.lends_word(hash_for(it)))
                || self.searches_names && purposes().any(|it| customer.lends_name(hash_for(it)))
        };
        self.words.iter().enumerate().all(has_word)
            || self.whole_hashes.iter().any(|it| customer.lends_word(*it))
    }
}

fn index_of(purpose: &Purpose) -> Option<PurposeIndex> {
    let place = Purpose::all().position(|known| known == purpose.as_str())?;
    place.try_into().ok()
}

fn hash_word(hasher: &RandomState, purpose: PurposeIndex, word: &str) -> u64 {
    hasher.hash_one((purpose, word))
}

/// The search terms of all values of a loan.
fn lent_terms(loan: &HeldGrantView) -> impl Iterator<Item = String> {
    loan.records
        .iter()
        .flat_map(|(_, fields)| fields)
        .flat_map(|(name, value)| terms::of_value(name.as_str(), &value.to_string()))
}
