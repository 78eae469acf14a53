//! Keeps the file behind an imported document, and gives the files of an export back to their records.

use allod_core::failure::{Failure, NodeRefusal};

use super::{ImportedJson, Writing};
use crate::{
    api::Api,
    features::files::{self, archive::ZIP},
};

impl Writing {
    /// Stores an original of an export, unread. Its record came before it, and says what the person made of it.
    pub(super) async fn return_original(self, api: &Api, bytes: &[u8]) -> Result<ImportedJson, Failure> {
        if !self.dry_run {
            if !files::is_named(api, &files::fingerprint(bytes)).await? {
                return Err(NodeRefusal::FileUnnamed {}.into());
            }
            files::put(api, &self.name, bytes).await?;
        }
        Ok(ImportedJson { format: ZIP.to_owned(), ..ImportedJson::default() })
    }
}
