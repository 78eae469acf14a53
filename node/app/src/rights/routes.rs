//! Routes under `/v1/rights`, which make, list and withdraw rights requests.

use allod_api::{
    ADDRESS_PATH, FieldJson, Items, ListRights, PreviewRectification, ReadRightValues,
    RequestDirection, RequestJson, RequestRight, SentRequestJson, ShowRight, WithdrawRight,
};
use allod_protocol::exchanges::rights::{self, Explanation, RequestStep};

use super::lending::lend_right_values;
use crate::{
    peers::resolve_petname,
    server::{Api, Reply, Routes, parse_page},
    shards::OtherShards,
};

pub fn routes() -> Routes {
    routes!(
        "rights",
        [
            request_right,
            preview_rectification,
            lend_right_values,
            list_rights,
            show_right,
            withdraw_right = |WithdrawRight { id }| Ok(rights::Reply {
                request: id,
                step: RequestStep::Withdrawn,
                explanation: Explanation::default()
            }),
            right_values = |ReadRightValues { id }| Ok(rights::ListArrivedFields(id))
        ]
    )
}

/// Handles `POST /v1/rights`.
async fn request_right(api: Api, request: RequestRight) -> Reply<SentRequestJson> {
    let peer = resolve_petname(&api, request.who).await?;
    api.answer(rights::SendNewRequest(rights::SendRequest {
        peer,
        right: request.right.into(),
        paths: request.paths,
        text: request.text,
    }))
    .await
}

/// Handles `POST /v1/peers/{name}/rectify/preview`.
async fn preview_rectification(api: Api, request: PreviewRectification) -> Reply<Items<FieldJson>> {
    let preview = rights::PreviewCorrections {
        peer: request.name.into(),
        paths: Some(request.paths).filter(|paths| *paths != [ADDRESS_PATH]),
    };
    Ok(Items::single_page(api.output(preview).await?))
}

/// Handles `GET /v1/rights`, which lists rights requests, merged over all shards of a company.
async fn list_rights(
    api: Api,
    others: OtherShards,
    request: ListRights,
) -> Reply<Items<RequestJson>> {
    let ours = request
        .direction
        .map(|direction| direction == RequestDirection::Out);
    let page = parse_page(request.limit, request.after)?;
    let is_waiting = request.waiting;

    let own = if is_waiting {
        api.answer(rights::ListWaiting(others.own_page(&page)))
            .await?
    } else {
        let list = rights::ListRequests {
            ours,
            page: others.own_page(&page),
        };
        match api.host.hooks.list_rights {
            Some(hook) => hook(&api, list).await?,
            None => api.answer(list).await?,
        }
    };

    let is_by_due = is_waiting || ours == Some(false);
    // Open requests to us come first, by their due date. All others follow, oldest first.
    let order = |request: &RequestJson| {
        let due = (is_by_due && request.next.is_some()).then_some(request.due);
        (due.is_none(), due, request.asked)
    };
    Ok(others.merge_pages(&page, own, order).await)
}

/// Handles `GET /v1/rights/{id}`.
async fn show_right(api: Api, ShowRight { id }: ShowRight) -> Reply<RequestJson> {
    Ok(match api.host.hooks.show_right {
        Some(hook) => hook(&api, &id).await?,
        None => api.output(rights::ShowRequest(id)).await?.into(),
    })
}
