//! Every piece of cryptography that Allod does, as functions from bytes to bytes.
//!
//! Nothing here touches a file, a clock or a socket, and the caller supplies the random source. Start with [`seal()`] and [`open()`], which
//! encrypt everything at rest and in transit, and with [`SecretKey`]. The [`Vault`] and its [`Phrase`] protect a home and its backups. An
//! [`Invitation`] starts the pairing handshake, which yields a [`RelationshipSecret`]. Its [`KeySchedule`] has the keys for sessions, and
//! the [`ChainValue`] of each log.
//!
//! `docs/PROTOCOL.md` specifies the exact layouts, and `vectors/*.json` tests them.

#![forbid(unsafe_code)]

/// Implements a `Debug` that prints only the type's name, so that no key can reach a log.
macro_rules! opaque_debug {
    ($($name:ident),*) => {$(
        impl std::fmt::Debug for $name {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                f.write_str(concat!(stringify!($name), "(..)"))
            }
        }
    )*};
}

pub mod backup;
pub mod chain;
pub mod identity;
pub mod key;
pub mod limits;
mod noise;
pub mod pairing;
pub mod phrase;
mod reader;
pub mod relationship;
#[cfg(test)]
mod rng;
pub mod seal;
pub mod session;
pub mod vault;
pub mod xwing;

pub use backup::{BackupError, BackupHeader, BackupOpener, BackupSealer, PartPlace};
pub use chain::ChainValue;
pub use identity::{AgreementIdentity, BadSignature, NonContributory, SigningIdentity, VerifyKey};
pub use key::{ExtractedKey, SecretKey, ct_eq, hkdf, hmac16, hmac32, sha256};
pub use noise::HandshakeError;
pub use pairing::{Bundle, BundleSecrets, Invitation, InvitationError, Paired, PairingRefused, Sas};
pub use phrase::{Phrase, PhraseError};
/// The random source. Passing it as `&mut dyn CryptoRng` keeps our types free of generics.
pub use rand_core::CryptoRng;
pub use relationship::{KeySchedule, RelationshipSecret, Role};
pub use seal::{Aad, Domain, OpenError, Padding, SealedKey, open, seal, seal_behind};
pub use session::{MessageKind, ReplayWindow, SessionInitiator, SessionKeys};
pub use vault::{Bucket, LockedVault, Protection, ProtectionKind, UnlockError, Vault, VaultError};
pub use xwing::{BadXWing, XWingSecret};
pub use zeroize::Zeroizing;
