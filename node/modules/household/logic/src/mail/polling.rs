//! The daemon's task that reads each mail account at its interval while the node is unlocked.

use std::{collections::HashMap, time::Duration};

use allod_api::MailSkippedJson;
use allod_handlers::server::{Api, Reply};
use allod_protocol::model::refusal::Code;
use tokio::{
    sync::{Mutex, watch},
    time::Instant,
};

use super::{login_retries::LoginRetries, reading};
use crate::mail_accounts;

/// The pause after the list of mail accounts could not be read.
const RETRY_PAUSE: Duration = Duration::from_mins(1);

/// The lock that lets one reading run at a time.
#[derive(Default)]
struct ReadingLock(Mutex<()>);

/// Why a mail account is read.
#[derive(Clone, Copy, PartialEq)]
pub enum Trigger {
    /// The interval is over. A refused password is not sent again, since providers lock an account
    /// for that. After an unclear refusal, [`LoginRetries`] decides.
    Interval,
    /// The person asked for it.
    Person,
}

/// When each mail account is read next, by its address and the revision of its settings.
type Schedule = HashMap<(String, u64), Instant>;

/// Reads each mail account at its interval until the node stops. Without an account, and while the
/// node is locked, it only waits for a change.
pub async fn poll_forever(api: Api) {
    let mut changes = mail_accounts::subscribe_to_changes(&api);
    let polling = async {
        let mut schedule = Schedule::new();
        loop {
            changes.mark_unchanged();
            let wake_at = match read_due_mail_accounts(&api, &mut schedule).await {
                Ok(()) => schedule.values().min().copied(),
                Err(failure) => {
                    schedule.clear();
                    (failure.code != Code::Locked).then(|| Instant::now() + RETRY_PAUSE)
                }
            };

            let timer = tokio::time::sleep_until(wake_at.unwrap_or_else(Instant::now));
            tokio::select! {
                _ = changes.changed() => {}
                () = timer, if wake_at.is_some() => {}
            }
        }
    };
    api.until_stopped(polling).await;
}

/// Reads the mail accounts that are due, new or changed, and schedules their next reading.
async fn read_due_mail_accounts(api: &Api, schedule: &mut Schedule) -> Reply<()> {
    let mut intervals = Vec::new();
    for mail_account in mail_accounts::load_all(api).await? {
        intervals.push((
            (mail_account.account.address.clone(), mail_account.revision),
            mail_account.interval,
        ));
    }
    schedule.retain(|scheduled, _| intervals.iter().any(|(key, _)| key == scheduled));

    for (key, interval) in intervals {
        let is_due = schedule.get(&key).is_none_or(|at| *at <= Instant::now());
        if !is_due {
            continue;
        }

        let (address, _) = &key;
        if let Err(failure) = read_exclusively(api, address, Trigger::Interval).await {
            tracing::debug!(id = failure.id, "a mail account is read again later");
        }
        schedule.insert(key, Instant::now() + interval);
    }
    Ok(())
}

/// Reads a mail account once no other reading runs, and returns the folders that could not be
/// finished. It starts again if the account gets other settings.
///
/// # Errors
/// The server failed, the node is locked, or the mail account is removed. The last two end it at
/// once.
pub async fn read_exclusively(
    api: &Api,
    address: &str,
    cause: Trigger,
) -> Reply<Vec<MailSkippedJson>> {
    let lock = api.state::<ReadingLock>();
    let _guard = lock.0.lock().await;

    let mut changes = mail_accounts::subscribe_to_changes(api);
    loop {
        let mail_account = mail_accounts::require(api, address).await?;
        let is_pausing = api
            .state::<LoginRetries>()
            .is_pausing(mail_account.revision, api.now());
        if cause == Trigger::Interval && (is_pausing || mail_account.state.waits_for_password()) {
            return Ok(Vec::new());
        }

        let replaced = wait_for_new_settings(api, address, mail_account.revision, &mut changes);
        tokio::select! {
            unfinished = Box::pin(reading::read_mail_account(api, &mail_account)) => return unfinished,
            outcome = replaced => outcome?,
        }
    }
}

/// Waits until a mail account's settings no longer have this revision. It fails if the node is
/// locked or the account is removed.
async fn wait_for_new_settings(
    api: &Api,
    address: &str,
    revision: u64,
    changes: &mut watch::Receiver<()>,
) -> Reply<()> {
    while changes.changed().await.is_ok() {
        if mail_accounts::require(api, address).await?.revision != revision {
            break;
        }
    }
    Ok(())
}
