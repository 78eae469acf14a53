//! Signed entry headers and log heads (`docs/protocol/core.md` §9.1 and §9.5).
//!
//! Both have a fixed little-endian layout, so that what is hashed and signed is what was received,
//! byte for byte.
//!
//! A header signs the body, which says what is lent, but not the payload, which holds the values.
//! The payload's seal convinces only the receiver, who has the same key. So a holder can't prove a
//! value to anybody else.

use allod_crypto::{SigningIdentity, VerifyKey, sha256};
use serde::{Deserialize, Serialize};

use crate::model::{codec::Coded, id::LogId, limits::ENTRY_MAX_BYTES, time::Timestamp};

/// The domain-separation string of an entry's signature.
pub const ENTRY_DOMAIN: &str = "allod/entry/1";
/// The domain-separation string of a head's signature.
pub const HEAD_DOMAIN: &str = "allod/head/1";

/// A hash of a header, of a sealed body or of a sealed payload.
pub type Hash = [u8; 32];

/// The signed header of an entry: `version:2 ‖ log:16 ‖ sequence:8 ‖ previous:32 ‖ body hash:32 ‖
/// body length:4 ‖ payload length:4`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Header {
    /// The log that the entry belongs to.
    pub log: LogId,
    /// From 1, without gaps.
    pub sequence: u64,
    /// The hash of the header before; zeros for the first.
    pub previous: Hash,
    /// The SHA-256 of the sealed body.
    pub body_hash: Hash,
    /// The length of the sealed body.
    pub body_bytes: u32,
    /// 0 if the entry never had a payload.
    pub payload_bytes: u32,
    /// Set in the header of an earlier program. None is written, and none can be converted, since
    /// it is signed and later entries hold its hash.
    pub long: Option<LongHeader>,
}

/// What a header of 130 bytes has in addition. The hash stands before the payload's length.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LongHeader {
    version: u16,
    /// Zeros in version 2.
    payload_hash: Hash,
}

impl Header {
    /// Bytes of a header that this program writes.
    pub const BYTES: usize = 98;
    /// Bytes of a header with a [`LongHeader`].
    pub const LONG_BYTES: usize = 130;
    const VERSION: u16 = 2;

    /// The bytes that are hashed and signed.
    #[must_use]
    pub fn to_bytes(&self) -> Vec<u8> {
        let (version, payload_hash) = match &self.long {
            Some(long) => (long.version, long.payload_hash.as_slice()),
            None => (Self::VERSION, [].as_slice()),
        };
        [
            version.to_le_bytes().as_slice(),
            self.log.as_bytes(),
            &self.sequence.to_le_bytes(),
            &self.previous,
            &self.body_hash,
            &self.body_bytes.to_le_bytes(),
            payload_hash,
            &self.payload_bytes.to_le_bytes(),
        ]
        .concat()
    }

    /// Parses a header. Returns `None` for an unknown length or version, a sequence of zero, or
    /// lengths over the limit.
    #[must_use]
    pub fn from_bytes(bytes: &[u8]) -> Option<Self> {
        let version = u16::from_le_bytes(*bytes.first_chunk()?);
        let long = match (bytes.len(), version) {
            (Self::BYTES, Self::VERSION) => None,
            (Self::LONG_BYTES, 1 | 2) => Some(LongHeader {
                version,
                payload_hash: array_at(bytes, 94),
            }),
            _ => return None,
        };

        let header = Self {
            log: LogId::from_bytes(array_at(bytes, 2)),
            sequence: u64::from_le_bytes(array_at(bytes, 18)),
            previous: array_at(bytes, 26),
            body_hash: array_at(bytes, 58),
            body_bytes: u32::from_le_bytes(array_at(bytes, 90)),
            payload_bytes: u32::from_le_bytes(*bytes.last_chunk()?),
            long,
        };
        (header.is_within_limits() && header.sequence > 0).then_some(header)
    }

    /// Parses a header that its signature follows, as a store holds it. The signature is not checked.
    #[must_use]
    pub(crate) fn from_signed(bytes: &[u8]) -> Option<(Self, &[u8; 64])> {
        let (header, signature) = bytes.split_last_chunk()?;
        Some((Self::from_bytes(header)?, signature))
    }

    /// Whether body and payload together fit in [`ENTRY_MAX_BYTES`].
    #[must_use]
    pub(crate) fn is_within_limits(&self) -> bool {
        u64::from(self.body_bytes) + u64::from(self.payload_bytes) <= ENTRY_MAX_BYTES as u64
    }

    /// The hash that the next header names.
    #[must_use]
    pub fn hash(&self) -> Hash {
        sha256(&[b"allod/header/1", &self.to_bytes()])
    }
}

/// The `N` bytes of a header that start at this offset.
fn array_at<const N: usize>(header: &[u8], offset: usize) -> [u8; N] {
    header[offset..offset + N]
        .try_into()
        .expect("the slice has `N` bytes")
}

/// An entry as it is sent and stored.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct WireEntry {
    /// The encoded [`Header`].
    #[serde(with = "serde_bytes")]
    pub header: Vec<u8>,
    /// The writer's signature of the header.
    #[serde(with = "serde_bytes")]
    pub signature: Vec<u8>,
    /// The sealed body.
    #[serde(with = "serde_bytes")]
    pub body: Vec<u8>,
    /// Empty if the entry has none, or it was dropped.
    #[serde(with = "serde_bytes")]
    pub payload: Vec<u8>,
}

impl WireEntry {
    /// About how many bytes the entry takes in a message. The 16 allow for the length prefixes of
    /// its four parts.
    #[must_use]
    pub fn size_bytes(&self) -> usize {
        self.header.len() + self.signature.len() + self.body.len() + self.payload.len() + 16
    }

    /// Returns the header if its signature and hashes verify. The payload may be missing.
    #[must_use]
    pub fn verify(&self, key: &VerifyKey) -> Option<Header> {
        let header = Header::from_bytes(&self.header)?;
        let signature: &[u8; 64] = self.signature.as_slice().try_into().ok()?;
        key.verify(ENTRY_DOMAIN, &self.header, signature).ok()?;

        let body_matches = self.body.len() == header.body_bytes as usize
            && sha256(&[&self.body]) == header.body_hash;
        let payload_matches =
            self.payload.is_empty() || self.payload.len() == header.payload_bytes as usize;
        (body_matches && payload_matches).then_some(header)
    }
}

/// The position of a log's newest entry, on which the reader may rely until a given time.
///
/// `version:2 ‖ log:16 ‖ sequence:8 ‖ hash:32 ‖ at:8 ‖ until:8`, times in milliseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LogHead {
    /// The log.
    pub log: LogId,
    /// The sequence of its newest entry.
    pub sequence: u64,
    /// The hash of that entry's header.
    pub hash: Hash,
    /// When it was signed, by the writer's clock.
    pub at: Timestamp,
    /// Until when the reader may rely on it.
    pub until: Timestamp,
}

impl LogHead {
    const BYTES: usize = 74;
    const VERSION: u16 = 1;

    /// The bytes that are signed, in the fixed layout of a head.
    fn to_bytes(self) -> [u8; Self::BYTES] {
        let mut bytes = [0; Self::BYTES];
        bytes[0..2].copy_from_slice(&Self::VERSION.to_le_bytes());
        bytes[2..18].copy_from_slice(self.log.as_bytes());
        bytes[18..26].copy_from_slice(&self.sequence.to_le_bytes());
        bytes[26..58].copy_from_slice(&self.hash);
        bytes[58..66].copy_from_slice(&self.at.as_millis().to_le_bytes());
        bytes[66..74].copy_from_slice(&self.until.as_millis().to_le_bytes());
        bytes
    }

    /// Signs it.
    #[must_use]
    pub fn sign(self, identity: &SigningIdentity) -> SignedHead {
        self.sign_with(|domain, bytes| identity.sign(domain, bytes))
    }

    /// Signs the head by calling `sign` with the domain separator and the bytes to sign.
    pub(crate) fn sign_with(
        self,
        sign: impl FnOnce(&'static str, &[u8]) -> [u8; 64],
    ) -> SignedHead {
        SignedHead {
            head: self,
            signature: sign(HEAD_DOMAIN, &self.to_bytes()).to_vec(),
        }
    }
}

/// A head and its writer's signature.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SignedHead {
    head: LogHead,
    #[serde(with = "serde_bytes")]
    signature: Vec<u8>,
}

impl Coded for SignedHead {
    const MAX_BYTES: usize = 256;
}

impl SignedHead {
    /// Returns the head if its signature verifies.
    #[must_use]
    pub fn verify(&self, key: &VerifyKey) -> Option<LogHead> {
        let signature: &[u8; 64] = self.signature.as_slice().try_into().ok()?;
        key.verify(HEAD_DOMAIN, &self.head.to_bytes(), signature)
            .ok()?;
        Some(self.head)
    }

    /// The writer's time, unverified.
    #[must_use]
    pub fn at(&self) -> Timestamp {
        self.head.at
    }

    /// The length of the log, unverified.
    #[must_use]
    pub fn sequence(&self) -> u64 {
        self.head.sequence
    }

    /// The id of the log, unverified.
    #[must_use]
    pub fn log(&self) -> LogId {
        self.head.log
    }
}

/// How far the writer had verified the other side's log. In a signed entry, this cannot be denied
/// later.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Acknowledged {
    /// The other side's log.
    pub log: LogId,
    /// The sequence of its newest verified entry.
    pub sequence: u64,
    /// The hash of that entry's header.
    pub hash: Hash,
}

#[cfg(test)]
mod tests {
    use super::*;

    fn header() -> Header {
        Header {
            log: LogId::from_bytes([1; 16]),
            sequence: 7,
            previous: [2; 32],
            body_hash: [3; 32],
            body_bytes: 332,
            payload_bytes: 0,
            long: None,
        }
    }

    #[test]
    fn a_header_reads_as_it_is_written() {
        assert_eq!(Header::from_bytes(&header().to_bytes()), Some(header()));
    }

    #[test]
    fn another_version_a_sequence_of_zero_and_impossible_lengths_are_refused() {
        let mut bytes = header().to_bytes();
        bytes[0] = 3;
        assert_eq!(Header::from_bytes(&bytes), None);
        assert_eq!(
            Header::from_bytes(
                &Header {
                    sequence: 0,
                    ..header()
                }
                .to_bytes()
            ),
            None
        );
        assert_eq!(
            Header::from_bytes(
                &Header {
                    body_bytes: u32::MAX,
                    ..header()
                }
                .to_bytes()
            ),
            None
        );
    }

    #[test]
    fn each_byte_of_a_header_changes_its_hash() {
        let bytes = header().to_bytes();
        for index in 2..Header::BYTES {
            let mut other = bytes.clone();
            other[index] ^= 1;
            if let Some(other) = Header::from_bytes(&other) {
                assert_ne!(other.hash(), header().hash(), "byte {index}");
            }
        }
    }
}
