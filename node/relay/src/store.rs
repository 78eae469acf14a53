//! The database, and the one thread that uses it.
//!
//! Callers send closures. The thread takes all that wait, answers those that only read, and runs
//! the others in one transaction. Their answers leave after its commit, so nobody is shown what a
//! crash could undo.

mod allowances;
mod backups;
mod bans;
mod boards;
mod call_table;
mod calls;
mod cards;
mod frames;
mod ledger;
mod mailbox_pass;
mod mailbox_read;
mod mailboxes;
mod openings;
mod passes;
mod presence;
mod pushes;
mod quote_requests;
mod reader_table;
mod readers;
mod reading;
mod restores;
mod sellers;
mod slot_table;
mod slots;
#[cfg(test)]
mod tests;
mod upgrade;
mod verified_proofs;
mod watchers;

use std::{
    io,
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
    thread::JoinHandle,
};

use allod_runtime::log_limiter::LogLimiter;
use tokio::sync::{mpsc, oneshot};

pub use self::bans::Ban;
pub(crate) use self::{
    calls::FrameHead,
    ledger::{FILE, Ledger, StorageStats, registered_name},
    passes::Caller,
    pushes::{DuePush, PushCursor, PushOutcome},
    readers::ReaderOrder,
    upgrade::PendingUpgrade,
    watchers::Watchers,
};
use crate::{
    limits::JOBS_MAX,
    refusal::{Refusal, RequestResult},
};

/// Sends a caller its outcome, given that of the commit.
type Reply = Box<dyn FnOnce(RequestResult<()>)>;
/// Runs in a transaction. Returns whether its work succeeded, and the reply to call after the
/// commit.
type WriteJob = Box<dyn FnOnce(&mut Ledger) -> (RequestResult<()>, Reply) + Send>;

enum Job {
    Read(Box<dyn FnOnce(&mut Ledger) + Send>),
    Write(WriteJob),
    Stop,
}

/// The handle to the database's thread.
#[derive(Clone)]
pub(crate) struct Store {
    jobs: mpsc::Sender<Job>,
    /// The last transaction failed.
    is_failing: Arc<AtomicBool>,
}

impl Store {
    /// Moves the database to a thread of its own.
    pub(crate) fn start(ledger: Ledger) -> io::Result<(Self, JoinHandle<()>)> {
        let (jobs, queue) = mpsc::channel(JOBS_MAX);
        let is_failing = Arc::<AtomicBool>::default();
        let flag = Arc::clone(&is_failing);
        let thread = std::thread::Builder::new()
            .name("relay".to_owned())
            .spawn(move || run(ledger, queue, &flag))?;
        Ok((Self { jobs, is_failing }, thread))
    }

    /// Whether the thread runs and keeps up, and its last transaction was committed.
    pub(crate) fn is_working(&self) -> bool {
        !self.jobs.is_closed()
            && self.jobs.capacity() > 0
            && !self.is_failing.load(Ordering::Relaxed)
    }

    /// Runs work that writes nothing to the disk.
    pub(crate) async fn read<T: Send + 'static>(
        &self,
        work: impl FnOnce(&mut Ledger) -> RequestResult<T> + Send + 'static,
    ) -> RequestResult<T> {
        let (done, answer) = oneshot::channel();
        let job = Job::Read(Box::new(move |ledger| {
            // Nobody waits if the caller hung up.
            let _ = done.send(work(ledger));
        }));
        self.submit(job, answer).await
    }

    /// Runs work, and returns when it is durable. Work that is refused leaves nothing behind.
    pub(crate) async fn write<T: Send + 'static>(
        &self,
        work: impl FnOnce(&mut Ledger) -> RequestResult<T> + Send + 'static,
    ) -> RequestResult<T> {
        let (done, answer) = oneshot::channel();
        let change: WriteJob = Box::new(move |ledger| {
            let outcome = ledger.with_savepoint(work);
            let status = outcome.as_ref().map(drop).map_err(Refusal::clone);
            let reply: Reply = Box::new(move |committed| {
                let _ = done.send(committed.and(outcome));
            });
            (status, reply)
        });
        self.submit(Job::Write(change), answer).await
    }

    /// Ends the thread after the work that is already waiting.
    pub(crate) async fn stop(&self) {
        let _ = self.jobs.send(Job::Stop).await;
        self.ended().await;
    }

    /// Returns when the thread has ended.
    pub(crate) async fn ended(&self) {
        self.jobs.closed().await;
    }

    /// Queues a job for the database's thread, and waits for its `answer`. It is a fault if the
    /// thread has ended.
    async fn submit<T>(
        &self,
        job: Job,
        answer: oneshot::Receiver<RequestResult<T>>,
    ) -> RequestResult<T> {
        self.jobs
            .send(job)
            .await
            .map_err(|_| Refusal::Fault(None))?;
        answer.await.map_err(|_| Refusal::Fault(None))?
    }
}

/// The body of the database's thread. It takes jobs in batches, runs the reads at once and the
/// writes in one transaction, and records an orderly stop in the home.
fn run(mut ledger: Ledger, mut queue: mpsc::Receiver<Job>, is_failing: &AtomicBool) {
    let mut batch = Vec::new();
    let mut log = TroubleLog::default();
    let mut is_stopping = false;
    while !is_stopping && queue.blocking_recv_many(&mut batch, JOBS_MAX) > 0 {
        let mut changes = Vec::new();
        for job in batch.drain(..) {
            match job {
                Job::Read(read) => read(&mut ledger),
                Job::Write(change) => changes.push(change),
                Job::Stop => is_stopping = true,
            }
        }
        if !changes.is_empty() {
            commit_batch(&mut ledger, changes, &mut log, is_failing);
        }
    }

    if is_stopping && let Err(error) = ledger.leave_stop_mark() {
        tracing::warn!(%error, "the relay's stop can't be marked in its folder");
    }
}

/// Runs the changes in one transaction, and then answers their callers.
fn commit_batch(
    ledger: &mut Ledger,
    changes: Vec<WriteJob>,
    log: &mut TroubleLog,
    is_failing: &AtomicBool,
) {
    let begun = ledger.begin();
    let (statuses, replies): (Vec<_>, Vec<_>) =
        changes.into_iter().map(|change| change(ledger)).unzip();

    // SQLite gives up the whole transaction if the disk fills in the middle of it.
    let is_full = statuses.contains(&Err(Refusal::FULL));
    let committed = begun
        .and_then(|()| ledger.commit())
        .map_err(|refusal| if is_full { Refusal::FULL } else { refusal });

    for status in statuses.iter().chain([&committed]) {
        if let Err(refusal) = status {
            log.report(refusal);
        }
    }
    let has_fault = statuses
        .iter()
        .any(|status| matches!(status, Err(Refusal::Fault(_))));
    is_failing.store(has_fault || committed.is_err(), Ordering::Relaxed);

    for reply in replies {
        reply(committed.clone());
    }
}

/// Logs the refusals that need the operator, at a limited rate.
#[derive(Default)]
struct TroubleLog {
    full: LogLimiter,
    faults: LogLimiter,
}

impl TroubleLog {
    /// Logs a database fault or a full relay, at a limited rate, and ignores other refusals.
    fn report(&mut self, refusal: &Refusal) {
        if let Refusal::Fault(why) = refusal {
            if let Some(times) = self.faults.record_occurrence() {
                tracing::error!(?why, times, "the relay's database failed");
            }
        } else if *refusal == Refusal::FULL
            && let Some(times) = self.full.record_occurrence()
        {
            tracing::warn!(times, "the relay is full, and takes nothing new");
        }
    }
}
