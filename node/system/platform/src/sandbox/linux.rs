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
    command.args(arguments).env_clear();
    if emulator().is_some()
        && let Some(libraries) = std::env::var_os("QEMU_LD_PREFIX")
    {
        command.env("QEMU_LD_PREFIX", libraries);
    }
    unix::spawn(&mut command)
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
    if !is_known {
        return None;
    }
    Some(Duration::new(
        time.tv_sec.try_into().ok()?,
        time.tv_nsec.try_into().ok()?,
    ))
}

/// Closes the descriptors that the child inherited, and returns its end of the connection. Call it
/// before opening anything.
pub(super) fn open_connection() -> io::Result<File> {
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
    unix::apply_limits()?;

    // qemu refuses every filter, since its own calls would be filtered. `doctor` says what is
    // missing then.
    let is_emulated = emulator().is_some();
    let mut filter = seccomp_filter();
    let program = libc::sock_fprog {
        len: filter.len() as u16,
        filter: filter.as_mut_ptr(),
    };
    let set = |option: libc::c_int, first: libc::c_ulong, second: libc::c_ulong| {
        let unused: libc::c_ulong = 0;
        // SAFETY: each option below changes a setting of this process. The name and the filter
        // outlive the call.
        check(unsafe { libc::prctl(option, first, second, unused, unused) })
    };

    set(
        libc::PR_SET_NAME,
        c"allod-reader".as_ptr() as libc::c_ulong,
        0,
    )?;
    set(libc::PR_SET_PDEATHSIG, libc::SIGKILL as libc::c_ulong, 0)?;
    set(libc::PR_SET_DUMPABLE, 0, 0)?;
    set(libc::PR_SET_NO_NEW_PRIVS, 1, 0)?;
    if !is_emulated {
        // The filter is set by `prctl`, since systemd's `@system-service` does not always allow the
        // call `seccomp`.
        let program = &raw const program as libc::c_ulong;
        set(
            libc::PR_SET_SECCOMP,
            libc::SECCOMP_MODE_FILTER.into(),
            program,
        )?;
    }
    Ok(())
}

/// A seccomp program. A forbidden call fails rather than kills, since libraries try some that they
/// can do without.
fn seccomp_filter() -> Vec<libc::sock_filter> {
    // The offsets in `struct seccomp_data`.
    const CALL_AT: u32 = 0;
    const ARCHITECTURE_AT: u32 = 4;
    let instruction = |code: u32, k, jt, jf| libc::sock_filter {
        code: code as u16,
        jt,
        jf,
        k,
    };
    let load = |offset| instruction(libc::BPF_LD | libc::BPF_W | libc::BPF_ABS, offset, 0, 0);
    // Skips the first count of instructions if the loaded word equals `value`, and else the second.
    let compare_and_skip = |value, if_equal, if_not| {
        instruction(
            libc::BPF_JMP | libc::BPF_JEQ | libc::BPF_K,
            value,
            if_equal,
            if_not,
        )
    };
    let return_action = |action| instruction(libc::BPF_RET | libc::BPF_K, action, 0, 0);

    let mut filter = vec![
        load(ARCHITECTURE_AT),
        compare_and_skip(ARCHITECTURE, 1, 0),
        return_action(libc::SECCOMP_RET_KILL_PROCESS),
        load(CALL_AT),
    ];
    for call in ALLOWED {
        filter.push(compare_and_skip(call as u32, 0, 1));
        filter.push(return_action(libc::SECCOMP_RET_ALLOW));
    }
    filter.push(return_action(libc::SECCOMP_RET_ERRNO | libc::EPERM as u32));
    filter
}
