//! Moves a stopped home's rows and vault into PostgreSQL, as shard 0.
//!
//! ```text
//! step                            who can serve if the move is killed after it
//! add the shard, as filling       the home
//! empty it, copy, read it back    the home
//! name the database in settings   nobody
//! declare the shard ready         the shard
//! remove the home's own copy      the shard
//! ```
//!
//! So there are never two copies that can be served. A shard that is still filling is always copied
//! again, since the home may have run in between.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use allod_core::{
    backup::rows_of,
    failure::{Failure, NodeRefusal},
    kind::KindWord,
    limits::{BATCH_MAX_BYTES, RESTORE_WRITES_MAX},
};
use allod_crypto::ProtectionKind;
use allod_platform::{
    file::shown,
    home::{self, Home, WithPath},
    rng,
};
use allod_protocol::{
    sharing::agent::AgentId,
    step::store::{Batch, Row, Store, StoreFault, View},
};
use allod_store::{
    IfMissing,
    postgres::{Database, DatabaseError, MARKS_FILE, PostgresStore, Shard, ShardRow, State},
};

use super::{ShardSettings, confirm_own, read, seizing};
use crate::{
    config::{self, PostgresSettings, Settings},
    disk_reserve,
    init::{self, STORE},
    vault_file::{self, Key, VaultFile, protect},
};

/// A move that has been checked, and has changed nothing yet.
pub struct Move {
    home: Home,
    settings: Settings,
    to: PostgresSettings,
    /// The new settings file, unless the home has it already.
    switch: Option<String>,
    /// The database, if its shard is complete.
    filled: Option<Arc<Database>>,
}

impl Move {
    /// Checks the home and the database, and locks the home.
    pub fn prepare(dir: &Path, to: PostgresSettings) -> Result<Self, Failure> {
        if init::is_half_made(dir) {
            return Err(NodeRefusal::HomeHalfMade { home: shown(dir) }.into());
        }
        if Settings::load(dir)?.kind != KindWord::Vendor {
            return Err(NodeRefusal::MoveOfPerson {}.into());
        }

        let (target, secret) = read(&to.url_file, &to.secret_file)?;
        let database = match Database::open(target, secret) {
            Err(DatabaseError::NoStore) => None,
            opened => Some(opened?),
        };

        let home = Home::open(dir)?;
        let settings = Settings::load(dir)?;
        let row = match &database {
            Some(database) => seizing::row(database, 0)?,
            None => None,
        };

        // A home that names a database may have been served from it, so its own copy goes nowhere
        // else.
        if let Some(configured) = &settings.store.postgres
            && (*configured != to || row.is_none())
        {
            return Err(NodeRefusal::MovedElsewhere {
                path: shown(&dir.join(config::FILE)),
            }
            .into());
        }

        if let (Some(database), Some(_)) = (&database, &row) {
            confirm_own(database, 0, &settings.node)?;
        }

        let is_filled = row.is_some_and(|row| row.state != State::Filling);
        let filled = if is_filled { database } else { None };
        let switch = match (&settings.store.postgres, &filled) {
            (Some(_), _) => None,
            (None, Some(_)) => return Err(NodeRefusal::MovedFromCopy {}.into()),
            (None, None) => Some(to.appended_to(dir)?),
        };
        Ok(Self {
            home,
            settings,
            to,
            switch,
            filled,
        })
    }

    /// Whether the vault is still to be moved, and has a passphrase.
    pub fn needs_passphrase(&self) -> Result<bool, Failure> {
        Ok(self.filled.is_none()
            && VaultFile::of(self.home.dir()).read()?.protection() == ProtectionKind::Passphrase)
    }

    /// Does what is left of the move, and returns how many rows the shard has.
    pub fn finish(self, key: &Key) -> Result<u64, Failure> {
        let rows = match &self.filled {
            Some(database) => database.rows(0)?,
            None => self.fill(key)?,
        };
        let dir = self.home.dir();

        // The vault goes first, since the rows are useless without it.
        let vault = dir.join(vault_file::FILE);
        let local_files: [PathBuf; 4] = [
            home::unfinished(&vault),
            vault,
            dir.join(STORE),
            dir.join(disk_reserve::FILE),
        ];
        for path in &local_files {
            home::remove(path).with_path(dir)?;
        }
        home::sync_directory(dir).with_path(dir)?;
        Ok(rows)
    }

    /// Copies the vault and the rows to shard 0, names it in the settings, and marks it as ready.
    /// Returns the number of rows.
    fn fill(&self, key: &Key) -> Result<u64, Failure> {
        let dir = self.home.dir();
        let rng = &mut rng();
        let mut vault = VaultFile::of(dir).open(key)?;
        let if_missing = if vault.store_created() {
            IfMissing::Fail
        } else {
            IfMissing::Create
        };
        let local = self.open_store(if_missing)?;

        protect(&mut vault, None, rng);
        vault.set_store_created();
        let vault = vault.to_bytes(rng);
        let shared = ShardSettings::bytes_of(&self.settings);

        let (target, secret) = read(&self.to.url_file, &self.to.secret_file)?;
        let database = Database::create(target, secret)?;
        if !database.add_shard(0, &vault, &shared)? {
            confirm_own(&database, 0, &self.settings.node)?;
        }

        // An earlier attempt may have gone to another database, whose positions mean nothing here.
        home::remove(&dir.join(MARKS_FILE)).with_path(dir)?;
        let shard = seizing::hold(&database, 0, dir)?;
        let is_filling = |row: &ShardRow| row.state == State::Filling;
        seizing::prepare(&shard, is_filling, |_| {
            database.replace_settings(0, &shared)?;
            shard.replace_vault(&vault)?;
            let row_count = replace_rows(&shard, &*local)?;
            if *database.vault(0)? != *vault {
                return Err(NodeRefusal::MoveDiffers {}.into());
            }

            self.switch_settings()?;
            Ok(row_count)
        })
    }

    /// Opens and verifies the home's own store. It refuses one with an assistant, which needs the
    /// passphrase that the move removes.
    fn open_store(&self, if_missing: IfMissing) -> Result<Box<dyn Store>, Failure> {
        let dir = self.home.dir();
        let engine = self.settings.store.engine;
        self.settings.confirm_engine(dir)?;

        let store = allod_store::open(engine, &dir.join(STORE), if_missing)?;
        store.check()?;
        if !AgentId::all(&*store)?.is_empty() {
            return Err(NodeRefusal::AgentKeepsPassphrase {}.into());
        }
        Ok(store)
    }

    fn switch_settings(&self) -> Result<(), Failure> {
        let path = self.home.dir().join(config::FILE);
        if let Some(text) = &self.switch {
            home::replace_file(&path, text.as_bytes()).with_path(&path)?;
        }
        Ok(())
    }
}

/// Replaces all rows of a shard by those of `local`, reads them back, and returns their number.
fn replace_rows(shard: &Arc<Shard>, local: &dyn View) -> Result<u64, Failure> {
    // Each pass has a cache of its own, so that the comparison reads the database.
    let remote = || PostgresStore::new(Arc::clone(shard));

    let former = remote();
    write(&mut remote(), rows_of(&former), |batch, (key, _)| {
        batch.delete(key)
    })?;
    drop(former);

    write(&mut remote(), rows_of(local), |batch, (key, value)| {
        batch.put(key, value)
    })?;
    compare(local, &remote())
}

/// Commits one write for each row, in batches.
fn write(
    store: &mut dyn Store,
    rows: impl Iterator<Item = Result<Row, StoreFault>>,
    add: impl Fn(&mut Batch, Row),
) -> Result<(), StoreFault> {
    let mut batch = Batch::new();
    for row in rows {
        add(&mut batch, row?);
        if batch.size_bytes() >= BATCH_MAX_BYTES || batch.len() == RESTORE_WRITES_MAX {
            store.commit(&std::mem::take(&mut batch))?;
        }
    }
    store.commit(&batch)
}

/// Checks that both have the same rows, and counts them.
fn compare(left: &dyn View, right: &dyn View) -> Result<u64, Failure> {
    let mut left_rows = rows_of(left);
    let mut right_rows = rows_of(right);
    let mut count = 0;
    loop {
        match (
            left_rows.next().transpose()?,
            right_rows.next().transpose()?,
        ) {
            (None, None) => return Ok(count),
            (left, right) if left == right => count += 1,
            _ => return Err(NodeRefusal::MoveDiffers {}.into()),
        }
    }
}
