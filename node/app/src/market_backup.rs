//! Keeps a backup of a person's home at her markets: `/v1/backups/market`, and the task that renews
//! it.
//!
//! A backup is called current only once its market has shown, since this start, that it has our
//! last upload. What that upload holds is noted in a row, so a renewal that a crash or a closed app
//! has prevented follows at the next start.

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
/// The pause after a failure doubles from the first of these to the second, which is also that
/// between two looks.
const PAUSE: (Duration, Duration) = (Duration::from_secs(2), Duration::from_secs(3_600));
/// The states of single markets, of which the first that any has is shown.
const WORST_FIRST: [MarketBackupState; 6] = [
    MarketBackupState::Superseded,
    MarketBackupState::TooLarge,
    MarketBackupState::Failing,
    MarketBackupState::Behind,
    MarketBackupState::Checking,
    MarketBackupState::Current,
];

/// A restore deletes this row.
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

pub async fn market_backup(api: Api, _: ShowMarketBackup) -> Reply<MarketBackupJson> {
    let plan = Plan::load(&api).await?;
    let targets = targets(&api, &plan).await?;
    let mut shown = MarketBackupJson {
        state: MarketBackupState::Off.into(),
        market: targets.first().map(ToString::to_string),
        last: None,
        also: Vec::new(),
        shortened: Vec::new(),
        deleting: to_texts(
            plan.leftovers(&targets)
                .into_iter()
                .map(|replica| replica.market),
        ),
    };
    if targets.is_empty() {
        return Ok(shown);
    }
    if !api.row::<IsRenewed>().await?.0 {
        return Ok(MarketBackupJson {
            state: MarketBackupState::Restored.into(),
            ..shown
        });
    }

    let work = api.kept::<Work>();
    let marks = Marks::of(&api).await?;
    let state_at = |market: &MarketUrl| state(plan.find(market), work.finding(market), marks);
    let states = Vec::from_iter(
        targets
            .iter()
            .filter_map(|market| Some((state_at(market)?, market))),
    );
    let worst = WORST_FIRST
        .iter()
        .find_map(|worst| states.iter().find(|(state, _)| state == worst));
    let Some(&(state, market)) = worst else {
        return Ok(shown);
    };

    shown.state = state.into();
    shown.market = Some(market.to_string());
    let others = states
        .iter()
        .filter(|(state, other)| *state == MarketBackupState::Current && *other != market);
    shown.also = to_texts(others.map(|(_, other)| other));
    if !matches!(
        work.finding(market),
        Some(Finding::Lacking | Finding::Newer)
    ) && let Some(stored) = plan
        .find(market)
        .and_then(|replica| replica.stored.as_ref())
    {
        shown.last = Some(Time(stored.at));
        shown.shortened.clone_from(&stored.shortened);
    }
    Ok(shown)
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

async fn set_market_backup(api: Api, request: SetMarketBackup) -> Reply<MarketBackupJson> {
    if api.is_company() {
        return Err(NodeRefusal::MarketBackupOfCompany {}.into());
    }

    let mut chosen = Vec::new();
    for typed in [request.market]
        .into_iter()
        .chain(request.also.unwrap_or_default())
    {
        chosen.push(MarketUrl::parse(&typed).ok_or(NodeRefusal::BadMarket {})?);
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
    let _turn = work.turn.lock().await;
    let former = Plan::load(api).await?;
    let mut plan = Plan {
        chosen: chosen.clone(),
        ..former.clone()
    };
    let targets = targets(api, &plan).await?;
    plan.take_over(&targets, api.now());
    for market in &chosen {
        let place = Place::at(api, market).await?;
        if !place
            .client
            .about()
            .await
            .map_err(|error| error.at(market))?
            .limits
            .contains_key(BACKUP_LIMIT)
        {
            return Err(NodeRefusal::MarketKeepsNoBackups {
                market: market.to_string(),
            }
            .into());
        }

        let found = place.version().await?;
        let replica = plan.replica(market);
        replica.version = replica.version.max(found.next_era());
        replica.stored = None;
        replica.too_large = None;
    }

    // The choice is stored first, so that the backup holds it and a crash leaves no backup that the
    // home forgets.
    plan.save(api).await?;
    let was_renewed = api.change_row(|row: &mut IsRenewed| row.0 = true).await?;
    work.forget_findings();
    let first = &chosen[0];
    let mut outcome = renewal::renew(api, &mut plan, first).await;
    if work.finding(first) == Some(Finding::Newer) {
        outcome = Err(NodeRefusal::MarketRefused {
            market: first.to_string(),
        }
        .into());
    } else if plan.replica(first).too_large.is_some() {
        let mib = BACKUP_MAX_BYTES as u64 >> 20;
        outcome = Err(NodeRefusal::MarketBackupTooLarge {
            market: first.to_string(),
            mib,
        }
        .into());
    }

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

async fn stop_market_backup(api: Api, _: StopMarketBackup) -> Reply<MarketBackupJson> {
    api.to_its_end(|api| async move { stop(&api).await })
        .await?;
    market_backup(api, ShowMarketBackup::new()).await
}

async fn stop(api: &Api) -> Reply<()> {
    let work = api.kept::<Work>();
    let _turn = work.turn.lock().await;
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
    let mut pause = PAUSE.0;
    let renewing = async {
        while !api.is_company() {
            let turn = work.turn.lock().await;
            let outcome = tend(&api).await;
            drop(turn);

            pause = if outcome.is_ok() {
                PAUSE.0
            } else {
                (2 * pause).min(PAUSE.1)
            };
            let mut wait = if outcome.is_ok() { PAUSE.1 } else { pause };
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

/// Does what is due at every market. A market that fails keeps no other from its turn. The caller
/// holds [`Work::turn`].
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

async fn targets(api: &Api, plan: &Plan) -> Reply<Vec<MarketUrl>> {
    let ours = api
        .output(Markets::List)
        .await?
        .into_iter()
        .map(|market| market.url)
        .collect_vec();
    Ok(plan.targets(&ours))
}
