//! Hardens the process before it touches a secret. It disables core dumps and tracing, locks memory if it may, sets a private umask, raises
//! the limit of open files, and hides panic messages. The signal and terminal calls that std lacks are here too.

#![allow(unsafe_code, reason = "calls of the C library that have no safe form in the standard library")]

use std::{
    fs::{self, File},
    io,
    os::fd::AsRawFd,
    sync::{
        OnceLock,
        atomic::{AtomicBool, Ordering},
    },
};

/// Disables tracing and core dumps, and makes new files private to their owner.
pub fn keep_out_others() -> Result<(), &'static str> {
    let nothing = libc::rlimit { rlim_cur: 0, rlim_max: 0 };
    // SAFETY: both calls read their arguments and change nothing but this process's own settings.
    let (dumpable, core) = unsafe {
        (libc::prctl(libc::PR_SET_DUMPABLE, 0, 0, 0, 0), libc::setrlimit(libc::RLIMIT_CORE, &raw const nothing))
    };
    // SAFETY: sets the mode of files to come, and returns the former.
    unsafe { libc::umask(0o077) };
    match (dumpable, core) {
        (0, 0) => Ok(()),
        _ => Err("the system would not keep this process's memory from others"),
    }
}

/// Each dialled QUIC connection has a receive buffer of 3 MB and touches little of it. Left to itself, glibc soon takes such buffers from the
/// heap and clears them, which makes every page resident.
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
    // SAFETY: changes how the kernel schedules the calling thread (on Linux `0` is that, not the process), and nothing that
    // Rust sees.
    let _ = unsafe { libc::setpriority(libc::PRIO_PROCESS, 0, niceness() + NICER_BY) };
}

/// The calling thread's nice value.
pub fn niceness() -> i32 {
    // SAFETY: reads a number of the calling thread's.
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

/// Makes a write beyond the file size limit return an error instead of killing the process.
pub fn survive_file_limits() {
    // SAFETY: no handler of ours is replaced, and an ignored signal runs none.
    unsafe { libc::signal(libc::SIGXFSZ, libc::SIG_IGN) };
}

/// Whether the process was started with its stdout closed.
static WITHOUT_STDOUT: AtomicBool = AtomicBool::new(false);

/// The loader calls this before the standard library puts `/dev/null` in the place of a closed stdout.
#[cfg(target_os = "linux")]
#[used]
#[unsafe(link_section = ".init_array")]
static LOOK_AT_STDOUT: extern "C" fn() = {
    extern "C" fn look() {
        // SAFETY: it only asks for a descriptor's flags, and takes no pointer.
        WITHOUT_STDOUT.store(unsafe { libc::fcntl(libc::STDOUT_FILENO, libc::F_GETFD) } == -1, Ordering::Relaxed);
    }
    look
};

/// Whether stdout was closed at the start, as by `>&-`. Writes to it succeed all the same.
#[must_use]
pub fn began_without_stdout() -> bool {
    WITHOUT_STDOUT.load(Ordering::Relaxed)
}

/// The terminal, and its settings from before a hidden prompt.
static TERMINAL: OnceLock<(File, libc::termios)> = OnceLock::new();
/// Whether a hidden prompt is open.
static IS_ASKED: AtomicBool = AtomicBool::new(false);

/// Restores the terminal if a hidden prompt is open. Call it before ending the process.
pub fn restore_terminal() {
    if let Some((terminal, former)) = TERMINAL.get().filter(|_| IS_ASKED.load(Ordering::SeqCst)) {
        // SAFETY: reads `former`; a handler of a signal may call it (POSIX.1-2017, 2.4.3).
        unsafe { libc::tcsetattr(terminal.as_raw_fd(), libc::TCSANOW, former) };
    }
}

/// Restores the terminal, then lets the signal take its default action.
extern "C" fn restore_terminal_and_die(signal: libc::c_int) {
    restore_terminal();
    // SAFETY: touches no memory; the handler was taken out as it was called.
    unsafe { libc::raise(signal) };
}

/// Runs a prompt that turns off the echo, and saves the settings for [`restore_terminal`].
pub fn unseen<T>(ask: impl FnOnce() -> T) -> T {
    // Without a terminal there is nothing to restore.
    if let Ok(terminal) = File::open("/dev/tty") {
        // SAFETY: all-zero is a valid value; the call writes to it, and it outlives the call.
        let mut former: libc::termios = unsafe { std::mem::zeroed() };
        // SAFETY: as above.
        if unsafe { libc::tcgetattr(terminal.as_raw_fd(), &raw mut former) } == 0 {
            let _ = TERMINAL.set((terminal, former));
        }
    }
    IS_ASKED.store(true, Ordering::SeqCst);
    let answer = ask();
    IS_ASKED.store(false, Ordering::SeqCst);
    answer
}

/// Makes SIGTERM restore the terminal before it ends the process, unless the signal is already handled or ignored.
fn restore_terminal_on_sigterm() {
    // SAFETY: all-zero is a valid value; each call writes to or reads what it is given, which outlives it; the handler calls nothing that a
    // handler may not.
    unsafe {
        let mut action: libc::sigaction = std::mem::zeroed();
        let known = libc::sigaction(libc::SIGTERM, std::ptr::null(), &raw mut action) == 0;
        if known && action.sa_sigaction == libc::SIG_DFL {
            action.sa_sigaction = restore_terminal_and_die as *const () as libc::sighandler_t;
            action.sa_flags = libc::SA_RESETHAND | libc::SA_NODEFER;
            libc::sigaction(libc::SIGTERM, &raw const action, std::ptr::null_mut());
        }
    }
}

/// Like [`unseen`], for a process without signal handlers. Ctrl-C and SIGTERM end it only after the terminal is restored.
pub fn interrupted_after<T>(ask: impl FnOnce() -> io::Result<T>) -> io::Result<T> {
    restore_terminal_on_sigterm();
    // SAFETY: no handler of ours is replaced, an ignored signal runs none, and the former disposition comes back.
    let former = unsafe { libc::signal(libc::SIGINT, libc::SIG_IGN) };
    let answer = unseen(ask);
    // SAFETY: as above; raising a signal touches no memory.
    unsafe {
        libc::signal(libc::SIGINT, former);
        if answer.as_ref().is_err_and(|error| error.kind() == io::ErrorKind::Interrupted) {
            libc::raise(libc::SIGINT);
        }
    }
    answer
}

/// Whether SIGHUP is ignored, as under `nohup`.
#[must_use]
pub fn outlives_its_terminal() -> bool {
    // SAFETY: an all-zero `sigaction` is a valid one; the call writes to it, sets nothing, and it outlives the call.
    unsafe {
        let mut action: libc::sigaction = std::mem::zeroed();
        libc::sigaction(libc::SIGHUP, std::ptr::null(), &raw mut action) == 0 && action.sa_sigaction == libc::SIG_IGN
    }
}

/// The resident memory of this process, or 0 if it is unknown.
#[must_use]
pub fn resident_bytes() -> u64 {
    status_kib("VmRSS:") * 1024
}

/// Returns freed memory to the system. The network refuses connections while resident memory is high, so a large import would otherwise
/// leave the node unreachable.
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
    // Steps reach about 50 KiB down; a thread has 2 MiB.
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

    /// In a process of its own: other tests of this one take memory meanwhile, between the pieces too.
    #[test]
    #[cfg(target_env = "gnu")]
    fn memory_that_was_freed_in_small_pieces_is_given_back() {
        if !is_alone() {
            passes_alone(":", "process::tests::memory_that_was_freed_in_small_pieces_is_given_back");
            return;
        }
        // 51 MB, freed below one piece that stays.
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
