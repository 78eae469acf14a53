//! The terminal and standard output that the process was started with.
//!
//! A prompt for a secret turns off the echo. The terminal gets its settings back even if a signal
//! ends the process.

#[cfg_attr(unix, path = "terminal/unix.rs")]
#[cfg_attr(windows, path = "terminal/windows.rs")]
mod system;

use std::{
    fs::File,
    io,
    sync::{
        OnceLock,
        atomic::{AtomicBool, Ordering},
    },
};

/// Whether stdout was closed at the start, as by `>&-`. Writes to it succeed all the same.
pub use self::system::began_without_stdout;
/// Writes to the terminal itself, wherever the standard streams lead.
pub use self::system::write;

/// Whether the process has a terminal, even if its standard streams are redirected.
#[must_use]
pub fn is_present() -> bool {
    system::open().is_ok()
}

/// Whether the terminal shows UTF-8. Windows' console always does, and so does any terminal whose
/// environment names no locale, as over SSH or in a container.
#[must_use]
pub fn shows_utf8() -> bool {
    let locale = ["LC_ALL", "LC_CTYPE", "LANG"]
        .into_iter()
        .filter_map(|name| std::env::var(name).ok())
        .find(|locale| !locale.is_empty());
    cfg!(windows)
        || locale.is_none_or(|locale| locale.to_lowercase().replace('-', "").contains("utf8"))
}

/// The terminal, and its settings from before a hidden prompt.
static TERMINAL: OnceLock<(File, system::Settings)> = OnceLock::new();
/// Whether a hidden prompt is open.
static IS_PROMPT_OPEN: AtomicBool = AtomicBool::new(false);

/// Restores the terminal if a hidden prompt is open. Call it before ending the process.
pub fn restore_terminal() {
    if let Some((terminal, former)) = TERMINAL.get()
        && IS_PROMPT_OPEN.load(Ordering::SeqCst)
    {
        system::restore(terminal, former);
    }
}

/// Runs a prompt that turns off the echo, and saves the settings for [`restore_terminal`].
pub fn hidden_prompt<T>(prompt: impl FnOnce() -> T) -> T {
    // Without a terminal there is nothing to restore.
    if let Ok(terminal) = system::open()
        && let Some(former) = system::settings(&terminal)
    {
        let _ = TERMINAL.set((terminal, former));
    }
    IS_PROMPT_OPEN.store(true, Ordering::SeqCst);
    let answer = prompt();
    IS_PROMPT_OPEN.store(false, Ordering::SeqCst);
    answer
}

/// Like [`hidden_prompt`], for a process without signal handlers. Ctrl-C and SIGTERM end it only
/// after the terminal is restored.
pub fn hidden_prompt_with_signals<T>(prompt: impl FnOnce() -> io::Result<T>) -> io::Result<T> {
    system::guard_prompt(|| hidden_prompt(prompt))
}
