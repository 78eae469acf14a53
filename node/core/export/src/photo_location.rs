//! Removes from a photo where it was taken, and leaves its pixels and its orientation as they are.
//!
//! Exif and XMP look the same in every container, so they are found by their own signatures and
//! overwritten in place. That moves no offset of a HEIC, AVIF, WebP, TIFF or PDF file. JPEG and PNG
//! have further places for a location, so they first lose all parts that are not needed to show
//! them. The file's content decides what it is, and never its name.

use std::ops::Range;

use flate2::Crc;

const PNG_SIGNATURE: &[u8] = b"\x89PNG\r\n\x1a\n";
const TIFF_SIGNATURES: [&[u8]; 2] = [b"II*\0", b"MM\0*"];
/// The brands of still images, which a video with the same container lacks.
const IMAGE_BRANDS: [&[u8]; 8] = [
    b"heic", b"heix", b"heim", b"heis", b"mif1", b"msf1", b"avif", b"avis",
];
const GPS_TAG: usize = 0x8825;
const EXIF_TAG: usize = 0x8769;
/// The tags of a camera maker's own data and of IPTC, both of which may name the place.
const OPAQUE_TAGS: [usize; 2] = [0x927c, 0x83bb];
const ENTRY_BYTES: usize = 12;
/// No camera writes as many entries in one directory. It bounds the work for a false signature.
const ENTRIES_MAX: usize = 512;

/// Returns the file without the place where it was taken. A file that is neither a photo nor a PDF
/// is returned as it is.
pub fn remove(file: &[u8]) -> Vec<u8> {
    if file.starts_with(PNG_SIGNATURE) {
        return clean_png(file);
    }

    let is_jpeg = file.starts_with(b"\xff\xd8\xff");
    let mut bytes = if is_jpeg {
        strip_jpeg(file)
    } else {
        file.to_vec()
    };
    if is_jpeg || is_other_photo(file) || file.starts_with(b"%PDF-") {
        clean_exif(&mut bytes);
        blank_xmp(&mut bytes);
    }
    bytes
}

fn is_other_photo(file: &[u8]) -> bool {
    let word = |at: usize| file.get(at..at + 4).unwrap_or_default();
    TIFF_SIGNATURES.contains(&word(0))
        || (word(0) == b"RIFF" && word(8) == b"WEBP")
        || (word(4) == b"ftyp" && IMAGE_BRANDS.contains(&word(8)))
        || word(4) == b"JXL "
}

/// Drops a JPEG's comments, its metadata other than Exif and colours, and all that follows its end,
/// such as the video of a motion photo. From a part that can't be read on, all is kept.
fn strip_jpeg(file: &[u8]) -> Vec<u8> {
    const START_OF_SCAN: u8 = 0xda;
    const END_OF_IMAGE: u8 = 0xd9;

    let (start, mut rest) = file.split_at(2);
    let mut kept = start.to_vec();
    loop {
        let (marker, length) = match *rest {
            [0xff, END_OF_IMAGE, ..] => {
                rest = &rest[..2];
                break;
            }
            [0xff, 0xff, ..] => {
                rest = &rest[1..];
                continue;
            }
            [0xff, marker, high, low, ..] => (marker, u16::from_be_bytes([high, low])),
            _ => break,
        };
        let Some((segment, after)) = rest.split_at_checked(2 + usize::from(length)) else {
            break;
        };

        let content = segment.get(4..).unwrap_or_default();
        let is_needed = match marker {
            0xe0 | 0xee => true,
            0xe1 => content.starts_with(b"Exif\0"),
            0xe2 => content.starts_with(b"ICC_PROFILE\0"),
            0xe3..=0xef | 0xfe => false,
            _ => true,
        };
        if is_needed {
            kept.extend_from_slice(segment);
        }
        rest = after;

        if marker == START_OF_SCAN {
            let is_marker = |pair: &[u8]| pair[0] == 0xff && !matches!(pair[1], 0 | 0xd0..=0xd7);
            let end = rest.windows(2).position(is_marker).unwrap_or(rest.len());
            kept.extend_from_slice(&rest[..end]);
            rest = &rest[end..];
        }
    }
    kept.extend_from_slice(rest);
    kept
}

/// Drops a PNG's texts, which may hold compressed Exif or XMP, and cleans its Exif.
fn clean_png(file: &[u8]) -> Vec<u8> {
    let (signature, mut rest) = file.split_at(PNG_SIGNATURE.len());
    let mut kept = signature.to_vec();
    while let Some(length) = rest.first_chunk::<4>()
        && let size_bytes = (u32::from_be_bytes(*length) as usize).saturating_add(12)
        && let Some((chunk, after)) = rest.split_at_checked(size_bytes)
    {
        rest = after;
        match &chunk[4..8] {
            b"tEXt" | b"zTXt" | b"iTXt" | b"caBX" => {}
            b"eXIf" => {
                let mut cleaned = chunk[..size_bytes - 4].to_vec();
                clean_exif(&mut cleaned);
                let mut checksum = Crc::new();
                checksum.update(&cleaned[4..]);
                kept.extend(cleaned);
                kept.extend(checksum.sum().to_be_bytes());
            }
            _ => kept.extend_from_slice(chunk),
        }
    }
    kept.extend_from_slice(rest);
    kept
}

/// Overwrites the location in each block of Exif, wherever it stands in `bytes`.
fn clean_exif(bytes: &mut [u8]) {
    let mut start = 0;
    while let Some(offset) = bytes[start..]
        .windows(4)
        .position(|word| TIFF_SIGNATURES.contains(&word))
    {
        let block = &mut bytes[start + offset..];
        for range in Exif(block).location_ranges() {
            if let Some(secret) = block.get_mut(range) {
                secret.fill(0);
            }
        }
        start += offset + 4;
    }
}

/// A block of Exif from its signature on. Offsets count from there.
struct Exif<'a>(&'a [u8]);

/// An entry of a directory.
struct Entry {
    tag: usize,
    /// Where its value is.
    value: Range<usize>,
}

impl Exif<'_> {
    /// The bytes that say where the photo was taken. A GPS directory of zeros is an empty one.
    fn location_ranges(&self) -> Vec<Range<usize>> {
        let first = self.number(4, 4).and_then(|at| self.directory(at));
        let first = first.unwrap_or_default();
        let linked = |tag| {
            let link = first.iter().find(|entry| entry.tag == tag)?;
            let at = self.number(link.value.start, 4)?;
            Some((at, self.directory(at)?))
        };

        let mut ranges = Vec::new();
        if let Some((at, gps)) = linked(GPS_TAG) {
            ranges.push(at..at + 2 + gps.len() * ENTRY_BYTES);
            ranges.extend(gps.into_iter().map(|entry| entry.value));
        }

        let (_, details) = linked(EXIF_TAG).unwrap_or_default();
        for entry in first.iter().chain(&details) {
            if OPAQUE_TAGS.contains(&entry.tag) {
                ranges.push(entry.value.clone());
            }
        }
        ranges
    }

    /// The entries of a directory, without those of an unknown type.
    fn directory(&self, at: usize) -> Option<Vec<Entry>> {
        let count = self.number(at, 2).filter(|count| *count <= ENTRIES_MAX)?;
        let places = (0..count).map(|index| at + 2 + index * ENTRY_BYTES);
        Some(places.filter_map(|place| self.entry(place)).collect())
    }

    fn entry(&self, at: usize) -> Option<Entry> {
        let unit_bytes = match self.number(at + 2, 2)? {
            1 | 2 | 6 | 7 | 129 => 1,
            3 | 8 => 2,
            4 | 9 | 11 | 13 => 4,
            5 | 10 | 12 => 8,
            _ => return None,
        };
        let size_bytes = self.number(at + 4, 4)?.checked_mul(unit_bytes)?;
        let start = if size_bytes <= 4 {
            at + 8
        } else {
            self.number(at + 8, 4)?
        };
        Some(Entry {
            tag: self.number(at, 2)?,
            value: start..start.checked_add(size_bytes)?,
        })
    }

    /// An unsigned number in the block's byte order.
    fn number(&self, at: usize, size_bytes: usize) -> Option<usize> {
        let digits = self.0.get(at..)?.get(..size_bytes)?.iter();
        let append = |number: usize, digit: &u8| (number << 8) | usize::from(*digit);
        Some(if self.0[0] == b'I' {
            digits.rev().fold(0, append)
        } else {
            digits.fold(0, append)
        })
    }
}

/// Replaces with spaces each packet of XMP that names a place.
fn blank_xmp(bytes: &mut [u8]) {
    const END: &[u8] = b"</rdf:RDF>";
    const PLACE_WORDS: [&[u8]; 5] = [b"GPS", b"Gps", b"Latitude", b"Location", b":City"];
    let find = |text: &[u8], word: &[u8]| text.windows(word.len()).position(|part| part == word);

    let mut rest = bytes;
    while let Some(start) = find(rest, b"<rdf:RDF")
        && let Some(length) = find(&rest[start..], END)
    {
        let (packet, after) = rest[start..].split_at_mut(length + END.len());
        // Anything but text means that the two tags belong to different packets.
        let is_text = str::from_utf8(packet).is_ok();
        if is_text && PLACE_WORDS.iter().any(|word| find(packet, word).is_some()) {
            packet.fill(b' ');
        }
        rest = after;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Stands for the three fractions of a latitude.
    const LATITUDE: &[u8; 24] = b"48 deg 51 min 29 sec N..";
    const XMP: &[u8] = b"<rdf:RDF><rdf:Description exif:GPSLatitude='48 deg'/></rdf:RDF>";
    const SCAN: &[u8] = b"\xff\xda\0\x02pix\xff\0els\xff\xd0more\xff\xd9";

    #[test]
    fn a_jpeg_keeps_its_pixels_and_its_orientation_and_nothing_of_the_place() {
        for is_little_endian in [false, true] {
            let exif = exif(is_little_endian);
            let photo = [
                b"\xff\xd8",
                &segment(0xe1, &[b"Exif\0\0", &exif[..]].concat())[..],
                &segment(0xe1, XMP),
                &segment(0xed, b"city at 48 deg"),
                SCAN,
                b"a video at 48 deg",
            ]
            .concat();

            let cleaned = remove(&photo);
            assert!(!contains(&cleaned, b"48 deg"));
            assert!(cleaned.ends_with(SCAN) && contains(&cleaned, &exif[..38]));
        }
    }

    #[test]
    fn other_containers_lose_the_place_and_keep_their_offsets() {
        let starts: [&[u8]; 4] = [b"\0\0\0\x18ftypheic", b"RIFF\0\0\0\0WEBP", b"%PDF-1.7", b""];
        for start in starts {
            let photo = [start, &exif(false), XMP, b"pixels"].concat();
            let cleaned = remove(&photo);
            assert!(!contains(&cleaned, b"48 deg") && cleaned.ends_with(b"pixels"));
            assert_eq!(cleaned.len(), photo.len());
        }
    }

    #[test]
    fn a_png_loses_its_texts_and_its_checksums_stay_right() {
        let pixels = chunk(b"IDAT", b"pixels");
        let mut clean = exif(true);
        clean[38..].fill(0);

        let parts = [chunk(b"eXIf", &exif(true)), chunk(b"iTXt", XMP)].concat();
        assert_eq!(
            remove(&[PNG_SIGNATURE, &parts, &pixels].concat()),
            [PNG_SIGNATURE, &chunk(b"eXIf", &clean), &pixels].concat()
        );
    }

    #[test]
    fn another_file_stays_as_it_is_and_a_photo_may_end_anywhere() {
        let archive = [b"PK\x03\x04", &exif(true)[..], XMP].concat();
        assert_eq!(remove(&archive), archive);

        let exif = exif(true);
        let jpeg = [b"\xff\xd8", &segment(0xe1, &exif)[..], SCAN].concat();
        let png = [PNG_SIGNATURE, &chunk(b"eXIf", &exif)].concat();
        for photo in [jpeg, png, exif] {
            for length in 0..photo.len() {
                assert!(remove(&photo[..length]).len() <= length);
            }
        }
    }

    /// An orientation and a link to the GPS directory, which begins at byte 38.
    fn exif(is_little_endian: bool) -> Vec<u8> {
        #[rustfmt::skip]
        let numbers: [(u32, usize); 19] = [
            (8, 4), (2, 2),
            (0x112, 2), (3, 2), (1, 4), (6, 2), (0, 2),
            (0x8825, 2), (4, 2), (1, 4), (38, 4),
            (0, 4), (1, 2),
            (2, 2), (5, 2), (3, 4), (56, 4),
            (0, 2), (0, 2),
        ];
        let mut bytes = TIFF_SIGNATURES[usize::from(!is_little_endian)].to_vec();
        for (number, size_bytes) in numbers {
            if is_little_endian {
                bytes.extend(&number.to_le_bytes()[..size_bytes]);
            } else {
                bytes.extend(&number.to_be_bytes()[4 - size_bytes..]);
            }
        }
        [&bytes[..], LATITUDE].concat()
    }

    fn segment(marker: u8, content: &[u8]) -> Vec<u8> {
        let length = u16::try_from(content.len() + 2).unwrap().to_be_bytes();
        [&[0xff, marker][..], &length, content].concat()
    }

    fn chunk(name: &[u8], content: &[u8]) -> Vec<u8> {
        let length = u32::try_from(content.len()).unwrap().to_be_bytes();
        let mut checksum = Crc::new();
        checksum.update(&[name, content].concat());
        [&length[..], name, content, &checksum.sum().to_be_bytes()].concat()
    }

    fn contains(bytes: &[u8], part: &[u8]) -> bool {
        bytes.windows(part.len()).any(|window| window == part)
    }
}
