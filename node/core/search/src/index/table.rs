//! The encoded records of one kind, one after the other in pages.
//!
//! A page never grows, since growing would leave a copy of its text behind. Removing a record
//! closes the gap and zeroes what became free, and a page is wiped when it is dropped.

use std::{
    collections::{BTreeMap, btree_map::Entry},
    hash::{BuildHasher, RandomState},
    sync::Arc,
};

use allod_protocol::{model::id::RelationshipId, record::SOURCE_TYPED};
use allod_text::row::{Cell, Row};
use memchr::memmem::Finder;
use zeroize::{Zeroize, Zeroizing};

use super::encoding::{EncodedRecord, Field, as_str};

/// A record is found by walking its page, and removed by moving the rest of it. Both take about a
/// microsecond.
const PAGE_BYTES: usize = 16 << 10;
/// The list of records to visit gives its memory back after this many, which is half a megabyte.
const SHRINK_EVERY: usize = 1 << 14;

#[derive(Default)]
struct RecordPage(Zeroizing<Vec<u8>>);

impl RecordPage {
    fn with_content(bytes: &[u8], capacity: usize) -> Self {
        let mut page = Vec::with_capacity(capacity.max(bytes.len()));
        page.extend_from_slice(bytes);
        Self(page.into())
    }

    /// Each record with its offset.
    fn records(&self) -> impl Iterator<Item = (usize, EncodedRecord<'_>)> {
        let mut next = 0;
        std::iter::from_fn(move || {
            let start = next;
            let record = EncodedRecord::from_prefix(&self.0[next..])?;
            next += record.as_bytes().len();
            Some((start, record))
        })
    }
}

impl Clone for RecordPage {
    fn clone(&self) -> Self {
        Self::with_content(&self.0, self.0.capacity())
    }
}

/// The pages of a [`Table`]. A clone is a snapshot, which shares each page until the table changes
/// it.
#[derive(Clone, Default)]
pub struct Pages(Vec<Arc<RecordPage>>);

impl Pages {
    /// All records, in no particular order.
    pub fn records(&self) -> impl Iterator<Item = EncodedRecord<'_>> {
        self.0
            .iter()
            .flat_map(|page| page.records().map(|(_, record)| record))
    }

    /// Visits the records whose encoded bytes contain `needle`, ignoring ASCII case. `needle` must
    /// be in lowercase and without accents. This is a fast filter: it may also match outside a
    /// value, so `visit` must check each record itself.
    pub(super) fn scan<'a>(&'a self, needle: &[u8], mut visit: impl FnMut(EncodedRecord<'a>)) {
        let finder = Finder::new(needle);
        let longest = self
            .0
            .iter()
            .map(|page| page.0.len())
            .max()
            .unwrap_or_default();
        let mut buffer = Zeroizing::new(vec![0; longest]);

        for page in &self.0 {
            let lowercase = &mut buffer[..page.0.len()];
            lowercase.copy_from_slice(&page.0);
            lowercase.make_ascii_lowercase();

            let mut records = page.records();
            let mut from = 0;
            while let Some(hit) = finder.find(&lowercase[from..]).map(|offset| from + offset)
                && let Some((start, record)) =
                    records.find(|(start, record)| hit < start + record.as_bytes().len())
            {
                visit(record);
                from = start + record.as_bytes().len();
            }
        }
    }

    /// Visits each record in the order of ids, without the values of gifts that are not accepted.
    pub fn for_each_row(&self, visit: &mut dyn FnMut(&Row)) {
        // They are sorted in reverse, so that the list can shrink from its end while the visitor's
        // own grows.
        let mut records = Vec::with_capacity(self.records().count());
        records.extend(
            self.records()
                .map(|record| (id_prefix(record.id()), record)),
        );
        records.sort_unstable_by(|(a_prefix, a), (b_prefix, b)| {
            b_prefix.cmp(a_prefix).then_with(|| b.id().cmp(a.id()))
        });

        let mut row = Row::default();
        let mut spare_cells = Vec::new();
        while let Some((_, record)) = records.pop() {
            if records.len().is_multiple_of(SHRINK_EVERY) {
                records.shrink_to_fit();
            }

            refill_row(
                &mut row,
                record.id(),
                record.accepted_fields(),
                &mut spare_cells,
            );
            if !row.cells.is_empty() {
                visit(&row);
            }
        }
    }
}

/// The first 16 bytes of an id as a number. Most ids differ in them, so they can be sorted without
/// reading the pages.
fn id_prefix(id: &[u8]) -> u128 {
    u128::from_be_bytes(std::array::from_fn(|index| {
        id.get(index).copied().unwrap_or(0)
    }))
}

/// Overwrites a row with a record. It reuses the row's cells and `spare_cells`, so that no cell
/// costs an allocation.
pub(super) fn refill_row<'r>(
    row: &mut Row,
    id: &[u8],
    fields: impl Iterator<Item = Field<'r>>,
    spare_cells: &mut Vec<Cell>,
) {
    spare_cells.extend(row.cells.drain(..).rev());
    overwrite(&mut row.id, id);

    for field in fields {
        if row.cells.is_empty() {
            overwrite(&mut row.source, field.source);
        }

        let mut cell = spare_cells.pop().unwrap_or_default();
        overwrite(&mut cell.field, field.name);
        overwrite(&mut cell.text, field.text);
        cell.value_type = Some(field.value_type);
        cell.is_typed = field.source == SOURCE_TYPED.as_bytes();
        row.cells.push(cell);
    }
}

fn overwrite(text: &mut String, bytes: &[u8]) {
    text.clear();
    text.push_str(as_str(bytes));
}

/// The records of one kind.
#[derive(Default)]
pub(super) struct Table {
    /// See [`super::Index::revision`].
    pub(super) revision: u64,
    pub(super) pages: Pages,
    /// The page that takes new records.
    open_page: usize,
    /// Other pages that have become empty.
    empty_pages: Vec<usize>,
    /// For the hash of an id and a page's number, how many such records the page has. The hash is
    /// keyed, since givers choose ids.
    locations: BTreeMap<(u32, u32), u32>,
    hasher: RandomState,
    pub(super) record_count: u64,
    /// How many records each giver gave unasked.
    pub(super) givers: BTreeMap<RelationshipId, u32>,
}

impl Table {
    /// Adds a record whose id the table does not have.
    pub(super) fn insert(&mut self, record: EncodedRecord<'_>) {
        self.append_to_page(record.as_bytes());

        let location = (self.hash(record.id()), self.open_page as u32);
        *self.locations.entry(location).or_default() += 1;
        self.record_count += 1;
        if let Some(giver) = record.giver() {
            *self.givers.entry(giver).or_default() += 1;
        }
    }

    /// Appends to the open page, after enlarging it or opening another if that is needed.
    fn append_to_page(&mut self, bytes: &[u8]) {
        let pages = &mut self.pages.0;
        match pages.get_mut(self.open_page) {
            Some(page) if page.0.capacity() - page.0.len() >= bytes.len() => {
                Arc::make_mut(page).0.extend_from_slice(bytes);
            }
            // A small kind gets a small page, since a giver can invent many kinds.
            Some(page) if page.0.len() + bytes.len() <= PAGE_BYTES => {
                let capacity = PAGE_BYTES.min(2 * (page.0.len() + bytes.len()));
                let mut larger = RecordPage::with_content(&page.0, capacity);
                larger.0.extend_from_slice(bytes);
                *page = Arc::new(larger);
            }
            full_page => {
                let capacity = if full_page.is_some() { PAGE_BYTES } else { 0 };
                let page = Arc::new(RecordPage::with_content(bytes, capacity));
                let former = self.open_page;
                self.open_page = self.empty_pages.pop().unwrap_or(pages.len());
                match pages.get_mut(self.open_page) {
                    Some(empty) => *empty = page,
                    None => pages.push(page),
                }
                self.shrink_page(former);
            }
        }
    }

    /// Removes a record, if it is there, and zeroes its bytes.
    pub(super) fn remove(&mut self, id: &str) {
        let Some((number, start, record)) = self.find(id) else {
            return;
        };

        let length = record.as_bytes().len();
        let giver = record.giver();
        let page = &mut Arc::make_mut(&mut self.pages.0[number]).0;
        let end = page.len() - length;
        page.copy_within(start + length.., start);
        page[end..].zeroize();
        page.truncate(end);
        self.shrink_page(number);

        let hash = self.hash(id.as_bytes());
        decrement(self.locations.entry((hash, number as u32)));
        self.record_count -= 1;
        if let Some(giver) = giver {
            decrement(self.givers.entry(giver));
        }
    }

    /// Frees the spare capacity of a page that is more than half empty and takes no new records.
    fn shrink_page(&mut self, number: usize) {
        let page = &mut self.pages.0[number];
        if number != self.open_page && page.0.len() * 2 < page.0.capacity() {
            *page = Arc::new(RecordPage::with_content(&page.0, 0));
            if page.0.is_empty() {
                self.empty_pages.push(number);
            }
        }
    }

    pub(super) fn get(&self, id: &str) -> Option<EncodedRecord<'_>> {
        self.find(id).map(|(_, _, record)| record)
    }

    /// About the memory that it takes.
    pub(super) fn size_bytes(&self) -> usize {
        let locations_bytes = self.locations.len() * 2 * size_of::<((u32, u32), u32)>();
        let pages_bytes: usize = self.pages.0.iter().map(|page| page.0.capacity()).sum();
        pages_bytes + locations_bytes
    }

    /// Finds the record with this id. Returns the number of its page, its offset in that page, and
    /// the record.
    fn find(&self, id: &str) -> Option<(usize, usize, EncodedRecord<'_>)> {
        let hash = self.hash(id.as_bytes());
        self.locations
            .range((hash, 0)..)
            .take_while(|((other_hash, _), _)| *other_hash == hash)
            .find_map(|((_, number), _)| {
                let mut records = self.pages.0[*number as usize].records();
                let (start, record) = records.find(|(_, record)| record.id() == id.as_bytes())?;
                Some((*number as usize, start, record))
            })
    }

    fn hash(&self, id: &[u8]) -> u32 {
        self.hasher.hash_one(id) as u32
    }
}

/// Takes one off a count, and removes it at zero.
fn decrement<K: Ord>(count: Entry<'_, K, u32>) {
    if let Entry::Occupied(mut count) = count {
        *count.get_mut() -= 1;
        if *count.get() == 0 {
            count.remove();
        }
    }
}
