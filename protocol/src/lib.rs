//! The Allod protocol (`docs/PROTOCOL.md`), and the state machine that runs it without any I/O.
//!
//! The caller supplies the time, the random source and the store. [`engine::Engine::handle`] takes
//! one [`step::event::Event`] and returns writes and effects. The caller commits the writes, and
//! then performs the effects.
//!
//! Each layer uses only those listed after it:
//!
//! - [`engine`] routes events, and keeps what lives only in memory.
//! - [`operations`] has imports, restores, answers to rights requests, and read-only views.
//! - [`link`] dials peers, and runs sessions and gossip hints.
//! - [`dispatch`] passes each entry of a peer's log to the handler of its kind.
//! - [`exchanges`] has data subject rights, standing rules, breach notices, wishes and offers, and
//!   key rotation.
//! - [`sharing`] has asks, grants, the delivery of values, and revocation.
//! - [`record`] stores our own records and their history.
//! - [`peer`] has pairing, relationships and their signed logs.
//! - [`step`] has commands, events, effects, the transaction and the store's interface.
//! - [`wire`] defines the formats of messages and entries.
//! - [`model`] has ids, paths, values, times, purposes, limits and refusals.
//!
//! A selector says which fields are lent, and each value has exactly one encoding:
//!
//! ```
//! use allod_protocol::model::{codec::Coded, path::Selector, value::{Type, Value}};
//!
//! let amounts: Selector = "transaction/*/amount".parse()?;
//! assert!(amounts.covers(&"transaction/t1/amount".parse()?));
//! assert!(!amounts.covers(&"transaction/t1/payee".parse()?));
//!
//! let amount = Value::parse(Type::Decimal, "12.50")?;
//! assert_eq!(amount.encode(), Value::parse(Type::Decimal, "12.5")?.encode());
//! assert_eq!(Value::decode(&amount.encode())?, amount);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

pub mod dispatch;
pub mod engine;
pub mod exchanges;
pub mod link;
pub mod model;
pub mod operations;
pub mod peer;
pub mod record;
pub mod sharing;
pub mod step;
pub mod wire;
