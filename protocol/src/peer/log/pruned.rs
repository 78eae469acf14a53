//! Logs whose older entries were left out of the backup that this home was restored from.
//!
//! A row says from which sequence on such a log is complete. An entry before it may be missing, and
//! that is not damage.

use serde::{Deserialize, Serialize};

use super::{load_header, missing_entry_fault};
use crate::{
    model::{
        codec::Coded,
        id::{LogId, Scoped},
    },
    step::{
        store::StoreResult,
        table::{EntryPart, Key},
        tx::Tx,
    },
    wire::header::{Hash, Header},
};

/// The sequence from which a log has all its entries.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(crate) struct LogStart {
    pub(crate) sequence: u64,
    /// The hash of the entry before it.
    pub(crate) previous: Hash,
}

impl Coded for LogStart {}

impl LogStart {
    /// Reads where a log's complete part begins. A log that was never pruned begins at sequence 1.
    pub(crate) fn load_or_default(tx: &Tx<'_>, log: Scoped<LogId>) -> StoreResult<Self> {
        Ok(tx.get(&Key::log_start(log))?.unwrap_or(Self {
            sequence: 1,
            previous: [0; 32],
        }))
    }
}

/// The header of an entry that the log has reached, or `None` if it was pruned.
///
/// # Errors
/// The store is damaged if it is missing for any other reason.
pub(super) fn header_unless_pruned(
    tx: &Tx<'_>,
    log: Scoped<LogId>,
    sequence: u64,
) -> StoreResult<Option<Header>> {
    let header = load_header(tx, log, sequence)?;
    if header.is_none() && sequence >= LogStart::load_or_default(tx, log)?.sequence {
        return Err(missing_entry_fault());
    }
    Ok(header)
}

/// Deletes the entries before `next`, except the newest that fit into `retained_bytes`. The first
/// entry stays too if it fits into as much, since it is the statement after a restore.
pub(crate) fn prune(
    tx: &mut Tx<'_>,
    log: Scoped<LogId>,
    next: u64,
    retained_bytes: usize,
) -> StoreResult<()> {
    let old_start = LogStart::load_or_default(tx, log)?.sequence;

    // Walk back from the end until the tail is as large as it may be.
    let mut new_start = next;
    let mut tail_bytes = 0;
    while new_start > old_start {
        tail_bytes += entry_size_bytes(tx, log, new_start - 1)?;
        if tail_bytes > retained_bytes {
            break;
        }
        new_start -= 1;
    }

    if new_start > old_start {
        let last_pruned = load_header(tx, log, new_start - 1)?.ok_or_else(missing_entry_fault)?;
        let start = LogStart {
            sequence: new_start,
            previous: last_pruned.hash(),
        };
        tx.put(&Key::log_start(log), &start);
    }
    if new_start > 1 && entry_size_bytes(tx, log, 1)? > retained_bytes {
        delete_entry(tx, log, 1);
    }
    for sequence in old_start.max(2)..new_start {
        delete_entry(tx, log, sequence);
    }
    Ok(())
}

/// The keys of all rows of one entry: its header, its body, its payload and the key of its body.
fn entry_row_keys(log: Scoped<LogId>, sequence: u64) -> [Key; 4] {
    [
        Key::entry(log, sequence, EntryPart::Header),
        Key::entry(log, sequence, EntryPart::Body),
        Key::entry(log, sequence, EntryPart::Payload),
        Key::entry_key(log, sequence, EntryPart::Body),
    ]
}

fn entry_size_bytes(tx: &Tx<'_>, log: Scoped<LogId>, sequence: u64) -> StoreResult<usize> {
    let mut total = 0;
    for key in entry_row_keys(log, sequence) {
        if let Some(stored) = tx.get_raw(&key)? {
            total += key.as_bytes().len() + stored.len();
        }
    }
    Ok(total)
}

fn delete_entry(tx: &mut Tx<'_>, log: Scoped<LogId>, sequence: u64) {
    for key in entry_row_keys(log, sequence) {
        tx.delete(&key);
    }
}
