//! Keeps trying a counter code whose company did not respond: `/v1/retries`, and the task behind
//! it.
//!
//! Asking for this is the person's yes to the connection, so the task confirms for her. An
//! invitation is never taken, because its words must be compared.

use std::time::Duration;

use allod_api::{DoneJson, Items, ListRetries, RetryCode, RetryJson, RetryState, StopRetry, Time};
use allod_core::failure::Failure;
use allod_protocol::{
    model::{
        limits::ACCEPT_WITHIN,
        refusal::{Code, Refusal},
    },
    peer::pairing::invitation::{Scanned, parse_scanned},
    step::command::{self, PairingView, PeerState, WordsComparison},
};
use tokio::sync::{Mutex, Notify};

use super::{
    relay_consent::{allow_dialling, require_consent},
    retry_list::{AgreedCode, RETRIES_MAX, Retries, Retry, RetryStatus, retry_id},
};
use crate::server::{Api, Reply, Routes, bad_parameter};

/// How often the list is read while a code is tried. Timers pause while the computer sleeps, so the
/// wall clock decides.
const POLL_INTERVAL: Duration = Duration::from_secs(15);

/// What the routes share with the task.
#[derive(Default)]
struct RetryTask {
    woken: Notify,
    /// Held while a connection is confirmed, so that none is made after a stop was acknowledged.
    lock: Mutex<()>,
}

pub fn routes() -> Routes {
    routes!("pairing", [retry_code, list_retries, stop_retry])
}

/// Handles `POST /v1/retries`.
async fn retry_code(api: Api, RetryCode { text, relays }: RetryCode) -> Reply<DoneJson> {
    let scanned = parse_scanned(&text)?;
    if api.is_company() || !matches!(scanned, Scanned::Code(_)) {
        return Err(bad_parameter(
            "text",
            "must be a counter code that a person scanned",
        ));
    }

    require_consent(&api, &scanned, &relays).await?;
    let code = AgreedCode {
        text: scanned.to_text(),
        relays,
    };
    if !Retries::update(&api, |retries, now| retries.add(code, now)).await? {
        return Err(Refusal::TooManyOpen {
            most: RETRIES_MAX as u64,
        }
        .into());
    }

    wake(&api);
    Ok(DoneJson::done())
}

/// Handles `GET /v1/retries`. A code that led to a relationship is left out once that relationship
/// is closed or gone.
async fn list_retries(api: Api, _: ListRetries) -> Reply<Items<RetryJson>> {
    let mut listed = Vec::new();
    for retry in Retries::update(&api, |retries, _| retries.0.clone()).await? {
        let (state, peer) = match retry.state {
            RetryStatus::Trying(_) => (RetryState::Trying, None),
            RetryStatus::Unanswered => (RetryState::Unanswered, None),
            RetryStatus::Withdrawn => (RetryState::Withdrawn, None),
            RetryStatus::Failed => (RetryState::Failed, None),
            RetryStatus::Restored => (RetryState::Restored, None),
            RetryStatus::Reached(id) => match api
                .find(command::Peer {
                    name: id.to_full_string(),
                })
                .await?
            {
                Some(peer) if peer.state != PeerState::Closed => {
                    (RetryState::Reached, Some(peer.peer))
                }
                _ => continue,
            },
        };
        let scanned = Time(retry.scanned);
        let until = Time(retry.until());

        listed.push(RetryJson {
            id: retry.id,
            state: state.into(),
            scanned,
            until,
            peer,
        });
    }
    Ok(Items::from_iter(listed))
}

/// Handles `DELETE /v1/retries/{id}`.
async fn stop_retry(api: Api, StopRetry { id }: StopRetry) -> Reply<DoneJson> {
    if remove(&api, id).await? {
        Ok(DoneJson::done())
    } else {
        Err(Refusal::NoSuchPairing {}.into())
    }
}

/// Takes the code with this id off the list of retries, unless it has led to a connection. Returns
/// whether a code was removed.
pub(super) async fn remove(api: &Api, id: String) -> Reply<bool> {
    let work = api.state::<RetryTask>();
    let _guard = work.lock.lock().await;
    Retries::update(api, move |retries, _| {
        let before = retries.0.len();
        retries
            .0
            .retain(|retry| retry.id != id || matches!(retry.state, RetryStatus::Reached(_)));
        retries.0.len() < before
    })
    .await
}

/// Wakes [`retry_forever`], so that it reads the list of codes now, as is needed after unlocking.
pub fn wake(api: &Api) {
    api.state::<RetryTask>().woken.notify_one();
}

/// Tries the listed counter codes whenever they are due, until the node stops. Without a code to
/// try, and while the node is locked, it only waits for [`wake`]. It returns at once on a company's
/// node.
pub async fn retry_forever(api: Api) {
    if api.is_company() {
        return;
    }

    let work = api.state::<RetryTask>();
    let trying = async {
        loop {
            let has_more = try_all_due(&api)
                .await
                .unwrap_or_else(|failure| failure.code != Code::Locked);
            tokio::select! {
                () = work.woken.notified() => {}
                () = api.system().sleep(POLL_INTERVAL), if has_more => {}
            }
        }
    };
    api.until_stopped(trying).await;
}

/// Tries each code that is due. Returns whether any is left to try later.
async fn try_all_due(api: &Api) -> Reply<bool> {
    while let Some(code) = Retries::update(api, Retries::take_due).await? {
        let id = retry_id(&code.text);
        match api
            .system()
            .timeout(ACCEPT_WITHIN, try_code(api, code))
            .await
        {
            Some(Ok(pairing)) => confirm_if_wanted(api, id, &pairing).await?,
            Some(Err(failure)) if failure.code == Code::AlreadyExists => {
                remove(api, id).await?;
            }
            Some(Err(failure)) => store_outcome(api, id, final_outcome(&failure)).await?,
            None => {}
        }
    }
    Retries::update(api, |retries, _| retries.0.iter().any(Retry::is_trying)).await
}

/// Dials the company of a code. Consent is checked at each try, since the person may have removed a
/// relay of her own.
async fn try_code(api: &Api, code: AgreedCode) -> Reply<PairingView> {
    allow_dialling(api, &parse_scanned(&code.text)?, &code.relays).await?;
    let mut pairing = api
        .output(command::Accept {
            text: code.text,
            petname: None,
        })
        .await?;

    match pairing.ended.take() {
        Some(refusal) => Err(refusal.into()),
        None => Ok(pairing),
    }
}

/// Confirms the pairing that a retried code has led to, on the person's behalf. If she stopped the
/// code `id` during the try, the pairing is declined instead, by reporting that its words differ.
async fn confirm_if_wanted(api: &Api, id: String, pairing: &PairingView) -> Reply<()> {
    let work = api.state::<RetryTask>();
    let searched_id = id.clone();
    let _guard = work.lock.lock().await;

    let is_wanted = Retries::update(api, move |retries, _| {
        retries.find_active(&searched_id).is_some()
    })
    .await?;
    let words = if is_wanted {
        WordsComparison::Same
    } else {
        WordsComparison::Different
    };

    let confirmed = api
        .output(command::Confirm {
            id: pairing.id,
            words,
        })
        .await?;
    store_outcome(api, id, confirmed.person.map(RetryStatus::Reached)).await
}

/// Stores how a code ended, if it did.
async fn store_outcome(api: &Api, id: String, outcome: Option<RetryStatus>) -> Reply<()> {
    Retries::update(api, move |retries, now| {
        if let Some(retry) = retries.find_active(&id)
            && let Some(outcome) = outcome
        {
            retry.end(outcome, now);
        }
    })
    .await
}

/// Returns the final state of a code whose try failed in this way, or `None` if the code should be
/// tried again, as after silence or trouble on our own side.
fn final_outcome(failure: &Failure) -> Option<RetryStatus> {
    if failure.id == (Refusal::CodeWithdrawn {}).id() {
        return Some(RetryStatus::Withdrawn);
    }
    match failure.code {
        Code::NotFound | Code::Declined | Code::Invalid => Some(RetryStatus::Failed),
        _ => None,
    }
}
