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
    peer::about::{self, AmongRow},
    record::{self, RecordRow, writing::take_out},
    sharing::reassign,
    step::{
        command::{Gone, Whose},
        shared::{Sort, UNREADABLE},
        store::StoreResult,
        table::Key,
        tx::{Note, RecordChange, StepResult, Tx},
    },
};

pub(super) const SHARED: Sort = Sort {
    word: "record",
    rank: 200,
    ids: |_| Ok(Vec::new()),
    read,
    adopt,
};

const TERMS: &str = "terms";
const OWN_CONTACT: (&str, &str) = ("contact", "me");

/// The fields follow it one by one, since together they may be larger than a message.
#[derive(Serialize, Deserialize)]
struct Head {
    is_about_everybody: bool,
    fields: u32,
}

impl Coded for Head {}

/// A field's name, value and source.
type Field = (FieldName, Value, String);

fn is_shared(record: &RecordPath, whose: Whose) -> bool {
    let is_own =
        record.kind.as_str() == TERMS || (record.kind.as_str(), record.id.as_str()) == OWN_CONTACT;
    whose == Whose::Everybody || whose == Whose::Nobody && is_own
}

/// Notes the records of this step that are shared, or were before it.
pub(super) fn note_changes(tx: &mut Tx<'_>) -> StoreResult<()> {
    for change in &tx.changed {
        if let RecordChange::Record(record) = change
            && (is_shared(record, about::whose(tx, record)?)
                || is_shared(record, about::whose_before(tx, record)?))
        {
            tx.shared.push(SHARED.name(&record.to_string()));
        }
    }
    Ok(())
}

/// The names of a page of the shared records, and where the next one begins.
pub(super) fn page(
    tx: &Tx<'_>,
    after: Option<Vec<u8>>,
    limit: usize,
) -> StepResult<(Vec<String>, Option<Vec<u8>>)> {
    let listed = tx.scan::<AmongRow>(
        &Key::among_everybody(),
        after.map(Key::from_stored).as_ref(),
        limit,
    )?;
    let next = listed
        .get(limit - 1)
        .map(|(key, _)| key.as_bytes().to_vec());
    let mut rows = Vec::new();
    for (key, _) in &listed {
        rows.extend(
            tx.packed::<RecordRow>(&Key::record(key.number(16).to_be_bytes(), key.sixteen(24)))?,
        );
    }

    if next.is_none() {
        rows.extend(record::chunk(
            tx,
            &Kind::parse(TERMS).expect("it is a kind"),
            None,
            usize::MAX,
        )?);
        let (kind, id) = OWN_CONTACT;
        rows.extend(record::row_of(
            tx,
            &format!("{kind}/{id}").parse().expect("it is a path"),
        )?);
    }

    Ok((
        rows.iter()
            .map(|row| SHARED.name(&row.path().to_string()))
            .collect(),
        next,
    ))
}

fn read(tx: &Tx<'_>, id: &str) -> StoreResult<Option<Vec<u8>>> {
    let Ok(record) = id.parse() else {
        return Ok(None);
    };

    let whose = about::whose(tx, &record)?;
    let Some(row) = record::row_of(tx, &record)? else {
        return Ok(None);
    };
    if !is_shared(&record, whose) {
        return Ok(None);
    }

    let fields = u32::try_from(row.fields.len()).expect("a record holds few fields");
    let mut bytes = Head {
        is_about_everybody: whose == Whose::Everybody,
        fields,
    }
    .encode();
    for field in &row.fields {
        let value = record::load(tx, &record.field(field.name.clone()), field)?;
        codec::append(&(&field.name, &value, &field.source), &mut bytes);
    }
    Ok(Some(bytes))
}

fn decode(bytes: &[u8]) -> Option<(Whose, Vec<Field>)> {
    let rest = &mut bytes.strip_prefix(&Head::VERSION.to_le_bytes())?;
    let head: Head = codec::take_stored(rest)?;
    let fields = (0..head.fields)
        .map(|_| codec::take_stored(rest))
        .collect::<Option<_>>()?;
    Some((
        if head.is_about_everybody {
            Whose::Everybody
        } else {
            Whose::Nobody
        },
        fields,
    ))
}

fn adopt(tx: &mut Tx<'_>, id: &str, bytes: Option<&[u8]>) -> StepResult<()> {
    let record: RecordPath = id.parse().map_err(|_| UNREADABLE)?;
    let theirs = bytes
        .map(|bytes| decode(bytes).ok_or(UNREADABLE))
        .transpose()?;
    let before = about::whose(tx, &record)?;
    let ours = record::row_of(tx, &record)?;
    if ours.is_some() && !is_shared(&record, before) {
        return Err(Refusal::GiftTaken {
            record: id.to_owned(),
        }
        .into());
    }

    let mut written = Vec::new();
    let mut removed = Vec::new();
    let (whose, fields) = theirs.unwrap_or((before, Vec::new()));
    let mut dropped = Vec::from_iter(
        ours.into_iter()
            .flat_map(|row| row.fields)
            .map(|field| field.name),
    );
    for (name, value, source) in fields {
        dropped.retain(|old| *old != name);
        written.push(record::write(tx, &record.field(name), value, &source)?);
    }

    if written.is_empty() {
        removed = take_out(tx, &record, None)?;
    } else {
        for name in &dropped {
            removed.extend(take_out(tx, &record, Some(name))?);
        }
        let marked = reassign::records(tx, &[(record.clone(), whose)], &written)?;
        tx.marked.extend(marked);
    }

    if record.kind.as_str() == TERMS {
        tx.note(Note::ProfileChanged);
    }

    tx.received.extend(written);
    if !removed.is_empty() {
        tx.removed.push(Gone {
            record,
            whose: before,
            fields: removed,
        });
    }
    Ok(())
}
