//! Stored state of the collected folders.
//!
//! It is one sealed row, so a program that can only write files cannot add a folder.

use std::collections::{BTreeMap, BTreeSet};

use allod_api::{CollectWhy, table::DayOrder};
use allod_handlers::server::rows::SingletonRow;
use allod_platform::sandbox::Stopped;
use allod_protocol::model::{codec::Coded, time::Timestamp};
use allod_runtime::failure::Failure;
use serde::{Deserialize, Serialize};

/// With the two caps below, this many folders fit in one row.
pub const FOLDERS_MAX: usize = 10;
/// How many files of a folder are remembered as read. Others are read again after a restart, which
/// creates no duplicates.
pub const MARKS_MAX: usize = 500;
/// How many files of a folder are listed as waiting. The newest are kept.
pub const WAITING_MAX: usize = 20;
/// For how many banks a folder is read. The newest are kept.
pub const BANKS_MAX: usize = 8;

/// The collected folders, by their canonical path.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CollectedFolders(pub BTreeMap<String, CollectedFolder>);

impl Coded for CollectedFolders {}

impl SingletonRow for CollectedFolders {
    const NAME: &'static str = "collect";
}

/// What has been imported from one folder.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct CollectedFolder {
    /// When a file last added or changed a record.
    pub last_import_at: Option<Timestamp>,
    /// How many records its files have added.
    pub record_count: u64,
    /// The one import for all mail in this folder. Otherwise each new mail would add a line to the
    /// list of imports.
    pub mail_import: Option<String>,
    /// The files that were read, by the fingerprint of their name.
    pub marks: BTreeMap<u64, ReadMark>,
    /// The files that need the person's decision, newest first.
    pub waiting: Vec<WaitingFile>,
    /// The banks whose statements are read. Without any, all files are.
    #[serde(default)]
    pub only: Vec<BankFiles>,
}

/// What the statements of one bank look like.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct BankFiles {
    /// The name of the statement that the person chose as an example.
    pub example: String,
    /// The digest of a table's columns. For another format, the digests of the accounts that it
    /// names, or else of the pattern of its name.
    pub marks: BTreeSet<u64>,
    /// The order of day and month in a table, which one of the first twelve days doesn't show.
    pub day_order: Option<DayOrder>,
}

/// The state of a file when it was read, by which a later scan sees whether it changed or grew.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct ReadMark {
    /// The fingerprint of its name, size and time.
    pub stamp: u64,
    pub size_bytes: u64,
    /// The fingerprint of its last bytes, which stay in place if the file only grows.
    pub tail_digest: u64,
    /// Its import, if the file ended in the middle of a line. If the file grows, that line was
    /// incomplete, and the import is undone.
    pub open_ended_import: Option<String>,
}

/// A file that is not imported until the person acts.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct WaitingFile {
    /// Its path within the folder.
    pub file: String,
    /// The last part of its name, or of the name of the file inside it.
    pub name: String,
    pub reason: CollectWhy,
    /// When it began to wait.
    pub at: Timestamp,
}

/// Converts the reason why a file's reader was stopped into the reason why the file is given up.
///
/// # Errors
/// The reader could not be started, which is not the file's fault.
pub fn give_up_reason(stopped: Stopped, file: &str) -> Result<CollectWhy, Failure> {
    Ok(match stopped {
        Stopped::Memory => CollectWhy::Memory,
        Stopped::Time => CollectWhy::Time,
        Stopped::Output => CollectWhy::Output,
        Stopped::Crashed => CollectWhy::Crashed,
        Stopped::NotStarted => return Err(Failure::from_stopped_reader(stopped, file)),
    })
}
