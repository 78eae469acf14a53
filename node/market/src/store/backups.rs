//! Keeps one sealed backup under each name. Backups have limits of their own, and need no open box.

use allod_protocol::model::market::BoxName;
use rusqlite::params;

use super::ledger::{Ledger, millis};
use crate::{
    limits::{BACKUP_DISK_RESERVE_BYTES, BACKUP_LIFE, BACKUPS_SHARE, BACKUPS_SIZE_BYTES},
    quota::Address,
    refusal::{Answer, Refusal},
};

/// What a backup weighs beside its bytes: the unused end of its last page, and its entries in the indexes.
const OVERHEAD_BYTES: u64 = 4_096;

impl Ledger {
    /// Stores a backup in place of the former one.
    ///
    /// New backups may fill only three quarters of the room, and one that does not grow is taken in any case. So a
    /// flood of new ones can't stop a person from replacing a backup that holds what she has deleted.
    pub(crate) fn put_backup(&mut self, name: BoxName, from: Address, body: &[u8]) -> Answer<()> {
        // Each page of the database spends four of its 4,096 bytes on the link to the next.
        let (now, weight) = (self.now(), (body.len() + body.len() / 1_000) as u64 + OVERHEAD_BYTES);
        let held = self.number("SELECT weight FROM backups WHERE name = ?", [name.0])?;
        let (growth, room) = (weight.saturating_sub(held), self.size_max_bytes / BACKUPS_SHARE);
        let most = if held == 0 { room / 4 * 3 } else { room };
        if growth > 0 && (self.backups_bytes()? + growth > most || self.free_bytes < BACKUP_DISK_RESERVE_BYTES) {
            return Err(Refusal::Limit(BACKUPS_SIZE_BYTES));
        }
        self.daily.backups.charge(from, u64::from(held == 0), now)?;
        self.daily.backup_growth.charge(from, growth, now)?;
        self.daily.backup_bytes.charge((from, "in"), weight, now)?;
        self.delete_backup(name)?;
        let values = params![name.0, millis(now.after(BACKUP_LIFE)), weight.cast_signed(), body];
        self.run("INSERT INTO backups VALUES (?, ?, ?, ?)", values).map(drop)
    }

    pub(crate) fn backup(&mut self, name: BoxName, from: Address) -> Answer<Vec<u8>> {
        let (now, current) = (self.now(), "FROM backups WHERE name = ? AND until > ?");
        let weight = self.number(&format!("SELECT weight {current}"), params![name.0, millis(now)])?;
        self.daily.backup_bytes.charge((from, "out"), weight, now)?;
        let body = self.value(&format!("SELECT body {current}"), params![name.0, millis(now)])?;
        body.ok_or(Refusal::NotFound("No backup of this name is kept here."))
    }

    pub(crate) fn delete_backup(&mut self, name: BoxName) -> Answer<()> {
        self.run("DELETE FROM backups WHERE name = ?", [name.0]).map(drop)
    }

    /// The weight of all backups.
    pub(super) fn backups_bytes(&self) -> Answer<u64> {
        self.number("SELECT weight FROM backup_usage", [])
    }
}
