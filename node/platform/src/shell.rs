//! What a person types: arguments and paths on their way in, and quoted names for the commands that
//! we suggest.

mod quoting;

use std::{
    ffi::OsString,
    path::{Path, PathBuf},
};

use wildmatch::WildMatch;

pub use self::quoting::quoted;

/// The program's arguments. On Windows `~\` and patterns such as `*.csv` are expanded here.
#[must_use]
pub fn arguments() -> Vec<OsString> {
    let words = std::env::args_os();
    if !cfg!(windows) {
        return words.collect();
    }
    words
        .flat_map(|word| word.to_str().map_or_else(|| vec![word.clone()], expanded))
        .collect()
}

fn expanded(word: &str) -> Vec<OsString> {
    // Windows takes the end of "C:\My folder\" for an escaped quotation mark.
    let word = word
        .strip_suffix('"')
        .filter(|rest| !rest.contains('"') && Path::new(rest).is_dir())
        .unwrap_or(word);
    let path = if word.starts_with("~/") || word.starts_with("~\\") {
        typed_path(word)
    } else {
        word.into()
    };
    matches(&path)
        .filter(|found| !found.is_empty())
        .unwrap_or_else(|| vec![path.into()])
}

/// The files that fit a name with `*` or `?`, in any case. It must have an ending or follow a
/// backslash, which no path of a record does.
fn matches(pattern: &Path) -> Option<Vec<OsString>> {
    let name = pattern
        .file_name()?
        .to_str()
        .filter(|name| name.contains(['*', '?']))?;
    if !name.contains('.') && !pattern.to_str()?.contains('\\') {
        return None;
    }

    let name = WildMatch::new_case_insensitive(name);
    let fits = |file: &OsString| name.matches(&file.to_string_lossy());
    let names = std::fs::read_dir(pattern.with_file_name("."))
        .ok()?
        .flatten()
        .map(|entry| entry.file_name());
    let mut found = Vec::from_iter(
        names
            .filter(fits)
            .map(|name| pattern.with_file_name(name).into_os_string()),
    );
    found.sort();
    Some(found)
}

/// Resolves a path that the user typed against their own folder. It may have the quotes that
/// Explorer copies with it, begin with a variable such as `%APPDATA%`, or be just a drive.
#[must_use]
pub fn typed_path(text: &str) -> PathBuf {
    let text = text
        .strip_prefix('"')
        .and_then(|rest| rest.strip_suffix('"'))
        .unwrap_or(text);
    let path = PathBuf::from(if cfg!(windows) && text.ends_with(':') {
        format!("{text}\\")
    } else {
        text.to_owned()
    });
    let mut parts = path.iter();
    let variable = parts
        .next()
        .and_then(|first| first.to_str()?.strip_prefix('%')?.strip_suffix('%'));

    if let Some(folder) = variable
        .and_then(std::env::var_os)
        .map(PathBuf::from)
        .filter(|it| it.is_absolute())
    {
        return folder.join(parts.as_path());
    }

    let rest = ["~", "%USERPROFILE%"]
        .iter()
        .find_map(|own| path.strip_prefix(own).ok());
    std::env::home_dir()
        .unwrap_or_default()
        .join(rest.unwrap_or(&path))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn patterns_of_files_are_expanded_and_paths_of_records_are_not() {
        let folder = tempfile::tempdir().unwrap();
        let inside = |name: &str| folder.path().join(name).into_os_string();
        for name in ["b.CSV", "a.csv", "a.txt"] {
            std::fs::write(inside(name), "").unwrap();
        }

        let of = |word: OsString| expanded(word.to_str().unwrap());
        assert_eq!(of(inside("*.csv")), [inside("a.csv"), inside("b.CSV")]);
        assert_eq!(
            of(inside("?.*")),
            [inside("a.csv"), inside("a.txt"), inside("b.CSV")]
        );
        assert_eq!(
            of(inside("b*")),
            [inside(if cfg!(windows) { "b.CSV" } else { "b*" })]
        );

        for word in [
            "*".into(),
            inside("*.ofx"),
            "transaction/*/amount".into(),
            "a/b/c=5\"".into(),
            "~5".into(),
        ] {
            assert_eq!(of(word.clone()), [word]);
        }
        assert_eq!(
            expanded(&format!("{}\"", folder.path().display())),
            [folder.path()]
        );
        assert_eq!(
            expanded("~/notes"),
            [std::env::home_dir().unwrap().join("notes")]
        );

        let variable = if cfg!(windows) { "APPDATA" } else { "HOME" };
        assert_eq!(
            typed_path(&format!("%{variable}%/a")),
            Path::new(&std::env::var_os(variable).unwrap()).join("a")
        );
    }
}
