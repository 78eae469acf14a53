//! The home on Windows. Its access control list names the owner alone, and all that is made inside
//! inherits it.
//!
//! Windows replaces no file that is open, so nothing here stays open but the lock file. That also
//! keeps the home from being moved.

use std::{
    fs::{self, File, OpenOptions},
    io::{self, Read},
    os::windows::fs::OpenOptionsExt,
    path::{Path, PathBuf},
    thread,
    time::{Duration, Instant},
};

use etcetera::BaseStrategy;
use windows_sys::Win32::{
    Foundation::{
        ERROR_ACCESS_DENIED, ERROR_INVALID_FUNCTION, ERROR_INVALID_HANDLE, ERROR_INVALID_PARAMETER,
        ERROR_NOT_SUPPORTED, ERROR_SHARING_VIOLATION, GENERIC_READ, GENERIC_WRITE,
    },
    Storage::FileSystem::{CreateDirectoryW, FILE_SHARE_READ, READ_CONTROL},
};
use zeroize::Zeroizing;

use super::User;
use crate::{
    file,
    win32::{self, ADMINISTRATORS, Descriptor},
};

/// How long a rename waits for a reader, such as a virus scanner, to close either file.
const READER_TIMEOUT: Duration = Duration::from_secs(10);
/// The most of a pinned file that is kept in memory.
const CONTENT_MAX_BYTES: u64 = 16 << 20;

/// The identity of a file or directory, and its content if that was asked for.
pub struct OpenFile {
    identity: (u32, u64),
    content: Option<Zeroizing<Vec<u8>>>,
}

impl std::fmt::Debug for OpenFile {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.identity.fmt(out)
    }
}

impl OpenFile {
    pub fn at(path: &Path) -> io::Result<Self> {
        Ok(Self {
            identity: win32::identity(path)?,
            content: None,
        })
    }

    pub fn with_content(path: &Path) -> io::Result<Self> {
        let found = Self::at(path)?;
        let mut file = File::open(path)?;
        let length = file.metadata()?.len().min(CONTENT_MAX_BYTES) as usize;
        let mut content = Zeroizing::new(vec![0; length]);
        file.read_exact(&mut content)?;
        Ok(Self {
            content: Some(content),
            ..found
        })
    }

    pub fn content(&self) -> io::Result<Zeroizing<Vec<u8>>> {
        self.content
            .clone()
            .ok_or_else(|| io::ErrorKind::Unsupported.into())
    }

    pub fn is_at(&self, path: &Path) -> io::Result<bool> {
        Ok(win32::identity(path)? == self.identity)
    }

    /// The lock file can't be deleted while it is held, so the directory needs no lock.
    pub fn lock(&self) -> bool {
        true
    }
}

/// Returns `None` if another process holds the file. Others may still read it, which a lock on its
/// bytes would forbid.
pub fn lock(path: &Path) -> io::Result<Option<File>> {
    match file::private().share_mode(FILE_SHARE_READ).open(path) {
        Err(error) if win32::is_one_of(&error, &[ERROR_SHARING_VIOLATION]) => Ok(None),
        opened => opened.map(Some),
    }
}

/// `%LOCALAPPDATA%`. `%APPDATA%` is copied to a user's other computers, where the home would fork
/// its logs.
pub fn data_folder() -> Option<PathBuf> {
    Some(etcetera::base_strategy::Windows::new().ok()?.cache_dir())
}

/// What an administrator makes with raised rights belongs to all administrators. The list then says
/// whose it is.
pub fn other_owner(dir: &Path) -> io::Result<Option<User>> {
    let owner = Descriptor::from_object(&win32::open(dir, READ_CONTROL)?)?.owner()?;
    let is_ours = owner == win32::own_sid() || owner == ADMINISTRATORS;
    Ok(if is_ours { None } else { Some(User(owner)) })
}

#[expect(
    unsafe_code,
    reason = "the standard library gives a new directory the rights of its parent"
)]
pub fn create_directory(dir: &Path) -> io::Result<()> {
    let name = win32::wide(dir);
    let private = Descriptor::private_directory()?;
    // SAFETY: the name has a final zero, and both it and the descriptor outlive the call.
    win32::check(unsafe { CreateDirectoryW(name.as_ptr(), &private.attributes()) })
}

/// NTFS flushes a directory that is open for writing. Other file systems, and directories that may
/// only be added to, refuse that. They offer nothing better, and [`rename`] does not depend on it.
pub fn sync_directory(dir: &Path) -> io::Result<()> {
    const REFUSALS: [u32; 5] = [
        ERROR_ACCESS_DENIED,
        ERROR_INVALID_FUNCTION,
        ERROR_INVALID_HANDLE,
        ERROR_INVALID_PARAMETER,
        ERROR_NOT_SUPPORTED,
    ];
    match win32::open(dir, GENERIC_WRITE).and_then(|dir| dir.sync_all()) {
        Err(error) if win32::is_one_of(&error, &REFUSALS) => Ok(()),
        synced => synced,
    }
}

pub fn open_nonblocking(path: &Path) -> io::Result<File> {
    win32::open(path, GENERIC_READ)
}

/// Renames, and flushes the file under its new name. That writes the file system's journal as far
/// as the rename.
pub fn rename(from: &Path, to: &Path) -> io::Result<()> {
    let file = retry_while_open(|| OpenOptions::new().write(true).open(from))?;
    if to.is_dir() {
        return Err(io::ErrorKind::IsADirectory.into());
    }
    retry_while_open(|| fs::rename(from, to))?;
    file.sync_all()
}

/// Repeats a call while it fails because somebody has the file open.
pub fn retry_while_open<T>(mut call: impl FnMut() -> io::Result<T>) -> io::Result<T> {
    let began = Instant::now();
    let is_open = |error: &io::Error| {
        win32::is_one_of(error, &[ERROR_ACCESS_DENIED, ERROR_SHARING_VIOLATION])
    };
    loop {
        match call() {
            Err(error) if is_open(&error) && began.elapsed() < READER_TIMEOUT => {
                thread::sleep(Duration::from_millis(20));
            }
            outcome => return outcome,
        }
    }
}

#[cfg(test)]
mod tests {
    use std::os::windows::io::AsRawHandle;

    use windows_sys::Win32::Storage::FileSystem::WRITE_DAC;

    use super::*;
    use crate::home::{Home, HomeError, LOCK_FILE};

    #[test]
    fn a_home_that_everyone_may_read_is_refused_until_it_is_private_again() {
        let outside = tempfile::tempdir().unwrap();
        let dir = outside.path().join("allod");
        create_directory(&dir).unwrap();
        let open =
            Descriptor::parse(&format!("D:P(A;;FA;;;{})(A;;FR;;;WD)", win32::own_sid())).unwrap();
        open.apply(
            win32::open(&dir, READ_CONTROL | WRITE_DAC)
                .unwrap()
                .as_raw_handle(),
        )
        .unwrap();
        let refusal = HomeError::OpenToOthers {
            path: dir.clone(),
            access: "Everyone".to_owned(),
        };
        assert_eq!(Home::open(&dir).unwrap_err(), refusal);

        file::make_directory_private(&dir).unwrap();
        let _home = Home::open(&dir).unwrap();
        assert!(fs::remove_file(dir.join(LOCK_FILE)).is_err());
    }
}
