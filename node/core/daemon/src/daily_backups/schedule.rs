//! Saves a backup soon after each change and at least daily, and remembers where it goes.

use std::{fs, io, path::PathBuf, sync::Mutex, time::Duration};

use allod_data_folder::backup::{BackupFile, MARK_FILE, SCHEDULE_ROW};
use allod_handlers::{
    relay_backup::{snapshot::ChangeMarks, throttle::Throttle},
    server::{Api, rows::SingletonRow},
};
use allod_platform::disk;
use allod_protocol::{
    model::{codec::Coded, time::Timestamp},
    operations::revision::Revision,
};
use allod_runtime::{
    computer::blocking,
    failure::{Failure, NodeRefusal},
    system::locked,
};
use serde::{Deserialize, Serialize};
use tokio::{
    sync::{Notify, watch},
    time::{sleep, timeout},
};

use super::{
    contents::{ContentReader, KnownContents},
    folder::{Folder, is_due},
};
use crate::HasNode;

/// The problem of a folder that is gone, or whose disk is not connected.
pub const MISSING: &str = "missing";
/// The pause between two checks of the folder.
const CHECK_INTERVAL: Duration = Duration::from_secs(600);
/// The pause while the folder is missing, since its disk may be connected only briefly.
const MISSING_INTERVAL: Duration = Duration::from_secs(30);
/// A backup follows once nothing has changed for this long, so that an import causes only one.
const SETTLED_AFTER: Duration = Duration::from_secs(5);
/// The longest wait for that, since a busy shop never settles.
const SETTLING_MAX: Duration = Duration::from_secs(60);
/// Backups write one byte in this many microseconds on average, which is 1 GiB a day. A shop with
/// 100 MiB then has one every two hours, and a memory stick lasts for years.
const PACE_MICROS_PER_BYTE: u64 = 80;

/// Where daily backups go, and when the last was made. It is a sealed row, so a program that can
/// only write files cannot send the backups elsewhere.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Schedule {
    pub chosen: Option<Folder>,
    /// The time of the last complete backup, whether it was saved to the folder or downloaded.
    pub last: Option<Timestamp>,
    /// The time of the last backup that may have been saved to the chosen folder. It is `None` once
    /// daily backups are stopped.
    pub last_saved: Option<Timestamp>,
}

impl Coded for Schedule {}

impl SingletonRow for Schedule {
    const NAME: &'static str = SCHEDULE_ROW;
}

/// What is known about the newest backup in the chosen folder.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Newest {
    /// The state of the home that it holds.
    pub marks: ChangeMarks,
    /// Whether it is on another disk than the home.
    pub is_on_other_disk: bool,
}

impl Coded for Newest {}

impl SingletonRow for Newest {
    const NAME: &'static str = "backups/newest";
}

impl Newest {
    /// The home, if the folder must not be on its disk. Each node of a shard has disks of its own.
    pub fn other_disk(&self, api: &Api) -> Option<PathBuf> {
        if self.is_on_other_disk && api.node().shard.is_none() {
            Some(api.home().to_owned())
        } else {
            None
        }
    }
}

impl Schedule {
    /// The folder for daily backups, unless they are stopped.
    pub fn active_folder(&self, api: &Api) -> Option<&Folder> {
        if self.last_saved.is_some() {
            self.own_folder(api)
        } else {
            None
        }
    }

    /// The chosen folder, unless this home was restored since it was chosen, which shows in a
    /// missing or different mark file. A restored home must leave the folder alone: the person may
    /// still need another of its backups, and the first home may still use it. All nodes of a shard
    /// own the folder, since only the writer saves.
    pub fn own_folder(&self, api: &Api) -> Option<&Folder> {
        let is_marked = |folder: &Folder| {
            fs::read(mark_file(api)).is_ok_and(|mark| mark == folder.mark.to_be_bytes())
        };
        self.chosen
            .as_ref()
            .filter(|folder| api.node().shard.is_some() || is_marked(folder))
    }
}

/// The path of the file in the home that holds a copy of `Folder::mark`.
pub fn mark_file(api: &Api) -> PathBuf {
    api.home().join(MARK_FILE)
}

/// What the routes share with the background work.
#[derive(Default)]
pub struct BackupState {
    pub wakeup: Notify,
    /// Held while the folder is written to or chosen.
    pub folder_lock: tokio::sync::Mutex<()>,
    /// Why the last attempt failed.
    pub failure: Mutex<Option<String>>,
    throttle: Throttle,
    contents: KnownContents,
    /// When the last of the folder's files expires, as of the last pruning.
    last_expiry: Mutex<Option<Timestamp>>,
}

/// Returns a reader for the files in the folder.
///
/// # Errors
/// If the node is locked.
pub async fn content_reader(api: &Api) -> Result<ContentReader, Failure> {
    let key = api.step(|tx| Ok(tx.snapshot().1.backup_key())).await?;
    let known = api.state::<BackupState>().contents.clone();
    Ok(ContentReader::new(key, known))
}

/// Records that the person has downloaded a complete backup, which was made at `at`.
///
/// # Errors
/// If the engine can't store the time, for example because the node is locked.
pub async fn record_download(api: &Api, at: Timestamp) -> Result<(), Failure> {
    api.note_in_row(move |schedule: &mut Schedule| schedule.last = Some(at))
        .await
}

/// The time until which data that is deleted now may survive in a daily backup. `None` if daily
/// backups are off, or their schedule can't be read.
pub async fn holds_until(api: &Api) -> Option<Timestamp> {
    let schedule: Schedule = api.load_row().await.ok()?;
    let days = u32::from(schedule.active_folder(api)?.keep_days);
    let expires_at = schedule.last_saved?.after(super::folder::DAY * days);
    let last_expiry = *locked(&api.state::<BackupState>().last_expiry);
    Some(expires_at.max(api.now())).max(last_expiry)
}

/// Saves a backup after each change and each day, until the node stops.
pub async fn run_daily_backups(api: Api) {
    let state = api.state::<BackupState>();
    let mut changes = api.event_buffer().changes.subscribe_own_data();
    let saving = async {
        loop {
            changes.mark_unchanged();
            let guard = state.folder_lock.lock().await;
            // A locked node can't read its row, and looks again later.
            let schedule = api.load_row::<Schedule>().await.ok();
            let folder = schedule
                .as_ref()
                .and_then(|schedule| schedule.active_folder(&api));
            if let Some(folder) = folder {
                let _ = save_and_prune(&api, folder).await;
            }
            drop(guard);

            // While daily backups are off, only `wake` ends this wait.
            let follows_changes = folder.is_some() && may_follow_changes(&api);
            tokio::select! {
                () = state.wakeup.notified() => {}
                () = sleep(pause(&api)), if schedule.is_none() || folder.is_some() => {}
                _ = changes.changed(), if follows_changes => settle(&mut changes).await,
            }
        }
    };
    api.until_stopped(saving).await;
}

/// Whether a change may cause a backup now. A shard saves only daily, since its database outlives
/// the machine.
fn may_follow_changes(api: &Api) -> bool {
    let throttled_for = api.state::<BackupState>().throttle.remaining(api.now());
    api.node().shard.is_none() && throttled_for.is_zero()
}

/// The time until the next check, unless a change comes first.
fn pause(api: &Api) -> Duration {
    let state = api.state::<BackupState>();
    if locked(&state.failure).as_deref() == Some(MISSING) {
        return MISSING_INTERVAL;
    }

    match state.throttle.remaining(api.now()) {
        Duration::ZERO => CHECK_INTERVAL,
        throttled_for => throttled_for.min(CHECK_INTERVAL),
    }
}

/// Waits until the changes have paused, or have gone on for [`SETTLING_MAX`].
async fn settle(changes: &mut watch::Receiver<()>) {
    let paused =
        async { while let Ok(Ok(())) = timeout(SETTLED_AFTER, changes.changed()).await {} };
    let _ = timeout(SETTLING_MAX, paused).await;
}

/// Wakes the task of daily backups, so that it checks at once whether one is due.
pub fn wake(api: &Api) {
    api.state::<BackupState>().wakeup.notify_one();
}

/// Saves at once what has changed since the newest backup, before the node locks or stops.
///
/// # Errors
/// If the node is locked, or the backup can't be made or saved.
pub async fn catch_up(api: &Api) -> Result<(), Failure> {
    let state = api.state::<BackupState>();
    let _guard = state.folder_lock.lock().await;
    let schedule: Schedule = api.load_row().await?;
    let Some(folder) = schedule.active_folder(api) else {
        return Ok(());
    };

    let newest: Newest = api.load_row().await?;
    if ChangeMarks::load(api).await? != newest.marks {
        save_next(api, folder, &newest).await?;
        prune(api, folder).await?;
    }
    Ok(())
}

/// Saves a backup if one is due, and removes those that are replaced or expired.
async fn save_and_prune(api: &Api, folder: &Folder) -> Result<(), Failure> {
    let newest: Newest = api.load_row().await?;
    let other_disk = newest.other_disk(api);
    let last_saved = api
        .load_row::<Schedule>()
        .await?
        .last_saved
        .unwrap_or_default();
    let mut reader = content_reader(api).await?;
    let now = api.now();
    let lacks_current = with_folder(api, folder, move |folder| {
        folder.require_present(other_disk.as_deref())?;
        Ok(is_due(
            &folder.list_backups(&mut reader, now)?,
            last_saved,
            now,
        ))
    })
    .await?;

    let is_behind = api.node().shard.is_none() && ChangeMarks::load(api).await? != newest.marks;
    // A failure is shown until a backup succeeds, or none is needed.
    if !lacks_current && !is_behind {
        record_problem(api, None);
    }

    if lacks_current || (is_behind && may_follow_changes(api)) {
        // Expired backups go even if no new one can be saved, and they may be what fills the disk.
        let _ = prune(api, folder).await;
        save_next(api, folder, &newest).await?;
    }
    prune(api, folder).await
}

/// Saves the backup that follows `newest`, and records it.
async fn save_next(api: &Api, folder: &Folder, newest: &Newest) -> Result<(), Failure> {
    let other_disk = newest.other_disk(api);
    let require_present = move |folder: &Folder| folder.require_present(other_disk.as_deref());
    with_folder(api, folder, require_present.clone()).await?;

    // The time is recorded first, so that `holds_until` includes this backup while it is being
    // saved, and after a kill in the middle.
    let began = api.now();
    let _ = api
        .note_in_row(move |row: &mut Schedule| row.last_saved = Some(began))
        .await;

    let (backup, marks) = make_backup(api).await?;
    let at = backup.metadata.created_at;
    let home = api.home().to_owned();
    let mut reader = content_reader(api).await?;
    let is_on_other_disk = with_folder(api, folder, move |folder| {
        // The disk may have gone while the backup was made.
        require_present(folder)?;
        folder.save(backup, &home, &mut reader)?;
        Ok(!disk::is_same_disk(&folder.path, &home))
    })
    .await?;
    record_problem(api, None);

    api.note_in_row(move |row: &mut Schedule| {
        row.last = Some(at);
        row.last_saved = Some(at);
    })
    .await?;
    let saved = Newest {
        marks,
        is_on_other_disk,
    };
    api.note_in_row(move |row| *row = saved).await
}

/// Makes a backup of this moment, and charges it to the throttle. It also returns the state of the
/// home that the backup holds. A change in between only causes one backup too many.
///
/// # Errors
/// If no backup can be made.
pub async fn make_backup(api: &Api) -> Result<(BackupFile, ChangeMarks), Failure> {
    if api.node().shard.is_none() {
        api.step(|tx| Ok(Revision::begin(tx)?)).await?;
    }

    let marks = ChangeMarks::load(api).await?;
    let backup = api.node().backup().await;
    let cost = match &backup {
        Ok(backup) => Duration::from_micros(backup.size_bytes * PACE_MICROS_PER_BYTE),
        Err(_) => CHECK_INTERVAL,
    };
    api.state::<BackupState>().throttle.charge(cost, api.now());

    let backup = backup.inspect_err(|_| record_problem(api, Some("failed")))?;
    Ok((backup, marks))
}

/// Removes the backups that are replaced or expired.
///
/// # Errors
/// `NodeRefusal::BackupFolder` if the folder can't be read or changed.
pub async fn prune(api: &Api, folder: &Folder) -> Result<(), Failure> {
    let mut reader = content_reader(api).await?;
    let now = api.now();
    let last_expiry =
        with_folder(api, folder, move |folder| folder.prune(&mut reader, now)).await?;
    *locked(&api.state::<BackupState>().last_expiry) = last_expiry;
    Ok(())
}

/// Runs work on the folder's files, and remembers why it failed.
///
/// # Errors
/// `NodeRefusal::BackupFolder`, with the kind of problem, if `work` fails.
pub async fn with_folder<T: Send + 'static>(
    api: &Api,
    folder: &Folder,
    work: impl FnOnce(&Folder) -> io::Result<T> + Send + 'static,
) -> Result<T, Failure> {
    let owned_folder = folder.clone();
    let result = blocking(move || Ok(work(&owned_folder))).await?;

    result.map_err(|error| {
        let why = classify_error(&error);
        record_problem(api, Some(why));
        let folder = folder.path.display().to_string();
        let why = why.to_owned();
        NodeRefusal::BackupFolder { folder, why }.into()
    })
}

/// The word by which the API and the messages name a problem with the folder.
pub fn classify_error(error: &io::Error) -> &'static str {
    use io::ErrorKind;
    match error.kind() {
        ErrorKind::NotFound | ErrorKind::NotADirectory => MISSING,
        ErrorKind::StorageFull | ErrorKind::QuotaExceeded | ErrorKind::FileTooLarge => "full",
        ErrorKind::PermissionDenied | ErrorKind::ReadOnlyFilesystem => "forbidden",
        _ => "failed",
    }
}

/// Records why the last attempt failed, or with `None` that it succeeded.
pub fn record_problem(api: &Api, why: Option<&str>) {
    *locked(&api.state::<BackupState>().failure) = why.map(str::to_owned);
}
