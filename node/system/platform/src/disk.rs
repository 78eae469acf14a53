//! Disk space: how much there is, and how a file takes some in advance.

#[cfg_attr(unix, path = "disk/unix.rs")]
#[cfg_attr(windows, path = "disk/windows.rs")]
mod system;

use std::path::Path;

/// Takes disk space for a part of a file without writing to it. The part must reach to the file's
/// end or beyond.
pub use self::system::allocate;
/// The bytes that this process may still use on the disk under `dir`, and the size of that disk.
pub use self::system::free_and_whole_bytes;
/// Whether the disk under `dir` has a limited number of inodes, and none is left for a new file.
pub use self::system::has_no_free_inode;
/// Whether a file takes disk space for its whole length, which a sparse file does not.
pub use self::system::is_allocated;

/// Whether two directories are on the same disk.
#[must_use]
pub fn is_same_disk(one: &Path, other: &Path) -> bool {
    system::device_id(one) == system::device_id(other)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_takes_its_space_in_advance_on_a_disk_whose_size_is_known() {
        let dir = tempfile::tempdir().unwrap();
        let file = tempfile::tempfile_in(&dir).unwrap();
        allocate(&file, 0, 1 << 20).unwrap();
        assert!(
            file.metadata()
                .is_ok_and(|about| about.len() == 1 << 20 && is_allocated(&about))
        );
        assert!(
            free_and_whole_bytes(dir.path()).is_some_and(|(free, whole)| 0 < free && free < whole)
        );
        assert!(is_same_disk(dir.path(), &std::env::temp_dir()));
    }
}
