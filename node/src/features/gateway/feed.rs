//! The gateway's calls that list people, read the feed and confirm it.

use std::time::Duration;

use allod_core::{daemon::node::reached, failure::Failure};
use allod_protocol::{
    model::{id::RelationshipId, refusal::Refusal},
    sharing::{
        api_keys::UseKey,
        feed::{self, ListPeople, ReadFeed, positions::Positions},
        systems::Done,
    },
};
use axum::Json;
use serde::{Deserialize, Serialize};
use tokio::time::{Instant, sleep_until};
use utoipa::ToSchema;

use super::caller::Caller;
use crate::api::{Api, Body, Items, Paged, Parameters, Reply, bad_parameter};

/// The longest wait for the feed to move. Proxies rarely allow more.
pub const WAIT_MAX_S: u64 = 60;

/// A page of a listing of the whole company.
#[derive(Serialize, ToSchema)]
#[schema(as = Page)]
pub struct Merged<T> {
    pub items: Vec<T>,
    /// Give it as `after` to read on; absent on the last page.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub next: Option<String>,
    /// Present if shards did not answer. This page lacks what is theirs, and later pages don't make up for it.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(value_type = Vec<u32>, required = false)]
    pub missing: Vec<u8>,
}

/// One customer.
#[derive(Serialize, ToSchema)]
#[schema(as = ListedPerson)]
pub struct ListedJson {
    person: String,
    /// The company's own number for this customer. Several people may share one.
    customer: Option<String>,
    /// `paired`, `frozen`, `restored` or `closed`.
    state: &'static str,
}

/// Somebody whose loans, values, requests or state changed.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(as = ChangedPerson)]
pub struct ChangedJson {
    pub person: String,
    pub customer: Option<String>,
}

/// A page of the feed.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(as = Feed)]
pub struct FeedJson {
    pub items: Vec<ChangedJson>,
    /// Give it as `after` to read on, and to `done` once these people's copies are equal.
    pub cursor: String,
    /// Present if `after` was from before a restore, so that this page is the feed's beginning. Drop the copies of
    /// everybody who is not listed again before a page is empty. With shards all begin again, and the call gets 503 in
    /// the place of that empty page while one of them is down that has not listed its people.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub restarted: bool,
    /// Present if shards did not answer. The cursor keeps their places, so their news come when they are back.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(value_type = Vec<u32>)]
    pub missing: Vec<u8>,
}

/// What `POST /v1/feed/done` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct FeedDoneRequest {
    pub cursor: String,
}

/// The system that has confirmed.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(as = Confirmed)]
pub struct ConfirmedJson {
    pub system: String,
    /// Present if shards did not answer. Their customers go on waiting until a later call confirms this cursor or a
    /// newer one, so call `done` after an empty page too.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(value_type = Vec<u32>)]
    pub missing: Vec<u8>,
}

/// The parameters of `GET /v1/feed`.
pub struct Wanted {
    pub after: Option<Positions>,
    pub limit: usize,
    pub wait: Duration,
}

impl Wanted {
    pub fn read(parameters: &Parameters) -> Result<Self, Failure> {
        let after = parameters.one("after")?.map(|text| text.parse()).transpose()?;
        let limit = if parameters.all("limit").is_empty() { feed::PAGE_MAX } else { parameters.page()?.limit };
        Ok(Self { after, limit, wait: Duration::from_secs(wait(parameters)?) })
    }
}

/// The customers in the order of their ids, also those who left. A search for a number that finds nobody while a
/// shard is down gets 503.
#[utoipa::path(get, path = "/v1/people", responses((status = 200, body = Merged<ListedJson>)),
    params(("customer" = Option<String>, Query, description = "Only those who have this number"), Paged))]
pub async fn list_people(api: Api, parameters: Parameters) -> Reply<Items<ListedJson>> {
    // An empty number finds nobody. A caller whose variable is empty must not be given everybody.
    let (customer, page) = (parameters.read("customer", "a text")?, parameters.page()?);
    let read =
        |id: &str| RelationshipId::whole(id).ok_or_else(|| bad_parameter("after", "is not the `next` of a page"));
    let after = page.after.as_deref().map(read).transpose()?;
    let (mut people, _) = api.run(ListPeople { customer, after, limit: page.limit + 1 }).await?;
    let next = (people.len() > page.limit).then(|| people[page.limit - 1].0.long());
    people.truncate(page.limit);
    let items = people.into_iter().map(|(id, customer, state)| ListedJson {
        person: id.long(),
        customer,
        state: state.as_str(),
    });
    Ok(Json(Items { items: items.collect(), next }))
}

/// Who changed after the cursor, never what. Without a cursor it lists everybody. Read on until `items` is empty.
#[utoipa::path(get, path = "/v1/feed", responses((status = 200, body = FeedJson)),
    params(
        ("after" = Option<String>, Query, description = "The `cursor` of the last answer"),
        ("limit" = Option<usize>, Query, description = "1,000 unless given"),
        ("wait" = Option<u64>, Query, maximum = 60, description = "Seconds to wait if nobody changed")))]
pub async fn read_feed(api: Api, caller: Caller, parameters: Parameters) -> Reply<FeedJson> {
    let Wanted { after, limit, wait } = Wanted::read(&parameters)?;
    // A home that was restored from one shard's backup gets the cursors of the whole company.
    let is_of_shards = after.as_ref().is_some_and(|after| after.single().is_none());
    let after = after.and_then(|after| after.single());
    let (mut moved, until) = (api.event_buffer().changes.feed(), Instant::now() + wait);
    loop {
        let (page, _) = api.run(ReadFeed { after, limit }).await?;
        let restarted = page.is_restarted || is_of_shards;
        let has_moved = page.people.is_empty()
            && !restarted
            && tokio::select! {
                biased;
                () = sleep_until(until) => false,
                () = reached(api.stopping()) => false,
                changed = moved.changed() => changed.is_ok(),
            };
        if !has_moved {
            let items = page.people.into_iter().map(|(id, customer)| ChangedJson { person: id.long(), customer });
            let cursor = page.cursor.to_string();
            return Ok(Json(FeedJson { items: items.collect(), cursor, restarted, missing: Vec::new() }));
        }
        // The key may have ended while the call waited.
        api.run(UseKey(caller.hash)).await?;
    }
}

/// The seconds for which a call wants to wait for news.
pub fn wait(parameters: &Parameters) -> Result<u64, Failure> {
    let wait = parameters.read("wait", "a number of seconds")?.unwrap_or(0);
    if wait > WAIT_MAX_S { Err(bad_parameter("wait", &format!("is more than {WAIT_MAX_S} seconds"))) } else { Ok(wait) }
}

/// Confirms that the key's system has made its copies equal, for everybody up to the cursor. Those who took something
/// back are told that it was dropped once all systems have said so.
#[utoipa::path(post, path = "/v1/feed/done", request_body = FeedDoneRequest,
    responses((status = 200, body = ConfirmedJson)))]
pub async fn done(api: Api, caller: Caller, Body(request): Body<FeedDoneRequest>) -> Reply<ConfirmedJson> {
    let system = caller.system()?;
    let cursor = request.cursor.parse::<Positions>()?.single().ok_or(Refusal::OldCursor {})?;
    api.run(Done { system: system.clone(), cursor, except: Vec::new() }).await?;
    Ok(Json(ConfirmedJson { system, missing: Vec::new() }))
}
