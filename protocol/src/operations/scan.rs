//! Reads our own records in bulk, for the search index.
//!
//! An export makes a path and a copy for each field. A scan passes each record to a visitor by
//! reference instead.

use std::borrow::Cow;

use super::customer_list::load_indexed_records;
use crate::{
    model::{
        codec::Coded,
        id::RelationshipId,
        limits::EXPORT_PAGE_MAX_BYTES,
        path::{Kind, RecordPath},
        time::Timestamp,
        value::Value,
    },
    peer::subject,
    record::{self, RecordRow},
    sharing::gift::acceptance,
    step::{
        command::{Page, RecordSubject},
        store::StoreResult,
        table::{Key, Table},
        tx::{StepResult, Tx},
    },
};

/// A record as it is now. One that does not exist has no fields.
pub struct ScannedRecord<'a> {
    /// The record's kind, such as `contact`.
    pub kind: &'a str,
    /// The record's id within its kind.
    pub id: &'a str,
    /// Its fields, with their current values.
    pub fields: Vec<ScannedField<'a>>,
    /// Whether it is a company's record about one customer or about everybody.
    pub is_linked: bool,
    /// The customer whom it is about.
    pub customer: Option<RelationshipId>,
    /// Who gave some of it unasked.
    pub giver: Option<RelationshipId>,
}

/// One field of a [`ScannedRecord`] record.
pub struct ScannedField<'a> {
    /// The field's name.
    pub name: &'a str,
    /// Its current value.
    pub value: Cow<'a, Value>,
    /// When that value was written.
    pub at: Timestamp,
    /// Where that value came from, such as the name of an imported file.
    pub source: &'a str,
    /// Whether it was given and the person has not accepted it.
    pub awaits_acceptance: bool,
}

/// Visits up to `limit` records after this one, in the store's order, and fewer if they hold long
/// values. Returns the record after which to continue, or `None` at the end.
///
/// # Errors
/// A fault of the store.
pub fn visit_page(
    tx: &Tx<'_>,
    after: Option<&RecordPath>,
    limit: usize,
    visit: &mut dyn FnMut(&ScannedRecord<'_>),
) -> StepResult<Option<RecordPath>> {
    let page = Page {
        limit,
        after: after.map(ToString::to_string),
    };
    let rows = record::scan_page(tx, None, &page)?;
    if tx.is_remote() {
        let tags = rows.iter().map(|row| tx.record_tag(&row.path()));
        tx.prefetch([Table::RecordSubjects], tags)?;
    }

    let mut long_bytes = 0;
    for (row, count) in rows.iter().zip(1..) {
        long_bytes += visit_row(tx, row, visit)?;
        let is_page_full = count == limit || long_bytes > EXPORT_PAGE_MAX_BYTES;
        if is_page_full && count < rows.len() {
            return Ok(Some(row.path()));
        }
    }
    Ok(None)
}

/// Visits these records in order, and stops early once their long values exceed the size of a page.
/// Returns how many it visited.
///
/// # Errors
/// `StoreFault` if the store fails or is damaged.
pub fn visit_records(
    tx: &Tx<'_>,
    records: &[RecordPath],
    visit: &mut dyn FnMut(&ScannedRecord<'_>),
) -> StoreResult<usize> {
    let mut long_bytes = 0;
    for (count, path) in records.iter().enumerate() {
        if long_bytes > EXPORT_PAGE_MAX_BYTES {
            return Ok(count);
        }

        match record::find_row(tx, path)? {
            Some(row) => long_bytes += visit_row(tx, &row, visit)?,
            None => visit(&ScannedRecord {
                kind: path.kind.as_str(),
                id: path.id.as_str(),
                fields: Vec::new(),
                is_linked: false,
                customer: None,
                giver: None,
            }),
        }
    }
    Ok(records.len())
}

/// Visits up to `limit` records of a kind about each of these customers.
///
/// # Errors
/// `StoreFault` if the store fails or is damaged.
pub fn visit_about(
    tx: &Tx<'_>,
    people: &[RelationshipId],
    kind: &Kind,
    limit: usize,
    visit: &mut dyn FnMut(&ScannedRecord<'_>),
) -> StoreResult<()> {
    tx.prefetch([Table::RecordsBySubject], people.iter().copied())?;
    for person in people {
        let prefix = Key::records_of_kind_about(Some(*person), tx.kind_tag(kind));
        for row in load_indexed_records(tx, &prefix, limit)? {
            visit_row(tx, &row, visit)?;
        }
    }
    Ok(())
}

/// Visits the record of a kind whose [`Tx::record_tag`] starts with these bytes, if there is one.
///
/// # Errors
/// `StoreFault` if the store fails or is damaged.
pub fn visit_tagged(
    tx: &Tx<'_>,
    kind: &Kind,
    beginning: [u8; 8],
    visit: &mut dyn FnMut(&ScannedRecord<'_>),
) -> StoreResult<()> {
    let prefix = Key::records_of(beginning[0], tx.kind_tag(kind));
    let after = prefix.clone().join(&beginning).join(&[0; 8]);
    for (key, row) in tx.scan_packed::<RecordRow>(&prefix, Some(&after), 1)? {
        if key.last_id().starts_with(&beginning) {
            visit_row(tx, &row, visit)?;
        }
    }
    Ok(())
}

/// Visits one record, and returns the size of the long values that had to be read from rows of
/// their own.
fn visit_row(
    tx: &Tx<'_>,
    row: &RecordRow,
    visit: &mut dyn FnMut(&ScannedRecord<'_>),
) -> StoreResult<usize> {
    let path = row.path();
    let mut fields = Vec::with_capacity(row.fields.len());
    let mut giver = None;
    let mut long_bytes = 0;
    for field in &row.fields {
        let value = match field.inline_value() {
            Some(value) => Cow::Borrowed(value),
            None => {
                let value = record::load_value(tx, &path.field(field.name.clone()), field)?;
                long_bytes += value.encoded_len();
                Cow::Owned(value)
            }
        };
        let (field_giver, waits) = acceptance::field_status(tx, &path, &field.name, &field.source)?;
        giver = giver.or(field_giver);

        fields.push(ScannedField {
            name: field.name.as_str(),
            value,
            at: field.at,
            source: &field.source,
            awaits_acceptance: waits,
        });
    }

    let subject = subject::load_subject(tx, &path)?;
    let customer = if let RecordSubject::Peer(customer) = subject {
        Some(customer)
    } else {
        None
    };
    let is_linked = customer.is_some() || subject == RecordSubject::Everybody;
    visit(&ScannedRecord {
        kind: row.kind.as_str(),
        id: row.id.as_str(),
        fields,
        is_linked,
        customer,
        giver,
    });
    Ok(long_bytes)
}
