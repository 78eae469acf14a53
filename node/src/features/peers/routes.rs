//! Routes that list, rename and sync paired peers: `/v1/peers` and `/v1/sync`.

use allod_core::{daemon::limits::PAGE_MAX, failure::Failure};
use allod_protocol::{
    operations::view::AllUntold,
    peer::naming::{SetAccount, SetCustomer},
    step::command::{self, Direction, GrantView, Page, PeerView},
};
use axum::Json;
use serde::Deserialize;
use utoipa::ToSchema;

use super::untold::UntoldPeerJson;
use crate::{
    api::{
        Api, Body, DoneJson, Items, Parameters, PathPart, Reply, Routes,
        json::{ChangesJson, ConcernJson, DoubtJson, PeerJson, PositionJson, ProblemJson},
        known_time, routes, time,
    },
    messages::{self, Facts},
};

pub fn routes() -> Routes {
    routes!("peers", [peers, untold, changes, peer, rename, peer_account, peer_customer, sync])
}

impl ProblemJson {
    pub fn of(id: &'static str, facts: &Facts, at: allod_protocol::model::time::Timestamp) -> Self {
        Self { id: id.into(), message: messages::english(id, facts).0, at: known_time(at), peer: None }
    }
}

impl PeerJson {
    /// Whether news goes to it at once: it is connected, or hung up only because it has many customers.
    #[must_use]
    pub fn is_within_reach(&self) -> bool {
        self.online || self.next_visit.is_some()
    }

    /// Whether it is a company that the node tried and failed to reach.
    #[must_use]
    pub fn is_missed(&self) -> bool {
        self.kind.as_deref() == Some("vendor") && !self.online && self.last_problem.is_some()
    }
}

impl From<PeerView> for PeerJson {
    fn from(peer: PeerView) -> Self {
        let needs_market = allod_core::daemon::reach::needs_market(&peer);
        let concerns = peer.concerns.iter().map(|concern| concern.line());
        Self {
            id: peer.id.long(),
            peer: peer.peer,
            kind: peer.kind.map(|kind| kind.as_str()).map(Into::into),
            calls_itself: peer.calls_itself,
            account: peer.account,
            customer: peer.customer,
            self_named: peer.self_named,
            by_code: peer.by_code,
            words: peer.words,
            domain: peer.domain.map(Into::into),
            since: known_time(peer.since),
            online: peer.online,
            via: peer.via.map(|via| via.as_str().into()),
            markets: peer.markets.iter().map(ToString::to_string).collect(),
            other_markets: peer.other_markets.iter().map(ToString::to_string).collect(),
            needs_market,
            next_visit: peer.next_visit.and_then(time),
            last_seen: peer.last_seen.and_then(time),
            lease_until: peer.lease_until.and_then(time),
            theirs: PositionJson { seq: peer.theirs_seq },
            mine: PositionJson { seq: peer.mine_seq },
            state: peer.state.as_str().into(),
            knows_newer: peer.knows_newer,
            needs_letters: peer.needs_letters,
            doubts: peer.doubts.into_iter().map(DoubtJson::from).collect(),
            queued: peer.queued,
            due: peer.due,
            addresses: peer.addresses,
            concerns: concerns.map(|(id, count)| ConcernJson { id: id.to_owned(), count }).collect(),
            untold: peer.untold.map(Into::into),
            last_problem: peer.last_problem.map(|(id, at)| ProblemJson::of(id, &Facts::none(), at)),
        }
    }
}

/// What `POST /v1/peers/{name}/rename` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RenameRequest {
    to: String,
}

/// What `POST /v1/peers/{name}/account` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PeerAccountRequest {
    /// 128 bytes at most, and neither `everybody` nor `nobody`. Without it the peer has no account.
    account: Option<String>,
}

/// What `POST /v1/peers/{name}/customer` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PeerCustomerRequest {
    /// 128 bytes at most, and neither `everybody` nor `nobody`. Without it the peer has no customer number.
    customer: Option<String>,
}

/// What `POST /v1/sync` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SyncRequest {
    /// All peers unless given.
    peer: Option<String>,
}

/// All peers.
#[utoipa::path(get, path = "/v1/peers", responses((status = 200, body = Items<PeerJson>)))]
async fn peers(api: Api) -> Reply<Items<PeerJson>> {
    /// A shard has too many for one step, in which nobody else would be served.
    const AT_ONCE: usize = 100;
    if api.node().shard.is_none() {
        return Ok(Json(Items::all(api.run(command::Peers {}).await?.0)));
    }
    let (mut peers, mut after) = (Vec::<PeerJson>::new(), None);
    loop {
        let (page, _) = api.run(command::SomePeers { after, limit: AT_ONCE }).await?;
        after = page.get(AT_ONCE - 1).map(|last| last.id);
        peers.extend(Items::<PeerJson>::all(page).items);
        if after.is_none() {
            peers.sort_unstable_by(|one, other| one.peer.cmp(&other.peer));
            return Ok(Json(Items::all(peers)));
        }
    }
}

/// The peers that have not heard that something was taken back.
#[utoipa::path(get, path = "/v1/untold", responses((status = 200, body = Items<UntoldPeerJson>)))]
async fn untold(api: Api) -> Reply<Items<UntoldPeerJson>> {
    let all =
        api.run(AllUntold).await?.0.into_iter().map(|(peer, untold)| UntoldPeerJson { peer, untold: untold.into() });
    Ok(Json(Items::all(all.collect())))
}

/// The peers whose name, state, grants, asks or logs changed after a revision.
#[utoipa::path(get, path = "/v1/changes", responses((status = 200, body = ChangesJson)),
    params(("after" = Option<u64>, Query)))]
async fn changes(api: Api, parameters: Parameters) -> Reply<ChangesJson> {
    let (revision, changed) = api.event_buffer().changes.after(parameters.read("after", "a number")?);
    Ok(Json(ChangesJson {
        revision,
        asks: api.event_buffer().changes.asks(),
        peers: changed.map(|ids| ids.iter().map(|id| id.long()).collect()),
    }))
}

/// One peer.
#[utoipa::path(get, path = "/v1/peers/{name}", responses((status = 200, body = PeerJson)))]
async fn peer(api: Api, PathPart(name): PathPart) -> Reply<PeerJson> {
    let (peer, _) = api.run(command::Peer { name }).await?;
    Ok(Json(peer.into()))
}

/// Gives a peer another name, which only we see.
#[utoipa::path(post, path = "/v1/peers/{name}/rename", request_body = RenameRequest,
    responses((status = 200, body = DoneJson)))]
async fn rename(api: Api, PathPart(name): PathPart, Body(request): Body<RenameRequest>) -> Reply<DoneJson> {
    api.run(command::Rename { old: name, new: request.to }).await?;
    Ok(Json(DoneJson::done()))
}

/// On a company's node: sets or removes the account of a customer. Records stay about whom they are.
#[utoipa::path(post, path = "/v1/peers/{name}/account", request_body = PeerAccountRequest,
    responses((status = 200, body = PeerJson)))]
async fn peer_account(api: Api, PathPart(name): PathPart, Body(request): Body<PeerAccountRequest>) -> Reply<PeerJson> {
    let id = api.run(SetAccount { peer: name, account: request.account }).await?.0;
    peer(api, PathPart(id.long())).await
}

/// On a company's node: links a customer to one of its customer numbers, or takes the number away. Records stay about
/// whom they are.
#[utoipa::path(post, path = "/v1/peers/{name}/customer", request_body = PeerCustomerRequest,
    responses((status = 200, body = PeerJson)))]
async fn peer_customer(
    api: Api,
    PathPart(name): PathPart,
    Body(request): Body<PeerCustomerRequest>,
) -> Reply<PeerJson> {
    let id = api.run(SetCustomer { peer: name, customer: request.customer }).await?.0;
    peer(api, PathPart(id.long())).await
}

/// Tries to reach a peer, or all of them, at once. Answers with how it stands then.
#[utoipa::path(post, path = "/v1/sync", request_body = SyncRequest, responses((status = 200, body = Items<PeerJson>)))]
async fn sync(api: Api, Body(request): Body<SyncRequest>) -> Reply<Items<PeerJson>> {
    Ok(Json(Items::all(api.run(command::Sync { peer: request.peer }).await?.0)))
}

/// Everything that the person lends or has lent, to one peer or to all.
pub async fn loans(api: &Api, peer: Option<String>) -> Result<Vec<GrantView>, Failure> {
    let (mut all, mut after) = (Vec::new(), None);
    loop {
        let (direction, page) = (Some(Direction::Given), Page { limit: PAGE_MAX, after });
        let (listing, _) = api.run(command::Grants { direction, peer: peer.clone(), page }).await?;
        all.extend(listing.items);
        after = listing.next;
        if after.is_none() {
            return Ok(all);
        }
    }
}
