//! A data folder, a relay's folder or a backup of any other format is refused, and stays as it is.

use std::{
    collections::BTreeMap,
    fs,
    path::{Path, PathBuf},
};

use allod_crypto::{
    BackupHeader, BackupSealer, PartPosition, Phrase, backup::BACKUP_HEADER_BYTES, sha256,
};
use allod_harness::{BackgroundCommand, Engine};

use super::archive::{Archive, unpacked};
use crate::backup::restored;

/// Where SQLite's header has `user_version`, which is a relay's format.
const USER_VERSION_OFFSET: usize = 60;

#[test]
fn a_data_folder_of_another_format_is_refused_and_no_byte_changes() {
    for format in [1, 5, 99] {
        let world = unpacked("085e5124");
        let alice = world.uninitialised_node("alice");
        let file = alice.home.join("config.toml");
        let settings = fs::read_to_string(&file).unwrap();
        assert!(settings.contains("format = 2\n"), "{settings}");
        let changed = settings.replace("format = 2\n", &format!("format = {format}\n"));
        fs::write(&file, changed).unwrap();

        assert_refuses_untouched(&alice.home, || {
            BackgroundCommand::start(&mut alice.daemon_command())
        });
    }
}

#[test]
fn a_relays_folder_of_another_format_is_refused_and_no_byte_changes() {
    for (name, database) in [
        ("085e5124-sled", "market.sqlite"),
        ("9288f7e3-sled", "relay.sqlite"),
    ] {
        for format in [3_u32, 99] {
            let archive = Archive::open(name);
            let relay = archive.node("relay");
            let file = relay.home.join(database);
            let mut bytes = fs::read(&file).unwrap();
            bytes[USER_VERSION_OFFSET..][..4].copy_from_slice(&format.to_be_bytes());
            fs::write(&file, bytes).unwrap();

            assert_refuses_untouched(&relay.home, || {
                BackgroundCommand::start(&mut archive.relay_command(&relay))
            });
        }
    }
}

#[test]
fn a_backup_of_another_format_is_refused_and_nothing_is_restored() {
    let world = unpacked("9288f7e3");
    let words = fs::read_to_string(world.directory().join("alice.words")).unwrap();
    let backup = fs::read(world.directory().join("alice.backup")).unwrap();

    // Its own version shows that the others are not refused as damaged.
    for (version, is_known) in [(3, false), (7, false), (99, false), (11, true)] {
        let file = world.directory().join(format!("{version}.backup"));
        let changed = with_version(&backup, &words, version);
        fs::write(&file, &changed).unwrap();

        let node = world.uninitialised_node(&format!("restored-{version}"));
        let outcome = restored(&node, &file, &words, Engine::Sled);
        assert_eq!(outcome.json().is_ok(), is_known, "{outcome}");
        assert_eq!(!checksums(&node.home).is_empty(), is_known, "{version}");
        assert_eq!(fs::read(file).unwrap(), changed);
    }
}

fn assert_refuses_untouched(folder: &Path, start: impl FnOnce() -> BackgroundCommand) {
    let before = checksums(folder);
    let mut refusing = start();
    assert_eq!(refusing.first_line(), None);

    let (exit, _) = refusing.wait_for_exit();
    let said = refusing.stderr_text();
    assert!(exit != 0 && said.contains("\"try\""), "{exit}: {said}");
    assert_eq!(checksums(folder), before, "{said}");
}

/// The checksum of each file below a folder. A `lock` holds only the number of a process, and is
/// left out.
fn checksums(folder: &Path) -> BTreeMap<PathBuf, [u8; 32]> {
    let mut found = BTreeMap::new();
    for entry in fs::read_dir(folder).into_iter().flatten() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            found.extend(checksums(&path));
        } else if !path.ends_with("lock") {
            let sum = sha256(&[&fs::read(&path).unwrap()]);
            found.insert(path, sum);
        }
    }
    found
}

/// Seals a backup of one part again, with another version at the start of its content.
fn with_version(backup: &[u8], words: &str, version: u32) -> Vec<u8> {
    let phrase = Phrase::parse(words).unwrap();
    let (header, part) = backup.split_at(BACKUP_HEADER_BYTES);
    let mut opener = BackupHeader::parse(header).unwrap().open(&phrase).unwrap();
    let sealed = &part[size_of::<u32>()..];
    let mut content = opener.open_part(sealed, PartPosition::Last).unwrap();
    content[..4].copy_from_slice(&version.to_le_bytes());

    let mut rng = allod_platform::rng();
    let (mut sealer, mut changed) = BackupSealer::begin(phrase.backup_key(), &mut rng);
    changed.extend(sealer.seal_part(&content, PartPosition::Last, &mut rng));
    changed
}
