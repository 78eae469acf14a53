//! The node's interface to the operating system.
//!
//! - [`home`] locks the home directory, checks its permissions, and replaces files atomically.
//! - [`process`] hardens the process and manages its memory and terminal, and [`signals`] receives stop signals.
//! - [`sandbox`] parses untrusted files in a confined child process.
//! - [`desktop`] opens the browser, starts the node at login, and uses the keyring and notifications.
//! - [`caller`] finds out which local user made a connection.
//! - [`rng()`] is the system's random source.
//!
//! # Example
//!
//! ```
//! use allod_platform::home::{self, Home, HomeError};
//!
//! let outside = tempfile::tempdir()?;
//! let dir = outside.path().join("home");
//! home::create_directory(&dir)?;
//!
//! let locked = Home::open(&dir)?;
//! home::replace_file(&locked.dir().join("note"), b"hello")?;
//! assert!(matches!(Home::open(&dir), Err(HomeError::InUse { .. })));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

pub mod caller;
pub mod desktop;
pub mod disk;
pub mod file;
pub mod home;
#[doc(hidden)]
pub mod isolation;
pub mod local_socket;
pub mod process;
pub mod sandbox;
pub mod service;
pub mod signals;
pub mod terminal;

use rand_core::{CryptoRng, UnwrapErr};

/// The machine's random source.
#[must_use]
pub fn rng() -> impl CryptoRng + Send {
    // This panics if the system has no randomness, since no key could be trusted then.
    UnwrapErr(getrandom::SysRng)
}
