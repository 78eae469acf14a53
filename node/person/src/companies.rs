//! The register of companies that hold the person's data, with the evidence for each and the address for letters.

mod cache;
mod correct;
mod correction;
pub mod directory;
pub(crate) mod mail;
mod paid;
mod recipient;
pub(crate) mod register;
pub(crate) mod routes;
pub(crate) mod stored;
mod unknown;
mod unsubscribe;
pub(crate) mod who;
