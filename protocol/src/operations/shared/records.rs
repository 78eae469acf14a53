//! The records that all shards share: those about everybody, the company's terms, and its own
//! contact.
//!
//! Each shard keeps its own history of them. A record of the same path that is not shared is never
//! overwritten.

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::{self, Coded},
        path::{FieldName, Kind, RecordPath},
        refusal::Refusal,
        value::Value,
    },
    peer::subject::{self, SubjectIndexRow},
    record::{self, RecordRow, writing::remove_without_digests},
    sharing::reassign,
    step::{
        command::{RecordRemoval, RecordSubject},
        shared::{SharedKind, UNREADABLE},
        store::StoreResult,
        table::Key,
        tx::{Note, RecordChange, StepResult, Tx},
    },
};

pub(super) const SHARED: SharedKind = SharedKind {
    prefix: "record",
    rank: 200,
    ids: |_| Ok(Vec::new()),
    read,
    adopt,
};

const TERMS: &str = "terms";
const OWN_CONTACT: (&str, &str) = ("contact", "me");

/// The beginning of an encoded record. The fields follow it one by one, since together they may be
/// larger than a message.
#[derive(Serialize, Deserialize)]
struct RecordHeader {
    is_about_everybody: bool,
    field_count: u32,
}

impl Coded for RecordHeader {}

/// A field's name, value and source.
type Field = (FieldName, Value, String);

/// Whether all shards share this record: it is about everybody, or it is about nobody and is the
/// company's terms or its own contact.
fn is_shared(record: &RecordPath, subject: RecordSubject) -> bool {
    let is_own =
        record.kind.as_str() == TERMS || (record.kind.as_str(), record.id.as_str()) == OWN_CONTACT;
    subject == RecordSubject::Everybody || (subject == RecordSubject::Nobody && is_own)
}

/// Adds to the step's changed shared items each record that it changed and that is shared, or was
/// before the step.
pub(super) fn note_changes(tx: &mut Tx<'_>) -> StoreResult<()> {
    for change in &tx.changed_records {
        if let RecordChange::Record(record) = change
            && (is_shared(record, subject::load_subject(tx, record)?)
                || is_shared(record, subject::load_committed_subject(tx, record)?))
        {
            tx.changed_shared_items
                .push(SHARED.item_name(&record.to_string()));
        }
    }
    Ok(())
}

/// The names of a page of the shared records, and where the next one begins.
pub(super) fn list_page(
    tx: &Tx<'_>,
    after: Option<Vec<u8>>,
    limit: usize,
) -> StepResult<(Vec<String>, Option<Vec<u8>>)> {
    let start = after.map(Key::from_stored);
    let listed =
        tx.scan::<SubjectIndexRow>(&Key::records_about_everybody(), start.as_ref(), limit)?;
    let next = listed
        .get(limit - 1)
        .map(|(key, _)| key.as_bytes().to_vec());

    let mut rows = Vec::new();
    for (key, _) in &listed {
        let record_key = key.indexed_record_key();
        rows.extend(tx.get_packed::<RecordRow>(&record_key)?);
    }

    // The last page also has the company's terms and its own contact.
    if next.is_none() {
        let terms = Kind::parse(TERMS).expect("it is a kind");
        rows.extend(record::scan_kind(tx, &terms, None, usize::MAX)?);

        let (kind, id) = OWN_CONTACT;
        let own_contact = format!("{kind}/{id}").parse().expect("it is a path");
        rows.extend(record::find_row(tx, &own_contact)?);
    }

    let names = rows
        .iter()
        .map(|row| SHARED.item_name(&row.path().to_string()))
        .collect();
    Ok((names, next))
}

/// Encodes the record with this path, if it exists and is shared.
fn read(tx: &Tx<'_>, id: &str) -> StoreResult<Option<Vec<u8>>> {
    let Ok(record) = id.parse() else {
        return Ok(None);
    };

    let whose = subject::load_subject(tx, &record)?;
    let Some(row) = record::find_row(tx, &record)? else {
        return Ok(None);
    };
    if !is_shared(&record, whose) {
        return Ok(None);
    }

    let header = RecordHeader {
        is_about_everybody: whose == RecordSubject::Everybody,
        field_count: u32::try_from(row.fields.len()).expect("a record holds few fields"),
    };
    let mut bytes = header.encode();
    for field in &row.fields {
        let value = record::load_value(tx, &record.field(field.name.clone()), field)?;
        codec::encode_into(&(&field.name, &value, &field.source), &mut bytes);
    }
    Ok(Some(bytes))
}

/// Decodes a shared record into whom it is about and its fields.
fn decode(bytes: &[u8]) -> Option<(RecordSubject, Vec<Field>)> {
    let rest = &mut bytes.strip_prefix(&RecordHeader::VERSION.to_le_bytes())?;
    let header: RecordHeader = codec::decode_stored_prefix(rest)?;
    let fields = (0..header.field_count)
        .map(|_| codec::decode_stored_prefix(rest))
        .collect::<Option<_>>()?;
    let subject = if header.is_about_everybody {
        RecordSubject::Everybody
    } else {
        RecordSubject::Nobody
    };
    Some((subject, fields))
}

/// Replaces the record with this path by the company's version, or removes it if there are no
/// `bytes`.
fn adopt(tx: &mut Tx<'_>, id: &str, bytes: Option<&[u8]>) -> StepResult<()> {
    let record: RecordPath = id.parse().map_err(|_| UNREADABLE)?;
    let old_subject = subject::load_subject(tx, &record)?;
    let (subject, fields) = match bytes {
        Some(bytes) => decode(bytes).ok_or(UNREADABLE)?,
        None => (old_subject, Vec::new()),
    };
    let stored = record::find_row(tx, &record)?;
    if stored.is_some() && !is_shared(&record, old_subject) {
        return Err(Refusal::GiftTaken {
            record: id.to_owned(),
        }
        .into());
    }

    let mut obsolete: Vec<FieldName> = match stored {
        Some(row) => row.fields.into_iter().map(|field| field.name).collect(),
        None => Vec::new(),
    };
    let mut written = Vec::new();
    for (name, value, source) in fields {
        obsolete.retain(|old| *old != name);
        written.push(record::write_field(
            tx,
            &record.field(name),
            value,
            &source,
        )?);
    }

    let mut removed = Vec::new();
    if written.is_empty() {
        removed = remove_without_digests(tx, &record, None)?;
    } else {
        for name in &obsolete {
            removed.extend(remove_without_digests(tx, &record, Some(name))?);
        }
        let marked = reassign::reassign_records(tx, &[(record.clone(), subject)], &written)?;
        tx.due_grants.extend(marked);
    }

    if record.kind.as_str() == TERMS {
        tx.note(Note::ProfileChanged);
    }

    tx.received_fields.extend(written);
    if !removed.is_empty() {
        tx.removed_records.push(RecordRemoval {
            record,
            subject: old_subject,
            fields: removed,
        });
    }
    Ok(())
}
