//! Checks and locks the home directory, and replaces small files in it.
//!
//! The home has mode 0700, and is refused if others have access. One process at a time locks it. The system releases
//! the lock with the process, so a crash needs no clean-up. The directory is locked as well as the lock file, so
//! deleting that file lets no second process in. Files are replaced atomically, even across a power cut.

use std::{
    fs::{self, DirBuilder, File, OpenOptions, TryLockError},
    io::{self, Read, Seek, Write},
    os::unix::fs::{DirBuilderExt, FileExt, MetadataExt, OpenOptionsExt},
    path::{Path, PathBuf},
};

use etcetera::BaseStrategy;
use zeroize::Zeroizing;

use crate::file;

/// The name of the settings file. A folder is a home once it has this file.
pub const SETTINGS_FILE: &str = "config.toml";
/// The file whose lock says that a process owns the home.
const LOCK_FILE: &str = "lock";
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
    /// Another user owns it. If root used it, root's new files would keep the owner's node from starting.
    #[error("{} belongs to user {owner}", dir.display())]
    OfAnother { dir: PathBuf, owner: u32 },
    /// Someone other than its owner may read or enter it.
    #[error("others may read {}: its mode is {mode:o}", path.display())]
    OpenToOthers { path: PathBuf, mode: u32 },
    /// Another process holds the lock. Its id comes from the lock file.
    #[error("another process holds this home{}", process.map(|id| format!(": {id}")).unwrap_or_default())]
    InUse { process: Option<u32> },
    /// A system call failed.
    #[error("{}: {detail}", path.display())]
    Io { path: PathBuf, detail: String },
}

/// An open file or directory with the path at which it was found. That path may later lead to another one.
#[derive(Debug)]
pub struct Pinned {
    path: PathBuf,
    found: File,
}

impl Pinned {
    /// Opens the file or directory that is at this path now.
    pub fn of(path: &Path) -> io::Result<Self> {
        // Opening a FIFO would block otherwise.
        let found = OpenOptions::new().read(true).custom_flags(libc::O_NONBLOCK).open(path)?;
        Ok(Self { path: path.to_owned(), found })
    }

    /// The path at which it was opened.
    #[must_use]
    pub fn path(&self) -> &Path {
        &self.path
    }

    /// Reads the file, even if it has been moved or removed.
    pub fn content(&self) -> io::Result<Zeroizing<Vec<u8>>> {
        let length = usize::try_from(self.found.metadata()?.len()).map_err(io::Error::other)?;
        let mut content = Zeroizing::new(vec![0; length]);
        self.found.read_exact_at(&mut content, 0)?;
        Ok(content)
    }

    /// Whether its path still leads to it, as far as the operating system can say.
    #[must_use]
    pub fn is_kept(&self) -> bool {
        let (Ok(found), at_path) = (self.found.metadata(), fs::metadata(&self.path)) else { return true };
        match at_path {
            Ok(at_path) => (at_path.dev(), at_path.ino()) == (found.dev(), found.ino()),
            Err(error) => !matches!(error.kind(), io::ErrorKind::NotFound | io::ErrorKind::NotADirectory),
        }
    }
}

/// A locked home. Dropping it releases the lock.
#[derive(Debug)]
pub struct Home {
    /// The directory, which is locked too if the file system supports that.
    place: Pinned,
    /// Held for its lock.
    _lock: File,
}

impl Home {
    /// Checks an existing home and locks it.
    pub fn open(dir: &Path) -> Result<Self, HomeError> {
        confirm_private(dir)?;
        let path = dir.join(LOCK_FILE);
        let lock = file::private().read(true).open(&path);
        let mut lock = lock.map_err(|error| io_error(&path, &error))?;
        match lock.try_lock() {
            Ok(()) => {}
            Err(TryLockError::WouldBlock) => return Err(HomeError::InUse { process: process_in(&mut lock) }),
            Err(TryLockError::Error(error)) => return Err(io_error(&path, &error)),
        }
        // Some file systems, such as NFS, can't lock directories. The lock file must suffice there.
        let place = Pinned::of(dir).map_err(|error| io_error(dir, &error))?;
        if let Err(TryLockError::WouldBlock) = place.found.try_lock() {
            return Err(HomeError::InUse { process: None });
        }
        // The process id is only informative, so it needs no sync, and a full disk may refuse it.
        let _ = lock.set_len(0).and_then(|()| lock.rewind()).and_then(|()| writeln!(lock, "{}", std::process::id()));
        Ok(Self { place, _lock: lock })
    }

    /// The directory's path.
    #[must_use]
    pub fn dir(&self) -> &Path {
        self.place.path()
    }

    /// The open directory.
    #[must_use]
    pub fn place(&self) -> &Pinned {
        &self.place
    }
}

/// The home of a person who names none, in the system's folder for their data.
#[must_use]
pub fn usual() -> Option<PathBuf> {
    Some(etcetera::choose_base_strategy().ok()?.data_dir().join("allod"))
}

/// Checks that `dir` is a directory of this user's that nobody else can enter.
pub fn confirm_private(dir: &Path) -> Result<(), HomeError> {
    let shared = file::mode_if_shared(&confirm_own(dir)?);
    shared.map_or(Ok(()), |mode| Err(HomeError::OpenToOthers { path: dir.to_owned(), mode }))
}

/// Checks that `dir` is a directory of this user's.
pub fn confirm_own(dir: &Path) -> Result<fs::Metadata, HomeError> {
    let metadata = if_found(fs::metadata(dir)).map_err(|error| io_error(dir, &error))?;
    let metadata = metadata.ok_or_else(|| HomeError::Missing { dir: dir.to_owned() })?;
    if !metadata.is_dir() {
        return Err(HomeError::NotADirectory { dir: dir.to_owned() });
    }
    if metadata.uid() != own_user() {
        return Err(HomeError::OfAnother { dir: dir.to_owned(), owner: metadata.uid() });
    }
    Ok(metadata)
}

/// Creates `dir` and its parents, privately and durably. An existing directory is left unchanged.
pub fn create_directory(dir: &Path) -> io::Result<()> {
    if dir.is_dir() {
        return Ok(());
    }
    let parent = dir.parent().filter(|parent| !parent.as_os_str().is_empty()).unwrap_or(Path::new("."));
    create_directory(parent)?;
    match DirBuilder::new().mode(0o700).create(dir) {
        Err(error) if error.kind() == io::ErrorKind::AlreadyExists && dir.is_dir() => {}
        made => made?,
    }
    sync_directory(parent)
}

/// Removes a file or a directory tree, if it exists.
pub fn remove(path: &Path) -> io::Result<()> {
    if_found(if path.is_dir() { fs::remove_dir_all(path) } else { fs::remove_file(path) }).map(drop)
}

/// Turns the error "not found" into `None`.
pub fn if_found<T>(result: io::Result<T>) -> io::Result<Option<T>> {
    match result {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        result => result.map(Some),
    }
}

/// Makes the names in `dir` durable.
pub fn sync_directory(dir: &Path) -> io::Result<()> {
    File::open(dir)?.sync_all()
}

/// Opens a file of the home for reading. A pipe or a device is refused, since reading it may never end.
pub fn open_file(path: &Path) -> io::Result<File> {
    let file = OpenOptions::new().read(true).custom_flags(libc::O_NONBLOCK).open(path)?;
    match file.metadata()?.file_type() {
        kind if kind.is_file() => Ok(file),
        kind if kind.is_dir() => Err(io::ErrorKind::IsADirectory.into()),
        _ => Err(io::Error::new(io::ErrorKind::InvalidInput, "not a file")),
    }
}

/// The temporary path that [`replace_file`] uses. A killed process may leave that file behind.
#[must_use]
pub fn unfinished(path: &Path) -> PathBuf {
    let mut name = path.as_os_str().to_owned();
    name.push(NEW_SUFFIX);
    name.into()
}

/// Creates or replaces a file with mode 0600, atomically and durably.
pub fn replace_file(path: &Path, content: &[u8]) -> io::Result<()> {
    let (Some(dir), Some(_)) = (path.parent(), path.file_name()) else {
        return Err(io::Error::new(io::ErrorKind::InvalidInput, "not the path of a file"));
    };
    let dir = if dir.as_os_str().is_empty() { Path::new(".") } else { dir };
    let new = unfinished(path);
    // A temporary file that a crash left behind may have another mode.
    if_found(fs::remove_file(&new))?;
    let written = file::private().create_new(true).open(&new).and_then(|mut file| {
        file.write_all(content)?;
        file.sync_all()
    });
    written.and_then(|()| fs::rename(&new, path)).inspect_err(|_| {
        let _ = fs::remove_file(&new);
    })?;
    sync_directory(dir)
}

fn process_in(lock: &mut File) -> Option<u32> {
    let mut text = String::new();
    lock.take(16).read_to_string(&mut text).ok()?;
    text.trim().parse().ok()
}

fn io_error(path: &Path, error: &io::Error) -> HomeError {
    HomeError::Io { path: path.to_owned(), detail: error.to_string() }
}

/// The effective user id of this process.
#[must_use]
#[expect(unsafe_code, reason = "the standard library does not tell the user")]
pub fn own_user() -> u32 {
    // SAFETY: has no arguments and cannot fail.
    unsafe { libc::geteuid() }
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::PermissionsExt;

    use super::*;

    fn mode(path: &Path) -> u32 {
        fs::metadata(path).unwrap().permissions().mode() & 0o777
    }

    fn create(dir: &Path) -> Result<Home, HomeError> {
        create_directory(dir).unwrap();
        Home::open(dir)
    }

    #[test]
    fn a_home_is_made_for_its_owner_alone() {
        let outside = tempfile::tempdir().unwrap();
        let dir = outside.path().join("deep/allod");
        let home = create(&dir).unwrap();
        assert_eq!(home.dir(), dir);
        assert_eq!(mode(&dir), 0o700);
        assert_eq!(mode(&dir.join(LOCK_FILE)), 0o600);
    }

    #[test]
    fn a_home_that_others_may_enter_is_refused() {
        let outside = tempfile::tempdir().unwrap();
        let dir = outside.path().join("allod");
        drop(create(&dir).unwrap());
        fs::set_permissions(&dir, fs::Permissions::from_mode(0o710)).unwrap();
        assert_eq!(Home::open(&dir).unwrap_err(), HomeError::OpenToOthers { path: dir.clone(), mode: 0o710 });
        assert_eq!(create(&dir).unwrap_err(), HomeError::OpenToOthers { path: dir, mode: 0o710 });
    }

    #[test]
    fn a_home_of_another_user_is_refused_and_left_as_it_is() {
        let outside = tempfile::tempdir().unwrap();
        let dir = outside.path().join("allod");
        create_directory(&dir).unwrap();
        let owner = own_user() + 1;
        if std::os::unix::fs::chown(&dir, Some(owner), None).is_err() {
            println!("skipped: only root can give a directory away");
            return;
        }
        assert_eq!(Home::open(&dir).unwrap_err(), HomeError::OfAnother { dir: dir.clone(), owner });
        assert_eq!(fs::read_dir(&dir).unwrap().count(), 0);
    }

    #[test]
    fn a_home_that_is_missing_or_a_file_is_named() {
        let outside = tempfile::tempdir().unwrap();
        let dir = outside.path().join("allod");
        assert_eq!(Home::open(&dir).unwrap_err(), HomeError::Missing { dir: dir.clone() });
        fs::write(&dir, "").unwrap();
        assert_eq!(Home::open(&dir).unwrap_err(), HomeError::NotADirectory { dir });
    }

    #[test]
    fn a_second_owner_is_told_the_first_ones_number() {
        let outside = tempfile::tempdir().unwrap();
        let dir = outside.path().join("allod");
        let first = create(&dir).unwrap();
        assert_eq!(Home::open(&dir).unwrap_err(), HomeError::InUse { process: Some(std::process::id()) });
        fs::write(dir.join(LOCK_FILE), "no number").unwrap();
        assert_eq!(Home::open(&dir).unwrap_err(), HomeError::InUse { process: None });
        // Somebody removes the lock file because it looks stale.
        fs::remove_file(dir.join(LOCK_FILE)).unwrap();
        assert_eq!(Home::open(&dir).unwrap_err(), HomeError::InUse { process: None });
        drop(first);
        // Another test's child process may hold the lock between fork and exec.
        std::iter::repeat_with(|| Home::open(&dir)).take(100_000).find_map(Result::ok).unwrap();
        assert_eq!(fs::read_to_string(dir.join(LOCK_FILE)).unwrap(), format!("{}\n", std::process::id()));
    }

    #[test]
    fn a_home_that_was_moved_or_replaced_or_removed_is_not_in_its_place() {
        let outside = tempfile::tempdir().unwrap();
        let (dir, away) = (outside.path().join("allod"), outside.path().join("away"));
        let home = create(&dir).unwrap();
        assert!(home.place().is_kept());
        fs::rename(&dir, &away).unwrap();
        assert!(!home.place().is_kept());
        fs::create_dir(&dir).unwrap();
        assert!(!home.place().is_kept());
        fs::remove_dir(&dir).unwrap();
        fs::rename(&away, &dir).unwrap();
        assert!(home.place().is_kept());
        fs::remove_dir_all(&dir).unwrap();
        assert!(!home.place().is_kept());
    }

    #[test]
    fn a_disk_in_the_place_of_another_is_known_though_their_top_directories_have_the_same_number() {
        let number = |dir: &Path| fs::metadata(dir).map(|found| (found.ino(), found.dev())).ok();
        let disks = ["/proc", "/sys", "/dev", "/dev/shm"].map(Path::new);
        let alike = |one: &Path, other: &Path| match (number(one), number(other)) {
            (Some(one), Some(other)) => one.0 == other.0 && one.1 != other.1,
            _ => false,
        };
        let pairs = disks.iter().flat_map(|one| disks.iter().map(move |other| (one, other)));
        let Some((one, other)) = pairs.into_iter().find(|(one, other)| alike(one, other)) else {
            println!("not applicable: no two of the system's own disks have the same number");
            return;
        };
        let outside = tempfile::tempdir().unwrap();
        let dir = outside.path().join("allod");
        std::os::unix::fs::symlink(one, &dir).unwrap();
        let place = Pinned::of(&dir).unwrap();
        assert!(place.is_kept());
        fs::remove_file(&dir).unwrap();
        std::os::unix::fs::symlink(other, &dir).unwrap();
        assert!(!place.is_kept());
    }

    #[test]
    fn a_pipe_or_a_device_is_refused_and_not_waited_for() {
        let outside = tempfile::tempdir().unwrap();
        let pipe = outside.path().join("pipe");
        assert!(std::process::Command::new("mkfifo").arg(&pipe).status().unwrap().success());
        for path in [pipe.as_path(), Path::new("/dev/zero"), outside.path()] {
            assert!(open_file(path).is_err(), "{}", path.display());
        }
        fs::write(outside.path().join("vault"), "").unwrap();
        open_file(&outside.path().join("vault")).unwrap();
    }

    #[test]
    fn a_replaced_file_is_whole_private_and_alone() {
        let outside = tempfile::tempdir().unwrap();
        let path = outside.path().join("vault");
        fs::write(outside.path().join("vault.new"), "left by a crash").unwrap();
        for content in ["first", "2nd"] {
            replace_file(&path, content.as_bytes()).unwrap();
            assert_eq!(fs::read_to_string(&path).unwrap(), content);
            assert_eq!(mode(&path), 0o600);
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
