//! A node's home on disk, and all that is done to it while no node runs.
//!
//! - [`init()`] creates a home, and [`restore()`] creates one from a [`backup`].
//! - [`relocation`] makes one that has moved here, and erases one that has moved away.
//! - [`config`] reads and writes its settings.
//! - [`vault_file`] holds its keys, under a [`passphrase`] that the system's [`keyring`] may
//!   remember.
//! - [`disk_reserve`] keeps it usable on a full disk, and [`rescue`] copies it from a read-only
//!   one.
//! - [`revocation_mark`] says that a revocation waits, also while it is locked.
//! - [`doctor`] examines it.
//! - [`database`] moves a company's store into PostgreSQL, and adds and restores shards.
//!
//! # Example
//!
//! ```
//! use allod_runtime::kind::ConfiguredKind;
//! use allod_data_folder::config::Settings;
//!
//! let home = tempfile::tempdir()?;
//! assert_eq!(Settings::load(home.path()).unwrap_err().id, "node-no-home");
//!
//! let id = "k7q2m4xa".to_owned();
//! let settings = Settings::new(id, "Alice".to_owned(), ConfiguredKind::Person, 0);
//! settings.write(home.path())?;
//! assert_eq!(Settings::load(home.path()), Ok(settings));
//! # Ok::<(), std::io::Error>(())
//! ```

#[cfg(test)]
extern crate self as allod_data_folder;

pub mod backup;
pub mod clock;
pub mod config;
pub mod database;
pub mod disk_reserve;
pub mod doctor;
#[cfg(test)]
mod fixtures;
pub mod init;
pub mod keyring;
pub mod language;
pub mod logging;
pub mod passphrase;
pub mod relocation;
pub mod rescue;
pub mod restore;
pub mod revocation_mark;
pub mod upgrade;
pub mod vault_file;

pub use self::{
    init::{InitOptions, Initialised, init},
    passphrase::{Prompt, reset_with_phrase},
    restore::{RestoreOptions, restore},
};
