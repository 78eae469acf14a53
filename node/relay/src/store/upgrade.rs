//! Brings the database of an earlier relay into the current format, in one transaction.

use std::{fs, path::Path};

use allod_platform::home::{self, WithPath};
use allod_upgrade::Upgrade;
use rusqlite::Connection;

use super::ledger::{FILE, FORMAT, SETTINGS};
use crate::error::RelayError;

/// The database's name in format 1.
const FORMER_FILE: &str = "market.sqlite";
/// The format of the version that began an empty database beside the former one.
const FORMAT_BESIDE_FORMER: i64 = 4;

/// The database of a home that has to be upgraded or renamed, with its steps.
pub(crate) struct PendingUpgrade {
    file: &'static str,
    upgrade: Upgrade,
}

impl PendingUpgrade {
    /// Looks at a home's database, and changes nothing.
    ///
    /// # Errors
    /// [`RelayError::OtherFormat`] if no step reads it.
    pub(crate) fn find(dir: &Path) -> Result<Option<Self>, RelayError> {
        // One version began an empty database beside the former one. Once that is in use, it stays.
        let has_former = dir.join(FORMER_FILE).exists();
        let file = if has_former && !is_in_use(dir)? {
            FORMER_FILE
        } else {
            FILE
        };
        if has_former && file == FILE {
            tracing::warn!("{FORMER_FILE} is left unused, since {FILE} has mailboxes or backups");
        }

        let Some((_, format)) = open(&dir.join(file))? else {
            return Ok(None);
        };
        let upgrade =
            Upgrade::find(format, |known| known.relay).map_err(|_| RelayError::OtherFormat)?;
        Ok((upgrade.is_needed() || file != FILE).then_some(Self { file, upgrade }))
    }

    /// Upgrades the database. The caller holds the home's lock. It can be repeated after an
    /// interruption.
    pub(crate) fn run(self, dir: &Path) -> Result<(), RelayError> {
        let db = Connection::open(dir.join(self.file))?;
        db.execute_batch(SETTINGS)?;
        let steps = self.upgrade.relay_sql();
        db.execute_batch(&format!(
            "BEGIN IMMEDIATE; {steps} PRAGMA user_version = {FORMAT}; COMMIT;"
        ))?;
        // This moves all of its journal into the file, which can then be renamed alone.
        db.execute_batch("PRAGMA journal_mode = DELETE")?;
        drop(db);

        if self.file != FILE {
            for suffix in ["-wal", "-shm"] {
                home::remove(&dir.join(format!("{FILE}{suffix}"))).with_path(dir)?;
            }
            fs::rename(dir.join(self.file), dir.join(FILE)).with_path(dir)?;
            home::sync_directory(dir).with_path(dir)?;
        }
        Ok(())
    }
}

/// Opens a database and reads its format. `None` if it is missing, or has no tables yet.
fn open(path: &Path) -> rusqlite::Result<Option<(Connection, i64)>> {
    if !path.exists() {
        return Ok(None);
    }
    let db = Connection::open(path)?;
    let format = db.pragma_query_value(None, "user_version", |row| row.get(0))?;
    Ok((format != 0).then_some((db, format)))
}

/// Whether the database under the current name holds anything of a user's, or has another format.
fn is_in_use(dir: &Path) -> rusqlite::Result<bool> {
    let sql = "SELECT EXISTS (SELECT 1 FROM mailboxes) OR EXISTS (SELECT 1 FROM backups)";
    match open(&dir.join(FILE))? {
        Some((db, FORMAT_BESIDE_FORMER)) => db.query_row(sql, [], |row| row.get(0)),
        other => Ok(other.is_some()),
    }
}
