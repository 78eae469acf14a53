//! A shard's rows behind the protocol's [`Store`] trait.

use std::{
    cell::{Cell, RefCell},
    sync::{Arc, mpsc::Receiver},
    time::Duration,
};

use allod_protocol::step::store::{Batch, Row, Store, StoreFault, View};

use super::{
    cache::Cache,
    fetched::{Fetch, Ranges, RecentFetches},
    key_range::{AFTER_ALL_KEYS, prefix_end, successor},
    shard::{Change, RangeRows, Shard},
};

/// The most memory that the cache takes.
const CACHE_MAX_BYTES: usize = 32 * 1024 * 1024;
/// Most rows that one statement reads. A row can have a megabyte, and an answer must stay below a
/// gigabyte.
const PAGE_ROWS: usize = 512;
/// The longest wait for rows that are fetched ahead. A revocation may be waiting too.
const READ_AHEAD_TIMEOUT: Duration = Duration::from_millis(250);
/// A prefetch of more prefixes than this is for many people, and its rows stay out of the cache.
const CACHED_PREFIXES_MAX: usize = 32;
/// After a read-ahead has missed rows of a table, this many further read-aheads fetch that table's
/// prefixes one by one, instead of joining neighbours into one range.
const UNJOINED_ROUNDS: u8 = 16;

/// The rows of a shard. It must not be used before its [`Shard`] has taken over.
///
/// A read from the cache does not check the lease. The caller does that, with
/// [`Shard::confirm_lease`], before it lets anything leave. After a fault, [`Shard::end_reason`]
/// says why.
pub struct PostgresStore {
    shard: Arc<Shard>,
    cache: RefCell<Cache>,
    fetched: RefCell<RecentFetches>,
    /// The rows that are being fetched ahead.
    read_ahead: Cell<Option<Receiver<Fetch>>>,
    /// What is left of [`UNJOINED_ROUNDS`], by a table's byte.
    unjoined_rounds: RefCell<[u8; 256]>,
}

impl PostgresStore {
    /// The engine's name in the settings and in `status`.
    pub const ENGINE: &str = "postgres";

    /// Creates the store with an empty cache. It does not wait.
    #[must_use]
    pub fn new(shard: Arc<Shard>) -> Self {
        Self::with_cache(shard, CACHE_MAX_BYTES)
    }

    pub(crate) fn with_cache(shard: Arc<Shard>, max_bytes: usize) -> Self {
        Self {
            shard,
            cache: RefCell::new(Cache::new(max_bytes)),
            fetched: RefCell::default(),
            read_ahead: Cell::new(None),
            unjoined_rounds: RefCell::new([0; 256]),
        }
    }

    /// Up to `limit` rows from `start` to before `end`, from memory if possible.
    fn read_cached(&self, start: &[u8], end: &[u8], limit: usize) -> Result<Vec<Row>, StoreFault> {
        self.shard.require_not_ended()?;
        if let Some(rows) = self.fetched.borrow().read(start, end, limit) {
            return Ok(rows);
        }

        let mut cache = self.cache.borrow_mut();
        if let Some(rows) = cache.read(start, end, limit) {
            return Ok(rows);
        }

        let RangeRows {
            rows,
            before,
            after,
        } = self.shard.read(start, end, limit)?;

        // More rows may follow a full page, unless it reaches the end of the range.
        let page_end = rows
            .get(limit - 1)
            .map(|(last, _)| successor(last))
            .filter(|page_end| **page_end < *end);
        // No row lies between the range and its neighbouring keys, so those gaps are cached too.
        let known_start = before.as_deref().map(successor).unwrap_or_default();
        let known_end = page_end
            .or(after)
            .unwrap_or_else(|| AFTER_ALL_KEYS.to_vec());
        cache.insert_range(&known_start, &known_end, &rows);
        Ok(rows)
    }

    /// Waits briefly for the pending read-ahead, if any, and adds its rows to the recent fetches. A
    /// slow or failed one is dropped.
    fn finish_read_ahead(&self) {
        if let Some(receiver) = self.read_ahead.take()
            && let Ok(fetch) = receiver.recv_timeout(READ_AHEAD_TIMEOUT)
        {
            self.fetched.borrow_mut().add(fetch);
        }
    }

    /// Whether this read-ahead may join neighbouring prefixes of `table` into one range. If joining
    /// is suspended for the table, it counts down one round and returns `false`.
    fn take_join_turn(&self, table: u8) -> bool {
        let remaining = &mut self.unjoined_rounds.borrow_mut()[usize::from(table)];
        let may_join = *remaining == 0;
        *remaining = remaining.saturating_sub(1);
        may_join
    }
}

impl View for PostgresStore {
    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, StoreFault> {
        Ok(self
            .read_cached(key, &successor(key), 1)?
            .pop()
            .map(|(_, value)| value))
    }

    fn scan(
        &self,
        prefix: &[u8],
        after: Option<&[u8]>,
        limit: usize,
    ) -> Result<Vec<Row>, StoreFault> {
        let mut start = crate::scan_start(prefix, after);
        let end = prefix_end(prefix);
        let mut rows = Vec::new();
        while rows.len() < limit && start < end {
            let page_rows = PAGE_ROWS.min(limit - rows.len());
            // A walk through all tables, as for a backup, would push everything else out of the
            // cache.
            let page = match prefix {
                [] => self.shard.read(&start, &end, page_rows)?.rows,
                _ => self.read_cached(&start, &end, page_rows)?,
            };
            start = match page.get(page_rows - 1) {
                Some((last, _)) => successor(last),
                None => end.clone(),
            };
            rows.extend(page);
        }
        Ok(rows)
    }

    fn count(
        &self,
        prefix: &[u8],
        after: Option<&[u8]>,
        limit: usize,
    ) -> Result<usize, StoreFault> {
        // The cache can answer for a few rows.
        let count = self.scan(prefix, after, limit.min(PAGE_ROWS))?.len();
        if count < PAGE_ROWS {
            return Ok(count);
        }

        let start = crate::scan_start(prefix, after);
        Ok(self.shard.count(&start, &prefix_end(prefix), limit)?)
    }

    fn is_remote(&self) -> bool {
        true
    }

    /// Loads the first rows under each prefix in one statement, unless they are in memory. The rows
    /// of a few prefixes go into the cache, and those of many are kept only as a recent fetch.
    fn prefetch(&self, prefixes: &[Vec<u8>]) -> Result<(), StoreFault> {
        self.finish_read_ahead();
        let mut cache = self.cache.borrow_mut();
        let mut fetched = self.fetched.borrow_mut();
        let is_not_cached = |start: &&Vec<u8>| {
            cache
                .read(start, &prefix_end(start), Fetch::ROWS_MAX)
                .is_none()
        };
        let missing = fetched
            .missing_prefixes(prefixes)
            .filter(is_not_cached)
            .cloned()
            .collect();
        let ranges = Ranges::covering(missing, |_| false);
        if ranges.starts.is_empty() {
            return Ok(());
        }

        let fetch = self.shard.read_ranges(&ranges)?;
        if prefixes.len() > CACHED_PREFIXES_MAX {
            for table in ranges.starts.iter().filter_map(|start| start.first()) {
                self.unjoined_rounds.borrow_mut()[usize::from(*table)] = UNJOINED_ROUNDS;
            }
            fetched.add(fetch);
        } else {
            for (start, end, rows) in fetch.complete_ranges() {
                cache.insert_range(start, end, &rows);
            }
        }
        Ok(())
    }

    /// Starts to read the rows under these prefixes in the background. The next `prefetch` or
    /// commit collects them.
    fn fetch_ahead(&self, prefixes: Vec<Vec<u8>>) {
        if !prefixes.is_empty() {
            let ranges = Ranges::covering(prefixes, |table| self.take_join_turn(table));
            self.read_ahead
                .set(Some(self.shard.read_ranges_ahead(ranges)));
        }
    }
}

impl Store for PostgresStore {
    fn commit(&mut self, batch: &Batch) -> Result<(), StoreFault> {
        crate::assert_no_reserved_keys(batch);
        // Rows that arrived afterwards would be stale.
        self.finish_read_ahead();
        self.shard.commit(&Change::from_batch(batch))?;
        for (key, value) in batch.writes() {
            self.fetched.get_mut().invalidate(key);
            self.cache.get_mut().write(key, value);
        }
        Ok(())
    }

    /// Reads every row from the database, which checks its pages if it has data checksums.
    fn check(&self) -> Result<(), StoreFault> {
        let mut start = Vec::new();
        while let Some((last, _)) = self
            .shard
            .read(&start, &AFTER_ALL_KEYS, PAGE_ROWS)?
            .rows
            .last()
        {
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
