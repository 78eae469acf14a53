//! A checksum of the whole store, which each commit updates and a full scan can verify.
//!
//! An engine that skips part of its log shows stale rows, which a row count would not reveal. So
//! the checksum also has the sum of all rows' digests. Any missing, extra or stale row changes it.

use sha2::{Digest, Sha256};

/// The number of rows and the sum of their digests.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Checksum {
    rows: u64,
    sum: u128,
}

impl Checksum {
    pub(super) fn add(&mut self, key: &[u8], value: &[u8]) {
        self.rows = self.rows.wrapping_add(1);
        self.sum = self.sum.wrapping_add(digest(key, value));
    }

    /// Removes a row. If that row was never added, the next full scan fails.
    pub(super) fn remove(&mut self, key: &[u8], value: &[u8]) {
        self.rows = self.rows.wrapping_sub(1);
        self.sum = self.sum.wrapping_sub(digest(key, value));
    }

    pub(super) fn to_bytes(self) -> [u8; 24] {
        let mut bytes = [0; 24];
        bytes[..8].copy_from_slice(&self.rows.to_be_bytes());
        bytes[8..].copy_from_slice(&self.sum.to_be_bytes());
        bytes
    }

    pub(super) fn from_bytes(bytes: &[u8; 24]) -> Self {
        let (rows, sum) = bytes
            .split_first_chunk::<8>()
            .expect("24 bytes begin with 8");
        let sum = sum.try_into().expect("24 bytes without 8 are 16");
        Self {
            rows: u64::from_be_bytes(*rows),
            sum: u128::from_be_bytes(sum),
        }
    }
}

/// The first 128 bits of a row's SHA-256. The key's length is hashed too, so that the boundary
/// between key and value is unambiguous.
fn digest(key: &[u8], value: &[u8]) -> u128 {
    let length = u32::try_from(key.len())
        .expect("a key is short")
        .to_be_bytes();
    let digest = Sha256::new()
        .chain_update(length)
        .chain_update(key)
        .chain_update(value)
        .finalize();
    u128::from_be_bytes(*digest.first_chunk().expect("a digest has 32 bytes"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn of(rows: &[(&[u8], &[u8])]) -> Checksum {
        let mut content = Checksum::default();
        rows.iter()
            .for_each(|(key, stored)| content.add(key, stored));
        content
    }

    #[test]
    fn the_order_of_rows_does_not_matter_and_what_they_are_does() {
        let content = of(&[(b"a", b"1"), (b"b", b"2")]);
        assert_eq!(content, of(&[(b"b", b"2"), (b"a", b"1")]));
        for other in [
            of(&[(b"a", b"2"), (b"b", b"1")]),
            of(&[(b"a", b"1")]),
            of(&[(b"a1", b""), (b"b", b"2")]),
        ] {
            assert_ne!(content, other);
        }
    }

    #[test]
    fn what_is_taken_away_leaves_nothing() {
        let mut content = of(&[(b"a", b"1"), (b"b", b"2")]);
        content.remove(b"a", b"1");
        assert_eq!(content, of(&[(b"b", b"2")]));
        content.remove(b"b", b"1");
        assert_ne!(content, Checksum::default());
    }

    #[test]
    fn it_is_read_back() {
        let content = of(&[(b"a", b"1")]);
        assert_eq!(Checksum::from_bytes(&content.to_bytes()), content);
    }
}
