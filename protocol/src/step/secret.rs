//! A secret key inside a sealed row, which is wiped on drop and never printed.

use std::fmt;

use allod_crypto::{CryptoRng, SecretKey};
use serde::{Deserialize, Serialize};
use zeroize::Zeroize;

/// Thirty-two secret bytes. They are boxed, so that moving a row or growing a list leaves no copy
/// behind.
#[derive(Serialize, Deserialize, PartialEq, Eq)]
pub struct StoredKey(#[serde(deserialize_with = "crate::model::codec::array")] Box<[u8; 32]>);

impl StoredKey {
    /// Copies a key for storing in a row.
    #[must_use]
    pub fn from_key(key: &SecretKey) -> Self {
        Self(Box::new(*key.expose()))
    }

    /// Draws a key.
    pub fn random(rng: &mut dyn CryptoRng) -> Self {
        Self::from_key(&SecretKey::random(rng))
    }

    /// Copies secret bytes for storing in a row.
    #[must_use]
    pub fn from_bytes(bytes: &[u8; 32]) -> Self {
        Self(Box::new(*bytes))
    }

    /// The key.
    #[must_use]
    pub fn key(&self) -> SecretKey {
        SecretKey::from_bytes(*self.0)
    }

    /// The raw bytes, for seeds and chain values.
    #[must_use]
    pub fn bytes(&self) -> &[u8; 32] {
        &self.0
    }

    /// An explicit copy, for writing a row again.
    #[must_use]
    pub fn duplicate(&self) -> Self {
        Self(Box::new(*self.0))
    }
}

impl Drop for StoredKey {
    fn drop(&mut self) {
        self.0.zeroize();
    }
}

impl fmt::Debug for StoredKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("StoredKey(..)")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_row_that_is_printed_shows_no_key() {
        assert_eq!(
            format!("{:?}", Some(StoredKey::from_bytes(&[7; 32]))),
            "Some(StoredKey(..))"
        );
    }
}
