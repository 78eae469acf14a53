//! Reads our own records in bulk, for the search index.
//!
//! An export makes a path and a copy for each field. A scan lends each record to a visitor instead.

use std::borrow::Cow;

use crate::{
    model::{
        codec::Coded, id::RelationshipId, limits::EXPORT_PAGE_MAX_BYTES, path::RecordPath,
        time::Timestamp, value::Value,
    },
    peer::about,
    record::{self, RecordRow},
    sharing::gift::acceptance,
    step::{
        command::{Page, Whose},
        store::StoreResult,
        tx::{StepResult, Tx},
    },
};

/// A record as it is now. One that does not exist has no fields.
pub struct Scanned<'a> {
    pub kind: &'a str,
    pub id: &'a str,
    pub fields: Vec<ScannedField<'a>>,
    /// Whether it is a company's record about one customer or about everybody.
    pub is_linked: bool,
    /// The customer whom it is about.
    pub customer: Option<RelationshipId>,
    /// Who gave some of it unasked.
    pub giver: Option<RelationshipId>,
}

/// One field of a [`Scanned`] record.
pub struct ScannedField<'a> {
    pub name: &'a str,
    pub value: Cow<'a, Value>,
    pub at: Timestamp,
    pub source: &'a str,
    /// Whether it was given and the person has not accepted it.
    pub waits: bool,
}

/// Visits up to `limit` records after this one, in the store's order, and fewer if they hold long
/// values. Returns the record after which to continue, or `None` at the end.
pub fn page(
    tx: &Tx<'_>,
    after: Option<&RecordPath>,
    limit: usize,
    visit: &mut dyn FnMut(&Scanned<'_>),
) -> StepResult<Option<RecordPath>> {
    let rows = record::rows(
        tx,
        None,
        &Page {
            limit,
            after: after.map(ToString::to_string),
        },
    )?;
    let mut long_bytes = 0;

    for (row, count) in rows.iter().zip(1..) {
        long_bytes += lend(tx, row, visit)?;
        if count < rows.len() && (count == limit || long_bytes > EXPORT_PAGE_MAX_BYTES) {
            return Ok(Some(row.path()));
        }
    }
    Ok(None)
}

/// Visits these records, or the first of them if they hold long values. Returns how many it
/// visited.
pub fn these(
    tx: &Tx<'_>,
    records: &[RecordPath],
    visit: &mut dyn FnMut(&Scanned<'_>),
) -> StoreResult<usize> {
    let mut long_bytes = 0;
    for (count, path) in records.iter().enumerate() {
        if long_bytes > EXPORT_PAGE_MAX_BYTES {
            return Ok(count);
        }

        let kind = path.kind.as_str();
        let id = path.id.as_str();
        match record::row_of(tx, path)? {
            Some(row) => long_bytes += lend(tx, &row, visit)?,
            None => visit(&Scanned {
                kind,
                id,
                fields: Vec::new(),
                is_linked: false,
                customer: None,
                giver: None,
            }),
        }
    }
    Ok(records.len())
}

/// Visits one record, and returns the size of the long values that had to be read from rows of
/// their own.
fn lend(tx: &Tx<'_>, row: &RecordRow, visit: &mut dyn FnMut(&Scanned<'_>)) -> StoreResult<usize> {
    let path = row.path();
    let mut fields = Vec::with_capacity(row.fields.len());
    let mut giver = None;
    let mut long_bytes = 0;
    for field in &row.fields {
        let value = match field.here() {
            Some(value) => Cow::Borrowed(value),
            None => {
                let value = record::load(tx, &path.field(field.name.clone()), field)?;
                long_bytes += value.encoded_bytes();
                Cow::Owned(value)
            }
        };
        let (its_giver, waits) = acceptance::of_field(tx, &path, &field.name, &field.source)?;
        giver = giver.or(its_giver);

        fields.push(ScannedField {
            name: field.name.as_str(),
            value,
            at: field.at,
            source: &field.source,
            waits,
        });
    }

    let whose = about::whose(tx, &path)?;
    let customer = if let Whose::Peer(customer) = whose {
        Some(customer)
    } else {
        None
    };
    let is_linked = customer.is_some() || whose == Whose::Everybody;
    visit(&Scanned {
        kind: row.kind.as_str(),
        id: row.id.as_str(),
        fields,
        is_linked,
        customer,
        giver,
    });
    Ok(long_bytes)
}
