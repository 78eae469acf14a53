//! The fuzz targets.
//!
//! Each takes any bytes, must not panic, and checks that what it decodes encodes to the same bytes.
//! The programs in `fuzz_targets` call them for libFuzzer, which needs a nightly toolchain. An
//! ordinary test replays the saved corpora through the same functions. `docs/FUZZING.md` has the
//! commands and the numbers.

#[cfg(all(test, feature = "node"))]
mod corpus;
pub mod engines;
#[cfg(feature = "node")]
pub mod files;
#[cfg(feature = "node")]
pub mod frames;
#[cfg(feature = "node")]
pub mod provider;
#[cfg(feature = "node")]
pub mod relay_headers;
#[cfg(feature = "node")]
pub mod relocation;
#[cfg(feature = "node")]
pub mod upgrade;
pub mod wire;
