//! Lets a handler answer for all shards of a company, by asking the others and merging their
//! answers.

use std::collections::{BTreeMap, VecDeque};

use allod_api::{AuditJson, Call, Items, ProposalJson, RequestJson, Url};
use allod_client::{
    Client, ClientError, IMPORT_DEADLINE, JsonRequest, PendingAnswer, shards::MissingShards,
};
use allod_core::failure::Failure;
use allod_protocol::step::command::Page;
use axum::{
    extract::FromRequestParts,
    http::{Method, request::Parts},
};
use futures::future::join_all;
use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::server::{Api, ApiError, Parameters, input::BufferedBody};

/// A client for each of the other shards, with its number.
pub type ShardClients = Vec<(u8, Client)>;

/// Marks a request that may be answered for the whole company.
#[derive(Clone)]
pub struct CompanyWide {
    pub missing: MissingShards,
    pub clients: fn(&Api) -> Result<ShardClients, Failure>,
}

/// The other shards that a request covers. There are none without PostgreSQL, or if it is for one
/// shard alone.
///
/// Each shard that gives no answer is noted, and the response names it.
#[derive(Default)]
pub struct OtherShards {
    own_shard: u8,
    clients: ShardClients,
    missing: MissingShards,
    method: Method,
    path: String,
    parameters: Vec<(String, String)>,
    body: Option<Value>,
}

impl FromRequestParts<Api> for OtherShards {
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, api: &Api) -> Result<Self, ApiError> {
        let own = api.host.shard.unwrap_or(0);
        let Some(CompanyWide { missing, clients }) = parts.extensions.remove() else {
            return Ok(Self {
                own_shard: own,
                ..Self::default()
            });
        };

        Ok(Self {
            own_shard: own,
            clients: clients(api)?,
            missing,
            method: parts.method.clone(),
            path: parts.uri.path().to_owned(),
            parameters: Parameters::from_request_parts(parts, api).await?.0,
            body: parts
                .extensions
                .get::<BufferedBody>()
                .and_then(|whole| serde_json::from_slice(whole.as_ref()).ok()),
        })
    }
}

impl OtherShards {
    /// Leaves out the shards that need not be asked.
    pub fn retain(&mut self, is_asked: impl Fn(u8) -> bool) {
        self.clients.retain(|(shard, _)| is_asked(*shard));
    }

    /// The number of this node's shard.
    pub const fn own_shard(&self) -> u8 {
        self.own_shard
    }

    /// Whether there is no other shard to ask.
    pub const fn is_empty(&self) -> bool {
        self.clients.is_empty()
    }

    /// The shards that have given no answer so far.
    pub fn missing(&self) -> Vec<u8> {
        self.missing.all()
    }

    /// Repeats this request at each other shard, without its paging parameters. Returns each answer
    /// with its shard's number. A shard that fails is left out, and recorded as missing.
    pub async fn forward_request<T: DeserializeOwned>(&self) -> Vec<(u8, T)> {
        let method = self.method.as_str();
        let body = if self.method != Method::GET {
            self.body.as_ref()
        } else {
            None
        };
        self.gather(|_| Some((method, self.url_without_paging(), body.cloned())))
            .await
    }

    /// Sends each other shard the request that `request` returns for its number, if any. Returns
    /// each answer with its shard's number. A shard that fails is left out, and recorded as
    /// missing.
    pub async fn call_each<R: JsonRequest>(
        &self,
        request: impl Fn(u8) -> Option<R>,
    ) -> Vec<(u8, R::Answer)> {
        self.gather(|shard| {
            let Call {
                method, url, body, ..
            } = request(shard)?.to_call();
            Some((method, url, body))
        })
        .await
    }

    /// Sends a request to one shard, whose answer the caller can't do without.
    pub async fn call<R: JsonRequest>(
        &self,
        shard: u8,
        request: R,
    ) -> Result<R::Answer, ClientError> {
        let (_, client) = self
            .clients
            .iter()
            .find(|(known, _)| *known == shard)
            .ok_or(ClientError::NotRunning)?;
        client.call_within(request, IMPORT_DEADLINE).await
    }

    /// Converts a page of a listing over all shards into the page that this node's shard must list:
    /// the same limit, and this shard's own position from the [`MergedCursor`].
    pub fn own_page(&self, page: &Page) -> Page {
        if self.is_empty() {
            return page.clone();
        }
        Page {
            limit: page.limit,
            after: MergedCursor::parse(page.after.as_deref())
                .0
                .remove(&self.own_shard),
        }
    }

    /// Returns one page of a listing over all shards, sorted by `order`. `own` is this shard's
    /// result for [`OtherShards::own_page`], and the other shards' pages are fetched here. Each
    /// shard's cursor must be the id of its last item, and the result's cursor is a
    /// [`MergedCursor`].
    pub async fn merge_pages<T: MergeableItem, K: Ord>(
        &self,
        page: &Page,
        own: Items<T>,
        order: impl Fn(&T) -> K,
    ) -> Items<T> {
        if self.is_empty() {
            return own;
        }

        let mut positions = MergedCursor::parse(page.after.as_deref());
        let mut pages = self.fetch_pages(&positions, page.limit).await;
        pages.push((self.own_shard, own));
        let has_later_pages = pages.iter().any(|(_, page)| page.next.is_some());

        let mut queues: Vec<(u8, VecDeque<T>)> = pages
            .into_iter()
            .map(|(shard, page)| (shard, page.items.into()))
            .collect();
        let mut items = Vec::new();
        while items.len() < page.limit {
            let first_in_order = queues
                .iter_mut()
                .filter(|(_, queue)| !queue.is_empty())
                .min_by_key(|(_, queue)| order(&queue[0]));
            let Some((shard, queue)) = first_in_order else {
                break;
            };
            positions.0.insert(*shard, queue[0].id().to_owned());
            items.extend(queue.pop_front());
        }

        let has_more = has_later_pages || queues.iter().any(|(_, queue)| !queue.is_empty());
        Items {
            items,
            next: has_more.then(|| positions.encode()),
        }
    }

    /// Fetches the page of each other shard that follows its position.
    async fn fetch_pages<T: MergeableItem>(
        &self,
        positions: &MergedCursor,
        limit: usize,
    ) -> Vec<(u8, Items<T>)> {
        let url = self
            .url_without_paging()
            .with_param("limit", &limit.to_string());
        let request_for = |shard| {
            let after = positions.0.get(&shard).map(String::as_str);
            Some(("GET", url.clone().with_optional_param("after", after), None))
        };

        let mut pages = self.gather::<Items<T>>(request_for).await;
        for (shard, page) in &mut pages {
            for item in &mut page.items {
                item.set_shard(*shard);
            }
        }
        pages
    }

    /// The request's path and parameters, except those of paging.
    fn url_without_paging(&self) -> Url {
        let mut url = Url::new(&self.path);
        for (name, value) in &self.parameters {
            if name != "limit" && name != "after" {
                url = url.with_param(name, value);
            }
        }
        url
    }

    /// Calls the shards at once, and returns their answers. One that fails is recorded as missing.
    /// `request` gives the method, URL and body for each shard that is asked.
    async fn gather<'m, T: DeserializeOwned>(
        &self,
        request: impl Fn(u8) -> Option<(&'m str, Url, Option<Value>)>,
    ) -> Vec<(u8, T)> {
        let mut shards = Vec::new();
        let mut calls = Vec::<PendingAnswer<'_, Value>>::new();
        for (shard, client) in &self.clients {
            let Some((method, url, body)) = request(*shard) else {
                continue;
            };
            let body = body.map_or(allod_client::Body::None, allod_client::Body::Json);
            shards.push(*shard);
            // A call ends by itself when its shard goes down, so a long one may take its time.
            calls.push(client.call_raw(method, url, body, IMPORT_DEADLINE));
        }

        let outcomes = join_all(calls).await;
        let mut answers = Vec::new();
        for (shard, outcome) in shards.into_iter().zip(outcomes) {
            match outcome.and_then(allod_client::parse_answer) {
                Ok(answer) => answers.push((shard, answer)),
                Err(_) => self.missing.add(shard),
            }
        }
        answers
    }
}

/// An item of a listing that [`OtherShards::merge_pages`] can merge.
pub trait MergeableItem: DeserializeOwned {
    /// Its whole id.
    fn id(&self) -> &str;

    /// Notes that another shard has it.
    fn set_shard(&mut self, _shard: u8) {}
}

/// The cursor of a merged listing, with the cursor of each shard: `0:12,1:38`.
pub struct MergedCursor(pub BTreeMap<u8, String>);

impl MergedCursor {
    /// Parses a cursor. A shard that it does not name starts from its first item.
    pub fn parse(cursor: Option<&str>) -> Self {
        let mut positions = BTreeMap::new();
        for pair in cursor.unwrap_or_default().split(',') {
            if let Some((shard, position)) = pair.split_once(':')
                && let Ok(shard) = shard.parse()
            {
                positions.insert(shard, position.to_owned());
            }
        }
        Self(positions)
    }

    /// The cursor as a caller gets it.
    pub fn encode(&self) -> String {
        let pairs: Vec<String> = self
            .0
            .iter()
            .map(|(shard, position)| format!("{shard}:{position}"))
            .collect();
        pairs.join(",")
    }
}

impl MergeableItem for AuditJson {
    fn id(&self) -> &str {
        &self.line
    }
}

impl MergeableItem for ProposalJson {
    fn id(&self) -> &str {
        &self.proposal
    }
}

impl MergeableItem for RequestJson {
    fn id(&self) -> &str {
        &self.request
    }

    fn set_shard(&mut self, shard: u8) {
        self.shard = Some(shard);
    }
}
