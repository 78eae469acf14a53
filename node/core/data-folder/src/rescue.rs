//! A short-lived copy of a home whose disk has turned read-only.
//!
//! A store can't be opened without writing to it, so her data is saved from the copy. The copy is
//! encrypted as the home is. It must never contact anybody, since a peer would then know more than
//! the home does.

use std::{
    fs::{self, File},
    io,
    path::{Path, PathBuf},
};

use allod_platform::{
    file::{self, make_directory_private},
    home::{Home, create_directory, scratch_folders},
};
use allod_runtime::failure::{Failure, NodeRefusal};
use tempfile::TempDir;

use crate::{config, vault_file};

/// What the name of a copy's temporary folder begins with.
const FOLDER_PREFIX: &str = "allod-rescue-";
/// The copy's name in that folder.
const COPY: &str = "home";

/// The copy. Dropping it deletes it.
pub struct RescueCopy {
    /// Tells other rescues that the folder is in use. It is released before the folder is removed.
    _lock: Home,
    folder: TempDir,
}

impl RescueCopy {
    /// Copies a home's settings, vault and store to the first scratch folder that takes them. It
    /// blocks.
    ///
    /// # Errors
    /// `NodeRefusal::RescueFailed` if none does, or if the home can't be read.
    pub fn make(home: &Path) -> Result<Self, Failure> {
        let mut detail = String::new();
        for scratch in scratch_folders() {
            remove_abandoned(&scratch);
            match Self::make_in(&scratch, home) {
                Ok(copy) => return Ok(copy),
                Err(error) => detail = error.to_string(),
            }
        }
        Err(NodeRefusal::RescueFailed { detail }.into())
    }

    /// The folder in which a node can be started.
    #[must_use]
    pub fn home(&self) -> PathBuf {
        self.folder.path().join(COPY)
    }

    fn make_in(scratch: &Path, home: &Path) -> io::Result<Self> {
        let folder = tempfile::Builder::new()
            .prefix(FOLDER_PREFIX)
            .tempdir_in(scratch)?;
        make_directory_private(folder.path())?;
        let copy = Self {
            _lock: Home::open(folder.path()).map_err(io::Error::other)?,
            folder,
        };

        create_directory(&copy.home())?;
        for name in [config::FILE, vault_file::FILE, config::STORE] {
            copy_tree(&home.join(name), &copy.home().join(name))?;
        }
        Ok(copy)
    }
}

/// Copies a file, or a folder with all that is in it.
fn copy_tree(from: &Path, to: &Path) -> io::Result<()> {
    if !from.is_dir() {
        io::copy(&mut File::open(from)?, &mut file::private().open(to)?)?;
        return Ok(());
    }

    create_directory(to)?;
    for entry in fs::read_dir(from)? {
        let name = entry?.file_name();
        copy_tree(&from.join(&name), &to.join(&name))?;
    }
    Ok(())
}

/// Removes the copies that this user's rescues left when they were killed. A failure leaves them
/// for next time.
fn remove_abandoned(scratch: &Path) {
    for entry in fs::read_dir(scratch).into_iter().flatten().flatten() {
        let has_prefix = entry
            .file_name()
            .to_string_lossy()
            .starts_with(FOLDER_PREFIX);
        let is_folder = entry.file_type().is_ok_and(|kind| kind.is_dir());

        // A rescue locks its folder before it copies. The lock is refused on another user's, too.
        let folder = entry.path();
        if has_prefix && is_folder && folder.join(COPY).exists() && Home::open(&folder).is_ok() {
            let _ = fs::remove_dir_all(folder);
        }
    }
}
