//! Recognises empty and binary files by their first bytes.

use allod_api::file_format::PhotoFormat;

use super::{LooksLike, limits::SNIFF_MAX_BYTES, text};

/// Recognises a file that is empty or binary, by its first bytes. Returns `None` for what may be
/// text.
pub(super) fn detect_signature(bytes: &[u8]) -> Option<LooksLike> {
    // Each signature has the offset at which it stands.
    const KNOWN: [(usize, &[u8], LooksLike); 16] = [
        (0, b"%PDF", LooksLike::Pdf),
        (0, b"PK\x03\x04", LooksLike::Zip),
        (0, b"\x1f\x8b", LooksLike::Gzip),
        (257, b"ustar\0", LooksLike::Tar),
        (257, b"ustar  \0", LooksLike::Tar),
        (0, b"7z\xbc\xaf\x27\x1c", LooksLike::SevenZip),
        (0, b"Rar!\x1a\x07", LooksLike::Rar),
        (4, b"1AY&SY", LooksLike::Compressed),
        (0, b"\xfd7zXZ\0", LooksLike::Compressed),
        (0, b"\x28\xb5\x2f\xfd", LooksLike::Compressed),
        (0, b"GIF8", LooksLike::Picture),
        (0, b"II*\0", LooksLike::Picture),
        (0, b"MM\0*", LooksLike::Picture),
        (0, b"SQLite format 3", LooksLike::Sqlite),
        (0, b"\xd0\xcf\x11\xe0", LooksLike::OldOffice),
        (0, b"{\\rtf", LooksLike::OldOffice),
    ];

    if bytes.iter().all(u8::is_ascii_whitespace) {
        return Some(LooksLike::Empty);
    }
    if PhotoFormat::detect(bytes).is_some() {
        return Some(LooksLike::Picture);
    }
    for (offset, magic, looks_like) in KNOWN {
        if bytes.get(offset..offset + magic.len()) == Some(magic) {
            return Some(looks_like);
        }
    }

    let is_utf_16 = !text::detect_encoding(bytes).0.is_ascii_compatible();
    let head = &bytes[..bytes.len().min(SNIFF_MAX_BYTES)];
    (!is_utf_16 && head.contains(&0)).then_some(LooksLike::Binary)
}
