//! Reads a company's records from the store: for its index of contacts, and for what that finds.

use std::{collections::HashMap, hash::RandomState};

use allod_protocol::{
    model::{
        id::RelationshipId,
        path::{Kind, RecordPath},
        postal::LINE_NAMES,
    },
    operations::{
        customer_list::NUMBER_FIELD,
        scan::{self, ScannedRecord},
    },
    step::{
        store::StoreResult,
        task::Task,
        tx::{StepResult, Tx},
    },
};
use allod_text::json::to_json;
use serde_json::{Value as Json, json};

use super::entry::{self, CONTACT_KIND, customer_number, is_own};
use crate::index::blocks::{EntryChanges, key_of};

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
/// The most contacts of one customer among which hers is chosen.
const CONTACTS_MAX: usize = 64;

/// What the index knows of a record that it has found. [`load_contacts`] reads it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordKey {
    kind: Kind,
    pub(super) key: u64,
}

impl RecordKey {
    pub(super) fn contact(key: u64) -> Self {
        Self::new(b"", key)
    }

    /// An empty `kind` is that of contacts.
    pub(super) fn new(kind: &[u8], key: u64) -> Self {
        let kind = Kind::parse(&String::from_utf8_lossy(kind));
        Self {
            kind: kind.unwrap_or_else(|_| contact_kind()),
            key,
        }
    }
}

/// A contact, or another record with a customer number.
#[derive(Clone, Debug)]
pub struct Contact {
    /// Its path.
    pub record: RecordPath,
    /// The customer number that it carries.
    pub number: Option<String>,
    /// Maps the names of the fields that the table shows to `{"value","type"}`.
    pub fields: Json,
}

impl Contact {
    fn from_record(record: &ScannedRecord<'_>) -> Option<Self> {
        let mut fields = serde_json::Map::new();
        for field in &record.fields {
            if LISTED_FIELDS.contains(&field.name) || LINE_NAMES.contains(&field.name) {
                let kind = field.value.value_type().as_str();
                let value = json!({ "value": to_json(&field.value), "type": kind });
                fields.insert(field.name.to_owned(), value);
            }
        }
        Some(Self {
            record: path_of(record)?,
            number: customer_number(record),
            fields: Json::Object(fields),
        })
    }
}

/// Reads those of these records that still exist, in their order.
///
/// # Errors
/// A fault of the store.
pub fn load_contacts(tx: &Tx<'_>, keys: &[RecordKey]) -> StoreResult<Vec<Contact>> {
    let mut contacts = Vec::new();
    for RecordKey { kind, key } in keys {
        scan::visit_tagged(tx, kind, key.to_be_bytes(), &mut |record| {
            contacts.extend(Contact::from_record(record));
        })?;
    }
    Ok(contacts)
}

/// Reads the contact of each of these customers who has one. Of several, one that carries a customer
/// number is preferred, and then the lowest id.
///
/// # Errors
/// A fault of the store.
pub fn load_contacts_of(
    tx: &Tx<'_>,
    people: &[RelationshipId],
) -> StoreResult<HashMap<RelationshipId, Contact>> {
    let mut contacts = HashMap::new();
    scan::visit_about(tx, people, &contact_kind(), CONTACTS_MAX, &mut |record| {
        keep_preferred(&mut contacts, record);
    })?;
    Ok(contacts)
}

pub(super) fn keep_preferred(
    contacts: &mut HashMap<RelationshipId, Contact>,
    record: &ScannedRecord<'_>,
) {
    let rank = |contact: &Contact| (contact.number.is_none(), contact.record.to_string());
    if is_own(record)
        && record.id != "me"
        && let Some(customer) = record.customer
        && let Some(new) = Contact::from_record(record)
        && contacts
            .get(&customer)
            .is_none_or(|old| rank(&new) < rank(old))
    {
        contacts.insert(customer, new);
    }
}

fn contact_kind() -> Kind {
    Kind::parse(CONTACT_KIND).expect("it is a plain word")
}

fn path_of(record: &ScannedRecord<'_>) -> Option<RecordPath> {
    format!("{}/{}", record.kind, record.id).parse().ok()
}

/// Makes the entries of the next records of the store. It also returns the record to go on after.
#[derive(Debug)]
pub(super) struct Fill {
    pub(super) hasher: RandomState,
    pub(super) after: Option<RecordPath>,
}

impl Fill {
    /// The records of one step, which then takes a few milliseconds.
    pub(super) const RECORDS: usize = 500;
}

impl Task for Fill {
    type Output = (EntryChanges, Option<RecordPath>);

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let mut entries = EntryChanges::new();
        let after = scan::visit_page(tx, self.after.as_ref(), Self::RECORDS, &mut |record| {
            if let Some(entry) = entry::encode(record, &self.hasher)
                && let Some(path) = path_of(record)
            {
                entries.insert(key_of(tx.record_tag(&path)), Some(entry));
            }
        })?;
        Ok((entries, after))
    }
}

/// Makes the entries of the first of these records as they are now, and returns how many it read.
#[derive(Debug)]
pub(super) struct Reload {
    pub(super) hasher: RandomState,
    pub(super) records: Vec<RecordPath>,
}

impl Reload {
    pub(super) const RECORDS_MAX: usize = 250;
}

impl Task for Reload {
    type Output = (EntryChanges, usize);

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let mut entries = EntryChanges::new();
        let count = scan::visit_records(tx, &self.records, &mut |record| {
            if let Some(path) = path_of(record) {
                let entry = entry::encode(record, &self.hasher);
                entries.insert(key_of(tx.record_tag(&path)), entry);
            }
        })?;
        Ok((entries, count))
    }
}
