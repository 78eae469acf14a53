//! The keys in a relationship's row that change with each generation, and the state of a change.

use serde::{Deserialize, Serialize};

use super::Side;
use crate::{
    model::{codec::Coded, id::RouteId},
    step::secret::StoredKey,
};

/// The key that verifies a peer's hints.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct HintKeyRow {
    pub(crate) key: StoredKey,
    pub(crate) side: Side,
}

impl Coded for HintKeyRow {}

/// What a session of one generation needs.
#[derive(Debug, Serialize, Deserialize)]
pub struct KeySet {
    /// The generation, which each key rotation increases.
    pub generation: u32,
    /// The id by which the peer calls us.
    pub my_route: RouteId,
    /// The id by which we call the peer.
    pub their_route: RouteId,
    /// The pre-shared key of the session handshake.
    pub psk: StoredKey,
}

impl KeySet {
    pub(crate) fn duplicate(&self) -> Self {
        Self {
            psk: self.psk.duplicate(),
            ..*self
        }
    }
}

/// Our state in a key rotation.
#[derive(Debug, Serialize, Deserialize)]
pub struct RekeyState {
    pub(crate) generation: u32,
    pub(crate) my_route: RouteId,
    /// The exact transcript so far, to which both sides bind the new secret.
    pub(crate) transcript: Vec<u8>,
    pub(crate) stage: RekeyStage,
}

/// How far a key rotation has come on our side, with the secrets that its next step needs.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) enum RekeyStage {
    /// We are the inviter, and wait for `Reply`.
    Started { secret: StoredKey },
    /// We are the scanner, and wait for `Finish`.
    Replied {
        secret: StoredKey,
        for_inviter: StoredKey,
        their_route: RouteId,
    },
    /// We are the inviter, and wait for `Done`.
    Finished { their_chain: StoredKey },
    /// We are the scanner and were asked too early, so we reply later.
    Early {
        public: Vec<u8>,
        their_route: RouteId,
    },
}
