//! The system calls that start and confine a sandbox child on Linux.

#![allow(
    unsafe_code,
    reason = "calls of the C library that have no safe form in the standard library"
)]

use std::{
    fs::{self, File},
    io,
    path::PathBuf,
    process::{Child, Command},
    time::Duration,
};

use super::unix;
pub(super) use super::unix::{ANY_PROGRAM, Socket};
use crate::process::{check, emulator, lower_limit, status_kib, this_program};

/// The only system calls that a confined child may make. They cover its open descriptors, its
/// memory, its signal handlers and its exit.
const ALLOWED: [libc::c_long; 19] = [
    libc::SYS_read,
    libc::SYS_write,
    libc::SYS_writev,
    libc::SYS_brk,
    libc::SYS_mmap,
    libc::SYS_mremap,
    libc::SYS_munmap,
    libc::SYS_mprotect,
    libc::SYS_madvise,
    libc::SYS_futex,
    libc::SYS_getrandom,
    libc::SYS_clock_gettime,
    libc::SYS_rt_sigaction,
    libc::SYS_rt_sigprocmask,
    libc::SYS_rt_sigreturn,
    libc::SYS_sigaltstack,
    libc::SYS_restart_syscall,
    libc::SYS_exit,
    libc::SYS_exit_group,
];

/// `AUDIT_ARCH_X86_64` and `AUDIT_ARCH_AARCH64`. The same numbers mean other calls in a processor's
/// 32-bit mode.
#[cfg(target_arch = "x86_64")]
const ARCHITECTURE: u32 = 0xC000_003E;
#[cfg(target_arch = "aarch64")]
const ARCHITECTURE: u32 = 0xC000_00B7;

/// Starts this program again, with the socket as its standard input. It dies when the calling
/// *thread* ends.
pub(super) fn spawn(arguments: &[&str], _memory_bytes: u64) -> io::Result<(Child, Socket)> {
    // This link leads to the running program even after an update replaced its file.
    let running = PathBuf::from("/proc/self/exe");
    let mut command = if running.exists() && emulator().is_none() {
        Command::new(running)
    } else {
        this_program()?
    };

    // qemu finds the libraries of the other processor by this variable.
    let libraries =
        std::env::vars_os().filter(|(name, _)| name == "QEMU_LD_PREFIX" && emulator().is_some());
    unix::spawn(command.args(arguments).env_clear().envs(libraries))
}

pub(super) fn resident_bytes(child: &Child) -> u64 {
    status_kib(&child.id().to_string(), "VmRSS:") * 1024
}

pub(super) fn processor_time(child: &Child) -> Option<Duration> {
    let process = child.id().try_into().ok()?;
    let mut clock = 0;
    let mut time = libc::timespec {
        tv_sec: 0,
        tv_nsec: 0,
    };

    // SAFETY: each call writes to the variable that it is given, which outlives it.
    let is_known = unsafe {
        libc::clock_getcpuclockid(process, &raw mut clock) == 0
            && libc::clock_gettime(clock, &raw mut time) == 0
    };
    is_known.then_some(Duration::new(
        time.tv_sec.try_into().ok()?,
        time.tv_nsec.try_into().ok()?,
    ))
}

/// Closes the descriptors that the child inherited, and returns its end of the connection. Call it
/// before opening anything.
pub(super) fn connection() -> io::Result<File> {
    // SAFETY: nothing in this process owns a descriptor above standard error yet.
    if unsafe { libc::syscall(libc::SYS_close_range, 3_u32, u32::MAX, 0_u32) } != 0 {
        // Linux has that call since 5.9.
        unix::close_inherited();
    }
    unix::standard_input()
}

/// Sets the child's limits, makes it die with the node, and permanently forbids all system calls
/// but [`ALLOWED`].
pub(super) fn confine(memory_bytes: u64) -> io::Result<()> {
    // Ask the kernel to kill this process first when memory runs out. Not every container allows
    // that.
    let _ = fs::write("/proc/self/oom_score_adj", "1000");
    lower_limit(libc::RLIMIT_AS, memory_bytes)?;
    unix::limit()?;

    // qemu refuses every filter, since its own calls would be filtered. `doctor` says what is
    // missing then.
    let is_emulated = emulator().is_some();
    let mut filter = filter();
    let program = libc::sock_fprog {
        len: filter.len() as u16,
        filter: filter.as_mut_ptr(),
    };
    let none: libc::c_ulong = 0;

    // The filter is set by `prctl`, since systemd's `@system-service` does not always allow the
    // call `seccomp`.
    for (option, first, second) in [
        (
            libc::PR_SET_NAME,
            c"allod-reader".as_ptr() as libc::c_ulong,
            none,
        ),
        (libc::PR_SET_PDEATHSIG, libc::SIGKILL as libc::c_ulong, none),
        (libc::PR_SET_DUMPABLE, 0, none),
        (libc::PR_SET_NO_NEW_PRIVS, 1, none),
        (
            libc::PR_SET_SECCOMP,
            libc::SECCOMP_MODE_FILTER.into(),
            &raw const program as libc::c_ulong,
        ),
    ] {
        if option == libc::PR_SET_SECCOMP && is_emulated {
            continue;
        }
        // SAFETY: each option changes a setting of this process. The name and the filter outlive
        // the call.
        check(unsafe { libc::prctl(option, first, second, none, none) })?;
    }
    Ok(())
}

/// A seccomp program. A forbidden call fails rather than kills, since libraries try some that they
/// can do without.
fn filter() -> Vec<libc::sock_filter> {
    // The offsets in `struct seccomp_data`.
    const CALL_AT: u32 = 0;
    const ARCHITECTURE_AT: u32 = 4;
    let step = |code: u32, k, jt, jf| libc::sock_filter {
        code: code as u16,
        jt,
        jf,
        k,
    };
    let load = |offset| step(libc::BPF_LD | libc::BPF_W | libc::BPF_ABS, offset, 0, 0);

    let skip = |value, if_equal, if_not| {
        step(
            libc::BPF_JMP | libc::BPF_JEQ | libc::BPF_K,
            value,
            if_equal,
            if_not,
        )
    };
    let answer = |action| step(libc::BPF_RET | libc::BPF_K, action, 0, 0);

    let mut filter = vec![
        load(ARCHITECTURE_AT),
        skip(ARCHITECTURE, 1, 0),
        answer(libc::SECCOMP_RET_KILL_PROCESS),
        load(CALL_AT),
    ];
    filter.extend(
        ALLOWED
            .iter()
            .flat_map(|call| [skip(*call as u32, 0, 1), answer(libc::SECCOMP_RET_ALLOW)]),
    );
    filter.push(answer(libc::SECCOMP_RET_ERRNO | libc::EPERM as u32));
    filter
}
