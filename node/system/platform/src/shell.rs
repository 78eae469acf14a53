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
    let arguments = std::env::args_os();
    if !cfg!(windows) {
        return arguments.collect();
    }

    let mut all = Vec::new();
    for argument in arguments {
        match argument.to_str() {
            Some(text) => all.extend(expand_argument(text)),
            None => all.push(argument),
        }
    }
    all
}

/// Expands `~` and wildcards in one argument, as a Unix shell would have.
fn expand_argument(argument: &str) -> Vec<OsString> {
    // Windows takes the end of "C:\My folder\" for an escaped quotation mark.
    let argument = argument
        .strip_suffix('"')
        .filter(|rest| !rest.contains('"') && Path::new(rest).is_dir())
        .unwrap_or(argument);
    let path = if argument.starts_with("~/") || argument.starts_with("~\\") {
        resolve_typed_path(argument)
    } else {
        argument.into()
    };
    expand_wildcards(&path)
        .filter(|found| !found.is_empty())
        .unwrap_or_else(|| vec![path.into()])
}

/// The files that fit a name with `*` or `?`, in any case. It must have an ending or follow a
/// backslash, which no path of a record does.
fn expand_wildcards(pattern: &Path) -> Option<Vec<OsString>> {
    let name = pattern
        .file_name()?
        .to_str()
        .filter(|name| name.contains(['*', '?']))?;
    if !name.contains('.') && !pattern.to_str()?.contains('\\') {
        return None;
    }

    let wildcard = WildMatch::new_case_insensitive(name);
    let mut found = Vec::new();
    for entry in std::fs::read_dir(pattern.with_file_name("."))
        .ok()?
        .flatten()
    {
        let file_name = entry.file_name();
        if wildcard.matches(&file_name.to_string_lossy()) {
            found.push(pattern.with_file_name(file_name).into_os_string());
        }
    }
    found.sort();
    Some(found)
}

/// Resolves a path that the user typed against their own folder. It may have the quotes that
/// Explorer copies with it, begin with a variable such as `%APPDATA%`, or be just a drive.
#[must_use]
pub fn resolve_typed_path(text: &str) -> PathBuf {
    let text = text
        .strip_prefix('"')
        .and_then(|rest| rest.strip_suffix('"'))
        .unwrap_or(text);
    let is_drive = cfg!(windows) && text.ends_with(':');
    let path = if is_drive {
        PathBuf::from(format!("{text}\\"))
    } else {
        PathBuf::from(text)
    };
    if let Some(expanded) = expand_leading_variable(&path) {
        return expanded;
    }

    let relative = path
        .strip_prefix("~")
        .or_else(|_| path.strip_prefix("%USERPROFILE%"))
        .unwrap_or(&path);
    std::env::home_dir().unwrap_or_default().join(relative)
}

/// Replaces a first component such as `%APPDATA%`, if that variable holds an absolute path.
fn expand_leading_variable(path: &Path) -> Option<PathBuf> {
    let mut parts = path.iter();
    let name = parts
        .next()?
        .to_str()?
        .strip_prefix('%')?
        .strip_suffix('%')?;
    let folder = PathBuf::from(std::env::var_os(name)?);
    folder.is_absolute().then(|| folder.join(parts.as_path()))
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

        let of = |word: OsString| expand_argument(word.to_str().unwrap());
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
            expand_argument(&format!("{}\"", folder.path().display())),
            [folder.path()]
        );
        assert_eq!(
            expand_argument("~/notes"),
            [std::env::home_dir().unwrap().join("notes")]
        );

        let variable = if cfg!(windows) { "APPDATA" } else { "HOME" };
        assert_eq!(
            resolve_typed_path(&format!("%{variable}%/a")),
            Path::new(&std::env::var_os(variable).unwrap()).join("a")
        );
    }
}
