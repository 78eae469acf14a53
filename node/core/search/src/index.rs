//! The node's own records in memory, for search, lists and sums. The index is never on disk, and
//! holds nothing that others lend.
//!
//! Each record is held once, in a compact encoding, and a search scans them all. The values are in
//! the clear, so `lock` wipes them with the keys. The index is filled in the background after
//! unlocking. Each commit names the records that it changed, and these are read again before the
//! next answer.
//!
//! The values of gifts that are not accepted can be found and listed. [`Index::for_each_row`], from
//! which the books, the register of companies and queries get their records, leaves them out.

pub mod blocks;
mod budget;
pub mod contacts;
mod derived;
pub(crate) mod encoding;
#[cfg(test)]
mod fixtures;
pub mod links;
mod numbers;
#[cfg(not(target_arch = "wasm32"))]
pub mod query;
mod refresh;
mod search;
pub(crate) mod table;
pub mod terms;
#[cfg(test)]
mod tests;
mod words;

use std::{cmp::Ordering, collections::BTreeMap, fmt, time::Duration};

use allod_protocol::{
    model::id::RelationshipId, operations::scan::ScannedRecord, sharing::gift::SOURCE_PREFIX,
};
use allod_text::row::{COLLECTED_PREFIX, Row};
use serde_json::Value as Json;

use self::{
    budget::Budgets,
    encoding::{Detail, EncodedRecord, as_str},
    table::{Pages, Table},
};
pub use self::{derived::Derived, numbers::NumberSearch, search::SearchHit};

/// The capacity that is retained for encoding a record. Few are larger.
const ENCODED_BYTES: usize = 16 << 10;

/// The index of an unlocked node.
pub struct Index {
    /// The kinds that have records.
    tables: BTreeMap<String, Table>,
    /// The node's name.
    pub owner_name: String,
    derived: Vec<derived::Cached>,
    /// How many records were put so far.
    revision: u64,
    budgets: Budgets,
    /// Where each record is encoded. It is zeroed after each.
    scratch: Vec<u8>,
}

impl Index {
    /// An index without records.
    #[must_use]
    pub fn new(owner: &str) -> Self {
        Self {
            tables: BTreeMap::new(),
            owner_name: owner.to_owned(),
            derived: Vec::new(),
            revision: 0,
            budgets: Budgets::default(),
            scratch: Vec::with_capacity(ENCODED_BYTES),
        }
    }

    /// Adds or replaces a record, within the budget of whoever gave or mailed it. A record without
    /// fields is removed. What was derived is marked as stale if the change affects it.
    pub fn upsert(&mut self, record: &ScannedRecord<'_>) {
        let table = match self.tables.get_mut(record.kind) {
            Some(table) => table,
            None => self.tables.entry(record.kind.to_owned()).or_default(),
        };
        self.revision += 1;
        table.revision = self.revision;

        let old = table.get(record.id);
        if let Some(old) = old {
            self.budgets.release(old);
        }
        if !record.fields.is_empty() {
            encode_within_budget(record, &mut self.budgets, &mut self.scratch);
        }
        let new = EncodedRecord::from_prefix(&self.scratch);

        for cached in &mut self.derived {
            cached.note_change(record.kind, old, new);
        }

        if old.is_some() {
            table.remove(record.id);
        }
        if let Some(new) = new {
            table.insert(new);
        } else if table.record_count == 0 {
            self.tables.remove(record.kind);
        }

        wipe(&mut self.scratch);
        self.scratch.shrink_to(ENCODED_BYTES);
    }

    /// Whether it lacks some of what others gave or mailed, because that exceeds their budget.
    #[must_use]
    pub fn is_over_budget(&self) -> bool {
        self.budgets.is_exceeded()
    }

    /// The memory that its records take.
    #[must_use]
    pub fn size_bytes(&self) -> u64 {
        self.tables
            .values()
            .map(|table| table.size_bytes() as u64)
            .sum()
    }

    /// Returns a number that changes whenever a record of this kind is added, changed or removed,
    /// and 0 if the kind has no records. It restarts when the index is rebuilt, so compare two
    /// values only while what is [`Derived`] is the same.
    #[must_use]
    pub fn revision(&self, kind: &str) -> u64 {
        self.tables.get(kind).map_or(0, |table| table.revision)
    }

    /// How many records each giver gave unasked, by kind.
    #[must_use]
    pub fn gift_counts(&self) -> Vec<(RelationshipId, String, u64)> {
        let mut gifts = Vec::new();
        for (kind, table) in &self.tables {
            for (giver, count) in &table.givers {
                gifts.push((*giver, kind.clone(), u64::from(*count)));
            }
        }
        gifts
    }

    /// The records of a kind that a giver gave unasked, newest first.
    #[must_use]
    pub fn gift_paths(&self, giver: RelationshipId, kind: &str) -> Vec<String> {
        let given = self
            .records_of_kind(kind)
            .filter(|record| record.giver() == Some(giver))
            .collect();
        sorted_page(given, EncodedRecord::compare_newest_first, 0, u32::MAX)
            .map(|record| record.path(kind))
            .collect()
    }

    /// Visits the newest `limit` of [`Self::gift_paths`], whether they are accepted or not.
    pub fn for_each_gift(
        &self,
        giver: RelationshipId,
        kind: &str,
        limit: u32,
        visit: &mut dyn FnMut(&Row),
    ) {
        let given = self
            .records_of_kind(kind)
            .filter(|record| record.giver() == Some(giver))
            .collect();
        let mut row = Row::default();
        for record in sorted_page(given, EncodedRecord::compare_newest_first, 0, limit) {
            table::refill_row(&mut row, record.id(), record.fields(), &mut Vec::new());
            visit(&row);
        }
    }

    /// Visits each record of a kind in the order of ids, without the values of gifts that are not
    /// accepted.
    pub fn for_each_row(&self, kind: &str, visit: &mut dyn FnMut(&Row)) {
        if let Some(pages) = self.pages(kind) {
            pages.for_each_row(visit);
        }
    }

    /// One field of the record `kind/id` as text, unless it is a given value that is not accepted.
    #[must_use]
    pub fn field_text(&self, record: &str, field: &str) -> Option<String> {
        let found = self
            .find_record(record)?
            .accepted_fields()
            .find(|candidate| candidate.name == field.as_bytes())?;
        Some(as_str(found.text).to_owned())
    }

    /// When the oldest of a record's values was written.
    #[must_use]
    pub fn first_written_at(&self, record: &str) -> Option<allod_protocol::model::time::Timestamp> {
        self.find_record(record)?
            .fields()
            .map(|field| field.written_at)
            .min()
    }

    /// The fields that a giver added to a record over a minute after its field `first`. The parts of
    /// one delivery lie closer together.
    #[must_use]
    pub fn fields_given_after(&self, record: &str, first: &str) -> Vec<String> {
        let Some(record) = self.find_record(record) else {
            return Vec::new();
        };
        let Some(first) = record.fields().find(|field| as_str(field.name) == first) else {
            return Vec::new();
        };

        let delivered_by = first.written_at.after(Duration::from_secs(60));
        record
            .fields()
            .filter(|field| field.written_at > delivered_by)
            .filter(|field| as_str(field.source).starts_with(SOURCE_PREFIX))
            .map(|field| as_str(field.name).to_owned())
            .collect()
    }

    /// The name of the collected file that last wrote a value of this record, and when it did.
    #[must_use]
    pub fn collected_from(
        &self,
        record: &str,
    ) -> Option<(&str, allod_protocol::model::time::Timestamp)> {
        self.find_record(record)?
            .fields()
            .filter_map(|field| {
                let name = as_str(field.source).strip_prefix(COLLECTED_PREFIX)?;
                Some((name, field.written_at))
            })
            .max_by_key(|(_, written_at)| *written_at)
    }

    /// Whether [`Self::collected_from`] names a file for any record of this kind.
    #[must_use]
    pub fn has_collected(&self, kind: &str) -> bool {
        self.records_of_kind(kind)
            .flat_map(EncodedRecord::fields)
            .any(|field| field.source.starts_with(COLLECTED_PREFIX.as_bytes()))
    }

    /// A record's fields, in the form of [`Index::list_records`].
    #[must_use]
    pub fn fields_json(&self, record: &str) -> Json {
        match self.find_record(record) {
            Some(record) => record.to_json(|_| true),
            None => Json::Object(Default::default()),
        }
    }

    /// Whether any record of this kind has this field.
    #[must_use]
    pub fn has_field(&self, kind: &str, field: &str) -> bool {
        self.records_of_kind(kind).any(|record| {
            record
                .fields()
                .any(|candidate| candidate.name == field.as_bytes())
        })
    }

    /// Each kind with how many records it has.
    #[must_use]
    pub fn kind_counts(&self) -> Vec<(String, u64)> {
        self.tables
            .iter()
            .map(|(kind, table)| (kind.clone(), table.record_count))
            .collect()
    }

    /// Returns a page of a kind's records, newest first and then by name. Each maps field names to
    /// `{"value","type"}`.
    #[must_use]
    pub fn list_records(&self, kind: &str, skip: u32, limit: u32) -> Vec<(String, Json)> {
        let records = sorted_page(
            self.records_of_kind(kind).collect(),
            EncodedRecord::compare_newest_first,
            skip,
            limit,
        );
        records
            .map(|record| (record.path(kind), record.to_json(|_| true)))
            .collect()
    }

    pub fn pages(&self, kind: &str) -> Option<&Pages> {
        self.tables.get(kind).map(|table| &table.pages)
    }

    fn records_of_kind(&self, kind: &str) -> impl Iterator<Item = EncodedRecord<'_>> + use<'_> {
        self.pages(kind).into_iter().flat_map(Pages::records)
    }

    fn find_record(&self, path: &str) -> Option<EncodedRecord<'_>> {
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

/// Encodes a record into the empty `buffer`, and charges what others sent in it to their memory
/// budget. If that budget is used up, the record is encoded without those values.
fn encode_within_budget(record: &ScannedRecord<'_>, budgets: &mut Budgets, buffer: &mut Vec<u8>) {
    encoding::encode(record, Detail::Full, buffer);
    if EncodedRecord::from_prefix(buffer).is_none_or(|full| budgets.try_charge(full)) {
        return;
    }

    wipe(buffer);
    encoding::encode(record, Detail::WithoutCharged, buffer);
    if let Some(reduced) = EncodedRecord::from_prefix(buffer) {
        budgets.charge(reduced);
    }
}

/// Zeroes and empties a buffer, so that no value stays behind in its memory.
fn wipe(buffer: &mut Vec<u8>) {
    buffer.fill(0);
    buffer.clear();
}

/// Returns `limit` of the records in this `order`, after the first `skip`. Only that page is
/// sorted.
fn sorted_page<'a>(
    mut records: Vec<EncodedRecord<'a>>,
    order: impl Fn(&EncodedRecord<'a>, &EncodedRecord<'a>) -> Ordering,
    skip: u32,
    limit: u32,
) -> impl Iterator<Item = EncodedRecord<'a>> {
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
