//! What every node needs around the engine of `allod-protocol`, on a computer or in a phone's
//! browser.
//!
//! - [`system::System`] is the way to the engine, the clock, tasks and HTTP.
//! - [`failure::Failure`] is the error that reaches users. It carries a message id and facts, which
//!   the program turns into a sentence.
//! - [`commit`] makes the engine's steps durable, and [`changes`] and [`event_buffer`] tell others
//!   about them.
//! - [`gate`] and [`lease`] say whether a caller may be answered.
//! - [`vault`] opens and protects a vault. [`backup`] reads and writes backups, and [`restore`]
//!   fills a store from one.
//! - [`index`] offers search and SQL over the node's own records, and [`finance`] prepares sums
//!   from them.
//! - [`computed`] rounds them to answers such as "over 18", and [`country`] reads the names of
//!   countries.
//! - [`domain_file`] checks a domain's keys, and [`market`] calls markets.
//! - [`disk_space`] tells the engine when room runs short, and [`open_metrics`] writes an
//!   operator's counts.
//!
//! WebAssembly gets neither [`computer`], [`open_metrics`] nor the index's SQL.

#[cfg(not(target_arch = "wasm32"))]
pub mod assistant_folders;
pub mod backup;
pub mod changes;
pub mod commit;
pub mod computed;
#[cfg(not(target_arch = "wasm32"))]
pub mod computer;
pub mod country;
pub mod disk_space;
pub mod doctor;
pub mod domain_file;
pub mod event_buffer;
pub mod failure;
pub mod finance;
pub mod gate;
pub mod http_client;
pub mod index;
pub mod kind;
pub mod lease;
pub mod limits;
pub mod log_limiter;
pub mod market;
pub mod memory_store;
#[cfg(not(target_arch = "wasm32"))]
pub mod open_metrics;
pub mod own_name;
pub mod passphrase;
pub mod restore;
pub mod system;
pub mod vault;
