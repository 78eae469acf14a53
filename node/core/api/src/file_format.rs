//! The formats of the files that operations take. Nothing here parses a file: a photo and a PDF are
//! recognised by a few bytes.

use std::fmt;

use serde::{Deserialize, Serialize};

/// Each line is `Variant = name, export instructions;`.
macro_rules! formats {
    ($( $(#[$doc:meta])* $name:ident = $word:literal, $export:expr; )*) => {
        /// The format of a file that can be imported.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
        pub enum Format { $( $(#[$doc])* $name, )* }

        impl Format {
            /// All formats, in the order in which they are tried.
            pub const ALL: &'static [Self] = &[ $( Self::$name, )* ];
            /// Their names on the command line and in JSON, in the same order.
            pub const WORDS: &'static [&'static str] = &[ $( $word, )* ];

            /// The entry of [`EXPORTS`] that tells a person where to get such a file.
            #[must_use]
            pub const fn export(self) -> Option<&'static str> {
                match self { $( Self::$name => $export, )* }
            }
        }
    };
}

formats! {
    /// Contacts: vCard 2.1, 3.0, 4.0.
    VCard = "vcard", Some("contacts");
    /// Events: iCalendar, RFC 5545.
    Calendar = "ics", Some("calendar");
    /// Payments: SWIFT MT940.
    Mt940 = "mt940", Some("bank");
    /// One object, an array of them, or one a line.
    Json = "json", None;
    /// Our own export, which the JSON reader tells from other JSON.
    Allod = "allod", None;
    /// Payments: OFX and QFX, as SGML or as XML.
    Ofx = "ofx", Some("bank");
    /// Payments: Quicken Interchange Format.
    Qif = "qif", Some("bank");
    /// Payments: ISO 20022 camt.052, camt.053 and camt.054.
    Camt = "camt053", Some("bank");
    /// Meter readings: NAESB ESPI.
    GreenButton = "green-button", Some("energy");
    /// Steps, sleep, weight and pulse: the XML that Apple Health exports.
    AppleHealth = "apple-health", Some("health");
    /// Meter readings of the French grid.
    Enedis = "enedis", Some("energy");
    /// Half hours of the French supplier EDF.
    Edf = "edf", Some("energy");
    /// Google's table of contacts.
    GoogleContacts = "google-contacts", Some("contacts");
    /// Amazon's history of orders.
    Amazon = "amazon", Some("orders");
    /// Any PDF, with or without an invoice in XML inside. It is detected by its first bytes.
    Pdf = "pdf", None;
    /// An invoice: UN/CEFACT Cross Industry Invoice, or ZUGFeRD 1.
    Cii = "cii", None;
    /// An invoice or a credit note: OASIS UBL 2.
    Ubl = "ubl", None;
    /// An Italian invoice, which may be inside a signature.
    FatturaPa = "fatturapa", None;
    /// A Spanish invoice.
    Facturae = "facturae", None;
    /// A workbook, whose sheets are read as tables. It is detected by its ZIP members.
    Xlsx = "xlsx", Some("bank");
    /// Any other table.
    Csv = "csv", Some("bank");
}

/// The exports for which the catalogues have instructions, under `import-how-NAME`.
pub const EXPORTS: [&str; 7] = [
    "bank", "contacts", "energy", "calendar", "orders", "health", "mail",
];

impl Format {
    /// The format's name on the command line and in JSON.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        Self::WORDS[self as usize]
    }

    /// Whether such a file becomes one `document`, whose original is kept.
    #[must_use]
    pub const fn is_document(self) -> bool {
        matches!(
            self,
            Self::Pdf | Self::Cii | Self::Ubl | Self::FatturaPa | Self::Facturae
        )
    }

    /// Returns the format with this name.
    #[must_use]
    pub fn parse(word: &str) -> Option<Self> {
        Self::ALL
            .iter()
            .copied()
            .find(|format| format.as_str() == word)
    }
}

impl fmt::Display for Format {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

/// The brands with which a HEIF file of a still image begins (ISO/IEC 23008-12).
const HEIF_BRANDS: [&[u8]; 5] = [b"heic", b"heix", b"heim", b"heis", b"mif1"];

/// A format in which phones and scanners save a photo.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PhotoFormat {
    Jpeg,
    Png,
    Webp,
    Heic,
}

impl PhotoFormat {
    /// Recognises a photo. Its name and the rest of its bytes are not looked at.
    #[must_use]
    pub fn detect(bytes: &[u8]) -> Option<Self> {
        let second_word = bytes.get(4..8).unwrap_or_default();
        let third_word = bytes.get(8..12).unwrap_or_default();

        if bytes.starts_with(b"\xff\xd8\xff") {
            Some(Self::Jpeg)
        } else if bytes.starts_with(b"\x89PNG") {
            Some(Self::Png)
        } else if bytes.starts_with(b"RIFF") && third_word == b"WEBP" {
            Some(Self::Webp)
        } else if second_word == b"ftyp" && HEIF_BRANDS.contains(&third_word) {
            Some(Self::Heic)
        } else {
            None
        }
    }

    /// Finds the format that has this [`media_type`](Self::media_type).
    #[must_use]
    pub fn from_media_type(media_type: &str) -> Option<Self> {
        [Self::Jpeg, Self::Png, Self::Webp, Self::Heic]
            .into_iter()
            .find(|format| format.media_type() == media_type)
    }

    /// Its type in HTTP and in a document's record.
    #[must_use]
    pub const fn media_type(self) -> &'static str {
        match self {
            Self::Jpeg => "image/jpeg",
            Self::Png => "image/png",
            Self::Webp => "image/webp",
            Self::Heic => "image/heic",
        }
    }

    /// The ending of a file's name, without the dot.
    #[must_use]
    pub const fn extension(self) -> &'static str {
        match self {
            Self::Jpeg => "jpg",
            Self::Png => "png",
            Self::Webp => "webp",
            Self::Heic => "heic",
        }
    }

    /// Whether every browser can show it.
    #[must_use]
    pub const fn is_displayable(self) -> bool {
        !matches!(self, Self::Heic)
    }
}

/// Whether a file is a PDF.
#[must_use]
pub fn is_pdf(bytes: &[u8]) -> bool {
    find_pdf(bytes).is_some()
}

/// A file from its PDF header on. Some web servers put a byte order mark or an empty line in front.
///
/// Viewers allow any bytes there, up to 1,024. Such a file must also end as a PDF, so that an
/// archive or a mail that holds one is not taken for it.
#[must_use]
pub fn find_pdf(bytes: &[u8]) -> Option<&[u8]> {
    let trimmed = bytes
        .strip_prefix(b"\xEF\xBB\xBF")
        .unwrap_or(bytes)
        .trim_ascii_start();
    if trimmed.starts_with(b"%PDF") {
        return Some(trimmed);
    }

    let start = memchr::memmem::find(&bytes[..bytes.len().min(1_024)], b"%PDF-")?;
    bytes
        .trim_ascii_end()
        .ends_with(b"%%EOF")
        .then(|| &bytes[start..])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_photo_is_known_by_its_first_bytes_and_nothing_that_runs_is_one() {
        let cases: [(&[u8], Option<PhotoFormat>); 9] = [
            (b"\xff\xd8\xff\xe1", Some(PhotoFormat::Jpeg)),
            (b"\x89PNG\r\n\x1a\n", Some(PhotoFormat::Png)),
            (b"RIFF\x10\0\0\0WEBPVP8 ", Some(PhotoFormat::Webp)),
            (b"\0\0\0\x18ftypheic", Some(PhotoFormat::Heic)),
            (b"RIFF\x10\0\0\0WAVE", None),
            (b"\0\0\0\x18ftypmp42", None),
            (b"<svg onload='alert(1)'/>", None),
            (b"RIFF", None),
            (b"", None),
        ];
        for (bytes, format) in cases {
            assert_eq!(PhotoFormat::detect(bytes), format, "{bytes:?}");
        }
    }
}
