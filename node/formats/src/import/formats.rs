//! The detector and the reader of each file format.
//!
//! A new format needs one module in `import`, and a line in [`Format`] and in each function here.

use allod_api::file_format::Format;

use super::{
    EncodedImport, Hints, ImportError, amazon, calendar, camt, csv, document, edf, enedis,
    google_contacts, green_button, health, json, mt940, ofx, qif, vcard, xlsx,
};

/// Whether a text that begins in this way has this format.
pub(super) fn recognises(format: Format, beginning: &str) -> bool {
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
        Format::Csv => csv::recognises(beginning),
        // These are not recognised by the beginning of their text.
        Format::Allod | Format::Pdf | Format::Xlsx => false,
    }
}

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
        Format::Pdf => document::import(bytes, hints),
        Format::Cii => document::import(bytes, hints),
        Format::Ubl => document::import(bytes, hints),
        Format::Xlsx => xlsx::read(bytes, hints),
        Format::Csv => csv::read(bytes, hints),
    }
}
