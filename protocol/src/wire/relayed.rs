//! The message that a node leaves at a relay for a peer that is away (`docs/protocol/reach.md`
//! §27.4).
//!
//! It opens only in one relationship, in one direction, and between the two logs that it was
//! written for. So a relay gains nothing by moving it to another mailbox or sending it back, and it
//! means nothing after a restore.

use allod_crypto::{Aad, CryptoRng, Domain, Padding, Role, SecretKey, Zeroizing, open, seal};
use serde::{Deserialize, Serialize};

use crate::{
    model::{codec::Coded, id::LogId, limits::MESSAGE_MAX_BYTES, time::Timestamp},
    wire::{header::Hash, post::Post, session::SyncMessage},
};

const AAD_KIND: &[u8] = b"kept";

/// The plaintext of a relayed message.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RelayedMessage {
    /// When it was written. It tells a new message from a replayed one, and counts for no lease.
    pub at: Timestamp,
    /// The entries and acknowledgements that it carries.
    pub sync: SyncMessage,
}

impl Coded for RelayedMessage {
    const MAX_BYTES: usize = MESSAGE_MAX_BYTES;
}

/// What a relayed message is bound to.
#[derive(Clone, Copy, Debug)]
pub struct RelayedBinding {
    /// The relationship's tag, which is the hash of its pairing handshake.
    pub tag: Hash,
    /// The writer's role in the pairing.
    pub writer: Role,
    /// The writer's current log.
    pub writers_log: LogId,
    /// The reader's current log.
    pub readers_log: LogId,
}

impl RelayedBinding {
    /// The AAD of a relayed message, which ties it to one relationship, one direction and the two
    /// current logs.
    fn aad(&self) -> Vec<u8> {
        Aad::new(AAD_KIND)
            .hash(&self.tag)
            .u8(self.writer.byte())
            .id(self.writers_log.as_bytes())
            .id(self.readers_log.as_bytes())
            .finish()
    }
}

impl RelayedMessage {
    /// The number under which a node lists among its kinds that it reads relayed messages. No entry
    /// has this kind.
    pub const KIND: u16 = 1_001;

    /// Seals the message for an offline peer, and returns the post for its mailbox. At the relay,
    /// the post replaces an earlier one with the same `slot`. `forward_key` is the relationship's
    /// key for such messages.
    pub fn seal(
        &self,
        forward_key: &SecretKey,
        binding: &RelayedBinding,
        slot: [u8; 16],
        rng: &mut dyn CryptoRng,
    ) -> Vec<u8> {
        let plain = Zeroizing::new(self.encode());
        let sealed = seal(
            &derive_sealing_key(forward_key),
            Domain::RelayedMessage,
            &binding.aad(),
            &plain,
            Padding::Steps,
            rng,
        );
        Post::Relayed { slot, sealed }.encode()
    }

    /// Opens a post. `None` unless it is a relayed message under this key and binding, and within
    /// its limits.
    #[must_use]
    pub fn open(post: &[u8], forward_key: &SecretKey, binding: &RelayedBinding) -> Option<Self> {
        let Ok(Post::Relayed { sealed, .. }) = Post::decode(post) else {
            return None;
        };

        let plain = open(
            &derive_sealing_key(forward_key),
            Domain::RelayedMessage,
            &binding.aad(),
            &sealed,
            Padding::Steps,
        )
        .ok()?;

        let message = Self::decode(&plain).ok()?;
        message.sync.is_within_limits().then_some(message)
    }
}

/// Derives the key that seals relayed messages from the relationship's forward key.
fn derive_sealing_key(forward_key: &SecretKey) -> SecretKey {
    forward_key.derive(b"allod/kept-key/1")
}
