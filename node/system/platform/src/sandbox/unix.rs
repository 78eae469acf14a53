//! What Linux and macOS share in starting and limiting a sandbox child.

use std::{
    fs::File,
    io,
    os::{
        fd::{AsFd, OwnedFd},
        unix::{net::UnixStream, process::CommandExt},
    },
    process::{Child, Command, Stdio},
};

use super::limits::{PROCESSOR_MAX_SECONDS, TICK};
use crate::process::lower_limit;

/// The node's end of the connection. Its reads and writes give up after [`TICK`].
pub type Socket = UnixStream;

/// A command line that any computer can run, and that does nothing.
pub const ANY_PROGRAM: [&str; 3] = ["/bin/sh", "-c", ":"];

/// Starts a child with the socket as its standard input.
pub fn spawn(command: &mut Command) -> io::Result<(Child, Socket)> {
    let (node_end, child_end) = UnixStream::pair()?;
    node_end.set_read_timeout(Some(TICK))?;
    node_end.set_write_timeout(Some(TICK))?;

    // The child gets its own process group, so that Ctrl-C in the node's terminal does not look
    // like a crash.
    command.arg0("allod").current_dir("/").process_group(0);
    let child = command
        .stdin(OwnedFd::from(child_end))
        .stdout(Stdio::null())
        .stderr(Stdio::piped())
        .spawn()?;
    Ok((child, node_end))
}

/// The child's end of the connection.
pub fn standard_input() -> io::Result<File> {
    Ok(io::stdin().as_fd().try_clone_to_owned()?.into())
}

/// Closes all descriptors above standard error, one by one.
#[expect(unsafe_code, reason = "the standard library closes only what it owns")]
pub fn close_inherited() {
    // SAFETY: nothing in this process owns a descriptor above standard error yet.
    unsafe {
        for descriptor in 3..libc::sysconf(libc::_SC_OPEN_MAX).clamp(1 << 10, 1 << 16) {
            libc::close(descriptor as libc::c_int);
        }
    }
}

/// Limits the child's processor time, and forbids core dumps.
#[expect(unsafe_code, reason = "the standard library can't ignore a signal")]
pub fn apply_limits() -> io::Result<()> {
    // A service manager sends this to the child too, which would look like a crash. The child ends
    // with the node.
    //
    // SAFETY: an ignored signal runs no handler.
    unsafe { libc::signal(libc::SIGTERM, libc::SIG_IGN) };
    lower_limit(libc::RLIMIT_CPU, PROCESSOR_MAX_SECONDS).and(lower_limit(libc::RLIMIT_CORE, 0))
}
