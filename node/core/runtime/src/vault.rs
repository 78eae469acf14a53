//! Opens a vault and sets its passphrase, wherever its bytes are kept.

use allod_crypto::{
    LockedVault, Phrase, Protection, ProtectionKind, UnlockError, Vault, VaultError,
};
use rand_core::CryptoRng;
use unicode_normalization::UnicodeNormalization;
use zeroize::Zeroizing;

use crate::{
    failure::{Failure, NodeRefusal},
    recovery_sheet::RecoverySheet,
};

/// The secret that opens a vault.
pub enum VaultSecret {
    Passphrase(Zeroizing<String>),
    /// The 24 words, as they were typed, perhaps with numbers or commas.
    Phrase(Zeroizing<String>),
    /// No secret, for a vault without a passphrase.
    None,
}

impl VaultSecret {
    /// Unlocks a vault. A passphrase blocks the thread for a quarter of a second.
    ///
    /// # Errors
    /// If the secret is wrong or of the wrong kind, if the vault is damaged, or if there is too
    /// little memory to check a passphrase.
    pub fn unlock(&self, locked: &LockedVault) -> Result<Vault, Failure> {
        let (opened, refusal_if_wrong) = match self {
            Self::Passphrase(_) if locked.protection() == ProtectionKind::None => {
                return Err(NodeRefusal::NoPassphraseSet {}.into());
            }
            Self::None if locked.protection() == ProtectionKind::Passphrase => {
                return Err(NodeRefusal::NoPassphrase {}.into());
            }
            Self::Passphrase(passphrase) => {
                let passphrase = normalized(passphrase);
                (
                    locked.unlock_passphrase(passphrase.as_bytes()),
                    NodeRefusal::WrongPassphrase {},
                )
            }
            Self::Phrase(words) => {
                let words = RecoverySheet::parse(words).words;
                let phrase = Phrase::parse(&words).map_err(NodeRefusal::bad_phrase)?;
                (locked.unlock_phrase(&phrase), NodeRefusal::WrongPhrase {})
            }
            Self::None => (locked.unlock_unprotected(), NodeRefusal::VaultDamaged {}),
        };

        opened.map_err(|error| match error {
            UnlockError::Wrong => refusal_if_wrong.into(),
            UnlockError::Damaged => NodeRefusal::VaultDamaged {}.into(),
            UnlockError::TooLittleMemory { kib } => {
                NodeRefusal::TooLittleMemory { kib: kib.into() }.into()
            }
        })
    }
}

/// Reads a vault's bytes without unlocking it.
///
/// # Errors
/// `NodeRefusal::VaultDamaged`, or `NodeRefusal::VaultNewer` if a newer program wrote it.
pub fn read(bytes: &[u8]) -> Result<LockedVault, Failure> {
    Vault::read(bytes).map_err(|error| match error {
        VaultError::Damaged => NodeRefusal::VaultDamaged {}.into(),
        VaultError::Newer { version } => NodeRefusal::VaultNewer {
            version: version.into(),
        }
        .into(),
    })
}

/// Sets the vault's passphrase, or none. Takes a quarter of a second.
pub fn set_passphrase(
    vault: &mut Vault,
    passphrase: Option<&Zeroizing<String>>,
    rng: &mut dyn CryptoRng,
) {
    let normalized = passphrase.map(normalized);
    let protection = match &normalized {
        Some(text) => Protection::Passphrase(text.as_bytes()),
        None => Protection::None,
    };
    vault.set_passphrase(protection, rng);
}

/// Normalises a passphrase to NFC, so that every keyboard gives the same bytes.
#[must_use]
pub fn normalized(passphrase: &Zeroizing<String>) -> Zeroizing<String> {
    // NFC at most triples the length. One allocation is therefore enough, and leaves no copy
    // behind.
    let mut normalized = Zeroizing::new(String::with_capacity(passphrase.len() * 3));
    normalized.extend(passphrase.nfc());
    normalized
}
