//! Importing files, undoing an import, and exporting. The file readers are in [`crate::import`].

pub mod batch;
pub mod export;
pub mod files;
mod how;
pub mod questions;
pub mod routes;
mod table_map;
pub mod verbs;

use self::routes::{ImportJson, ImportedJson, UndoneJson};
use crate::cli::notes::Notes;

super::verbs! {
    Import(batch::ImportArgs) => verbs::import,
        Notes::json::<ImportedJson>().or::<UndoneJson>("--undo").example("allod import contacts.vcf").reminding();
    Imports(verbs::ImportsArgs) => verbs::imports, Notes::items::<ImportJson>();
    Export(export::ExportArgs) => export::export,
        Notes::keys(r#"{"allod","exported","records":[{"record","fields":{…},"about"?}]}; --to: {"records","file"}"#);
}
