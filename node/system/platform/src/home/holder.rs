//! The process that holds a home's lock.

use std::{
    io::{self, Read},
    path::Path,
};

use super::{LOCK_FILE, open_file, system};

/// The lock file's second line, if the process does nothing but run the node.
pub(super) const KILLABLE: &str = "allod";
/// The lock file has two short lines.
const LOCK_MAX_BYTES: u64 = 32;

/// What the holder of a home's lock says about itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Holder {
    pub process: Option<u32>,
    pub(crate) is_killable: bool,
}

impl Holder {
    /// The holder of this home, if it is locked.
    #[must_use]
    pub fn find(dir: &Path) -> Option<Self> {
        let path = dir.join(LOCK_FILE);
        let is_held = path.is_file() && matches!(system::lock(&path), Ok(None));
        is_held.then(|| Self::read(dir))
    }

    pub(super) fn read(dir: &Path) -> Self {
        let text = open_file(&dir.join(LOCK_FILE))
            .and_then(|file| io::read_to_string(file.take(LOCK_MAX_BYTES)))
            .unwrap_or_default();
        let mut lines = text.lines();
        Self {
            process: lines.next().and_then(|line| line.parse().ok()),
            is_killable: lines.next() == Some(KILLABLE),
        }
    }
}
