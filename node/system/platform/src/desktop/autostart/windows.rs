//! Autostart entries on Windows, which are values of the user's key `Run`.

use std::{
    io,
    path::{Path, PathBuf},
};

use windows_registry::CURRENT_USER;

use super::{Autostart, Manager};

const RUN: &str = r"Software\Microsoft\Windows\CurrentVersion\Run";
/// Windows ignores a longer value.
const LINE_MAX_CHARS: usize = 260;
/// The program beside ours that starts it without a console.
const LAUNCHER: &str = "allodw.exe";

/// The manager of an entry, and its path in the registry.
pub fn locate(name: &str) -> Option<(Manager, PathBuf)> {
    Some((
        Manager::Windows,
        format!(r"HKEY_CURRENT_USER\{RUN}\{name}").into(),
    ))
}

/// The entry's command line, if it exists.
pub fn read(entry: &Autostart) -> Option<String> {
    CURRENT_USER
        .open(RUN)
        .and_then(|key| key.get_string(&entry.name))
        .ok()
}

/// Writes the entry for this command line. The launcher takes the program's place, if it is
/// installed.
pub fn install(entry: &Autostart, arguments: &[String]) -> io::Result<()> {
    let launcher = Path::new(&arguments[0]).with_file_name(LAUNCHER);
    let program = if launcher.exists() {
        launcher.display().to_string()
    } else {
        arguments[0].clone()
    };

    let mut parts = vec![quoted(&program)];
    parts.extend(arguments[1..].iter().map(|argument| quoted(argument)));
    let line = parts.join(" ");
    if line.encode_utf16().count() > LINE_MAX_CHARS {
        return Err(io::Error::other(format!(
            "its paths are longer than {LINE_MAX_CHARS} characters together"
        )));
    }
    Ok(CURRENT_USER.create(RUN)?.set_string(&entry.name, line)?)
}

pub fn remove(entry: &Autostart) -> io::Result<()> {
    Ok(CURRENT_USER.create(RUN)?.remove_value(&entry.name)?)
}

/// Quotes a path. It can't hold a quotation mark, but a final backslash would escape ours.
fn quoted(word: &str) -> String {
    let end = if word.ends_with('\\') { "\\" } else { "" };
    if word.contains('\\') {
        format!("\"{word}{end}\"")
    } else {
        word.to_owned()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_entry_names_its_home_as_it_is_until_it_is_removed() {
        let entry = Autostart::for_home(
            Path::new(r"C:\Zoë Müller\"),
            &format!("test-{}", std::process::id()),
        )
        .unwrap();
        entry.install(None).unwrap();
        let text = entry.text();
        entry.remove().unwrap();
        assert!(
            text.as_ref()
                .unwrap()
                .ends_with(r#".exe" --home "C:\Zoë Müller\\" run --locked"#),
            "{text:?}"
        );
        assert!(
            entry
                .install(Some(&Path::new(r"C:\").join("long".repeat(60))))
                .is_err()
        );
        assert!(!entry.is_installed());
    }
}
