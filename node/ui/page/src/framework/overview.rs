//! In-memory cache of the grants, open asks and latest log entries of all companies. It holds no
//! values.
//!
//! Before each use, the API is asked which relationships have changed, and those are read again. So
//! a screen is never out of date, and it does not read a thousand relationships to show five lines.

use std::{collections::BTreeMap, sync::Arc};

use allod_api::{
    AskJson, AskWay, DoubtJson, EntryJson, GrantJson, ListAsks, ListChanges, ListPeers,
    OptionalWord, PeerJson, ReadRecent,
};
use allod_protocol::{
    model::sorting::CompactSort,
    step::command::{AskState, NodeKind, PeerState},
};
use tokio::sync::Mutex;

use super::{context::PageContext, page_error::PageError};

/// How many log entries are cached.
pub const CACHED_ENTRIES_MAX: usize = 500;

/// What the overview holds of one relationship.
#[derive(Clone)]
pub struct CompanySummary {
    pub id: String,
    pub is_closed: bool,
    /// It is another device of the same person, and no company.
    pub is_device: bool,
    pub is_assistant: bool,
    /// A restore has raised a doubt that belongs on the first screen.
    pub is_doubted: bool,
    /// Our own restore has paused the loans to it.
    pub is_restored: bool,
    /// It acts on nothing of ours until it has confirmed our restore.
    pub has_paused_us: bool,
    /// It has named a relay that the person has not accepted.
    pub has_other_relays: bool,
    /// It names a site. The result of the check is not cached, since it changes without a revision.
    pub claims_site: bool,
    /// It may hold grants that another copy of this home has made.
    pub may_hold_unlisted: bool,
    /// The grants that it was given, in any state.
    pub grants: Vec<Arc<GrantJson>>,
}

impl CompanySummary {
    /// Summarises a relationship, still without its grants.
    fn new(peer: &PeerJson) -> Self {
        Self {
            id: peer.id.clone(),
            is_closed: peer.state == PeerState::Closed,
            is_device: peer.device,
            is_assistant: peer.kind.is(NodeKind::Agent),
            is_doubted: !peer.device && has_notable_doubts(peer),
            is_restored: peer.state == PeerState::Restored,
            has_paused_us: peer.objection().is_some(),
            has_other_relays: !peer.other_relays.is_empty(),
            claims_site: peer.domain.is_some(),
            may_hold_unlisted: peer.needs_sweep(),
            grants: Vec::new(),
        }
    }
}

/// All companies at one moment.
#[derive(Clone, Default)]
pub struct Overview {
    /// The node's revision at which this was read.
    revision: u64,
    /// The revision of the asks, or `None` before they are read.
    asks_revision: Option<u64>,
    /// By petname.
    pub companies: BTreeMap<String, CompanySummary>,
    /// Asks that wait for the person's answer.
    pub asks: Arc<[AskJson]>,
    /// Newest first.
    pub latest_entries: Vec<Arc<EntryJson>>,
}

/// The overview that was read last.
pub type Cache = Mutex<Option<Arc<Overview>>>;

impl PageContext {
    /// Returns the overview as it is now, and reads only what has changed since the cached one.
    pub async fn load_overview(&self) -> Result<Arc<Overview>, PageError> {
        let mut cache = self.page.0.overview.lock().await;

        let overview = Overview::refresh(self, cache.as_ref()).await?;
        *cache = Some(Arc::clone(&overview));
        Ok(overview)
    }

    /// Returns the asks that wait for an answer. A company has too many relationships for an
    /// overview, so its asks are not cached.
    pub async fn load_open_asks(&self) -> Result<Arc<[AskJson]>, PageError> {
        if self.is_company() {
            self.fetch_open_asks().await
        } else {
            Ok(Arc::clone(&self.load_overview().await?.asks))
        }
    }

    async fn fetch_open_asks(&self) -> Result<Arc<[AskJson]>, PageError> {
        let asks = self
            .list_all(ListAsks::new().direction(AskWay::In).open(true))
            .await?;
        Ok(asks
            .into_iter()
            .filter(|ask| ask.state == AskState::Open)
            .collect())
    }

    /// Fetches the newest entries of all logs, or of one company's. Those behind a flood of entries
    /// are left out.
    pub async fn load_recent_entries(
        &self,
        peer: Option<&str>,
        limit: usize,
    ) -> Result<Vec<Arc<EntryJson>>, PageError> {
        let entries = self
            .list_first_page(ReadRecent::new().peer(peer).limit(limit))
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

    /// Brings a cached overview up to date, or reads a new one.
    async fn refresh(
        context: &PageContext,
        cached: Option<&Arc<Self>>,
    ) -> Result<Arc<Self>, PageError> {
        let revision = cached.map(|cached| cached.revision);
        let changes = context.call(ListChanges::new().after(revision)).await?;

        let mut updated = None;
        if let Some(cached) = cached
            && let Some(changed_ids) = changes.peers.as_deref()
        {
            if changed_ids.is_empty() && cached.asks_revision == Some(changes.asks) {
                return Ok(Arc::clone(cached));
            }
            // An erased relationship can't be read. In that case, everything is read again.
            updated = Self::clone(cached)
                .reload_peers(context, changed_ids)
                .await
                .ok();
        }
        let mut overview = match updated {
            Some(overview) => overview,
            None => Self::load(context).await?,
        };

        if overview.asks_revision != Some(changes.asks) {
            overview.asks = context.fetch_open_asks().await?;
            overview.asks_revision = Some(changes.asks);
        }
        overview.drop_asks_of_closed_peers();

        overview.revision = changes.revision;
        Ok(Arc::new(overview))
    }

    /// Reads all relationships, with their grants and newest entries.
    async fn load(context: &PageContext) -> Result<Self, PageError> {
        let mut overview = Self::default();
        for peer in context.list_first_page(ListPeers::new()).await? {
            overview.insert_peer(&peer);
        }
        overview.load_grants_and_entries(context, None).await?;
        Ok(overview)
    }

    /// Reads the relationships with these ids again.
    async fn reload_peers(
        mut self,
        context: &PageContext,
        ids: &[String],
    ) -> Result<Self, PageError> {
        self.companies
            .retain(|_, company| !ids.contains(&company.id));
        self.latest_entries
            .retain(|entry| self.companies.contains_key(&entry.peer));

        for id in ids {
            self.insert_peer(&context.load_peer(id).await?);
            self.load_grants_and_entries(context, Some(id)).await?;
        }

        // The sort is stable, so entries of one company with the same time keep their order.
        self.latest_entries
            .compact_sort_by_key(|entry| std::cmp::Reverse(entry.at));
        self.latest_entries.truncate(CACHED_ENTRIES_MAX);
        Ok(self)
    }

    fn insert_peer(&mut self, peer: &PeerJson) {
        self.companies
            .insert(peer.peer.clone(), CompanySummary::new(peer));
    }

    /// Adds the grants and the newest entries of one company, or of all.
    async fn load_grants_and_entries(
        &mut self,
        context: &PageContext,
        peer: Option<&str>,
    ) -> Result<(), PageError> {
        for grant in context.load_given_grants(peer).await? {
            if let Some(company) = self.companies.get_mut(&grant.peer) {
                company.grants.push(Arc::new(grant));
            }
        }
        self.latest_entries.extend(
            context
                .load_recent_entries(peer, CACHED_ENTRIES_MAX)
                .await?,
        );
        Ok(())
    }

    /// Removes the asks of relationships that have ended, since nothing can be lent in those.
    fn drop_asks_of_closed_peers(&mut self) {
        let is_closed = |ask: &AskJson| {
            self.companies
                .get(&ask.peer)
                .is_some_and(|company| company.is_closed)
        };
        if self.asks.iter().any(is_closed) {
            self.asks = self
                .asks
                .iter()
                .filter(|ask| !is_closed(ask))
                .cloned()
                .collect();
        }
    }
}

/// Whether a company's doubts belong among the urgent items of the first screen. These don't: that
/// it has yet to believe our own restore, a claim that she has answered, and one that its verified
/// site can confirm.
pub fn has_notable_doubts(peer: &PeerJson) -> bool {
    let answered = [DoubtJson::APPROVED, DoubtJson::DECLINED];
    peer.doubts.iter().any(|doubt| {
        let is_left_to_site = doubt.is_claim() && peer.awaits_domain();
        !doubt.is_objection() && !is_left_to_site && !answered.contains(&doubt.id.as_str())
    })
}
