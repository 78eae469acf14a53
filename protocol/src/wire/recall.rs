//! Revocations that go ahead of a large kept message (`docs/PROTOCOL.md` §27.5).
//!
//! A log arrives in order, so a revocation can stand behind more news than a full market accepts. A recall is always
//! small enough. It is signed, since the key of its seal is in the holder's backups too.

use std::collections::BTreeSet;

use allod_crypto::{CryptoRng, SecretKey, VerifyKey};
use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::{self, Coded},
        limits::RECALL_MAX_BYTES,
        time::Timestamp,
    },
    wire::{body::Revoked, extras::WithinLimits, kept::Binding},
};

const AAD_KIND: &[u8] = b"recall";

/// The plaintext of a recall.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Recall {
    pub loans: Vec<Recalled>,
    #[serde(with = "serde_bytes")]
    pub signature: Vec<u8>,
}

/// What was taken back of one grant, and when.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Recalled {
    pub at: Timestamp,
    pub revoked: Revoked,
}

impl Coded for Recall {
    const MAX_BYTES: usize = RECALL_MAX_BYTES;
}

impl Recall {
    /// The domain of its signature.
    pub const SIGNED_AS: &str = "allod/recall/1";

    /// A recall of as many of the first `loans` as fit. `sign` signs with the lender's key of the relationship.
    pub fn new(mut loans: Vec<Recalled>, binding: &Binding, sign: impl FnOnce(&[u8]) -> [u8; 64]) -> Self {
        // These are the version, the length of the list, and the signature with its length.
        let mut size_bytes = 2 + 3 + 65;
        loans.retain(|loan| {
            size_bytes += codec::length_of(loan);
            size_bytes <= RECALL_MAX_BYTES
        });
        Self { signature: sign(&signed_bytes(&loans, binding)).to_vec(), loans }
    }

    /// The bytes of its post.
    pub fn seal(&self, forward: &SecretKey, binding: &Binding, slot: [u8; 16], rng: &mut dyn CryptoRng) -> Vec<u8> {
        binding.seal(AAD_KIND, &self.encode(), forward, slot, rng)
    }

    /// Opens a post. `None` unless it is a recall under this key and binding, within its limits, and the lender's.
    #[must_use]
    pub fn open(post: &[u8], forward: &SecretKey, binding: &Binding, lender: &VerifyKey) -> Option<Self> {
        let recall: Self = binding.open(AAD_KIND, post, forward)?;
        let signature = recall.signature.as_slice().try_into().ok()?;
        lender.verify(Self::SIGNED_AS, &signed_bytes(&recall.loans, binding), signature).ok()?;
        // Naming one large grant many times would make the holder load it each time.
        let mut named = BTreeSet::new();
        let is_allowed = |loan: &Recalled| loan.revoked.is_within_limits() && named.insert(loan.revoked.grant);
        recall.loans.iter().all(is_allowed).then_some(recall)
    }
}

fn signed_bytes(loans: &[Recalled], binding: &Binding) -> Vec<u8> {
    let mut bytes = binding.aad(AAD_KIND);
    codec::append(&loans, &mut bytes);
    bytes
}
