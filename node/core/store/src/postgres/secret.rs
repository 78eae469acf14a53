//! The company's secret, which seals the vaults and the settings. It never enters the database.

use allod_crypto::{Aad, Domain, OpenError, Padding, SecretKey, Zeroizing, hkdf, open, seal};
use allod_platform::rng;

/// The shortest secret. It must be random, since nothing slows down guessing.
pub const SECRET_MIN_BYTES: usize = 32;

/// The key that is derived from the secret file.
pub struct Secret(SecretKey);

impl Secret {
    /// Derives it from a file's content. Line ends at its end do not count, since editors add and
    /// drop them. `None` if it is too short.
    #[must_use]
    pub fn from_file_content(content: &[u8]) -> Option<Self> {
        let length = content
            .iter()
            .rposition(|byte| !b"\r\n".contains(byte))
            .map_or(0, |last| last + 1);

        // A file of exactly 32 random bytes may end with such a byte by chance.
        let length = if content.len() == SECRET_MIN_BYTES {
            SECRET_MIN_BYTES
        } else {
            length
        };
        if length < SECRET_MIN_BYTES {
            return None;
        }

        let mut key = Zeroizing::new([0; 32]);
        hkdf(b"allod/store/1", &[&content[..length]], &[], &mut *key);
        Some(Self(SecretKey::from_bytes(*key)))
    }

    /// A key for another use, such as calls between shards.
    #[must_use]
    pub fn derive(&self, purpose: &str) -> SecretKey {
        self.0
            .derive_parts(&[b"allod/store/for/", purpose.as_bytes()])
    }

    /// Seals a column's value, so that it opens in no other column or row.
    pub(super) fn seal(&self, column: &str, row: &str, plain: &[u8]) -> Vec<u8> {
        seal(
            &self.derive("seal"),
            Domain::Row,
            &aad(column, row),
            plain,
            Padding::Padme,
            &mut rng(),
        )
    }

    /// Opens what [`Self::seal`] sealed for this column and row.
    pub(super) fn open(
        &self,
        column: &str,
        row: &str,
        sealed: &[u8],
    ) -> Result<Zeroizing<Vec<u8>>, OpenError> {
        open(
            &self.derive("seal"),
            Domain::Row,
            &aad(column, row),
            sealed,
            Padding::Padme,
        )
    }
}

/// The associated data that binds a sealed value to its column and row.
fn aad(column: &str, row: &str) -> Vec<u8> {
    Aad::new(b"column")
        .bytes(column.as_bytes())
        .bytes(row.as_bytes())
        .finish()
}
