//! Checks the code against the published vectors in `vectors/`, which other implementations can use
//! too.
//!
//! Each module rebuilds its vectors from a fixed random source and compares them with its file, or
//! writes the file if `ALLOD_WRITE_VECTORS=1`. A difference means that two versions would not
//! understand each other, so change a layout's version and never a vector. Invalid vectors go
//! through the code that receives a peer's messages, and the file records its verdict.
//!
//! `tests/vectors/check.py` computes all of it again from `docs/protocol/` alone.

#[path = "vectors/announcements.rs"]
mod announcements;
#[path = "vectors/bodies.rs"]
mod bodies;
#[path = "vectors/broken.rs"]
mod broken;
#[path = "vectors/cards.rs"]
mod cards;
#[path = "vectors/cells.rs"]
mod cells;
#[path = "vectors/checkout.rs"]
mod checkout;
#[path = "vectors/codec.rs"]
mod codec;
#[path = "vectors/extras.rs"]
mod extras;
#[path = "vectors/frames.rs"]
mod frames;
#[path = "vectors/heads.rs"]
mod heads;
#[path = "vectors/home.rs"]
mod home;
#[path = "vectors/log.rs"]
mod log;
#[path = "vectors/opening.rs"]
mod opening;
#[path = "vectors/pairing.rs"]
mod pairing;
#[path = "vectors/posts.rs"]
mod posts;
#[path = "vectors/reach.rs"]
mod reach;
#[path = "vectors/rekey.rs"]
mod rekey;
#[path = "vectors/rights.rs"]
mod rights;
#[path = "vectors/session.rs"]
mod session;
#[path = "vectors/terms.rs"]
mod terms;

use std::{collections::BTreeMap, convert::Infallible, path::PathBuf};

use allod_crypto::{SecretKey, sha256};
use allod_protocol::step::{
    store::{Batch, Row, StoreFault, View},
    tx::{Misbehaviour, StepError},
};
use data_encoding::HEXLOWER;
use rand_core::{TryCryptoRng, TryRng, utils};
use serde::Serialize;
use serde_json::{Value, json};

/// A random source that yields given bytes and then ends, or continues with SHA256(seed ‖ n).
pub struct TestRng {
    bytes: Vec<u8>,
    seed: Option<u8>,
    block: u64,
}

impl TestRng {
    pub fn given(bytes: &[u8]) -> Self {
        Self {
            bytes: bytes.to_vec(),
            seed: None,
            block: 0,
        }
    }

    pub fn seeded(seed: u8) -> Self {
        Self {
            bytes: Vec::new(),
            seed: Some(seed),
            block: 0,
        }
    }

    /// Thirty-two bytes that a name fixes.
    pub fn named(name: &str) -> Self {
        Self::given(&sha256(&[b"vector dice ", name.as_bytes()]))
    }
}

impl TryRng for TestRng {
    type Error = Infallible;

    fn try_next_u32(&mut self) -> Result<u32, Infallible> {
        utils::next_word_via_fill(self)
    }

    fn try_next_u64(&mut self) -> Result<u64, Infallible> {
        utils::next_word_via_fill(self)
    }

    fn try_fill_bytes(&mut self, dst: &mut [u8]) -> Result<(), Infallible> {
        while self.bytes.len() < dst.len() {
            let seed = self.seed.expect("given dice suffice");
            self.bytes
                .extend_from_slice(&sha256(&[&[seed], &self.block.to_le_bytes()]));
            self.block += 1;
        }
        dst.copy_from_slice(&self.bytes[..dst.len()]);
        self.bytes.drain(..dst.len());
        Ok(())
    }
}

impl TryCryptoRng for TestRng {}

/// A stuck random source that always yields the same byte, so that the order of draws does not
/// matter.
pub struct Stuck(pub u8);

impl TryRng for Stuck {
    type Error = Infallible;

    fn try_next_u32(&mut self) -> Result<u32, Infallible> {
        utils::next_word_via_fill(self)
    }

    fn try_next_u64(&mut self) -> Result<u64, Infallible> {
        utils::next_word_via_fill(self)
    }

    fn try_fill_bytes(&mut self, dst: &mut [u8]) -> Result<(), Infallible> {
        dst.fill(self.0);
        Ok(())
    }
}

impl TryCryptoRng for Stuck {}

/// A store in memory.
#[derive(Default)]
pub struct Memory(BTreeMap<Vec<u8>, Vec<u8>>);

impl Memory {
    pub fn apply(&mut self, batch: &Batch) {
        for (key, value) in batch.writes() {
            match value {
                Some(value) => drop(self.0.insert(key.to_vec(), value.to_vec())),
                None => drop(self.0.remove(key)),
            }
        }
    }
}

impl View for Memory {
    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, StoreFault> {
        Ok(self.0.get(key).cloned())
    }

    fn scan(
        &self,
        prefix: &[u8],
        after: Option<&[u8]>,
        limit: usize,
    ) -> Result<Vec<Row>, StoreFault> {
        let rows = self.0.iter().filter(|(key, _)| {
            key.starts_with(prefix) && after.is_none_or(|after| key.as_slice() > after)
        });
        Ok(rows
            .take(limit)
            .map(|(key, value)| (key.clone(), value.clone()))
            .collect())
    }
}

/// A key that a name fixes.
pub fn key(name: &str) -> SecretKey {
    SecretKey::from_bytes(bytes32(name))
}

pub fn bytes32(name: &str) -> [u8; 32] {
    sha256(&[b"vector ", name.as_bytes()])
}

pub fn bytes16(name: &str) -> [u8; 16] {
    bytes32(name)[..16].try_into().unwrap()
}

pub fn hex(bytes: &[u8]) -> String {
    HEXLOWER.encode(bytes)
}

/// A value of ours as JSON, with every longer run of bytes in hexadecimal.
pub fn shown(value: &impl Serialize) -> Value {
    fn compact(value: Value) -> Value {
        match value {
            Value::Array(items) => {
                let bytes: Option<Vec<u8>> = items
                    .iter()
                    .map(|item| item.as_u64().and_then(|n| u8::try_from(n).ok()))
                    .collect();
                match bytes {
                    Some(bytes) if bytes.len() > 8 => hex(&bytes).into(),
                    _ => items.into_iter().map(compact).collect(),
                }
            }
            Value::Object(parts) => parts
                .into_iter()
                .map(|(name, part)| (name, compact(part)))
                .collect(),
            other => other,
        }
    }
    compact(serde_json::to_value(value).unwrap())
}

/// The word of `docs/protocol/` for what another node did.
pub fn word(misbehaviour: Misbehaviour) -> &'static str {
    match misbehaviour {
        Misbehaviour::Malformed => "malformed",
        Misbehaviour::Forged => "forged",
        Misbehaviour::NotAllowed => "not_allowed",
    }
}

pub fn stopped(stop: StepError) -> &'static str {
    match stop {
        StepError::Misbehaved(misbehaviour) => word(misbehaviour),
        other => panic!("{other:?}"),
    }
}

fn folder() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("vectors")
}

/// WebAssembly has no files, so the vectors are compiled in there.
#[cfg(target_family = "wasm")]
fn stored(name: &str) -> Option<String> {
    macro_rules! all {
        ($($name:literal)*) => {
            [$((concat!($name, ".json"), include_str!(concat!("../vectors/", $name, ".json")))),*]
        };
    }
    let all = all!(
        "announcements" "bodies" "cards" "cells" "checkout" "codec" "extras" "frames" "heads" "hints"
        "log" "opening" "pairing" "posts" "reach" "rekey" "rights" "session" "terms"
    );
    all.iter()
        .find(|(known, _)| *known == name)
        .map(|(_, text)| (*text).to_owned())
}

#[cfg(not(target_family = "wasm"))]
fn stored(name: &str) -> Option<String> {
    std::fs::read_to_string(folder().join(name)).ok()
}

/// Compares with the file, or writes it.
pub fn check(name: &str, about: &str, parts: Value) {
    let mut made = json!({ "about": about });
    made.as_object_mut()
        .unwrap()
        .extend(parts.as_object().unwrap().clone());
    let path = folder().join(name);
    if std::env::var_os("ALLOD_WRITE_VECTORS").is_some() {
        std::fs::write(&path, serde_json::to_string_pretty(&made).unwrap() + "\n").unwrap();
    }

    let text = stored(name).expect("the vectors are in the repository");
    let stored: Value = serde_json::from_str(&text).expect("the vectors are JSON");
    assert!(stored == made, "{name} does not hold what the code makes");
}
