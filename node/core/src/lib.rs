//! The running node, without its API, command line or page.
//!
//! This crate connects the engine of `allod-protocol`, which does no I/O, to the store, the network and the clock.
//!
//! - [`daemon`] creates and restores homes, and runs the engine on its own thread. Callers hold a [`daemon::Node`], and
//!   send commands through its [`daemon::handle::EngineHandle`].
//! - [`config`] reads and writes a home's settings, and [`backup`] its backups.
//! - [`index`] offers search and SQL over the node's own records, and [`finance`] prepares sums from them.
//! - [`computed`] rounds them to answers such as "over 18", and [`country`] reads the names of countries.
//! - [`http_client`] fetches a file from the web, such as a [`domain_file`], and [`market`] calls markets.
//! - [`failure::Failure`] is the error that reaches users. It carries a message id and facts, which the program turns
//!   into a sentence.
//!
//! # Example
//!
//! ```
//! use allod_core::config::{KindWord, Settings};
//!
//! let home = tempfile::tempdir()?;
//! assert_eq!(Settings::load(home.path()).unwrap_err().id, "node-no-home");
//!
//! let settings = Settings::new("k7q2m4xa".to_owned(), "Alice".to_owned(), KindWord::Person, 0);
//! settings.write(home.path())?;
//! assert_eq!(Settings::load(home.path()), Ok(settings));
//! # Ok::<(), std::io::Error>(())
//! ```

#[cfg(test)]
extern crate self as allod_core;

mod backup;
pub mod computed;
pub mod config;
pub mod country;
pub mod daemon;
pub mod domain_file;
pub mod failure;
pub mod finance;
pub mod http_client;
pub mod index;
pub mod lease;
pub mod market;
