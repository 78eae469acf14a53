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

/// A search. A word fits a part of a name or of a customer number, or the beginning of a word of
/// any other field.
struct Sought {
    /// One of signs alone is `None`, and fits nothing.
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

    fn all(&self) -> u64 {
        (1 << self.words.len()) - 1
    }

    /// One bit for each word that fits the record.
    fn met_in(&self, record: Record<'_>) -> u64 {
        let mut met = 0;
        for field in record.fields() {
            if self.phone.is_some()
                && as_str(field.name).contains(PHONE)
                && phone_key(as_str(field.text)) == self.phone
            {
                return self.all();
            }
            for (place, word) in self.words.iter().enumerate() {
                met |= u64::from(
                    word.as_ref()
                        .is_some_and(|word| fits(word.longest(), &field)),
                ) << place;
            }
        }
        met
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

fn is_own(record: &Record<'_>) -> bool {
    !record.id().starts_with(ID_PREFIX.as_bytes())
}

fn number(record: Record<'_>) -> Option<&str> {
    record
        .fields()
        .find(|field| field.name == NUMBER.as_bytes())
        .map(|field| as_str(field.text).trim())
}

fn listed(record: Record<'_>) -> (String, Json) {
    (
        record.path("contact"),
        record.json(|name| LISTED.contains(&name)),
    )
}

impl Index {
    /// Most words of one search for customers. Each has a bit.
    pub const SEARCH_WORDS_MAX: usize = 32;

    /// The customers in whose contacts some of these words stand, each with one bit for each such
    /// word.
    #[must_use]
    pub fn customers_with(&self, words: &[String]) -> HashMap<RelationshipId, u64> {
        let sought = Sought::new(words);
        let mut found = HashMap::new();
        for (customer, record) in self
            .contacts()
            .filter_map(|record| Some((record.customer()?, record)))
        {
            let met = sought.met_in(record);
            if met != 0 {
                *found.entry(customer).or_default() |= met;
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
        let wanted: HashSet<_> = customers.iter().collect();
        let theirs = self
            .contacts()
            .filter_map(|record| Some((record.customer()?, record)));
        let mut theirs = Vec::from_iter(theirs.filter(|(customer, _)| wanted.contains(customer)));
        theirs.sort_unstable_by_key(|(_, record)| (number(*record).is_none(), record.id()));
        theirs
            .into_iter()
            .rev()
            .map(|(customer, record)| (customer, listed(record)))
            .collect()
    }

    /// How many contacts about nobody have all these words, and a page of them by name.
    #[must_use]
    pub fn unconnected(
        &self,
        words: &[String],
        skip: u32,
        limit: u32,
    ) -> (usize, Vec<(String, Json)>) {
        let sought = Sought::new(words);
        let has_all =
            |record: Record<'_>| words.is_empty() || sought.met_in(record) == sought.all();
        let found = Vec::from_iter(
            self.contacts()
                .filter(|record| !record.is_linked() && has_all(*record)),
        );
        (
            found.len(),
            page(found, Record::by_name, skip, limit)
                .map(listed)
                .collect(),
        )
    }

    /// The records about nobody, of any kind, that carry one of these customer numbers.
    #[must_use]
    pub fn unlinked_with_numbers(&self, numbers: &HashSet<String>) -> Vec<String> {
        let all = self
            .tables
            .iter()
            .flat_map(|(kind, table)| table.pages.records().map(move |one| (kind, one)));
        let open = all.filter(|(_, record)| !record.is_linked() && is_own(record));
        let found = open
            .filter(|(_, record)| number(*record).is_some_and(|number| numbers.contains(number)));
        found.map(|(kind, record)| record.path(kind)).collect()
    }

    /// The company's own card is none of them.
    fn contacts(&self) -> impl Iterator<Item = Record<'_>> {
        self.of_kind("contact")
            .filter(|record| is_own(record) && record.id() != b"me")
    }
}
