//! Lets a client address one shard, and records which shards are missing from its answers.

use std::{
    collections::BTreeSet,
    sync::{Arc, Mutex, OnceLock},
};

use allod_platform::locked;
use http::{HeaderMap, request::Builder};

use crate::Client;

/// The header of a request that one shard answers alone, with its number.
pub const SHARD_HEADER: &str = "allod-shard";
/// The header of an answer that leaves shards out, with their numbers.
pub const MISSING_HEADER: &str = "allod-missing";

/// The shards that answers have left out. Clones share them.
#[derive(Clone, Default)]
pub struct MissingShards(Arc<Mutex<BTreeSet<u8>>>);

impl MissingShards {
    /// Records that an answer has left this shard out.
    pub fn add(&self, shard: u8) {
        locked(&self.0).insert(shard);
    }

    /// Their numbers, in order.
    #[must_use]
    pub fn all(&self) -> Vec<u8> {
        locked(&self.0).iter().copied().collect()
    }

    /// Returns their numbers and clears them, for a caller that reports them itself.
    #[must_use]
    pub fn take(&self) -> Vec<u8> {
        std::mem::take(&mut *locked(&self.0)).into_iter().collect()
    }
}

/// Formats the numbers of shards for a header or a sentence: `1, 3`.
#[must_use]
pub fn format_shards(shards: &[u8]) -> String {
    let numbers: Vec<String> = shards.iter().map(u8::to_string).collect();
    numbers.join(", ")
}

/// The shard that a client is pinned to, if any, and those that its answers have left out.
#[derive(Clone, Default)]
pub struct ShardScope {
    shard: OnceLock<u8>,
    missing: MissingShards,
}

impl ShardScope {
    /// Adds the header that names the pinned shard, if there is one.
    pub fn add_header(&self, request: Builder) -> Builder {
        match self.shard.get() {
            Some(shard) => request.header(SHARD_HEADER, u16::from(*shard)),
            None => request,
        }
    }

    /// Records the shards that the headers of an answer list as missing.
    pub fn record_missing(&self, headers: &HeaderMap) {
        let header = headers
            .get(MISSING_HEADER)
            .and_then(|value| value.to_str().ok())
            .unwrap_or_default();
        for number in header.split(", ") {
            if let Ok(shard) = number.parse() {
                self.missing.add(shard);
            }
        }
    }
}

impl Client {
    /// The same client, for the whole company, and with no shard missing yet.
    #[must_use]
    pub fn with_fresh_scope(&self) -> Self {
        Self {
            scope: ShardScope::default(),
            ..self.clone()
        }
    }

    /// Has this shard alone answer each further request. Clones that were made before do not.
    pub fn pin_to_shard(&self, shard: u8) {
        self.scope.shard.get_or_init(|| shard);
    }

    /// The shards that the answers so far have left out.
    #[must_use]
    pub const fn missing(&self) -> &MissingShards {
        &self.scope.missing
    }
}
