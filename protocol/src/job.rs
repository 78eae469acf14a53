//! Long work with a cursor: done in steps, resumed at start, and what is stored is true after every step.
//!
//! A job is one row. Each step takes up to its share of writes and either finishes (the row goes) or stores how far it came.

use serde::{Deserialize, Serialize};

use crate::{
    codec::Coded,
    delivery,
    grant::Grant,
    holding,
    id::{GrantId, RelationshipId, Scoped},
    limits::SELECTORS_MAX,
    log,
    relationship::Relationship,
    store::StoreFault,
    table::{Key, Sealing, Table},
    tx::{Stop, Tx},
    wire::body::{Body, Purged},
};

/// Rows that one step of a job touches.
const ROWS_PER_STEP: usize = 900;

/// Work that one step cannot hold.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Job {
    /// Forget what was due under a grant that ended.
    DropDue { grant: GrantId },
    /// Drop the cells of taken-back selectors, then say so.
    Purge { relationship: RelationshipId, grant: GrantId, selectors: Vec<u16>, announce: Announce },
    /// Give a bucket a new key, and seal all its rows under that: what the old key opened in old bytes opens no more.
    Reseal { bucket: u8, stage: ResealStage, again: bool },
    /// Drop the cells and keys of these selectors that are of an epoch below the one named: after a restore their owner sends all of it again.
    DropOlder { grant: Scoped<GrantId>, below: Vec<(u16, u32)>, after: Option<Vec<u8>> },
    /// After a start, act on the entries that waited for an update, one relationship a step.
    Reread { after: Option<RelationshipId> },
}

/// How far the change of a bucket's key is. One bucket has one such job; what is removed meanwhile starts it over (`again`).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ResealStage {
    /// The new key is not in the vault file yet.
    Waiting,
    /// Rows are being sealed under the new key, from this one on.
    Rows { table: u8, after: Option<Vec<u8>> },
    /// No row needs the old key; it is still in the vault file.
    Finished,
}

/// Whether the end of a purge is told to the other side.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Announce {
    Tell,
    /// Found only in jobs that an earlier release stored.
    Silent,
}

impl Coded for Job {}

impl Job {
    /// Notes work to be done.
    pub fn start(self, tx: &mut Tx<'_>) {
        let mut id = [0; 16];
        tx.dice.fill_bytes(&mut id);
        tx.put(&Key::job(id), &self);
        tx.note_job();
    }

    /// What was just removed from this bucket is to be unreadable in old bytes too.
    ///
    /// # Errors
    /// [`StoreFault`].
    pub fn reseal(tx: &mut Tx<'_>, bucket: u8) -> Result<(), StoreFault> {
        let mut id = [0; 16];
        id[0] = bucket;
        let key = Key::job(id);
        let job = match tx.get::<Self>(&key)? {
            // What was written since the vault has the new key needs another one, also where no row was sealed anew yet.
            Some(Self::Reseal { stage, .. }) if stage != ResealStage::Waiting || tx.holds_old_key(bucket) => {
                Self::Reseal { bucket, stage, again: true }
            }
            _ => Self::Reseal { bucket, stage: ResealStage::Waiting, again: false },
        };
        tx.put(&key, &job);
        tx.note_job();
        Ok(())
    }

    /// The job whose turn it is after the one of this key. All have theirs: a peer can keep some of them from ever being done.
    ///
    /// # Errors
    /// [`StoreFault`].
    pub fn next(tx: &Tx<'_>, after: Option<&Key>) -> Result<Option<(Key, Self)>, StoreFault> {
        let all = Key::table(Table::Jobs);
        let mut next = tx.scan::<Self>(&all, after, 1)?;
        if next.is_empty() && after.is_some() {
            next = tx.scan(&all, None, 1)?;
        }
        Ok(next.pop())
    }

    /// Does one step's worth.
    ///
    /// # Errors
    /// [`Stop::Fault`].
    pub fn step(self, tx: &mut Tx<'_>, key: &Key) -> Result<(), Stop> {
        match self {
            Self::Reread { .. } => unreachable!("the engine acts on entries itself"),
            Self::DropDue { grant } => {
                if !delivery::drop_marks(tx, grant, ROWS_PER_STEP)? {
                    tx.delete(key);
                }
            }
            Self::Purge { relationship, grant, selectors, announce } => {
                let mut left = ROWS_PER_STEP;
                for selector in &selectors {
                    let rows = tx.scan_raw(&Key::cells_of(relationship.scope(grant), *selector), None, left)?;
                    left -= rows.len();
                    for (row, _) in &rows {
                        tx.delete(row);
                    }
                }
                if left > 0 {
                    let relationship = Relationship::load(tx, relationship)?;
                    // Old bytes hold the keys that went: under the grant's bucket, and in the chain values of the peer's log.
                    Self::reseal(tx, grant.as_bytes()[0])?;
                    Self::reseal(tx, relationship.id.as_bytes()[0])?;
                    if let Some(mut row) = Grant::find(tx, relationship.id, grant)? {
                        holding::mark_purged(tx, &mut row);
                    }
                    if announce == Announce::Tell {
                        // However many there are: a job whose entry is refused would be tried again without end.
                        for some in selectors.chunks(SELECTORS_MAX) {
                            let body = Body::Purged(Purged::Selectors { grant, selectors: some.to_vec() });
                            log::append(tx, &relationship, &body, None)?;
                        }
                    }
                    // It may have been the last that kept the two in touch.
                    tx.touch(relationship.id);
                    tx.delete(key);
                }
            }
            Self::DropOlder { grant, mut below, after } => {
                let Some((place, epoch)) = below.first().copied() else {
                    tx.delete(key);
                    return Ok(Self::reseal(tx, grant.as_bytes()[0])?);
                };
                let start = after.map(Key::from_stored);
                let rows = tx.scan_raw(&Key::cells_of(grant, place), start.as_ref(), ROWS_PER_STEP)?;
                for (row, stored) in &rows {
                    if holding::is_older(stored, epoch)? {
                        tx.delete(row);
                    }
                }
                let after = if rows.len() < ROWS_PER_STEP {
                    holding::destroy_older_keys(tx, grant, place, epoch)?;
                    below.remove(0);
                    None
                } else {
                    rows.last().map(|(row, _)| row.as_bytes().to_vec())
                };
                tx.put(key, &Self::DropOlder { grant, below, after });
            }
            Self::Reseal { bucket, stage: ResealStage::Waiting, again } => {
                let stage = ResealStage::Rows { table: 0, after: None };
                tx.put(key, &Self::Reseal { bucket, stage, again });
            }
            Self::Reseal { bucket, stage: ResealStage::Rows { table, after }, again } => {
                let stage = reseal_rows(tx, bucket, table, after)?;
                tx.put(key, &Self::Reseal { bucket, stage, again });
            }
            Self::Reseal { bucket, stage: ResealStage::Finished, again } => {
                tx.delete(key);
                if again {
                    Self::reseal(tx, bucket)?;
                }
            }
        }
        Ok(())
    }
}

/// Goes on through the tables as long as the step has room: most hold nothing in this bucket, and each step is a commit of its own.
fn reseal_rows(tx: &mut Tx<'_>, bucket: u8, mut table: u8, mut after: Option<Vec<u8>>) -> Result<ResealStage, Stop> {
    const ROWS_AT_ONCE: usize = ROWS_PER_STEP / 4;
    let mut left = ROWS_AT_ONCE;
    while let Some(present) = Table::ALL.get(usize::from(table)).copied() {
        if present.sealing() != Sealing::Raw {
            let start = after.take().map(Key::from_stored);
            let rows = tx.scan_raw(&Key::bucket_prefix(present, bucket), start.as_ref(), left)?;
            for (row, stored) in &rows {
                tx.reseal(row, stored)?;
            }
            left -= rows.len();
            if left == 0 {
                let after = rows.last().map(|(row, _)| row.as_bytes().to_vec());
                return Ok(ResealStage::Rows { table, after });
            }
        }
        table += 1;
    }
    Ok(ResealStage::Finished)
}
