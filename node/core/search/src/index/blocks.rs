//! A sorted map for a million small entries, which is read by scanning it.
//!
//! An entry has a head, which stays as it is, and a text. Neighbours share a block, whose texts are
//! deflated together. A scan inflates only the blocks in which it wants a head. A change rewrites
//! its block, so nothing of a removed entry stays behind.

use std::{
    collections::BTreeMap,
    fmt,
    io::{Read, Write},
    ops::Bound,
};

use flate2::{Compression, bufread::DeflateDecoder, write::DeflateEncoder};
use zeroize::Zeroizing;

/// A larger block is split. One of this size is rewritten in about a millisecond.
const BLOCK_MAX_BYTES: usize = 48 << 10;
/// Higher levels take twice as long for a few per cent.
const LEVEL: Compression = Compression::new(3);
const END_OF_TEXT: u8 = b'\n';

/// What is stored under a key.
pub struct Entry {
    /// At most 65,535 bytes.
    pub head: Vec<u8>,
    /// It has no line break.
    pub text: Zeroizing<Vec<u8>>,
}

impl Entry {
    fn size_bytes(&self) -> usize {
        self.head.len() + self.text.len()
    }
}

/// Entries by their keys, with `None` for one to remove.
pub type EntryChanges = BTreeMap<u64, Option<Entry>>;

/// The map. Each block is stored under the lowest key that it may hold.
#[derive(Default)]
pub struct Blocks(BTreeMap<u64, Block>);

struct Block {
    /// For each entry: its key, the length of its head in two bytes, and its head.
    heads: Zeroizing<Box<[u8]>>,
    deflated_texts: Zeroizing<Box<[u8]>>,
    text_bytes: usize,
}

impl Blocks {
    /// Adds, replaces and removes entries. Each block is rewritten once.
    pub fn apply(&mut self, changes: EntryChanges) {
        let mut changes = changes.into_iter().peekable();
        while let Some((first, _)) = changes.peek() {
            let start = self.0.range(..=first).next_back().map_or(0, |it| *it.0);
            let later = (Bound::Excluded(start), Bound::Unbounded);
            let end = self.0.range(later).next().map(|it| *it.0);

            let is_in_block = |(key, _): &(u64, _)| end.is_none_or(|end| *key < end);
            let mut own: EntryChanges =
                std::iter::from_fn(|| changes.next_if(is_in_block)).collect();

            // Most records that change have never had an entry.
            let held = self.0.get(&start).into_iter().flat_map(Block::heads);
            let held = Vec::from_iter(held.map(|(key, _)| key));
            own.retain(|key, entry| entry.is_some() || held.binary_search(key).is_ok());
            if own.is_empty() {
                continue;
            }

            let block = self.0.remove(&start);
            let mut entries = block.map(|block| block.unpack()).unwrap_or_default();
            for (key, entry) in own {
                match entry {
                    Some(entry) => entries.insert(key, entry),
                    None => entries.remove(&key),
                };
            }
            self.insert_blocks(start, entries);
        }
    }

    /// Packs entries into equal blocks, of which the first is stored under `start`.
    fn insert_blocks(&mut self, start: u64, entries: BTreeMap<u64, Entry>) {
        let bytes: usize = entries.values().map(Entry::size_bytes).sum();
        let entries = Vec::from_iter(entries);
        let per_block = entries.len().div_ceil(bytes / BLOCK_MAX_BYTES + 1);
        for (place, entries) in entries.chunks(per_block.max(1)).enumerate() {
            let first = if place == 0 { start } else { entries[0].0 };
            self.0.insert(first, Block::pack(entries));
        }
    }

    /// The key and the head of each entry, in the order of the keys.
    pub fn heads(&self) -> impl Iterator<Item = (u64, &[u8])> {
        self.0.values().flat_map(Block::heads)
    }

    /// Visits the key, the head and the text of each entry whose head `is_wanted`, in the order of
    /// the keys.
    pub fn scan(
        &self,
        is_wanted: impl Fn(&[u8]) -> bool,
        mut visit: impl FnMut(u64, &[u8], &[u8]),
    ) {
        for block in self.0.values() {
            if !block.heads().any(|(_, head)| is_wanted(head)) {
                continue;
            }
            let texts = block.inflate();
            for ((key, head), text) in block.heads().zip(split_texts(&texts)) {
                if is_wanted(head) {
                    visit(key, head, text);
                }
            }
        }
    }

    /// The memory that its entries take.
    #[must_use]
    pub fn size_bytes(&self) -> usize {
        let size = |block: &Block| block.heads.len() + block.deflated_texts.len();
        self.0.values().map(size).sum()
    }
}

/// Prints no entry, so that none can reach a log.
impl fmt::Debug for Entry {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Entry(..)")
    }
}

impl Block {
    fn pack(entries: &[(u64, Entry)]) -> Self {
        let text_bytes = entries.iter().map(|(_, it)| it.text.len() + 1).sum();
        let mut heads = Vec::new();
        let mut texts = Zeroizing::new(Vec::with_capacity(text_bytes));
        for (key, Entry { head, text }) in entries {
            let length = u16::try_from(head.len()).expect("each index limits its heads");
            heads.extend(key.to_le_bytes());
            heads.extend(length.to_le_bytes());
            heads.extend_from_slice(head);
            texts.extend_from_slice(text);
            texts.push(END_OF_TEXT);
        }

        let mut encoder = DeflateEncoder::new(Vec::new(), LEVEL);
        let deflated = encoder.write_all(&texts).and_then(|()| encoder.finish());
        let deflated = Zeroizing::new(deflated.expect("a `Vec` takes all that is written"));
        Self {
            heads: Zeroizing::new(heads[..].into()),
            deflated_texts: Zeroizing::new(deflated[..].into()),
            text_bytes,
        }
    }

    fn unpack(&self) -> BTreeMap<u64, Entry> {
        let texts = self.inflate();
        let to_entry = |((key, head), text): ((u64, &[u8]), &[u8])| {
            let head = head.to_vec();
            let text = text.to_vec().into();
            (key, Entry { head, text })
        };
        self.heads()
            .zip(split_texts(&texts))
            .map(to_entry)
            .collect()
    }

    fn heads(&self) -> impl Iterator<Item = (u64, &[u8])> {
        let mut rest = &self.heads[..];
        std::iter::from_fn(move || {
            let (key, after_key) = rest.split_first_chunk()?;
            let (length, after_length) = after_key.split_first_chunk()?;
            let (head, later) = after_length.split_at(u16::from_le_bytes(*length).into());
            rest = later;
            Some((u64::from_le_bytes(*key), head))
        })
    }

    fn inflate(&self) -> Zeroizing<Vec<u8>> {
        let mut texts = Zeroizing::new(vec![0; self.text_bytes]);
        let inflated = DeflateDecoder::new(&self.deflated_texts[..]).read_exact(&mut texts);
        inflated.expect("`pack` deflated this many bytes");
        texts
    }
}

fn split_texts(texts: &[u8]) -> impl Iterator<Item = &[u8]> {
    let mut start = 0;
    memchr::memchr_iter(END_OF_TEXT, texts).map(move |end| {
        let text = &texts[start..end];
        start = end + 1;
        text
    })
}

/// The key for a random id or a tag. Among ten million, two share one with a chance of 1 in 370,000.
#[must_use]
pub const fn key_of(id: [u8; 16]) -> u64 {
    (u128::from_be_bytes(id) >> 64) as u64
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_holds_what_a_plain_map_holds_while_blocks_split_and_empty() {
        let mut blocks = Blocks::default();
        let mut expected = BTreeMap::new();
        let mut most_blocks = 0;
        for round in 0..12_u64 {
            let mut changes = EntryChanges::new();
            for number in 0..400_u64 {
                let key = (number * (round % 5 + 1)).wrapping_mul(0x9e37_79b9_7f4a_7c15);
                let text = format!("{round} {number} ").repeat(number as usize % 70);
                let is_removed = round >= 7 || (number + round).is_multiple_of(7);
                expected.remove(&key);
                changes.insert(key, None);
                if !is_removed {
                    expected.insert(key, (vec![round as u8], text.clone().into_bytes()));
                    let head = vec![round as u8];
                    let text = text.into_bytes().into();
                    changes.insert(key, Some(Entry { head, text }));
                }
            }
            blocks.apply(changes);
            most_blocks = most_blocks.max(blocks.0.len());

            let mut held = Vec::new();
            blocks.scan(
                |_| true,
                |key, head, text| held.push((key, (head.to_vec(), text.to_vec()))),
            );
            assert!(held.into_iter().eq(expected.clone()), "round {round}");
        }
        assert!(most_blocks > 3 && blocks.size_bytes() == 0);
    }
}
