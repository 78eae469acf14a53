//! The node's interface to the operating system.
//!
//! - [`home`] locks the home directory, checks its permissions, and replaces files atomically.
//! - [`process`] hardens the process and manages its memory and terminal, and [`signals`] receives stop signals.
//! - [`sandbox`] parses untrusted files in a confined child process.
//! - [`desktop`] opens the browser, starts the node at login, and uses the keyring and notifications.
//! - [`caller`] finds out which local user made a connection.
//! - [`defences`] tries which of these defences this computer really has.
//! - [`rng()`] is the system's random source.
//!
//! It supports Linux, macOS and Windows. A module holds what they share and the documentation. What differs is in its
//! submodule `system`, which is a file named after the system.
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
pub mod defences;
pub mod desktop;
pub mod disk;
pub mod file;
pub mod home;
#[doc(hidden)]
pub mod isolation;
pub mod local_socket;
#[cfg(any(target_os = "macos", all(test, unix)))]
mod lsof;
pub mod process;
pub mod sandbox;
pub mod service;
pub mod shell;
pub mod signals;
pub mod terminal;
mod user;
#[cfg(windows)]
mod win32;

use rand_core::{CryptoRng, UnwrapErr};

/// `linux`, `macos` or `windows`, for sentences whose advice depends on it.
pub const SYSTEM: &str = std::env::consts::OS;

/// Whether a listener should set `SO_REUSEADDR`. On Unix that only ignores closed connections. Windows ignores those
/// anyway, and would let the listener share a port that is taken.
pub const REUSES_ADDRESS: bool = cfg!(unix);

/// The machine's random source.
#[must_use]
pub fn rng() -> impl CryptoRng + Send {
    // This panics if the system has no randomness, since no key could be trusted then.
    UnwrapErr(getrandom::SysRng)
}
