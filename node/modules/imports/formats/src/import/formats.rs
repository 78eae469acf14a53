//! The reader of each file format.
//!
//! A new format needs one module in `import`, and a line in [`Format`], here and in `detect`.

use allod_api::file_format::Format;

use super::{
    EncodedImport, Hints, ImportError, amazon, calendar, camt, csv, document, edf, enedis,
    google_contacts, green_button, health, json, mt940, ofx, qif, vcard, xlsx,
};

/// Runs the reader of this format.
pub(super) fn read(
    format: Format,
    bytes: &[u8],
    hints: &Hints<'_>,
) -> Result<EncodedImport, ImportError> {
    match format {
        Format::VCard => vcard::read(bytes, hints),
        Format::Calendar => calendar::read(bytes, hints),
        Format::Mt940 => mt940::read(bytes, hints),
        Format::Json => json::read(bytes, hints),
        Format::Allod => json::read(bytes, hints),
        Format::Ofx => ofx::read(bytes, hints),
        Format::Qif => qif::read(bytes, hints),
        Format::Camt => camt::read(bytes, hints),
        Format::GreenButton => green_button::read(bytes, hints),
        Format::AppleHealth => health::read(bytes, hints),
        Format::Enedis => enedis::read(bytes, hints),
        Format::Edf => edf::read(bytes, hints),
        Format::GoogleContacts => google_contacts::read(bytes, hints),
        Format::Amazon => amazon::read(bytes, hints),
        Format::Pdf | Format::Cii | Format::Ubl | Format::FatturaPa | Format::Facturae => {
            document::import(bytes, hints)
        }
        Format::Xlsx => xlsx::read(bytes, hints),
        Format::Csv => csv::read(bytes, hints),
    }
}
