//! Routes under `/v1/review`, which show and approve what waits for the owner after a restore. No
//! key of the gateway reaches them.

use std::time::Duration;

use allod_api::{ApproveReview, CustomersBackJson, ReviewJson, ShowReview, Time};
use allod_handlers::server::{Api, Reply, Routes};
use allod_protocol::{
    operations::review::{Approve, List, PendingReview},
    step::command::Status,
};
use allod_runtime::doctor::Check;

/// How long after a restore the review counts the customers who are back.
const COUNTING_PERIOD: Duration = Duration::from_secs(30 * 86_400);

/// The routes of this module.
pub fn routes() -> Routes {
    routes!("node", [review_show, review_approve])
}

async fn review_show(api: Api, _: ShowReview) -> Reply<ReviewJson> {
    review_json(&api, api.output(List).await?).await
}

async fn review_approve(api: Api, ApproveReview { id }: ApproveReview) -> Reply<ReviewJson> {
    review_json(&api, api.output(Approve(id)).await?).await
}

/// Describes a review, with how many customers are back. The engine maintains these counts, but a
/// large company waits some seconds for them after a start. So they are left out once the restore
/// is long past.
async fn review_json(api: &Api, pending: PendingReview) -> Reply<ReviewJson> {
    let restored = pending
        .restored
        .filter(|at| api.now().since(*at) < COUNTING_PERIOD);
    let Some(restored) = restored else {
        return Ok(pending.into());
    };

    let status = api.output(Status {}).await?;
    let customers = CustomersBackJson {
        restored: Time(restored),
        back: status.peers_back,
        away: status.peers_away,
    };
    Ok(ReviewJson {
        customers: Some(customers),
        ..pending.into()
    })
}

/// The lines in `doctor` for what waits after a restore: one for the review, one for each secret
/// that is missing, and one for each relay that still has the old codes.
pub async fn check_review(api: &Api) -> Vec<Check> {
    let Ok(pending) = api.output(List).await.map(ReviewJson::from) else {
        return Vec::new();
    };

    let mut checks = Vec::new();
    if !pending.is_empty() {
        checks.push(Check::problem("review", "review-waits"));
    }
    for secret in pending.missing_secrets {
        checks.push(Check::problem("review", secret.message_id()).with_text("name", secret.name));
    }
    for relay in pending.relays_with_old_codes {
        checks.push(Check::problem("review", "review-old-codes").with_text("relay", relay));
    }
    checks
}
