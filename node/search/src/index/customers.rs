//! A company's own contacts as its table of customers needs them, and the records that carry a
//! customer number.
//!
//! Records that somebody gave are left out everywhere, since a stranger can give any name and any
//! number.

use std::collections::{HashMap, HashSet};

use allod_protocol::{
    model::id::RelationshipId, operations::customer_list::NUMBER, sharing::gift::ID_PREFIX,
};
use serde_json::Value as Json;

use super::{
    Index,
    encoding::{Field, Record, as_str},
    links::{PHONE, phone_key},
    page,
    words::{self, Words},
};

/// The fields of a contact that the table shows.
const LISTED: [&str; 10] = [
    NUMBER,
    "name",
    "given_name",
    "family_name",
    "organisation",
    "email",
    "phone",
    "street",
    "postcode",
    "city",
];

/// A search. A word matches a part of a name or of a customer number, or the beginning of a word of
/// any other field.
struct Sought {
    /// A word that has only punctuation is `None`, and matches nothing.
    words: Vec<Option<Words>>,
    /// The digits of all words, if they can be a phone number.
    phone: Option<String>,
}

impl Sought {
    fn new(words: &[String]) -> Self {
        let digits = words.concat();
        let is_number = digits.bytes().all(|byte| byte.is_ascii_digit());
        Self {
            words: words
                .iter()
                .take(Index::SEARCH_WORDS_MAX)
                .map(|word| Words::of(word, 1))
                .collect(),
            phone: if is_number { phone_key(&digits) } else { None },
        }
    }

    /// The result of [`Self::met_in`] if every word matches.
    fn all(&self) -> u64 {
        (1 << self.words.len()) - 1
    }

    /// One bit for each word that matches the record.
    fn met_in(&self, record: Record<'_>) -> u64 {
        let mut mask = 0;
        for field in record.fields() {
            if self.matches_phone(&field) {
                return self.all();
            }
            for (index, word) in self.words.iter().enumerate() {
                if let Some(word) = word
                    && fits(word.longest(), &field)
                {
                    mask |= 1 << index;
                }
            }
        }
        mask
    }

    fn matches_phone(&self, field: &Field<'_>) -> bool {
        self.phone.is_some()
            && as_str(field.name).contains(PHONE)
            && phone_key(as_str(field.text)) == self.phone
    }
}

fn fits(word: &[u8], field: &Field<'_>) -> bool {
    if field.name.ends_with(b"name") || field.name == NUMBER.as_bytes() {
        return field
            .searched
            .windows(word.len())
            .any(|part| part.eq_ignore_ascii_case(word));
    }
    words::fit(word, field.searched).is_some()
}

/// Whether the record is not a gift.
fn is_own(record: &Record<'_>) -> bool {
    !record.id().starts_with(ID_PREFIX.as_bytes())
}

fn number(record: Record<'_>) -> Option<&str> {
    record
        .fields()
        .find(|field| field.name == NUMBER.as_bytes())
        .map(|field| as_str(field.text).trim())
}

/// A contact's path, and the fields that the table shows.
fn listed(record: Record<'_>) -> (String, Json) {
    (
        record.path("contact"),
        record.json(|name| LISTED.contains(&name)),
    )
}

impl Index {
    /// The most words in one search for customers. Each has a bit in a mask.
    pub const SEARCH_WORDS_MAX: usize = 32;

    /// The customers whose contacts contain some of these words, each with one bit for each such
    /// word.
    #[must_use]
    pub fn customers_with(&self, words: &[String]) -> HashMap<RelationshipId, u64> {
        let search = Sought::new(words);
        let mut found = HashMap::new();
        for (customer, record) in self.linked_contacts() {
            let mask = search.met_in(record);
            if mask != 0 {
                *found.entry(customer).or_default() |= mask;
            }
        }
        found
    }

    /// The contact of each of these customers who has one. Of several, it is the first that carries
    /// a number.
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
        contacts.sort_unstable_by_key(|(_, record)| (number(*record).is_none(), record.id()));

        // The map retains the last value for a key, so the preferred contact goes in last.
        contacts
            .into_iter()
            .rev()
            .map(|(customer, record)| (customer, listed(record)))
            .collect()
    }

    /// Returns how many contacts that are linked to no customer have all these words, and a page of
    /// them by name.
    #[must_use]
    pub fn unconnected(
        &self,
        words: &[String],
        skip: u32,
        limit: u32,
    ) -> (usize, Vec<(String, Json)>) {
        let search = Sought::new(words);
        let found: Vec<_> = self
            .contacts()
            .filter(|record| !record.is_linked())
            .filter(|record| words.is_empty() || search.met_in(*record) == search.all())
            .collect();

        let total = found.len();
        let rows = page(found, Record::by_name, skip, limit)
            .map(listed)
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
                    && number(record).is_some_and(|number| numbers.contains(number))
                {
                    paths.push(record.path(kind));
                }
            }
        }
        paths
    }

    /// The contacts that are about a customer, each with that customer.
    fn linked_contacts(&self) -> impl Iterator<Item = (RelationshipId, Record<'_>)> {
        self.contacts()
            .filter_map(|record| Some((record.customer()?, record)))
    }

    /// The company's contacts, without gifts and without its own card.
    fn contacts(&self) -> impl Iterator<Item = Record<'_>> {
        self.of_kind("contact")
            .filter(|record| is_own(record) && record.id() != b"me")
    }
}
