//! Saves a letter as files, for the commands that write one.

use std::{
    io::Write,
    path::{Path, PathBuf},
};

use super::{
    error::{CliError, Done},
    new_file::{Former, NewFile},
    screen::Screen,
};
use crate::{
    letter::{FORMATS, Letter},
    messages::Facts,
};

impl Letter {
    /// Writes the files that [`places`] names and returns their paths. No file is replaced.
    pub fn save(&self, screen: &Screen, to: Option<&Path>, stem: &str, enclosed: &[Self]) -> Done<Vec<String>> {
        let mut written = Vec::new();
        for (format, path) in places(to, stem) {
            written.push(write_new(&path, &self.file(format, enclosed))?);
            let missing = self.missing();
            if format == "pdf" && !missing.is_empty() {
                screen.note(&screen.text("letter-font-lacks", &Facts::none().text("letters", missing)));
            }
        }
        Ok(written)
    }
}

/// The formats and paths of a letter's files. If `to` has one of the [`FORMATS`] as its extension, it is the only file.
/// Otherwise all three are named after `to`, or after `stem` if `to` is a folder or absent.
pub fn places(to: Option<&Path>, stem: &str) -> Vec<(&'static str, PathBuf)> {
    let base = match to {
        Some(folder) if folder.is_dir() || folder.to_string_lossy().ends_with('/') => folder.join(stem),
        Some(file) => file.to_owned(),
        None => stem.into(),
    };
    match FORMATS.into_iter().find(|format| base.extension().is_some_and(|ending| ending.eq_ignore_ascii_case(format)))
    {
        Some(format) => vec![(format, base)],
        None => FORMATS.map(|format| (format, format!("{}.{format}", base.display()).into())).into(),
    }
}

/// Writes a file that only its owner can read, and returns its path.
pub fn write_new(path: &Path, bytes: &[u8]) -> Done<String> {
    let mut file = NewFile::begin(path, Former::Kept)?;
    file.write_all(bytes).map_err(|error| CliError::file(path, &error))?;
    file.finish()?;
    Ok(path.display().to_string())
}
