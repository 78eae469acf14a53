//! The process settings that only Linux has.

use std::{fs, io, path::PathBuf};

use super::{check, get_limit};

/// Keeps other processes of this user from attaching a debugger or reading this one's memory.
pub(super) fn refuse_tracing() -> io::Result<()> {
    // SAFETY: it changes nothing but this process's own setting.
    check(unsafe { libc::prctl(libc::PR_SET_DUMPABLE, 0, 0, 0, 0) })
}

pub fn lock_memory() {
    if get_limit(libc::RLIMIT_MEMLOCK).is_ok_and(|limit| limit.rlim_cur == libc::RLIM_INFINITY) {
        // SAFETY: changes how the kernel treats this process's pages, and nothing that Rust sees.
        let _ = unsafe { libc::mlockall(libc::MCL_CURRENT | libc::MCL_FUTURE | libc::MCL_ONFAULT) };
    }
}

pub fn lower_priority() {
    const NICER_BY: libc::c_int = 5;
    // SAFETY: changes only how the kernel schedules the calling thread. On Linux, `0` means the
    // thread and not the process.
    let _ = unsafe { libc::setpriority(libc::PRIO_PROCESS, 0, niceness() + NICER_BY) };
}

/// The calling thread's nice value.
pub fn niceness() -> i32 {
    // SAFETY: it only reads the calling thread's priority.
    unsafe { libc::getpriority(libc::PRIO_PROCESS, 0) }
}

pub fn resident_bytes() -> u64 {
    status_kib("self", "VmRSS:") * 1024
}

pub fn give_back_memory() {
    #[cfg(target_env = "gnu")]
    // SAFETY: the allocator takes its own lock, and touches nothing that is in use.
    unsafe {
        libc::malloc_trim(0);
    }
}

/// A figure from the status of a process, which is `self` or a number. It is 0 if it is unknown.
pub fn status_kib(process: &str, name: &str) -> u64 {
    let status = fs::read_to_string(format!("/proc/{process}/status")).unwrap_or_default();
    let line = status.lines().find_map(|line| line.strip_prefix(name));
    line.and_then(|rest| rest.split_whitespace().next()?.parse().ok())
        .unwrap_or(0)
}

/// The path of qemu, if it emulates this process. It answers for `/proc/self/exe` itself, but not
/// for a thread's link.
pub fn emulator() -> Option<PathBuf> {
    let running = fs::read_link("/proc/thread-self/exe").ok()?;
    let is_qemu = running
        .file_name()?
        .as_encoded_bytes()
        .starts_with(b"qemu-");
    let is_emulated = is_qemu && std::env::current_exe().is_ok_and(|program| program != running);
    is_emulated.then_some(running)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        isolation::{is_alone, passes_alone},
        process::protect_memory,
    };

    #[test]
    fn a_hardened_process_writes_no_core_and_is_not_dumpable() {
        protect_memory().unwrap();
        let mut limit = libc::rlimit {
            rlim_cur: 1,
            rlim_max: 1,
        };

        // SAFETY: the first reads a flag of this process, the second writes to `limit`, which
        // outlives the call.
        let (dumpable, known) = unsafe {
            (
                libc::prctl(libc::PR_GET_DUMPABLE, 0, 0, 0, 0),
                libc::getrlimit(libc::RLIMIT_CORE, &raw mut limit),
            )
        };
        assert_eq!(
            (dumpable, known, limit.rlim_cur, limit.rlim_max),
            (0, 0, 0, 0)
        );

        // SAFETY: it takes a number and cannot fail; the answer is the mask that was set.
        assert_eq!(
            unsafe { libc::umask(0o077) },
            0o077,
            "files of libraries are the owner's alone too"
        );
    }

    /// This runs in a process of its own, since other tests would allocate between the pieces.
    #[test]
    #[cfg(target_env = "gnu")]
    fn memory_that_was_freed_in_small_pieces_is_given_back() {
        if !is_alone() {
            passes_alone(
                ":",
                "process::system::kernel::tests::memory_that_was_freed_in_small_pieces_is_given_back",
            );
            return;
        }

        // Free 51 MB that lie below one allocation which stays.
        let pieces: Vec<Box<[u8; 512]>> = (0..100_000).map(|_| Box::new([1; 512])).collect();
        let last = Box::new([1_u8; 512]);
        let before = resident_bytes();
        drop(pieces);
        give_back_memory();
        let after = resident_bytes();
        drop(last);
        assert!(after + 40_000_000 < before, "{before} bytes became {after}");
    }
}
