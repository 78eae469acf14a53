//! Routes under `/v1/review`. No key of the gateway reaches them.

use std::time::Duration;

use allod_api::{ApproveReview, CustomersBackJson, ReviewJson, ShowReview, Time};
use allod_app::{
    server::{Api, Reply, Routes},
    shards::OtherShards,
};
use allod_core::doctor::Check;
use allod_protocol::{
    model::refusal::Code,
    operations::review::{Approve, List, PendingReview},
    step::command::Status,
};

const COUNTED_FOR: Duration = Duration::from_secs(30 * 86_400);

pub fn routes() -> Routes {
    routes!("node", [review_show, review_approve])
}

async fn review_show(api: Api, others: OtherShards, _: ShowReview) -> Reply<ReviewJson> {
    Ok(counted(&api, api.output(List).await?)
        .await?
        .merge_shards(others.forward_request().await))
}

async fn review_approve(
    api: Api,
    others: OtherShards,
    ApproveReview { id }: ApproveReview,
) -> Reply<ReviewJson> {
    let ours = api.output(Approve(id)).await;
    let theirs = others.forward_request().await;
    let ours = match ours {
        // Only another shard was restored.
        Err(failure) if failure.code == Code::NotFound && !theirs.is_empty() => {
            api.output(List).await?
        }
        ours => ours?,
    };
    Ok(counted(&api, ours).await?.merge_shards(theirs))
}

/// Adds how many customers are back. The engine keeps these counts, but a large company waits some
/// seconds for them after a start. So they are left out once the restore is long past.
async fn counted(api: &Api, waiting: PendingReview) -> Reply<ReviewJson> {
    let restored = waiting
        .restored
        .filter(|at| api.now().since(*at) < COUNTED_FOR);
    let Some(restored) = restored else {
        return Ok(waiting.into());
    };

    let status = api.output(Status {}).await?;
    let customers = CustomersBackJson {
        restored: Time(restored),
        back: status.peers_back,
        away: status.peers_away,
    };
    Ok(ReviewJson {
        customers: Some(customers),
        ..waiting.into()
    })
}

pub async fn examine(api: &Api) -> Option<Check> {
    let waiting = ReviewJson::from(api.output(List).await.ok()?);
    (!waiting.is_empty()).then(|| Check::problem("review", "review-waits"))
}
