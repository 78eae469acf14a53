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

/// Handles `GET /v1/rights`, which lists rights requests.
async fn list_rights(api: Api, request: ListRights) -> Reply<Items<RequestJson>> {
    let ours = request
        .direction
        .map(|direction| direction == RequestDirection::Out);
    let page = parse_page(request.limit, request.after)?;

    let requests = if request.waiting {
        api.answer(rights::ListWaiting(page)).await?
    } else {
        let list = rights::ListRequests { ours, page };
        match api.hook(|logic| logic.list_rights) {
            Some(hook) => hook(&api, list).await?,
            None => api.answer(list).await?,
        }
    };

    Ok(requests)
}

/// Handles `GET /v1/rights/{id}`.
async fn show_right(api: Api, ShowRight { id }: ShowRight) -> Reply<RequestJson> {
    Ok(match api.hook(|logic| logic.show_right) {
        Some(hook) => hook(&api, &id).await?,
        None => api.output(rights::ShowRequest(id)).await?.into(),
    })
}
