//! The users of this computer.

use std::fmt;

/// A user of this computer: a number on Unix, and a security identifier (SID) on Windows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct User(pub String);

impl fmt::Display for User {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(out)
    }
}

/// The user as whom this process acts.
#[must_use]
#[cfg(unix)]
#[expect(unsafe_code, reason = "the standard library does not tell the user")]
pub fn own_user() -> User {
    // SAFETY: has no arguments and cannot fail.
    User(unsafe { libc::geteuid() }.to_string())
}

/// The user as whom this process acts.
#[must_use]
#[cfg(windows)]
pub fn own_user() -> User {
    User(crate::win32::own_sid().to_owned())
}
