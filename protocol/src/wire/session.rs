//! Messages of `/allod/session/1`, a handshake followed by sealed messages (`docs/protocol/core.md`
//! §8).

use std::fmt;

use serde::{Deserialize, Serialize};
use zeroize::Zeroize;

use crate::{
    model::{
        codec::Coded,
        id::{LogId, RouteId},
        limits::{ENTRIES_PER_SYNC_MAX, MESSAGE_MAX_BYTES},
    },
    wire::{
        dismissal::Dismissal,
        doubt::Objection,
        header::{Acknowledged, SignedHead, WireEntry},
    },
};

/// The protocol name in every Noise prologue.
pub const PROTOCOL: &[u8] = b"/allod/session/1";

/// The id of a session on the wire, chosen by its initiator.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct SessionId(pub [u8; 16]);

impl SessionId {
    /// Its bytes.
    #[must_use]
    pub const fn as_bytes(&self) -> &[u8; 16] {
        &self.0
    }
}

/// A request on the session channel.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum SessionRequest {
    /// The first Noise message. Answered by [`SessionAnswer::Welcome`], by a company's `Unknown`,
    /// or not at all.
    Hello {
        /// The receiver's route, by which it finds the relationship.
        route: RouteId,
        /// The generation of the keys, or [`RESTORE_GENERATION`].
        generation: u32,
        /// The id of the new session.
        session: SessionId,
        /// The first message of the handshake.
        #[serde(with = "serde_bytes")]
        noise: Vec<u8>,
    },
    /// A sealed [`SyncMessage`].
    Sealed {
        /// The session whose keys seal it.
        session: SessionId,
        /// The number of this request, which is accepted only once.
        counter: u64,
        /// The sealed message.
        #[serde(with = "serde_bytes")]
        sealed: Vec<u8>,
    },
    /// A sealed [`crate::wire::recall::Recall`]. Answered by [`SessionAnswer::Receipt`] or
    /// `Unknown`.
    Recall {
        /// The route and the sealed recall.
        #[serde(with = "serde_bytes")]
        recall: Vec<u8>,
    },
}

/// An answer on the session channel.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum SessionAnswer {
    /// Accepts a hello.
    Welcome {
        /// The second message of the handshake.
        #[serde(with = "serde_bytes")]
        noise: Vec<u8>,
    },
    /// A sealed [`SyncMessage`], which answers a sealed request.
    Sealed {
        /// The sealed message.
        #[serde(with = "serde_bytes")]
        sealed: Vec<u8>,
    },
    /// The session is unknown, and the sender has to start a new one. After a hello: its keys are
    /// unknown.
    Unknown,
    /// A sealed [`crate::wire::recall::RecallReceipt`].
    Receipt {
        /// The sealed receipt.
        #[serde(with = "serde_bytes")]
        sealed: Vec<u8>,
    },
}

impl Coded for SessionRequest {}
impl Coded for SessionAnswer {}

/// A session message: the sender's heads, how far it has the receiver's logs, and entries that the
/// receiver lacks.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SyncMessage {
    /// The signed heads of the sender's logs.
    pub heads: Vec<SignedHead>,
    /// How far each log of the other side was verified here, durably.
    pub have: Vec<Acknowledged>,
    /// Entries of the sender that the receiver has not acknowledged.
    pub entries: Vec<WireEntry>,
    /// Header and signature of the entry that `have` names. A home believes that it is an older
    /// copy only if it is shown these.
    #[serde(with = "serde_bytes")]
    pub proof: Vec<u8>,
}

impl Coded for SyncMessage {
    const MAX_BYTES: usize = MESSAGE_MAX_BYTES;
}

/// The announcement of a new log: its id and first chain value.
#[derive(Serialize, Deserialize)]
pub struct LogOffer {
    /// The id of the new log.
    pub log: LogId,
    /// The first value of its key ratchet, which is secret.
    pub chain: [u8; 32],
}

impl Drop for LogOffer {
    fn drop(&mut self) {
        self.chain.zeroize();
    }
}

impl fmt::Debug for LogOffer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Offer({})", self.log)
    }
}

/// The session message that replaces [`SyncMessage`] after a restore.
#[derive(Debug, Serialize, Deserialize)]
pub struct Resumption {
    /// The sender's new log, if it announces one.
    pub offer: Option<LogOffer>,
    /// The ordinary part of the message.
    pub sync: SyncMessage,
    /// Set where the message was an objection instead; the other parts are empty then.
    #[serde(skip)]
    pub objection: Option<Objection>,
    /// The same for a dismissal.
    #[serde(skip)]
    pub dismissal: Option<Dismissal>,
}

impl Resumption {
    /// A sync message, with the announcement of the sender's new log if there is one.
    #[must_use]
    pub fn new(offer: Option<LogOffer>, sync: SyncMessage) -> Self {
        Self {
            offer,
            sync,
            objection: None,
            dismissal: None,
        }
    }
}

impl Coded for Resumption {
    const MAX_BYTES: usize = MESSAGE_MAX_BYTES;
}

/// The generation that a hello names under the keys of a restore.
pub const RESTORE_GENERATION: u32 = u32::MAX;

impl SyncMessage {
    /// An empty message.
    #[must_use]
    pub fn empty() -> Self {
        Self {
            heads: Vec::new(),
            have: Vec::new(),
            entries: Vec::new(),
            proof: Vec::new(),
        }
    }

    /// Whether it has no heads, acknowledgements or entries.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.heads.is_empty() && self.have.is_empty() && self.entries.is_empty()
    }

    /// Whether the message has at most 16 heads, 16 acknowledgements and [`ENTRIES_PER_SYNC_MAX`]
    /// entries. This program sends one head and one acknowledgement at most.
    #[must_use]
    pub(crate) fn is_within_limits(&self) -> bool {
        self.heads.len() <= 16
            && self.have.len() <= 16
            && self.entries.len() <= ENTRIES_PER_SYNC_MAX
    }
}
