//! Stores the file behind an imported document, and reattaches the files of an export to their
//! records.

use allod_api::{ImportedJson, ZIP_FORMAT, file_format::Format};
use allod_formats::import::{Records, document};
use allod_handlers::{
    files,
    server::{Api, Reply},
};
use allod_protocol::{
    model::{path::Path, value::Value},
    step::command,
};
use allod_runtime::failure::NodeRefusal;

use super::ImportWriter;

/// Whether these are the records of a document that is neither a bill nor a credit note.
#[must_use]
pub fn is_other_document(format: Format, records: &Records) -> bool {
    let mut fields = records.iter().flat_map(|item| item.fields);
    format.is_document()
        && fields.any(|(name, value)| name.as_str() == "category" && value == Value::text("other"))
}

impl ImportWriter {
    /// Imports a document, such as a PDF bill: stores its `bytes` as the original, and then writes
    /// its record. If the same file was imported before, its record is left unchanged, with what
    /// the person or a mail has added.
    pub async fn write_document(
        self,
        api: &Api,
        format: Format,
        records: Records,
        bytes: &[u8],
    ) -> Reply<ImportedJson> {
        let stored = if self.dry_run {
            None
        } else {
            Some(files::store_file(api, &self.name, bytes).await?)
        };
        let fingerprint = match &stored {
            Some(stored) => stored.fingerprint.clone(),
            None => files::fingerprint(bytes),
        };

        let record = Path::Record(document::record_path_for(&fingerprint));
        let existing = api.find(command::Get::new(vec![record], None)).await?;
        if existing.is_some() {
            let format = format.as_str().to_owned();
            return Ok(ImportedJson {
                format,
                records: 1,
                unchanged: 1,
                ..ImportedJson::default()
            });
        }

        let imported = self.write(api, format.as_str(), None, records).await?;
        // No record was written, because the person had removed it or it is held back. So nothing
        // refers to the file.
        if imported.new == 0 && stored.is_some() {
            drop(stored);
            files::remove_unnamed(api).await?;
        }
        Ok(imported)
    }

    /// Stores one of the original files of an Allod export, without parsing it. It is refused
    /// unless a record refers to it already, so the export's records must be imported first.
    pub(super) async fn restore_original(self, api: &Api, bytes: &[u8]) -> Reply<ImportedJson> {
        if !self.dry_run {
            if !files::is_named(api, &files::fingerprint(bytes)).await? {
                return Err(NodeRefusal::FileUnnamed {}.into());
            }
            files::store_file(api, &self.name, bytes).await?;
        }
        Ok(ImportedJson {
            format: ZIP_FORMAT.to_owned(),
            originals: Some(1),
            ..ImportedJson::default()
        })
    }
}
