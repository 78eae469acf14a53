//! Reads and writes the rows that lie in packs.
//!
//! A step keeps the packs that it changes open, and seals each once, when it ends. So writing many
//! rows is cheap if their tags are neighbours, and costs a pack for each if they are not.

use std::{cell::RefCell, collections::BTreeMap, ops::Bound, rc::Rc};

use super::{Tx, unreadable};
use crate::step::{
    pack::{Member, Pack, Packed, bucket_end, bucket_start, group_of, moved, tag_of},
    store::{StoreFault, StoreResult},
    table::{Key, Table},
};

/// How many unchanged packs a step keeps open, which is a quarter of a mebibyte.
const READ_MAX: usize = 64;

type ByKey = BTreeMap<Key, Rc<Pack>>;

/// The packs that a step has open.
#[derive(Clone, Default)]
pub(super) struct OpenPacks {
    /// These hide what `read` and the store have of their tags.
    changed: ByKey,
    read: RefCell<ByKey>,
    had_rows: RefCell<BTreeMap<u8, bool>>,
    /// How many rows the step put or deleted, and about how many bytes they have.
    pub(super) written: (usize, usize),
}

impl Tx<'_> {
    /// Reads a packed row.
    ///
    /// # Errors
    /// [`StoreFault`], also if its pack is missing or does not open.
    pub(crate) fn packed<T: Packed>(&self, key: &Key) -> StoreResult<Option<T>> {
        let (_, pack) = self.pack_around(&moved(key, T::PACKS, tag_of(key)))?;
        match pack.place(tag_of(key)) {
            Ok(place) => row_of(&pack.members[place]).map(Some),
            Err(_) => Ok(None),
        }
    }

    /// Whether there is such a packed row.
    pub(crate) fn has_packed<T: Packed>(&self, key: &Key) -> StoreResult<bool> {
        let (_, pack) = self.pack_around(&moved(key, T::PACKS, tag_of(key)))?;
        Ok(pack.place(tag_of(key)).is_ok())
    }

    /// Writes a packed row. It fails as [`Tx::packed`] does, since the pack has to be read.
    pub(crate) fn put_packed<T: Packed>(&mut self, key: &Key, row: &T) -> StoreResult<()> {
        let member = Member::of(tag_of(key), row);
        self.count_packed(member.size_bytes());
        let (_, pack) = self.pack_to_change(&moved(key, T::PACKS, member.tag))?;
        match pack.place(member.tag) {
            Ok(place) => pack.members[place] = member,
            Err(place) => pack.members.insert(place, member),
        }
        Ok(())
    }

    /// Removes a packed row. A pack that becomes empty leaves its tags to the next one, or goes if
    /// it is the only one.
    pub(crate) fn delete_packed<T: Packed>(&mut self, key: &Key) -> StoreResult<()> {
        self.count_packed(key.as_bytes().len());
        let tag = tag_of(key);
        let (at, pack) = self.pack_to_change(&moved(key, T::PACKS, tag))?;
        pack.members.retain(|member| member.tag != tag);
        let first = pack.first;
        let last = tag_of(&at);
        if pack.members.is_empty() && last != bucket_end(last) {
            self.pack_to_change(&moved(&at, T::PACKS, last + 1))?
                .1
                .first = first;
            self.packs.changed.remove(&at);
            self.delete(&at);
        }
        Ok(())
    }

    /// Packed rows in key order. The prefix names their table, or one group in it.
    pub(crate) fn scan_packed<T: Packed>(
        &self,
        prefix: &Key,
        after: Option<&Key>,
        limit: usize,
    ) -> StoreResult<Vec<(Key, T)>> {
        let packs = Key::table(T::PACKS).and(&prefix.as_bytes()[1..]);
        let mut rows = Vec::new();
        // The key of the pack that was read last, or the cursor as such a key.
        let mut passed = after.map(|key| moved(key, T::PACKS, tag_of(key)));
        while rows.len() < limit {
            let Some((at, pack)) = self.pack_after(packs.as_bytes(), passed.as_ref())? else {
                break;
            };

            let passed_tag = passed
                .as_ref()
                .filter(|key| group_of(key) == group_of(&at))
                .map(tag_of);
            if passed_tag.is_none() && pack.first != bucket_start(pack.first) {
                return Err(missing(&at));
            }

            for member in pack
                .members
                .iter()
                .filter(|member| Some(member.tag) > passed_tag)
                .take(limit - rows.len())
            {
                rows.push((moved(&at, T::TABLE, member.tag), row_of(member)?));
            }
            passed = Some(at);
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

    /// Cuts, seals and writes the packs that the step changed.
    pub(super) fn seal_packs(&mut self) {
        for (at, pack) in std::mem::take(&mut self.packs.changed) {
            let table = Table::of(at.as_bytes()).expect("a pack has a table");
            let last = tag_of(&at);
            if pack.members.is_empty()
                && (pack.first, last) == (bucket_start(last), bucket_end(last))
            {
                self.delete(&at);
            } else {
                pack.cut(last, &mut |last, plain| {
                    self.seal(&moved(&at, table, last), plain)
                });
            }
        }
    }

    fn count_packed(&mut self, size_bytes: usize) {
        self.packs.written.0 += 1;
        self.packs.written.1 += size_bytes;
    }

    fn pack_to_change(&mut self, wanted: &Key) -> StoreResult<(Key, &mut Pack)> {
        let (at, pack) = self.pack_around(wanted)?;
        // A pack with a second owner would be copied.
        self.packs.read.get_mut().remove(&at);
        let pack = self.packs.changed.entry(at.clone()).or_insert(pack);
        Ok((at, Rc::make_mut(pack)))
    }

    /// The pack that covers the tag of `wanted`, with its key. A group without packs is covered by
    /// an empty one.
    fn pack_around(&self, wanted: &Key) -> StoreResult<(Key, Rc<Pack>)> {
        let group = group_of(wanted);
        let tag = tag_of(wanted);
        let among = |open: &ByKey| {
            let next = open.range(wanted..).next();
            let around = next.filter(|(at, pack)| group_of(at) == group && pack.first <= tag);
            around.map(|(at, pack)| (at.clone(), Rc::clone(pack)))
        };
        if let Some(open) = among(&self.packs.changed).or_else(|| among(&self.packs.read.borrow()))
        {
            return Ok(open);
        }

        let table = Table::of(group).expect("a pack has a table");
        let before = (tag != bucket_start(tag)).then(|| moved(wanted, table, tag - 1));
        let (at, pack) = match self
            .view
            .scan(group, before.as_ref().map(Key::as_bytes), 1)?
            .pop()
        {
            Some((at, stored)) => self.open_pack(Key::from_stored(at), &stored)?,
            None if self.view.scan(group, None, 1)?.is_empty() => {
                let empty = Pack {
                    first: bucket_start(tag),
                    members: Vec::new(),
                };
                (moved(wanted, table, bucket_end(tag)), Rc::new(empty))
            }
            None => return Err(missing(wanted)),
        };

        if pack.first > tag {
            return Err(missing(wanted));
        }

        let mut read = self.packs.read.borrow_mut();
        if read.len() == READ_MAX {
            read.clear();
        }

        read.insert(at.clone(), Rc::clone(&pack));
        Ok((at, pack))
    }

    /// The first pack under `prefix` whose key is above `passed`.
    fn pack_after(
        &self,
        prefix: &[u8],
        passed: Option<&Key>,
    ) -> StoreResult<Option<(Key, Rc<Pack>)>> {
        let is_within_group = |key: &&Key| {
            key.as_bytes().starts_with(prefix) && tag_of(key) != bucket_end(tag_of(key))
        };
        if let Some(passed) = passed.filter(is_within_group) {
            let table = Table::of(prefix).expect("a pack has a table");
            return self
                .pack_around(&moved(passed, table, tag_of(passed) + 1))
                .map(Some);
        }

        let start = passed
            .cloned()
            .unwrap_or_else(|| Key::from_stored(prefix.to_vec()));
        let stored = self
            .scan_raw(&Key::from_stored(prefix.to_vec()), passed, 1)?
            .pop();
        let changed = self
            .packs
            .changed
            .range((Bound::Excluded(start), Bound::Unbounded))
            .next();
        let changed = changed.filter(|(at, _)| at.as_bytes().starts_with(prefix));

        match changed.filter(|(at, _)| stored.as_ref().is_none_or(|(other, _)| *at <= other)) {
            Some((at, pack)) => Ok(Some((at.clone(), Rc::clone(pack)))),
            None => stored
                .map(|(at, stored)| self.open_pack(at, &stored))
                .transpose(),
        }
    }

    fn open_pack(&self, at: Key, stored: &[u8]) -> StoreResult<(Key, Rc<Pack>)> {
        let pack =
            Pack::decode(&self.open(&at, stored)?).ok_or_else(|| unreadable(at.as_bytes()))?;
        Ok((at, Rc::new(pack)))
    }
}

fn row_of<T: Packed>(member: &Member) -> StoreResult<T> {
    member.row().ok_or_else(|| unreadable(&[T::PACKS.byte()]))
}

fn missing(near: &Key) -> StoreFault {
    StoreFault::Damaged {
        detail: format!(
            "a pack of table {} is missing",
            Table::letter(near.as_bytes())
        ),
    }
}

#[cfg(test)]
mod tests;
