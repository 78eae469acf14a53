//! Opens a backup with the 24 words, and fills an empty store from it. The caller makes a home of
//! that store.

use std::io::Read;

use allod_crypto::{Phrase, UnlockError, Vault, VaultError};
use allod_protocol::{
    model::{
        database::DatabaseName,
        relay::{MailboxSecret, NamedBy, RelayAccess, RelayUrl},
        time::Now,
    },
    operations::{
        restore as incarnation,
        review::{self, PendingReview},
    },
    step::{
        store::{Batch, Store, StoreFault, View},
        table::Key,
        tx::Tx,
    },
};
use allod_upgrade::{Context, UpgradeError};
use rand_core::CryptoRng;

use crate::{
    backup::{BackupMetadata, ClosedBackup, OpenBackup, ReadError, RowReader},
    failure::{Failure, NodeRefusal},
    limits::{BATCH_MAX_BYTES, RESTORE_WRITES_MAX},
    relay::client::RelayClient,
    system::Environment,
};

/// The row without which a home leaves its backup at a relay alone. The first home may still renew
/// that backup, and whoever has stolen the first home could open a newer one.
pub const RENEWS_RELAY_BACKUP: &str = "relay-backup/renewed";
/// The rows that hold a decision which must be made again after a restore. The first is the
/// agreement to a move, which may have been cancelled since.
const DROPPED_ROWS: [&str; 2] = ["move_agreed", RENEWS_RELAY_BACKUP];

/// Reads a backup's header. `path` names the input in error messages.
///
/// # Errors
/// If the input can't be read, is not a backup, is damaged, or comes from a newer program.
pub fn read_backup<R: Read>(input: R, path: &str) -> Result<ClosedBackup<R>, Failure> {
    ClosedBackup::read(input).map_err(|error| read_failure(path, error))
}

/// Fetches the backup that a relay stores for this recovery phrase. Returns it with that relay's
/// address.
///
/// # Errors
/// If the address or the phrase is malformed, or the call fails. `NodeRefusal::NoRelayBackup` if
/// the relay has no backup for this phrase.
pub async fn fetch_backup(
    environment: &'static dyn Environment,
    relay: &str,
    words: &str,
) -> Result<(Vec<u8>, String), Failure> {
    let url = RelayUrl::parse(relay).ok_or(NodeRefusal::BadRelay {})?;
    let key = Phrase::parse(words)
        .map_err(NodeRefusal::bad_phrase)?
        .backup_key();
    let access = RelayAccess {
        url: url.clone(),
        named_by: NamedBy::Us { proxy: None },
    };
    let client = RelayClient::new(environment, &access);

    let fetched = client
        .fetch_backup(&MailboxSecret::for_backup(&key, &url))
        .await
        .map_err(|error| error.to_failure(&url))?;

    let relay = url.to_string();
    match fetched {
        Some(backup) => Ok((backup, relay)),
        None => Err(NodeRefusal::NoRelayBackup { relay }.into()),
    }
}

/// A backup whose vault is open, and whose rows are still to be read.
pub struct UnlockedBackup<R> {
    pub about: BackupMetadata,
    pub vault: Vault,
    /// As in [`Context`]. Only a company's backup needs it.
    pub name_database: fn(&str) -> Option<DatabaseName>,
    rows: RowReader<R>,
    /// Where it came from, for error messages.
    path: String,
}

impl<R: Read> UnlockedBackup<R> {
    /// Opens a backup and its vault with the recovery phrase as it was typed.
    ///
    /// # Errors
    /// If the phrase is malformed or belongs to another backup, if the backup is unreadable,
    /// damaged or of an unsupported version, or if there is too little memory.
    pub fn new(backup: ClosedBackup<R>, path: String, words: &str) -> Result<Self, Failure> {
        let phrase = Phrase::parse(words).map_err(NodeRefusal::bad_phrase)?;
        let to_failure = |error: ReadError| read_failure(&path, error);
        let OpenBackup { about, vault, rows } = backup.open(&phrase).map_err(to_failure)?;

        let vault = Vault::read(&vault).map_err(|error| match error {
            VaultError::Damaged => to_failure(ReadError::Damaged),
            VaultError::Newer { version } => to_failure(ReadError::Newer {
                version: version.into(),
            }),
        })?;

        let vault = vault.unlock_phrase(&phrase).map_err(|error| match error {
            UnlockError::TooLittleMemory { kib } => {
                NodeRefusal::TooLittleMemory { kib: kib.into() }.into()
            }
            UnlockError::Wrong | UnlockError::Damaged => to_failure(ReadError::Damaged),
        })?;
        Ok(Self {
            about,
            vault,
            name_database: |_| None,
            rows,
            path,
        })
    }

    /// Copies the backup's rows into an empty `store`, upgrades them, begins a new log with each peer, pauses the
    /// grants, and deletes the `DROPPED_ROWS`. Returns what a company has to review. After a
    /// failure the store must be discarded.
    ///
    /// # Errors
    /// If the backup's rows are unreadable or damaged, or if the store fails.
    pub fn restore_into(
        &mut self,
        store: &mut dyn Store,
        clock: impl FnOnce() -> Now,
        rng: &mut dyn CryptoRng,
    ) -> Result<PendingReview, Failure> {
        copy_rows(&mut self.rows, store, |error| {
            read_failure(&self.path, error)
        })?;
        store.check()?;

        let vault = &self.vault;
        let kind = self.about.kind.into_kind();
        let now = clock();
        let mut context = Context {
            vault,
            rng,
            now,
            name_database: self.name_database,
        };
        let converted = match self.rows.upgrade.rows(store, &mut context) {
            Ok(writes) => writes,
            Err(UpgradeError::Store(fault)) => return Err(fault.into()),
            Err(UpgradeError::Older) => return Err(read_failure(&self.path, ReadError::Older)),
        };
        store.commit(&converted)?;

        commit_steps(store, |view, after| {
            incarnation::prepare_page(view, vault, kind, now, rng, after)
        })?;

        let mut tx = Tx::new(store, vault, rng, now);
        for name in DROPPED_ROWS {
            tx.delete(&Key::meta(name));
        }
        let (writes, _) = tx.finish();
        store.commit(&writes)?;

        Ok(review::load_pending(&Tx::new(store, vault, rng, now))?)
    }
}

/// Commits all rows in batches of bounded size.
pub(crate) fn copy_rows(
    rows: &mut RowReader<impl Read>,
    store: &mut dyn Store,
    to_failure: impl Fn(ReadError) -> Failure,
) -> Result<(), Failure> {
    let mut batch = Batch::new();
    while let Some((key, value)) = rows.next_row().map_err(&to_failure)? {
        let size_bytes = batch.size_bytes() + key.len() + value.len();
        let is_full = size_bytes > BATCH_MAX_BYTES || batch.len() == RESTORE_WRITES_MAX;
        if is_full && !batch.is_empty() {
            store.commit(&std::mem::take(&mut batch))?;
        }
        batch.put(key, value);
    }
    Ok(store.commit(&batch)?)
}

/// Commits one step after another, until a step returns no cursor.
///
/// # Errors
/// The first fault of `step` or of a commit. Earlier steps stay committed.
pub fn commit_steps<Cursor>(
    store: &mut dyn Store,
    mut step: impl FnMut(&dyn View, Option<Cursor>) -> Result<(Batch, Option<Cursor>), StoreFault>,
) -> Result<(), StoreFault> {
    let mut cursor = None;
    loop {
        let (writes, next) = step(&*store, cursor)?;
        store.commit(&writes)?;
        if next.is_none() {
            return Ok(());
        }
        cursor = next;
    }
}

fn read_failure(path: &str, error: ReadError) -> Failure {
    let path = path.to_owned();
    match error {
        ReadError::File(error) => NodeRefusal::BackupUnread {
            path,
            detail: error.to_string(),
        },
        ReadError::NotABackup => NodeRefusal::NoBackup { path },
        ReadError::Newer { version } => NodeRefusal::BackupNewer { path, version },
        ReadError::Older => NodeRefusal::BackupOlder { path },
        ReadError::Damaged => NodeRefusal::BackupDamaged { path },
        ReadError::WrongPhrase => NodeRefusal::BackupWrongPhrase { path },
    }
    .into()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::memory_store::MemoryStore;

    #[test]
    fn each_of_many_peers_is_begun_anew() {
        let mut store = MemoryStore::default();
        let begun = commit_steps(&mut store, |view, after: Option<u8>| {
            let number = after.map_or(0, |after| after + 1);
            // Each step sees what the one before it wrote.
            assert_eq!(view.scan(&[], None, usize::MAX)?.len(), usize::from(number));
            let mut writes = Batch::new();
            writes.put(vec![number], Vec::new());
            Ok((writes, Some(number).filter(|number| *number < 5)))
        });
        begun.unwrap();
        assert_eq!(store.scan(&[], None, usize::MAX).unwrap().len(), 6);
    }
}
