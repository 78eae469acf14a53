//! Stored state of the collected folders.
//!
//! It is one sealed row, so a program that can only write files cannot add a folder.

use std::collections::BTreeMap;

use allod_api::CollectWhy;
use allod_app::server::rows::SingletonRow;
use allod_core::failure::Failure;
use allod_platform::sandbox::Stopped;
use allod_protocol::model::{codec::Coded, time::Timestamp};
use serde::{Deserialize, Serialize};

/// With the two caps below, this many folders fit in one row.
pub const FOLDERS_MAX: usize = 10;
/// How many files of a folder are remembered as read. Others are read again after a restart, which
/// creates no duplicates.
pub const MARKS_MAX: usize = 500;
/// How many files of a folder are listed as waiting. The newest are kept.
pub const WAITING_MAX: usize = 20;

#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Folders(pub BTreeMap<String, Folder>);

impl Coded for Folders {}

impl SingletonRow for Folders {
    const NAME: &'static str = "collect";
}

#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Folder {
    /// When a file last added or changed a record.
    pub last: Option<Timestamp>,
    pub records: u64,
    /// The one import for all mail in this folder. Otherwise each new mail would add a line to the
    /// list of imports.
    pub mail_import: Option<String>,
    /// The files that were read, by the fingerprint of their name.
    pub marks: BTreeMap<u64, Mark>,
    pub waiting: Vec<Waiting>,
}

/// A file as it was when it was read.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Mark {
    /// The fingerprint of its name, size and time.
    pub stamp: u64,
    pub size_bytes: u64,
    /// The fingerprint of its last bytes, which stay in place if the file only grows.
    pub tail: u64,
    /// Its import, if the file ended in the middle of a line. If the file grows, that line was
    /// incomplete, and the import is undone.
    pub open_ended: Option<String>,
}

/// A file that is not imported until the person acts.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct Waiting {
    /// Its path within the folder.
    pub file: String,
    /// The last part of its name, or of the name of the file inside it.
    pub name: String,
    pub why: CollectWhy,
    pub at: Timestamp,
}

/// Why a file is given up after its reader was stopped. It fails if the file is not to blame.
pub fn why_given_up(stopped: Stopped, file: &str) -> Result<CollectWhy, Failure> {
    Ok(match stopped {
        Stopped::Memory => CollectWhy::Memory,
        Stopped::Time => CollectWhy::Time,
        Stopped::Output => CollectWhy::Output,
        Stopped::Crashed => CollectWhy::Crashed,
        Stopped::NotStarted => return Err(Failure::from_stopped_reader(stopped, file)),
    })
}
