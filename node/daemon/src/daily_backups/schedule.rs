//! Makes the daily backup, and remembers where it goes.

use std::{
    fs, io,
    path::PathBuf,
    sync::{Arc, Mutex},
    time::Duration,
};

use allod_app::server::{Api, rows::SingletonRow};
use allod_core::{
    computer::blocking,
    failure::{Failure, NodeRefusal},
    limits::BACKUPS_MAX,
    system::locked,
};
use allod_home::backup::{MARK_FILE, SCHEDULE_ROW};
use allod_protocol::model::{codec::Coded, time::Timestamp};
use serde::{Deserialize, Serialize};
use tokio::sync::{Notify, OwnedSemaphorePermit, Semaphore};

use super::folder::Folder;
use crate::HasNode;

/// The pause between two checks of the folder, which may be on a disk that is not always connected.
const CHECK_INTERVAL: Duration = Duration::from_secs(600);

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
}

/// Limits how many backups are made or downloaded at once.
struct Permits(Arc<Semaphore>);

impl Default for Permits {
    fn default() -> Self {
        Self(Arc::new(Semaphore::new(BACKUPS_MAX)))
    }
}

/// Allows one more backup, which counts as under way until the permit is dropped.
pub(crate) fn acquire_permit(api: &Api) -> Result<OwnedSemaphorePermit, NodeRefusal> {
    Arc::clone(&api.state::<Permits>().0)
        .try_acquire_owned()
        .map_err(|_| NodeRefusal::BackupUnderWay {})
}

/// Records that the person has downloaded a complete backup, which was made at `at`.
///
/// # Errors
/// If the engine can't store the time, for example because the node is locked.
pub async fn record_download(api: &Api, at: Timestamp) -> Result<(), Failure> {
    api.change_row(move |schedule: &mut Schedule| schedule.last = Some(at))
        .await
        .map(drop)
}

/// The time until which data that is deleted now may survive in a daily backup. `None` if daily
/// backups are off, or their schedule can't be read.
pub async fn holds_until(api: &Api) -> Option<Timestamp> {
    let schedule: Schedule = api.load_row().await.ok()?;
    let days = u32::from(schedule.active_folder(api)?.keep_days);
    let expires_at = schedule.last_saved?.after(super::folder::DAY * days);
    Some(expires_at.max(api.now()))
}

/// Makes a backup each day, until the node stops.
pub async fn run_daily_backups(api: Api) {
    let state = api.state::<BackupState>();
    let saving = async {
        loop {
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
            tokio::select! {
                () = state.wakeup.notified() => {}
                () = tokio::time::sleep(CHECK_INTERVAL), if schedule.is_none() || folder.is_some() => {}
            }
        }
    };
    api.until_stopped(saving).await;
}

/// Wakes the task of daily backups, so that it checks at once whether one is due.
pub fn wake(api: &Api) {
    api.state::<BackupState>().wakeup.notify_one();
}

/// Saves a backup if one is due, and removes the expired ones.
async fn save_and_prune(api: &Api, folder: &Folder) -> Result<(), Failure> {
    let at = api.now();
    if with_folder(api, folder, move |folder| folder.is_due(at)).await? {
        // Expired backups go even if no new one can be saved, and they may be what fills the disk.
        let _ = with_folder(api, folder, move |folder| folder.prune(at)).await;
        // The time is recorded first, so that `holds_until` includes this backup while it is being
        // saved, and after a kill in the middle.
        let _ = api
            .change_row(move |row: &mut Schedule| row.last_saved = Some(at))
            .await;
        let saved = save(api, folder).await?;
        api.change_row(move |row: &mut Schedule| {
            row.last = Some(saved);
            row.last_saved = Some(saved);
        })
        .await?;
    }

    let at = api.now();
    with_folder(api, folder, move |folder| folder.prune(at)).await
}

/// Saves a backup of this moment, and returns its time.
///
/// # Errors
/// `NodeRefusal::BackupUnderWay` if too many backups are being made, and
/// `NodeRefusal::BackupFolder` if the folder can't be written. It also fails if no backup can be
/// made.
pub async fn save(api: &Api, folder: &Folder) -> Result<Timestamp, Failure> {
    let _permit = acquire_permit(api)?;
    let backup = api.node().backup().await;
    let home = api.home().to_owned();
    let backup = backup.inspect_err(|_| record_problem(api, Some("failed")))?;
    let at = backup.metadata.created_at;
    with_folder(api, folder, move |folder| {
        folder.save(backup, &home).map(|()| at)
    })
    .await
}

/// Runs work on the folder's files, and remembers how it ended.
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

    let problem = result.as_ref().err().map(classify_error);
    record_problem(api, problem);
    result.map_err(|_| {
        let folder = folder.path.display().to_string();
        let why = problem.unwrap_or_default().to_owned();
        NodeRefusal::BackupFolder { folder, why }.into()
    })
}

/// The word by which the API and the messages name a problem with the folder.
fn classify_error(error: &io::Error) -> &'static str {
    use io::ErrorKind;
    match error.kind() {
        ErrorKind::NotFound | ErrorKind::NotADirectory => "missing",
        ErrorKind::StorageFull | ErrorKind::QuotaExceeded | ErrorKind::FileTooLarge => "full",
        ErrorKind::PermissionDenied | ErrorKind::ReadOnlyFilesystem => "forbidden",
        _ => "failed",
    }
}

/// Records why the last attempt failed, or with `None` that it succeeded.
pub fn record_problem(api: &Api, why: Option<&str>) {
    *locked(&api.state::<BackupState>().failure) = why.map(str::to_owned);
}
