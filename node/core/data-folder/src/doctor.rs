//! The checks of `doctor` that need no running node.

pub mod shard;
mod synced;

use std::{
    fs, io,
    path::Path,
    time::{Duration, SystemTime},
};

use allod_platform::{
    defences::{self, Gap},
    file,
    file::display_path,
    home::{HomeError, LOCK_FILE, require_private, require_writable_disk, try_open_for_writing},
};
use allod_protocol::model::refusal::Code;
use allod_runtime::{disk_space::DiskSpace, doctor::Check, limits::RELEASED_MIN_BYTES};

pub use self::synced::check_synced;
use crate::{
    config::{self, Settings},
    disk_reserve::DiskReserve,
    vault_file,
};

/// A clock that is this far behind the home's files was set back or has stopped.
const CLOCK_BACK_MAX: Duration = Duration::from_secs(120);
/// 2026-11-01, a date before this program's release. An earlier clock is wrong.
const EARLIEST_PLAUSIBLE_TIME: Duration = Duration::from_secs(1_793_491_200);
/// The ids of the failures for a home that is too new or too old for this program.
const OTHER_FORMAT: [&str; 2] = ["node-home-newer", "node-home-older"];

/// Runs the checks that need no running node. It blocks.
#[must_use]
pub fn examine_offline(dir: &Path) -> Vec<Check> {
    // Nothing else matters until this is mended, and starting would fail.
    if let Some(obstacle) = check_read_only(dir).or_else(|| check_files_writable(dir)) {
        return vec![obstacle];
    }

    let mut checks = vec![check_home(dir)];
    let not_running = match Settings::load(dir) {
        Ok(settings) if settings.store.postgres.is_some() => {
            checks.extend(shard::examine(dir, &settings));
            "doctor-shard-stopped"
        }
        // Nothing else can be said of a home in another format, and starting it would not help.
        Err(failure) if OTHER_FORMAT.contains(&failure.id) => {
            checks.push(Check::from_failure("store", failure));
            return checks;
        }
        _ => {
            checks.push(check_vault(&vault_file::VaultFile::for_home(dir)));
            checks.push(check_disk(
                DiskSpace::measure(dir),
                DiskReserve::for_home(dir).reserved_bytes(),
            ));
            "doctor-not-running"
        }
    };

    checks.push(check_clock(dir));
    checks.push(Check::problem("node", not_running));
    checks
}

/// Checks that the home and its files are private, that it can be written, and that no sync program
/// copies it.
pub fn check_home(home: &Path) -> Check {
    const NAME: &str = "home";
    match require_private(home) {
        Ok(()) => {}
        Err(HomeError::OpenToOthers { path, access }) => {
            return open_to_others(NAME, &path, access);
        }
        Err(other) => {
            return Check::problem(NAME, "doctor-home-odd").with_text("detail", other.to_string());
        }
    }

    for name in [vault_file::FILE, config::FILE, allod_platform::home::SOCKET] {
        let path = home.join(name);
        if let Some(access) = file::shared(&path) {
            return open_to_others(NAME, &path, access);
        }
    }
    check_read_only(home)
        .or_else(|| check_writable(home))
        .or_else(|| check_synced(home))
        .unwrap_or_else(|| Check::passed(NAME, "doctor-home-ok"))
}

fn check_read_only(home: &Path) -> Option<Check> {
    let error = require_writable_disk(home).err()?;
    Some(Check::from_failure("disk", error.into()))
}

/// Reports a file that a start must write and may not, as after a copy from a CD.
fn check_files_writable(home: &Path) -> Option<Check> {
    let store = fs::read_dir(home.join(config::STORE)).into_iter().flatten();
    let is_forbidden = |path: &Path| {
        try_open_for_writing(path)
            .is_err_and(|error| error.kind() == io::ErrorKind::PermissionDenied)
    };
    let path = store
        .flatten()
        .map(|entry| entry.path())
        .chain([home.join(LOCK_FILE)])
        .find(|path| path.is_file() && is_forbidden(path))?;
    Some(forbidden(&path))
}

fn forbidden(path: &Path) -> Check {
    Check::problem("home", "doctor-file-forbidden").with_text("path", display_path(path))
}

/// Reports a home in which no file can be created, as on a disk that has no inode left.
fn check_writable(home: &Path) -> Option<Check> {
    let error = tempfile::tempfile_in(home).err()?;
    if error.kind() == io::ErrorKind::PermissionDenied {
        return Some(forbidden(home));
    }
    Some(Check::problem("home", "doctor-home-closed").with_text("detail", error.to_string()))
}

fn open_to_others(name: &'static str, path: &Path, access: String) -> Check {
    Check::problem(name, "doctor-home-open")
        .with_text("path", display_path(path))
        .with_text("mode", access)
}

/// Checks that the vault file can be read.
pub fn check_vault(file: &vault_file::VaultFile) -> Check {
    const NAME: &str = "vault";
    match file.read() {
        Ok(vault) if vault.protection() == allod_crypto::ProtectionKind::None => {
            // The owner chose this, so it is reported but passes.
            Check::passed(NAME, "doctor-vault-unprotected")
        }
        Ok(_) => Check::passed(NAME, "doctor-vault-ok"),
        Err(failure) if failure.code == Code::Damaged => {
            Check::problem(NAME, "doctor-vault-bad").with_text("detail", failure.id)
        }
        // The vault is newer or unreadable but not damaged, so restoring a backup would be bad
        // advice.
        Err(failure) => Check::problem(NAME, "doctor-vault-unread").with_text("detail", failure.id),
    }
}

/// Checks the free space, and the reserve file of this size.
pub fn check_disk(space: Option<DiskSpace>, reserve_bytes: u64) -> Check {
    const NAME: &str = "disk";
    const MIB: u64 = 1 << 20;
    let Some(space) = space else {
        return Check::passed(NAME, "doctor-disk-unknown");
    };

    let free_mib = space.free_bytes / MIB;
    let has_reserve = reserve_bytes >= RELEASED_MIN_BYTES.min(space.reserve_file_bytes() / 2);
    match (space.is_full(), has_reserve) {
        (true, true) => {
            Check::problem(NAME, "doctor-disk-full").with_number("reserve", reserve_bytes / 1024)
        }
        (true, false) => Check::problem(NAME, "doctor-disk-used-up"),
        (false, false) => {
            Check::problem(NAME, "doctor-disk-no-reserve").with_number("free", free_mib)
        }
        _ if space.is_low() => Check::problem(NAME, "doctor-disk-short")
            .with_number("free", free_mib)
            .with_number("kept", space.owner_reserve_bytes() / MIB),
        _ => Check::passed(NAME, "doctor-disk-ok").with_number("free", free_mib),
    }
}

/// Checks that the wall clock is plausible.
pub fn check_clock(home: &Path) -> Check {
    const NAME: &str = "clock";
    let newest = [vault_file::FILE, config::FILE]
        .iter()
        .filter_map(|file| home.join(file).metadata().ok()?.modified().ok())
        .max()
        .unwrap_or(SystemTime::UNIX_EPOCH);
    clock_problem(SystemTime::now(), newest)
        .unwrap_or_else(|| Check::passed(NAME, "doctor-clock-ok"))
}

/// Reports a clock that is before this program's release, or well behind `newest`, the last time at
/// which the home's vault or settings were written.
fn clock_problem(now: SystemTime, newest: SystemTime) -> Option<Check> {
    const NAME: &str = "clock";
    if now < SystemTime::UNIX_EPOCH + EARLIEST_PLAUSIBLE_TIME {
        return Some(Check::problem(NAME, "doctor-clock-early"));
    }

    let behind = newest.duration_since(now).unwrap_or_default();
    if behind > CLOCK_BACK_MAX {
        return Some(
            Check::problem(NAME, "doctor-clock-back").with_number("seconds", behind.as_secs()),
        );
    }
    None
}

/// Tests the protections that depend on the operating system, such as the sandbox of the process
/// that reads files, and names each that is missing. It starts such a process, and blocks.
#[must_use]
pub fn examine_defences() -> Vec<Check> {
    let checks: Vec<Check> = defences::find_gaps().into_iter().map(report_gap).collect();
    if checks.is_empty() {
        vec![Check::passed("defences", "doctor-defences-ok")]
    } else {
        checks
    }
}

/// Turns a missing protection of the operating system into a check for `doctor`.
fn report_gap(gap: Gap) -> Check {
    const NAME: &str = "defences";
    match gap {
        Gap::CallerUnknown => Check::problem(NAME, "node-caller-unknown"),
        Gap::NoReader => Check::problem(NAME, "node-reader-not-started"),
        // The person can do nothing about these, so they are reported but pass.
        Gap::ReaderReads => Check::passed(NAME, "doctor-gap-reads"),
        Gap::ReaderWrites => Check::passed(NAME, "doctor-gap-writes"),
        Gap::ReaderConnects => Check::passed(NAME, "doctor-gap-connects"),
        Gap::ReaderStarts => Check::passed(NAME, "doctor-gap-starts"),
        Gap::ReaderGrows => Check::passed(NAME, "doctor-gap-grows"),
        Gap::MemoryOpen => Check::passed(NAME, "doctor-gap-memory"),
    }
}

#[cfg(test)]
mod tests {
    use std::{fs, os::unix::fs::PermissionsExt};

    use allod_protocol::model::refusal::Fact;

    use super::*;

    #[test]
    fn a_file_that_others_may_read_is_named() {
        let outside = tempfile::tempdir().unwrap();
        fs::set_permissions(outside.path(), fs::Permissions::from_mode(0o700)).unwrap();
        assert!(check_home(outside.path()).ok);
        let path = outside.path().join(vault_file::FILE);
        fs::write(&path, "").unwrap();
        fs::set_permissions(&path, fs::Permissions::from_mode(0o640)).unwrap();
        let check = check_home(outside.path());
        assert_eq!((check.ok, check.id), (false, "doctor-home-open"));
        assert_eq!(check.facts[1].1, Fact::Text("640".to_owned()));
    }

    #[test]
    fn a_home_that_is_too_new_or_too_old_is_named() {
        let home = tempfile::tempdir().unwrap();
        let last_check = |format: u32| {
            let settings = format!(
                "format = {format}\nnode = \"iq6kmllx\"\nname = \"Ana\"\nkind = \"person\"\n\
                 listen = []\n[store]\nengine = \"sled\"\n"
            );
            fs::write(home.path().join(config::FILE), settings).unwrap();
            examine_offline(home.path()).pop().unwrap()
        };

        let newer = last_check(99);
        assert_eq!((newer.ok, newer.id), (false, "node-home-newer"));
        assert_eq!(newer.facts, [("version", Fact::Number(99))]);
        assert_eq!(last_check(7).id, "node-home-older");
        assert_eq!(last_check(8).id, "doctor-not-running");
        assert_eq!(last_check(config::FORMAT).id, "doctor-not-running");
    }

    #[test]
    fn a_home_that_takes_no_file_is_named() {
        assert_eq!(
            check_writable(Path::new("/proc")).unwrap().id,
            "doctor-home-closed"
        );
        assert_eq!(check_writable(tempfile::tempdir().unwrap().path()), None);
    }

    #[test]
    fn a_clock_before_this_program_or_behind_its_own_files_is_wrong() {
        let now = SystemTime::UNIX_EPOCH + EARLIEST_PLAUSIBLE_TIME + Duration::from_secs(1_000_000);
        assert_eq!(clock_problem(now, now + Duration::from_secs(60)), None);
        assert_eq!(
            clock_problem(now, now + Duration::from_secs(600))
                .unwrap()
                .id,
            "doctor-clock-back"
        );
        assert_eq!(
            clock_problem(SystemTime::UNIX_EPOCH, now).unwrap().id,
            "doctor-clock-early"
        );
    }

    #[test]
    fn a_disk_that_is_nearly_full_is_named() {
        let space = |free_mib: u64| {
            Some(DiskSpace {
                free_bytes: free_mib << 20,
                total_bytes: 1 << 40,
            })
        };
        let with_reserve = |space| check_disk(space, 8 << 20);
        assert_eq!(
            with_reserve(space(255)).facts,
            [("free", Fact::Number(255)), ("kept", Fact::Number(256))]
        );
        assert_eq!(
            [space(255), space(256), None].map(|space| with_reserve(space).ok),
            [false, true, true]
        );
        assert_eq!(with_reserve(space(1)).id, "doctor-disk-full");
        assert_eq!(check_disk(space(1), 4_096).id, "doctor-disk-used-up");
        assert_eq!(check_disk(space(256), 0).id, "doctor-disk-no-reserve");
    }
}
