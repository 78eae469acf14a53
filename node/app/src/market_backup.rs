//! Maintains a backup of a person's home at her markets: `/v1/backups/market`, and the task that
//! renews it.
//!
//! A backup is called current only once its market has shown, since this start, that it has our
//! last upload. What that upload holds is stored in a row, so a renewal that a crash or a closed
//! app has prevented follows at the next start.

mod plan;
mod renewal;
pub mod snapshot;

use std::time::Duration;

use allod_api::{
    MarketBackupJson, MarketBackupState, SetMarketBackup, ShowMarketBackup, StopMarketBackup, Time,
    to_texts,
};
use allod_core::{
    failure::NodeRefusal,
    market::{
        client::MarketError,
        json::{BACKUP_LIMIT, BACKUP_MAX_BYTES},
    },
    restore::RENEWS_MARKET_BACKUP,
};
use allod_protocol::{
    model::{codec::Coded, limits::MARKETS_MAX, market::MarketUrl, refusal::Refusal},
    peer::markets::Markets,
};
use itertools::Itertools;
use serde::{Deserialize, Serialize};

use self::{
    plan::{Plan, Replica},
    renewal::{Finding, Place, Work},
    snapshot::Marks,
};
use crate::server::{Api, Reply, Routes, rows::Row};

/// Changes that follow each other within this time share one renewal.
const SETTLES_IN: Duration = Duration::from_millis(500);
/// The pause after a failure doubles, starting from this.
const PAUSE_MIN: Duration = Duration::from_secs(2);
/// The longest pause after a failure, which is also that between two rounds without one.
const PAUSE_MAX: Duration = Duration::from_secs(3_600);
/// The states of single markets, of which the first that any has is shown.
const WORST_FIRST: [MarketBackupState; 6] = [
    MarketBackupState::Superseded,
    MarketBackupState::TooLarge,
    MarketBackupState::Failing,
    MarketBackupState::Behind,
    MarketBackupState::Checking,
    MarketBackupState::Current,
];

/// Whether this home renews its backups. A restore deletes this row.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct IsRenewed(bool);

impl Coded for IsRenewed {}

impl Row for IsRenewed {
    const NAME: &'static str = RENEWS_MARKET_BACKUP;
}

pub fn routes() -> Routes {
    routes!(
        "node",
        [market_backup, set_market_backup, stop_market_backup]
    )
}

/// Handles `GET /v1/backups/market`.
pub async fn market_backup(api: Api, _: ShowMarketBackup) -> Reply<MarketBackupJson> {
    let plan = Plan::load(&api).await?;
    let targets = targets(&api, &plan).await?;
    let leftovers = plan.leftovers(&targets);
    let mut answer = MarketBackupJson {
        state: MarketBackupState::Off.into(),
        market: targets.first().map(ToString::to_string),
        last: None,
        also: Vec::new(),
        shortened: Vec::new(),
        deleting: to_texts(leftovers.iter().map(|replica| &replica.market)),
    };
    if targets.is_empty() {
        return Ok(answer);
    }
    if !api.row::<IsRenewed>().await?.0 {
        return Ok(MarketBackupJson {
            state: MarketBackupState::Restored.into(),
            ..answer
        });
    }

    let work = api.kept::<Work>();
    let marks = Marks::of(&api).await?;
    let mut states = Vec::new();
    for market in &targets {
        if let Some(state) = state(plan.find(market), work.finding(market), marks) {
            states.push((state, market));
        }
    }
    let worst = WORST_FIRST
        .iter()
        .find_map(|worst| states.iter().find(|(state, _)| state == worst));
    let Some(&(worst_state, worst_market)) = worst else {
        return Ok(answer);
    };

    answer.state = worst_state.into();
    answer.market = Some(worst_market.to_string());
    for &(state, market) in &states {
        if state == MarketBackupState::Current && market != worst_market {
            answer.also.push(market.to_string());
        }
    }

    let is_gone = matches!(
        work.finding(worst_market),
        Some(Finding::Lacking | Finding::Newer)
    );
    let stored = plan
        .find(worst_market)
        .and_then(|replica| replica.stored.as_ref());
    if !is_gone && let Some(stored) = stored {
        answer.last = Some(Time(stored.at));
        answer.shortened.clone_from(&stored.shortened);
    }
    Ok(answer)
}

/// The state of the backup at one market, or `None` if that market keeps no backups.
fn state(
    replica: Option<&Replica>,
    finding: Option<Finding>,
    marks: Marks,
) -> Option<MarketBackupState> {
    let stored = replica.and_then(|replica| replica.stored.as_ref());
    Some(match finding {
        Some(Finding::KeepsNone) => return None,
        Some(Finding::Newer) => MarketBackupState::Superseded,
        _ if replica.is_some_and(|replica| replica.too_large.is_some()) => {
            MarketBackupState::TooLarge
        }
        Some(Finding::Failing) => MarketBackupState::Failing,
        None => MarketBackupState::Checking,
        Some(Finding::Ours) if stored.is_some_and(|stored| stored.marks == marks) => {
            MarketBackupState::Current
        }
        Some(Finding::Ours | Finding::Lacking) => MarketBackupState::Behind,
    })
}

/// Handles `POST /v1/backups/market`.
async fn set_market_backup(api: Api, request: SetMarketBackup) -> Reply<MarketBackupJson> {
    if api.is_company() {
        return Err(NodeRefusal::MarketBackupOfCompany {}.into());
    }

    let mut chosen = Vec::new();
    let further_markets = request.also.unwrap_or_default();
    for text in std::iter::once(request.market).chain(further_markets) {
        chosen.push(MarketUrl::parse(&text).ok_or(NodeRefusal::BadMarket {})?);
    }

    let chosen = chosen.into_iter().unique().collect_vec();
    if chosen.len() > MARKETS_MAX {
        return Err(Refusal::TooManyMarkets {
            most: MARKETS_MAX as u64,
        }
        .into());
    }

    api.to_its_end(|api| async move { choose(&api, chosen).await })
        .await?;
    market_backup(api, ShowMarketBackup::new()).await
}

/// Takes over the backup at these markets. Nothing changes unless all answer, and the first takes
/// the backup.
async fn choose(api: &Api, chosen: Vec<MarketUrl>) -> Reply<()> {
    let work = api.kept::<Work>();
    let _guard = work.turn.lock().await;

    let former = Plan::load(api).await?;
    let mut plan = Plan {
        chosen: chosen.clone(),
        ..former.clone()
    };
    let targets = targets(api, &plan).await?;
    plan.take_over(&targets, api.now());

    for market in &chosen {
        begin_era(api, &mut plan, market).await?;
    }

    // The choice is stored first, so that the backup holds it and a crash leaves no backup that the
    // home forgets.
    plan.save(api).await?;
    let was_renewed = api.change_row(|row: &mut IsRenewed| row.0 = true).await?;
    work.forget_findings();

    let first = &chosen[0];
    let outcome = upload_first_backup(api, &mut plan, first).await;
    if let Err(failure) = &outcome {
        let mut restored = former;
        // Without an answer, the backup may have arrived all the same.
        if *failure == MarketError::Unreachable.at(first) {
            let is_new = restored.find(first).is_none();
            let replica = restored.replica(first);
            replica.version = plan.replica(first).version;
            replica.is_tentative |= is_new;
        }

        restored.save(api).await?;
        api.change_row(move |row: &mut IsRenewed| *row = was_renewed)
            .await?;
        work.forget_findings();
    } else {
        // The task tries again what fails here.
        let _ = tend(api).await;
    }
    api.event_buffer().changes.wake_own();
    outcome
}

/// Checks that a market stores backups, and raises our version above the one that it has.
async fn begin_era(api: &Api, plan: &mut Plan, market: &MarketUrl) -> Reply<()> {
    let slot = Place::at(api, market).await?;
    let about = slot
        .client
        .about()
        .await
        .map_err(|error| error.at(market))?;
    if !about.limits.contains_key(BACKUP_LIMIT) {
        return Err(NodeRefusal::MarketKeepsNoBackups {
            market: market.to_string(),
        }
        .into());
    }

    let remote_version = slot.version().await?;
    let replica = plan.replica(market);
    replica.version = replica.version.max(remote_version.next_era());
    replica.stored = None;
    replica.too_large = None;
    Ok(())
}

/// Like a renewal, but it is also an error if the market has a newer backup, or the home is too
/// large.
async fn upload_first_backup(api: &Api, plan: &mut Plan, market: &MarketUrl) -> Reply<()> {
    let outcome = renewal::renew(api, plan, market).await;

    if api.kept::<Work>().finding(market) == Some(Finding::Newer) {
        return Err(NodeRefusal::MarketRefused {
            market: market.to_string(),
        }
        .into());
    }
    if plan.replica(market).too_large.is_some() {
        return Err(NodeRefusal::MarketBackupTooLarge {
            market: market.to_string(),
            mib: BACKUP_MAX_BYTES as u64 >> 20,
        }
        .into());
    }
    outcome
}

/// Handles `POST /v1/backups/market/stop`.
async fn stop_market_backup(api: Api, _: StopMarketBackup) -> Reply<MarketBackupJson> {
    api.to_its_end(|api| async move { stop(&api).await })
        .await?;
    market_backup(api, ShowMarketBackup::new()).await
}

/// Stops renewing the backups, and deletes them at the markets that answer.
async fn stop(api: &Api) -> Reply<()> {
    let work = api.kept::<Work>();
    let _guard = work.turn.lock().await;

    let mut plan = Plan::load(api).await?;
    if !api.row::<IsRenewed>().await?.0 {
        // A restored home removes the backup of the home that it replaces, which may have renewed
        // it since.
        let targets = targets(api, &plan).await?;
        plan.take_over(&targets, api.now());
    }
    if !plan.chosen.is_empty() {
        plan.chosen.clear();
        plan.save(api).await?;
    }

    // The answer names a market that has not confirmed, and the task tries it again.
    let _ = tend(api).await;
    api.event_buffer().changes.wake_own();
    Ok(())
}

/// Has the markets asked again whether they still have the backup. A phone calls it whenever its
/// app is opened.
pub fn check_again(api: &Api) {
    api.kept::<Work>().forget_findings();
    api.event_buffer().changes.wake_own();
}

/// Checks the backups at the start, and renews them after each change, until the node stops.
pub async fn keep_renewing(api: Api) {
    let mut changes = api.event_buffer().changes.own();
    let work = api.kept::<Work>();
    let mut backoff = PAUSE_MIN;
    let renewing = async {
        while !api.is_company() {
            let guard = work.turn.lock().await;
            let outcome = tend(&api).await;
            drop(guard);

            let mut wait = if outcome.is_ok() {
                backoff = PAUSE_MIN;
                PAUSE_MAX
            } else {
                backoff = (2 * backoff).min(PAUSE_MAX);
                backoff
            };
            let paced_for = work.paced_for(api.now());
            if !paced_for.is_zero() {
                wait = wait.min(paced_for);
            }

            api.system().timeout(wait, changes.changed()).await;
            api.system().sleep(SETTLES_IN).await;
            changes.mark_unchanged();
        }
    };
    api.until_stopped(renewing).await;
}

/// Renews or deletes what is due at every market. One that fails does not hold up the others. The
/// caller holds [`Work::turn`].
async fn tend(api: &Api) -> Reply<()> {
    // A locked node can't read its row, and is woken when it is unlocked.
    let Ok(mut plan) = Plan::load(api).await else {
        return Ok(());
    };

    let targets = targets(api, &plan).await?;
    let mut outcome = Ok(());
    if !targets.is_empty() && api.row::<IsRenewed>().await?.0 {
        for market in &targets {
            outcome = renewal::renew(api, &mut plan, market).await.and(outcome);
        }
    }

    renewal::delete_leftovers(api, &mut plan, &targets)
        .await
        .and(outcome)
}

/// The markets that should have a backup now.
async fn targets(api: &Api, plan: &Plan) -> Reply<Vec<MarketUrl>> {
    let markets = api.output(Markets::List).await?;
    let own_markets = markets.into_iter().map(|market| market.url).collect_vec();
    Ok(plan.targets(&own_markets))
}
