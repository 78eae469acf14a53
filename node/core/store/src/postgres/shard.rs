//! One node's hold on one shard: watching it, taking it over, and the lease.
//!
//! The writer commits every second. A standby takes over when it has read the same position for ten
//! seconds. The writer serves only for five seconds from the beginning of its last confirmed
//! commit, so the two never serve at once. Even where clocks fail, the fence in each statement
//! keeps the former writer from committing.

mod writing;

use std::{
    io,
    path::Path,
    sync::{
        Arc, Mutex, MutexGuard, PoisonError, Weak,
        atomic::{AtomicBool, AtomicU64, Ordering},
    },
    thread,
    time::{Duration, Instant},
};

use allod_crypto::Zeroizing;
use allod_runtime::lease::ShardEnd;

use self::writing::Writer;
pub(super) use self::writing::{Change, RangeRows};
use super::{
    database::{Database, DatabaseError, ShardNotice, ShardRow, ShardState},
    dual_instant::DualInstant,
    marks::Marks,
    schema,
    session::Session,
};

/// How far the highest position that is saved for a shard stays behind a polled one. Others can
/// read an unconfirmed commit and an unconfirmed takeover, and both may still be lost without harm.
const UNCONFIRMED_COMMITS_MAX: i64 = 2;

/// The times of the lease. All nodes of a company must have the same.
#[derive(Clone, Copy, Debug)]
pub struct LeaseTiming {
    /// How often the writer commits, if only an empty batch.
    pub heartbeat: Duration,
    /// How long the writer serves from the beginning of a confirmed commit.
    pub lease: Duration,
    /// How long a position must stand still before another node takes over.
    pub takeover: Duration,
}

impl Default for LeaseTiming {
    fn default() -> Self {
        Self {
            heartbeat: Duration::from_secs(1),
            lease: Duration::from_secs(5),
            takeover: Duration::from_secs(10),
        }
    }
}

/// What a node that does not write has observed of its shard.
pub enum WatchOutcome {
    /// It writes from now on. These are the bytes of the vault.
    TakenOver(Zeroizing<Vec<u8>>),
    /// Another node has committed since the last poll.
    Written,
    /// The position stands still, but not yet for long enough.
    Idle,
    /// The shard is [`ShardState::Filling`].
    Filling,
    /// The database did not answer, or has no such shard.
    Unknown(DatabaseError),
}

/// A shard of the company, as this node last read it.
#[derive(Clone, Debug)]
pub struct Member {
    pub row: ShardRow,
    /// Whether a writer has committed within a lease's time. At the first poll, any writer counts.
    pub is_up: bool,
}

/// How many statements a writer has sent.
#[derive(Default)]
pub struct StatementCounts {
    /// Reads that the cache could not answer.
    pub reads: AtomicU64,
    /// Confirmed commits, with the empty ones.
    pub commits: AtomicU64,
    /// Reads and commits that were sent again.
    pub retries: AtomicU64,
}

/// One node's hold on a shard.
pub struct Shard {
    database: Arc<Database>,
    number: u8,
    pace: LeaseTiming,
    /// Held for the whole of a statement, and while the database is away.
    writer: Mutex<Writer>,
    /// A connection of its own, so that polling the shards and reading ahead never delay a commit.
    poll_session: Mutex<Session>,
    /// Never held during a statement.
    status: Mutex<Status>,
    is_given_up: AtomicBool,
    statement_counts: StatementCounts,
}

/// What this node knows about its shard and the others.
struct Status {
    marks: Marks,
    /// When the last confirmed commit began.
    renewed_at: Option<DualInstant>,
    ended: Option<ShardEnd>,
    /// Each shard, and since when its position was read without a change or a fault.
    members: Vec<(ShardRow, Instant)>,
    notice: ShardNotice,
    is_notice_sent: bool,
}

impl Status {
    /// A shard's row at the last poll, and since when its position has not changed.
    fn member(&self, shard: u8) -> Option<(ShardRow, Instant)> {
        self.members
            .iter()
            .find(|(row, _)| row.shard == shard)
            .cloned()
    }
}

impl Shard {
    /// Prepares to watch a shard. The caller holds the lock of `home`, where [`super::MARKS_FILE`]
    /// is kept. It does not wait for the database.
    ///
    /// # Errors
    /// If the file of marks can't be opened, or a thread can't be started.
    pub fn new(
        database: Arc<Database>,
        number: u8,
        home: &Path,
        pace: LeaseTiming,
    ) -> io::Result<Arc<Self>> {
        let marks = Marks::open(home)?;
        let marks_file = marks.clone_file()?;
        let known = Status {
            marks,
            renewed_at: None,
            ended: None,
            members: Vec::new(),
            notice: ShardNotice::default(),
            is_notice_sent: false,
        };

        let shard = Arc::new(Self {
            writer: Mutex::new(Writer::new(&database.target)),
            poll_session: Mutex::new(Session::new(&database.target)),
            status: Mutex::new(known),
            is_given_up: AtomicBool::new(false),
            statement_counts: StatementCounts::default(),
            database,
            number,
            pace,
        });

        spawn_periodic(
            "heartbeat",
            Arc::downgrade(&shard),
            pace.heartbeat / 4,
            Self::send_heartbeat,
        )?;

        let poll_and_sync = move |shard: &Self| {
            if shard.is_writer() {
                let _ = shard.poll_shards();
            }
            let _ = marks_file.sync_data();
        };
        spawn_periodic(
            "shards",
            Arc::downgrade(&shard),
            pace.heartbeat,
            poll_and_sync,
        )?;
        Ok(shard)
    }

    /// Polls the shard once, and takes it over if nobody writes it. Call it about twice a second.
    ///
    /// A writer that stopped in order, or that was an earlier process of this home, is not waited
    /// for.
    ///
    /// # Errors
    /// A [`ShardEnd`] if this node must never write the shard, for example because the database
    /// went back in time. A poll that fails is not an error, but [`WatchOutcome::Unknown`].
    pub fn try_take_over(&self) -> Result<WatchOutcome, ShardEnd> {
        let previous_position = self
            .status()
            .member(self.number)
            .map(|(row, _)| row.position);
        let (row, unchanged_since) = match self.poll_and_record() {
            Ok(Some(own)) => own,
            Ok(None) => {
                let has_existed = self.status().marks.position(self.number) > 0;
                if has_existed {
                    return Err(self.end(ShardEnd::WentBack));
                }
                return Ok(WatchOutcome::Unknown(DatabaseError::NoShard));
            }
            Err(error) => return Ok(WatchOutcome::Unknown(error)),
        };

        match row.state {
            ShardState::WentBack | ShardState::Restoring => {
                return Err(self.end(ShardEnd::WentBack));
            }
            ShardState::Filling => return Ok(WatchOutcome::Filling),
            ShardState::Ready => {}
        }

        if !self.has_foreign_writer(&row) || unchanged_since.elapsed() >= self.pace.takeover {
            // The takeover misses if a commit got in between, which may be the last one of this
            // home's killed process. The next poll shows that.
            let vault = self.take_over(&row, row.position + 1, ShardState::Ready)?;
            Ok(vault.map_or(WatchOutcome::Idle, WatchOutcome::TakenOver))
        } else if previous_position.is_some_and(|previous| previous != row.position) {
            Ok(WatchOutcome::Written)
        } else {
            Ok(WatchOutcome::Idle)
        }
    }

    /// Whether the shard has a writer that is not an earlier process of this home.
    fn has_foreign_writer(&self, row: &ShardRow) -> bool {
        let Some(writer) = &row.writer else {
            return false;
        };

        // A copy of a running home has the same id, and falls behind within seconds.
        let marks = &self.status().marks;
        let is_own = marks.is_writer(writer) && row.position <= marks.position(self.number) + 1;
        !is_own
    }

    /// Polls the rows of all shards. A shard that is behind the highest position that this home has
    /// seen is set to [`ShardState::WentBack`], so that nobody serves it.
    ///
    /// # Errors
    /// If the database fails, or a shard's row is damaged.
    pub fn poll_shards(&self) -> Result<(), DatabaseError> {
        self.poll_and_record().map(drop)
    }

    /// Polls all shards like [`Self::poll_shards`], and records their rows and positions. Returns
    /// our own shard's row from this very poll, and since when its position has not changed. The
    /// recorded rows would not do, since another thread's failed poll may clear them.
    fn poll_and_record(&self) -> Result<Option<(ShardRow, Instant)>, DatabaseError> {
        let mut session = lock(&self.poll_session);
        // The marks are taken first, since a commit may raise one while the rows are on their way.
        let marks: Vec<i64> = {
            let known = self.status();
            (0..=u8::MAX)
                .map(|shard| known.marks.position(shard))
                .collect()
        };
        let rows = self.load_and_stop_rewound(&mut session, &marks);

        let mut known = self.status();
        let now = Instant::now();
        // The members are cleared before `rows?`, so that a failed poll restarts every takeover
        // timer. While the database was away, the writers could not commit either.
        let previous = std::mem::take(&mut known.members);
        for row in rows? {
            known
                .marks
                .raise(row.shard, row.position - UNCONFIRMED_COMMITS_MAX);

            let unchanged_since = previous
                .iter()
                .find(|(old, _)| old.shard == row.shard && old.position == row.position)
                .map_or(now, |(_, since)| *since);
            known.members.push((row, unchanged_since));
        }
        Ok(known.member(self.number))
    }

    /// Loads all shards. Each one whose position is below its entry in `marks`, the highest that
    /// this home has seen, is first set to [`ShardState::WentBack`].
    fn load_and_stop_rewound(
        &self,
        session: &mut Session,
        marks: &[i64],
    ) -> Result<Vec<ShardRow>, DatabaseError> {
        let rows = self.database.load_shards_with(session)?;

        let mut has_stopped_any = false;
        for row in &rows {
            let mark = marks[usize::from(row.shard)];
            if row.position < mark && row.state != ShardState::WentBack {
                // A former leader that is cut off can't confirm this, so its stale rows raise no
                // alarm.
                session.query(schema::MARK_WENT_BACK, &[&i32::from(row.shard), &mark])?;
                has_stopped_any = true;
            }
        }

        if has_stopped_any {
            self.database.load_shards_with(session)
        } else {
            Ok(rows)
        }
    }

    /// All shards at the last poll, which a writer makes every second. It is empty while the
    /// database is unreachable. It does not wait.
    #[must_use]
    pub fn members(&self) -> Vec<Member> {
        let member = |(row, since): &(ShardRow, Instant)| {
            let is_up = row.state == ShardState::Ready
                && row.writer.is_some()
                && since.elapsed() < self.pace.lease;
            Member {
                row: row.clone(),
                is_up,
            }
        };
        self.status().members.iter().map(member).collect()
    }

    /// Changes what this node announces to the others with its next commit. It does not wait.
    pub fn update_notice(&self, change: impl FnOnce(&mut ShardNotice)) {
        let mut known = self.status();
        let before = known.notice.clone();
        change(&mut known.notice);
        known.is_notice_sent &= before == known.notice;
    }

    /// Whether this node may answer a read or send anything now. It does not wait.
    #[must_use]
    pub fn holds_lease(&self) -> bool {
        self.unconfirmed_for()
            .is_some_and(|age| age < self.pace.lease)
    }

    /// The time since the last confirmed commit began. `None` unless this node is the writer. It
    /// does not wait.
    #[must_use]
    pub fn unconfirmed_for(&self) -> Option<Duration> {
        let known = self.status();
        if known.ended.is_some() {
            return None;
        }
        Some(known.renewed_at?.elapsed())
    }

    /// Whether this node has taken the shard over, and has not learned that it lost it. It does not
    /// wait.
    #[must_use]
    pub fn is_writer(&self) -> bool {
        self.unconfirmed_for().is_some()
    }

    /// Why this node is done with the shard, if it is. It does not wait.
    #[must_use]
    pub fn end_reason(&self) -> Option<ShardEnd> {
        self.status().ended.clone()
    }

    /// Makes calls fail instead of waiting for the database, so that the node can stop. It does not
    /// wait.
    pub fn give_up(&self) {
        self.is_given_up.store(true, Ordering::SeqCst);
    }

    /// The shard's number.
    #[must_use]
    pub fn number(&self) -> u8 {
        self.number
    }

    /// Its database.
    #[must_use]
    pub fn database(&self) -> &Arc<Database> {
        &self.database
    }

    /// The counts for metrics.
    #[must_use]
    pub fn statement_counts(&self) -> &StatementCounts {
        &self.statement_counts
    }

    /// Ends this node's use of the shard, and returns the reason. The first reason stays.
    fn end(&self, ended: ShardEnd) -> ShardEnd {
        self.status().ended.get_or_insert(ended).clone()
    }

    pub(super) fn require_not_ended(&self) -> Result<(), ShardEnd> {
        match self.end_reason() {
            Some(ended) => Err(ended),
            None => Ok(()),
        }
    }

    fn status(&self) -> MutexGuard<'_, Status> {
        lock(&self.status)
    }
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Repeats work on a thread of its own, until the shard has ended or is dropped.
fn spawn_periodic(
    name: &str,
    shard: Weak<Shard>,
    interval: Duration,
    work: impl Fn(&Shard) + Send + 'static,
) -> io::Result<()> {
    let repeat = move || {
        loop {
            thread::sleep(interval);
            match shard.upgrade() {
                Some(shard) if shard.end_reason().is_none() => work(&shard),
                _ => return,
            }
        }
    };
    thread::Builder::new()
        .name(name.to_owned())
        .spawn(repeat)
        .map(drop)
}
