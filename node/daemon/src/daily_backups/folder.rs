//! The backup files in the chosen folder.
//!
//! A file is ours only if its name has this home's random mark, so no other file there is ever
//! touched. The name also holds the backup's time, so there is no list that could disagree with the
//! folder.

use std::{
    fs, io,
    path::{Path, PathBuf},
    time::Duration,
};

use allod_core::disk_space::DiskSpace;
use allod_home::backup::BackupFile;
use allod_protocol::model::time::Timestamp;
use allod_text::time_text::{from_jiff, to_jiff};
use serde::{Deserialize, Serialize};

pub const DAY: Duration = Duration::from_secs(86_400);
/// The time in a file's name, in UTC.
const TIME_FORMAT: &str = "%Y-%m-%d-%H%M%S";

/// Where backups go, and for how long they stay.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct Folder {
    pub path: PathBuf,
    /// A backup is removed after this many days, and there are never more backups than this.
    pub keep_days: u8,
    /// Tells this home's files from those of another home in the same folder.
    pub mark: u32,
}

/// One backup in the folder.
pub struct SavedBackup {
    pub file: PathBuf,
    pub at: Timestamp,
}

impl Folder {
    /// Our backups, newest first.
    pub fn list_backups(&self) -> io::Result<Vec<SavedBackup>> {
        let mut backups = Vec::new();
        for entry in fs::read_dir(&self.path)? {
            let entry = entry?;
            if let Some(name) = entry.file_name().to_str()
                && let Some(at) = self.parse_file_name(name)
            {
                backups.push(SavedBackup {
                    file: entry.path(),
                    at,
                });
            }
        }

        backups.sort_by_key(|backup| std::cmp::Reverse(backup.at));
        Ok(backups)
    }

    /// Returns the time in the name of one of our backups, or `None` for any other file.
    fn parse_file_name(&self, name: &str) -> Option<Timestamp> {
        let suffix = format!("-{:08x}.backup", self.mark);
        let time = name.strip_prefix("allod-")?.strip_suffix(&suffix)?;
        let time = jiff::civil::DateTime::strptime(TIME_FORMAT, time).ok()?;
        from_jiff(jiff::tz::TimeZone::UTC.to_timestamp(time).ok()?)
    }

    /// The time from which a backup is removed.
    pub fn expires_at(&self, saved: &SavedBackup) -> Timestamp {
        saved.at.after(DAY * u32::from(self.keep_days))
    }

    /// Writes a backup durably. It gets its name only when it is whole.
    pub fn save(&self, mut backup: BackupFile, home: &Path) -> io::Result<()> {
        // A kill leaves this file behind, and the next backup replaces it.
        let partial_path = self.path.join(format!(".allod-{:08x}.part", self.mark));
        remove_if_present(&partial_path)?;
        if !DiskSpace::has_room_for(&self.path, backup.size_bytes, home) {
            return Err(io::ErrorKind::StorageFull.into());
        }

        let mut file = tempfile::Builder::new()
            .prefix(partial_path.file_name().unwrap_or_default())
            .rand_bytes(0)
            .tempfile_in(&self.path)?;

        // A disk without file permissions, such as a memory stick, may refuse this. The backup is
        // encrypted anyway.
        let _ = allod_platform::file::make_private(file.as_file(), &partial_path);
        io::copy(&mut backup.file, &mut file)?;

        let replaces_existing = true;
        allod_platform::home::persist(
            file,
            &self.backup_path(backup.metadata.created_at)?,
            replaces_existing,
        )
    }

    fn backup_path(&self, at: Timestamp) -> io::Result<PathBuf> {
        let time = to_jiff(at)
            .ok_or(io::ErrorKind::Other)?
            .strftime(TIME_FORMAT);
        Ok(self
            .path
            .join(format!("allod-{time}-{:08x}.backup", self.mark)))
    }

    /// Removes the backups that are too old or too many. The newest always stays, and so does the
    /// newest that is not dated in the future.
    pub fn prune(&self, now: Timestamp) -> io::Result<()> {
        let backups = self.list_backups()?;
        let newest = backups
            .iter()
            .position(|backup| backup.at <= now)
            .unwrap_or(0);
        for (index, backup) in backups.iter().enumerate() {
            let is_surplus = index >= usize::from(self.keep_days);
            let is_expired = self.expires_at(backup) <= now;
            if index != newest && (is_surplus || is_expired) {
                remove_if_present(&backup.file)?;
            }
        }
        Ok(())
    }

    /// Whether no backup was made in the last day.
    pub fn is_due(&self, now: Timestamp) -> io::Result<bool> {
        let is_recent = |backup: &SavedBackup| backup.at <= now && now.since(backup.at) < DAY;
        Ok(!self.list_backups()?.iter().any(is_recent))
    }
}

fn remove_if_present(file: &Path) -> io::Result<()> {
    match fs::remove_file(file) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
        result => result,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn day(number: u32) -> Timestamp {
        Timestamp::from_millis(1_800_000_000_000).after(DAY * number)
    }

    fn with_backups(place: &Path, mark: u32, days: impl IntoIterator<Item = u32>) -> Folder {
        let folder = Folder {
            path: place.to_owned(),
            keep_days: 3,
            mark,
        };
        days.into_iter()
            .for_each(|number| fs::write(folder.backup_path(day(number)).unwrap(), "").unwrap());
        folder
    }

    fn days_after_pruning(folder: &Folder, today: u32) -> Vec<u64> {
        folder.prune(day(today)).unwrap();
        folder
            .list_backups()
            .unwrap()
            .iter()
            .map(|saved| saved.at.day() - day(0).day())
            .collect()
    }

    #[test]
    fn only_the_stated_few_stay_and_never_none() {
        let place = tempfile::tempdir().unwrap();
        let folder = with_backups(place.path(), 1, 0..=5);
        assert_eq!(days_after_pruning(&folder, 5), [5, 4, 3]);
        assert!(!folder.is_due(day(5)).unwrap() && folder.is_due(day(6)).unwrap());
        assert_eq!(days_after_pruning(&folder, 7), [5]);
        assert_eq!(days_after_pruning(&folder, 90), [5]);
    }

    #[test]
    fn no_other_file_is_touched() {
        let place = tempfile::tempdir().unwrap();
        let ours = with_backups(place.path(), 1, [0, 9]);
        let theirs = with_backups(place.path(), 2, [0, 1]);
        let own = ["allod-2020-01-01.backup", "allod-keep-00000001.backup"]
            .map(|name| place.path().join(name));
        own.iter().for_each(|file| fs::write(file, "").unwrap());
        assert_eq!(days_after_pruning(&ours, 9), [9]);
        assert!(theirs.list_backups().unwrap().len() == 2 && own.iter().all(|file| file.exists()));
    }

    #[test]
    fn backups_from_a_clock_that_ran_ahead_neither_stop_nor_replace_new_ones() {
        let place = tempfile::tempdir().unwrap();
        let folder = with_backups(place.path(), 1, [1, 400, 401, 402]);
        assert!(folder.is_due(day(3)).unwrap());
        assert!(days_after_pruning(&folder, 3).contains(&1));
    }
}
