//! Restores a home from a backup.
//!
//! As in `init`, the home is marked as unfinished until the last write. So rows can be stored while
//! they are read, and everything is deleted if a part fails to open. The vault keeps its content,
//! and gets a new vault key and the new passphrase. An existing home is never touched.

mod erasures;

use std::{
    io::Read,
    path::{Path, PathBuf},
};

use allod_crypto::{Phrase, Vault};
use allod_network::ports;
use allod_platform::{
    home::{WithPath, replace_file},
    rng,
};
use allod_protocol::{
    operations::{restore::has_paused_grants, review::PendingReview},
    step::{store::Store, tx::Tx},
};
pub use allod_runtime::restore::read_backup;
use allod_runtime::{
    backup::{BackupMetadata, ClosedBackup},
    failure::{Failure, NodeRefusal},
    kind::ConfiguredKind,
    restore::UnlockedBackup,
};
use allod_store::{EngineName, IfMissing};
use zeroize::Zeroizing;

use self::erasures::Siblings;
use super::{
    clock::{self, Clock},
    init::{STORE, Unfinished},
    passphrase,
    vault_file::{self, set_passphrase},
};
use crate::config::{GatewaySettings, Settings};

/// The options of a restore.
pub struct RestoreOptions {
    pub home: PathBuf,
    pub engine: EngineName,
    /// The backup's path, for error messages.
    pub path: String,
    /// The folder that the backup is in, if that is known. A company repeats the erasures that the
    /// later backups there hold.
    pub folder: Option<PathBuf>,
    /// The 24 words, as they were typed.
    pub phrase: Zeroizing<String>,
    /// The new passphrase. With `None`, anybody who can read the vault file can open it.
    pub passphrase: Option<Zeroizing<String>>,
}

/// What a restore has brought back, and what now waits for the owner.
#[derive(Debug)]
pub struct Restored {
    pub about: BackupMetadata,
    pub review: PendingReview,
    /// Whether a person has loans to resume. A company's are part of its review.
    pub has_paused_loans: bool,
}

/// Restores a home. It blocks, and leaves nothing behind if it fails.
///
/// # Errors
/// If the passphrase is rejected, the phrase is wrong, the backup is damaged or of an unsupported
/// version, or the directory is taken or can't be written.
pub fn restore(
    backup: ClosedBackup<impl Read>,
    options: RestoreOptions,
) -> Result<Restored, Failure> {
    clock::require_after_1970()?;
    let RestoreOptions {
        home: dir,
        engine,
        path,
        folder,
        phrase,
        passphrase,
    } = options;
    let passphrase = passphrase.map(passphrase::validate).transpose()?;
    let mut opened = UnlockedBackup::new(backup, path, &phrase)?;
    let siblings = Siblings {
        node_id: &opened.about.node_id.clone(),
        phrase: &Phrase::parse(&phrase).map_err(NodeRefusal::bad_phrase)?,
        folder: folder.as_deref(),
    };
    let unfinished = Unfinished::begin(&dir)?;

    match write_home(&dir, engine, &mut opened, &siblings, passphrase.as_ref()) {
        Ok(restored) => {
            unfinished.finish()?;
            Ok(restored)
        }
        Err(failure) => {
            unfinished.discard();
            Err(failure)
        }
    }
}

/// Writes the settings, the store and the vault.
fn write_home(
    dir: &Path,
    engine: EngineName,
    backup: &mut UnlockedBackup<impl Read>,
    siblings: &Siblings<'_>,
    passphrase: Option<&Zeroizing<String>>,
) -> Result<Restored, Failure> {
    let mut store = create_store(dir, &backup.about, engine)?;
    let now = || Clock::start().now();
    let rng = &mut rng();
    backup.name_database = allod_store::postgres::DatabaseTarget::name_of;
    let review = backup.restore_into(&mut *store, now, rng)?;
    if backup.about.kind == ConfiguredKind::Company {
        siblings.repeat_erasures(&mut *store, &backup.vault, now())?;
    }
    let has_paused_loans = backup.about.kind != ConfiguredKind::Company
        && has_paused_grants(&Tx::new(&*store, &backup.vault, rng, now()))?;
    drop(store);

    write_vault(dir, &mut backup.vault, passphrase)?;
    Ok(Restored {
        about: backup.about.clone(),
        review,
        has_paused_loans,
    })
}

/// Writes the settings that a backup or a move brings, and creates an empty store.
pub(crate) fn create_store(
    dir: &Path,
    about: &BackupMetadata,
    engine: EngineName,
) -> Result<Box<dyn Store>, Failure> {
    Unfinished::write_skeleton(dir, &settings_from_backup(about, engine)).with_path(dir)?;
    GatewaySettings::restore(dir, &about.gateway)?;
    Ok(allod_store::open(
        engine,
        &dir.join(STORE),
        IfMissing::Create,
    )?)
}

/// Writes the vault of a home whose store is filled, under a new passphrase.
pub(crate) fn write_vault(
    dir: &Path,
    vault: &mut Vault,
    passphrase: Option<&Zeroizing<String>>,
) -> Result<(), Failure> {
    let rng = &mut rng();
    set_passphrase(vault, passphrase, rng);
    vault.set_store_created();
    Ok(replace_file(&dir.join(vault_file::FILE), &vault.to_bytes(rng)).with_path(dir)?)
}

/// The settings from the backup, with this machine's store engine.
fn settings_from_backup(metadata: &BackupMetadata, engine: EngineName) -> Settings {
    let mut settings = Settings::new(
        metadata.node_id.clone(),
        metadata.name.clone(),
        metadata.kind,
        ports::choose_free(&mut rng()),
    );
    settings.carry = metadata.carry;
    settings.listen.clone_from(&metadata.listen);
    settings.announce.clone_from(&metadata.announce);
    settings.store.engine = engine;
    settings
}
