//! The terminal on Linux and macOS.

#![allow(
    unsafe_code,
    reason = "calls of the C library that have no safe form in the standard library"
)]

use std::{
    fs::File,
    io::{self, Write},
    os::fd::AsRawFd,
    sync::atomic::{AtomicBool, Ordering},
};

pub type Settings = libc::termios;

/// The process's own terminal, wherever its standard streams lead.
pub fn open() -> io::Result<File> {
    File::open("/dev/tty")
}

pub fn write(text: &str) -> io::Result<()> {
    File::options()
        .write(true)
        .open("/dev/tty")?
        .write_all(text.as_bytes())
}

static WITHOUT_STDOUT: AtomicBool = AtomicBool::new(false);

/// The loader calls this before the standard library puts `/dev/null` in the place of a closed
/// stdout.
#[used]
#[cfg_attr(target_os = "linux", unsafe(link_section = ".init_array"))]
#[cfg_attr(target_os = "macos", unsafe(link_section = "__DATA,__mod_init_func"))]
static LOOK_AT_STDOUT: extern "C" fn() = {
    extern "C" fn look() {
        // SAFETY: it only asks for a descriptor's flags, and takes no pointer.
        let flags = unsafe { libc::fcntl(libc::STDOUT_FILENO, libc::F_GETFD) };
        WITHOUT_STDOUT.store(flags == -1, Ordering::Relaxed);
    }
    look
};

pub fn began_without_stdout() -> bool {
    WITHOUT_STDOUT.load(Ordering::Relaxed)
}

pub fn settings(terminal: &File) -> Option<Settings> {
    // SAFETY: all-zero is a valid value; the call writes to it, and it outlives the call.
    unsafe {
        let mut settings = std::mem::zeroed();
        (libc::tcgetattr(terminal.as_raw_fd(), &raw mut settings) == 0).then_some(settings)
    }
}

pub fn restore(terminal: &File, former: &Settings) {
    // SAFETY: it only reads `former`, and is async-signal-safe (POSIX.1-2017, 2.4.3).
    unsafe { libc::tcsetattr(terminal.as_raw_fd(), libc::TCSANOW, former) };
}

/// Restores the terminal, then lets the signal take its default action.
extern "C" fn restore_terminal_and_die(signal: libc::c_int) {
    super::restore_terminal();
    // SAFETY: it touches no memory. `SA_RESETHAND` has already removed this handler.
    unsafe { libc::raise(signal) };
}

/// Makes SIGTERM restore the terminal before it ends the process, unless the signal is already
/// handled or ignored.
fn restore_terminal_on_sigterm() {
    // SAFETY: all-zero is a valid value, and it outlives the calls that read and write it. The
    // handler calls only async-signal-safe functions.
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

/// Runs a prompt with SIGINT ignored. If Ctrl-C interrupted it, the signal is raised afterwards.
pub fn guard_prompt<T>(prompt: impl FnOnce() -> io::Result<T>) -> io::Result<T> {
    restore_terminal_on_sigterm();
    // SAFETY: no handler of ours is replaced, an ignored signal runs none, and the former
    // disposition is restored.
    let former = unsafe { libc::signal(libc::SIGINT, libc::SIG_IGN) };
    let answer = prompt();
    let was_interrupted = answer
        .as_ref()
        .is_err_and(|error| error.kind() == io::ErrorKind::Interrupted);

    // SAFETY: as above; raising a signal touches no memory.
    unsafe {
        libc::signal(libc::SIGINT, former);
        if was_interrupted {
            libc::raise(libc::SIGINT);
        }
    }
    answer
}
