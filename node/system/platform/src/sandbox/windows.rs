//! Starts and confines a sandbox child on Windows.
//!
//! A job object limits its memory and time, forbids further processes, and ends it with the node.
//! The child then lowers its integrity level to "untrusted", at which it can change no file and
//! open none of the user's processes or pipes. It can still read the user's files.
//!
//! Only an `AppContainer` or a restricted token would forbid that. Wine has neither, so they could
//! not be tested, and a mistake in them would stop all imports.

#![allow(
    unsafe_code,
    reason = "calls of Windows that have no safe form in the standard library"
)]

use std::{
    fs::File,
    io::{self, Read, Write},
    os::windows::{
        io::{AsHandle, AsRawHandle, OwnedHandle},
        process::CommandExt,
    },
    process::{Child, Stdio},
    ptr::{null, null_mut},
    time::Duration,
};

use windows_sys::Win32::{
    Foundation::{
        ERROR_BROKEN_PIPE, ERROR_IO_PENDING, ERROR_OPERATION_ABORTED, FILETIME, HANDLE,
        WAIT_OBJECT_0,
    },
    Security::{
        SECURITY_MANDATORY_LABEL_AUTHORITY, SID, SID_AND_ATTRIBUTES, SetTokenInformation,
        TOKEN_ADJUST_DEFAULT, TOKEN_MANDATORY_LABEL, TokenIntegrityLevel,
    },
    Storage::FileSystem::{
        FILE_FLAG_FIRST_PIPE_INSTANCE, FILE_FLAG_OVERLAPPED, PIPE_ACCESS_DUPLEX, ReadFile,
        WriteFile,
    },
    System::{
        Diagnostics::Debug::{SEM_FAILCRITICALERRORS, SEM_NOGPFAULTERRORBOX, SetErrorMode},
        IO::{CancelIoEx, GetOverlappedResult, OVERLAPPED},
        JobObjects::{
            AssignProcessToJobObject, CreateJobObjectW, JOB_OBJECT_LIMIT_ACTIVE_PROCESS,
            JOB_OBJECT_LIMIT_DIE_ON_UNHANDLED_EXCEPTION, JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE,
            JOB_OBJECT_LIMIT_PROCESS_MEMORY, JOB_OBJECT_LIMIT_PROCESS_TIME,
            JOBOBJECT_EXTENDED_LIMIT_INFORMATION, JobObjectExtendedLimitInformation,
            SetInformationJobObject,
        },
        Pipes::{CreateNamedPipeW, PIPE_REJECT_REMOTE_CLIENTS},
        SystemServices::{SE_GROUP_INTEGRITY, SECURITY_MANDATORY_UNTRUSTED_RID},
        Threading::{CreateEventW, DETACHED_PROCESS, GetProcessTimes, WaitForSingleObject},
    },
};

use super::limits::{PROCESSOR_MAX_SECONDS, TICK};
use crate::{
    local_socket::unused_name,
    process::{resident_bytes_of, this_program},
    win32::{self, Descriptor, check},
};

/// A command line that any computer can run, and that does nothing.
pub(super) const ANY_PROGRAM: [&str; 3] = ["cmd.exe", "/c", "exit"];
/// The variables by which Windows finds its libraries.
const INHERITED_VARIABLES: [&str; 2] = ["SystemRoot", "PATH"];
/// The size of the pipe's buffers, and of one write. So a write is done as soon as the child has
/// read the one before.
const BUFFER_BYTES: u32 = 64 * 1024;
/// Windows counts time in units of 100 ns.
const UNITS_PER_SECOND: u64 = 10_000_000;

/// The node's end of the connection. Its reads give up after [`TICK`], and so do writes that have
/// to wait.
pub(super) struct Socket {
    pipe: OwnedHandle,
    event: OwnedHandle,
    /// A write that is under way. It is never cancelled, since Windows would not say how much of it
    /// was done.
    writing: Option<Box<(OVERLAPPED, Vec<u8>)>>,
    /// Closing it ends the child, also if the node is killed.
    _job: OwnedHandle,
}

// SAFETY: the only pointer in an `OVERLAPPED` is the handle of the event, which any thread may use.
unsafe impl Send for Socket {}

impl Socket {
    /// A new overlapped operation, which signals our event when it ends.
    fn operation(&self) -> OVERLAPPED {
        OVERLAPPED {
            hEvent: self.event.as_raw_handle(),
            ..OVERLAPPED::default()
        }
    }

    /// Waits up to a [`TICK`] for the pending operation, and returns whether it ended.
    fn ends_in_time(&self) -> bool {
        // SAFETY: the event is open.
        unsafe {
            WaitForSingleObject(self.event.as_raw_handle(), TICK.as_millis() as u32)
                == WAIT_OBJECT_0
        }
    }

    /// Asks Windows to end an operation early. [`Self::outcome`] must still wait for that.
    fn cancel(&self, operation: *const OVERLAPPED) {
        // SAFETY: the operation was begun on this pipe, and is still in place.
        unsafe { CancelIoEx(self.pipe.as_raw_handle(), operation) };
    }

    /// Waits until Windows is done with an operation and its buffer, and returns how many bytes it
    /// moved.
    fn outcome(&self, operation: *const OVERLAPPED) -> io::Result<usize> {
        let pipe = self.pipe.as_raw_handle();
        let mut count = 0;
        // SAFETY: the operation was begun on this pipe, and stays in place until this returns.
        check(unsafe { GetOverlappedResult(pipe, operation, &raw mut count, 1) })?;
        Ok(count as usize)
    }
}

/// Checks that an overlapped operation has started. One that is still pending has.
fn check_started(returned: i32) -> io::Result<()> {
    match check(returned) {
        Err(error) if win32::is_one_of(&error, &[ERROR_IO_PENDING]) => Ok(()),
        result => result,
    }
}

impl Read for Socket {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        self.flush()?;
        let mut operation = self.operation();
        let length = buffer.len().min(BUFFER_BYTES as usize) as u32;
        let pipe = self.pipe.as_raw_handle();
        let operation = &raw mut operation;

        // SAFETY: the buffer has this length, and `outcome` waits for the read to end.
        let started = check_started(unsafe {
            ReadFile(pipe, buffer.as_mut_ptr(), length, null_mut(), operation)
        });
        if started.is_ok() && !self.ends_in_time() {
            self.cancel(operation);
        }

        match started.and_then(|()| self.outcome(operation)) {
            Err(error) if win32::is_one_of(&error, &[ERROR_OPERATION_ABORTED]) => {
                Err(io::ErrorKind::TimedOut.into())
            }
            Err(error) if win32::is_one_of(&error, &[ERROR_BROKEN_PIPE]) => Ok(0),
            read => read,
        }
    }
}

impl Write for Socket {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.flush()?;
        let pipe = self.pipe.as_raw_handle();
        let length = bytes.len().min(BUFFER_BYTES as usize);
        let operation = self.operation();
        let (operation, copy) = &mut **self
            .writing
            .insert(Box::new((operation, bytes[..length].to_vec())));

        // SAFETY: both stay in their box until `flush` or `drop` has waited for the write to end.
        let written = check_started(unsafe {
            WriteFile(pipe, copy.as_ptr(), length as u32, null_mut(), operation)
        });
        written
            .map(|()| length)
            .inspect_err(|_| self.writing = None)
    }

    fn flush(&mut self) -> io::Result<()> {
        let Some(writing) = &self.writing else {
            return Ok(());
        };
        if !self.ends_in_time() {
            return Err(io::ErrorKind::TimedOut.into());
        }
        let written = self.outcome(&raw const writing.0);
        self.writing = None;
        written.map(drop)
    }
}

impl Drop for Socket {
    fn drop(&mut self) {
        if let Some(writing) = &self.writing {
            self.cancel(&raw const writing.0);
            let _ = self.outcome(&raw const writing.0);
        }
    }
}

/// Starts this program again within a job, with a pipe as its standard input. It sees no file
/// before this returns.
pub(super) fn spawn(arguments: &[&str], memory_bytes: u64) -> io::Result<(Child, Socket)> {
    let name = unused_name();
    let private = Descriptor::private()?;
    let job = create_job(memory_bytes)?;
    let wide = win32::wide(&name);
    let attributes = private.attributes();
    let mode = PIPE_ACCESS_DUPLEX | FILE_FLAG_OVERLAPPED | FILE_FLAG_FIRST_PIPE_INSTANCE;

    // SAFETY: the name has a final zero, and it and the descriptor outlive the call. Both new
    // handles are ours.
    let (pipe, event) = unsafe {
        let local = PIPE_REJECT_REMOTE_CLIENTS;
        let size = BUFFER_BYTES;
        let pipe = win32::own_handle(CreateNamedPipeW(
            wide.as_ptr(),
            mode,
            local,
            1,
            size,
            size,
            0,
            &raw const attributes,
        ))?;
        (pipe, win32::own_handle(CreateEventW(null(), 1, 0, null()))?)
    };
    let child_end = File::options().read(true).write(true).open(name)?;

    let variables = INHERITED_VARIABLES
        .into_iter()
        .filter_map(|name| Some((name, std::env::var_os(name)?)));
    let mut command = this_program()?;

    // Without a console, Ctrl-C in the node's terminal does not look like a crash.
    command
        .args(arguments)
        .env_clear()
        .envs(variables)
        .creation_flags(DETACHED_PROCESS);
    let mut child = command
        .stdin(child_end)
        .stdout(Stdio::null())
        .stderr(Stdio::piped())
        .spawn()?;

    // SAFETY: both handles are open.
    check(unsafe { AssignProcessToJobObject(job.as_raw_handle(), child.as_raw_handle()) })
        .inspect_err(|_| drop(child.kill()))?;

    let socket = Socket {
        pipe,
        event,
        writing: None,
        _job: job,
    };
    Ok((child, socket))
}

/// Creates a job object for one process, with limits on its memory and its processor time.
fn create_job(memory_bytes: u64) -> io::Result<OwnedHandle> {
    let mut limits = JOBOBJECT_EXTENDED_LIMIT_INFORMATION {
        ProcessMemoryLimit: memory_bytes.try_into().unwrap_or(usize::MAX),
        ..Default::default()
    };
    limits.BasicLimitInformation.ActiveProcessLimit = 1;
    limits.BasicLimitInformation.PerProcessUserTimeLimit =
        (PROCESSOR_MAX_SECONDS * UNITS_PER_SECOND).cast_signed();
    limits.BasicLimitInformation.LimitFlags = JOB_OBJECT_LIMIT_PROCESS_MEMORY
        | JOB_OBJECT_LIMIT_ACTIVE_PROCESS
        | JOB_OBJECT_LIMIT_PROCESS_TIME
        | JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE
        | JOB_OBJECT_LIMIT_DIE_ON_UNHANDLED_EXCEPTION;
    let class = JobObjectExtendedLimitInformation;
    let size = size_of_val(&limits) as u32;

    // SAFETY: the new handle is ours. The limits have this size, and outlive the call.
    unsafe {
        let job = win32::own_handle(CreateJobObjectW(null(), null()))?;
        check(SetInformationJobObject(
            job.as_raw_handle(),
            class,
            (&raw const limits).cast(),
            size,
        ))
        .map(|()| job)
    }
}

pub(super) fn processor_time(child: &Child) -> Option<Duration> {
    let process: HANDLE = child.as_raw_handle();
    let mut times = [FILETIME::default(); 4];
    let [began, ended, kernel, user] = &mut times;

    // SAFETY: the handle is open, and the four times outlive the call.
    check(unsafe { GetProcessTimes(process, began, ended, kernel, user) }).ok()?;
    let units =
        |time: &FILETIME| u64::from(time.dwHighDateTime) << 32 | u64::from(time.dwLowDateTime);
    let total_units = units(kernel).saturating_add(units(user));
    Some(Duration::from_nanos(total_units.saturating_mul(100)))
}

pub(super) fn resident_bytes(child: &Child) -> u64 {
    resident_bytes_of(child.as_raw_handle())
}

/// The child's end of the connection.
pub(super) fn open_connection() -> io::Result<File> {
    Ok(io::stdin().as_handle().try_clone_to_owned()?.into())
}

/// Lowers the child's integrity level for good.
pub(super) fn confine(_memory_bytes: u64) -> io::Result<()> {
    let mut untrusted = SID {
        Revision: 1,
        SubAuthorityCount: 1,
        IdentifierAuthority: SECURITY_MANDATORY_LABEL_AUTHORITY,
        SubAuthority: [SECURITY_MANDATORY_UNTRUSTED_RID.cast_unsigned()],
    };
    let level = SID_AND_ATTRIBUTES {
        Sid: (&raw mut untrusted).cast(),
        Attributes: SE_GROUP_INTEGRITY.cast_unsigned(),
    };
    let label = TOKEN_MANDATORY_LABEL { Label: level };
    let token = win32::open_token(win32::this_process(), TOKEN_ADJUST_DEFAULT)?;
    let size = size_of_val(&label) as u32;

    // SAFETY: the label has this size, and it and its SID outlive the call. A crash then shows no
    // dialog.
    unsafe {
        SetErrorMode(SEM_NOGPFAULTERRORBOX | SEM_FAILCRITICALERRORS);
        check(SetTokenInformation(
            token.as_raw_handle(),
            TokenIntegrityLevel,
            (&raw const label).cast(),
            size,
        ))
    }
}
