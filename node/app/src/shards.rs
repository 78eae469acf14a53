//! Lets a handler answer for all shards of a company, by asking the others and merging their
//! answers.

use std::collections::{BTreeMap, VecDeque};

use allod_api::{AuditJson, Call, Items, ProposalJson, RequestJson, Url};
use allod_client::{Client, ClientError, IMPORT_DEADLINE, Pending, Typed, shards::Missing};
use allod_core::failure::Failure;
use allod_protocol::step::command::Page;
use axum::{
    extract::FromRequestParts,
    http::{Method, request::Parts},
};
use futures::future::join_all;
use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::server::{Api, ApiError, Parameters, input::Whole};

/// A client for each of the other shards, with its number.
pub type ShardClients = Vec<(u8, Client)>;

/// Marks a request that may be answered for the whole company.
#[derive(Clone)]
pub struct CompanyWide {
    pub missing: Missing,
    pub clients: fn(&Api) -> Result<ShardClients, Failure>,
}

/// The other shards that a request covers. There are none without PostgreSQL, or if it is for one
/// shard alone.
///
/// Each shard that gives no answer is noted, and the response names it.
#[derive(Default)]
pub struct Others {
    own: u8,
    clients: ShardClients,
    missing: Missing,
    method: Method,
    path: String,
    parameters: Vec<(String, String)>,
    body: Option<Value>,
}

impl FromRequestParts<Api> for Others {
    type Rejection = ApiError;

    async fn from_request_parts(parts: &mut Parts, api: &Api) -> Result<Self, ApiError> {
        let own = api.host.shard.unwrap_or(0);
        let Some(CompanyWide { missing, clients }) = parts.extensions.remove() else {
            return Ok(Self {
                own,
                ..Self::default()
            });
        };

        Ok(Self {
            own,
            clients: clients(api)?,
            missing,
            method: parts.method.clone(),
            path: parts.uri.path().to_owned(),
            parameters: Parameters::from_request_parts(parts, api).await?.0,
            body: parts
                .extensions
                .get::<Whole>()
                .and_then(|whole| serde_json::from_slice(whole.as_ref()).ok()),
        })
    }
}

impl Others {
    /// Leaves out the shards that need not be asked.
    pub fn retain(&mut self, is_asked: impl Fn(u8) -> bool) {
        self.clients.retain(|(shard, _)| is_asked(*shard));
    }

    /// The number of this node's shard.
    pub const fn own(&self) -> u8 {
        self.own
    }

    pub const fn is_empty(&self) -> bool {
        self.clients.is_empty()
    }

    /// The shards that have given no answer so far.
    pub fn missing(&self) -> Vec<u8> {
        self.missing.all()
    }

    /// Passes the request on to each shard as it came, and returns the answers.
    pub async fn repeat<T: DeserializeOwned>(&self) -> Vec<(u8, T)> {
        let method = self.method.as_str();
        let body = if self.method != Method::GET {
            self.body.as_ref()
        } else {
            None
        };
        self.gather(|_| Some((method, self.url(), body.cloned())))
            .await
    }

    /// Sends a request to each shard for which there is one, and returns the answers.
    pub async fn get<R: Typed>(&self, request: impl Fn(u8) -> Option<R>) -> Vec<(u8, R::Answer)> {
        self.gather(|shard| {
            let Call {
                method, url, body, ..
            } = request(shard)?.to_call();
            Some((method, url, body))
        })
        .await
    }

    /// Sends a request to one shard, whose answer the caller can't do without.
    pub async fn call<R: Typed>(&self, shard: u8, request: R) -> Result<R::Answer, ClientError> {
        let (_, client) = self
            .clients
            .iter()
            .find(|(known, _)| *known == shard)
            .ok_or(ClientError::NotRunning)?;
        client.call_within(request, IMPORT_DEADLINE).await
    }

    /// The part of a merged listing's page that this node's shard has to list.
    pub fn own_page(&self, page: &Page) -> Page {
        if self.is_empty() {
            return page.clone();
        }
        Page {
            limit: page.limit,
            after: Positions::read(page.after.as_deref()).0.remove(&self.own),
        }
    }

    /// Merges a listing whose cursor is the id of its last item. `own` lists [`Others::own_page`].
    pub async fn merge<T: Listed, K: Ord>(
        &self,
        page: &Page,
        own: Items<T>,
        order: impl Fn(&T) -> K,
    ) -> Items<T> {
        if self.is_empty() {
            return own;
        }

        let mut at = Positions::read(page.after.as_deref());
        let url = self.url().with("limit", &page.limit.to_string());
        let from = |shard| {
            url.clone()
                .with_some("after", at.0.get(&shard).map(String::as_str))
        };
        let mut pages = self
            .gather::<Items<T>>(|shard| Some(("GET", from(shard), None)))
            .await;
        pages.iter_mut().for_each(|(shard, page)| {
            page.items
                .iter_mut()
                .for_each(|item| item.set_shard(*shard))
        });
        pages.push((self.own, own));
        let has_more = pages.iter().any(|(_, page)| page.next.is_some());
        let mut rests = Vec::from_iter(
            pages
                .into_iter()
                .map(|(shard, page)| (shard, VecDeque::from(page.items))),
        );
        let mut items = Vec::new();

        while items.len() < page.limit
            && let Some((shard, rest)) = rests
                .iter_mut()
                .filter(|(_, rest)| !rest.is_empty())
                .min_by_key(|(_, rest)| order(&rest[0]))
        {
            at.0.insert(*shard, rest[0].id().to_owned());
            items.extend(rest.pop_front());
        }

        Items {
            items,
            next: (has_more || rests.iter().any(|(_, rest)| !rest.is_empty()))
                .then(|| at.written()),
        }
    }

    /// The request's path and parameters, except those of paging.
    fn url(&self) -> Url {
        let kept = self
            .parameters
            .iter()
            .filter(|(name, _)| name != "limit" && name != "after");
        kept.fold(Url::new(&self.path), |url, (name, value)| {
            url.with(name, value)
        })
    }

    /// `request` gives the method, URL and body for each shard that is asked.
    async fn gather<'m, T: DeserializeOwned>(
        &self,
        request: impl Fn(u8) -> Option<(&'m str, Url, Option<Value>)>,
    ) -> Vec<(u8, T)> {
        let mut shards = Vec::new();
        let mut calls = Vec::<Pending<'_, Value>>::new();
        for (shard, client) in &self.clients {
            let Some((method, url, body)) = request(*shard) else {
                continue;
            };
            let body = body.map_or(allod_client::Body::None, allod_client::Body::Json);
            shards.push(*shard);
            // A call ends by itself when its shard goes down, so a long one may take its time.
            calls.push(client.exchange(method, url, body, IMPORT_DEADLINE));
        }

        let answers = join_all(calls).await.into_iter().zip(shards);
        let read = answers.filter_map(|(answer, shard)| {
            Some((
                shard,
                answer
                    .and_then(allod_client::read)
                    .inspect_err(|_| self.missing.add(shard))
                    .ok()?,
            ))
        });
        read.collect()
    }
}

/// An item of a listing that [`Others::merge`] can merge.
pub trait Listed: DeserializeOwned {
    /// Its whole id.
    fn id(&self) -> &str;

    /// Notes that another shard has it.
    fn set_shard(&mut self, _shard: u8) {}
}

/// The cursor of a merged listing, with the cursor of each shard: `0:12,1:38`.
pub struct Positions(pub BTreeMap<u8, String>);

impl Positions {
    /// A shard that the cursor does not name starts from its first item.
    pub fn read(cursor: Option<&str>) -> Self {
        let pairs = cursor
            .unwrap_or_default()
            .split(',')
            .filter_map(|pair| pair.split_once(':'));
        Self(
            pairs
                .filter_map(|(shard, at)| Some((shard.parse().ok()?, at.to_owned())))
                .collect(),
        )
    }

    pub fn written(&self) -> String {
        Vec::from_iter(self.0.iter().map(|(shard, at)| format!("{shard}:{at}"))).join(",")
    }
}

impl Listed for AuditJson {
    fn id(&self) -> &str {
        &self.line
    }
}

impl Listed for ProposalJson {
    fn id(&self) -> &str {
        &self.proposal
    }
}

impl Listed for RequestJson {
    fn id(&self) -> &str {
        &self.request
    }

    fn set_shard(&mut self, shard: u8) {
        self.shard = Some(shard);
    }
}
