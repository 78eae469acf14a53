//! Settings and measurements of this process: core dumps, memory, priority, limits and signals.

#[cfg_attr(unix, path = "process/unix.rs")]
#[cfg_attr(windows, path = "process/windows.rs")]
mod system;

mod environment;

use std::{
    io,
    path::{Path, PathBuf},
    process::Command,
};

/// Raises the limit of open files to `wanted`, or as far as the system allows. Returns the most
/// that it allows, if there is a known limit.
pub use self::system::allow_files;
/// Returns freed memory to the system. The network refuses connections while resident memory is
/// high, so a large import would otherwise leave the node unreachable.
pub use self::system::give_back_memory;
#[cfg(unix)]
pub(crate) use self::system::lower_limit;
/// Lowers the calling thread's priority. Under load it then gets a third of a normal thread's share
/// on Linux.
pub use self::system::lower_priority;
/// The calling thread's nice value.
#[cfg(target_os = "linux")]
pub use self::system::niceness;
/// Prepares the process for any command. Call it before a thread starts.
///
/// On Unix a limit on the size of files or of the address space no longer kills it. On Windows the
/// console learns colours, and children no longer inherit the standard streams unasked.
pub use self::system::prepare;
/// Goes on as the program of this command. On Unix that is the same process, so a service manager
/// notices nothing, and the call returns only if it fails. On Windows it is a new process, and the
/// caller must end.
pub use self::system::replace_with;
/// The resident memory of this process, or 0 if it is unknown.
pub use self::system::resident_bytes;
#[cfg(windows)]
pub(crate) use self::system::resident_bytes_of;
#[cfg(target_os = "macos")]
pub(crate) use self::system::usage_of;
#[cfg(target_os = "linux")]
pub(crate) use self::system::{check, emulator, status_kib};
pub(crate) use self::system::{kill, resume};

/// Keeps the user's other programs from reading this process's memory, and disables core dumps. On
/// Unix it also makes new files private to their owner.
///
/// # Errors
/// A sentence for the user, if the system refuses.
pub fn protect_memory() -> Result<(), &'static str> {
    system::keep_out_others()
        .map_err(|_| "the system would not keep this process's memory from others")
}

/// Makes glibc map large buffers instead of taking them from the heap.
///
/// Each dialled QUIC connection has a receive buffer of 3 MB and touches little of it. glibc clears
/// buffers from the heap, which makes every page resident.
pub fn map_large_buffers() {
    #[cfg(all(target_os = "linux", target_env = "gnu"))]
    #[expect(
        unsafe_code,
        reason = "the standard library does not tune the allocator"
    )]
    // SAFETY: sets two thresholds of the allocator, and changes nothing that Rust sees.
    unsafe {
        libc::mallopt(libc::M_MMAP_THRESHOLD, 2 << 20);
        libc::mallopt(libc::M_TRIM_THRESHOLD, 4 << 20);
    }
}

/// Locks all pages in memory, but only if locking is unlimited. Otherwise allocations would fail at
/// the limit. Only Linux can lock pages that are yet to come.
pub fn lock_memory() {
    #[cfg(target_os = "linux")]
    system::lock_memory();
}

/// Whether the process's memory is locked against swapping.
#[must_use]
pub fn is_memory_locked() -> bool {
    #[cfg(target_os = "linux")]
    return status_kib("self", "VmLck:") > 0;
    #[cfg(not(target_os = "linux"))]
    false
}

/// Whether this error says that the process or the system has too many open files.
#[must_use]
pub fn is_out_of_files(error: &io::Error) -> bool {
    error
        .raw_os_error()
        .is_some_and(|code| system::OUT_OF_FILES.contains(&code))
}

/// A command that starts this program again.
pub fn this_program() -> io::Result<Command> {
    Ok(command_for(std::env::current_exe()?))
}

/// A command for a program that was built as this one was. Under qemu, the kernel may not know how
/// to start it.
#[must_use]
pub fn command_for(program: PathBuf) -> Command {
    #[cfg(target_os = "linux")]
    if let Some(emulator) = emulator().filter(|emulator| emulator.exists()) {
        let mut command = Command::new(emulator);
        command.arg(program);
        return command;
    }
    Command::new(program)
}

/// A command for this program or its launcher that has no terminal, opens no window, and inherits
/// no open file but its three standard streams.
#[must_use]
pub fn detached_command(program: impl AsRef<Path>) -> Command {
    let mut command = command_for(program.as_ref().to_owned());
    system::detach(&mut command);
    command
}

/// A [`detached_command`] that also keeps neither the working folder nor the variables that a node
/// does not need. Paths in its arguments must be absolute.
#[must_use]
pub fn daemon_command(program: impl AsRef<Path>) -> Command {
    let needed = std::env::vars_os().filter(|(name, _)| environment::is_needed(name));
    let mut command = detached_command(program);
    command
        .current_dir(system::neutral_folder())
        .env_clear()
        .envs(needed);
    command
}

/// Leaves the working folder, so that its disk can be ejected.
pub fn leave_working_folder() {
    // A node works in any folder.
    let _ = std::env::set_current_dir(system::neutral_folder());
}

/// The login name of the person who started the process.
#[must_use]
pub fn user_name() -> Option<String> {
    let variable = if cfg!(windows) { "USERNAME" } else { "USER" };
    std::env::var(variable).ok().filter(|user| !user.is_empty())
}

/// Overwrites the unused part of this thread's stack, where earlier calls may have left copies of
/// keys.
#[inline(never)]
pub fn clear_stack() {
    // The engine's steps use about 50 KiB of stack, and a thread has 2 MiB.
    let mut left_over = [0_u8; 512 * 1024];
    std::hint::black_box(&mut left_over);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_process_knows_its_size_also_once_it_keeps_others_out() {
        protect_memory().and_then(|()| protect_memory()).unwrap();
        assert!(resident_bytes() > 1024 * 1024);
    }
}
