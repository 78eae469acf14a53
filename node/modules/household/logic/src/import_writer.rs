//! The writer of the imports that the node makes by itself.

use allod_handlers::server::Reply;
use allod_imports::routes::{ImportWriter, parse_import_id};
use allod_protocol::step::command;

/// A writer that changes nothing that is lent. `import` is the whole id of the import that it adds
/// to. Its origin is that of what mail brings.
pub fn import_writer(name: &str, import: Option<String>, dry_run: bool) -> Reply<ImportWriter> {
    Ok(ImportWriter {
        name: name.to_owned(),
        import: import.map(parse_import_id).transpose()?,
        dry_run,
        may_change_lent: false,
        origin: command::ImportOrigin::Received,
        is_own_export: false,
        allowed: Vec::new(),
    })
}
