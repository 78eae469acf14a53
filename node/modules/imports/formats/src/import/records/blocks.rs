//! A list of byte strings that lie side by side in blocks.
//!
//! Unlike one growing buffer it is never copied, and a list that is read from front to back can
//! hand its memory to one that is written meanwhile.

/// The allocator takes blocks of this size from its heap, where it finds those that were freed.
const BLOCK_BYTES: usize = 64 * 1024;

#[derive(Clone, Default)]
pub(in crate::import) struct Blocks {
    blocks: Vec<Vec<u8>>,
    pub(super) locations: Vec<Location>,
}

#[derive(Clone, Copy)]
pub(super) struct Location {
    block: u32,
    start: u32,
    length: u32,
}

impl Blocks {
    pub(in crate::import) fn push(&mut self, bytes: &[u8]) {
        if self
            .blocks
            .last()
            .is_none_or(|last| last.capacity() - last.len() < bytes.len())
        {
            self.blocks
                .push(Vec::with_capacity(bytes.len().max(BLOCK_BYTES)));
        }

        let block = self.blocks.len() - 1;
        let to_u32 =
            |number: usize| u32::try_from(number).expect("no record of a file has four gigabytes");
        self.locations.push(Location {
            block: to_u32(block),
            start: to_u32(self.blocks[block].len()),
            length: to_u32(bytes.len()),
        });
        self.blocks[block].extend_from_slice(bytes);
    }

    /// Frees the block before that of this entry. Calling it for each entry in turn frees all but
    /// the last block.
    pub(in crate::import) fn free_before(&mut self, index: usize) {
        if let Some(before) = self.locations[index].block.checked_sub(1) {
            self.blocks[before as usize] = Vec::new();
        }
    }

    pub(in crate::import) const fn len(&self) -> usize {
        self.locations.len()
    }

    pub(in crate::import) fn get(&self, index: usize) -> &[u8] {
        let Location {
            block,
            start,
            length,
        } = self.locations[index];
        &self.blocks[block as usize][start as usize..][..length as usize]
    }
}
