//! A shard's rows behind the protocol's [`Store`] trait.

use std::{cell::RefCell, sync::Arc};

use allod_protocol::step::store::{Batch, KEY_MAX_BYTES, Row, Store, StoreFault, View};

use super::{
    cache::{Cache, successor},
    fetched::{Fetched, Span},
    shard::{Change, Found, Shard},
};

/// The most memory that the cache takes.
const CACHE_MAX_BYTES: usize = 48 * 1024 * 1024;
/// Most rows that one statement reads. A row can have a megabyte, and an answer must stay below a gigabyte.
const PAGE_ROWS: usize = 512;
/// Most rows that are prefetched under one prefix, and the largest. A stranger decides how much lies there.
const PREFETCHED_ROWS: u16 = 16;
const PREFETCHED_VALUE_MAX_BYTES: u16 = 2_048;
/// A prefetch of more prefixes than this is for many people, and its rows stay out of the cache.
const CACHED_PREFIXES_MAX: usize = 32;
/// It is greater than every key.
const END: [u8; KEY_MAX_BYTES + 1] = [u8::MAX; KEY_MAX_BYTES + 1];

/// The rows of a shard. It must not be used before its [`Shard`] has taken over.
///
/// A read from the cache does not check the lease. The caller does that, with [`Shard::confirm_lease`], before it lets
/// anything leave. After a fault, [`Shard::ended`] says why.
pub struct PostgresStore {
    shard: Arc<Shard>,
    cache: RefCell<Cache>,
    fetched: RefCell<Fetched>,
}

impl PostgresStore {
    /// The engine's name in the settings and in `status`.
    pub const ENGINE: &str = "postgres";

    /// It begins with an empty cache, and does not wait.
    #[must_use]
    pub fn new(shard: Arc<Shard>) -> Self {
        Self::with_cache(shard, CACHE_MAX_BYTES)
    }

    pub(crate) fn with_cache(shard: Arc<Shard>, max_bytes: usize) -> Self {
        Self { shard, cache: RefCell::new(Cache::new(max_bytes)), fetched: RefCell::default() }
    }

    fn page(&self, start: &[u8], end: &[u8], limit: usize) -> Result<Vec<Row>, StoreFault> {
        self.shard.ended().map_or(Ok(()), Err)?;
        if let Some(rows) = self.fetched.borrow().read(start, end, limit) {
            return Ok(rows.to_vec());
        }
        let mut cache = self.cache.borrow_mut();
        if let Some(rows) = cache.read(start, end, limit) {
            return Ok(rows);
        }
        let Found { rows, before, after } = self.shard.read(start, end, limit)?;
        // More rows may follow a full page, unless it reaches the end of the range.
        let cut = rows.get(limit - 1).map(|(last, _)| successor(last)).filter(|cut| **cut < *end);
        let known_end = cut.or(after).unwrap_or_else(|| END.to_vec());
        cache.learn(&before.as_deref().map(successor).unwrap_or_default(), &known_end, &rows);
        Ok(rows)
    }
}

impl View for PostgresStore {
    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, StoreFault> {
        Ok(self.page(key, &successor(key), 1)?.pop().map(|(_, value)| value))
    }

    fn scan(&self, prefix: &[u8], after: Option<&[u8]>, limit: usize) -> Result<Vec<Row>, StoreFault> {
        let (mut start, end, mut rows) = (crate::scan_start(prefix, after), end_of(prefix), Vec::new());
        while rows.len() < limit && start < end {
            let wanted = PAGE_ROWS.min(limit - rows.len());
            // A walk through all tables, as for a backup, would push everything else out of the cache.
            let page = match prefix {
                [] => self.shard.read(&start, &end, wanted)?.rows,
                _ => self.page(&start, &end, wanted)?,
            };
            start = page.get(wanted - 1).map_or_else(|| end.clone(), |(last, _)| successor(last));
            rows.extend(page);
        }
        Ok(rows)
    }

    fn is_remote(&self) -> bool {
        true
    }

    fn prefetch(&self, prefixes: &[Vec<u8>]) -> Result<(), StoreFault> {
        let (mut cache, mut fetched) = (self.cache.borrow_mut(), self.fetched.borrow_mut());
        let mut starts = Vec::from_iter(prefixes.iter().map(Vec::as_slice));
        starts.sort_unstable();
        starts.dedup_by(|longer, start| longer.starts_with(start));
        starts.retain(|start| {
            let (end, limit) = (end_of(start), PREFETCHED_ROWS.into());
            fetched.read(start, &end, limit).is_none() && cache.read(start, &end, limit).is_none()
        });
        if starts.is_empty() {
            return Ok(());
        }
        let ends = Vec::from_iter(starts.iter().map(|start| end_of(start)));
        let found = self.shard.read_ranges((&starts, &ends), PREFETCHED_ROWS + 1, PREFETCHED_VALUE_MAX_BYTES)?;
        let (mut found, mut spans) = (found.into_iter().peekable(), Vec::new());
        for (start, end) in starts.into_iter().zip(ends) {
            let (mut rows, mut first_unknown) = (Vec::new(), None);
            while let Some((key, value)) = found.next_if(|(key, _)| *key < end) {
                match value.filter(|_| first_unknown.is_none() && rows.len() < PREFETCHED_ROWS.into()) {
                    Some(value) => rows.push((key, value)),
                    None => first_unknown = first_unknown.or(Some(key)),
                }
            }
            spans.push(Span { start: start.to_vec(), end: first_unknown.unwrap_or(end), rows });
        }
        spans.retain(|span| span.start < span.end);
        if prefixes.len() > CACHED_PREFIXES_MAX {
            fetched.add(spans);
        } else {
            spans.iter().for_each(|span| cache.learn(&span.start, &span.end, &span.rows));
        }
        Ok(())
    }
}

impl Store for PostgresStore {
    fn commit(&mut self, batch: &Batch) -> Result<(), StoreFault> {
        crate::refuse_reserved(batch);
        self.shard.commit(&Change::of(batch))?;
        for (key, value) in batch.writes() {
            self.fetched.get_mut().forget(key);
            self.cache.get_mut().write(key, value);
        }
        Ok(())
    }

    /// Reads every row from the database, which checks its pages if it has data checksums.
    fn check(&self) -> Result<(), StoreFault> {
        let mut start = Vec::new();
        while let Some((last, _)) = self.shard.read(&start, &END, PAGE_ROWS)?.rows.last() {
            start = successor(last);
        }
        Ok(())
    }

    /// The bytes of all shards together, or 0 while the database is away.
    fn size_bytes(&self) -> u64 {
        self.shard.database().size_bytes().unwrap_or(0)
    }

    fn engine(&self) -> &'static str {
        Self::ENGINE
    }
}

/// The first key after all that begin with this prefix.
fn end_of(prefix: &[u8]) -> Vec<u8> {
    match prefix.iter().rposition(|byte| *byte < u8::MAX) {
        Some(last) => [&prefix[..last], &[prefix[last] + 1]].concat(),
        None => END.to_vec(),
    }
}
