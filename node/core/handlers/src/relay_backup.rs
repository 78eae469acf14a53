//! Maintains a backup of a person's home at her relays: `/v1/backups/relay`, and the task that
//! renews it.
//!
//! A backup is called current only once its relay has shown, since this start, that it has our
//! last upload. What that upload holds is stored in a row, so a renewal that a crash or a closed
//! app has prevented follows at the next start.

mod plan;
mod renewal;
pub mod snapshot;
pub mod throttle;

use std::time::Duration;

use allod_api::{
    ErrorId, RelayBackupJson, RelayBackupState, SetRelayBackup, ShowRelayBackup, StopRelayBackup,
    Time, to_texts,
};
use allod_protocol::{
    model::{
        backoff::Backoff, codec::Coded, limits::RELAYS_MAX, refusal::Refusal, relay::RelayUrl,
    },
    peer::relays::ManageRelays,
};
use allod_runtime::{
    failure::NodeRefusal,
    relay::json::{BACKUP_LIMIT, BACKUP_MAX_BYTES},
    restore::RENEWS_RELAY_BACKUP,
};
use itertools::Itertools;
use serde::{Deserialize, Serialize};

use self::{
    plan::{BackupPlan, FilesLeftOut, Replica},
    renewal::{BackupSlot, RemoteState, RenewalState},
    snapshot::ChangeMarks,
};
use crate::server::{Api, Reply, Routes, rows::SingletonRow};

/// Changes that follow each other within this time share one renewal.
const DEBOUNCE: Duration = Duration::from_millis(500);
/// The pause after a failure. The longest is also that between two rounds without one.
const PAUSE: Backoff = Backoff::new(Duration::from_secs(4), Duration::from_hours(1));
/// The states of single relays, of which the first that any has is shown.
const WORST_FIRST: [RelayBackupState; 6] = [
    RelayBackupState::Superseded,
    RelayBackupState::TooLarge,
    RelayBackupState::Failing,
    RelayBackupState::Behind,
    RelayBackupState::Checking,
    RelayBackupState::Current,
];

/// Whether this home renews its backups. A restore deletes this row.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct IsRenewed(bool);

impl Coded for IsRenewed {}

impl SingletonRow for IsRenewed {
    const NAME: &'static str = RENEWS_RELAY_BACKUP;
}

pub fn routes() -> Routes {
    routes!("node", [relay_backup, set_relay_backup, stop_relay_backup])
}

/// Handles `GET /v1/backups/relay`, from what is stored and cached, without contacting any relay.
/// It reports the one whose backup is in the worst state. `also` lists the other relays whose
/// backup is current, and `deleting` those where one is still to be deleted.
pub async fn relay_backup(api: Api, _: ShowRelayBackup) -> Reply<RelayBackupJson> {
    let plan = BackupPlan::load(&api).await?;
    let targets = load_targets(&api, &plan).await?;
    let leftovers = plan.leftovers(&targets);
    let mut answer = RelayBackupJson {
        state: RelayBackupState::Off.into(),
        relay: targets.first().map(ToString::to_string),
        last: None,
        also: Vec::new(),
        shortened: Vec::new(),
        files_left_out: Vec::new(),
        deleting: to_texts(leftovers.iter().map(|replica| &replica.relay)),
    };
    if targets.is_empty() {
        return Ok(answer);
    }
    if !api.load_row::<IsRenewed>().await?.0 {
        return Ok(RelayBackupJson {
            state: RelayBackupState::Restored.into(),
            ..answer
        });
    }

    let work = api.state::<RenewalState>();
    let marks = ChangeMarks::load(&api).await?;
    let mut states = Vec::new();
    for relay in &targets {
        if let Some(state) = state_at_relay(plan.find(relay), work.remote_state(relay), marks) {
            states.push((state, relay));
        }
    }
    let worst = WORST_FIRST
        .iter()
        .find_map(|worst| states.iter().find(|(state, _)| state == worst));
    let Some(&(worst_state, worst_relay)) = worst else {
        return Ok(answer);
    };

    answer.state = worst_state.into();
    answer.relay = Some(worst_relay.to_string());
    for &(state, relay) in &states {
        if state == RelayBackupState::Current && relay != worst_relay {
            answer.also.push(relay.to_string());
        }
    }

    // The time of our last upload is shown only while the relay may still have that upload.
    let is_gone = matches!(
        work.remote_state(worst_relay),
        Some(RemoteState::Missing | RemoteState::Newer)
    );
    let stored = plan
        .find(worst_relay)
        .and_then(|replica| replica.stored.as_ref());
    if !is_gone && let Some(stored) = stored {
        answer.last = Some(Time(stored.at));
        answer.shortened.clone_from(&stored.shortened);
        answer.files_left_out = FilesLeftOut::load_names(&api, worst_relay).await?;
    }
    Ok(answer)
}

/// Derives the state of the backup at one relay from our record of it (`replica`), the relay's last
/// answer (`finding`, which is `None` until it was asked), and the home's present `marks`. The
/// backup is current if the relay has our last upload and the marks have not changed since. Returns
/// `None` if that relay stores no backups.
fn state_at_relay(
    replica: Option<&Replica>,
    finding: Option<RemoteState>,
    marks: ChangeMarks,
) -> Option<RelayBackupState> {
    let stored = replica.and_then(|replica| replica.stored.as_ref());
    Some(match finding {
        Some(RemoteState::Unsupported) => return None,
        Some(RemoteState::Newer) => RelayBackupState::Superseded,
        _ if replica.is_some_and(|replica| replica.too_large.is_some()) => {
            RelayBackupState::TooLarge
        }
        Some(RemoteState::Failing) => RelayBackupState::Failing,
        None => RelayBackupState::Checking,
        Some(RemoteState::Ours) if stored.is_some_and(|stored| stored.marks == marks) => {
            RelayBackupState::Current
        }
        Some(RemoteState::Ours | RemoteState::Missing) => RelayBackupState::Behind,
    })
}

/// Handles `POST /v1/backups/relay`.
async fn set_relay_backup(api: Api, request: SetRelayBackup) -> Reply<RelayBackupJson> {
    if api.is_company() {
        return Err(NodeRefusal::RelayBackupOfCompany {}.into());
    }

    let mut chosen = Vec::new();
    let further_relays = request.also.unwrap_or_default();
    for text in std::iter::once(request.relay).chain(further_relays) {
        chosen.push(RelayUrl::parse(&text).ok_or(NodeRefusal::BadRelay {})?);
    }

    let chosen = chosen.into_iter().unique().collect_vec();
    if chosen.len() > RELAYS_MAX {
        return Err(Refusal::TooManyRelays {
            most: RELAYS_MAX as u64,
        }
        .into());
    }

    api.run_to_completion(|api| async move { choose_relays(&api, chosen).await })
        .await?;
    relay_backup(api, ShowRelayBackup::new()).await
}

/// Turns backups on at the `chosen` relays, of which there is at least one, and makes this device
/// the one that renews them. Unless all of them answer and the first stores a backup, the former
/// choice stays in force.
async fn choose_relays(api: &Api, chosen: Vec<RelayUrl>) -> Reply<()> {
    let work = api.state::<RenewalState>();
    let _guard = work.lock.lock().await;

    let former = BackupPlan::load(api).await?;
    let mut plan = BackupPlan {
        chosen: chosen.clone(),
        ..former.clone()
    };
    let targets = load_targets(api, &plan).await?;
    plan.take_over(&targets, api.now());

    for relay in &chosen {
        begin_era(api, &mut plan, relay).await?;
    }

    // The choice is stored first, so that the backup holds it and a crash leaves no backup that the
    // home forgets.
    plan.save(api).await?;
    let was_renewed = api.change_row(|row: &mut IsRenewed| row.0 = true).await?;
    work.clear_remote_states();

    let first = &chosen[0];
    let outcome = upload_first_backup(api, &mut plan, first).await;
    if let Err(failure) = &outcome {
        let mut restored = former;
        // Without an answer, the backup may have arrived all the same.
        let silences = [ErrorId::RelayUnreachable, ErrorId::NotConnected];
        if silences.map(ErrorId::as_str).contains(&failure.id) {
            let is_new = restored.find(first).is_none();
            let replica = restored.replica_or_insert(first);
            replica.version = plan.replica_or_insert(first).version;
            replica.is_tentative |= is_new;
        }

        restored.save(api).await?;
        api.change_row(move |row: &mut IsRenewed| *row = was_renewed)
            .await?;
        work.clear_remote_states();
    } else {
        // The task tries again what fails here.
        let _ = renew_all(api).await;
    }
    api.event_buffer().changes.wake_own_data();
    outcome
}

/// Checks that a relay stores backups, and raises the version in `plan` above the one that the
/// relay has, so that our next upload replaces even another device's backup. It also forgets our
/// last upload there. The caller saves `plan`.
async fn begin_era(api: &Api, plan: &mut BackupPlan, relay: &RelayUrl) -> Reply<()> {
    let slot = BackupSlot::open(api, relay).await?;
    let about = slot
        .client
        .fetch_info()
        .await
        .map_err(|error| error.to_failure(relay))?;
    if !about.limits.contains_key(BACKUP_LIMIT) {
        return Err(NodeRefusal::RelayKeepsNoBackups {
            relay: relay.to_string(),
        }
        .into());
    }

    let remote_version = slot.fetch_version().await?;
    let replica = plan.replica_or_insert(relay);
    replica.version = replica.version.max(remote_version.next_era());
    replica.stored = None;
    replica.too_large = None;
    Ok(())
}

/// Uploads a backup to a relay that was just chosen. Unlike a routine renewal, it also fails if
/// the relay has a newer backup from another device, or if the home is too large.
async fn upload_first_backup(api: &Api, plan: &mut BackupPlan, relay: &RelayUrl) -> Reply<()> {
    let outcome = renewal::renew(api, plan, relay).await;

    if api.state::<RenewalState>().remote_state(relay) == Some(RemoteState::Newer) {
        return Err(NodeRefusal::RelayRefused {
            relay: relay.to_string(),
        }
        .into());
    }
    if plan.replica_or_insert(relay).too_large.is_some() {
        return Err(NodeRefusal::RelayBackupTooLarge {
            relay: relay.to_string(),
            mib: BACKUP_MAX_BYTES as u64 >> 20,
        }
        .into());
    }
    outcome
}

/// Handles `POST /v1/backups/relay/stop`.
async fn stop_relay_backup(api: Api, _: StopRelayBackup) -> Reply<RelayBackupJson> {
    api.run_to_completion(|api| async move { stop(&api).await })
        .await?;
    relay_backup(api, ShowRelayBackup::new()).await
}

/// Stops renewing the backups, and deletes them at the relays that answer.
async fn stop(api: &Api) -> Reply<()> {
    let work = api.state::<RenewalState>();
    let _guard = work.lock.lock().await;

    let mut plan = BackupPlan::load(api).await?;
    if !api.load_row::<IsRenewed>().await?.0 {
        // A restored home removes the backup of the home that it replaces, which may have renewed
        // it since.
        let targets = load_targets(api, &plan).await?;
        plan.take_over(&targets, api.now());
    }
    if !plan.chosen.is_empty() {
        plan.chosen.clear();
        plan.save(api).await?;
    }

    // The answer names a relay that has not confirmed, and the task tries it again.
    let _ = renew_all(api).await;
    api.event_buffer().changes.wake_own_data();
    Ok(())
}

/// Forgets what the relays last answered and wakes [`renew_forever`], which asks them again
/// whether they have the backup. A phone calls this whenever its app is opened.
pub fn check_again(api: &Api) {
    api.state::<RenewalState>().clear_remote_states();
    api.event_buffer().changes.wake_own_data();
}

/// Checks the backups at the start, and renews them after each change, until the node stops.
pub async fn renew_forever(api: Api) {
    let mut changes = api.event_buffer().changes.subscribe_own_data();
    let work = api.state::<RenewalState>();
    let mut backoff = Duration::ZERO;
    let renewing = async {
        while !api.is_company() {
            let guard = work.lock.lock().await;
            let outcome = renew_all(&api).await;
            drop(guard);

            let mut wait = if outcome.is_ok() {
                backoff = Duration::ZERO;
                PAUSE.max
            } else {
                backoff = PAUSE.next(backoff);
                backoff
            };
            let paced_for = work.throttled_for(api.now());
            if !paced_for.is_zero() {
                wait = wait.min(paced_for);
            }

            api.system().timeout(wait, changes.changed()).await;
            api.system().sleep(DEBOUNCE).await;
            changes.mark_unchanged();
        }
    };
    api.until_stopped(renewing).await;
}

/// Uploads at once what has changed since the last renewal, before the node locks or stops. A
/// relay that was failing, or has not answered yet, gets it at the next start.
pub async fn catch_up(api: &Api) {
    let shown = relay_backup(api.clone(), ShowRelayBackup::new()).await;
    if shown.is_ok_and(|shown| shown.state == RelayBackupState::Behind) {
        renew_now(api).await;
    }
}

/// Uploads at once what has changed, also at a relay that has not answered yet. A failure is left to
/// [`renew_forever`].
pub async fn renew_now(api: &Api) {
    let work = api.state::<RenewalState>();
    let _guard = work.lock.lock().await;
    let _ = renew_all(api).await;
}

/// Renews the backup at each relay where that is due, and deletes the backups that are no longer
/// wanted. A relay that fails does not hold up the others, and one of the failures is returned.
/// The caller holds [`RenewalState::lock`].
async fn renew_all(api: &Api) -> Reply<()> {
    // A locked node can't read its row, and is woken when it is unlocked.
    let Ok(mut plan) = BackupPlan::load(api).await else {
        return Ok(());
    };

    let targets = load_targets(api, &plan).await?;
    let mut outcome = Ok(());
    if !targets.is_empty() && api.load_row::<IsRenewed>().await?.0 {
        for relay in &targets {
            outcome = renewal::renew(api, &mut plan, relay).await.and(outcome);
        }
    }

    renewal::delete_leftovers(api, &mut plan, &targets)
        .await
        .and(outcome)
}

/// The relays that should have a backup now.
async fn load_targets(api: &Api, plan: &BackupPlan) -> Reply<Vec<RelayUrl>> {
    let relays = api.output(ManageRelays::List).await?;
    let own_relays = relays.into_iter().map(|relay| relay.url).collect_vec();
    Ok(plan.targets(&own_relays))
}
