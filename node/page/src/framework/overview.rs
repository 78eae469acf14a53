//! In-memory cache of the grants, open asks and latest log entries of all companies. It holds no
//! values.
//!
//! Before each use, the API is asked which relationships have changed, and those are read again. So
//! a screen is never out of date, and it does not read a thousand relationships to show five lines.

use std::{collections::BTreeMap, sync::Arc};

use allod_api::{
    AskJson, AskWay, EntryJson, GrantJson, ListAsks, ListChanges, ListPeers, PeerJson, ReadRecent,
};
use allod_messages::fields::as_strs;
use allod_protocol::step::command::{AskState, PeerState};
use tokio::sync::Mutex;

use super::{context::PageContext, frame::PageError};

/// How many log entries are cached.
pub const LATEST: usize = 500;

/// One relationship.
#[derive(Clone)]
pub struct Company {
    pub id: String,
    pub is_closed: bool,
    /// It is another device of the same person, and no company.
    pub is_device: bool,
    /// A restore has raised a doubt that belongs on the first screen.
    pub is_doubted: bool,
    /// It has named a market that the person has not accepted.
    pub has_other_markets: bool,
    /// It may hold grants that another copy of this home has made.
    pub may_hold_unlisted: bool,
    /// What it was given, in any state.
    pub grants: Vec<Arc<GrantJson>>,
}

impl Company {
    fn of(peer: &PeerJson) -> (String, Self) {
        let company = Self {
            id: peer.id.clone(),
            is_closed: peer.state == PeerState::Closed,
            is_device: peer.device,
            is_doubted: !peer.device && is_news(peer),
            has_other_markets: !peer.other_markets.is_empty(),
            may_hold_unlisted: peer.needs_sweep(),
            grants: Vec::new(),
        };
        (peer.peer.clone(), company)
    }
}

/// All companies at one moment.
#[derive(Clone, Default)]
pub struct Overview {
    revision: u64,
    asks_revision: Option<u64>,
    pub companies: BTreeMap<String, Company>,
    /// Asks that wait for the person's answer.
    pub asks: Arc<[AskJson]>,
    /// Newest first.
    pub latest: Vec<Arc<EntryJson>>,
}

/// The overview that was read last.
pub type Cache = Mutex<Option<Arc<Overview>>>;

impl PageContext {
    /// All companies as they are now.
    pub async fn overview(&self) -> Result<Arc<Overview>, PageError> {
        let mut own = self.page.0.overview.lock().await;
        let mut of_a_shard = None;
        // Another shard counts its revisions anew at each start, which this node would not notice.
        let cached = if self.shard.is_some() {
            &mut of_a_shard
        } else {
            &mut *own
        };
        let after = cached.as_ref().map(|known| known.revision);
        let changes = self.call(ListChanges::new().after(after)).await?;
        let changed = as_strs(changes.peers.as_deref().unwrap_or_default());
        let updatable = if changes.peers.is_some() {
            cached.as_ref()
        } else {
            None
        };

        let updated = match updatable {
            Some(known) if changed.is_empty() && known.asks_revision == Some(changes.asks) => {
                return Ok(Arc::clone(known));
            }
            // An erased relationship can't be read. In that case, everything is read again.
            Some(known) => Overview::clone(known).updated(self, &changed).await.ok(),
            None => None,
        };

        let mut overview = match updated {
            Some(overview) => overview,
            None => Overview::read(self).await?,
        };
        if overview.asks_revision != Some(changes.asks) {
            overview.asks = self.read_open_asks().await?;
            overview.asks_revision = Some(changes.asks);
        }

        // Nothing can be lent in a relationship that has ended.
        let is_over = |ask: &AskJson| {
            overview
                .companies
                .get(&ask.peer)
                .is_some_and(|company| company.is_closed)
        };
        if overview.asks.iter().any(is_over) {
            overview.asks = overview
                .asks
                .iter()
                .filter(|ask| !is_over(ask))
                .cloned()
                .collect();
        }

        overview.revision = changes.revision;
        Ok(Arc::clone(cached.insert(Arc::new(overview))))
    }

    /// The asks that wait for an answer. A company has too many relationships for an overview.
    pub async fn open_asks(&self) -> Result<Arc<[AskJson]>, PageError> {
        if self.is_company() {
            self.read_open_asks().await
        } else {
            Ok(Arc::clone(&self.overview().await?.asks))
        }
    }

    async fn read_open_asks(&self) -> Result<Arc<[AskJson]>, PageError> {
        let asks = self
            .all(ListAsks::new().direction(AskWay::In).open(true))
            .await?;
        Ok(asks
            .into_iter()
            .filter(|ask| ask.state == AskState::Open)
            .collect())
    }

    /// The newest entries of all logs, or of one company's. Those behind a flood of entries are
    /// left out.
    pub async fn recent(
        &self,
        peer: Option<&str>,
        limit: usize,
    ) -> Result<Vec<Arc<EntryJson>>, PageError> {
        let entries = self
            .items(ReadRecent::new().peer(peer).limit(limit))
            .await?;
        Ok(entries.into_iter().map(Arc::new).collect())
    }
}

impl Overview {
    /// Whether any company may hold grants that this copy of the home does not list.
    pub fn may_lack_grants(&self) -> bool {
        self.companies
            .values()
            .any(|company| company.may_hold_unlisted)
    }

    async fn read(context: &PageContext) -> Result<Self, PageError> {
        let peers = context.items(ListPeers::new()).await?;
        let mut overview = Self {
            companies: peers.iter().map(Company::of).collect(),
            ..Self::default()
        };
        overview.add(context, None).await?;
        Ok(overview)
    }

    async fn updated(mut self, context: &PageContext, changed: &[&str]) -> Result<Self, PageError> {
        self.companies
            .retain(|_, company| !changed.contains(&company.id.as_str()));
        self.latest
            .retain(|entry| self.companies.contains_key(&entry.peer));
        for id in changed {
            self.companies
                .extend([Company::of(&context.peer(id).await?)]);
            self.add(context, Some(id)).await?;
        }

        // The sort is stable, so entries of one company with the same time keep their order.
        self.latest.sort_by_key(|entry| std::cmp::Reverse(entry.at));
        self.latest.truncate(LATEST);
        Ok(self)
    }

    /// Adds the grants and the newest entries of one company, or of all.
    async fn add(&mut self, context: &PageContext, peer: Option<&str>) -> Result<(), PageError> {
        for grant in context.given(peer).await? {
            if let Some(company) = self.companies.get_mut(&grant.peer) {
                company.grants.push(Arc::new(grant));
            }
        }
        self.latest.extend(context.recent(peer, LATEST).await?);
        Ok(())
    }
}

/// Whether a company's doubts belong on the first screen. After our own restore every company
/// pauses, which is no news.
pub fn is_news(peer: &PeerJson) -> bool {
    peer.doubts
        .iter()
        .any(|doubt| doubt.id != "doubt-we-are-paused")
        || peer.unrecognised.is_some() && peer.state != PeerState::Closed
}
