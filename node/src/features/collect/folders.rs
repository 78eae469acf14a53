//! What is stored about the collected folders. It is one sealed row, so a program that can only write files cannot add a folder.

use std::collections::BTreeMap;

use allod_platform::sandbox::Stopped;
use allod_protocol::model::{codec::Coded, time::Timestamp};
use serde::{Deserialize, Serialize};

use crate::api::rows::Row;

/// With the two caps below, so many folders fit one row. Count.
pub const FOLDERS_MAX: usize = 10;
/// Files of a folder that are remembered as read. Further ones are read again after a restart, which adds nothing twice. Count.
pub const MARKS_MAX: usize = 500;
/// Files of a folder that are listed as waiting: the newest. Count.
pub const WAITING_MAX: usize = 20;

#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Folders(pub BTreeMap<String, Folder>);

impl Coded for Folders {}

impl Row for Folders {
    const NAME: &'static str = "collect";
}

#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Folder {
    /// When a file last brought something.
    pub last: Option<Timestamp>,
    pub records: u64,
    /// All its mail is one import, or each new mail would be a line in the list of imports.
    pub mail_import: Option<String>,
    /// By the fingerprint of each file's name.
    pub marks: BTreeMap<u64, Mark>,
    pub waiting: Vec<Waiting>,
}

/// A file as it was when it was read.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Mark {
    /// The fingerprint of its name, size and time.
    pub stamp: u64,
    pub size_bytes: u64,
    /// The fingerprint of its last bytes, which are still in their place if it has only grown.
    pub tail: u64,
    /// Its import, if it ended in the middle of a line. Should it grow, that line was cut, and the import is undone.
    pub open_ended: Option<String>,
}

/// A file that only the person can bring in.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct Waiting {
    /// Its path within the folder.
    pub file: String,
    /// The last part of its name, or of the name of the file inside it.
    pub name: String,
    pub why: Why,
    pub at: Timestamp,
}

/// Why a file waits.
///
/// It would change or add to what is `lent`, or it leaves a `question` open, such as the order of day and month. Or it
/// was given up: it needed too much `memory` or `time`, it became too much `output`, its reader `crashed`, or the node
/// itself stopped, which left it `interrupted`.
#[derive(Clone, Copy, PartialEq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "lowercase")]
#[schema(as = CollectWhy)]
pub enum Why {
    Lent,
    Question,
    Memory,
    Time,
    Output,
    Crashed,
    Interrupted,
}

impl Why {
    /// `None` if the file is not to blame.
    pub const fn of(stopped: Stopped) -> Option<Self> {
        match stopped {
            Stopped::Memory => Some(Self::Memory),
            Stopped::Time => Some(Self::Time),
            Stopped::Output => Some(Self::Output),
            Stopped::Crashed => Some(Self::Crashed),
            Stopped::NotStarted => None,
        }
    }

    pub const fn is_given_up(self) -> bool {
        !matches!(self, Self::Lent | Self::Question)
    }

    pub const fn message(self) -> &'static str {
        match self {
            Self::Lent => "collect-why-lent",
            Self::Question => "collect-why-question",
            Self::Memory => "collect-why-memory",
            Self::Time => "collect-why-time",
            Self::Output => "collect-why-output",
            Self::Crashed => "collect-why-crashed",
            Self::Interrupted => "collect-why-interrupted",
        }
    }
}
