//! Reads files from banks, phones, meters and other programs into records.
//!
//! [`read`] depends only on the file. The same bytes give the same records under the same ids, so a
//! second import adds nothing. An id comes from the record's name (a contact's, for example), or
//! from its date and a digest of its identifying fields. It never reveals a UID or an account
//! number. Two equal rows are two records.
//!
//! Nothing is dropped silently. A value that the schema does not know is kept under a name derived
//! from its own. Anything that cannot be kept is listed with its line and the reason, and a file
//! without any record is an error.

mod amazon;
mod archive;
mod budget;
mod calendar;
mod camt;
mod cell_parsing;
pub mod confined;
mod country;
mod csv;
mod detect;
mod digest;
pub mod document;
mod drafts;
mod edf;
mod enedis;
mod failure;
mod formats;
mod google_contacts;
mod green_button;
pub mod health;
mod json;
pub mod limits;
pub mod mail;
mod mail_fields;
mod markup;
mod mt940;
mod names;
mod ofx;
pub mod opening;
mod power;
mod qif;
mod reasons;
mod records;
mod references;
mod signature;
mod vcard;
mod xlsx;

use allod_api::{
    file_format::Format,
    table::{TableMap, Understood},
};
use allod_platform::sandbox::Stopped;
use allod_protocol::model::{
    limits::FIELDS_PER_RECORD_MAX,
    path::{FieldName, Kind},
    refusal::Fact,
    value::Value,
};
pub use allod_protocol::step::command::{ImportItem, RecordIdentity};
use serde::{Deserialize, Serialize};

pub use self::{
    archive::{Archive, Member, ZIP_SIGNATURE},
    budget::Budget,
    csv::memory::TableMaps,
    reasons::{JsonFault, LooksLike, Position, Reason, Skipped},
    records::Records,
};
use self::{
    budget::BUDGET_EXCEEDED,
    limits::{FILE_MAX_BYTES, RECORDS_MAX, SKIPS_MAX, SKIPS_MAX_BYTES},
};
use crate::text;

/// The result of reading a file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Imported<R = Vec<ImportItem>> {
    pub format: Format,
    /// The records. They are too many for one message, so the sandbox sends them separately.
    #[serde(skip)]
    pub records: R,
    pub skipped: Vec<Skipped>,
    pub notes: Notes,
    /// The key under which a column map for this file is remembered, if it is a table.
    pub shape: Option<String>,
}

/// The result of reading a file, as the readers make it and the node keeps it.
pub type EncodedImport = Imported<Records>;

/// Information about a file besides its bytes.
#[derive(Clone, Copy, Debug, Default, Serialize)]
pub struct Hints<'h> {
    /// The file's name, which helps to detect the format.
    pub name: &'h str,
    /// The format. With `None` it is detected.
    pub format: Option<Format>,
    /// The kind of the records, for formats that don't imply one.
    pub kind: Option<&'h Kind>,
    /// The column map that the user gave for this table.
    pub map: Option<&'h TableMap>,
    /// The remembered maps of earlier tables.
    pub maps: Option<&'h TableMaps>,
    /// The column that says whom each record is about.
    pub about: Option<&'h str>,
    /// The time zone of a meter's times that name none. With `None` it is UTC.
    pub zone: Option<&'h str>,
}

impl<'h> Hints<'h> {
    /// Hints without column maps.
    #[must_use]
    pub fn new(name: &'h str, format: Option<Format>, kind: Option<&'h Kind>) -> Self {
        Self {
            name,
            format,
            kind,
            ..Self::default()
        }
    }
}

/// How the file was understood, for a person to check.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Notes {
    /// The character encoding.
    #[serde(deserialize_with = "text::deserialize_encoding_name")]
    pub encoding: text::EncodingName,
    /// The cell separator of a table.
    pub separator: Option<char>,
    /// Each column of a table and the field that it became.
    pub columns: Vec<(String, FieldName)>,
    /// How the table was interpreted, if it holds payments or readings, or was read with a map.
    pub table: Option<Understood>,
}

/// Why a file gives no records. The texts are in the message catalogues.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ImportError {
    /// The file exceeds [`limits::FILE_MAX_BYTES`].
    TooLarge { bytes: usize },
    /// A PDF or an invoice exceeds [`limits::DOCUMENT_MAX_BYTES`].
    DocumentTooLarge { bytes: usize },
    /// Too many records for one import.
    TooManyRecords,
    /// Reading was aborted. A reader returns this only for its own budget, and its caller fills in
    /// `file`.
    Stopped { file: String, why: Stopped },
    /// One object of a JSON file that is too big to be a record.
    ItemTooLarge { item: u64 },
    /// A table that is too wide.
    TooManyColumns { columns: usize },
    /// None of the formats that we read.
    UnknownFormat { looks_like: LooksLike },
    /// The format does not say what its records are.
    NeedsKind { format: Format },
    /// A table whose first line holds values instead of names.
    NoHeader { line: u64, cell: String },
    /// A table can't be read without guessing. The value is the best guess.
    Unsure(Box<Understood>),
    /// A column that a person named and the table does not have.
    NoColumn { column: String },
    /// Invalid JSON. Nothing of the file is imported.
    Broken {
        line: usize,
        column: usize,
        fault: JsonFault,
    },
    /// An export that a later version wrote.
    NewerExport { version: String },
    /// The format was recognised, but the file has no record.
    NothingFound {
        looks_like: LooksLike,
        skipped: Vec<Skipped>,
    },
}

/// Reads a file in this process, and decodes all its records. The node calls [`confined::read`]
/// instead.
///
/// # Errors
/// An [`ImportError`] if the file is too large, has no known format, needs an answer from the user,
/// or holds no record.
pub fn read(bytes: &[u8], hints: Hints<'_>) -> Result<Imported, ImportError> {
    let Imported {
        format,
        records,
        skipped,
        notes,
        shape,
    } = read_encoded(bytes, hints)?;
    Ok(Imported {
        format,
        records: records.iter().collect(),
        skipped,
        notes,
        shape,
    })
}

/// Detects the format unless `hints` names one, and runs its reader. The records stay encoded,
/// which saves memory. The errors are those of [`read`].
fn read_encoded(bytes: &[u8], hints: Hints<'_>) -> Result<EncodedImport, ImportError> {
    if bytes.len() > FILE_MAX_BYTES {
        return Err(ImportError::TooLarge { bytes: bytes.len() });
    }

    let format = match hints.format {
        Some(format) => format,
        None => detect::detect_format(bytes, hints.name)
            .map_err(|looks_like| ImportError::UnknownFormat { looks_like })?,
    };
    if let Some(column) = hints.about
        && !matches!(format, Format::Csv | Format::Xlsx)
    {
        return Err(ImportError::NoColumn {
            column: column.to_owned(),
        });
    }

    let imported = formats::read(format, bytes, &hints)?;
    if imported.records.is_empty() {
        let looks_like = detect::describe_empty_file(bytes, imported.format);
        return Err(ImportError::NothingFound {
            looks_like,
            skipped: imported.skipped,
        });
    }
    Ok(imported)
}

/// The value of the field with this name, as text.
fn field_text(fields: &[(FieldName, Value)], name: &str) -> Option<String> {
    fields
        .iter()
        .find(|(field, _)| field.as_str() == name)
        .map(|(_, value)| value.to_string())
}

fn too_many_fields(count: usize) -> Reason {
    Reason::TooManyFields {
        fields: count as u64,
        most: FIELDS_PER_RECORD_MAX as u64,
    }
}

fn value_too_large(what: &str) -> Reason {
    Reason::ValueTooLarge {
        what: what.to_owned(),
    }
}

/// The records and the skips that are collected while a file is read. A reader creates one for each
/// file, and turns it into its result with [`Self::finish`].
///
/// A skip is a message to the user about a place in the file. Most skips report something that was
/// left out, and some only warn about a row that was imported.
struct Collector {
    records: Records,
    skipped: Vec<Skipped>,
    unlisted_skips: u64,
    /// The total size of the texts that the listed skips quote.
    skipped_bytes: usize,
    budget: Budget,
}

impl Collector {
    fn for_file(file: &[u8]) -> Self {
        let budget = Budget::for_file(file.len());
        Self {
            records: Records::default(),
            skipped: Vec::new(),
            unlisted_skips: 0,
            skipped_bytes: 0,
            budget,
        }
    }

    /// Reports a part of the file that was left out or needs a warning. Once the list of skips is
    /// full, further ones are only counted.
    fn skip(&mut self, place: Position, reason: Reason) {
        if self.skipped.len() < SKIPS_MAX && self.skipped_bytes < SKIPS_MAX_BYTES {
            let skipped = Skipped { place, reason };
            for (_, fact) in skipped.facts() {
                if let Fact::Text(text) = fact {
                    self.skipped_bytes += text.len();
                }
            }
            self.skipped.push(skipped);
        } else {
            self.unlisted_skips += 1;
        }
    }

    /// Adds a record, or reports it as skipped if it has no fields or too many. Fails if the file
    /// exceeds its budget or the limit on records.
    fn add_record(
        &mut self,
        mut record: ImportItem,
        position: Position,
    ) -> Result<(), ImportError> {
        country::write_as_code(&mut record);
        if self.records.len() >= RECORDS_MAX {
            return Err(ImportError::TooManyRecords);
        }
        if !self.budget.charge_record(&record) {
            return Err(BUDGET_EXCEEDED);
        }

        match record.fields.len() {
            0 => self.skip(position, Reason::NoValue {}),
            1..=FIELDS_PER_RECORD_MAX => self.records.push(&record),
            count => self.skip(position, too_many_fields(count)),
        }
        Ok(())
    }

    /// Returns the value if it is within the protocol's limits, and charges it to the file's
    /// budget. A value that is too large is reported as skipped, under `name`.
    ///
    /// Once the budget is exceeded, the result is always `None`, so drafts stop growing, and
    /// [`Self::add_record`] refuses the file.
    fn check_value(&mut self, value: Value, position: &Position, name: &str) -> Option<Value> {
        let Ok(value) = value.validated() else {
            self.skip(position.clone(), value_too_large(name));
            return None;
        };
        self.budget.charge_value(&value).then_some(value)
    }

    /// Builds the reader's result. If some skips were only counted, a last entry gives their
    /// number.
    fn finish(mut self, format: Format, notes: Notes) -> EncodedImport {
        if self.unlisted_skips > 0 {
            let reason = Reason::More {
                count: self.unlisted_skips,
            };
            self.skipped.push(Skipped {
                place: Position::FurtherOn,
                reason,
            });
        }
        Imported {
            format,
            records: self.records,
            skipped: self.skipped,
            notes,
            shape: None,
        }
    }
}
