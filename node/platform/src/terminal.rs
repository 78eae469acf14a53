//! The terminal and standard output that the process was started with.
//!
//! A prompt for a secret turns off the echo. The terminal gets its settings back even if a signal ends the process.

#![allow(unsafe_code, reason = "calls of the C library that have no safe form in the standard library")]

use std::{
    fs::File,
    io,
    os::fd::AsRawFd,
    sync::{
        OnceLock,
        atomic::{AtomicBool, Ordering},
    },
};

/// The process's own terminal, wherever its standard streams lead.
const DEVICE: &str = "/dev/tty";

/// Whether the process has a terminal, even if its standard streams are redirected.
#[must_use]
pub fn is_present() -> bool {
    File::open(DEVICE).is_ok()
}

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
        // SAFETY: it only reads `former`, and is async-signal-safe (POSIX.1-2017, 2.4.3).
        unsafe { libc::tcsetattr(terminal.as_raw_fd(), libc::TCSANOW, former) };
    }
}

/// Restores the terminal, then lets the signal take its default action.
extern "C" fn restore_terminal_and_die(signal: libc::c_int) {
    restore_terminal();
    // SAFETY: it touches no memory. `SA_RESETHAND` has already removed this handler.
    unsafe { libc::raise(signal) };
}

/// Runs a prompt that turns off the echo, and saves the settings for [`restore_terminal`].
pub fn unseen<T>(ask: impl FnOnce() -> T) -> T {
    // Without a terminal there is nothing to restore.
    if let Ok(terminal) = File::open(DEVICE) {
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
    // SAFETY: all-zero is a valid value, and it outlives the calls that read and write it. The handler calls only
    // async-signal-safe functions.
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

/// Like [`unseen`], for a process without signal handlers. Ctrl-C and SIGTERM end it only after the terminal is
/// restored.
pub fn interrupted_after<T>(ask: impl FnOnce() -> io::Result<T>) -> io::Result<T> {
    restore_terminal_on_sigterm();
    // SAFETY: no handler of ours is replaced, an ignored signal runs none, and the former disposition is restored.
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
