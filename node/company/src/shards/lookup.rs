//! Finds the shard that has the customer or the pairing of a program's call.

use allod_api::Routing;
use allod_protocol::model::{
    id::{InvitationId, RelationshipId},
    refusal::Refusal,
};
use axum::{RequestPartsExt, extract::RawPathParams, http::StatusCode};

use super::{
    call::{ErrorResponse, READ_MAX_BYTES, ShardCall, ShardResult},
    candidate_shards,
};

/// Parses the path's first parameter as the whole id of an invitation or a customer.
pub(super) async fn parse_path_id(call: &ShardCall, routing: Routing) -> Option<[u8; 16]> {
    let segments: RawPathParams = call.head.clone().extract().await.ok()?;
    let (_, id) = segments.iter().next()?;
    match routing {
        Routing::Pairing => InvitationId::parse(id).map(Into::into),
        _ => RelationshipId::parse(id).map(Into::into),
    }
}

/// The answer of the shard that has this id. It is 404 only if each shard that could have it has
/// said so.
pub(super) async fn answer_by_id(call: &ShardCall, id: &[u8; 16]) -> ShardResult {
    let members = call.shards.members();
    let candidates = if members.is_empty() {
        vec![call.shards.own_shard()]
    } else {
        candidate_shards(id, &members)
    };

    let is_named_shard_known = members.iter().any(|member| member.row.shard == id[15]);
    match ask_in_turn(call, candidates).await {
        // The shard that the id's last byte names may have been added since the last poll.
        Err(_) if !is_named_shard_known => {
            let members = call.shards.refresh_members().await?;
            ask_in_turn(call, candidate_shards(id, &members)).await
        }
        outcome => outcome,
    }
}

/// Asks these shards in turn, until one knows the id. If none does but one was unavailable, its
/// response is the answer. It fails if all say that they don't know the id, in which case nothing
/// has changed.
async fn ask_in_turn(call: &ShardCall, candidates: Vec<u8>) -> ShardResult {
    let unknown_ids = [
        Refusal::NoPerson { id: String::new() }.id(),
        Refusal::NoSuchPairing {}.id(),
    ];

    let mut unavailable = None;
    let mut not_found = None;
    for shard in candidates {
        let mut response = call.send_to_shard(shard).await;
        if response.status() == StatusCode::NOT_FOUND {
            let refused = ErrorResponse::read(shard, response, READ_MAX_BYTES).await;
            if unknown_ids.contains(&refused.id.as_str()) {
                not_found = Some(refused);
                continue;
            }
            response = *refused.response;
        }

        if !response.status().is_server_error() {
            return Ok(response);
        }
        unavailable.get_or_insert(response);
    }

    match (unavailable, not_found) {
        (Some(response), _) => Ok(response),
        (None, Some(refused)) => Err(refused),
        (None, None) => Err(call.shards.unknown_members_failure().into()),
    }
}
