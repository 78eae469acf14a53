//! The targets of `allod-tests`, built here for a fuzzer: the same files, so that what is fuzzed is what is replayed.
//!
//! They are included by path, since `allod-tests` depends on the whole node, and most targets need none of it.

#[path = "../../src/fuzz"]
pub mod fuzz {
    pub mod engines;
    #[cfg(feature = "node")]
    pub mod files;
    #[cfg(feature = "node")]
    pub mod frames;
    #[cfg(feature = "node")]
    pub mod gossip;
    #[cfg(feature = "node")]
    pub mod provider;
    pub mod wire;
}

pub use fuzz::*;
