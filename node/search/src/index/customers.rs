//! A company's own contacts as its table of customers needs them, and the records that carry a
//! customer number.
//!
//! Records that somebody gave are left out everywhere, since a stranger can give any name and any
//! number.

use std::collections::{HashMap, HashSet};

use allod_protocol::{
    model::{id::RelationshipId, postal::LINE_NAMES},
    operations::customer_list::NUMBER_FIELD,
    sharing::gift::ID_PREFIX,
};
use serde_json::Value as Json;

use super::{
    Index,
    encoding::{EncodedRecord, Field, as_str},
    links::PHONE,
    sorted_page, terms,
    words::{self, SearchWords},
};

/// The fields of a contact that the table shows, beside the lines of its address.
const LISTED_FIELDS: [&str; 7] = [
    NUMBER_FIELD,
    "name",
    "given_name",
    "family_name",
    "organisation",
    "email",
    "phone",
];

/// A search by the rule of [`terms`]. Own records are at hand in full, so a part of a name or of a
/// customer number is enough, and the beginning of a word of any other field.
struct CustomerSearch {
    /// A word that has only punctuation is `None`, and matches nothing.
    words: Vec<Option<SearchWords>>,
    /// The digits with which a phone number must end, if the words can be one.
    phone: Option<String>,
    /// All words as one, if there are several.
    joined: Option<String>,
}

impl CustomerSearch {
    fn new(words: &[String]) -> Self {
        Self {
            words: words
                .iter()
                .take(Index::SEARCH_WORDS_MAX)
                .map(|word| SearchWords::parse(word, 1))
                .collect(),
            phone: terms::phone_ending(words),
            joined: terms::joined(words),
        }
    }

    /// The result of [`Self::match_mask`] if every word matches.
    fn all_words_mask(&self) -> u64 {
        (1 << self.words.len()) - 1
    }

    /// Returns a mask in which bit `i` is set if search word `i` matches some field of the record.
    /// A field that matches the whole search sets all bits.
    fn match_mask(&self, record: EncodedRecord<'_>) -> u64 {
        let mut mask = 0;
        for field in record.fields() {
            if self.matches_whole(&field) {
                return self.all_words_mask();
            }
            for (index, word) in self.words.iter().enumerate() {
                if let Some(word) = word
                    && word_matches(word.longest(), &field)
                {
                    mask |= 1 << index;
                }
            }
        }
        mask
    }

    fn matches_whole(&self, field: &Field<'_>) -> bool {
        let is_phone = self.phone.as_ref().is_some_and(|ending| {
            as_str(field.name).contains(PHONE)
                && terms::digits_of(as_str(field.text)).ends_with(ending)
        });
        is_phone
            || self.joined.as_ref().is_some_and(|joined| {
                words::match_across_words(joined.as_bytes(), field.search_text)
            })
    }
}

/// Whether a search word matches a field: anywhere in a name or a customer number, and at the
/// beginning of a word in any other field.
fn word_matches(word: &[u8], field: &Field<'_>) -> bool {
    let is_name = field.name.ends_with(b"name") || field.name == NUMBER_FIELD.as_bytes();
    let mut parts = field.search_text.windows(word.len());
    words::match_across_words(word, field.search_text)
        || is_name && parts.any(|part| part.eq_ignore_ascii_case(word))
}

/// Whether the record is not a gift.
fn is_own(record: &EncodedRecord<'_>) -> bool {
    !record.id().starts_with(ID_PREFIX.as_bytes())
}

fn customer_number(record: EncodedRecord<'_>) -> Option<&str> {
    record
        .fields()
        .find(|field| field.name == NUMBER_FIELD.as_bytes())
        .map(|field| as_str(field.text).trim())
}

/// A contact's path, and the fields that the table shows.
fn to_table_row(record: EncodedRecord<'_>) -> (String, Json) {
    (
        record.path("contact"),
        record.to_json(|name| LISTED_FIELDS.contains(&name) || LINE_NAMES.contains(&name)),
    )
}

impl Index {
    /// The most words in one search for customers. Each has a bit in a mask.
    pub const SEARCH_WORDS_MAX: usize = 32;

    /// Returns the customers whose linked contacts match at least one of these words. Each comes
    /// with a mask in which bit `i` is set if word `i` matched.
    #[must_use]
    pub fn search_customers(&self, words: &[String]) -> HashMap<RelationshipId, u64> {
        let search = CustomerSearch::new(words);
        let mut found = HashMap::new();
        for (customer, record) in self.linked_contacts() {
            let mask = search.match_mask(record);
            if mask != 0 {
                *found.entry(customer).or_default() |= mask;
            }
        }
        found
    }

    /// Returns the contact record of each of these customers who has one, as its path and the
    /// fields that the table shows. Of several, one that carries a customer number is preferred,
    /// and then the lowest id.
    #[must_use]
    pub fn contacts_of(
        &self,
        customers: &[RelationshipId],
    ) -> HashMap<RelationshipId, (String, Json)> {
        let customers: HashSet<_> = customers.iter().collect();
        let mut contacts: Vec<_> = self
            .linked_contacts()
            .filter(|(customer, _)| customers.contains(customer))
            .collect();
        contacts
            .sort_unstable_by_key(|(_, record)| (customer_number(*record).is_none(), record.id()));

        // The map retains the last value for a key, so the preferred contact goes in last.
        contacts
            .into_iter()
            .rev()
            .map(|(customer, record)| (customer, to_table_row(record)))
            .collect()
    }

    /// Returns how many contacts that are linked to no customer have all these words, and a page of
    /// them by name.
    #[must_use]
    pub fn search_unlinked_contacts(
        &self,
        words: &[String],
        skip: u32,
        limit: u32,
    ) -> (usize, Vec<(String, Json)>) {
        let search = CustomerSearch::new(words);
        let found: Vec<_> = self
            .contacts()
            .filter(|record| !record.is_linked())
            .filter(|record| {
                words.is_empty() || search.match_mask(*record) == search.all_words_mask()
            })
            .collect();

        let total = found.len();
        let rows = sorted_page(found, EncodedRecord::compare_by_name, skip, limit)
            .map(to_table_row)
            .collect();
        (total, rows)
    }

    /// The paths of the unlinked records, of any kind, that carry one of these customer numbers.
    #[must_use]
    pub fn unlinked_with_numbers(&self, numbers: &HashSet<String>) -> Vec<String> {
        let mut paths = Vec::new();
        for (kind, table) in &self.tables {
            for record in table.pages.records() {
                if !record.is_linked()
                    && is_own(&record)
                    && customer_number(record).is_some_and(|number| numbers.contains(number))
                {
                    paths.push(record.path(kind));
                }
            }
        }
        paths
    }

    /// The customer number and the path of each contact that has such a number.
    #[must_use]
    pub fn contact_numbers(&self) -> Vec<(String, String)> {
        let numbered = |record: EncodedRecord<'_>| {
            Some((customer_number(record)?.to_owned(), record.path("contact")))
        };
        self.contacts().filter_map(numbered).collect()
    }

    /// The contacts that are about a customer, each with that customer.
    fn linked_contacts(&self) -> impl Iterator<Item = (RelationshipId, EncodedRecord<'_>)> {
        self.contacts()
            .filter_map(|record| Some((record.customer()?, record)))
    }

    /// The company's contacts, without gifts and without its own card.
    fn contacts(&self) -> impl Iterator<Item = EncodedRecord<'_>> {
        self.records_of_kind("contact")
            .filter(|record| is_own(record) && record.id() != b"me")
    }
}

#[cfg(test)]
mod tests {
    use allod_protocol::model::{time::Timestamp, value::Type};

    use super::*;

    #[test]
    fn an_own_record_is_found_by_the_same_searches_as_a_lent_value() {
        for (search, name, value, is_expected) in terms::EXAMPLES {
            let folded = words::fold(value);
            let field = Field {
                name: name.as_bytes(),
                value_type: Type::Text,
                awaits_acceptance: false,
                written_at: Timestamp::default(),
                source: b"",
                text: value.as_bytes(),
                search_text: folded.as_bytes(),
            };

            let searched = terms::words(search);
            let has_word = |word: &String| word_matches(word.as_bytes(), &field);
            let is_found = CustomerSearch::new(&searched).matches_whole(&field)
                || searched.iter().all(has_word);
            assert_eq!(is_found, is_expected, "{search} in {value}");
        }
    }
}
