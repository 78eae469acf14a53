//! The gateway's calls by which a system sees open requests, and gives its part of each answer.

use axum::Json;

use super::{
    caller::{Caller, Segments, person},
    feed::Merged,
};
use crate::{
    api::{Api, Body, Items, Paged, Parameters, Reply},
    features::rights::parts::{self, OpenRightJson, RightPartRequest, WaitingForJson},
};

/// The open requests by due date, each with the systems whose part it waits for. One whose asker is in doubt is left
/// out.
#[utoipa::path(get, path = "/v1/rights", responses((status = 200, body = Merged<OpenRightJson>)), params(Paged))]
pub async fn list_rights(api: Api, parameters: Parameters) -> Reply<Items<OpenRightJson>> {
    Ok(Json(parts::list_open(&api, parameters.page()?).await?))
}

/// Gives the part of the answer that the key's system owes. It replaces the earlier one.
#[utoipa::path(put, path = "/v1/people/{person}/rights/{request}", request_body = RightPartRequest,
    responses((status = 200, body = WaitingForJson)))]
pub async fn put_part(
    api: Api,
    caller: Caller,
    Segments(path): Segments<2>,
    Body(part): Body<RightPartRequest>,
) -> Reply<WaitingForJson> {
    let [id, request] = path;
    let (system, id) = (caller.system()?, person(&api, id).await?);
    Ok(Json(parts::put_part(&api, system, Some(id.long()), request, part).await?))
}
