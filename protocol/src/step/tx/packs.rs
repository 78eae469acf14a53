//! Reads and writes the rows that are stored in packs.
//!
//! A pack is one stored row that holds many small ones. Each of those has a tag, a keyed hash that
//! ends its key. A pack covers a range of tags, and is stored under the last of them.
//!
//! A step keeps the packs that it changes open, and seals each once, when it ends. So writing many
//! rows is cheap if their tags are neighbours, and costs a pack for each if they are not.

mod groups;

use std::{
    cell::RefCell,
    collections::{BTreeMap, BTreeSet},
    ops::Bound,
    rc::Rc,
};

use self::groups::{Group, OpenFamilies};
use super::{Tx, unreadable_row_fault};
use crate::step::{
    pack::{
        Member, Pack, Packed, bucket_end, bucket_start, group_of, key_with_table_and_tag, tag_of,
    },
    store::{StoreFault, StoreResult},
    table::{Key, Table},
};

/// How many unchanged packs a step keeps open, which is a quarter of a mebibyte.
const CACHED_PACKS_MAX: usize = 64;

type PacksByKey = BTreeMap<Key, Rc<Pack>>;

/// The packs that a step has open.
#[derive(Clone, Default)]
pub(super) struct OpenPacks {
    /// The packs that the step changed. They hide what the cache and the store have of their tags.
    changed: PacksByKey,
    /// A cache of unchanged packs.
    cached: RefCell<PacksByKey>,
    families: RefCell<OpenFamilies>,
    /// Caches [`Tx::had_rows`], by the table's byte.
    had_rows: RefCell<BTreeMap<u8, bool>>,
    /// How many rows the step put or deleted.
    pub(super) written_rows: usize,
    /// About how many bytes these have.
    pub(super) written_bytes: usize,
}

impl Tx<'_> {
    /// Reads one of the small rows that are stored together in a pack.
    ///
    /// # Errors
    /// [`StoreFault`], also if its pack is missing or does not open.
    pub fn get_packed<T: Packed>(&self, key: &Key) -> StoreResult<Option<T>> {
        let (_, pack) = self.covering_pack(&key_with_table_and_tag(key, T::PACKS, tag_of(key)))?;
        match pack.search(tag_of(key)) {
            Ok(index) => decode_member(&pack.members[index]).map(Some),
            Err(_) => Ok(None),
        }
    }

    /// Whether there is such a packed row.
    pub(crate) fn has_packed<T: Packed>(&self, key: &Key) -> StoreResult<bool> {
        let (_, pack) = self.covering_pack(&key_with_table_and_tag(key, T::PACKS, tag_of(key)))?;
        Ok(pack.search(tag_of(key)).is_ok())
    }

    /// Writes a packed row. It fails as [`Tx::get_packed`] does, since the pack has to be read.
    pub(crate) fn put_packed<T: Packed>(&mut self, key: &Key, row: &T) -> StoreResult<()> {
        let member = Member::encode(tag_of(key), row);
        self.count_packed(member.size_bytes());
        let (_, pack) =
            self.covering_pack_mut(&key_with_table_and_tag(key, T::PACKS, member.tag))?;
        match pack.search(member.tag) {
            Ok(index) => pack.members[index] = member,
            Err(index) => pack.members.insert(index, member),
        }
        Ok(())
    }

    /// Removes a row from its pack. A pack that becomes empty is deleted, and the next pack takes
    /// over its range of tags. The last pack of a group has no next one, and is left to
    /// [`Self::seal_packs`].
    pub(crate) fn delete_packed<T: Packed>(&mut self, key: &Key) -> StoreResult<()> {
        self.count_packed(key.as_bytes().len());
        let tag = tag_of(key);
        let (pack_key, pack) =
            self.covering_pack_mut(&key_with_table_and_tag(key, T::PACKS, tag))?;
        pack.members.retain(|member| member.tag != tag);

        let first_tag = pack.first_tag;
        let last_tag = tag_of(&pack_key);
        if !pack.members.is_empty() {
            return Ok(());
        }

        self.open_family(&Group::of_pack(&pack_key))?;
        if last_tag != bucket_end(last_tag) {
            let (_, next_pack) =
                self.covering_pack_mut(&key_with_table_and_tag(&pack_key, T::PACKS, last_tag + 1))?;
            next_pack.first_tag = first_tag;
            self.packs.changed.remove(&pack_key);
            self.delete(&pack_key);
        }
        Ok(())
    }

    /// Reads up to `limit` rows that are stored in packs, in key order and strictly after `after`.
    /// `prefix` names their table, or one group of packs in it.
    pub fn scan_packed<T: Packed>(
        &self,
        prefix: &Key,
        after: Option<&Key>,
        limit: usize,
    ) -> StoreResult<Vec<(Key, T)>> {
        let packs_prefix = Key::table(T::PACKS).join(&prefix.as_bytes()[1..]);
        let mut rows = Vec::new();
        // The key of the pack that was read last, or the cursor as such a key.
        let mut cursor = after.map(|key| key_with_table_and_tag(key, T::PACKS, tag_of(key)));
        let first_group = cursor.as_ref().map(Group::of_pack);
        let mut groups = BTreeSet::new();
        let mut is_exhausted = false;
        while rows.len() < limit {
            let Some((pack_key, pack)) =
                self.next_pack(packs_prefix.as_bytes(), cursor.as_ref())?
            else {
                is_exhausted = true;
                break;
            };
            groups.insert(Group::of_pack(&pack_key));

            // The cursor's tag only counts within its own group.
            let cursor_tag = match &cursor {
                Some(key) if group_of(key) == group_of(&pack_key) => Some(tag_of(key)),
                _ => None,
            };
            // The first pack of a group has to cover the start of its bucket.
            if cursor_tag.is_none() && pack.first_tag != bucket_start(pack.first_tag) {
                return Err(missing_pack_fault(&pack_key));
            }

            let unread = pack
                .members
                .iter()
                .filter(|member| cursor_tag.is_none_or(|tag| member.tag > tag));
            for member in unread.take(limit - rows.len()) {
                rows.push((
                    key_with_table_and_tag(&pack_key, T::TABLE, member.tag),
                    decode_member(member)?,
                ));
            }
            cursor = Some(pack_key);
        }

        if packs_prefix == Key::table(T::PACKS) {
            self.require_listed_groups(&packs_prefix, first_group.as_ref(), &groups, is_exhausted)?;
        } else if is_exhausted
            && cursor.is_none()
            && self.open_family(&Group::of_prefix(&packs_prefix))?
        {
            return Err(missing_pack_fault(&packs_prefix));
        }
        Ok(rows)
    }

    /// Whether a table had any row when the step began. The store is asked once.
    pub(crate) fn had_rows(&self, table: Table) -> StoreResult<bool> {
        if let Some(known) = self.packs.had_rows.borrow().get(&table.byte()) {
            return Ok(*known);
        }
        let found = !self.view.scan(&[table.byte()], None, 1)?.is_empty();
        self.packs.had_rows.borrow_mut().insert(table.byte(), found);
        Ok(found)
    }

    /// Seals and writes the packs that the step changed, splitting those that grew too large. An
    /// empty pack is deleted only if it is the only one of its group, since a group's packs must
    /// cover all tags without a gap.
    pub(super) fn seal_packs(&mut self) {
        for (pack_key, pack) in std::mem::take(&mut self.packs.changed) {
            let table = Table::from_key(pack_key.as_bytes()).expect("a pack has a table");
            let last_tag = tag_of(&pack_key);
            let is_only_pack =
                pack.first_tag == bucket_start(last_tag) && last_tag == bucket_end(last_tag);
            let is_group_empty = pack.members.is_empty() && is_only_pack;
            self.set_group(&Group::of_pack(&pack_key), !is_group_empty);
            if is_group_empty {
                self.delete(&pack_key);
            } else {
                pack.encode_split(last_tag, &mut |last_tag, plain| {
                    self.seal_and_put(&key_with_table_and_tag(&pack_key, table, last_tag), plain);
                });
            }
        }
        self.write_families();
    }

    /// Adds the write or deletion of one packed row to the step's totals, which limit its size.
    fn count_packed(&mut self, size_bytes: usize) {
        self.packs.written_rows += 1;
        self.packs.written_bytes += size_bytes;
    }

    /// Returns the pack whose range includes the tag of `target`, with its key, for modifying. The
    /// pack is written when the step ends.
    fn covering_pack_mut(&mut self, target: &Key) -> StoreResult<(Key, &mut Pack)> {
        let (pack_key, pack) = self.covering_pack(target)?;
        // A pack with a second owner would be copied.
        self.packs.cached.get_mut().remove(&pack_key);
        let pack = self.packs.changed.entry(pack_key.clone()).or_insert(pack);
        Ok((pack_key, Rc::make_mut(pack)))
    }

    /// Returns the pack whose range includes the tag of `target`, with its key. `target` is a row's
    /// key, moved to the table of its packs. A pack that this step changed is preferred to the
    /// cache and the store.
    fn covering_pack(&self, target: &Key) -> StoreResult<(Key, Rc<Pack>)> {
        if let Some(changed) = find_covering(&self.packs.changed, target) {
            return Ok(changed);
        }
        if let Some(cached) = find_covering(&self.packs.cached.borrow(), target) {
            return Ok(cached);
        }

        let (pack_key, pack) = self.load_covering_pack(target)?;
        let mut cache = self.packs.cached.borrow_mut();
        if cache.len() == CACHED_PACKS_MAX {
            cache.clear();
        }
        cache.insert(pack_key.clone(), Rc::clone(&pack));
        Ok((pack_key, pack))
    }

    /// Reads the committed pack that covers the tag of `target`. A group without packs is covered
    /// by an empty one.
    fn load_covering_pack(&self, target: &Key) -> StoreResult<(Key, Rc<Pack>)> {
        let group = group_of(target);
        let tag = tag_of(target);
        let table = Table::from_key(group).expect("a pack has a table");

        // A pack's key has its last tag, so the first key at or after the tag is the right one.
        let after =
            (tag != bucket_start(tag)).then(|| key_with_table_and_tag(target, table, tag - 1));
        let found = self
            .view
            .scan(group, after.as_ref().map(Key::as_bytes), 1)?
            .pop();
        let (pack_key, pack) = match found {
            Some((pack_key, stored)) => self.open_pack(Key::from_stored(pack_key), &stored)?,
            None if self.view.scan(group, None, 1)?.is_empty()
                && !self.open_family(&Group::of_pack(target))? =>
            {
                let empty = Pack {
                    first_tag: bucket_start(tag),
                    members: Vec::new(),
                };
                (
                    key_with_table_and_tag(target, table, bucket_end(tag)),
                    Rc::new(empty),
                )
            }
            // The group has or had packs, but none reaches up to this tag, so one was lost.
            None => return Err(missing_pack_fault(target)),
        };

        if pack.first_tag > tag {
            return Err(missing_pack_fault(target));
        }
        Ok((pack_key, pack))
    }

    /// The first pack under `prefix` whose key is above `cursor`.
    fn next_pack(
        &self,
        prefix: &[u8],
        cursor: Option<&Key>,
    ) -> StoreResult<Option<(Key, Rc<Pack>)>> {
        // Within a group, the next pack is the one that covers the next tag.
        if let Some(cursor) = cursor
            && cursor.as_bytes().starts_with(prefix)
            && tag_of(cursor) != bucket_end(tag_of(cursor))
        {
            let table = Table::from_key(prefix).expect("a pack has a table");
            let next_key = key_with_table_and_tag(cursor, table, tag_of(cursor) + 1);
            return self.covering_pack(&next_key).map(Some);
        }

        // The next group starts with a stored pack or a changed one, whichever sorts first.
        let prefix_key = Key::from_stored(prefix.to_vec());
        let stored = self.scan_raw(&prefix_key, cursor, 1)?.pop();
        let range = (
            Bound::Excluded(cursor.unwrap_or(&prefix_key)),
            Bound::Unbounded,
        );
        if let Some((pack_key, pack)) = self.packs.changed.range::<Key, _>(range).next()
            && pack_key.as_bytes().starts_with(prefix)
            && stored
                .as_ref()
                .is_none_or(|(stored_key, _)| pack_key <= stored_key)
        {
            return Ok(Some((pack_key.clone(), Rc::clone(pack))));
        }

        match stored {
            Some((pack_key, bytes)) => self.open_pack(pack_key, &bytes).map(Some),
            None => Ok(None),
        }
    }

    /// Decrypts and parses a stored pack, and returns it with its key.
    fn open_pack(&self, pack_key: Key, stored: &[u8]) -> StoreResult<(Key, Rc<Pack>)> {
        let plain = self.open(&pack_key, stored)?;
        let pack = Pack::decode(&plain).ok_or_else(|| unreadable_row_fault(pack_key.as_bytes()))?;
        Ok((pack_key, Rc::new(pack)))
    }
}

/// Finds the pack in `packs` whose range includes the tag of `target`, and returns it with its key.
/// A pack's key ends in its last tag, so only the first key at or after `target` can match.
fn find_covering(packs: &PacksByKey, target: &Key) -> Option<(Key, Rc<Pack>)> {
    let (pack_key, pack) = packs.range(target..).next()?;
    let is_covering = group_of(pack_key) == group_of(target) && pack.first_tag <= tag_of(target);
    is_covering.then(|| (pack_key.clone(), Rc::clone(pack)))
}

fn decode_member<T: Packed>(member: &Member) -> StoreResult<T> {
    member
        .decode()
        .ok_or_else(|| unreadable_row_fault(&[T::PACKS.byte()]))
}

fn missing_pack_fault(near: &Key) -> StoreFault {
    StoreFault::Damaged {
        detail: format!(
            "a pack of table {} is missing",
            Table::letter(near.as_bytes())
        ),
    }
}

#[cfg(test)]
mod tests;
