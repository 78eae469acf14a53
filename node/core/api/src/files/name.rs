//! Sanitises an untrusted file name, for use on a disk and in a header.

/// The longest name without its ending. File systems allow 255 bytes.
const STEM_MAX_BYTES: usize = 120;
/// The endings of data, which no system runs when the file is opened.
const HARMLESS_EXTENSIONS: [&str; 25] = [
    "pdf", "xml", "txt", "csv", "tsv", "json", "eml", "mbox", "zip", "jpg", "jpeg", "png", "gif",
    "heic", "tif", "tiff", "webp", "docx", "xlsx", "odt", "ods", "vcf", "ics", "ofx", "bin",
];
/// What Windows takes for a device, whatever digit or ending follows.
const WINDOWS_DEVICES: [&str; 6] = ["con", "prn", "aux", "nul", "com", "lpt"];

/// A name without folders or invisible letters. Any ending that is not known to be harmless gets
/// `.bin` behind it.
#[must_use]
pub fn safe_name(name: &str) -> String {
    let (stem, extension) = clean_and_split(name);
    format!("{stem}.{}", extension.unwrap_or("bin"))
}

/// Like [`safe_name`], but a PDF always ends as one, and XML does unless its name is harmless.
#[must_use]
pub fn safe_name_for(name: &str, bytes: &[u8]) -> String {
    match clean_and_split(name) {
        (stem, _) if bytes.starts_with(b"%PDF") => format!("{stem}.pdf"),
        (stem, None) if bytes.starts_with(b"<?xml") => format!("{stem}.xml"),
        _ => safe_name(name),
    }
}

/// Returns the cleaned name without its harmless extension, and that extension.
fn clean_and_split(name: &str) -> (String, Option<&'static str>) {
    let name = name.rsplit(['/', '\\']).next().unwrap_or_default();
    if let Some((stem, extension)) = name.rsplit_once('.')
        && let Some(harmless) = HARMLESS_EXTENSIONS
            .into_iter()
            .find(|known| extension.eq_ignore_ascii_case(known))
    {
        return (clean_stem(stem), Some(harmless));
    }
    (clean_stem(name), None)
}

/// A stem that is not empty, not too long, has only visible characters, and names no device.
fn clean_stem(stem: &str) -> String {
    let is_allowed = |letter: char| letter.is_alphanumeric() || " ._()".contains(letter);
    let stem = stem.replace(|letter| !is_allowed(letter), "-");
    let stem = stem[..stem.floor_char_boundary(STEM_MAX_BYTES)].trim_matches([' ', '.', '-']);

    if stem.is_empty() {
        "file".to_owned()
    } else if names_device(stem) {
        format!("_{stem}")
    } else {
        stem.to_owned()
    }
}

/// Whether Windows takes this stem for a device, as it does `COM1.old`.
fn names_device(stem: &str) -> bool {
    let first_part = stem.split('.').next().unwrap_or_default();
    let letters = first_part.trim_end().trim_end_matches(char::is_numeric);
    WINDOWS_DEVICES
        .iter()
        .any(|device| letters.eq_ignore_ascii_case(device))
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
