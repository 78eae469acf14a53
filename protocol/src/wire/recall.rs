//! A revocation that needs neither a session nor a log, and its receipt (`docs/protocol/recalls.md`
//! §15.4).
//!
//! A log arrives in order and from one copy of a home only, so it can't be the only way to end a
//! grant. A recall uses nothing but keys of the pairing, which every copy and every backup has. Its
//! receipt is signed with the holder's live key, which no backup has.

use std::collections::BTreeSet;

use allod_crypto::{
    Aad, CryptoRng, Domain, Padding, Role, SecretKey, SigningIdentity, VerifyKey, open, seal,
};
use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::{self, Coded},
        id::RouteId,
        limits::RECALL_MAX_BYTES,
        time::Timestamp,
    },
    wire::{body::Revoked, extras::WithinLimits, header::Hash, sweep::Sweep},
};

const RECALL_AAD_KIND: &[u8] = b"recall";
const RECEIPT_AAD_KIND: &[u8] = b"recall-receipt";

/// What a recall and its receipt are bound to.
#[derive(Debug)]
pub struct RecallBinding {
    /// The hash of the pairing handshake.
    pub tag: Hash,
    /// The lender's role in the pairing.
    pub lender: Role,
    /// The restore psk of the pairing, from which the sealing key is derived.
    pub restore_psk: SecretKey,
}

impl RecallBinding {
    /// The AAD of a recall or a receipt, as `kind` says. It names the relationship and which side
    /// is the lender.
    fn aad(&self, kind: &'static [u8]) -> Vec<u8> {
        Aad::new(kind)
            .hash(&self.tag)
            .u8(self.lender.byte())
            .finish()
    }

    /// The key that seals recalls and receipts. It comes from the restore psk, which every backup
    /// of both sides has.
    fn key(&self) -> SecretKey {
        self.restore_psk.derive(b"allod/recall-key/1")
    }

    /// Encodes and seals a recall or a receipt. `kind` names which, so that one can't pass for the
    /// other.
    fn seal(&self, kind: &'static [u8], value: &impl Coded, rng: &mut dyn CryptoRng) -> Vec<u8> {
        seal(
            &self.key(),
            Domain::RelayedMessage,
            &self.aad(kind),
            &value.encode(),
            Padding::Steps,
            rng,
        )
    }

    /// Opens and decodes a recall or a receipt. `None` unless it was sealed under this binding with
    /// this `kind`.
    fn open<T: Coded>(&self, kind: &'static [u8], sealed: &[u8]) -> Option<T> {
        let plain = open(
            &self.key(),
            Domain::RelayedMessage,
            &self.aad(kind),
            sealed,
            Padding::Steps,
        )
        .ok()?;
        T::decode(&plain).ok()
    }
}

/// The plaintext of a recall.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Recall {
    /// The revoked grants.
    pub loans: Vec<RecalledGrant>,
    /// The order to end all other grants too.
    pub sweep: Option<Sweep>,
    /// The lender's signature of the binding, the grants and the sweep.
    #[serde(with = "serde_bytes")]
    pub signature: Vec<u8>,
}

/// What was revoked of one grant, and when.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecalledGrant {
    /// When it was revoked.
    pub at: Timestamp,
    /// The grant and its revoked selectors.
    pub revoked: Revoked,
}

impl Coded for Recall {
    const MAX_BYTES: usize = RECALL_MAX_BYTES;
}

impl Recall {
    /// The domain of its signature.
    pub const SIGNATURE_DOMAIN: &str = "allod/recall/1";

    /// Builds and signs a recall. It takes `grants` from the front until the size limit is reached,
    /// and leaves out the rest. `sign` signs with the lender's key of the relationship.
    pub fn new(
        mut grants: Vec<RecalledGrant>,
        sweep: Option<Sweep>,
        binding: &RecallBinding,
        sign: impl FnOnce(&[u8]) -> [u8; 64],
    ) -> Self {
        // These are the version, the length of the list, and the signature with its length.
        let mut size_bytes = 2 + 3 + 65 + codec::encoded_len(&sweep);
        grants.retain(|recalled| {
            size_bytes += codec::encoded_len(recalled);
            size_bytes <= RECALL_MAX_BYTES
        });

        let mut recall = Self {
            loans: grants,
            sweep,
            signature: Vec::new(),
        };
        recall.signature = sign(&recall.bytes_to_sign(binding)).to_vec();
        recall
    }

    /// Its bytes on the wire: the holder's route id of the pairing, and then the sealed recall.
    pub fn seal(
        &self,
        route: RouteId,
        binding: &RecallBinding,
        rng: &mut dyn CryptoRng,
    ) -> Vec<u8> {
        let sealed = binding.seal(RECALL_AAD_KIND, self, rng);
        [route.as_bytes().as_slice(), &sealed].concat()
    }

    /// Reads the unencrypted route id at the start of a sealed recall, by which the holder finds
    /// the relationship.
    #[must_use]
    pub fn route(bytes: &[u8]) -> Option<RouteId> {
        bytes.first_chunk().copied().map(RouteId::from_bytes)
    }

    /// Decrypts a recall, and verifies the `lender`'s signature. `None` if either fails, or if the
    /// recall breaks a limit or names a grant twice.
    #[must_use]
    pub fn open(bytes: &[u8], binding: &RecallBinding, lender: &VerifyKey) -> Option<Self> {
        let (_, sealed) = bytes.split_first_chunk::<16>()?;
        let recall: Self = binding.open(RECALL_AAD_KIND, sealed)?;
        let signature = recall.signature.as_slice().try_into().ok()?;
        lender
            .verify(
                Self::SIGNATURE_DOMAIN,
                &recall.bytes_to_sign(binding),
                signature,
            )
            .ok()?;

        // Naming one large grant many times would make the holder load it each time.
        let mut named = BTreeSet::new();
        let is_allowed = |recalled: &RecalledGrant| {
            recalled.revoked.is_within_limits() && named.insert(recalled.revoked.grant)
        };
        recall.loans.iter().all(is_allowed).then_some(recall)
    }

    fn bytes_to_sign(&self, binding: &RecallBinding) -> Vec<u8> {
        let mut bytes = binding.aad(RECALL_AAD_KIND);
        codec::encode_into(&self.loans, &mut bytes);
        codec::encode_into(&self.sweep, &mut bytes);
        bytes
    }
}

/// What a holder reports about one recalled grant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum RecallOutcome {
    /// It holds no such grant. One may still be on its way.
    Unknown,
    /// It reads nothing more under these selectors.
    Ended,
    /// It has dropped its copies, and so have its systems.
    Purged,
}

/// A holder's answer to a recall. It also says that the recall's sweep has acted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecallReceipt {
    /// One for each grant of the recall, in the same order.
    pub outcomes: Vec<RecallOutcome>,
    /// The signature by the holder's live key.
    #[serde(with = "serde_bytes")]
    pub signature: Vec<u8>,
}

impl Coded for RecallReceipt {
    const MAX_BYTES: usize = RECALL_MAX_BYTES;
}

impl RecallReceipt {
    /// The domain of its signature.
    pub const SIGNATURE_DOMAIN: &str = "allod/recall-receipt/1";

    /// The receipt of a recall, signed with the holder's live key.
    #[must_use]
    pub fn new(
        outcomes: Vec<RecallOutcome>,
        recall: &Recall,
        binding: &RecallBinding,
        holder: &SigningIdentity,
    ) -> Self {
        let mut receipt = Self {
            outcomes,
            signature: Vec::new(),
        };
        receipt.signature = holder
            .sign(
                Self::SIGNATURE_DOMAIN,
                &receipt.bytes_to_sign(recall, binding),
            )
            .to_vec();
        receipt
    }

    /// Its bytes on the wire.
    pub fn seal(&self, binding: &RecallBinding, rng: &mut dyn CryptoRng) -> Vec<u8> {
        binding.seal(RECEIPT_AAD_KIND, self, rng)
    }

    /// Decrypts the receipt of `recall`. `None` unless it has one outcome for each recalled grant,
    /// and is signed for this very recall with `holder`, the holder's live key.
    #[must_use]
    pub fn open(
        bytes: &[u8],
        recall: &Recall,
        binding: &RecallBinding,
        holder: &VerifyKey,
    ) -> Option<Self> {
        let receipt: Self = binding.open(RECEIPT_AAD_KIND, bytes)?;
        let signature = receipt.signature.as_slice().try_into().ok()?;
        let signed = receipt.bytes_to_sign(recall, binding);
        holder
            .verify(Self::SIGNATURE_DOMAIN, &signed, signature)
            .ok()?;
        (receipt.outcomes.len() == recall.loans.len()).then_some(receipt)
    }

    /// The bytes that the holder signs. They include the recall's signature, so the receipt fits no
    /// other recall.
    fn bytes_to_sign(&self, recall: &Recall, binding: &RecallBinding) -> Vec<u8> {
        let mut bytes = binding.aad(RECEIPT_AAD_KIND);
        bytes.extend(&recall.signature);
        codec::encode_into(&self.outcomes, &mut bytes);
        bytes
    }
}
