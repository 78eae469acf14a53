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
    Ok(ReviewJson::from(api.output(List).await?).with(others.repeat().await))
}

async fn review_approve(api: Api, others: Others, ApproveReview { id }: ApproveReview) -> Reply<ReviewJson> {
    let (ours, theirs) = (api.output(Approve(id)).await, others.repeat().await);
    let ours = match ours {
        // Only another shard was restored.
        Err(failure) if failure.code == Code::NotFound && !theirs.is_empty() => api.output(List).await?,
        ours => ours?,
    };
    Ok(ReviewJson::from(ours).with(theirs))
}

pub async fn examine(api: &Api) -> Option<Check> {
    let waiting = ReviewJson::from(api.output(List).await.ok()?);
    (!waiting.is_empty()).then(|| Check::bad("review", "review-waits"))
}
