//! Messages of `/allod/pair/1` (`docs/protocol/core.md` §6.3).
//!
//! Three requests and their answers carry the five handshake messages. A fourth request declines,
//! another fetches the invitation of a counter code, and the last asks for a preview.

use serde::{Deserialize, Serialize};

use crate::model::codec::Coded;

/// Bytes of the largest message on this channel.
pub(crate) const PAIR_MAX_BYTES: usize = 16 * 1024;

/// The id that ties later messages to one pairing attempt. The inviter draws it.
pub type AttemptId = [u8; 16];

/// A request on the pairing channel, always from the scanner, except `Declined`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum PairRequest {
    /// Starts an attempt.
    First {
        /// The invitation's name, by which the inviter finds it among thousands.
        name: [u8; 16],
        /// Message 1 of the handshake.
        #[serde(with = "serde_bytes")]
        noise: Vec<u8>,
    },
    /// Continues an attempt after [`PairAnswer::Second`].
    Third {
        /// The attempt.
        attempt: AttemptId,
        /// Message 3 of the handshake.
        #[serde(with = "serde_bytes")]
        noise: Vec<u8>,
    },
    /// The last message, with the scanner's profile sealed under the new shared secret.
    Fifth {
        /// The attempt.
        attempt: AttemptId,
        /// Message 5 of the handshake.
        #[serde(with = "serde_bytes")]
        noise: Vec<u8>,
        /// The scanner's sealed profile.
        #[serde(with = "serde_bytes")]
        profile: Vec<u8>,
    },
    /// The person on this side said that the words differ. Once there are keys, a MAC stands for
    /// the attempt.
    Declined {
        /// The attempt, or the MAC that stands for it.
        attempt: AttemptId,
    },
    /// Asks for an invitation by the name of a counter code. `receiver` is a fresh X-Wing key, and
    /// also the nonce.
    Fetch {
        /// The counter code's name.
        code: [u8; 16],
        /// The scanner's X-Wing public key.
        #[serde(with = "serde_bytes")]
        receiver: Vec<u8>,
    },
    /// Asks for the preview of a counter code or an invitation, and uses nothing up.
    Look {
        /// The name of the code or invitation.
        name: [u8; 16],
        /// A fresh X-Wing public key of the scanner, which is also the nonce.
        #[serde(with = "serde_bytes")]
        receiver: Vec<u8>,
    },
}

/// An answer on the pairing channel.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum PairAnswer {
    /// Answers the first request.
    Second {
        /// The id that the scanner's later requests repeat.
        attempt: AttemptId,
        /// Message 2 of the handshake.
        #[serde(with = "serde_bytes")]
        noise: Vec<u8>,
    },
    /// Answers [`PairRequest::Third`].
    Fourth {
        /// Message 4 of the handshake.
        #[serde(with = "serde_bytes")]
        noise: Vec<u8>,
    },
    /// Both sides can show the words. It carries the inviter's sealed profile.
    Done {
        /// The inviter's sealed profile.
        #[serde(with = "serde_bytes")]
        profile: Vec<u8>,
    },
    /// The invitation was already used.
    Used,
    /// The invitation has expired.
    Expired,
    /// The handshake failed, or the attempt is unknown.
    Failed,
    /// An invitation for this connection, sealed to the receiver and signed by the code's key.
    Issued {
        /// The X-Wing ciphertext for the receiver.
        #[serde(with = "serde_bytes")]
        ciphertext: Vec<u8>,
        /// The invitation, sealed under the encapsulated secret.
        #[serde(with = "serde_bytes")]
        sealed: Vec<u8>,
        /// The signature by the code's key.
        #[serde(with = "serde_bytes")]
        signature: Vec<u8>,
    },
    /// The company withdrew the code, as its key attests.
    Withdrawn {
        /// The signature by the code's key.
        #[serde(with = "serde_bytes")]
        signature: Vec<u8>,
    },
    /// This node has no such code.
    NoSuchCode,
    /// The counter takes nobody from this address now.
    Busy,
    /// A preview, sealed to the receiver.
    Shown {
        /// The X-Wing ciphertext for the receiver.
        #[serde(with = "serde_bytes")]
        ciphertext: Vec<u8>,
        /// The signed preview, sealed under the encapsulated secret and what was scanned.
        #[serde(with = "serde_bytes")]
        sealed: Vec<u8>,
        /// The signature by the code's key. Empty for an invitation.
        #[serde(with = "serde_bytes")]
        signature: Vec<u8>,
    },
    /// The invitation is a person's, and has no preview.
    NoPreview,
}

impl Coded for PairRequest {
    const MAX_BYTES: usize = PAIR_MAX_BYTES;
}

impl Coded for PairAnswer {
    const MAX_BYTES: usize = PAIR_MAX_BYTES;
}
