//! Keeps one sealed backup under each name. Backups have limits of their own, and need no open
//! mailbox.
//!
//! A backup is replaced or deleted only by a caller who names its version. Each one reserves room
//! to grow, and a replacement that fits there is taken whatever others have stored since. So nobody
//! can stop a person from replacing a backup that holds what she has deleted.

use allod_protocol::model::relay::MailboxName;
use allod_runtime::relay::json::{BACKUP_MAX_BYTES, BackupVersion};
use rusqlite::params;

use super::ledger::{Ledger, to_sql_millis};
use crate::{
    limits::{
        BACKUP_DISK_RESERVE_BYTES, BACKUP_HEADROOM_BYTES, BACKUP_HEADROOM_SHARE, BACKUP_LIFE,
        BACKUPS_SHARE, BACKUPS_SIZE_BYTES,
    },
    quota::ClientAddress,
    refusal::{Refusal, RequestResult},
};

/// What a backup weighs beside its bytes: the unused end of its last page, and its entries in the
/// indexes.
const OVERHEAD_BYTES: u64 = 4_096;

const NO_BACKUP: Refusal = Refusal::NotFound("No backup of this name is kept here.");

impl Ledger {
    /// Stores a backup as `version`, in place of the one with the `expected` version, and reserves
    /// space for it to grow. If no more space can be reserved, a backup that fits its old
    /// reservation is still accepted.
    pub(crate) fn put_backup(
        &mut self,
        name: MailboxName,
        from: ClientAddress,
        expected: BackupVersion,
        version: BackupVersion,
        body: &[u8],
    ) -> RequestResult<()> {
        let now = self.now();
        let weight = backup_weight(body.len());
        let sql = "SELECT weight + spare FROM backups JOIN backup_terms USING (name) \
            WHERE name = ?";
        let old_reservation = self.query_number(sql, [name.0])?;
        let new_backups = u64::from(old_reservation == 0);

        self.check_version(name, expected)?;
        self.daily.backup_bytes.check_for(from, "in", weight, now)?;
        self.daily.backups.check(from, new_backups, now)?;

        let headroom = body.len() / BACKUP_HEADROOM_SHARE + BACKUP_HEADROOM_BYTES;
        let wanted = backup_weight((body.len() + headroom).min(BACKUP_MAX_BYTES));
        let reservation = match self.reserve(from, old_reservation, wanted) {
            Ok(()) => wanted,
            Err(Refusal::Limit(_)) if weight <= old_reservation => old_reservation,
            Err(refusal) => return Err(refusal),
        };
        self.daily.backup_bytes.add_for(from, "in", weight, now);
        self.daily.backups.add(from, new_backups, now);

        let until = to_sql_millis(now.after(BACKUP_LIFE));
        let backup = params![name.0, until, weight.cast_signed(), body];
        self.execute("DELETE FROM backups WHERE name = ?", [name.0])?;
        self.execute("INSERT INTO backups VALUES (?, ?, ?, ?)", backup)?;

        let spare = (reservation - weight).cast_signed();
        let terms = params![name.0, version.0.to_be_bytes(), spare];
        self.execute("INSERT INTO backup_terms VALUES (?, ?, ?)", terms)?;
        Ok(())
    }

    /// Loads a backup, and returns it with whom its sending counts against. That is the backup
    /// itself for its first fetches of a day, so that no neighbour can stop a restore.
    pub(crate) fn load_backup(
        &mut self,
        name: MailboxName,
        from: ClientAddress,
    ) -> RequestResult<(Vec<u8>, ClientAddress)> {
        let now = self.now();
        let current = "FROM backups WHERE name = ? AND until > ?";
        let weight = self.query_number(
            &format!("SELECT weight {current}"),
            params![name.0, to_sql_millis(now)],
        )?;
        if weight == 0 {
            return Err(NO_BACKUP);
        }

        let account = if self.daily.free_fetches.charge(name, 1, now).is_ok() {
            ClientAddress::Mailbox(name)
        } else {
            let quota = &mut self.daily.backup_bytes;
            quota.charge_for(from, "out", weight, now)?;
            from
        };

        let body = self.query_value(
            &format!("SELECT body {current}"),
            params![name.0, to_sql_millis(now)],
        )?;
        Ok((body.ok_or(NO_BACKUP)?, account))
    }

    /// The version of the stored backup, or [`BackupVersion::NONE`].
    pub(crate) fn backup_version(&self, name: MailboxName) -> RequestResult<BackupVersion> {
        let sql = "SELECT version FROM backup_terms JOIN backups USING (name) \
            WHERE name = ? AND until > ?";
        match self.query_value(sql, params![name.0, to_sql_millis(self.now())])? {
            Some(bytes) => Ok(BackupVersion(u128::from_be_bytes(bytes))),
            None => Ok(BackupVersion::NONE),
        }
    }

    /// Deletes the backup with the `expected` version. One that is not there counts as deleted.
    pub(crate) fn delete_backup(
        &mut self,
        name: MailboxName,
        expected: BackupVersion,
    ) -> RequestResult<()> {
        self.check_version(name, expected)?;
        self.execute("DELETE FROM backups WHERE name = ?", [name.0])?;
        Ok(())
    }

    /// The bytes that all backups take, with their overhead in the database.
    pub(super) fn backups_bytes(&self) -> RequestResult<u64> {
        self.query_number("SELECT weight FROM backup_usage", [])
    }

    /// The bytes that all backups take, with the space that they reserve for growing.
    pub(super) fn backups_reserved_bytes(&self) -> RequestResult<u64> {
        Ok(self.backups_bytes()? + self.query_number("SELECT spare FROM backup_spare", [])?)
    }

    /// Refuses if a backup is stored under this name with another version than `expected`.
    fn check_version(&self, name: MailboxName, expected: BackupVersion) -> RequestResult<()> {
        let stored = self.backup_version(name)?;
        if stored == BackupVersion::NONE || stored == expected {
            Ok(())
        } else {
            Err(Refusal::OtherVersion)
        }
    }

    /// Checks that a backup's reservation may grow from `current` to `wanted` bytes, and charges
    /// the growth to the caller's daily limit. New backups (`current` is 0) may fill only three
    /// quarters of the capacity.
    fn reserve(&mut self, from: ClientAddress, current: u64, wanted: u64) -> RequestResult<()> {
        let growth = wanted.saturating_sub(current);
        if growth == 0 {
            return Ok(());
        }

        let capacity = self.size_max_bytes / BACKUPS_SHARE;
        let limit = if current == 0 {
            capacity / 4 * 3
        } else {
            capacity
        };
        if self.backups_reserved_bytes()? + growth > limit
            || self.free_bytes < BACKUP_DISK_RESERVE_BYTES
        {
            return Err(Refusal::Limit(BACKUPS_SIZE_BYTES));
        }
        self.daily.backup_growth.charge(from, growth, self.now())
    }
}

/// Estimates the bytes that a backup takes in the database. It adds a thousandth, since each page
/// spends four of its 4,096 bytes on the link to the next.
fn backup_weight(body_bytes: usize) -> u64 {
    (body_bytes + body_bytes / 1_000) as u64 + OVERHEAD_BYTES
}
