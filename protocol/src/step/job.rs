//! Background jobs, which run over several steps and resume after a restart.
//!
//! A job is one row. Each step makes a limited number of writes, and then deletes the row or stores
//! its cursor. The store is consistent after every step.
//!
//! Stored rows are divided into 256 buckets, each sealed under its own key. To reseal a bucket is
//! to rotate that key and encrypt its rows again, after which deleted rows that linger in the
//! store's files can't be decrypted.

use std::{collections::BTreeSet, time::Duration};

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        id::{GrantId, RelationshipId, Scoped},
        limits::RESEAL_ROUND,
        time::Timestamp,
    },
    step::{
        store::StoreResult,
        table::{Key, Table},
        tx::Tx,
    },
};

/// Work that is too large for one step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Job {
    /// Delete the pending deliveries of an ended grant.
    DropDue {
        /// The grant.
        grant: GrantId,
    },
    /// Drop the cells of revoked selectors, then confirm that to the lender.
    Purge {
        /// The relationship with the lender.
        relationship: RelationshipId,
        /// The grant.
        grant: GrantId,
        /// The indexes of its revoked selectors.
        selectors: Vec<u16>,
    },
    /// Reseal a bucket's rows under a new key, so that deleted rows in the store's old bytes no
    /// longer open.
    Reseal {
        /// The bucket.
        bucket: u8,
        /// How far its rotation has come.
        stage: ResealStage,
        /// Whether another rotation has to follow this one.
        again: bool,
    },
    /// Drop these selectors' cells and keys below the given epochs. After a restore, their owner
    /// resends everything.
    DropOlder {
        /// The grant.
        grant: Scoped<GrantId>,
        /// The index of each selector, with the lowest epoch that stays.
        below: Vec<(u16, u32)>,
        /// The key of the last row that was handled.
        after: Option<Vec<u8>>,
        /// Whom to move in a company's feed at the end.
        lender: Option<RelationshipId>,
    },
    /// After a start, apply the entries that waited for an update, one relationship per step.
    ApplyBacklogs {
        /// The last relationship that was handled.
        after: Option<RelationshipId>,
    },
    /// Send the confirmations of purges that all systems of a company have followed.
    ReleaseConfirmations {
        /// The key of the last row that was handled.
        after: Option<Vec<u8>>,
        /// Whether another pass has to follow this one.
        again: bool,
    },
    /// Ask all customers. The question and the cursor have a row of their own, which outlasts the
    /// job.
    AskEverybody,
    /// Send the changes of our standing offers to those who follow them.
    NotifyFollowers {
        /// The last relationship that was handled.
        after: Option<RelationshipId>,
    },
    /// Resume the gifts and grants to the customers who synced before the company's review of a
    /// restore.
    ResumeGifts {
        /// The last relationship that was handled.
        after: Option<RelationshipId>,
    },
}

/// The progress of a bucket's key rotation. A bucket has one such job, and a removal meanwhile
/// makes it run `again`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ResealStage {
    /// The new key is not in the vault file yet.
    Waiting,
    /// Rows are being resealed under the new key, from this cursor on.
    Rows {
        /// The byte of the table that is being resealed.
        table: u8,
        /// The key of the last row that was handled.
        after: Option<Vec<u8>>,
    },
    /// No row needs the old key, but it is still in the vault file.
    Finished,
}

impl Coded for Job {}

impl Job {
    /// Stores the job, so that later steps run it.
    pub fn start(self, tx: &mut Tx<'_>) {
        let id = tx.random_bytes();
        tx.put(&Key::job(id), &self);
        tx.note_job();
    }

    /// Schedules a job that purges these selectors of a held grant again, and sends the lender
    /// another confirmation. A grant has one such job however often its lender asks, so the
    /// selectors are merged with those of a waiting one.
    pub(crate) fn schedule_repeated_purge(
        tx: &mut Tx<'_>,
        relationship: RelationshipId,
        grant: GrantId,
        mut selectors: Vec<u16>,
    ) -> StoreResult<()> {
        let key = Key::job(*relationship.scope(grant).as_bytes());
        if let Some(Self::Purge {
            selectors: earlier, ..
        }) = tx.get(&key)?
        {
            selectors.extend(earlier);
        }

        selectors.sort_unstable();
        selectors.dedup();
        let job = Self::Purge {
            relationship,
            grant,
            selectors,
        };
        tx.put(&key, &job);
        tx.note_job();
        Ok(())
    }

    /// Schedules a rotation of this bucket's key, which makes the rows just deleted from the bucket
    /// impossible to decrypt. It starts at once, except at a large company, where it waits for the
    /// bucket's turn in the [`ResealRound`].
    pub fn schedule_reseal(tx: &mut Tx<'_>, bucket: u8) -> StoreResult<()> {
        if ResealRound::enqueue_if_paced(tx, [bucket])? {
            Ok(())
        } else {
            Self::start_reseal(tx, bucket)
        }
    }

    /// Stores the job that rotates a bucket's key and reseals its rows. If a rotation is under way,
    /// it is made to run once more afterwards.
    fn start_reseal(tx: &mut Tx<'_>, bucket: u8) -> StoreResult<()> {
        // The job's id is made from the bucket, so that a bucket has only one such job.
        let mut id = [0; 16];
        id[0] = bucket;
        let key = Key::job(id);
        let job = match tx.get::<Self>(&key)? {
            // Rows written since the vault got its new key need one more rotation, even if
            // resealing has not begun.
            Some(Self::Reseal { stage, .. })
                if stage != ResealStage::Waiting || tx.holds_old_key(bucket) =>
            {
                Self::Reseal {
                    bucket,
                    stage,
                    again: true,
                }
            }
            _ => Self::Reseal {
                bucket,
                stage: ResealStage::Waiting,
                again: false,
            },
        };
        tx.put(&key, &job);
        tx.note_job();
        Ok(())
    }

    /// Loads the job whose key follows `after`, and wraps around at the end. Jobs take turns, since
    /// a peer can keep some from ever finishing.
    pub fn load_next(tx: &Tx<'_>, after: Option<&Key>) -> StoreResult<Option<(Key, Self)>> {
        let all = Key::table(Table::Jobs);
        let mut next = tx.scan::<Self>(&all, after, 1)?;
        if next.is_empty() && after.is_some() {
            next = tx.scan(&all, None, 1)?;
        }
        Ok(next.pop())
    }
}

/// A large company's round through its buckets, which reseals each at most once in
/// [`RESEAL_ROUND`].
///
/// While any bucket waits, the round passes one in each 256th of that time. It never catches up on
/// time in which the node was off, so a clock that jumps either way moves it by one bucket at most.
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct ResealRound {
    /// Whether buckets wait for the round. Otherwise they are resealed at once.
    is_paced: bool,
    /// The bucket that was passed last, and when.
    last_passed: (u8, Timestamp),
    /// The buckets with deleted rows that still open.
    pub waiting: BTreeSet<u8>,
}

impl Coded for ResealRound {}

impl ResealRound {
    /// Loads this home's schedule of key rotations. A small home has no such row, and gets the
    /// default, in which no bucket waits.
    pub fn load_or_default(tx: &Tx<'_>) -> StoreResult<Self> {
        Ok(tx.get(&Key::meta("round"))?.unwrap_or_default())
    }

    /// Writes the row, and notifies the engine that there may be background work.
    fn save(&self, tx: &mut Tx<'_>) {
        tx.put(&Key::meta("round"), self);
        tx.note_job();
    }

    /// Sets whether key rotations wait for their bucket's turn in the round, as at a large company,
    /// or start at once. Buckets that wait already keep their turn.
    pub(crate) fn set_paced(tx: &mut Tx<'_>, is_paced: bool) -> StoreResult<()> {
        let round = Self::load_or_default(tx)?;
        if round.is_paced != is_paced {
            Self { is_paced, ..round }.save(tx);
        }
        Ok(())
    }

    /// Queues these buckets for a key rotation at their turn, if this home spreads its rotations
    /// over the round. Returns `false`, and stores nothing, if the caller has to start the
    /// rotations itself.
    pub(crate) fn enqueue_if_paced(
        tx: &mut Tx<'_>,
        buckets: impl IntoIterator<Item = u8>,
    ) -> StoreResult<bool> {
        let mut round = Self::load_or_default(tx)?;
        let before = round.waiting.len();
        round.waiting.extend(buckets);
        if round.is_paced && round.waiting.len() > before {
            round.save(tx);
        }
        Ok(round.is_paced)
    }

    /// The time until the round moves on to its next bucket, which is zero if the clock went back.
    /// `None` if no bucket waits for a key rotation.
    pub(crate) fn time_until_next(&self, now: Timestamp) -> Option<Duration> {
        if self.waiting.is_empty() {
            return None;
        }

        let (_, passed_at) = self.last_passed;
        if now < passed_at {
            return Some(Duration::ZERO);
        }
        let interval = RESEAL_ROUND / 256;
        Some(interval.saturating_sub(now.since(passed_at)))
    }

    /// Moves the round on to the next of the 256 buckets, and starts that bucket's key rotation if
    /// it waits for one.
    pub(crate) fn advance(tx: &mut Tx<'_>) -> StoreResult<()> {
        let mut round = Self::load_or_default(tx)?;
        let (previous, _) = round.last_passed;
        let bucket = previous.wrapping_add(1);
        round.last_passed = (bucket, tx.wall());
        if round.waiting.remove(&bucket) {
            Job::start_reseal(tx, bucket)?;
        }
        round.save(tx);
        Ok(())
    }
}
