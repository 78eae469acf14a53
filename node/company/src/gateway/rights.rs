//! The gateway's calls by which a system sees open requests, and gives its part of each answer.

use allod_api::{GatewayListRights, GatewayPutPart, Items, OpenRightJson, WaitingForJson};
use allod_app::{
    rights::parts,
    server::{Api, Reply, parse_page},
};

use super::caller::{Caller, person};

pub async fn list_rights(api: Api, request: GatewayListRights) -> Reply<Items<OpenRightJson>> {
    parts::list_open(&api, parse_page(request.limit, request.after)?).await
}

pub async fn put_part(api: Api, caller: Caller, part: GatewayPutPart) -> Reply<WaitingForJson> {
    let system = caller.system()?;
    let id = person(&api, part.person).await?;
    parts::put_part(&api, system, Some(id.long()), part.request, part.body).await
}
