//! The bytes in which the index of contacts holds a record. They never leave memory.
//!
//! ```text
//! head: class u8, hash of the customer number u32, [key of the customer u64]
//! text: [kind, unless it is a contact] TAB [name, if it is listed by it] TAB fields
//! ```
//!
//! Each field is a byte for how it is matched, and its words. Tabs separate the fields.

use std::hash::{BuildHasher, RandomState};

use allod_protocol::{
    model::value::Type,
    operations::{
        customer_list::NUMBER_FIELD,
        scan::{ScannedField, ScannedRecord},
    },
    sharing::gift::ID_PREFIX,
};

use crate::index::{
    blocks::{Entry, key_of},
    encoding::{NAMING_FIELDS, TEXT_MAX_BYTES},
    links::PHONE,
    terms,
};

pub(super) const CONTACT_KIND: &str = "contact";
pub(super) const SEPARATOR: u8 = b'\t';
/// A field that matches in any part, one that is a phone number, and any other.
pub(super) const NAME_MARK: u8 = 1;
pub(super) const PHONE_MARK: u8 = 2;
const OTHER_MARK: u8 = 3;

/// Why the index has a record.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Class {
    CustomersContact,
    UnlinkedContact,
    EverybodysContact,
    /// Any other record that is about nobody and has a customer number.
    UnlinkedRecord,
}

pub(super) struct Head {
    pub(super) class: Class,
    /// It is 0 without a number.
    pub(super) number: u32,
    /// It is 0 unless the record is a customer's contact.
    pub(super) customer: u64,
}

impl Head {
    pub(super) fn decode(head: &[u8]) -> Self {
        let class = match head[0] {
            0 => Class::CustomersContact,
            1 => Class::UnlinkedContact,
            2 => Class::EverybodysContact,
            _ => Class::UnlinkedRecord,
        };
        Self {
            class,
            number: head[1..]
                .first_chunk()
                .map_or(0, |it| u32::from_le_bytes(*it)),
            customer: head[5..]
                .first_chunk()
                .map_or(0, |it| u64::from_le_bytes(*it)),
        }
    }
}

pub(super) struct Text<'a> {
    pub(super) kind: &'a [u8],
    pub(super) name: &'a [u8],
    pub(super) fields: &'a [u8],
}

impl<'a> Text<'a> {
    pub(super) fn decode(text: &'a [u8]) -> Self {
        let mut parts = text.splitn(3, |byte| *byte == SEPARATOR);
        Self {
            kind: parts.next().unwrap_or_default(),
            name: parts.next().unwrap_or_default(),
            fields: parts.next().unwrap_or_default(),
        }
    }
}

/// The entry for a record, if the index is to have it.
pub(super) fn encode(record: &ScannedRecord<'_>, hasher: &RandomState) -> Option<Entry> {
    let number = customer_number(record);
    let class = classify(record, number.is_some())?;

    let mut head = vec![class as u8];
    let hash = number.map_or(0, |number| hash_number(hasher, &number));
    head.extend(hash.to_le_bytes());
    if let Some(customer) = record.customer {
        head.extend(key_of(customer.into()).to_le_bytes());
    }

    let mut text = Vec::new();
    if record.kind != CONTACT_KIND {
        text.extend(record.kind.as_bytes());
    }
    text.push(SEPARATOR);
    if class == Class::UnlinkedContact {
        let find = |name: &&str| record.fields.iter().find(|field| field.name == *name);
        let naming_field = NAMING_FIELDS.iter().find_map(find);
        text.extend(naming_field.map(words_of).unwrap_or_default().as_bytes());
    }
    if matches!(class, Class::CustomersContact | Class::UnlinkedContact) {
        let fields = record.fields.iter();
        for field in fields.filter(|field| field.value.value_type() != Type::Bytes) {
            text.extend([SEPARATOR, mark_of(field.name)]);
            text.extend(words_of(field).as_bytes());
        }
    }
    let text = text.into();
    Some(Entry { head, text })
}

fn classify(record: &ScannedRecord<'_>, has_number: bool) -> Option<Class> {
    if !is_own(record) {
        None
    } else if record.kind != CONTACT_KIND || record.id == "me" {
        (has_number && !record.is_linked).then_some(Class::UnlinkedRecord)
    } else if record.customer.is_some() {
        Some(Class::CustomersContact)
    } else if record.is_linked {
        Some(Class::EverybodysContact)
    } else {
        Some(Class::UnlinkedContact)
    }
}

/// Whether the record exists, and is not a gift.
pub(super) fn is_own(record: &ScannedRecord<'_>) -> bool {
    !record.fields.is_empty() && !record.id.starts_with(ID_PREFIX)
}

pub(super) fn customer_number(record: &ScannedRecord<'_>) -> Option<String> {
    let field = record.fields.iter().find(|it| it.name == NUMBER_FIELD)?;
    Some(field.value.to_string().trim().to_owned())
}

fn mark_of(field: &str) -> u8 {
    if field.ends_with("name") || field == NUMBER_FIELD {
        NAME_MARK
    } else if field.contains(PHONE) {
        PHONE_MARK
    } else {
        OTHER_MARK
    }
}

fn words_of(field: &ScannedField<'_>) -> String {
    let text = field.value.to_string();
    terms::words(&text[..text.floor_char_boundary(TEXT_MAX_BYTES)]).join(" ")
}

/// A hash of a number's [`significant_part`], which is never 0.
pub(super) fn hash_number(hasher: &RandomState, number: &str) -> u32 {
    (hasher.hash_one(significant_part(number)) as u32).max(1)
}

/// A number's letters and digits in lower case, without the zeros in front of its first digits.
#[must_use]
pub fn significant_part(number: &str) -> String {
    let signs: String = number
        .chars()
        .filter(|sign| sign.is_alphanumeric())
        .collect();
    let digits = signs.trim_start_matches(char::is_alphabetic);
    let prefix = &signs[..signs.len() - digits.len()];
    format!("{prefix}{}", digits.trim_start_matches('0')).to_lowercase()
}
