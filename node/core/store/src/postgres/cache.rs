//! A bounded cache of rows, which also knows the ranges of keys in which it has every row.
//!
//! Only the shard's one writer has it, and all writes go through it, so it is never stale. It has
//! two generations. When the young one is full, the old one is dropped. What is used of the old one
//! moves to the young one.

use std::{collections::BTreeMap, ops::Bound};

use allod_protocol::step::store::Row;

use super::key_range::successor;

/// What an entry of a map takes besides the bytes of its key and value.
const ENTRY_BYTES: usize = 96;

pub(super) struct Cache {
    young: Generation,
    old: Generation,
    generation_max_bytes: usize,
}

#[derive(Default)]
struct Generation {
    rows: BTreeMap<Box<[u8]>, Box<[u8]>>,
    /// From each start to before its end, `rows` has every row. No two ranges touch.
    ranges: BTreeMap<Box<[u8]>, Box<[u8]>>,
    size_bytes: usize,
}

impl Cache {
    pub(super) fn new(max_bytes: usize) -> Self {
        Self {
            young: Generation::default(),
            old: Generation::default(),
            generation_max_bytes: max_bytes / 2,
        }
    }

    /// Up to `limit` rows from `start` to before `end`, if the cache is sure to have them all.
    pub(super) fn read(&mut self, start: &[u8], end: &[u8], limit: usize) -> Option<Vec<Row>> {
        self.young
            .read(start, end, limit)
            .or_else(|| self.promote(start, end, limit))
    }

    /// Reads up to `limit` rows from the old generation, and copies them to the young one. `None`
    /// if the old one can't answer completely.
    fn promote(&mut self, start: &[u8], end: &[u8], limit: usize) -> Option<Vec<Row>> {
        let rows = self.old.read(start, end, limit)?;

        // The gaps on either side move too, so that an empty table stays known as a whole.
        let (range_start, range_end) = self.old.range_containing(start)?;
        let gap_start = match self.old.rows_between(range_start, start).next_back() {
            Some((previous_key, _)) => successor(previous_key),
            None => range_start.to_vec(),
        };
        let gap_end = match self.old.rows_between(start, range_end).nth(rows.len()) {
            Some((next_key, _)) => next_key.to_vec(),
            None => range_end.to_vec(),
        };

        self.insert_range(&gap_start, &gap_end, &rows);
        Some(rows)
    }

    /// Caches these rows as all that there are from `start` to before `end`. A long listing is not
    /// cached, since it would push out all that is used often.
    pub(super) fn insert_range(&mut self, start: &[u8], end: &[u8], rows: &[Row]) {
        let size_bytes: usize = rows
            .iter()
            .map(|(key, value)| key.len() + value.len() + ENTRY_BYTES)
            .sum();
        if size_bytes <= self.generation_max_bytes / 8 {
            self.rotate_if_full();
            for (key, value) in rows {
                self.young.set(key, Some(value));
            }
            self.young.add_range(start, end);
        }
    }

    /// Applies a committed write. `None` is a deletion.
    pub(super) fn write(&mut self, key: &[u8], value: Option<&[u8]>) {
        self.rotate_if_full();
        if self.old.range_containing(key).is_some() {
            self.old.set(key, value);
        }
        self.young.set(key, value);
        self.young.add_range(key, &successor(key));
    }

    /// Drops the old generation and makes the young one old, if the cache has reached its size.
    fn rotate_if_full(&mut self) {
        // Writes make the old generation grow too.
        let old_bytes = self.old.size_bytes.max(self.generation_max_bytes);
        if self.young.size_bytes + old_bytes >= 2 * self.generation_max_bytes {
            self.old = std::mem::take(&mut self.young);
        }
    }
}

impl Generation {
    /// Up to `limit` rows from `start` to before `end`, or `None` if this generation may lack one
    /// of them.
    fn read(&self, start: &[u8], end: &[u8], limit: usize) -> Option<Vec<Row>> {
        let (_, known_end) = self.range_containing(start)?;
        let rows: Vec<Row> = self
            .rows_between(start, end.min(known_end))
            .take(limit)
            .map(|(key, value)| (key.to_vec(), value.to_vec()))
            .collect();
        let is_complete = rows.len() == limit || end <= known_end;
        if is_complete { Some(rows) } else { None }
    }

    fn rows_between(
        &self,
        start: &[u8],
        end: &[u8],
    ) -> impl DoubleEndedIterator<Item = (&[u8], &[u8])> {
        let rows = self
            .rows
            .range::<[u8], _>((Bound::Included(start), Bound::Excluded(end)));
        rows.map(|(key, value)| (&**key, &**value))
    }

    /// The start and the end of the last fully cached range that starts at this key or before it.
    fn range_before(&self, key: &[u8]) -> Option<(&[u8], &[u8])> {
        let mut before = self
            .ranges
            .range::<[u8], _>((Bound::Unbounded, Bound::Included(key)));
        before.next_back().map(|(start, end)| (&**start, &**end))
    }

    /// The start and the end of the fully cached range that contains this key, if any.
    fn range_containing(&self, key: &[u8]) -> Option<(&[u8], &[u8])> {
        self.range_before(key).filter(|(_, end)| key < *end)
    }

    /// Inserts a row, or removes it for `None`, and updates the size.
    fn set(&mut self, key: &[u8], value: Option<&[u8]>) {
        let size_bytes = |value: &[u8]| key.len() + value.len() + ENTRY_BYTES;
        let former = match value {
            Some(value) => self.rows.insert(key.into(), value.into()),
            None => self.rows.remove(key),
        };
        self.size_bytes += value.map_or(0, size_bytes);
        self.size_bytes -= former.as_deref().map_or(0, size_bytes);
    }

    /// Records that all rows from `start` to before `end` are cached, and merges that range with
    /// those that it touches.
    fn add_range(&mut self, start: &[u8], end: &[u8]) {
        let mut start: Box<[u8]> = start.into();
        let mut end: Box<[u8]> = end.into();
        while let Some((from, to)) = self.range_before(&end).filter(|(_, to)| **to >= *start) {
            let from: Box<[u8]> = from.into();
            let to: Box<[u8]> = to.into();
            self.ranges.remove(&from);
            self.size_bytes -= from.len() + to.len() + ENTRY_BYTES;
            start = start.min(from);
            end = end.max(to);
        }

        self.size_bytes += start.len() + end.len() + ENTRY_BYTES;
        self.ranges.insert(start, end);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_stays_within_its_bound_also_while_both_generations_take_each_write() {
        const MAX_BYTES: usize = 100_000;
        let mut cache = Cache::new(MAX_BYTES);
        for number in 0..3_000_u32 {
            let key = number.to_be_bytes();
            match number {
                0 => cache.insert_range(&[], &[u8::MAX], &[]),
                1..2_000 => cache.write(&key, Some(&[0; 200])),
                _ => cache.insert_range(&key, &successor(&key), &[(key.to_vec(), vec![0; 200])]),
            }

            let entries = [&cache.young, &cache.old]
                .into_iter()
                .flat_map(|one| one.rows.iter().chain(&one.ranges));
            let held: usize = entries
                .map(|(key, value)| key.len() + value.len() + ENTRY_BYTES)
                .sum();

            // The last row may go beyond it.
            assert!(
                held <= MAX_BYTES + 1_000,
                "{held} bytes after {number} rows"
            );
            assert!(cache.read(&key, &successor(&key), 1).is_some());
        }
    }
}
