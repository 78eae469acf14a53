//! The table of file formats and their readers.
//!
//! A new format needs one module in `import` and one line here.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::{
    EncodedImport, Hints, ImportError, amazon, calendar, camt, csv, document, edf, enedis,
    google_contacts, green_button, health, json, mt940, ofx, qif, vcard, xlsx,
};

/// Each line is `Variant = name, detector, reader, export instructions;`.
macro_rules! formats {
($(
    $(#[$doc:meta])*
    $name:ident = $word:literal, $recognises:expr, $read:expr, $export:expr;
)*) => {
        /// A file format.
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

            pub(super) fn recognises(self, beginning: &str) -> bool {
                match self { $( Self::$name => $recognises(beginning), )* }
            }

            pub(super) fn read(
                self,
                bytes: &[u8],
                hints: &Hints<'_>,
            ) -> Result<EncodedImport, ImportError> {
                match self { $( Self::$name => $read(bytes, hints), )* }
            }
        }
    };
}

formats! {
    /// Contacts: vCard 2.1, 3.0, 4.0.
    VCard = "vcard", vcard::recognises, vcard::read, Some("contacts");
    /// Events: iCalendar, RFC 5545.
    Calendar = "ics", calendar::recognises, calendar::read, Some("calendar");
    /// Payments: SWIFT MT940.
    Mt940 = "mt940", mt940::recognises, mt940::read, Some("bank");
    /// One object, an array of them, or one a line.
    Json = "json", json::recognises, json::read, None;
    /// Our own export, which the JSON reader tells from other JSON.
    Allod = "allod", never, json::read, None;
    /// Payments: OFX and QFX, as SGML or as XML.
    Ofx = "ofx", ofx::recognises, ofx::read, Some("bank");
    /// Payments: Quicken Interchange Format.
    Qif = "qif", qif::recognises, qif::read, Some("bank");
    /// Payments: ISO 20022 camt.052, camt.053 and camt.054.
    Camt = "camt053", camt::recognises, camt::read, Some("bank");
    /// Meter readings: NAESB ESPI.
    GreenButton = "green-button", green_button::recognises, green_button::read, Some("energy");
    /// Steps, sleep, weight and pulse: the XML that Apple Health exports.
    AppleHealth = "apple-health", health::recognises, health::read, Some("health");
    /// Meter readings of the French grid.
    Enedis = "enedis", enedis::recognises, enedis::read, Some("energy");
    /// Half hours of the French supplier EDF.
    Edf = "edf", edf::recognises, edf::read, Some("energy");
    /// Google's table of contacts.
    GoogleContacts =
        "google-contacts", google_contacts::recognises, google_contacts::read, Some("contacts");
    /// Amazon's history of orders.
    Amazon = "amazon", amazon::recognises, amazon::read, Some("orders");
    /// Any PDF, with or without an invoice in XML inside. It is detected by its first bytes.
    Pdf = "pdf", never, document::import, None;
    /// An invoice: UN/CEFACT Cross Industry Invoice, or ZUGFeRD 1.
    Cii = "cii", document::is_cii, document::import, None;
    /// An invoice or a credit note: OASIS UBL 2.
    Ubl = "ubl", document::is_ubl, document::import, None;
    /// A workbook, whose sheets are read as tables. It is detected by its ZIP members.
    Xlsx = "xlsx", never, xlsx::read, Some("bank");
    /// Any other table.
    Csv = "csv", csv::recognises, csv::read, Some("bank");
}

/// The exports for which the catalogues have instructions, under `import-how-NAME`.
pub const EXPORTS: [&str; 7] = [
    "bank", "contacts", "energy", "calendar", "orders", "health", "mail",
];

/// The detector of a format that is not recognised by the beginning of its text.
const fn never(_: &str) -> bool {
    false
}

impl Format {
    /// The format's name on the command line and in JSON.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        Self::WORDS[self as usize]
    }

    /// Whether such a file becomes one `document`, whose original is kept.
    #[must_use]
    pub const fn is_document(self) -> bool {
        matches!(self, Self::Pdf | Self::Cii | Self::Ubl)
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
