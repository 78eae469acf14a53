//! The node's interface to the operating system.
//!
//! - [`home`] locks the home directory, checks its permissions, and replaces files atomically.
//! - [`process`] hardens the process and manages its memory and terminal, and [`signals`] receives
//!   stop signals.
//! - [`program`] finds this program's file, and notices when an upgrade replaces it.
//! - [`proven_node`] ends a node that does not respond.
//! - [`sandbox`] parses untrusted files in a confined child process.
//! - [`desktop`] opens the browser, starts the node at login, and uses the keyring and
//!   notifications.
//! - [`caller`] finds out which local user made a connection, and [`routers`] lists the routers.
//! - [`defences`] tries which of these defences this computer really has.
//! - [`rng()`] is the system's random source, and [`bucket`] limits a rate by its clock.
//!
//! It supports Linux, macOS and Windows. A module holds what they share and the documentation. What
//! differs is in its submodule `system`, which is a file named after the system.
//!
//! WebAssembly gets only the items of this file, [`bucket`], [`scheduler`], [`shell::quoted`], and
//! the types of the sandbox's limits.
//!
//! # Errors
//! A function that returns an [`std::io::Result`] passes on the operating system's error, unless
//! its documentation says more. [`home::WithPath`] adds the path to such an error.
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

pub mod bucket;
#[cfg(not(target_arch = "wasm32"))]
pub mod caller;
pub mod counting_file;
#[cfg(not(target_arch = "wasm32"))]
pub mod defences;
#[cfg(all(feature = "desktop", not(target_arch = "wasm32")))]
pub mod desktop;
#[cfg(not(target_arch = "wasm32"))]
pub mod disk;
#[cfg(not(target_arch = "wasm32"))]
pub mod file;
#[cfg(not(target_arch = "wasm32"))]
pub mod home;
#[doc(hidden)]
#[cfg(not(target_arch = "wasm32"))]
pub mod isolation;
#[cfg(not(target_arch = "wasm32"))]
pub mod local_socket;
#[cfg(any(target_os = "macos", all(test, unix)))]
mod lsof;
#[cfg(not(target_arch = "wasm32"))]
pub mod multicast;
#[cfg(not(target_arch = "wasm32"))]
pub mod process;
#[cfg(not(target_arch = "wasm32"))]
pub mod program;
#[cfg(not(target_arch = "wasm32"))]
pub mod proven_node;
#[cfg(not(target_arch = "wasm32"))]
pub mod routers;
#[cfg_attr(target_arch = "wasm32", path = "sandbox/allowance.rs")]
pub mod sandbox;
pub mod scheduler;
#[cfg(not(target_arch = "wasm32"))]
pub mod service;
#[cfg_attr(target_arch = "wasm32", path = "shell/quoting.rs")]
pub mod shell;
#[cfg(not(target_arch = "wasm32"))]
pub mod signals;
#[cfg(not(target_arch = "wasm32"))]
pub mod terminal;
#[cfg(not(target_arch = "wasm32"))]
mod user;
#[cfg(windows)]
mod win32;

use std::sync::{Mutex, MutexGuard, PoisonError};

use rand_core::{CryptoRng, UnwrapErr};

/// `linux`, `macos` or `windows`, for sentences whose advice depends on it. It is empty in a
/// browser.
pub const SYSTEM: &str = std::env::consts::OS;

/// Whether a listener should set `SO_REUSEADDR`. On Unix that only ignores closed connections.
/// Windows ignores those anyway, and would let the listener share a port that is taken.
pub const REUSES_ADDRESS: bool = cfg!(unix);

/// The machine's random source.
#[must_use]
pub fn rng() -> impl CryptoRng + Send {
    // This panics if the system has no randomness, since no key could be trusted then.
    UnwrapErr(getrandom::SysRng)
}

/// Locks state that stays valid even if its holder panicked.
pub fn locked<T>(state: &Mutex<T>) -> MutexGuard<'_, T> {
    state.lock().unwrap_or_else(PoisonError::into_inner)
}
