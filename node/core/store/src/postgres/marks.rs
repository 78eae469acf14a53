//! The highest position that a home has seen of each shard, and the id under which it last wrote.
//!
//! A shard's position grows with each commit, and a mark is the highest one seen. A database that
//! shows less has gone back in time.
//!
//! The file is a row of little-endian numbers of eight bytes, one for each shard, and then the id's
//! 36 letters. A mark is written after each commit, so it outlives the process. It is synced about
//! once a second.

use std::{
    fs::File,
    io::{self, Read},
    path::Path,
};

use allod_platform::{
    file::{self, Positioned},
    home,
};

/// The file's name in the home.
pub const MARKS_FILE: &str = "positions";
const WRITER_OFFSET: usize = 256 * 8;
const FILE_BYTES: usize = WRITER_OFFSET + 36;

/// Reads the highest position that a home has seen of each shard, indexed by the shard's number. It
/// changes nothing, and needs no lock.
///
/// # Errors
/// If the file of marks exists and can't be read. Without a file, all marks are 0.
pub fn read_marks(home: &Path) -> io::Result<Vec<i64>> {
    let mut bytes = Vec::new();
    if let Some(file) = home::if_found(home::open_file(&home.join(MARKS_FILE)))? {
        file.take(WRITER_OFFSET as u64).read_to_end(&mut bytes)?;
    }

    bytes.resize(WRITER_OFFSET, 0);
    let (marks, _) = bytes.as_chunks();
    Ok(marks.iter().copied().map(i64::from_le_bytes).collect())
}

/// The open file, with a copy of its content.
pub(super) struct Marks {
    file: File,
    bytes: Vec<u8>,
}

impl Marks {
    /// Opens the file, or makes it. It gets all its space at once, so that a full disk loses no
    /// mark.
    pub(super) fn open(home: &Path) -> io::Result<Self> {
        let file = file::private().read(true).open(home.join(MARKS_FILE))?;
        let mut bytes = Vec::new();
        (&file).take(FILE_BYTES as u64).read_to_end(&mut bytes)?;
        if bytes.len() < FILE_BYTES {
            bytes.resize(FILE_BYTES, 0);
            file.write_all_at(&bytes, 0)?;
            file.sync_all()?;
            home::sync_directory(home)?;
        }
        Ok(Self { file, bytes })
    }

    /// The highest position that this home has seen of a shard, or 0 if it has seen none.
    pub(super) fn position(&self, shard: u8) -> i64 {
        self.bytes[usize::from(shard) * 8..]
            .first_chunk()
            .map_or(0, |bytes| i64::from_le_bytes(*bytes))
    }

    /// Stores a position that the database must never fall below.
    pub(super) fn raise(&mut self, shard: u8, position: i64) {
        if position > self.position(shard) {
            self.write(usize::from(shard) * 8, &position.to_le_bytes());
        }
    }

    /// Whether this home last wrote under this id.
    pub(super) fn is_writer(&self, writer: &str) -> bool {
        self.bytes[WRITER_OFFSET..] == *writer.as_bytes()
    }

    pub(super) fn set_writer(&mut self, writer: &str) {
        self.write(WRITER_OFFSET, writer.as_bytes());
    }

    /// A handle for syncing, which can take long and needs no lock.
    pub(super) fn clone_file(&self) -> io::Result<File> {
        self.file.try_clone()
    }

    /// Writes bytes to the copy in memory and to the file, without a sync.
    fn write(&mut self, offset: usize, bytes: &[u8]) {
        self.bytes[offset..offset + bytes.len()].copy_from_slice(bytes);
        // A failure is ignored. The commit is durable all the same, and the copy has the position.
        let _ = self.file.write_all_at(bytes, offset as u64);
    }
}
