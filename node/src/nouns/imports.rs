//! Importing files, undoing an import, and exporting. The file readers are in [`crate::import`].

pub mod export;
pub mod routes;
pub mod table_map;
pub mod verbs;

super::verbs! {
    Import(verbs::ImportArgs) => table_map::import,
    Imports(verbs::ImportsArgs) => verbs::imports,
    Export(export::ExportArgs) => export::export,
}
