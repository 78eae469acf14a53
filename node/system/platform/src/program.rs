//! This program's file, which an upgrade may replace while the program runs.

use std::{
    env, fs, io,
    path::{self, Path, PathBuf},
    time::SystemTime,
};

use crate::{file::canonical, home::Pinned};

/// The file from which this process was started.
#[derive(Debug)]
pub struct Program(Pinned);

/// Tells one state of a new program's file from another, since it may still be being written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Replacement {
    size_bytes: u64,
    modified: Option<SystemTime>,
}

impl Program {
    /// Pins the running program. Call it before the working folder changes.
    pub fn running() -> io::Result<Self> {
        Pinned::open(&path()?).map(Self)
    }

    /// Where it was found, and where a newer one will be.
    #[must_use]
    pub fn path(&self) -> &Path {
        self.0.path()
    }

    /// The other file that is at its path now. A program that was only removed has none.
    #[must_use]
    pub fn replacement(&self) -> Option<Replacement> {
        if self.0.is_in_place() {
            return None;
        }
        let metadata = fs::metadata(self.path()).ok()?;
        Some(Replacement {
            size_bytes: metadata.len(),
            modified: metadata.modified().ok(),
        })
    }
}

/// The path by which this program was started. It may be a link, since some package managers
/// upgrade by pointing a link at another file.
pub fn path() -> io::Result<PathBuf> {
    let running = env::current_exe()?;
    let name = PathBuf::from(env::args_os().next().unwrap_or_default());
    let candidates = if name.components().count() > 1 {
        vec![name]
    } else {
        let folders = env::var_os("PATH").unwrap_or_default();
        env::split_paths(&folders)
            .map(|folder| folder.join(&name))
            .collect()
    };

    let target = canonical(&running).unwrap_or_else(|_| running.clone());
    let leads_here = |candidate: &PathBuf| canonical(candidate).is_ok_and(|file| file == target);
    match candidates.into_iter().find(leads_here) {
        Some(found) => path::absolute(found),
        None => Ok(running),
    }
}

#[cfg(test)]
#[cfg(unix)]
mod tests {
    use std::os::unix::fs::symlink;

    use super::*;

    #[test]
    fn a_link_that_leads_to_another_file_is_a_replacement_and_a_removed_one_is_not() {
        let folder = tempfile::tempdir().unwrap();
        let [link, old, new] = ["allod", "old", "new"].map(|name| folder.path().join(name));
        fs::write(&old, "same").unwrap();
        fs::write(&new, "same").unwrap();
        symlink(&old, &link).unwrap();
        let program = Program(Pinned::open(&link).unwrap());
        assert_eq!(program.replacement(), None);

        fs::remove_file(&link).unwrap();
        assert_eq!(program.replacement(), None);

        symlink(&new, &link).unwrap();
        assert!(program.replacement().is_some());
    }
}
