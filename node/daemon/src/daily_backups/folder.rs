//! The backup files in the chosen folder.
//!
//! A file is ours only if its name has this home's random mark, so no other file there is ever
//! touched. The name also holds the backup's time, so there is no list that could disagree with the
//! folder. An empty marker file tells the folder from a mount point whose disk is absent.

use std::{
    fs, io,
    path::{Path, PathBuf},
    time::Duration,
};

use allod_core::disk_space::DiskSpace;
use allod_home::backup::BackupFile;
use allod_platform::disk;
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
    /// A backup is removed after this many days, and at most this many days have one.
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
    /// Marks the folder as the one that the person chose.
    pub fn write_marker(&self) -> io::Result<()> {
        fs::File::create(self.marker_path())?;
        allod_platform::home::sync_directory(&self.path)
    }

    /// Fails with `NotFound` unless this is the folder that the person chose. It has the marker
    /// then, or one of our backups, since a copy to a new disk may leave out hidden files.
    ///
    /// `other_disk` is a directory on a disk that the newest backup did not go to. That
    /// exposes a marker from an earlier day on which she chose the bare mount point.
    pub fn require_present(&self, other_disk: Option<&Path>) -> io::Result<()> {
        let is_ours = self.marker_path().try_exists()? || !self.list_backups()?.is_empty();
        if !is_ours || other_disk.is_some_and(|other| disk::is_same_disk(&self.path, other)) {
            return Err(io::ErrorKind::NotFound.into());
        }
        Ok(())
    }

    fn marker_path(&self) -> PathBuf {
        self.path.join(format!(".allod-{:08x}", self.mark))
    }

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

    /// Keeps the last backup of each day in UTC, until it is too old or there are too many days. So
    /// a busy day crowds out no other. The newest always stays, and so does the newest that is not
    /// dated in the future.
    pub fn prune(&self, now: Timestamp) -> io::Result<()> {
        let backups = self.list_backups()?;
        let newest = backups
            .iter()
            .find(|backup| backup.at <= now)
            .or(backups.first())
            .map(|backup| backup.at);

        let days = backups.chunk_by(|one, other| one.at.day() == other.at.day());
        for (later_days, day) in days.enumerate() {
            for (later_that_day, backup) in day.iter().enumerate() {
                let is_surplus = later_that_day > 0 || later_days >= usize::from(self.keep_days);
                let is_expired = self.expires_at(backup) <= now;
                if Some(backup.at) != newest && (is_surplus || is_expired) {
                    remove_if_present(&backup.file)?;
                }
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
    fn a_busy_day_keeps_its_last_backup_and_crowds_out_no_other_day() {
        let place = tempfile::tempdir().unwrap();
        let folder = with_backups(place.path(), 1, 0..=2);
        let minute = |number: u64| day(2).after(Duration::from_secs(60 * number));
        for number in 1..=20 {
            fs::write(folder.backup_path(minute(number)).unwrap(), "").unwrap();
        }

        folder.prune(minute(20)).unwrap();
        let kept = Vec::from_iter(folder.list_backups().unwrap().iter().map(|saved| saved.at));
        assert_eq!(kept, [minute(20), day(1), day(0)]);
    }

    #[test]
    fn a_folder_with_nothing_of_ours_or_on_the_wrong_disk_is_missing() {
        let place = tempfile::tempdir().unwrap();
        let folder = with_backups(place.path(), 1, []);
        let check = |other_disk| folder.require_present(other_disk).map_err(|why| why.kind());
        assert_eq!(check(None), Err(io::ErrorKind::NotFound));

        folder.write_marker().unwrap();
        assert_eq!(check(None), Ok(()));
        assert_eq!(check(Some(place.path())), Err(io::ErrorKind::NotFound));

        let copy = tempfile::tempdir().unwrap();
        let copied = with_backups(copy.path(), 1, [0]);
        assert!(copied.require_present(None).is_ok());
        assert!(Folder { mark: 2, ..copied }.require_present(None).is_err());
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
