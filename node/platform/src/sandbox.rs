//! The child process in which a stranger's file is parsed.
//!
//! A job goes in and a stream comes out. The node starts this same program with the hidden verb [`VERB`] and the
//! name of a [`Job`]. The child gives up all but its one socket (see `system`), asks the node for the parts of the file
//! that it needs, and sends frames back (see `frames`). The node watches its time, counts its output, and believes
//! nothing.
//!
//! A new parser is a `static` [`Job`], a function that reads its [`Stream`] and checks all of it, and a line in
//! `program::JOBS`. Everything here blocks.

mod child;
mod frames;
mod limits;
mod process;
mod system;
#[cfg(test)]
mod tests;

use std::{
    io::{self, Read, Seek},
    sync::Arc,
};

use serde::{Deserialize, Serialize};

use self::process::{Idle, Lease, Slots};
pub use self::{
    child::{Parent, serve},
    frames::{Forward, Stream, sent},
    limits::{Allowance, Limits, MIB},
    process::{start_children_as_test, stop_all},
};

/// The first argument of a child.
pub const VERB: &str = "__read";

/// One kind of parsing.
pub struct Job {
    name: &'static str,
    limits: Limits,
    /// What the child does for each file.
    work: fn(&Parent) -> io::Result<()>,
    slots: Slots,
}

impl Job {
    /// `work` runs in the child. An error from it counts as a crash, so a file's faults are sent as frames.
    #[must_use]
    pub const fn new(name: &'static str, limits: Limits, work: fn(&Parent) -> io::Result<()>) -> Self {
        Self { name, limits, work, slots: Slots::new() }
    }

    /// The word by which a child is told its job.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        self.name
    }

    /// Gives a file to a new child, as soon as there is room for one. See [`Sandbox::run`].
    pub fn run<F: Read + Seek>(
        &'static self,
        order: &impl Serialize,
        file: F,
        size_bytes: Option<u64>,
    ) -> Result<Stream<F>, Stopped> {
        Sandbox::of(self).run(order, file, size_bytes)
    }

    /// Reads these bytes as if a child had sent them about `file`. This is how tests and fuzzers lie.
    #[must_use]
    pub fn replay<'f>(&self, sent: &[u8], file: &'f [u8]) -> Stream<io::Cursor<&'f [u8]>> {
        let channel = Box::new(frames::Recorded(io::Cursor::new(sent.to_vec())));
        Stream::new(channel, self.limits.output_bytes, io::Cursor::new(file), Some(file.len() as u64))
    }
}

/// A child that takes one file after the other, since a Maildir has too many to start one for each.
///
/// A child that did not finish a file is killed, and the next file gets a new one. It ends with the last clone of this.
#[derive(Clone)]
pub struct Sandbox {
    job: &'static Job,
    idle: Arc<Idle>,
}

impl Sandbox {
    #[must_use]
    pub fn of(job: &'static Job) -> Self {
        Self { job, idle: Arc::default() }
    }

    /// Gives the child a file, and an order that it reads with [`Parent::order`].
    ///
    /// A file without `size_bytes` is read from front to back, and its limits grow as it is read. The limit of
    /// memory is that of the child's first file.
    pub fn run<F: Read + Seek>(
        &self,
        order: &impl Serialize,
        file: F,
        size_bytes: Option<u64>,
    ) -> Result<Stream<F>, Stopped> {
        let order = serde_json::to_vec(&(size_bytes, order)).map_err(|_| Stopped::NotStarted)?;
        let child = Lease::take(self.job, &self.idle, size_bytes.unwrap_or_default())?;
        let mut stream = Stream::new(Box::new(child), self.job.limits.output_bytes, file, size_bytes);
        stream.tell(frames::DATA, &order)?;
        Ok(stream)
    }
}

/// Why a file was given up.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Stopped {
    Memory,
    /// The child took too long, or stood still.
    Time,
    /// The file became too much.
    Output,
    /// The child ended before its work did, or sent what no reader sends.
    Crashed,
    /// The system would not start or confine a child. This is no fault of the file.
    NotStarted,
}

impl Stopped {
    /// The word that chooses the sentence in the catalogues.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Memory => "memory",
            Self::Time => "time",
            Self::Output => "output",
            Self::Crashed => "crashed",
            Self::NotStarted => "not-started",
        }
    }
}
