//! A relay: mailboxes for what can't go directly, and a market, which is the boards of quote
//! requests and offers (`docs/protocol/relay.md` §25).
//!
//! [`Relay::start`] serves HTTPS from a home of its own, or plain HTTP for a proxy that adds TLS.
//! [`Operator`] changes the same home from another process, whether the relay runs or not. The
//! clock, sellers' sites and push services are reached through [`Outside`], which tests replace.
//!
//! One thread owns the database, and answers a post only after its commit. No internet address is
//! written to the disk or to the log. [`limits`] lists every bound.

mod acme;
mod config;
mod context;
mod error;
mod http;
pub mod limits;
mod lookups;
mod notice;
mod operator;
mod outside;
mod push;
mod push_service;
mod quota;
mod refusal;
mod relay;
mod store;
#[cfg(test)]
mod tests;
mod tls;

pub use acme::{LETS_ENCRYPT, certificate_problem, has_certificate};
pub use config::{BoardFilter, Config, Tls};
pub use limits::Allowance;
pub use operator::{Ban, Operator, RelayError};
pub use outside::{Internet, Outside, Push};
pub use push_service::PushService;
pub use relay::Relay;
