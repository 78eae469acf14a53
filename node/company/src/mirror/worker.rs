//! The mirror's worker, which follows the feed into the database and confirms what was committed
//! there.
//!
//! Each connection begins by comparing the database's fence with the one that was last confirmed.
//! Any difference that this run of the worker can't explain is treated as a restore: all
//! confirmations are taken back, people whom the feed does not list are removed, and everybody else
//! is written again. That includes a crash between a commit and its confirmation, which looks the
//! same as a home that was replaced by an older copy.
//!
//! A shard has no older copy, since its store says when it went back. So its new writer only
//! advances the fence, which shuts the former one out, and goes on from what was last confirmed.

use std::{
    collections::{HashSet, VecDeque},
    slice,
    sync::{
        Arc,
        atomic::{AtomicI64, Ordering},
    },
    time::Duration,
};

use allod_core::{failure::Failure, log_limiter::LogLimiter, system::run_until_flag};
use allod_daemon::Node;
use allod_protocol::{
    model::{id::RelationshipId, refusal::Code},
    sharing::{
        mirror::{
            ConfirmMirrored, FilterUnlisted, FollowSetting, MirrorView, Progress, ReadMirror,
            RefillMirror,
        },
        systems::EXCEPTIONS_MAX,
    },
};
use allod_store::postgres::{DatabaseTarget, Fault};
use futures::FutureExt;
use tokio::{
    sync::{Notify, watch},
    time::{Instant, sleep, sleep_until},
};

use super::{
    database::{Database, Written, is_same, leave},
    reader::{self, Batch, Reader},
    rows::{Person, rows_of},
};

/// The fence moves this often when nothing changes, so that a restored database is noticed soon.
const HEARTBEAT: Duration = Duration::from_secs(60);
/// The pause before locked rows are tried again, and the first pause after a fault.
const RETRY: Duration = Duration::from_secs(1);
/// The pause after a fault doubles up to this.
const RETRY_MAX: Duration = Duration::from_secs(15);
/// The time that one round of retries may keep the others waiting.
const ROUND: Duration = Duration::from_millis(250);
/// People whom one step of a sweep looks at.
const SWEPT_AT_ONCE: i64 = 1_000;

/// More commits than a shard's writer makes between two confirmations. Whoever fills a database
/// again moves its fence further, since that jumps to the clock in microseconds.
const UNCONFIRMED_MAX: i64 = 100_000;

/// What a worker shares with its owner, and with the next worker.
#[derive(Default)]
pub(super) struct Health {
    /// The outcome of the last attempt. It is sent after each one.
    pub(super) fault: watch::Sender<Option<Fault>>,
    /// Asks for an attempt now.
    pub(super) asked: Notify,
    /// The highest fence that this process may have committed, or 0 before its first connection.
    sent: AtomicI64,
}

impl Health {
    /// Notes an attempt that succeeded.
    fn works(&self) {
        if self.fault.send_replace(None).is_some() {
            tracing::info!("the mirror is up again");
        }
    }

    /// Forgets all that was known of a database, because the settings have changed.
    pub(super) fn forget(&self) {
        self.fault.send_replace(None);
        self.sent.store(0, Ordering::Relaxed);
    }
}

/// Why a connection was given up.
enum Stop {
    Engine(Failure),
    Database(Fault),
    /// The home was restored, and its owner has not said yet that it takes the database over.
    Unreviewed,
}

impl From<Failure> for Stop {
    fn from(failure: Failure) -> Self {
        Self::Engine(failure)
    }
}

impl From<Fault> for Stop {
    fn from(fault: Fault) -> Self {
        Self::Database(fault)
    }
}

/// Runs until the node stops, or until it finds that no mirror is set and none can come from
/// another shard.
pub(super) async fn run(node: Arc<Node>, health: Arc<Health>) {
    let following = async {
        let mut feed = node.event_buffer.changes.subscribe_feed();
        let mut pause = RETRY;
        loop {
            feed.mark_unchanged();
            let outcome = match node.shard {
                Some(_) => follow_company(&node, &health, feed.clone()).await,
                None => follow(&node, &health, feed.clone()).await,
            };
            match outcome {
                Ok(()) if node.shard.is_none() => return,
                Ok(()) => {}
                Err(_)
                    if node
                        .shard
                        .as_ref()
                        .is_some_and(|shard| !shard.holds_lease()) =>
                {
                    sleep(RETRY).await
                }
                Err(Stop::Unreviewed) => sleep(RETRY).await,
                // Unlocking wakes the feed. Until then the worker holds neither a connection nor
                // the URL.
                Err(Stop::Engine(failure)) if failure.code == Code::Locked => {
                    drop(feed.changed().await)
                }
                Err(Stop::Engine(failure)) => {
                    tracing::debug!(id = failure.id, "the engine did not answer the mirror");
                    sleep(RETRY).await;
                }
                Err(Stop::Database(fault)) => {
                    let before = health.fault.send_replace(Some(fault.clone()));
                    if before.as_ref() != Some(&fault) {
                        tracing::warn!(
                            fault = fault.kind(),
                            sqlstate = fault.sqlstate(),
                            "the mirror is down"
                        );
                    }

                    pause = if before.is_none() {
                        RETRY
                    } else {
                        (pause * 2).min(RETRY_MAX)
                    };
                    tokio::select! {
                        () = sleep(pause) => {}
                        () = health.asked.notified() => {}
                    }
                }
            }
        }
    };
    run_until_flag(node.stopping(), following).await;
}

/// Follows the feed of a shard, until another shard changes the setting.
async fn follow_company(
    node: &Node,
    health: &Health,
    feed: watch::Receiver<()>,
) -> Result<(), Stop> {
    let mut shared = node.event_buffer.changes.subscribe_shared_items();
    // Until then neither the URL nor this shard's name in the database is certain.
    while node.shard.as_ref().is_some_and(|shard| !shard.is_current()) {
        sleep(ROUND).await;
    }

    let before = settle(node, health).await?;
    let following = async {
        follow(node, health, feed).await?;
        std::future::pending().await
    };
    let changed = async {
        while shared.changed().await.is_ok() {
            let now = node.engine.output(ReadMirror).await?;
            if now.next.is_some() || now.url.is_some() != before.url.is_some() {
                break;
            }
        }
        Ok(())
    };

    tokio::select! {
        outcome = following => outcome,
        outcome = changed => outcome,
    }
}

/// Follows what another shard has set, and returns the settings afterwards. Purges wait until this
/// shard's rows have left a former database.
async fn settle(node: &Node, health: &Health) -> Result<MirrorView, Stop> {
    loop {
        let mirror = node.engine.output(ReadMirror).await?;
        let Some(old) = &mirror.url else {
            return Ok(mirror);
        };
        let Some(next) = &mirror.next else {
            return Ok(mirror);
        };
        if !next.url.as_ref().is_some_and(|new| is_same(old, new)) {
            leave(old, &mirror.node, node, next.old_copies_are_gone).await?;
        }

        node.engine.run(FollowSetting(next.at)).await?;
        health.forget();
    }
}

/// Follows the feed over one connection. It succeeds only if there is no mirror.
async fn follow(node: &Node, health: &Health, mut feed: watch::Receiver<()>) -> Result<(), Stop> {
    let Some(mut writer) = Writer::connect(node, health).await? else {
        return Ok(());
    };

    let mut reader = Reader::after(node, writer.progress.cursor);
    let mut batch = Batch::default();
    let mut beat_at = Instant::now();
    let mut retry_at = Instant::now();
    loop {
        // Retries come first, so that a full list of exceptions can empty again.
        if !writer.except.is_empty() && retry_at <= Instant::now() {
            writer.retry().await?;
            retry_at = Instant::now() + RETRY;
        }

        let is_asked = health.asked.notified().now_or_never().is_some();
        let is_news = !batch.people.is_empty() || batch.is_last && !writer.progress.is_filled;
        let is_due = is_news || is_asked || beat_at <= Instant::now();
        feed.mark_unchanged();

        // The next batch is read while this one is written. Its people have moved on in the feed if
        // it gets stale.
        let writing = async {
            if is_due {
                writer.write(batch).await
            } else {
                Ok(())
            }
        };
        let (next, written) = tokio::join!(reader.next(), writing);
        written?;
        batch = next?;
        if is_due {
            beat_at = Instant::now() + HEARTBEAT;
        }

        if batch.people.is_empty() && writer.progress.is_filled {
            tokio::select! {
                _ = feed.changed() => {}
                () = sleep_until(if writer.except.is_empty() { beat_at } else { beat_at.min(retry_at) }) => {}
                () = health.asked.notified() => beat_at = Instant::now(),
                () = writer.database.closed() => return Err(Fault::Lost.into()),
            }
        }
    }
}

/// Writes over one connection, and knows what has been committed.
struct Writer<'a> {
    node: &'a Node,
    health: &'a Health,
    database: Database,
    progress: Progress,
    /// The people whose rows could not be changed, in the order in which they are tried again.
    except: VecDeque<RelationshipId>,
    cuts: LogLimiter,
}

impl<'a> Writer<'a> {
    /// Connects, and finds out where to go on. Returns `None` if there is no mirror.
    async fn connect(node: &'a Node, health: &'a Health) -> Result<Option<Self>, Stop> {
        let mirror = node.engine.output(ReadMirror).await?;
        let Some(url) = &mirror.url else {
            return Ok(None);
        };
        if mirror.is_unreviewed {
            return Err(Stop::Unreviewed);
        }

        let mut database = Database::connect(
            &DatabaseTarget::parse(url).map_err(|_| Fault::Lost)?,
            &mirror.node,
            node,
        )
        .await?;
        let mut found = database.position().await?.unwrap_or(0);
        let mut sent = health.sent.load(Ordering::Relaxed);

        // All that a former writer committed beyond the confirmed cursor is written again from
        // there.
        let is_former =
            |known: Progress| (0..UNCONFIRMED_MAX).contains(&found.saturating_sub(known.fence));
        if node.shard.is_some() && sent == 0 && mirror.progress.is_some_and(is_former) {
            found = database.advance().await?;
            sent = found;
        }

        // Two writers that took over from each other in turn would bring back what the other has
        // removed.
        if sent != 0 && found > sent {
            return Err(Fault::Replaced.into());
        }

        let cuts = LogLimiter::default();
        if let Some(known) = mirror
            .progress
            .filter(|known| (known.fence..=known.fence.max(sent)).contains(&found))
        {
            health.sent.fetch_max(found, Ordering::Relaxed);
            // Revocations must reach the mirror even if its user may no longer create anything.
            if let Err(fault) = database.add_views().await {
                tracing::warn!(
                    sqlstate = fault.sqlstate(),
                    "the mirror lacks a view, which could not be created"
                );
            }

            let progress = Progress {
                fence: found,
                ..known
            };
            return Ok(Some(Self {
                node,
                health,
                database,
                progress,
                except: mirror.except.into(),
                cuts,
            }));
        }

        if mirror.progress.is_some() {
            tracing::warn!(
                "the mirror's database is not as it was last confirmed, and is filled again"
            );
        }

        let cursor = node.engine.output(RefillMirror).await?;
        // The fence jumps to the clock in microseconds, so that no backup from before can hold a
        // later one.
        let clock =
            i64::try_from(node.clock.now().wall.as_millis().saturating_mul(1_000)).unwrap_or(0);
        let fence = found.max(sent).max(clock).saturating_add(1);
        health.sent.store(fence, Ordering::Relaxed);
        database.take_over(fence).await?;
        health.works();
        let progress = Progress {
            fence,
            cursor,
            is_filled: false,
        };

        let mut writer = Self {
            node,
            health,
            database,
            progress,
            except: VecDeque::new(),
            cuts,
        };
        writer.sweep().await?;
        Ok(Some(writer))
    }

    /// Removes the people whom the feed does not list. Nothing is confirmed before its end, so it
    /// is never half done.
    async fn sweep(&mut self) -> Result<(), Stop> {
        let mut after = String::new();
        loop {
            let mut found = self.database.people_after(&after, SWEPT_AT_ONCE).await?;
            let ids = found
                .iter()
                .filter_map(|text| <[u8; 16]>::try_from(RelationshipId::parse_prefix(text)?).ok());
            let ids = Vec::from_iter(ids.map(RelationshipId::from_bytes));
            let Some(last) = found.pop() else {
                return Ok(());
            };

            let unlisted = self.node.engine.output(FilterUnlisted(ids)).await?;
            if !unlisted.is_empty() {
                self.put(&Vec::from_iter(unlisted.into_iter().map(Person::absent)))
                    .await?;
            }
            after = last;
        }
    }

    /// Writes a batch and confirms it. An empty one only moves the fence.
    async fn write(&mut self, batch: Batch) -> Result<(), Stop> {
        self.put(&rows_of(batch.people)).await?;
        self.progress.cursor = batch.cursor.unwrap_or(self.progress.cursor);
        self.progress.is_filled |= batch.is_last;
        self.confirm().await?;
        self.health.works();
        Ok(())
    }

    /// Tries the people again who were passed over, each with what they lend now, for as long as
    /// one round lasts.
    async fn retry(&mut self) -> Result<(), Stop> {
        let end = Instant::now() + ROUND;
        let fence = self.progress.fence;
        for person in self.except.clone() {
            self.put(&rows_of(reader::read(self.node, vec![person]).await?))
                .await?;
            if end <= Instant::now() {
                break;
            }
        }

        if self.progress.fence == fence {
            Ok(())
        } else {
            self.confirm().await
        }
    }

    async fn confirm(&mut self) -> Result<(), Stop> {
        let except = self.except.iter().copied().collect();
        self.node
            .engine
            .run(ConfirmMirrored {
                progress: self.progress,
                except,
            })
            .await?;
        Ok(())
    }

    /// Writes these people. What the database refuses is halved until only those are left who are
    /// the cause.
    async fn put(&mut self, people: &[Person]) -> Result<(), Fault> {
        let mut parts = vec![people];
        while let Some(part) = parts.pop() {
            match (self.commit(part).await?, part) {
                (Written::Committed, _) => {}
                (Written::Refused(fault), []) => return Err(fault),
                (Written::Refused(fault), [person]) => self.put_less(person, fault).await?,
                (Written::Refused(_), _) => {
                    let (first, second) = part.split_at(part.len() / 2);
                    parts.extend([second, first]);
                }
            }
        }
        Ok(())
    }

    /// Keeps less of somebody whose rows the database refuses, since that must not keep old values
    /// there. Somebody whose rows are locked or can't be removed is passed over.
    async fn put_less(&mut self, person: &Person, mut fault: Fault) -> Result<(), Fault> {
        for less in [person.without_values(), Person::absent(person.id)] {
            if fault.is_contention() {
                break;
            }
            match self.commit(slice::from_ref(&less)).await? {
                Written::Refused(again) => fault = again,
                Written::Committed => {
                    if let Some(times) = self.cuts.record_occurrence() {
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

        self.except.retain(|other| *other != person.id);
        self.except.push_back(person.id);
        if self.except.len() > EXCEPTIONS_MAX {
            Err(Fault::Locks)
        } else {
            Ok(())
        }
    }

    async fn commit(&mut self, people: &[Person]) -> Result<Written, Fault> {
        let next = self.progress.fence.saturating_add(1);
        self.health.sent.fetch_max(next, Ordering::Relaxed);
        let hung = self.database.hung();
        let written = tokio::select! {
            written = self.database.write(self.progress.fence, people) => written?,
            () = hung => return Err(Fault::Silent),
        };
        if matches!(written, Written::Committed) {
            self.progress.fence = next;
            if !self.except.is_empty() {
                let done: HashSet<_> = people.iter().map(|person| person.id).collect();
                self.except.retain(|person| !done.contains(person));
            }
        }
        Ok(written)
    }
}
