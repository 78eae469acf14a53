//! Recognises empty and binary files by their first bytes.

use allod_api::file_format::PhotoFormat;

use super::{LooksLike, limits::SNIFF_MAX_BYTES, text};

/// Recognises a file that is empty or binary, by its first bytes. Returns `None` for what may be
/// text.
pub(super) fn detect_signature(bytes: &[u8]) -> Option<LooksLike> {
    const KNOWN: [(&[u8], LooksLike); 6] = [
        (b"%PDF", LooksLike::Pdf),
        (b"PK\x03\x04", LooksLike::Zip),
        (b"\x1f\x8b", LooksLike::Gzip),
        (b"GIF8", LooksLike::Picture),
        (b"SQLite format 3", LooksLike::Sqlite),
        (b"\xd0\xcf\x11\xe0", LooksLike::OldOffice),
    ];

    if bytes.iter().all(u8::is_ascii_whitespace) {
        return Some(LooksLike::Empty);
    }
    if PhotoFormat::detect(bytes).is_some() {
        return Some(LooksLike::Picture);
    }
    if let Some((_, looks_like)) = KNOWN.iter().find(|(magic, _)| bytes.starts_with(magic)) {
        return Some(*looks_like);
    }

    let is_utf_16 = !text::detect_encoding(bytes).0.is_ascii_compatible();
    let head = &bytes[..bytes.len().min(SNIFF_MAX_BYTES)];
    (!is_utf_16 && head.contains(&0)).then_some(LooksLike::Binary)
}
