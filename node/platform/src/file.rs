//! What the standard library has no portable form for: who may read a file, and reads and writes at an offset.

/// Gives a [`File`] the methods `read_at`, `read_exact_at` and `write_all_at`.
pub use std::os::unix::fs::FileExt as Positioned;
use std::{
    collections::HashSet,
    fs::{self, File, Metadata, OpenOptions, Permissions},
    io,
    os::unix::fs::{MetadataExt, OpenOptionsExt, PermissionsExt},
    path::{Path, PathBuf},
};

/// Options that open a file for writing and keep its content. A missing file is created for its owner alone.
#[must_use]
pub fn private() -> OpenOptions {
    OpenOptions::new().write(true).create(true).truncate(false).mode(0o600).clone()
}

/// Whether an absolute path names one of this process's open files, which the next process will not find there.
#[must_use]
pub fn is_of_this_process(path: &Path) -> bool {
    ["/dev/fd", "/dev/stdin", "/proc"].iter().any(|place| path.starts_with(place))
}

/// Opens a file as [`private`] does, but follows no link and waits for no pipe.
pub fn open_unfollowed(path: &Path) -> io::Result<File> {
    private().custom_flags(libc::O_NOFOLLOW | libc::O_NONBLOCK).open(path)
}

/// Leaves an open file to its owner alone. A device or a pipe stays as it is.
pub fn make_private(file: &File) -> io::Result<()> {
    if file.metadata()?.is_file() { file.set_permissions(Permissions::from_mode(0o600)) } else { Ok(()) }
}

/// Leaves a directory to its owner alone.
pub fn make_directory_private(dir: &Path) -> io::Result<()> {
    fs::set_permissions(dir, Permissions::from_mode(0o700))
}

/// The permission bits, if they give any access to somebody other than the owner.
#[must_use]
pub fn mode_if_shared(about: &Metadata) -> Option<u32> {
    Some(about.mode() & 0o777).filter(|mode| mode & 0o077 != 0)
}

/// Whether somebody other than the owner may read the file.
#[must_use]
pub fn others_can_read(about: &Metadata) -> bool {
    about.mode() & 0o044 != 0
}

/// The time of the last change, as seconds and nanoseconds since 1970.
#[must_use]
pub fn modified(about: &Metadata) -> (i64, i64) {
    (about.mtime(), about.mtime_nsec())
}

/// Returns the files below `folder` that a program has open for writing. This needs Linux's `/proc`. Elsewhere, only an
/// unchanged size shows that a file is complete.
#[must_use]
pub fn being_written(folder: &Path) -> HashSet<PathBuf> {
    let entries = |path: PathBuf| fs::read_dir(path).into_iter().flatten().flatten();
    let written = |open: fs::DirEntry| {
        let path = fs::read_link(open.path()).ok().filter(|path| path.starts_with(folder))?;
        (open.metadata().ok()?.mode() & 0o200 != 0).then_some(path)
    };
    entries("/proc".into()).flat_map(|process| entries(process.path().join("fd"))).filter_map(written).collect()
}
