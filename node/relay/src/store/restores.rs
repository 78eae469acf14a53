//! Notices that the database is an older copy, which may lack revocations, and tells the owners of
//! its mailboxes.
//!
//! Such a mailbox reads as missing until its owner opens it again, so the owner acts as after a
//! lost disk. It keeps its messages and takes new ones. A copy of a stopped relay looks the same
//! whether it is restored or moved, so it counts as restored unless the operator says otherwise.

use std::{fs, io, path::PathBuf, time::UNIX_EPOCH};

use allod_platform::file;
use allod_protocol::model::relay::MailboxName;

use super::ledger::{FILE, Ledger};
use crate::refusal::RequestResult;

/// Begins the name of an empty file, which ends with the position at the last stop. Since the
/// position is in the name, the file outlasts a copy that is written over the folder.
const STOP_MARK: &str = "stopped-at-";

impl Ledger {
    /// Detects at the start whether the database is a restored copy: it is behind the position of
    /// the last stop, or is in another file than before. If so, it flags the mailboxes so that
    /// their owners learn of a possible loss.
    pub(crate) fn detect_restore(&mut self) -> RequestResult<()> {
        let last = self.last_seq()?;
        let is_behind = self.stop_marks().iter().any(|(_, seq)| *seq > last);
        if is_behind || self.is_in_another_file()? {
            let mailboxes = self.note_restore()?;
            tracing::warn!(
                mailboxes,
                "the database is a copy, so the owners of its mailboxes are told of a possible loss"
            );
        }
        self.adopt_file()
    }

    /// Flags the mailboxes as restored, so that each reads as missing until its owner opens it
    /// again. The mailboxes of quote requests are left out, since they take no revocation. Returns
    /// how many mailboxes are flagged.
    pub(crate) fn note_restore(&mut self) -> RequestResult<u64> {
        let mark = "INSERT OR IGNORE INTO restored_mailboxes
            SELECT name FROM mailboxes WHERE name NOT IN (SELECT mailbox FROM quote_requests)";
        self.execute(mark, [])?;
        self.shorten_restored_cards()?;

        let count =
            "INSERT INTO restores VALUES (0, 1) ON CONFLICT DO UPDATE SET count = count + 1";
        self.execute(count, [])?;
        self.query_number("SELECT count(*) FROM restored_mailboxes", [])
    }

    /// How often mailboxes were flagged as restored.
    pub(super) fn count_restores(&self) -> RequestResult<u64> {
        self.query_number("SELECT count FROM restores", [])
    }

    /// Stores the inode and the creation time of the database's file, by which a later start
    /// recognises a copy.
    pub(crate) fn adopt_file(&mut self) -> RequestResult<()> {
        self.execute(
            "INSERT OR REPLACE INTO own_file VALUES (0, ?, ?)",
            self.file_identity(),
        )
        .map(drop)
    }

    /// Deletes the files that record the positions at earlier stops. What
    /// [`Ledger::detect_restore`] found must be committed first.
    pub(crate) fn remove_stop_marks(&self) {
        for (path, _) in self.stop_marks() {
            if let Err(error) = fs::remove_file(path) {
                tracing::warn!(%error, "the mark of the relay's last stop can't be removed");
            }
        }
    }

    /// Creates an empty file whose name holds the database's last position, so that the next start
    /// can detect an older copy.
    pub(super) fn leave_stop_mark(&self) -> io::Result<()> {
        let seq = self
            .last_seq()
            .map_err(|_| io::Error::other("the database can't be read"))?;
        file::private()
            .open(self.home.join(format!("{STOP_MARK}{seq}")))
            .map(drop)
    }

    /// Whether a mailbox was in a restored copy of the database, and its owner has not opened it
    /// since.
    pub(super) fn is_restored(&self, name: MailboxName) -> RequestResult<bool> {
        Ok(self.query_number(
            "SELECT count(*) FROM restored_mailboxes WHERE name = ?",
            [name.0],
        )? > 0)
    }

    /// Clears a mailbox's flag of having been restored, and returns whether it was set.
    pub(super) fn acknowledge_restore(&self, name: MailboxName) -> RequestResult<bool> {
        Ok(self.execute("DELETE FROM restored_mailboxes WHERE name = ?", [name.0])? > 0)
    }

    /// Whether the database's file has another inode or creation time than the stored ones, which
    /// means that it is a copy. Unknown values don't count as different.
    fn is_in_another_file(&self) -> RequestResult<bool> {
        let stored: Option<(Option<i64>, Option<i64>)> = self
            .query_rows("SELECT inode, created FROM own_file", [])?
            .pop();
        let Some((own_inode, own_created)) = stored else {
            return Ok(false);
        };

        let (inode, created) = self.file_identity();
        let differs = |own: Option<i64>, found: Option<i64>| {
            own.zip(found).is_some_and(|(own, found)| own != found)
        };
        Ok(differs(own_inode, inode) || differs(own_created, created))
    }

    /// The file's inode, and its time of creation in nanoseconds, since an inode may be used again.
    fn file_identity(&self) -> (Option<i64>, Option<i64>) {
        let Ok(metadata) = fs::metadata(self.home.join(FILE)) else {
            return (None, None);
        };

        let inode = file::inode(&metadata).map(u64::cast_signed);
        let created = metadata
            .created()
            .ok()
            .and_then(|time| time.duration_since(UNIX_EPOCH).ok());
        (
            inode,
            created.and_then(|since| i64::try_from(since.as_nanos()).ok()),
        )
    }

    /// The files that earlier stops left in the home, each with the database's last position at
    /// that stop.
    fn stop_marks(&self) -> Vec<(PathBuf, i64)> {
        let mark = |entry: fs::DirEntry| {
            let seq: i64 = entry
                .file_name()
                .to_str()?
                .strip_prefix(STOP_MARK)?
                .parse()
                .ok()?;
            Some((entry.path(), seq))
        };
        fs::read_dir(&self.home)
            .into_iter()
            .flatten()
            .flatten()
            .filter_map(mark)
            .collect()
    }
}
