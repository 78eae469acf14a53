//! Digests of a record's content. They are used to derive ids and to find duplicates.

use std::fmt;

use allod_text::json::Members;
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};

/// A digest in progress. Each part is prefixed with its length, so that the boundaries between
/// cells count.
#[derive(Default)]
pub(super) struct DigestBuilder(Sha256);

impl DigestBuilder {
    pub(super) fn add_part(&mut self, bytes: &[u8]) {
        self.0.update((bytes.len() as u64).to_be_bytes());
        self.0.update(bytes);
    }

    /// Adds a JSON value. The order of an object's members does not affect the digest.
    pub(super) fn add_json(&mut self, json: &serde_json::Value) {
        match json {
            serde_json::Value::Array(items) => {
                self.add_part(format!("[{}", items.len()).as_bytes());
                items.iter().for_each(|item| self.add_json(item));
            }
            serde_json::Value::Object(members) => self.add_members(members),
            scalar => self.add_part(scalar.to_string().as_bytes()),
        }
    }

    /// Adds the members of an object, sorted by name.
    pub(super) fn add_members(&mut self, members: &Members) {
        self.add_part(format!("{{{}", members.len()).as_bytes());
        let mut sorted: Vec<_> = members.iter().collect();
        sorted.sort_by_key(|(name, _)| *name);
        for (name, member) in sorted {
            self.add_part(name.as_bytes());
            self.add_json(member);
        }
    }

    pub(super) fn finish(self) -> Digest {
        Digest(self.0.finalize().into())
    }
}

/// The SHA-256 of a list of parts.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub(super) struct Digest(#[serde(with = "serde_bytes")] [u8; 32]);

impl Digest {
    pub(super) fn from_parts(parts: impl IntoIterator<Item: AsRef<[u8]>>) -> Self {
        let mut content = DigestBuilder::default();
        parts
            .into_iter()
            .for_each(|part| content.add_part(part.as_ref()));
        content.finish()
    }

    /// The first half, which sorts as the whole does.
    pub(super) fn half(&self) -> HalfDigest {
        HalfDigest(*self.0.first_chunk().expect("a digest has two halves"))
    }

    /// The first twelve hex digits of the digest. See [`HalfDigest::short`] for how often they
    /// collide.
    pub(super) fn short_hex(&self) -> String {
        self.half().short().to_string()
    }
}

/// The first 16 bytes of a digest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct HalfDigest([u8; 16]);

impl HalfDigest {
    /// The first twelve hex digits. With a million records of one day, one file in 560 has a
    /// collision, and the second record then gets a number.
    pub(super) fn short(&self) -> ShortDigest {
        ShortDigest(*self.0.first_chunk().expect("half a digest has six bytes"))
    }
}

/// The first six bytes of a digest. It is shown in hex.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct ShortDigest([u8; 6]);

impl fmt::Display for ShortDigest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(data_encoding::HEXLOWER.encode_mut_str(&self.0, &mut [0; 12]))
    }
}
