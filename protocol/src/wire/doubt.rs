//! Messages of a node that doubts its peer's identity after a restore (`docs/protocol/restore.md`
//! §7.3).

use serde::{Deserialize, Serialize};

use crate::model::time::Timestamp;

/// An entry that tells the reader that another node uses its name. The newest one counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Doubt {
    /// A second node claims to be the reader, and the writer goes on with the reader.
    Rival,
    /// Two nodes have proved to be the reader, and the writer has frozen the relationship.
    Contested,
}

/// Why a session is refused. It is sealed in place of a message, since the two sides share no log
/// to write it in.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Objection {
    /// The offer waits for a person's yes, or for the claimant's domain.
    NeedsYes,
    /// The offer is contested, and waits for a yes that names its six words.
    NeedsWords,
    /// A restore has replaced the keys of this session.
    Replaced,
    /// The offer waits for a yes, or for the end of a pause that nobody contests.
    Paused {
        /// The earliest end of the pause.
        until: Timestamp,
    },
}

impl Objection {
    const PREFIX: &[u8] = b"allod/objection/1";

    /// The plaintext that a session sends in place of a sync message.
    #[must_use]
    pub fn to_bytes(self) -> Vec<u8> {
        let mut bytes = Self::PREFIX.to_vec();
        match self {
            Self::NeedsYes => bytes.push(0),
            Self::NeedsWords => bytes.push(1),
            Self::Replaced => bytes.push(2),
            Self::Paused { until } => {
                bytes.push(3);
                bytes.extend(until.as_millis().to_le_bytes());
            }
        }
        bytes
    }

    /// Reads a plaintext, if it is an objection.
    #[must_use]
    pub fn from_bytes(plain: &[u8]) -> Option<Self> {
        match plain.strip_prefix(Self::PREFIX)? {
            [0] => Some(Self::NeedsYes),
            [1] => Some(Self::NeedsWords),
            [2] => Some(Self::Replaced),
            [3, until @ ..] => {
                let until = Timestamp::from_millis(u64::from_le_bytes(until.try_into().ok()?));
                Some(Self::Paused { until })
            }
            _ => None,
        }
    }
}
