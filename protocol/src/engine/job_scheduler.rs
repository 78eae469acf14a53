//! Decides which stored background job runs next, and when.

use std::time::Duration;

use crate::step::{
    job::{Job, ResealRound},
    store::StoreResult,
    table::Key,
    tx::Tx,
};

/// Lets the stored jobs take turns, and remembers when there are none, so that an idle engine does
/// not look for them.
#[derive(Debug)]
pub(super) struct JobScheduler {
    /// Whether the store may hold jobs.
    may_have_jobs: bool,
    /// The job that ran most recently.
    last_job: Option<Key>,
    /// When the round of resealing comes to its next bucket. `None` while no bucket waits for it.
    next_reseal: Option<Duration>,
    vault_file: VaultFile,
}

/// The state of the vault file during a bucket key's rotation. The file is replaced before any row
/// is sealed under the new key, and the old key is removed only after the last row was resealed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum VaultFile {
    UpToDate,
    Replacing,
}

impl JobScheduler {
    /// A scheduler that first looks for the jobs of an earlier run.
    pub(super) const fn new() -> Self {
        Self {
            may_have_jobs: true,
            last_job: None,
            next_reseal: None,
            vault_file: VaultFile::UpToDate,
        }
    }

    /// Records that a step has stored a job.
    pub(super) fn on_job_started(&mut self) {
        self.may_have_jobs = true;
    }

    /// Records that a job has had its turn.
    pub(super) fn finish_turn(&mut self, job: Key) {
        self.last_job = Some(job);
    }

    /// Returns the job whose turn it is, or becomes idle if there is none. It also sets the timer
    /// for the round of resealing, which an earlier job may have begun.
    pub(super) fn begin_turn(&mut self, tx: &Tx<'_>) -> StoreResult<Option<(Key, Job)>> {
        if self.next_reseal.is_none() {
            self.next_reseal = ResealRound::load_or_default(tx)?
                .time_until_next(tx.wall())
                .map(|wait| tx.now.running + wait);
        }

        let next = self.peek(tx)?;
        self.may_have_jobs = next.is_some();
        Ok(next)
    }

    /// Starts to reseal the next storage bucket that waits for its turn in a large company. The
    /// timer for the bucket after it is set when the next job runs.
    pub(super) fn advance_reseal_round(&mut self, tx: &mut Tx<'_>) -> StoreResult<()> {
        self.next_reseal = None;
        ResealRound::advance(tx)
    }

    /// Records that the driver was told to replace the vault file.
    pub(super) fn await_vault_file(&mut self) {
        self.vault_file = VaultFile::Replacing;
    }

    /// Records that the vault file was replaced, so that the job that waited for it can go on.
    pub(super) fn on_vault_replaced(&mut self) {
        self.vault_file = VaultFile::UpToDate;
        self.may_have_jobs = true;
    }

    /// The job whose turn it is. It reads nothing while the scheduler is idle.
    pub(super) fn peek(&self, tx: &Tx<'_>) -> StoreResult<Option<(Key, Job)>> {
        if !self.may_have_jobs {
            return Ok(None);
        }
        Job::load_next(tx, self.last_job.as_ref())
    }

    /// Whether the store may hold jobs.
    pub(super) fn has_work(&self) -> bool {
        self.may_have_jobs
    }

    /// Whether the driver is replacing the vault file.
    pub(super) fn awaits_vault_file(&self) -> bool {
        self.vault_file == VaultFile::Replacing
    }

    /// When [`Self::advance_reseal_round`] is due, on the monotonic clock.
    pub(super) fn next_reseal_at(&self) -> Option<Duration> {
        self.next_reseal
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{engine::fixtures::Ours, peer::relationship::Side, step::command::PeerState};

    #[test]
    fn jobs_take_turns_and_the_scheduler_rests_once_they_are_done() {
        let (mut ours, _) = Ours::with(Side::Inviter, &[], PeerState::Paired);
        ours.sees(|tx| {
            let mut jobs = JobScheduler::new();
            assert!(jobs.begin_turn(tx).unwrap().is_none());
            assert!(!jobs.has_work());

            Job::AskEverybody.start(tx);
            Job::NotifyFollowers { after: None }.start(tx);
            jobs.on_job_started();
            let mut turns = Vec::new();
            for _ in 0..3 {
                let (key, _) = jobs.begin_turn(tx).unwrap().unwrap();
                turns.push(key.clone());
                jobs.finish_turn(key);
            }
            assert_ne!(turns[0], turns[1]);
            assert_eq!(turns[0], turns[2]);

            tx.delete(&turns[0]);
            tx.delete(&turns[1]);
            assert!(jobs.begin_turn(tx).unwrap().is_none());
            assert!(!jobs.has_work());
        });
    }
}
