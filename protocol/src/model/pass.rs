//! Passes, for which a mailbox's owner reserves room at a relay (`docs/protocol/recalls.md` §15.4).
//!
//! A pass is a public key with its signature over one relay's URL. The owner needs only the public
//! key to reserve it, so no secret has to travel in a log, which every backup would hold.

use std::fmt;

use allod_crypto::{SigningIdentity, VerifyKey, sha256};

use crate::model::relay::{RelayUrl, truncate_hash};

/// The passes of one peer: that of its live key, and the one that its backups hold.
pub const PASSES_PER_PEER: usize = 2;

/// What a caller shows a relay, to use the room that a mailbox's owner has reserved for it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Pass {
    /// An Ed25519 public key.
    pub key: [u8; 32],
    /// That key's signature over the relay's URL.
    pub signature: [u8; 64],
}

impl Pass {
    const SIGNATURE_DOMAIN: &'static str = "allod/pass/1";

    /// The pass of a key at one relay. It is worth nothing at any other.
    #[must_use]
    pub fn new(signer: &SigningIdentity, relay: &RelayUrl) -> Self {
        Self {
            key: signer.public().to_bytes(),
            signature: signer.sign(Self::SIGNATURE_DOMAIN, relay.as_str().as_bytes()),
        }
    }

    /// Returns the id under which it may be reserved, or `None` unless it is signed for this relay.
    #[must_use]
    pub fn verify(&self, relay: &RelayUrl) -> Option<PassId> {
        let key = VerifyKey::from_bytes(self.key);
        let url = relay.as_str().as_bytes();
        key.verify(Self::SIGNATURE_DOMAIN, url, &self.signature)
            .ok()?;
        Some(PassId::new(&key, relay))
    }
}

impl fmt::Debug for Pass {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Pass(..)")
    }
}

/// The name under which a mailbox's owner reserves a pass. It differs between relays.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PassId(pub [u8; 16]);

impl PassId {
    /// The id of this key's pass at one relay.
    #[must_use]
    pub fn new(key: &VerifyKey, relay: &RelayUrl) -> Self {
        let url = relay.as_str().as_bytes();
        Self(truncate_hash(sha256(&[
            b"allod/pass-id/1",
            key.as_bytes(),
            url,
        ])))
    }
}
