//! Leaves given values out of a backup, as if they had never arrived. A gift that still runs brings
//! them again.

use std::collections::BTreeMap;

use super::{GiftRow, SOURCE_PREFIX, acceptance, gift_key, is_given};
use crate::{
    model::{
        id::{GrantId, RelationshipId, Scoped},
        path::{FieldName, RecordPath},
    },
    peer::relationship::PeerRef,
    record::{self, VersionRow, writing::remove_without_digests},
    step::{
        store::StoreResult,
        table::{Key, Table},
        tx::{StepResult, Tx},
    },
};

const ROWS_AT_ONCE: usize = 256;

/// A record that a peer gave.
pub(crate) struct GivenRecord {
    tag: [u8; 16],
    /// `None` if the person has removed it.
    path: Option<RecordPath>,
}

/// Finds all records that we received from peers, grouped by their giver. `answers` maps the origin
/// of each answer to a rights request to the peer that sent it.
pub(crate) fn records_by_giver(
    tx: &Tx<'_>,
    answers: &BTreeMap<[u8; 16], RelationshipId>,
) -> StepResult<BTreeMap<RelationshipId, Vec<GivenRecord>>> {
    // A gift row has only the tag of its record, so the paths are found in a second pass.
    let mut givers = BTreeMap::new();
    let mut after = None;
    loop {
        let mut rows =
            tx.scan::<GiftRow>(&Key::table(Table::Gifts), after.as_ref(), ROWS_AT_ONCE)?;
        for (key, row) in &rows {
            if let Some((origin, _)) = row.last
                && !givers.contains_key(&key.first_id())
                && let Some(giver) = find_giver(tx, origin, answers)?
            {
                givers.insert(key.first_id(), (giver, None));
            }
        }
        let Some((last, _)) = rows.pop() else { break };
        after = Some(last);
    }

    let mut after = None;
    while !givers.is_empty() {
        let mut rows = tx.scan_packed::<record::RecordRow>(
            &Key::table(Table::Records),
            after.as_ref(),
            ROWS_AT_ONCE,
        )?;
        for record in rows.iter().map(|(_, row)| row.path()).filter(is_given) {
            if let Some((_, path)) = givers.get_mut(&tx.record_tag(&record)) {
                *path = Some(record);
            }
        }
        let Some((last, _)) = rows.pop() else { break };
        after = Some(last);
    }

    let mut records = BTreeMap::<_, Vec<_>>::new();
    for (tag, (giver, path)) in givers {
        records
            .entry(giver)
            .or_default()
            .push(GivenRecord { tag, path });
    }
    Ok(records)
}

/// Returns the peer that sent the values under `origin`, which is a gift or one of the rights
/// requests in `answers`.
fn find_giver(
    tx: &Tx<'_>,
    origin: Scoped<GrantId>,
    answers: &BTreeMap<[u8; 16], RelationshipId>,
) -> StoreResult<Option<RelationshipId>> {
    Ok(acceptance::unsolicited_giver(tx, origin)?.or(answers.get(origin.as_bytes()).copied()))
}

/// Deletes the values of a record that the person has not accepted.
pub(crate) fn drop_unaccepted(tx: &mut Tx<'_>, given: &GivenRecord) -> StepResult<()> {
    let Some(path) = &given.path else {
        return Ok(());
    };
    let Some(row) = record::find_row(tx, path)? else {
        return Ok(());
    };
    let mut waiting = Vec::new();
    for field in &row.fields {
        let (_, is_waiting) = acceptance::field_status(tx, path, &field.name, &field.source)?;
        if is_waiting {
            waiting.push(&field.name);
        }
    }

    if waiting.len() == row.fields.len() {
        remove_without_digests(tx, path, None)?;
        return Ok(delete_traces(tx, given.tag)?);
    }
    for field in waiting {
        drop_field(tx, path, field)?;
    }
    Ok(())
}

/// Deletes all that one peer gave, with its earlier versions. What the person typed into these
/// records stays.
pub(crate) fn drop_all_from(
    tx: &mut Tx<'_>,
    giver: RelationshipId,
    records: &[GivenRecord],
) -> StepResult<()> {
    for given in records {
        drop_given_values(tx, given)?;
    }

    // The table's other rows, which are decisions and digests, have longer keys.
    let giver_key_bytes = 1 + size_of::<[u8; 16]>();
    for key in tx.scan_keys(&Key::table(Table::Acceptance))? {
        if key.as_bytes().len() == giver_key_bytes && tx.get(&key)? == Some(PeerRef(giver)) {
            tx.delete(&key);
        }
    }
    Ok(())
}

/// Deletes the given fields of one record with their earlier versions, or the whole record if it
/// has no others.
fn drop_given_values(tx: &mut Tx<'_>, given: &GivenRecord) -> StepResult<()> {
    let row = match &given.path {
        Some(path) => record::find_row(tx, path)?,
        None => None,
    };
    let Some(row) = row else {
        return Ok(delete_traces(tx, given.tag)?);
    };

    let path = row.path();
    let given_fields: Vec<_> = row
        .fields
        .iter()
        .filter(|field| field.source.starts_with(SOURCE_PREFIX))
        .collect();
    if given_fields.len() == row.fields.len() {
        remove_without_digests(tx, &path, None)?;
        return Ok(delete_traces(tx, given.tag)?);
    }

    for field in given_fields {
        drop_field(tx, &path, &field.name)?;
    }
    for (key, VersionRow(former)) in tx.scan_all(&Key::all_versions_of(given.tag))? {
        if former.source.starts_with(SOURCE_PREFIX) {
            tx.delete(&key);
            let field_tag = tx.field_tag(&former.name);
            tx.delete(&Key::long_value(given.tag, field_tag, former.version));
        }
    }
    Ok(())
}

/// Removes a field that came as a gift, together with the row that records its arrival.
fn drop_field(tx: &mut Tx<'_>, record: &RecordPath, field: &FieldName) -> StepResult<()> {
    remove_without_digests(tx, record, Some(field))?;
    tx.delete(&gift_key(tx, record, field));
    Ok(())
}

/// Deletes the rows that outlive the record with this tag: its tombstone, its import digests, and
/// what is stored about its arrival as a gift.
fn delete_traces(tx: &mut Tx<'_>, tag: [u8; 16]) -> StoreResult<()> {
    tx.delete(&Key::tombstone(tag));
    tx.delete(&Key::import_digests(tag));
    tx.delete_all(&Key::gifts_of(tag))?;
    tx.delete_all(&Key::table(Table::Acceptance).join(&tag))
}
