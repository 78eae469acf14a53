//! Recognises a home below a folder that a sync program copies.
//!
//! Such a program takes the store's files in the middle of a commit, and makes a second copy of the
//! node that somebody may start. Nothing is asked of the program: its root has a known name, or
//! known files.

use std::{fs, path::Path};

use allod_platform::file::{canonical, display_path};
use allod_runtime::doctor::Check;

/// The files that programs keep in the root of what they copy. A `*` stands for any text.
const MARKERS: [(&str, &str); 12] = [
    (".dropbox", "Dropbox"),
    (".dropbox.cache", "Dropbox"),
    (".stfolder", "Syncthing"),
    (".nextcloudsync.log", "Nextcloud"),
    (".owncloudsync.log", "ownCloud"),
    (".sync_*.db", "Nextcloud"),
    ("._sync_*.db", "Nextcloud"),
    (".tmp.driveupload", "Google Drive"),
    (".shortcut-targets-by-id", "Google Drive"),
    (".849C9593-D756-4E56-8D6E-42412F2A707B", "OneDrive"),
    (".SynologyWorkingDirectory", "Synology Drive"),
    (".debris", "MEGA"),
];
/// The names that programs give to that root.
const ROOT_NAMES: [(&str, &str); 9] = [
    ("Dropbox", "Dropbox"),
    ("OneDrive", "OneDrive"),
    ("OneDrive - *", "OneDrive"),
    ("OneDrive-*", "OneDrive"),
    ("Google Drive", "Google Drive"),
    ("GoogleDrive-*", "Google Drive"),
    ("iCloudDrive", "iCloud"),
    ("Mobile Documents", "iCloud"),
    ("pCloudDrive", "pCloud"),
];
/// The entries of one folder that are looked at, since a folder such as `/tmp` may have any number.
const ENTRIES_MAX: usize = 10_000;

/// Reports the program that seems to copy this home, if there is one.
#[must_use]
pub fn check_synced(home: &Path) -> Option<Check> {
    let home = canonical(home).ok()?;
    let user_home = std::env::home_dir().and_then(|dir| canonical(&dir).ok());
    let (root, program) = home
        .ancestors()
        .find_map(|folder| Some((folder, program_of_root(folder, user_home.as_deref())?)))?;

    let check = Check::problem("home", "doctor-home-synced").with_text("program", program);
    Some(check.with_text("path", display_path(root)))
}

fn program_of_root(folder: &Path, user_home: Option<&Path>) -> Option<&'static str> {
    let name = folder.file_name().unwrap_or_default().to_string_lossy();
    if let Some(program) = look_up(&ROOT_NAMES, &name) {
        return Some(program);
    }

    let entries = fs::read_dir(folder).ok()?.flatten().take(ENTRIES_MAX);
    entries
        .filter(|entry| !is_dropbox_settings(&entry.path(), user_home))
        .find_map(|entry| look_up(&MARKERS, &entry.file_name().to_string_lossy()))
}

/// Dropbox keeps its settings in the user's own folder, under the name of its marker.
fn is_dropbox_settings(path: &Path, user_home: Option<&Path>) -> bool {
    path.ends_with(".dropbox")
        && path.is_dir()
        && (path.parent() == user_home || path.join("info.json").exists())
}

fn look_up(table: &[(&str, &'static str)], name: &str) -> Option<&'static str> {
    let matches = |pattern: &str| match pattern.split_once('*') {
        Some((start, end)) => name.starts_with(start) && name.ends_with(end),
        None => name == pattern,
    };
    let (_, program) = table.iter().find(|(pattern, _)| matches(pattern))?;
    Some(program)
}

#[cfg(test)]
mod tests {
    use allod_protocol::model::refusal::Fact;

    use super::*;

    #[test]
    fn a_home_below_a_synced_folder_is_named_and_one_beside_it_is_not() {
        for (marker, home, program) in [
            ("a/.dropbox", "a/b/allod", Some("Dropbox")),
            ("a/.stfolder/x", "a", Some("Syncthing")),
            ("a/.sync_0a1b.db", "a/allod", Some("Nextcloud")),
            ("x", "OneDrive - Acme/allod", Some("OneDrive")),
            ("a/.dropbox", "b/allod", None),
            (".dropbox/info.json", ".local/share/allod", None),
        ] {
            let place = tempfile::tempdir().unwrap();
            let [marker, home] = [marker, home].map(|path| place.path().join(path));
            fs::create_dir_all(marker.parent().unwrap()).unwrap();
            fs::write(&marker, "").unwrap();
            fs::create_dir_all(&home).unwrap();

            let found = check_synced(&home).map(|mut check| check.facts.remove(0).1);
            assert_eq!(
                found,
                program.map(|name| Fact::Text(name.to_owned())),
                "{marker:?}"
            );
        }
    }
}
