//! Disk space on Linux and macOS.

use std::{
    fs::{File, Metadata},
    io,
    os::unix::fs::MetadataExt,
    path::Path,
};

use rustix::fs::StatVfs;

pub fn free_and_whole_bytes(dir: &Path) -> Option<(u64, u64)> {
    rustix::fs::statvfs(dir).ok().map(in_bytes)
}

fn in_bytes(stats: StatVfs) -> (u64, u64) {
    // `f_bfree` would include the 5% that some file systems keep for root.
    let free = stats.f_bavail.saturating_mul(stats.f_frsize);
    let whole = stats.f_blocks.saturating_mul(stats.f_frsize);
    (free, whole)
}

#[must_use]
pub fn has_no_free_inode(dir: &Path) -> bool {
    // A file system without a limit, such as Btrfs, reports zero for both.
    rustix::fs::statvfs(dir).is_ok_and(|stats| stats.f_files > 0 && stats.f_favail == 0)
}

pub fn device_id(dir: &Path) -> Option<u64> {
    dir.metadata().map(|metadata| metadata.dev()).ok()
}

#[cfg(not(target_os = "macos"))]
pub fn allocate(file: &File, offset_bytes: u64, size_bytes: u64) -> io::Result<()> {
    let flags = rustix::fs::FallocateFlags::empty();
    Ok(rustix::fs::fallocate(
        file,
        flags,
        offset_bytes,
        size_bytes,
    )?)
}

/// macOS counts the size from the end of what the file has, to which rustix would add the offset.
#[cfg(target_os = "macos")]
#[expect(unsafe_code, reason = "the standard library takes no space in advance")]
pub fn allocate(file: &File, offset_bytes: u64, size_bytes: u64) -> io::Result<()> {
    let mut request = libc::fstore_t {
        fst_flags: libc::F_ALLOCATEALL,
        fst_posmode: libc::F_PEOFPOSMODE,
        fst_offset: 0,
        fst_length: size_bytes.cast_signed(),
        fst_bytesalloc: 0,
    };

    let descriptor = std::os::fd::AsRawFd::as_raw_fd(file);
    // SAFETY: the descriptor is open, and `request` outlives the call.
    let returned = unsafe { libc::fcntl(descriptor, libc::F_PREALLOCATE, &raw mut request) };
    if returned == -1 {
        return Err(io::Error::last_os_error());
    }
    file.set_len(offset_bytes + size_bytes)
}

pub fn is_allocated(metadata: &Metadata) -> bool {
    metadata.blocks() * 512 >= metadata.len()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_kept_for_root_is_not_free() {
        let mut told = rustix::fs::statvfs(tempfile::tempdir().unwrap().path()).unwrap();
        told.f_frsize = 512;
        told.f_blocks = 100;
        told.f_bfree = 7;
        told.f_bavail = 2;
        assert_eq!(in_bytes(told), (1_024, 51_200));
    }
}
