//! Runs background jobs, one step at a time.

use super::EngineState;
use crate::{
    back_office::feed,
    dispatch::admission,
    model::{
        id::{GrantId, RelationshipId, Scoped},
        limits::{SELECTORS_MAX, STEP_MAX_BYTES},
    },
    peer::{backlog::Backlog, relationship::Relationship},
    sharing::{ask_everybody, cell::HeldCell, delivery, field_keys, purges},
    step::{
        job::{Job, ResealStage},
        table::{Key, Sealing, Table},
        tx::{ChangedCell, StepResult, Tx},
    },
    wire::body::Purged,
};

/// How many rows one step of a job deletes, which keeps it below a thousand writes.
const ROWS_PER_STEP: usize = 900;

/// Reseals a storage bucket's rows under its new key, starting after the key `after` in the
/// table with the index `table`. Returns the stage from which to go on. It continues across
/// tables until the step is full, since most tables are empty in one bucket and each step costs
/// a commit.
fn reseal_rows(
    tx: &mut Tx<'_>,
    bucket: u8,
    mut table: u8,
    mut after: Option<Vec<u8>>,
) -> StepResult<ResealStage> {
    const ROWS_AT_ONCE: usize = ROWS_PER_STEP / 4;
    let mut rows_left = ROWS_AT_ONCE;
    while let Some(current) = Table::ALL.get(usize::from(table)).copied() {
        if current.sealing() != Sealing::Raw {
            let start = after.take().map(Key::from_stored);
            let rows = tx.scan_raw(
                &Key::bucket_prefix(current, bucket),
                start.as_ref(),
                rows_left,
            )?;
            for (row, stored) in &rows {
                tx.reseal(row, stored)?;
                rows_left -= 1;
                if rows_left == 0 || tx.written_bytes() > STEP_MAX_BYTES {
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
    ///
    /// # Errors
    /// A fault of the store, or the refusal of an entry that the job appends.
    pub fn run_step(self, tx: &mut Tx<'_>, key: &Key) -> StepResult<()> {
        match self {
            Self::ApplyBacklogs { after } => match Backlog::next_peer(tx, after)? {
                Some(id) => {
                    tx.put(key, &Self::ApplyBacklogs { after: Some(id) });
                    admission::retry_backlog(tx, id)?;
                }
                None => tx.delete(key),
            },
            Self::ReleaseConfirmations { after, again } => match purges::release_step(tx, after)? {
                None if again => {
                    let second_pass = Self::ReleaseConfirmations {
                        after: None,
                        again: false,
                    };
                    tx.put(key, &second_pass);
                }
                None => tx.delete(key),
                after => tx.put(key, &Self::ReleaseConfirmations { after, again }),
            },
            Self::AskEverybody => {
                if !ask_everybody::run_step(tx)? {
                    tx.delete(key);
                }
            }
            Self::NotifyFollowers { after } => {
                match crate::exchanges::offers::sync_followers_step(tx, after)? {
                    None => tx.delete(key),
                    after => tx.put(key, &Self::NotifyFollowers { after }),
                }
            }
            // It needs the sessions, so the engine's state runs it.
            Self::ResumeGifts { .. } => {}
            Self::DropDue { grant } => {
                if !delivery::delete_due_marks(tx, grant, ROWS_PER_STEP)? {
                    tx.delete(key);
                }
            }
            Self::Purge {
                relationship,
                grant,
                selectors,
            } => {
                if delete_cells(tx, relationship, grant, &selectors)? {
                    finish_purge(tx, relationship, grant, &selectors)?;
                    tx.delete(key);
                }
            }
            Self::DropOlder {
                grant,
                mut below,
                after,
                lender,
            } => {
                // Each step handles one page of the first selector that is left.
                let Some((selector, epoch)) = below.first().copied() else {
                    tx.delete(key);
                    if let Some(lender) = lender {
                        feed::mark_changed(tx, lender)?;
                    }
                    return Ok(Self::schedule_reseal(tx, grant.as_bytes()[0])?);
                };

                let after = drop_older_cells(tx, lender, grant, selector, epoch, after)?;
                if after.is_none() {
                    below.remove(0);
                }
                let rest = Self::DropOlder {
                    grant,
                    below,
                    after,
                    lender,
                };
                tx.put(key, &rest);
            }
            Self::Reseal {
                bucket,
                stage,
                again,
            } => {
                let stage = match stage {
                    ResealStage::Waiting => ResealStage::Rows {
                        table: 0,
                        after: None,
                    },
                    ResealStage::Rows { table, after } => reseal_rows(tx, bucket, table, after)?,
                    ResealStage::Finished => {
                        tx.delete(key);
                        if again {
                            Self::schedule_reseal(tx, bucket)?;
                        }
                        return Ok(());
                    }
                };
                let rest = Self::Reseal {
                    bucket,
                    stage,
                    again,
                };
                tx.put(key, &rest);
            }
        }
        Ok(())
    }
}

/// Deletes one step's worth of the cells that we hold under these selector indexes of a grant.
/// Returns `true` if none are left.
fn delete_cells(
    tx: &mut Tx<'_>,
    lender: RelationshipId,
    grant: GrantId,
    selectors: &[u16],
) -> StepResult<bool> {
    let mut rows_left = ROWS_PER_STEP;
    for selector in selectors {
        let prefix = Key::cells_of(lender.scope(grant), *selector);
        let rows = tx.scan_raw(&prefix, None, rows_left)?;
        rows_left -= rows.len();
        for (row, _) in &rows {
            tx.delete(row);
        }
    }
    Ok(rows_left > 0)
}

/// Ends a purge whose cells are all deleted, and confirms it to the lender.
fn finish_purge(
    tx: &mut Tx<'_>,
    lender: RelationshipId,
    grant: GrantId,
    selectors: &[u16],
) -> StepResult<()> {
    let relationship = Relationship::load(tx, lender)?;
    // The store's old bytes still hold the destroyed keys, in the grant's bucket and in the chain
    // values of the peer's log.
    Job::schedule_reseal(tx, grant.as_bytes()[0])?;
    Job::schedule_reseal(tx, relationship.id.as_bytes()[0])?;

    // The list is split to fit, because a job whose entry is refused would be retried for ever.
    for chunk in selectors.chunks(SELECTORS_MAX) {
        let body = Purged::Selectors {
            grant,
            selectors: chunk.to_vec(),
        };
        purges::confirm_purge(tx, &relationship, body)?;
    }

    // This purge may have been the last reason to stay connected.
    tx.note_has_news(relationship.id);
    Ok(())
}

/// Deletes the cells whose key epoch is below `epoch`, in one page of a selector's cells. Returns
/// the cursor of the next page. After the last page, it destroys the keys of those epochs too, and
/// returns `None`.
fn drop_older_cells(
    tx: &mut Tx<'_>,
    lender: Option<RelationshipId>,
    grant: Scoped<GrantId>,
    selector: u16,
    epoch: u32,
    after: Option<Vec<u8>>,
) -> StepResult<Option<Vec<u8>>> {
    let start = after.map(Key::from_stored);
    let rows = tx.scan_raw(
        &Key::cells_of(grant, selector),
        start.as_ref(),
        ROWS_PER_STEP,
    )?;
    for (row, stored) in &rows {
        if HeldCell::decode(stored)?.epoch < epoch {
            tx.delete(row);
            if let Some(lender) = lender {
                let is_single = *row == Key::cell(grant, selector, None);
                let cell = ChangedCell {
                    grant,
                    selector,
                    record: (!is_single).then(|| row.cell_pseudonym()),
                };
                tx.note_loans_changed(lender, Some(cell));
            }
        }
    }

    if rows.len() < ROWS_PER_STEP {
        field_keys::destroy_older_keys(tx, grant, selector, epoch)?;
        return Ok(None);
    }
    Ok(rows.last().map(|(row, _)| row.as_bytes().to_vec()))
}

impl EngineState {
    /// Runs one step of the next background job. The jobs take turns.
    pub(super) fn run_next_job(&mut self, tx: &mut Tx<'_>) -> StepResult<()> {
        match self.jobs.begin_turn(tx)? {
            None => {}
            Some((key, Job::AskEverybody)) if self.disk.is_full() => {
                ask_everybody::stop(tx)?;
                tx.delete(&key);
            }
            // Each follower catches up at the next connection.
            Some((key, Job::NotifyFollowers { .. })) if self.disk.is_full() => tx.delete(&key),
            Some((key, Job::ResumeGifts { after })) => {
                match self.resume_gifts_page(tx, after)? {
                    None => tx.delete(&key),
                    after => tx.put(&key, &Job::ResumeGifts { after }),
                }
                self.jobs.finish_turn(key);
            }
            Some((key, job)) => {
                job.run_step(tx, &key)?;
                self.jobs.finish_turn(key);
            }
        }
        Ok(())
    }
}
