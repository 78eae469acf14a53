//! Reads a ZIP file as a stream, by its local headers (APPNOTE 4.3.7).
//!
//! Google Takeout writes each size after its data, so only the end of the deflate stream shows
//! where an entry ends.

use std::io::{self, BufRead, BufReader, Read};

use flate2::{CrcReader, bufread::DeflateDecoder};

use super::{Member, OnMail, UnpackBudget, ZIP_SIGNATURE};
use crate::import::limits::SNIFF_MAX_BYTES;

/// Whether a file that begins like this is an archive and not an office document.
pub(crate) fn recognises(beginning: &[u8]) -> bool {
    beginning.starts_with(ZIP_SIGNATURE)
        && memchr::memmem::find(beginning, b"[Content_Types].xml").is_none()
}

/// Passes each member to `on_member`. Fails if the archive is damaged or unpacks to too much.
pub fn read(
    file: impl Read,
    on_member: &mut dyn FnMut(Member) -> io::Result<()>,
    on_mail: OnMail<'_>,
) -> io::Result<()> {
    const SIZES_FOLLOW: u64 = 1 << 3;
    const DEFLATE: u64 = 8;
    let zip: &mut dyn BufRead = &mut BufReader::with_capacity(SNIFF_MAX_BYTES, file);
    let mut signature = read_bytes(zip, 4)?;
    while signature == ZIP_SIGNATURE {
        // The fixed part of a local header has 26 bytes after its signature.
        let header = read_bytes(zip, 26)?;
        let flags = from_little_endian(&header[2..4]);
        let method = from_little_endian(&header[4..6]);
        let mut crc = from_little_endian(&header[10..14]);
        let stored_bytes = from_little_endian(&header[14..18]);
        let name_bytes = from_little_endian(&header[22..24]);
        let extra_bytes = from_little_endian(&header[24..26]);

        let name = String::from_utf8_lossy(&read_bytes(zip, name_bytes)?)
            .chars()
            .take(256)
            .collect();
        read_bytes(zip, extra_bytes)?;

        let mut entry: CrcReader<Box<dyn Read + '_>> = CrcReader::new(match method {
            DEFLATE => Box::new(BoundedInflater(DeflateDecoder::new(&mut *zip))),
            _ => Box::new(zip.take(stored_bytes)),
        });
        let member = UnpackBudget::for_size(u64::MAX).unpack(&mut entry, name, 0, on_mail);
        io::copy(&mut entry, &mut io::sink())?;
        let actual_crc = entry.crc().sum();
        drop(entry);

        if flags & SIZES_FOLLOW != 0 {
            // The data descriptor may begin with a signature of its own.
            let mut field = read_bytes(zip, 4)?;
            if field == b"PK\x07\x08" {
                field = read_bytes(zip, 4)?;
            }
            crc = from_little_endian(&field);
            read_bytes(zip, 8)?;
        }

        if crc != u64::from(actual_crc) {
            return Err(io::ErrorKind::InvalidData.into());
        }

        signature = read_bytes(zip, 4)?;
        // The sizes were those of ZIP64, which are twice as long.
        if flags & SIZES_FOLLOW != 0 && signature != ZIP_SIGNATURE && signature != b"PK\x01\x02" {
            signature = read_bytes(zip, 8)?.split_off(4);
        }
        if !member.name.ends_with('/') && !member.name.starts_with("__MACOSX/") {
            on_member(member)?;
        }
    }

    // This signature begins the central directory, which follows the last member.
    if signature == b"PK\x01\x02" {
        Ok(())
    } else {
        Err(io::ErrorKind::InvalidData.into())
    }
}

fn read_bytes(file: &mut dyn BufRead, count: u64) -> io::Result<Vec<u8>> {
    let mut bytes = vec![0; count as usize];
    file.read_exact(&mut bytes).map(|()| bytes)
}

fn from_little_endian(little_endian: &[u8]) -> u64 {
    little_endian
        .iter()
        .rev()
        .fold(0, |number, byte| number << 8 | u64::from(*byte))
}

/// A deflate stream that fails once its compression ratio far exceeds that of real exports.
struct BoundedInflater<R>(DeflateDecoder<R>);

impl<R: BufRead> Read for BoundedInflater<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let budget = UnpackBudget::for_size(self.0.total_in() + SNIFF_MAX_BYTES as u64);
        if !budget.allows(self.0.total_out()) {
            return Err(io::ErrorKind::FileTooLarge.into());
        }
        self.0.read(buffer)
    }
}
