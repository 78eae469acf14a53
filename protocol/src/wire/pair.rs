//! Messages of `/allod/pair/1` (`docs/protocol/core.md` §6.3).
//!
//! Three requests and their answers carry the five handshake messages. A fourth request declines,
//! another fetches a card, and the last brings an opening.

use serde::{Deserialize, Serialize};

use crate::{model::codec::Coded, wire::card::CardAddress};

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
    /// Asks for the card of a counter code or an invitation, and uses nothing up.
    Card(CardAddress),
    /// Brings a whole [`crate::wire::post::Post::Opening`], as a relay would.
    Opening(#[serde(with = "serde_bytes")] Vec<u8>),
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
    /// An encoded [`crate::wire::card::FiledCard`], as a relay would serve it.
    Card(#[serde(with = "serde_bytes")] Vec<u8>),
    /// This node has no card at that address.
    NoCard,
    /// The company has the relationship of the opening, and answers its hello.
    Opened,
    /// The company takes no new customer from this address now.
    Busy,
}

impl Coded for PairRequest {
    const MAX_BYTES: usize = PAIR_MAX_BYTES;
}

impl Coded for PairAnswer {
    const MAX_BYTES: usize = PAIR_MAX_BYTES;
}
