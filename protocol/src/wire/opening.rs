//! The post by which a new customer begins a relationship, and lends in it
//! (`docs/protocol/counter-codes.md` §6.5).
//!
//! It is an ordinary relayed message or a recall, behind the header from which the company derives
//! the relationship's keys. She repeats the same header until the company has answered.

use allod_crypto::{Sas, sha256};
use serde::{Deserialize, Serialize};

use crate::{
    model::{codec::Coded, limits::OPENING_MAX_BYTES},
    wire::{body::NodeKind, header::Hash, post::Post},
};

/// What follows the slot in a [`Post::Opening`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Opening {
    /// The header, which [`allod_crypto::pairing::Prekey::begin_opening`] has made.
    #[serde(with = "serde_bytes")]
    pub header: Vec<u8>,
    /// A whole [`Post::Relayed`], with a relayed message or a recall.
    #[serde(with = "serde_bytes")]
    pub post: Vec<u8>,
}

impl Coded for Opening {
    const MAX_BYTES: usize = OPENING_MAX_BYTES;
}

impl Opening {
    /// Reads the opening in a post. `None` for any other post.
    #[must_use]
    pub fn from_post(post: &[u8]) -> Option<Self> {
        match Post::decode(post) {
            Ok(Post::Opening { body, .. }) => Self::decode(&body).ok(),
            _ => None,
        }
    }

    /// The post, which replaces the earlier one in this `slot`.
    #[must_use]
    pub fn to_post(&self, slot: [u8; 16]) -> Vec<u8> {
        let body = self.encode();
        Post::Opening { slot, body }.encode()
    }
}

/// What the header says beside her keys.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Greeting {
    /// The id of the code that she has scanned. A relay knows only its name.
    pub code: [u8; 16],
    /// The [`commit_to`] of her nonce for the six words.
    pub commitment: Hash,
    /// Whether a person or a company has scanned it.
    pub kind: NodeKind,
    /// What a company calls itself. A person's is empty.
    pub name: String,
}

impl Coded for Greeting {}

/// Binds a customer to a nonce before she has seen the company's part of the six words.
#[must_use]
pub fn commit_to(nonce: &[u8; 32]) -> Hash {
    sha256(&[b"allod/opening/nonce/1", nonce])
}

/// The six words of the relationship whose opening has this `tag`, from the customer's `nonce` and
/// the company's `salt`.
#[must_use]
pub fn six_words(tag: &Hash, nonce: &[u8; 32], salt: &[u8; 32]) -> Sas {
    Sas::from_hash(&sha256(&[b"allod/opening/words/1", tag, nonce, salt]))
}
