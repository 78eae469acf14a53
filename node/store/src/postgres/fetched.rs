//! The rows that were last fetched for many people at once.
//!
//! Work for all customers reads each row once. In the cache such rows would cost more to file than to read, and would
//! push out all that is used often. So they stay here as they came, until the next few fetches replace them.

use std::collections::VecDeque;

use allod_protocol::step::store::Row;

/// The fetches that are kept, which is more than one step makes, and the bytes of all but the newest.
const FETCHES_MAX: usize = 6;
const OLDER_MAX_BYTES: usize = 4 << 20;

/// All rows from `start` to before `end`.
pub(super) struct Span {
    pub(super) start: Vec<u8>,
    pub(super) end: Vec<u8>,
    pub(super) rows: Vec<Row>,
}

/// The fetches, newest first, each with its size in bytes. The spans of one are in order, and don't overlap.
#[derive(Default)]
pub(super) struct Fetched(VecDeque<(Vec<Span>, usize)>);

impl Fetched {
    pub(super) fn add(&mut self, spans: Vec<Span>) {
        let size_bytes = spans.iter().flat_map(|span| &span.rows).map(|(key, value)| key.len() + value.len()).sum();
        let is_too_much = |older: &Self| older.0.iter().map(|(_, bytes)| bytes).sum::<usize>() > OLDER_MAX_BYTES;
        while self.0.len() >= FETCHES_MAX || is_too_much(self) {
            self.0.pop_back();
        }
        self.0.push_front((spans, size_bytes));
    }

    /// Forgets what it knows around a key that was written.
    pub(super) fn forget(&mut self, key: &[u8]) {
        for (spans, _) in &mut self.0 {
            if let Some(place) = place_of(spans, key) {
                spans[place].end.clear();
                spans[place].rows.clear();
            }
        }
    }

    /// Up to `limit` rows from `start` to before `end`, if it knows them.
    pub(super) fn read(&self, start: &[u8], end: &[u8], limit: usize) -> Option<&[Row]> {
        let span = self.0.iter().find_map(|(spans, _)| Some(&spans[place_of(spans, start)?]))?;
        let rows = &span.rows[span.rows.partition_point(|(key, _)| key.as_slice() < start)..];
        let rows = &rows[..rows.partition_point(|(key, _)| key.as_slice() < end).min(limit)];
        (rows.len() == limit || end <= span.end.as_slice()).then_some(rows)
    }
}

fn place_of(spans: &[Span], key: &[u8]) -> Option<usize> {
    let place = spans.partition_point(|span| span.start.as_slice() <= key).checked_sub(1)?;
    (key < spans[place].end.as_slice()).then_some(place)
}
