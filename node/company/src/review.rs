//! Routes under `/v1/review`. No key of the gateway reaches them.

use allod_api::{ApproveReview, ReviewJson, ShowReview};
use allod_app::{
    server::{Api, Reply, Routes},
    shards::Others,
};
use allod_core::doctor::Check;
use allod_protocol::{
    model::refusal::Code,
    operations::review::{Approve, List},
};

pub fn routes() -> Routes {
    routes!("node", [review_show, review_approve])
}

async fn review_show(api: Api, others: Others, _: ShowReview) -> Reply<ReviewJson> {
    Ok(ReviewJson::from(api.run(List).await?.0).with(others.repeat().await))
}

async fn review_approve(api: Api, others: Others, ApproveReview { id }: ApproveReview) -> Reply<ReviewJson> {
    let (ours, theirs) = (api.run(Approve(id)).await, others.repeat().await);
    let ours = match ours {
        // Only another shard was restored.
        Err(failure) if failure.code == Code::NotFound && !theirs.is_empty() => api.run(List).await?,
        ours => ours?,
    };
    Ok(ReviewJson::from(ours.0).with(theirs))
}

pub async fn examine(api: &Api) -> Option<Check> {
    let waiting = ReviewJson::from(api.run(List).await.ok()?.0);
    (!waiting.is_empty()).then(|| Check { name: "review", ok: false, id: "review-waits", facts: Vec::new() })
}
