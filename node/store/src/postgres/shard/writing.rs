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
    time::{Duration, Instant, SystemTime},
};

use allod_core::lease::Ended;
use allod_crypto::Zeroizing;
use allod_platform::rng;
use allod_protocol::step::store::{Batch, Row};
use rand_core::Rng;

use super::{Shard, lock};
use crate::postgres::{
    database::{DatabaseError, ShardRow, State, beyond_all_positions},
    fetched::{Fetch, Ranges},
    schema,
    session::{Parameters, Session},
    target::Target,
};

/// The pause before a statement is sent for the third time, and each time after that.
const RETRY_PAUSE: Duration = Duration::from_millis(250);

pub(super) struct Writer {
    session: Session,
    /// The id that this process writes under.
    id: String,
    /// The position of its last confirmed commit.
    position: i64,
}

impl Writer {
    pub(super) fn new(target: &Target) -> Self {
        let mut random = [0; 16];
        rng().fill_bytes(&mut random);
        let hex = format!("{:032x}", u128::from_be_bytes(random));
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
    state: Option<State>,
}

impl<'a> Change<'a> {
    pub fn of(batch: &'a Batch) -> Self {
        Self {
            batch: Some(batch),
            ..Self::default()
        }
    }
}

/// Rows of a range in key order, and the nearest keys outside it.
pub struct Found {
    pub rows: Vec<Row>,
    pub before: Option<Vec<u8>>,
    pub after: Option<Vec<u8>>,
}

impl Shard {
    /// Takes over a shard that nobody serves, to fill or to restore it. Returns its vault, or
    /// `None` if it is [`State::Ready`] or somebody else was quicker. Nobody serves it until
    /// [`Shard::declare_ready`].
    ///
    /// A restore moves the position beyond all earlier ones, so every home accepts the shard
    /// afterwards.
    pub fn seize(&self, row: &ShardRow) -> Result<Option<Zeroizing<Vec<u8>>>, Ended> {
        let next = row.position.max(self.known().marks.position(self.number)) + 1;
        match row.state {
            State::Ready => Ok(None),
            State::Filling => self.take_over(row, row.position + 1, State::Filling),
            State::WentBack | State::Restoring => {
                self.take_over(row, next.max(beyond_all_positions()), State::Restoring)
            }
        }
    }

    /// Ends the filling or the restore, durably.
    pub fn declare_ready(&self) -> Result<(), Ended> {
        self.commit(&Change {
            state: Some(State::Ready),
            ..Change::default()
        })
    }

    /// Replaces the vault, durably.
    pub fn replace_vault(&self, vault: &[u8]) -> Result<(), Ended> {
        self.commit(&Change {
            vault: Some(vault),
            ..Change::default()
        })
    }

    /// Returns when this node holds the lease. It waits through a fail-over of the database.
    pub fn confirm_lease(&self) -> Result<(), Ended> {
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
        self.end(Ended::Stopped);
        if was_writer {
            let Writer { session, id, .. } = &mut *lock(&self.writer);
            let _ = session.query(schema::RELEASE, &[&i32::from(self.number), id]);
        }
    }

    pub(super) fn take_over(
        &self,
        row: &ShardRow,
        next: i64,
        state: State,
    ) -> Result<Option<Zeroizing<Vec<u8>>>, Ended> {
        let Writer {
            session,
            id,
            position,
        } = &mut *lock(&self.writer);
        let shard = i32::from(self.number);
        let states = (row.state.as_str(), state.as_str());
        let parameters: Parameters<'_> = &[&shard, id, &row.position, &next, &states.0, &states.1];
        let began = (Instant::now(), SystemTime::now());
        let rows = self.send(session, schema::TAKE_OVER, parameters)?;
        let Some(taken) = rows.first() else {
            return Ok(None);
        };

        let vault = self
            .database
            .opened("vault", self.number, taken)
            .map_err(|_| self.end(Ended::Damaged("vault")))?;
        *position = next;
        let mut known = self.known();
        known.marks.set_writer(id);
        known.marks.raise(self.number, next);
        known.renewed = Some(began);
        Ok(Some(vault))
    }

    /// Commits if nothing else did for almost a heartbeat, or if the others have news.
    pub(super) fn beat(&self) {
        let is_due = |age| age >= self.pace.heartbeat * 3 / 4 || !self.known().is_notice_sent;
        if self.unconfirmed_for().is_some_and(is_due) {
            let _ = self.commit(&Change::default());
        }
    }

    pub(in crate::postgres) fn commit(&self, change: &Change<'_>) -> Result<(), Ended> {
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

        let sealed = |column, plain: &[u8]| {
            self.database
                .secret
                .seal(column, &self.number.to_string(), plain)
        };
        let vault = change.vault.map(|vault| sealed("vault", vault));
        let state = change.state.map(State::as_str);
        let writer = &mut *lock(&self.writer);
        let notice = {
            let mut known = self.known();
            let is_new = !std::mem::replace(&mut known.is_notice_sent, true);
            is_new.then(|| {
                sealed(
                    "notice",
                    &serde_json::to_vec(&known.notice).expect("it is plain data"),
                )
            })
        };
        let shard = i32::from(self.number);
        let next = writer.position + 1;
        let parameters: Parameters<'_> = &[
            &shard, &writer.id, &next, &keys, &values, &deleted, &vault, &notice, &state,
        ];

        // The lease counts from the first attempt. A standby may have seen this position stand
        // still since then.
        let began = (Instant::now(), SystemTime::now());
        self.send_fenced(
            &mut writer.session,
            (&writer.id, writer.position),
            schema::COMMIT,
            parameters,
        )?;
        writer.position = next;
        self.calls.commits.fetch_add(1, Ordering::Relaxed);
        let mut known = self.known();
        known.marks.raise(self.number, next);
        known.renewed = Some(began);
        Ok(())
    }

    /// Up to `limit` rows from `start` to before `end`.
    pub(in crate::postgres) fn read(
        &self,
        start: &[u8],
        end: &[u8],
        limit: usize,
    ) -> Result<Found, Ended> {
        let Writer {
            session,
            id,
            position,
        } = &mut *lock(&self.writer);
        let shard = i32::from(self.number);
        let limit = i64::try_from(limit).unwrap_or(i64::MAX);
        let parameters: Parameters<'_> = &[&shard, id, position, &start, &end, &limit];
        let row = self.send_fenced(session, (id, *position), schema::READ, parameters)?;
        self.calls.reads.fetch_add(1, Ordering::Relaxed);

        let found = || -> Result<Found, tokio_postgres::Error> {
            let column = |at| {
                row.try_get::<_, Option<Vec<Vec<u8>>>>(at)
                    .map(Option::unwrap_or_default)
            };
            let mut rows = Vec::from_iter(column(0)?.into_iter().zip(column(1)?));

            // SQL promises no order within an aggregate.
            rows.sort_by(|one, other| one.0.cmp(&other.0));
            Ok(Found {
                rows,
                before: row.try_get(2)?,
                after: row.try_get(3)?,
            })
        };
        found().map_err(|_| self.end(Ended::Damaged("table")))
    }

    /// How many rows lie from `start` to before `end`. It stops at `limit`.
    pub(in crate::postgres) fn count(
        &self,
        start: &[u8],
        end: &[u8],
        limit: usize,
    ) -> Result<usize, Ended> {
        let Writer {
            session,
            id,
            position,
        } = &mut *lock(&self.writer);
        let shard = i32::from(self.number);
        let limit = i64::try_from(limit).unwrap_or(i64::MAX);
        let parameters: Parameters<'_> = &[&shard, id, position, &start, &end, &limit];
        let row = self.send_fenced(session, (id, *position), schema::COUNT_RANGE, parameters)?;
        self.calls.reads.fetch_add(1, Ordering::Relaxed);
        let count = row
            .try_get::<_, i64>(0)
            .ok()
            .and_then(|count| usize::try_from(count).ok());
        count.ok_or_else(|| self.end(Ended::Damaged("table")))
    }

    /// The first few rows of each range.
    pub(in crate::postgres) fn read_ranges(&self, ranges: &Ranges) -> Result<Fetch, Ended> {
        let Writer {
            session,
            id,
            position,
        } = &mut *lock(&self.writer);
        let row = self.with_ranges(ranges, id, *position..=*position, |parameters| {
            self.send_fenced(session, (id, *position), schema::READ_RANGES, parameters)
        })?;
        Fetch::new(ranges, &row).map_err(|_| self.end(Ended::Damaged("table")))
    }

    /// The same on another thread and connection. It tries once, and sends nothing if that fails.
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
            let mut session = shard.looking.try_lock().ok()?;
            let send = |parameters: Parameters<'_>| session.query(schema::READ_RANGES, parameters);
            let row = shard
                .with_ranges(&ranges, &id, position..=i64::MAX, send)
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

    /// Hands `send` the parameters of [`schema::READ_RANGES`].
    fn with_ranges<T>(
        &self,
        Ranges {
            starts,
            ends,
            limits,
        }: &Ranges,
        id: &str,
        positions: RangeInclusive<i64>,
        send: impl FnOnce(Parameters<'_>) -> T,
    ) -> T {
        let shard = i32::from(self.number);
        let (first, last) = positions.into_inner();
        // The row beyond the last one tells whether there are more.
        let limits = Vec::from_iter(
            limits
                .iter()
                .map(|limit| i64::try_from(limit + 1).unwrap_or(i64::MAX)),
        );
        let value_max_bytes = i32::from(Fetch::VALUE_MAX_BYTES);
        self.calls.reads.fetch_add(1, Ordering::Relaxed);

        send(&[
            &shard,
            &id,
            &first,
            starts,
            ends,
            &limits,
            &value_max_bytes,
            &last,
        ])
    }

    /// Sends a statement that returns one row to the writer, and none to anybody else.
    fn send_fenced(
        &self,
        session: &mut Session,
        (id, position): (&str, i64),
        sql: &'static str,
        parameters: Parameters<'_>,
    ) -> Result<tokio_postgres::Row, Ended> {
        loop {
            if let Some(row) = self.send(session, sql, parameters)?.pop() {
                return Ok(row);
            }

            let ended = match self.look_at_own() {
                Err(DatabaseError::Damaged(what)) => Some(Ended::Damaged(what)),
                Err(_) => None,
                Ok(None) => Some(Ended::WentBack),
                Ok(Some((row, _))) => match (row.state, &row.writer) {
                    // The answer came from a former leader.
                    (_, Some(writer)) if writer == id && row.position == position => None,
                    (State::WentBack | State::Restoring, _) => Some(Ended::WentBack),
                    (State::Ready | State::Filling, _) => Some(Ended::Fenced),
                },
            };

            match ended {
                Some(ended) => return Err(self.end(ended)),
                None => session.close(),
            }
            self.pause()?;
        }
    }

    fn send(
        &self,
        session: &mut Session,
        sql: &'static str,
        parameters: Parameters<'_>,
    ) -> Result<Vec<tokio_postgres::Row>, Ended> {
        let mut is_again = false;
        loop {
            self.ended().map_or(Ok(()), Err)?;
            match session.query(sql, parameters) {
                Ok(rows) => {
                    if is_again {
                        tracing::info!("the store's database answers again");
                    }
                    return Ok(rows);
                }
                Err(fault) if ["XX001", "XX002"].contains(&fault.sqlstate()) => {
                    return Err(self.end(Ended::Damaged("table")));
                }
                Err(_) if is_again => self.pause()?,
                Err(fault) => {
                    tracing::warn!(
                        fault = fault.word(),
                        code = fault.sqlstate(),
                        "the store's database is waited for"
                    );
                }
            }

            is_again = true;
            self.calls.retries.fetch_add(1, Ordering::Relaxed);
        }
    }

    fn pause(&self) -> Result<(), Ended> {
        if self.is_given_up.load(Ordering::SeqCst) {
            return Err(self.end(Ended::Stopped));
        }
        thread::sleep(RETRY_PAUSE);
        Ok(())
    }
}
