//! Tests the defences that depend on the operating system, so that a missing one is reported.
//!
//! `docs/PROMISES.md` has the table of what each system is expected to give.

use crate::{caller, sandbox};

/// Something that this computer does not prevent or provide.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Gap {
    /// The system does not name the page's caller, so the page refuses everybody.
    CallerUnknown,
    /// No reader can be started and confined, so no file is read.
    NoReader,
    /// A reader that a file took over could read the user's files.
    ReaderReads,
    /// It could change them.
    ReaderWrites,
    /// It could use the network.
    ReaderConnects,
    /// It could start programs.
    ReaderStarts,
    /// It is not refused memory beyond its limit, but ended when the node sees that it has more.
    ReaderGrows,
    /// A program of the same user can reach the node's memory. On Windows it can take over one of
    /// its threads.
    MemoryOpen,
}

/// Makes a connection and starts a reader, and returns what they showed. It blocks.
#[must_use]
pub fn find_gaps() -> Vec<Gap> {
    const OF_READER: [Gap; 5] = [
        Gap::ReaderReads,
        Gap::ReaderWrites,
        Gap::ReaderConnects,
        Gap::ReaderStarts,
        Gap::ReaderGrows,
    ];
    let escapes = sandbox::probe_escapes();
    let mut gaps = Vec::new();

    // Without a loopback interface nobody can call the page.
    if matches!(caller::can_identify_callers(), Ok(false)) {
        gaps.push(Gap::CallerUnknown);
    }

    match escapes {
        Ok(escapes) => {
            for (gap, has_escaped) in OF_READER.into_iter().zip(escapes) {
                if has_escaped {
                    gaps.push(gap);
                }
            }
        }
        Err(_) => gaps.push(Gap::NoReader),
    }

    if cfg!(windows) {
        gaps.push(Gap::MemoryOpen);
    }
    gaps
}
