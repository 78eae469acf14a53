//! Reads, opens and replaces the vault file.
//!
//! While the engine runs, it holds the only open vault. The file is always replaced atomically and
//! durably, so that a rotated key can't come back.
//!
//! Without its vault a home is lost. So a running node caches its content, and writes it again if
//! it is removed.
//!
//! A home on PostgreSQL has no such file. Its vault comes with the takeover, and is replaced in the
//! shard's row.

use std::{
    io::{self, Read},
    path::{Path, PathBuf},
    sync::{Arc, Mutex},
    thread,
    time::{Duration, Instant},
};

use allod_crypto::{LockedVault, Vault};
use allod_platform::{
    file::display_path,
    home::{Pinned, WithPath, open_file, replace_file},
    locked,
    process::is_out_of_files,
};
pub use allod_runtime::vault::{VaultSecret, set_passphrase};
use allod_runtime::{
    failure::{Failure, NodeRefusal},
    limits::{FILE_DESCRIPTOR_TIMEOUT, VAULT_MAX_BYTES},
    vault,
};
use allod_store::postgres::Shard;
use rand_core::CryptoRng;
use zeroize::Zeroizing;

use crate::config::Settings;

/// The file's name in the home.
pub const FILE: &str = crate::config::VAULT;

/// A home's vault file.
pub struct VaultFile {
    path: PathBuf,
    /// The home directory as it was at the start, if it could be opened.
    directory: Option<Pinned>,
    /// The current file. The mutex also serialises replacements.
    current: Mutex<Option<Pinned>>,
    in_database: Option<DatabaseVault>,
}

struct DatabaseVault {
    shard: Arc<Shard>,
    /// What the shard's row holds, from the takeover on. Reading it never waits for the database.
    bytes: Mutex<Option<Zeroizing<Vec<u8>>>>,
}

impl VaultFile {
    /// Refers to the vault file of this home, without reading it.
    #[must_use]
    pub fn for_home(home: &Path) -> Self {
        Self {
            path: home.join(FILE),
            directory: Pinned::open(home).ok(),
            current: Mutex::default(),
            in_database: None,
        }
    }

    /// Refers to the vault of this shard. It can be read after [`VaultFile::cache_bytes`].
    #[must_use]
    pub fn in_database(home: &Path, shard: Arc<Shard>) -> Self {
        Self {
            in_database: Some(DatabaseVault {
                shard,
                bytes: Mutex::default(),
            }),
            ..Self::for_home(home)
        }
    }

    /// Caches the bytes that the shard's row holds, as a takeover has found them.
    pub fn cache_bytes(&self, bytes: Zeroizing<Vec<u8>>) {
        if let Some(database) = &self.in_database {
            *locked(&database.bytes) = Some(bytes);
        }
    }

    /// The file's path.
    #[must_use]
    pub fn path(&self) -> &Path {
        &self.path
    }

    /// The home directory.
    #[must_use]
    pub fn home(&self) -> &Path {
        self.path.parent().unwrap_or(&self.path)
    }

    /// Reads the file without unlocking it.
    ///
    /// # Errors
    /// If the vault is missing, unreadable, damaged or from a newer program. `NodeRefusal::Standby`
    /// if it is in the database and this node has not taken over its shard.
    pub fn read(&self) -> Result<LockedVault, Failure> {
        let bytes = match &self.in_database {
            Some(database) => locked(&database.bytes)
                .clone()
                .ok_or(NodeRefusal::Standby {
                    shard: database.shard.number().into(),
                })?,
            None => self.read_file()?,
        };
        vault::read(&bytes)
    }

    fn read_file(&self) -> Result<Zeroizing<Vec<u8>>, Failure> {
        let mut bytes = Zeroizing::new(Vec::new());
        open_file(&self.path)
            .and_then(|file| file.take(VAULT_MAX_BYTES + 1).read_to_end(&mut bytes))
            .map_err(|error| self.read_failure(&error))?;

        if bytes.len() as u64 > VAULT_MAX_BYTES {
            return Err(NodeRefusal::VaultDamaged {}.into());
        }
        Ok(bytes)
    }

    /// The failure for a vault file that can't be read. For a missing file, it says whether the
    /// vault is in PostgreSQL instead.
    fn read_failure(&self, error: &io::Error) -> Failure {
        if error.kind() != io::ErrorKind::NotFound {
            return Failure::io(&self.path, error);
        }

        let settings = Settings::load(self.home());
        if settings.is_ok_and(|settings| settings.store.postgres.is_some()) {
            NodeRefusal::VaultInDatabase {}.into()
        } else {
            NodeRefusal::NoVault {
                home: display_path(self.home()),
            }
            .into()
        }
    }

    /// Unlocks the vault. A passphrase blocks the thread for a quarter of a second.
    ///
    /// # Errors
    /// As [`VaultFile::read`] and [`VaultSecret::unlock`].
    pub fn unlock(&self, key: &VaultSecret) -> Result<Vault, Failure> {
        key.unlock(&self.read()?)
    }

    /// Replaces the file atomically and durably.
    ///
    /// # Errors
    /// If the file can't be written, or this node can no longer write the shard that holds the
    /// vault.
    pub fn replace(&self, vault: &Vault, rng: &mut dyn CryptoRng) -> Result<(), Failure> {
        if let Some(database) = &self.in_database {
            let bytes = vault.to_bytes(rng);
            database.shard.replace_vault(&bytes)?;
            self.cache_bytes(bytes);
            return Ok(());
        }

        let mut current = locked(&self.current);
        *current = self.write(&vault.to_bytes(rng), current.take())?;
        Ok(())
    }

    /// Rewrites the file if it was removed, and returns whether it did. After a failure it can be
    /// called again.
    ///
    /// # Errors
    /// If the file can't be opened, or can't be written again.
    pub fn recreate_if_removed(&self) -> Result<bool, Failure> {
        let mut current = locked(&self.current);
        if self.in_database.is_some() || current.as_ref().is_some_and(Pinned::is_in_place) {
            return Ok(false);
        }

        match (Pinned::with_content(&self.path), &*current) {
            (Err(error), Some(removed)) if error.kind() == io::ErrorKind::NotFound => {
                let bytes = removed.content().with_path(&self.path)?;
                *current = self.write(&bytes, None)?;
                Ok(true)
            }
            (found, _) => {
                *current = Some(found.with_path(&self.path)?);
                Ok(false)
            }
        }
    }

    /// Replaces the file, and returns a handle that keeps its content available if the file is
    /// deleted. If file descriptors run out, it closes `spare` and retries for a while. It refuses
    /// if the home has been moved.
    fn write(&self, bytes: &[u8], mut spare: Option<Pinned>) -> Result<Option<Pinned>, Failure> {
        if self
            .directory
            .as_ref()
            .is_some_and(|directory| !directory.is_in_place())
        {
            return Err(NodeRefusal::HomeMoved {
                home: display_path(self.home()),
            }
            .into());
        }

        let began = Instant::now();
        while let Err(error) = replace_file(&self.path, bytes) {
            if !is_out_of_files(&error) || began.elapsed() > FILE_DESCRIPTOR_TIMEOUT {
                return Err(Failure::io(&self.path, &error));
            }
            // Connections of strangers can use up all descriptors for a while.
            if spare.take().is_none() {
                thread::sleep(Duration::from_millis(25));
            }
        }
        Ok(Pinned::with_content(&self.path).ok())
    }
}

#[cfg(test)]
mod tests {
    use std::fs::{self, File};

    use allod_platform::{
        isolation::{is_alone, passes_alone},
        rng,
    };

    use super::*;
    use crate::fixtures::TestHome;

    #[test]
    fn a_vault_is_never_written_over_that_of_another_home() {
        let old = TestHome::new(None);
        let new = TestHome::new(None);
        let file = VaultFile::for_home(&old.dir());
        let vault = file.unlock(&VaultSecret::None).unwrap();
        file.recreate_if_removed().unwrap();
        fs::rename(old.dir(), old.dir().with_file_name("away")).unwrap();
        fs::rename(new.dir(), old.dir()).unwrap();
        let theirs = fs::read(file.path()).unwrap();
        assert_eq!(
            file.replace(&vault, &mut rng()).unwrap_err().id,
            "node-home-moved"
        );
        assert_eq!(fs::read(file.path()).unwrap(), theirs);

        fs::remove_file(file.path()).unwrap();
        assert!(file.recreate_if_removed().is_err());
        assert!(!file.path().exists());
    }

    #[test]
    fn only_the_newest_vault_is_written_again() {
        let home = TestHome::new(None);
        let file = VaultFile::for_home(&home.dir());
        let mut vault = file.unlock(&VaultSecret::None).unwrap();
        assert!(!file.recreate_if_removed().unwrap());

        let oldest = fs::read(file.path()).unwrap();
        vault.set_store_created();
        file.replace(&vault, &mut rng()).unwrap();
        let newest = fs::read(file.path()).unwrap();
        assert!(!file.recreate_if_removed().unwrap() && newest != oldest);

        for _ in 0..2 {
            fs::remove_file(file.path()).unwrap();
            assert!(file.recreate_if_removed().unwrap());
            assert_eq!(fs::read(file.path()).unwrap(), newest);
        }

        // A file that the owner put there counts as the newest.
        fs::rename(file.path(), home.dir().join("moved")).unwrap();
        fs::write(file.path(), &oldest).unwrap();
        assert!(!file.recreate_if_removed().unwrap());

        fs::remove_file(file.path()).unwrap();
        assert!(file.recreate_if_removed().unwrap());
        assert_eq!(fs::read(file.path()).unwrap(), oldest);
    }

    #[test]
    fn a_vault_is_replaced_also_where_others_have_all_files_open_that_a_process_may_have() {
        if !is_alone() {
            let test =
                "a_vault_is_replaced_also_where_others_have_all_files_open_that_a_process_may_have";
            passes_alone("ulimit -n 64", &format!("vault_file::tests::{test}"));
            return;
        }

        let home = TestHome::new(None);
        let file = VaultFile::for_home(&home.dir());
        let mut vault = file.unlock(&VaultSecret::None).unwrap();
        file.recreate_if_removed().unwrap();
        let mut others = Vec::new();
        let full = loop {
            match File::open("/dev/null") {
                Ok(other) => others.push(other),
                Err(error) => break error,
            }
        };
        assert_eq!(full.raw_os_error(), Some(libc::EMFILE));

        vault.set_store_created();
        file.replace(&vault, &mut rng()).unwrap();
        drop(others);
        assert!(file.unlock(&VaultSecret::None).unwrap().store_created());
    }

    #[test]
    fn a_passphrase_opens_the_vault_however_its_accents_are_typed() {
        let composed = "un bel \u{e9}t\u{e9} chaud";
        let apart = "un bel e\u{301}te\u{301} chaud";
        for set in [composed, apart] {
            let home = TestHome::new(Some(set));
            let file = VaultFile::for_home(&home.dir());
            for typed in [composed, apart] {
                file.unlock(&VaultSecret::Passphrase(typed.to_owned().into()))
                    .unwrap();
            }
        }
    }

    #[test]
    fn a_passphrase_that_was_changed_opens_it_however_its_accents_are_typed() {
        let composed = "\u{e9}t\u{e9}";
        let apart = "e\u{301}te\u{301}";
        let home = TestHome::new(None);
        let file = VaultFile::for_home(&home.dir());
        let mut vault = file.unlock(&VaultSecret::None).unwrap();
        for set in [composed, apart] {
            set_passphrase(
                &mut vault,
                Some(&Zeroizing::new(set.to_owned())),
                &mut rng(),
            );
            file.replace(&vault, &mut rng()).unwrap();
            for typed in [composed, apart] {
                file.unlock(&VaultSecret::Passphrase(typed.to_owned().into()))
                    .unwrap();
            }
        }
    }
}
