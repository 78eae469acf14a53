//! Importing files, undoing an import, and exporting. The file readers are in [`allod_formats::import`].

pub mod batch;
pub mod commands;
pub mod export;
pub mod files;
pub mod health;
mod how;
pub mod mailed;
pub mod questions;
pub mod queue;
pub mod routes;
pub mod survey;
mod table_map;

use allod_api::ImportJson;

use crate::cli::notes::Notes;

super::commands! {
    Imports(commands::ImportsArgs) => commands::imports, Notes::items::<ImportJson>();
    Export(export::ExportArgs) => export::export,
        Notes::keys(
            concat!(
                r#"{"allod","exported","records":[{"record","fields":{…},"about"?}]}; "#,
                r#"--to: {"records","file","originals"?}"#
            )
        );
}
