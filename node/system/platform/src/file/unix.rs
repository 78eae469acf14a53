//! Files on Linux and macOS, where a mode says who may read them.

pub use std::os::unix::fs::FileExt as Positioned;
use std::{
    collections::HashSet,
    fs::{self, File, OpenOptions, Permissions},
    io,
    os::unix::fs::{MetadataExt, OpenOptionsExt, PermissionsExt},
    path::Path,
};

pub fn inode(metadata: &fs::Metadata) -> Option<u64> {
    Some(metadata.ino())
}

/// Makes a new file readable and writable by its owner alone.
pub fn set_private_mode(options: &mut OpenOptions) -> &mut OpenOptions {
    options.mode(0o600)
}

/// Makes opening fail on a link, and not wait on a pipe.
pub fn set_no_follow(options: &mut OpenOptions) -> &mut OpenOptions {
    options.custom_flags(libc::O_NOFOLLOW | libc::O_NONBLOCK)
}

pub fn make_private(file: &File, _: &Path) -> io::Result<()> {
    file.set_permissions(Permissions::from_mode(0o600))
}

pub fn make_directory_private(dir: &Path) -> io::Result<()> {
    fs::set_permissions(dir, Permissions::from_mode(0o700))
}

pub fn shared(path: &Path) -> Option<String> {
    let mode = path.metadata().ok()?.mode() & 0o777;
    (mode & 0o077 != 0).then(|| format!("{mode:o}"))
}

pub fn others_can_read(path: &Path) -> bool {
    path.metadata()
        .is_ok_and(|metadata| metadata.mode() & 0o044 != 0)
}

pub fn command_to_hide(quoted: &str, _is_directory: bool) -> String {
    format!("chmod go-rwx {quoted}")
}

/// On macOS the standard library uses `F_FULLFSYNC`, since `fsync` leaves the data in the drive's
/// cache there. Network disks know only `fsync`.
pub fn sync(file: &File) -> io::Result<()> {
    file.sync_all().or_else(|error| match error.raw_os_error() {
        Some(libc::ENOTSUP | libc::ENOTTY | libc::EINVAL) if cfg!(target_os = "macos") => {
            Ok(rustix::fs::fsync(file)?)
        }
        _ => Err(error),
    })
}

/// Tells whether a file is open for writing, by the links in `/proc`, whose modes show that.
#[cfg(target_os = "linux")]
pub fn writer_detector() -> impl Fn(&Path) -> bool {
    let entries = |path: std::path::PathBuf| fs::read_dir(path).into_iter().flatten().flatten();

    let mut written = HashSet::new();
    for process in entries("/proc".into()) {
        for descriptor in entries(process.path().join("fd")) {
            let is_writable = descriptor
                .metadata()
                .is_ok_and(|link| link.mode() & 0o200 != 0);
            if is_writable && let Ok(target) = fs::read_link(descriptor.path()) {
                written.insert(target);
            }
        }
    }
    move |file| written.contains(file)
}

/// Tells whether a file is open for writing.
#[cfg(target_os = "macos")]
pub fn writer_detector() -> impl Fn(&Path) -> bool {
    let written: HashSet<_> = crate::lsof::written_files();
    move |file| {
        file.metadata()
            .is_ok_and(|metadata| written.contains(&(metadata.dev(), metadata.ino())))
    }
}
