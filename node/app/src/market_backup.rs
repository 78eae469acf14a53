//! Keeps one backup of a person's home at a market: `/v1/backups/market`, and the task that renews it.
//!
//! What the backup holds is noted in a row, so a renewal that a crash or a closed app has prevented follows at the next
//! start.

pub mod snapshot;

use std::{
    sync::atomic::{AtomicBool, Ordering},
    time::Duration,
};

use allod_api::{
    MarketBackupJson, MarketBackupState, SetMarketBackup, ShowMarketBackup, StopMarketBackup, Time, to_texts,
};
use allod_core::{
    failure::NodeRefusal,
    market::{
        client::{Client, MarketError},
        json::{BACKUP_LIMIT, BACKUP_MAX_BYTES, ProblemCode},
    },
    restore::RENEWS_MARKET_BACKUP,
};
use allod_protocol::{
    model::{
        codec::Coded,
        market::{BoxSecret, MarketAccess, MarketUrl, NamedBy},
        time::Timestamp,
    },
    peer::markets::Markets,
};
use serde::{Deserialize, Serialize};
use tokio::sync::Mutex;

use self::snapshot::Marks;
use crate::server::{Api, Reply, Routes, rows::Row};

/// A backup is renewed after this even if nothing has changed, since a market removes old ones.
const RENEWED_AFTER: Duration = Duration::from_secs(30 * 86_400);
/// Changes that follow each other within this time share one renewal.
const SETTLES_IN: Duration = Duration::from_millis(500);
/// The pause after a failure doubles from the first of these to the second, which is also that between two looks.
const PAUSE: (Duration, Duration) = (Duration::from_secs(2), Duration::from_secs(3_600));

#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct Choice {
    market: Option<MarketUrl>,
    /// The time and the marks of the backup that the market has confirmed.
    stored: Option<(Timestamp, Marks)>,
    /// The marks of a home that was too large.
    too_large: Option<Marks>,
    /// The markets at which a backup is still to be deleted.
    deleting: Vec<MarketUrl>,
}

impl Coded for Choice {}

impl Row for Choice {
    const NAME: &'static str = "market-backup";
}

/// A restore deletes this row.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct IsRenewed(bool);

impl Coded for IsRenewed {}

impl Row for IsRenewed {
    const NAME: &'static str = RENEWS_MARKET_BACKUP;
}

/// What the routes share with the task.
#[derive(Default)]
struct Work {
    /// Held during each call to a market, so that an older backup never arrives after a newer one or a deletion.
    turn: Mutex<()>,
    is_failing: AtomicBool,
}

pub fn routes() -> Routes {
    routes!("node", [market_backup, set_market_backup, stop_market_backup])
}

pub async fn market_backup(api: Api, _: ShowMarketBackup) -> Reply<MarketBackupJson> {
    let choice: Choice = api.row().await?;
    let (last, stored) = choice.stored.unzip();
    let state = match &choice.market {
        None => MarketBackupState::Off,
        Some(_) if !api.row::<IsRenewed>().await?.0 => MarketBackupState::Restored,
        Some(_) if choice.too_large.is_some() => MarketBackupState::TooLarge,
        Some(_) if api.kept::<Work>().is_failing.load(Ordering::Relaxed) => MarketBackupState::Failing,
        Some(_) if stored == Some(Marks::of(&api).await?) => MarketBackupState::Current,
        Some(_) => MarketBackupState::Behind,
    };
    Ok(MarketBackupJson {
        state: state.into(),
        market: choice.market.map(|url| url.to_string()),
        last: last.filter(|_| state != MarketBackupState::Restored).map(Time),
        deleting: to_texts(choice.deleting),
    })
}

async fn set_market_backup(api: Api, SetMarketBackup { market }: SetMarketBackup) -> Reply<MarketBackupJson> {
    if api.is_company() {
        return Err(NodeRefusal::MarketBackupOfCompany {}.into());
    }
    let url = MarketUrl::parse(&market).ok_or(NodeRefusal::BadMarket {})?;
    api.to_its_end(|api| async move { choose(&api, url).await }).await?;
    market_backup(api, ShowMarketBackup::new()).await
}

async fn choose(api: &Api, url: MarketUrl) -> Reply<()> {
    let (work, (client, _)) = (api.kept::<Work>(), contact(api, &url).await?);
    if !client.about().await.map_err(|error| error.at(&url))?.limits.contains_key(BACKUP_LIMIT) {
        return Err(NodeRefusal::MarketKeepsNoBackups { market: url.to_string() }.into());
    }
    let _turn = work.turn.lock().await;
    // The choice is stored first, so that the backup holds it and a crash leaves no backup that the home forgets.
    let chosen = url.clone();
    let former = api.change_row(move |choice: &mut Choice| choice.replace(Some(chosen))).await?;
    let was_renewed = api.change_row(|row: &mut IsRenewed| row.0 = true).await?;
    let too_large = NodeRefusal::MarketBackupTooLarge { market: url.to_string(), mib: BACKUP_MAX_BYTES as u64 >> 20 };
    let stored = store(api, &url).await.and_then(|fits| if fits { Ok(()) } else { Err(too_large.into()) });
    if let Err(failure) = &stored {
        // Without an answer, the backup may have arrived all the same.
        let is_unsure = *failure == MarketError::Unreachable.at(&url) && former.market.as_ref() != Some(&url);
        let deleting = former.deleting.iter().cloned().chain(is_unsure.then_some(url)).collect();
        api.change_row(move |choice: &mut Choice| *choice = Choice { deleting, ..former }).await?;
        api.change_row(move |row: &mut IsRenewed| *row = was_renewed).await?;
    } else {
        work.is_failing.store(false, Ordering::Relaxed);
        // A market that does not answer is tried again later.
        let _ = delete_former(api).await;
    }
    api.event_buffer().changes.wake_own();
    stored
}

async fn stop_market_backup(api: Api, _: StopMarketBackup) -> Reply<MarketBackupJson> {
    let stop = |api: Api| async move {
        let work = api.kept::<Work>();
        let _turn = work.turn.lock().await;
        api.change_row(|choice: &mut Choice| choice.replace(None)).await?;
        // The answer names a market that has not confirmed, and the task tries it again.
        let _ = delete_former(&api).await;
        api.event_buffer().changes.wake_own();
        Ok(())
    };
    api.to_its_end(stop).await?;
    market_backup(api, ShowMarketBackup::new()).await
}

impl Choice {
    fn replace(&mut self, market: Option<MarketUrl>) {
        self.deleting.extend(self.market.take());
        self.deleting.retain(|url| Some(url) != market.as_ref());
        (self.market, self.stored, self.too_large) = (market, None, None);
    }
}

/// Renews the backup after each change, until the node stops.
pub async fn keep_renewing(api: Api) {
    let (mut changes, work, mut pause) = (api.event_buffer().changes.own(), api.kept::<Work>(), PAUSE.0);
    let renewing = async {
        while !api.is_company() {
            let turn = work.turn.lock().await;
            let (renewed, deleted) = (renew(&api).await, delete_former(&api).await);
            work.is_failing.store(renewed.is_err(), Ordering::Relaxed);
            drop(turn);
            pause = if renewed.and(deleted).is_ok() { PAUSE.0 } else { (2 * pause).min(PAUSE.1) };
            api.system().timeout(if pause == PAUSE.0 { PAUSE.1 } else { pause }, changes.changed()).await;
            api.system().sleep(SETTLES_IN).await;
            changes.mark_unchanged();
        }
    };
    api.until_stopped(renewing).await;
}

async fn renew(api: &Api) -> Reply<()> {
    // A locked node can't read its row, and is woken when it is unlocked.
    let Ok(Choice { market: Some(url), stored, too_large, .. }) = api.row().await else { return Ok(()) };
    if !api.row::<IsRenewed>().await?.0 {
        return Ok(());
    }
    let marks = Marks::of(api).await?;
    let is_current = stored.is_some_and(|(at, known)| known == marks && api.now().since(at) < RENEWED_AFTER);
    if is_current || too_large != Some(marks) && store(api, &url).await? {
        return Ok(());
    }
    // The home no longer fits. Its last backup stays until that would hold something that the home has dropped.
    if stored.is_some_and(|(_, known)| known.ended != marks.ended) {
        let (client, secret) = contact(api, &url).await?;
        client.delete_backup(&secret).await.map_err(|error| error.at(&url))?;
        api.change_row(|choice: &mut Choice| choice.stored = None).await?;
    }
    Ok(())
}

/// Stores a backup of this moment, and returns whether it fits.
async fn store(api: &Api, url: &MarketUrl) -> Reply<bool> {
    // Marks that are older than the backup only cause one renewal too many.
    let (marks, (client, secret)) = (Marks::of(api).await?, contact(api, url).await?);
    let at = api.now();
    let fits = match snapshot::in_memory(api, BACKUP_MAX_BYTES).await? {
        None => false,
        Some(backup) => match client.put_backup(&secret, backup).await {
            Err(MarketError::Refused { code: ProblemCode::TooLarge, .. }) => false,
            stored => stored.map(|()| true).map_err(|error| error.at(url))?,
        },
    };
    let note = move |choice: &mut Choice| {
        choice.too_large = (!fits).then_some(marks);
        choice.stored = fits.then_some((at, marks)).or(choice.stored);
    };
    api.change_row(note).await.map(|_| fits)
}

async fn delete_former(api: &Api) -> Reply<()> {
    let mut outcome = Ok(());
    for url in api.row::<Choice>().await.map(|choice| choice.deleting).unwrap_or_default() {
        let (client, secret) = contact(api, &url).await?;
        match client.delete_backup(&secret).await {
            Ok(()) => drop(api.change_row(move |row: &mut Choice| row.deleting.retain(|other| *other != url)).await?),
            Err(error) => outcome = Err(error.at(&url)),
        }
    }
    outcome
}

/// The client for a market that the person chose, and the secret of her backup there.
async fn contact(api: &Api, url: &MarketUrl) -> Reply<(Client, BoxSecret)> {
    let ours = api.output(Markets::List).await?.into_iter().find(|market| market.url == *url);
    let access = MarketAccess { url: url.clone(), named_by: NamedBy::Us { proxy: ours.and_then(|ours| ours.proxy) } };
    let url = url.clone();
    let secret = api.step(move |tx| Ok(BoxSecret::of_backup(&tx.snapshot().1.backup_key(), &url))).await?;
    Ok((api.markets().get(&access), secret))
}
