//! Lists the groups that have packs, so that the loss of a group's only pack is noticed.
//!
//! The groups that differ only in their bucket form a family: the records of one kind, or all
//! identities. Each family that has packs has one row, with a bit for each bucket.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::missing_pack_fault;
use crate::{
    model::codec::Coded,
    step::{
        pack::{TAG_BYTES, bucket_end, key_with_table_and_tag, tag_of},
        store::StoreResult,
        table::{Key, Table},
        tx::Tx,
    },
};

/// The buckets in which a family has packs.
#[derive(Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
struct PackedBuckets([u8; 32]);

impl Coded for PackedBuckets {}

impl PackedBuckets {
    fn contains(self, bucket: u8) -> bool {
        self.0[usize::from(bucket / 8)] & 1 << (bucket % 8) != 0
    }

    fn set(&mut self, bucket: u8, has_packs: bool) {
        let byte = &mut self.0[usize::from(bucket / 8)];
        *byte = *byte & !(1 << (bucket % 8)) | u8::from(has_packs) << (bucket % 8);
    }
}

/// A group of packs. Groups sort as the keys of their packs do.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Group {
    bucket: u8,
    /// The key of its family's row.
    family: Key,
}

impl Group {
    /// The group of the pack with this key.
    pub(super) fn of_pack(key: &Key) -> Self {
        let bytes = key.as_bytes();
        let kind = bytes.get(2..bytes.len().saturating_sub(TAG_BYTES));
        Self {
            bucket: key.bucket(),
            family: families_in(key).join(kind.unwrap_or_default()),
        }
    }

    /// The group whose keys are this prefix and a tag.
    pub(super) fn of_prefix(prefix: &Key) -> Self {
        Self {
            bucket: prefix.bucket(),
            family: families_in(prefix).join(&prefix.as_bytes()[2..]),
        }
    }
}

/// The prefix of the families' rows, for the table of this key.
fn families_in(key: &Key) -> Key {
    Key::meta("packs/").join(&key.as_bytes()[..1])
}

/// The rows of the families that a step has read.
#[derive(Clone, Default)]
pub(super) struct OpenFamilies(BTreeMap<Key, OpenFamily>);

#[derive(Clone, Copy)]
struct OpenFamily {
    committed: PackedBuckets,
    pending: PackedBuckets,
}

impl Tx<'_> {
    /// Lists each group that has packs, in a store that was written without such a list.
    ///
    /// # Errors
    /// A fault of the store.
    pub(crate) fn list_stored_groups(&mut self) -> StoreResult<()> {
        for table in [Table::RecordPacks, Table::IdentityPacks] {
            let mut after: Option<Key> = None;
            while let Some((key, _)) = self
                .view
                .scan(&[table.byte()], after.as_ref().map(Key::as_bytes), 1)?
                .pop()
            {
                let key = Key::from_stored(key);
                let group = Group::of_pack(&key);
                self.open_family(&group)?;
                self.set_group(&group, true);

                let last_tag = bucket_end(tag_of(&key));
                after = Some(key_with_table_and_tag(&key, table, last_tag));
            }
        }
        Ok(())
    }

    /// Reads the row of a group's family. A step must do so before it gives the group its first
    /// pack or empties its last, since nothing can be read when the step ends. Returns whether the
    /// group was listed when the step began.
    pub(super) fn open_family(&self, group: &Group) -> StoreResult<bool> {
        if let Some(family) = self.packs.families.borrow().0.get(&group.family) {
            return Ok(family.committed.contains(group.bucket));
        }

        let committed: PackedBuckets = self.get_committed(&group.family)?.unwrap_or_default();
        let family = OpenFamily {
            committed,
            pending: committed,
        };
        let mut families = self.packs.families.borrow_mut();
        families.0.insert(group.family.clone(), family);
        Ok(committed.contains(group.bucket))
    }

    /// Notes whether a group has packs after this step. If the row of its family was not read, the
    /// group had packs and still has.
    pub(super) fn set_group(&mut self, group: &Group, has_packs: bool) {
        if let Some(family) = self.packs.families.get_mut().0.get_mut(&group.family) {
            family.pending.set(group.bucket, has_packs);
        }
    }

    /// Writes the rows of the families that have gained or lost a group.
    pub(super) fn write_families(&mut self) {
        for (key, family) in self.packs.families.take().0 {
            if family.pending == family.committed {
                continue;
            }
            if family.pending == PackedBuckets::default() {
                self.delete(&key);
            } else {
                self.put(&key, &family.pending);
            }
        }
    }

    /// Fails if a scan of a whole table has passed over a listed group. The scan began after the
    /// group `after`, and met the groups `found`. It ended in the last of them, unless it
    /// `is_exhausted`.
    pub(super) fn require_listed_groups(
        &self,
        table: &Key,
        after: Option<&Group>,
        found: &BTreeSet<Group>,
        is_exhausted: bool,
    ) -> StoreResult<()> {
        let end = match found.last() {
            _ if is_exhausted => None,
            Some(last) => Some(last),
            None => return Ok(()),
        };
        let first_bucket = after.map_or(0, |group| group.bucket);
        let last_bucket = end.map_or(u8::MAX, |group| group.bucket);

        for (family, buckets) in self.scan_all::<PackedBuckets>(&families_in(table))? {
            let mut group = Group { bucket: 0, family };
            for bucket in (first_bucket..=last_bucket).filter(|bucket| buckets.contains(*bucket)) {
                group.bucket = bucket;
                let was_passed =
                    after.is_none_or(|after| group > *after) && end.is_none_or(|end| group < *end);
                if was_passed && !found.contains(&group) {
                    return Err(missing_pack_fault(table));
                }
            }
        }
        Ok(())
    }
}
