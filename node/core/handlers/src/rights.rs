//! Rights requests: what a company has about a person, and its erasure.

#[cfg(not(target_arch = "wasm32"))]
pub(crate) mod answers;
mod lending;
#[cfg(not(target_arch = "wasm32"))]
pub mod parts;
pub mod routes;
#[cfg(not(target_arch = "wasm32"))]
mod unlinked_records;
