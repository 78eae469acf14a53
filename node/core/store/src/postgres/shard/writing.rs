//! The statements of a shard's writer.
//!
//! Each is sent again until the database answers, however long a fail-over takes. Reading the
//! position would not settle a commit in doubt, since the leader may have it and its replica not.

use std::{
    ops::RangeInclusive,
    sync::{
        Arc,
        atomic::Ordering,
        mpsc::{self, Receiver},
    },
    thread,
    time::Duration,
};

use allod_crypto::Zeroizing;
use allod_platform::rng;
use allod_protocol::step::store::{Batch, Row};
use allod_runtime::lease::ShardEnd;
use rand_core::Rng;

use super::{Shard, lock};
use crate::postgres::{
    database::{DatabaseError, ShardRow, ShardState, unreached_position},
    dual_instant::DualInstant,
    fetched::{Fetch, Ranges},
    schema,
    session::{Parameters, Session},
    target::DatabaseTarget,
};

/// The pause before a statement is sent for the third time, and each time after that.
const RETRY_PAUSE: Duration = Duration::from_millis(250);
/// PostgreSQL's codes for corrupted data and for a corrupted index.
const CORRUPTION_SQLSTATES: [&str; 2] = ["XX001", "XX002"];

/// The connection on which a shard's writer reads and commits.
pub(super) struct Writer {
    session: Session,
    /// The id that this process writes under.
    id: String,
    /// The position of its last confirmed commit.
    position: i64,
}

impl Writer {
    pub(super) fn new(target: &DatabaseTarget) -> Self {
        let mut random = [0; 16];
        rng().fill_bytes(&mut random);
        let hex = format!("{:032x}", u128::from_be_bytes(random));
        // The column has the type `uuid`.
        let id = [
            &hex[..8],
            &hex[8..12],
            &hex[12..16],
            &hex[16..20],
            &hex[20..],
        ]
        .join("-");

        Self {
            session: Session::new(target),
            id,
            position: 0,
        }
    }
}

/// What one commit changes besides the position.
#[derive(Default)]
pub struct Change<'a> {
    batch: Option<&'a Batch>,
    vault: Option<&'a [u8]>,
    state: Option<ShardState>,
}

impl<'a> Change<'a> {
    pub fn from_batch(batch: &'a Batch) -> Self {
        Self {
            batch: Some(batch),
            ..Self::default()
        }
    }
}

/// Rows of a range in key order, and the nearest keys outside it.
pub struct RangeRows {
    pub rows: Vec<Row>,
    pub before: Option<Vec<u8>>,
    pub after: Option<Vec<u8>>,
}

impl RangeRows {
    /// Reads the answer to [`schema::READ`].
    fn from_answer(answer: &tokio_postgres::Row) -> Result<Self, tokio_postgres::Error> {
        let keys: Option<Vec<Vec<u8>>> = answer.try_get(0)?;
        let values: Option<Vec<Vec<u8>>> = answer.try_get(1)?;
        let keys = keys.unwrap_or_default().into_iter();
        let mut rows: Vec<Row> = keys.zip(values.unwrap_or_default()).collect();

        // SQL promises no order within an aggregate.
        rows.sort_by(|(a, _), (b, _)| a.cmp(b));
        Ok(Self {
            rows,
            before: answer.try_get(2)?,
            after: answer.try_get(3)?,
        })
    }
}

impl Shard {
    /// Takes over a shard that nobody serves, to fill or to restore it. Returns its vault, or
    /// `None` if it is [`ShardState::Ready`] or somebody else was quicker. Nobody serves it until
    /// [`Shard::mark_ready`].
    ///
    /// A restore moves the position beyond all earlier ones, so every home accepts the shard
    /// afterwards.
    ///
    /// # Errors
    /// A [`ShardEnd`] if the vault is damaged, or the shard has ended for this node.
    pub fn seize(&self, row: &ShardRow) -> Result<Option<Zeroizing<Vec<u8>>>, ShardEnd> {
        let next = row.position.max(self.status().marks.position(self.number)) + 1;
        match row.state {
            ShardState::Ready => Ok(None),
            ShardState::Filling => self.take_over(row, row.position + 1, ShardState::Filling),
            ShardState::WentBack | ShardState::Restoring => {
                self.take_over(row, next.max(unreached_position()), ShardState::Restoring)
            }
        }
    }

    /// Ends the filling or the restore, durably.
    ///
    /// # Errors
    /// A [`ShardEnd`] if this node can no longer write the shard, for example because another has
    /// taken over.
    pub fn mark_ready(&self) -> Result<(), ShardEnd> {
        self.commit(&Change {
            state: Some(ShardState::Ready),
            ..Change::default()
        })
    }

    /// Replaces the vault, durably.
    ///
    /// # Errors
    /// A [`ShardEnd`] if this node can no longer write the shard, for example because another has
    /// taken over.
    pub fn replace_vault(&self, vault: &[u8]) -> Result<(), ShardEnd> {
        self.commit(&Change {
            vault: Some(vault),
            ..Change::default()
        })
    }

    /// Returns when this node holds the lease. It waits through a fail-over of the database.
    ///
    /// # Errors
    /// A [`ShardEnd`] if this node can no longer write the shard, for example because another has
    /// taken over.
    pub fn confirm_lease(&self) -> Result<(), ShardEnd> {
        while !self.holds_lease() {
            self.commit(&Change::default())?;
        }
        Ok(())
    }

    /// Ends the lease and lets a standby take over at once. The node must have stopped serving. It
    /// tries once, since a standby takes over anyway.
    pub fn release(&self) {
        self.give_up();
        let was_writer = self.is_writer();
        self.end(ShardEnd::Stopped);
        if was_writer {
            let Writer { session, id, .. } = &mut *lock(&self.writer);
            let _ = session.query(schema::RELEASE, &[&i32::from(self.number), id]);
        }
    }

    /// Becomes the shard's writer at position `next` with this `state`, and returns the bytes of
    /// its vault. `None` if the shard has changed since `row` was read.
    pub(super) fn take_over(
        &self,
        row: &ShardRow,
        next: i64,
        state: ShardState,
    ) -> Result<Option<Zeroizing<Vec<u8>>>, ShardEnd> {
        let Writer {
            session,
            id,
            position,
        } = &mut *lock(&self.writer);
        let shard = i32::from(self.number);
        let parameters: Parameters<'_> = &[
            &shard,
            id,
            &row.position,
            &next,
            &row.state.as_str(),
            &state.as_str(),
        ];

        let began = DualInstant::now();
        let rows = self.send_with_retries(session, schema::TAKE_OVER, parameters)?;
        let Some(taken) = rows.first() else {
            return Ok(None);
        };

        let vault = self
            .database
            .open_column("vault", self.number, taken)
            .map_err(|_| self.end(ShardEnd::Damaged("vault")))?;
        *position = next;

        let mut known = self.status();
        known.marks.set_writer(id);
        known.marks.raise(self.number, next);
        known.renewed_at = Some(began);
        Ok(Some(vault))
    }

    /// Renews a writer's lease with an empty commit, if nothing was committed for almost a
    /// heartbeat, or if its announcement to the other nodes has changed.
    pub(super) fn send_heartbeat(&self) {
        let is_due = |age| age >= self.pace.heartbeat * 3 / 4 || !self.status().is_notice_sent;
        if self.unconfirmed_for().is_some_and(is_due) {
            let _ = self.commit(&Change::default());
        }
    }

    /// Commits a change at the next position, and renews the lease.
    pub(in crate::postgres) fn commit(&self, change: &Change<'_>) -> Result<(), ShardEnd> {
        let mut keys = Vec::new();
        let mut values = Vec::new();
        let mut deleted = Vec::new();
        for (key, value) in change.batch.into_iter().flat_map(Batch::writes) {
            match value {
                Some(value) => {
                    keys.push(key);
                    values.push(value);
                }
                None => deleted.push(key),
            }
        }

        let vault = change.vault.map(|vault| self.seal_column("vault", vault));
        let state = change.state.map(ShardState::as_str);
        let writer = &mut *lock(&self.writer);
        let notice = self.take_unsent_notice();
        let shard = i32::from(self.number);
        let next = writer.position + 1;
        let parameters: Parameters<'_> = &[
            &shard, &writer.id, &next, &keys, &values, &deleted, &vault, &notice, &state,
        ];

        // The lease counts from the first attempt. A standby may have seen this position stand
        // still since then.
        let began = DualInstant::now();
        self.send_fenced(
            &mut writer.session,
            (&writer.id, writer.position),
            schema::COMMIT,
            parameters,
        )?;

        writer.position = next;
        self.statement_counts
            .commits
            .fetch_add(1, Ordering::Relaxed);
        let mut known = self.status();
        known.marks.raise(self.number, next);
        known.renewed_at = Some(began);
        Ok(())
    }

    /// Returns this writer's announcement to the other nodes, sealed, if it has changed since the
    /// last commit. From then on it counts as sent.
    fn take_unsent_notice(&self) -> Option<Vec<u8>> {
        let mut known = self.status();
        if known.is_notice_sent {
            return None;
        }

        known.is_notice_sent = true;
        let json = serde_json::to_vec(&known.notice).expect("it is plain data");
        Some(self.seal_column("notice", &json))
    }

    fn seal_column(&self, column: &str, plain: &[u8]) -> Vec<u8> {
        self.database
            .secret
            .seal(column, &self.number.to_string(), plain)
    }

    /// Up to `limit` rows from `start` to before `end`.
    pub(in crate::postgres) fn read(
        &self,
        start: &[u8],
        end: &[u8],
        limit: usize,
    ) -> Result<RangeRows, ShardEnd> {
        let answer = self.query_range(schema::READ, start, end, limit)?;
        RangeRows::from_answer(&answer).map_err(|_| self.end(ShardEnd::Damaged("table")))
    }

    /// How many rows lie from `start` to before `end`. It stops at `limit`.
    pub(in crate::postgres) fn count(
        &self,
        start: &[u8],
        end: &[u8],
        limit: usize,
    ) -> Result<usize, ShardEnd> {
        let answer = self.query_range(schema::COUNT_RANGE, start, end, limit)?;
        let count = answer
            .try_get::<_, i64>(0)
            .ok()
            .and_then(|count| usize::try_from(count).ok());
        count.ok_or_else(|| self.end(ShardEnd::Damaged("table")))
    }

    /// Sends [`schema::READ`] or [`schema::COUNT_RANGE`], which take the same parameters.
    fn query_range(
        &self,
        sql: &'static str,
        start: &[u8],
        end: &[u8],
        limit: usize,
    ) -> Result<tokio_postgres::Row, ShardEnd> {
        let Writer {
            session,
            id,
            position,
        } = &mut *lock(&self.writer);
        let shard = i32::from(self.number);
        let limit = i64::try_from(limit).unwrap_or(i64::MAX);
        let parameters: Parameters<'_> = &[&shard, id, position, &start, &end, &limit];

        let answer = self.send_fenced(session, (id, *position), sql, parameters)?;
        self.statement_counts.reads.fetch_add(1, Ordering::Relaxed);
        Ok(answer)
    }

    /// The first few rows of each range.
    pub(in crate::postgres) fn read_ranges(&self, ranges: &Ranges) -> Result<Fetch, ShardEnd> {
        let Writer {
            session,
            id,
            position,
        } = &mut *lock(&self.writer);
        let row = self.with_range_parameters(ranges, id, *position..=*position, |parameters| {
            self.send_fenced(session, (id, *position), schema::READ_RANGES, parameters)
        })?;
        Fetch::new(ranges, &row).map_err(|_| self.end(ShardEnd::Damaged("table")))
    }

    /// Like [`Self::read_ranges`], but on another thread and connection. It tries once, and the
    /// receiver gets nothing if that fails.
    ///
    /// The rows are those of the last commit, so the caller must receive or drop them before it
    /// changes any. Heartbeats may move the position meanwhile.
    pub(in crate::postgres) fn read_ranges_ahead(
        self: &Arc<Self>,
        ranges: Ranges,
    ) -> Receiver<Fetch> {
        let shard = Arc::clone(self);
        let (sender, receiver) = mpsc::channel();
        let (id, position) = {
            let writer = lock(&self.writer);
            (writer.id.clone(), writer.position)
        };

        let read = move || {
            // Threads must not pile up behind a connection that hangs.
            let mut session = shard.poll_session.try_lock().ok()?;
            let send = |parameters: Parameters<'_>| session.query(schema::READ_RANGES, parameters);
            let row = shard
                .with_range_parameters(&ranges, &id, position..=i64::MAX, send)
                .ok()?
                .pop()?;
            drop(session);
            sender.send(Fetch::new(&ranges, &row).ok()?).ok()
        };

        let _ = thread::Builder::new()
            .name("read-ahead".to_owned())
            .spawn(read);
        receiver
    }

    /// Calls `send` with the parameters of [`schema::READ_RANGES`].
    fn with_range_parameters<T>(
        &self,
        ranges: &Ranges,
        id: &str,
        positions: RangeInclusive<i64>,
        send: impl FnOnce(Parameters<'_>) -> T,
    ) -> T {
        let shard = i32::from(self.number);
        let (first, last) = positions.into_inner();
        // The row beyond the last one tells whether there are more.
        let limits: Vec<i64> = ranges
            .limits
            .iter()
            .map(|limit| i64::try_from(limit + 1).unwrap_or(i64::MAX))
            .collect();
        let value_max_bytes = i32::from(Fetch::VALUE_MAX_BYTES);
        self.statement_counts.reads.fetch_add(1, Ordering::Relaxed);

        send(&[
            &shard,
            &id,
            &first,
            &ranges.starts,
            &ranges.ends,
            &limits,
            &value_max_bytes,
            &last,
        ])
    }

    /// Sends a statement that returns a row only to the shard's current writer at the expected
    /// position, and returns that row. Without a row, it ends our use of the shard if we were
    /// replaced or the database went back, and otherwise reconnects and tries again.
    fn send_fenced(
        &self,
        session: &mut Session,
        (id, position): (&str, i64),
        sql: &'static str,
        parameters: Parameters<'_>,
    ) -> Result<tokio_postgres::Row, ShardEnd> {
        loop {
            if let Some(row) = self.send_with_retries(session, sql, parameters)?.pop() {
                return Ok(row);
            }

            if let Some(ended) = self.explain_fence(id, position) {
                return Err(self.end(ended));
            }
            session.close();
            self.pause_unless_given_up()?;
        }
    }

    /// Finds out why a statement of the writer `id` at `position` returned no row, and returns the
    /// reason to stop writing. `None` means that the statement should be sent again.
    fn explain_fence(&self, id: &str, position: i64) -> Option<ShardEnd> {
        let row = match self.poll_and_record() {
            Ok(Some((row, _))) => row,
            Ok(None) => return Some(ShardEnd::WentBack),
            Err(DatabaseError::Damaged(column)) => return Some(ShardEnd::Damaged(column)),
            Err(_) => return None,
        };

        // If nothing has changed, the answer came from a former leader.
        if row.writer.as_deref() == Some(id) && row.position == position {
            return None;
        }
        match row.state {
            ShardState::WentBack | ShardState::Restoring => Some(ShardEnd::WentBack),
            ShardState::Ready | ShardState::Filling => Some(ShardEnd::Fenced),
        }
    }

    /// Sends a statement again and again, until the database answers or the node gives up.
    fn send_with_retries(
        &self,
        session: &mut Session,
        sql: &'static str,
        parameters: Parameters<'_>,
    ) -> Result<Vec<tokio_postgres::Row>, ShardEnd> {
        let mut is_retry = false;
        loop {
            self.require_not_ended()?;
            match session.query(sql, parameters) {
                Ok(rows) => {
                    if is_retry {
                        tracing::info!("the store's database answers again");
                    }
                    return Ok(rows);
                }
                Err(fault) if CORRUPTION_SQLSTATES.contains(&fault.sqlstate()) => {
                    return Err(self.end(ShardEnd::Damaged("table")));
                }
                Err(_) if is_retry => self.pause_unless_given_up()?,
                Err(fault) => {
                    tracing::warn!(
                        fault = fault.kind(),
                        code = fault.sqlstate(),
                        "the store's database is waited for"
                    );
                }
            }

            is_retry = true;
            self.statement_counts
                .retries
                .fetch_add(1, Ordering::Relaxed);
        }
    }

    /// Sleeps before a retry. If [`Self::give_up`] was called, it ends our use of the shard
    /// instead.
    fn pause_unless_given_up(&self) -> Result<(), ShardEnd> {
        if self.is_given_up.load(Ordering::SeqCst) {
            return Err(self.end(ShardEnd::Stopped));
        }
        thread::sleep(RETRY_PAUSE);
        Ok(())
    }
}
