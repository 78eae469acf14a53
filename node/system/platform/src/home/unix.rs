//! The home on Linux and macOS. It has mode 0700, and its directory is locked as well as its lock
//! file.

use std::{
    fs::{self, DirBuilder, File, OpenOptions, TryLockError},
    io,
    os::unix::fs::{DirBuilderExt, FileExt, MetadataExt, OpenOptionsExt},
    path::{Path, PathBuf},
};

use etcetera::BaseStrategy;
use zeroize::Zeroizing;

use super::{User, own_user};
use crate::file;

/// An open file or directory. While it is open, no other gets its number.
#[derive(Debug)]
pub struct OpenFile(File);

impl OpenFile {
    pub fn at(path: &Path) -> io::Result<Self> {
        open_nonblocking(path).map(Self)
    }

    pub fn with_content(path: &Path) -> io::Result<Self> {
        Self::at(path)
    }

    pub fn content(&self) -> io::Result<Zeroizing<Vec<u8>>> {
        let length = usize::try_from(self.0.metadata()?.len()).map_err(io::Error::other)?;
        let mut content = Zeroizing::new(vec![0; length]);
        self.0.read_exact_at(&mut content, 0)?;
        Ok(content)
    }

    /// Whether this path leads to this file.
    pub fn is_at(&self, path: &Path) -> io::Result<bool> {
        let opened = self.0.metadata().map_err(io::Error::other)?;
        let at_path = fs::metadata(path)?;
        Ok((at_path.dev(), at_path.ino()) == (opened.dev(), opened.ino()))
    }

    /// Returns false if another process has locked it. Some file systems, such as NFS, can't lock
    /// directories. The lock file must suffice there.
    pub fn lock(&self) -> bool {
        !matches!(self.0.try_lock(), Err(TryLockError::WouldBlock))
    }
}

/// Returns `None` if another process has locked the file.
pub fn lock(path: &Path) -> io::Result<Option<File>> {
    let file = file::private().read(true).open(path)?;
    match file.try_lock() {
        Ok(()) => Ok(Some(file)),
        Err(TryLockError::WouldBlock) => Ok(None),
        Err(TryLockError::Error(error)) => Err(error),
    }
}

/// `~/.local/share`, or `~/Library/Application Support` on macOS.
pub fn data_folder() -> Option<PathBuf> {
    let folders = etcetera::base_strategy::choose_native_strategy().ok()?;
    Some(folders.data_dir())
}

/// The owner of a directory, unless that is this user.
pub fn other_owner(dir: &Path) -> io::Result<Option<User>> {
    let owner = User(fs::metadata(dir)?.uid().to_string());
    Ok(if owner == own_user() {
        None
    } else {
        Some(owner)
    })
}

pub fn create_directory(dir: &Path) -> io::Result<()> {
    DirBuilder::new().mode(0o700).create(dir)
}

pub fn sync_directory(dir: &Path) -> io::Result<()> {
    file::sync(&File::open(dir)?)
}

/// Opens for reading. A FIFO would block without the flag.
pub fn open_nonblocking(path: &Path) -> io::Result<File> {
    OpenOptions::new()
        .read(true)
        .custom_flags(libc::O_NONBLOCK)
        .open(path)
}

pub use std::fs::rename;

/// Makes the call once, since on Unix an open file can be renamed.
pub fn retry_while_open<T>(mut call: impl FnMut() -> io::Result<T>) -> io::Result<T> {
    call()
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::PermissionsExt;

    use super::*;
    use crate::home::{Home, HomeError, LOCK_FILE, create_directory, open_file};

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
        assert_eq!(
            Home::open(&dir).unwrap_err(),
            HomeError::OpenToOthers {
                path: dir.clone(),
                access: "710".into()
            }
        );
        assert_eq!(
            create(&dir).unwrap_err(),
            HomeError::OpenToOthers {
                path: dir,
                access: "710".into()
            }
        );
    }

    #[test]
    fn a_home_of_another_user_is_refused_and_left_as_it_is() {
        let outside = tempfile::tempdir().unwrap();
        let dir = outside.path().join("allod");
        create_directory(&dir).unwrap();
        let owner = 54_321;
        std::os::unix::fs::chown(&dir, Some(owner), None)
            .expect("only root can give a directory away");
        assert_eq!(
            Home::open(&dir).unwrap_err(),
            HomeError::OwnedByAnother {
                dir: dir.clone(),
                owner: User(owner.to_string())
            }
        );
        assert_eq!(fs::read_dir(&dir).unwrap().count(), 0);
    }

    #[test]
    fn a_second_owner_is_told_the_first_ones_number() {
        let outside = tempfile::tempdir().unwrap();
        let dir = outside.path().join("allod");
        let first = create(&dir).unwrap();
        assert_eq!(
            Home::open(&dir).unwrap_err(),
            HomeError::InUse {
                process: Some(std::process::id())
            }
        );

        fs::write(dir.join(LOCK_FILE), "no number").unwrap();
        assert_eq!(
            Home::open(&dir).unwrap_err(),
            HomeError::InUse { process: None }
        );

        // Somebody removes the lock file because it looks stale.
        fs::remove_file(dir.join(LOCK_FILE)).unwrap();
        assert_eq!(
            Home::open(&dir).unwrap_err(),
            HomeError::InUse { process: None }
        );

        drop(first);
        // Another test's child process may hold the lock between fork and exec.
        std::iter::repeat_with(|| Home::open(&dir))
            .take(100_000)
            .find_map(Result::ok)
            .unwrap();
        assert_eq!(
            fs::read_to_string(dir.join(LOCK_FILE)).unwrap(),
            format!("{}\n", std::process::id())
        );
    }

    #[test]
    fn a_home_that_was_moved_or_replaced_or_removed_is_not_in_its_place() {
        let outside = tempfile::tempdir().unwrap();
        let dir = outside.path().join("allod");
        let away = outside.path().join("away");
        let home = create(&dir).unwrap();
        assert!(home.directory().is_in_place());

        fs::rename(&dir, &away).unwrap();
        assert!(!home.directory().is_in_place());
        fs::create_dir(&dir).unwrap();
        assert!(!home.directory().is_in_place());

        fs::remove_dir(&dir).unwrap();
        fs::rename(&away, &dir).unwrap();
        assert!(home.directory().is_in_place());
        fs::remove_dir_all(&dir).unwrap();
        assert!(!home.directory().is_in_place());
    }

    #[test]
    #[cfg(target_os = "linux")]
    fn a_disk_in_the_place_of_another_is_known_though_their_top_directories_have_the_same_number() {
        let number = |dir: &Path| {
            fs::metadata(dir)
                .map(|found| (found.ino(), found.dev()))
                .ok()
        };
        let disks = ["/proc", "/sys", "/dev", "/dev/shm"].map(Path::new);
        let alike = |one: &Path, other: &Path| match (number(one), number(other)) {
            (Some(one), Some(other)) => one.0 == other.0 && one.1 != other.1,
            _ => false,
        };
        let pairs = disks
            .iter()
            .flat_map(|one| disks.iter().map(move |other| (one, other)));
        let (one, other) = pairs
            .into_iter()
            .find(|(one, other)| alike(one, other))
            .expect("the top directories of /proc and /sys have the same number");
        let outside = tempfile::tempdir().unwrap();
        let dir = outside.path().join("allod");
        std::os::unix::fs::symlink(one, &dir).unwrap();
        let place = crate::home::Pinned::open(&dir).unwrap();
        assert!(place.is_in_place());

        fs::remove_file(&dir).unwrap();
        std::os::unix::fs::symlink(other, &dir).unwrap();
        assert!(!place.is_in_place());
    }

    #[test]
    fn a_pipe_or_a_device_is_refused_and_not_waited_for() {
        let outside = tempfile::tempdir().unwrap();
        let pipe = outside.path().join("pipe");
        assert!(
            std::process::Command::new("mkfifo")
                .arg(&pipe)
                .status()
                .unwrap()
                .success()
        );

        for path in [pipe.as_path(), Path::new("/dev/zero"), outside.path()] {
            assert!(open_file(path).is_err(), "{}", path.display());
        }

        fs::write(outside.path().join("vault"), "").unwrap();
        open_file(&outside.path().join("vault")).unwrap();
    }
}
