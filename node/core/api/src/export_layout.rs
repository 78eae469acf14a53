//! The names in an export, which its writer and its reader share. `docs/EXPORT.md` specifies it.

/// The member that marks an export; its value is the version.
pub const VERSION_MEMBER: &str = "allod";

/// The version that this node writes and reads.
pub const VERSION: u64 = 1;

/// The member that holds the records.
pub const RECORDS_MEMBER: &str = "records";

/// The folder of an exported archive that holds the originals.
pub const ORIGINALS_FOLDER: &str = "allod.originals";

/// Whether this path, inside an archive or a folder, is that of an exported original.
#[must_use]
pub fn is_original(path: &str) -> bool {
    path.rsplit('/').nth(1) == Some(ORIGINALS_FOLDER)
}
