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

use allod_crypto::ProtectionKind;
use allod_platform::{
    file::display_path,
    home::{self, Home, WithPath},
    rng,
};
use allod_protocol::{
    sharing::agent::AgentId,
    step::{
        store::{Batch, Row, Store, StoreFault, View},
        table::Key,
    },
};
use allod_runtime::{
    backup::scan_all_rows,
    failure::{Failure, NodeRefusal},
    kind::ConfiguredKind,
    limits::{BATCH_MAX_BYTES, RESTORE_WRITES_MAX},
};
use allod_store::{
    IfMissing,
    postgres::{Database, DatabaseError, MARKS_FILE, PostgresStore, Shard, ShardRow, ShardState},
};

use super::{ShardSettings, offline_shard, read_credentials, require_own_shard};
use crate::{
    backup::{MARK_FILE, SCHEDULE_ROW},
    config::{self, PostgresSettings, Settings},
    disk_reserve,
    init::{self, STORE},
    upgrade::upgrade_folder,
    vault_file::{self, VaultFile, VaultSecret, set_passphrase},
};

/// A move that has been checked, and has changed nothing yet.
pub struct Move {
    home: Home,
    settings: Settings,
    destination: PostgresSettings,
    /// The new settings file, unless the home has it already.
    new_settings_text: Option<String>,
    /// The database, if its shard is complete.
    filled_database: Option<Arc<Database>>,
}

impl Move {
    /// Checks the home and the database, and locks the home.
    ///
    /// # Errors
    /// If the home is unfinished, in use or a person's, if it has moved elsewhere or a copy of it
    /// has moved here, or if the database can't be opened or holds another company.
    pub fn prepare(dir: &Path, to: PostgresSettings) -> Result<Self, Failure> {
        if init::is_unfinished(dir) {
            return Err(NodeRefusal::HomeIncomplete {
                home: display_path(dir),
            }
            .into());
        }
        if Settings::load(dir)?.kind != ConfiguredKind::Company {
            return Err(NodeRefusal::MoveOfPerson {}.into());
        }

        let (target, secret) = read_credentials(&to.url_file, &to.secret_file)?;
        let database = match Database::open(target, secret) {
            Err(DatabaseError::NoStore) => None,
            opened => Some(opened?),
        };

        let home = Home::open(dir)?;
        let settings = Settings::load(dir)?;
        let row = match &database {
            Some(database) => offline_shard::load_row(database, 0)?,
            None => None,
        };

        // A home that names a database may have been served from it, so its own copy goes nowhere
        // else.
        if let Some(configured) = &settings.store.postgres
            && (*configured != to || row.is_none())
        {
            return Err(NodeRefusal::MovedElsewhere {
                path: display_path(&dir.join(config::FILE)),
            }
            .into());
        }

        if let (Some(database), Some(_)) = (&database, &row) {
            require_own_shard(database, 0, &settings.node)?;
        }

        let is_filled = row.is_some_and(|row| row.state != ShardState::Filling);
        let filled = if is_filled { database } else { None };
        let switch = match (&settings.store.postgres, &filled) {
            (Some(_), _) => None,
            (None, Some(_)) => return Err(NodeRefusal::MovedFromCopy {}.into()),
            (None, None) => Some(to.appended_to(dir)?),
        };
        Ok(Self {
            home,
            settings,
            destination: to,
            new_settings_text: switch,
            filled_database: filled,
        })
    }

    /// Whether the vault is still to be moved, and has a passphrase.
    ///
    /// # Errors
    /// If the vault's file can't be read.
    pub fn needs_passphrase(&self) -> Result<bool, Failure> {
        Ok(self.filled_database.is_none()
            && VaultFile::for_home(self.home.dir()).read()?.protection()
                == ProtectionKind::Passphrase)
    }

    /// Does what is left of the move, and returns how many rows the shard has.
    ///
    /// # Errors
    /// If `key` does not open the vault, if the local store, the database or the home's files fail,
    /// or if the copy differs from the original.
    pub fn finish(self, key: &VaultSecret) -> Result<u64, Failure> {
        let rows = match &self.filled_database {
            Some(database) => database.count_rows(0)?,
            None => self.fill_shard(key)?,
        };
        let dir = self.home.dir();

        // The vault goes first, since the rows are useless without it.
        let vault = dir.join(vault_file::FILE);
        let local_files: [PathBuf; 5] = [
            home::temporary_path(&vault),
            vault,
            dir.join(STORE),
            dir.join(disk_reserve::FILE),
            dir.join(disk_reserve::SPARE_FOLDER),
        ];
        for path in &local_files {
            home::remove(path).with_path(dir)?;
        }
        home::sync_directory(dir).with_path(dir)?;
        Ok(rows)
    }

    /// Copies the vault and the rows to shard 0, names it in the settings, and marks it as ready.
    /// Returns the number of rows.
    fn fill_shard(&self, key: &VaultSecret) -> Result<u64, Failure> {
        let dir = self.home.dir();
        let rng = &mut rng();
        let mut vault = VaultFile::for_home(dir).unlock(key)?;
        let if_missing = if vault.store_created() {
            IfMissing::Fail
        } else {
            IfMissing::Create
        };
        let mut local = self.open_store(if_missing)?;
        upgrade_folder(dir, &mut *local, &vault)?;
        if !dir.join(MARK_FILE).exists() {
            forget_backup_folder(&mut *local)?;
        }

        set_passphrase(&mut vault, None, rng);
        vault.set_store_created();
        let vault = vault.to_bytes(rng);
        let shared = ShardSettings::encode(&self.settings);

        let (target, secret) =
            read_credentials(&self.destination.url_file, &self.destination.secret_file)?;
        let database = Database::create(target, secret)?;
        if !database.add_shard(0, &vault, &shared)? {
            require_own_shard(&database, 0, &self.settings.node)?;
        }

        // An earlier attempt may have gone to another database, whose positions mean nothing here.
        home::remove(&dir.join(MARKS_FILE)).with_path(dir)?;
        let shard = offline_shard::open_shard(&database, 0, dir)?;
        let is_filling = |row: &ShardRow| row.state == ShardState::Filling;
        offline_shard::run_and_release(&shard, is_filling, |_| {
            database.replace_settings(0, &shared)?;
            shard.replace_vault(&vault)?;
            let row_count = replace_rows(&shard, &*local)?;
            if *database.load_vault(0)? != *vault {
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
        self.settings.require_matching_engine(dir)?;

        let store = allod_store::open(engine, &dir.join(STORE), if_missing)?;
        store.check()?;
        if !AgentId::load_all(&*store)?.is_empty() {
            return Err(NodeRefusal::AgentKeepsPassphrase {}.into());
        }
        Ok(store)
    }

    /// Writes the settings file that names the database, unless the home has it already. From then
    /// on the home's own store is not served.
    fn switch_settings(&self) -> Result<(), Failure> {
        let path = self.home.dir().join(config::FILE);
        if let Some(text) = &self.new_settings_text {
            home::replace_file(&path, text.as_bytes()).with_path(&path)?;
        }
        Ok(())
    }
}

/// Forgets a folder for daily backups that was chosen before this home was restored. A shard would
/// take it for its own, and remove the older backups there.
fn forget_backup_folder(store: &mut dyn Store) -> Result<(), StoreFault> {
    let mut batch = Batch::new();
    batch.delete(Key::meta(SCHEDULE_ROW).as_bytes().to_vec());
    store.commit(&batch)
}

/// Replaces all rows of a shard by those of `local`, reads them back, and returns their number.
fn replace_rows(shard: &Arc<Shard>, local: &dyn View) -> Result<u64, Failure> {
    // Each pass has a cache of its own, so that the comparison reads the database.
    let remote = || PostgresStore::new(Arc::clone(shard));

    let former = remote();
    write_in_batches(&mut remote(), scan_all_rows(&former), |batch, (key, _)| {
        batch.delete(key)
    })?;
    drop(former);

    write_in_batches(
        &mut remote(),
        scan_all_rows(local),
        |batch, (key, value)| batch.put(key, value),
    )?;
    count_if_equal(local, &remote())
}

/// Commits one write for each row, in batches.
fn write_in_batches(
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

/// Checks that two stores have the same rows, and returns their number.
fn count_if_equal(left: &dyn View, right: &dyn View) -> Result<u64, Failure> {
    let mut left_rows = scan_all_rows(left);
    let mut right_rows = scan_all_rows(right);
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
