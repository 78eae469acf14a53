//! The database as a whole: its schema and its shards.

use std::{
    sync::{Arc, Mutex, MutexGuard, PoisonError},
    time::{SystemTime, UNIX_EPOCH},
};

use allod_crypto::Zeroizing;
use allod_upgrade::{Upgrade, UpgradeError};
use serde::{Deserialize, Serialize};
use tokio_postgres::Row;

use super::{
    fault::Fault,
    schema,
    secret::Secret,
    session::{Parameters, Session},
    target::DatabaseTarget,
};

/// Why a call failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DatabaseError {
    /// The database was not reached, or it refused. A change may have been made or not.
    Fault(Fault),
    /// It has no store.
    NoStore,
    /// Its schema has another version than this program's.
    Version { found: i32, wanted: i32 },
    /// An earlier version has written or still serves it. It can be upgraded once no node runs.
    Older,
    /// An upgrade failed, and changed nothing.
    Upgrade(UpgradeError),
    /// Its store was made with another secret.
    WrongSecret,
    /// It has no such shard.
    NoShard,
    /// This column does not open under the right secret, so it was changed or damaged.
    Damaged(&'static str),
}

impl From<Fault> for DatabaseError {
    fn from(fault: Fault) -> Self {
        Self::Fault(fault)
    }
}

impl From<tokio_postgres::Error> for DatabaseError {
    fn from(error: tokio_postgres::Error) -> Self {
        Self::Fault(error.into())
    }
}

/// Whether a shard may be served. Another case needs another version of the schema, since nodes
/// refuse an unknown one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ShardState {
    /// Its first rows are being written.
    Filling,
    Ready,
    /// A node has seen it at a later position. Nobody serves it until it is restored.
    WentBack,
    /// The rules of a restore are being applied to it.
    Restoring,
}

impl ShardState {
    /// Its name in the column `state`.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Filling => "filling",
            Self::Ready => "ready",
            Self::WentBack => "went_back",
            Self::Restoring => "restoring",
        }
    }

    fn parse(name: &str) -> Option<Self> {
        [Self::Filling, Self::Ready, Self::WentBack, Self::Restoring]
            .into_iter()
            .find(|state| state.as_str() == name)
    }
}

/// What a shard's writer announces to the other nodes. It is sealed, since it decides where calls
/// are forwarded.
///
/// It is JSON, so that nodes of different versions read what they know of it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct ShardNotice {
    /// The URL at which the other nodes reach its gateway.
    pub gateway: Option<String>,
    /// The SHA-256 of that gateway's certificate.
    pub certificate: Option<[u8; 32]>,
    /// What the credential for calls to that gateway is bound to.
    pub nonce: [u8; 16],
    /// The multiaddrs at which customers reach it.
    pub addresses: Vec<String>,
    /// It is over 0 only for the writer of an earlier version, which copied rows between shards.
    pub company_version: i64,
}

/// One shard, as the database has it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ShardRow {
    pub shard: u8,
    pub state: ShardState,
    /// The id of the last takeover, unless that writer has stopped in order.
    pub writer: Option<String>,
    /// A number that grows with each commit, by which a database that went back in time is noticed.
    pub position: i64,
    /// Empty until its writer has announced something, or if that does not open.
    pub notice: ShardNotice,
}

/// How the leader makes a commit durable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Replicas {
    /// How many follow it now.
    pub following: i64,
    /// How many of them a commit waits for. `None` if the role may not see that.
    pub synchronous: Option<i64>,
    /// Whether `synchronous_standby_names` names any.
    pub has_synchronous_standbys: bool,
    /// Whether `fsync` is on.
    pub is_fsync_on: bool,
}

/// A database with a store, and the secret that opens it. Each call tries once.
///
/// # Errors
/// Each call fails with [`DatabaseError::Fault`] if the database is not reached or refuses, and a
/// change may then have been made or not. One that reads a sealed column fails with
/// [`DatabaseError::Damaged`] if that does not open.
pub struct Database {
    pub(super) target: DatabaseTarget,
    pub(super) secret: Secret,
    session: Mutex<Session>,
}

impl Database {
    /// Connects, and checks the schema's version and the secret. It changes nothing.
    ///
    /// # Errors
    /// If the database is unreachable, or has no store of this version and this secret.
    pub fn open(target: DatabaseTarget, secret: Secret) -> Result<Arc<Self>, DatabaseError> {
        let database = Self::new(target, secret);
        database.verify()?;
        Ok(Arc::new(database))
    }

    /// Like [`Database::open`], but creates the tables if there are none. An empty schema may have
    /// been created before.
    ///
    /// # Errors
    /// [`DatabaseError::Version`] or [`DatabaseError::WrongSecret`] if it has a store of another
    /// version or secret.
    pub fn create(target: DatabaseTarget, secret: Secret) -> Result<Arc<Self>, DatabaseError> {
        let database = Self::new(target, secret);
        database.create_tables_if_missing()?;
        database.verify()?;
        Ok(Arc::new(database))
    }

    pub(super) fn new(target: DatabaseTarget, secret: Secret) -> Self {
        Self {
            session: Mutex::new(Session::new(&target)),
            target,
            secret,
        }
    }

    /// Creates the schema and its tables, unless they exist. It stores the schema's version, and an
    /// empty value sealed under the secret, by which a wrong secret is recognised later.
    fn create_tables_if_missing(&self) -> Result<(), DatabaseError> {
        let parts = self.query_one(schema::EXISTING_PARTS, &[])?;
        let has_tables: bool = parts.try_get(1)?;
        if has_tables {
            return Ok(());
        }

        let has_schema: bool = parts.try_get(0)?;
        let create_schema = if has_schema {
            ""
        } else {
            "CREATE SCHEMA allod_store;"
        };
        let sealed_proof = self.secret.seal("proof", "", &[]);
        let proof: String = sealed_proof
            .iter()
            .map(|byte| format!("{byte:02x}"))
            .collect();
        let insert_format = format!(
            "INSERT INTO allod_store.format VALUES ({}, decode('{proof}', 'hex'))",
            schema::VERSION
        );

        let statements = format!("{create_schema}{}; {insert_format}", schema::TABLES);
        Ok(self.session().execute(&statements)?)
    }

    /// Its hosts and name, without a password. It does not wait.
    #[must_use]
    pub fn location(&self) -> String {
        self.target.location()
    }

    /// The company's secret. It does not wait.
    #[must_use]
    pub fn secret(&self) -> &Secret {
        &self.secret
    }

    /// All shards, by their number.
    pub fn load_shards(&self) -> Result<Vec<ShardRow>, DatabaseError> {
        self.load_shards_with(&mut self.session())
    }

    /// Adds a shard without rows, which is [`ShardState::Filling`]. Returns `false` if that number
    /// is taken.
    ///
    /// `settings` are the caller's own, and are kept for the homes that join it.
    pub fn add_shard(
        &self,
        shard: u8,
        vault: &[u8],
        settings: &[u8],
    ) -> Result<bool, DatabaseError> {
        let row = shard.to_string();
        let vault = self.secret.seal("vault", &row, vault);
        let settings = self.secret.seal("settings", &row, settings);

        let parameters: Parameters<'_> = &[&i32::from(shard), &vault, &settings];
        let inserted = self.session().query(schema::ADD_SHARD, parameters)?;
        Ok(!inserted.is_empty())
    }

    /// Replaces the settings of a shard that is still [`ShardState::Filling`].
    pub fn replace_settings(&self, shard: u8, settings: &[u8]) -> Result<(), DatabaseError> {
        let sealed = self.secret.seal("settings", &shard.to_string(), settings);
        self.session()
            .query(schema::REPLACE_SETTINGS, &[&i32::from(shard), &sealed])?;
        Ok(())
    }

    /// Sets a shard's state to [`ShardState::WentBack`], so that nobody serves it until it is
    /// restored. It does nothing if somebody has committed since `row` was read.
    pub fn mark_went_back(&self, row: &ShardRow) -> Result<(), DatabaseError> {
        let parameters: Parameters<'_> = &[&i32::from(row.shard), &(row.position + 1)];
        self.session().query(schema::MARK_WENT_BACK, parameters)?;
        Ok(())
    }

    /// Counts the rows of a shard.
    pub fn count_rows(&self, shard: u8) -> Result<u64, DatabaseError> {
        let count: i64 = self
            .query_one(schema::COUNT, &[&i32::from(shard)])?
            .try_get(0)?;
        Ok(count.unsigned_abs())
    }

    /// The settings that a shard was added with.
    ///
    /// # Errors
    /// [`DatabaseError::NoShard`] if there is no such shard.
    pub fn load_settings(&self, shard: u8) -> Result<Zeroizing<Vec<u8>>, DatabaseError> {
        let row = self.query_one(schema::SETTINGS, &[&i32::from(shard)])?;
        self.open_column("settings", shard, &row)
    }

    /// A shard's vault, as it is now.
    ///
    /// # Errors
    /// [`DatabaseError::NoShard`] if there is no such shard.
    pub fn load_vault(&self, shard: u8) -> Result<Zeroizing<Vec<u8>>, DatabaseError> {
        let row = self.query_one(schema::VAULT, &[&i32::from(shard)])?;
        self.open_column("vault", shard, &row)
    }

    /// Fails with [`DatabaseError::Older`] if an earlier version serves another shard than `own`. It
    /// would go on changing keys and codes for all. If one seems to, this watches it for a lease.
    pub fn require_no_earlier_neighbour(&self, own: u8) -> Result<(), DatabaseError> {
        let load_earlier = || -> Result<Vec<ShardRow>, DatabaseError> {
            let mut rows = self.load_shards()?;
            rows.retain(|row| {
                row.shard != own && row.writer.is_some() && row.notice.company_version > 0
            });
            Ok(rows)
        };

        let before = load_earlier()?;
        if before.is_empty() {
            return Ok(());
        }
        std::thread::sleep(super::LeaseTiming::default().lease);
        if load_earlier()?.iter().all(|row| before.contains(row)) {
            Ok(())
        } else {
            Err(DatabaseError::Older)
        }
    }

    /// Counts the changes that the shards of an earlier version have published to each other.
    pub fn count_published_changes(&self) -> Result<i64, DatabaseError> {
        Ok(self.query_one(schema::PUBLISHED_CHANGES, &[])?.try_get(0)?)
    }

    /// Empties the values of those changes, which hold secrets that the company may replace. Each is
    /// still among the rows of the shard that made it.
    pub fn empty_published_changes(&self) -> Result<(), DatabaseError> {
        self.query_one(schema::EMPTY_PUBLISHED, &[]).map(drop)
    }

    /// Seals the vaults and the settings under another secret, all at once.
    /// Afterwards this value opens nothing. Returns `false`, and changes nothing, if a shard has a
    /// writer or gets one meanwhile.
    pub fn replace_secret(&self, new: &Secret) -> Result<bool, DatabaseError> {
        let shards = self.load_shards()?;
        if shards.iter().any(|row| row.writer.is_some()) {
            return Ok(false);
        }

        let numbers: Vec<i32> = shards.iter().map(|row| i32::from(row.shard)).collect();
        let positions: Vec<i64> = shards.iter().map(|row| row.position).collect();
        let mut vaults = Vec::new();
        let mut settings = Vec::new();
        for row in &shards {
            let shard = row.shard.to_string();
            vaults.push(new.seal("vault", &shard, &self.load_vault(row.shard)?));
            settings.push(new.seal("settings", &shard, &self.load_settings(row.shard)?));
        }

        let proof = new.seal("proof", "", &[]);
        let parameters: Parameters<'_> = &[&numbers, &positions, &vaults, &settings, &proof];
        let replaced = self.session().query(schema::REPLACE_SECRET, parameters)?;
        Ok(!replaced.is_empty())
    }

    /// Queries how the database's leader makes commits durable: its replicas, and whether `fsync`
    /// is on.
    pub fn load_replicas(&self) -> Result<Replicas, DatabaseError> {
        let row = self.query_one(schema::REPLICAS, &[])?;
        // These are the replicas whose state the role may not see.
        let hidden: i64 = row.try_get(2)?;
        let synchronous = row.try_get(1)?;
        Ok(Replicas {
            following: row.try_get(0)?,
            synchronous: if hidden == 0 { Some(synchronous) } else { None },
            has_synchronous_standbys: row.try_get(3)?,
            is_fsync_on: row.try_get(4)?,
        })
    }

    /// The bytes that the rows of all shards take, with their index.
    pub fn size_bytes(&self) -> Result<u64, DatabaseError> {
        let size: i64 = self.query_one(schema::SIZE, &[])?.try_get(0)?;
        Ok(size.unsigned_abs())
    }

    /// Like [`Database::load_shards`], but on the caller's connection.
    pub(super) fn load_shards_with(
        &self,
        session: &mut Session,
    ) -> Result<Vec<ShardRow>, DatabaseError> {
        let rows = session.query(schema::SHARDS, &[])?;
        rows.iter().map(|row| self.parse_shard_row(row)).collect()
    }

    /// Decodes a row of `schema::SHARDS`. A notice that is missing or does not decrypt becomes the
    /// empty one.
    fn parse_shard_row(&self, row: &Row) -> Result<ShardRow, DatabaseError> {
        let shard =
            u8::try_from(row.try_get::<_, i32>(0)?).map_err(|_| DatabaseError::Damaged("shard"))?;
        let state = ShardState::parse(row.try_get(1)?).ok_or(DatabaseError::Damaged("state"))?;
        let sealed_notice: Option<&[u8]> = row.try_get(4)?;
        let notice = sealed_notice
            .and_then(|sealed| self.secret.open("notice", &shard.to_string(), sealed).ok())
            .and_then(|plain| serde_json::from_slice(&plain).ok())
            .unwrap_or_default();
        let writer = row.try_get(2)?;
        let position = row.try_get(3)?;

        // No shard gets this far. A home that saved such a position as seen would never serve
        // again.
        if !(0..i64::MAX / 2).contains(&position) {
            return Err(DatabaseError::Damaged("position"));
        }

        Ok(ShardRow {
            shard,
            state,
            writer,
            position,
            notice,
        })
    }

    /// Decrypts a row's first value, which comes from the column `column` of this shard.
    pub(super) fn open_column(
        &self,
        column: &'static str,
        shard: u8,
        row: &Row,
    ) -> Result<Zeroizing<Vec<u8>>, DatabaseError> {
        self.secret
            .open(column, &shard.to_string(), row.try_get(0)?)
            .map_err(|_| DatabaseError::Damaged(column))
    }

    /// Checks that the database has a store of this version that was created with our secret.
    fn verify(&self) -> Result<(), DatabaseError> {
        let (_, upgrade) = self.find_upgrade()?;
        if upgrade.is_needed() {
            return Err(DatabaseError::Older);
        }
        Ok(())
    }

    /// Checks the secret, and returns the store's version with the way from it to this program's.
    pub(super) fn find_upgrade(&self) -> Result<(i32, Upgrade), DatabaseError> {
        let has_tables: bool = self.query_one(schema::EXISTING_PARTS, &[])?.try_get(1)?;
        if !has_tables {
            return Err(DatabaseError::NoStore);
        }

        let versions = self.session().query(schema::VERSIONS, &[])?;
        let found = versions.first().ok_or(DatabaseError::NoStore)?.try_get(0)?;
        let wanted = schema::VERSION;
        let upgrade = Upgrade::find(found, |known| known.postgres)
            .map_err(|_| DatabaseError::Version { found, wanted })?;

        let proof = self.query_one(schema::PROOF, &[])?;
        self.secret
            .open("proof", "", proof.try_get(0)?)
            .map(|_| (found, upgrade))
            .map_err(|_| DatabaseError::WrongSecret)
    }

    /// Runs a statement that may be sent again, and returns its first row. An empty result means
    /// that the shard does not exist.
    fn query_one(
        &self,
        sql: &'static str,
        parameters: Parameters<'_>,
    ) -> Result<Row, DatabaseError> {
        let mut session = self.session();
        // The connection may have broken while it was idle.
        let rows = session
            .query(sql, parameters)
            .or_else(|fault| match fault.kind() {
                "lost" => session.query(sql, parameters),
                _ => Err(fault),
            });
        rows?.into_iter().next().ok_or(DatabaseError::NoShard)
    }

    pub(super) fn session(&self) -> MutexGuard<'_, Session> {
        self.session.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// A position that no shard has reached: the microseconds since 1970. No shard commits a million
/// times a second.
pub(super) fn unreached_position() -> i64 {
    SystemTime::now()
        .duration_since(UNIX_EPOCH)
        .map_or(0, |since| i64::try_from(since.as_micros()).unwrap_or(0))
}
