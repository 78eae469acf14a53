//! Takes a program's call to the shard that answers it, so that any gateway answers for any customer.
//!
//! The handlers know only their own shard. This layer stands between them and the check of the scope. It passes a call
//! on with the caller's key, or makes one answer of those of all shards. A call that another node has passed on is
//! answered here or refused.

pub(crate) mod balancing;
mod call;
mod feed;
mod listing;
pub(crate) mod remote_key_lookup;

use allod_api::{
    ErrorJson, GatewayConfirm, GatewayDone, GatewayInvite, GatewayListPeople, GatewayListRights, GatewayMetrics,
    GatewayPairing, GatewayReadFeed, Operation, Route,
};
use allod_app::server::{Api, FromShard};
use allod_protocol::model::{
    id::{InvitationId, RelationshipId},
    refusal::Refusal,
};
use axum::{
    Extension,
    extract::{MatchedPath, RawPathParams, Request},
    http::{StatusCode, request::Parts},
    middleware::Next,
    response::Response,
};

use self::call::Call;
use crate::{
    gateway::errors::refusal,
    shards::{HasShards, homes_of},
};

/// Answers a call whose key and scope have been checked.
pub async fn dispatch(Extension(api): Extension<Api>, route: MatchedPath, request: Request, next: Next) -> Response {
    let Some(shards) = api.shards().cloned() else { return next.run(request).await };
    let is = |declared: Route| declared.path == route.as_str();
    if is(GatewayMetrics::ROUTE) {
        return next.run(request).await;
    }
    let mut call = Call::new(api, shards, request, next);
    if call.head.extensions.get::<FromShard>().is_some() {
        return call.here().await;
    }
    let answer = match id_in(&mut call.head, is(GatewayPairing::ROUTE) || is(GatewayConfirm::ROUTE)).await {
        Some(id) => by_id(&call, &id).await,
        _ if is(GatewayInvite::ROUTE) => Ok(balancing::invite(&call).await),
        _ if is(GatewayListPeople::ROUTE) => listing::people(&call).await,
        _ if is(GatewayListRights::ROUTE) => listing::rights(&call).await,
        _ if is(GatewayReadFeed::ROUTE) => feed::read(&call).await,
        _ if is(GatewayDone::ROUTE) => feed::done(&call).await,
        _ if call.shards.is_here(call.shards.own()) => Ok(call.here().await),
        // The rest is the same on all shards, or its handler asks the others.
        _ => Ok(call.at(call.shards.up().first().copied().unwrap_or(call.shards.own())).await),
    };
    answer.unwrap_or_else(|refused| *refused)
}

/// The id of the customer or the pairing that a path begins with.
async fn id_in(head: &mut Parts, is_pairing: bool) -> Option<[u8; 16]> {
    let segments = axum::RequestPartsExt::extract::<RawPathParams>(head).await.ok()?;
    match segments.iter().next()? {
        ("person", id) => RelationshipId::whole(id).map(Into::into),
        ("id", id) if is_pairing => InvitationId::whole(id).map(Into::into),
        _ => None,
    }
}

/// The answer of the shard that has this id. It is 404 only if each shard that could have it has said so.
async fn by_id(call: &Call, id: &[u8; 16]) -> call::Outcome {
    let members = call.shards.members();
    let homes = if members.is_empty() { vec![call.shards.own()] } else { homes_of(id, &members) };
    match first_that_knows(call, homes).await {
        // The shard that it names may have been added since the last look.
        Err(_) if members.iter().all(|member| member.row.shard != id[15]) => {
            first_that_knows(call, homes_of(id, &call.shards.members_now().await.map_err(refusal)?)).await
        }
        outcome => outcome,
    }
}

/// Asks these shards in turn. It fails if all say that they don't know the id, which changes nothing.
async fn first_that_knows(call: &Call, homes: Vec<u8>) -> call::Outcome {
    let unknown_ids = [Refusal::NoPerson { id: String::new() }.id(), Refusal::NoSuchPairing {}.id()];
    let (mut away, mut unknown) = (None, None);
    for shard in homes {
        let response = call.at(shard).await;
        match response.status() {
            status if status.is_server_error() => away = away.or(Some(response)),
            StatusCode::NOT_FOUND => match call::read::<ErrorJson>(shard, response).await {
                Ok((refused, response)) if unknown_ids.contains(&&*refused.error.id) => unknown = Some(response),
                Ok((_, response)) => return Ok(response),
                Err(failure) => away = away.or(Some(refusal(failure))),
            },
            _ => return Ok(response),
        }
    }
    away.ok_or_else(|| unknown.unwrap_or_else(|| refusal(call.shards.unknown())).into())
}
