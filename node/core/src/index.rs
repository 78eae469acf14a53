//! Own records in memory, for search, lists and sums. The index is never on disk, and holds nothing
//! that others lend.
//!
//! Each record is held once, in a compact encoding, and a search scans them all. The values are in
//! the clear, so `lock` wipes them with the keys. The index is filled in the background after
//! unlocking. Each commit names the records that it changed, and these are read again before the
//! next answer.
//!
//! Given values that are not accepted can be found and listed. [`Index::each`], from which books,
//! register and queries get their records, leaves them out.

mod books;
mod budget;
mod customers;
mod encoding;
pub mod links;
#[cfg(not(target_arch = "wasm32"))]
pub(crate) mod query;
mod refresh;
mod search;
mod table;
#[cfg(test)]
mod tests;
mod words;

use std::{cmp::Ordering, collections::BTreeMap, fmt, sync::Arc};

use allod_protocol::{model::id::RelationshipId, operations::scan::Scanned};
use serde_json::Value as Json;

pub use self::{books::LazyBooks, search::SearchHit};
use self::{
    budget::Budgets,
    encoding::{Record, as_str},
    table::{Pages, Table},
};
use crate::finance::row::Row;

/// The room that is kept for encoding a record. Few are larger.
const ENCODED_BYTES: usize = 16 << 10;

/// The index of an unlocked node.
pub struct Index {
    /// The kinds that have records.
    tables: BTreeMap<String, Table>,
    /// The node's name, by which finance recognises transfers to the owner's own accounts.
    owner: String,
    books: Option<Arc<LazyBooks>>,
    are_books_stale: bool,
    /// How many records were put so far.
    revision: u64,
    budgets: Budgets,
    /// Where each record is encoded. It is zeroed after each.
    encoded: Vec<u8>,
}

impl Index {
    fn new(owner: &str) -> Self {
        Self {
            tables: BTreeMap::new(),
            owner: owner.to_owned(),
            books: None,
            are_books_stale: false,
            revision: 0,
            budgets: Budgets::default(),
            encoded: Vec::with_capacity(ENCODED_BYTES),
        }
    }

    /// Adds or replaces a record. A record without fields is removed.
    fn put(&mut self, record: &Scanned<'_>) {
        let table = match self.tables.get_mut(record.kind) {
            Some(table) => table,
            None => self.tables.entry(record.kind.to_owned()).or_default(),
        };
        self.revision += 1;
        table.revision = self.revision;
        let old = table.get(record.id);
        old.into_iter().for_each(|old| self.budgets.remove(old));
        if !record.fields.is_empty() {
            encoding::encode(record, true, &mut self.encoded);
        }

        if Record::first(&self.encoded).is_some_and(|whole| !self.budgets.admit(whole)) {
            self.encoded.fill(0);
            self.encoded.clear();
            encoding::encode(record, false, &mut self.encoded);
            Record::first(&self.encoded)
                .into_iter()
                .for_each(|lean| self.budgets.add(lean));
        }

        let new = Record::first(&self.encoded);
        self.are_books_stale = self.are_books_stale
            || self
                .books
                .as_ref()
                .is_some_and(|books| books.depend_on(record.kind, old, new));
        if old.is_some() {
            table.remove(record.id);
        }

        match new {
            Some(new) => table.insert(new),
            None if table.records == 0 => drop(self.tables.remove(record.kind)),
            None => {}
        }

        self.encoded.fill(0);
        self.encoded.clear();
        self.encoded.shrink_to(ENCODED_BYTES);
    }

    /// Whether it lacks some of what others gave or mailed, because that exceeds their budget.
    #[must_use]
    pub fn is_over_budget(&self) -> bool {
        self.budgets.is_reached()
    }

    /// The memory that its records take.
    #[must_use]
    pub fn bytes(&self) -> u64 {
        self.tables.values().map(|table| table.bytes() as u64).sum()
    }

    /// A number that changes with each record of this kind. It can be compared for as long as the
    /// same books last.
    #[must_use]
    pub fn revision(&self, kind: &str) -> u64 {
        self.tables.get(kind).map_or(0, |table| table.revision)
    }

    /// How many records each giver gave unasked, by kind.
    #[must_use]
    pub fn gifts(&self) -> Vec<(RelationshipId, String, u64)> {
        let mut gifts = Vec::new();
        for (kind, table) in &self.tables {
            gifts.extend(
                table
                    .givers
                    .iter()
                    .map(|(giver, records)| (*giver, kind.clone(), u64::from(*records))),
            );
        }
        gifts
    }

    /// The records of a kind that a giver gave unasked, newest first.
    #[must_use]
    pub fn given(&self, giver: RelationshipId, kind: &str) -> Vec<String> {
        let given = self
            .of_kind(kind)
            .filter(|record| record.giver() == Some(giver))
            .collect();
        page(given, Record::by_day, 0, u32::MAX)
            .map(|record| record.path(kind))
            .collect()
    }

    /// Visits each record of a kind by the order of ids, without the given values that are not
    /// accepted.
    pub fn each(&self, kind: &str, visit: &mut dyn FnMut(&Row)) {
        self.pages(kind)
            .into_iter()
            .for_each(|pages| pages.each(visit));
    }

    /// One field of the record `kind/id` as text, unless it is a given value that is not accepted.
    #[must_use]
    pub fn text(&self, record: &str, field: &str) -> Option<String> {
        let found = self
            .record(record)?
            .own_fields()
            .find(|one| one.name == field.as_bytes())?;
        Some(as_str(found.text).to_owned())
    }

    /// When the oldest of a record's values was written.
    #[must_use]
    pub fn first_written(&self, record: &str) -> Option<allod_protocol::model::time::Timestamp> {
        self.record(record)?.fields().map(|field| field.at).min()
    }

    /// A record's fields, in the form of [`Index::records`].
    #[must_use]
    pub fn fields(&self, record: &str) -> Json {
        self.record(record)
            .map_or(Json::Object(Default::default()), |record| {
                record.json(|_| true)
            })
    }

    /// Whether any record of this kind has this field.
    #[must_use]
    pub fn has_field(&self, kind: &str, field: &str) -> bool {
        self.of_kind(kind)
            .any(|record| record.fields().any(|one| one.name == field.as_bytes()))
    }

    /// Each kind with how many records it has.
    #[must_use]
    pub fn kinds(&self) -> Vec<(String, u64)> {
        self.tables
            .iter()
            .map(|(kind, table)| (kind.clone(), table.records))
            .collect()
    }

    /// Returns a page of a kind's records, newest first and then by name. Each maps field names to
    /// `{"value","type"}`.
    #[must_use]
    pub fn records(&self, kind: &str, skip: u32, limit: u32) -> Vec<(String, Json)> {
        let records = page(self.of_kind(kind).collect(), Record::by_day, skip, limit);
        records
            .map(|record| (record.path(kind), record.json(|_| true)))
            .collect()
    }

    fn pages(&self, kind: &str) -> Option<&Pages> {
        self.tables.get(kind).map(|table| &table.pages)
    }

    fn of_kind(&self, kind: &str) -> impl Iterator<Item = Record<'_>> + use<'_> {
        self.pages(kind).into_iter().flat_map(Pages::records)
    }

    fn record(&self, path: &str) -> Option<Record<'_>> {
        let (kind, id) = path.split_once('/')?;
        self.tables.get(kind)?.get(id)
    }
}

/// Prints no record, so that none can reach a log.
impl fmt::Debug for Index {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Index(..)")
    }
}

/// One page of the records in this order. Only that page is sorted.
fn page<'a>(
    mut records: Vec<Record<'a>>,
    order: impl Fn(&Record<'a>, &Record<'a>) -> Ordering,
    skip: u32,
    limit: u32,
) -> impl Iterator<Item = Record<'a>> {
    let start = skip as usize;
    let end = skip.saturating_add(limit) as usize;
    if end < records.len() {
        records.select_nth_unstable_by(end, &order);
        records.truncate(end);
    }
    if start < records.len() {
        records.select_nth_unstable_by(start, &order);
        records[start..].sort_unstable_by(&order);
    }
    records.into_iter().skip(start)
}
