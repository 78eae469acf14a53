//! The files inside a ZIP archive, one in memory at a time. Nothing is written to disk, so their names are only shown.

use std::io::{Read, Seek};

use zip::ZipArchive;

use super::{
    LooksLike, detect,
    limits::{ARCHIVE_MAX_BYTES, FILE_MAX_BYTES, RATIO_MAX, SNIFF_MAX_BYTES},
};

/// Parts by which an office document is told from an archive.
const OFFICE: [&str; 3] = [super::xlsx::WORKBOOK, "[Content_Types].xml", "mimetype"];

/// An archive that is being read.
pub struct Archive<R> {
    zip: ZipArchive<R>,
    next: usize,
    /// What may still be unpacked. Bytes.
    room: u64,
}

/// A file of an archive: its bytes, or why it is not worth unpacking.
pub struct Member {
    pub name: String,
    pub content: Result<Vec<u8>, LooksLike>,
}

impl<R: Read + Seek> Archive<R> {
    /// Opens `file`, which has `size_bytes`, if it is an archive.
    pub fn open(mut file: R, size_bytes: u64) -> Option<Self> {
        let mut magic = [0; 4];
        file.read_exact(&mut magic).ok().filter(|()| &magic == b"PK\x03\x04")?;
        let zip = ZipArchive::new(file).ok()?;
        let room = size_bytes.saturating_mul(RATIO_MAX).min(ARCHIVE_MAX_BYTES);
        OFFICE.iter().all(|part| zip.index_for_name(part).is_none()).then_some(Self { zip, next: 0, room })
    }

    fn unpack(&mut self, at: usize, name: &str, bytes: &mut Vec<u8>) -> Result<(), LooksLike> {
        let most = self.room.min(FILE_MAX_BYTES as u64);
        let file = self.zip.by_index(at).map_err(|_| LooksLike::Damaged)?;
        let claimed = file.size();
        let mut file = file.take(most + 1);
        if let Some(what) = unreadable(&mut file, name, bytes).or((claimed > most).then_some(LooksLike::TooLarge)) {
            return Err(what);
        }
        file.read_to_end(bytes).map_err(|_| LooksLike::Damaged)?;
        if bytes.len() as u64 > most { Err(LooksLike::TooLarge) } else { Ok(()) }
    }
}

impl<R: Read + Seek> Iterator for Archive<R> {
    type Item = Member;

    fn next(&mut self) -> Option<Member> {
        loop {
            let name = self.zip.name_for_index(self.next)?.unwrap_or_default().into_owned();
            self.next += 1;
            if name.ends_with('/') || name.starts_with("__MACOSX/") {
                continue;
            }
            let mut bytes = Vec::new();
            let unpacked = self.unpack(self.next - 1, &name, &mut bytes);
            self.room = self.room.saturating_sub(bytes.len() as u64);
            return Some(Member { name, content: unpacked.map(|()| bytes) });
        }
    }
}

/// Reads the beginning of a file into `bytes`, and says what the file is if no reader would take it.
pub fn unreadable(file: impl Read, name: &str, bytes: &mut Vec<u8>) -> Option<LooksLike> {
    match file.take(SNIFF_MAX_BYTES as u64 + 1).read_to_end(bytes) {
        // Whether a ZIP file is a workbook shows only at its end.
        Ok(_) => detect::format(bytes, name).err().filter(|what| *what != LooksLike::Zip),
        Err(_) => Some(LooksLike::Damaged),
    }
}
