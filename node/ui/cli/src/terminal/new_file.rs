//! Writes a new file that only its owner can read.
//!
//! It gets its name only once it is complete and durable, and replaces another file only if the
//! user asked for that.

use std::{
    io::{self, Write},
    path::{Path, PathBuf},
};

use allod_data_folder::{config, init::STORE, vault_file};
use allod_platform::{file, home::persist};
use allod_protocol::model::refusal::Code;
use tempfile::NamedTempFile;

use super::error::{AtPath, CliError, CliResult};

/// What happens to an existing file of the same name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum IfExists {
    Fail,
    /// `--force`.
    Replace,
}

/// A temporary file in the target's directory. Dropping it unfinished deletes it.
pub struct NewFile {
    destination: PathBuf,
    if_exists: IfExists,
    file: NamedTempFile,
}

impl NewFile {
    /// Creates the temporary file.
    ///
    /// # Errors
    /// The name is taken, or no file can be created in the directory.
    pub fn create(destination: &Path, existing: IfExists) -> CliResult<Self> {
        let file_error = |error| CliError::file(destination, &error);
        reject_home_file(destination)?;
        // A device or a directory is never replaced.
        let may_replace = existing == IfExists::Replace && destination.is_file();
        if destination.symlink_metadata().is_ok() && !may_replace {
            return Err(file_error(io::ErrorKind::AlreadyExists.into()));
        }

        let directory = directory_of(destination);
        let file = NamedTempFile::new_in(directory).map_err(|error| match error.kind() {
            io::ErrorKind::NotFound => CliError::failed(
                Code::NotFound,
                msg!("cli-no-such-directory", path = directory.display()),
            ),
            io::ErrorKind::ReadOnlyFilesystem => file_error(error.kind().into()),
            _ => file_error(error),
        })?;

        // On Windows the file inherits the permissions of its folder. A file system without
        // permissions, such as on a memory stick, may refuse the change.
        let _ = file::make_private(file.as_file(), file.path());
        Ok(Self {
            destination: destination.to_owned(),
            if_exists: existing,
            file,
        })
    }

    /// Like [`Self::create`], for content from strangers. The file is marked as downloaded, and
    /// never replaces another.
    pub fn create_untrusted(destination: &Path) -> CliResult<Self> {
        let new_file = Self::create(destination, IfExists::Fail)?;
        let _ = file::mark_as_downloaded(new_file.file.path());
        Ok(new_file)
    }

    /// Gives the file its name, durably.
    ///
    /// # Errors
    /// The disk is full or fails. The temporary file is then deleted.
    pub fn finish(self) -> CliResult {
        let may_replace = self.if_exists == IfExists::Replace;
        persist(self.file, &self.destination, may_replace).at_path(&self.destination)
    }
}

/// The directory that a file is in, even if the path is a bare name.
pub fn directory_of(file: &Path) -> &Path {
    file.parent()
        .filter(|parent| !parent.as_os_str().is_empty())
        .unwrap_or(Path::new("."))
}

/// Refuses the path of a home's keys, settings or store, however it is spelled.
pub fn reject_home_file(path: &Path) -> CliResult {
    let Ok(file) = file::canonical(path) else {
        return Ok(());
    };

    let mut folders = file.ancestors().skip(1);
    if folders.any(|folder| belongs_to_home(&file, folder)) {
        return Err(CliError::usage(msg!(
            "cli-file-is-ours",
            path = path.display()
        )));
    }
    Ok(())
}

/// Whether `folder` is a home, and the canonical `path` is its vault, its settings or in its store.
fn belongs_to_home(path: &Path, folder: &Path) -> bool {
    let resolve = |name: &str| file::canonical(&folder.join(name)).ok();
    let vault = resolve(vault_file::FILE);
    let settings = resolve(config::FILE);
    let store = resolve(STORE);

    // A home on PostgreSQL has no vault.
    let is_home = settings.is_some() && (vault.is_some() || store.is_some());
    is_home
        && [vault, settings, store]
            .iter()
            .flatten()
            .any(|part| path.starts_with(part))
}

impl Write for NewFile {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.file.write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.file.flush()
    }
}

#[cfg(test)]
mod tests {
    use std::{fs, os::unix::fs::PermissionsExt};

    use super::*;

    fn written(to: &Path, existing: IfExists) -> CliResult {
        let mut file = NewFile::create(to, existing)?;
        file.write_all(b"new").unwrap();
        file.finish()
    }

    #[test]
    fn it_is_private_and_whole_and_takes_nobodys_place_unasked() {
        let place = tempfile::tempdir().unwrap();
        let to = place.path().join("file");
        written(&to, IfExists::Fail).unwrap();
        assert_eq!(
            fs::metadata(&to).unwrap().permissions().mode() & 0o777,
            0o600
        );

        fs::write(&to, "former").unwrap();
        assert_eq!(written(&to, IfExists::Fail).unwrap_err().exit_code(), 1);
        assert_eq!(fs::read(&to).unwrap(), b"former");

        written(&to, IfExists::Replace).unwrap();
        assert_eq!(fs::read(&to).unwrap(), b"new");
        assert_eq!(fs::read_dir(place.path()).unwrap().count(), 1);
    }

    #[test]
    fn a_directory_a_socket_and_a_link_to_nothing_are_never_replaced() {
        let place = tempfile::tempdir().unwrap();
        // A socket stands in for a device, since nothing is lost if a failing test replaces it.
        let socket = place.path().join("socket");
        drop(std::os::unix::net::UnixListener::bind(&socket).unwrap());
        let link = place.path().join("link");
        std::os::unix::fs::symlink(place.path().join("nothing"), &link).unwrap();
        for to in [place.path(), &socket, &link] {
            for existing in [IfExists::Fail, IfExists::Replace] {
                assert_eq!(
                    written(to, existing).unwrap_err().exit_code(),
                    1,
                    "{}",
                    to.display()
                );
            }
        }
        assert_eq!(
            written(&place.path().join("no/file"), IfExists::Fail)
                .unwrap_err()
                .exit_code(),
            4
        );
    }

    #[test]
    fn one_that_is_not_finished_leaves_nothing() {
        let place = tempfile::tempdir().unwrap();
        let mut file = NewFile::create(&place.path().join("file"), IfExists::Fail).unwrap();
        file.write_all(b"half").unwrap();
        drop(file);
        assert_eq!(fs::read_dir(place.path()).unwrap().count(), 0);
    }

    #[test]
    fn no_file_of_a_home_is_replaced_even_with_force() {
        let home = tempfile::tempdir().unwrap();
        std::fs::create_dir(home.path().join(STORE)).unwrap();
        for name in ["vault", "config.toml", "store/db", "ana.backup"] {
            std::fs::write(home.path().join(name), "").unwrap();
        }

        let may_replace =
            |name: &str| NewFile::create(&home.path().join(name), IfExists::Replace).is_ok();
        let names = [
            "vault",
            "store/../vault",
            "config.toml",
            "store/db",
            "ana.backup",
        ];
        assert_eq!(names.map(may_replace), [false, false, false, false, true]);
    }
}
