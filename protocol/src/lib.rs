//! The Allod protocol (`docs/protocol/`), and the state machine that runs it without any I/O.
//!
//! The caller, which is called the driver, supplies the time, the random source and the store.
//! [`engine::Engine::handle`] takes one [`step::event::Event`] and returns an [`engine::Step`] of
//! writes and effects. The driver commits the writes, and then performs each
//! [`step::effect::Effect`]. The user's requests are the types of [`step::command`], and the engine
//! reads the store through a [`step::store::View`].
//!
//! Each layer uses only those listed after it:
//!
//! - [`engine`] routes events, and keeps what lives only in memory.
//! - [`operations`] has restores, answers to rights requests, and read-only views.
//! - [`link`] dials peers, and runs sessions and gossip hints.
//! - [`dispatch`] passes each entry of a peer's log to the handler of its kind.
//! - [`exchanges`] has data subject rights, standing rules, breach notices, quote requests and
//!   offers, and key rotation.
//! - [`sharing`] has asks, grants, the delivery of values, and revocation.
//! - [`back_office`] has a company's audit trail, feed and systems, and checks its logins and keys.
//! - [`record`] stores our own records and their history.
//! - [`peer`] has pairing, relationships and their signed logs.
//! - [`step`] has commands, events, effects, the transaction and the store's interface.
//! - [`wire`] defines the formats of messages and entries.
//! - [`model`] has ids, paths, values, times, purposes, limits and refusals.
//!
//! # Example
//!
//! An engine on a store in memory sets a field and reads it back:
//!
//! ```
//! # use std::{collections::BTreeMap, time::Duration};
//! # use allod_crypto::{Protection, Vault};
//! # use allod_protocol::{
//! #     engine::{Engine, Settings},
//! #     model::{path::{FieldPath, Path}, time::{Now, Timestamp}, value::{Type, Value}},
//! #     step::{
//! #         command::{Command, FieldView, Get, Input, NodeKind, Set, SetItem, Ticket, downcast},
//! #         effect::Effect,
//! #         event::Event,
//! #         store::{Batch, Row, StoreResult, View},
//! #     },
//! # };
//! # #[derive(Default)]
//! # struct MemoryStore(BTreeMap<Vec<u8>, Vec<u8>>);
//! # impl MemoryStore {
//! #     fn commit(&mut self, batch: &Batch) {
//! #         for (key, value) in batch.writes() {
//! #             match value {
//! #                 Some(value) => self.0.insert(key.to_vec(), value.to_vec()),
//! #                 None => self.0.remove(key),
//! #             };
//! #         }
//! #     }
//! # }
//! # impl View for MemoryStore {
//! #     fn get(&self, key: &[u8]) -> StoreResult<Option<Vec<u8>>> {
//! #         Ok(self.0.get(key).cloned())
//! #     }
//! #     fn scan(&self, prefix: &[u8], after: Option<&[u8]>, n: usize) -> StoreResult<Vec<Row>> {
//! #         let rows = self.0.clone().into_iter();
//! #         let rows = rows.filter(|(key, _)| key.starts_with(prefix) && Some(&key[..]) > after);
//! #         Ok(rows.take(n).collect())
//! #     }
//! # }
//! // The driver supplies a store (here a `BTreeMap` that implements `View`), randomness and time.
//! let mut store = MemoryStore::default();
//! let mut rng = rand_core::UnwrapErr(getrandom::SysRng);
//! let now = Now { wall: Timestamp::from_millis(1_800_000_000_000), running: Duration::ZERO };
//!
//! let (vault, _) = Vault::create(Protection::None, &mut rng);
//! let settings = Settings::new("Alice", NodeKind::Person);
//! let (mut engine, step) = Engine::open(&store, vault, settings, now, &mut rng)?;
//! store.commit(&step.writes);
//!
//! // A command is an event. Its writes are committed before anything is answered.
//! let path: FieldPath = "contact/me/city".parse()?;
//! let paris = Value::parse(Type::Text, "Paris")?;
//! let input = Input::Typed(paris.clone());
//! let item = SetItem { path: path.clone(), explicit_type: None, schema_type: None, input };
//! let set = Set { items: vec![item], about: Vec::new() };
//! let event = Event::Command { ticket: Ticket(1), command: set.into_any() };
//! let step = engine.handle(event, now, &mut rng, &store)?;
//! store.commit(&step.writes);
//!
//! // The reply to a command is an effect.
//! let get = Get::new(vec![Path::Field(path)], None);
//! let event = Event::Command { ticket: Ticket(2), command: get.into_any() };
//! let mut step = engine.handle(event, now, &mut rng, &store)?;
//! let Some(Effect::Reply { outcome: Ok(reply), .. }) = step.effects.pop() else {
//!     panic!("the field is set");
//! };
//! let (fields, _): (Vec<FieldView>, _) = downcast(reply).expect("`Get` returns fields");
//! assert_eq!(fields[0].value, paris);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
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

#![deny(missing_docs)]

#[cfg(test)]
extern crate self as allod_protocol;

pub mod back_office;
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
