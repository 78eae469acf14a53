//! Saves a letter as files, for the commands that write one.

use std::{
    io::Write,
    path::{Path, PathBuf},
};

use allod_api::{Letter, Who};
use allod_export::letter_file::{self, FORMATS};

use super::{
    error::{AtPath, CliResult},
    new_file::{IfExists, NewFile},
    screen::eprint_message,
};

/// The limit of the numbers that set apart letters of the same name and day.
const NUMBERED_MAX: u32 = 100;

/// Writes the files that [`output_paths`] names and returns their paths. No file is replaced.
pub fn save(
    letter: &Letter,
    destination: Option<&Path>,
    stem: &str,
    enclosed: &[Letter],
) -> CliResult<Vec<String>> {
    let mut written = Vec::new();
    for (format, path) in output_paths(destination, stem) {
        let bytes = letter_file::render_file(letter, format, enclosed);
        written.push(write_new(&path, &bytes)?);

        let missing_glyphs = letter_file::unprintable_characters(letter);
        if format == "pdf" && !missing_glyphs.is_empty() {
            eprint_message(msg!("letter-font-lacks", letters = missing_glyphs));
        }
    }
    Ok(written)
}

/// The formats and paths of a letter's files. If `destination` has one of the [`FORMATS`] as its
/// extension, it is the only file. Otherwise all three are named after `destination`, or after
/// `stem` if `destination` is a folder or absent.
pub fn output_paths(destination: Option<&Path>, stem: &str) -> Vec<(&'static str, PathBuf)> {
    let base = match destination {
        Some(folder) if is_folder(folder) => folder.join(stem),
        Some(file) => file.to_owned(),
        None => stem.into(),
    };

    let extension = base.extension().unwrap_or_default();
    let named_format = FORMATS
        .into_iter()
        .find(|format| extension.eq_ignore_ascii_case(format));
    match named_format {
        Some(format) => vec![(format, base)],
        None => FORMATS
            .map(|format| (format, format!("{}.{format}", base.display()).into()))
            .into(),
    }
}

/// Whether the path is a folder, or is written as one with a final separator.
pub fn is_folder(path: &Path) -> bool {
    path.is_dir() || path.to_string_lossy().ends_with(std::path::is_separator)
}

/// Returns `stem`, with a number if the folder has a letter of that name already.
pub fn find_unused_stem(destination: Option<&Path>, stem: &str) -> String {
    let is_free = |stem: &String| {
        output_paths(destination, stem)
            .iter()
            .all(|(_, path)| !path.exists())
    };
    let numbered = (2..NUMBERED_MAX).map(|number| format!("{stem}-{number}"));
    std::iter::once(stem.to_owned())
        .chain(numbered)
        .find(is_free)
        .unwrap_or_else(|| stem.to_owned())
}

/// Writes a file that only its owner can read, and returns its path.
pub fn write_new(path: &Path, bytes: &[u8]) -> CliResult<String> {
    let mut file = NewFile::create(path, IfExists::Fail)?;
    file.write_all(bytes).at_path(path)?;
    file.finish()?;
    Ok(path.display().to_string())
}

/// Prints how to address a letter whose recipient the person has not confirmed.
pub fn say_how_to_address(who: &Who) {
    let facts = facts!(name = &who.company, who = who.letter_handle());
    if who.needs_country {
        eprint_message(msg!("companies-next-country", ..facts));
    }
    eprint_message(msg!(
        address_hint_id(who),
        claims = who.claimed_by(),
        ..facts
    ));
}

/// The message that says how to give a company's letters a confirmed recipient.
pub fn address_hint_id(who: &Who) -> &'static str {
    if who.guessed {
        "companies-next-check"
    } else if who.claims.is_empty() {
        "companies-next-address"
    } else {
        "companies-next-choose"
    }
}
