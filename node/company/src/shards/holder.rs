//! Finds the shard that has the customer or the pairing of a program's call.

use allod_api::Routing;
use allod_protocol::model::{
    id::{InvitationId, RelationshipId},
    refusal::Refusal,
};
use axum::{RequestPartsExt, extract::RawPathParams, http::StatusCode};

use super::{
    call::{Call, Outcome, READ_MAX_BYTES, Refused},
    homes_of,
};

/// The whole id that stands first in the path, if one does.
pub(super) async fn id_in(call: &Call, routing: Routing) -> Option<[u8; 16]> {
    let segments: RawPathParams = call.head.clone().extract().await.ok()?;
    let (_, id) = segments.iter().next()?;
    match routing {
        Routing::Pairing => InvitationId::parse(id).map(Into::into),
        _ => RelationshipId::parse(id).map(Into::into),
    }
}

/// The answer of the shard that has this id. It is 404 only if each shard that could have it has
/// said so.
pub(super) async fn by_id(call: &Call, id: &[u8; 16]) -> Outcome {
    let members = call.shards.members();
    let homes = if members.is_empty() {
        vec![call.shards.own()]
    } else {
        homes_of(id, &members)
    };
    match first_that_knows(call, homes).await {
        // The shard that it names may have been added since the last look.
        Err(_) if members.iter().all(|member| member.row.shard != id[15]) => {
            first_that_knows(call, homes_of(id, &call.shards.members_now().await?)).await
        }
        outcome => outcome,
    }
}

/// Asks these shards in turn. It fails if all say that they don't know the id, which changes
/// nothing.
async fn first_that_knows(call: &Call, homes: Vec<u8>) -> Outcome {
    let unknown_ids = [
        Refusal::NoPerson { id: String::new() }.id(),
        Refusal::NoSuchPairing {}.id(),
    ];
    let mut away = None;
    let mut unknown = None;
    for shard in homes {
        let mut response = call.at(shard).await;
        if response.status() == StatusCode::NOT_FOUND {
            let refused = Refused::read(shard, response, READ_MAX_BYTES).await;
            if unknown_ids.contains(&refused.id.as_str()) {
                unknown = Some(refused);
                continue;
            }
            response = *refused.response;
        }

        if !response.status().is_server_error() {
            return Ok(response);
        }
        away.get_or_insert(response);
    }
    away.ok_or_else(|| unknown.unwrap_or_else(|| call.shards.unknown().into()))
}
