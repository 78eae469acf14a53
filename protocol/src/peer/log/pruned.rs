//! Logs whose older entries were left out of the backup that this home was restored from.
//!
//! A row says where such a log is whole again. An entry before that place may be missing, and that
//! is no damage.

use serde::{Deserialize, Serialize};

use super::{kept_header, their_entry_missing};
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

/// The place from which a log has all its entries.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(crate) struct Start {
    pub(crate) sequence: u64,
    /// The hash of the entry before it.
    pub(crate) previous: Hash,
}

impl Coded for Start {}

impl Start {
    pub(crate) fn of(tx: &Tx<'_>, log: Scoped<LogId>) -> StoreResult<Self> {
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
pub(super) fn header(
    tx: &Tx<'_>,
    log: Scoped<LogId>,
    sequence: u64,
) -> StoreResult<Option<Header>> {
    let header = kept_header(tx, log, sequence)?;
    if header.is_none() && sequence >= Start::of(tx, log)?.sequence {
        return Err(their_entry_missing());
    }
    Ok(header)
}

/// Deletes the entries before `next`, except the newest that fit into `kept_bytes`. The first entry
/// stays too if it fits into as much, since it is the statement after a restore.
pub(crate) fn prune(
    tx: &mut Tx<'_>,
    log: Scoped<LogId>,
    next: u64,
    kept_bytes: usize,
) -> StoreResult<()> {
    let former = Start::of(tx, log)?.sequence;
    let mut sequence = next;
    let mut tail_bytes = 0;
    while sequence > former {
        tail_bytes += size_bytes(tx, log, sequence - 1)?;
        if tail_bytes > kept_bytes {
            break;
        }
        sequence -= 1;
    }

    if sequence > former {
        let previous = kept_header(tx, log, sequence - 1)?
            .ok_or_else(their_entry_missing)?
            .hash();
        tx.put(&Key::log_start(log), &Start { sequence, previous });
    }
    if sequence > 1 && size_bytes(tx, log, 1)? > kept_bytes {
        delete(tx, log, 1);
    }
    for older in former.max(2)..sequence {
        delete(tx, log, older);
    }
    Ok(())
}

fn keys(log: Scoped<LogId>, sequence: u64) -> [Key; 4] {
    [
        Key::entry(log, sequence, EntryPart::Header),
        Key::entry(log, sequence, EntryPart::Body),
        Key::entry(log, sequence, EntryPart::Payload),
        Key::entry_key(log, sequence, EntryPart::Body),
    ]
}

fn size_bytes(tx: &Tx<'_>, log: Scoped<LogId>, sequence: u64) -> StoreResult<usize> {
    let mut total = 0;
    for key in keys(log, sequence) {
        total += tx
            .get_raw(&key)?
            .map_or(0, |stored| key.as_bytes().len() + stored.len());
    }
    Ok(total)
}

fn delete(tx: &mut Tx<'_>, log: Scoped<LogId>, sequence: u64) {
    keys(log, sequence).iter().for_each(|key| tx.delete(key));
}
