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
        let held = "SELECT weight + ifnull(spare, 0) FROM backups LEFT JOIN backup_terms USING (name) WHERE name = ?";
        let held = self.number(held, [name.0])?;
        self.check_version(name, expected)?;
        self.daily.backup_bytes.check_for(from, "in", weight, now)?;
        self.daily.backups.check(from, u64::from(held == 0), now)?;

        let headroom = body.len() / BACKUP_HEADROOM_SHARE + BACKUP_HEADROOM_BYTES;
        let wanted = weight_of((body.len() + headroom).min(BACKUP_MAX_BYTES));
        let reserved = match self.reserve(from, held, wanted) {
            Ok(()) => wanted,
            Err(Refusal::Limit(_)) if weight <= held => held,
            Err(refusal) => return Err(refusal),
        };
        self.daily.backup_bytes.add_for(from, "in", weight, now);
        self.daily.backups.add(from, u64::from(held == 0), now);

        self.run("DELETE FROM backups WHERE name = ?", [name.0])?;
        let backup = params![
            name.0,
            millis(now.after(BACKUP_LIFE)),
            weight.cast_signed(),
            body
        ];
        self.run("INSERT INTO backups VALUES (?, ?, ?, ?)", backup)?;
        let terms = params![
            name.0,
            version.0.to_be_bytes(),
            (reserved - weight).cast_signed()
        ];
        self.run("INSERT INTO backup_terms VALUES (?, ?, ?)", terms)
            .map(drop)
    }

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

    pub(crate) fn backup_version(&self, name: BoxName) -> Answer<BackupVersion> {
        let current = "SELECT version FROM backup_terms JOIN backups USING (name) WHERE name = ? AND until > ?";
        let version = self.value(current, params![name.0, millis(self.now())])?;
        Ok(version.map_or(BackupVersion::NONE, |bytes| {
            BackupVersion(u128::from_be_bytes(bytes))
        }))
    }

    /// Deletes the backup with the `expected` version. One that is not there counts as deleted.
    pub(crate) fn delete_backup(&mut self, name: BoxName, expected: BackupVersion) -> Answer<()> {
        self.check_version(name, expected)?;
        self.run("DELETE FROM backups WHERE name = ?", [name.0])
            .map(drop)
    }

    /// The weight of all backups.
    pub(super) fn backups_bytes(&self) -> Answer<u64> {
        self.number("SELECT weight FROM backup_usage", [])
    }

    /// The same with their room to grow.
    pub(super) fn backups_reserved_bytes(&self) -> Answer<u64> {
        Ok(self.backups_bytes()? + self.number("SELECT spare FROM backup_spare", [])?)
    }

    /// A backup without a version is that of an earlier program, which names none. Anybody with the
    /// secret replaces it.
    fn check_version(&self, name: BoxName, expected: BackupVersion) -> Answer<()> {
        let stored = self.backup_version(name)?;
        if stored == BackupVersion::NONE || stored == expected {
            Ok(())
        } else {
            Err(Refusal::OtherVersion)
        }
    }

    /// Lets a backup's reservation go from `held` to `wanted`. New backups may fill only three
    /// quarters of the room.
    fn reserve(&mut self, from: Address, held: u64, wanted: u64) -> Answer<()> {
        let growth = wanted.saturating_sub(held);
        if growth == 0 {
            return Ok(());
        }

        let room = self.size_max_bytes / BACKUPS_SHARE;
        let most = if held == 0 { room / 4 * 3 } else { room };
        if self.backups_reserved_bytes()? + growth > most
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
