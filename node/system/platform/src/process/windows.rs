//! This process on Windows.

#![allow(
    unsafe_code,
    reason = "calls of Windows that have no safe form in the standard library"
)]

use std::{
    io,
    os::windows::{io::AsRawHandle, process::CommandExt},
    path::PathBuf,
    process::Command,
};

use windows_sys::Win32::{
    Foundation::{ERROR_TOO_MANY_OPEN_FILES, HANDLE, HANDLE_FLAG_INHERIT, SetHandleInformation},
    Networking::WinSock::WSAEMFILE,
    Storage::FileSystem::SYNCHRONIZE,
    System::{
        Console::{ENABLE_VIRTUAL_TERMINAL_PROCESSING, GetConsoleMode, SetConsoleMode},
        Diagnostics::Debug::{SEM_FAILCRITICALERRORS, SEM_NOGPFAULTERRORBOX, SetErrorMode},
        ErrorReporting::{WER_FAULT_REPORTING_FLAG_NOHEAP, WerSetFlags},
        ProcessStatus::{GetProcessMemoryInfo, PROCESS_MEMORY_COUNTERS},
        Threading::{
            CREATE_NEW_PROCESS_GROUP, CREATE_NO_WINDOW, GetCurrentThread, OpenProcess,
            PROCESS_QUERY_LIMITED_INFORMATION, PROCESS_TERMINATE, SetThreadPriority,
            THREAD_PRIORITY_BELOW_NORMAL, TerminateProcess,
        },
    },
};

use crate::win32::{self, Descriptor};

pub const OUT_OF_FILES: [i32; 2] = [ERROR_TOO_MANY_OPEN_FILES.cast_signed(), WSAEMFILE];

pub fn prepare() {
    let streams = [
        io::stdin().as_raw_handle(),
        io::stdout().as_raw_handle(),
        io::stderr().as_raw_handle(),
    ];
    for (index, stream) in streams.into_iter().enumerate() {
        let is_output = index > 0;
        let mut mode = 0;
        // SAFETY: a missing stream makes the calls fail, and `mode` outlives them.
        unsafe {
            // A node that `open` starts would keep this pipe open, and its reader would wait for
            // ever.
            SetHandleInformation(stream, HANDLE_FLAG_INHERIT, 0);
            if is_output && GetConsoleMode(stream, &raw mut mode) != 0 {
                SetConsoleMode(stream, mode | ENABLE_VIRTUAL_TERMINAL_PROCESSING);
            }
        }
    }
}

pub fn keep_out_others() -> io::Result<()> {
    // SAFETY: both calls only change what Windows Error Reporting does when this process crashes.
    unsafe {
        SetErrorMode(SEM_NOGPFAULTERRORBOX | SEM_FAILCRITICALERRORS);
        WerSetFlags(WER_FAULT_REPORTING_FLAG_NOHEAP);
    }

    // The user may still see, await and end the process. The entry for `OW` removes their right to
    // change this list.
    let me = win32::own_sid();
    let rights = PROCESS_QUERY_LIMITED_INFORMATION | PROCESS_TERMINATE | SYNCHRONIZE;
    let list = Descriptor::parse(&format!(
        "D:P(A;;{rights:#x};;;{me})(A;;RC;;;S-1-3-4)(A;;GA;;;SY)"
    ))?;
    list.apply(win32::this_process())
}

pub fn lower_priority() {
    // SAFETY: changes only how the kernel schedules the calling thread.
    unsafe { SetThreadPriority(GetCurrentThread(), THREAD_PRIORITY_BELOW_NORMAL) };
}

/// A process may have sixteen million handles.
pub fn allow_files(_wanted: u64) -> Option<u64> {
    None
}

pub fn detach(command: &mut Command) {
    command.creation_flags(CREATE_NO_WINDOW | CREATE_NEW_PROCESS_GROUP);
}

/// A folder on a disk that nobody ejects.
pub fn neutral_folder() -> PathBuf {
    std::env::var_os("SystemRoot").map_or_else(std::env::temp_dir, PathBuf::from)
}

pub fn replace_with(command: &mut Command) -> io::Result<()> {
    command.spawn().map(drop)
}

/// Only a debugger suspends a process here, and only that one resumes it.
pub fn resume(_process: u32) -> io::Result<()> {
    Ok(())
}

pub fn kill(process: u32) -> io::Result<()> {
    // SAFETY: the call takes no pointer, and the new handle is ours.
    let process = unsafe { win32::own_handle(OpenProcess(PROCESS_TERMINATE, 0, process)) }?;
    // SAFETY: the handle is open.
    win32::check(unsafe { TerminateProcess(process.as_raw_handle(), 1) })
}

pub fn resident_bytes() -> u64 {
    resident_bytes_of(win32::this_process())
}

/// The working set of a process, or 0 if it is unknown.
pub fn resident_bytes_of(process: HANDLE) -> u64 {
    let mut counters = PROCESS_MEMORY_COUNTERS::default();
    // SAFETY: a wrong handle makes the call fail. The structure has this size, and outlives the
    // call.
    unsafe { GetProcessMemoryInfo(process, &raw mut counters, size_of_val(&counters) as u32) };
    counters.WorkingSetSize as u64
}

/// The heap of Windows returns free pages by itself, wherever they lie.
pub fn give_back_memory() {}
