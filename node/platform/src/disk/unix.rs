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

fn in_bytes(told: StatVfs) -> (u64, u64) {
    // `f_bfree` would include the 5% that some file systems keep for root.
    (
        told.f_bavail.saturating_mul(told.f_frsize),
        told.f_blocks.saturating_mul(told.f_frsize),
    )
}

pub fn number(dir: &Path) -> Option<u64> {
    dir.metadata().map(|about| about.dev()).ok()
}

#[cfg(not(target_os = "macos"))]
pub fn allocate(file: &File, offset_bytes: u64, size_bytes: u64) -> io::Result<()> {
    Ok(rustix::fs::fallocate(
        file,
        rustix::fs::FallocateFlags::empty(),
        offset_bytes,
        size_bytes,
    )?)
}

/// macOS counts the size from the end of what the file has, to which rustix would add the offset.
#[cfg(target_os = "macos")]
#[expect(unsafe_code, reason = "the standard library takes no space in advance")]
pub fn allocate(file: &File, offset_bytes: u64, size_bytes: u64) -> io::Result<()> {
    let fst_flags = libc::F_ALLOCATEALL;
    let fst_posmode = libc::F_PEOFPOSMODE;
    let fst_length = size_bytes.cast_signed();
    let mut wanted = libc::fstore_t {
        fst_flags,
        fst_posmode,
        fst_offset: 0,
        fst_length,
        fst_bytesalloc: 0,
    };

    // SAFETY: the descriptor is open, and `wanted` outlives the call.
    if unsafe {
        libc::fcntl(
            std::os::fd::AsRawFd::as_raw_fd(file),
            libc::F_PREALLOCATE,
            &raw mut wanted,
        )
    } == -1
    {
        return Err(io::Error::last_os_error());
    }
    file.set_len(offset_bytes + size_bytes)
}

pub fn is_allocated(about: &Metadata) -> bool {
    about.blocks() * 512 >= about.len()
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
