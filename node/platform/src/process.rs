//! Settings and measurements of this process: core dumps, memory, priority, limits and signals.

#![allow(unsafe_code, reason = "calls of the C library that have no safe form in the standard library")]

use std::{fs, io, os::unix::process::CommandExt, path::Path, process::Command};

/// Disables tracing and core dumps, and makes new files private to their owner.
pub fn keep_out_others() -> Result<(), &'static str> {
    let nothing = libc::rlimit { rlim_cur: 0, rlim_max: 0 };
    // SAFETY: both calls read their arguments and change nothing but this process's own settings.
    let (dumpable, core) = unsafe {
        (libc::prctl(libc::PR_SET_DUMPABLE, 0, 0, 0, 0), libc::setrlimit(libc::RLIMIT_CORE, &raw const nothing))
    };
    // SAFETY: it only sets the permission mask for new files.
    unsafe { libc::umask(0o077) };
    match (dumpable, core) {
        (0, 0) => Ok(()),
        _ => Err("the system would not keep this process's memory from others"),
    }
}

/// Makes glibc map large buffers instead of taking them from the heap.
///
/// Each dialled QUIC connection has a receive buffer of 3 MB and touches little of it. glibc clears buffers from the
/// heap, which makes every page resident.
pub fn map_large_buffers() {
    // SAFETY: sets two thresholds of the allocator, and changes nothing that Rust sees.
    #[cfg(target_env = "gnu")]
    unsafe {
        libc::mallopt(libc::M_MMAP_THRESHOLD, 2 << 20);
        libc::mallopt(libc::M_TRIM_THRESHOLD, 4 << 20);
    }
}

/// Keeps the allocator within a limit on the address space (`ulimit -v`). Call it before any thread starts.
///
/// glibc reserves 64 MiB for each thread's arena, so an idle node would use up 1 GiB and abort at the next import.
pub fn fit_address_space() {
    let mut limit = libc::rlimit { rlim_cur: 0, rlim_max: 0 };
    // SAFETY: writes to `limit`, which outlives the call.
    if unsafe { libc::getrlimit(libc::RLIMIT_AS, &raw mut limit) } == 0 && limit.rlim_cur != libc::RLIM_INFINITY {
        // SAFETY: sets a limit of the allocator, and changes nothing that Rust sees.
        #[cfg(target_env = "gnu")]
        unsafe {
            libc::mallopt(libc::M_ARENA_MAX, 2);
        }
    }
}

/// Locks all pages in memory, but only if locking is unlimited. Otherwise allocations would fail at the limit.
pub fn lock_memory() {
    let mut limit = libc::rlimit { rlim_cur: 0, rlim_max: 0 };
    // SAFETY: writes to `limit`, which outlives the call.
    let known = unsafe { libc::getrlimit(libc::RLIMIT_MEMLOCK, &raw mut limit) } == 0;
    if known && limit.rlim_cur == libc::RLIM_INFINITY {
        // SAFETY: changes how the kernel treats this process's pages, and nothing that Rust sees.
        let _ = unsafe { libc::mlockall(libc::MCL_CURRENT | libc::MCL_FUTURE | libc::MCL_ONFAULT) };
    }
}

/// Lowers the calling thread's priority, so that under load it gets a third of a normal thread's share.
pub fn lower_priority() {
    const NICER_BY: libc::c_int = 5;
    // SAFETY: changes only how the kernel schedules the calling thread. On Linux, `0` means the thread and not the
    // process.
    let _ = unsafe { libc::setpriority(libc::PRIO_PROCESS, 0, niceness() + NICER_BY) };
}

/// The calling thread's nice value.
pub fn niceness() -> i32 {
    // SAFETY: it only reads the calling thread's priority.
    unsafe { libc::getpriority(libc::PRIO_PROCESS, 0) }
}

/// Raises the limit of open files to `wanted`, or as far as the system allows. Returns the hard limit, if it is known.
pub fn allow_files(wanted: u64) -> Option<u64> {
    let mut limit = libc::rlimit { rlim_cur: 0, rlim_max: 0 };
    // SAFETY: writes to `limit`, which outlives the call.
    if unsafe { libc::getrlimit(libc::RLIMIT_NOFILE, &raw mut limit) } != 0 {
        return None;
    }
    if limit.rlim_cur < wanted {
        limit.rlim_cur = limit.rlim_max.min(wanted);
        // SAFETY: reads `limit`, and changes nothing but this process's own setting. It may go up to the hard limit.
        let _ = unsafe { libc::setrlimit(libc::RLIMIT_NOFILE, &raw const limit) };
    }
    Some(limit.rlim_max)
}

/// Whether this error says that the process or the system has too many open files.
#[must_use]
pub fn is_out_of_files(error: &io::Error) -> bool {
    matches!(error.raw_os_error(), Some(libc::EMFILE | libc::ENFILE))
}

/// A command for a program that Ctrl-C in this terminal does not reach.
#[must_use]
pub fn detached(program: impl AsRef<Path>) -> Command {
    let mut command = Command::new(program.as_ref());
    command.process_group(0);
    command
}

/// The login name of the person who started the process.
#[must_use]
pub fn user_name() -> Option<String> {
    std::env::var("USER").ok().filter(|user| !user.is_empty())
}

/// Makes a write beyond the file size limit return an error instead of killing the process.
pub fn survive_file_limits() {
    // SAFETY: no handler of ours is replaced, and an ignored signal runs none.
    unsafe { libc::signal(libc::SIGXFSZ, libc::SIG_IGN) };
}

/// The resident memory of this process, or 0 if it is unknown.
#[must_use]
pub fn resident_bytes() -> u64 {
    status_kib("VmRSS:") * 1024
}

/// Returns freed memory to the system. The network refuses connections while resident memory is high, so a large import
/// would otherwise leave the node unreachable.
pub fn give_back_memory() {
    #[cfg(all(target_os = "linux", target_env = "gnu"))]
    // SAFETY: the allocator takes its own lock, and touches nothing that is in use.
    unsafe {
        libc::malloc_trim(0);
    }
}

/// Overwrites the unused part of this thread's stack, where earlier calls may have left copies of keys.
#[inline(never)]
pub fn clear_stack() {
    // The engine's steps use about 50 KiB of stack, and a thread has 2 MiB.
    let mut left_over = [0_u8; 512 * 1024];
    std::hint::black_box(&mut left_over);
}

/// Whether the process's memory is locked against swapping.
#[must_use]
pub fn memory_is_locked() -> bool {
    status_kib("VmLck:") > 0
}

fn status_kib(name: &str) -> u64 {
    let status = fs::read_to_string("/proc/self/status").unwrap_or_default();
    let line = status.lines().find_map(|line| line.strip_prefix(name));
    line.and_then(|rest| rest.split_whitespace().next()?.parse().ok()).unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::isolation::{is_alone, passes_alone};

    #[test]
    fn a_hardened_process_writes_no_core_and_is_not_dumpable() {
        keep_out_others().unwrap();
        let mut limit = libc::rlimit { rlim_cur: 1, rlim_max: 1 };
        // SAFETY: the first reads a flag of this process, the second writes to `limit`, which outlives the call.
        let (dumpable, known) = unsafe {
            (libc::prctl(libc::PR_GET_DUMPABLE, 0, 0, 0, 0), libc::getrlimit(libc::RLIMIT_CORE, &raw mut limit))
        };
        assert_eq!((dumpable, known, limit.rlim_cur, limit.rlim_max), (0, 0, 0, 0));
        // SAFETY: it takes a number and cannot fail; the answer is the mask that was set.
        assert_eq!(unsafe { libc::umask(0o077) }, 0o077, "files of libraries are the owner's alone too");
    }

    /// This runs in a process of its own, since other tests would allocate between the pieces.
    #[test]
    #[cfg(target_env = "gnu")]
    fn memory_that_was_freed_in_small_pieces_is_given_back() {
        if !is_alone() {
            passes_alone(":", "process::tests::memory_that_was_freed_in_small_pieces_is_given_back");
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

    #[test]
    fn the_process_knows_its_size() {
        assert!(resident_bytes() > 1024 * 1024);
    }
}
