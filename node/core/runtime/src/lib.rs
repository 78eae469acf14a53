//! What it takes to run the engine of `allod-protocol`, on a computer or in a phone's browser.
//!
//! The engine has no clock, no disk and no network. This crate holds the portable part of what
//! surrounds it, and no feature that a user would name. Its main types are [`system::System`],
//! through which all other code reaches the engine, the clock, tasks and HTTP, and
//! [`failure::Failure`], the error that reaches users as a message id with facts.
//!
//! - **Committing.** [`commit`] makes the engine's steps durable, and [`changes`] and
//!   [`event_buffer`] notify others of them. [`disk_space`] notifies the engine of a full disk.
//! - **Access.** [`vault`] and [`passphrase`] open and protect the keys. [`gate`] and [`lease`]
//!   decide whether a caller may be answered. [`request_span`] marks a request's lines in the log.
//! - **Backups.** [`backup`] reads and writes their format, and [`restore`] fills a store from one.
//!   [`recovery_sheet`] finds one at a relay. [`relocation`] moves a home to another device.
//! - **The web.** [`relay`] calls relays and carries links through them, and [`domain_file`]
//!   checks a domain's keys.
//!
//! WebAssembly gets none of [`computer`], [`assistant_folders`] and [`open_metrics`].

#[cfg(not(target_arch = "wasm32"))]
pub mod assistant_folders;
pub mod backup;
pub mod changes;
pub mod commit;
#[cfg(not(target_arch = "wasm32"))]
pub mod computer;
pub mod country;
pub mod disk_space;
pub mod doctor;
pub mod domain_file;
pub mod event_buffer;
pub mod failed_path;
pub mod failure;
pub mod gate;
pub mod http_client;
pub mod kind;
pub mod lease;
pub mod limits;
pub mod log_limiter;
pub mod memory_store;
#[cfg(not(target_arch = "wasm32"))]
pub mod open_metrics;
pub mod own_name;
pub mod passphrase;
pub mod recovery_sheet;
pub mod relay;
pub mod relocation;
pub mod request_span;
pub mod restore;
pub mod system;
pub mod vault;
