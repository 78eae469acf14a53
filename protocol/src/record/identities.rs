//! The index from a file's identifiers and natural keys to the records that they came with.
//!
//! The index is keyed by the blinded form of one of these, its identity tag. A tag may lead to a
//! record that was removed, or that an interrupted import did not get to write, so callers have to
//! check that the record exists.

use serde::{Deserialize, Serialize};

use crate::step::{
    pack::Packed,
    store::StoreResult,
    table::{Key, Table},
    tx::Tx,
};

/// The most records that one identity can refer to.
const SAME_IDENTITY_MAX: usize = 16;

/// A source's own identifier of a record, blinded.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BlindedSourceId {
    /// The tag of its prefix, such as `uid:`.
    pub prefix_tag: [u8; 16],
    /// The tag of the whole identifier.
    pub full_tag: [u8; 16],
}

/// A record that an identity tag leads to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct IndexedRecord {
    /// The tag of the record.
    pub record: [u8; 16],
    /// The identifier that it came with.
    pub source_id: Option<BlindedSourceId>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct IdentityRow(Vec<IndexedRecord>);

/// Returns the records that were imported with this identity tag (a blinded identifier or natural
/// key), oldest first. Some of them may not exist any more.
pub fn lookup(tx: &Tx<'_>, identity_tag: [u8; 16]) -> StoreResult<Vec<IndexedRecord>> {
    let IdentityRow(records) = tx
        .get_packed(&Key::identity(identity_tag))?
        .unwrap_or_default();
    Ok(records)
}

/// Adds a record to the index under an identity tag (a blinded identifier or natural key). If the
/// record is already there, only a new source id is stored. A record is not added to a tag that has
/// [`SAME_IDENTITY_MAX`].
pub fn insert(tx: &mut Tx<'_>, identity_tag: [u8; 16], entry: IndexedRecord) -> StoreResult<()> {
    let mut entries = lookup(tx, identity_tag)?;
    match entries
        .iter()
        .position(|other| other.record == entry.record)
    {
        Some(index) if entry.source_id.is_some() && entries[index] != entry => {
            entries[index] = entry
        }
        None if entries.len() < SAME_IDENTITY_MAX => entries.push(entry),
        _ => return Ok(()),
    }
    tx.put_packed(&Key::identity(identity_tag), &IdentityRow(entries))
}

impl Packed for IdentityRow {
    const TABLE: Table = Table::Identities;
    const PACKS: Table = Table::IdentityPacks;

    /// Appends what neighbouring rows of a pack may share: for each record, whether it has a source
    /// id, and that id's prefix tag.
    fn write_shape(&self, out: &mut Vec<u8>) {
        for entry in &self.0 {
            out.push(u8::from(entry.source_id.is_some()));
            out.extend(
                entry
                    .source_id
                    .iter()
                    .flat_map(|source_id| source_id.prefix_tag),
            );
        }
    }

    /// Appends what is unique to this row: each record's tag, and the full tag of its source id if
    /// it has one.
    fn write_rest(&self, out: &mut Vec<u8>) {
        for entry in &self.0 {
            out.extend_from_slice(&entry.record);
            out.extend(
                entry
                    .source_id
                    .iter()
                    .flat_map(|source_id| source_id.full_tag),
            );
        }
    }

    /// Decodes a row from what `write_shape` and `write_rest` wrote. `None` if the two don't fit
    /// together.
    fn from_parts(mut shape: &[u8], mut rest: &[u8]) -> Option<Self> {
        let take_tag = |bytes: &mut &[u8]| <[u8; 16]>::try_from(bytes.split_off(..16)?).ok();
        let mut entries = Vec::new();
        while let Some(has_source_id) = shape.split_off_first() {
            let record = take_tag(&mut rest)?;
            let given = match has_source_id {
                0 => None,
                _ => Some(BlindedSourceId {
                    prefix_tag: take_tag(&mut shape)?,
                    full_tag: take_tag(&mut rest)?,
                }),
            };
            entries.push(IndexedRecord {
                record,
                source_id: given,
            });
        }
        rest.is_empty().then_some(Self(entries))
    }
}
