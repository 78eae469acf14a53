//! Detects a file's character encoding, and decodes it.
//!
//! A byte order mark decides. Otherwise the file is UTF-8 if it is mostly valid as that. If not,
//! the encoding is guessed, since banks and phones still write Latin-1, Windows-125x and Shift JIS.
//! The encoding is reported, to explain any wrong letters.

use std::borrow::Cow;

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1252};
use serde::{Deserialize, Deserializer};

/// The size of the sample from which a legacy encoding is guessed. More does not improve the guess.
const ENCODING_SAMPLE_MAX_BYTES: usize = 4 * 1024 * 1024;
/// `€ ‘ ’ “ ” – —`, the no-break space and `£ § °` in Windows-1252. The detector goes by language,
/// so it can't judge these alone.
const WINDOWS_1252_SYMBOLS: [u8; 11] = [
    0x80, 0x91, 0x92, 0x93, 0x94, 0x96, 0x97, 0xA0, 0xA3, 0xA7, 0xB0,
];

/// The name of an encoding in the WHATWG standard, or empty.
pub type EncodingName = &'static str;

/// Deserialises such a name. One that the standard does not have becomes empty.
pub(super) fn deserialize_encoding_name<'de, D: Deserializer<'de>>(
    from: D,
) -> Result<EncodingName, D::Error> {
    Ok(Encoding::for_label(String::deserialize(from)?.as_bytes()).map_or("", Encoding::name))
}

/// The encoding of `bytes`, and the length of their byte order mark.
pub(super) fn detect_encoding(bytes: &[u8]) -> (&'static Encoding, usize) {
    if let Some(marked) = Encoding::for_bom(bytes) {
        return marked;
    }

    // ASCII text in UTF-16 has a zero in every other byte.
    match bytes {
        [low, 0, next, 0, ..] if *low != 0 && *next != 0 => return (UTF_16LE, 0),
        [0, low, 0, next, ..] if *low != 0 && *next != 0 => return (UTF_16BE, 0),
        _ => {}
    }

    if is_utf_8(bytes) {
        (UTF_8, 0)
    } else {
        (guess_legacy_encoding(bytes), 0)
    }
}

/// Whether this is UTF-8, apart from a few invalid bytes. Other encodings rarely contain a valid
/// sequence by chance.
fn is_utf_8(bytes: &[u8]) -> bool {
    let mut valid_sequences = 0_usize;
    let mut invalid_sequences = 0_usize;
    for chunk in bytes.utf8_chunks() {
        invalid_sequences += usize::from(!chunk.invalid().is_empty());
        valid_sequences += chunk.valid().bytes().filter(|byte| *byte >= 0xC0).count();
    }
    invalid_sequences == 0 || valid_sequences > invalid_sequences
}

/// Decodes a file, and returns its encoding too. Invalid bytes become U+FFFD.
pub(super) fn decode(bytes: &[u8]) -> (Cow<'_, str>, &'static Encoding) {
    let (encoding, bom_length) = detect_encoding(bytes);
    (
        encoding.decode_without_bom_handling(&bytes[bom_length..]).0,
        encoding,
    )
}

/// Guesses the encoding of a file that is not Unicode. It is Windows-1252 if the only other
/// characters than ASCII are that encoding's common symbols.
fn guess_legacy_encoding(bytes: &[u8]) -> &'static Encoding {
    if bytes
        .iter()
        .filter(|byte| !byte.is_ascii())
        .all(|byte| WINDOWS_1252_SYMBOLS.contains(byte))
    {
        return WINDOWS_1252;
    }
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(&bytes[..bytes.len().min(ENCODING_SAMPLE_MAX_BYTES)], true);
    detector.guess(None, Utf8Detection::Deny)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_mark_decides_and_is_no_part_of_the_text() {
        for (bytes, name) in [
            (&b"\xEF\xBB\xBFh\xC3\xA9"[..], "UTF-8"),
            (b"\xFF\xFEh\0\xE9\0", "UTF-16LE"),
            (b"\xFE\xFF\0h\0\xE9", "UTF-16BE"),
            (b"h\0\xE9\0", "UTF-16LE"),
            (b"\0h\0\xE9", "UTF-16BE"),
        ] {
            let (text, encoding) = decode(bytes);
            assert_eq!((&*text, encoding.name()), ("hé", name), "{bytes:?}");
        }
    }

    #[test]
    fn one_broken_byte_does_not_spoil_the_other_letters() {
        let (text, encoding) =
            decode(b"B\xC3\xA4cker \xC3\x9Cbel, G\xC3\xA4rtner Gr\xC3; K\xC3\xA4se");
        assert_eq!(
            (&*text, encoding),
            ("Bäcker Übel, Gärtner Gr\u{fffd}; Käse", UTF_8)
        );
    }

    #[test]
    fn utf_8_comes_before_any_guess() {
        assert_eq!(decode("Größe".as_bytes()).1, UTF_8);
        let (text, encoding) = decode(b"Umsatz f\xFCr M\xE4rz, Gr\xF6\xDFe und Stra\xDFe");
        assert_eq!(
            (&*text, encoding.name()),
            ("Umsatz für März, Größe und Straße", "windows-1252")
        );
        assert_eq!(
            decode(b"Tea,\xA32.40\nBus,\xA31.75\n").0,
            "Tea,£2.40\nBus,£1.75\n"
        );
    }
}
