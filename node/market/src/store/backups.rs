//! Keeps one sealed backup under each name. Backups have limits of their own, and need no open box.
//!
//! A backup is replaced or deleted only by a caller who names its version. Each one reserves room
//! to grow, and a replacement that fits there is taken whatever others have stored since. So nobody
//! can stop a person from replacing a backup that holds what she has deleted.

use allod_core::market::json::{BACKUP_MAX_BYTES, BackupVersion};
use allod_protocol::model::market::BoxName;
use rusqlite::params;

use super::ledger::{Ledger, millis};
use crate::{
    limits::{
        BACKUP_DISK_RESERVE_BYTES, BACKUP_HEADROOM_BYTES, BACKUP_HEADROOM_SHARE, BACKUP_LIFE,
        BACKUPS_SHARE, BACKUPS_SIZE_BYTES,
    },
    quota::Address,
    refusal::{Answer, Refusal},
};

/// What a backup weighs beside its bytes: the unused end of its last page, and its entries in the
/// indexes.
const OVERHEAD_BYTES: u64 = 4_096;

impl Ledger {
    /// Stores a backup in place of the one with the `expected` version.
    pub(crate) fn put_backup(
        &mut self,
        name: BoxName,
        from: Address,
        expected: BackupVersion,
        version: BackupVersion,
        body: &[u8],
    ) -> Answer<()> {
        let now = self.now();
        let weight = weight_of(body.len());
        let sql = "SELECT weight + ifnull(spare, 0) FROM backups LEFT JOIN backup_terms USING (name) \
            WHERE name = ?";
        let old_reservation = self.number(sql, [name.0])?;
        let new_backups = u64::from(old_reservation == 0);

        self.check_version(name, expected)?;
        self.daily.backup_bytes.check_for(from, "in", weight, now)?;
        self.daily.backups.check(from, new_backups, now)?;

        let headroom = body.len() / BACKUP_HEADROOM_SHARE + BACKUP_HEADROOM_BYTES;
        let wanted = weight_of((body.len() + headroom).min(BACKUP_MAX_BYTES));
        let reservation = match self.reserve(from, old_reservation, wanted) {
            Ok(()) => wanted,
            Err(Refusal::Limit(_)) if weight <= old_reservation => old_reservation,
            Err(refusal) => return Err(refusal),
        };
        self.daily.backup_bytes.add_for(from, "in", weight, now);
        self.daily.backups.add(from, new_backups, now);

        let until = millis(now.after(BACKUP_LIFE));
        let backup = params![name.0, until, weight.cast_signed(), body];
        self.run("DELETE FROM backups WHERE name = ?", [name.0])?;
        self.run("INSERT INTO backups VALUES (?, ?, ?, ?)", backup)?;

        let spare = (reservation - weight).cast_signed();
        let terms = params![name.0, version.0.to_be_bytes(), spare];
        self.run("INSERT INTO backup_terms VALUES (?, ?, ?)", terms)?;
        Ok(())
    }

    /// Loads a backup, and counts it against the address's daily bytes.
    pub(crate) fn backup(&mut self, name: BoxName, from: Address) -> Answer<Vec<u8>> {
        let now = self.now();
        let current = "FROM backups WHERE name = ? AND until > ?";
        let weight = self.number(
            &format!("SELECT weight {current}"),
            params![name.0, millis(now)],
        )?;
        self.daily
            .backup_bytes
            .charge_for(from, "out", weight, now)?;

        let body = self.value(
            &format!("SELECT body {current}"),
            params![name.0, millis(now)],
        )?;
        body.ok_or(Refusal::NotFound("No backup of this name is kept here."))
    }

    /// The version of the stored backup, or [`BackupVersion::NONE`].
    pub(crate) fn backup_version(&self, name: BoxName) -> Answer<BackupVersion> {
        let sql = "SELECT version FROM backup_terms JOIN backups USING (name) \
            WHERE name = ? AND until > ?";
        match self.value(sql, params![name.0, millis(self.now())])? {
            Some(bytes) => Ok(BackupVersion(u128::from_be_bytes(bytes))),
            None => Ok(BackupVersion::NONE),
        }
    }

    /// Deletes the backup with the `expected` version. One that is not there counts as deleted.
    pub(crate) fn delete_backup(&mut self, name: BoxName, expected: BackupVersion) -> Answer<()> {
        self.check_version(name, expected)?;
        self.run("DELETE FROM backups WHERE name = ?", [name.0])?;
        Ok(())
    }

    /// The weight of all backups.
    pub(super) fn backups_bytes(&self) -> Answer<u64> {
        self.number("SELECT weight FROM backup_usage", [])
    }

    /// The weight of all backups, with the space that they reserve for growing.
    pub(super) fn backups_reserved_bytes(&self) -> Answer<u64> {
        Ok(self.backups_bytes()? + self.number("SELECT spare FROM backup_spare", [])?)
    }

    /// Refuses unless the stored backup has the `expected` version. One without a version is that
    /// of an earlier program, and anybody with the secret replaces it.
    fn check_version(&self, name: BoxName, expected: BackupVersion) -> Answer<()> {
        let stored = self.backup_version(name)?;
        if stored == BackupVersion::NONE || stored == expected {
            Ok(())
        } else {
            Err(Refusal::OtherVersion)
        }
    }

    /// Lets a backup's reservation grow from `current` to `wanted`. New backups may fill only three
    /// quarters of the capacity.
    fn reserve(&mut self, from: Address, current: u64, wanted: u64) -> Answer<()> {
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

/// Each page of the database spends four of its 4,096 bytes on the link to the next.
fn weight_of(body_bytes: usize) -> u64 {
    (body_bytes + body_bytes / 1_000) as u64 + OVERHEAD_BYTES
}
