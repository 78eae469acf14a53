//! Turns the errors of the file readers into failures.

use allod_runtime::failure::{Failure, NodeRefusal};

use super::{
    ImportError, LooksLike, Skipped,
    limits::{COLUMNS_MAX, DOCUMENT_MAX_BYTES, FILE_MAX_BYTES, JSON_ITEM_MAX_BYTES, RECORDS_MAX},
};

impl From<ImportError> for Failure {
    fn from(error: ImportError) -> Self {
        let refusal = match error {
            ImportError::TooLarge { bytes } => NodeRefusal::ImportTooLarge {
                bytes: bytes as u64,
                most: FILE_MAX_BYTES as u64,
            },
            ImportError::DocumentTooLarge { bytes } => NodeRefusal::ImportDocumentTooLarge {
                bytes: bytes as u64,
                most: DOCUMENT_MAX_BYTES as u64,
            },
            ImportError::TooManyRecords => NodeRefusal::ImportTooManyRecords {
                most: RECORDS_MAX as u64,
            },
            ImportError::Stopped { file, why } => return Self::from_stopped_reader(why, &file),
            ImportError::ItemTooLarge { item } => NodeRefusal::ImportItemTooLarge {
                item,
                most: JSON_ITEM_MAX_BYTES as u64,
            },
            ImportError::TooManyColumns { columns } => NodeRefusal::ImportTooManyColumns {
                columns: columns as u64,
                most: COLUMNS_MAX as u64,
            },
            ImportError::UnknownFormat { looks_like } => NodeRefusal::ImportUnknown {
                looks_like: looks_like.as_str().to_owned(),
            },
            ImportError::NeedsKind { format } => NodeRefusal::ImportNeedsKind {
                format: format.to_string(),
            },
            ImportError::NoHeader { line, cell } => NodeRefusal::ImportNoHeader { line, cell },
            ImportError::Unsure(table) => {
                let topic = table
                    .unsure
                    .first()
                    .map(|topic| topic.key())
                    .unwrap_or_default();
                let table = serde_json::to_value(table).ok().map(Box::new);
                return Self {
                    table,
                    ..NodeRefusal::ImportUnsure { topic }.into()
                };
            }
            ImportError::NoColumn { column } => NodeRefusal::ImportNoColumn { column },
            ImportError::Broken {
                line,
                column,
                fault,
            } => NodeRefusal::ImportBroken {
                line: line as u64,
                column: column as u64,
                fault: fault.as_str().to_owned(),
            },
            ImportError::NewerExport { version } => NodeRefusal::ImportNewer { version },
            ImportError::NothingFound {
                looks_like,
                skipped,
            } => return nothing_found(looks_like, skipped.first()),
        };
        refusal.into()
    }
}

/// The failure for a file without records. It includes the first skip, if there is one.
fn nothing_found(looks_like: LooksLike, first_skipped: Option<&Skipped>) -> Failure {
    let skip = first_skipped
        .map(Skipped::id)
        .unwrap_or_default()
        .to_owned();
    let mut failure = Failure::from(NodeRefusal::ImportNothing {
        looks_like: looks_like.as_str().to_owned(),
        skip,
    });
    failure
        .facts
        .extend(first_skipped.map(Skipped::facts).unwrap_or_default());
    failure
}
