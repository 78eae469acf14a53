//! The database, and the one thread that uses it.
//!
//! Callers send closures. The thread takes all that wait, answers those that only look, and runs
//! the others in one transaction. Their answers leave after its commit, so nobody is told or shown
//! what a crash could undo.

mod backups;
mod bans;
mod boards;
mod boxes;
mod frames;
mod ledger;
mod links;
mod origins;
mod restores;
mod sellers;
mod slots;
#[cfg(test)]
mod tests;
mod watchers;
mod wishes;

use std::{
    io,
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
    thread::JoinHandle,
};

use allod_core::log_limiter::LogLimiter;
use tokio::sync::{mpsc, oneshot};

pub use self::{
    bans::Ban,
    links::{Link, LinkState},
};
pub(crate) use self::{
    ledger::{FILE, Ledger, registered},
    watchers::Watchers,
};
use crate::{
    limits::JOBS_MAX,
    refusal::{Answer, Refusal},
};

/// Tells a caller its outcome, given that of the commit.
type Reply = Box<dyn FnOnce(Answer<()>)>;
/// Runs in a transaction. Returns whether its work is kept, and its reply.
type Change = Box<dyn FnOnce(&mut Ledger) -> (Answer<()>, Reply) + Send>;

enum Job {
    Look(Box<dyn FnOnce(&mut Ledger) + Send>),
    Change(Change),
    Stop,
}

/// The way to the database's thread.
#[derive(Clone)]
pub(crate) struct Store {
    jobs: mpsc::Sender<Job>,
    /// The last transaction failed.
    is_failing: Arc<AtomicBool>,
}

impl Store {
    pub(crate) fn start(ledger: Ledger) -> io::Result<(Self, JoinHandle<()>)> {
        let (jobs, waiting) = mpsc::channel(JOBS_MAX);
        let is_failing = Arc::<AtomicBool>::default();
        let flag = Arc::clone(&is_failing);
        let thread = std::thread::Builder::new()
            .name("market".to_owned())
            .spawn(move || run(ledger, waiting, &flag))?;
        Ok((Self { jobs, is_failing }, thread))
    }

    /// Whether the thread runs and keeps up, and its last transaction was committed.
    pub(crate) fn is_working(&self) -> bool {
        !self.jobs.is_closed()
            && self.jobs.capacity() > 0
            && !self.is_failing.load(Ordering::Relaxed)
    }

    /// Runs work that writes nothing to the disk.
    pub(crate) async fn look<T: Send + 'static>(
        &self,
        work: impl FnOnce(&mut Ledger) -> Answer<T> + Send + 'static,
    ) -> Answer<T> {
        let (done, answer) = oneshot::channel();
        // Nobody waits if the caller hung up.
        self.ask(
            Job::Look(Box::new(move |ledger| drop(done.send(work(ledger))))),
            answer,
        )
        .await
    }

    /// Runs work, and returns when it is durable. Work that is refused leaves nothing behind.
    pub(crate) async fn change<T: Send + 'static>(
        &self,
        work: impl FnOnce(&mut Ledger) -> Answer<T> + Send + 'static,
    ) -> Answer<T> {
        let (done, answer) = oneshot::channel();
        let change: Change = Box::new(move |ledger| {
            let outcome = ledger.attempt(work);
            let kept = outcome.as_ref().map(drop).map_err(Refusal::clone);
            (
                kept,
                Box::new(move |committed| drop(done.send(committed.and(outcome)))),
            )
        });
        self.ask(Job::Change(change), answer).await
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

    async fn ask<T>(&self, job: Job, answer: oneshot::Receiver<Answer<T>>) -> Answer<T> {
        self.jobs
            .send(job)
            .await
            .map_err(|_| Refusal::Fault(None))?;
        answer.await.map_err(|_| Refusal::Fault(None))?
    }
}

fn run(mut ledger: Ledger, mut waiting: mpsc::Receiver<Job>, is_failing: &AtomicBool) {
    let mut batch = Vec::new();
    let mut troubles = (LogLimiter::default(), LogLimiter::default());
    let mut goes_on = true;
    while goes_on && waiting.blocking_recv_many(&mut batch, JOBS_MAX) > 0 {
        let mut changes = Vec::new();
        for job in batch.drain(..) {
            match job {
                Job::Look(look) => look(&mut ledger),
                Job::Change(change) => changes.push(change),
                Job::Stop => goes_on = false,
            }
        }
        if !changes.is_empty() {
            commit(&mut ledger, changes, &mut troubles, is_failing);
        }
    }

    if !goes_on && let Err(error) = ledger.leave_stop_mark() {
        tracing::warn!(%error, "the market's stop can't be marked in its folder");
    }
}

fn commit(
    ledger: &mut Ledger,
    changes: Vec<Change>,
    (full, faults): &mut (LogLimiter, LogLimiter),
    is_failing: &AtomicBool,
) {
    let begun = ledger.begin();
    let (kept, replies): (Vec<_>, Vec<_>) =
        changes.into_iter().map(|change| change(ledger)).unzip();
    let is_full = kept.contains(&Err(Refusal::FULL));

    // SQLite gives up the whole transaction if the disk fills in the middle of it.
    let committed = begun
        .and_then(|()| ledger.commit())
        .map_err(|why| if is_full { Refusal::FULL } else { why });
    for outcome in kept.iter().chain([&committed]) {
        match outcome {
            Err(Refusal::Fault(why)) => {
                if let Some(times) = faults.count() {
                    tracing::error!(?why, times, "the market's database failed");
                }
            }
            Err(refusal) if *refusal == Refusal::FULL => {
                if let Some(times) = full.count() {
                    tracing::warn!(times, "the market is full, and takes nothing new");
                }
            }
            _ => {}
        }
    }

    let has_fault = kept
        .iter()
        .any(|outcome| matches!(outcome, Err(Refusal::Fault(_))));
    is_failing.store(has_fault || committed.is_err(), Ordering::Relaxed);
    replies
        .into_iter()
        .for_each(|reply| reply(committed.clone()));
}
