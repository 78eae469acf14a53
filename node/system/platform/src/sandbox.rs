//! Parses untrusted files in a confined child process.
//!
//! The node starts this same program with the hidden command [`VERB`] and the name of a [`Job`].
//! The child gives up all that the system lets it (see `system`). It asks the node for the parts of
//! the file that it needs, and sends frames back (see `frames`). The node limits its time, memory
//! and output, and trusts nothing that it sends.
//!
//! A new parser needs a `static` [`Job`], a function that reads and validates its [`Stream`], and a
//! line in the program's `program::JOBS`. Everything here blocks.

mod allowance;
mod child;
mod frames;
mod limits;
mod probe;
mod process;
#[cfg_attr(target_os = "linux", path = "sandbox/linux.rs")]
#[cfg_attr(target_os = "macos", path = "sandbox/macos.rs")]
#[cfg_attr(windows, path = "sandbox/windows.rs")]
mod system;
#[cfg(test)]
mod tests;
#[cfg(unix)]
mod unix;

use std::{
    io::{self, Read, Seek},
    sync::Arc,
};

use serde::Serialize;

pub(crate) use self::probe::probe_escapes;
use self::process::{ActiveChild, IdleChild, Slots};
pub use self::{
    allowance::{Allowance, Limits, MIB, Stopped},
    child::{Parent, serve},
    frames::{ForwardOnly, Stream, encode_frames},
    process::{start_children_as_test, stop_all},
};

/// The first argument of a child.
pub const VERB: &str = "__read";

/// A parser that runs in the sandbox, with its limits.
pub struct Job {
    name: &'static str,
    limits: Limits,
    /// What the child does for each file.
    work: fn(&Parent) -> io::Result<()>,
    slots: Slots,
}

impl Job {
    /// Defines a job. `work` runs in the child. An error from it counts as a crash, so a file's
    /// faults must be sent as frames.
    #[must_use]
    pub const fn new(
        name: &'static str,
        limits: Limits,
        work: fn(&Parent) -> io::Result<()>,
    ) -> Self {
        Self {
            name,
            limits,
            work,
            slots: Slots::new(),
        }
    }

    /// The argument that tells a child its job.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        self.name
    }

    /// Gives a file to a new child, and waits if the job has too many children. See
    /// [`Sandbox::run`].
    ///
    /// # Errors
    /// As [`Sandbox::run`].
    pub fn run<F: Read + Seek>(
        &'static self,
        parameters: &impl Serialize,
        file: F,
        size_bytes: Option<u64>,
    ) -> Result<Stream<F>, Stopped> {
        Sandbox::new(self).run(parameters, file, size_bytes)
    }

    /// Reads these bytes as if a child had sent them about `file`. Tests and fuzzers use it to
    /// simulate a hostile child.
    #[must_use]
    pub fn replay<'f>(&self, frames_bytes: &[u8], file: &'f [u8]) -> Stream<io::Cursor<&'f [u8]>> {
        let channel = Box::new(frames::Recorded(io::Cursor::new(frames_bytes.to_vec())));
        Stream::new(
            channel,
            self.limits.output_bytes,
            io::Cursor::new(file),
            Some(file.len() as u64),
        )
    }
}

/// A child that is reused for many files, since a Maildir has too many to start one for each.
///
/// A child that did not finish a file is killed, and the next file gets a new one. The child ends
/// when the last clone is dropped.
#[derive(Clone)]
pub struct Sandbox {
    job: &'static Job,
    idle: Arc<IdleChild>,
}

impl Sandbox {
    /// Creates a sandbox. Its child starts with the first file.
    #[must_use]
    pub fn new(job: &'static Job) -> Self {
        Self {
            job,
            idle: Arc::default(),
        }
    }

    /// Gives the child a file, and parameters that it reads with [`Parent::header`].
    ///
    /// A file without `size_bytes` is read from front to back, and its limits grow as it is read.
    /// The child's first file determines the memory limit.
    ///
    /// # Errors
    /// [`Stopped::NotStarted`] if no confined child can be started. Any other if the child ends
    /// before it has the parameters.
    pub fn run<F: Read + Seek>(
        &self,
        parameters: &impl Serialize,
        file: F,
        size_bytes: Option<u64>,
    ) -> Result<Stream<F>, Stopped> {
        let header =
            serde_json::to_vec(&(size_bytes, parameters)).map_err(|_| Stopped::NotStarted)?;
        let child = ActiveChild::acquire(self.job, &self.idle, size_bytes.unwrap_or_default())?;

        let budget = self.job.limits.output_bytes;
        let mut stream = Stream::new(Box::new(child), budget, file, size_bytes);
        stream.send_frame(frames::DATA, &header)?;
        Ok(stream)
    }
}
