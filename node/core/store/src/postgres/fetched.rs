//! The rows that were last fetched for many people at once.
//!
//! Work for all customers reads each row once. In the cache such rows would cost more to file than
//! to read, and would push out all that is used often. So they stay here as they came, until the
//! next few fetches replace them.

use std::{collections::VecDeque, ops::Range};

use allod_protocol::step::store::Row;

use super::key_range::prefix_end;

/// The fetches that are kept, which is more than one step makes, and the bytes of all but the
/// newest.
const FETCHES_MAX: usize = 6;
const OLDER_MAX_BYTES: usize = 4 << 20;

/// Prefixes of one table are read as one range if there are this many, and the ids in them lie as
/// close together as neighbours among [`CROWD_MIN`] random ones. That saves the database a search
/// of its index for each.
const NEIGHBOURS_MIN: usize = 32;
const CROWD_MIN: u64 = 2_000;
/// The rows that such a range may have for each of its prefixes. With more, too many of them are
/// probably not wanted.
const NEIGHBOUR_ROWS_MAX: usize = 3;

/// Ranges of keys, each from its start to before its end. They are in order, and don't overlap.
#[derive(Default)]
pub(super) struct Ranges {
    pub(super) starts: Vec<Vec<u8>>,
    pub(super) ends: Vec<Vec<u8>>,
    /// The most rows that are kept of each.
    pub(super) limits: Vec<usize>,
}

impl Ranges {
    /// The key ranges that cover these prefixes. Many close prefixes of one table share one range,
    /// if `may_join` returns true for that table, which is a key's first byte.
    pub(super) fn covering(
        mut prefixes: Vec<Vec<u8>>,
        mut may_join: impl FnMut(u8) -> bool,
    ) -> Self {
        prefixes.sort_unstable();
        prefixes.dedup_by(|longer, start| longer.starts_with(start));
        let mut ranges = Self::default();
        for same_table in prefixes.chunk_by(|a, b| a.first() == b.first()) {
            if let [first, .., last] = same_table
                && are_neighbours(first, last, same_table.len())
                && may_join(first[0])
            {
                ranges.add(first, last, same_table.len() * NEIGHBOUR_ROWS_MAX);
            } else {
                for prefix in same_table {
                    ranges.add(prefix, prefix, Fetch::ROWS_MAX);
                }
            }
        }
        ranges
    }

    fn add(&mut self, first: &[u8], last: &[u8], limit: usize) {
        self.starts.push(first.to_vec());
        self.ends.push(prefix_end(last));
        self.limits.push(limit);
    }
}

/// Whether `count` sorted prefixes from `first` to `last` are dense enough to be read as one range.
fn are_neighbours(first: &[u8], last: &[u8], count: usize) -> bool {
    let (Some(first), Some(last)) = (leading_id_bits(first), leading_id_bits(last)) else {
        return false;
    };
    // This compares the density `count / (last - first)` with `CROWD_MIN / 2^16`.
    count >= NEIGHBOURS_MIN && (last - first) * CROWD_MIN <= (count as u64) << u16::BITS
}

/// The first 16 bits of the id that follows a prefix's table byte.
fn leading_id_bits(prefix: &[u8]) -> Option<u64> {
    let bytes = prefix.get(1..)?.first_chunk()?;
    Some(u16::from_be_bytes(*bytes).into())
}

/// What one statement found in some [`Ranges`]. Its bytes share one buffer, since allocating each
/// key and value would cost more than decrypting it.
#[derive(Default)]
pub(super) struct Fetch {
    bytes: Vec<u8>,
    spans: Vec<Span>,
    /// Where each row's key and value are in the buffer.
    rows: Vec<(Range<usize>, Range<usize>)>,
}

/// A range of keys of which the fetch has all rows.
struct Span {
    /// Both are in the buffer.
    start: Range<usize>,
    end: Range<usize>,
    rows: Range<usize>,
}

impl Fetch {
    /// The most rows that are fetched of one prefix, and the largest value. A stranger decides how
    /// much is stored there.
    pub(super) const ROWS_MAX: usize = 16;
    pub(super) const VALUE_MAX_BYTES: u16 = 2_048;

    /// Reads the answer to [`super::schema::READ_RANGES`].
    pub(super) fn new(
        ranges: &Ranges,
        answer: &tokio_postgres::Row,
    ) -> Result<Self, tokio_postgres::Error> {
        let keys: Option<Vec<&[u8]>> = answer.try_get(0)?;
        let values: Option<Vec<Option<&[u8]>>> = answer.try_get(1)?;
        let keys = keys.unwrap_or_default().into_iter();
        let mut found: Vec<_> = keys.zip(values.unwrap_or_default()).collect();

        // SQL promises no order within an aggregate.
        found.sort_unstable_by_key(|(key, _)| *key);
        let bounds_bytes: usize = ranges.starts.iter().chain(&ranges.ends).map(Vec::len).sum();
        let mut fetch = Self {
            bytes: Vec::with_capacity(bounds_bytes + answer.raw_size_bytes()),
            ..Self::default()
        };

        // The starts lie side by side, since each read searches them.
        let starts: Vec<_> = ranges
            .starts
            .iter()
            .map(|start| fetch.append(start))
            .collect();
        let mut found = found.into_iter().peekable();
        for ((start, end), limit) in starts.into_iter().zip(&ranges.ends).zip(&ranges.limits) {
            // A value that was too large, or a row beyond the limit, ends what is known of the
            // range.
            let first = fetch.rows.len();
            let mut first_unknown = None;
            while let Some((key, value)) = found.next_if(|(key, _)| *key < end.as_slice()) {
                if let Some(value) = value
                    && first_unknown.is_none()
                    && fetch.rows.len() - first < *limit
                {
                    let row = (fetch.append(key), fetch.append(value));
                    fetch.rows.push(row);
                } else {
                    first_unknown = first_unknown.or(Some(key));
                }
            }

            let end = fetch.append(first_unknown.unwrap_or(end));
            fetch.spans.push(Span {
                start,
                end,
                rows: first..fetch.rows.len(),
            });
        }
        Ok(fetch)
    }

    /// The start, the end and the rows of each key range that this fetch has completely.
    pub(super) fn complete_ranges(&self) -> impl Iterator<Item = (&[u8], &[u8], Vec<Row>)> {
        self.spans
            .iter()
            .map(|span| {
                (
                    self.slice(&span.start),
                    self.slice(&span.end),
                    self.copy_rows(&span.rows),
                )
            })
            .filter(|(start, end, _)| start < end)
    }

    /// Copies bytes to the buffer, and returns where they are.
    fn append(&mut self, bytes: &[u8]) -> Range<usize> {
        self.bytes.extend_from_slice(bytes);
        self.bytes.len() - bytes.len()..self.bytes.len()
    }

    fn slice(&self, range: &Range<usize>) -> &[u8] {
        &self.bytes[range.clone()]
    }

    fn copy_rows(&self, rows: &Range<usize>) -> Vec<Row> {
        self.rows[rows.clone()]
            .iter()
            .map(|(key, value)| (self.slice(key).to_vec(), self.slice(value).to_vec()))
            .collect()
    }

    /// The index of the completely fetched range that contains this key, if any.
    fn span_of(&self, key: &[u8]) -> Option<usize> {
        let index = self
            .spans
            .partition_point(|span| self.slice(&span.start) <= key)
            .checked_sub(1)?;
        (key < self.slice(&self.spans[index].end)).then_some(index)
    }
}

/// The fetches, newest first.
#[derive(Default)]
pub(super) struct RecentFetches(VecDeque<Fetch>);

impl RecentFetches {
    /// Adds the newest fetch, after dropping the oldest ones that exceed the limits on number and
    /// size.
    pub(super) fn add(&mut self, fetch: Fetch) {
        while self.0.len() >= FETCHES_MAX || self.size_bytes() > OLDER_MAX_BYTES {
            self.0.pop_back();
        }
        self.0.push_front(fetch);
    }

    fn size_bytes(&self) -> usize {
        self.0.iter().map(|fetch| fetch.bytes.len()).sum()
    }

    /// Forgets each fetched range that contains a key that was written, by making the range empty.
    pub(super) fn invalidate(&mut self, key: &[u8]) {
        for fetch in &mut self.0 {
            if let Some(index) = fetch.span_of(key) {
                fetch.spans[index].end = 0..0;
            }
        }
    }

    /// Up to `limit` rows from `start` to before `end`, or `None` if no recent fetch has them all.
    pub(super) fn read(&self, start: &[u8], end: &[u8], limit: usize) -> Option<Vec<Row>> {
        self.find(start, end, limit)
            .map(|(fetch, rows)| fetch.copy_rows(&rows))
    }

    /// The prefixes that must still be fetched, because no recent fetch has all their rows or the
    /// first `Fetch::ROWS_MAX` of them.
    pub(super) fn missing_prefixes<'a>(
        &self,
        prefixes: &'a [Vec<u8>],
    ) -> impl Iterator<Item = &'a Vec<u8>> {
        // Neighbours share a span, so the previous one is tried first.
        let mut covered: Range<&[u8]> = &[]..&[];
        prefixes.iter().filter(move |prefix| {
            if covered.contains(&prefix.as_slice()) && !covered.end.starts_with(prefix) {
                return false;
            }
            let Some((fetch, span)) = self.span_of(prefix) else {
                return true;
            };

            covered = fetch.slice(&span.start)..fetch.slice(&span.end);
            let ends_inside_prefix = covered.end.starts_with(prefix);
            ends_inside_prefix
                && self
                    .find(prefix, &prefix_end(prefix), Fetch::ROWS_MAX)
                    .is_none()
        })
    }

    /// The newest fetch with a complete range that contains this key, and that range.
    fn span_of(&self, key: &[u8]) -> Option<(&Fetch, &Span)> {
        self.0
            .iter()
            .find_map(|fetch| Some((fetch, &fetch.spans[fetch.span_of(key)?])))
    }

    /// The fetch that has up to `limit` rows from `start` to before `end`, and their indexes in it.
    /// `None` if some of them may be missing.
    fn find(&self, start: &[u8], end: &[u8], limit: usize) -> Option<(&Fetch, Range<usize>)> {
        let (fetch, span) = self.span_of(start)?;
        let rows = &fetch.rows[span.rows.clone()];
        let count_before = |bound| rows.partition_point(|(key, _)| fetch.slice(key) < bound);
        let skipped = count_before(start);
        let count = count_before(end).saturating_sub(skipped).min(limit);

        let first = span.rows.start + skipped;
        let is_complete = count == limit || end <= fetch.slice(&span.end);
        is_complete.then_some((fetch, first..first + count))
    }
}
