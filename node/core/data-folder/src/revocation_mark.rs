//! An empty file that exists while a revocation has not left this computer.
//!
//! A locked node can read none of its rows, so this is how it knows. The file names no company and
//! no detail, and holds nothing that could be sent.

use std::{io, path::Path};

use allod_platform::{file, home};

/// The file's name in the home.
pub(crate) const FILE: &str = "unsent";

/// Whether a revocation was waiting when the node was last unlocked.
#[must_use]
pub fn is_set(dir: &Path) -> bool {
    dir.join(FILE).exists()
}

/// Creates the file, durably.
///
/// # Errors
/// If the home can't be written.
pub fn set(dir: &Path) -> io::Result<()> {
    file::open_without_following(&dir.join(FILE))?;
    home::sync_directory(dir)
}

/// Removes the file, durably.
///
/// # Errors
/// If the home can't be written.
pub fn clear(dir: &Path) -> io::Result<()> {
    home::remove(&dir.join(FILE))?;
    home::sync_directory(dir)
}
