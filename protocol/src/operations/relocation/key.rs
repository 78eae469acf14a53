//! The public key of an empty home, to which the file of a move is sealed.

use allod_crypto::{
    CryptoRng, SecretKey, XWingSecret, sha256,
    xwing::{self, CIPHERTEXT_BYTES, PUBLIC_BYTES},
};
use data_encoding::{BASE32_NOPAD, BASE64};
use serde::{Deserialize, Serialize};

const PREFIX: &str = "allod-move-key:";
const FILE_KEY_INFO: &[u8] = b"allod/move-file/1";

/// An X-Wing key that serves one move. It is no secret, but must come from the owner's own device.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MoveKey(Vec<u8>);

impl MoveKey {
    /// The public key of this secret one.
    #[must_use]
    pub fn of(secret: &XWingSecret) -> Self {
        Self(secret.public().to_vec())
    }

    /// Reads the text of a key's file. `None` unless something can be sealed to the key.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let encoded = text.trim().strip_prefix(PREFIX)?;
        let bytes = BASE64.decode(encoded.as_bytes()).ok()?;
        let is_usable = xwing::is_usable(bytes.as_slice().try_into().ok()?);
        is_usable.then_some(Self(bytes))
    }

    /// The text that [`Self::parse`] reads.
    #[must_use]
    pub fn to_text(&self) -> String {
        format!("{PREFIX}{}\n", BASE64.encode(&self.0))
    }

    /// Four groups of four characters, which both devices show so that the owner can compare them.
    #[must_use]
    pub fn fingerprint(&self) -> String {
        let digest = sha256(&[b"allod/move-key/1", &self.0]);
        let digits = BASE32_NOPAD.encode(&digest[..10]).to_ascii_lowercase();
        [0, 4, 8, 12].map(|at| &digits[at..at + 4]).join("-")
    }

    /// Draws the key of one file, with the ciphertext from which [`Self::open_file_key`] gets it.
    ///
    /// # Panics
    /// Never for a key that was made or parsed here.
    pub fn seal_file_key(&self, rng: &mut dyn CryptoRng) -> ([u8; CIPHERTEXT_BYTES], SecretKey) {
        let (ciphertext, shared) = <&[u8; PUBLIC_BYTES]>::try_from(self.0.as_slice())
            .ok()
            .and_then(|public| xwing::encapsulate(public, rng).ok())
            .expect("only a usable key is made or parsed");
        (ciphertext, shared.derive(FILE_KEY_INFO))
    }

    /// The key of a file. With another home's secret, it is one that does not open the file.
    #[must_use]
    pub fn open_file_key(
        secret: XWingSecret,
        ciphertext: &[u8; CIPHERTEXT_BYTES],
    ) -> Option<SecretKey> {
        Some(secret.decapsulate(ciphertext).ok()?.derive(FILE_KEY_INFO))
    }
}
