//! All that knows the operating system.

pub mod caller;
pub mod desktop;
pub mod home;
#[doc(hidden)]
pub mod isolation;
pub mod process;
pub mod sandbox;
pub mod signals;

use rand_core::{CryptoRng, UnwrapErr};

/// The machine's random source.
#[must_use]
pub fn rng() -> impl CryptoRng + Send {
    // This panics if the system has no randomness, since no key could be trusted then.
    UnwrapErr(getrandom::SysRng)
}
