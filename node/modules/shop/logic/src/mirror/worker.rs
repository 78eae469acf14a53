//! The mirror's worker, which follows the feed into the database and confirms what was committed
//! there.
//!
//! Each connection begins by comparing the database's fence with the one that was last confirmed.
//! Any difference that this run of the worker can't explain is treated as a restore: all
//! confirmations are reset, people whom the feed does not list are removed, and everybody else is
//! written again. That includes a crash between a commit and its confirmation, which looks the same
//! as a home that was replaced by an older copy.
//!
//! A shard has no older copy, since its store reports when it was restored. So its new writer only
//! advances the fence, which shuts the former one out, and resumes from what was last confirmed.

use std::{
    collections::{HashSet, VecDeque},
    slice,
    sync::{
        Arc,
        atomic::{AtomicI64, Ordering},
    },
    time::Duration,
};

use allod_daemon::Node;
use allod_protocol::{
    back_office::systems::EXCEPTIONS_MAX,
    model::{backoff::Backoff, id::RelationshipId, refusal::Code},
};
use allod_runtime::{failure::Failure, log_limiter::LogLimiter, system::run_until_flag};
use allod_shop_engine::mirror::{
    ConfirmMirrored, FilterUnlisted, Progress, ReadMirror, RefillMirror,
};
use allod_store::postgres::{DatabaseTarget, Fault};
use futures::FutureExt;
use tokio::{
    sync::{Notify, watch},
    time::{Instant, sleep, sleep_until},
};

use super::{
    database::{Database, WriteOutcome},
    reader::{self, Batch, FeedReader},
    rows::{PersonRows, to_rows},
};

/// The fence moves this often when nothing changes, so that a restored database is noticed soon.
const HEARTBEAT_INTERVAL: Duration = Duration::from_secs(60);
/// The pause before locked rows are tried again, and the first pause after a fault.
const RETRY_PAUSE: Duration = Duration::from_secs(1);
const FAULT_PAUSE: Backoff = Backoff::new(RETRY_PAUSE, Duration::from_secs(15));
/// The time that one round of retries may keep the others waiting.
const RETRY_ROUND_MAX: Duration = Duration::from_millis(250);
/// The people whom one step checks against the feed, when a database is filled again.
const CHECKED_PER_STEP: i64 = 1_000;

/// More commits than a shard's writer makes between two confirmations. Whoever fills a database
/// again moves its fence further, since that jumps to the clock in microseconds.
const UNCONFIRMED_MAX: i64 = 100_000;

/// What a worker shares with its owner, and with the next worker.
#[derive(Default)]
pub(super) struct Health {
    /// The outcome of the last attempt. It is sent after each one.
    pub(super) fault: watch::Sender<Option<Fault>>,
    /// Asks for an attempt now.
    pub(super) probe_requested: Notify,
    /// The highest fence that this process may have committed, or 0 before its first connection.
    highest_fence: AtomicI64,
}

impl Health {
    /// Records an attempt that succeeded.
    fn mark_up(&self) {
        if self.fault.send_replace(None).is_some() {
            tracing::info!("the mirror is up again");
        }
    }

    /// Records an attempt that failed, and logs a fault that is new. Returns whether the attempt
    /// before it failed too.
    fn mark_down(&self, fault: Fault) -> bool {
        let previous = self.fault.send_replace(Some(fault.clone()));
        if previous.as_ref() != Some(&fault) {
            tracing::warn!(
                fault = fault.kind(),
                sqlstate = fault.sqlstate(),
                "the mirror is down"
            );
        }
        previous.is_some()
    }

    /// Forgets all that was known of a database, because the settings have changed.
    pub(super) fn reset(&self) {
        self.fault.send_replace(None);
        self.highest_fence.store(0, Ordering::Relaxed);
    }
}

/// Why a connection was given up.
enum StopReason {
    Engine(Failure),
    Database(Fault),
    /// The home was restored, and its owner has not given the database's URL again.
    NeedsUrl,
}

impl From<Failure> for StopReason {
    fn from(failure: Failure) -> Self {
        Self::Engine(failure)
    }
}

impl From<Fault> for StopReason {
    fn from(fault: Fault) -> Self {
        Self::Database(fault)
    }
}

/// Runs until the node stops, or until it finds that no mirror is set.
pub(super) async fn run(node: Arc<Node>, health: Arc<Health>) {
    run_until_flag(node.stopping(), follow_with_retries(&node, &health)).await;
}

/// Follows the feed, and connects again after each failure.
async fn follow_with_retries(node: &Node, health: &Health) {
    let mut feed = node.event_buffer.changes.subscribe_feed();
    let mut pause = RETRY_PAUSE;
    loop {
        feed.mark_unchanged();

        match follow_feed(node, health, feed.clone()).await {
            Ok(()) => return,
            Err(_) if lacks_lease(node) => sleep(RETRY_PAUSE).await,
            Err(StopReason::NeedsUrl) => sleep(RETRY_PAUSE).await,
            Err(StopReason::Engine(failure)) if failure.code == Code::Locked => {
                // Unlocking wakes the feed. Until then the worker holds neither a connection nor
                // the URL.
                let _ = feed.changed().await;
            }
            Err(StopReason::Engine(failure)) => {
                tracing::debug!(id = failure.id, "the engine did not answer the mirror");
                sleep(RETRY_PAUSE).await;
            }
            Err(StopReason::Database(fault)) => {
                let was_down = health.mark_down(fault);
                pause = if was_down {
                    FAULT_PAUSE.next(pause)
                } else {
                    RETRY_PAUSE
                };
                tokio::select! {
                    () = sleep(pause) => {}
                    () = health.probe_requested.notified() => {}
                }
            }
        }
    }
}

fn lacks_lease(node: &Node) -> bool {
    node.shard
        .as_ref()
        .is_some_and(|shard| !shard.holds_lease())
}

/// Follows the feed over one connection. It succeeds only if there is no mirror.
async fn follow_feed(
    node: &Node,
    health: &Health,
    mut feed: watch::Receiver<()>,
) -> Result<(), StopReason> {
    let Some(mut writer) = MirrorWriter::connect(node, health).await? else {
        return Ok(());
    };

    let mut reader = FeedReader::new(node, writer.progress.cursor);
    let mut batch = Batch::default();
    let mut heartbeat_at = Instant::now();
    let mut retry_at = Instant::now();
    loop {
        // Retries come first, so that a full list of exceptions can empty again.
        if !writer.skipped.is_empty() && retry_at <= Instant::now() {
            writer.retry_skipped().await?;
            retry_at = Instant::now() + RETRY_PAUSE;
        }

        let is_probe_requested = health.probe_requested.notified().now_or_never().is_some();
        let has_news = !batch.people.is_empty() || batch.is_last && !writer.progress.is_filled;
        let is_due = has_news || is_probe_requested || heartbeat_at <= Instant::now();
        feed.mark_unchanged();

        // The next batch is read while this one is written. If it goes stale meanwhile, the feed
        // lists its people again.
        let writing = async {
            if is_due {
                writer.write_batch(batch).await
            } else {
                Ok(())
            }
        };
        let (next, written) = tokio::join!(reader.next_batch(), writing);
        written?;
        batch = next?;
        if is_due {
            heartbeat_at = Instant::now() + HEARTBEAT_INTERVAL;
        }

        if batch.people.is_empty() && writer.progress.is_filled {
            let wake_at = if writer.skipped.is_empty() {
                heartbeat_at
            } else {
                heartbeat_at.min(retry_at)
            };
            tokio::select! {
                _ = feed.changed() => {}
                () = sleep_until(wake_at) => {}
                () = health.probe_requested.notified() => heartbeat_at = Instant::now(),
                () = writer.database.wait_until_closed() => return Err(Fault::Lost.into()),
            }
        }
    }
}

/// Writes over one connection, and knows what has been committed.
struct MirrorWriter<'a> {
    node: &'a Node,
    health: &'a Health,
    database: Database,
    progress: Progress,
    /// The people whose rows could not be changed, in the order in which they are tried again.
    skipped: VecDeque<RelationshipId>,
    truncation_log: LogLimiter,
}

impl<'a> MirrorWriter<'a> {
    /// Connects, and either resumes or begins to fill the database again. Returns `None` if there
    /// is no mirror.
    async fn connect(node: &'a Node, health: &'a Health) -> Result<Option<Self>, StopReason> {
        let mirror = node.engine.output(ReadMirror).await?;
        if mirror.database.is_none() {
            return Ok(None);
        }
        let url = mirror.url.as_ref().ok_or(StopReason::NeedsUrl)?;

        let target = DatabaseTarget::parse(url).map_err(|_| Fault::Lost)?;
        let mut database = Database::connect(&target, &mirror.node, node).await?;
        let mut fence = database.read_fence().await?.unwrap_or(0);
        let mut highest_sent = health.highest_fence.load(Ordering::Relaxed);

        // All that a former writer committed beyond the confirmed cursor is written again from
        // there.
        let is_left_by_former_writer = mirror.progress.is_some_and(|confirmed| {
            (0..UNCONFIRMED_MAX).contains(&fence.saturating_sub(confirmed.fence))
        });
        if node.shard.is_some() && highest_sent == 0 && is_left_by_former_writer {
            fence = database.advance_fence().await?;
            highest_sent = fence;
        }

        // Two writers that took over from each other in turn would bring back what the other has
        // removed.
        if highest_sent != 0 && fence > highest_sent {
            return Err(Fault::Replaced.into());
        }

        if let Some(confirmed) = mirror.progress {
            let expected_fences = confirmed.fence..=confirmed.fence.max(highest_sent);
            if expected_fences.contains(&fence) {
                let progress = Progress { fence, ..confirmed };
                let mut writer = Self::new(node, health, database, progress);
                writer.resume(mirror.except.into()).await;
                return Ok(Some(writer));
            }

            tracing::warn!(
                "the mirror's database is not as it was last confirmed, and is filled again"
            );
        }

        let writer = Self::refill(node, health, database, fence.max(highest_sent)).await?;
        Ok(Some(writer))
    }

    fn new(node: &'a Node, health: &'a Health, database: Database, progress: Progress) -> Self {
        Self {
            node,
            health,
            database,
            progress,
            skipped: VecDeque::new(),
            truncation_log: LogLimiter::default(),
        }
    }

    /// Goes on with a database that is as expected. `still_skipped` are the people whose rows are
    /// yet to be changed.
    async fn resume(&mut self, still_skipped: VecDeque<RelationshipId>) {
        self.skipped = still_skipped;
        self.health
            .highest_fence
            .fetch_max(self.progress.fence, Ordering::Relaxed);

        // Revocations must reach the mirror even if its user may no longer create anything.
        if let Err(fault) = self.database.add_views().await {
            tracing::warn!(
                sqlstate = fault.sqlstate(),
                "the mirror lacks a view, which could not be created"
            );
        }
    }

    /// Resets all confirmations, takes the database over with a fence beyond `former_fence`, and
    /// removes the people whom the feed does not list.
    async fn refill(
        node: &'a Node,
        health: &'a Health,
        mut database: Database,
        former_fence: i64,
    ) -> Result<Self, StopReason> {
        let cursor = node.engine.output(RefillMirror).await?;

        // The fence jumps to the clock in microseconds, so that no backup from before can hold a
        // later one.
        let micros = node.clock.now().wall.as_millis().saturating_mul(1_000);
        let clock = i64::try_from(micros).unwrap_or(0);
        let fence = former_fence.max(clock).saturating_add(1);
        health.highest_fence.store(fence, Ordering::Relaxed);
        database.take_over(fence).await?;
        health.mark_up();

        let progress = Progress {
            fence,
            cursor,
            is_filled: false,
        };
        let mut writer = Self::new(node, health, database, progress);
        writer.remove_unlisted().await?;
        Ok(writer)
    }

    /// Removes the people whom the feed does not list. Nothing is confirmed before its end, so it
    /// is never half done.
    async fn remove_unlisted(&mut self) -> Result<(), StopReason> {
        let mut after = String::new();
        loop {
            let mut page = self.database.people_after(&after, CHECKED_PER_STEP).await?;
            let ids = page.iter().filter_map(|text| parse_person(text)).collect();
            let Some(last) = page.pop() else {
                return Ok(());
            };

            let unlisted = self.node.engine.output(FilterUnlisted(ids)).await?;
            if !unlisted.is_empty() {
                let absent: Vec<_> = unlisted.into_iter().map(PersonRows::absent).collect();
                self.write_people(&absent).await?;
            }
            after = last;
        }
    }

    /// Writes a batch and confirms it. An empty one only moves the fence.
    async fn write_batch(&mut self, batch: Batch) -> Result<(), StopReason> {
        self.write_people(&to_rows(batch.people)).await?;
        self.progress.cursor = batch.cursor.unwrap_or(self.progress.cursor);
        self.progress.is_filled |= batch.is_last;
        self.confirm().await?;
        self.health.mark_up();
        Ok(())
    }

    /// Tries the skipped people again, each with what they lend now, for at most [`RETRY_ROUND_MAX`].
    async fn retry_skipped(&mut self) -> Result<(), StopReason> {
        let deadline = Instant::now() + RETRY_ROUND_MAX;
        let fence_before = self.progress.fence;
        for person in self.skipped.clone() {
            let views = reader::read_first_people(self.node, vec![person]).await?;
            self.write_people(&to_rows(views)).await?;
            if deadline <= Instant::now() {
                break;
            }
        }

        if self.progress.fence == fence_before {
            Ok(())
        } else {
            self.confirm().await
        }
    }

    /// Reports the progress and the skipped people to the engine, which can then confirm purges.
    async fn confirm(&mut self) -> Result<(), StopReason> {
        let except = self.skipped.iter().copied().collect();
        self.node
            .engine
            .run(ConfirmMirrored {
                progress: self.progress,
                except,
            })
            .await?;
        Ok(())
    }

    /// Writes these people. A batch that the database refuses is bisected, until only those who
    /// cause that are left.
    async fn write_people(&mut self, people: &[PersonRows]) -> Result<(), Fault> {
        let mut parts = vec![people];
        while let Some(part) = parts.pop() {
            match (self.commit(part).await?, part) {
                (WriteOutcome::Committed, _) => {}
                (WriteOutcome::Refused(fault), []) => return Err(fault),
                (WriteOutcome::Refused(fault), [person]) => {
                    self.write_reduced(person, fault).await?
                }
                (WriteOutcome::Refused(_), _) => {
                    let (first, second) = part.split_at(part.len() / 2);
                    parts.extend([second, first]);
                }
            }
        }
        Ok(())
    }

    /// Writes less of somebody whose rows the database refuses, since old values must not stay
    /// there. Somebody whose rows are locked or can't be removed is skipped.
    async fn write_reduced(&mut self, person: &PersonRows, mut fault: Fault) -> Result<(), Fault> {
        for reduced in [person.without_values(), PersonRows::absent(person.id)] {
            if fault.is_contention() {
                break;
            }
            match self.commit(slice::from_ref(&reduced)).await? {
                WriteOutcome::Refused(new_fault) => fault = new_fault,
                WriteOutcome::Committed => {
                    if let Some(times) = self.truncation_log.record_occurrence() {
                        tracing::warn!(
                            times,
                            sqlstate = fault.sqlstate(),
                            "the mirror leaves out a customer's values"
                        );
                    }
                    return Ok(());
                }
            }
        }

        self.skipped.retain(|other| *other != person.id);
        self.skipped.push_back(person.id);
        if self.skipped.len() > EXCEPTIONS_MAX {
            Err(Fault::Locks)
        } else {
            Ok(())
        }
    }

    /// Writes these people in one transaction, which moves the fence on by one.
    async fn commit(&mut self, people: &[PersonRows]) -> Result<WriteOutcome, Fault> {
        let next_fence = self.progress.fence.saturating_add(1);
        self.health
            .highest_fence
            .fetch_max(next_fence, Ordering::Relaxed);
        let hung = self.database.wait_until_hung();
        let written = tokio::select! {
            written = self.database.write(self.progress.fence, people) => written?,
            () = hung => return Err(Fault::Silent),
        };

        if matches!(written, WriteOutcome::Committed) {
            self.progress.fence = next_fence;
            if !self.skipped.is_empty() {
                let done: HashSet<_> = people.iter().map(|person| person.id).collect();
                self.skipped.retain(|person| !done.contains(person));
            }
        }
        Ok(written)
    }
}

/// Parses an id in the column `person`.
fn parse_person(text: &str) -> Option<RelationshipId> {
    let bytes = RelationshipId::parse_prefix(text)?;
    Some(RelationshipId::from_bytes(bytes.try_into().ok()?))
}
