//! Starts and confines a sandbox child on macOS.
//!
//! macOS limits no process's memory, so only the node's watch does. A child that outlives the node
//! ends at its next read or write, or with its processor time.

#![allow(
    unsafe_code,
    reason = "the standard library has no form of Apple's sandbox"
)]

use std::{
    ffi::{CStr, c_char},
    fs::File,
    io,
    process::Child,
    ptr::null_mut,
    time::Duration,
};

use super::unix;
pub(super) use super::unix::{ANY_PROGRAM, Socket};
use crate::process::{this_program, usage_of};

unsafe extern "C" {
    /// From `<sandbox.h>`.
    fn sandbox_init(profile: *const c_char, flags: u64, error: *mut *mut c_char) -> libc::c_int;
}

/// It is spelled out, since Apple's SDK 27 ends a process that names one of the system's own
/// profiles.
const PROFILE: &CStr = c"(version 1)(deny default)(allow sysctl-read (sysctl-name-prefix \"hw.\"))";

/// Starts this program again, with the socket as its standard input.
pub(super) fn spawn(arguments: &[&str], _memory_bytes: u64) -> io::Result<(Child, Socket)> {
    unix::spawn(this_program()?.args(arguments).env_clear())
}

pub(super) fn processor_time(child: &Child) -> Option<Duration> {
    usage_of(child.id()).map(|(time, _)| time)
}

pub(super) fn resident_bytes(child: &Child) -> u64 {
    usage_of(child.id()).map_or(0, |(_, bytes)| bytes)
}

/// Closes the descriptors that the child inherited, and returns its end of the connection.
pub(super) fn open_connection() -> io::Result<File> {
    unix::close_inherited();
    unix::standard_input()
}

/// Sets the child's limits, and leaves it only its open descriptors.
pub(super) fn confine(_memory_bytes: u64) -> io::Result<()> {
    unix::apply_limits()?;
    let mut error = null_mut();
    // SAFETY: the profile has a final zero, and `error` outlives the call. After a failure the
    // process ends.
    let refused = unsafe { sandbox_init(PROFILE.as_ptr(), 0, &raw mut error) } != 0;
    if refused {
        Err(io::ErrorKind::Unsupported.into())
    } else {
        Ok(())
    }
}
