//! Detects a file's format, by its content first and its name second.

use std::{io::Cursor, path::Path};

use allod_api::file_format::{Format, is_pdf};
use zip::ZipArchive;

use super::{
    LooksLike, amazon, calendar, camt, csv, document, edf, enedis, google_contacts, green_button,
    health, json, limits::SNIFF_MAX_BYTES, mt940, ofx, qif, signature::detect_signature, text,
    vcard,
};

/// The part that makes a ZIP archive a workbook.
pub(super) const WORKBOOK: &str = "xl/workbook.xml";

/// Returns a file's format, or its apparent type if no reader supports it.
pub(super) fn detect_format(bytes: &[u8], name: &str) -> Result<Format, LooksLike> {
    if health::is_condensed(bytes) {
        return Ok(Format::AppleHealth);
    }
    if is_pdf(bytes) {
        return Ok(Format::Pdf);
    }
    if let Some(content) = document::signed_content(bytes)
        && let Ok(format) = detect_format(&content, name)
        && format.is_document()
    {
        return Ok(format);
    }

    // This comes before the rest, since a mail may contain a vCard or binary data.
    if super::mail_fields::recognises(&bytes[..bytes.len().min(SNIFF_MAX_BYTES)]) {
        return Err(LooksLike::Mail);
    }

    match detect_signature(bytes) {
        Some(LooksLike::Zip) if is_workbook(bytes) => return Ok(Format::Xlsx),
        Some(known) => return Err(known),
        None => {}
    }

    let sample = text_sample(bytes);
    let first = sample.trim_start();
    match (
        Format::ALL
            .iter()
            .find(|format| recognises(**format, first)),
        detect_by_prefix(first),
    ) {
        // A web page may hold a table.
        (_, Some(known @ LooksLike::Mail)) | (None | Some(Format::Csv), Some(known)) => {
            return Err(known);
        }
        (Some(format), _) => return Ok(*format),
        (None, None) => {}
    }

    let extension = Path::new(name)
        .extension()
        .and_then(|e| e.to_str())
        .unwrap_or_default()
        .to_ascii_lowercase();
    match extension.as_str() {
        "vcf" | "vcard" => Ok(Format::VCard),
        "json" | "jsonl" | "ndjson" => Ok(Format::Json),
        "csv" | "tsv" | "tab" => Ok(Format::Csv),
        _ => Err(LooksLike::PlainText),
    }
}

/// Whether a text that begins in this way has this format.
fn recognises(format: Format, beginning: &str) -> bool {
    match format {
        Format::VCard => vcard::recognises(beginning),
        Format::Calendar => calendar::recognises(beginning),
        Format::Mt940 => mt940::recognises(beginning),
        Format::Json => json::recognises(beginning),
        Format::Ofx => ofx::recognises(beginning),
        Format::Qif => qif::recognises(beginning),
        Format::Camt => camt::recognises(beginning),
        Format::GreenButton => green_button::recognises(beginning),
        Format::AppleHealth => health::recognises(beginning),
        Format::Enedis => enedis::recognises(beginning),
        Format::Edf => edf::recognises(beginning),
        Format::GoogleContacts => google_contacts::recognises(beginning),
        Format::Amazon => amazon::recognises(beginning),
        Format::Cii => document::is_cii(beginning),
        Format::Ubl => document::is_ubl(beginning),
        Format::FatturaPa => document::is_fattura_pa(beginning),
        Format::Facturae => document::is_facturae(beginning),
        Format::Csv => csv::recognises(beginning),
        // These are not recognised by the beginning of their text.
        Format::Allod | Format::Pdf | Format::Xlsx => false,
    }
}

/// Describes a file of this format that contains no records.
pub(super) fn describe_empty_file(bytes: &[u8], format: Format) -> LooksLike {
    if let Some(known) =
        detect_signature(bytes).or_else(|| detect_by_prefix(text_sample(bytes).trim_start()))
    {
        return known;
    }
    match format {
        Format::VCard if vcard::recognises(&text_sample(bytes)) => LooksLike::CutCards,
        Format::VCard => LooksLike::NoCards,
        Format::Csv => LooksLike::NoRows,
        Format::Json => LooksLike::NoObjects,
        _ => LooksLike::NoRecords,
    }
}

/// The beginning of the text, up to the end of a line. XML may be one long line after its
/// declaration.
fn text_sample(bytes: &[u8]) -> String {
    let mut head = &bytes[..bytes.len().min(SNIFF_MAX_BYTES)];
    let (encoding, _) = text::detect_encoding(bytes);
    if head.len() < bytes.len()
        && encoding.is_ascii_compatible()
        && !head
            .strip_prefix(b"\xEF\xBB\xBF")
            .unwrap_or(head)
            .starts_with(b"<")
        && let Some(end) = head.iter().rposition(|byte| *byte == b'\n')
    {
        head = &head[..end];
    }

    let bom_length = if bytes.starts_with(b"\xEF\xBB\xBF") {
        3
    } else {
        0
    };
    let text = encoding
        .decode_without_bom_handling(&head[bom_length.min(head.len())..])
        .0;
    text.trim_start_matches('\u{feff}').to_owned()
}

/// Recognises, by its beginning, a text that no reader imports: an mbox, an invitation of Allod, or
/// markup such as HTML.
fn detect_by_prefix(text: &str) -> Option<LooksLike> {
    const KNOWN: [(&str, LooksLike); 2] =
        [("ALLOD:", LooksLike::Invitation), ("<", LooksLike::Markup)];
    if text.starts_with("From ") && text.contains("\nFrom:") {
        return Some(LooksLike::Mail);
    }
    if text.starts_with('<') && has_table(text) {
        return Some(LooksLike::MarkupTable);
    }

    let starts = |prefix: &str| {
        text.get(..prefix.len())
            .is_some_and(|head| head.eq_ignore_ascii_case(prefix))
    };
    KNOWN
        .iter()
        .find(|(prefix, _)| starts(prefix))
        .map(|(_, what)| *what)
}

/// Whether HTML or XML holds a table that a spreadsheet program opens.
fn has_table(markup: &str) -> bool {
    let markup = markup.to_ascii_lowercase();
    (markup.contains("<table") && markup.contains("<td"))
        || markup.contains("urn:schemas-microsoft-com:office:spreadsheet")
}

pub(super) fn is_workbook(bytes: &[u8]) -> bool {
    ZipArchive::new(Cursor::new(bytes))
        .is_ok_and(|archive| archive.index_for_name(WORKBOOK).is_some())
}

/// Whether a file that begins like this is the XML of an export of Apple Health.
pub(super) fn is_health_export(beginning: &[u8], name: &str) -> bool {
    let beginning = &beginning[..beginning.len().min(SNIFF_MAX_BYTES)];
    health::may_be_export(beginning, name)
        && detect_format(beginning, "") == Ok(Format::AppleHealth)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn content_comes_before_the_name() {
        assert_eq!(
            detect_format(b"BEGIN:VCARD\r\nEND:VCARD\r\n", "contacts.csv"),
            Ok(Format::VCard)
        );
        assert_eq!(detect_format(b"\n begin : vcard\n", "x"), Ok(Format::VCard));
        assert_eq!(
            detect_format(b"\xEF\xBB\xBF[{\"a\":1}]", "x.txt"),
            Ok(Format::Json)
        );
        assert_eq!(detect_format(b"a;b\n1;2\n", "x.txt"), Ok(Format::Csv));
        assert_eq!(
            detect_format(b"b\0e\0g\0i\0n\0:\0v\0c\0a\0r\0d\0\n\0", ""),
            Ok(Format::VCard)
        );
    }

    #[test]
    fn the_name_decides_where_the_content_does_not() {
        assert_eq!(detect_format(b"amount\n1\n2\n", "x.csv"), Ok(Format::Csv));
        assert_eq!(
            detect_format(b"amount\n1\n2\n", "x"),
            Err(LooksLike::PlainText)
        );
    }

    #[test]
    fn what_is_none_of_ours_is_called_by_its_name() {
        for (bytes, what) in [
            (&b""[..], LooksLike::Empty),
            (b" \n\n", LooksLike::Empty),
            (b"PK\x03\x04\x14", LooksLike::Zip),
            (b"\x00\x01\x02\x03\x00", LooksLike::Binary),
            (b"From a@b Mon\nFrom: a@b\n\nBEGIN:VCARD\n", LooksLike::Mail),
            (b"<?xml version='1.0'?>", LooksLike::Markup),
            (
                b"Dear Ana,\nit was good to see you.\n",
                LooksLike::PlainText,
            ),
        ] {
            assert_eq!(detect_format(bytes, "file"), Err(what));
        }
    }
}
