//! The records of one file, encoded side by side.
//!
//! A bank's row takes about 100 bytes here, and 1,000 as an [`ImportItem`]. So the readers encode
//! each record as soon as it is complete, the node keeps the bytes that it has checked, and a
//! record is decoded only while it is used.

mod blocks;
mod encoding;
mod frames;
#[cfg(test)]
mod tests;

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt,
    hash::{BuildHasher, RandomState},
    ops::Range,
};

use allod_protocol::model::path::Kind;

use self::encoding::RecordPrefix;
pub(super) use self::{blocks::Blocks, encoding::Dictionary};
use super::ImportItem;

const VALID_ENCODING: &str = "a record was encoded here, or checked when it came";

/// A list of records. A method that takes an index panics if there is no such record.
#[derive(Clone, Default)]
pub struct Records {
    dictionary: Dictionary,
    rows: Blocks,
    /// The record that is being encoded.
    scratch: Vec<u8>,
}

impl Records {
    /// Adds a record, which must keep the limits of records.
    pub fn push(&mut self, item: &ImportItem) {
        self.scratch.clear();
        self.dictionary.put_item(&mut self.scratch, item);
        self.rows.push(&self.scratch);
    }

    /// Removes a record and returns it. Later records move up.
    pub fn remove(&mut self, index: usize) -> ImportItem {
        let item = self.get(index);
        self.rows.locations.remove(index);
        item
    }

    /// Decodes each record, passes it with its index to `change`, and encodes it again.
    pub fn edit(&mut self, mut change: impl FnMut(usize, &mut ImportItem)) {
        let mut former = std::mem::take(self);
        for index in 0..former.len() {
            let mut item = former.get(index);
            former.rows.free_before(index);
            change(index, &mut item);
            self.push(&item);
        }
    }

    /// Keeps the records for whose kind and subject `keep` holds.
    pub fn retain(&mut self, keep: impl Fn(&str, Option<&str>) -> bool) {
        let mask: Vec<bool> = self
            .labels()
            .map(|label| keep(&label.kind, label.about.as_deref()))
            .collect();
        self.retain_where(&mask);
    }

    /// Keeps the records for which `keep` holds. It decodes each, so it is slower than
    /// [`Self::retain`].
    pub fn retain_items(&mut self, keep: impl Fn(&ImportItem) -> bool) {
        let mask: Vec<bool> = (0..self.len())
            .map(|index| keep(&self.get(index)))
            .collect();
        self.retain_where(&mask);
    }

    /// Keeps only the last of the records with the same kind, subject and identifier. For example,
    /// a payment may appear first as pending and again as booked.
    pub fn drop_superseded(&mut self) {
        let hasher = RandomState::new();
        let identified = self
            .labels()
            .enumerate()
            .filter(|(_, label)| label.source_id.is_some());
        let mut hashed: Vec<_> = identified
            .map(|(index, label)| (hasher.hash_one(label), index))
            .collect();
        hashed.sort_unstable();
        let mut mask = vec![true; self.len()];

        for same_hash in hashed.chunk_by(|(hash, _), (next_hash, _)| hash == next_hash) {
            for (position, (_, index)) in same_hash.iter().enumerate() {
                let mut later = same_hash[position + 1..].iter();
                mask[*index] = later.all(|(_, later)| self.label(*later) != self.label(*index));
            }
        }
        self.retain_where(&mask);
    }

    /// Keeps the records whose entry in `mask` is true. The bytes of the others are not freed.
    fn retain_where(&mut self, mask: &[bool]) {
        let mut mask = mask.iter();
        self.rows.locations.retain(|_| mask.next() == Some(&true));
    }

    /// The number of records.
    #[must_use]
    pub const fn len(&self) -> usize {
        self.rows.len()
    }

    /// Whether there is no record.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Decodes a record.
    #[must_use]
    pub fn get(&self, index: usize) -> ImportItem {
        let mut bytes = self.rows.get(index);
        let head = self.dictionary.take_head(&mut bytes).expect(VALID_ENCODING);
        ImportItem {
            fields: self
                .dictionary
                .take_fields(&mut bytes, Some)
                .expect(VALID_ENCODING),
            ..head
        }
    }

    /// Decodes some records without their fields. A record that is about somebody keeps them, since
    /// that person may have a number there.
    #[must_use]
    pub fn identifying_parts(&self, indexes: Range<usize>) -> Vec<ImportItem> {
        let head = |index| {
            let head = self
                .dictionary
                .take_head(&mut self.rows.get(index))
                .expect(VALID_ENCODING);
            if head.about.is_some() {
                self.get(index)
            } else {
                head
            }
        };
        indexes.map(head).collect()
    }

    /// The size of a record's encoding, in which the names of its fields hardly count.
    #[must_use]
    pub fn size_bytes(&self, index: usize) -> usize {
        self.rows.get(index).len()
    }

    /// Decodes the records, one at a time.
    pub fn iter(&self) -> impl Iterator<Item = ImportItem> {
        (0..self.len()).map(|index| self.get(index))
    }

    /// The kinds that occur among the records.
    #[must_use]
    pub fn kinds(&self) -> BTreeSet<Kind> {
        let mut kinds = BTreeSet::new();
        kinds.extend(self.labels().map(|label| label.kind));
        kinds
            .iter()
            .map(|kind| Kind::parse(kind).expect(VALID_ENCODING))
            .collect()
    }

    /// Whom the records are about, each with the number of its records.
    #[must_use]
    pub fn subjects(&self) -> BTreeMap<String, u64> {
        let mut counts = BTreeMap::new();
        for about in self.labels().filter_map(|label| label.about) {
            *counts.entry(about.into_owned()).or_default() += 1;
        }
        counts
    }

    /// Decodes only the beginning of a record: its kind, its subject and its source's identifier.
    fn label(&self, index: usize) -> RecordPrefix<'_> {
        self.dictionary
            .take_prefix(&mut self.rows.get(index))
            .expect(VALID_ENCODING)
    }

    /// Decodes only the kind, the subject and the source's identifier of each record.
    fn labels(&self) -> impl Iterator<Item = RecordPrefix<'_>> {
        (0..self.len()).map(|index| self.label(index))
    }
}

impl Extend<ImportItem> for Records {
    fn extend<I: IntoIterator<Item = ImportItem>>(&mut self, items: I) {
        for item in items {
            self.push(&item);
        }
    }
}

impl FromIterator<ImportItem> for Records {
    fn from_iter<I: IntoIterator<Item = ImportItem>>(items: I) -> Self {
        let mut records = Self::default();
        records.extend(items);
        records
    }
}

impl PartialEq for Records {
    fn eq(&self, other: &Self) -> bool {
        self.iter().eq(other.iter())
    }
}

impl Eq for Records {}

/// Prints no content, since it is a person's data.
impl fmt::Debug for Records {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Records({})", self.len())
    }
}
