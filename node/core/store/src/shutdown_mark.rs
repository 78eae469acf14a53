//! A marker file that is written at a clean shutdown and removed at the next open.
//!
//! An engine can't tell a complete log from a truncated one. The mark holds a number that the
//! engine must find again, or the store is damaged. The number is written twice, and a mark whose
//! copies differ is ignored.

use std::{fs, io, path::Path};

use allod_platform::home::{self, Pinned};

const FILE: &str = "ended";

/// Writes the file that records a clean shutdown, with the `number` that the next open must find:
/// sled's commit count, or redb's file length. It does nothing if the directory has been moved or
/// replaced.
pub(super) fn write(directory: &Pinned, number: u64) -> io::Result<()> {
    if !directory.is_in_place() {
        return Ok(());
    }
    home::replace_file(
        &directory.path().join(FILE),
        format!("{number} {number}\n").as_bytes(),
    )
}

/// Returns the mark's number, if the last shutdown was clean.
pub(super) fn read(dir: &Path) -> io::Result<Option<u64>> {
    let bytes = home::if_found(fs::read(dir.join(FILE)))?.unwrap_or_default();
    let text = String::from_utf8(bytes).unwrap_or_default();

    let numbers: Vec<Option<u64>> = text
        .split_whitespace()
        .map(|word| word.parse().ok())
        .collect();
    match numbers[..] {
        [Some(first), Some(second)] if first == second => Ok(Some(first)),
        _ => Ok(None),
    }
}

/// Removes the mark durably, since this run may end in a crash.
pub(super) fn remove(dir: &Path) -> io::Result<()> {
    home::if_found(fs::remove_file(dir.join(FILE)))?;
    home::sync_directory(dir)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_note_is_read_until_it_is_taken_away() {
        let dir = tempfile::tempdir().unwrap();
        assert_eq!(read(dir.path()).unwrap(), None);
        write(&Pinned::open(dir.path()).unwrap(), 12).unwrap();
        assert_eq!(read(dir.path()).unwrap(), Some(12));
        remove(dir.path()).unwrap();
        assert_eq!(read(dir.path()).unwrap(), None);
        remove(dir.path()).unwrap();
    }

    #[test]
    fn no_note_is_left_in_the_place_of_a_store_that_was_moved() {
        let outside = tempfile::tempdir().unwrap();
        let dir = outside.path().join("store");
        fs::create_dir(&dir).unwrap();
        let place = Pinned::open(&dir).unwrap();
        fs::rename(&dir, outside.path().join("away")).unwrap();
        fs::create_dir(&dir).unwrap();
        write(&place, 12).unwrap();
        assert_eq!(read(&dir).unwrap(), None);
    }

    #[test]
    fn a_note_that_contradicts_itself_is_none() {
        let dir = tempfile::tempdir().unwrap();
        for text in ["", "12", "12 13", "12 12 12", "x x", "\u{0}"] {
            fs::write(dir.path().join(FILE), text).unwrap();
            assert_eq!(read(dir.path()).unwrap(), None, "{text}");
        }
    }
}
