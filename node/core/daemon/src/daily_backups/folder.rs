//! The backup files in the chosen folder.
//!
//! A file is ours only if its name has this home's random mark, so no other file there is ever
//! touched. The name proves nothing more: a file counts as a backup if it opens and is whole, and its
//! time is the one inside it. An empty marker file tells the folder from a mount point whose disk is
//! absent.

use std::{
    fs, io,
    path::{Path, PathBuf},
    time::Duration,
};

use allod_data_folder::backup::BackupFile;
use allod_platform::disk;
use allod_protocol::model::time::Timestamp;
use allod_runtime::disk_space::DiskSpace;
use allod_text::time_text::{from_jiff, to_jiff};
use serde::{Deserialize, Serialize};

use super::contents::{Content, ContentReader};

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

/// One of our files in the folder.
pub struct SavedBackup {
    pub file: PathBuf,
    /// The time in its content, or else that in its name.
    pub at: Timestamp,
    /// It is removed from then on, once there is a newer one.
    pub expires_at: Timestamp,
    /// Whether it can be restored, as far as it was read.
    pub is_usable: bool,
}

impl SavedBackup {
    /// Whether it can be restored, and does not come from a clock that ran ahead.
    fn counts(&self, now: Timestamp) -> bool {
        self.is_usable && self.at <= now
    }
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
        let is_ours = self.marker_path().try_exists()? || !self.list_names()?.is_empty();
        if !is_ours || other_disk.is_some_and(|other| disk::is_same_disk(&self.path, other)) {
            return Err(io::ErrorKind::NotFound.into());
        }
        Ok(())
    }

    fn marker_path(&self) -> PathBuf {
        self.path.join(format!(".allod-{:08x}", self.mark))
    }

    /// Our files, newest first. Those that are dated after `now` come last, since they were made
    /// before the clock was set back.
    pub fn list_backups(
        &self,
        reader: &mut ContentReader,
        now: Timestamp,
    ) -> io::Result<Vec<SavedBackup>> {
        let names = self.list_names()?;
        reader.forget_others(&Vec::from_iter(
            names.iter().map(|(_, file)| file.as_path()),
        ));

        let mut backups = Vec::new();
        for (named_at, file) in names {
            let (at, is_usable) = match reader.read(&file) {
                Content::Backup(at) => (at, true),
                Content::Unread => (named_at, true),
                Content::Unusable => (named_at, false),
            };
            backups.push(SavedBackup {
                file,
                at,
                expires_at: self.expiry_after(at),
                is_usable,
            });
        }
        backups.sort_by_key(|backup| (backup.at > now, std::cmp::Reverse(backup.at)));

        // A date in the future says nothing, so such a file goes with the oldest backup. One whose
        // date comes before that has an age again by then.
        let oldest = backups.iter().rfind(|backup| backup.counts(now));
        let first_expiry = self.expiry_after(oldest.map_or(now, |backup| backup.at));
        for backup in &mut backups {
            if backup.at > first_expiry.max(now) {
                backup.expires_at = first_expiry;
            }
        }
        Ok(backups)
    }

    /// Our files with the times in their names, the latest first.
    fn list_names(&self) -> io::Result<Vec<(Timestamp, PathBuf)>> {
        let mut names = Vec::new();
        for entry in fs::read_dir(&self.path)? {
            let entry = entry?;
            if let Some(name) = entry.file_name().to_str()
                && let Some(at) = self.parse_file_name(name)
            {
                names.push((at, entry.path()));
            }
        }

        names.sort_by(|one, other| other.cmp(one));
        Ok(names)
    }

    /// Returns the time in the name of one of our backups, or `None` for any other file.
    fn parse_file_name(&self, name: &str) -> Option<Timestamp> {
        let suffix = format!("-{:08x}.backup", self.mark);
        let time = name.strip_prefix("allod-")?.strip_suffix(&suffix)?;
        let time = jiff::civil::DateTime::strptime(TIME_FORMAT, time).ok()?;
        from_jiff(jiff::tz::TimeZone::UTC.to_timestamp(time).ok()?)
    }

    fn expiry_after(&self, at: Timestamp) -> Timestamp {
        at.after(DAY * u32::from(self.keep_days))
    }

    /// Writes a backup durably, and reads it back. It gets its name only when it is whole.
    pub fn save(
        &self,
        mut backup: BackupFile,
        home: &Path,
        reader: &mut ContentReader,
    ) -> io::Result<()> {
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

        // A backup of the same second may be the day's first, or the one before a mistake.
        let at = backup.metadata.created_at;
        let mut named_at = at;
        while self.backup_path(named_at)?.try_exists()? {
            named_at = named_at.after(Duration::from_secs(1));
        }

        let path = self.backup_path(named_at)?;
        let replaces_existing = true;
        allod_platform::home::persist(file, &path, replaces_existing)?;
        if reader.read(&path) != Content::Backup(at) {
            remove_if_present(&path)?;
            return Err(io::ErrorKind::InvalidData.into());
        }
        Ok(())
    }

    fn backup_path(&self, at: Timestamp) -> io::Result<PathBuf> {
        let time = to_jiff(at)
            .ok_or(io::ErrorKind::Other)?
            .strftime(TIME_FORMAT);
        Ok(self
            .path
            .join(format!("allod-{time}-{:08x}.backup", self.mark)))
    }

    /// Keeps the first and the last backup of each day in UTC, and the one before the newest, until
    /// it is too old or there are too many days. So a busy day crowds out no other, and a mistake
    /// does not replace all of its day. The newest always stays, and nothing goes while there is
    /// none. Returns when the last of the remaining files expires.
    pub fn prune(
        &self,
        reader: &mut ContentReader,
        now: Timestamp,
    ) -> io::Result<Option<Timestamp>> {
        let files = self.list_backups(reader, now)?;
        let (backups, others): (Vec<_>, Vec<_>) = files.iter().partition(|file| file.counts(now));

        let mut wanted = Vec::new();
        let days = backups.chunk_by(|one, other| one.at.day() == other.at.day());
        for (later_days, day) in days.take(self.keep_days.into()).enumerate() {
            let latest_count = if later_days == 0 { 2 } else { 1 };
            wanted.extend(
                day.iter()
                    .take(latest_count)
                    .chain(day.last())
                    .map(|backup| &backup.file),
            );
        }
        let Some((newest, earlier)) = backups.split_first() else {
            return Ok(files.iter().map(|file| file.expires_at).max());
        };

        // What goes with the oldest backup is removed before it, so that a kill can't part them.
        let is_kept =
            |backup: &SavedBackup| wanted.contains(&&backup.file) && now < backup.expires_at;
        let loses_oldest = earlier.last().is_some_and(|oldest| !is_kept(oldest));
        let mut last_expiry = newest.expires_at;
        for file in others {
            let goes_with_oldest = file.expires_at < file.at && file.at > now;
            let is_due = if goes_with_oldest {
                loses_oldest
            } else {
                file.expires_at <= now
            };
            if is_due {
                remove_if_present(&file.file)?;
            } else {
                last_expiry = last_expiry.max(file.expires_at);
            }
        }
        for backup in earlier.iter().filter(|backup| !is_kept(backup)) {
            remove_if_present(&backup.file)?;
        }
        Ok(Some(last_expiry))
    }
}

/// Whether these files lack the backup that was saved last, or that is a day old.
pub fn is_due(files: &[SavedBackup], last_saved: Timestamp, now: Timestamp) -> bool {
    let is_current = |backup: &SavedBackup| {
        // The name of a file that was not read has no milliseconds.
        let is_last = last_saved.since(backup.at) < Duration::from_secs(1);
        backup.counts(now) && is_last && now.since(backup.at) < DAY
    };
    !files.iter().any(is_current)
}

fn remove_if_present(file: &Path) -> io::Result<()> {
    match fs::remove_file(file) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
        result => result,
    }
}

#[cfg(test)]
mod tests {
    use allod_crypto::{Protection, Vault};
    use allod_platform::rng;
    use allod_runtime::{
        backup::{BackupMetadata, BackupWriter},
        kind::ConfiguredKind,
    };

    use super::*;
    use crate::daily_backups::contents::KnownContents;

    #[test]
    fn only_the_stated_few_stay_and_never_none() {
        let place = Place::with_backups((0..=5).map(day));
        assert_eq!(place.prune(day(5)), [5, 4, 3].map(day));
        assert!(!place.is_due(day(5), day(5)) && place.is_due(day(5), day(6)));
        assert_eq!(place.prune(day(7)), [day(5)]);
        assert_eq!(place.prune(day(90)), [day(5)]);
    }

    #[test]
    fn a_busy_day_keeps_its_first_and_its_last_two_and_crowds_out_no_other_day() {
        let place = Place::with_backups((0..=2).map(day));
        let minute = |number: u64| day(2).after(Duration::from_secs(60 * number));
        for number in 1..=20 {
            place.write(minute(number));
            place.prune(minute(number));
        }
        assert_eq!(
            place.prune(minute(20)),
            [minute(20), minute(19), day(2), day(1), day(0)]
        );

        place.write(day(3));
        assert_eq!(place.prune(day(3)), [day(3), minute(20), day(2), day(1)]);
    }

    #[test]
    fn a_folder_with_nothing_of_ours_or_on_the_wrong_disk_is_missing() {
        let place = Place::with_backups([]);
        let folder = &place.folder;
        let check = |other_disk| folder.require_present(other_disk).map_err(|why| why.kind());
        assert_eq!(check(None), Err(io::ErrorKind::NotFound));

        folder.write_marker().unwrap();
        assert_eq!(check(None), Ok(()));
        assert_eq!(check(Some(&folder.path)), Err(io::ErrorKind::NotFound));

        let copy = Place::with_backups([day(0)]);
        assert!(copy.folder.require_present(None).is_ok());
        let another = Folder {
            mark: 2,
            ..copy.folder.clone()
        };
        assert!(another.require_present(None).is_err());
    }

    #[test]
    fn no_other_file_is_touched() {
        let place = Place::with_backups([day(0), day(9)]);
        let others = [
            "allod-2020-01-01.backup",
            "allod-keep-00000001.backup",
            "allod-2020-01-01-000000-00000002.backup",
        ]
        .map(|name| place.folder.path.join(name));
        others.iter().for_each(|file| fs::write(file, "").unwrap());
        assert_eq!(place.prune(day(9)), [day(9)]);
        assert!(others.iter().all(|file| file.exists()));
    }

    #[test]
    fn backups_from_a_clock_that_ran_ahead_replace_no_new_one_and_go_as_soon() {
        let place = Place::with_backups([400, 401, 402].map(day));
        assert!(place.is_due(day(402), day(1)));
        assert_eq!(place.prune(day(1)).len(), 3);

        for today in 1..=3 {
            place.write(day(today));
            let kept = place.prune(day(today));
            assert_eq!((kept[0], kept.last()), (day(today), Some(&day(400))));
        }
        assert_eq!(place.list(day(3)).pop().unwrap().expires_at, day(4));
        place.write(day(4));
        assert_eq!(place.prune(day(4)), [4, 3, 2].map(day));
    }

    #[test]
    fn a_clock_that_is_set_back_costs_no_backup() {
        let place = Place::with_backups([400, 401, 402, 1].map(day));
        assert_eq!(place.prune(day(1)).len(), 4);
        assert_eq!(place.prune(day(402)), [402, 401, 400].map(day));
    }

    #[test]
    fn a_file_that_cannot_be_restored_is_no_backup_and_replaces_none() {
        let harms: [fn(&mut Vec<u8>); 4] = [
            Vec::clear,
            |bytes| bytes.truncate(bytes.len() - 1),
            |bytes| *bytes.last_mut().unwrap() ^= 1,
            |bytes| *bytes = fs::read(Place::with_backups([]).write(day(9))).unwrap(),
        ];
        for harm in harms {
            let place = Place::with_backups([day(0)]);
            let file = place.write(day(9));
            let mut bytes = fs::read(&file).unwrap();
            harm(&mut bytes);
            fs::write(&file, bytes).unwrap();

            assert!(place.is_due(day(9), day(9)));
            assert_eq!(place.prune(day(9)), [day(0)]);
            assert_eq!(place.prune(day(12)), [day(0)]);
            assert!(!file.exists());
        }
    }

    #[test]
    fn a_backup_is_as_old_as_its_content_and_a_missing_last_one_is_made_again() {
        let place = Place::with_backups([]);
        let renamed = place.folder.backup_path(day(9)).unwrap();
        fs::rename(place.write(day(0)), renamed).unwrap();
        assert!(place.is_due(day(9), day(9)));

        place.write(day(8));
        assert_eq!(place.prune(day(8)), [day(8)]);
        let later = day(8).after(Duration::from_secs(60));
        assert!(!place.is_due(day(8), later) && place.is_due(later, later));
    }

    fn day(number: u32) -> Timestamp {
        Timestamp::from_millis(1_800_000_000_000).after(DAY * number)
    }

    /// A folder that keeps three days, and the keys of its home.
    struct Place {
        folder: Folder,
        vault: Vault,
        _directory: tempfile::TempDir,
    }

    impl Place {
        fn with_backups(times: impl IntoIterator<Item = Timestamp>) -> Self {
            let directory = tempfile::tempdir().unwrap();
            let place = Self {
                folder: Folder {
                    path: directory.path().to_owned(),
                    keep_days: 3,
                    mark: 1,
                },
                vault: Vault::create(Protection::None, &mut rng()).0,
                _directory: directory,
            };
            for at in times {
                place.write(at);
            }
            place
        }

        fn write(&self, created_at: Timestamp) -> PathBuf {
            let about = BackupMetadata {
                created_at,
                ..BackupMetadata::new("node".into(), "Ana".into(), ConfiguredKind::Person)
            };
            let writer = BackupWriter::begin(Vec::new(), &about, &self.vault, rng()).unwrap();
            let file = self.folder.backup_path(created_at).unwrap();
            fs::write(&file, writer.finish().unwrap().0).unwrap();
            file
        }

        fn reader(&self) -> ContentReader {
            ContentReader::new(self.vault.backup_key(), KnownContents::default())
        }

        fn list(&self, now: Timestamp) -> Vec<SavedBackup> {
            self.folder.list_backups(&mut self.reader(), now).unwrap()
        }

        fn is_due(&self, last_saved: Timestamp, now: Timestamp) -> bool {
            is_due(&self.list(now), last_saved, now)
        }

        /// Returns the times of the usable backups that stay.
        fn prune(&self, now: Timestamp) -> Vec<Timestamp> {
            self.folder.prune(&mut self.reader(), now).unwrap();
            let usable = self.list(now).into_iter().filter(|file| file.is_usable);
            usable.map(|file| file.at).collect()
        }
    }
}
