//! A file that reserves disk space, and empty spare files that reserve inodes, so that the owner
//! can still start the node and revoke grants on a full disk.
//!
//! Space is released just before a write that needs it, and what is left is reserved again right
//! after. Otherwise the program that fills the disk would get it. Nothing here returns an error. A
//! write that finds no space fails by itself, and `doctor` reports a missing reserve.

use std::{
    fs::{self, File},
    io::{self, ErrorKind},
    path::{Path, PathBuf},
    sync::Arc,
};

use allod_platform::{
    disk, file,
    home::{Pinned, create_directory},
};
use allod_runtime::{
    disk_space::DiskSpace,
    limits::{RELEASED_FACTOR, RELEASED_MIN_BYTES, RESERVE_MAX_BYTES},
};

/// The file's name in the home.
pub const FILE: &str = "reserve";
/// The name of the home's folder of spare files.
pub const SPARE_FOLDER: &str = "spare";
/// How many spare files a home keeps. While another program takes every inode that becomes free,
/// each restart uses up one.
const SPARE_FILES: usize = 16;
/// The smallest allocation that is requested from the file system.
const BLOCK_BYTES: u64 = 4_096;

/// The reserve of a home. Only the process that has locked the home may change it.
#[derive(Clone, Debug)]
pub struct DiskReserve {
    home: PathBuf,
    /// The home directory as it was at the start, if it could be opened.
    directory: Option<Arc<Pinned>>,
    is_enabled: bool,
}

/// A guard for released space. Dropping it reserves what is left again.
#[must_use]
pub struct ReleasedSpace(Option<DiskReserve>);

/// A guard for the inode of a spare file. Dropping it creates that file again, if an inode is free.
#[must_use]
pub struct ReleasedInode(Option<(DiskReserve, PathBuf)>);

impl DiskReserve {
    /// The reserve of this home, whether or not its file exists.
    #[must_use]
    pub fn for_home(home: &Path) -> Self {
        Self {
            home: home.to_owned(),
            directory: Pinned::open(home).ok().map(Arc::new),
            is_enabled: true,
        }
    }

    /// No reserve, for a home whose rows are not on its disk.
    #[must_use]
    pub fn disabled() -> Self {
        Self {
            home: PathBuf::new(),
            directory: None,
            is_enabled: false,
        }
    }

    /// Releases enough space for a write of this size, if the disk lacks it.
    pub fn release(&self, size_bytes: u64) -> ReleasedSpace {
        if !self.is_enabled {
            return ReleasedSpace(None);
        }

        let needed_bytes = RELEASED_MIN_BYTES + RELEASED_FACTOR * size_bytes;
        let missing_bytes = DiskSpace::measure(&self.home)
            .map_or(0, |space| needed_bytes.saturating_sub(space.free_bytes));
        if missing_bytes == 0 {
            return ReleasedSpace(None);
        }

        let remaining_bytes =
            self.reserved_bytes().saturating_sub(missing_bytes) / BLOCK_BYTES * BLOCK_BYTES;
        // Some file systems hand out freed blocks only after a sync.
        let _ = self
            .open()
            .and_then(|file| file.set_len(remaining_bytes).and_then(|()| file.sync_all()));
        ReleasedSpace(Some(self.clone()))
    }

    /// Creates or completes the file, if the disk has any free space.
    pub fn refill(&self) {
        if self.is_enabled
            && self.reserved_bytes() < RESERVE_MAX_BYTES
            && DiskSpace::measure(&self.home).is_some_and(|space| space.free_bytes > 0)
        {
            self.allocate_free_space();
        }
    }

    /// Releases an inode for one new file, if the disk has none.
    pub fn release_inode(&self) -> ReleasedInode {
        if !self.is_enabled || !disk::has_no_free_inode(&self.home) || !self.is_home_in_place() {
            return ReleasedInode(None);
        }

        for path in self.spare_files() {
            if fs::remove_file(&path).is_ok() {
                return ReleasedInode(Some((self.clone(), path)));
            }
        }
        ReleasedInode(None)
    }

    /// Creates the spare files that are missing. It must not run while an inode is released, which
    /// it would take.
    pub fn refill_inodes(&self) {
        if self.is_enabled
            && self.is_home_in_place()
            && create_directory(&self.home.join(SPARE_FOLDER)).is_ok()
        {
            for path in self.spare_files() {
                create_spare_file(&path);
            }
        }
    }

    /// The file's size, or 0 if it is missing or sparse, as a copy of it may be.
    #[must_use]
    pub fn reserved_bytes(&self) -> u64 {
        let metadata = fs::symlink_metadata(self.home.join(FILE)).ok();
        metadata
            .filter(|metadata| metadata.is_file() && disk::is_allocated(metadata))
            .map_or(0, |metadata| metadata.len())
    }

    /// Grows the reserve file towards its target size, in ever smaller chunks while the disk is
    /// full. It ignores the reported free space, which leaves out what root may still use.
    fn allocate_free_space(&self) {
        let mut reserved = self.reserved_bytes();
        let target = DiskSpace::measure(&self.home).map_or(0, DiskSpace::reserve_file_bytes);
        if reserved >= target {
            return;
        }
        let Ok(file) = self.open() else { return };

        let mut chunk = target - reserved;
        while chunk >= BLOCK_BYTES {
            match disk::allocate(&file, reserved, chunk).map_err(|error| error.kind()) {
                Ok(()) => reserved += chunk,
                Err(ErrorKind::StorageFull | ErrorKind::QuotaExceeded) => {
                    chunk = chunk / 2 / BLOCK_BYTES * BLOCK_BYTES
                }
                Err(_) => return,
            }
            chunk = chunk.min(target - reserved);
        }
    }

    /// Opens the reserve file. It fails if the home has been moved or replaced.
    fn open(&self) -> io::Result<File> {
        // Never touch another home that has replaced ours, or the target of a symbolic link.
        if !self.is_home_in_place() {
            return Err(ErrorKind::NotFound.into());
        }
        file::open_without_following(&self.home.join(FILE))
    }

    /// Whether the home has been neither moved nor replaced.
    fn is_home_in_place(&self) -> bool {
        self.directory
            .as_ref()
            .is_none_or(|directory| directory.is_in_place())
    }

    /// The paths of the spare files, whether or not they exist.
    fn spare_files(&self) -> impl Iterator<Item = PathBuf> {
        let folder = self.home.join(SPARE_FOLDER);
        (0..SPARE_FILES).map(move |number| folder.join(number.to_string()))
    }
}

impl Drop for ReleasedSpace {
    fn drop(&mut self) {
        if let Some(reserve) = &self.0 {
            reserve.allocate_free_space();
        }
    }
}

impl Drop for ReleasedInode {
    fn drop(&mut self) {
        if let Some((reserve, path)) = &self.0
            && reserve.is_home_in_place()
        {
            create_spare_file(path);
        }
    }
}

/// Creates an empty file, unless it exists or no inode is free.
fn create_spare_file(path: &Path) {
    drop(file::private().create_new(true).open(path));
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::MetadataExt;

    use super::*;

    #[test]
    fn a_reserve_that_is_missing_or_a_hole_is_allocated() {
        let home = tempfile::tempdir().unwrap();
        let reserve = DiskReserve::for_home(home.path());
        let path = home.path().join(FILE);
        for _ in 0..2 {
            assert_eq!(reserve.reserved_bytes(), 0);
            reserve.refill();
            assert!(fs::metadata(&path).unwrap().blocks() * 512 >= RESERVE_MAX_BYTES);
            File::create(&path)
                .unwrap()
                .set_len(RESERVE_MAX_BYTES)
                .unwrap();
        }
    }

    #[test]
    fn space_is_released_only_where_it_lacks_and_only_for_a_moment() {
        let home = tempfile::tempdir().unwrap();
        let reserve = DiskReserve::for_home(home.path());
        reserve.refill();
        for (size_bytes, left) in [(1, RESERVE_MAX_BYTES), (1 << 60, 0)] {
            let released = reserve.release(size_bytes);
            assert_eq!(reserve.reserved_bytes(), left);
            drop(released);
            assert_eq!(reserve.reserved_bytes(), RESERVE_MAX_BYTES);
        }
    }

    #[test]
    fn neither_a_links_target_nor_another_home_is_touched() {
        let outside = tempfile::tempdir().unwrap();
        let home = outside.path().join("home");
        let other = outside.path().join("other");
        fs::create_dir(&home).unwrap();
        fs::write(&other, "precious").unwrap();
        std::os::unix::fs::symlink(&other, home.join(FILE)).unwrap();
        let reserve = DiskReserve::for_home(&home);
        drop(reserve.release(1 << 60));
        assert_eq!(fs::read(&other).unwrap(), b"precious");

        fs::rename(&home, outside.path().join("away")).unwrap();
        fs::create_dir(&home).unwrap();
        reserve.refill();
        reserve.refill_inodes();
        assert_eq!(fs::read_dir(&home).unwrap().count(), 0);
    }
}
