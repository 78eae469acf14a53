//! A shard's rows behind the protocol's [`Store`] trait.

use std::{
    cell::{Cell, RefCell},
    sync::{Arc, mpsc::Receiver},
    time::Duration,
};

use allod_protocol::step::store::{Batch, KEY_MAX_BYTES, Row, Store, StoreFault, View};

use super::{
    cache::{Cache, successor},
    fetched::{Fetch, Fetched, Ranges},
    shard::{Change, Found, Shard},
};

/// The most memory that the cache takes.
const CACHE_MAX_BYTES: usize = 48 * 1024 * 1024;
/// Most rows that one statement reads. A row can have a megabyte, and an answer must stay below a
/// gigabyte.
const PAGE_ROWS: usize = 512;
/// The longest wait for rows that are fetched ahead. A revocation may be waiting too.
const AHEAD_WITHIN: Duration = Duration::from_millis(250);
/// A prefetch of more prefixes than this is for many people, and its rows stay out of the cache.
const CACHED_PREFIXES_MAX: usize = 32;
/// After a table's rows were missing from what came ahead, its prefixes are fetched one by one for
/// this many rounds.
const ROUNDS_APART: u8 = 16;
/// It is greater than every key.
const END: [u8; KEY_MAX_BYTES + 1] = [u8::MAX; KEY_MAX_BYTES + 1];

/// The rows of a shard. It must not be used before its [`Shard`] has taken over.
///
/// A read from the cache does not check the lease. The caller does that, with
/// [`Shard::confirm_lease`], before it lets anything leave. After a fault, [`Shard::ended`] says
/// why.
pub struct PostgresStore {
    shard: Arc<Shard>,
    cache: RefCell<Cache>,
    fetched: RefCell<Fetched>,
    /// The rows that are being fetched ahead.
    ahead: Cell<Option<Receiver<Fetch>>>,
    /// What is left of [`ROUNDS_APART`], by a table's byte.
    rounds_apart: RefCell<[u8; 256]>,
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
        let cache = RefCell::new(Cache::new(max_bytes));
        let rounds_apart = RefCell::new([0; 256]);
        Self {
            shard,
            cache,
            fetched: RefCell::default(),
            ahead: Cell::new(None),
            rounds_apart,
        }
    }

    fn page(&self, start: &[u8], end: &[u8], limit: usize) -> Result<Vec<Row>, StoreFault> {
        self.shard.ended().map_or(Ok(()), Err)?;
        if let Some(rows) = self.fetched.borrow().read(start, end, limit) {
            return Ok(rows);
        }

        let mut cache = self.cache.borrow_mut();
        if let Some(rows) = cache.read(start, end, limit) {
            return Ok(rows);
        }

        let Found {
            rows,
            before,
            after,
        } = self.shard.read(start, end, limit)?;

        // More rows may follow a full page, unless it reaches the end of the range.
        let cut = rows
            .get(limit - 1)
            .map(|(last, _)| successor(last))
            .filter(|cut| **cut < *end);
        let known_end = cut.or(after).unwrap_or_else(|| END.to_vec());
        cache.learn(
            &before.as_deref().map(successor).unwrap_or_default(),
            &known_end,
            &rows,
        );
        Ok(rows)
    }

    /// Receives what is being fetched ahead, or gives it up.
    fn receive_ahead(&self) {
        if let Some(fetch) = self
            .ahead
            .take()
            .and_then(|ahead| ahead.recv_timeout(AHEAD_WITHIN).ok())
        {
            self.fetched.borrow_mut().add(fetch);
        }
    }
}

impl View for PostgresStore {
    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, StoreFault> {
        Ok(self
            .page(key, &successor(key), 1)?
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
        let end = end_of(prefix);
        let mut rows = Vec::new();
        while rows.len() < limit && start < end {
            let wanted = PAGE_ROWS.min(limit - rows.len());
            // A walk through all tables, as for a backup, would push everything else out of the
            // cache.
            let page = match prefix {
                [] => self.shard.read(&start, &end, wanted)?.rows,
                _ => self.page(&start, &end, wanted)?,
            };
            start = page
                .get(wanted - 1)
                .map_or_else(|| end.clone(), |(last, _)| successor(last));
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
        match self.scan(prefix, after, limit.min(PAGE_ROWS))?.len() {
            PAGE_ROWS => {
                Ok(self
                    .shard
                    .count(&crate::scan_start(prefix, after), &end_of(prefix), limit)?)
            }
            count => Ok(count),
        }
    }

    fn is_remote(&self) -> bool {
        true
    }

    fn prefetch(&self, prefixes: &[Vec<u8>]) -> Result<(), StoreFault> {
        self.receive_ahead();
        let mut cache = self.cache.borrow_mut();
        let mut fetched = self.fetched.borrow_mut();
        let is_not_cached =
            |start: &&Vec<u8>| cache.read(start, &end_of(start), Fetch::ROWS_MAX).is_none();
        let ranges = Ranges::of(
            fetched
                .unknown(prefixes)
                .filter(is_not_cached)
                .cloned()
                .collect(),
            |_| false,
        );

        if ranges.starts.is_empty() {
            return Ok(());
        }

        let fetch = self.shard.read_ranges(&ranges)?;
        if prefixes.len() > CACHED_PREFIXES_MAX {
            for table in ranges.starts.iter().filter_map(|start| start.first()) {
                self.rounds_apart.borrow_mut()[usize::from(*table)] = ROUNDS_APART;
            }
            fetched.add(fetch);
        } else {
            fetch
                .spans()
                .for_each(|(start, end, rows)| cache.learn(start, end, &rows));
        }
        Ok(())
    }

    fn fetch_ahead(&self, prefixes: Vec<Vec<u8>>) {
        if !prefixes.is_empty() {
            let ranges = Ranges::of(prefixes, |table| {
                let left = &mut self.rounds_apart.borrow_mut()[usize::from(table)];
                std::mem::replace(left, left.saturating_sub(1)) == 0
            });
            self.ahead.set(Some(self.shard.read_ranges_ahead(ranges)));
        }
    }
}

impl Store for PostgresStore {
    fn commit(&mut self, batch: &Batch) -> Result<(), StoreFault> {
        crate::refuse_reserved(batch);
        // Rows that arrived afterwards would be stale.
        self.receive_ahead();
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
pub(super) fn end_of(prefix: &[u8]) -> Vec<u8> {
    match prefix.iter().rposition(|byte| *byte < u8::MAX) {
        Some(last) => [&prefix[..last], &[prefix[last] + 1]].concat(),
        None => END.to_vec(),
    }
}
