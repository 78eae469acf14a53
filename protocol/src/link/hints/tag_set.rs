//! The hint tags of one hour, in six bytes each.
//!
//! It keeps only the beginnings of a tag and of its relationship's id. So it may name somebody who
//! does not have a tag, for one foreign hint in 70,000 among a million relationships. The stored
//! key decides.

use std::collections::BTreeMap;

use crate::model::id::RelationshipId;

/// A shelf grows by this many entries, since doubling would waste a quarter of the memory.
const GROWTH: usize = 16;

pub(super) type IdBeginning = [u8; 3];

#[derive(Debug, Default)]
pub(super) struct TagSet {
    /// By the first twelve bits of a tag: its next bytes, and whose it is.
    shelves: BTreeMap<u16, Vec<([u8; 3], IdBeginning)>>,
    is_filled: bool,
}

impl TagSet {
    /// Adds a tag, unless it is there. A peer can trigger this any number of times.
    pub(super) fn insert(&mut self, tag: [u8; 16], id: RelationshipId) {
        let (shelf, rest) = split(tag);
        let [first, second, third, ..] = *id.as_bytes();
        let entry = (rest, [first, second, third]);

        let shelf = self.shelves.entry(shelf).or_default();
        if let Err(place) = shelf.binary_search(&entry) {
            if shelf.len() == shelf.capacity() {
                shelf.reserve_exact(GROWTH.min(shelf.len() + 1));
            }
            shelf.insert(place, entry);
        }
    }

    /// Notes that it has the tags of all stored relationships.
    pub(super) const fn mark_filled(&mut self) {
        self.is_filled = true;
    }

    pub(super) const fn is_filled(&self) -> bool {
        self.is_filled
    }

    /// The beginnings of the ids of those who may have this tag.
    pub(super) fn find(&self, tag: [u8; 16]) -> impl Iterator<Item = IdBeginning> {
        let (shelf, rest) = split(tag);
        let entries = self.shelves.get(&shelf).into_iter().flatten();
        entries
            .filter(move |(known, _)| *known == rest)
            .map(|(_, id)| *id)
    }

    #[cfg(test)]
    pub(super) fn len(&self) -> usize {
        self.shelves.values().map(Vec::len).sum()
    }
}

const fn split(tag: [u8; 16]) -> (u16, [u8; 3]) {
    let shelf = u16::from_be_bytes([tag[0], tag[1]]) >> 4;
    (shelf, [tag[2], tag[3], tag[4]])
}
