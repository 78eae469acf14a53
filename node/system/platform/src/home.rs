//! Checks and locks the home directory, and replaces small files in it.
//!
//! The home is its owner's alone, and is refused if others have access. One process at a time locks
//! it. The system releases the lock with the process, so a crash needs no clean-up. Deleting the
//! lock file lets no second process in. Files are replaced atomically, even across a power cut.

#[cfg_attr(unix, path = "home/unix.rs")]
#[cfg_attr(windows, path = "home/windows.rs")]
mod system;

mod holder;

use std::{
    fs::{self, File},
    io::{self, Seek, Write},
    path::{Path, PathBuf},
};

use tempfile::{NamedTempFile, PersistError};
use zeroize::Zeroizing;

pub use self::holder::Holder;
/// Makes the names in `dir` durable.
pub use self::system::sync_directory;
use crate::file;
pub use crate::user::{User, own_user};

/// The control socket's name in the home.
pub const SOCKET: &str = "control.sock";
/// The name of the settings file. A folder is a home once it has this file.
pub const SETTINGS_FILE: &str = "config.toml";
/// The file whose lock says that a process owns the home.
pub const LOCK_FILE: &str = "lock";
const NEW_SUFFIX: &str = ".new";

/// Why a home can't be used.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum HomeError {
    /// The directory does not exist.
    #[error("there is no directory {}", dir.display())]
    Missing { dir: PathBuf },
    /// The path is not a directory.
    #[error("{} is not a directory", dir.display())]
    NotADirectory { dir: PathBuf },
    /// Another user owns it. If root used it, root's new files would keep the owner's node from
    /// starting.
    #[error("{} belongs to user {owner}", dir.display())]
    OwnedByAnother { dir: PathBuf, owner: User },
    /// Someone other than its owner may read or enter it. `access` is what [`file::shared`] says.
    #[error("others may read {} ({access})", path.display())]
    OpenToOthers { path: PathBuf, access: String },
    /// Another process holds the lock. Its id comes from the lock file.
    #[error(
        "another process holds this home{}",
        process.map(|id| format!(": {id}")).unwrap_or_default()
    )]
    InUse { process: Option<u32> },
    /// Its disk takes no writes.
    #[error("{} is on a read-only disk", dir.display())]
    ReadOnly { dir: PathBuf },
    /// A system call failed.
    #[error("{}: {detail}", path.display())]
    Io { path: PathBuf, detail: String },
}

/// Names the path in the error of a system call.
pub trait WithPath<T> {
    /// Turns an I/O error into a [`HomeError::Io`] that names `path`.
    fn with_path(self, path: &Path) -> Result<T, HomeError>;
}

impl<T> WithPath<T> for io::Result<T> {
    fn with_path(self, path: &Path) -> Result<T, HomeError> {
        self.map_err(|error| HomeError::Io {
            path: path.to_owned(),
            detail: error.to_string(),
        })
    }
}

/// A file or directory with the path at which it was found. That path may later lead to another
/// one.
#[derive(Debug)]
pub struct Pinned {
    path: PathBuf,
    file: system::OpenFile,
}

impl Pinned {
    /// Pins the file or directory that is at this path now. It can still be replaced.
    pub fn open(path: &Path) -> io::Result<Self> {
        Ok(Self {
            path: path.to_owned(),
            file: system::OpenFile::at(path)?,
        })
    }

    /// Pins a small file that never changes in place, so that [`Pinned::content`] can read it.
    pub fn with_content(path: &Path) -> io::Result<Self> {
        Ok(Self {
            path: path.to_owned(),
            file: system::OpenFile::with_content(path)?,
        })
    }

    /// The path at which it was found.
    #[must_use]
    pub fn path(&self) -> &Path {
        &self.path
    }

    /// Reads the file, even if it has been moved or removed.
    pub fn content(&self) -> io::Result<Zeroizing<Vec<u8>>> {
        self.file.content()
    }

    /// Whether its path still leads to it, as far as the operating system can say.
    #[must_use]
    pub fn is_in_place(&self) -> bool {
        use io::ErrorKind::{NotADirectory, NotFound};
        match self.file.is_at(&self.path) {
            Ok(is_same) => is_same,
            Err(error) => !matches!(error.kind(), NotFound | NotADirectory),
        }
    }
}

/// A locked home. Dropping it releases the lock.
#[derive(Debug)]
pub struct Home {
    directory: Pinned,
    /// Held for its lock.
    lock: File,
}

impl Home {
    /// Checks an existing home and locks it.
    ///
    /// # Errors
    /// Those of [`require_private`] and [`require_writable_disk`], and [`HomeError::InUse`] if
    /// another process holds the lock.
    pub fn open(dir: &Path) -> Result<Self, HomeError> {
        require_private(dir)?;
        // A folder that is no home yet has no data to save, and gets the system's error.
        if dir.join(SETTINGS_FILE).exists() {
            require_writable_disk(dir)?;
        }
        let path = dir.join(LOCK_FILE);
        let Some(mut lock) = system::lock(&path).with_path(&path)? else {
            return Err(HomeError::InUse {
                process: Holder::read(dir).process,
            });
        };

        let directory = Pinned::open(dir).with_path(dir)?;
        if !directory.file.lock() {
            return Err(HomeError::InUse { process: None });
        }

        // The process id is only informative, so it needs no sync, and a full disk may refuse it.
        let _ = lock
            .set_len(0)
            .and_then(|()| lock.rewind())
            .and_then(|()| writeln!(lock, "{}", std::process::id()));
        Ok(Self { directory, lock })
    }

    /// Records that this process does nothing but run the node, so that `stop` may kill it.
    pub fn allow_killing(&self) {
        // After a failure, `stop` only names the process.
        let _ = writeln!(&self.lock, "{}", holder::KILLABLE);
    }

    /// Releases the lock and removes its file, as the last trace of a home that was given up.
    pub fn remove_lock(self) -> io::Result<()> {
        // On Unix the directory's own lock keeps others out meanwhile. Windows removes no file that
        // is held.
        drop(self.lock);
        fs::remove_file(self.directory.path().join(LOCK_FILE))
    }

    /// The directory's path.
    #[must_use]
    pub fn dir(&self) -> &Path {
        self.directory.path()
    }

    /// The open directory.
    #[must_use]
    pub fn directory(&self) -> &Pinned {
        &self.directory
    }
}

/// The home of a person who names none, in the system's folder for their data.
#[must_use]
pub fn default_path() -> Option<PathBuf> {
    Some(system::data_folder()?.join("allod"))
}

/// Checks that `dir` is a directory of this user's that nobody else can enter.
///
/// # Errors
/// As [`require_owned`], and [`HomeError::OpenToOthers`] if others have access.
pub fn require_private(dir: &Path) -> Result<(), HomeError> {
    require_owned(dir)?;
    match file::shared(dir) {
        Some(access) => Err(HomeError::OpenToOthers {
            path: dir.to_owned(),
            access,
        }),
        None => Ok(()),
    }
}

/// Checks that the disk under a home has not turned read-only. It changes nothing.
///
/// # Errors
/// [`HomeError::ReadOnly`].
pub fn require_writable_disk(dir: &Path) -> Result<(), HomeError> {
    // After an error, a file system may refuse writes although its flags still allow them.
    let mut outcome = try_open_for_writing(&dir.join(LOCK_FILE));
    if outcome
        .as_ref()
        .is_err_and(|error| error.kind() == io::ErrorKind::NotFound)
    {
        outcome = tempfile::tempfile_in(dir).map(drop);
    }

    match outcome {
        Err(error) if error.kind() == io::ErrorKind::ReadOnlyFilesystem => {
            Err(HomeError::ReadOnly {
                dir: dir.to_owned(),
            })
        }
        _ => Ok(()),
    }
}

/// Opens an existing file for writing, and closes it unchanged.
pub fn try_open_for_writing(path: &Path) -> io::Result<()> {
    // A pipe that is opened only for writing would wait for a reader.
    File::options().read(true).write(true).open(path).map(drop)
}

/// Folders for a short-lived copy of a home. Those in memory come first, since they leave no trace
/// and still work when the system's disk does not.
#[must_use]
pub fn scratch_folders() -> Vec<PathBuf> {
    let mut folders = Vec::new();
    if cfg!(target_os = "linux") {
        folders.push(PathBuf::from("/dev/shm"));
    }
    folders.push(std::env::temp_dir());
    folders
}

/// Checks that `dir` is a directory of this user's.
///
/// # Errors
/// [`HomeError::Missing`], [`HomeError::NotADirectory`] or [`HomeError::OwnedByAnother`].
/// [`HomeError::Io`] if it can't be examined.
pub fn require_owned(dir: &Path) -> Result<(), HomeError> {
    let metadata = if_found(fs::metadata(dir)).with_path(dir)?;
    let metadata = metadata.ok_or_else(|| HomeError::Missing {
        dir: dir.to_owned(),
    })?;
    if !metadata.is_dir() {
        return Err(HomeError::NotADirectory {
            dir: dir.to_owned(),
        });
    }

    match system::other_owner(dir).with_path(dir)? {
        Some(owner) => Err(HomeError::OwnedByAnother {
            dir: dir.to_owned(),
            owner,
        }),
        None => Ok(()),
    }
}

/// Creates `dir` and its parents, privately and durably. An existing directory is left unchanged.
pub fn create_directory(dir: &Path) -> io::Result<()> {
    if dir.is_dir() {
        return Ok(());
    }

    let parent = dir
        .parent()
        .filter(|parent| !parent.as_os_str().is_empty())
        .unwrap_or(Path::new("."));

    // A drive that does not exist has no parent that could be made.
    if dir.parent().is_some() {
        create_directory(parent)?;
    }

    match system::create_directory(dir) {
        Err(error) if error.kind() == io::ErrorKind::AlreadyExists && dir.is_dir() => {}
        result => result?,
    }
    sync_directory(parent)
}

/// Removes a file or a directory tree, if it exists.
pub fn remove(path: &Path) -> io::Result<()> {
    let removed = if path.is_dir() {
        fs::remove_dir_all(path)
    } else {
        fs::remove_file(path)
    };
    if_found(removed)?;
    Ok(())
}

/// Turns the error "not found" into `None`.
pub fn if_found<T>(result: io::Result<T>) -> io::Result<Option<T>> {
    match result {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        result => result.map(Some),
    }
}

/// Opens a file of the home for reading. A pipe or a device is refused, since reading it may never
/// end.
///
/// # Errors
/// `IsADirectory` for a directory, `InvalidInput` for anything else that is not a regular file, or
/// the system's error.
pub fn open_file(path: &Path) -> io::Result<File> {
    let file = system::open_nonblocking(path)?;
    match file.metadata()?.file_type() {
        kind if kind.is_file() => Ok(file),
        kind if kind.is_dir() => Err(io::ErrorKind::IsADirectory.into()),
        _ => Err(io::Error::new(io::ErrorKind::InvalidInput, "not a file")),
    }
}

/// The temporary path that [`replace_file`] uses. A killed process may leave that file behind.
#[must_use]
pub fn temporary_path(path: &Path) -> PathBuf {
    let mut name = path.as_os_str().to_owned();
    name.push(NEW_SUFFIX);
    name.into()
}

/// Creates or replaces a private file, atomically and durably.
///
/// # Errors
/// `InvalidInput` if `path` names no file, or the system's error. The old file is intact unless
/// only the final sync failed.
pub fn replace_file(path: &Path, content: &[u8]) -> io::Result<()> {
    let (Some(dir), Some(_)) = (path.parent(), path.file_name()) else {
        return Err(io::Error::new(
            io::ErrorKind::InvalidInput,
            "not the path of a file",
        ));
    };

    let dir = if dir.as_os_str().is_empty() {
        Path::new(".")
    } else {
        dir
    };
    let temporary = temporary_path(path);

    // A temporary file that a crash left behind may have another mode.
    if_found(fs::remove_file(&temporary))?;

    let replaced =
        write_new_file(&temporary, content).and_then(|()| system::rename(&temporary, path));
    if let Err(error) = replaced {
        let _ = fs::remove_file(&temporary);
        return Err(error);
    }
    sync_directory(dir)
}

/// Creates a private file that must not exist yet, and makes its content durable.
fn write_new_file(path: &Path, content: &[u8]) -> io::Result<()> {
    let mut file = file::private().create_new(true).open(path)?;
    if cfg!(windows) {
        file::make_private(&file, path)?;
    }
    file.write_all(content)?;
    file::sync(&file)
}

/// Gives a temporary file on any disk its name in the same directory, durably. An existing file of
/// that name is an error, unless it is to be replaced.
///
/// # Errors
/// `AlreadyExists` if the name is taken and `replaces` is false, or the system's error.
pub fn persist(file: NamedTempFile, to: &Path, replaces: bool) -> io::Result<()> {
    file::sync(file.as_file())?;
    let dir = file.path().parent().map(Path::to_owned).unwrap_or_default();

    // A failed attempt returns the file, which the next attempt needs.
    let mut pending = Some(file);
    system::retry_while_open(|| {
        let file = pending.take().ok_or(io::ErrorKind::NotFound)?;
        let renamed = if replaces {
            file.persist(to)
        } else {
            persist_as_new(file, to)
        };
        match renamed {
            Ok(_) => Ok(()),
            Err(failure) => {
                pending = Some(failure.file);
                Err(failure.error)
            }
        }
    })?;
    sync_directory(&dir)
}

/// Gives a file a name that must be free.
///
/// That needs an exclusive rename or a hard link, and some disks have neither, such as exFAT
/// through FUSE. Each says so with another error, so any error leads to the second way. If the disk
/// really fails, that way fails too.
fn persist_as_new(file: NamedTempFile, to: &Path) -> Result<File, PersistError> {
    file.persist_noclobber(to).or_else(|failure| {
        if failure.error.kind() == io::ErrorKind::AlreadyExists {
            Err(failure)
        } else {
            reserve_and_replace(failure.file, to)
        }
    })
}

/// Takes a free name with an empty file, and then replaces that file.
fn reserve_and_replace(file: NamedTempFile, to: &Path) -> Result<File, PersistError> {
    if let Err(error) = File::create_new(to).map(drop) {
        return Err(PersistError { error, file });
    }
    file.persist(to).inspect_err(|_| {
        let _ = fs::remove_file(to);
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_new_home_is_private_and_has_one_owner_at_a_time() {
        let outside = tempfile::tempdir().unwrap();
        let dir = outside.path().join("Zoë Müller/allod");
        create_directory(&dir).unwrap();
        let home = Home::open(&dir).unwrap();
        assert_eq!(file::shared(&dir), None);
        assert_eq!(
            Home::open(&dir).unwrap_err(),
            HomeError::InUse {
                process: Some(std::process::id())
            }
        );
        home.remove_lock().unwrap();
        assert_eq!(fs::read_dir(&dir).unwrap().count(), 0);
    }

    #[test]
    fn without_hard_links_a_file_still_takes_only_a_free_name() {
        let dir = tempfile::tempdir().unwrap();
        let to = dir.path().join("export");
        let save = |content: &str| {
            let mut file = NamedTempFile::new_in(&dir).unwrap();
            file.write_all(content.as_bytes()).unwrap();
            reserve_and_replace(file, &to).map_err(|failure| failure.error.kind())
        };

        save("first").unwrap();
        assert_eq!(save("second").unwrap_err(), io::ErrorKind::AlreadyExists);
        assert_eq!(fs::read(&to).unwrap(), b"first");
        assert_eq!(fs::read_dir(&dir).unwrap().count(), 1);
    }

    #[test]
    fn a_pinned_file_can_be_replaced_and_keeps_its_content() {
        let outside = tempfile::tempdir().unwrap();
        let path = outside.path().join("vault");
        replace_file(&path, b"first").unwrap();
        let pinned = Pinned::with_content(&path).unwrap();
        assert!(pinned.is_in_place());

        replace_file(&path, b"second").unwrap();
        assert!(!pinned.is_in_place());
        fs::remove_file(&path).unwrap();
        assert_eq!(
            (pinned.is_in_place(), pinned.content().unwrap().to_vec()),
            (false, b"first".to_vec())
        );
    }

    #[test]
    fn a_file_is_replaced_although_somebody_reads_it_for_a_moment() {
        let outside = tempfile::tempdir().unwrap();
        let path = outside.path().join("vault");
        replace_file(&path, b"first").unwrap();
        let reading = open_file(&path).unwrap();
        std::thread::spawn(move || {
            (
                std::thread::sleep(std::time::Duration::from_millis(200)),
                drop(reading),
            )
        });
        replace_file(&path, b"second").unwrap();
        assert_eq!(fs::read(&path).unwrap(), b"second");
    }

    #[test]
    fn a_home_that_is_missing_or_a_file_is_named() {
        let outside = tempfile::tempdir().unwrap();
        let dir = outside.path().join("allod");
        assert_eq!(
            Home::open(&dir).unwrap_err(),
            HomeError::Missing { dir: dir.clone() }
        );

        fs::write(&dir, "").unwrap();
        assert_eq!(
            Home::open(&dir).unwrap_err(),
            HomeError::NotADirectory { dir }
        );
    }

    #[test]
    fn a_replaced_file_is_whole_private_and_alone() {
        let outside = tempfile::tempdir().unwrap();
        let path = outside.path().join("vault");
        fs::write(outside.path().join("vault.new"), "left by a crash").unwrap();
        for content in ["first", "2nd"] {
            replace_file(&path, content.as_bytes()).unwrap();
            assert_eq!(fs::read_to_string(&path).unwrap(), content);
            assert_eq!(file::shared(&path), None);
        }
        assert_eq!(fs::read_dir(outside.path()).unwrap().count(), 1);
    }

    #[test]
    fn a_file_that_cannot_be_replaced_stays() {
        let outside = tempfile::tempdir().unwrap();
        let path = outside.path().join("vault");
        fs::create_dir(&path).unwrap();
        assert!(replace_file(&path, b"new").is_err());
        assert!(path.is_dir());
        assert_eq!(fs::read_dir(outside.path()).unwrap().count(), 1);
        assert!(replace_file(Path::new("/"), b"new").is_err());
    }
}
