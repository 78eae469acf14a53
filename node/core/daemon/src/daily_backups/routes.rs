//! Routes under `/v1/backups`, which choose the folder for daily backups and show what is in it.

use std::path::{Path, PathBuf};

use allod_api::{
    BACKUP_KEEP_DAYS, BACKUP_KEEP_DAYS_MAX, BACKUP_RECENT_DAYS, BackupFileJson, BackupsJson,
    RelayBackupJson, RelayBackupState, ScheduleBackups, ShowBackups, ShowRelayBackup, StopBackups,
    Time,
};
use allod_handlers::{
    relay_backup::relay_backup,
    server::{Api, Reply, Routes, bad_parameter},
};
use allod_platform::{disk, file::canonical, home::replace_file};
use allod_protocol::model::{
    refusal::{Code, Fact},
    time::Timestamp,
};
use allod_runtime::{
    computer::blocking,
    doctor::Check,
    failure::{Failure, NodeRefusal},
    system::locked,
};
use rand_core::Rng;

use super::{
    folder::{DAY, Folder, SavedBackup, is_due},
    schedule::{self, BackupState, MISSING, Newest, Schedule},
};
use crate::HasNode;

/// How much a caller waits for to be read, which takes a slow memory stick about two seconds. Larger
/// files count by their names until the background work has read them.
const READ_FOR_CALLER_MAX_BYTES: u64 = 32 << 20;

/// The routes that show, schedule and stop daily backups.
pub fn routes() -> Routes {
    routes!("node", [backups_show, backups_set, backups_stop])
}

/// Shows the state of backups: the time of the last one, the backup at a relay, and the folder for
/// daily backups with its files and its problem, if any.
async fn backups_show(api: Api, _: ShowBackups) -> Reply<BackupsJson> {
    let schedule: Schedule = api.load_row().await?;
    let holds_lent = api.is_company();
    let relay = relay_backup(api.clone(), ShowRelayBackup::new()).await?;
    let uses_relay = relay.relay.is_some() || !relay.deleting.is_empty();
    let relay = uses_relay.then_some(relay);
    let mut shown = BackupsJson {
        // A clock that ran ahead must not make a backup look recent for years.
        last: schedule
            .last
            .filter(|at| at.since(api.now()) < DAY)
            .map(Time),
        holds_lent,
        relay,
        ..BackupsJson::default()
    };

    let Some(folder) = schedule.active_folder(&api).cloned() else {
        // No folder is active. If backups were not stopped (`last_saved` is set), the folder was
        // chosen before this home was restored, and the answer names it.
        let inherited = if schedule.last_saved.is_some() {
            schedule.chosen
        } else {
            None
        };
        return Ok(BackupsJson {
            before_restore: inherited.map(|folder| folder.path.display().to_string()),
            ..shown
        });
    };

    shown.holds_until = schedule::holds_until(&api).await.map(Time);
    // Whether the folder is missing is checked anew, since its disk comes and goes.
    shown.problem = locked(&api.state::<BackupState>().failure)
        .clone()
        .filter(|why| why != MISSING);
    let other_disk = api.load_row::<Newest>().await?.other_disk(&api);
    let home = api.home().to_owned();
    let reader = schedule::content_reader(&api).await?;
    let mut reader = reader.with_budget(READ_FOR_CALLER_MAX_BYTES);
    let (now, listed_folder) = (api.now(), folder.clone());
    let (listed, same_disk) = blocking(move || {
        let listed = listed_folder
            .require_present(other_disk.as_deref())
            .and_then(|()| listed_folder.list_backups(&mut reader, now));
        Ok((listed, disk::is_same_disk(&listed_folder.path, &home)))
    })
    .await?;

    match listed {
        Ok(files) => {
            let last_saved = schedule.last_saved.unwrap_or_default();
            if shown.problem.is_none() && is_due(&files, last_saved, now) {
                schedule::wake(&api);
            }
            shown.files = files.into_iter().filter_map(usable_file).collect();
            shown.same_disk = same_disk;
            if shown.files.is_empty() {
                shown.problem.get_or_insert_with(|| "damaged".to_owned());
            }
        }
        Err(error) => shown.problem = Some(schedule::classify_error(&error).to_owned()),
    }

    shown.folder = Some(folder.path.display().to_string());
    shown.keep = Some(folder.keep_days);
    Ok(shown)
}

fn usable_file(backup: SavedBackup) -> Option<BackupFileJson> {
    backup.is_usable.then(|| BackupFileJson {
        file: backup.file.display().to_string(),
        at: Time(backup.at),
        until: Time(backup.expires_at),
    })
}

/// Checks for `doctor` that there is a recent backup. A home that was set up today has none yet,
/// which is reported but passes. Returns `None` on PostgreSQL, or if the state can't be read.
pub async fn check_backups(api: &Api) -> Option<Check> {
    if api.node().shard.is_some() {
        return None;
    }

    let shown = backups_show(api.clone(), ShowBackups::new()).await.ok()?;
    let last = shown.last.map(|at| at.0);
    if let Some((folder, why)) = shown.folder.zip(shown.problem) {
        return Some(
            Check::problem("backup", "node-backup-folder")
                .with_text("folder", folder)
                .with_text("why", why),
        );
    }

    if let Some(backup) = shown.relay.filter(RelayBackupJson::is_healthy) {
        let id = if backup.state == RelayBackupState::Current {
            "doctor-backup-relay"
        } else {
            "doctor-backup-pending"
        };
        return Some(
            Check::passed("backup", id).with_text("relay", backup.relay.unwrap_or_default()),
        );
    }

    let settings_modified = api
        .home()
        .join(allod_data_folder::config::FILE)
        .metadata()
        .and_then(|file| file.modified());
    let is_new = settings_modified.is_ok_and(|at| at.elapsed().is_ok_and(|age| age < DAY));
    let (ok, id) = match last {
        None => (is_new, "doctor-backup-none"),
        Some(at) if api.now().since(at) > DAY * BACKUP_RECENT_DAYS => (false, "doctor-backup-old"),
        Some(_) => (true, "doctor-backup-recent"),
    };

    Some(Check {
        name: "backup",
        ok,
        id,
        facts: Vec::from_iter(last.map(|at| ("at", Fact::Time(at)))),
    })
}

/// Turns on daily backups to a folder, and saves the first one at once. The folder must exist, have
/// an absolute path, and be outside the home.
async fn backups_set(api: Api, request: ScheduleBackups) -> Reply<BackupsJson> {
    let keep_days = request.keep.unwrap_or(BACKUP_KEEP_DAYS);
    if !(1..=BACKUP_KEEP_DAYS_MAX).contains(&keep_days) {
        return Err(bad_parameter("keep", "is not between 1 and 90"));
    }
    if request.folder.trim().is_empty() {
        return Err(bad_parameter("folder", "is empty"));
    }

    // Naming a wrong folder is the caller's mistake, unlike a folder that fails when it is written
    // to.
    let refused = |why: &str| Failure {
        code: Code::Usage,
        ..NodeRefusal::BackupFolder {
            folder: request.folder.clone(),
            why: why.to_owned(),
        }
        .into()
    };
    let path = Path::new(&request.folder);
    if !path.is_absolute() || !path.is_dir() {
        return Err(refused(MISSING));
    }
    let path = canonical(path).map_err(|_| refused(MISSING))?;
    if canonical(api.home()).is_ok_and(|home| path.starts_with(home)) {
        return Err(refused("inside"));
    }

    api.run_to_completion(|api: Api| async move { choose_folder(&api, path, keep_days).await })
        .await?;
    backups_show(api, ShowBackups::new()).await
}

/// Saves a first backup in the folder, and only then makes it the folder for daily backups.
async fn choose_folder(api: &Api, path: PathBuf, keep_days: u8) -> Result<(), Failure> {
    let work = api.state::<BackupState>();
    let _guard = work.folder_lock.lock().await;
    let former = api.load_row::<Schedule>().await?;

    // The random mark in the files' names stays the same, so that a folder that is chosen again is
    // pruned of its older backups.
    let mark = former.own_folder(api).map(|folder| folder.mark);
    let folder = Folder {
        path,
        keep_days,
        mark: mark.unwrap_or_else(|| allod_platform::rng().next_u32()),
    };
    let saved = save_first(api, &folder).await;
    schedule::record_problem(api, None);
    let (at, newest) = saved?;

    let file = schedule::mark_file(api);
    let mark = folder.mark.to_be_bytes();
    blocking(move || replace_file(&file, &mark).map_err(|error| Failure::io(&file, &error)))
        .await?;

    let chosen = Schedule {
        chosen: Some(folder.clone()),
        last: Some(at),
        last_saved: Some(at),
    };
    api.note_in_row(move |row| *row = newest).await?;
    api.note_in_row(move |row| *row = chosen).await?;
    schedule::wake(api);
    schedule::prune(api, &folder).await
}

/// Saves a backup in a folder that is being chosen, and marks the folder. Returns the backup's
/// time, and what to remember about it.
async fn save_first(api: &Api, folder: &Folder) -> Result<(Timestamp, Newest), Failure> {
    let (backup, marks) = schedule::make_backup(api).await?;
    let at = backup.metadata.created_at;
    let home = api.home().to_owned();
    let mut reader = schedule::content_reader(api).await?;
    schedule::with_folder(api, folder, move |folder| {
        folder.save(backup, &home, &mut reader)?;
        folder.write_marker()?;
        let newest = Newest {
            marks,
            is_on_other_disk: !disk::is_same_disk(&folder.path, &home),
        };
        Ok((at, newest))
    })
    .await
}

/// Stops daily backups by clearing `last_saved`. The files stay in the folder.
async fn backups_stop(api: Api, _: StopBackups) -> Reply<BackupsJson> {
    let work = api.state::<BackupState>();
    let _guard = work.folder_lock.lock().await;
    // The folder's mark is kept, or its backups would never be pruned if it were chosen again.
    api.note_in_row(|row: &mut Schedule| row.last_saved = None)
        .await?;
    backups_show(api, ShowBackups::new()).await
}
