//! An in-memory store, for a phone's copy of its rows and for tests.
//!
//! A clone is a snapshot, so that a simulated crash is a clone taken before it.

use std::{collections::BTreeMap, ops::Bound};

use allod_protocol::step::store::{Batch, Row, Store, StoreFault, View};

use crate::limits::RESERVED_TABLE;

/// A store whose rows are in memory, and are lost when it is dropped.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MemoryStore {
    rows: BTreeMap<Vec<u8>, Vec<u8>>,
}

impl MemoryStore {
    /// An empty store.
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }
}

impl View for MemoryStore {
    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, StoreFault> {
        Ok(self.rows.get(key).cloned())
    }

    fn scan(
        &self,
        prefix: &[u8],
        after: Option<&[u8]>,
        limit: usize,
    ) -> Result<Vec<Row>, StoreFault> {
        let start = scan_start(prefix, after);
        Ok(self
            .rows
            .range::<[u8], _>((Bound::Included(start.as_slice()), Bound::Unbounded))
            .take_while(|(key, _)| key.starts_with(prefix))
            .take(limit)
            .map(|(key, value)| (key.clone(), value.clone()))
            .collect())
    }
}

impl Store for MemoryStore {
    fn commit(&mut self, batch: &Batch) -> Result<(), StoreFault> {
        assert_no_reserved_keys(batch);
        for (key, value) in batch.writes() {
            match value {
                Some(value) => self.rows.insert(key.to_vec(), value.to_vec()),
                None => self.rows.remove(key),
            };
        }
        Ok(())
    }

    fn check(&self) -> Result<(), StoreFault> {
        Ok(())
    }

    fn size_bytes(&self) -> u64 {
        self.rows
            .iter()
            .map(|(key, value)| (key.len() + value.len()) as u64)
            .sum()
    }

    fn engine(&self) -> &'static str {
        "memory"
    }
}

/// The inclusive lower bound for a scan of `prefix` that resumes after `after`.
#[must_use]
pub fn scan_start(prefix: &[u8], after: Option<&[u8]>) -> Vec<u8> {
    match after {
        Some(after) if after >= prefix => [after, &[0]].concat(),
        _ => prefix.to_vec(),
    }
}

/// Checks that a batch leaves the reserved table alone.
///
/// # Panics
/// If it does not. That is a bug, and the row would be misread later.
pub fn assert_no_reserved_keys(batch: &Batch) {
    assert!(
        batch
            .writes()
            .all(|(key, _)| key.first() != Some(&RESERVED_TABLE)),
        "a key begins with the byte that engines keep for themselves"
    );
}
