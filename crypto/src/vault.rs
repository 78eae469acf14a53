//! The vault, a small file with the keys to everything that is stored (`docs/protocol/files.md`
//! §21).
//!
//! ```text
//! passphrase ─Argon2id─┐
//!                      ├─ slot ─> vault key ─> root, index key, 256 bucket keys ─> rows
//! phrase (root) ─HKDF──┘
//! ```
//!
//! [`Vault::read`] yields a [`LockedVault`], which the passphrase or the recovery phrase opens.
//! Without a passphrase, the vault key is in the file in the clear. An open vault keeps the
//! passphrase's derived key, so it can change the vault key without asking again. Changing the
//! passphrase also changes the vault key, or the old passphrase and an old file would open the
//! current vault.
//!
//! Each stored row belongs to one of 256 buckets, and is sealed under that bucket's key. Removing
//! data rotates the key. [`Vault::begin_rotation`] generates the new key and keeps the old one
//! while the rows are resealed. [`Vault::finish_rotation`] drops the old key and generates a new
//! vault key. The vault is saved between the two, so a crash loses nothing.
//!
//! Nothing here touches a file. The caller writes the bytes to disk.

mod file;
pub(crate) mod passphrase;

use std::{cell::RefCell, collections::VecDeque};

use file::{UnlockSlot, VaultFile};
use passphrase::{Cost, PassphraseKey};
use rand_core::CryptoRng;
use zeroize::Zeroizing;

use crate::{
    identity::SigningIdentity,
    key::{SecretKey, ct_eq},
    phrase::Phrase,
    seal::{Domain, OpenError, Padding, open, seal},
};

/// The number of buckets. Removing data reseals only the rows of one of them.
pub const BUCKETS: usize = 256;

/// How many expanded signing keys an open vault caches.
const SIGNERS_MAX: usize = 16;

/// How the vault is to be protected.
#[derive(Clone, Copy)]
pub enum Protection<'a> {
    /// The passphrase as UTF-8 in NFC, so that every keyboard yields the same bytes.
    Passphrase(&'a [u8]),
    /// Anybody who can read the file can open the vault.
    None,
}

/// How an existing vault is protected. The recovery phrase opens either kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProtectionKind {
    /// A passphrase is needed.
    Passphrase,
    /// The vault key is in the file in the clear.
    None,
}

/// Why a file cannot be read as a vault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum VaultError {
    /// Its checksum or its layout is invalid.
    #[error("the vault file is damaged")]
    Damaged,
    /// A newer program wrote it.
    #[error("the vault file has version {version}, which is newer than this program")]
    Newer {
        /// The version in the file.
        version: u16,
    },
}

/// Why a vault cannot be unlocked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum UnlockError {
    /// The passphrase or the recovery phrase is wrong.
    #[error("this does not open the vault")]
    Wrong,
    /// The slot opened, but the content is invalid.
    #[error("the vault opens, but what it holds is damaged")]
    Damaged,
    /// The memory for Argon2 cannot be allocated.
    #[error("the passphrase takes {kib} KiB of memory to check, and they are not there")]
    TooLittleMemory {
        /// The memory that the vault file demands, in KiB.
        kib: u32,
    },
}

/// A rotation of this bucket is in progress. Starting another would lose the rows that are still
/// sealed under the older bucket key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("bucket {bucket} is being rotated already")]
pub struct RotationInProgress {
    /// The bucket's number.
    pub bucket: u8,
}

/// The key that seals one 256th of all stored rows, and the previous key while it is being rotated.
pub struct Bucket {
    generation: u32,
    key: SecretKey,
    previous: Option<(u32, SecretKey)>,
}

impl Bucket {
    fn random(rng: &mut dyn CryptoRng) -> Bucket {
        Bucket {
            generation: 0,
            key: SecretKey::random(rng),
            previous: None,
        }
    }

    /// How often the key has been rotated. It is stored in front of each sealed row.
    pub fn generation(&self) -> u32 {
        self.generation
    }

    /// The current key, under which this bucket's rows are sealed.
    pub fn key(&self) -> &SecretKey {
        &self.key
    }

    /// The generation and key that a rotation in progress is replacing.
    pub fn previous(&self) -> Option<(u32, &SecretKey)> {
        self.previous
            .as_ref()
            .map(|(generation, key)| (*generation, key))
    }

    /// The bucket's key of this generation: the current one, or the previous one during a rotation.
    /// `None` for any other.
    pub fn key_of(&self, generation: u32) -> Option<&SecretKey> {
        if generation == self.generation {
            return Some(&self.key);
        }
        self.previous()
            .filter(|(previous, _)| *previous == generation)
            .map(|(_, key)| key)
    }
}

/// An open vault.
pub struct Vault {
    vault_key: SecretKey,
    passphrase: Option<PassphraseKey>,
    root: Phrase,
    index_key: SecretKey,
    store_created: bool,
    buckets: Vec<Bucket>,
    /// Recently used signing keys, newest first. Expanding one costs as much as a signature. They
    /// are boxed so that reordering copies no key.
    signers: RefCell<VecDeque<Box<SigningIdentity>>>,
}

impl Vault {
    /// Creates a vault for a new home, and the recovery phrase that its owner must write down.
    ///
    /// # Panics
    /// If the 64 MiB for Argon2 can't be allocated.
    pub fn create(protection: Protection<'_>, rng: &mut dyn CryptoRng) -> (Vault, Phrase) {
        let phrase = Phrase::random(rng);
        let vault = Vault::create_at_cost(protection, &phrase, Cost::DEFAULT, rng);
        (vault, phrase)
    }

    /// Creates a vault with fresh keys, which `phrase` can recover. `cost` has the Argon2
    /// parameters for its passphrase.
    fn create_at_cost(
        protection: Protection<'_>,
        phrase: &Phrase,
        cost: Cost,
        rng: &mut dyn CryptoRng,
    ) -> Vault {
        Vault {
            vault_key: SecretKey::random(rng),
            passphrase: new_passphrase_key(protection, cost, rng),
            root: Phrase::from_root(phrase.root().expose()),
            index_key: SecretKey::random(rng),
            store_created: false,
            buckets: (0..BUCKETS).map(|_| Bucket::random(rng)).collect(),
            signers: RefCell::default(),
        }
    }

    /// Parses a vault file without unlocking it.
    ///
    /// # Errors
    /// [`VaultError`] if the file is damaged or has a newer version.
    pub fn read(bytes: &[u8]) -> Result<LockedVault, VaultError> {
        VaultFile::decode(bytes).map(LockedVault)
    }

    /// An explicit copy, which later changes of either vault do not reach.
    #[must_use]
    pub fn duplicate(&self) -> Vault {
        let duplicate_bucket = |bucket: &Bucket| Bucket {
            generation: bucket.generation,
            key: bucket.key.duplicate(),
            previous: bucket
                .previous()
                .map(|(generation, key)| (generation, key.duplicate())),
        };
        Vault {
            vault_key: self.vault_key.duplicate(),
            passphrase: self.passphrase.as_ref().map(|passphrase| PassphraseKey {
                cost: passphrase.cost,
                salt: passphrase.salt,
                key: passphrase.key.duplicate(),
            }),
            root: Phrase::from_root(self.root.root().expose()),
            index_key: self.index_key.duplicate(),
            store_created: self.store_created,
            buckets: self.buckets.iter().map(duplicate_bucket).collect(),
            signers: RefCell::default(),
        }
    }

    /// Changes or removes the passphrase, and replaces the vault key. The recovery phrase stays the
    /// same.
    ///
    /// # Panics
    /// If the 64 MiB for Argon2 can't be allocated.
    pub fn set_passphrase(&mut self, protection: Protection<'_>, rng: &mut dyn CryptoRng) {
        self.passphrase = new_passphrase_key(protection, Cost::DEFAULT, rng);
        self.vault_key = SecretKey::random(rng);
    }

    /// Generates a new key for the bucket and keeps the old one until [`Vault::finish_rotation`].
    ///
    /// # Errors
    /// [`RotationInProgress`] if the bucket's previous rotation is not finished.
    pub fn begin_rotation(
        &mut self,
        bucket: u8,
        rng: &mut dyn CryptoRng,
    ) -> Result<(), RotationInProgress> {
        let slot = &mut self.buckets[usize::from(bucket)];
        if slot.previous.is_some() {
            return Err(RotationInProgress { bucket });
        }

        let generation = slot
            .generation
            .checked_add(1)
            .expect("nobody removes four billion records");
        let old = std::mem::replace(&mut slot.key, SecretKey::random(rng));
        slot.previous = Some((slot.generation, old));
        slot.generation = generation;
        Ok(())
    }

    /// Drops the bucket's old key and changes the vault key, so the next vault file opens neither
    /// old vault files nor old rows. Calling it twice is harmless.
    pub fn finish_rotation(&mut self, bucket: u8, rng: &mut dyn CryptoRng) {
        self.buckets[usize::from(bucket)].previous = None;
        self.vault_key = SecretKey::random(rng);
    }

    /// Records that the store exists, so that a missing store is later recognised as lost and not
    /// as new.
    pub fn set_store_created(&mut self) {
        self.store_created = true;
    }

    /// Whether [`Vault::set_store_created`] was ever called.
    pub fn store_created(&self) -> bool {
        self.store_created
    }

    /// Whether the vault has a passphrase.
    pub fn protection(&self) -> ProtectionKind {
        match self.passphrase {
            Some(_) => ProtectionKind::Passphrase,
            None => ProtectionKind::None,
        }
    }

    /// The keys that seal the rows of the bucket with this number.
    pub fn bucket(&self, bucket: u8) -> &Bucket {
        &self.buckets[usize::from(bucket)]
    }

    /// The HMAC key with which names are hashed before they become part of a store key.
    pub fn index_key(&self) -> &SecretKey {
        &self.index_key
    }

    /// Signs with the Ed25519 key of `seed`, as [`SigningIdentity::sign`] does. The most recently
    /// used keys are cached, since expanding a seed costs as much as a signature.
    pub fn sign(&self, seed: &[u8; 32], domain: &'static str, bytes: &[u8]) -> [u8; 64] {
        let mut signers = self.signers.borrow_mut();
        let position = signers
            .iter()
            .position(|signer| ct_eq(signer.to_bytes().as_slice(), seed));
        let cached = position.and_then(|index| signers.remove(index));
        let signer = cached.unwrap_or_else(|| Box::new(SigningIdentity::from_bytes(seed)));

        let signature = signer.sign(domain, bytes);
        signers.push_front(signer);
        signers.truncate(SIGNERS_MAX);
        signature
    }

    /// The key of backup files. The recovery phrase yields the same key without this vault.
    pub fn backup_key(&self) -> SecretKey {
        self.root.backup_key()
    }

    /// The recovery phrase, for a phone, which shows it only when its owner first makes a backup.
    pub fn phrase(&self) -> &Phrase {
        &self.root
    }

    /// The bytes of the vault file. The caller must replace the old file atomically and durably.
    pub fn to_bytes(&self, rng: &mut dyn CryptoRng) -> Zeroizing<Vec<u8>> {
        // The vault key is stored twice: for the passphrase (or in the clear), and for the recovery
        // phrase.
        let vault_key = self.vault_key.expose();
        let open_slot = match &self.passphrase {
            None => UnlockSlot::Clear(self.vault_key.duplicate()),
            Some(passphrase) => UnlockSlot::Passphrase {
                cost: passphrase.cost,
                salt: passphrase.salt,
                sealed: seal(
                    &passphrase.key,
                    Domain::VaultSlot,
                    &file::passphrase_slot_aad(passphrase.cost, &passphrase.salt),
                    vault_key,
                    Padding::None,
                    rng,
                ),
            },
        };

        let root_slot = seal(
            &self.root.slot_key(),
            Domain::VaultSlot,
            &file::root_slot_aad(),
            vault_key,
            Padding::None,
            rng,
        );

        let aad = file::content_aad(self.protection());
        let content = seal(
            &self.vault_key,
            Domain::VaultContent,
            &aad,
            &file::encode_content(self),
            Padding::None,
            rng,
        );

        VaultFile {
            unlock_slot: open_slot,
            root_slot,
            content,
        }
        .encode()
    }
}

/// A parsed vault file that is not unlocked yet. Unlocking can be retried after a wrong passphrase.
pub struct LockedVault(VaultFile);

impl LockedVault {
    /// Whether the vault has a passphrase.
    pub fn protection(&self) -> ProtectionKind {
        self.0.protection()
    }

    /// Opens the vault with its passphrase. If it has none, every passphrase is wrong.
    ///
    /// # Errors
    /// [`UnlockError`] if the passphrase is wrong, the content is damaged, or Argon2 lacks memory.
    pub fn unlock_passphrase(&self, passphrase: &[u8]) -> Result<Vault, UnlockError> {
        let UnlockSlot::Passphrase { cost, salt, sealed } = &self.0.unlock_slot else {
            return Err(UnlockError::Wrong);
        };
        let key = cost
            .derive_key(passphrase, salt)
            .ok_or(UnlockError::TooLittleMemory {
                kib: cost.memory_kib,
            })?;
        self.unlock_slot(&key, &file::passphrase_slot_aad(*cost, salt), sealed)
    }

    /// Opens a vault that has no passphrase.
    pub fn unlock_unprotected(&self) -> Result<Vault, UnlockError> {
        match &self.0.unlock_slot {
            UnlockSlot::Clear(vault_key) => self.unlock_content(vault_key.duplicate()),
            UnlockSlot::Passphrase { .. } => Err(UnlockError::Wrong),
        }
    }

    /// Opens the vault with its recovery phrase.
    pub fn unlock_phrase(&self, phrase: &Phrase) -> Result<Vault, UnlockError> {
        self.unlock_slot(
            &phrase.slot_key(),
            &file::root_slot_aad(),
            &self.0.root_slot,
        )
    }

    /// Opens the vault through one of its slots. A slot, `sealed`, is a copy of the vault key under
    /// a `key` that comes from the passphrase or the recovery phrase.
    fn unlock_slot(
        &self,
        key: &SecretKey,
        aad: &[u8],
        sealed: &[u8],
    ) -> Result<Vault, UnlockError> {
        let vault_key = open(key, Domain::VaultSlot, aad, sealed, Padding::None)
            .map_err(|OpenError| UnlockError::Wrong)?;
        self.unlock_content(SecretKey::from_slice(&vault_key).ok_or(UnlockError::Damaged)?)
    }

    /// Decrypts the vault's content with the vault key, and returns the open vault. Any failure
    /// means damage, since the key came from the file itself.
    fn unlock_content(&self, vault_key: SecretKey) -> Result<Vault, UnlockError> {
        let aad = file::content_aad(self.protection());
        let content = open(
            &vault_key,
            Domain::VaultContent,
            &aad,
            &self.0.content,
            Padding::None,
        )
        .map_err(|OpenError| UnlockError::Damaged)?;
        let content = file::decode_content(&content).map_err(|_| UnlockError::Damaged)?;

        let passphrase = match (&self.0.unlock_slot, content.passphrase_key) {
            (UnlockSlot::Clear(_), None) => None,
            (UnlockSlot::Passphrase { cost, salt, .. }, Some(key)) => Some(PassphraseKey {
                cost: *cost,
                salt: *salt,
                key,
            }),
            _ => return Err(UnlockError::Damaged),
        };

        Ok(Vault {
            vault_key,
            passphrase,
            root: content.root,
            index_key: content.index_key,
            store_created: content.store_created,
            buckets: content.buckets,
            signers: RefCell::default(),
        })
    }
}

opaque_debug!(Vault, LockedVault);

/// Derives the key of a new passphrase with Argon2id and a fresh salt. `None` if the vault is to
/// have no passphrase.
fn new_passphrase_key(
    protection: Protection<'_>,
    cost: Cost,
    rng: &mut dyn CryptoRng,
) -> Option<PassphraseKey> {
    match protection {
        Protection::None => None,
        Protection::Passphrase(passphrase) => {
            let mut salt = [0; 32];
            rng.fill_bytes(&mut salt);
            let key = cost
                .derive_key(passphrase, &salt)
                .expect("a machine that runs a node has 64 MiB to spare");
            Some(PassphraseKey { cost, salt, key })
        }
    }
}

#[cfg(test)]
mod tests;
