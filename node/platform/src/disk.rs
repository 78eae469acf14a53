//! Disk space: how much there is, and how a file takes some in advance.

use std::{
    fs::{File, Metadata},
    io,
    os::unix::fs::MetadataExt,
    path::Path,
};

use rustix::fs::{FallocateFlags, StatVfs};

/// The bytes that this process may still use on the disk under `dir`, and the size of that disk.
#[must_use]
pub fn free_and_whole_bytes(dir: &Path) -> Option<(u64, u64)> {
    rustix::fs::statvfs(dir).ok().map(in_bytes)
}

fn in_bytes(told: StatVfs) -> (u64, u64) {
    // `f_bfree` would include the 5% that some file systems keep for root.
    (told.f_bavail.saturating_mul(told.f_frsize), told.f_blocks.saturating_mul(told.f_frsize))
}

/// Whether two directories are on the same disk.
#[must_use]
pub fn is_same(one: &Path, other: &Path) -> bool {
    let device = |directory: &Path| directory.metadata().map(|about| about.dev()).ok();
    device(one) == device(other)
}

/// Takes disk space for a part of a file without writing to it. The file grows if it is shorter.
pub fn allocate(file: &File, offset_bytes: u64, size_bytes: u64) -> io::Result<()> {
    Ok(rustix::fs::fallocate(file, FallocateFlags::empty(), offset_bytes, size_bytes)?)
}

/// Whether a file takes disk space for its whole length, which a sparse file does not.
#[must_use]
pub fn is_allocated(about: &Metadata) -> bool {
    about.blocks() * 512 >= about.len()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_kept_for_root_is_not_free() {
        let mut told = rustix::fs::statvfs(tempfile::tempdir().unwrap().path()).unwrap();
        (told.f_frsize, told.f_blocks, told.f_bfree, told.f_bavail) = (512, 100, 7, 2);
        assert_eq!(in_bytes(told), (1_024, 51_200));
    }
}
