//! All of Allod's cryptography, as functions from bytes to bytes.
//!
//! Nothing here touches a file, a clock or a socket, and the caller supplies the random source.
//!
//! - [`seal()`] and [`open()`] encrypt and decrypt everything at rest and in transit, under a
//!   [`SecretKey`].
//! - The [`Vault`] and its recovery [`Phrase`] protect a home and its backups.
//! - An [`Invitation`] starts the pairing handshake, which yields a [`RelationshipSecret`].
//! - That secret's [`KeySchedule`] has the keys for sessions, and the [`ChainValue`] of each log.
//!
//! `docs/protocol/` specifies the exact layouts, and `vectors/*.json` tests them.
//!
//! A sealed value opens only with the same key, [`Domain`] and associated data:
//!
//! ```
//! use allod_crypto::{CryptoRng, Domain, Padding, SecretKey, open, seal};
//!
//! fn round_trip(rng: &mut dyn CryptoRng) {
//!     let key = SecretKey::random(rng);
//!     let sealed = seal(&key, Domain::Row, b"row 1", b"Lyon", Padding::Padme, rng);
//!     let plain = open(&key, Domain::Row, b"row 1", &sealed, Padding::Padme).unwrap();
//!     assert_eq!(plain.as_slice(), b"Lyon");
//!     assert!(open(&key, Domain::Row, b"row 2", &sealed, Padding::Padme).is_err());
//! }
//! # use std::convert::Infallible;
//! # struct NotRandom;
//! # impl rand_core::TryRng for NotRandom {
//! #     type Error = Infallible;
//! #     fn try_next_u32(&mut self) -> Result<u32, Infallible> { Ok(7) }
//! #     fn try_next_u64(&mut self) -> Result<u64, Infallible> { Ok(7) }
//! #     fn try_fill_bytes(&mut self, bytes: &mut [u8]) -> Result<(), Infallible> {
//! #         bytes.fill(7);
//! #         Ok(())
//! #     }
//! # }
//! # impl rand_core::TryCryptoRng for NotRandom {}
//! # round_trip(&mut NotRandom);
//! ```

#![forbid(unsafe_code)]
#![deny(missing_docs)]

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

pub use backup::{BackupError, BackupHeader, BackupOpener, BackupSealer, PartPosition};
pub use chain::ChainValue;
pub use identity::{AgreementIdentity, BadSignature, NonContributory, SigningIdentity, VerifyKey};
pub use key::{ExtractedKey, KeyedHmac, SecretKey, ct_eq, hkdf, hmac16, hmac32, sha256};
pub use noise::HandshakeError;
pub use pairing::{
    Bundle, BundleSecrets, Invitation, InvitationError, Paired, PairingRefused, Sas,
};
pub use phrase::{Phrase, PhraseError};
/// The random source. Passing it as `&mut dyn CryptoRng` keeps our types free of generics.
pub use rand_core::CryptoRng;
pub use relationship::{KeySchedule, RelationshipSecret, Role};
pub use seal::{Aad, Domain, OpenError, Padding, SealedKey, open, seal, seal_with_prefix};
pub use session::{MessageKind, ReplayWindow, SessionInitiator, SessionKeys};
pub use vault::{
    Bucket, LockedVault, Protection, ProtectionKind, UnlockError, Vault, VaultError,
    passphrase::hash_password,
};
pub use xwing::{BadXWing, XWingSecret};
pub use zeroize::Zeroizing;
