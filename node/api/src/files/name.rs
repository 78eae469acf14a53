//! Sanitises an untrusted file name, for use on a disk and in a header.

/// The longest name without its ending. File systems allow 255 bytes.
const STEM_MAX_BYTES: usize = 120;
/// The endings of data, which no system runs when the file is opened.
const ENDINGS: [&str; 25] = [
    "pdf", "xml", "txt", "csv", "tsv", "json", "eml", "mbox", "zip", "jpg", "jpeg", "png", "gif",
    "heic", "tif", "tiff", "webp", "docx", "xlsx", "odt", "ods", "vcf", "ics", "ofx", "bin",
];
/// What Windows takes for a device, whatever digit or ending follows.
const DEVICES: [&str; 6] = ["con", "prn", "aux", "nul", "com", "lpt"];

/// A name without folders or invisible letters. Any ending that is not known to be harmless gets
/// `.bin` behind it.
#[must_use]
pub fn safe_name(name: &str) -> String {
    let (stem, ending) = split(name);
    format!("{stem}.{}", ending.unwrap_or("bin"))
}

/// Like [`safe_name`], but a PDF always ends as one, and XML does unless its name is harmless.
#[must_use]
pub fn safe_name_for(name: &str, bytes: &[u8]) -> String {
    match split(name) {
        (stem, _) if bytes.starts_with(b"%PDF") => format!("{stem}.pdf"),
        (stem, None) if bytes.starts_with(b"<?xml") => format!("{stem}.xml"),
        _ => safe_name(name),
    }
}

/// Returns the cleaned name without its harmless ending, and that ending.
fn split(name: &str) -> (String, Option<&'static str>) {
    let name = name.rsplit(['/', '\\']).next().unwrap_or_default();
    let harmless = |(stem, ending): (_, &str)| {
        Some((
            stem,
            Some(
                ENDINGS
                    .into_iter()
                    .find(|known| ending.eq_ignore_ascii_case(known))?,
            ),
        ))
    };

    let (stem, ending) = name
        .rsplit_once('.')
        .and_then(harmless)
        .unwrap_or((name, None));
    let stem = stem.replace(
        |letter: char| !letter.is_alphanumeric() && !" ._()".contains(letter),
        "-",
    );
    let stem = stem[..stem.floor_char_boundary(STEM_MAX_BYTES)].trim_matches([' ', '.', '-']);

    let first = stem
        .split('.')
        .next()
        .unwrap_or_default()
        .trim_end()
        .trim_end_matches(char::is_numeric);
    let stem = match stem {
        "" => "file".to_owned(),
        _ if DEVICES
            .iter()
            .any(|device| first.eq_ignore_ascii_case(device)) =>
        {
            format!("_{stem}")
        }
        _ => stem.to_owned(),
    };
    (stem, ending)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_strangers_name_is_no_path_no_header_and_no_program() {
        for (given, bytes, safe) in [
            ("Facture d’été (2).PDF", "%PDF", "Facture d-été (2).pdf"),
            ("../../.ssh/.config", "", "config.bin"),
            ("C:\\Windows\\run.bat", "", "run.bat.bin"),
            ("a\"\r\nSet-Cookie: b.txt", "", "a---Set-Cookie- b.txt"),
            ("bill\u{202e}fdp.exe", "%PDF", "bill-fdp.exe.pdf"),
            ("bill.svg", "<?xml", "bill.svg.xml"),
            ("COM1.a.csv", "", "_COM1.a.csv"),
            ("..", "", "file.bin"),
        ] {
            assert_eq!(safe_name_for(given, bytes.as_bytes()), safe);
            assert_eq!(safe_name(safe), safe);
        }
        assert_eq!(
            safe_name(&"é".repeat(500)).len(),
            STEM_MAX_BYTES + ".bin".len()
        );
    }
}
