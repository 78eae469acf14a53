//! Hints, the 512-byte gossip messages that privately ask a peer to sync
//! (`docs/protocol/connections.md` §17).
//!
//! The layout is `version:2 ‖ tag:16 ‖ expires:8 ‖ proof:16 ‖ zeros`. The tag lets the receiver
//! find the relationship. It changes every hour, and only the two sides can tell whose it is. The
//! proof covers tag and expiry, so that somebody who saw a hint can't forge another.

use allod_crypto::{Role, SecretKey, ct_eq, hmac16};

use crate::model::time::Timestamp;

/// Bytes of a hint.
pub const HINT_BYTES: usize = 512;
/// How many hint topics there are.
pub(crate) const TOPICS: u8 = 64;
const VERSION: u16 = 1;
const LIFETIME: std::time::Duration = std::time::Duration::from_secs(300);

/// A hint that is well formed and has not expired.
#[derive(Clone, Copy, Debug)]
pub struct Hint {
    /// Identifies the relationship and the sender during one hour.
    pub tag: [u8; 16],
    /// When the hint stops counting.
    pub expires: Timestamp,
    proof: [u8; 16],
}

impl Hint {
    /// Whether it was made with this key.
    #[must_use]
    pub fn is_proved_by(&self, hint_key: &SecretKey) -> bool {
        ct_eq(&self.proof, &proof(hint_key, self.tag, self.expires))
    }
}

/// Whole hours since 1970.
#[must_use]
pub fn hour(at: Timestamp) -> u64 {
    at.as_millis() / 3_600_000
}

/// The tag by which the receiver of a gossip hint finds the relationship. It depends on the hour,
/// counted from 1970, and on the sender's role in the pairing. Nobody without `hint_key` can link
/// two tags.
#[must_use]
pub fn tag(hint_key: &SecretKey, hour: u64, sender: Role) -> [u8; 16] {
    hmac16(
        hint_key,
        &[
            b"allod/hint/1",
            &hour.to_le_bytes(),
            &[u8::from(sender == Role::Inviter)],
        ],
    )
}

/// The MAC over a hint's tag and expiry, which keeps somebody who saw a hint from forging another.
fn proof(hint_key: &SecretKey, tag: [u8; 16], expires: Timestamp) -> [u8; 16] {
    hmac16(
        hint_key,
        &[
            b"allod/hint-proof/1",
            &tag,
            &expires.as_millis().to_le_bytes(),
        ],
    )
}

/// Builds a hint, the gossip message that asks a peer to sync. `sender` is our role in the pairing.
/// The hint expires five minutes after `now`.
#[must_use]
pub fn encode(hint_key: &SecretKey, sender: Role, now: Timestamp) -> Vec<u8> {
    let tag = tag(hint_key, hour(now), sender);
    let expires = now.after(LIFETIME);
    let mut bytes = vec![0; HINT_BYTES];
    bytes[0..2].copy_from_slice(&VERSION.to_le_bytes());
    bytes[2..18].copy_from_slice(&tag);
    bytes[18..26].copy_from_slice(&expires.as_millis().to_le_bytes());
    bytes[26..42].copy_from_slice(&proof(hint_key, tag, expires));
    bytes
}

/// Parses a hint without checking its proof. Returns `None` if it is malformed or not fresh.
#[must_use]
pub fn decode(bytes: &[u8], now: Timestamp) -> Option<Hint> {
    let is_well_formed = bytes.len() == HINT_BYTES
        && bytes[0..2] == VERSION.to_le_bytes()
        && bytes[42..].iter().all(|b| *b == 0);
    if !is_well_formed {
        return None;
    }

    let expires = Timestamp::from_millis(u64::from_le_bytes(bytes[18..26].try_into().ok()?));
    let hint = Hint {
        tag: bytes[2..18].try_into().ok()?,
        expires,
        proof: bytes[26..42].try_into().ok()?,
    };
    is_fresh(expires, now).then_some(hint)
}

/// Whether a hint with this expiry is valid now: it has not expired, and is not dated too far
/// ahead. The sender's clock may be one lifetime ahead of ours.
#[must_use]
pub(crate) fn is_fresh(expires: Timestamp, now: Timestamp) -> bool {
    expires > now && expires <= now.after(2 * LIFETIME)
}
