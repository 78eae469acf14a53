//! All that knows the operating system.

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
