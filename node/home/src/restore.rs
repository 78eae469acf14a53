//! Restores a home from a backup.
//!
//! As in `init`, the home is marked as unfinished until the last write. So rows can be stored while they are read, and
//! everything is deleted if a part fails to open. The vault keeps its content, and gets a new vault key and the new
//! passphrase. An existing home is never touched.

use std::{
    io::Read,
    path::{Path, PathBuf},
};

use allod_core::{
    backup::{About, ClosedBackup, OpenBackup, ReadError, Rows},
    failure::{Failure, NodeRefusal},
    limits::{BATCH_MAX_BYTES, RESTORE_WRITES_MAX},
};
use allod_crypto::{Phrase, UnlockError, Vault, VaultError};
use allod_network::ports;
use allod_platform::{
    home::{WithPath, replace_file},
    rng,
};
use allod_protocol::{
    operations::{
        restore as incarnation,
        review::{self, Waiting},
    },
    step::{
        store::{Batch, Store, StoreFault, View},
        table,
        tx::Tx,
    },
};
use allod_store::EngineName;
use rand_core::CryptoRng;
use zeroize::Zeroizing;

use super::{
    clock,
    clock::Clock,
    init::{STORE, Unfinished},
    passphrase, vault_file,
    vault_file::protect,
};
use crate::config::Settings;

/// The options of a restore.
pub struct RestoreOptions {
    pub home: PathBuf,
    pub engine: EngineName,
    /// The backup's path, for error messages.
    pub path: String,
    /// The 24 words, as they were typed.
    pub phrase: Zeroizing<String>,
    /// The new passphrase. With `None`, anybody who can read the vault file can open it.
    pub passphrase: Option<Zeroizing<String>>,
}

/// Reads a backup's header.
pub fn read_backup<R: Read>(input: R, path: &str) -> Result<ClosedBackup<R>, Failure> {
    ClosedBackup::read(input).map_err(|error| read_failure(path, error))
}

/// Restores a home, and returns the backup's metadata. It blocks, and leaves nothing behind if it fails.
pub fn restore(backup: ClosedBackup<impl Read>, options: RestoreOptions) -> Result<(About, Waiting), Failure> {
    clock::confirm()?;
    let RestoreOptions { home: dir, engine, path, phrase, passphrase } = options;
    let passphrase = passphrase.map(passphrase::checked).transpose()?;
    let phrase = Phrase::parse(&phrase).map_err(NodeRefusal::bad_phrase)?;
    let unread = |error: ReadError| read_failure(&path, error);
    let OpenBackup { about, vault, mut rows } = backup.open(&phrase).map_err(unread)?;
    let vault = Vault::read(&vault).map_err(|error| match error {
        VaultError::Damaged => unread(ReadError::Damaged),
        VaultError::Newer { version } => unread(ReadError::Newer { version: version.into() }),
    })?;
    let mut vault = vault.unlock_phrase(&phrase).map_err(|error| match error {
        UnlockError::TooLittleMemory { kib } => NodeRefusal::TooLittleMemory { kib: kib.into() }.into(),
        UnlockError::Wrong | UnlockError::Damaged => unread(ReadError::Damaged),
    })?;
    let unfinished = Unfinished::begin(&dir)?;
    let rng = &mut rng();
    let made = fill(&dir, engine, &about, &mut rows, &vault, &unread, rng).and_then(|waiting| {
        protect(&mut vault, passphrase.as_ref(), rng);
        vault.set_store_created();
        replace_file(&dir.join(vault_file::FILE), &vault.to_bytes(rng)).with_path(&dir)?;
        Ok(waiting)
    });
    match made {
        Ok(waiting) => unfinished.finish().map(|()| (about, waiting)),
        Err(failure) => {
            unfinished.give_up();
            Err(failure)
        }
    }
}

/// Creates the whole home except its vault. Returns what a company has to review.
fn fill(
    dir: &Path,
    engine: EngineName,
    about: &About,
    rows: &mut Rows<impl Read>,
    vault: &Vault,
    unread: &impl Fn(ReadError) -> Failure,
    rng: &mut dyn CryptoRng,
) -> Result<Waiting, Failure> {
    Unfinished::furnish(dir, &settings_of(about, engine)).with_path(dir)?;
    let mut store = allod_store::open(engine, &dir.join(STORE), false)?;
    let mut batch = Batch::new();
    while let Some((key, value)) = rows.next_row().map_err(unread)? {
        let size_bytes = batch.size_bytes() + key.len() + value.len();
        if !batch.is_empty() && (size_bytes > BATCH_MAX_BYTES || batch.len() == RESTORE_WRITES_MAX) {
            store.commit(&std::mem::take(&mut batch))?;
        }
        batch.put(key, value);
    }
    store.commit(&batch).and_then(|()| store.check())?;
    // With all rows stored and checked, a new log begins with each peer and the grants are suspended.
    let (kind, now) = (about.kind.into_kind(), Clock::start().now());
    step_by_step(&mut *store, |view, after| incarnation::begin(view, vault, kind, now, rng, after))?;
    // Without this row, `allod_app::pairing` stops trying the counter codes that the backup lists.
    let mut tx = Tx::new(&*store, vault, rng, now);
    tx.delete(&table::Key::meta("retries/not-restored"));
    // A move that waits in the backup may have been cancelled since, so the person has to agree to it again.
    tx.delete(&table::Key::meta("move_agreed"));
    let (writes, _) = tx.finish();
    store.commit(&writes)?;
    Ok(review::waiting(&Tx::new(&*store, vault, rng, now))?)
}

/// The settings from the backup, with this machine's store engine.
fn settings_of(about: &About, engine: EngineName) -> Settings {
    let mut settings = Settings::new(about.node.clone(), about.name.clone(), about.kind, ports::free(&mut rng()));
    settings.carry = about.carry;
    if let Some(listen) = &about.listen {
        settings.listen.clone_from(listen);
    }
    settings.announce.clone_from(&about.announce);
    settings.store.engine = engine;
    settings
}

/// Commits one step after another, until a step returns no cursor.
pub(super) fn step_by_step<At>(
    store: &mut dyn Store,
    mut step: impl FnMut(&dyn View, Option<At>) -> Result<(Batch, Option<At>), StoreFault>,
) -> Result<(), StoreFault> {
    let mut after = None;
    loop {
        let (writes, next) = step(&*store, after)?;
        store.commit(&writes)?;
        match next {
            Some(_) => after = next,
            None => return Ok(()),
        }
    }
}

fn read_failure(path: &str, error: ReadError) -> Failure {
    let path = path.to_owned();
    match error {
        ReadError::File(error) => NodeRefusal::BackupUnread { path, detail: error.to_string() },
        ReadError::NoBackup => NodeRefusal::NoBackup { path },
        ReadError::Newer { version } => NodeRefusal::BackupNewer { path, version },
        ReadError::Damaged => NodeRefusal::BackupDamaged { path },
        ReadError::WrongPhrase => NodeRefusal::BackupWrongPhrase { path },
    }
    .into()
}

#[cfg(test)]
mod tests {
    use allod_store::MemoryStore;

    use super::*;

    #[test]
    fn each_of_many_peers_is_begun_anew() {
        let mut store = MemoryStore::default();
        let begun = step_by_step(&mut store, |view, after: Option<u8>| {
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
