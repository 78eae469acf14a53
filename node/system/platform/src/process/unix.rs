//! This process on Linux and macOS.

#![allow(
    unsafe_code,
    reason = "calls of the C library that have no safe form in the standard library"
)]

#[cfg_attr(target_os = "linux", path = "linux.rs")]
#[cfg_attr(target_os = "macos", path = "macos.rs")]
mod kernel;

use std::{
    fs, io, mem::MaybeUninit, os::unix::process::CommandExt, path::PathBuf, process::Command,
    ptr::null_mut,
};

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

/// Gives the child a session of its own, and so no terminal. It gets neither the files nor the
/// blocked signals that this process has inherited.
pub fn detach(command: &mut Command) {
    let descriptors = descriptors_beyond_streams();
    let let_go = move || {
        let mut no_signals = MaybeUninit::uninit();
        // SAFETY: the set is filled before it is read. A descriptor that is not open makes its call
        // fail, and the others stay open until the program starts.
        unsafe {
            libc::sigemptyset(no_signals.as_mut_ptr());
            libc::sigprocmask(libc::SIG_SETMASK, no_signals.as_ptr(), null_mut());
            for descriptor in &descriptors {
                libc::fcntl(*descriptor, libc::F_SETFD, libc::FD_CLOEXEC);
            }
            libc::setsid();
        }
        Ok(())
    };
    // SAFETY: the closure allocates nothing, and makes only calls that are allowed after a fork.
    unsafe { command.pre_exec(let_go) };
}

/// The descriptors after the standard streams that may be open.
fn descriptors_beyond_streams() -> Vec<libc::c_int> {
    const FIRST: libc::c_int = 3;
    /// The usual limit of open files, for a system that does not list them.
    const USUAL_LIMIT: libc::c_int = 1_024;
    let Ok(entries) = fs::read_dir("/dev/fd") else {
        return (FIRST..USUAL_LIMIT).collect();
    };
    entries
        .filter_map(|entry| entry.ok()?.file_name().to_str()?.parse().ok())
        .filter(|descriptor| *descriptor >= FIRST)
        .collect()
}

/// A folder on a disk that nobody ejects.
pub fn neutral_folder() -> PathBuf {
    PathBuf::from("/")
}

pub fn replace_with(command: &mut Command) -> io::Result<()> {
    Err(command.exec())
}

/// Lets a process go on that a signal has suspended.
pub fn resume(process: u32) -> io::Result<()> {
    send(process, libc::SIGCONT)
}

pub fn kill(process: u32) -> io::Result<()> {
    send(process, libc::SIGKILL)
}

fn send(process: u32, signal: libc::c_int) -> io::Result<()> {
    // Zero and negative numbers stand for whole groups of processes.
    match libc::pid_t::try_from(process) {
        // SAFETY: it takes two numbers, and changes nothing that Rust sees.
        Ok(process @ 1..) => check(unsafe { libc::kill(process, signal) }),
        _ => Err(io::ErrorKind::InvalidInput.into()),
    }
}
