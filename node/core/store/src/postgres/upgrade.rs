//! Brings the store of an earlier version into the current one, all shards in one transaction.
//!
//! A node checks the version only when it starts, so none of the earlier version may still run.

use std::{
    cell::RefCell,
    collections::{BTreeMap, btree_map::Entry},
    ops::Bound,
    sync::Arc,
    thread,
    time::Instant,
};

use allod_crypto::Vault;
use allod_platform::rng;
use allod_protocol::{
    model::time::Now,
    step::store::{Batch, Row, StoreFault, StoreResult, View},
};
use allod_upgrade::{Context, Upgrade};

use super::{
    Database, DatabaseError, DatabaseTarget, LeaseTiming, Secret, ShardRow, ShardState, schema,
    session::Parameters,
};

/// The most rows that one statement reads or writes.
const PAGE_ROWS: usize = 2_000;

impl Database {
    /// Like [`Database::open`], and first upgrades a store of an earlier version.
    ///
    /// # Errors
    /// [`DatabaseError::Older`] if a node serves such a store. After any failure, the store is whole
    /// in one of the two versions.
    pub fn open_upgraded(
        target: DatabaseTarget,
        secret: Secret,
        now: Now,
    ) -> Result<Arc<Self>, DatabaseError> {
        let database = Self::new(target, secret);
        let (version, upgrade) = database.find_upgrade()?;
        if upgrade.is_needed()
            && let Err(error) = database.upgrade(version, upgrade, now)
        {
            // This ends the transaction. Another node may have done the same work meanwhile.
            database.session().close();
            if database.find_upgrade()?.1.is_needed() {
                return Err(error);
            }
        }
        Ok(Arc::new(database))
    }

    fn upgrade(&self, version: i32, upgrade: Upgrade, now: Now) -> Result<(), DatabaseError> {
        let shards = self.wait_until_idle()?;
        self.session()
            .execute("BEGIN; SET LOCAL lock_timeout = 0")?;
        self.change_one(schema::UPGRADE_VERSION, &[&version, &schema::VERSION])?;

        let rng = &mut rng();
        for shard in &shards {
            let number = i32::from(shard.shard);
            let row = self.change_one(schema::UPGRADE_SHARD, &[&number, &shard.position])?;
            let vault = Vault::read(&self.open_column("vault", shard.shard, &row)?)
                .ok()
                .and_then(|vault| vault.unlock_unprotected().ok())
                .ok_or(DatabaseError::Damaged("vault"))?;
            let mut context = Context {
                vault: &vault,
                rng,
                now,
                name_database: DatabaseTarget::name_of,
            };

            // A shard that is being filled gets all its rows again.
            if shard.state != ShardState::Filling {
                let rows = ShardRows::new(self, number);
                let writes = upgrade.rows(&rows, &mut context);
                self.write(number, &writes.map_err(DatabaseError::Upgrade)?)?;
            }
        }
        Ok(self.session().execute("COMMIT")?)
    }

    /// Returns the shards once none has a writer that is alive. One that was killed is waited out,
    /// and then a standby gets the time to show itself.
    fn wait_until_idle(&self) -> Result<Vec<ShardRow>, DatabaseError> {
        let timing = LeaseTiming::default();
        let began = Instant::now();
        let shards = self.load_shards()?;
        let mut wait = timing.heartbeat * 2;
        if shards.iter().any(|row| row.writer.is_some()) {
            wait += timing.takeover;
        }
        while began.elapsed() < wait {
            thread::sleep(timing.heartbeat / 2);
            if self.load_shards()? != shards {
                return Err(DatabaseError::Older);
            }
        }
        Ok(shards)
    }

    /// Runs a statement that changes one row, unless somebody else has changed that first.
    fn change_one(
        &self,
        sql: &'static str,
        parameters: Parameters<'_>,
    ) -> Result<tokio_postgres::Row, DatabaseError> {
        let changed = self.session().query(sql, parameters)?;
        changed.into_iter().next().ok_or(DatabaseError::Older)
    }

    fn write(&self, shard: i32, batch: &Batch) -> Result<(), DatabaseError> {
        let (keys, values): (Vec<&[u8]>, Vec<Option<&[u8]>>) = batch.writes().unzip();
        for (keys, values) in keys.chunks(PAGE_ROWS).zip(values.chunks(PAGE_ROWS)) {
            self.session()
                .query(schema::UPGRADE_WRITE, &[&shard, &keys, &values])?;
        }
        Ok(())
    }
}

type Table = BTreeMap<Vec<u8>, Vec<u8>>;

/// A shard's rows. A table is fetched whole at its first use, since an upgrade reads most of it.
struct ShardRows<'a> {
    database: &'a Database,
    shard: i32,
    tables: RefCell<BTreeMap<u8, Table>>,
}

impl<'a> ShardRows<'a> {
    fn new(database: &'a Database, shard: i32) -> Self {
        Self {
            database,
            shard,
            tables: RefCell::default(),
        }
    }

    fn with_table<T>(&self, key: &[u8], read: impl FnOnce(&Table) -> T) -> StoreResult<T> {
        let mut tables = self.tables.borrow_mut();
        Ok(read(match tables.entry(key[0]) {
            Entry::Occupied(fetched) => fetched.into_mut(),
            Entry::Vacant(missing) => {
                missing.insert(self.fetch(key[0]).map_err(|error| StoreFault::Io {
                    detail: format!("{error:?}"),
                })?)
            }
        }))
    }

    fn fetch(&self, byte: u8) -> Result<Table, DatabaseError> {
        let mut table = Table::new();
        let mut after = vec![byte];
        let beyond = vec![byte + 1];
        loop {
            let parameters: Parameters<'_> = &[&self.shard, &after, &beyond, &(PAGE_ROWS as i64)];
            let page = self
                .database
                .session()
                .query(schema::UPGRADE_READ, parameters)?;
            for row in &page {
                after = row.try_get(0)?;
                table.insert(after.clone(), row.try_get(1)?);
            }
            if page.len() < PAGE_ROWS {
                return Ok(table);
            }
        }
    }
}

impl View for ShardRows<'_> {
    fn get(&self, key: &[u8]) -> StoreResult<Option<Vec<u8>>> {
        self.with_table(key, |table| table.get(key).cloned())
    }

    fn scan(&self, prefix: &[u8], after: Option<&[u8]>, limit: usize) -> StoreResult<Vec<Row>> {
        let start = after.map_or(Bound::Included(prefix), Bound::Excluded);
        self.with_table(prefix, |table| {
            let rows = table.range::<[u8], _>((start, Bound::Unbounded));
            rows.take_while(|(key, _)| key.starts_with(prefix))
                .take(limit)
                .map(|(key, value)| (key.clone(), value.clone()))
                .collect()
        })
    }
}
