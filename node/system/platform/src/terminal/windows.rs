//! The console on Windows.

#![allow(
    unsafe_code,
    reason = "calls of Windows that have no safe form in the standard library"
)]

use std::{fs::File, io, os::windows::io::AsRawHandle, ptr::null};

use windows_sys::Win32::System::Console::{
    GetConsoleMode, SetConsoleCtrlHandler, SetConsoleMode, WriteConsoleW,
};

pub type Settings = u32;

/// The process's own console, wherever its standard streams lead.
pub fn open() -> io::Result<File> {
    File::options().read(true).write(true).open("CONIN$")
}

/// Bytes would be shown in the console's code page, which is rarely UTF-8.
pub fn write(text: &str) -> io::Result<()> {
    let console = File::options().write(true).open("CONOUT$")?;
    let units: Vec<u16> = text.encode_utf16().collect();
    let handle = console.as_raw_handle();
    let mut written = 0;

    // SAFETY: the handle is open, the text has this length, and both it and `written` outlive the
    // call.
    crate::win32::check(unsafe {
        WriteConsoleW(
            handle,
            units.as_ptr(),
            units.len() as u32,
            &raw mut written,
            null(),
        )
    })
}

pub fn began_without_stdout() -> bool {
    io::stdout().as_raw_handle().is_null()
}

pub fn settings(terminal: &File) -> Option<Settings> {
    let mut mode = 0;
    // SAFETY: the handle is open, and `mode` outlives the call.
    (unsafe { GetConsoleMode(terminal.as_raw_handle(), &raw mut mode) } != 0).then_some(mode)
}

pub fn restore(terminal: &File, former: &Settings) {
    // SAFETY: the handle is open.
    unsafe { SetConsoleMode(terminal.as_raw_handle(), *former) };
}

/// Runs a prompt with a handler that restores the console before Ctrl-C ends the process.
pub fn guard_prompt<T>(prompt: impl FnOnce() -> io::Result<T>) -> io::Result<T> {
    /// Returning 0 passes the event on to the handler that ends the process.
    extern "system" fn restore_and_die(_event: u32) -> i32 {
        super::restore_terminal();
        0
    }
    // SAFETY: the handler runs on a thread of its own, and does nothing once the prompt is closed.
    unsafe { SetConsoleCtrlHandler(Some(restore_and_die), 1) };
    prompt()
}
