//! Splits a parcel's values into parts, and seals the parts of an answer to the request's key.

use allod_crypto::{
    Aad, CryptoRng, Domain, Padding, SecretKey, XWingSecret, Zeroizing, hkdf, open,
    seal_with_prefix, sha256, xwing,
};
use serde::{Deserialize, Serialize};

use super::RequestId;
use crate::{
    model::{codec::Coded, id::Pseudonym, limits::STEP_MAX_BYTES, path::FieldPath, value::Value},
    wire::{extras::AnswerKey, header::Hash},
};

/// The most values in one part. The receiver writes them in one step.
const ITEMS_MAX: usize = 200;

/// The kind of an answer's records that show the company's copies of what the person lent.
pub const LENT_COPY: &str = "lent_copy";
/// The kind of an answer's records that show superseded values.
pub const FORMER_VALUE: &str = "former_value";
/// The kind of an answer's records that show the company's log.
pub const COMPANY_LOG: &str = "company_log";

/// One value, under the company's path for it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Item {
    /// The company's path of the field.
    pub path: FieldPath,
    /// The record's pseudonym under a `*`, so that a record that was given before is not
    /// duplicated.
    pub pseudonym: Option<Pseudonym>,
    /// The field's value.
    pub value: Value,
}

/// The plaintext of one part.
#[derive(Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Contents(pub Vec<Item>);

impl Coded for Contents {}

/// What a sealed part is bound to.
#[derive(Clone, Copy, Debug)]
pub struct PartBinding<'a> {
    /// The relationship's tag.
    pub tag: &'a Hash,
    /// The request that is answered.
    pub request: RequestId,
    /// The part's index, from 0.
    pub part: u32,
}

impl Contents {
    /// Splits values into parts that each fit in an entry.
    pub(crate) fn split(items: Vec<Item>) -> Vec<Self> {
        let mut parts = Vec::<Self>::new();
        let mut part_bytes = 0;
        for item in items {
            let size = item.value.encoded_len();
            part_bytes += size;
            match parts.last_mut() {
                Some(last) if last.0.len() < ITEMS_MAX && part_bytes <= STEP_MAX_BYTES / 2 => {
                    last.0.push(item)
                }
                _ => {
                    parts.push(Self(vec![item]));
                    part_bytes = size;
                }
            }
        }
        parts
    }

    /// Decodes a part, and validates its size and values.
    pub(super) fn decode_checked(plain: &[u8]) -> Option<Self> {
        let Self(items) = Self::decode(plain)
            .ok()
            .filter(|contents| contents.0.len() <= ITEMS_MAX)?;
        let mut checked = Vec::new();
        for mut item in items {
            item.value = item.value.validated().ok()?;
            checked.push(item);
        }
        Some(Self(checked))
    }

    /// Seals it with X-Wing so that only the asker can open it. Returns `None` if the key is
    /// unusable.
    pub fn seal(
        &self,
        to: &AnswerKey,
        binding: PartBinding<'_>,
        rng: &mut dyn CryptoRng,
    ) -> Option<Vec<u8>> {
        let (ciphertext, shared) =
            xwing::encapsulate(to.0.as_slice().try_into().ok()?, rng).ok()?;
        let key = binding.key(&shared, &ciphertext);
        let plain = Zeroizing::new(self.encode());
        Some(seal_with_prefix(
            &ciphertext,
            &key,
            Domain::EntryPayload,
            &binding.aad(),
            &plain,
            Padding::Padme,
            rng,
        ))
    }

    /// Opens what [`Contents::seal`] made.
    #[must_use]
    pub fn open(sealed: &[u8], secret: XWingSecret, binding: PartBinding<'_>) -> Option<Self> {
        let (ciphertext, sealed) = sealed.split_first_chunk()?;
        let key = binding.key(&secret.decapsulate(ciphertext).ok()?, ciphertext);
        let aad = binding.aad();
        let plain = open(&key, Domain::EntryPayload, &aad, sealed, Padding::Padme).ok()?;
        Self::decode_checked(&plain)
    }
}

impl PartBinding<'_> {
    /// Derives the key that seals one part from the X-Wing shared secret, bound to the
    /// relationship, the request and the X-Wing ciphertext.
    fn key(self, shared: &SecretKey, ciphertext: &[u8]) -> SecretKey {
        let mut key = Zeroizing::new([0; 32]);
        let info: [&[u8]; 3] = [
            b"allod/right-answer/1",
            self.request.as_bytes(),
            &sha256(&[ciphertext]),
        ];
        hkdf(self.tag, &[shared.expose()], &info, key.as_mut_slice());
        SecretKey::from_bytes(*key)
    }

    fn aad(self) -> Vec<u8> {
        Aad::new(b"right-part").u32(self.part).finish()
    }
}
