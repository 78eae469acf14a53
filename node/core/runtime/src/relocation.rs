//! Carries a retired home to another device (`docs/protocol/move.md` §34).
//!
//! The old home seals a [`copy`] of itself, for a relay or as a file. At a relay the copy waits
//! in a [`slot`], where one write decides which home runs. [`arrival`] is the new home's side.

pub mod arrival;
pub mod copy;
pub mod slot;

/// Who confirms that the other device does not run the home, before this one does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Confirmation {
    /// The relay must take this device's mark.
    Relay,
    /// The owner has looked at the other device. If she is wrong, both run.
    Owner,
}
