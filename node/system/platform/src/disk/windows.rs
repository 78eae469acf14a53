//! Disk space on Windows.

use std::{
    fs::{File, Metadata},
    io,
    os::windows::fs::MetadataExt,
    path::Path,
    ptr::null_mut,
};

use windows_sys::Win32::Storage::FileSystem::{
    FILE_ATTRIBUTE_COMPRESSED, FILE_ATTRIBUTE_SPARSE_FILE, GetDiskFreeSpaceExW,
};

use crate::win32;

#[expect(
    unsafe_code,
    reason = "the standard library does not tell the free space"
)]
pub fn free_and_whole_bytes(dir: &Path) -> Option<(u64, u64)> {
    // A network share needs the final backslash.
    let name = win32::wide(dir.join(""));
    let mut free = 0;
    let mut whole = 0;
    // SAFETY: the name has a final zero, and all three outlive the call.
    win32::check(unsafe {
        GetDiskFreeSpaceExW(name.as_ptr(), &raw mut free, &raw mut whole, null_mut())
    })
    .ok()?;
    Some((free, whole))
}

/// NTFS makes room for more files as long as it has space.
#[must_use]
pub fn has_no_free_inode(_: &Path) -> bool {
    false
}

pub fn device_id(dir: &Path) -> Option<u64> {
    win32::identity(dir).map(|(volume, _)| volume.into()).ok()
}

/// NTFS takes the space as soon as a file is that long.
pub fn allocate(file: &File, offset_bytes: u64, size_bytes: u64) -> io::Result<()> {
    file.set_len(offset_bytes + size_bytes)
}

pub fn is_allocated(metadata: &Metadata) -> bool {
    metadata.file_attributes() & (FILE_ATTRIBUTE_SPARSE_FILE | FILE_ATTRIBUTE_COMPRESSED) == 0
}
