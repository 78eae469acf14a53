//! What a customer keeps of her opening until the company has answered it
//! (`docs/protocol/counter-codes.md` §6.5).

use serde::{Deserialize, Serialize};

use crate::{
    model::{limits::OPENING_PATIENCE, time::Timestamp},
    wire::opening::Opening,
};

/// An opening that is not answered yet. Backups hold it, so that a restored node can end the loan.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct SentOpening {
    #[serde(with = "serde_bytes")]
    pub(crate) header: Vec<u8>,
    /// The secret from which its slot at each relay follows.
    pub(crate) slot: [u8; 16],
    /// When she tapped.
    pub(crate) at: Timestamp,
}

impl SentOpening {
    /// Puts the header before a post with a relayed message or a recall.
    pub(crate) fn wrap(&self, post: Vec<u8>) -> Vec<u8> {
        let opening = Opening {
            header: self.header.clone(),
            post,
        };
        opening.to_post(self.slot)
    }

    /// Whether the company may have destroyed its prekey by this time.
    pub(crate) fn is_overdue(&self, at: Timestamp) -> bool {
        at.since(self.at) > OPENING_PATIENCE
    }
}
