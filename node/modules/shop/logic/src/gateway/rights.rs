//! The gateway's calls by which a system lists open rights requests, and gives its part of each
//! answer.

use allod_api::{GatewayListRights, GatewayPutPart, Items, OpenRightJson, WaitingForJson};
use allod_handlers::{
    rights::parts,
    server::{Api, Reply, parse_page},
};

use super::caller::{Caller, find_customer};

/// Lists the open rights requests.
pub async fn list_rights(api: Api, request: GatewayListRights) -> Reply<Items<OpenRightJson>> {
    parts::list_open(&api, parse_page(request.limit, request.after)?).await
}

/// Stores the part that the caller's system contributes to the answer to a rights request.
pub async fn put_part(api: Api, caller: Caller, part: GatewayPutPart) -> Reply<WaitingForJson> {
    let system = caller.require_system()?;
    let id = find_customer(&api, part.person).await?;
    parts::put_part(
        &api,
        system,
        Some(id.to_full_string()),
        part.request,
        part.body,
    )
    .await
}
