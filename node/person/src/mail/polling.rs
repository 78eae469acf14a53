//! The daemon's task that reads each mailbox at its interval while the node is unlocked.

use std::{collections::HashMap, time::Duration};

use allod_api::{MailSkippedJson, MailboxState};
use allod_app::server::{Api, Reply};
use allod_core::failure::Failure;
use allod_protocol::model::refusal::Code;
use tokio::{sync::Mutex, time::Instant};

use super::reading;
use crate::mailboxes;

/// The pause after the list of mailboxes could not be read.
const PAUSE: Duration = Duration::from_secs(60);

/// The lock that lets one reading run at a time.
#[derive(Default)]
struct ReadingLock(Mutex<()>);

/// Who wants a reading.
#[derive(Clone, Copy, PartialEq)]
pub enum Cause {
    /// The interval is over. A refused password is not sent again, since providers lock an account
    /// for that.
    Interval,
    Person,
}

/// Runs until the node stops. Without a mailbox, and while the node is locked, it only waits for a
/// change.
pub async fn keep_reading(api: Api) {
    let mut changes = mailboxes::changes(&api);
    let polling = async {
        // When each mailbox is read next, by its address and the revision of its settings.
        let mut due = HashMap::new();
        loop {
            changes.mark_unchanged();
            let next = match poll(&api, &mut due).await {
                Ok(()) => due.values().min().copied(),
                Err(failure) => {
                    due.clear();
                    (failure.code != Code::Locked).then(|| Instant::now() + PAUSE)
                }
            };
            tokio::select! {
                _ = changes.changed() => {}
                () = tokio::time::sleep_until(next.unwrap_or_else(Instant::now)), if next.is_some() => {}
            }
        }
    };
    api.until_stopped(polling).await;
}

async fn poll(api: &Api, due: &mut HashMap<(String, u64), Instant>) -> Reply<()> {
    let all = mailboxes::all(api).await?.into_iter();
    let all: Vec<_> = all
        .map(|one| ((one.account.address.clone(), one.revision), one.every))
        .collect();
    due.retain(|known, _| all.iter().any(|(key, _)| key == known));
    for (key, every) in all {
        if due.get(&key).is_none_or(|at| *at <= Instant::now()) {
            if let Err(failure) = read(api, &key.0, Cause::Interval).await {
                tracing::debug!(id = failure.id, "a mailbox is read again later");
            }
            due.insert(key, Instant::now() + every);
        }
    }
    Ok(())
}

/// Reads a mailbox when its turn comes, and returns what is left. It ends at once if the node is
/// locked or the mailbox is removed, and starts again if the mailbox gets other settings.
pub async fn read(api: &Api, address: &str, cause: Cause) -> Reply<Vec<MailSkippedJson>> {
    let turn = api.state::<ReadingLock>();
    let _turn = turn.0.lock().await;
    let mut changes = mailboxes::changes(api);
    loop {
        let mailbox = mailboxes::get(api, address).await?;
        if cause == Cause::Interval && mailbox.state == MailboxState::LoginRefused {
            return Ok(Vec::new());
        }

        let replaced = async {
            while changes.changed().await.is_ok()
                && mailboxes::get(api, address).await?.revision == mailbox.revision
            {}
            Ok::<_, Failure>(())
        };
        tokio::select! {
            left = Box::pin(reading::read(api, &mailbox)) => return left,
            replaced = replaced => replaced?,
        }
    }
}
