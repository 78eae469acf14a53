//! Requests by letter, to companies that do not run Allod or whose program can't read the request.
//!
//! They share the `rights` command, its listing and its screens with the requests that go over Allod.

pub mod cancellations;
pub mod composer;
pub mod listing;
#[cfg(not(target_arch = "wasm32"))]
mod move_checklist;
#[cfg(not(target_arch = "wasm32"))]
pub mod move_plan;
#[cfg(not(target_arch = "wasm32"))]
pub(crate) mod moving;
#[cfg(not(target_arch = "wasm32"))]
pub mod own_reply;
#[cfg(not(target_arch = "wasm32"))]
pub(crate) mod replies;
#[cfg(not(target_arch = "wasm32"))]
pub(crate) mod routes;
#[cfg(not(target_arch = "wasm32"))]
pub(crate) mod sending;
pub mod store;
pub mod terms;

#[cfg(test)]
mod tests;
