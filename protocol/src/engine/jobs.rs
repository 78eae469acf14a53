//! Runs background jobs, one step at a time.

use super::Live;
use crate::{
    dispatch::admission,
    model::limits::{SELECTORS_MAX, STEP_MAX_BYTES},
    peer::{backlog::Backlog, case::Case, relationship::Relationship},
    sharing::{ask_everybody, cell::HeldCell, delivery, feed, field_keys, grant::Grant, systems},
    step::{
        job::{Announce, Job, ResealStage, Round},
        table::{Key, Sealing, Table},
        tx::{StepResult, Tx},
    },
    wire::body::Purged,
};

const ROWS_PER_STEP: usize = 900;

/// Reseals across tables until the step is full, since most tables are empty in one bucket and each
/// step costs a commit.
fn reseal_rows(
    tx: &mut Tx<'_>,
    bucket: u8,
    mut table: u8,
    mut after: Option<Vec<u8>>,
) -> StepResult<ResealStage> {
    const ROWS_AT_ONCE: usize = ROWS_PER_STEP / 4;
    let mut left = ROWS_AT_ONCE;
    while let Some(present) = Table::ALL.get(usize::from(table)).copied() {
        if present.sealing() != Sealing::Raw {
            let start = after.take().map(Key::from_stored);
            let rows = tx.scan_raw(&Key::bucket_prefix(present, bucket), start.as_ref(), left)?;
            for (row, stored) in &rows {
                tx.reseal(row, stored)?;
                left -= 1;
                if left == 0 || tx.written().1 > STEP_MAX_BYTES {
                    return Ok(ResealStage::Rows {
                        table,
                        after: Some(row.as_bytes().to_vec()),
                    });
                }
            }
        }
        table += 1;
    }
    Ok(ResealStage::Finished)
}

impl Job {
    /// Runs one step of the job stored under `key`, and deletes the job when it is done.
    pub fn step(self, tx: &mut Tx<'_>, key: &Key) -> StepResult<()> {
        match self {
            Self::Reread { after } => match Backlog::next(tx, after)? {
                Some(id) => {
                    tx.put(key, &Self::Reread { after: Some(id) });
                    admission::reread(tx, id)?;
                }
                None => tx.delete(key),
            },
            Self::Release { after, again } => match systems::release(tx, after)? {
                None if again => tx.put(
                    key,
                    &Self::Release {
                        after: None,
                        again: false,
                    },
                ),
                None => tx.delete(key),
                after => tx.put(key, &Self::Release { after, again }),
            },
            Self::AskEverybody => {
                if !ask_everybody::step(tx)? {
                    tx.delete(key);
                }
            }
            Self::TellFollowers { after } => {
                match crate::exchanges::offers::tell_followers(tx, after)? {
                    None => tx.delete(key),
                    after => tx.put(key, &Self::TellFollowers { after }),
                }
            }
            Self::Pack { .. } => tx.delete(key),
            // It needs the sessions, so `Live::job` runs it.
            Self::GiveAgain { .. } => {}
            Self::DropDue { grant } => {
                if !delivery::drop_marks(tx, grant, ROWS_PER_STEP)? {
                    tx.delete(key);
                }
            }
            Self::Purge {
                relationship,
                grant,
                selectors,
                announce,
            } => {
                let mut left = ROWS_PER_STEP;
                for selector in &selectors {
                    let rows = tx.scan_raw(
                        &Key::cells_of(relationship.scope(grant), *selector),
                        None,
                        left,
                    )?;
                    left -= rows.len();
                    for (row, _) in &rows {
                        tx.delete(row);
                    }
                }

                if left > 0 {
                    let relationship = Relationship::load(tx, relationship)?;
                    // The store's old bytes still hold the destroyed keys, in the grant's bucket
                    // and in the chain values of the peer's log.
                    Self::reseal(tx, grant.as_bytes()[0])?;
                    Self::reseal(tx, relationship.id.as_bytes()[0])?;
                    if announce == Announce::Tell {
                        // The list is split to fit, because a job whose entry is refused would be
                        // retried for ever.
                        for some in selectors.chunks(SELECTORS_MAX) {
                            let body = Purged::Selectors {
                                grant,
                                selectors: some.to_vec(),
                            };
                            systems::confirm_purge(tx, &relationship, body)?;
                        }
                    } else if let Some(mut row) = Grant::find(tx, relationship.id, grant)? {
                        systems::mark_purged(tx, &mut row);
                    }

                    // This purge may have been the last reason to stay connected.
                    tx.touch(relationship.id);
                    tx.delete(key);
                }
            }
            Self::DropOlder {
                grant,
                mut below,
                after,
                lender,
            } => {
                let Some((place, epoch)) = below.first().copied() else {
                    tx.delete(key);
                    if let Some(lender) = lender {
                        feed::moved(tx, lender)?;
                    }
                    return Ok(Self::reseal(tx, grant.as_bytes()[0])?);
                };

                let start = after.map(Key::from_stored);
                let rows =
                    tx.scan_raw(&Key::cells_of(grant, place), start.as_ref(), ROWS_PER_STEP)?;
                for (row, stored) in &rows {
                    if HeldCell::read(stored)?.epoch < epoch {
                        tx.delete(row);
                    }
                }

                let after = if rows.len() < ROWS_PER_STEP {
                    field_keys::destroy_older_keys(tx, grant, place, epoch)?;
                    below.remove(0);
                    None
                } else {
                    rows.last().map(|(row, _)| row.as_bytes().to_vec())
                };
                tx.put(
                    key,
                    &Self::DropOlder {
                        grant,
                        below,
                        after,
                        lender,
                    },
                );
            }
            Self::Reseal {
                bucket,
                stage: ResealStage::Waiting,
                again,
            } => {
                let stage = ResealStage::Rows {
                    table: 0,
                    after: None,
                };
                tx.put(
                    key,
                    &Self::Reseal {
                        bucket,
                        stage,
                        again,
                    },
                );
            }
            Self::Reseal {
                bucket,
                stage: ResealStage::Rows { table, after },
                again,
            } => {
                let stage = reseal_rows(tx, bucket, table, after)?;
                tx.put(
                    key,
                    &Self::Reseal {
                        bucket,
                        stage,
                        again,
                    },
                );
            }
            Self::Reseal {
                bucket,
                stage: ResealStage::Finished,
                again,
            } => {
                tx.delete(key);
                if again {
                    Self::reseal(tx, bucket)?;
                }
            }
        }
        Ok(())
    }
}

impl Live {
    pub(super) fn job(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        if self.next_bucket.is_none() {
            self.next_bucket = Round::of(tx)?
                .next_in(tx.wall())
                .map(|wait| tx.now.running + wait);
        }

        match Job::next(tx, self.last_job.as_ref())? {
            None => self.jobs = false,
            Some((key, Job::AskEverybody)) if self.is_disk_full => {
                ask_everybody::stop(tx)?;
                tx.delete(&key);
            }
            // Each follower catches up at the next connection.
            Some((key, Job::TellFollowers { .. })) if self.is_disk_full => tx.delete(&key),
            Some((key, Job::GiveAgain { after })) => {
                match self.give_again_to_some(tx, after)? {
                    None => tx.delete(&key),
                    after => tx.put(&key, &Job::GiveAgain { after }),
                }
                self.last_job = Some(key);
            }
            Some((key, job)) => {
                job.step(tx, &key)?;
                self.last_job = Some(key);
            }
        }
        Ok(())
    }

    /// Moves the round of resealing on. The next step of the jobs plans the bucket after this one.
    pub(super) fn advance_round(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        self.next_bucket = None;
        Ok(Round::advance(tx)?)
    }
}
