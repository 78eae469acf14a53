//! How a company shows a relay who calls, so that its allowance applies (`docs/protocol/relay.md`
//! §25).
//!
//! A proof is a signature over one day and one relay's URL. So it needs no round trip, outlasts
//! the relay's restart, and is worth nothing elsewhere or later.

use std::fmt;

use allod_crypto::VerifyKey;
use allod_protocol::{model::relay::RelayUrl, peer::company_key::RELAY_DOMAIN};
use data_encoding::HEXLOWER;

use super::json::from_hex;

/// The header that holds a company's proofs, separated by commas.
pub const HEADER: &str = "allod-company";
/// The proofs of one request that count: that of the present key, and those of three former ones.
const PROOFS_MAX: usize = 4;

/// A company's signature for one relay and day. It is written `DAY.KEY.SIGNATURE`, with the day in
/// decimal and the others in hexadecimal.
#[derive(Clone, PartialEq, Eq)]
pub struct AllowanceProof {
    /// The UTC day, in days since 1970.
    pub day: u64,
    pub key: [u8; 32],
    pub signature: [u8; 64],
}

impl AllowanceProof {
    /// The bytes that a company signs.
    #[must_use]
    pub fn signed_bytes(relay: &RelayUrl, day: u64) -> Vec<u8> {
        [&day.to_be_bytes(), relay.as_str().as_bytes()].concat()
    }

    /// Reads the value of [`HEADER`], and skips what is malformed.
    #[must_use]
    pub fn parse_header(value: &str) -> Vec<Self> {
        let parts = value.split(',').take(PROOFS_MAX);
        parts.filter_map(|part| Self::parse(part.trim())).collect()
    }

    /// Whether its day is at most one from `today`, which leaves room for midnight and for clocks.
    #[must_use]
    pub fn is_current(&self, today: u64) -> bool {
        self.day.abs_diff(today) <= 1
    }

    /// Whether its key has signed it for this relay.
    #[must_use]
    pub fn is_signed_for(&self, relay: &RelayUrl) -> bool {
        let bytes = Self::signed_bytes(relay, self.day);
        VerifyKey::from_bytes(self.key)
            .verify(RELAY_DOMAIN, &bytes, &self.signature)
            .is_ok()
    }

    fn parse(text: &str) -> Option<Self> {
        let (day, rest) = text.split_once('.')?;
        let (key, signature) = rest.split_once('.')?;
        Some(Self {
            day: day.parse().ok()?,
            key: from_hex(key)?,
            signature: from_hex(signature)?,
        })
    }
}

impl fmt::Display for AllowanceProof {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let key = HEXLOWER.encode(&self.key);
        let signature = HEXLOWER.encode(&self.signature);
        write!(f, "{}.{key}.{signature}", self.day)
    }
}
