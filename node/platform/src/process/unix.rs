//! This process on Linux and macOS.

#![allow(
    unsafe_code,
    reason = "calls of the C library that have no safe form in the standard library"
)]

#[cfg_attr(target_os = "linux", path = "linux.rs")]
#[cfg_attr(target_os = "macos", path = "macos.rs")]
mod kernel;

use std::{io, os::unix::process::CommandExt, process::Command};

pub use self::kernel::*;

/// The C libraries do not agree on the type of a limit's name.
#[cfg(all(target_os = "linux", target_env = "gnu"))]
type Resource = libc::__rlimit_resource_t;
#[cfg(not(all(target_os = "linux", target_env = "gnu")))]
type Resource = libc::c_int;

pub const OUT_OF_FILES: [i32; 2] = [libc::EMFILE, libc::ENFILE];

/// Turns what a call of the C library returned into a result.
pub fn check(returned: libc::c_int) -> io::Result<()> {
    if returned == 0 {
        Ok(())
    } else {
        Err(io::Error::last_os_error())
    }
}

fn get_limit(resource: Resource) -> io::Result<libc::rlimit> {
    let mut limit = libc::rlimit {
        rlim_cur: 0,
        rlim_max: 0,
    };
    // SAFETY: writes to `limit`, which outlives the call.
    check(unsafe { libc::getrlimit(resource, &raw mut limit) })?;
    Ok(limit)
}

fn set_limit(resource: Resource, soft: u64, hard: u64) -> io::Result<()> {
    let limit = libc::rlimit {
        rlim_cur: soft,
        rlim_max: hard,
    };
    // SAFETY: reads a limit that outlives the call, and changes only this process's own setting.
    check(unsafe { libc::setrlimit(resource, &raw const limit) })
}

/// Lowers a limit for good, unless it is lower already.
pub fn lower_limit(resource: Resource, max: u64) -> io::Result<()> {
    let max = max.min(get_limit(resource)?.rlim_cur);
    set_limit(resource, max, max)
}

pub fn prepare() {
    // SAFETY: no handler of ours is replaced, and an ignored signal runs none.
    unsafe { libc::signal(libc::SIGXFSZ, libc::SIG_IGN) };
    // glibc reserves 64 MiB for each thread's arena. Under `ulimit -v` an idle node would use up 1
    // GiB, and abort at the next import.
    #[cfg(all(target_os = "linux", target_env = "gnu"))]
    if get_limit(libc::RLIMIT_AS).is_ok_and(|limit| limit.rlim_cur != libc::RLIM_INFINITY) {
        // SAFETY: sets a limit of the allocator, and changes nothing that Rust sees.
        unsafe { libc::mallopt(libc::M_ARENA_MAX, 2) };
    }
}

pub fn keep_out_others() -> io::Result<()> {
    // SAFETY: it only sets the permission mask for new files.
    unsafe { libc::umask(0o077) };
    kernel::refuse_tracing().and(lower_limit(libc::RLIMIT_CORE, 0))
}

pub fn allow_files(wanted: u64) -> Option<u64> {
    /// macOS reports no hard limit, but refuses more than `kern.maxfilesperproc`, which is at least
    /// this.
    const OPEN_MAX: u64 = 10_240;
    let libc::rlimit {
        rlim_cur: soft,
        rlim_max: hard,
    } = get_limit(libc::RLIMIT_NOFILE).ok()?;
    let raise = |to: u64| soft >= to || set_limit(libc::RLIMIT_NOFILE, hard.min(to), hard).is_ok();

    if raise(wanted) {
        return Some(hard);
    }
    if raise(OPEN_MAX) {
        return Some(hard.min(OPEN_MAX).max(soft));
    }
    Some(hard)
}

/// Puts the child in a process group of its own, which the terminal's Ctrl-C does not reach.
pub fn detach(command: &mut Command) {
    command.process_group(0);
}
