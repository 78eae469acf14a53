//! The mark that replaces a move's copy at its relay, and so decides which home runs.
//!
//! ```text
//! mark = (1:u8 ‖ copy:u64 ‖ writer:16  |  2:u8) ‖ HMAC(mark key, "allod/move-mac/1" ‖ all before)
//! ```

use allod_crypto::{SecretKey, ct_eq, hmac32};
use serde::{Deserialize, Serialize};

use crate::{
    model::relay::{MailboxSecret, RelayUrl},
    step::secret::StoredKey,
};

const ARRIVED: u8 = 1;
const CANCELLED: u8 = 2;

/// The outcome of a move.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    /// A new home has stored a copy, and runs.
    Arrived {
        /// The number of that copy.
        copy: u64,
        /// What the new home drew, to tell its mark from that of another with the same code.
        writer: [u8; 16],
    },
    /// The old home goes on.
    Cancelled,
}

/// The key that authenticates the marks of one move.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MarkKey(StoredKey);

impl Clone for MarkKey {
    fn clone(&self) -> Self {
        Self(self.0.duplicate())
    }
}

impl MarkKey {
    pub(super) fn new(key: &SecretKey) -> Self {
        Self(StoredKey::from_key(key))
    }

    /// The secret of the place at which this relay keeps the copy, and then the mark.
    #[must_use]
    pub fn mailbox_secret(&self, relay: &RelayUrl) -> MailboxSecret {
        MailboxSecret::derive(&self.0.key(), relay)
    }

    /// The bytes of a mark.
    #[must_use]
    pub fn sign(&self, mark: Mark) -> Vec<u8> {
        let mut bytes = match mark {
            Mark::Arrived { copy, writer } => {
                [[ARRIVED].as_slice(), &copy.to_be_bytes(), &writer].concat()
            }
            Mark::Cancelled => vec![CANCELLED],
        };
        let mac = self.mac(&bytes);
        bytes.extend_from_slice(&mac);
        bytes
    }

    /// Reads a mark. `None` unless somebody with this key made these bytes.
    #[must_use]
    pub fn verify(&self, bytes: &[u8]) -> Option<Mark> {
        let (content, mac) = bytes.split_last_chunk::<32>()?;
        if !ct_eq(&self.mac(content), mac) {
            return None;
        }

        match content {
            [CANCELLED] => Some(Mark::Cancelled),
            [ARRIVED, rest @ ..] => {
                let (copy, writer) = rest.split_first_chunk()?;
                Some(Mark::Arrived {
                    copy: u64::from_be_bytes(*copy),
                    writer: writer.try_into().ok()?,
                })
            }
            _ => None,
        }
    }

    fn mac(&self, content: &[u8]) -> [u8; 32] {
        hmac32(&self.0.key(), &[b"allod/move-mac/1", content])
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_unchanged_mark_of_the_same_move_is_believed() {
        let key = MarkKey::new(&SecretKey::from_bytes([1; 32]));
        let other_key = MarkKey::new(&SecretKey::from_bytes([2; 32]));
        let arrived = Mark::Arrived {
            copy: 3,
            writer: [4; 16],
        };

        for mark in [arrived, Mark::Cancelled] {
            let bytes = key.sign(mark);
            assert_eq!(key.verify(&bytes), Some(mark));
            assert_eq!(other_key.verify(&bytes), None);

            for index in 0..bytes.len() {
                let mut changed = bytes.clone();
                changed[index] ^= 1;
                assert_eq!(key.verify(&changed), None);
                assert_eq!(key.verify(&bytes[..index]), None);
            }
        }
    }
}
