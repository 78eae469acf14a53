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

pub fn place(name: &str) -> Option<(Manager, PathBuf)> {
    Some((
        Manager::Windows,
        format!(r"HKEY_CURRENT_USER\{RUN}\{name}").into(),
    ))
}

pub fn read(entry: &Autostart) -> Option<String> {
    CURRENT_USER
        .open(RUN)
        .and_then(|key| key.get_string(&entry.name))
        .ok()
}

pub fn install(entry: &Autostart, words: &[String]) -> io::Result<()> {
    let launcher =
        Some(Path::new(&words[0]).with_file_name(LAUNCHER)).filter(|launcher| launcher.exists());
    let program = launcher.map_or_else(
        || words[0].clone(),
        |launcher| launcher.display().to_string(),
    );
    let line = Vec::from_iter(
        [&program]
            .into_iter()
            .chain(&words[1..])
            .map(|word| quoted(word)),
    )
    .join(" ");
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
        let entry = Autostart::of(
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
